"""Word the questions asked when an imported row conflicts with a stored record."""

import hashlib
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from django.db.models import ForeignKey, Model

from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.merge.similarity import key_columns
from daibiao.office.parsing.formatting import format_suggestion
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity

SAME_RECORD = "是同一条，更正原记录"
OTHER_RECORD = "是另一条，新增记录"
KEEP_RECORD = "保留系统里的"
TAKE_FILE = "改用表里的"
VOID_RECORD = "作废这条记录"
SAME_MATTER = "是同一条，不再登记"
FURTHER_REPLY = "是再次答复，两次都保留"
SEPARATE_RECORDS = "各是一条，都登记"
EARLIER_LINE = "是同一条，按前一行"
LATER_LINE = "是同一条，按后一行"
SHARED_RECORD_ANSWERS = (SEPARATE_RECORDS, EARLIER_LINE, LATER_LINE)
ANSWERS = frozenset(
    {
        SAME_RECORD,
        SAME_MATTER,
        OTHER_RECORD,
        FURTHER_REPLY,
        KEEP_RECORD,
        TAKE_FILE,
        VOID_RECORD,
        *SHARED_RECORD_ANSWERS,
    }
)
WORDINGS = frozenset({"title", "content", "facts"})
MAX_SHOWN = 40  # characters of each value in a summary

# Returns the choice that a user made for a problem of that line, or "".
Ask = Callable[[LineAddress, LineProblem], str]


def pairing_question(record: Model, row: Model) -> LineProblem:
    new, old = summarize(row), summarize(record)
    message = f"这一行“{new}”与已有的“{old}”相近。是同一条吗？"
    choices = (SAME_RECORD, OTHER_RECORD)
    return LineProblem(
        ProblemSeverity.DOUBTFUL,
        "merge_pairing",
        message,
        choices=choices,
        key=_key(record, new) if record.pk else _key(record, new, old),
    )


def conflict_question(record: Model, field: str, label: str, stored: str, new: str) -> LineProblem:
    message = f"“{summarize(record)}”的{label}两边都改过：系统里是“{stored}”，表里是“{new}”。"
    choices = (KEEP_RECORD, TAKE_FILE)
    return LineProblem(
        ProblemSeverity.DOUBTFUL,
        "merge_conflict",
        message,
        field,
        choices=choices,
        key=_key(record, field, new),
    )


def emptied_question(record: Model, field: str, label: str, stored: str) -> LineProblem:
    message = f"“{summarize(record)}”的{label}在表里被清空了，系统里是“{stored}”。"
    question = conflict_question(record, field, label, stored, "")
    return replace(question, code="merge_emptied", message=message)


def further_reply_question(record: Model, stored: str, new: str) -> LineProblem:
    message = f"“{summarize(record)}”已在{stored}答复，表里是{new}。是再次答复，还是更正日期？"
    question = conflict_question(record, "replied_on", "", stored, new)
    return replace(question, message=message, choices=(FURTHER_REPLY, TAKE_FILE, KEEP_RECORD))


def other_wording(record: Model, new: str) -> LineProblem:
    """Return the question that marks `new` as another wording of the record's text.

    It is never shown. Its key lets later imports remember that the row was joined to the record.
    """
    key = _key(record, "wording", new)
    return LineProblem(ProblemSeverity.REPAIRED, "edit_kept", "", choices=(SAME_MATTER,), key=key)


def joined_wordings(ask: Ask, source: LineAddress, record: Model, row: Model) -> list[str]:
    """Return the text columns whose value in the row is a remembered rewording of the record."""
    names = WORDINGS & vars(record).keys()
    return [name for name in names if ask(source, other_wording(record, vars(row)[name]))]


def missing_question(record: Model) -> LineProblem:
    choices = (KEEP_RECORD, VOID_RECORD)
    return LineProblem(
        ProblemSeverity.DOUBTFUL,
        "merge_missing",
        summarize(record),
        choices=choices,
        key=_key(record),
    )


def kept_notice(field: str, label: str, stored: str) -> LineProblem:
    message = f"{label}已在系统里改为“{stored}”，表里这一格没有改动，保留系统里的"
    return LineProblem(ProblemSeverity.REPAIRED, "edit_kept", message, field)


def short_title_notice(field: str, written: str, stored: str) -> LineProblem:
    message = f"“{written}”按已有的“{stored}”登记；若是另一条，请改正表里的名称或日期"
    return LineProblem(ProblemSeverity.REPAIRED, "short_name", message, field)


def later_round_notice(field: str, label: str) -> LineProblem:
    message = f"这条意见已重新办理，{label}保留系统里的；要改请到这一条的页面"
    return LineProblem(ProblemSeverity.REPAIRED, "edit_kept", message, field)


def _key(record: Model, *more: str) -> str:
    return hashlib.blake2b(
        repr((record._meta.label, record.pk, more)).encode(), digest_size=8
    ).hexdigest()


def summarize(row: Model) -> str:
    """Return the identifying values of a record."""
    fields = {field.attname: field for field in row._meta.concrete_fields}
    words = (describe_field(row, fields[name]) for name in key_columns(type(row)))
    return " ".join(word[:MAX_SHOWN] for word in words if word != "空") or str(row)


def describe_field(row: Model, field: Any) -> str:
    value = getattr(row, field.name, None)
    if value is None or value == "":
        return "空"
    if field.name == "remark" and row.pk and getattr(row, "secret", False):
        return "保密的备注"  # the presidium imports too
    if field.name == "id_number":
        return f"尾号{value[-4:]}"
    if isinstance(field, ForeignKey):
        return str(value)
    return str(dict(field.flatchoices).get(value) or format_suggestion("", "", value))
