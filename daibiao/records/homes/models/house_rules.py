"""The register of house rules (G31 制度汇编); a new version replaces the one before it."""

from django.db import models
from django.db.models import F, Q

from daibiao.core.places.models import Home, Township
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.import_hints import ColumnImportHints, RegisterImportHints
from daibiao.core.registers.past_view import PastView, not_after
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Row
from daibiao.lib.typed_dates import Timing


class HouseRule(Row):
    """Without a home the rule holds for every home of the township."""

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    name = models.CharField("制度名称", max_length=80)
    version = models.CharField("版本", max_length=40, blank=True)
    gist = models.CharField("要点", max_length=200, blank=True)
    text = models.TextField("全文", blank=True)
    adopted_by = models.CharField("通过机关", max_length=80, blank=True)
    valid_from = models.DateField("施行时间", null=True, blank=True)
    replaced_on = models.DateField("废止时间", null=True, blank=True)
    home = models.ForeignKey(
        Home,
        verbose_name="代表之家",
        on_delete=models.PROTECT,
        related_name="rules",
        null=True,
        blank=True,
    )

    class Meta:
        verbose_name = "制度"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(replaced_on__isnull=True)
                | Q(valid_from__isnull=True)
                | Q(replaced_on__gte=F("valid_from")),
                name="rule_ends_after_it_began",
                violation_error_message="废止时间不能早于施行时间",
            )
        ]

    def __str__(self) -> str:
        return f"{self.name}（{self.version}）" if self.version else self.name


REGISTER = Register(
    code="G31",
    slug="house-rules",
    name="制度汇编",
    model=HouseRule,
    title="name",
    begins_on="valid_from",
    past_view=PastView(begun_by=not_after("valid_from"), dated_facts=(("replaced_on",),)),
    columns=(
        Column(field="name", heading="制度名称", aliases=("名称", "制度"), required=True),
        Column(field="version", heading="版本", aliases=("版次",)),
        Column(
            field="gist",
            heading="要点",
            aliases=("主要内容",),
            help="印在展板上的一到三句话，如：每月15日接待，当场能答的当场答",
        ),
        Column(field="adopted_by", heading="通过机关", aliases=("通过会议", "制定单位")),
        Column(
            field="valid_from",
            heading="施行时间",
            kind=Kind.DATE,
            timing=Timing.EITHER,
            aliases=("生效时间",),
        ),
        Column(
            field="replaced_on",
            heading="废止时间",
            kind=Kind.DATE,
            timing=Timing.EITHER,
            aliases=("替换时间",),
        ),
        Column(
            field="home",
            heading="代表之家",
            kind=Kind.HOME,
            aliases=("适用代表之家",),
            help="不填，就是全镇各家都适用",
        ),
        Column(
            field="text",
            heading="全文",
            hidden_in_list=True,
            help="一条写一行，印在迎检页的 Word 文件里",
            import_hints=ColumnImportHints(needs_heading=True),
        ),
        Column(field="remark", heading="备注", aliases=("说明",)),
    ),
    import_hints=RegisterImportHints(
        ordered_dates=("valid_from", "replaced_on"),
        aliases=("制度台账", "规章制度登记", "制度目录"),
        identity=("name", "version", "home"),
    ),
)
