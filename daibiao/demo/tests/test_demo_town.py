"""The demo town's figures are counted from its registers like any other town's."""

import re
from collections import Counter
from datetime import date
from decimal import Decimal

import pytest

from daibiao.core.audit.queries import first_broken, head_matches
from daibiao.core.people.models import Person, User
from daibiao.core.places.models import Home, Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.register import Register
from daibiao.demo.deputies import make_fake_id_number
from daibiao.figures.count import Value, count
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.papers.meetings.reviews import check_listed_bills
from daibiao.papers.meetings.versions import paper_states
from daibiao.papers.reports.export.word_files import word_file_of
from daibiao.papers.reports.filling import sample_template
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.writing.outlines.composer import table_start
from daibiao.records.catalogue import REGISTERS
from daibiao.records.congress.models.agenda import FISCAL_TOPICS
from daibiao.records.congress.role_checks import check_roles
from daibiao.records.congress.role_proposals import Proposals
from daibiao.records.congress.roles import list_roles
from daibiao.records.events.models import Event
from daibiao.records.households.models import Visit
from daibiao.records.matters.models import Letter, Opinion
from daibiao.records.plans.models import PlanItem
from daibiao.records.supervision.models import LivelihoodProject

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("story")]

STILL_IN_HAND = "opinions.since_satisfied"  # the only reworked opinion has no result yet
SCENARIO = {
    "villages.total": 12,
    "homes.built": 7,
    "homes.equipped": 6,
    "groups.count": 8,
    "groups.leaders": 8,
    "groups.vice_leaders": 9,
    "deputies.township": 65,
    "deputies.county": 9,
    "deputies.city": 2,
    "deputies.persons": 71,
    "training.sessions": 14,
    "training.homes": 5,
    "training.practical": 9,
    "training.policy": 2,
    "training.home_rules": 1,
    "training.seed_sentence": 12,
    "opinions.on_spot": 69,
    "opinions.to_villages": 63,
    "opinions.to_township": 58,
    "disputes.found": 41,
    "disputes.settled": 37,
    "visits.household_visits": 862,
}


def values(code: str, year: int = 2025, as_of: date | None = None) -> dict[str, Value]:
    towns = Township.objects.filter(code=code)
    period = period_of(towns.get(), year, as_of=as_of)
    return {counted.figure.code: counted.value for counted in count(towns, period).values()}


@pytest.mark.parametrize("as_of", [None, date(2025, 12, 31)])
def test_the_minimum_scenario_is_counted(as_of: date | None) -> None:
    counted = values("qingshan", as_of=as_of)
    assert {code: counted[code] for code in SCENARIO} == SCENARIO


def test_no_demo_figure_is_empty_or_zero() -> None:
    empty = [code for code, value in values("qingshan").items() if value in (None, 0, "", [])]
    assert empty == [STILL_IN_HAND]


def test_demo_also_generates_the_previous_year() -> None:
    counted = values("qingshan", 2024)
    empty = {code for code, value in counted.items() if value in (None, 0, "", [])}
    # the deputies of that year were elected before it
    empty = {code for code in empty if not code.startswith("elections.")}
    assert empty == {"homes.new", STILL_IN_HAND}
    assert counted["deputies.persons"] == 71


def test_neighbour_town_has_smaller_nonzero_figures() -> None:
    big, small = values("qingshan"), values("shuiyuan")
    for code in ("opinions.received", "visits.household_visits", "disputes.settled"):
        here, there = small[code], big[code]
        assert isinstance(here, int | Decimal)
        assert isinstance(there, int | Decimal)
        assert 0 < here < there


@pytest.mark.parametrize("register", REGISTERS, ids=lambda r: r.slug)
def test_every_register_has_rows(register: Register) -> None:
    rows = register.model._default_manager.filter(**{f"{register.township}__code": "qingshan"})
    assert rows.exists()


def test_reception_items_equal_opinions_heard_at_receptions() -> None:
    counted = values("qingshan")
    assert counted["reception.items"] == counted["opinions.at_reception"]


def test_demo_phone_and_id_numbers_are_fictitious() -> None:
    for person in Person.objects.all():
        assert person.phone.startswith("138000")
        assert person.id_number.startswith("000000")
        assert person.id_number[-1] != right_digit(person.id_number)
    assert all(
        phone.startswith("000-") for phone in Home.objects.values_list("phone", flat=True) if phone
    )


def right_digit(number: str) -> str:
    weights = (7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2)
    total = sum(int(digit) * weight for digit, weight in zip(number, weights, strict=False))
    return "10X98765432"[total % 11]


def test_generated_id_number_always_has_a_wrong_check_digit() -> None:
    for day in range(1, 29):
        number = make_fake_id_number(f"199001{day:02d}{day:03d}")
        assert len(number) == 18
        assert number[-1] != right_digit(number)


