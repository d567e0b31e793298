"""The book of activities holds trainings and inspections too; a sentence may leave them out.

Without both it tells of a figure of its own, and without one of them of none.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from daibiao.prose.quantities.slots import Slot
from daibiao.reports.fitting.bound import Binding

_OWN = {"activities.held": "activities.own", "activities.attendances": "activities.own_attendances"}
_BOOK = "(?:学习|代表|集中|专题)?(?:培训|视察调研|调研视察|视察|调研|执法检查)"
_BOOKS = rf"{_BOOK}(?:(?:[、和与及]|以及){_BOOK})*(?:活动)?"
WITHOUT_BOOKS = re.compile(
    rf"(?:不含|不包[括含]|不计|不算|扣除|剔除|除去|去掉|除了?)(?:参加|组织|开展)?{_BOOKS}"
    r"(?:[以之]?外|在内)?(?=[，。；）\n]|$|(?<=外))"
    rf"|(?<![^，。；（\n]){_BOOKS}(?:除外|另计|[以之]外|不在内|不计在内)"
)
_SENTENCE_END, _A_NUMBER = re.compile("[。；\n]"), re.compile(r"\d")
_REACH = 120


def without_other_books(text: str, bindings: Iterable[Binding]) -> Iterator[Binding]:
    for binding in bindings:
        figure = binding.figure or ""
        words, is_its_own = _left_out(text, binding.slot) if figure in _OWN else ("", False)
        if not words:
            yield binding
        elif is_its_own and "培训" in words and "视察" in words and "执法检查" not in words:
            yield replace(binding, figure=_OWN[figure])
        else:
            why = f"有“{words}”，台账里的数未必是这个口径"
            yield replace(binding, figure=None, sure=0.0, why=why, beside=(_OWN[figure], figure))


def _left_out(text: str, slot: Slot) -> tuple[str, bool]:
    """The words in its sentence, and whether they are surely said of this number."""
    before = _SENTENCE_END.split(text[max(0, slot.start - _REACH) : slot.start])[-1]
    if told := WITHOUT_BOOKS.search(before):
        return told[0], True
    behind = _SENTENCE_END.split(text[slot.end : slot.end + _REACH])[0]
    told = WITHOUT_BOOKS.search(behind)
    if told is None:
        return "", False
    between, rest = behind[: told.start()], behind[told.end() :]
    if _A_NUMBER.search(rest) and not rest.startswith("）"):
        return "", False  # 40次，除去培训和视察调研，还有19次
    return told[0], between.endswith(("均", "都")) or not _A_NUMBER.search(between)
