"""Read the rows of a list from the file that a township sent back, however it was changed."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from daibiao.county.lists.form import ListForm, Row, names_serial, names_town
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import Sheet, read_bytes
from daibiao.lib.sheets.formats import displayed_text
from daibiao.papers.reports.reader.tables.form_cells import bare_label
from daibiao.text.documents.blanks import is_example_row, is_spare_row
from daibiao.text.documents.reader_xlsx import plain_text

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


def read_answer(form: ListForm, name: str, content: bytes) -> ListAnswer:
    """Return the rows of each visible sheet that has the form's headings. Raises Refused."""
    answer, has_table = ListAnswer(), False
    for sheet in (one for one in read_bytes(content, name=name) if not one.hidden):
        if len(sheet.rows) > MAX_ROWS or any(any(row[MAX_COLUMNS:]) for row in sheet.rows):
            raise Refused(f"超过{MAX_ROWS}行或{MAX_COLUMNS}列，请拆开再报。")
        has_table |= _SheetReader(form, sheet).read_into(answer)
    if not has_table:
        raise Refused("找不到下发的表头，请核对是不是这张表。")
    answer.senders += [*sorted(answer.towns_in_rows), name]
    answer.notes = [*dict.fromkeys(answer.notes)]
    return answer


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

    def read_into(self, answer: ListAnswer) -> bool:
        """Add the sheet's rows to the answer, and return whether it has the form's headings."""
        header, columns = self._find_header()
        if not columns:
            return False
        above = ("".join(row) for row in self.own[:header])
        answer.senders += [found[1] for line in above if (found := _SENDER.search(line))]
        heads = [*map(self._bare_row, range(header + 1))]
        records = [at for at in range(header + 1, len(self.rows)) if self._is_record(at, heads)]
        shown = [number for number in records if number not in self.sheet.hidden_rows]
        if hidden := len(records) - len(shown):
            answer.notes.append(f"有{hidden}行被隐藏或筛选掉了，没有计入")
        answer.notes += self._column_notes(header, columns, shown)
        rows = [self._in_form_order(number, columns) for number in shown]
        answer.rows += rows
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
