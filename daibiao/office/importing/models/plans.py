"""Models of imported workbooks, and of the reading plans saved for later imports."""

from django.db import models

from daibiao.core.places.models import County
from daibiao.core.registers.sealed import SealedJSON
from daibiao.core.registers.sealing_model import SealingModel


class ImportSource(SealingModel):
    """An imported workbook and how it was read; its bytes are in `BookBytes`.

    By sheet, `registers` are the codes it fed and `ancestors` the [batch, file, sheet] of its
    earlier versions. `replaced_by` is the batch that imported a later version.
    """

    batch = models.ForeignKey(
        "exchange.ImportBatch", on_delete=models.CASCADE, related_name="sources"
    )
    file = models.CharField("文件", max_length=255)
    digest = models.CharField("摘要", max_length=64)
    plans = SealedJSON("读法", default=list)
    registers = models.JSONField("台账", default=dict)
    ancestors = models.JSONField("以前的版本", default=dict)
    replaced_by = models.ForeignKey(
        "exchange.ImportBatch", on_delete=models.SET_NULL, null=True, related_name="+"
    )

    class Meta:
        verbose_name = "导入过的文件"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.file


class SavedPlan(SealingModel):
    """A user's edited plan for reading a sheet; of one `key` the newest not undone applies."""

    batch = models.ForeignKey("exchange.ImportBatch", on_delete=models.CASCADE, related_name="+")
    key = models.CharField("读法编号", max_length=32)
    name = models.CharField("名称", max_length=255)
    plan = SealedJSON("读法", default=dict)

    class Meta:
        verbose_name = "记住的读法"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.name


class CountyPlan(SealingModel):
    """A plan for reading a sheet that a county shares with its towns, without row edits."""

    county = models.ForeignKey(County, verbose_name="县", on_delete=models.CASCADE)
    key = models.CharField("读法编号", max_length=32)
    name = models.CharField("名称", max_length=255)
    plan = SealedJSON("读法", default=dict)

    class Meta:
        verbose_name = "全县共用的读法"
        ordering = ["-pk"]
        constraints = [models.UniqueConstraint(fields=["county", "key"], name="county_plan_once")]

    def __str__(self) -> str:
        return self.name
