"""The register of inspections and field studies (G17 视察调研登记簿)."""

from django.db import models
from django.db.models import TextChoices

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.derived_columns import NotesFilled
from daibiao.core.registers.import_defaults import ImportDefault, ParsedLineView
from daibiao.core.registers.import_hints import RegisterImportHints, Stage
from daibiao.core.registers.register import GeneralRegister, Register
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.lib.typed_dates import Timing
from daibiao.records.events.bounds import no_more_than_in_office
from daibiao.records.events.columns import CAMPAIGN, HOURS, INDUSTRY, LENGTH, REMARK
from daibiao.records.events.models import Event
from daibiao.records.supervision.areas import Area


class InspectionKind(TextChoices):
    TOUR = "tour", "集中视察"
    SPECIAL = "special", "专题视察"
    CARD = "card", "持证视察"
    STUDY = "study", "专题调研"
    ENFORCE = "enforce", "执法检查"


TOURS = (InspectionKind.TOUR, InspectionKind.SPECIAL, InspectionKind.CARD)


class Inspection(SealingModel, NotesFilled):
    event = models.OneToOneField(Event, on_delete=models.CASCADE, related_name="inspection")
    kind = models.CharField("方式", max_length=8, choices=InspectionKind, blank=True)
    leader = models.CharField("带队人", max_length=40, blank=True)
    deputies = models.PositiveIntegerField("参加代表", null=True, blank=True)
    problems = models.PositiveIntegerField("问题个数", null=True, blank=True)
    opinions = models.PositiveIntegerField("意见条数", null=True, blank=True)
    has_report = models.BooleanField("形成报告", null=True, blank=True)
    forwarded_on = models.DateField("转交时间", null=True, blank=True)
    fed_back_on = models.DateField("反馈时间", null=True, blank=True)

    area = models.CharField("监督领域", max_length=10, choices=Area, blank=True)

    class Meta:
        verbose_name = "视察调研"
        ordering = ["event__held_on", "pk"]

    def __str__(self) -> str:
        return str(self.event)


def _infer_kind(line: ParsedLineView) -> str:
    """Infer the kind from the title (关于养老服务的调研, 调研山楂产业发展); default to a tour."""
    named = line.exact_choice(InspectionKind, "event__title")
    return named or line.mentioned_choice(InspectionKind, "event__title") or InspectionKind.TOUR


def _infer_title(line: ParsedLineView) -> str | None:
    """Use the place (灌渠 under 视察点) as the title if the table has none."""
    return None if line.has("event__title") else line.text("event__place") or None


REGISTER = Register(
    code="G17",
    slug="inspections",
    name="视察调研登记簿",
    primary_fields=(
        "event__held_on",
        "kind",
        "event__title",
        "event__hours",
        "event__length",
        "event__place",
        "leader",
        "deputies",
        "attendances",
    ),
    model=Inspection,
    township="event__township",
    standing="event__standing",
    day="event__held_on",
    title="event__title",
    home_field="event__home",
    listable_by_title=True,
    event_kind="inspection",
    attendance_fields=(("deputies", "present"),),
    general_register=GeneralRegister(
        slug="activities",
        kind="inspection",
        numbers=(("deputies", "present"), ("opinions", "opinions")),
    ),
    followed_by=(
        "supervised-projects",
        "suggestions",
        "opinions",
        "materials",
        "bulletins",
    ),
    rules=(no_more_than_in_office("deputies"),),
    plan_keywords=("视察", "调研", "执法检查"),
    day_order=("forwarded_on", "fed_back_on"),
    columns=(
        Column(
            field="event__held_on",
            heading="视察时间",
            kind=Kind.DATE,
            timing=Timing.EITHER,
            aliases=("时间",),
            required=True,
        ),
        Column(
            field="kind",
            heading="方式",
            kind=Kind.CHOICE,
            choices=InspectionKind,
            aliases=("活动形式",),
            help="新登记时不选的，按视察内容认定",
            propose=_infer_kind,
        ),
        Column(
            field="event__title",
            name_of="matter",
            heading="视察内容",
            aliases=("主题",),
            required=True,
            example="农村饮水安全工程",
        ),
        HOURS,
        LENGTH,
        Column(field="event__place", heading="视察地点", aliases=("地点",)),
        Column(field="leader", heading="带队人", kind=Kind.NAMES, aliases=("带队领导",)),
        Column(
            field="deputies", heading="参加人数", kind=Kind.NUMBER, aliases=("参加代表",), unit="人"
        ),
        Column(field="problems", heading="问题个数", kind=Kind.NUMBER, unit="个"),
        Column(
            field="opinions",
            heading="意见建议条数",
            kind=Kind.NUMBER,
            aliases=("提出意见",),
            unit="条",
        ),
        Column(field="has_report", heading="是否形成报告", kind=Kind.YES_NO),
        Column(field="forwarded_on", heading="转交时间", kind=Kind.DATE, aliases=("交办时间",)),
        Column(field="fed_back_on", heading="反馈时间", kind=Kind.DATE, aliases=("办理反馈",)),
        Column(
            field="area",
            heading="监督领域",
            kind=Kind.CHOICE,
            choices=Area,
            aliases=("领域",),
            hidden_in_list=True,
        ),
        CAMPAIGN,
        INDUSTRY,
        REMARK,
    ),
    import_hints=RegisterImportHints(
        shares_sheet=True,
        aliases=("监督活动登记", "视察调研台账", "监督活动"),
        stage=Stage.EVENTS,
        depends_on="homes",
        attendees_field="deputies",
        story_fields=(("problem", "problems"), ("action", "opinions")),
        general_words=(("kind", "(?:组织|安排)?(?:人大)?(?:代表)?视察(?:活动)?", TOURS),),
        defaults=(
            ImportDefault("event__title", _infer_title, "没有写视察内容的，按视察地点登记"),
            ImportDefault(
                "kind",
                _infer_kind,
                "没有写方式的，按内容认定，内容里没有的按视察登记",
                evidence=("event__title",),
            ),
        ),
    ),
)
