"""The offers of a small town's blanks, a paragraph's own rows, and numbers that were typed."""

from datetime import date

import pytest

from daibiao.core.people.models import Mandate, Person
from daibiao.core.places.models import Township
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.papers.reports.check_results import CheckedValue, ValueVerdict
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.phrase_meanings import remember_figure
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.facts.typed_values import keep_typed_values
from daibiao.papers.reports.filling.offer_marks import with_offers
from daibiao.papers.reports.filling.rescoping import rescope_paragraph
from daibiao.papers.reports.filling.verification import verify_text
from daibiao.papers.reports.models import Report, StatedFact
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.scopes.paragraph_scope import ParagraphScope
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import TITLE, YEAR, town
from daibiao.records.congress.models import Session
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Dispute, Suggestion
from tests.support.builders import OPERATOR, a_township

__all__ = ["town"]
pytestmark = pytest.mark.django_db
SESSIONS = {"七": (date(2025, 3, 3), "roads roads water"), "八": (date(2025, 9, 9), "roads water")}


@pytest.fixture(scope="module")
def recorded_town(module_transaction: None) -> Township:
    """Four deputies of the town, one a woman, a county's woman, and two sessions' suggestions."""
    town = a_township()
    for number, sex in enumerate(("female", "female", "male", "male", "male")):
        person = Person.objects.create(township=town, name=f"代表{number}", sex=sex)
        Mandate.objects.create(person=person, level="township" if number else "county")
    for number, (day, topics) in SESSIONS.items():
        title = f"第十八届人民代表大会第{number}次会议"
        event = Event.objects.create(
            township=town, kind=EventKind.SESSION, title=title, held_on=day
        )
        Session.objects.create(event=event, due=4, present=4)
        for topic in topics.split():
            own = {"session": event, "in_session": True, "topic": topic, "title": "建议"}
            Suggestion.objects.create(township=town, received_on=day, **own)
    return town


@pytest.fixture(scope="module")
def facts(recorded_town: Township) -> ReportFacts:
    """For the tests that record nothing more: what one has loaded serves the next."""
    return ReportFacts(ReportScope(recorded_town, YEAR))


def stored(town: Township, words: str) -> Report:
    start = ReportStart(
        township=town, year=2025, period=YEAR, template=plain_document(TITLE + words)
    )
    return start_report(start=start, by=OPERATOR)


def values_of(town: Township, words: str) -> list[CheckedValue]:
    return [
        *verify_text(f"汇报\n{words}", ReportFacts(ReportScope(town, YEAR))).sentences[-1].values
    ]


@pytest.mark.parametrize(
    ("words", "written"),
    [
        ("有镇人大代表XX名，其中男代表XX名，占XX%。", "有镇人大代表4名，其中男代表3名，占75%。"),
        ("有县人大代表XX名，其中女代表XX名。", "有县人大代表1名，其中女代表1名。"),
        ("收到建议XX件，其中交通方面XX件。", "收到建议5件，其中交通方面3件。"),
        (
            "七次会议收到的建议中，交通方面XX件、水利方面XX件。",
            "七次会议收到的建议中，交通方面2件、水利方面1件。",
        ),
        (
            "八次会议上提的建议，交通方面XX件。全年的建议中交通方面XX件。",
            "八次会议上提的建议，交通方面1件。全年的建议中交通方面3件。",
        ),
        (
            "八次会议上，代表提了建议。\n本次会议的建议中交通方面XX件。",
            "八次会议上，代表提了建议。\n本次会议的建议中交通方面1件。",
        ),
        ("新修水渠XX公里。", "新修水渠XX公里。"),
        ("二、明年的打算\n办好交通方面的建议XX件。", "二、明年的打算\n办好交通方面的建议XX件。"),
    ],
)
def test_the_likely_offers_of_a_paragraph(facts: ReportFacts, words: str, written: str) -> None:
    review = review_of(stored(facts.scope.town, words), facts)
    draft, spans = with_offers(review.draft, review.blank_rows, as_plain_numbers=True)
    assert draft.text == TITLE + written
    assert all(
        draft.text[start].isdecimal() and draft.text[end] in "，、。" for start, end in spans
    )


