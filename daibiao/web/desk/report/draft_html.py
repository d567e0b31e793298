"""Render a report draft as HTML, with each live value linked to the page of its evidence.

The words are those of the exported paper, and all are escaped here.
"""

from bisect import bisect_left
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from html import escape
from itertools import groupby
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.safestring import SafeString, mark_safe

from daibiao.figures.codes import figure_of
from daibiao.papers.reports.drafts.draft import (
    BODY,
    NOTE,
    ROWS,
    Draft,
    DraftInset,
    Paragraph,
    PlacedChip,
    piece_text,
)
from daibiao.papers.reports.drafts.list_rows import (
    CellPieces,
    is_of_table,
    split_cells,
    table_chip_name,
)
from daibiao.papers.reports.export.insets import may_be_caption
from daibiao.papers.reports.export.typeset import heading_length
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.store import valid_citation
from daibiao.papers.reports.models import Report
from daibiao.text.documents.paper import Join, Line, Run
from daibiao.text.documents.table_grid import Cell, merged_cells
from daibiao.web.readers import current_reader

_TAGS = {"title": "h1", "heading1": "h2", "heading2": "h3", "heading3": "h4", "heading4": "h5"}
_CLASSES = {
    "subtitle": "by",
    "addressee": "flush",
    "attachment": "attached",
    "issuer": "sign",
    "issued_on": "sign",
    NOTE: "footnote",
}

_DOTS_PER_MILLIMETRE = 3.3  # as the sheet stands on the screen

Address = Callable[[PlacedChip], str]


class _Writer:
    """Renders one report's paragraphs as HTML, strictly in text order."""

    def __init__(
        self, report: Report, draft: Draft, address: Address, now: Mapping[str, str], prefix: str
    ) -> None:
        self.report, self.draft, self.address = report, draft, address
        self.now, self.prefix = now, prefix
        self.insets = deque(draft.insets)
        self.starts = [placed.start for placed in draft.chips]
        # Before chips can split a name.
        self.shown = current_reader().star(draft.text)

    def html(self) -> str:
        numbered = list(enumerate(self.draft.paragraphs))
        parts = []
        for kind, group in groupby(numbered, key=lambda pair: _rows_of(pair[1])):
            if kind:
                numbers = [number for number, _ in group]
                spans = _spans_of([self.draft.paragraphs[number] for number in numbers])
                rows = "".join(map(self._row, numbers, spans, strict=True))
                css = ' class="bars"' if kind == "bar" else ""
                parts.append(f"<table{css}><tbody>{rows}</tbody></table>")
            else:
                parts += [self._paragraph(number, paragraph) for number, paragraph in group]
        return "\n".join(parts)

    def _paragraph(self, number: int, paragraph: Paragraph) -> str:
        at, length = self.draft.starts[number], len(paragraph.text)
        attributes = f'id="{self.prefix}{number}" data-kind="{paragraph.kind}"'
        if paragraph.level and (cut := heading_length(paragraph)) < length:
            head, tail = (
                self._render_chips(at, at + cut),
                self._render_chips(at + cut, at + length),
            )
            role = f'role="heading" aria-level="{paragraph.level + 1}"'
            return (
                f"<p {attributes}>"
                f'<span class="lead lead-{paragraph.level}" {role}>{head}</span>{tail}</p>'
            )
        tag, css = _TAGS.get(paragraph.kind, "p"), _CLASSES.get(paragraph.kind)
        above = self.draft.paragraphs[number - 1] if number else paragraph
        is_caption = above.is_pictured and paragraph.kind == BODY and may_be_caption(paragraph.text)
        if paragraph.is_pictured or is_caption:
            css = "pictured"
        css = f' class="{css}"' if css else ""
        return f"<{tag} {attributes}{css}>{self._render_chips(at, at + length)}</{tag}>"

    def _row(self, number: int, spans: Mapping[int, Cell]) -> str:
        """Render a table row; `spans` has its cells by column, except those merged into another."""
        at, cells = self.draft.starts[number], []
        kind, parts = self.draft.paragraphs[number].kind, self.draft.paragraphs[number].text
        for column, words in enumerate(parts.split("\t")):
            html = self._render_chips(at, at + len(words))
            if cell := spans.get(column):
                columns = 2 if kind == "bar" and "\t" not in parts else cell.columns
                sizes = (("colspan", columns), ("rowspan", cell.rows))
                attributes = "".join(f' {name}="{size}"' for name, size in sizes if size > 1)
                cells.append(f"<td{attributes}>{html}</td>")
            at += len(words) + 1
        return f'<tr id="{self.prefix}{number}" data-kind="{kind}">{"".join(cells)}</tr>'

    def _render_chips(self, start: int, end: int) -> str:
        parts, at = [], start
        first, last = bisect_left(self.starts, start), bisect_left(self.starts, end)
        for placed in self.draft.chips[first:last]:
            if placed.end <= end:
                parts += [self._text(at, placed.start), self._chip(placed)]
                at = placed.end
        return "".join([*parts, self._text(at, end)])

    def _text(self, start: int, end: int) -> str:
        parts = []
        while self.insets and self.insets[0][0] <= end:
            at, inset = self.insets.popleft()
            parts += [self._words(start, at), self._inset(inset)]
            start = max(start, at)
        return "".join([*parts, self._words(start, end)])

    def _words(self, start: int, end: int) -> str:
        return escape(self.shown[start:end])

    def _inset(self, inset: DraftInset) -> str:
        if inset.joins:
            return ""
        if not inset.key:
            return '<sup title="脚注"></sup>'
        source = reverse("report-picture", args=[self.report.pk, inset.key])
        width = round(inset.width * _DOTS_PER_MILLIMETRE)
        return f'<img src="{source}" width="{width}" alt="图片">'

    def _chip(self, placed: PlacedChip) -> str:
        chip, name = placed.chip, chip_label(placed.chip.code)
        now = self.now.get(chip.code, chip.text)
        changed = f"，台账已变，现在是 {now or '没有记录'}" if now != chip.text else ""
        attributes = {
            "class": "fig is-changed" if changed else "fig",
            "href": self.address(placed),
            "data-code": chip.code,
            "data-per": chip.per,
            "title": f"{name}{changed}",
            "aria-label": f"{chip.text}，{name}{changed}，看依据",
        }
        markup = " ".join(f'{key}="{escape(value)}"' for key, value in attributes.items())
        return f"<a {markup}>{self._words(placed.start, placed.end)}</a>"


