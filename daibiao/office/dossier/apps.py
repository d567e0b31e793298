"""The Django app of deputies' dossiers."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.office.dossier"
