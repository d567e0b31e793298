"""The Django app of the chat model's service and the requests to it."""

from __future__ import annotations

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.core.model_service"
