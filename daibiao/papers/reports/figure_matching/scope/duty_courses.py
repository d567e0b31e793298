"""A second reading for courses on 履职, which may mean all trainings or one kind."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from daibiao.figures.codes import filtered_code, filters_of
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.antecedents import sentence_boundary
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.text.prose.document import MAX_LOOKBACK

_OF_ALL_COURSES = lazy_re(
    r"training\.(?:sessions|attendances(?:_deputies)?|materials)(?!.*@category)(?:@[^+]*)?"
)
_ON_DUTIES = lazy_re("履职(?:能力|知识|业务)?(?:提升)?(?:专题)?(?:培训|学习|班)")
_NAMES_A_COURSE = lazy_re("举办|开展|组织|开办|办了|各类")
_KIND = "duties"
_CLAUSE = lazy_re("[，。；：、\n]")


def flag_duty_courses(text: str, bindings: Iterable[Binding]) -> Iterator[Binding]:
    """Let numbers of 履职 courses be filled only if the register has no other courses."""
    duty_sentence = None  # the sentence that speaks of them
    for binding in bindings:
        if not _OF_ALL_COURSES.fullmatch(binding.code):
            yield binding
            continue
        slot, sentence = binding.slot, sentence_boundary(text, binding.slot)
        before = _CLAUSE.split(text[max(sentence + 1, slot.start - MAX_LOOKBACK) : slot.start])[-1]
        after = _CLAUSE.split(text[slot.end : slot.end + 12])[0]
        if _ON_DUTIES.search(before + after):
            duty_sentence = sentence
        elif _NAMES_A_COURSE.search(before):
            duty_sentence = None
        yield _add_duty_alternative(binding) if duty_sentence == sentence else binding


def may_be_duty_courses(binding: Binding) -> bool:
    return f"@category={_KIND}" in binding.second_reading


def _add_duty_alternative(binding: Binding) -> Binding:
    code = binding.code
    filters = {only.column.field: only.value for only in filters_of(code)}
    part = filtered_code(code, filters | {"category": _KIND})
    return replace(binding, second_reading=part, alternatives=(part,))
