"""Parse a reshaped table into one register's records, by the columns in its reading plan."""

from functools import partial
from typing import Any

from daibiao.office.importing.execute.choices import PlanChoices
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import ShapedTable
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.columns.period_columns import parse_block_time
from daibiao.office.importing.layouts.columns.rules import ColumnRuleSet
from daibiao.office.importing.layouts.columns.surroundings import parse_surroundings
from daibiao.office.importing.layouts.parsers.matrix import MatrixParser
from daibiao.office.importing.layouts.parsers.side_by_side import SideBySideTables, unread_in
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.presets.dates import use_displayed_dates
from daibiao.office.importing.layouts.tables.first_rows import top_of
from daibiao.office.importing.layouts.tables.titles import parse_title, title_kinds
from daibiao.office.importing.plan.model import CROSS, EXTRA, PlanError, RelatedPlan, TablePlan
from daibiao.office.importing.plan.weighty_fields import takes_several_columns
from daibiao.office.parsing.lines import ImportPage, RowKind
from daibiao.office.parsing.schemas import schemas_by_code


class PageBuilder:
    """Parses a reshaped table into records by its plan, one ImportPage for each register.

    Only the plan's row rules run, unless detection passes other `rules` to try. Raises PlanError.
    """

    def __init__(
        self,
        source: PreparedSheet,
        plan: TablePlan,
        table: ShapedTable,
        rules: ColumnRuleSet | None = None,
    ) -> None:
        self.source, self.workbook, self.plan, self.table = source, source.workbook, plan, table
        self.rules = rules or ColumnRuleSet(plan.rules or (), plan.disabled)
        self.parts, self.columns = table.parts(plan.blocks), table.columns(plan.blocks)
        self.choices = PlanChoices(plan, table, source.workbook.year)
        self.place = self.choices.rewrite_cells()

    def match(self, feed: RelatedPlan | None = None, block: int = 0) -> RegisterMatch:
        """Return the plan's column mapping for one block of repeated columns.

        It is for the table's main register, or for the second register of `feed`.
        """
        plan = feed or self.plan
        match, crossed = RegisterMatch(schemas_by_code()[plan.register or ""], rules=self.rules), []
        planned = {column.name: column for column in plan.columns}
        headed = {heading.column for heading in self.parts[block].headings}
        for name, heading in self.columns.items():
            if (column := planned.get(name)) is None:
                raise PlanError(f"读法没有说明“{name}”一列怎么读。")
            if heading.column in self._other_blocks(block):
                continue
            if column.use in match.columns and takes_several_columns(match.kind.code, column.use):
                continue  # its amounts were added to the first such column
            if field := match.kind.field(column.use):
                match.assign(field, heading, 0.0)
                if column.origin == "content":
                    match.guessed.append(field.name)
                if column.origin == "user":
                    match.user_columns |= {field.name: heading}
            elif column.use == CROSS:
                crossed.append(heading)
            elif column.use == EXTRA and heading.column in headed:
                match.rest.append(heading)
        if crossed:
            match.matrix, match.row_headings, match.rest = "matrix", match.rest, crossed
        return match if feed else self._with_choices(match, block)

    def _other_blocks(self, block: int) -> set[int]:
        every = {heading.column for part in self.parts for heading in part.headings}
        return every - {heading.column for heading in self.parts[block].headings}

    def _with_choices(self, match: RegisterMatch, block: int) -> RegisterMatch:
        match.event_kinds = self.plan.event_kinds
        if self.choices:
            match.constants = self.choices.constants
            match.enforce = partial(self.choices.enforce, self._other_blocks(block))
        if (records := self.source.records) and self.plan.layout == "table":
            rows = range(self.place.end)
            match.records = {at for at in rows if self.table.origin(at + 1) in records}
        return match

    def page(self, first: RegisterMatch, feed: RelatedPlan | None = None) -> ImportPage:
        """Return the records parsed from all blocks of repeated columns; `first` maps the first."""
        place, header = self.place, self.place.header
        common, sheet = (
            self._title_values(first),
            use_displayed_dates(place.sheet, first, self.workbook.year),
        )
        parser, tables = MatrixParser if first.matrix else TableParser, []
        for block, part in enumerate(self.parts):
            match = self.match(feed, block) if block else first
            values = common | parse_block_time(part, match, self.workbook.year) | match.constants
            tables.append(parser(sheet, part, match, self.workbook, place.end, values))
        kinds = title_kinds(place.sheet.rows, place.above, header.row)
        kinds.update(dict.fromkeys(range(header.row, header.row + header.height), RowKind.HEADER))
        kinds.update(tables[0].body.kinds)
        return ImportPage(
            sheet.name,
            first.kind.code,
            _reason(first),
            layout="matrix" if first.matrix else "table",
            headings={name: heading.text for name, heading in first.headings.items()},
            kinds={at + 1: kind for at, kind in sorted(kinds.items())},
            source=tables[0] if len(tables) == 1 else SideBySideTables(tables),
            unread=unread_in(tables),
            places={} if first.matrix else tables[0].places,
            header=header.row,
            top=top_of(sheet),
            passed_over=tables[0].unmapped.passed_over,
            totals={
                n: v for t in tables if len(tables) == 1 for n, (_, v) in t.total.totals.items()
            },
            added_columns=tables[0].extras.added_columns,
            needs_check=any(table.needs_check for table in tables),
        )

    def _title_values(self, match: RegisterMatch) -> dict[str, Any]:
        """Return the values that the plan takes from the text around the table."""
        if self.table.forms:
            values = parse_title(match.kind, "", self.source.tab, self.workbook)
        else:
            values = parse_surroundings(self.place, match, self.workbook)
        return {n: v for n, v in values.items() if self.rules.use(f"title:{n}", v)}


def _reason(found: RegisterMatch) -> str:
    """Return a sentence that names the detected register and the columns that were guessed."""
    guessed = [
        f"“{found.headings[name].text.strip()}”读作“{field.heading}”"
        for name in found.guessed
        if (field := found.kind.field(name))
    ]
    return "；".join([f"按表头认定为“{found.kind.name}”", *guessed])
