"""Access to the catalogue of registers, which is in a higher layer, through a setting."""

from __future__ import annotations

from functools import cache

from django.conf import settings
from django.db.models import Model
from django.utils.module_loading import import_string

from daibiao.registers.register import Register


@cache
def all_registers() -> tuple[Register, ...]:
    registers: tuple[Register, ...] = import_string(settings.CATALOGUE)
    return registers


@cache
def register_of(table: type[Model]) -> Register | None:
    """Return the model's register, or None for a model of child rows."""
    return next((register for register in all_registers() if register.model is table), None)
