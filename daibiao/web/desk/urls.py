"""URLs of the desk, the township office's interface."""

from django.urls import include, path

from daibiao.web.desk import api_tokens as tokens
from daibiao.web.desk import (
    calendar,
    model_requests,
    promises,
    public_numbers,
    row_pages,
    search,
    succession,
)
from daibiao.web.desk import calendar as calendar_feed
from daibiao.web.desk import deadlines as due
from daibiao.web.desk import design_gallery as design
from daibiao.web.desk import onboarding as first_day
from daibiao.web.desk.binder import event_papers
from daibiao.web.desk.binder import views as binder
from daibiao.web.desk.dossier import announcements, scores, views
from daibiao.web.desk.dossier import views as dossier
from daibiao.web.desk.dossier import views as dossier_codes
from daibiao.web.desk.dossier import views as dossier_exports
from daibiao.web.desk.figures import term_review as term_figures
from daibiao.web.desk.figures import views as numbers
from daibiao.web.desk.handover import views as handover
from daibiao.web.desk.handover import views as handover_views
from daibiao.web.desk.help import views as help_pages
from daibiao.web.desk.home import decisions, published_replies
from daibiao.web.desk.home import views as home
from daibiao.web.desk.home import views as home_views
from daibiao.web.desk.households import data_rights as household_rights
from daibiao.web.desk.households import views as household_trends
from daibiao.web.desk.households import views as household_writing
from daibiao.web.desk.households import views as households
from daibiao.web.desk.households.card import print_card
from daibiao.web.desk.imports import job as import_job
from daibiao.web.desk.imports import photo_crops as import_cuts
from daibiao.web.desk.imports import plan_editor as import_grid
from daibiao.web.desk.imports import unread_columns as import_columns
from daibiao.web.desk.imports import views as import_overwritten
from daibiao.web.desk.imports import views as import_remembered
from daibiao.web.desk.imports import views as import_undoing
from daibiao.web.desk.imports import views as imports
from daibiao.web.desk.meeting import pay_downloads, period_payments
from daibiao.web.desk.pasting import dropped_files, folders, waiting_item
from daibiao.web.desk.pasting import views as pasting
from daibiao.web.desk.plans import paper as plan_paper
from daibiao.web.desk.plans import views as plan_items
from daibiao.web.desk.plans import views as plan_starting
from daibiao.web.desk.plans import views as plans
from daibiao.web.desk.registers import (
    bulk_actions,
    column_choice,
    index,
    pasted_rows,
    printing,
    typed_saves,
)
from daibiao.web.desk.registers import views as registers
from daibiao.web.desk.registers.activity_kinds import sort_activities
from daibiao.web.desk.registers.commendations import commend
from daibiao.web.desk.registers.household_names import show_names
from daibiao.web.desk.registers.stale_values import decide_stale_rows, list_stale_rows
from daibiao.web.desk.registers.views import review_suggestion_topics
from daibiao.web.desk.report.evidence import show_evidence as report_evidence
from daibiao.web.desk.roll_call import sign_in_sheet as roll_papers
from daibiao.web.desk.roll_call import views as roll
from daibiao.web.desk.roll_call import views as roll_signed
from daibiao.web.desk.roll_call.sign_ups import save_replies
from daibiao.web.desk.rows import (
    attachments,
    detail,
    dispute_documents,
    edit,
    group_members,
    publicity,
    reception_details,
    similar_rows,
    suggestion_details,
    workflow_steps,
)
from daibiao.web.desk.rows.cleared_news import edit_cleared_news
from daibiao.web.desk.rows.doubts import confirm_doubts
from daibiao.web.desk.rows.event_kind import edit_kind
from daibiao.web.desk.rows.merging import merge_rows
from daibiao.web.desk.rows.namesake import separate_namesakes
from daibiao.web.desk.rows.next_record import add_next_record
from daibiao.web.desk.rows.undo import show_last_act, undo_last_act
from daibiao.web.desk.supervision import (
    follow_up,
    follow_up_steps,
    inspection_stops,
    rating_meetings,
)
from daibiao.web.desk.supervision import overview as supervision

