"""The Django app of work lists and reminders."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.office.reminders"
