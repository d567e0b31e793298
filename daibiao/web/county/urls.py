"""URLs of the county's pages."""

from __future__ import annotations

from django.urls import include, path

from daibiao.web.county import elections, matters, ordering, reporting, views

urlpatterns = [
    path("", views.towns, name="county"),
    path("export/", views.export, name="county-export"),
    path("figures/<str:code>/", views.figure, name="county-figure"),
    path("missing/", views.missing, name="county-missing"),
    path("report/", reporting.report, name="county-report"),
    path("matters/", matters.matters, name="county-matters"),
    path("matters/<int:pk>/", matters.matter, name="county-matter"),
    path("elections/", elections.page, name="county-elections"),
    path("elections/export/", elections.export, name="county-elections-export"),
    path("order/", ordering.order, name="county-order"),
    path("files/", include("daibiao.web.county.files.urls")),
    path("rules/", include("daibiao.web.county.rules.urls")),
    path("notices/", include("daibiao.web.county.notices.urls")),
]
