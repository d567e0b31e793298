"""An office lives from November to April, through a change of term.

After each step, nothing that is over has changed, and nobody out of office holds anything.
"""

import os
from collections.abc import Callable, Iterator
from datetime import date, timedelta
from functools import partial
from random import Random
from typing import Any

import pytest
from django.test import Client

from daibiao.core.people.models import Mandate, Person
from daibiao.core.places.models import Door, Township
from daibiao.core.registers.status import Party
from daibiao.figures.codes import require_figure
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.office.entries.roll import expected_of
from daibiao.office.entries.succession.plan import plan_succession
from daibiao.office.exports.sheet import sheet_at_period_end, sheet_of
from daibiao.office.reminders.worklists import open_in_town
from daibiao.papers.binder.assembly import assemble_volume
from daibiao.papers.binder.checklist import PAPERS, PROOF_NAMES, Item
from daibiao.papers.binder.evidence import Scope, gather_evidence
from daibiao.papers.meetings.drafts import MeetingDraft
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.papers.meetings.versions import paper_states
from daibiao.papers.reports.signing.editions import find_drifts, is_seal_intact
from daibiao.papers.walls.reception_notice import build_rota_table
from daibiao.records.catalogue import REGISTERS
from daibiao.records.homes.membership import members_of
from daibiao.records.homes.queries import coming_days
from daibiao.records.households.models import Pairing
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.status import DeadlineContext
from daibiao.text.documents.printed_register import PrintedRegister
from tests.clock import clock_on
from tests.support.builders import OPERATOR
from tests.support.winter import RESIDENT_PHONE, TERM_BEGAN, WinterOffice

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
Step = Callable[[WinterOffice], None]
Picture = dict[str, Any]

FIRST_DAY, LAST_DAY = date(2025, 11, 3), date(2026, 4, 28)
YEAR = Period.year(2025)
ENTRIES: tuple[Step, ...] = (
    WinterOffice.record_training,
    WinterOffice.link_household,
    WinterOffice.plan_rota,
    WinterOffice.write_letter,
    WinterOffice.answer_letter,
    WinterOffice.reject_answer,
    WinterOffice.change_leader,
)
# The usual export follows each opinion to the end; this is what it said at the start.
AS_RECEIVED = ("日期", "接待代表", "反映内容")


def plan_winter(seed: int, entries: int) -> tuple[date, list[tuple[date, Step]]]:
    """Return the day of the first session, and all steps by day."""
    random = Random(seed)  # noqa: S311 - a test's choices

    def between(first: date, last: date) -> date:
        return first + timedelta(days=random.randint(0, (last - first).days))

    session = between(date(2026, 1, 16), date(2026, 2, 10))
    resignation = between(date(2026, 3, 1), date(2026, 3, 31))
    steps: list[tuple[date, Step]] = [
        (between(date(2025, 12, 1), date(2025, 12, 30)), WinterOffice.collect_projects),
        (between(date(2025, 11, 20), date(2025, 12, 20)), WinterOffice.hold_election),
        (between(date(2026, 1, 1), date(2026, 1, 12)), WinterOffice.sign_report),
        (between(date(2026, 1, 2), date(2026, 1, 12)), WinterOffice.seat_deputies),
        (session + timedelta(days=1), WinterOffice.hold_first_session),
        (session + timedelta(days=3), WinterOffice.reject_answer),
        (session + timedelta(days=5), WinterOffice.hand_over),
        (date(2026, 1, 13), WinterOffice.register_what_lasts),
        (date(2026, 1, 14), WinterOffice.change_counted_cells),
        (resignation, WinterOffice.resign),
        (LAST_DAY, WinterOffice.hand_over),
    ]
    kinds = random.sample(ENTRIES, len(ENTRIES))
    for number in range(entries):
        day = between(FIRST_DAY, LAST_DAY - timedelta(days=1))
        steps.append((day, kinds[number % len(kinds)]))
    return session, sorted(steps, key=lambda step: step[0])


def picture_figures(town: Township, period: Period) -> Picture:
    counted = count(Township.objects.filter(pk=town.pk), period)
    return {code: result.value for code, result in counted.items()}


def _kept_cells(title: str, headings: list[str], rows: list[list[Any]]) -> list[list[Any]]:
    if "群众意见" not in title:
        return [headings, *rows]
    return [[row[headings.index(heading)] for heading in AS_RECEIVED] for row in rows]


def picture_exports(town: Township) -> Picture:
    picture = {}
    for register in REGISTERS:
        table = sheet_of(register, town, 2025, OPERATOR).table
        rows = [[*row.cells, row.note] for row in table.rows]
        headings = [column.heading for column in table.columns]
        picture[register.slug] = _kept_cells(register.name, headings, rows)
    return picture


def picture_period_end_exports(town: Township) -> Picture:
    """Every cell of every matter, with the sheet of earlier rounds."""
    picture = {}
    for register in REGISTERS:
        if register.volume_view:
            sheet = sheet_at_period_end(register, town, 2025, OPERATOR)
            picture[register.slug] = list(sheet.table.rows)
            picture |= {annex.title: list(annex.rows) for annex in sheet.annexes()}
    return picture


