"""Bind numbers that follow from those before them: a remainder, a share or a sum."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import takewhile

from daibiao.figures.codes import EXCEPT, figure_of
from daibiao.figures.contributions import share_code
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.result import Binding

_SHARE = lazy_re("(?:【待核】)?[，,（(]?约?占(?:比|到|(?:代表|建议|意见)?总数的?)?[为达]?")
_OTHER_TOPICS = lazy_re("(?:【待核】)?[，、；]其[他它](?:方面|领域|类)?的?(?:建议)?")
_TOPIC = "@topic="
ROUNDING_POINTS = 0.51
CONFIDENCE = 0.8

_TOGETHER = lazy_re(
    r"^[，,、（(；;]?(?:(?:以上|上述)[^，。；、\d]{0,6}|这)?(?:[两二三四五六七八九十2-9][类项个种样头者家村组处]?(?:意见|问题|相加|加起来)?)?"
    r"(?:总共|一共|合计|共计|总计|合起来|加起来|共)(?:有|为|达|是)?$"
)
MIN_ADDENDS = 2
SUM_CONFIDENCE = 0.6
_STOPS = "。！？\n"


def bind_shares(text: str, bindings: Iterable[Binding]) -> list[Binding]:
    """Return the bindings with open shares and remainders bound where their whole is certain."""
    result: list[Binding] = []
    paragraph: list[Binding] = []
    for binding in bindings:
        gap = text[paragraph[-1].slot.end : binding.slot.start] if paragraph else ""
        if "\n" in gap:
            paragraph = []
        code = None
        if not binding.figure and binding.slot.unit == "%" and _SHARE.fullmatch(gap):
            code = _share(binding, paragraph[-1], paragraph[:-1])
        elif not binding.figure and _OTHER_TOPICS.fullmatch(gap):
            code = _remainder([b for b in paragraph if b.slot.unit == binding.slot.unit])
        bound = (
            replace(binding, figure=code, objection=None, confidence=CONFIDENCE, alternatives=())
            if code
            else binding
        )
        paragraph.append(bound)
        result.append(bound)
    return result


def _share(percent: Binding, part: Binding, earlier: Sequence[Binding]) -> str | None:
    """The old numbers show which whole was meant; a blank takes the usual one if that is stated."""
    if not part.figure:
        return None
    wholes = {
        share_code(part.figure, whole.figure): whole
        for whole in reversed(earlier)
        if whole.figure and whole.figure.partition(".")[0] == part.figure.partition(".")[0]
    }
    usual = share_code(part.figure)
    if percent.slot.is_placeholder:
        return usual if usual in wholes else None
    fitting = [code for code, whole in wholes.items() if code and _agrees(percent, part, whole)]
    return usual if usual in fitting else next(iter(fitting), None)


def _agrees(percent: Binding, part: Binding, whole: Binding) -> bool:
    match percent.slot.value, part.slot.value, whole.slot.value:
        case (int() | float() as share, int() | float() as above, int() | float() as below) if (
            below
        ):
            return abs(100 * above / below - share) < ROUNDING_POINTS
    return False


def _remainder(earlier: Sequence[Binding]) -> str | None:
    """All fields but those listed; the list must reach back to its total without a gap."""
    codes = [binding.figure or "" for binding in reversed(earlier)]
    listed = list(takewhile(lambda code: _TOPIC in code, codes))
    wholes = {code.partition(_TOPIC)[0] for code in listed}
    if len(wholes) != 1 or wholes != set(codes[len(listed) :][:1]):
        return None
    topics = ".".join(code.partition(_TOPIC)[2] for code in reversed(listed))
    code = f"{wholes.pop()}{_TOPIC}{EXCEPT}{topics}"
    return code if figure_of(code) else None


# Bind the sum of the preceding numbers: 道路71条，饮水52条，两类合计123条.


def bind_sums(text: str, bindings: Sequence[Binding]) -> Iterator[Binding]:
    """Bind a total to the sum of figures where last year's numbers before it add up to it."""
    for index, binding in enumerate(bindings):
        before = bindings[index - 1].slot.end if index else 0
        is_sum = binding.figure is None and _TOGETHER.match(text[before : binding.slot.start])
        code = _sum_code(text, bindings[:index], binding) if is_sum else ""
        yield (
            replace(
                binding, figure=code, objection=None, confidence=SUM_CONFIDENCE, alternatives=()
            )
            if code
            else binding
        )


def _sum_code(text: str, earlier: Sequence[Binding], binding: Binding) -> str:
    """Return `a+b` for the preceding figures that add up to the number, or ""."""
    total, codes = binding.slot.value, list[str]()
    added: float = 0
    for other in reversed(earlier):
        value = other.slot.value
        is_near = not any(stop in text[other.slot.end : binding.slot.start] for stop in _STOPS)
        if not (is_near and other.figure and isinstance(value, int | float)):
            return ""
        codes.insert(0, other.figure)
        added += value
        if added == total and len(codes) >= MIN_ADDENDS:
            code = "+".join(codes)
            return code if figure_of(code) else ""
    return ""
