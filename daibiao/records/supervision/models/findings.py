"""The register of problems found and their correction (G28 查摆问题整改台账)."""

from django.db import models
from django.db.models import TextChoices

from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.completion import Completion
from daibiao.core.registers.derived_columns import NotesFilled
from daibiao.core.registers.import_hints import (
    ChoiceEvidence,
    ColumnImportHints,
    RegisterImportHints,
)
from daibiao.core.registers.past_view import PastView
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Row
from daibiao.lib.typed_dates import Timing


class FindingState(TextChoices):
    OPEN = "open", "正在整改"
    DONE = "done", "已完成"


class Finding(Row, NotesFilled):
    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    found_on = models.DateField("查摆时间", null=True, blank=True)
    month_only = models.BooleanField("只知月份", default=False)
    campaign = models.CharField("所属活动", max_length=60, blank=True)
    problem = models.CharField("存在问题", max_length=200)
    source = models.CharField("问题来源", max_length=20, blank=True)
    measure = models.CharField("整改措施", max_length=200, blank=True)
    body = models.CharField("责任单位", max_length=60, blank=True)
    due_on = models.DateField("整改时限", null=True, blank=True)
    state = models.CharField(
        "整改情况", max_length=6, choices=FindingState, default=FindingState.OPEN
    )
    closed_on = models.DateField("销号时间", null=True, blank=True)
    checker = models.CharField("验收人", max_length=40, blank=True)

    class Meta:
        verbose_name = "查摆问题"
        ordering = ["found_on", "pk"]
        indexes = [models.Index(fields=["township", "found_on"])]

    def __str__(self) -> str:
        return self.problem


REGISTER = Register(
    code="G28",
    slug="findings",
    state="state",
    name="查摆问题整改台账",
    page_name="问题整改",
    primary_fields=("found_on", "problem", "measure", "body", "due_on"),
    model=Finding,
    day="found_on",
    title="problem",
    completion=Completion(
        day="closed_on", state="state", done=FindingState.DONE, open=FindingState.OPEN
    ),
    volume_view=PastView(dated_facts=(("closed_on", "state", "checker"),)),
    day_order=("found_on", "closed_on"),
    columns=(
        Column(
            field="found_on",
            heading="查摆时间",
            kind=Kind.DATE,
            aliases=("查找时间",),
            required=True,
        ),
        Column(
            field="campaign",
            name_of="campaign",
            heading="所属活动",
            aliases=("活动名称",),
            suggestion_group="campaigns",
        ),
        Column(
            field="problem",
            heading="存在问题",
            aliases=("查摆的问题",),
            required=True,
            example="意见反馈不够及时",
        ),
        Column(field="source", heading="问题来源", aliases=("来源",), name_of="origin"),
        Column(
            field="measure", heading="整改措施", aliases=("措施",), example="明确专人，按月检查"
        ),
        Column(
            field="body",
            heading="责任单位",
            aliases=("责任主体",),
            help="只记人大自身的问题，不会发给这个单位；要单位整改的，请在 监督 › 交办事项 里交办",
        ),
        Column(field="due_on", heading="整改时限", kind=Kind.DATE, timing=Timing.FUTURE),
        Column(
            field="state",
            heading="整改情况",
            kind=Kind.CHOICE,
            choices=FindingState,
            aliases=("进展情况",),
            import_hints=ColumnImportHints(
                inference=ChoiceEvidence(
                    final_values=("done",),
                    end_date_field="closed_on",
                    likeliest_final="done",
                    indicating_fields=("closed_on",),
                    undated_values=("open",),
                    requires_end_date=True,
                )
            ),
        ),
        Column(field="closed_on", heading="销号时间", kind=Kind.DATE, aliases=("完成时间",)),
        Column(field="checker", heading="验收人"),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        aliases=("整改台账", "问题清单", "查摆整改"),
        identity=("found_on", "problem", "campaign"),
    ),
)
