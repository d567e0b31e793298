"""Fill a blank, or a table's column or row, from a chosen statistic or a record's column."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from daibiao.figures.subjects import Subject
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.blanks import (
    COLUMN,
    FIGURE,
    FOR_ALL,
    FOR_ONE,
    TemplateBlank,
    TemplateBlanks,
)
from daibiao.papers.reports.drafts.chip_values import number_of
from daibiao.papers.reports.drafts.draft import Chip, Piece, chip, merge_text
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.papers.reports.editing.fillings import BlankFilling
from daibiao.papers.reports.facts.owner_codes import Owner, code_for, figures_countable_for
from daibiao.papers.reports.facts.scope import SUBJECT_MODELS
from daibiao.papers.reports.reader.tables.form_cells import CellKind, missing_percent_sign
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns
from daibiao.papers.reports.uploads.renewing.numbers import is_doubtful_zero
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext

Choices = list[tuple[str, str]]  # links with their labels
_NOUNS = {
    f"{COLUMN}village": lazy_re("村(?![民干委两组])|社区"),
    f"{COLUMN}group": lazy_re("(?:代表)?小组"),
    f"{COLUMN}district": lazy_re("选区"),
}


class LinkGone(Refused):
    def __init__(self) -> None:
        super().__init__("所选的内容不能填在这里，没有改动。请看过现在的表再选一次。")


class BlankLinker:
    def __init__(self, template: TemplateBlanks, columns: SubjectColumns) -> None:
        self.template, self.columns, self.scope = template, columns, columns.scope

    def owner_of(self, blank: TemplateBlank) -> Owner | None:
        """Return the deputy, group, home or village that a blank is about; None if there is none.

        That is the one that its row or column names, or else the one that the paper is about.
        """
        cell = self.template.cells.get(blank)
        if cell is None:
            return self.scope.subject
        return self.columns.named_at(cell) or self.columns.owner_of(cell)

    def column_choices(self, owner: Owner | None) -> Choices:
        has_record = isinstance(owner, Subject) and owner.kind in SUBJECT_MODELS
        columns = (
            self.columns.columns(owner.kind) if isinstance(owner, Subject) and has_record else {}
        )
        return [(COLUMN + name, column.labels[0]) for name, column in columns.items()]

    def figure_choices(self, blanks: Sequence[TemplateBlank], offered: Iterable[str]) -> Choices:
        """Return (source, label) for each statistic that can fill these cells, `offered` first."""
        owner, cells = self.owner_of(blanks[0]), self.template.cells
        if owner is None or any(cells[blank].kind is not CellKind.NUMBER for blank in blanks):
            return []
        figures = figures_countable_for(owner, offered)
        return [(FIGURE + figure.code, f"{figure.name}（{figure.unit}）") for figure in figures]

    def offered_columns(self, blank: TemplateBlank) -> Iterator[tuple[str, str, str]]:
        """Yield (source, label, value) for each record column named just after a blank: XXX村."""
        owner = self.owner_of(blank)
        for link, label in self.column_choices(owner):
            if isinstance(owner, Subject) and self._widened(blank, link) != blank:
                value = self.columns.chip(owner, link.removeprefix(COLUMN))
                yield from [(link, label, value.text)] if value else ()

    def fillings(self, links: Mapping[str, str]) -> list[BlankFilling]:
        """Return the edits that fill blanks from their chosen sources. Raises LinkGone.

        `links` maps a blank's span to a statistic or a record's column.
        """
        blanks = {blank.span: blank for blank in self.template.blanks}
        if not blanks.keys() >= links.keys():
            raise LinkGone
        linked = {self._widened(blanks[span], link): link for span, link in links.items()}
        return [
            BlankFilling(blank.start, blank.end, tuple(pieces))
            for blank, pieces in self._linked(linked)
        ]

    def _widened(self, blank: TemplateBlank, link: str) -> TemplateBlank:
        """Return the blank extended over a noun that its value includes: 河湾村 fills XXX村."""
        noun = _NOUNS.get(link)
        match = noun.match(self.template.paper.text, blank.end) if noun and not blank.chip else None
        if match is None:
            return blank
        lead = "第" * self.template.paper.text.endswith("第", 0, blank.start)  # 第X代表小组
        words, mark = (lead + text + match[0] for text in (blank.words, blank.mark))
        return replace(
            blank, start=blank.start - len(lead), end=match.end(), words=words, mark=mark
        )

    def _linked(
        self, linked: Mapping[TemplateBlank, str]
    ) -> Iterator[tuple[TemplateBlank, Sequence[Piece]]]:
        """Yield each blank with the content from its source, or else its placeholder."""
        codes = {
            blank: code_for(self.owner_of(blank), link.removeprefix(FIGURE))
            for blank, link in linked.items()
            if link.startswith(FIGURE)
        }
        if not all(codes.values()):
            raise LinkGone
        context = (
            load_context(self.columns.facts, self.scope.year, codes.values()) if codes else None
        )
        for blank, link in linked.items():
            owner, cell = self.owner_of(blank), self.template.cells.get(blank)
            value: Chip | None = None
            if context and blank in codes:
                per = "万" if cell and "万元" in cell.name else ""
                value = counted_chip(codes[blank], per, context)
                if cell and value:
                    unit = context.values[value.code].unit
                    sign = missing_percent_sign(self.template.draft.text, cell.start, unit)
                    yield blank, merge_text([value, sign])
                    continue
            elif isinstance(owner, Subject) and link in dict(self.column_choices(owner)):
                value = self.columns.chip(owner, link.removeprefix(COLUMN))
            elif link not in {FOR_ONE, FOR_ALL}:
                raise LinkGone
            elif blank.chip is None:
                continue
            yield blank, blank.filled_with(value) or (blank.mark,)

    def places(
        self, places: Iterable[TemplatePlace], links: Mapping[str, str]
    ) -> set[TemplatePlace]:
        """Return the template's blank spans updated with the sources chosen in `links`.

        A statistic is not noted there, since the live number (chip) in the text names it.
        """
        kept = set(places)
        for given in (candidate for candidate in self.template.blanks if candidate.span in links):
            link = links[given.span]
            blank = self._widened(given, link)
            own = {place for place in kept if place.start < blank.end and blank.start < place.end}
            kept -= {place for place in own if place.link or place.is_left or blank != given}
            said = "" if link.startswith(FIGURE) else link
            kept.add(TemplatePlace(blank.start, blank.end, blank=blank.mark, link=said))
        return kept


def counted_chip(code: str, per: str, context: ReportContext) -> Chip | None:
    """Return the statistic `code` as a live number (chip); None if unknown or a lower bound."""
    counted = context.values.get(code)
    if counted is None or counted.unfilled or is_doubtful_zero(counted, context.values):
        return None
    words = number_of(code, per, context)
    return chip(code, words, per) if words else None
