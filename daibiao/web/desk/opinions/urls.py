"""URLs of the actions on opinions that are not workflow steps."""

from __future__ import annotations

from django.urls import path

from daibiao.web.desk.opinions import anew, merging, slips, telling

urlpatterns = [
    path("telling/", telling.list_pending_feedback, name="telling"),
    path("<int:pk>/merge/", merging.merge_opinions, name="opinion-merge"),
    path("<int:pk>/apart/", merging.unmerge_opinion, name="opinion-apart"),
    path("<int:pk>/anew/", anew.rework_opinion, name="opinion-anew"),
    path("<int:pk>/slip/", slips.issue_receipt, name="opinion-slip"),
    path("<int:pk>/speaker/", slips.reveal_speaker, name="opinion-speaker"),
]
