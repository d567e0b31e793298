"""Chooses a table's register by headings and cells, and in a close call by its title.

If two registers fit equally well, neither is chosen and the user is asked.
"""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts, dates
from daibiao.lib.date_tokens import ANY_MONTH, DAY_IN_CELL, MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.rows import cell_at, word_at
from daibiao.office.importing.detect.scoring.arithmetic import (
    assign_by_arithmetic,
    fix_rate_and_total,
)
from daibiao.office.importing.detect.scoring.heading_claims import (
    match_headings,
    prefer_filled_date_column,
    unassign_contradicting_columns,
    unassign_tick_columns,
)
from daibiao.office.importing.detect.scoring.matrices import detect_matrix
from daibiao.office.importing.detect.scoring.remaining_columns import assign_remaining
from daibiao.office.importing.detect.scoring.selection import (
    RegisterChoice,
    count_missing_fields,
    has_enough_columns,
    is_guesswork,
    is_signed_roll,
    select_register,
)
from daibiao.office.importing.detect.scoring.unknown_columns import guess_columns
from daibiao.office.importing.layouts.columns.headcounts import adapt_to_group_counts, counts_groups
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample, sample_column
from daibiao.office.parsing.cells import counts_items
from daibiao.office.parsing.headings import ColumnHeading, is_auxiliary_heading
from daibiao.office.parsing.schemas import (
    EQUIPMENT,
    NEEDLESS,
    REMARK,
    SEQ,
    RegisterSchema,
    register_schemas,
    schemas_by_code,
)
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.subjects import count_subjects, registers_named_by
from daibiao.records.activities.event_types import types_of_title
from daibiao.records.catalogue import BY_CODE, BY_SLUG

_NUMBERED_MEETING = re.compile(r"第?([\d一二三四五六七八九十百]{1,4})次(?:会议?|例会)?")
# no township congress meets more often
MAX_SESSIONS_PER_YEAR = 4
MAX_SESSIONS_PER_TERM = 15

MIN_EXACT_COLUMNS = 5  # fewer headings fit many registers
MIN_EXACT_FIT = 0.9

# shares of unknown words in a choice column
FULL_PENALTY_SHARE = 0.8
PARTIAL_PENALTY_SHARE = 0.4
MIN_CONTRADICTION_CELLS = 8

SHORTLIST_SIZE = 5
MAX_TITLES = 200
_AGENDA = re.compile("议[题程定]|(?<![参与])会|计划|打算|时限|拟")
ACTIVITIES_CODE = "G15"
PRESIDIUM = "主席团"
BILL = "议案"
HOMES = "代表之家登记"
_HOME = re.compile("(?:之家|联络[站点室]|工作[站室]|活动室)$")
SUBJECT_BONUS = 0.4
MAX_SUBJECTS = 3
_MONTH_HEADING = lazy_re(f"{ANY_MONTH}份?$")
_DATED_HEADING = lazy_re(
    rf"{DAY_IN_CELL}\s*[一-鿿]{{2,}}|[一-鿿]{{3,}}\s+{DAY_IN_CELL}(?:\s|$)|(?:{MONTH})?[一-鿿]{{2,}}\s*[（(][^）)]*{DAY_IN_CELL}"
)
_TIME_HEADING = re.compile(rf"{_MONTH_HEADING.pattern}|{_DATED_HEADING.pattern}")
MIN_MONTH_COLUMNS = 4
_VISITED = frozenset({"visits", "households"})
SIGNED_ROLL_BONUS = 1.5
CONTRADICTION_PENALTY = 1.5
MAX_PENALIZED_COLUMNS = 6  # other systems export many columns that no register has


def meets_often(cells: Iterable[ColumnSample]) -> bool:
    """Whether meetings are numbered, and there are too many of them for a congress."""
    columns = [[str(cell).strip() for cell in column.cells] for column in cells]
    for column in columns:
        numbers = [
            amounts.read_text(m[1]).value or 0
            for m in map(_NUMBERED_MEETING.fullmatch, column)
            if m
        ]
        if len(numbers) * 2 > len(column):
            return max(numbers) > MAX_SESSIONS_PER_TERM or any(
                _max_dates_per_year(other) > MAX_SESSIONS_PER_YEAR for other in columns
            )
    return False


def _max_dates_per_year(column: Iterable[str]) -> int:
    days = {day for text in column for day in dates.read_text(text).days[:1]}
    return max(Counter(day.year for day in days).values(), default=0)


