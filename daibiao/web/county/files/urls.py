"""The addresses of the sealed files that towns without network send."""

from __future__ import annotations

from django.urls import path

from daibiao.web.county.files import keys, one, rows, views

urlpatterns = [
    path("", views.list_files, name="county-files"),
    path("<int:pk>/", one.show_file, name="county-file"),
    path("<int:pk>/back/", one.show_return_slip, name="county-file-back"),
    path("<int:pk>/answers/", one.download_answers, name="county-file-answers"),
    path("<int:pk>/rows/<slug:slug>/", rows.list_sent_rows, name="county-file-rows"),
    path("<int:pk>/key/", keys.accept_town_key, name="county-key"),
    path("<int:pk>/forget/", keys.forget_town_key, name="county-key-forget"),
]
