"""Lay out one event as a printed record sheet (活动记录表), omitting what is not recorded."""

from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import date

from daibiao.core.files.models import Attachment
from daibiao.core.files.pictures import shrink_picture
from daibiao.core.files.queries import content_of, files_of
from daibiao.core.files.rules import FileRejected
from daibiao.core.registers.columns import Kind
from daibiao.lib.date_text import format_day, format_month
from daibiao.lib.news_layout import ROLL
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.exports.cell_formatter import CellFormatter
from daibiao.office.exports.cells import make_text_reader, shown_columns
from daibiao.office.exports.printed_rows import format_cell, without_single_number
from daibiao.papers.binder.news import Narrative, narrative_of
from daibiao.papers.binder.tables import FREE_TEXT, is_shown, unit_of
from daibiao.records.activities.models.activities import ActivityKind
from daibiao.records.events.models import ON_LEAVE, Attendance, Event, EventKind, Presence, Way
from daibiao.text.documents.paper import Paper, Picture, body, line
from daibiao.text.documents.printed_form import text_width
from daibiao.text.documents.record_sheet import Photo, RecordSheet

Fact = tuple[str, str]
MEETINGS = (EventKind.SESSION, EventKind.PRESIDIUM)
ROLL_LABELS = {
    "参加人员名单": (Presence.PRESENT,),
    "请假人员": ON_LEAVE,
    "缺席人员": (Presence.ABSENT,),
}
SIGNATURES = (("记录人签字", "　\n　"), ("负责人签字", "　\n　"))  # two empty lines high
ONLY_MENTIONED = "信息稿里提到的，不是全部"
FROM_NEWS = "据信息稿登记，到岗代表可能不全。"
# A picture with such a word in its caption or name is a document, and gets a page of its own.
SCAN_TITLES = {"通知": "通知", "签到表": "签到表", "签到簿": "签到表", "签到册": "签到表"}
# Pixels of the short side: about 200 dots an inch at the size at which each is printed.
SINGLE_PHOTO_SIDE = 960
PHOTO_SIDE = 480
SCAN_SIDE = 1400
SCALING_THREADS = 3
MAX_HALF_ROW_CHARS = 14


def build_record_sheet(
    entry: RegisterRow,
    showing: CellFormatter,
    account: Sequence[str] = (),
    clear: Callable[[str], str] = str,
) -> RecordSheet:
    """Return an event's record sheet (活动记录表); `showing` formats its cells.

    `account` holds the paragraphs of an unreviewed pasted text to include. `clear` redacts the free
    text of the row and of its files.
    """
    event, narrative = entry.shared, narrative_of(entry)
    files = files_of(event)
    scans = [file for file in files if file.is_picture and _scan_title(file)]
    photos = [file for file in files if file.is_picture and file not in scans]
    others = "、".join(clear(str(file)) for file in files if not file.is_picture)
    side = SINGLE_PHOTO_SIDE if len(photos) == 1 else PHOTO_SIDE
    captions = {file.pk: clear(file.words) for file in photos}  # the scaling threads cannot query
    roll = roll_names(event, showing)
    wide = [*roll, *narrative.story]
    account = _without_name_lists(account) if roll else account
    if account:
        wide.append(("会议情况" if event.kind in MEETINGS else "活动情况", "\n".join(account)))
    if event.kind == EventKind.RECEPTION and narrative.is_pasted and narrative.news:
        wide.append(("说明", FROM_NEWS))
    if others:
        wide.append(("另存附件", others))
    return RecordSheet(
        title="会议记录表" if event.kind in MEETINGS else "活动记录表",
        under=(entry.township.office, entry.township.wording(entry.register.name)),
        rows=(
            (("名称", clear(event.title)),),
            *_in_pairs(list(_facts(entry, showing, clear))),
            *((fact,) for fact in wide),
            SIGNATURES,
        ),
        photos=_scale_all(photos, side, lambda file: captions[file.pk]),
        scans=_scale_all(scans, SCAN_SIDE, lambda file: f"附：{_scan_title(file)}"),
        news=_news_paper(narrative) if narrative.is_bound else None,
    )


