"""Detect what a table's reading plan still lacks: reshapings, register, columns and rules."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Literal

from daibiao.core.registers.columns import Kind
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.detect.logs import free_false_counts
from daibiao.office.importing.detect.related import detect_related, words_under
from daibiao.office.importing.detect.schedules import assign_rota
from daibiao.office.importing.detect.scoring.matching import RegisterChoice, choose, match_as
from daibiao.office.importing.detect.scoring.remaining_columns import assign_villages
from daibiao.office.importing.detect.sentences import detect_splits
from daibiao.office.importing.detect.totals import is_event_tally
from daibiao.office.importing.detect.unknown_sheets import unread_page
from daibiao.office.importing.execute.choices import cell_text
from daibiao.office.importing.execute.operators import COUNT_COLUMN, name_columns
from daibiao.office.importing.execute.pages import PageBuilder
from daibiao.office.importing.execute.presets import PRESET_LABELS, SPLIT_CLAUSES
from daibiao.office.importing.execute.related import build_pages
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import (
    ShapedTable,
    cut_table,
    reshape,
    shape,
    split_sentences,
)
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.columns.period_columns import is_dated
from daibiao.office.importing.layouts.columns.rules import ColumnRuleSet
from daibiao.office.importing.layouts.columns.step_columns import find_named_step
from daibiao.office.importing.layouts.parsers.dated_steps import describes_step
from daibiao.office.importing.layouts.tables.same_headings import sibling_rows
from daibiao.office.importing.plan.model import (
    CROSS,
    EXTRA,
    IGNORE,
    USES,
    ColumnPlan,
    PlanError,
    ReshapingStep,
    TablePlan,
)
from daibiao.office.parsing.choice_cells import parse_choice_cell
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import WorkbookContext
from daibiao.office.parsing.qualifiers import contradicts_field
from daibiao.office.parsing.schemas import SEQ, ImportField, RegisterSchema, schemas_by_code
from daibiao.office.parsing.similarity import fields_like
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.yes_or_no import SECRET, speaks_of_secrecy
from daibiao.records.catalogue import BY_CODE

MIN_STATING_LIKENESS = 0.8  # one heading ends with the other; below, they share characters

Blocks = Literal["none", "beside", "timed"]


def identify(source: PreparedSheet, plan: TablePlan) -> TablePlan | None:
    """Detect the register, columns and rules for a plan that only has a cell range.

    Returns a plan of status "unknown" if no register fits, and None if the range holds no table
    worth asking about.
    """
    try:
        plan, table, kind = _detect_presets(source, plan)
    except PlanError:  # the range is no table
        return None
    blocks, choice = _choose_register(table, kind, source.workbook)
    plan = replace(plan, blocks=blocks)
    plan.alternatives = [kind.code for kind in choice.nearest]
    if choice.match is None or is_event_tally(choice.match):
        plan.status, plan.reason = "unknown", unread_page(table.place, choice).why
        return plan if table.place.has_content else None
    plan.register = choice.match.kind.code
    plan.columns = list(_column_plans(table, plan, choice.match, source.workbook))
    if _group_participants(table, plan, choice.match):
        return complete(source, plan)
    return _detect_rules(source, plan, table)


def complete(source: PreparedSheet, plan: TablePlan) -> TablePlan:
    """Return the plan with its missing parts detected and the rest kept. Raises PlanError."""
    if plan.status != "read" or not plan.has_columns or not plan.register:
        return plan
    kind = schemas_by_code()[plan.register]
    if plan.presets is None:
        plan, table, _ = _detect_presets(source, plan)
    else:
        table = shape(source, plan)
    match = match_as(kind, table.parts(plan.blocks)[0].headings, table.place.body)
    columns = list(_merge_columns(plan, list(_column_plans(table, plan, match, source.workbook))))
    is_whole = plan.rules is not None and columns == plan.columns
    return plan if is_whole else _detect_rules(source, replace(plan, columns=columns), table)


def _merge_columns(plan: TablePlan, guesses: list[ColumnPlan]) -> Iterator[ColumnPlan]:
    """Yield each column as the plan maps it, or else as detected if that field is unused."""
    taken = {(c.use, g.block) for g in guesses if (c := plan.column(g.name)) and c.use not in USES}
    given = set[tuple[str, int]]()
    for guess in guesses:
        column = plan.column(guess.name) or next(filter(guess.repeats, plan.columns), None)
        # An answer about a column that was left open counts, also if it came after the plan.
        is_open = column is not None and column.use == EXTRA and column.origin != "user"
        is_freed = column is not None and column.use in (EXTRA, IGNORE) and column.is_guessed
        if column is None or is_freed or (is_open and guess.origin == "user"):
            is_taken = (guess.use, guess.block) in taken
            column = ColumnPlan(guess.name, EXTRA, "heading") if is_taken else guess
        elif column.block > guess.block and (column.use, guess.block) in given & taken:
            column = ColumnPlan(guess.name, EXTRA, "heading")  # a step has joined the blocks
        given.add((column.use, guess.block))
        yield replace(column, name=guess.name, block=guess.block)


def _detect_rules(source: PreparedSheet, plan: TablePlan, table: ShapedTable) -> TablePlan:
    """Try every row rule and related register; return the plan with those that apply."""
    plan, rules = replace(plan, feeds=[]), ColumnRuleSet(disabled=plan.disabled)
    builder = PageBuilder(source, plan, table, rules)
    if plan.related and not table.forms:
        for feed, match in detect_related(builder):
            feed.columns = list(_column_plans(table, plan, match, source.workbook))
            plan.feeds.append(feed)
    plan = builder.plan = free_false_counts(plan)
    build_pages(builder)
    feeds = [feed for feed in plan.feeds if f"related:{feed.register}" in rules.applied]
    return replace(plan, rules=list(rules.applied), feeds=feeds)


def _detect_presets(
    source: PreparedSheet, plan: TablePlan
) -> tuple[TablePlan, ShapedTable, RegisterSchema | None]:
    """Return the plan with the built-in reshapings that apply, and the reshaped table.

    The third value is the register for which sentences were split into columns, or None.
    """
    table = cut_table(source, plan)
    headings = table.place.header.headings
    chosen = {column.name for column in plan.columns if column.origin == "user"}
    chosen |= {name for step in plan.steps for name in step.columns}
    protected = [h for n, h in name_columns(headings).items() if n in chosen]
    presets = PRESET_LABELS.keys() - {*plan.disabled}
    if plan.steps:
        made_by_steps = dict(table.place.header.moved)
        protected += [heading for heading in headings if heading.column in made_by_steps]
    table = reshape(table, source.workbook, presets, protected)
    splits, kind = detect_splits(table, schemas_by_code().get(plan.register or ""))
    split = split_sentences(table, splits)
    allowed = SPLIT_CLAUSES in presets and plan.header_size
    if allowed and all(heading in split.place.header.headings for heading in protected):
        return replace(plan, presets=split.presets, splits=splits), split, kind
    return replace(plan, presets=table.presets, splits=splits), table, None


def _choose_register(
    table: ShapedTable, kind: RegisterSchema | None, workbook: WorkbookContext
) -> tuple[Blocks, RegisterChoice]:
    written = table.before_presets
    unchanged = written.headings == table.place.header.headings
    rows = table.place.body + (sibling_rows(written, workbook) if unchanged else [])

    def choose_for(how: Blocks) -> RegisterChoice:
        headings = table.parts(how)[0].headings
        if kind is None:
            return choose(headings, rows, table.name)
        return RegisterChoice(match_as(kind, headings, rows))

    if len(table.parts("beside")) > 1:
        return "beside", choose_for("beside")
    # Only what has a date of its own can happen again.
    if len(table.parts("timed")) > 1 and is_dated((timed := choose_for("timed")).match):
        return "timed", timed
    return "none", choose_for("none")


def _column_plans(
    table: ShapedTable, plan: TablePlan, first: RegisterMatch, workbook: WorkbookContext
) -> Iterator[ColumnPlan]:
    """Yield a ColumnPlan for every column; `first` maps the first of any repeated blocks."""
    parts, rows = table.parts(plan.blocks), table.place.body
    matches = [first, *(match_as(first.kind, p.headings, rows) for p in parts[1:])]
    for match in matches:
        assign_villages(match, rows, workbook.villages)
        find_full_text(match)
        _free_misread_choices(match, rows)
        _find_secrecy(match, rows)
        assign_rota(match, table.name, rows)
    for name, heading in table.columns(plan.blocks).items():
        block = next((at for at, part in enumerate(parts) if heading in part.headings), None)
        match = matches[block or 0]
        fields = {column: field for field, column in match.columns.items()}
        use = fields.get(heading.column) or (EXTRA if block is None else _other_use(match, heading))
        yield ColumnPlan(name, use, _origin(match, use, heading), block=block or 0)


def _origin(
    match: RegisterMatch, use: str, heading: ColumnHeading
) -> Literal["heading", "content", "similar"]:
    field = match.kind.field(use)
    if use in match.guessed:
        return "content"
    if field is None or not field.words.isdisjoint(heading.spellings):
        return "heading"
    if contradicts_field(heading, field):
        return "similar"
    # 走访的日子 and 入户走访日期 only put 走访日期 in other words.
    alike = (fields_like(word, match.kind.code).get(use, 0.0) for word in heading.spellings)
    return "heading" if max(alike) > MIN_STATING_LIKENESS else "similar"


def _other_use(match: RegisterMatch, heading: ColumnHeading) -> str:
    if heading in match.rest:
        return CROSS if match.matrix else EXTRA
    return IGNORE if plain(heading.text) in SEQ else EXTRA


def find_full_text(match: RegisterMatch) -> None:
    """Map a second title-like column (建议内容 beside 建议标题) to the full-text field."""
    title, content = match.kind.field("title"), match.kind.field("content")
    if title is not None and content is not None and content in match.open:
        for heading in match.rest:
            if heading.spellings[-1] in title.words and heading.spellings[-1].endswith("内容"):
                match.find(content, heading)
                return


def _free_misread_choices(match: RegisterMatch, rows: Sequence[Sequence[Any]]) -> None:
    """Unassign columns wrongly mapped to a choice field.

    Their heading asks about a handling step (是否答复), or has a second meaning and no cell names
    an option.
    """
    for name, heading in [*match.headings.items()]:
        field = match.kind.field(name)
        if field is None or field.kind is not Kind.CHOICE:
            continue
        is_stated = not field.words.isdisjoint(heading.spellings)
        if not is_stated and name != BY_CODE[match.kind.code].state:
            is_misread = find_named_step(match.kind, heading) is not None
        else:
            is_misread = _tells_of_a_step(match, field, heading, rows) or (
                heading.spellings[-1] in match.kind.noted
                and not any(
                    match_choice_codes(field.choices, word)
                    for word in words_under(rows, heading.column)
                )
            )
        if is_misread:
            match.free(name)


def _tells_of_a_step(
    match: RegisterMatch, field: ImportField, heading: ColumnHeading, rows: Sequence[Sequence[Any]]
) -> bool:
    """Whether the heading describes an unmapped step and no cell states an option of `field`."""
    if not any(describes_step(heading, step) for step in match.open):
        return False
    cells = (
        parse_choice_cell(field.choices, word) for word in {*words_under(rows, heading.column)}
    )
    return {cell.flaw for cell in cells} == {"says_nothing"}


def _find_secrecy(match: RegisterMatch, rows: Sequence[Sequence[Any]]) -> None:
    """Map a column to the confidentiality field only if its heading or cells mention secrecy.

    A column that was mapped to it without such words is unassigned.
    """
    field = match.kind.field(SECRET)
    if field is None:
        return

    def is_about_secrecy(heading: ColumnHeading) -> bool:
        words = {*words_under(rows, heading.column)}
        spoken = sum(map(speaks_of_secrecy, words))
        return speaks_of_secrecy(heading.text) or spoken * 2 >= len(words) > 0

    if SECRET in match.headings and not is_about_secrecy(match.headings[SECRET]):
        match.free(SECRET)
    if SECRET not in match.headings and (found := [*filter(is_about_secrecy, match.rest)]):
        match.find(field, found[0])


def _group_participants(table: ShapedTable, plan: TablePlan, match: RegisterMatch) -> bool:
    """Add a row-grouping step to the plan if events have a row per deputy and no headcount.

    Returns whether the step was added.
    """
    register, names = BY_CODE[match.kind.code], table.columns(plan.blocks)
    keys = [c.name for c in plan.columns if c.use in (register.day, register.title)]
    people = [c for c in plan.columns if c.name.endswith(("代表", "姓名", "参加人员"))]
    countable = register.event_kind and match.kind.field("present") in match.open
    if not countable or plan.presets or len(keys) != 2 or len(people) != 1:
        return False
    groups = defaultdict[tuple[str, ...], list[str]](list)
    for row in table.place.body:
        if person := cell_text(row, names[people[0].name].column):
            groups[tuple(cell_text(row, names[key].column) for key in keys)].append(person)
    single_names = all(may_be_a_name(name) for group in groups.values() for name in group)
    if not single_names or all(len({*group}) == 1 for group in groups.values()):
        return False
    keys += [c.name for c in plan.columns if c.use in ("event__place", "kind")]
    plan.steps = [ReshapingStep("group_rows", keys)]
    people[0].use, people[0].origin = "present", "heading"
    plan.columns.append(ColumnPlan(COUNT_COLUMN, IGNORE, "heading"))
    return True
