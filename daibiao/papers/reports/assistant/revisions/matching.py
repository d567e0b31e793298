"""Find which paragraphs of a draft an incoming text replaces: all of them, or some parts."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from rapidfuzz import fuzz

from daibiao.papers.reports.assistant.revisions.outline import HeadedLines, after_gaps
from daibiao.papers.reports.drafts.sections import OUTLOOK
from daibiao.papers.reports.writing.sheet.chat_remarks import is_close
from daibiao.text.prose.clauses import character_pairs

# Likeness is the share of character pairs that two texts have in common.
MIN_SECTION_LIKENESS = 0.22
MIN_PARAGRAPH_LIKENESS = 0.3
MIN_ABSORBED_SHARE = 0.35
SAME_NUMBER_BONUS = 0.08
MIN_SAME_HEADING_RATIO = 70
HEADINGS_OF_ONE_PART = 2  # its own, and the main heading above it


@dataclass(frozen=True)
class ParagraphMatch:
    """Incoming lines (`new`) with the paragraphs that they replace (`old`) or go before (`at`).

    `is_guess` flags a deletion of paragraphs that the text may merely not have repeated.
    """

    at: int
    old: Sequence[int] = ()
    new: Sequence[int] = ()
    is_guess: bool = False


@dataclass(frozen=True)
class IncomingOutline:
    """The sections of an incoming text; `omissions` are its "rest unchanged" lines, by index."""

    sections: Sequence[HeadedLines]
    has_title: bool = False
    omissions: Mapping[int, str] = field(default_factory=dict)


def likeness(first: set[str], second: set[str]) -> float:
    """Return the overlap of two sets of character pairs, 0 to 1, tolerant of unequal sizes."""
    return len(first & second) / max(1.0, float((len(first) * len(second)) ** 0.5))


def pair_in_order(
    old_count: int, new_count: int, gain: Callable[[int, int], float]
) -> dict[int, int]:
    """Align two sequences in order for the greatest total `gain`; return {new index: old index}."""
    best = [[0.0] * (new_count + 1) for _ in range(old_count + 1)]
    for old in range(old_count):
        for new in range(new_count):
            paired = best[old][new] + gain(old, new)
            best[old + 1][new + 1] = max(paired, best[old][new + 1], best[old + 1][new])
    pairs, old, new = {}, old_count, new_count
    while old and new:
        if best[old][new] == best[old - 1][new]:
            old -= 1
        elif best[old][new] == best[old][new - 1]:
            new -= 1
        else:
            old, new = old - 1, new - 1
            pairs[new] = old
    return dict(sorted(pairs.items()))


def pair_paragraphs(old: Sequence[str], new: Sequence[str], least: float) -> dict[int, int]:
    left, right = [*map(character_pairs, old)], [*map(character_pairs, new)]
    return pair_in_order(len(old), len(new), lambda a, b: likeness(left[a], right[b]) - least)


def _section_gain(old: HeadedLines, new: HeadedLines) -> float:
    if (old.level, old.stands_apart) != (new.level, new.stands_apart):
        return 0
    if not (new.level or new.stands_apart):
        return 0  # lines without a heading are placed one by one
    if old.parent and new.parent and _is_outlook(old.parent) != _is_outlook(new.parent):
        return 0  # a task has the words of the work that it continues
    gain = likeness(old.pairs, new.pairs) - MIN_SECTION_LIKENESS
    if new.stands_apart:
        return gain + (_closes(old) == _closes(new)) * MIN_PARAGRAPH_LIKENESS
    ratio = fuzz.ratio(old.heading, new.heading)
    if ratio >= MIN_SAME_HEADING_RATIO or (_is_outlook(old) and _is_outlook(new)):
        gain += max(ratio, MIN_SAME_HEADING_RATIO) / 100
    return gain + (old.number == new.number) * SAME_NUMBER_BONUS


def _closes(section: HeadedLines) -> bool:
    return section.stands_apart and any(map(is_close, section.lines.values()))


def _is_outlook(section: HeadedLines) -> bool:
    return section.level == 1 and bool(OUTLOOK.search(section.heading))


def _lines_of(sections: Sequence[HeadedLines]) -> dict[int, str]:
    return {index: text for section in sections for index, text in section.lines.items()}


class OutlineMatch:
    """Matches the sections of a returned text to those of the draft that they replace.

    An unmatched section of the draft is deleted only if the text seems to drop or absorb it.
    """

    def __init__(self, old: Sequence[HeadedLines], incoming: IncomingOutline) -> None:
        self._old, self._new, self._incoming = old, incoming.sections, incoming
        headed = [section for section in self._new if section.level]
        starts_at_one = bool(headed) and (headed[0].level, headed[0].number) == (1, 1)
        # One part may come below its main heading, which then has no text of its own.
        self._begins = incoming.has_title or (starts_at_one and len(headed) > HEADINGS_OF_ONE_PART)
        self._closes = any(map(_closes, self._new)) and len(self._new) > 1
        self.has_gaps = bool(incoming.omissions) or any(after_gaps(self._new))
        self._first = headed[0] if headed else None
        self._pairs = pair_in_order(len(old), len(self._new), self._gain)

    def _gain(self, old_position: int, new_position: int) -> float:
        old, new = self._old[old_position], self._new[new_position]
        # A second message that begins with （四） follows the （三） of the first.
        if self._closes and new is self._first and old.number < new.number:
            return 0
        return _section_gain(old, new)

    @property
    def _completes_draft(self) -> bool:
        """Whether the draft is unfinished, and the incoming text continues it to the end."""
        if not (self._closes and self._first) or self._begins or any(map(_closes, self._old)):
            return False
        level = self._first.level
        last = next(
            (section for section in reversed(self._old) if 0 < section.level <= level), None
        )
        reached = last.number if last and last.level == level else 0
        return self._first.number == reached + 1

    @property
    def is_whole(self) -> bool:
        """Whether the text runs from the paper's beginning to its last part, without a gap."""
        if not self._old:
            return True
        if self.has_gaps or not self._begins:
            return False
        if self._closes or any(map(_is_outlook, self._new)):
            return True
        if any(map(_is_outlook, self._old)):
            return False
        old, new = ("".join(_lines_of(own).values()) for own in (self._old, self._new))
        return len(new) * 2 >= len(old)

    def replace_all(self, *, keeps_frame: bool) -> list[ParagraphMatch]:
        """Return one match that replaces the whole draft with the incoming text.

        With `keeps_frame`, an opening or closing that the text omits is kept.
        """
        old = [*self._old]
        if keeps_frame and len(old) > 1 and self._new:
            if not old[0].level and self._new[0].level and not self._incoming.has_title:
                old.pop(0)
            if _closes(old[-1]) and not (self._closes or self._incoming.has_title):
                old.pop()
        paragraphs = [*_lines_of(old)]
        return [ParagraphMatch(min(paragraphs, default=0), paragraphs, [*_lines_of(self._new)])]

    def replace_parts(self) -> list[ParagraphMatch]:
        """Return the replacements, insertions and deletions; [] if a line cannot be placed."""
        if self._completes_draft:
            return [ParagraphMatch(max(self._old[-1].lines) + 1, new=[*_lines_of(self._new)])]
        found: list[ParagraphMatch] = []
        for position, section in enumerate(self._new):
            if position in self._pairs:
                found += self._matched(self._old[self._pairs[position]], position)
            elif not (section.level or section.stands_apart):
                found += self._paragraphs(section.lines, position, found)
            elif (at := self._place_of(position)) is not None:
                found.append(ParagraphMatch(at, new=[*section.lines]))
        if {index for match in found for index in match.new} != {*_lines_of(self._new)}:
            return []
        taken = {index for match in found for index in match.old}
        return [*found, *self._deletions(taken)]

    def _matched(self, old: HeadedLines, position: int) -> Iterator[ParagraphMatch]:
        new = self._new[position]
        (heading, *below), (first, *rest) = old.lines, new.lines
        if self._is_cut_short(position) or new.is_bare_heading:
            yield ParagraphMatch(heading, [heading], [first])
            lines = {index: new.lines[index] for index in rest}
            yield from _match_lines({n: old.lines[n] for n in below}, lines, max(old.lines) + 1)
        else:
            yield ParagraphMatch(heading, [*old.lines], [*new.lines])

    def _is_cut_short(self, position: int) -> bool:
        """Whether an incoming section says that part of its own text is omitted as unchanged.

        其余部分不变 does not count: it speaks of the other sections.
        """
        lines, omissions = self._new[position].lines, self._incoming.omissions
        following = omissions.get(max(lines) + 1)
        if following and "部分" not in following:
            return True
        return any(min(lines) < index < max(lines) for index in omissions)

    def _neighbours(self, position: int) -> tuple[int, int]:
        """Return the draft positions of the nearest matched sections around an incoming one."""
        before = max((old for new, old in self._pairs.items() if new < position), default=-1)
        after = min(
            (old for new, old in self._pairs.items() if new > position), default=len(self._old)
        )
        return before, after

    def _paragraphs(
        self, lines: Mapping[int, str], position: int, found: Sequence[ParagraphMatch]
    ) -> Iterator[ParagraphMatch]:
        before, after = self._neighbours(position)
        taken = {index for match in found for index in match.old}
        between = self._old[before + 1 : after]
        if position == 0 and self._pairs:  # they end the section before the first heading
            between = between[:1] if self._begins else between[-1:]
        free = {n: text for n, text in _lines_of(between).items() if n not in taken}
        return _match_lines(free, lines, self._place_of(position))

    def _place_of(self, position: int) -> int | None:
        """Return the paragraph index at which to insert an unmatched section; None if unknown."""
        before, after = self._neighbours(position)
        if before >= 0:
            if self._new[position].level == 1 or self._new[position].stands_apart:
                while before + 1 < after and self._old[before + 1].level > 1:
                    before += 1
            earlier = (self._place_of(position - 1) or 0) if position - 1 not in self._pairs else 0
            return max(max(self._old[before].lines) + 1, earlier)
        if after < len(self._old):
            return min(self._old[after].lines)
        first = next((section for section in self._new if section.number), None)
        return self._end_of_numbering(first) if first else None

    def _end_of_numbering(self, new: HeadedLines) -> int | None:
        """Return the paragraph index where `new` continues the numbering: （六） after （五）."""
        headed = [section for section in self._old if 0 < section.level <= new.level]
        places = []
        for section, following in zip(headed, [*headed[1:], None], strict=False):
            is_continued = following and following.level == new.level
            if (section.level, section.number + 1) == (new.level, new.number) and not is_continued:
                end = min(following.lines) if following else None
                own = [s for s in self._old if s.level and (end is None or min(s.lines) < end)]
                places.append(max(own[-1].lines) + 1)
        return places[-1] if places else None

    def _deletions(self, taken: Collection[int]) -> Iterator[ParagraphMatch]:
        for position, section in enumerate(self._old):
            if not section.level or not set(section.lines).isdisjoint(taken):
                continue
            before = max((n for n, old in self._pairs.items() if old < position), default=None)
            after = min((n for n, old in self._pairs.items() if old > position), default=None)
            if self._is_skipped(before, after) or self._is_absorbed(position):
                yield ParagraphMatch(min(section.lines), [*section.lines])
            elif self._is_surplus(position):
                yield ParagraphMatch(min(section.lines), [*section.lines], is_guess=True)

    def _is_skipped(self, before: int | None, after: int | None) -> bool:
        """Whether the incoming text drops the draft's sections between `before` and `after`.

        The text must run unbroken between the two, and have the paper's title or its closing.
        """
        if self._incoming.omissions or after is None:
            return False
        gaps = [*after_gaps(self._new)]
        if before is None:
            return self._incoming.has_title and not gaps
        is_half = self._incoming.has_title or self._closes
        passed = self._new[before + 1 : after + 1]
        # In a second half, the first main heading has no earlier one to count from.
        first_main = next((section for section in self._new if section.level == 1), None)
        has_main = any(
            s.level == 1 for s in self._old[self._pairs[before] + 1 : self._pairs[after]]
        )
        if has_main and not any(section.level == 1 for section in passed[:-1]):
            return False
        return is_half and not any(
            section in gaps and section is not first_main for section in passed
        )

    def _is_absorbed(self, position: int) -> bool:
        """Whether the incoming text merged this draft section into a neighbouring one."""
        section = self._old[position]
        for new, old in self._pairs.items():
            takes_its_number = old == position + 1 and self._new[new].number == section.number
            if (old == position - 1 or takes_its_number) and self._old[old].level == section.level:
                own = section.pairs - self._old[old].pairs
                if own and len(own & self._new[new].pairs) >= len(own) * MIN_ABSORBED_SHARE:
                    return True
        return False

    def _is_surplus(self, position: int) -> bool:
        """Whether the text rewrites this subsection's parent section, but leaves this one out."""
        if self._old[position].level == 1 or self._incoming.has_title or self._incoming.omissions:
            return False
        parent = max((n for n in range(position) if self._old[n].level == 1), default=None)
        given = next((new for new, old in self._pairs.items() if old == parent), None)
        return given is not None and all(s.number == 1 for s in self._new[given + 1 : given + 2])


def _match_lines(
    old: Mapping[int, str], new: Mapping[int, str], otherwise: int | None
) -> Iterator[ParagraphMatch]:
    """Yield a match for each new line: it replaces the paragraph that it rewords, or is inserted.

    If no line rewords a paragraph, they go before `otherwise`, or nowhere if that is None.
    """
    indexes = [*old]
    pairs = pair_paragraphs([*old.values()], [*new.values()], MIN_PARAGRAPH_LIKENESS)
    at = indexes[min(pairs.values())] if pairs else otherwise
    if at is None:
        return
    for position, line in enumerate(new):
        if position in pairs:
            index = indexes[pairs[position]]
            yield ParagraphMatch(index, [index], [line])
            at = index + 1
        else:
            yield ParagraphMatch(at, new=[line])
