"""A row's change history for display, newest first, read from the audit log."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from functools import partial
from typing import Any

from django.db.models import Field

from daibiao.core.audit import queries as audit
from daibiao.core.audit.models import Entry
from daibiao.core.files.models import Attachment
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.masking import mask_value
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_day
from daibiao.office.entries.form_fields import FormField, get_form_fields
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.saved_opinions import quoting_fields
from daibiao.office.exports.cell_formatter import format_iso_dates
from daibiao.records.matters.escalation import confidential_files
from daibiao.records.matters.feedback import DECIDED_AGAIN
from daibiao.records.matters.models import Opinion, Rework, Suggestion
from daibiao.records.matters.models.opinions import ROUND_FIELDS
from daibiao.records.matters.models.secrecy import (
    A_SPEAKER,
    SET_ASIDE,
    THE_SPEAKER,
    confidential_fellows,
    hide_speaker,
)

VERBS = {
    "add": "登记",
    "change": "修改",
    "void": "作废",
    "restore": "恢复",
    "show": "查看个人信息",
    "undo": "撤销导入",
    "take-back": "撤销",
    "forget": "删除个人信息",
    "unseal": "恢复号码原样",
    "seal": "重新隐藏号码",
    "attach": "上传文件",
    "detach": "移除文件",
    "confirm": "点了名，转为已确认",
    "follow": "按点名改人数",
    "announce": "存下通知原文",
    "submit": "代表签名提出",
    "hand-over": "交办",
    "reassign": "调整承办单位",
    "extend": "同意延期",
    "consult": "面商",
    "reply": "登记答复",
    "report": "单位报告进展",
    "complete": "登记完成",
    "reopen": "改回未完成",
    "income": "登记收入",
    "rate": "代表评价",
    "merge": "并入同一件事",
    "distinct": "确认不是同一件事",
    "summarise": "写摘要",
    "tell": "反馈本人",
    "link": "关联后续记录",
    "slip": "给了本人一张回执",
    "part": "从同一件事里分出来",
    "drop": "删除",
    "lapse": "因改期撤销",
    "move-away": "因更改类型移出",
    "roll": "点名",
    "follow-up": "办理交办事项",
    "promise": "登记承诺事项",
    "contact": "登记沟通情况",
    "members": "修改入组、离组时间",
    "measure": "登记措施落实",
    "pairing": "更换联系代表",
}
ROUND_VERBS = {"rework": "退回重办", "close": "登记结果"}
STANDING_COLUMN = Column(field="standing", heading="状态", kind=Kind.CHOICE, choices=Standing)
CONFIDENTIAL_FILE = "保密意见的附件"
MERGE_WINDOW = timedelta(seconds=2)  # an event and its own columns are two entries of one save


@dataclass(frozen=True)
class ColumnChange:
    """A column's old and new text, masked if the column is restricted."""

    heading: str
    before: str
    after: str


@dataclass(frozen=True)
class HistoryEntry:
    """One act: who, when, what. `round` names the later round of an opinion that it concerns."""

    at: datetime
    who: str
    verb: str
    changes: tuple[ColumnChange, ...]
    why: str = ""
    entry: int = 0
    round: str = ""
    is_undoable: bool = False

    @property
    def label(self) -> str:
        label = VERBS.get(self.verb, "修改")
        return f"{self.round}：{ROUND_VERBS.get(self.verb, label)}" if self.round else label


def history_of(
    held: RegisterRow, *, with_rounds: bool = False, only: Collection[int] | None = None
) -> list[HistoryEntry]:
    """Return the acts on the row and on its shared row, newest first.

    `with_rounds` adds those on an opinion's later rounds. `only` holds the log entries to keep.
    """
    acts: list[HistoryEntry] = []
    last_values: dict[str, dict[tuple[str, str], Any]] = defaultdict(dict)
    columns, rounds = _logged_columns(held), {}
    if with_rounds and isinstance(held.row, Opinion):
        rounds = {(Rework._meta.label, row.pk): str(row) for row in held.row.related("reworks")}
        columns |= _round_columns(columns)
    entries = audit.history_of([*held.places, *rounds])
    row_names = _load_row_names(entries, columns)
    hidden_files = _confidential_file_names(held, entries)
    for entry in entries:
        name = rounds.get((entry.table, entry.row or 0), "")
        act = replace(_build_act(entry, columns, last_values[name], row_names), round=name)
        if only is not None and entry.pk not in only:
            continue
        if name and held.row.secret and act.why != DECIDED_AGAIN:
            act = replace(act, why="")  # a complaint from before the speaker asked for secrecy
        if act.why in hidden_files:
            act = replace(act, why=CONFIDENTIAL_FILE)
        if acts and _is_same_save(acts[-1], act):
            acts[-1] = _merge_acts(acts[-1], act)
        else:
            acts.append(act)
    if isinstance(held.row, Opinion):
        if held.row.secret:
            acts = [_without_speaker(act, held.row, THE_SPEAKER) for act in acts]
        for fellow in confidential_fellows(held.row):
            acts = [_without_speaker(act, fellow, A_SPEAKER) for act in acts]
    return _redact_erased(acts)[::-1]


