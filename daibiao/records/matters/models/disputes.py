"""The register of disputes (G22 矛盾纠纷排查化解台账); found and settled are counted separately."""

from datetime import date

from django.db import models
from django.db.models import TextChoices

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township, Village
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.derived_columns import Derived, NotesFilled
from daibiao.core.registers.import_hints import (
    ChoiceEvidence,
    ColumnImportHints,
    RegisterImportHints,
)
from daibiao.core.registers.past_view import PastView
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Row
from daibiao.lib.date_ranges import day_as_known
from daibiao.lib.date_text import format_month_day
from daibiao.lib.typed_dates import Timing
from daibiao.records.matters.history import DatedField
from daibiao.records.matters.rules import not_before


class DisputeKind(TextChoices):
    """The kinds of the official statistics."""

    MARRIAGE = "marriage", "婚姻家庭"
    NEIGHBOUR = "neighbour", "邻里"
    HOMESTEAD = "homestead", "房屋宅基地"
    CONTRACT = "contract", "合同"
    PRODUCTION = "production", "生产经营"
    DAMAGE = "damage", "损害赔偿"
    FOREST = "forest", "山林土地"
    LAND_TAKING = "land_taking", "征地拆迁"
    ENVIRONMENT = "environment", "环境污染"
    LABOUR = "labour", "劳动争议"
    CONSUMPTION = "consumption", "消费"
    MEDICAL = "medical", "医疗"
    ROAD = "road", "道路交通事故"
    PROPERTY = "property", "物业"
    OTHER = "other", "其他"


class Source(TextChoices):
    APPLICATION = "application", "当事人申请"
    INSPECTION = "inspection", "主动排查"
    TRANSFER = "transfer", "移交转办"


class Outcome(TextChoices):
    OPEN = "open", "正在调解"
    WRITTEN = "written", "书面协议"
    ORAL = "oral", "口头协议"
    SETTLED = "settled", "已化解，形式未注明"
    FAILED = "failed", "调解不成"
    TRANSFERRED = "transferred", "转介"
    WITHDRAWN = "withdrawn", "撤回"


class Body(TextChoices):
    """Who handles it; what mediation cannot settle goes to one of the last four."""

    VILLAGE = "village", "村人民调解委员会"
    TOWN = "town", "镇人民调解委员会"
    POLICE = "police", "派出所"
    COURT = "court", "人民法庭"
    PETITION = "petition", "信访办"
    OTHER = "other", "其他部门"


class Part(TextChoices):
    """What the deputies did; none is a mediator by office."""

    FOUND = "found", "发现并报告"
    HELPED = "helped", "参与调解"
    LED = "led", "受邀主持"


class Performed(TextChoices):
    DONE = "done", "已履行"
    PARTLY = "partly", "履行了一部分"
    BROKEN = "broken", "没有履行"


class Confirmation(TextChoices):
    """By the court, asked for by both parties (人民调解法 33)."""

    WANTED = "wanted", "双方要申请"
    APPLIED = "applied", "已申请"
    CONFIRMED = "confirmed", "法院已确认"
    REFUSED = "refused", "法院未确认"


SETTLED = (Outcome.WRITTEN, Outcome.ORAL, Outcome.SETTLED)
BROKEN_AGREEMENT = models.Q(
    outcome__in=SETTLED, performed=Performed.BROKEN, followed_up_on__isnull=False
)


