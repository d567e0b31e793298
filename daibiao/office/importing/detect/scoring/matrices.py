"""Detect cross tables, whose column headings are events, deputies, equipment or homes."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample
from daibiao.office.importing.layouts.tables.time_headings import is_month
from daibiao.office.parsing.cells import are_people
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.clerical_columns import is_needless
from daibiao.office.parsing.headings import LEVEL_HEADING, ColumnHeading
from daibiao.office.parsing.schemas import EQUIPMENT, ImportField, all_known_headings, choice_words
from daibiao.office.parsing.spelling import plain
from daibiao.records.catalogue import BY_CODE

_SUM = re.compile(
    r"^(合计|小计|总计|共计|总数|出席率|应到|实到|请假|缺席|出席)(人数|次数|数)?$|(次数|率|合计)$"
)
_VOTES = frozenset({"赞成", "反对", "弃权", "同意", "不同意", "未表决", "未按键"})
_HOME_ATTRIBUTE = re.compile(r"挂牌|建成|验收|开放(?:状态|时间)|面积")
MAX_STRAY_SHARE = 0.2  # the lines under a table count too
_A_BOARD = re.compile(r"制度|职责|名单|守则|流程|栏|牌|公示|规则|办法")
_A_HOME = re.compile(r"(?:之家|联络站|家站|工作站|活动室|^.{1,5}(?:村|社区))$")


def detect_matrix(match: RegisterMatch, cells: dict[int, ColumnSample]) -> str:
    """Detect a cross table, whose unmapped headings are events, deputies, items or homes.

    Returns "matrix" and updates the match if it is one; otherwise returns "".
    """
    entries = [
        h
        for h in match.rest
        if not is_needless(h.spellings[-1])
        and not _SUM.match(h.spellings[-1])
        and not _SUM.match(plain(h.parent))
    ]
    register = BY_CODE[match.kind.code]
    if not register.import_hints.matrix_field:
        return ""
    entries += _unassign_board_columns(match, register.import_hints.matrix_field)
    current = match.headings.get(register.import_hints.matrix_field)
    if (
        current
        and entries
        and _SUM.match(current.spellings[-1])
        and _is_numeric(cells[current.column])
    ):
        match.free(register.import_hints.matrix_field)  # 缺席 at the end of a roll says how often
    if register.import_hints.matrix_field in match.columns:
        return ""
    entries = sorted(
        [*entries, *_unassign_mark_columns(match, entries, cells)],
        key=lambda heading: heading.column,
    )
    of_days = register.column(register.import_hints.matrix_field).kind is Kind.DATE
    read = (
        _detect_attendance_matrix
        if register.is_roll
        else _detect_board_matrix
        if of_days
        else _detect_equipment_matrix
    )
    return read(match, entries, cells)


def _unassign_board_columns(match: RegisterMatch, crossed: str) -> list[ColumnHeading]:
    """Unassign and return columns named after wall boards (制度) but guessed as date fields."""
    days = {field.name for field in match.kind.fields if field.kind is Kind.DATE}
    guessed = [name for name in match.guessed if name in days] if crossed in days else []
    return [match.free(name) for name in guessed if _A_BOARD.search(match.headings[name].text)]


def _unassign_mark_columns(
    match: RegisterMatch, entries: list[ColumnHeading], cells: dict[int, ColumnSample]
) -> list[ColumnHeading]:
    """Unassign and return columns of attendance marks that were mapped to text fields.

    七次会议 over cells of 出席 is not a column of meeting names.
    """
    crossed = match.kind.field(BY_CODE[match.kind.code].import_hints.matrix_field)
    if (
        crossed is None
        or crossed.kind is not Kind.CHOICE
        or not _columns_fitting(crossed, entries, cells)
    ):
        return []
    texts = {field.name for field in match.kind.fields if field.kind is Kind.TEXT}
    return [
        match.free(name)
        for name, heading in [*match.headings.items()]
        if name in texts and heading.spellings[-1] not in all_known_headings()
        if _columns_fitting(crossed, [heading], cells)
    ]


def _detect_attendance_matrix(
    match: RegisterMatch, entries: list[ColumnHeading], cells: dict[int, ColumnSample]
) -> str:
    """Return "matrix" and update the match for a table of events by deputies, else ""."""
    crossed = match.kind.field(BY_CODE[match.kind.code].import_hints.matrix_field)
    answers = choice_words(crossed.choices) if crossed and crossed.choices else {}
    # 书柜 is there or not; 事假 and 病假 over ticks are no events
    events = [h for h in entries if h.spellings[-1] not in EQUIPMENT | answers.keys()]
    events = [h for h in events if not LEVEL_HEADING.fullmatch(h.spellings[-1])]
    marked = _columns_fitting(crossed, events, cells)
    if _are_counted(marked, cells):
        return ""
    if "person" not in match.columns:
        marked = [h for h in marked if are_people(h.text)]
    side = "person" in match.columns or "event__title" in match.columns
    return _accept_matrix(match, marked, len(entries), at_least=2 if side else 99)


MIN_COLUMNS = 3


def _detect_equipment_matrix(
    match: RegisterMatch, entries: list[ColumnHeading], cells: dict[int, ColumnSample]
) -> str:
    """Return "matrix" and update the match for a table of equipment by homes, else ""."""
    # nothing is called 3月 or 赞成
    entries = [h for h in entries if not is_month(h.text) and h.spellings[-1] not in _VOTES]
    side = bool({"home", "item"} & (match.columns.keys() - {*match.guessed}))
    side |= "home" in match.columns and _names_homes(cells[match.columns["home"]].cells)
    named = sum(names_home_or_thing(h) for h in entries) >= 2
    furnished = sum(h.spellings[-1] in EQUIPMENT for h in entries) >= 2
    named_here = cells[match.columns["item"]].cells if "item" in match.columns else ()
    if sum(bool(_HOME_ATTRIBUTE.search(str(cell))) for cell in named_here) >= 2:
        return ""  # such a list on its side
    if furnished and any(_HOME_ATTRIBUTE.search(heading.text) for heading in match.rest):
        return ""  # a list of homes, with what stands in each
    descriptive = [
        h
        for h in entries
        if cells[h.column].cells and not _holds_equipment_values(match, cells[h.column])
    ]
    if furnished and len(descriptive) >= MIN_COLUMNS:
        return ""  # 站的层级, 驻在村 and 授牌日期 describe homes
    if furnished and _names_homes(named_here):
        current, home = match.free("item"), match.kind.field("home")
        if home is not None:
            match.find(home, current)  # 名称 over 乡工作站 and 大平掌活动室
    if furnished and "item" in match.columns and "home" not in match.columns:
        return ""  # things beside the name of a home tell how it is furnished
    things = [
        h for h in entries if h.spellings[-1] not in all_known_headings()
    ]  # 称职 heads no thing
    counted = (
        entries if named else [h for h in things if _holds_equipment_values(match, cells[h.column])]
    )
    counted = [
        h for h in counted if names_home_or_thing(h) or not _are_words(match, cells[h.column])
    ]
    return _accept_matrix(
        match, counted, len(entries), at_least=(2 if named else 3) if side else 99
    )


def _names_homes(cells: Sequence[Any]) -> bool:
    homes = sum(bool(_A_HOME.search(plain(str(cell)))) for cell in cells)
    return homes > 1 and homes * 2 > len(cells)


def _detect_board_matrix(
    match: RegisterMatch, entries: list[ColumnHeading], cells: dict[int, ColumnSample]
) -> str:
    """Return "matrix" and update the match for a table of wall boards by homes, else "".

    Its cells are the dates on which the boards were put up.
    """
    day = match.kind.field(BY_CODE[match.kind.code].import_hints.matrix_field)
    hung = [h for h in entries if day and cells[h.column].cells and _are_days(cells[h.column], day)]
    title = BY_CODE[match.kind.code].title
    pattern = _A_HOME if title in match.columns else _A_BOARD
    named = sum(bool(pattern.search(plain(heading.text))) for heading in hung)
    return _accept_matrix(match, hung, len(entries), at_least=3 if named * 2 > len(hung) else 99)


def _are_days(sample: ColumnSample, day: ImportField) -> bool:
    """Whether the cells are dates, or words saying that there is no date yet."""
    return (
        ColumnSample(cell for cell in sample.cells if parse_yes_no(str(cell)) is not False).fit(day)
        > 0.7
    )


def _is_numeric(sample: ColumnSample) -> bool:
    return bool(sample.cells) and all(isinstance(raw, int | float) for raw in sample.cells)


def names_home_or_thing(heading: ColumnHeading) -> bool:
    """Whether the heading names a deputies' home or a piece of equipment."""
    return heading.spellings[-1] in EQUIPMENT or bool(_A_HOME.search(plain(heading.text)))


