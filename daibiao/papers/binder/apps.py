"""The Django app of the printed volume of records for inspections."""

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.papers.binder"
