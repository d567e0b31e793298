"""The Django app of deputies' homes."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.records.homes"