def find_exact_match(
    headings: Sequence[ColumnHeading], cells: dict[int, ColumnSample], title: str
) -> RegisterMatch | None:
    """Return the match of the only register that knows every heading and fits the cells.

    Return None otherwise. Required fields may be missing if the title names the register.
    """
    kind, named = _sole_register_for(headings), registers_named_by(title)
    if kind is None or named - {kind.slug}:
        return None
    matched = match_headings(kind, headings, cells)
    lacks = not named and any(field.required for field in matched.open)
    assigned = (
        (f, cells[matched.columns[f.name]]) for f in kind.fields if f.name in matched.columns
    )
    has_misfit = any(
        sample.cells and sample.fit(field) < MIN_EXACT_FIT
        for field, sample in assigned
        if not field.name.endswith("remark")
    )
    enough = len(matched.columns) >= MIN_EXACT_COLUMNS and not matched.unknown_headings
    return matched if enough and not lacks and not has_misfit else None


def _sole_register_for(headings: Sequence[ColumnHeading]) -> RegisterSchema | None:
    words = {heading.spellings[-1] for heading in headings}
    words = {word for word in words if not is_auxiliary_heading(word)} - REMARK
    words -= NEEDLESS | SEQ
    knowing = [
        k for k in register_schemas() if all(any(w in f.words for f in k.fields) for w in words)
    ]
    return knowing[0] if len(knowing) == 1 else None


def measure_contradiction(match: RegisterMatch, cells: dict[int, ColumnSample]) -> float:
    """Return a penalty for choice columns whose cells are not options in this register."""
    worst = 0.0
    for field in [field for field in match.kind.fields if field.kind is Kind.CHOICE]:
        sample = cells[match.columns[field.name]].texts if field.name in match.columns else None
        if sample is not None and _has_few_distinct_values(sample):
            share = 1 - sample.fit(field)
            if share > FULL_PENALTY_SHARE:
                worst = max(worst, 1.0)
            elif share > PARTIAL_PENALTY_SHARE:
                worst = max(worst, 2 * share)
    return worst


def _has_few_distinct_values(sample: ColumnSample) -> bool:
    return len(sample.cells) >= MIN_CONTRADICTION_CELLS and len(set(sample.cells)) * 2 <= len(
        sample.cells
    )


def choose(
    headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]], title: str = ""
) -> RegisterChoice:
    """Return the register and column mapping that fit a table best, and the runners-up."""
    if (visited := _match_monthly_visits(headings, rows, title)) is not None:
        return RegisterChoice(visited)
    cells = _samples(headings, rows)
    if (known := find_exact_match(headings, cells, title)) is not None:
        _refine_match(known, cells, rows)
        return RegisterChoice(known)
    tried = sorted(
        (match_headings(kind, headings, cells) for kind in register_schemas()),
        key=lambda m: -m.score,
    )
    candidates = tried[:SHORTLIST_SIZE] + [
        m for m in tried[SHORTLIST_SIZE:] if BY_CODE[m.kind.code].import_hints.matrix_field
    ]
    subjects = count_subjects(heading.spellings[-1] for heading in headings)
    for candidate in candidates:
        _refine_match(candidate, cells, rows)
        candidate.score += _bonus(candidate.kind, title, subjects)
    candidates = _drop_item_level_matches(candidates, cells)
    bill = BILL if any(h.text.startswith(BILL) for h in headings) else _frequent_word(BILL, cells)
    name = title if registers_named_by(title) else bill
    ranked = sorted(candidates, key=lambda m: -m.score)
    hint = _frequent_word(PRESIDIUM, cells) or _infer_presidium(ranked, name, cells)
    best = select_register(ranked, name, hint or _infer_homes(ranked[0], cells))
    fallback = None if best.match or best.even else _match_by_title(title, headings, rows)
    if best.match and "person__name" in best.match.columns:
        # Any list of deputies has a roster's headings; with a day for each, the title decides.
        named = _match_by_title(title, headings, rows)
        if named and named.kind.day in named.columns.keys() - named.guessed:
            fallback = named if BY_CODE[named.kind.code].event_kind else None
    if fallback is None and (best.match is None or _is_headcount_table(best.match, headings, rows)):
        fallback = _match_headcount_table(title, headings, rows)
    if fallback is not None:
        return RegisterChoice(fallback, best.nearest)
    log = None if registers_named_by(title) else _match_mixed_log(best.match, headings, rows)
    return RegisterChoice(log, best.nearest) if log else best


