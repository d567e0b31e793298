"""Import batches, the rows that they wrote, and the workbooks that they read."""

from django.db import models
from django.db.models import TextChoices

from daibiao.core.places.models import Township
from daibiao.core.registers.sealed import SealedBytes, SealedJSON
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.office.importing.models.jobs import ImportJob, JobQuestion, JobRow, JobSheet, JobState
from daibiao.office.importing.models.learned import CountyWord
from daibiao.office.importing.models.plans import CountyPlan, ImportSource, SavedPlan
from daibiao.office.importing.models.unwritten import LeftBook

__all__ = [
    "BookBytes",
    "CountyPlan",
    "CountyWord",
    "Did",
    "ImportBatch",
    "ImportJob",
    "ImportSource",
    "ImportedRow",
    "JobQuestion",
    "JobRow",
    "JobSheet",
    "JobState",
    "KeptBook",
    "LeftBook",
    "SavedPlan",
]


class ImportBatch(SealingModel):
    """One confirmed import, which is undone as a whole.

    `answers` keeps the replies about its doubtful rows, so that they are not asked again. `told`
    lists the files and the row counts by register. `last_entry` is the newest entry of the audit
    log when the import ended. `going_since` is set on a batch that an earlier release began to
    write in parts and did not finish; the upgrade clears it.
    """

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    year = models.PositiveSmallIntegerField("年度")
    made_at = models.DateTimeField("写入时间", auto_now_add=True)
    made_by = models.CharField("写入人", max_length=60, blank=True)
    answers = SealedJSON("已答复的疑问", default=dict)
    told = models.JSONField("文件与行数", default=dict)
    last_entry = models.BigIntegerField("最后一条操作记录", default=0)
    undone_at = models.DateTimeField("撤销时间", null=True, blank=True)
    going_since = models.DateTimeField("写到一半的时间", null=True, blank=True)

    class Meta:
        verbose_name = "导入批次"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return f"{self.township} {self.year}年 第{self.pk}批"


class Did(TextChoices):
    ADDED = "added", "新增"
    CHANGED = "changed", "更改"
    SAME = "same", "相同"


class ImportedRow(SealingModel):
    """A note that a spreadsheet row added, changed or matched one database row.

    `before` holds the old values of what the import changed, so that it can be undone; of an
    added row it names the start that no cell gave, which is the day of its table. `restored`
    is the decision on a change that overwrote another record: True if that record was restored,
    False if the replacement was deliberate. `stated` holds the file's values in columns that had
    been edited in the product and were not written: the base of the next merge.
    """

    batch = models.ForeignKey(ImportBatch, on_delete=models.CASCADE, related_name="rows")
    table = models.CharField("表", max_length=60)
    row = models.BigIntegerField("行编号")
    file = models.CharField("文件", max_length=255)
    sheet = models.CharField("工作表", max_length=100)
    line = models.PositiveIntegerField("行号")
    did = models.CharField("写入结果", max_length=8, choices=Did)
    before = SealedJSON("原值", default=dict)
    stated = SealedJSON("表里的值", null=True, blank=True)
    restored = models.BooleanField("被覆盖的记录已恢复", null=True, blank=True)

    class Meta:
        verbose_name = "导入记录"
        ordering = ["pk"]
        indexes = [
            models.Index(fields=["table", "row"]),
            models.Index(
                fields=["batch"], name="importedrow_changed", condition=models.Q(did="changed")
            ),
        ]

    def __str__(self) -> str:
        return f"{self.file} {self.sheet} 第{self.line}行"


class BookBytes(models.Model):
    """The compressed content of an imported workbook, stored once for each digest."""

    digest = models.CharField("摘要", max_length=64, unique=True)
    content = SealedBytes("内容（已压缩）")

    class Meta:
        verbose_name = "留存的台账"

    def __str__(self) -> str:
        return self.digest[:12]


class KeptBook(SealingModel):
    """An imported workbook that is kept because some rows refer to records not yet imported.

    `origin` is the batch that uploaded it, and `lines` are [sheet, register, row, written].
    `wrote`: this batch wrote rows from an earlier batch's workbook. The entries of the newest batch
    of a township and year are the current ones, so undoing it restores the previous state.
    """

    batch = models.ForeignKey(ImportBatch, on_delete=models.CASCADE, related_name="kept")
    origin = models.ForeignKey(ImportBatch, on_delete=models.CASCADE, related_name="+")
    file = models.CharField("文件", max_length=255)
    digest = models.CharField("摘要", max_length=64)
    lines = models.JSONField("等着的行", default=list)
    wrote = models.BooleanField("写入过", default=False)

    class Meta:
        verbose_name = "等着别的台账的文件"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.file}：{len(self.lines)}行"
