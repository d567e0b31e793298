"""The Django app of trainings and deputies' activities."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.records.activities"