def _match_mixed_log(
    best: RegisterMatch | None, headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]]
) -> RegisterMatch | None:
    """Return the table mapped as an activity log if its rows mix event types, else None.

    At least a third of the rows must name events outside the register of `best`.
    """
    register = BY_CODE[best.kind.code] if best else None
    is_plan = bool(register and register.slug == "plan-items")
    if register and (register.code == ACTIVITIES_CODE or not (register.event_kind or is_plan)):
        return None
    if any(_AGENDA.search(heading.text) for heading in headings):
        return None  # the topics of a meeting and the items of a plan name events too
    log = match_as(schemas_by_code()[ACTIVITIES_CODE], headings, rows)
    if count_missing_fields(log) or log.matrix:
        return None
    days = (dates.read(cell_at(row, log.columns[log.kind.day])).days for row in rows[:MAX_TITLES])
    if is_plan and sum(bool(found and found[0].day) for found in days) * 2 < len(rows[:MAX_TITLES]):
        return None  # a plan has months, and a log has days
    titles = [word_at(row, log.columns["event__title"]) for row in rows[:MAX_TITLES]]
    named = [{kind.register for kind in types_of_title(title)} for title in titles]
    others = [slugs for slugs in named if slugs and not (register and register.slug in slugs)]
    # The subject of a training may be any activity, so that one register is no sign.
    is_mixed = len(set().union(*others)) > 1 and len(others) * 3 >= len(named)
    return log if is_mixed else None


def _infer_presidium(
    ranked: Sequence[RegisterMatch], name: str, cells: dict[int, ColumnSample]
) -> str:
    """Return the hint 主席团 if the table's meetings are too frequent for sessions, else "".

    Applies only if the two best registers are easily confused and the title names none.
    """
    first, second = (match.kind.slug for match in ranked[:2])
    is_either = (
        second == BY_SLUG[first].import_hints.similar_register
        or first == BY_SLUG[second].import_hints.similar_register
    )
    return (
        PRESIDIUM
        if is_either and not registers_named_by(name) and meets_often(cells.values())
        else ""
    )


def _infer_homes(first: RegisterMatch, cells: dict[int, ColumnSample]) -> str:
    """Return a title word for the register of homes if each row names another home, else "".

    Applies only if that register has the best score.
    """
    is_first = first.kind.slug == "homes" and "name" in first.columns
    names = [*map(str, cells[first.columns["name"]].cells)] if is_first else []
    return HOMES if names and len({*filter(_HOME.search, names)}) == len(names) else ""


def _match_by_title(
    title: str, headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]]
) -> RegisterMatch | None:
    """Return the match of the one register that the title names, or None if incomplete."""
    slugs = registers_named_by(title)
    if len(slugs) != 1:
        return None
    kind = schemas_by_code()[BY_SLUG[min(slugs)].code]
    matched = match_as(kind, headings, rows)
    # A matter without a day belongs to the import's year, and a roster's title gives its level.
    spared = kind.day if BY_CODE[kind.code].import_hints.steps else "level"
    is_spared = any(field.required and field.name == spared for field in matched.open)
    # 1月16日的五次会议 and 7月26日的六次会议 over sums say themselves for what
    lacks = count_missing_fields(matched) > (is_spared or _dated_columns(matched) > 1)
    enough = has_enough_columns(matched) and not lacks and not is_guesswork(matched)
    return matched if enough and not matched.matrix else None


def _is_headcount_table(
    best: RegisterMatch, headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]]
) -> bool:
    """Whether rows give events' headcounts while `best` lacks its presence or title column."""
    register = BY_CODE[best.kind.code]
    needed = "presence" if register.is_roll else "event__title" if register.event_kind else ""
    lacks = needed and needed not in best.columns and not best.matrix
    lacks = lacks and not counts_groups(headings, rows)
    held = match_as(schemas_by_code()[ACTIVITIES_CODE], headings, rows).columns if lacks else {}
    return "due" in held and "present" in held


def _match_headcount_table(
    title: str, headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]]
) -> RegisterMatch | None:
    """Return the column mapping of an attendance summary: counts by group, or a list of events."""
    named = [BY_SLUG[slug] for slug in registers_named_by(title)]
    if len(named) != 1 or not named[0].is_roll:
        return None
    if counts_groups(headings, rows):
        return adapt_to_group_counts(match_as(schemas_by_code()[named[0].code], headings, rows))
    matched = match_as(schemas_by_code()[ACTIVITIES_CODE], headings, rows)
    return (
        matched
        if not count_missing_fields(matched) and matched.kind.day in matched.columns
        else None
    )


def _match_monthly_visits(
    headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]], title: str
) -> RegisterMatch | None:
    """Return the column mapping of a table of visits with a column for each month, or None."""
    months = sum(bool(_MONTH_HEADING.match(heading.text.strip())) for heading in headings)
    if months < MIN_MONTH_COLUMNS or not registers_named_by(title) & _VISITED:
        return None
    for code in ("G24", "G23"):  # who is visited month after month is a household of theirs
        matched = match_as(schemas_by_code()[code], headings, rows)
        if "deputy" in matched.columns and (code == "G23" or not count_missing_fields(matched)):
            return matched
    return None