def _without_name_lists(account: Sequence[str]) -> list[str]:
    """Return the paragraphs without lists of attendees and absentees, which have their own rows."""
    paragraphs = (ROLL.sub("", text).replace("。。", "。").lstrip("。") for text in account)
    return [text for text in paragraphs if text]


def describe_day(event: Event) -> str:
    """Return the event's day or days as exactly as they are known, or "" without one."""
    if event.held_on is None:
        return ""
    if event.month_only:
        return format_month(event.held_on)
    days = dict.fromkeys(filter(None, (event.held_on, event.ended_on)))
    return "至".join(map(format_day, days))


def roll_names(event: Event, showing: CellFormatter) -> list[Fact]:
    """Return (label, names) for those present, excused and absent, without reasons for leave."""
    rows = Attendance.everybody.counted().filter(event=event)
    roll = list(rows.select_related("person__village"))
    names = {
        label: [_called(row, showing) for row in roll if row.presence in presences]
        for label, presences in ROLL_LABELS.items()
    }
    facts = [(label, "、".join(called)) for label, called in names.items() if called]
    if {row.way for row in roll} == {Way.MENTIONED}:
        return [(label, f"{called}（{ONLY_MENTIONED}）") for label, called in facts]
    return facts


def _called(row: Attendance, showing: CellFormatter) -> str:
    if row.person_id is None:
        return row.unnamed()
    person = row.person
    is_shared = person.name in showing.namesakes and person.village
    return f"{person.name}（{person.village}）" if is_shared else person.name


def _facts(
    entry: RegisterRow, showing: CellFormatter, clear: Callable[[str], str]
) -> Iterator[Fact]:
    register, event = entry.register, entry.shared
    hours = event.hours or getattr(entry.row, "hours", "")
    if when := f"{describe_day(event)} {clear(hours)}".strip():
        yield "时间", when
    if event.place:
        yield "地点", clear(event.place)
    written = {"event__title", "event__held_on", "event__hours", "hours", "event__place"}
    written.add("event__length")  # it concerns the pay list alone
    if getattr(entry.row, "local_kind", "") and entry.row.kind == ActivityKind.OTHER:
        written.add("kind")  # 其他 adds nothing to 小组活动
    for column in shown_columns(register):
        if column.field in written or not is_shown(register, column, entry.township):
            continue
        value = make_text_reader(register, column, showing)(entry.row)
        text = format_day(value) if isinstance(value, date) else format_cell(value, None)
        if text := without_single_number(entry.row, column, text):
            text = clear(text) if column.kind in FREE_TEXT else text
            is_number = column.kind in {Kind.NUMBER, Kind.MONEY}
            yield (
                entry.township.wording(column.heading),
                text + (unit_of(column) if is_number else ""),
            )


def _in_pairs(facts: Sequence[Fact]) -> Iterator[tuple[Fact, ...]]:
    """Yield a record sheet's rows: two short (label, text) pairs side by side, or a single one."""
    waiting: Fact | None = None
    for fact in facts:
        is_short = text_width(fact[1]) <= MAX_HALF_ROW_CHARS and "\n" not in fact[1]
        if waiting:
            yield (waiting, fact) if is_short else (waiting,)
        if not is_short:
            yield (fact,)
        waiting = fact if is_short and not waiting else None
    if waiting:
        yield (waiting,)


def _scan_title(file: Attachment) -> str:
    return next((title for word, title in SCAN_TITLES.items() if word in str(file)), "")


def _scale_all(
    files: Sequence[Attachment], side: int, caption: Callable[[Attachment], str]
) -> tuple[Photo, ...]:
    """Return the pictures scaled down, without those that are lost, which `doctor` reports."""

    def scale(file: Attachment) -> Photo | None:
        try:
            small = shrink_picture(content_of(file), side)
        except FileNotFoundError, FileRejected:
            return None
        return Photo(Picture(small.content, small.width, small.height), caption(file))

    with ThreadPoolExecutor(SCALING_THREADS) as pool:  # unpacking takes most of a volume's time
        return tuple(filter(None, pool.map(scale, files)))


def _news_paper(narrative: Narrative) -> Paper:
    blocks = tuple(map(body, narrative.news))
    return Paper(line(narrative.headline), blocks, corner=(line("附：信息稿"),))
