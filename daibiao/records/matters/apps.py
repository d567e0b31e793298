"""The Django app of bills, suggestions, opinions and disputes."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.records.matters"