def _confidential_file_names(held: RegisterRow, entries: Sequence[Entry]) -> set[str]:
    """Return the file names in the log that are hidden with their files: 某某的反映信.pdf."""
    names = {entry.change["file"] for entry in entries if entry.change.get("file")}
    if not names or getattr(held.row, "secret", False):
        return names
    if not isinstance(held.row, Suggestion):
        return set()
    files = Attachment.objects.filter(confidential_files(held.row.township_id), name__in=names)
    return set(files.values_list("name", flat=True))


def _without_speaker(act: HistoryEntry, opinion: Opinion, stand_in: str) -> HistoryEntry:
    """The log still holds the texts from before the speaker asked for secrecy."""
    hide = partial(hide_speaker, opinion=opinion, stand_in=stand_in)
    changes = (replace(one, before=hide(one.before), after=hide(one.after)) for one in act.changes)
    return replace(act, changes=tuple(changes), why=hide(act.why))


def _redact_erased(acts: list[HistoryEntry]) -> list[HistoryEntry]:
    """Hide the details of all acts up to the last erasure of personal data."""
    last = max((index for index, act in enumerate(acts) if act.verb == "forget"), default=-1)
    return [
        replace(act, changes=(), why=act.why if index == last else "") if index <= last else act
        for index, act in enumerate(acts)
    ]


def _merge_acts(before: HistoryEntry, act: HistoryEntry) -> HistoryEntry:
    """Two acts of one moment as one, for instance when several files are added."""
    why = "、".join(dict.fromkeys(filter(None, (before.why, act.why))))
    return replace(before, changes=before.changes + act.changes, entry=act.entry, why=why)


def _is_same_save(before: HistoryEntry, act: HistoryEntry) -> bool:
    soon = act.at - before.at <= MERGE_WINDOW
    is_same = (before.verb, before.who, before.round) == (act.verb, act.who, act.round)
    return soon and is_same and act.verb != "show"


Columns = dict[tuple[str, str], tuple[Column, Any]]
RowNames = dict[tuple[Any, str], str]


def _logged_columns(register_row: RegisterRow) -> Columns:
    """Map each (table, name in the log) to its column and model field.

    If the person asked for secrecy, restricted columns, places and the own words are omitted, even
    for earlier acts. So are the texts of a record that was made from such an opinion.
    """
    columns: Columns = {}
    is_secret = getattr(register_row.row, "secret", False)
    quoting = quoting_fields(register_row.row)
    for form_field in get_form_fields(register_row.slug):
        is_own = is_secret and (form_field.column.restricted or form_field.name in SET_ASIDE)
        if is_own or form_field.name in quoting:
            continue
        table, field = _locate_field(register_row, form_field)
        columns[table, form_field.name] = (form_field.column, None)
        if field is not None:
            columns[table, field.attname] = (form_field.column, field)
    row = register_row.standing_row
    columns[row._meta.label, "standing"] = (STANDING_COLUMN, row._meta.get_field("standing"))
    return columns


def _round_columns(columns: Columns) -> Columns:
    """The opinion's columns that each later round has again."""
    return {
        (Rework._meta.label, name): column
        for (_, name), column in columns.items()
        if name in ROUND_FIELDS
    }


def _locate_field(register_row: RegisterRow, form_field: FormField) -> tuple[str, Any]:
    if form_field.together:
        return register_row.row._meta.label, None
    owner, name = register_row.owner(form_field.name)
    field = owner._meta.get_field(name)
    if not isinstance(field, Field) or field.many_to_many:
        return register_row.row._meta.label, None
    return owner._meta.label, field


