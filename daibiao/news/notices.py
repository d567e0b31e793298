"""The notice of a planned event, which is sent to the chat group and pasted back with replies."""

from datetime import date

from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.lib.date_text import format_day
from daibiao.lib.date_tokens import WEEKDAYS
from daibiao.office.entries.register_row import RegisterRow
from daibiao.records.events.models import Event

# An inspection's subject is a bare noun, so its kind supplies the verb.
INSPECTION_WORDS = {"专题调研": "调研{}", "执法检查": "{}执法检查"}
CHAIN_MARK = "#接龙"
ASK_FOR_REPLIES = "参加的请接龙写姓名；不能参加的，请在姓名后写“请假”。"


def write_notice(entry: RegisterRow) -> str:
    """Return the notice with the start of a sign-up list, in the clerk's own words, if any."""
    event: Event = entry.shared
    when, where = _time_and_place(entry)
    addressees = f"{event.group or ''}各位代表："
    if not event.notice:
        lines = [f"{addressees}现将有关安排通知如下。", f"内容：{_subject(entry)}", when, where]
    elif event.notice_terms != when + where:
        lines = [f"{addressees}时间、地点以这里为准。", when, where, f"原通知：{event.notice}"]
    else:
        # Her 明天 is wrong a day later, so the date is added.
        is_dated = "时间：" in event.notice
        is_addressed = "代表：" in event.notice
        lines = ["" if is_addressed else addressees, event.notice, "" if is_dated else when]
    return "\n".join([CHAIN_MARK, *filter(None, lines), ASK_FOR_REPLIES, "", "1. "])


def keep_notice(entry: RegisterRow, text: str, day: date | None, by: Author) -> None:
    """Store the clerk's wording, which announces `day`. Raises NotAllowed."""
    event = Event.objects.get(pk=entry.shared.pk)
    event.notice = text.replace(CHAIN_MARK, "").replace(ASK_FOR_REPLIES, "").strip()
    event.notice_terms = "".join(_time_and_place(entry)) if day in {None, event.held_on} else ""
    save(row=event, township=event.township_id, by=by, verb="announce")


def without_notice(chain: str) -> str:
    """Return the replies without the notice above them, whose lines may be numbered too."""
    return chain.rpartition(ASK_FOR_REPLIES)[2]


def _time_and_place(entry: RegisterRow) -> tuple[str, str]:
    """Return the two lines; what is not recorded gives an empty one."""
    event = entry.shared
    hours = event.hours or getattr(entry.row, "hours", "")
    day, place = event.held_on, event.place or event.home
    when = f"时间：{format_day(day)}（周{WEEKDAYS[day.weekday()]}）{hours}" if day else ""
    return when, f"地点：{place}" if place else ""


def _subject(entry: RegisterRow) -> str:
    title: str = entry.shared.title
    if entry.slug != "inspections" or any(word in title for word in ("视察", "调研", "检查")):
        return title
    return INSPECTION_WORDS.get(entry.row.get_kind_display(), "视察{}").format(title)
