"""URLs of the deputies' phone pages."""

from __future__ import annotations

from django.urls import path

from daibiao.web.phone import correcting, home, jotting, me, offline, papers, reading, voting, words

urlpatterns = [
    path("", home.home, name="my-home"),
    path("leave/<int:event>/", home.leave, name="my-leave"),
    path("me/", me.facts, name="my-facts"),
    path("me/<slug:slug>/<int:row>/", me.objection, name="my-objection"),
    path("entries/<int:pk>/", correcting.entry, name="my-entry"),
    path("library/", reading.library, name="my-library"),
    path("library/<int:pk>/", reading.handout, name="my-handout"),
    path("sessions/<int:pk>/", reading.session, name="my-session"),
    path("vote/", voting.page, name="my-vote"),
    path("notices/<int:pk>/", reading.acknowledge, name="my-acknowledge"),
    path("papers/", papers.papers, name="my-papers"),
    path("words/<int:pk>/", words.word, name="my-word"),
    path("words/<int:pk>/files/<int:file>/", words.file, name="my-word-file"),
    path("opinions/new/", jotting.heard, name="my-opinion-new"),
    path("visits/new/", jotting.visit, name="my-visit-new"),
    path("activities/new/", jotting.activity, name="my-activity-new"),
    path("waiting/", offline.waiting, name="my-waiting"),
    path("sending/", offline.sending, name="my-sending"),
    path("worker.js", offline.worker, name="my-worker"),
    path("suggestions/new/", papers.write, name="my-paper-new"),
    path("suggestions/<int:pk>/", papers.paper, name="my-paper"),
    path("suggestions/<int:pk>/edit/", papers.write, name="my-paper-edit"),
    path("suggestions/<int:pk>/cosign/", papers.cosign, name="my-paper-cosign"),
    path("suggestions/<int:pk>/<slug:verb>/", papers.step, name="my-paper-step"),
]
