"""The Django app of counties, townships and villages."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.core.places"
