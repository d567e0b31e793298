"""A town whose records can be counted by eye, for the quick tests of filling and checking."""

from collections.abc import Iterator
from datetime import date
from typing import Any

import pytest
from django.db import transaction

from daibiao.core.people.models import Group, GroupRole, Mandate, Person, Term
from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report
from daibiao.records.congress.models import Session
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Suggestion
from tests.support.builders import OPERATOR, a_county, a_home, a_township, a_village

YEAR = Period.year(2025)
TITLE = "青山镇2025年人大工作总结\n"
# Sex, birth, village and group.
DEPUTIES = {
    "周林": ("male", "1975-03", "柳湾村", "第一代表小组"),
    "吴梅": ("female", "1982-11", "柳湾村", "第一代表小组"),
    "郑兰": ("female", "", "上堡村", "第二代表小组"),
}
# Each session's suggestions, as their lead, topic and title. 2025 has four, and 2024 two.
SESSIONS = {
    ("六", date(2024, 3, 4)): ("周林 roads 修桥", "郑兰 water 打井"),
    ("七", date(2025, 3, 3)): ("周林 roads 修路", "周林 water 清渠", "吴梅 roads 装护栏"),
    ("八", date(2025, 9, 9)): ("郑兰 roads 通班车",),
}


@pytest.fixture(scope="module")
def recorded_town(module_transaction: None) -> Township:
    town = a_township(county=a_county())
    Term.objects.create(township=town, number=18, began_on=date(2023, 1, 10))
    a_home(town)
    persons = {}
    for name, (sex, birth, village, group) in DEPUTIES.items():
        own = {"sex": sex, "birth": birth, "village": a_village(town, village)}
        person = persons[name] = Person.objects.create(township=town, name=name, **own)
        Mandate.objects.create(person=person, level="township")
        joined, _ = Group.objects.get_or_create(township=town, name=group)
        GroupRole.objects.create(group=joined, person=person, part="member")
    for (number, day), suggestions in SESSIONS.items():
        name = f"第十八届人民代表大会第{number}次会议"
        event = Event.objects.create(township=town, kind=EventKind.SESSION, title=name, held_on=day)
        Session.objects.create(event=event, due=3, present=3)
        for lead, topic, title in map(str.split, suggestions):
            own = {"lead": persons[lead], "topic": topic, "session": event, "in_session": True}
            Suggestion.objects.create(township=town, received_on=day, title=title, **own)
    return town


@pytest.fixture
def town(recorded_town: Township) -> Iterator[Township]:
    """Undo a test's writes. A module may define its own `recorded_town`."""
    with transaction.atomic():
        yield recorded_town
        transaction.set_rollback(True)


def of_deputy(town: Township, name: str) -> ReportScope:
    return ReportScope(town, YEAR, "deputies", Person.objects.get(township=town, name=name).pk)


def tabbed(text: str) -> str:
    return text.replace("|", "\t").replace("/", "\n")


def template(scope: ReportScope, words: str, **more: Any) -> Report:
    """Start a paper as an uploaded template does."""
    own = {"book": scope.register_slug, "row": scope.row, "only_fills": True} | more
    start = ReportStart(
        township=scope.town,
        year=scope.year,
        period=scope.period,
        template=plain_document(words),
        **own,
    )
    return start_report(start=start, by=OPERATOR)
