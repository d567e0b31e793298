"""URLs of the county's notices to its towns."""

from __future__ import annotations

from django.urls import path

from daibiao.web.county.notices import one, tables, views

urlpatterns = [
    path("", views.notices, name="county-notices"),
    path("new/", views.write, name="county-notice-new"),
    path("<int:pk>/", one.notice, name="county-notice"),
    path("<int:pk>/remind/", one.press, name="county-notice-remind"),
    path("<int:pk>/files/<int:file>/", tables.enclosure, name="county-notice-file"),
    path("<int:pk>/returned/<slug:town>/", tables.returned, name="county-notice-returned"),
    path("<int:pk>/total/", tables.total, name="county-notice-total"),
    path("<int:pk>/told/", one.mark_told, name="county-notice-told"),
]
