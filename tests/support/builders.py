"""Build towns, people and rows for tests, with a default for every value."""

from datetime import date
from decimal import Decimal

from daibiao.core.people.actions import grant, open_account
from daibiao.core.people.models import (
    HandlingUnit,
    Identity,
    Mandate,
    MandateChange,
    Person,
    Role,
    User,
)
from daibiao.core.people.models.mandates import EndReason, Level
from daibiao.core.places.actions import found_county, found_township
from daibiao.core.places.models import County, Home, HomeLevel, HomeState, Township, Village
from daibiao.core.registers.author import Author
from daibiao.core.registers.row_creation import record, record_all
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.models import Report
from daibiao.records.activities.models import Training
from daibiao.records.congress.models import Session
from daibiao.records.events.models import Event, EventKind
from daibiao.records.households.models import Visit
from daibiao.records.households.models.visits import VisitForm
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Route, Topic
from daibiao.records.money.actions import pay_lines
from daibiao.records.money.models import Subsidy
from daibiao.records.money.payments import OwedLine

OPERATOR = Author.operator()
PASSWORD = "changchang-de-mima-1"  # noqa: S105 - of tests only


def a_county(name: str = "云川县") -> County:
    return found_county(county=County(name=name), by=OPERATOR)


def a_township(
    code: str = "qingshan", name: str = "青山镇", county: County | None = None
) -> Township:
    """A town with two villages, 柳湾村 and 上堡村."""
    town = Township(code=code, name=name, county=county, population=30_000)
    return found_township(township=town, villages=("柳湾村", "上堡村"), by=OPERATOR)


def a_village(town: Township, name: str = "柳湾村") -> Village:
    return Village.objects.get(township=town, name=name)


def a_home(town: Township, name: str = "柳湾村代表之家") -> Home:
    home = Home(
        township=town,
        name=name,
        level=HomeLevel.VILLAGE,
        village=a_village(town),
        opened_on=date(2021, 4, 8),
        state=HomeState.ACCEPTED,
    )
    return record(row=home, by=OPERATOR)


def a_deputy(town: Township, name: str = "王建国", level: Level = Level.TOWNSHIP) -> Person:
    person = Person(township=town, name=name, village=a_village(town), has_fixed_wage=False)
    mandate = Mandate(person=person, level=level, started_on=date(2021, 12, 8))
    return record(row=mandate, by=OPERATOR).person


def an_end(mandate: Mandate, on: date) -> MandateChange:
    """The mandate ends that day: its holder moved away."""
    change = MandateChange(
        township=mandate.person.township,
        deputy=mandate.person,
        level=mandate.level,
        reason=EndReason.MOVED,
        happened_on=on,
    )
    return record(row=change, by=OPERATOR)


def a_unit(town: Township, name: str = "村镇建设办") -> HandlingUnit:
    unit = HandlingUnit(township=town, name=name)
    record_all(rows=[unit], township=town.pk, by=OPERATOR)
    return unit


def some_opinions(town: Township, count: int, day: date = date(2025, 3, 5)) -> list[Opinion]:
    rows = [
        Opinion(
            township=town,
            received_on=day,
            village=a_village(town),
            speaker="赵金锁",
            phone="13800001234",
            topic=Topic.ROADS,
            content=f"第{number + 1}盏路灯不亮",
            route=Route.VILLAGE,
        )
        for number in range(count)
    ]
    record_all(rows=rows, township=town.pk, by=OPERATOR)
    return rows


def some_visits(town: Township, count: int, day: date = date(2025, 3, 5)) -> list[Visit]:
    deputy = a_deputy(town, "走访代表")
    seen = {"village": deputy.village, "head": "赵金锁", "form": VisitForm.HOME}
    rows = [Visit(township=town, deputy=deputy, visited_on=day, **seen) for _ in range(count)]
    record_all(rows=rows, township=town.pk, by=OPERATOR)
    return rows


def a_training(town: Township, day: date = date(2025, 4, 1), title: str = "果树修剪") -> Training:
    event = Event(township=town, kind=EventKind.TRAINING, title=title, held_on=day)
    training = Training(event=event, category="practical", deputies=10, residents=20)
    return record(row=training, by=OPERATOR)


def a_session(town: Township, day: date = date(2026, 1, 20), deputies: int = 0) -> Session:
    """Create a planned session and add `deputies` more deputies to the roster."""
    mandates = [
        Mandate(
            person=Person(
                township=town,
                name=f"代表{number:02d}",
                village=a_village(town),
                has_fixed_wage=number % 3 == 0,
            ),
            level=Level.TOWNSHIP,
            started_on=date(2021, 12, 8),
        )
        for number in range(1, deputies + 1)
    ]
    record_all(rows=mandates, township=town.pk, by=OPERATOR)
    event = Event(
        township=town,
        kind=EventKind.SESSION,
        title="第十九届人民代表大会第九次会议",
        held_on=day,
        place="镇政府三楼会议室",
        standing=Standing.PLANNED,
    )
    return record(row=Session(event=event, host="陈志远"), by=OPERATOR)


def a_report(
    town: Township, words: str = "XXX镇XXXX年人大工作报告\n组织培训XX场次，编发简报XX期。"
) -> Report:
    """Create a 2025 report with one computable placeholder and one that has no figure."""
    period = Period(date(2025, 1, 1), date(2025, 12, 31))
    start = ReportStart(township=town, year=2025, period=period, template=plain_document(words))
    return start_report(start=start, by=OPERATOR)


def an_account(role: Role, town: Township | None = None, login: str = "") -> User:
    """An account of one role; a county's is of the town's county."""
    login = login or f"{role.value}-{town.code if town else 'all'}"
    user = open_account(login=login, password=PASSWORD, name="马晓芸", by=OPERATOR)
    identity = Identity(user=user, role=role)
    if role == Role.COUNTY:
        identity.county = town.county if town else None
    elif role != Role.SYSTEM:
        identity.township = town
    if role == Role.DEPUTY and town:
        identity.person = a_deputy(town, "代表本人")
    if role == Role.UNIT and town:
        identity.unit = a_unit(town)
    grant(identity=identity, by=OPERATOR)
    return user


def a_payment(event: Event, person: Person, on: date, days: str = "1") -> Subsidy:
    """A paid line of a pay list, at 80 yuan a day."""
    line = OwedLine(person, event, Decimal(days), Decimal(days) * 80, rate=Decimal(80))
    return pay_lines(lines=[line], on=on, by=OPERATOR)[0]
