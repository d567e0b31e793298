"""Find what the notes under a list say about its columns and its rows.

A form may define its own classes, or ask for only some records. No note is understood, so what one
speaks of is left for a person to decide.
"""

from collections.abc import Sequence
from itertools import dropwhile, takewhile

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.filling.lists.settings import (
    COLUMN,
    FIGURE,
    OPEN,
    TICK,
    WHETHER,
    ListSettings,
)
from daibiao.papers.reports.reader.tables.form_cells import bare_label

MAX_NOTE_CHARS = 300
_NOTE = lazy_re(r"(?:填[表写报])?(?:说明|[备附]?注|要求)\s*[：:]")
_CLAUSE_END = lazy_re(r"[；;。\n]")
_CHOOSES_ROWS = lazy_re(
    "[只仅](?:需|要)?(?:填|报|列|统计)|不(?:含|包括|填报|列入|统计)|(?:填报|统计)范围"
)
_DEFINES = lazy_re("[填写为指按分含]")
_DAYS_ALIKE = lazy_re(r"(?:^|[^\u4e00-\u9fff]|[各有中的])(?:时间|日期)")
_ANY_DAY = lazy_re("时间|日期")


def note_below(text: str, offset: int) -> str:
    """Return the notes between a list that ends at `offset` and the next table."""
    lines = takewhile(lambda line: "\t" not in line.strip(), text[offset:].split("\n")[1:])
    notes = dropwhile(lambda line: not _NOTE.match(line.strip()), lines)
    return " ".join(line.strip() for line in notes).strip()[:MAX_NOTE_CHARS]


def with_note(settings: ListSettings, note: str) -> ListSettings:
    """Return the settings with what a form's footnote affects left for the clerk to confirm.

    Columns that it defines lose their source, and rows that it restricts become unconfirmed.
    """
    clauses = _CLAUSE_END.split(note)
    links = tuple(
        OPEN
        if link.startswith((COLUMN, FIGURE, TICK, WHETHER)) and _is_defined(headings, clauses)
        else link
        for link, headings in zip(settings.links, settings.headings, strict=True)
    )
    chosen = next(filter(_CHOOSES_ROWS.search, clauses), "").strip()
    if chosen and settings.name_column is None:
        settings = settings.changed(is_settled=False, unread=settings.unread or chosen, note=note)
    return settings if links == settings.links else settings.changed(links=links, note=note)


def note_on(settings: ListSettings, column: int) -> str:
    """Return the form's note if it speaks of this column; else ""."""
    is_meant = _is_defined(settings.headings[column], _CLAUSE_END.split(settings.note))
    return settings.note if settings.note and is_meant else ""


def _is_defined(headings: Sequence[str], clauses: Sequence[str]) -> bool:
    """Return whether one of a footnote's clauses says how to fill the column with these headings.

    A clause on "time" (时间) covers any column of dates.
    """
    label = bare_label("".join(headings[-1:]))
    day = _ANY_DAY.search(label)
    named = (one for one in clauses if label in one or (day and _DAYS_ALIKE.search(one)))
    return any(_DEFINES.search(_NOTE.sub("", clause).replace(label, "")) for clause in named)
