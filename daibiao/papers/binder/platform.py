"""Prepare an event's texts and photographs for entry into the province's platform."""

from contextlib import suppress
from dataclasses import replace
from io import BytesIO
from zipfile import ZipFile

from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import content_of, files_of
from daibiao.core.people.visibility import may_see
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.file_names import safe_file_name
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.exports.cell_formatter import CellFormatter
from daibiao.papers.binder.news import mask_for_events, narrative_of
from daibiao.papers.binder.sheets import describe_day, roll_names
from daibiao.records.events.models import Event
from daibiao.records.homes.models import Reception

TEXT = "正文"


def platform_fields(entry: RegisterRow, viewer: Author) -> dict[str, str]:
    """Return an event's masked texts by label, for copying into the province's platform.

    The main text is the news item, or else the clerk's notes on the event. An unreviewed pasted
    item is shown only to a viewer who may read pasted originals.
    """
    event, narrative = entry.shared, narrative_of(entry)
    is_unread = narrative.is_pasted and not narrative.is_bound
    if is_unread and not may_see(viewer, PersonalData.WORKBOOK, entry.township.pk):
        narrative = replace(narrative, headline="", news=())
    story = [f"{label}：{text}" for label, text in narrative.story]
    fields = {
        "标题": narrative.headline or event.title,
        "日期": describe_day(event),
        "地点": event.place or str(event.home or ""),
        TEXT: "\n".join(narrative.news or story) or getattr(entry.row, "outcome", ""),
        "参加人员名单": _own_deputies(entry),
        **dict(roll_names(event, CellFormatter(year=entry.year, namesakes=frozenset()))),
    }
    mask = mask_for_events(entry.township, [event.pk])
    return {label: mask(text) for label, text in fields.items() if text}


def _own_deputies(entry: RegisterRow) -> str:
    """Return the deputies named in a reception or a deputy's report, which have no roll call."""
    if isinstance(entry.row, Reception):
        return "、".join(person.name for person in entry.row.received_by.all())
    return entry.row.deputy.name if entry.slug == "deputy-reports" else ""


def title_for_file(event: Event) -> str:
    """Return the event's title, masked for the name of a file that leaves the office."""
    return mask_for_events(event.township, [event.pk])(event.title).replace("*", "X")


def photos_of(event: Event) -> list[Attachment]:
    return [file for file in files_of(event) if file.is_picture]


def pack_photos(event: Event) -> bytes:
    """Return a zip of the event's pictures, numbered and named by their captions."""
    packed, mask = BytesIO(), mask_for_events(event.township, [event.pk])
    with ZipFile(packed, "w") as archive:
        for number, photo in enumerate(photos_of(event), 1):
            name = safe_file_name(mask(photo.words or event.title).replace("*", "X"))
            with suppress(FileNotFoundError):  # doctor names the lost ones
                archive.writestr(f"{number:02d} {name}.jpg", content_of(photo))
    return packed.getvalue()
