"""Read the rows of a list from the file that a township sent back, however it was changed."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import takewhile

from daibiao.county.cell_values import normalize
from daibiao.county.lists.amounts import NIL, TICKS, amount_in, as_written, column_total, money_unit
from daibiao.county.lists.form import ListForm, Row, names_serial, names_town
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import Sheet, read_bytes
from daibiao.lib.sheets.formats import displayed_text
from daibiao.papers.reports.filling.lists.layout import money_unit_above
from daibiao.papers.reports.reader.tables.form_cells import bare_label
from daibiao.text.documents.blanks import is_example_row, is_spare_row
from daibiao.text.documents.reader import read
from daibiao.text.documents.reader_xlsx import is_workbook, plain_text

MAX_ROWS, MAX_COLUMNS = 5000, 100  # of one file
MAX_HEADING_ROWS = 3
_TOTAL = lazy_re("(?:全[镇乡])?[合总小]计.{0,12}")
_SIGNATURE = lazy_re(
    r"(?:(?:填[报表]|审[核批]|负责|联系|制表|单位|主席|领导)\w{0,5}(?:[（(]\w+[）)])?|[备附]?注|说明)[：:]"
)
_NONE = lazy_re("[（(]?(?:无|暂无|没有|本[期年]度?无\\w*|以下空白)[）)。]?")
_SENDER = lazy_re(
    r"(?:填[报表]单位|单位名称|乡镇(?:[（(]街道[）)])?)(?:[（(]\w+[）)])?[：:]\s*(\w+)"
)
Labels = tuple[str, ...]


@dataclass
class ListAnswer:
    """The `rows` of a file, in the form's columns. `notes` say what a person should look at.

    `senders` are the words that may name its township, the most telling first.
    """

    rows: list[Row] = field(default_factory=list)
    senders: list[str] = field(default_factory=list)
    towns_in_rows: set[str] = field(default_factory=set)
    notes: list[str] = field(default_factory=list)
    says_none: bool = False


def read_answer(form: ListForm, name: str, content: bytes) -> ListAnswer:
    """Return the rows of each visible sheet that has the form's headings. Raises Refused."""
    answer, has_table, head = ListAnswer(), False, _head_of_word_file(content)
    for sheet in (one for one in read_bytes(content, name=name) if not one.hidden):
        if len(sheet.rows) > MAX_ROWS or any(any(row[MAX_COLUMNS:]) for row in sheet.rows):
            raise Refused(f"超过{MAX_ROWS}行或{MAX_COLUMNS}列，请拆开再报。")
        has_table |= _SheetReader(form, sheet).read_into(answer, head)
    if not has_table:
        raise Refused("找不到下发的表头，请核对是不是这张表。")
    if not (answer.rows or answer.says_none):
        answer.notes.append("一行也没有填，也没有写“无”")
    answer.senders += [*sorted(answer.towns_in_rows), name]
    answer.notes = [*dict.fromkeys(answer.notes)]
    return answer


def _head_of_word_file(content: bytes) -> list[str]:
    """Return the lines above a Word file's first table, which its sheets do not have."""
    with suppress(Refused):
        if content.startswith(b"PK") and not is_workbook(content):
            return [*takewhile(lambda line: "\t" not in line, read(content).split("\n"))]
    return []


