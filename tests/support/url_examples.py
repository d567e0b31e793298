"""Example rows that fill the parameters of URL patterns."""

from collections.abc import Callable
from datetime import date
from typing import Any

from django.db.models import Model
from django.utils import timezone

from daibiao.api.actions import issue
from daibiao.api.models import Scope
from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.models import Attachment
from daibiao.core.notifications.actions import save_channel
from daibiao.core.notifications.models import Channel, Delivery, Means, Notice, State
from daibiao.core.people.models import Group, HandlingUnit, Person, Term
from daibiao.core.people.models.mandates import Level, Mandate
from daibiao.core.places.models import District, ReportYear, Township, Village, VillageGroup
from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.core.registers.standing import Standing
from daibiao.office.dossier.models import Objection
from daibiao.papers.reports.drafts.parsing import UploadedReport, plain_document
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.export.templates import save_county_template
from daibiao.papers.reports.models import Edition, Template
from daibiao.papers.reports.signing.sign_off import SignOff, sign_off
from daibiao.records.events.actions import Mark, call_roll
from daibiao.records.events.models import Attendance, Event, EventKind
from daibiao.records.homes.actions import set_standard
from daibiao.records.homes.models import Reception
from daibiao.records.homes.models.standards import HomeStandard
from daibiao.records.households.models import AssistancePlan, Household, Pairing, PlanMeasure
from daibiao.records.matters.drafts import save_draft
from daibiao.records.matters.models import Commitment, Dispute, Opinion, Suggestion
from daibiao.records.matters.replies import Promise, add_commitment
from daibiao.records.plans.models import PlanItem
from daibiao.records.supervision.actions import hand_over, list_follow_ups
from daibiao.records.supervision.models import Finding, FollowUp, SpecialReport
from tests.support.builders import OPERATOR, a_deputy, a_report, a_training


def a_token(town: Township) -> Model:
    today = timezone.localdate()
    name, scopes = "热线", [Scope.READ]
    return issue(township=town, name=name, scopes=scopes, days=30, today=today, by=OPERATOR)[0]


def a_file(opinion: Any) -> Attachment:
    """A paper on an opinion; the same one whenever it is asked for."""
    row = Opinion.objects.get(pk=opinion)
    file = IncomingFile("纪要.pdf", b"%PDF-1.7")
    known = Attachment.objects.filter(row=row.pk).first()
    return known or attach(row=row, township=row.township_id, file=file, by=OPERATOR)


def a_leave(town: Township) -> Attendance:
    """Asked for by a deputy, approved by nobody."""
    event, who = a_training(town).event, a_deputy(town, "请假代表")
    call_roll(event=event, marks={who.pk: Mark(presence="sick", reason="住院")}, by=OPERATOR)
    return Attendance.objects.get(event=event, person=who)


def a_measure(town: Township) -> PlanMeasure:
    """Of a plan for a household; the same one whenever it is asked for."""
    known = PlanMeasure.objects.filter(plan__township=town).first()
    if known is not None:
        return known
    household = Household(township=town, head="赵金锁")
    pairing = Pairing(household=household, deputy=a_deputy(town, "联系代表"))
    record(row=household, pairings=pairing, by=OPERATOR)
    plan = AssistancePlan(township=town, household=household, head="赵金锁")
    record(row=plan, measures=["教剪枝"], by=OPERATOR)
    return PlanMeasure.objects.get(plan=plan)


def a_standard(town: Township) -> HomeStandard:
    standard = HomeStandard(township=town, name="十有")
    return set_standard(standard=standard, items=[], by=OPERATOR)


def a_standard_of_the_county(town: Township) -> HomeStandard:
    """The same whenever it is asked for."""
    known = HomeStandard.objects.filter(county=town.county, county__isnull=False).first()
    if known:
        return known
    standard = HomeStandard(county=town.county, name="全县十有", is_fixed=True)
    return set_standard(standard=standard, items=[], by=OPERATOR)