def _drop_item_level_matches(
    tried: list[RegisterMatch], cells: dict[int, ColumnSample]
) -> list[RegisterMatch]:
    """Drop registers that would take each item row of one record for a record.

    An inspection with its findings listed below it is not a register of opinions.
    """

    def has_sparse_title(candidate: RegisterMatch) -> bool:
        column = candidate.columns.get(BY_CODE[candidate.kind.code].title)
        return column is not None and share(column) * 2 < max(map(share, cells))

    def share(column: int) -> float:
        sample = cells[column]
        return len(sample.cells) / max(len(sample.cells) + sample.blank_count, 1)

    joining = [
        candidate
        for candidate in tried
        if any(
            counts_items(field) and field.name in candidate.columns
            for field in candidate.kind.fields
        )
    ]
    if not any(map(has_sparse_title, joining)):
        return tried
    return [
        candidate for candidate in tried if candidate in joining or not has_sparse_title(candidate)
    ]


def _frequent_word(word: str, cells: dict[int, ColumnSample]) -> str:
    """Return `word` if most cells of any column contain it (主席团第3次会议), else ""."""
    for column in cells.values():
        if sum(word in str(cell) for cell in column.cells) * 2 > len(column.cells):
            return word
    return ""


def _samples(
    headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]]
) -> dict[int, ColumnSample]:
    return {h.column: sample_column(rows, h.column, h.text.strip()) for h in headings}


def match_as(
    kind: RegisterSchema, headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]]
) -> RegisterMatch:
    """Return the mapping of a table's columns to the fields of the given register."""
    cells = _samples(headings, rows)
    match = match_headings(kind, headings, cells)
    _refine_match(match, cells, rows)
    return match


def _refine_match(
    result: RegisterMatch, cells: dict[int, ColumnSample], rows: Sequence[Sequence[Any]]
) -> None:
    """Adjust a column mapping and its score by the cells; slow, so only for the shortlist."""
    assign_by_arithmetic(result, rows)
    unassign_tick_columns(result, cells)
    prefer_filled_date_column(result, cells)
    guess_columns(result, cells)
    fix_rate_and_total(result, rows)
    assign_remaining(result, cells)
    unassign_contradicting_columns(result)
    result.matrix = detect_matrix(result, cells)
    result.contradicted = measure_contradiction(result, cells)
    result.score -= _penalty(result) + CONTRADICTION_PENALTY * result.contradicted
    if is_signed_roll(result) or _is_bare_attendance_list(result, cells):
        result.score += SIGNED_ROLL_BONUS


def _is_bare_attendance_list(result: RegisterMatch, cells: dict[int, ColumnSample]) -> bool:
    """Whether the table has only names and presence, leaving the event to its title."""
    presence = result.kind.field("presence")
    if (
        presence is None
        or result.unknown_headings
        or result.columns.keys() != {"person", "presence"}
    ):
        return False
    return cells[result.columns[presence.name]].fit(presence) == 1


def _penalty(result: RegisterMatch) -> float:
    if result.matrix:
        return 0.0
    # 视察 and 培训 under 误工天数 are parts of one thing, 桌椅 and 电脑 furnish one home
    unknown = {
        "月"
        if _TIME_HEADING.match(h.text.strip())
        else h.parent or (h.spellings[-1] in EQUIPMENT) or h
        for h in result.unknown_headings
        if not is_auxiliary_heading(h.spellings[-1])
    }
    unknown_count = min(len(unknown), MAX_PENALIZED_COLUMNS)
    # each column has its day
    dated = _dated_columns(result) > 1 and result.kind.field(result.kind.day) in result.open
    return 0.6 * unknown_count + 1.0 * (count_missing_fields(result) - dated)


def _dated_columns(result: RegisterMatch) -> int:
    return sum(
        bool(_DATED_HEADING.match(heading.text.strip())) for heading in result.unknown_headings
    )


def _bonus(kind: RegisterSchema, title: str, subjects: Counter[str]) -> float:
    """Return the score that the title and the headings' subjects add for a register."""
    bare = plain(title) if title else ""
    named = 0.8 if any(word in bare for word in kind.titles) else 0.0
    return named + SUBJECT_BONUS * min(subjects[kind.slug], MAX_SUBJECTS)


__all__ = ["RegisterChoice", "RegisterMatch", "choose", "match_as"]
