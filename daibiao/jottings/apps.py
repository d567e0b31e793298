"""The Django app of notes from deputies' phones."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.jottings"