def a_deleted_template(town: Township) -> Template:
    """The same whenever it is asked for."""
    rest = {"document": dump_document(plain_document("培训XX场次。")), "deleted_at": timezone.now()}
    return Template.with_deleted.get_or_create(township=town, name="旧模板", defaults=rest)[0]


def a_template_of_the_county(town: Township) -> Template:
    """The same whenever it is asked for."""
    assert town.county is not None
    known = Template.objects.filter(county=town.county).first()
    return known or save_county_template(
        county=town.county,
        name="小结",
        past=UploadedReport(plain_document("培训XX场次。")),
        by=OPERATOR,
    )


def a_suggestion(town: Township) -> Suggestion:
    """One that a deputy leads; the same whenever it is asked for."""
    known = Suggestion.objects.filter(township=town, lead__isnull=False).first()
    if known:
        return known
    paper = Suggestion(
        township=town, title="修渠", lead=a_deputy(town, "领衔代表"), received_on=date(2025, 2, 1)
    )
    return record(row=paper, by=OPERATOR)


def a_case(town: Township) -> Dispute:
    """One that is being mediated; the same whenever it is asked for."""
    known = Dispute.objects.filter(township=town, outcome="open").first()
    case = Dispute(township=town, found_on=date(2025, 11, 1), kind="neighbour", parties="甲、乙")
    return known or record(row=case, by=OPERATOR)


def a_channel(town: Township) -> Channel:
    """A group's robot at an address where nobody listens; the same whenever it is asked for."""
    known = Channel.objects.filter(township=town).first()
    here = "http://127.0.0.1:9/"
    channel = Channel(township=town, means=Means.WECOM, name="工作群", address=here)
    return known or save_channel(channel=channel, by=OPERATOR)


def a_delivery(town: Township) -> Delivery:
    """One that was not sent."""
    notice = Notice.objects.create(township=town, words="第12号建议还有3天到期")
    return Delivery.objects.create(notice=notice, channel=a_channel(town), state=State.FAILED)


def a_paper_in_hand(town: Township) -> Suggestion:
    """One that waits for its unit's answer."""
    handed = Suggestion(
        township=town,
        title="修桥",
        lead=a_deputy(town, "修桥代表"),
        received_on=date(2025, 2, 1),
        handed_over_on=date(2025, 2, 10),
    )
    return record(row=handed, by=OPERATOR)


def a_draft_of(deputy: Person | None) -> Suggestion:
    """One that waits for its deputy's signature; the same whenever it is asked for."""
    assert deputy is not None
    known = Suggestion.objects.filter(lead=deputy, standing=Standing.PLANNED).first()
    row = Suggestion(township=deputy.township, title="修塘", lead=deputy)
    return known or save_draft(paper=row, on=date(2025, 2, 1), by=OPERATOR)


def a_suggestion_of(deputy: Person | None) -> Suggestion:
    """One that stands in this year's dossier; the same whenever it is asked for."""
    assert deputy is not None
    today = timezone.localdate()
    known = Suggestion.objects.filter(lead=deputy, received_on=today).first()
    row = Suggestion(township=deputy.township, title="修桥", lead=deputy, received_on=today)
    return known or record(row=row, by=OPERATOR)


def handed_to(unit: HandlingUnit) -> Suggestion:
    """One that this unit has in hand; the same whenever it is asked for."""
    known = Suggestion.objects.filter(lead_unit=unit).first()
    if known:
        return known
    paper = a_paper_in_hand(unit.township)
    paper.lead_unit = unit
    save(row=paper, township=unit.township_id, by=OPERATOR)
    return paper


def a_word_of(deputy: Person) -> Opinion:
    """What a resident said to that deputy; the same one whenever it is asked for."""
    known = Opinion.objects.filter(deputy=deputy).first()
    opinion = known or Opinion(
        township=deputy.township, deputy=deputy, content="水渠漏水", received_on=date(2025, 3, 1)
    )
    return opinion if known else record(row=opinion, by=OPERATOR)


