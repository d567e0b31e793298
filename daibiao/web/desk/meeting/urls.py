"""URLs of a meeting, keyed by its event: preparation, the day and follow-up."""

from django.urls import path

from daibiao.web.desk.meeting import (
    agenda,
    day,
    day_actions,
    delegations,
    documents,
    follow_up,
    invitations,
    people,
    period_payments,
    sittings,
    suggestions,
    votes,
)

urlpatterns = [
    path("sending/", day.check_outbox_session, name="meeting-sending"),
    path("worker.js", day.serve_service_worker, name="meeting-worker"),
    path("<int:pk>/", day.show_meeting_day, name="meeting"),
    path("<int:pk>/now/<slug:which>/", day.render_fragment, name="meeting-part"),
    path("<int:pk>/hall/", day.show_hall_screen, name="meeting-hall"),
    path("<int:pk>/tap/", day_actions.tap_attendance, name="meeting-tap"),
    path("<int:pk>/leave/", day_actions.decide_leave, name="meeting-leave"),
    path("<int:pk>/open/", day_actions.open_meeting_day, name="meeting-open"),
    path("<int:pk>/close/", day_actions.close_meeting_day, name="meeting-close"),
    path("<int:pk>/items/<int:item>/begin/", day_actions.begin_agenda_item, name="meeting-begin"),
    path("<int:pk>/items/<int:item>/vote/", day_actions.submit_vote, name="meeting-vote"),
    path("<int:pk>/items/<int:item>/said/", day_actions.save_item_note, name="meeting-said"),
    path("<int:pk>/items/<int:item>/poll/", votes.manage_poll, name="meeting-poll"),
    path("<int:pk>/votes/<int:vote>/", votes.correct_or_void_vote, name="meeting-vote-withdraw"),
    path("<int:pk>/agenda/", agenda.show_agenda, name="meeting-agenda"),
    path("<int:pk>/agenda/start/", agenda.start_from_template, name="meeting-agenda-start"),
    path("<int:pk>/items/new/", agenda.edit_item, name="meeting-item-new"),
    path("<int:pk>/items/<int:item>/", agenda.edit_item, name="meeting-item"),
    path(
        "<int:pk>/items/<int:item>/change/", agenda.move_or_delete_item, name="meeting-item-change"
    ),
    path(
        "<int:pk>/items/<int:item>/published/",
        follow_up.mark_item_published,
        name="meeting-published",
    ),
    path("<int:pk>/candidates/<int:candidate>/", agenda.edit_candidate, name="meeting-candidate"),
    path("<int:pk>/sittings/new/", sittings.edit_sitting, name="meeting-sitting-new"),
    path("<int:pk>/sittings/<int:sitting>/", sittings.edit_sitting, name="meeting-sitting"),
    path(
        "<int:pk>/sittings/<int:sitting>/roll/",
        sittings.take_sitting_roll,
        name="meeting-sitting-roll",
    ),
    path("<int:pk>/people/", people.edit_people, name="meeting-people"),
    path("<int:pk>/papers/", documents.list_documents, name="meeting-papers"),
    path("<int:pk>/texts/", documents.edit_standing_texts, name="meeting-texts"),
    path("<int:pk>/called/", delegations.edit_delegations, name="meeting-called"),
    path("<int:pk>/notice/", invitations.show_invitations, name="meeting-notice"),
    path("<int:pk>/notice/phones/", invitations.reveal_phones, name="meeting-phones"),
    path("<int:pk>/notice/told/", invitations.mark_notified, name="meeting-told"),
    path("<int:pk>/notice/send/", invitations.send_invitations, name="meeting-notice-send"),
    path(
        "<int:pk>/paper/<slug:kind>/<str:ending>/",
        documents.download_document,
        name="meeting-paper",
    ),
    path("<int:pk>/sheet/<slug:kind>/", documents.download_seating_sheet, name="meeting-sheet"),
    path("<int:pk>/after/", follow_up.show_follow_up, name="meeting-after"),
    path("<int:pk>/after/signed/", follow_up.mark_minutes_signed, name="meeting-signed"),
    path("<int:pk>/after/folder/", follow_up.download_meeting_archive, name="meeting-folder"),
    path("<int:pk>/suggestions/", suggestions.hand_over_suggestions, name="meeting-suggestions"),
    path("<int:pk>/money/", period_payments.lead_to_pay_page, name="meeting-money"),
    path("<int:pk>/money/line/", period_payments.save_line_decision, name="meeting-money-line"),
    path(
        "<int:pk>/money/allowance/", period_payments.save_allowance, name="meeting-money-allowance"
    ),
    path(
        "<int:pk>/money/stranded/",
        period_payments.settle_stranded_payments,
        name="meeting-money-stranded",
    ),
]
