"""A county's form with a row for each record, and that form with all townships' rows in it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate

from daibiao.county.lists.amounts import as_written, column_total, money_unit
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file
from daibiao.papers.reports.filling.lists.layout import money_unit_above
from daibiao.papers.reports.reader.tables.column_sums import adds_up
from daibiao.papers.reports.reader.tables.form_cells import CellKind, bare_label, kind_of
from daibiao.papers.reports.reader.tables.list_shapes import ListShape, find_list_shapes
from daibiao.text.documents.blanks import BLANK
from daibiao.text.documents.file_changes import (
    AddedLine,
    ListRows,
    NotFillable,
    ReadsOtherwise,
    Replacement,
)
from daibiao.text.documents.file_cleaning import clean_file
from daibiao.text.documents.sheet_filling import fill_workbook
from daibiao.text.documents.word_filling import replace_words

MAX_JOINED_CELLS = {"xlsx": 200_000, "docx": 30_000}
_SERIAL = lazy_re("序号?|序列|[Nn][Oo]\\.?")
_TOWN = lazy_re("(?:所[在属])?(?:乡镇街道|乡镇|镇街|街道|镇|乡)(?:名称|别)?|填报单位")
# A table of figures has these beside its counts, and is no list for that.
_OF_THE_SENDER = lazy_re("备注|说明|单位(?:名称)?|(?:填[报表]|联系|负责|审核).*|电话|手机")
Row = Sequence[str]


@dataclass(frozen=True)
class TownRows:
    """The rows of one township, each with the form's columns. None at all is an answer too."""

    town: str
    rows: Sequence[Row]


@dataclass(frozen=True)
class ListForm:
    """The first list of an `upload`, whose rows wait for records."""

    upload: UploadedReport
    shape: ListShape

    @classmethod
    def read(cls, content: bytes) -> ListForm:
        """Raises Refused unless the file is a Word or Excel form with such a list."""
        upload = parse_file(content)
        shapes = (one for one in find_list_shapes(upload.text) if not one.is_typed)
        shape = next((one for one in shapes if _has_empty_cell(one)), None)
        if shape is None or not upload.is_word_file:
            raise Refused("看不出哪里是一条记录填一行。请用表头下面留着空行的 Word 或 Excel 表。")
        return cls(upload, shape)

    @property
    def labels(self) -> list[tuple[str, ...]]:
        """The headings over each column, without their brackets; none over a covered one."""
        return [tuple(map(bare_label, headings)) for headings in self.shape.headings]

    @property
    def serial_column(self) -> int | None:
        return next((at for at, own in enumerate(self.labels) if names_serial(own)), None)

    @property
    def town_column(self) -> int | None:
        return next((at for at, own in enumerate(self.labels) if names_town(own)), None)

    @cached_property
    def summed_columns(self) -> list[int]:
        """The columns whose headings may stand over counts or money."""
        return [
            at
            for at, headings in enumerate(self.shape.headings)
            if headings and kind_of(headings[-1]) is CellKind.NUMBER and adds_up(headings)
            if at not in {self.serial_column, self.town_column}
        ]

    @cached_property
    def money_units(self) -> list[str]:
        """元 or 万元 for each column of money, and "" for any other."""
        above = money_unit_above(self.shape.above)
        return [money_unit(headings, above) for headings in self.shape.headings]

    @property
    def lists_records(self) -> bool:
        """Whether it asks for words in each row, and not for one row of figures from each town."""
        asked = [
            headings[-1]
            for headings, own in zip(self.shape.headings, self.labels, strict=True)
            if own
            and not (names_serial(own) or names_town(own) or _OF_THE_SENDER.fullmatch(own[-1]))
        ]
        return len(self.shape.rows) > 1 and any(
            kind_of(one) is not CellKind.NUMBER for one in asked
        )

    def joined(
        self, answers: Sequence[TownRows], missing: Sequence[str] = (), refused: Sequence[str] = ()
    ) -> bytes:
        """Return the form with the rows numbered through and totalled.

        The `missing` townships and the `refused` files are named below.
        Raises Refused if the file cannot hold them.
        """
        rows, ending = [*self._numbered_rows(answers)], self.upload.ending
        if len(rows) * len(self.labels) > (limit := MAX_JOINED_CELLS[ending]):
            raise Refused(f"汇总起来有{len(rows)}行，超过了{limit}格。请分几次汇总。")
        text = self.upload.text
        first = next(cell.start for cell in self.shape.rows[0] if cell.text == BLANK)
        header, last = (
            text.count("\n", 0, self.shape.start) - 1,
            text.count("\n", 0, self.shape.end),
        )
        lists = [ListRows(first, rows)] if rows else []
        lacking = (("未报", missing), ("没有汇总的文件", refused))
        lines = [f"{label}：{'、'.join(names)}" for label, names in lacking if names]
        notes = [AddedLine(last, header, line) for line in (*self._remarks(answers), *lines)]
        changes = [*self._totals(rows)], lists, notes
        try:
            write = fill_workbook if ending == "xlsx" else replace_words
            return clean_file(write(self.upload.package, *changes)).package
        except NotFillable as error:
            place = error.place if isinstance(error, ReadsOtherwise) else "有的内容"
            raise Refused(f"{place}填不进这张表，没有汇总。请检查表里合并的格。") from error

    def _numbered_rows(self, answers: Sequence[TownRows]) -> Iterator[Row]:
        serial, town_column = self.serial_column, self.town_column
        pairs = ((answer.town, row) for answer in answers for row in answer.rows)
        for number, (town, row) in enumerate(pairs, 1):
            cells = [*row]
            if serial is not None:
                cells[serial] = str(number)
            if town_column is not None:
                cells[town_column] = cells[town_column] or town
            yield cells

    def _totals(self, rows: Sequence[Row]) -> Iterator[Replacement]:
        """Yield the sum of each column of counts for the 合计 row; a formula there stays."""
        total = self.shape.total
        covered = {at for at, inset in self.upload.document.draft.insets if inset.joins}
        for column in self.summed_columns if total else ():
            cell = total[min(column, len(total) - 1)]
            is_empty = cell.text in {"", BLANK} and cell.start not in covered
            number = column_total([row[column] for row in rows])
            if number is not None and (is_empty or column >= len(total)):
                yield Replacement(cell.start, cell.start, as_written(number), column=column)

    def _remarks(self, answers: Sequence[TownRows]) -> Iterator[str]:
        """Yield a line that says whose the rows are, where the form has no column for that."""
        ends = accumulate(len(answer.rows) for answer in answers)
        spans = [
            f"第{end - len(one.rows) + 1}至{end}行为{one.town}"
            if one.rows[1:]
            else f"第{end}行为{one.town}"
            for one, end in zip(answers, ends, strict=True)
            if one.rows
        ]
        if self.town_column is None and spans:
            yield f"注：{'，'.join(spans)}。"


def _has_empty_cell(shape: ListShape) -> bool:
    return any(cell.text == BLANK for cell in shape.rows[0])


def names_serial(labels: Sequence[str]) -> bool:
    return bool(labels) and bool(_SERIAL.fullmatch(labels[-1]))


def names_town(labels: Sequence[str]) -> bool:
    return bool(labels) and bool(_TOWN.fullmatch(labels[-1]))