def an_opinion_for(unit: HandlingUnit) -> Opinion:
    known = Opinion.objects.filter(unit=unit).first()
    opinion = known or Opinion(
        township=unit.township,
        content="涵洞堵了",
        received_on=date(2025, 2, 1),
        route="township",
        unit=unit,
        handed_over_on=date(2025, 2, 3),
    )
    return opinion if known else record(row=opinion, by=OPERATOR)


def a_promise(town: Township) -> Commitment:
    known = Commitment.objects.filter(suggestion__township=town).first()
    promised = Promise(content="重建西沟桥", due_on=date(2027, 6, 30))
    return known or add_commitment(paper=a_suggestion(town), promised=promised, by=OPERATOR)


def an_objection(town: Township) -> Model:
    paper = a_suggestion(town)
    assert paper.lead
    known = Objection.objects.filter(township=town).first()
    return known or Objection.objects.create(
        township=town,
        deputy=paper.lead,
        register="suggestions",
        row=paper.pk,
        about="修渠",
        said="是我和李二梅一起提的",
        said_on=date(2025, 3, 1),
    )


def a_plan_item(town: Township) -> Model:
    known = PlanItem.objects.filter(township=town).first()
    return known or PlanItem.objects.create(township=town, year=2025, content="组织代表视察")


def a_village(town: Township) -> Village:
    return Village.objects.filter(township=town).earliest("pk")


# what the lists of the settings hold, by the word in their address
OF_SETTINGS: dict[str, Callable[[Township], Model]] = {
    "term": lambda town: Term.objects.create(township=town, number=11, began_on=date(2021, 12, 8)),
    "villages": a_village,
    "groups": lambda town: VillageGroup.objects.create(village=a_village(town), name="一组"),
    "districts": lambda town: District.objects.create(township=town, number=1, seats=3),
    "units": lambda town: HandlingUnit.objects.create(township=town, name="农业办"),
    "years": lambda town: ReportYear.objects.create(
        township=town, year=2024, first=date(2024, 1, 1), cut_off=date(2024, 12, 31)
    ),
}


def an_edition(town: Township) -> Edition:
    """Of a report whose one number comes from the registers; the same one whenever asked for."""
    known = Edition.objects.filter(report__township=town).first()
    if known is not None:
        return known
    a_training(town, date(2025, 4, 2))
    report = a_report(town, f"{town}2025年工作报告\n组织培训XX场次。")
    return sign_off(report=report, wish=SignOff(version=report.version), by=OPERATOR)


def a_reception(town: Township) -> Reception:
    """The same one whenever it is asked for."""
    known = Reception.objects.filter(event__township=town).first()
    event = Event(township=town, kind=EventKind.RECEPTION, title="接待日", held_on=date(2025, 4, 1))
    return known or record(row=Reception(event=event), by=OPERATOR)


def a_second_seat(town: Township) -> Mandate:
    """The township seat of a deputy of the county."""
    seat = Mandate(person=a_deputy(town, "兼任代表", Level.COUNTY), level=Level.TOWNSHIP)
    return record(row=seat, by=OPERATOR)


def a_group(town: Township) -> Group:
    """The same one whenever it is asked for."""
    known = Group.objects.filter(township=town).first()
    return known or record(row=Group(township=town, name="第一代表小组"), by=OPERATOR)


def a_follow_up(town: Township, unit: str = "村镇建设办") -> FollowUp:
    day = date(2025, 3, 5)
    report = record(row=SpecialReport(township=town, topic="村级财务", heard_on=day), by=OPERATOR)
    entry = (town, "special-reports", report.pk)
    list_follow_ups(entry=entry, texts=["公开账目"], by=OPERATOR)
    hand_over(entry=entry, unit=unit, on=day, until=None, by=OPERATOR)
    return FollowUp.objects.latest("pk")


def a_finding(town: Township) -> Finding:
    return record(
        row=Finding(township=town, problem="渠埂塌方", found_on=date(2025, 3, 5)), by=OPERATOR
    )
