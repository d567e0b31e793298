"""Link a blank, or a whole column or row of a table, to a figure or to a column of a record."""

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
        """Return whom a blank is about: whom its row or column names, else the paper's subject."""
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
        """Return the figures that can be counted for these cells, the `offered` codes first."""
        owner, cells = self.owner_of(blanks[0]), self.template.cells
        if owner is None or any(cells[one].kind is not CellKind.NUMBER for one in blanks):
            return []
        figures = figures_countable_for(owner, offered)
        return [(FIGURE + one.code, f"{one.name}（{one.unit}）") for one in figures]

    def offered_columns(self, blank: TemplateBlank) -> Iterator[tuple[str, str, str]]:
        """Yield (link, label, value) for each record column named right after the blank: XXX村."""
        owner = self.owner_of(blank)
        for link, label in self.column_choices(owner):
            if isinstance(owner, Subject) and self._widened(blank, link) != blank:
                value = self.columns.chip(owner, link.removeprefix(COLUMN))
                yield from [(link, label, value.text)] if value else ()

    def fillings(self, links: Mapping[str, str]) -> list[BlankFilling]:
        """Return the edits that fill blanks from `links`, keyed by blank span. Raises LinkGone."""
        blanks = {blank.span: blank for blank in self.template.blanks}
        if not blanks.keys() >= links.keys():
            raise LinkGone
        linked = {self._widened(blanks[span], link): link for span, link in links.items()}
        return [
            BlankFilling(one.start, one.end, tuple(pieces)) for one, pieces in self._linked(linked)
        ]

    def _widened(self, blank: TemplateBlank, link: str) -> TemplateBlank:
        """Return the blank extended over a noun that its value includes: 河湾村 fills XXX村."""
        noun = _NOUNS.get(link)
        match = noun.match(self.template.paper.text, blank.end) if noun and not blank.chip else None
        if match is None:
            return blank
        lead = "第" * self.template.paper.text.endswith("第", 0, blank.start)  # 第X代表小组
        words, mark = (lead + one + match[0] for one in (blank.words, blank.mark))
        return replace(
            blank, start=blank.start - len(lead), end=match.end(), words=words, mark=mark
        )

    def _linked(
        self, linked: Mapping[TemplateBlank, str]
    ) -> Iterator[tuple[TemplateBlank, Sequence[Piece]]]:
        """Yield each linked blank with its new pieces; without a value, its original blank mark."""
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
        """Return the template spans updated with `links`; a figure's link is left to its chip."""
        kept = set(places)
        for given in (one for one in self.template.blanks if one.span in links):
            link = links[given.span]
            blank = self._widened(given, link)
            own = {one for one in kept if one.start < blank.end and blank.start < one.end}
            kept -= {one for one in own if one.link or one.is_left or blank != given}
            said = "" if link.startswith(FIGURE) else link
            kept.add(TemplatePlace(blank.start, blank.end, blank=blank.mark, link=said))
        return kept


def counted_chip(code: str, per: str, context: ReportContext) -> Chip | None:
    """Return a figure's value; None where it is unknown, or known only as a lower bound."""
    counted = context.values.get(code)
    if counted is None or counted.unfilled or is_doubtful_zero(counted, context.values):
        return None
    words = number_of(code, per, context)
    return chip(code, words, per) if words else None
