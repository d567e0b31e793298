"""The Django app of sessions and presidium meetings."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.records.congress"
