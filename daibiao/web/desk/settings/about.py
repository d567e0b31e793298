"""Version, size of the database, last backup, licence."""

from __future__ import annotations

from importlib.metadata import PackageNotFoundError, version
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.audit.models import Entry
from daibiao.ops.backup import shelf
from daibiao.web.desk.access import get_desk


@require_safe
def show_about(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    context = {
        "desk": desk,
        "version": _version(),
        "database": "PostgreSQL" if connection.vendor == "postgresql" else "SQLite（本机文件）",
        "bytes": _database_bytes(),
        "backup": shelf.last_made(),
        "backup_is_late": shelf.days_since_backup() > 0,
        "entries": Entry.objects.count(),
    }
    return render(request, "desk/settings/about.html", context)


def _version() -> str:
    try:
        return version("daibiao")
    except PackageNotFoundError:
        return "未安装（从源代码运行）"


def _database_bytes() -> int:
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_database_size(current_database())")
            return int(cursor.fetchone()[0])
    file = Path(str(settings.DATABASES["default"]["NAME"]))
    return file.stat().st_size if file.is_file() else 0