def _load_row_names(entries: Iterable[Entry], columns: Columns) -> RowNames:
    """Return the display names of the rows that the log refers to; one query per table."""
    keys_by_model: dict[Any, set[Any]] = {}
    for entry in entries:
        for name, value in entry.change.items():
            _, field = columns.get((entry.table, name), (None, None))
            if field is not None and field.is_relation:
                keys_by_model.setdefault(field.related_model, set()).update(
                    _old_and_new(value, None)
                )
    row_names: RowNames = {}
    for model, keys in keys_by_model.items():
        rows = model._default_manager.in_bulk([key for key in keys if key])
        row_names |= {(model, str(key)): str(row) for key, row in rows.items()}
    return row_names


def _build_act(
    entry: Entry, columns: Columns, last_values: dict[tuple[str, str], Any], row_names: RowNames
) -> HistoryEntry:
    changes, mark = [], last_values.get((entry.table, "year_only"))
    was_year_only, is_year_only = _old_and_new(entry.change.get("year_only", mark), mark)
    last_values[entry.table, "year_only"] = is_year_only
    for (table, name), (column, field) in columns.items():  # in the register's column order
        if table != entry.table or name not in entry.change:
            continue
        before, after = _old_and_new(entry.change[name], last_values.get((table, name)))
        last_values[table, name] = after
        if column.kind is Kind.DATE:
            before = _year_if_new_year(before) if was_year_only else before
            after = _year_if_new_year(after) if is_year_only else after
        if entry.verb != "add" or after not in (None, "", False):
            changes.append(_build_change(column, field, (before, after), row_names))
    reasons = (entry.change.get(name) for name in ("why", "opened", "file"))
    # A later round's complaint is a field named `why`, so a correction logs both its texts.
    why = str(_old_and_new(next(filter(None, reasons), ""), "")[1])
    who = entry.actor_name or "本机操作员"
    visible = [
        change
        for change in changes
        if change.before != change.after or column_is_masked(change, columns)
    ]
    return HistoryEntry(
        entry.at, who, entry.verb, tuple(visible), why, entry.pk, is_undoable=bool(entry.act)
    )


def _year_if_new_year(logged: Any) -> Any:
    """In a row marked `year_only`, 1 January stands for its year."""
    return f"{logged[:4]}年" if str(logged).endswith("-01-01") else logged


def column_is_masked(change: ColumnChange, columns: Columns) -> bool:
    """Whether the change is shown behind a mask, where two different values may look the same."""
    return any(c.restricted and c.heading == change.heading for c, _ in columns.values())


def _old_and_new(value: Any, before: Any) -> tuple[Any, Any]:
    if isinstance(value, dict) and value.keys() == {"from", "to"}:
        return value["from"], value["to"]
    return before, value


def _build_change(
    column: Column, field: Any, values: tuple[Any, Any], row_names: RowNames
) -> ColumnChange:
    texts = [format_logged_value(column, field, value, row_names) for value in values]
    if column.restricted:
        texts = [mask_value(text, column) for text in texts]
    return ColumnChange(column.heading, *texts)


def format_logged_value(column: Column, field: Any, value: Any, named: RowNames) -> str:
    """Format a logged value for display."""
    if value in (None, ""):
        return ""
    if isinstance(value, bool):
        return "是" if value else "否"
    if column.choices is not None:
        return column.label(value)
    if field is not None and field.is_relation:
        return named.get((field.related_model, str(value)), f"编号{value}")
    if column.kind is Kind.DATE:
        return _format_day(str(value))
    return (
        format_iso_dates(str(value))
        if column.kind is Kind.MONTH
        else _format_number(column, str(value))
    )


def _format_day(text: str) -> str:
    try:
        return format_day(date.fromisoformat(text))
    except ValueError:
        return text


def _format_number(column: Column, text: str) -> str:
    if column.kind in {Kind.NUMBER, Kind.MONEY} and "." in text:
        return text.rstrip("0").rstrip(".")
    return text


def history_since(acts: Iterable[HistoryEntry], entry: int) -> list[HistoryEntry]:
    """What was done after that entry of the log, newest first."""
    return [act for act in acts if act.entry > entry and act.verb != "show"]
