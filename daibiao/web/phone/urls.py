"""URLs of the deputies' phone pages."""

from __future__ import annotations

from django.urls import path

from daibiao.web.phone import correcting, home, jotting, me, offline, papers, reading, voting, words

urlpatterns = [
    path("", home.show_home, name="my-home"),
    path("leave/<int:event>/", home.submit_leave_request, name="my-leave"),
    path("me/", me.show_my_record, name="my-facts"),
    path("me/<slug:slug>/<int:row>/", me.create_objection, name="my-objection"),
    path("entries/<int:pk>/", correcting.correct_entry, name="my-entry"),
    path("library/", reading.show_library, name="my-library"),
    path("library/<int:pk>/", reading.show_handout, name="my-handout"),
    path("sessions/<int:pk>/", reading.show_session, name="my-session"),
    path("vote/", voting.show_ballot, name="my-vote"),
    path("notices/<int:pk>/", reading.acknowledge_notice, name="my-acknowledge"),
    path("papers/", papers.list_suggestions, name="my-papers"),
    path("words/<int:pk>/", words.show_opinion, name="my-word"),
    path("words/<int:pk>/files/<int:file>/", words.serve_attachment, name="my-word-file"),
    path("opinions/new/", jotting.record_opinion, name="my-opinion-new"),
    path("visits/new/", jotting.record_visit, name="my-visit-new"),
    path("activities/new/", jotting.record_activity, name="my-activity-new"),
    path("waiting/", offline.show_outbox, name="my-waiting"),
    path("sending/", offline.check_outbox_session, name="my-sending"),
    path("worker.js", offline.serve_service_worker, name="my-worker"),
    path("suggestions/new/", papers.edit_draft, name="my-paper-new"),
    path("suggestions/<int:pk>/", papers.show_suggestion, name="my-paper"),
    path("suggestions/<int:pk>/edit/", papers.edit_draft, name="my-paper-edit"),
    path("suggestions/<int:pk>/cosign/", papers.cosign_suggestion, name="my-paper-cosign"),
    path("suggestions/<int:pk>/<slug:verb>/", papers.run_step, name="my-paper-step"),
]