class _SheetReader:
    def __init__(self, form: ListForm, sheet: Sheet) -> None:
        self.form, self.sheet, self.wanted = form, sheet, form.labels
        self.own = [
            [_text_of(sheet, row, column) for column in range(min(len(cells), MAX_COLUMNS))]
            for row, cells in enumerate(sheet.rows)
        ]
        # The words of a merged cell hold for all its places.
        self.rows = [[*row] for row in self.own]
        for top, left, bottom, right in sheet.merged:
            words = "".join(self.own[top][left : left + 1]) if top < len(self.own) else ""
            for row in self.rows[top : bottom + 1]:
                row[left : right + 1] = [words] * len(row[left : right + 1])

    def read_into(self, answer: ListAnswer, head: Sequence[str]) -> bool:
        """Add the sheet's rows to the answer, and return whether it has the form's headings.

        `head` are lines above the sheet's own.
        """
        header, columns = self._find_header()
        if not columns:
            return False
        above = [*head, *(" ".join(row) for row in self.own[:header])]
        columns |= self._renamed_columns(header, columns, answer)
        answer.senders += [found[1] for line in above if (found := _SENDER.search(line))]
        heads = [*map(self._bare_row, range(header + 1))]
        records = [at for at in range(header + 1, len(self.rows)) if self._is_record(at, heads)]
        shown = [number for number in records if number not in self.sheet.hidden_rows]
        if hidden := len(records) - len(shown):
            answer.notes.append(f"有{hidden}行被隐藏或筛选掉了，没有计入")
        answer.notes += self._column_notes(header, columns, shown)
        rows = [self._in_form_order(number, columns) for number in shown]
        unit_above = money_unit_above(above[::-1])
        units = {
            index: self._unit_of(header, columns[index], unit_above)
            for index in self.form.summed_columns
            if index in columns
        }
        answer.notes += self._read_amounts(rows, units)
        answer.notes += self._total_notes(rows, header, columns, units)
        answer.rows += rows
        below = (cell for row in self.own[header + 1 :] for cell in row)
        answer.says_none |= any(map(_NONE.fullmatch, below))
        towns = (
            at for at in range(len(self.rows[header])) if names_town(self._labels(header, at, 1))
        )
        for column in towns:
            answer.towns_in_rows |= {self._cell(number, column) for number in shown} - {""}
        return True

    def _cell(self, row: int, column: int) -> str:
        return "".join(self.rows[row][column : column + 1])

    def _bare_row(self, number: int) -> list[str]:
        return [bare_label(cell) for cell in self.own[number] if cell]

    def _labels(self, row: int, column: int, depth: int) -> Labels:
        """Return the headings over a column, if they end in this row and take so many."""
        cells = (self._cell(at, column) for at in range(max(0, row - depth + 1), row + 1))
        return tuple(dict.fromkeys(bare_label(cell) for cell in cells if cell))

    def _columns_under(self, row: int) -> dict[int, int]:
        """Return the sheet's column for each of the form's, if its headings end in this row."""
        depth = min(MAX_HEADING_ROWS, max(map(len, self.wanted)))
        found = [self._labels(row, at, depth) for at in range(len(self.rows[row]))]
        last_words = [labels[-1:] for labels in self.wanted]
        columns: dict[int, int] = {}
        for index, labels in enumerate(self.wanted):
            # A heading that the form has only once is known without those above it.
            size = 1 if last_words.count(labels[-1:]) == 1 else len(labels)
            fitting = (
                at for at, own in enumerate(found) if labels and own[-size:] == labels[-size:]
            )
            if (
                column := next((at for at in fitting if at not in columns.values()), None)
            ) is not None:
                columns[index] = column
        return columns

    def _find_header(self) -> tuple[int, dict[int, int]]:
        """Return the last row of the first headings that have half of those for a town to fill."""
        asked = {at for at, labels in enumerate(self.wanted) if _is_for_town(labels)}
        first_words = {labels[0] for labels in self.wanted if labels}
        for row in (at for at in range(len(self.rows)) if first_words & {*self._bare_row(at)}):
            ends = range(row, min(row + MAX_HEADING_ROWS, len(self.rows)))
            ends = ends[: max(map(len, self.wanted))]
            columns = {end: self._columns_under(end) for end in ends}
            best = max(ends, key=lambda end: len(columns[end]))
            if 2 * len(asked & columns[best].keys()) >= max(1, len(asked)):
                return best, columns[best]
        return 0, {}

    def _is_record(self, number: int, heads: Sequence[Sequence[str]]) -> bool:
        """Return False for an empty row, an example, a total, a signature or a repeated heading."""
        own = self.own[number]
        words = [cell for cell in own if cell]
        said = [cell for cell in words if not cell.isdecimal()] or words
        if not words or is_spare_row(words) or is_example_row(words):
            return False
        if all(map(_NONE.fullmatch, said)) or self._bare_row(number) in heads:
            return False
        first = "".join(words[0].split())
        is_across = len(words) == 1 and 2 * self.rows[number].count(words[0]) > len(self.wanted) + 1
        return not (_TOTAL.fullmatch(first) or _SIGNATURE.match(first) or is_across)

    def _in_form_order(self, number: int, columns: dict[int, int]) -> list[str]:
        return [
            self._value(number, columns[index]) if index in columns else ""
            for index in range(len(self.wanted))
        ]

    def _value(self, row: int, column: int) -> str:
        """Return a cell's words. A number that is merged over several rows counts once."""
        words = self._cell(row, column)
        is_repeated = words != "".join(self.own[row][column : column + 1])
        return "" if is_repeated and words.replace(".", "", 1).isdecimal() else words

    def _renamed_columns(
        self, header: int, columns: dict[int, int], answer: ListAnswer
    ) -> dict[int, int]:
        """Return each column with another heading that stands where the form has a missing one."""
        renamed = {}
        for index in (at for at, own in enumerate(self.wanted) if _is_for_town(own)):
            column = columns[index - 1] + 1 if index - 1 in columns else index
            is_between = columns.get(index + 1, column + 1) == column + 1
            labels = self._labels(header, column, 1)
            is_free = column not in columns.values() and _is_for_town(labels)
            is_alike = labels and not {*labels[-1]}.isdisjoint(self.wanted[index][-1])
            if index not in columns and is_between and is_free and is_alike:
                renamed[index] = column
                answer.notes.append(f"“{labels[-1]}”一列当作“{self.wanted[index][-1]}”汇总，请核对")
        return renamed

    def _unit_of(self, header: int, column: int, unit_above: str) -> str:
        rows = range(max(0, header - max(map(len, self.wanted)) + 1), header + 1)
        return money_unit([self._cell(row, column) for row in rows], unit_above)

    def _read_amounts(self, rows: Sequence[list[str]], units: dict[int, str]) -> list[str]:
        """Write each count and amount in the rows as a plain number in the form's unit.

        `units` has the sheet's own unit of money for each such column. Return the notes.
        """
        notes = []
        for index, unit in units.items():
            name, wanted = self.wanted[index][-1], self.form.money_units[index]
            if unit and wanted and unit != wanted:
                notes.append(f"“{name}”是按{unit}填的，已换成{wanted}")
            filled = [row for row in rows if normalize(row[index]) not in NIL | TICKS]
            amounts = [amount_in(row[index], unit, wanted) for row in filled]
            is_of_numbers = wanted or any(amount is not None for amount in amounts)
            for row, amount in zip(filled, amounts, strict=True):
                if amount is not None:
                    row[index] = as_written(amount)
                elif is_of_numbers and self.form.shape.total:
                    notes.append(f"“{name}”里的“{row[index]}”不是一个数，合计不全")
        return notes

    def _total_notes(
        self, rows: Sequence[Row], header: int, columns: dict[int, int], units: dict[int, str]
    ) -> Iterator[str]:
        """Yield a note for each column whose rows do not add up to the township's own total."""
        firsts = ("".join("".join(row[:2]).split()) for row in self.own[header + 1 :])
        totals = [at for at, words in enumerate(firsts, header + 1) if _TOTAL.fullmatch(words)]
        for index, unit in units.items() if len(totals) == 1 else ():
            written = self._value(totals[0], columns[index])
            stated = amount_in(written, unit, self.form.money_units[index])
            added = column_total([row[index] for row in rows])
            if stated and added is not None and stated != added:
                name = self.wanted[index][-1]
                yield f"“{name}”的合计写的是{as_written(stated)}，各行加起来是{as_written(added)}"

    def _column_notes(
        self, header: int, columns: dict[int, int], records: Sequence[int]
    ) -> Iterator[str]:
        for index, labels in enumerate(self.wanted):
            if _is_for_town(labels) and index not in columns:
                yield f"少了“{labels[-1]}”一列，这一列空着"
        for column in range(max(map(len, self.rows))):
            labels = self._labels(header, column, 1)
            has_words = any("".join(self.own[row][column : column + 1]) for row in records)
            is_known = column in columns.values() or names_serial(labels) or names_town(labels)
            if has_words and not is_known:
                yield f"多了“{''.join(labels) or '没有表头的'}”一列，没有汇总进来"


def _is_for_town(labels: Labels) -> bool:
    """Return whether a township fills the column; the serial number and its name are added."""
    return bool(labels) and not (names_serial(labels) or names_town(labels))


def _text_of(sheet: Sheet, row: int, column: int) -> str:
    value = sheet.rows[row][column]
    words = value if isinstance(value, str) else displayed_text(sheet, (row, column))
    return " ".join((words or plain_text(value)).split())
