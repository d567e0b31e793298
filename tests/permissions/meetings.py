"""Access to meetings: the town's readers see them, its writers edit them."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

from django.utils import timezone

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.records.congress.models import AgendaItem, Candidate, SessionSitting, Sitting, Vote
from daibiao.records.events.models import Event
from daibiao.records.money.models import Subsidy
from daibiao.records.supervision.models import Appraisal, Inspection, SpecialReport
from tests.permissions.access import Example, Who
from tests.support.builders import OPERATOR, a_session
from tests.support.office import WRITERS, TwoTowns

FIRST = "表决示例事项"  # a title that no demo session has


def a_meeting(town: Township) -> Event:
    """Open, with a vote and a payment, two more votes to come; the same whenever asked for."""
    known = AgendaItem.objects.filter(event__township=town, title=FIRST).first()
    if known is not None:
        return known.event
    event, now = a_session(town, date(2025, 3, 4)).event, timezone.now()
    item = AgendaItem(event=event, title=FIRST, deciding="question", way="hands")
    vote = Vote(item=item, key=f"of-{town.pk}", deputies=3, present=3, yes=3, no=0, abstain=0)
    vote.voted_at = now
    paid = Subsidy(township=town, event=event, occasion="人代会", days=1, rate=Decimal(80))
    more = AgendaItem(event=event, title="审议报告", deciding="question", way="hands")
    fields = {"deciding": "election", "way": "paper", "post": "副镇长", "places": 1}
    election = AgendaItem(event=event, title="选举副镇长", **fields)
    names = [Candidate(item=election, name=name) for name in ("甲", "乙")]
    sitting = Sitting(event=event, deputies=3, opened_at=now)
    for row in (
        item,
        vote,
        paid,
        more,
        election,
        *names,
        sitting,
        SessionSitting(event=event, name="全体会议"),
    ):
        save(row=row, township=town.pk, by=OPERATOR)
    return event


def a_report_heard(town: Township) -> SpecialReport:
    row = SpecialReport(township=town, topic="道路养护情况", heard_on=date(2025, 3, 4))
    return SpecialReport.objects.filter(township=town).first() or record(row=row, by=OPERATOR)


def an_appraisal(town: Township) -> Appraisal:
    """The same one whenever it is asked for."""
    row = Appraisal(township=town, unit="水利站", held_on=date(2025, 10, 9))
    return Appraisal.objects.filter(township=town).first() or record(row=row, by=OPERATOR)


def an_inspection(town: Township) -> Inspection:
    event = Event(township=town, kind="inspection", title="视察水渠", held_on=date(2025, 4, 2))
    known = Inspection.objects.filter(event__township=town).first()
    return known or record(row=Inspection(event=event), by=OPERATOR)


def _vote(office: TwoTowns) -> Vote:
    return Vote.objects.get(item__event=a_meeting(office.town))


PARTS: dict[str, Example] = {
    "<int:pk>": lambda office: a_meeting(office.town).pk,
    "<int:item>": lambda office: _vote(office).item_id,
    "<int:vote>": lambda office: _vote(office).pk,
    "<int:row>": lambda office: Subsidy.objects.get(event=a_meeting(office.town)).pk,
    "<int:sitting>": lambda office: a_meeting(office.town).sittings.first().pk,
    "<int:candidate>": lambda office: (
        Candidate.objects.filter(item__event=a_meeting(office.town))[0].pk
    ),
    "<slug:which>": "votes",
    "<slug:kind>": "agenda",
}
SEEN = Who(examples=PARTS)
WRITTEN = Who(reads=WRITERS, writes=WRITERS, examples=PARTS)
BY_POST = replace(WRITTEN, answer=405)
REPORT: dict[str, Example] = {
    "<slug:slug>": "special-reports",
    "<int:pk>": lambda office: a_report_heard(office.town).pk,
}
ROUTE: dict[str, Example] = {"<int:pk>": lambda office: an_inspection(office.town).pk}
RATING: dict[str, Example] = {
    "<slug:slug>": "appraisals",
    "<int:pk>": lambda office: an_appraisal(office.town).pk,
    "<slug:paper>": "ballot",
}
RATED = {"day": "2025-10-10", "others": "林业站"}
HERE = "meetings/<int:pk>/"
MEETINGS: dict[str, Who] = {
    "registers/<slug:slug>/<int:pk>/follow/": Who(
        writes=WRITERS, examples=REPORT, posts={"texts": "加快进度"}
    ),
    "inspections/<int:pk>/stops/": Who(
        writes=WRITERS, examples=ROUTE, posts={"route": "柳湾村水渠：是否畅通"}
    ),
    "ratings/<slug:slug>/": Who(writes=WRITERS, examples=RATING, posts=RATED),
    "ratings/<slug:slug>/<int:pk>/": Who(writes=WRITERS, examples=RATING, posts=RATED),
    "ratings/<slug:slug>/<int:pk>/<slug:paper>/<str:ending>/": Who(examples=RATING),
    "inspections/<int:pk>/stops/sheet/": Who(examples=ROUTE),
    **{
        f"{HERE}{page}": SEEN
        for page in (
            "",
            "now/<slug:which>/",
            "hall/",
            "notice/",
            "paper/<slug:kind>/<str:ending>/",
            "after/folder/",
        )
    },
    f"{HERE}sheet/<slug:kind>/": replace(SEEN, examples={**PARTS, "<slug:kind>": "cards"}),
    f"{HERE}money/": replace(SEEN, answer=302),
    f"{HERE}agenda/": replace(SEEN, writes=WRITERS),
    f"{HERE}papers/": replace(SEEN, writes=WRITERS),
    f"{HERE}called/": replace(SEEN, writes=WRITERS),
    f"{HERE}suggestions/": replace(SEEN, writes=WRITERS),
    f"{HERE}after/": replace(SEEN, writes=WRITERS),
    **{
        f"{HERE}{page}": WRITTEN
        for page in (
            "items/new/",
            "items/<int:item>/",
            "items/<int:item>/poll/",
            "votes/<int:vote>/",
            "candidates/<int:candidate>/",
            "sittings/new/",
            "sittings/<int:sitting>/",
            "sittings/<int:sitting>/roll/",
            "texts/",
            "people/",
        )
    },
    **{
        f"{HERE}{press}/": BY_POST
        for press in (
            "tap",
            "leave",
            "open",
            "close",
            "items/<int:item>/begin",
            "items/<int:item>/vote",
            "items/<int:item>/said",
            "items/<int:item>/change",
            "items/<int:item>/published",
            "agenda/start",
            "notice/phones",
            "notice/told",
            "notice/send",
            "after/signed",
            "money/line",
            "money/allowance",
            "money/stranded",
        )
    },
}