def _columns_fitting(
    field: ImportField | None, entries: list[ColumnHeading], cells: dict[int, ColumnSample]
) -> list[ColumnHeading]:
    filled = [h for h in entries if cells[h.column].cells]
    return [h for h in filled if field and cells[h.column].fit(field) > 0.7]


def _are_counted(marked: list[ColumnHeading], cells: dict[int, ColumnSample]) -> bool:
    """Whether the `marked` columns hold counts, rather than 1 and 0 as check marks."""
    values = [raw for h in marked for raw in cells[h.column].cells]
    numbers = sum(isinstance(raw, int | float) and raw not in (0, 1) for raw in values)
    return numbers > MAX_STRAY_SHARE * len(values)


def _holds_equipment_values(match: RegisterMatch, cells: ColumnSample) -> bool:
    """Whether the cells are quantities, ticks or conditions, or empty."""
    fields = [field for field in match.kind.fields if field.name in ("quantity", "condition")]
    return not cells.cells or any(cells.fit(field) > 0.7 for field in fields)


def _are_words(match: RegisterMatch, cells: ColumnSample) -> bool:
    """Whether a column holds names or other text that does not describe equipment."""
    things = (_holds_equipment_values(match, ColumnSample([cell])) for cell in cells.cells)
    return bool(cells.cells) and (cells.names_people or not any(things))


def _accept_matrix(
    match: RegisterMatch, marked: list[ColumnHeading], candidate_count: int, *, at_least: int
) -> str:
    if len(marked) < at_least or len(marked) * 2 < candidate_count:
        return ""
    match.score += 1.5 + 0.3 * min(len(marked), 6)
    match.row_headings = [heading for heading in match.rest if heading not in marked]
    match.rest = marked
    return "matrix"
