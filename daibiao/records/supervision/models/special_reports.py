"""The register of special work reports (G18 专项工作报告台账)."""

from django.db import models

from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.import_hints import RegisterImportHints
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Row
from daibiao.lib.typed_dates import Timing
from daibiao.records.supervision.areas import Area


class SpecialReport(Row):
    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    topic = models.CharField("报告题目", max_length=200)
    body = models.CharField("报告单位", max_length=60, blank=True)
    heard_on = models.DateField("听取时间", null=True, blank=True)
    month_only = models.BooleanField("只知月份", default=False)
    opinions = models.PositiveIntegerField("审议意见条数", null=True, blank=True)
    forwarded_on = models.DateField("转交时间", null=True, blank=True)
    due_on = models.DateField("反馈期限", null=True, blank=True)
    followed_up_on = models.DateField("落实情况报告时间", null=True, blank=True)
    vote = models.CharField("表决结果", max_length=20, blank=True)

    area = models.CharField("监督领域", max_length=10, choices=Area, blank=True)

    class Meta:
        verbose_name = "专项工作报告"
        ordering = ["heard_on", "pk"]
        indexes = [models.Index(fields=["township", "heard_on"])]

    def __str__(self) -> str:
        return self.topic


REGISTER = Register(
    code="G18",
    slug="special-reports",
    name="专项工作报告台账",
    primary_fields=("topic", "body", "heard_on", "opinions"),
    model=SpecialReport,
    day="heard_on",
    title="topic",
    listable_by_title=True,
    plan_keywords=("专项工作报告",),
    day_order=("heard_on", "forwarded_on", "followed_up_on"),
    columns=(
        Column(
            field="topic",
            name_of="matter",
            heading="报告题目",
            aliases=("报告内容",),
            required=True,
            example="义务教育均衡发展情况",
        ),
        Column(field="body", heading="报告单位", example="镇人民政府"),
        Column(
            field="heard_on",
            heading="听取时间",
            kind=Kind.DATE,
            aliases=("审议时间",),
            required=True,
        ),
        Column(
            field="opinions",
            heading="审议意见条数",
            kind=Kind.NUMBER,
            aliases=("审议意见",),
            unit="条",
        ),
        Column(field="forwarded_on", heading="转交时间", kind=Kind.DATE),
        Column(
            field="due_on",
            heading="反馈期限",
            kind=Kind.DATE,
            timing=Timing.FUTURE,
            runs_from="forwarded_on",
        ),
        Column(
            field="followed_up_on",
            heading="落实情况报告时间",
            kind=Kind.DATE,
            aliases=("研究处理报告时间",),
        ),
        Column(field="vote", heading="表决结果"),
        Column(
            field="area",
            heading="监督领域",
            kind=Kind.CHOICE,
            choices=Area,
            aliases=("领域",),
            hidden_in_list=True,
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        shares_sheet=True,
        aliases=("听取专项工作报告", "专项报告", "听取报告"),
        identity=("heard_on", "topic"),
    ),
)
