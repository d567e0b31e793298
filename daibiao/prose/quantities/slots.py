"""The quantity slots of a report: every place where a counted number stands or should stand."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from daibiao.lib.numerals import to_number
from daibiao.prose.quantities.bare import find_bare_numbers
from daibiao.prose.quantities.candidate import CONTEXT_LENGTH, Candidate
from daibiao.prose.quantities.counted import SlotReader
from daibiao.prose.quantities.nonslots import rejection_reason
from daibiao.prose.quantities.notation import GAP, PERCENT_IN_WORDS, Writing, quantities, writing_of
from daibiao.prose.quantities.regulations import flag_articles

# 七八十 is a range; 1-2, 3至5 are written as one
_ADJACENT_NUMERALS = re.compile("([二三四五六七八])([三四五六七八九])([十百千]?)")
_TO = re.compile(r"[%％‰]?(?:[-~～—–－]+|至|到)")
# groups of a match that say it is written with 约 余 多 万 以上
_ROUNDED_GROUPS = ("before", "more", "myriad", "over")
_APPROXIMATE_GROUPS = ("before", "more", "over", "odd", "after")
Groups = dict[str, str | None]
Value = int | float | str | list[int | float]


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


@dataclass(frozen=True, kw_only=True)
class NoQuantity:
    """A rejected candidate and the reason."""

    start: int
    end: int
    text: str
    reason: str


def find_slots(text: str) -> tuple[Slot, ...]:
    """Return the quantity slots of `text`, in order."""
    return tuple(slot for slot in _scan(text) if isinstance(slot, Slot))


def find_refusals(text: str) -> tuple[NoQuantity, ...]:
    """Return the candidates that `find_slots` rejects."""
    return tuple(refusal for refusal in _scan(text) if isinstance(refusal, NoQuantity))


def _scan(text: str) -> Iterator[Slot | NoQuantity]:
    lines = [(m.start(), m.end()) for m in re.finditer(r"[^\n]+", text)]
    article_flags = flag_articles(text[start:end] for start, end in lines)
    for (start, end), is_article in zip(lines, article_flags, strict=True):
        if not is_article:
            yield from _scan_paragraph(text, start, end)


def _scan_paragraph(text: str, start: int, end: int) -> Iterator[Slot | NoQuantity]:
    taken, reader = start, SlotReader()
    for match in _matches(text[start:end]):
        if start + match.start() < taken:
            continue
        groups = _groups(match)
        candidate = _build_candidate(text, match, start, groups)
        reason = rejection_reason(candidate)
        if reason is None:
            taken = candidate.end
            yield _build_slot(text, candidate, groups, reader)
        else:
            yield NoQuantity(start=candidate.start, end=candidate.end, text=match[0], reason=reason)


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


def _build_candidate(text: str, match: re.Match[str], offset: int, groups: Groups) -> Candidate:
    start, end = offset + match.start(), offset + match.end()
    return Candidate(
        start=start,
        end=end,
        number=groups["number"] or "",
        measure=_measure(groups),
        writing=writing_of(groups),
        before=text[max(offset, start - CONTEXT_LENGTH) : start],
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
