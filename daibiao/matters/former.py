"""Dated changes and previous values, so that figures for a past day do not move."""

from __future__ import annotations

from datetime import date

from django.db import models


class FormerWord(models.Model):
    """The `value` that a row's `column` had before the day `until`."""

    table = models.CharField("表", max_length=40)
    row = models.BigIntegerField("行编号")
    column = models.CharField("栏", max_length=20)
    value = models.CharField("先前的内容", max_length=20, blank=True)
    until = models.DateField("改变的日期")

    class Meta:
        verbose_name = "先前的内容"
        ordering = ["until", "pk"]
        indexes = [models.Index(fields=["table", "row", "until"])]

    def __str__(self) -> str:
        return f"{self.until} {self.value}"


def capture_value(row: models.Model, column: str, until: date) -> FormerWord:
    """Return an unsaved record of the column's present value; call it before changing that."""
    value = getattr(row, column)
    text = value.isoformat() if isinstance(value, date) else str(value or "")
    return FormerWord(table=row._meta.label, row=row.pk, column=column, value=text, until=until)
