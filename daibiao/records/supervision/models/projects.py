"""The register of projects that deputies supervise during construction (G35 重点项目监督)."""

from django.db import models
from django.db.models import TextChoices

from daibiao.core.places.models import Township, Village
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.import_hints import ColumnImportHints, RegisterImportHints
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Row


class ProjectKind(TextChoices):
    LAND = "land", "土地整理"
    FARMING = "farming", "农业开发"
    WATERWORKS = "waterworks", "水利"
    ROADS = "roads", "改路"
    DRINKING = "drinking", "改水"
    POWER = "power", "改电"
    OTHER = "other", "其他"


class SupervisedProject(Row):
    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    name = models.CharField("监督项目", max_length=100)
    kind = models.CharField("项目类型", max_length=12, choices=ProjectKind, blank=True)
    owner = models.CharField("业主单位", max_length=60, blank=True)
    village = models.ForeignKey(
        Village, verbose_name="工程地点", on_delete=models.PROTECT, null=True, blank=True
    )
    supervised_on = models.DateField("监督时间", null=True, blank=True)
    month_only = models.BooleanField("只知月份", default=False)
    visits = models.PositiveSmallIntegerField("监督次数", null=True, blank=True)
    problems = models.CharField("监督发现的问题", max_length=300, blank=True)
    feedback = models.CharField("整改反馈情况", max_length=300, blank=True)
    fed_back_on = models.DateField("整改反馈时间", null=True, blank=True)

    class Meta:
        verbose_name = "重点项目监督"
        ordering = ["supervised_on", "pk"]
        indexes = [models.Index(fields=["township", "supervised_on"])]

    def __str__(self) -> str:
        return self.name


REGISTER = Register(
    code="G35",
    slug="supervised-projects",
    name="重点项目监督",
    model=SupervisedProject,
    day="supervised_on",
    title="name",
    day_order=("supervised_on", "fed_back_on"),
    columns=(
        Column(
            field="supervised_on",
            heading="监督时间",
            kind=Kind.DATE,
            aliases=("首次监督时间",),
            help="每去一次登记一条；一条写几次的，把次数填在监督次数里",
            required=True,
        ),
        Column(
            field="name",
            name_of="matter",
            heading="监督项目",
            aliases=("监督项目名称",),
            required=True,
            suggestion_group="projects",
            example="灌渠清淤工程",
            import_hints=ColumnImportHints(from_section_title=True),
        ),
        Column(
            field="kind",
            heading="项目类型",
            kind=Kind.CHOICE,
            choices=ProjectKind,
            aliases=("工程类型",),
        ),
        Column(
            field="owner", heading="业主单位", aliases=("项目业主", "施工单位"), example="镇水利站"
        ),
        Column(field="village", heading="工程地点", kind=Kind.VILLAGE, aliases=("工程所在村",)),
        Column(field="visits", heading="监督次数", kind=Kind.NUMBER, unit="次"),
        Column(field="problems", heading="监督发现的问题", aliases=("监督发现问题",)),
        Column(field="feedback", heading="整改反馈情况", aliases=("问题反馈情况",)),
        Column(field="fed_back_on", heading="整改反馈时间", kind=Kind.DATE),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        aliases=("重点项目监督台账", "项目监督登记", "重点项目监督登记"),
        identity=("supervised_on", "name", "village"),
    ),
)
