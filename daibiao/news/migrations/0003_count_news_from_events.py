"""Count an event's news item from the event, and no longer from a row written beside it.

A row of 简报信息 stays if the clerk has added anything to it, or if it counts in another month.
"""

import re
from typing import Any

from django.db import migrations

DAY_UNKNOWN = "按活动的月份登记"
REGISTERS = {
    "activities": "activities.Activity",
    "trainings": "activities.Training",
    "inspections": "supervision.Inspection",
    "receptions": "homes.Reception",
    "sessions": "congress.Session",
    "presidium-meetings": "congress.PresidiumMeeting",
    "deputy-reports": "congress.DeputyReport",
}


def count_from_events(apps: Any, _schema_editor: Any) -> None:
    notes = apps.get_model("reports.RecordNote").objects.exclude(material="")
    written_up = []
    for note in notes.filter(book__in=REGISTERS):
        table = REGISTERS[note.book]
        if row := apps.get_model(table).objects.filter(pk=note.row).first():
            written_up.append((row.event, note.material, _is_from_news(apps, table, row)))
    # An item that was voided and recorded again gives its row to the record that counts.
    written_up.sort(key=lambda found: found[0].standing != "confirmed")
    for event, text, is_from_news in written_up:
        values = {"is_from_news": is_from_news}
        if bulletin := _row_beside(apps, event, text):
            values["news_genre"] = bulletin.genre
            bulletin.delete()
        type(event).objects.filter(pk=event.pk).update(**values)


def _is_from_news(apps: Any, table: str, row: Any) -> bool:
    """An event that came from a workbook, or whose roll was called, is one of a ledger."""
    imported = apps.get_model("exchange.ImportedRow").objects
    roll = apps.get_model("events.Attendance")._default_manager.filter(event=row.event_id)
    return not (
        imported.filter(table=table, row=row.pk).exists()
        or imported.filter(table="events.Event", row=row.event_id).exists()
        or roll.exclude(way="named").exists()
    )


def _row_beside(apps: Any, event: Any, text: str) -> Any:
    rows = apps.get_model("activities.Bulletin").objects.filter(
        township=event.township_id,
        standing="confirmed",
        genre__in=("bulletin", "note"),
        remark__in=("", DAY_UNKNOWN),
        issued_on__isnull=False,
        **dict.fromkeys(("issue", "author", "sent_to", "printed_in"), ""),
    )
    words = "".join(text.split())
    found: list[Any] = []
    for row in rows:
        title = "".join(re.sub(r"（\d+）$", "", row.title).split())
        is_of_month = bool(event.held_on) and row.issued_on.replace(day=1) == event.held_on.replace(day=1)
        if is_of_month and (title in words or row.title == event.title):
            found.insert(0, row)
        elif row.remark == DAY_UNKNOWN and title in words and not _has_event(event, row):
            found.append(row)  # its event has been moved since
    return next((row for row in found if not _is_referred_to(apps, row)), None)


def _has_event(event: Any, row: Any) -> bool:
    """Whether another event of the row's month may be the one that it was written for."""
    return bool(
        type(event)
        .objects.filter(township=event.township_id, held_on__year=row.issued_on.year)
        .filter(held_on__month=row.issued_on.month, title=event.title)
        .exists()
    )


def _is_referred_to(apps: Any, row: Any) -> bool:
    address = {"table": "activities.Bulletin", "row": row.pk}
    return bool(
        apps.get_model("files.Attachment").objects.filter(**address).exists()
        or apps.get_model("exchange.ImportedRow").objects.filter(**address).exists()
        or apps.get_model("reports.RecordNote").objects.filter(book="bulletins", row=row.pk).exists()
    )


class Migration(migrations.Migration):
    dependencies = [
        ("activities", "0008_known_by_month"),
        ("congress", "0013_known_by_month"),
        ("events", "0012_news_items"),
        ("exchange", "0014_guesses_on_cards"),
        ("files", "0005_round_of_a_result"),
        ("homes", "0007_known_by_month"),
        ("pasting", "0002_other_files"),
        ("reports", "0020_passage"),
        ("supervision", "0010_known_by_month"),
    ]

    operations = [migrations.RunPython(count_from_events, migrations.RunPython.noop)]
