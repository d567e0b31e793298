"""The Django app of the audit log."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.core.audit"
