"""Join the several rows of one record into a single row."""

import itertools
import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib import amounts
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.rows import cell_at, word_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.column_fit import is_date
from daibiao.office.importing.layouts.tables.headers import TableHeader, is_known
from daibiao.office.importing.layouts.tables.row_kinds import RowClassifier
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import RowKind
from daibiao.office.parsing.spelling import plain

_PROGRESS = re.compile(
    r"经过|过程|进展|进度|跟进|跟踪|后续|记录$|(?:办理|处理|调解|化解|整改|落实|工作)(?:情况|措施|内容|做法)"
)
_OUTCOME = re.compile(r"结果|状态|是否|完成|办结|答复|反馈|满意|备注|说明|责任人|经办|调解员|谁")
_TIME = re.compile(r"时间|日期|日子|哪天")
_STEP_WORD = re.compile(r"调解|办理|处理|化解|办结|整改|完成|落实|答复|反馈|跟进|走访|上门")
MIN_COLUMNS = 2


_KIN = re.compile(r"(?:与|和|同)?(?:户主|家庭)?(?:的)?(?:家庭)?关系|称谓")
_HEAD = re.compile(r"(?:本人|户主)(?:本人)?|(?:本人)?[（(]?户主[)）]?")
_RELATIVE = re.compile(
    r"(?:之|长|次|三|四|大|二|小|继|养|孙|外)*(?:配偶|妻子?|丈?夫|父亲?|母亲?|儿子?|子|女儿?|媳妇?|女?婿"
    r"|祖?父母|兄弟?|弟弟?|姐姐?|妹妹?|哥哥?|孙[子女]?|爷爷?|奶奶?|岳[父母]|公公|婆婆|其他(?:亲属)?|侄[子女儿]?)"
)
_HEAD_HEADING = re.compile(r"(?:联系|结对|帮扶|帮联)?(?:户主|户)(?:姓名|名|名字|名称)?")
_MEMBER_HEADING = re.compile(r"(?:家庭)?(?:成员|人员|人口)?(?:姓名|名字|成员)")
_SIZE_HEADING = re.compile(r"(?:家庭|户籍)?(?:人口|人数|成员)(?:数|总数)?")
_HEAD_LABEL = "户主姓名"
_SIZE_LABEL = "家庭人口"
_MEMBERS_LABEL = "家庭成员"
MIN_KNOWN_SHARE = 0.9
MIN_MEMBERS = 2

_COUNTS = re.compile(r"金额|数额|收入|数量|元[）)]?$|数$")
MIN_ITEMS = 2
MAX_ITEMS = 12
MIN_REPEATS = 2


# Follow-up rows of one matter, with each further step and its outcome.


