"""The Django app of register forms."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.office.entries"
