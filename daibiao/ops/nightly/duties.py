"""The nightly jobs: backup, daily digests, reporting periods, and cleanup of old data."""

import time
from datetime import date

from django.conf import settings
from django.contrib.sessions.models import Session
from django.utils import timezone

from daibiao.core.files.actions import clean
from daibiao.core.model_service.actions import delete_old_requests
from daibiao.core.people.logins import store_readings
from daibiao.core.places.actions import set_report_year
from daibiao.core.places.models import ReportYear, Township
from daibiao.core.places.queries import report_years
from daibiao.core.registers.author import Author
from daibiao.core.registers.number_sealing import delete_orphaned_numbers
from daibiao.lib.refusal import Refused
from daibiao.office.reminders.notifications import send_daily_digests
from daibiao.ops.backup import manual, rotation, second_copy
from daibiao.ops.backup.pool import AttachmentPool
from daibiao.ops.backup.recovery import DATA_LOST, is_data_lost
from daibiao.ops.identity import refresh_folder_name
from daibiao.ops.packing import delete_old_archives
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion

ANSWER_RETENTION_SECONDS = 24 * 60 * 60


def delete_unused_attachments(today: date) -> str:
    """Delete attachment files that no row refers to."""
    del today
    if not Township.objects.exists():  # the files belong to a database that awaits its restore
        return ""
    removed = clean(by=Author.operator())
    return f"移走 {removed} 个没有人用的" if removed else ""


def make_daily_backup(today: date) -> str:
    """Make the day's backup and the second copy; a failure of one does not stop the other."""
    if is_data_lost():  # backups of nothing would push out the real ones
        raise Refused(DATA_LOST)
    refresh_folder_name()
    copy = second_copy.synchronize(maintain_on=today)
    if folder := rotation.folder():
        AttachmentPool(folder).scrub(today)
    backup = rotation.create_daily_backup(today)
    removed = rotation.prune()
    manual.prune_pool()
    parts = [f"已写 {backup.name}"] if backup else []
    if removed:
        parts.append(f"移走旧备份 {len(removed)} 份")
    if copy.problem:
        parts.append(f"第二份没有存成：{copy.problem}")
    return "，".join(parts)


def delete_expired_data(today: date) -> str:
    """Delete expired sessions, archives, answers, model requests and numbers of deleted texts."""
    del today
    _delete_old_request_files()
    delete_old_requests()
    delete_orphaned_numbers()
    sessions, _ = Session.objects.filter(expire_date__lt=timezone.now()).delete()
    store_readings()
    archives = delete_old_archives()
    parts = []
    if sessions:
        parts.append(f"移走 {sessions} 个")
    if archives:
        parts.append(f"删掉过期的全部资料 {archives} 份")
    return "，".join(parts)


def _delete_old_request_files() -> None:
    forms = settings.CONFIGURATION.sent_forms
    for file in (*forms.glob("*.answer"), *forms.glob("*.files"), *manual.list_uploads()):
        if file.stat().st_mtime < time.time() - ANSWER_RETENTION_SECONDS:
            file.unlink(missing_ok=True)


def create_daily_digests(today: date) -> str:
    """Create each office's daily digest. External delivery waits for the end of quiet hours."""
    towns = send_daily_digests(today)
    return f"告诉了 {towns} 个乡镇" if towns else ""


def store_report_years(today: date) -> str:
    """Pages offer the year without this; storing it keeps its period once the year is over."""
    unopened = Township.objects.exclude(reportyear__year=today.year)
    towns = [town for town in unopened if _has_begun(town)]
    for town in towns:
        running = next(row for row in report_years(town, today) if row.year == today.year)
        set_report_year(report_year=running, by=Author.operator())
    return f"已为{len(towns)}个乡镇开启{today.year}年度" if towns else ""


def _has_begun(town: Township) -> bool:
    """An empty office is left without a year, so that its first import takes its workbooks'."""
    tables = (ReportYear, Event, Opinion)
    return any(table.objects.filter(township=town).exists() for table in tables)
