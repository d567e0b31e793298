"""What happened to a row, in words, newest first: read from the audit log alone."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Any

from django.db.models import Field

from daibiao.audit import queries as audit
from daibiao.audit.models import Entry
from daibiao.entries.blanks import Blank, blanks_of
from daibiao.entries.book_row import BookRow
from daibiao.exports.showing import in_chinese, spelled
from daibiao.registers.columns import Column, Kind
from daibiao.registers.masking import mask_value
from daibiao.registers.standing import Standing

VERBS = {
    "add": "登记",
    "change": "修改",
    "void": "作废",
    "restore": "恢复",
    "show": "查看个人信息",
    "undo": "撤销导入",
    "forget": "删除个人信息",
    "attach": "上传文件",
    "detach": "移除文件",
    "confirm": "点了名，转为已确认",
    "follow": "按点名改人数",
    "submit": "代表签名提出",
    "hand-over": "交办",
    "reassign": "调整承办单位",
    "extend": "同意延期",
    "consult": "面商",
    "reply": "登记答复",
    "rate": "代表评价",
    "merge": "并入同一件事",
    "tell": "反馈本人",
    "slip": "给了本人一张回执",
    "part": "从同一件事里分出来",
}
STANDING = Column(field="standing", heading="状态", kind=Kind.CHOICE, choices=Standing)
ONE_SAVE = timedelta(seconds=2)  # an event and its own columns are two entries of one save


@dataclass(frozen=True)
class ColumnChange:
    """One column from what to what; both are masked where the column is."""

    heading: str
    before: str
    after: str


@dataclass(frozen=True)
class PastAct:
    """One act: who, when, what."""

    at: datetime
    who: str
    verb: str
    changes: tuple[ColumnChange, ...]
    why: str = ""
    entry: int = 0

    @property
    def words(self) -> str:
        return VERBS.get(self.verb, "修改")


def history_of(held: BookRow) -> list[PastAct]:
    """Every act on the row and on the row it shares with other books."""
    acts: list[PastAct] = []
    last: dict[tuple[str, str], Any] = {}
    columns = _columns(held)
    entries = audit.history_of(held.places)
    named = _named(entries, columns)
    for entry in entries:
        past = _past(entry, columns, last, named)
        if acts and _belongs(acts[-1], past):
            acts[-1] = _together(acts[-1], past)
        else:
            acts.append(past)
    return _forgotten(acts)[::-1]


def _forgotten(acts: list[PastAct]) -> list[PastAct]:
    """What was said about a person who asked to be forgotten is not shown any more."""
    last = max((at for at, past in enumerate(acts) if past.verb == "forget"), default=-1)
    return [
        replace(past, changes=(), why=past.why if at == last else "") if at <= last else past
        for at, past in enumerate(acts)
    ]


def _together(before: PastAct, past: PastAct) -> PastAct:
    """Two acts of one moment as one, for instance when several files are added."""
    why = "、".join(dict.fromkeys(filter(None, (before.why, past.why))))
    return replace(before, changes=before.changes + past.changes, entry=past.entry, why=why)


def _belongs(before: PastAct, past: PastAct) -> bool:
    soon = past.at - before.at <= ONE_SAVE
    return soon and before.verb == past.verb and before.who == past.who and past.verb != "show"


Columns = dict[tuple[str, str], tuple[Column, Any]]
Named = dict[tuple[Any, str], str]


def _columns(held: BookRow) -> Columns:
    """The column and the field behind each name in the log, by table.

    Of who asked for secrecy the history tells nothing, even of the time before.
    """
    columns: Columns = {}
    is_secret = getattr(held.row, "secret", False)
    for blank in (b for b in blanks_of(held.slug) if not (is_secret and b.column.restricted)):
        table, field = _place(held, blank)
        columns[table, blank.name] = (blank.column, None)
        if field is not None:
            columns[table, field.attname] = (blank.column, field)
    row = held.standing_row
    columns[row._meta.label, "standing"] = (STANDING, row._meta.get_field("standing"))
    return columns


def _place(held: BookRow, blank: Blank) -> tuple[str, Any]:
    if blank.together:
        return held.row._meta.label, None
    owner, name = held.owner(blank.name)
    field = owner._meta.get_field(name)
    if not isinstance(field, Field) or field.many_to_many:
        return held.row._meta.label, None
    return owner._meta.label, field


def _named(entries: Iterable[Entry], columns: Columns) -> Named:
    """What the rows are called that the log names by their keys: one query for each table."""
    wanted: dict[Any, set[Any]] = {}
    for entry in entries:
        for name, value in entry.change.items():
            _, field = columns.get((entry.table, name), (None, None))
            if field is not None and field.is_relation:
                wanted.setdefault(field.related_model, set()).update(_two(value, None))
    named: Named = {}
    for model, keys in wanted.items():
        rows = model._default_manager.in_bulk([key for key in keys if key])
        named |= {(model, str(key)): str(row) for key, row in rows.items()}
    return named


def _past(
    entry: Entry, columns: Columns, last: dict[tuple[str, str], Any], named: Named
) -> PastAct:
    changes = []
    for (table, name), (column, field) in columns.items():  # told in the order of the book
        if table != entry.table or name not in entry.change:
            continue
        before, after = _two(entry.change[name], last.get((table, name)))
        last[table, name] = after
        if entry.verb != "add" or after not in (None, "", False):
            changes.append(_change(column, field, (before, after), named))
    reasons = (entry.change.get(name) for name in ("why", "opened", "file"))
    why = str(next(filter(None, reasons), ""))
    who = entry.actor_name or "本机操作员"
    seen = [
        change
        for change in changes
        if change.before != change.after or column_is_masked(change, columns)
    ]
    return PastAct(entry.at, who, entry.verb, tuple(seen), why, entry.pk)


def column_is_masked(change: ColumnChange, columns: Columns) -> bool:
    """Whether the change is shown behind a mask, where two different values may look the same."""
    return any(c.restricted and c.heading == change.heading for c, _ in columns.values())


def _two(value: Any, before: Any) -> tuple[Any, Any]:
    if isinstance(value, dict) and value.keys() == {"from", "to"}:
        return value["from"], value["to"]
    return before, value


def _change(column: Column, field: Any, two: tuple[Any, Any], named: Named) -> ColumnChange:
    texts = [in_words(column, field, value, named) for value in two]
    if column.restricted:
        texts = [mask_value(words, column) for words in texts]
    return ColumnChange(column.heading, *texts)


def in_words(column: Column, field: Any, value: Any, named: Named) -> str:
    """A value of the log as people say it."""
    if value in (None, ""):
        return ""
    if isinstance(value, bool):
        return "是" if value else "否"
    if column.choices is not None:
        return column.label(value)
    if field is not None and field.is_relation:
        return named.get((field.related_model, str(value)), f"编号{value}")
    if column.kind is Kind.DATE:
        return _day(str(value))
    return in_chinese(str(value)) if column.kind is Kind.MONTH else _number(column, str(value))


def _day(text: str) -> str:
    try:
        return spelled(date.fromisoformat(text))
    except ValueError:
        return text


def _number(column: Column, text: str) -> str:
    if column.kind in {Kind.NUMBER, Kind.MONEY} and "." in text:
        return text.rstrip("0").rstrip(".")
    return text


def since(acts: Iterable[PastAct], entry: int) -> list[PastAct]:
    """What was done after that entry of the log, newest first."""
    return [past for past in acts if past.entry > entry and past.verb != "show"]
