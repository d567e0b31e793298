"""Tell what was planned from what happened in a heading: 计划投资 and 完成投资, 应到 and 实到."""

import re
from enum import Enum

from daibiao.core.registers.columns import Kind
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.similarity import is_due
from daibiao.office.parsing.spelling import plain

_PLANNED = re.compile(r"预算|概算|估算|^应")
_ACTUAL = re.compile(r"完成|实际|已|累计|实[到发付支收用缴]|到位|拨付|支[出付]|[结决]算|执行")
_REMAINING = re.compile(r"未|剩余|尚[需欠缺]|缺口")
_QUALIFIED_KINDS = (Kind.NUMBER, Kind.MONEY, Kind.DATE)


class _Qualifier(Enum):
    PLANNED = "planned"
    ACTUAL = "actual"
    REMAINING = "remaining"


def contradicts_field(heading: ColumnHeading, field: ImportField) -> bool:
    """Return whether the heading qualifies a number or a day otherwise than the field does.

    A field without a qualifier holds what happened. The field's own words never contradict it,
    but the heading above them or their brackets may: 投资（已完成）.
    """
    if field.kind not in _QUALIFIED_KINDS:
        return False
    word, text = plain(heading.text), "".join(heading.text.split())
    if word in field.words:
        if _qualifier_of(word) or plain(heading.parent) + word in field.words:
            return False
        text = text.replace(word, "")
    stated = _qualifier_of(text) or _qualifier_of(plain(heading.parent))
    return stated is not None and stated is not (_qualifier_of(field.heading) or _Qualifier.ACTUAL)


def _qualifier_of(text: str) -> _Qualifier | None:
    # 计划完成时间 is planned, and 未完成投资 remains.
    if is_due(text) or _PLANNED.search(text):
        return _Qualifier.PLANNED
    if _REMAINING.search(text):
        return _Qualifier.REMAINING
    return _Qualifier.ACTUAL if _ACTUAL.search(text) else None