def join_follow_up_rows(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Merge rows that hold only progress into the record above."""
    progress_columns = {
        h.column: h for h in header.headings if _PROGRESS.search(remove_spaces(h.text))
    }
    identifying = [h for h in header.headings if not _is_update_column(h) and plain(h.text)]
    if not progress_columns or len(identifying) < MIN_COLUMNS:
        return sheet, header
    body = sheet.rows[header.row + header.height : end]
    first = identifying[0].column
    if all(cell_at(row, first) not in ("", None) for row in body):
        return sheet, header  # as nearly every table: each line names its matter
    classifier, rows = RowClassifier(header), list(sheet.rows)
    update_columns = {
        heading.column: heading for heading in header.headings if _is_update_column(heading)
    }
    record_row, joined = -1, False
    for at in range(header.row + header.height, min(end, len(rows))):
        filled = {column for column, cell in enumerate(rows[at]) if cell not in ("", None)}
        named = sum(heading.column in filled for heading in identifying)
        if named or not filled & progress_columns.keys() or record_row < 0:
            record_row = at if named >= MIN_COLUMNS else -1 if filled else record_row
        elif filled <= update_columns.keys() and classifier.kind(rows[at]) in (
            RowKind.DATA,
            RowKind.SECTION,
        ):
            rows[record_row], rows[at], joined = (
                _merge_rows(rows[record_row], rows[at], update_columns),
                [],
                True,
            )
    return (replace(sheet, rows=rows) if joined else sheet), header


def _is_update_column(heading: ColumnHeading) -> bool:
    text = remove_spaces(heading.text)
    return any(pattern.search(text) for pattern in (_PROGRESS, _OUTCOME, _TIME))


def _merge_rows(
    first: Sequence[Any], later: Sequence[Any], update_columns: dict[int, ColumnHeading]
) -> list[Any]:
    """Return a record's row merged with a follow-up row.

    Progress texts are joined. The later outcome and step dates win, but the record keeps its first
    main date.
    """
    row = [*first, *[""] * (len(later) - len(first))]
    for column, heading in update_columns.items():
        new = cell_at(later, column)
        if new in ("", None):
            continue
        old, text = row[column], remove_spaces(heading.text)
        if old in ("", None):
            row[column] = new
        elif _PROGRESS.search(text) and not is_date(new):
            row[column] = f"{old}；{new}"
        elif not _TIME.search(text) or _STEP_WORD.search(text):
            row[column] = new
    return row


# Households with one row per member.


def count_members(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Collapse a table with a row per family member into a row per household.

    The first row is kept, with the members' names and number.
    """
    body = range(header.row + header.height, min(end, len(sheet.rows)))
    kin = next((h for h in header.headings if _is_relationship_column(sheet.rows, h, body)), None)
    if kin is None:
        return sheet, header
    head = next((h for h in header.headings if _HEAD_HEADING.fullmatch(plain(h.text))), None)
    others = [h for h in header.headings if h not in (head, kin)]
    name = next((h for h in others if _MEMBER_HEADING.fullmatch(plain(h.text))), None)
    if head is None and name is None:
        return sheet, header
    counted = any(_SIZE_HEADING.fullmatch(plain(h.text)) for h in others)
    width = max(*(len(sheet.rows[at]) for at in body), *(h.column + 1 for h in header.headings))
    place = name.column if name and head else width + 1
    rows = list(sheet.rows)
    for first, *more in _families(sheet.rows, body, kin.column, head):
        row = [*rows[first], *[""] * (width + 2 - len(rows[first]))]
        if name is not None:
            row[place] = "、".join(_text(rows[at], name.column) for at in (first, *more))
        row[kin.column], row[width] = "", 1 + len(more)
        rows[first] = row
        for at in more:
            rows[at] = []
    new = [] if counted else [ColumnHeading(width, _SIZE_LABEL)]
    headings = [h for h in header.headings if h is not kin]
    if head is None:
        headings = [replace(h, text=_HEAD_LABEL) if h is name else h for h in headings]
        new.append(ColumnHeading(width + 1, _MEMBERS_LABEL))
    moved = (*header.moved, *((h.column, kin.column) for h in new))
    parted = replace(header, headings=(*headings, *new), moved=moved)
    return replace(sheet, rows=rows), parted


def _is_relationship_column(
    rows: Sequence[Sequence[Any]], heading: ColumnHeading, body: range
) -> bool:
    if not _KIN.fullmatch(plain(heading.text)):
        return False
    cells = [_text(rows[at], heading.column) for at in body]
    relations = [cell for cell in cells if cell]
    known = sum(bool(_HEAD.fullmatch(cell) or _RELATIVE.fullmatch(cell)) for cell in relations)
    heads = sum(bool(_HEAD.fullmatch(cell)) for cell in relations)
    return (
        heads > 0
        and len(relations) >= MIN_MEMBERS
        and known >= MIN_KNOWN_SHARE * len(relations)
        and heads < len(relations)
    )


def _families(
    rows: Sequence[Sequence[Any]], body: range, kin: int, head: ColumnHeading | None
) -> list[list[int]]:
    """Return the rows of each household; one starts at a 户主 row or a new head's name."""
    families: list[list[int]] = []
    current_head = ""
    for at in body:
        relation = _text(rows[at], kin)
        if not relation:
            continue  # sums and notes stay where they are
        row_head = _text(rows[at], head.column) if head else ""
        begins = (row_head and row_head != current_head) or (
            not row_head and _HEAD.fullmatch(relation)
        )
        if begins or not families:
            families.append([])
        current_head = row_head or current_head
        families[-1].append(at)
    return families


def _text(row: Sequence[Any], column: int) -> str:
    return remove_spaces(str(row[column])) if column < len(row) and row[column] is not None else ""


# Pivots item rows (收入项目 beside 金额, four rows per household) into columns.


def spread_items(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Pivot item rows (收入项目 beside 金额) into a column per item and one row per record."""
    start = header.row + header.height
    rows = list(sheet.rows)
    for labels, values in itertools.pairwise(header.headings):
        if not _COUNTS.search(remove_spaces(values.text)):
            continue  # the heading rules out most columns cheaply
        items = _items(rows[start:end], labels.column, values.column)
        if not items:
            continue
        width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
        first = -1
        for at in range(start, min(end, len(rows))):
            item = word_at(rows[at], labels.column)
            if item not in items:
                first = -1
                continue
            leading_cells = [
                value
                for column, value in enumerate(rows[at][: labels.column])
                if value not in ("", None) and column != labels.column
            ]
            if leading_cells or first < 0:
                first = at
                rows[at] = [*rows[at], *[""] * (width + len(items) - len(rows[at]))]
            place, number = width + items.index(item), cell_at(rows[at], values.column)
            rows[first][place] = number
            rows[at] = _without(rows[at], (labels.column, values.column))
            rows[at] = rows[at] if at == first else []
        new = [ColumnHeading(width + at, item) for at, item in enumerate(items)]
        remaining = [h for h in header.headings if h not in (labels, values)]
        moved = (*header.moved, *((h.column, values.column) for h in new))
        return replace(sheet, rows=rows), replace(header, headings=(*remaining, *new), moved=moved)
    return sheet, header


def _items(rows: Sequence[Sequence[Any]], labels: int, values: int) -> list[str]:
    """Return the distinct words of column `labels` if they can become columns, else [].

    They must be known headings that recur, with numbers in column `values`.
    """
    words = [word for row in rows if (word := word_at(row, labels))]
    items = [*dict.fromkeys(words)]
    if not MIN_ITEMS <= len(items) <= MAX_ITEMS or len(words) < MIN_REPEATS * len(items):
        return []
    numbers = [cell_at(row, values) for row in rows if word_at(row, labels)]
    counts = [raw for raw in numbers if raw not in ("", None)]
    all_known = all(map(is_known, items)) and bool(counts)
    return items if all_known and all(amounts.read(raw).value is not None for raw in counts) else []


def _without(row: list[Any], columns: Sequence[int]) -> list[Any]:
    return ["" if column in columns else value for column, value in enumerate(row)]
