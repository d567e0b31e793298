"""The standing of a row. Only confirmed rows are counted (counting convention C2)."""

from __future__ import annotations

from django.db import models
from django.db.models import TextChoices

from daibiao.registers.sealing_model import SealingModel


class Standing(TextChoices):
    CONFIRMED = "confirmed", "已确认"
    PLANNED = "planned", "计划"
    POSTPONED = "postponed", "延期"
    CANCELLED = "cancelled", "取消"
    VOID = "void", "作废"


class Row(SealingModel):
    """The base of all register models."""

    standing = models.CharField(
        "状态", max_length=12, choices=Standing, default=Standing.CONFIRMED, db_index=True
    )
    remark = models.TextField("备注", blank=True)

    class Meta:
        abstract = True