class Dispute(Row, NotesFilled):
    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    found_on = models.DateField("排查时间", null=True, blank=True)
    month_only = models.BooleanField("只知月份", default=False)
    kind = models.CharField("纠纷类型", max_length=12, choices=DisputeKind, blank=True)
    source = models.CharField("来源", max_length=12, choices=Source, blank=True)
    parties = models.CharField("当事人", max_length=200, blank=True)
    facts = models.TextField("主要事实", blank=True)
    village = models.ForeignKey(
        Village, verbose_name="所在村", on_delete=models.PROTECT, null=True, blank=True
    )
    started_on = models.DateField("开始调解", null=True, blank=True)
    body = models.CharField("调解组织", max_length=10, choices=Body, blank=True)
    mediators = models.CharField("调解员", max_length=100, blank=True)
    deputies = models.ManyToManyField(
        Person, verbose_name="参与代表", related_name="disputes", blank=True
    )
    part = models.CharField("代表作用", max_length=8, choices=Part, blank=True)
    amount = models.DecimalField(
        "涉及金额（元）", max_digits=14, decimal_places=2, null=True, blank=True
    )
    outcome = models.CharField("调解结果", max_length=12, choices=Outcome, default=Outcome.OPEN)
    settled_on = models.DateField("化解时间", null=True, blank=True)
    agreement = models.TextField("协议内容", blank=True)
    perform_by = models.DateField("履行期限", null=True, blank=True)
    confirmation = models.CharField("司法确认", max_length=10, choices=Confirmation, blank=True)
    followed_up_on = models.DateField("回访时间", null=True, blank=True)
    performed = models.CharField("履行情况", max_length=8, choices=Performed, blank=True)
    outcome_on = models.DateField("有调解结果的日期", null=True, blank=True)

    returned_on = models.DateField("收到移交结果时间", null=True, blank=True)
    returned = models.TextField("移交结果", blank=True)
    # Who sent it from a phone; it is then planned until the office confirms it.
    noted_by = models.ForeignKey(
        Person,
        verbose_name="记录代表",
        on_delete=models.PROTECT,
        related_name="+",
        null=True,
        blank=True,
    )

    COMES_ABOUT = (DatedField("outcome", day="outcome_on"),)

    class Meta:
        verbose_name = "矛盾纠纷"
        ordering = ["found_on", "pk"]
        indexes = [
            models.Index(fields=["township", "found_on"]),
            models.Index(fields=["township", "settled_on"]),
        ]

    def __str__(self) -> str:
        return f"{self.found_on} {self.get_kind_display()}"

    @property
    def day_words(self) -> str:
        """The day on which it was found, as far as that is known: 8月3日, 8月 or 日期不详."""
        day = day_as_known(self.found_on, month_only=self.month_only)
        return format_month_day(day) if day else "日期不详"

    @property
    def is_broken(self) -> bool:
        """Whether a visit found its agreement not kept, which opens it again."""
        is_unkept = self.outcome in SETTLED and self.performed == Performed.BROKEN
        return is_unkept and self.followed_up_on is not None

    @property
    def agreement_name(self) -> str:
        """What a settled dispute reached: 书面协议, 口头协议 or just 协议."""
        return "协议" if self.outcome == Outcome.SETTLED else self.get_outcome_display()

    @property
    def called(self) -> str:
        """A display name from village and kind, never from the parties."""
        return f"{self.village or ''}{self.get_kind_display()}纠纷"


HANDED_ON = frozenset({Outcome.TRANSFERRED, Outcome.FAILED, Outcome.WITHDRAWN})


def _day_handed_on(row: Dispute) -> date | None:
    """Return the day on which it ended without an agreement; a step may date a transfer later."""
    return row.settled_on if row.outcome in HANDED_ON else None