def picture_volume(office: WinterOffice) -> Picture:
    """Without the signed papers, which are added when they are signed."""
    scope = Scope(office.town, 2025, office.today)
    items = [Item("", name, (code,)) for code, name in PROOF_NAMES.items() if code not in PAPERS]
    volume = assemble_volume(scope, gather_evidence(scope, items), lambda *_: None)
    picture: Picture = {}
    for number, leaf in enumerate(volume.leaves):
        content: Any = leaf.content
        if isinstance(content, PrintedRegister):
            content = (content.columns, content.rows)
        picture[f"{number} {leaf.part}"] = content
    return picture


def picture_signed_report(office: WinterOffice) -> Picture:
    assert office.edition
    office.edition.refresh_from_db()
    assert (find_drifts(office.edition), is_seal_intact(office.edition)) == ([], True)
    return {"text": office.edition.paragraphs}


def picture_session_papers(office: WinterOffice) -> Picture:
    assert office.session
    states = paper_states(load_meeting_facts(office.session))
    papers = {key: states[key].content() for key in ("minutes", "announcement")}
    return {key: paper.body for key, paper in papers.items() if isinstance(paper, MeetingDraft)}


def views_of_the_past(office: WinterOffice) -> Iterator[tuple[str, Callable[[], Picture]]]:
    """Yield the name and the picture of everything that is over."""
    town, old_term = office.town, Period(TERM_BEGAN, office.first_session - timedelta(days=1))
    for period in (YEAR.until(date(2025, 11, 30)), YEAR, old_term):
        if period.last < office.today:
            yield f"figures until {period.last}", partial(picture_figures, town, period)
    if YEAR.last < office.today:
        yield "exports", partial(picture_exports, town)
        yield "exports at the period's end", partial(picture_period_end_exports, town)
        yield "volume", partial(picture_volume, office)
    if office.edition:
        yield "signed report", partial(picture_signed_report, office)
    if office.session and office.session.standing == "confirmed":
        yield "session's papers", partial(picture_session_papers, office)


def out_of_office_on(day: date) -> set[Person]:
    """Read from the roster's dates here, so that the product's query is not its own witness."""
    sitting = {
        seat.person_id
        for seat in Mandate.objects.all()
        if seat.started_on and seat.started_on <= day < (seat.ended_on or date.max)
    }
    return set(Person.objects.exclude(pk__in=sitting))


def assert_only_deputies_have_duties(office: WinterOffice) -> None:
    town, today = office.town, office.today
    gone = out_of_office_on(today)
    for door in Door.objects.filter(home__township=town):
        members = {member.person for member in members_of([door.home], today)[door.home_id]}
        assert not members & gone
        if today < office.first_session:
            assert members == set(Person.objects.filter(village=door.home.village)) - gone
        days = coming_days(door.home, today)
        for day in days:
            absent = out_of_office_on(day.event.held_on or today)
            assert not [one for one in absent if one.name in str(build_rota_table([day]))]
            assert not {one.pk for one in absent} & (expected_of(day.event) or set())
        if today >= office.first_session:
            page = Client().get(door.path).text
            assert not [one for one in gone if one.name in page]
    for status in open_in_town(town, DeadlineContext.load(town, today)):
        assert not [one for one in gone if status.is_owed_by(Party.DEPUTY, one.pk)]
    paired = {pairing.deputy for pairing in Pairing.objects.filter(until=None)}
    figure = require_figure("households.deputies")
    counted = count(Township.objects.filter(pk=town.pk), Period.year(today.year), [figure])
    assert counted[figure.code].value == len(paired - gone)


def assert_only_deputies_see_residents(office: WinterOffice) -> None:
    gone = out_of_office_on(office.today)
    for deputy, user in office.users.items():
        phone = Client()
        phone.force_login(user)
        letter = Opinion.objects.filter(deputy=deputy).earliest("pk")
        pages = [phone.get(path) for path in (f"/m/words/{letter.pk}/", "/m/visits/new/")]
        assert {page.status_code for page in pages} == {403 if deputy in gone else 200}
        assert (RESIDENT_PHONE in pages[0].text) is (deputy not in gone)


def live_through_winter(seed: int, entries: int) -> None:
    first_session, steps = plan_winter(seed, entries)
    with clock_on(str(FIRST_DAY)):
        office = WinterOffice(seed, first_session)
    pictures: dict[str, Picture] = {}
    for day, step in steps:
        with clock_on(str(day)):
            for name, take in views_of_the_past(office):
                if name not in pictures:
                    pictures[name] = take()
            step(office)
            for name, take in views_of_the_past(office):
                now = take()
                assert now == pictures.setdefault(name, now), f"{name}: {step.__name__} on {day}"
            assert_only_deputies_have_duties(office)
            assert_only_deputies_see_residents(office)
    with clock_on(str(LAST_DAY)):
        assert plan_succession(office.town, LAST_DAY).vacancies == []
        assert picture_figures(office.town, Period.year(2026))["livelihood.chosen"] == 5
    assert pictures[f"figures until {YEAR.last}"]["livelihood.chosen"] == 1
    assert pictures["session's papers"]
    opinions = pictures["exports at the period's end"]["opinions"]
    assert len(opinions) == pictures[f"figures until {YEAR.last}"]["opinions.received"] > 0


def test_a_short_winter() -> None:
    live_through_winter(seed=1, entries=len(ENTRIES))


@pytest.mark.nightly
@pytest.mark.parametrize("run", range(6))
def test_a_long_winter(run: int) -> None:
    live_through_winter(seed=int(os.environ.get("PYTHONHASHSEED", "1")) * 10 + run, entries=60)
