"""URLs of a meeting, keyed by its event: preparation, the day and follow-up."""

from __future__ import annotations

from django.urls import path

from daibiao.web.desk.meeting import (
    after,
    agenda,
    calling,
    correcting,
    day,
    inviting,
    lists,
    money,
    offline,
    papers,
    polls,
    saying,
    sittings,
    suggestions,
)

urlpatterns = [
    path("sending/", offline.check_outbox_session, name="meeting-sending"),
    path("worker.js", offline.serve_service_worker, name="meeting-worker"),
    path("<int:pk>/", day.show_meeting_day, name="meeting"),
    path("<int:pk>/now/<slug:which>/", day.render_fragment, name="meeting-part"),
    path("<int:pk>/hall/", day.show_hall_screen, name="meeting-hall"),
    path("<int:pk>/tap/", saying.tap_attendance, name="meeting-tap"),
    path("<int:pk>/leave/", saying.decide_leave, name="meeting-leave"),
    path("<int:pk>/open/", saying.open_meeting_day, name="meeting-open"),
    path("<int:pk>/close/", saying.close_meeting_day, name="meeting-close"),
    path("<int:pk>/items/<int:item>/begin/", saying.begin_agenda_item, name="meeting-begin"),
    path("<int:pk>/items/<int:item>/vote/", saying.submit_vote, name="meeting-vote"),
    path("<int:pk>/items/<int:item>/said/", saying.save_item_note, name="meeting-said"),
    path("<int:pk>/items/<int:item>/poll/", polls.manage_poll, name="meeting-poll"),
    path(
        "<int:pk>/votes/<int:vote>/", correcting.correct_or_void_vote, name="meeting-vote-withdraw"
    ),
    path("<int:pk>/agenda/", agenda.show_agenda, name="meeting-agenda"),
    path("<int:pk>/agenda/start/", agenda.start_from_template, name="meeting-agenda-start"),
    path("<int:pk>/items/new/", agenda.edit_item, name="meeting-item-new"),
    path("<int:pk>/items/<int:item>/", agenda.edit_item, name="meeting-item"),
    path(
        "<int:pk>/items/<int:item>/change/", agenda.move_or_delete_item, name="meeting-item-change"
    ),
    path(
        "<int:pk>/items/<int:item>/published/", after.mark_item_published, name="meeting-published"
    ),
    path("<int:pk>/candidates/<int:candidate>/", agenda.edit_candidate, name="meeting-candidate"),
    path("<int:pk>/sittings/new/", sittings.edit_sitting, name="meeting-sitting-new"),
    path("<int:pk>/sittings/<int:sitting>/", sittings.edit_sitting, name="meeting-sitting"),
    path(
        "<int:pk>/sittings/<int:sitting>/roll/",
        sittings.take_sitting_roll,
        name="meeting-sitting-roll",
    ),
    path("<int:pk>/papers/", papers.list_documents, name="meeting-papers"),
    path("<int:pk>/texts/", papers.edit_standing_texts, name="meeting-texts"),
    path("<int:pk>/called/", calling.edit_delegations, name="meeting-called"),
    path("<int:pk>/notice/", inviting.show_invitations, name="meeting-notice"),
    path("<int:pk>/notice/phones/", inviting.reveal_phones, name="meeting-phones"),
    path("<int:pk>/notice/told/", inviting.mark_notified, name="meeting-told"),
    path("<int:pk>/notice/send/", inviting.send_invitations, name="meeting-notice-send"),
    path(
        "<int:pk>/paper/<slug:kind>/<str:ending>/", papers.download_document, name="meeting-paper"
    ),
    path("<int:pk>/sheet/<slug:kind>/", papers.download_seating_sheet, name="meeting-sheet"),
    path("<int:pk>/after/", after.show_follow_up, name="meeting-after"),
    path("<int:pk>/after/signed/", after.mark_minutes_signed, name="meeting-signed"),
    path("<int:pk>/after/books/", after.write_to_registers, name="meeting-books"),
    path("<int:pk>/after/folder/", after.download_meeting_archive, name="meeting-folder"),
    path("<int:pk>/suggestions/", suggestions.hand_over_suggestions, name="meeting-suggestions"),
    path("<int:pk>/money/", money.show_payments, name="meeting-money"),
    path("<int:pk>/money/draw/", money.create_pay_list, name="meeting-money-draw"),
    path("<int:pk>/money/paid/", money.record_paid, name="meeting-money-paid"),
    path("<int:pk>/money/cards/", money.save_bank_cards, name="meeting-money-cards"),
    path("<int:pk>/money/sign/", lists.download_signature_list, name="meeting-money-sign"),
    path("<int:pk>/money/bank/", lists.download_bank_list, name="meeting-money-bank"),
    path("<int:pk>/money/<int:row>/correct/", money.edit_payment, name="meeting-money-correct"),
    path("<int:pk>/money/<int:row>/", money.record_returned, name="meeting-money-back"),
]
