"""The addresses of what passes between the town and its county."""

from __future__ import annotations

from django.urls import path

from daibiao.web.desk.above import files, notices

urlpatterns = [
    path("files/", files.list_signed_files, name="sealed-files"),
    path("files/<int:pk>/", files.download_signed_file, name="sealed-file"),
    path("answers/", files.upload_answers, name="above-answers"),
    path("notices/", notices.list_notices, name="above-notices"),
    path("notices/<int:pk>/", notices.show_notice, name="above-notice"),
    path(
        "notices/<int:pk>/files/<int:file>/", notices.download_enclosure, name="above-notice-file"
    ),
    path("notices/<int:pk>/return/", notices.return_table, name="above-notice-return"),
]
