"""Find the quantity slots of a report: every place where a counted number stands or should."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import lru_cache

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import NUMERAL, to_number
from daibiao.text.prose.quantities.candidate import CONTEXT_LENGTH, Candidate
from daibiao.text.prose.quantities.counted import SlotReader
from daibiao.text.prose.quantities.notation import (
    ARABIC,
    GAP,
    PERCENT_IN_WORDS,
    Writing,
    quantities,
    writing_of,
)
from daibiao.text.prose.quantities.rejections import rejection_reason

_SUM = lazy_re(
    rf"(?<=[计数额为：:])(?P<before>)(?P<number>(?P<arabic>{ARABIC}))(?P<measure>)"
    r"(?=[，。；、）,;)\s]|$)"
)
_SUM_WORD = lazy_re(r"(?:合计|共计|总计|小计|累计|总数|总额)[为：:]?\s*$")
_NOUN = lazy_re(
    r"(?<=[\u4e00-\u9fff])(?P<before>)"
    r"(?P<number>(?P<arabic>[0-9]{1,4}(?:\.[0-9]+)?))(?P<measure>)(?=[，。；、](?![0-9]))"
)
_PLUS = lazy_re(
    r"(?P<number>(?P<mark>\+{2,}))(?P<measure>)(?=[\u4e00-\u9fff])(?![镇乡县区市村街年月日号届某])"
)
_IDENTIFIER_LABEL = lazy_re(
    r"(?:[第年月日号类图表注例附件卷册版编之其期届十百千万至到]"
    r"|电话|邮编|热线|编号|证号|号码|代码|手机|传真|文号|型号)[：:]?$"
)
_YEAR = lazy_re(r"(?:19|20)\d\d")
# a shorter clause is a label or a heading mark
_MIN_CLAUSE_LENGTH = 4

_ARTICLE = lazy_re(
    rf"[\s#*]*第[{NUMERAL}0-9]+条(?:之[{NUMERAL}]+)?(?:[\s:：、]|[^，。的款第和至、]|$)"
)
_LAST_ARTICLE = lazy_re(r"自[^，。]{0,24}(?:起)?(?:施行|执行|实施|生效)")
_TITLE = lazy_re(r"(?:规定|办法|条例|细则|规则|决定|制度|守则)(?:[（(][^）)]*[)）])?$")
_TITLE_LINES = 3
_MIN_OBLIGATIONS = 5
# one line that begins so may be a quotation
_MIN_ARTICLES = 2

# 七八十 is a range; 1-2, 3至5 are written as one
_ADJACENT_NUMERALS = lazy_re("([二三四五六七八])([三四五六七八九])([十百千]?)")
_TO = lazy_re(r"[%％‰]?(?:[-~～—–－]+|至|到)")
# groups of a match that say it is written with 约 余 多 万 以上
_ROUNDED_GROUPS = ("before", "more", "myriad", "over")
_APPROXIMATE_GROUPS = ("before", "more", "over", "odd", "after")
Groups = dict[str, str | None]
Value = int | float | str | list[int | float]


# Numbers whose measure word is missing: 合计：2110, 收集意见156，, +++选举经费.


def find_bare_numbers(line: str) -> list[re.Match[str]]:
    """Return the numbers that count something despite having no measure word."""
    sums = [m for m in _SUM.finditer(line) if _is_total(line, m)]
    nouns = [m for m in _NOUN.finditer(line) if _is_count(line, m)]
    return sums + nouns + list(_PLUS.finditer(line))


def _is_count(line: str, match: re.Match[str]) -> bool:
    before = line[max(0, match.start() - 8) : match.start()]
    plain = not _YEAR.fullmatch(match["number"]) and not _IDENTIFIER_LABEL.search(before)
    return plain and len(before) >= _MIN_CLAUSE_LENGTH


def _is_total(line: str, match: re.Match[str]) -> bool:
    return bool(_SUM_WORD.search(line[max(0, match.start() - 6) : match.start()]))


# Find the articles of a regulation, whose numbers are thresholds rather than counts.


def flag_articles(paragraphs: Iterable[str]) -> list[bool]:
    """Return, for each paragraph, whether it is part of a regulation.

    A regulation runs from its first article to the one that puts it in force. Without numbered
    articles it is recognised by its title and wording, and covers the whole text.
    """
    lines = list(paragraphs)
    if sum(1 for line in lines if _ARTICLE.match(line)) < _MIN_ARTICLES:
        return [_is_regulation(lines)] * len(lines)
    inside, flags = False, []
    for line in lines:
        opens = bool(_ARTICLE.match(line))
        inside = inside or opens
        flags.append(inside)
        if opens and _LAST_ARTICLE.search(line):
            inside = False
    return flags


def _is_regulation(lines: list[str]) -> bool:
    named = any(_TITLE.search(line.strip()) for line in lines[:_TITLE_LINES])
    return named and sum(line.count("应当") for line in lines) >= _MIN_OBLIGATIONS


# Slots.

CACHED_PARAGRAPHS = 2048  # an edit changes one, and its paper is then read again


@dataclass(frozen=True, kw_only=True)
class Slot:
    """A quantity: `text` is number, approximate word and measure word, as `start:end` has it."""

    start: int
    end: int
    text: str
    value: Value
    approx: bool
    unit: str
    counted: str
    is_placeholder: bool
    verb: str

    def moved(self, by: int) -> Slot:
        return replace(self, start=self.start + by, end=self.end + by) if by else self

    def is_at_most(self, other: Slot) -> bool:
        """Whether both are plain numbers, and this is not the greater."""
        own, most = self.value, other.value
        return isinstance(own, int | float) and isinstance(most, int | float) and own <= most

    def exceeds(self, other: Slot) -> bool:
        return other.is_at_most(self) and self.value != other.value


def find_slots(text: str) -> tuple[Slot, ...]:
    """Return the quantity slots of `text`, in order."""
    return tuple(_scan(text))


def _scan(text: str) -> Iterator[Slot]:
    lines = [(m.start(), m.end()) for m in re.finditer(r"[^\n]+", text)]
    article_flags = flag_articles(text[start:end] for start, end in lines)
    for (start, end), is_article in zip(lines, article_flags, strict=True):
        if not is_article:
            for slot in _scan_paragraph(text[start : end + CONTEXT_LENGTH], end - start):
                yield slot.moved(start)


@lru_cache(maxsize=CACHED_PARAGRAPHS)
def _scan_paragraph(text: str, length: int) -> tuple[Slot, ...]:
    """Return the slots in the first `length` characters; the rest is only their context."""
    slots, taken, reader = [], 0, SlotReader()
    for match in _matches(text[:length]):
        if match.start() < taken:
            continue
        groups = _groups(match)
        candidate = _build_candidate(text, match, groups)
        if rejection_reason(candidate) is None:
            taken = candidate.end
            slots.append(_build_slot(text, candidate, groups, reader))
    return tuple(slots)


def _matches(line: str) -> list[re.Match[str]]:
    matches = [*quantities(line), *PERCENT_IN_WORDS.finditer(line), *GAP.finditer(line)]
    matches += find_bare_numbers(line)
    return sorted(matches, key=lambda m: (m.start(), -m.end()))


def _groups(match: re.Match[str]) -> Groups:
    groups = match.groupdict()
    if match.re is PERCENT_IN_WORDS:
        groups["measure"] = "%"
    if match.re is GAP:
        groups["mark"] = groups["number"]
    return groups


def _build_candidate(text: str, match: re.Match[str], groups: Groups) -> Candidate:
    start, end = match.span()
    return Candidate(
        start=start,
        end=end,
        number=groups["number"] or "",
        measure=_measure(groups),
        writing=writing_of(groups),
        before=text[max(0, start - CONTEXT_LENGTH) : start],
        after=text[end : end + CONTEXT_LENGTH],
        is_rounded=any(map(groups.get, _ROUNDED_GROUPS)),
        at_least=groups.get("after") == "以上",
    )


def _measure(groups: Groups) -> str:
    return groups.get("measure") or groups.get("bare") or ""


def _build_slot(text: str, candidate: Candidate, groups: Groups, reader: SlotReader) -> Slot:
    unit = ((groups.get("myriad") or "") + candidate.measure).replace("％", "%")
    counted, verb = reader.read(candidate, unit)
    marked = candidate.writing is Writing.MARK
    return Slot(
        start=candidate.start,
        end=candidate.end,
        text=text[candidate.start : candidate.end],
        value=candidate.number if marked else value_of(candidate.number),
        approx=_is_approximate(groups, candidate.number),
        unit=unit,
        counted=counted,
        is_placeholder=marked,
        verb=verb,
    )


def _is_approximate(groups: Groups, number: str) -> bool:
    return any(map(groups.get, _APPROXIMATE_GROUPS)) or "数" in number or "几" in number


def value_of(number: str) -> Value:
    """Return the number, [4, 5] for a range, or the text itself when it names none (数十)."""
    near = _ADJACENT_NUMERALS.fullmatch(number)
    if near:
        return [_parse_number(near[1] + near[3]), _parse_number(near[2] + near[3])]
    ends = [part for part in _TO.split(number) if part]
    values = [to_number(part.replace("几", "")) for part in ends]
    if any(value is None for value in values):
        return number
    known = [value for value in values if value is not None]
    return known[0] if len(known) == 1 else known


def _parse_number(number: str) -> int | float:
    value = to_number(number)
    if value is None:
        raise ValueError(number)
    return value
