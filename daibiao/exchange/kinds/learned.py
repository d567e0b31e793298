"""Users' mappings of unknown headings, tables and words."""

from __future__ import annotations

from django.db import models

from daibiao.places.models import County, Township
from daibiao.registers.sealing_model import SealingModel


class KnownHeading(SealingModel):
    """The field for a heading in one register; an empty field means that it is ignored."""

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    register = models.CharField("台账", max_length=8)
    words = models.CharField("列名", max_length=200)
    field = models.CharField("栏目", max_length=60, blank=True)

    class Meta:
        verbose_name = "认下的列名"
        constraints = [
            models.UniqueConstraint(
                fields=["township", "register", "words"], name="heading_known_once"
            )
        ]

    def __str__(self) -> str:
        return f"{self.words}→{self.field or '不导入'}"


class KnownSheet(SealingModel):
    """A table with these headings is that register; an empty register is not read."""

    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.CASCADE)
    mark = models.CharField("表头摘要", max_length=32)
    register = models.CharField("台账", max_length=8, blank=True)

    class Meta:
        verbose_name = "认下的表"
        constraints = [
            models.UniqueConstraint(fields=["township", "mark"], name="sheet_known_once")
        ]

    def __str__(self) -> str:
        return f"{self.mark}→{self.register or '不导入'}"


class CountyWord(SealingModel):
    """The meaning of a word in one field, for every township of a county."""

    county = models.ForeignKey(County, verbose_name="县", on_delete=models.CASCADE)
    register = models.CharField("台账", max_length=8)
    field = models.CharField("栏目", max_length=60)
    question = models.CharField("问的是", max_length=40)
    written = models.CharField("写法", max_length=200)
    value = models.CharField("意思", max_length=200)

    class Meta:
        verbose_name = "全县共用的写法"
        constraints = [
            models.UniqueConstraint(
                fields=["county", "register", "field", "question", "written"],
                name="county_word_once",
            )
        ]

    def __str__(self) -> str:
        return f"{self.written}→{self.value}"
