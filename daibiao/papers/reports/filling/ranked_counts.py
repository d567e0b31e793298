"""Rank the counts that each number of a paper may mean, for the rows that its paragraph counts.

The ranking is a classifier's guess. It orders offers, and never fills, ticks or raises an alarm.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from daibiao.figures.codes import base_of, figure_of, is_of_stocks, subject_of
from daibiao.figures.label_classifier import (
    CHARS_AFTER,
    CHARS_BEFORE,
    FIRST_IN_PARAGRAPH,
    load_model,
    rank_labels,
)
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.checking.paper_reader import PaperReader, ValueSpan
from daibiao.papers.reports.drafts.draft import MARKS
from daibiao.papers.reports.figure_matching.narrowing.one_session import (
    session_spoken_of,
    sessions_named_in,
)
from daibiao.papers.reports.figure_matching.tables.form_cells import FormCell, form_cells
from daibiao.papers.reports.figure_matching.tables.headings import is_informative
from daibiao.papers.reports.filling.label_counts import CHANGE, BlankContext, links_of_label
from daibiao.papers.reports.filling.paper_scope import PaperSubject, session_named, sessions_of
from daibiao.papers.reports.filling.paragraph_scope import ParagraphScope, whole_period_code
from daibiao.papers.reports.filling.row_owners import Owner, code_for
from daibiao.papers.reports.filling.subject_columns import SubjectColumns
from daibiao.papers.reports.links import Link, Linker, Links, Operand

MAX_LABELS = 4
MIN_PROBABILITY = 0.01
# Of held-out examples whose first label had this probability, about nine in ten were right.
LIKELY_PROBABILITY = 0.5
MAX_EARLIER_CODES = 30
MAX_RANKED = 600  # numbers of one paper
_ROSTER = "query.deputies"
_IN_SESSION = "in_session"
_THIS_SESSION = lazy_re("[本此这该]次(?:人代会|大会|会议)")
_CLAUSE_END = lazy_re("[，。；：！？\n\t]")
_NEXT_ITEM = lazy_re("[，。；：！？\n\t、和]")
_UNIT_IN_BRACKETS = lazy_re("[（(][^（()）]{1,4}[）)]$")


@dataclass(frozen=True)
class RankedCount:
    """`is_likely` is set for the best one, if the classifier is sure and nothing speaks against."""

    link: Link
    is_likely: bool = False

    @property
    def is_narrowed(self) -> bool:
        """Whether it is of one session or one level of deputies, which the rules do not read."""
        code = self.link.operands[0].key
        subject = subject_of(code)
        return code.startswith(_ROSTER) or bool(subject and subject.kind is SubjectKind.SESSION)


class CountRanker:
    def __init__(
        self, reader: PaperReader, links: Links, scopes: Mapping[int, ParagraphScope]
    ) -> None:
        self._reader, self._links, self._scopes = reader, links, scopes
        self._scope = reader.period.book.facts.scope

    def rank(self, wanted: Collection[str]) -> dict[str, list[RankedCount]]:
        """Return the counts for the places with these keys, after counting all of them together.

        The paper is read in order, since 其中 and 占 depend on the number before.
        """
        ranked: dict[str, list[RankedCount]] = {}
        earlier: list[str] = []
        previous, paragraph, done = FIRST_IN_PARAGRAPH, -1, 0
        numbers = (one for one in self._reader.places.values() if one.mention.amount)
        for place in numbers if wanted and not self._scope.is_of_event else ():
            if place.sentence.paragraph != paragraph:
                previous, paragraph = FIRST_IN_PARAGRAPH, place.sentence.paragraph
            code = self._known_code(place)
            if base_of(code) in load_model().labels and place.key not in wanted:
                previous = base_of(code)
            elif len(ranked) < MAX_RANKED:
                labels, blank = self._read(place, done, previous, earlier)
                guesses = [(links_of_label(label, blank), chance) for label, chance in labels]
                previous = labels[0][0]
                code = code or "".join(link.operands[0].key for link in guesses[0][0][:1])
                if place.key in wanted:
                    ranked[place.key] = self._for_its_rows(place, guesses)
            earlier = [code, *earlier[:MAX_EARLIER_CODES]]
            if not place.mention.words.endswith("岁"):  # an age names the rows of the next number
                done = place.span_in(self._reader.draft)[1]
        links = (one.link for counts in ranked.values() for one in counts)
        self._reader.period.book.load(operand.key for link in links for operand in link.operands)
        return ranked

    def codes_at(self, place: ValueSpan) -> Iterator[str]:
        """Yield the figure that the place has, and then those that it may mean."""
        figure = self._reader.figure_at(place)
        yield self._known_code(place)
        yield from (fact.key for fact in figure.names)
        counts = self.rank({place.key}).get(place.key, [])
        yield from (one.link.operands[0].key for one in counts if one.is_likely)
        yield from figure.codes
        yield from (one.link.operands[0].key for one in counts)

    def scope_at(self, place: ValueSpan) -> ParagraphScope:
        """Return the paragraph's scope as she set it, or else by the paper and its words."""
        if chosen := self._scopes.get(place.sentence.paragraph):
            return chosen
        figure, subject = self._reader.figure_at(place), self._scope.subject
        if subject and subject.kind is not SubjectKind.SESSION:
            return ParagraphScope(None if figure.is_anothers else subject, figure.months)
        session = self._session_at(place)
        return ParagraphScope(session) if session else ParagraphScope(None, figure.months)

    def _session_at(self, place: ValueSpan) -> Subject | None:
        text, at = self._reader.draft.text, place.span_in(self._reader.draft)[0]
        words = session_spoken_of(text, at)
        if words is None:
            return None
        if not words and _THIS_SESSION.search(text, text.rfind("\n", 0, at) + 1, at):
            words = "".join(sessions_named_in(text[:at])[-1:])
        named = session_named(words, self._sessions) if words else None
        if named is None:
            return None if words else self._scope.subject
        return Subject(named.kind, named.row - self._scope.key_origin)

    @cached_property
    def _sessions(self) -> list[PaperSubject]:
        town = self._scope.town
        return sessions_of(town, self._scope.period) if town else []

    @cached_property
    def _cells(self) -> dict[int, FormCell]:
        return {cell.start: cell for cells in form_cells(self._reader.draft.text) for cell in cells}

    @cached_property
    def _columns(self) -> SubjectColumns:
        return SubjectColumns(self._reader.period.book.facts)

    def owner_at(self, place: ValueSpan) -> Owner | None:
        """Return the deputy, group, home or village that a cell's row, column or card names."""
        cell = self._cells.get(place.span_in(self._reader.draft)[0])
        return self._columns.named_at(cell) if cell else None

    def whole_link_at(self, place: ValueSpan) -> Link | None:
        """Return the figures that it is linked to, filled from or certainly names, as the town's.

        They are of the whole period. Return None for a number without a figure.
        """
        draft, figure = self._reader.draft, self._reader.figure_at(place)
        named = (
            *(chip.code for chip in draft.chips_in(*place.span_in(draft))),
            *(fact.key for fact in figure.names[: figure.is_certain]),
        )
        link = self._links.get(place.key)
        if link is None or (link.is_in_bulk and not link.operands):
            link = Link(Linker.PROGRAM, tuple(map(Operand, named[:1])))
        if not link.operands or not all(figure_of(one.key) for one in link.operands):
            return None
        codes = (whole_period_code(one.key, self._scope.period) for one in link.operands)
        return Link(link.linker, tuple(map(Operand, codes)), link.formula)

    def _known_code(self, place: ValueSpan) -> str:
        link = self.whole_link_at(place)
        return link.operands[0].key if link else ""

    def _read(
        self, place: ValueSpan, after_last: int, previous: str, earlier: list[str]
    ) -> tuple[list[tuple[str, float]], BlankContext]:
        """Return the place's likeliest labels, and the words that say which choice it counts."""
        draft, amount = self._reader.draft, place.mention.amount
        start, end = place.span_in(draft)
        unit = place.mention.words[amount.number[1] - place.mention.start :] if amount else ""
        if cell := self._cells.get(start):
            headings = _headings_of(cell, has_owner=bool(self.owner_at(place)))
            units = [found for one in headings for found in _UNIT_IN_BRACKETS.findall(one)]
            after = unit or "".join(units[-1:]).strip("（）()")
            before = clause = "".join(_UNIT_IN_BRACKETS.sub("", one) for one in headings)
        else:
            first = max(start - CHARS_BEFORE, draft.starts[place.sentence.paragraph])
            before = MARKS.sub("", draft.text[first:start])
            rest = MARKS.sub("", draft.text[end : end + CHARS_AFTER]).partition("\n")[0]
            *others, own_words = _CLAUSE_END.split(draft.text[max(first, after_last) : start])
            if after_last > first and not others:  # 11个行政村、1个社区
                own_words = own_words.split("、", 1)[-1]
            after, clause = unit + rest, f"{own_words} {_NEXT_ITEM.split(rest)[0]}"
        labels = rank_labels(before, after, title=draft.title, previous=previous)[:MAX_LABELS]
        if self._reader.figure_at(place).is_change:  # never a plain total
            labels = [(CHANGE, dict(labels).get(CHANGE, MIN_PROBABILITY))]
        likely = [labels[0], *(one for one in labels[1:] if one[1] >= MIN_PROBABILITY)]
        return likely, BlankContext(clause, place.mention.family, earlier)

    def _for_its_rows(
        self, place: ValueSpan, guesses: list[tuple[list[Link], float]]
    ) -> list[RankedCount]:
        """Return each label's first count before any second one, but a sure label's all at once."""
        counts = [[*self._narrowed(links, place)] for links, _ in guesses]
        firsts = [RankedCount(links[0]) for links in counts if links]
        others = [RankedCount(link) for links in counts for link in links[1:]]
        is_sure = guesses[0][1] >= LIKELY_PROBABILITY and counts[0]
        if is_sure and not self._is_doubted(firsts[0], place):
            firsts[0] = replace(firsts[0], is_likely=True)
        kept = len(counts[0]) - 1 if is_sure else 0
        return [*firsts[:1], *others[:kept], *firsts[1:], *others[kept:]]

    def _narrowed(self, links: list[Link], place: ValueSpan) -> Iterator[Link]:
        """A session's paper also tells of the year's work, so it falls back on the town's count."""
        if owner := self.owner_at(place):
            for link in links:
                codes = [code_for(owner, one.key) for one in link.operands]
                if all(codes):
                    yield replace(link, operands=tuple(map(Operand, codes)))
            return
        scope, figure = self.scope_at(place), self._reader.figure_at(place)
        is_chosen = place.sentence.paragraph in self._scopes
        is_of_session = scope.subject is not None and scope.subject.kind is SubjectKind.SESSION
        for link in links:
            is_stock = all(is_of_stocks(one.key) for one in link.operands)
            is_of_sessions = figure.is_doubted and all(
                _IN_SESSION in one.key for one in link.operands
            )
            is_in_scope = is_chosen or is_stock or is_of_sessions or not figure.is_out_of_scope
            own = scope.narrow_link(link, self._scope.period)
            if own and (is_in_scope or is_of_session):
                yield own
            if is_of_session and is_in_scope and own != link:
                yield link

    def _is_doubted(self, count: RankedCount, place: ValueSpan) -> bool:
        """Whether the words may be of a plan, of some rows only, or of persons and not visits."""
        figure, amount = figure_of(count.link.operands[0].key), place.mention.amount
        is_of_visits = figure and amount and figure.unit == "人次" and amount.unit in {"名", "位"}
        if is_of_visits or self._reader.layout.is_plan(place.sentence):
            return True
        is_chosen = place.sentence.paragraph in self._scopes
        has_its_rows = count.is_narrowed or is_chosen or self.owner_at(place)
        return not has_its_rows and self._reader.figure_at(place).is_partial


def _headings_of(cell: FormCell, *, has_owner: bool) -> list[str]:
    """Return the headings that say what a cell counts; 数量 and a row's name do not."""
    above = [*filter(is_informative, cell.above)]
    return above if above and has_owner else [*cell.beside, *above]
