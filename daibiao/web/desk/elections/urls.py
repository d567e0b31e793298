"""The addresses of the elections."""

from __future__ import annotations

from django.urls import path

from daibiao.web.desk.elections import (
    comparing,
    counting,
    district,
    district_numbers,
    importing,
    lists_out,
    papers,
    recalls,
    rows,
    seating,
    sheets,
    views,
    voter,
    voters,
    wording,
)

urlpatterns = [
    path("", views.list_elections, name="elections"),
    path("new/", views.create_election, name="election-new"),
    path("recalls/new/", recalls.edit_recall, name="election-recall-new"),
    path("recalls/<int:pk>/", recalls.edit_recall, name="election-recall"),
    path("recalls/<int:pk>/end/", recalls.end_recall, name="election-recall-end"),
    path("<int:election>/", views.show_election, name="election"),
    path("<int:election>/facts/", views.edit_election, name="election-facts"),
    path("<int:election>/move/", views.reschedule_election, name="election-move"),
    path("<int:election>/beside/", views.copy_other_districts, name="election-beside"),
    path("<int:election>/map/", district_numbers.copy_previous_districts, name="election-map"),
    path(
        "<int:election>/numbers/", district_numbers.edit_district_numbers, name="election-numbers"
    ),
    path("<int:election>/import/<slug:what>/", importing.import_list, name="election-import"),
    path("<int:election>/words/<slug:code>/", wording.edit_notice_text, name="election-words"),
    path("<int:election>/papers/", papers.list_documents, name="election-papers"),
    path(
        "<int:election>/papers/<slug:code>/<str:ending>/",
        papers.download_document,
        name="election-paper",
    ),
    path("<int:election>/notices/<slug:code>/", papers.publish_notice, name="election-notice"),
    path("<int:election>/steps/<slug:code>/", papers.record_step, name="election-step"),
    path("<int:election>/done/<int:pk>/undo/", papers.undo_step, name="election-undo"),
    path("<int:election>/districts/<int:pk>/", district.show_district, name="election-district"),
    path(
        "<int:election>/districts/<int:pk>/final/",
        district.finalize_candidates,
        name="election-final",
    ),
    path(
        "<int:election>/districts/<int:pk>/begin/",
        counting.start_voting_round,
        name="election-begin",
    ),
    path(
        "<int:election>/candidates/<int:pk>/", district.update_candidate, name="election-candidate"
    ),
    path(
        "<int:election>/polls/<int:poll>/proof/",
        district.download_ballot_proof,
        name="election-proof",
    ),
    path(
        "<int:election>/polls/<int:poll>/reading/", counting.select_reading, name="election-reading"
    ),
    path(
        "<int:election>/polls/<int:poll>/declare/",
        counting.submit_declaration,
        name="election-declare",
    ),
    path(
        "<int:election>/polls/<int:poll>/sheets/<int:station>/",
        sheets.enter_count_sheet,
        name="election-sheet",
    ),
    path(
        "<int:election>/polls/<int:poll>/withdraw/",
        counting.withdraw_result,
        name="election-withdraw",
    ),
    path("<int:election>/photos/<int:pk>/", sheets.serve_photo, name="election-photo"),
    path("<int:election>/credentials/", seating.list_credentials, name="election-credentials"),
    path(
        "<int:election>/credentials/<int:pk>/", seating.edit_credential, name="election-credential"
    ),
    path("<int:election>/seats/", seating.seat_elected, name="election-seats"),
    path("<int:election>/after/", seating.list_new_term_tasks, name="election-after"),
    path("<int:election>/groups/", seating.assign_groups, name="election-groups"),
    path("<int:election>/voters/", voters.list_voters, name="election-voters"),
    path(
        "<int:election>/voters/compare/", comparing.show_voter_comparison, name="election-compare"
    ),
    path("<int:election>/voters/pair/", voters.review_duplicate_pair, name="election-pair"),
    path("<int:election>/voters/forget/", voters.erase_voters, name="election-forget"),
    path("<int:election>/voters/new/", voter.edit_voter, name="election-voter-new"),
    path("<int:election>/voters/<int:pk>/", voters.change_voter, name="election-voter"),
    path("<int:election>/voters/<int:pk>/edit/", voter.edit_voter, name="election-voter-edit"),
    path("<int:election>/lists/<slug:slug>/", rows.list_rows, name="election-rows"),
    path(
        "<int:election>/lists/<slug:slug>/export/", lists_out.export_list, name="election-rows-out"
    ),
    path("<int:election>/lists/<slug:slug>/new/", rows.edit_row, name="election-row-new"),
    path("<int:election>/lists/<slug:slug>/<int:pk>/", rows.edit_row, name="election-row"),
    path(
        "<int:election>/lists/<slug:slug>/<int:pk>/void/",
        rows.void_election_row,
        name="election-row-void",
    ),
]
