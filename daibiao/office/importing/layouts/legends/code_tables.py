"""Replace the codes that a workbook defines itself, such as for deputies, by their names."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.sheets import Sheet
from daibiao.office.parsing.codes import CodeTables, Names
from daibiao.office.parsing.spelling import plain

EXPLAINED = "说明编码和记号的一页，用来认出其他表里的写法"
_CODE_HEADING = re.compile(r"(.{0,8}?)(?:代?码|代号|编码|(?<=[家站点])号)")
_MAY_EXPLAIN = re.compile(r"[代编]码|码表|说明|对照|名[册录单]|花名|之家|联络站")
_CODE = re.compile(r"[A-Za-z]{0,4}[-－]?\d{1,6}")
_SEPARATOR = re.compile(r"([、，,；;\s]+)")
_CODE_SHEET_NAME = re.compile(r"编码|代码|码表|对照")
_LEGEND = re.compile(
    r"^(?:(?:说明|注|填表说明|填写说明)[:：])?(?:\d{1,2}[.、．])?([一-鿿]{1,10})[:：]\s*((?:\d{1,2}\s*[-—=＝.、是为]?\s*[一-鿿][^\d，,；;。、]*[，,；;、]?\s*){2,})"
)
_PAIR = re.compile(
    r"(\d{1,2})\s*[-—=＝.、是为]?\s*([^\d，,；;。、（(]+(?:[（(][^）)]*[）)][^\d，,；;。、（(]+)?)"
)
# what the names are, whatever the heading over them says
_KINDS = (
    (re.compile(r"(?:之家|活动室|联络站|工作站)$"), "代表之家"),
    (re.compile(r"(?:村|社区|居委会|嘎查)$"), "村"),
)
_KEYED_HEADING = re.compile(r"([一-鿿]{2,12})[（(:：]?(\d.{3,80}?)[）)]?")
_DONE_HEADING = re.compile(r"已([一-鿿]{2})")
_CHECK_BOXES = {
    **dict.fromkeys((True, "TRUE", "True", "true"), "是"),
    **dict.fromkeys((False, "FALSE", "False", "false"), "否"),
}
TOP_ROWS = 8
NOTE_ROWS = 8
MIN_CODES = 3


def may_define_codes(file: str) -> bool:
    """Whether a file's name suggests code tables, so that it must be read before the others."""
    return bool(_MAY_EXPLAIN.search(file))


def expand_codes(sheets: Sequence[Sheet], codes: CodeTables) -> Sequence[Sheet]:
    """Return the sheets with names in place of codes, and add their definitions to `codes`."""
    for sheet in sheets:
        for heading, title, names in _find_code_tables(sheet):
            codes.learn(heading, title, names)
    codes.qualify_namesakes()
    return [_expand_sheet(sheet, codes) for sheet in sheets] if codes.by_heading else sheets


def expand_check_boxes(sheet: Sheet) -> Sheet:
    """Return the sheet with TRUE/FALSE as 是/否, and a heading 已办结 over them as 是否办结."""
    rows, boxes = list(sheet.rows), _CHECK_BOXES.keys()
    for at, row in enumerate(rows):
        if not boxes.isdisjoint(row):  # also true of 1 and 0, which stay numbers
            rows[at] = [_CHECK_BOXES.get(c, c) if type(c) in (bool, str) else c for c in row]
    for top, (headings, below) in enumerate(pairwise(sheet.rows[:TOP_ROWS])):
        for column, (heading, cell) in enumerate(zip(headings, below, strict=False)):
            is_box = type(cell) in (bool, str) and cell in boxes
            if is_box and (done := _DONE_HEADING.fullmatch(str(heading))):
                rows[top] = [*rows[top][:column], f"是否{done[1]}", *rows[top][column + 1 :]]
    return replace(sheet, rows=rows)


def expand_heading_keys(sheet: Sheet) -> Sheet:
    """Return the sheet with words for the codes that a heading explains: 性别（1男 2女）."""
    rows = list(sheet.rows)
    for top, headings in enumerate(sheet.rows[:TOP_ROWS]):
        for column, cell in enumerate(headings):
            keyed = _KEYED_HEADING.fullmatch(remove_spaces(cell)) if isinstance(cell, str) else None
            if keyed is None:
                continue
            names = {code: word.strip("/／:：") for code, word in _PAIR.findall(keyed[2])}
            if not _is_key(names):
                continue
            below = [at for at in range(top + 1, len(rows)) if column < len(rows[at])]
            texts = {at: text for at in below if (text := _text(rows[at][column]))}
            words = {at: names[text] for at, text in texts.items() if text in names}
            if len(words) * 2 > len(texts):
                for at, word in (words | {top: keyed[1]}).items():
                    rows[at] = [*rows[at][:column], word, *rows[at][column + 1 :]]
    return replace(sheet, rows=rows)


def _is_key(names: Names) -> bool:
    """Whether number-word pairs are a legend of codes, numbered consecutively from 0 or 1."""
    is_counted = "1" in names and ("0" in names or "2" in names)
    return is_counted and all(
        word.isalpha() and word[0] not in "年月日季至到" for word in names.values()
    )


def is_code_table(sheet: Sheet) -> bool:
    """Whether the sheet only lists codes beside the names that they stand for."""
    return bool(_CODE_SHEET_NAME.search(sheet.name)) and any(_find_code_tables(sheet))