def chip_label(code: str) -> str:
    """Return the label of a live value in a draft: its statistic's name, or its record's kind."""
    if citation := valid_citation(code):
        return KINDS[citation.kind].label
    if is_of_table(code):
        return table_chip_name(code)
    figure = figure_of(code)
    return figure.name if figure else code


def _spans_of(rows: Sequence[Paragraph]) -> list[dict[int, Cell]]:
    """Return the cells that begin in each row of a table, by their columns."""
    cells = ([*map(_runs_of, split_cells(row))] for row in rows)
    spans: list[dict[int, Cell]] = [{} for _ in rows]
    for cell in merged_cells([*cells]):
        spans[cell.row][cell.column] = cell
    return spans


def _runs_of(cell: CellPieces) -> Line:
    joins = (Join(one.joins) for one in cell if isinstance(one, DraftInset) and one.joins)
    return (Run("".join(map(piece_text, cell)), joins=next(joins, None)),)


def _rows_of(paragraph: Paragraph) -> str:
    return paragraph.kind if paragraph.kind in ROWS else ""


def evidence_url_builder(report: Report) -> Address:
    """Return a function that gives the evidence page's URL for a live value in the report."""

    def address(placed: PlacedChip) -> str:
        query = urlencode({"report": report.pk, "start": placed.start})
        return f"{reverse('evidence', args=[placed.chip.code])}?{query}"

    return address


def render_draft(report: Report, draft: Draft, address: Address) -> SafeString:
    """Render a report's draft as HTML; `address` gives the URL for each live value."""
    return mark_safe(_Writer(report, draft, address, {}, "p").html())  # noqa: S308 - escaped above


def render_copy(
    report: Report, draft: Draft, address: Address, now: Mapping[str, str]
) -> SafeString:
    """Render a signed edition or a copy as HTML for a dialog.

    `now` has, by code, the current text of each live value that the records have changed.
    """
    return mark_safe(_Writer(report, draft, address, now, "copy").html())  # noqa: S308 - as above
