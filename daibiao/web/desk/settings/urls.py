"""URLs of the settings pages; accounts have their own."""

from django.urls import path

from daibiao.web.desk.settings import (
    audit_log,
    backups,
    channels,
    hidden_names,
    holidays,
    id_key,
    language_model,
    list_views,
    model_service,
    network,
    next_term,
    overview,
    parameters,
    proofreading,
    retention,
    standards,
    town_merge,
    wordings,
)
from daibiao.web.desk.settings.sections import SECTIONS

urlpatterns = [
    path("settings/", overview.show_overview, name="settings"),
    path("settings/town/", list_views.edit_town, name="settings-town"),
    path("settings/parameters/", parameters.list_parameters, name="settings-parameters"),
    path(
        "settings/parameters/<str:parameter>/", parameters.show_parameter, name="settings-parameter"
    ),
    path("settings/holidays/", holidays.show_year, name="settings-holidays"),
    path("settings/holidays/notice/", holidays.import_holiday_notice, name="settings-notice"),
    path("settings/holidays/<str:day>/", holidays.edit_day, name="settings-holiday"),
    path("settings/standards/", standards.list_standards, name="settings-standards"),
    path(
        "settings/standards/proposed/",
        standards.adopt_proposed_standard,
        name="settings-standard-proposed",
    ),
    path("settings/standards/new/", standards.show_standard, name="settings-standard-new"),
    path("settings/standards/<int:pk>/", standards.show_standard, name="settings-standard"),
    path("settings/term/next/", next_term.start_next_term, name="settings-next-term"),
    path("settings/channels/", channels.list_channels, name="settings-channels"),
    path("settings/channels/new/", channels.show_channel, name="settings-channel-new"),
    path("settings/channels/<int:pk>/", channels.show_channel, name="settings-channel"),
    path("settings/channels/<int:pk>/try/", channels.try_channel, name="settings-channel-try"),
    path(
        "settings/channels/sent/<int:pk>/again/",
        channels.retry_delivery,
        name="settings-delivery-again",
    ),
    path("settings/backups/", backups.list_backups, name="settings-backups"),
    path("settings/backups/second/", backups.choose_second_place, name="settings-second-copy"),
    path("settings/backups/restore/", backups.restore_backup, name="settings-restore"),
    path("settings/backups/<str:name>/", backups.download_backup, name="settings-backup"),
    path("settings/proofreading/", proofreading.edit_proofreading, name="settings-proofreading"),
    path("settings/wordings/", wordings.list_wordings, name="settings-wordings"),
    path("settings/second-look/", language_model.manage_model, name="settings-second-look"),
    path(
        "settings/second-look/file/",
        language_model.download_model,
        name="settings-second-look-file",
    ),
    path("settings/model/", model_service.edit_service, name="settings-model"),
    path("settings/join/", town_merge.merge_town, name="settings-join"),
    path("settings/id-key/", id_key.enter_recovery_code, name="settings-id-key"),
    path("settings/id-key/sheet/", id_key.show_recovery_sheet, name="settings-id-sheet"),
    path("settings/id-key/anew/", id_key.reset_id_key, name="settings-id-anew"),
    path("settings/network/", network.edit_network, name="settings-network"),
    path("settings/log/", audit_log.list_operations, name="settings-log"),
    path("settings/hidden-names/", hidden_names.review_hidden_names, name="settings-hidden-names"),
    path("settings/retention/", retention.review_expired_data, name="settings-retention"),
    path("settings/about/", overview.show_about, name="settings-about"),
]
for section in SECTIONS:
    here, arguments = f"settings/{section.slug}/", {"section": section.slug}
    urlpatterns += [
        path(here, list_views.list_section_rows, arguments, name=f"settings-{section.slug}"),
        path(
            f"{here}new/",
            list_views.edit_section_row,
            arguments,
            name=f"settings-{section.slug}-new",
        ),
        path(
            f"{here}<int:pk>/",
            list_views.edit_section_row,
            arguments,
            name=f"settings-{section.slug}-row",
        ),
    ]
