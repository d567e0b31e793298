"""Rank the statistics that each number of a paper may mean, filtered for its paragraph or row."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cached_property

from daibiao.figures.codes import figure_of, without_subject
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.reading import PaperReader, ValueSpan
from daibiao.papers.reports.facts.owner_codes import Owner, code_for
from daibiao.papers.reports.links import Link, LinkAuthor, Links, Operand
from daibiao.papers.reports.reader.selection import RowSelection
from daibiao.papers.reports.reader.tables.form_cells import FormSlot, form_cells
from daibiao.papers.reports.scopes.paragraph_scope import ParagraphScope, whole_period_code
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns


class CountRanker:
    def __init__(
        self, reader: PaperReader, links: Links, scopes: Mapping[int, ParagraphScope]
    ) -> None:
        self._reader, self._links, self._scopes = reader, links, scopes
        self._scope = reader.period.book.facts.scope

    def offers_at(self, place: ValueSpan) -> list[Link]:
        """Return a value's candidate statistics, best first, filtered for its row or paragraph."""
        offers, period = self._reader.figure_at(place).offers, self._scope.period
        if owner := self.owner_at(place):
            own = (
                [code_for(owner, without_subject(key)) for key, _ in offer.operands]
                for offer in offers
            )
            pairs = zip(offers, own, strict=True)
            return [
                replace(offer, operands=(*map(Operand, codes),))
                for offer, codes in pairs
                if all(codes)
            ]
        if scope := self._scopes.get(place.sentence.paragraph):
            whole = (_for_whole_period(link, period) for link in offers)
            return [
                *dict.fromkeys(filter(None, (scope.narrow_link(link, period) for link in whole)))
            ]
        return [*offers]

    def is_likely(self, place: ValueSpan, link: Link) -> bool:
        """Whether the value's best candidate statistic is likely and, filters aside, is `link`."""
        figure = self._reader.figure_at(place)
        first = figure.offers[0].operands[0].key if figure.offers else ""
        return (
            figure.is_likely and first.partition("@")[0] == link.operands[0].key.partition("@")[0]
        )

    def codes_at(self, place: ValueSpan) -> Iterator[str]:
        """Yield the code of the statistic that a value has, then those of its candidates."""
        links = (self.whole_link_at(place), *self.offers_at(place))
        return (link.operands[0].key for link in links if link)

    def scope_at(self, place: ValueSpan) -> ParagraphScope:
        """Return whom and which months a value counts: the clerk's choice, or as its text says."""
        if chosen := self._scopes.get(place.sentence.paragraph):
            return chosen
        figure = self._reader.figure_at(place)
        selection = figure.selection if figure.offers else RowSelection(subject=self._scope.subject)
        return ParagraphScope(selection.session or selection.subject, selection.days)

    @cached_property
    def _cells(self) -> dict[int, FormSlot]:
        return {cell.start: cell for cells in form_cells(self._reader.draft.text) for cell in cells}

    @cached_property
    def _columns(self) -> SubjectColumns:
        return SubjectColumns(self._reader.period.book.facts)

    def owner_at(self, place: ValueSpan) -> Owner | None:
        """Return the deputy, group, home or village that a cell's row, column or card names."""
        cell = self._cells.get(place.span_in(self._reader.draft)[0])
        return self._columns.named_at(cell) if cell else None

    def whole_link_at(self, place: ValueSpan) -> Link | None:
        """Return a link to a value's statistics for the whole town and period; None if it has none.

        They come from its stored link, its live number (chip), or what its words certainly name.
        """
        draft, figure = self._reader.draft, self._reader.figure_at(place)
        named = (
            *(chip.code for chip in draft.chips_in(*place.span_in(draft))),
            *(fact.key for fact in figure.names[: figure.is_certain]),
        )
        link = self._links.get(place.key)
        if link is None or (link.is_in_bulk and not link.operands):
            link = Link(LinkAuthor.PROGRAM, tuple(map(Operand, named[:1])))
        if not link.operands or not all(figure_of(operand.key) for operand in link.operands):
            return None
        return _for_whole_period(link, self._scope.period)


def _for_whole_period(link: Link, period: Period) -> Link:
    codes = (whole_period_code(one.key, period) for one in link.operands)
    return Link(link.linker, tuple(map(Operand, codes)), link.formula)
