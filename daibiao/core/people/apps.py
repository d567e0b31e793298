"""The Django app of accounts and deputies."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.core.people"
