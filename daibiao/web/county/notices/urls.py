"""URLs of the county's notices to its towns."""

from __future__ import annotations

from django.urls import path

from daibiao.web.county.notices import one, tables, views

urlpatterns = [
    path("", views.list_notices, name="county-notices"),
    path("new/", views.create_notice, name="county-notice-new"),
    path("<int:pk>/", one.show_notice, name="county-notice"),
    path("<int:pk>/remind/", one.remind_towns, name="county-notice-remind"),
    path("<int:pk>/files/<int:file>/", tables.download_enclosure, name="county-notice-file"),
    path(
        "<int:pk>/returned/<slug:town>/",
        tables.download_returned_table,
        name="county-notice-returned",
    ),
    path("<int:pk>/total/", tables.download_total, name="county-notice-total"),
    path("<int:pk>/told/", one.mark_notified, name="county-notice-told"),
]