REGISTER = Register(
    code="G22",
    slug="disputes",
    volume_view=PastView(
        counted_on=("settled_on",),
        dated_facts=(
            ("started_on", "body", "mediators"),
            ("settled_on", "outcome", "agreement", "perform_by", "confirmation"),
            ("outcome_on", "outcome"),
            ("followed_up_on", "performed"),
            ("returned_on", "returned"),
        ),
    ),
    state="outcome",
    name="矛盾纠纷排查化解台账",
    page_name="矛盾纠纷",
    primary_fields=("found_on", "kind", "parties", "facts", "village", "deputies"),
    typed_fields=(
        "found_on",
        "kind",
        "village",
        "parties",
        "facts",
        "deputies",
        "outcome",
        "settled_on",
    ),
    model=Dispute,
    day="found_on",
    title="village__name",
    subtitle="kind",
    derived=(Derived("outcome_on", ("outcome", "settled_on"), _day_handed_on, fills_imports=True),),
    rules=(
        not_before("settled_before_found", "found_on", "settled_on", "化解时间不能早于排查时间"),
    ),
    day_order=("found_on", "started_on", "settled_on", "followed_up_on"),
    columns=(
        Column(
            field="found_on",
            heading="排查时间",
            kind=Kind.DATE,
            aliases=("登记时间",),
            required=True,
        ),
        Column(
            field="kind",
            heading="纠纷类型",
            kind=Kind.CHOICE,
            choices=DisputeKind,
            aliases=("纠纷类别",),
            import_hints=ColumnImportHints(inference=ChoiceEvidence(classified_field="facts")),
        ),
        Column(
            field="source",
            heading="来源",
            kind=Kind.CHOICE,
            choices=Source,
            import_hints=ColumnImportHints(ignore_if_unreadable=True),
        ),
        Column(
            field="parties",
            heading="当事人",
            kind=Kind.NAMES,
            aliases=("纠纷双方",),
            restricted=True,
        ),
        Column(
            field="facts",
            heading="主要事实",
            aliases=("纠纷事由", "事由"),
            restricted=True,
            example="因地埂界线不清发生争执",
        ),
        Column(field="village", heading="所在村", kind=Kind.VILLAGE, aliases=("发生地",)),
        Column(field="started_on", heading="开始调解", kind=Kind.DATE),
        Column(field="body", heading="调解组织", kind=Kind.CHOICE, choices=Body),
        Column(field="mediators", heading="调解员", kind=Kind.NAMES, aliases=("调解人",)),
        Column(
            field="deputies",
            heading="参与代表",
            kind=Kind.PERSONS,
            aliases=("参加调解代表",),
            lists_attendees=True,
        ),
        Column(field="part", heading="代表作用", kind=Kind.CHOICE, choices=Part),
        Column(field="amount", heading="涉及金额", kind=Kind.MONEY, aliases=("金额",), unit="元"),
        Column(
            field="outcome",
            heading="调解结果",
            kind=Kind.CHOICE,
            choices=Outcome,
            aliases=("调处结果", "化解情况"),
            import_hints=ColumnImportHints(
                inference=ChoiceEvidence(
                    final_values=("written", "oral", "settled"),
                    end_date_field="settled_on",
                    likeliest_final="settled",
                    indicating_fields=("settled_on", "followed_up_on"),
                    undated_values=("open", "failed", "transferred", "withdrawn"),
                    requires_end_date=True,
                    signed_document=("agreement", "written", "oral"),
                )
            ),
        ),
        Column(
            field="settled_on",
            heading="化解时间",
            kind=Kind.DATE,
            aliases=("调解成功日期", "协议时间"),
        ),
        Column(field="agreement", heading="协议内容", restricted=True),
        Column(field="perform_by", heading="履行期限", kind=Kind.DATE, timing=Timing.FUTURE),
        Column(field="confirmation", heading="司法确认", kind=Kind.CHOICE, choices=Confirmation),
        Column(field="followed_up_on", heading="回访时间", kind=Kind.DATE, aliases=("回访日期",)),
        Column(field="performed", heading="履行情况", kind=Kind.CHOICE, choices=Performed),
        Column(
            field="returned_on",
            heading="收到移交结果时间",
            kind=Kind.DATE,
            aliases=("移交反馈时间",),
            hidden_in_list=True,
        ),
        Column(
            field="returned",
            heading="移交结果",
            aliases=("移交反馈情况",),
            hidden_in_list=True,
            restricted=True,
            help="接手的部门怎么处理的",
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        aliases=("纠纷台账", "矛盾纠纷登记", "排查调处台账"),
        identity=("found_on", "parties", "facts", "standing"),
        fallback_dates=("started_on", "settled_on"),
    ),
)