def test_demo_audit_chain_verifies() -> None:
    assert first_broken() is None
    assert head_matches()


def test_answers_and_units_fit_their_matters() -> None:
    replies = Letter.objects.filter(suggestion__title__contains="卫生室")
    assert {"卫生室" in reply.words for reply in replies} == {True}
    permits = Opinion.objects.filter(content__contains="残疾证").exclude(unit=None)
    assert {str(opinion.unit) for opinion in permits} == {"民政办"}
    assert not Opinion.objects.filter(content__contains="村村").exists()


def test_every_month_has_opinions_visits_and_a_reception() -> None:
    for rows, day in (
        (Opinion.objects.all(), "received_on"),
        (Visit.objects.all(), "visited_on"),
        (Event.objects.filter(kind="reception", standing="confirmed"), "held_on"),
    ):
        months = rows.filter(township__code="qingshan").dates(day, "month")
        assert len([month for month in months if month.year >= 2024]) == 23, day


def test_work_follows_the_seasons() -> None:
    def months(word: str) -> set[int]:
        courses = Event.objects.filter(title__contains=word).dates("held_on", "month")
        opinions = Opinion.objects.filter(content__contains=word).dates("received_on", "month")
        return {day.month for day in (*courses, *opinions)}

    assert set() < months("冬季修剪") <= {11, 12, 1, 2}
    assert set() < months("疏花") <= {4, 5}
    assert set() < months("青贮") <= {8, 9, 10}


def test_no_opinion_fills_the_list_and_no_project_is_voted_twice() -> None:
    latest = Opinion.objects.filter(township__code="qingshan").order_by("-received_on", "pk")[:50]
    wishes = Counter(row.content.removeprefix(str(row.village)) for row in latest)
    assert max(wishes.values()) <= 4
    voted = LivelihoodProject.objects.filter(township__code="qingshan", chosen=True)
    works = [row.name.removeprefix(str(row.village)) for row in voted]
    assert len(works) == len(set(works)) > 5


def test_a_plan_item_without_a_record_was_done_in_its_month() -> None:
    done = PlanItem.objects.filter(row=None).exclude(done_on=None)
    assert {f"{item.done_on:%Y-%m}" == item.due for item in done} == {True}


def recurring(text: str, length: int) -> dict[str, int]:
    """Return the runs of that length, within a sentence, that are said more than twice."""
    runs = Counter(
        sentence[start : start + length]
        for sentence in re.split("[。！\n]", text)
        for start in range(len(sentence) - length + 1)
    )
    return {run: times for run, times in runs.items() if times > 2}


@pytest.mark.parametrize("year", [2024, 2025])
def test_the_speech_repeats_no_phrase(year: int) -> None:
    speech = Report.objects.get(township__code="qingshan", form="presidium", year=year)
    draft = draft_of_report(speech)
    spoken = draft.paragraphs[: table_start(draft)]
    text = "\n".join(paragraph.text for paragraph in spoken)
    items = re.findall("[一二三四]是([^。]+)。", text)
    assert len(items) == len(set(items)) > 3
    # With one sign for each name or number, a frame shows that recurs around other names.
    frames = "\n".join(
        "".join(piece if isinstance(piece, str) else "□" for piece in paragraph.pieces)
        for paragraph in spoken
    )
    assert recurring(re.sub("□[□、]*", "□", frames), 6) == {}
    assert recurring(text, 12) == {}


def test_the_sample_template_is_a_word_file_with_two_open_blanks() -> None:
    sample = Report.objects.get(name=sample_template.NAME)
    text = draft_of_report(sample).text
    assert word_file_of(sample)
    assert re.findall("[^，。]+XX", text) == ["大专以上文化的XX", "为民办实事XX"]
    assert "排查矛盾纠纷\t起\t41" in text


def test_the_sessions_give_no_cause_for_a_warning() -> None:
    chair = User.objects.get(username="zhuxi")
    for event in Event.objects.filter(township__code="qingshan", sitting__closed_at__isnull=False):
        facts = load_meeting_facts(event)
        states = paper_states(facts)
        assert facts.host == chair.name
        assert check_roles(Proposals(event, facts.members), list_roles(event)) == []
        assert check_listed_bills(event, list(event.agenda.all())) == []
        assert [key for key, state in states.items() if state.draft_mark] == []
        budget = states[f"decision-{event.agenda.get(topic__in=FISCAL_TOPICS).pk}"].content()
        assert f"{facts.days[0].year - 1}年" in budget.title
        assert budget.number.startswith("青人〔")
    assert chair.identities.get(role="deputy").person.post == "镇人大主席"