def _find_code_tables(sheet: Sheet) -> Iterator[tuple[str, str, Names]]:
    """Yield (code heading, name heading, names by code) for each definition."""
    for at, row in enumerate(sheet.rows[:TOP_ROWS]):
        for column, cell in enumerate(row[:-1]):
            if isinstance(cell, str) and _CODE_HEADING.fullmatch(plain(cell)):
                name_columns = row[column + 1]
                names = (
                    _read_code_column(sheet.rows[at + 1 :], column)
                    if isinstance(name_columns, str)
                    else {}
                )
                if len(names) >= MIN_CODES:
                    yield plain(cell), _infer_heading(name_columns, names), names
    headings = {
        plain(cell) for row in sheet.rows[:TOP_ROWS] for cell in row if isinstance(cell, str)
    }
    notes = [
        *sheet.rows[: TOP_ROWS // 2],
        *sheet.rows[max(TOP_ROWS // 2, len(sheet.rows) - NOTE_ROWS) :],
    ]
    for text in {cell for row in notes for cell in row if isinstance(cell, str) and cell}:
        if not (legend := _LEGEND.match(remove_spaces(text))):
            continue
        coded_heading = plain(legend[1])  # 类别代码：1道路交通 of the column 类别
        name_heading = _CODE_HEADING.sub(r"\1", coded_heading)
        if heading := next(
            (name for name in (coded_heading, name_heading) if name in headings), ""
        ):
            names = dict(_PAIR.findall(legend[2]))
            yield heading, _infer_heading(name_heading, names), names


def _infer_heading(heading: str, names: Names) -> str:
    for pattern, kind in _KINDS:
        if sum(bool(pattern.search(name)) for name in names.values()) * 2 > len(names):
            return kind
    return heading


def _read_code_column(rows: Sequence[Sequence[Any]], column: int) -> Names:
    """Return names by code, or {} if ambiguous; namesakes get the next cell as a suffix."""
    cells = {row[column] for row in rows if column < len(row)}
    if not any(_CODE.fullmatch(_text(raw)) for raw in cells):
        return {}  # 扫码 is a word of the table, and no heading
    names: Names = {}
    qualifiers: Names = {}
    other_rows = 0
    for row in rows:
        code, name = (_text(row[c]) if c < len(row) else "" for c in (column, column + 1))
        if not code:
            continue
        if not _CODE.fullmatch(code) or not name or name[0].isdigit():
            other_rows += 1  # a total, a note below the table
            continue
        if names.setdefault(code, name) != name:
            return {}
        more = _text(row[column + 2]) if column + 2 < len(row) else ""
        qualifiers[code] = more if _CODE.fullmatch(more) or _KINDS[1][0].search(more) else ""
    frequency = Counter(names.values())
    if len(frequency) * 2 <= len(names) or other_rows * 4 > len(names):
        return {}
    return {
        code: f"{name}（{qualifiers[code]}）" if frequency[name] > 1 and qualifiers[code] else name
        for code, name in names.items()
    }


def _text(raw: Any) -> str:
    return remove_spaces(str(raw)).removesuffix(".0")


def _expand_sheet(sheet: Sheet, codes: CodeTables) -> Sheet:
    rows, names_by_column, named = [], dict[int, Names](), dict[int, Names]()
    for at, row in enumerate(sheet.rows):
        heads = {
            column: heading
            for column, cell in enumerate(row)
            if isinstance(cell, str) and (heading := codes.heading_of(cell))
        }
        if heads:
            name_columns = _columns_with_names(sheet.rows[at + 1 :], heads, codes)
            names_by_column = {
                c: {} if c in name_columns else codes.by_heading[h] for c, h in heads.items()
            }
            named = {c: codes.by_heading[heads[c]] for c in name_columns}
            rows.append(
                [codes.titles[heads[c]] if names_by_column.get(c) else v for c, v in enumerate(row)]
            )
            continue
        new_row = [
            _expand_cell(cell, names_by_column.get(c, codes.anywhere)) for c, cell in enumerate(row)
        ]
        for column, names in named.items():  # of two namesakes the code says who is meant
            full = names.get(_text(row[column]), "") if column + 1 < len(row) else ""
            if full.startswith(f"{row[column + 1]}（"):
                new_row[column + 1] = full
        rows.append(new_row)
    return replace(sheet, rows=rows)


def _columns_with_names(
    rows: Sequence[Sequence[Any]], heads: dict[int, str], codes: CodeTables
) -> set[int]:
    """Return the code columns whose next column already holds the matching names."""
    columns = set()
    for column, heading in heads.items():
        names = codes.by_heading[heading]
        pairs = [(_text(r[column]), _text(r[column + 1])) for r in rows if column + 1 < len(r)]
        same = sum(names.get(code, "").split("（")[0] == name for code, name in pairs if name)
        if same * 2 > sum(bool(code) for code, _ in pairs):
            columns.add(column)
    return columns


def _expand_cell(cell: Any, names: Names) -> Any:
    """Return the cell with each code (D17、D14) replaced by its name, if all are known."""
    if cell in ("", None) or isinstance(cell, bool) or not names:
        return cell
    parts = _SEPARATOR.split(str(cell).strip()) if isinstance(cell, str) else [_text(cell)]
    codes: Iterable[str] = parts[::2]
    if not all(_text(part) in names for part in codes):
        return cell
    return "".join(names.get(_text(part), part) for part in parts)
