"""The addresses of what the county sets for its towns."""

from __future__ import annotations

from django.urls import path

from daibiao.web.county.rules import numbers, standards, views, words

urlpatterns = [
    path("", views.list_rules, name="county-rules"),
    path("templates/<int:pk>/drop/", views.delete_template, name="county-template-drop"),
    path("words/", words.share_vocabulary, name="county-words"),
    path("numbers/<str:parameter>/", numbers.edit_parameter, name="county-number"),
    path("standards/new/", standards.edit_standard, name="county-standard-new"),
    path("standards/<int:pk>/", standards.edit_standard, name="county-standard"),
    path("standards/<int:pk>/drop/", standards.delete_standard, name="county-standard-drop"),
]
