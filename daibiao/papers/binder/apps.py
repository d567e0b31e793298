"""The Django app of the bound volume."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.papers.binder"
