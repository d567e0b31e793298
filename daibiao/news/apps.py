"""The Django app of pasted texts and uploaded news items."""

from django.apps import AppConfig


class Config(AppConfig):
    name = "daibiao.news"
    label = "pasting"  # tables, backups and the audit log are stored under it