def test_an_earlier_choice_is_offered_first(town: Township) -> None:
    report = stored(town, "坐在一起的有XX名。")
    remember_figure(township=town, phrase="坐在一起的有□名", code="deputies.persons", by=OPERATOR)
    (row,) = review_of(report).blank_rows
    assert (row.offers[0].words, row.offers[0].is_likely) == ("5名", True)


def test_a_paragraph_keeps_the_rows_that_she_gave_it(town: Township) -> None:
    report = stored(town, "收到建议XX件，其中交通方面XX件。\n共收到代表建议XX件。")
    eighth = Event.objects.get(township=town, held_on=SESSIONS["八"][0])
    scopes = {
        ParagraphScope(Subject(SubjectKind.SESSION, eighth.pk - town.pk)): ("2件", "1件"),
        ParagraphScope(None, "1-6"): ("3件", "2件"),
        ParagraphScope(): ("5件", "3件"),
    }
    for scope, (filled, offered) in scopes.items():
        rescope_paragraph(report=report, index=1, scope=scope, by=OPERATOR)
        report.refresh_from_db()
        assert text_of(report).endswith(
            f"收到建议{filled}，其中交通方面XX件。\n共收到代表建议5件。"
        )
        assert review_of(report).rows[0].offers[0].words == offered


def test_a_typed_number_follows_its_paper(town: Township) -> None:
    def kept(words: str, *new: str) -> dict[str, str]:
        keep_typed_values(report, words, OPERATOR, new)
        return dict(StatedFact.objects.filter(township=town).values_list("code", "value"))

    report, phrase = stored(town, "硬化道路XX公里。"), "硬化道路□公里"
    assert kept("硬化道路8.5公里，修渠2公里。", phrase) == {f"typed.{phrase}": "8.5公里"}
    assert values_of(town, "硬化道路8500米。")[0].verdict is ValueVerdict.NOT_COMPARED
    assert values_of(town, "硬化道路8.5公里。")[0].verdict is ValueVerdict.AGREES
    assert kept("硬化道路9公里。") == {f"typed.{phrase}": "9公里"}
    assert values_of(town, "硬化道路8.5公里。")[0].is_question
    assert kept("硬化道路9公里。硬化道路3公里。") == {}


@pytest.mark.parametrize(
    ("words", "asked"),
    [
        ("10月29日，成功召开了十八届人大七次会议。", ["10月29日"]),
        ("3月3日，成功召开了十八届人大七次会议。", []),
        ("我们依法增补镇人大代表3名，现有镇人大代表4名。", []),
    ],
)
def test_values_of_one_sentence_bear_on_each_other(
    town: Township, words: str, asked: list[str]
) -> None:
    differing = [one for one in values_of(town, words) if one.verdict is ValueVerdict.DIFFERS]
    assert [one.words for one in differing] == asked
    assert all(one.is_question and "3月3日" in one.message for one in differing)


@pytest.mark.slow
def test_disputes_beside_deputies_may_be_theirs_or_the_towns(town: Township) -> None:
    deputy = Person.objects.filter(township=town).first()
    for number in range(3):
        dispute = Dispute.objects.create(township=town, found_on=date(2025, 3, 5), outcome="oral")
        dispute.deputies.set([deputy] if number else [])
    verdicts = [
        values_of(town, f"{lead}共化解矛盾纠纷{count}起。")[0].verdict
        for lead, count in (("代表出面，", 2), ("代表出面，", 3), ("代表出面，", 4), ("全镇", 2))
    ]
    assert verdicts == [
        ValueVerdict.AGREES,
        ValueVerdict.AGREES,
        ValueVerdict.DIFFERS,
        ValueVerdict.DIFFERS,
    ]


@pytest.mark.parametrize(
    ("words", "offers"),
    [
        ("女代表XX名，男代表XX名，占全镇的XX%。", []),  # not 300%
        ("女代表XX名。男代表XX名，占全镇的XX%。", ["75%"]),
    ],
)
def test_another_part_is_no_whole(town: Township, words: str, offers: list[str]) -> None:
    share = max(review_of(stored(town, words)).rows, key=lambda row: row.start)
    assert [offer.words for offer in share.offers[:1]] == offers