urlpatterns = [
    path("", home.show_dashboard, name="home"),
    path("late/", home_views.get_menu_badges, name="late"),
    path("leaves/<int:pk>/approve/", decisions.approve_leave_request, name="leave-approve"),
    path("longer/<slug:slug>/<int:pk>/", decisions.grant_extension_request, name="longer-grant"),
    path("published/", published_replies.review_published_replies, name="published-replies"),
    path("due/", due.list_deadlines, name="dues"),
    path("due/urged/", due.record_reminder, name="due-urged"),
    path("due/settled/", due.close_backlog, name="due-settled"),
    path("to-deputies/", announcements.manage_announcements, name="distributing"),
    path("contacts/<int:pk>/", suggestion_details.edit_contact, name="suggestion-contacts"),
    path("due/digest/", due.print_digest, name="due-digest"),
    path("figures/", numbers.list_figures, name="figures"),
    path("figures/export/", numbers.export_figures, name="figures-export"),
    path("figures/term/", term_figures.show_term_review, name="term-figures"),
    path("figures/term/export/", term_figures.export_term_review, name="term-figures-export"),
    path("figures/<str:code>/", numbers.list_figure_rows, name="figure"),
    path("figures/<str:code>/export/", numbers.export_rows, name="figure-export"),
    path("figures/<str:code>/zero/", numbers.confirm_zero, name="figure-zero"),
    path("charts/", numbers.show_charts, name="charts"),
    path("import/", imports.list_imports, name="import"),
    path("import/sources/", import_remembered.list_sources, name="import-sources"),
    path("import/left/", imports.resume_unwritten, name="import-left"),
    path("import/overwritten/", import_overwritten.review_overwritten, name="import-overwritten"),
    path("import/<int:pk>/", import_job.show_job, name="import-job"),
    path("import/<int:pk>/progress/", import_job.show_progress, name="import-progress"),
    path("import/<int:pk>/stop/", import_job.stop_job, name="import-stop"),
    path("import/<int:pk>/write/", import_job.commit_job, name="import-write"),
    path("import/<int:pk>/rows/<int:row>/", import_job.answer_question, name="import-reply"),
    path("import/<int:pk>/reply/", import_job.answer_all, name="import-reply-all"),
    path("import/<int:pk>/go-on/", import_job.change_year, name="import-go-on"),
    path("import/<int:pk>/questions/", import_job.download_questions, name="import-questions"),
    path("import/<int:pk>/answers/", import_job.upload_answers, name="import-answers"),
    path("import/<int:pk>/sheets/<int:sheet>/", import_columns.skip_sheet, name="import-sheet"),
    path(
        "import/<int:pk>/sheets/<int:sheet>/picture/",
        import_cuts.serve_photo,
        name="import-picture",
    ),
    path("import/<int:pk>/sheets/<int:sheet>/grid/", import_grid.edit_plan, name="import-grid"),
    path("import/batches/<int:pk>/undo/", import_undoing.undo_import, name="import-undo"),
    path("dossier/", dossier.list_dossiers, name="dossiers"),
    path("dossier/unreached/", views.list_unreached, name="unreached"),
    path("dossier/all/<str:ending>/", dossier.export_all_dossiers, name="dossiers-export"),
    path("dossier/rules/", scores.edit_score_rules, name="score-rules"),
    path("dossier/codes/", dossier_codes.print_qr_labels, name="deputy-codes"),
    path("dossier/<int:person>/", dossier.show_dossier, name="dossier"),
    path("dossier/<int:person>/score/", scores.show_score, name="score"),
    path(
        "dossier/<int:person>/paper/<str:ending>/",
        dossier_exports.export_dossier,
        name="dossier-export",
    ),
    path(
        "dossier/<int:person>/<slug:slug>/<int:row>/object/",
        views.create_objection,
        name="objection-new",
    ),
    path("dossier/objections/<int:pk>/", views.answer_objection, name="objection-answer"),
    path("calendar/", calendar.show_calendar, name="calendar"),
    path("calendar/link/", calendar_feed.manage_feed_url, name="calendar-link"),
    path("calendar/feed/<str:word>/", calendar_feed.serve_feed, name="calendar-feed"),
    path("plans/", plans.show_plan, name="plans"),
    path("plans/start/", plan_starting.start_plan, name="plan-start"),
    path("plans/paper/<str:ending>/", plan_paper.download_plan, name="plan-paper"),
    path("plans/new/", plan_items.create_item, name="plan-new"),
    path("plans/<int:pk>/", plan_items.edit_item, name="plan-edit"),
    path("plans/<int:pk>/done/", plan_items.complete_item, name="plan-done"),
    path("plans/<int:pk>/undo/", plan_items.reopen_item, name="plan-undo"),
    path(
        "plans/<int:pk>/done/<slug:slug>/<int:row>/", plan_items.link_row_to_item, name="plan-match"
    ),
    path("elections/", include("daibiao.web.desk.elections.urls")),
    path("registers/", index.list_registers, name="registers"),
    path("registers/deputies/paste/", pasted_rows.paste_roster, name="roster-paste"),
    path("registers/stale/", list_stale_rows, name="stale-values"),
    path("registers/stale/decide/", decide_stale_rows, name="stale-values-decide"),
    path("registers/subsidies/period/", period_payments.show_pay_page, name="period-pay"),
    path("registers/subsidies/period/paid/", period_payments.record_paid, name="period-pay-paid"),
    path(
        "registers/subsidies/period/bounce/",
        period_payments.record_bounced,
        name="period-pay-bounce",
    ),
    path("registers/subsidies/period/wages/", period_payments.save_wages, name="period-pay-wages"),
    path(
        "registers/subsidies/period/cards/",
        period_payments.save_bank_cards,
        name="period-pay-cards",
    ),
    path(
        "registers/subsidies/period/sheet/", pay_downloads.download_sheet, name="period-pay-sheet"
    ),
    path(
        "registers/subsidies/period/bank/", pay_downloads.download_bank_list, name="period-pay-bank"
    ),
    path(
        "registers/subsidies/period/lengths/",
        period_payments.save_lengths,
        name="period-pay-lengths",
    ),
    path("registers/<slug:slug>/", registers.show_register, name="register"),
    path("settings/accounts/", include("daibiao.web.desk.accounts.urls")),
    path("registers/suggestions/fields/", review_suggestion_topics, name="suggestion_fields"),
    path("registers/activities/kinds/", sort_activities, name="activity-kinds"),
    path("registers/<slug:slug>/bulk/", bulk_actions.run_bulk_action, name="register-bulk"),
    path("registers/<slug:slug>/typed/", typed_saves.dispatch_typed_row, name="register-typed"),
    path("registers/<slug:slug>/block/", pasted_rows.paste_cells, name="cells-paste"),
    path("registers/<slug:slug>/columns/", column_choice.choose_columns, name="register-columns"),
    path("registers/<slug:slug>/export/", bulk_actions.export_rows, name="register-export"),
    path("registers/<slug:slug>/print/", printing.print_register, name="register-print"),
    path("registers/<slug:slug>/template/", printing.download_template, name="register-template"),
    path("registers/<slug:slug>/new/", edit.create_row, name="row-new"),
    path("registers/<slug:slug>/same/", similar_rows.list_duplicates, name="same"),
    path("registers/<slug:slug>/counts/", edit.show_figure_impact, name="row-counts"),
    path("registers/<slug:slug>/<int:pk>/", row_pages.show_row, name="row"),
    path("registers/<slug:slug>/<int:pk>/edit/", edit.edit_row, name="row-edit"),
    path("registers/<slug:slug>/<int:pk>/next/", add_next_record, name="row-next"),
    path("registers/<slug:slug>/<int:pk>/kind/", edit_kind, name="row-kind"),
    path("registers/deputies/<int:pk>/namesake/", separate_namesakes, name="row-namesake"),
    path("registers/<slug:slug>/<int:pk>/public/", publicity.edit_consent, name="row-public"),
    path("registers/<slug:slug>/<int:pk>/void/", edit.void_or_restore_row, name="row-void"),
    path("registers/<slug:slug>/<int:pk>/twin/", merge_rows, name="row-merge"),
    path("registers/<slug:slug>/<int:pk>/last/", show_last_act, name="row-undo"),
    path("registers/<slug:slug>/<int:pk>/undo/", undo_last_act, name="row-undo-do"),
    path("registers/<slug:slug>/<int:pk>/same/", similar_rows.list_similar_rows, name="row-same"),
    path(
        "registers/receptions/<int:pk>/came/",
        reception_details.credit_on_duty,
        name="reception-came",
    ),
    path("registers/<slug:slug>/<int:pk>/show/", detail.unmask_row, name="row-show"),
    path(
        "registers/<slug:slug>/<int:pk>/step/<slug:verb>/", workflow_steps.run_step, name="row-step"
    ),
    path(
        "registers/<slug:slug>/<int:pk>/letter/<slug:kind>/",
        suggestion_details.download_letter,
        name="row-letter",
    ),
    path("registers/groups/<int:pk>/members/", group_members.edit_members, name="group-members"),
    path(
        "registers/disputes/<int:pk>/paper/<slug:kind>/",
        dispute_documents.download_document,
        name="dispute-paper",
    ),
    path("registers/<slug:slug>/<int:pk>/files/", attachments.add_attachments, name="row-files"),
    path(
        "registers/<slug:slug>/<int:pk>/files/<int:file>/",
        attachments.show_attachment,
        name="row-file",
    ),
    path(
        "registers/<slug:slug>/<int:pk>/files/<int:file>/content/",
        attachments.serve_attachment,
        name="row-file-content",
    ),
    path(
        "registers/<slug:slug>/<int:pk>/files/<int:file>/words/",
        attachments.edit_caption,
        name="row-file-words",
    ),
    path(
        "registers/<slug:slug>/<int:pk>/files/<int:file>/remove/",
        attachments.remove_attachment,
        name="row-file-remove",
    ),
    path("promises/", promises.list_promises, name="promises"),
    path("promises/<int:pk>/", promises.show_promise, name="promise"),
    path("promises/<int:pk>/reopen/", promises.reopen_promise, name="promise-reopen"),
    path("awards/", commend, name="commend"),
    path("households/", household_trends.show_trends, name="household-trends"),
    path("households/<int:pk>/", households.show_household, name="household"),
    path("households/<int:pk>/pairing/", household_writing.save_pairing, name="household-pairing"),
    path("households/<int:pk>/income/", household_writing.save_income, name="household-income"),
    path(
        "households/<int:pk>/measures/<int:measure>/",
        household_writing.complete_measure,
        name="household-measure",
    ),
    path("households/<int:pk>/card/", print_card, name="household-card"),
    path("households/names/", show_names, name="household-names"),
    path("households/<int:pk>/copy/", household_rights.download_data_copy, name="household-copy"),
    path(
        "households/<int:pk>/withdraw/",
        household_rights.withdraw_household,
        name="household-withdraw",
    ),
    path("households/<int:pk>/forget/", household_rights.erase_household, name="household-forget"),
    path("registers/<slug:slug>/<int:pk>/roll/", roll.take_roll, name="roll"),
    path("registers/<slug:slug>/<int:pk>/roll/replies/", save_replies, name="roll-replies"),
    path("registers/<slug:slug>/<int:pk>/roll/state/", roll.show_live_tally, name="roll-state"),
    path(
        "registers/<slug:slug>/<int:pk>/roll/signed/",
        roll_signed.read_signed_sheet,
        name="roll-signed",
    ),
    path(
        "registers/<slug:slug>/<int:pk>/roll/sheet/",
        roll_papers.download_sign_in_sheet,
        name="roll-sheet",
    ),
    path("registers/<slug:slug>/<int:pk>/follow/", follow_up.manage_follow_ups, name="follow-ups"),
    path("follow-ups/", supervision.show_overview, name="supervision"),
    path("follow-ups/ledger/", supervision.print_ledger, name="follow-up-ledger"),
    path("follow-ups/findings/<int:pk>/", follow_up.move_to_source, name="finding-move"),
    path("follow-ups/steps/<int:pk>/", follow_up_steps.correct_step, name="follow-up-correct"),
    path("follow-ups/<int:pk>/", follow_up_steps.show_follow_up, name="follow-up"),
    path(
        "follow-ups/<int:pk>/files/<int:file>/",
        follow_up_steps.serve_attachment,
        name="follow-up-file",
    ),
    path(
        "follow-ups/<int:pk>/letters/<slug:paper>/<str:ending>/",
        follow_up_steps.download_letter,
        name="follow-up-letter",
    ),
    path("follow-ups/<int:pk>/<slug:verb>/", follow_up_steps.run_step, name="follow-up-step"),
    path("inspections/<int:pk>/stops/", inspection_stops.edit_stops, name="stops"),
    path(
        "inspections/<int:pk>/stops/sheet/",
        inspection_stops.download_score_sheet,
        name="stop-sheet",
    ),
    path("ratings/<slug:slug>/", rating_meetings.edit_meeting, name="rating-new"),
    path("ratings/<slug:slug>/<int:pk>/", rating_meetings.edit_meeting, name="rating"),
    path(
        "ratings/<slug:slug>/<int:pk>/<slug:paper>/<str:ending>/",
        rating_meetings.download_paper,
        name="rating-paper",
    ),
    path("paste/", pasting.paste_event, name="paste"),
    path("paste/news/", waiting_item.review_item, name="news-items"),
    path("paste/files/", dropped_files.list_files, name="dropped-files"),
    path("paste/news/read/", folders.take_portion, name="news-portion"),
    path("model/<int:pk>/", model_requests.show_progress, name="model-request"),
    path("model/<int:pk>/cancel/", model_requests.cancel, name="model-request-cancel"),
    path("opinions/", include("daibiao.web.desk.opinions.urls")),
    path("homes/", include("daibiao.web.desk.homes.urls")),
    path("meetings/", include("daibiao.web.desk.meeting.urls")),
    path("above/", include("daibiao.web.desk.county_link.urls")),
    path("report/", include("daibiao.web.desk.report.urls")),
    path("numbers/", public_numbers.decide_on_number, name="public-number"),
    path("search/", search.show_results, name="search"),
    path("evidence/<str:code>/", report_evidence, name="evidence"),
    path("settings/tokens/", tokens.list_tokens, name="tokens"),
    path("settings/tokens/<int:pk>/revoke/", tokens.revoke_token, name="token-revoke"),
    path("design/", design.show_gallery, name="design"),
    path("", include("daibiao.web.desk.settings.urls")),
    path("succession/", succession.hand_over_duties, name="succession"),
    path("handover/", handover.show_handover, name="handover"),
    path("handover/list.docx", handover.download_summary, name="handover-paper"),
    path("handover/pack/", handover_views.start_export, name="handover-pack"),
    path("handover/pack/progress/", handover_views.show_export_progress, name="handover-progress"),
    path("handover/pack/end/", handover_views.cancel_export, name="handover-end"),
    path("handover/pack/file/", handover_views.download_export, name="handover-file"),
    path("binder/", binder.show_binder, name="binder"),
    path("binder/start/", binder.start_volume, name="binder-start"),
    path("binder/progress/", binder.show_progress, name="binder-progress"),
    path("binder/end/", binder.cancel_binding, name="binder-end"),
    path("binder/file/", binder.download_binding, name="binder-file"),
    path("binder/checklist/", binder.edit_checklist, name="binder-checklist"),
    path(
        "registers/<slug:slug>/<int:pk>/sheet/<str:ending>/",
        event_papers.download_sheet,
        name="row-sheet",
    ),
    path("registers/<slug:slug>/<int:pk>/photos/", event_papers.download_photos, name="row-photos"),
    path(
        "registers/<slug:slug>/<int:pk>/platform/",
        event_papers.show_platform_fields,
        name="row-platform",
    ),
    path("registers/<slug:slug>/<int:pk>/news/", edit_cleared_news, name="row-cleared-news"),
    path("registers/<slug:slug>/<int:pk>/doubts/<slug:paper>/", confirm_doubts, name="row-doubts"),
    path("first-day/", first_day.show_onboarding, name="first-day"),
    path("help/", help_pages.show_help_page, name="help"),
    path("help/<slug:page>/", help_pages.show_help_page, name="help-page"),
]
