"""URLs of the actions on opinions that are not workflow steps."""

from __future__ import annotations

from django.urls import path

from daibiao.web.desk.opinions import anew, merging, slips, telling

urlpatterns = [
    path("telling/", telling.page, name="telling"),
    path("<int:pk>/merge/", merging.page, name="opinion-merge"),
    path("<int:pk>/apart/", merging.apart, name="opinion-apart"),
    path("<int:pk>/anew/", anew.page, name="opinion-anew"),
    path("<int:pk>/slip/", slips.paper, name="opinion-slip"),
    path("<int:pk>/speaker/", slips.speaker, name="opinion-speaker"),
]
