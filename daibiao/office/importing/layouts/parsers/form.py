"""Parse forms: labels with their values beside them, in consecutive records or one per sheet."""

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import is_known
from daibiao.office.importing.layouts.tables.row_kinds import is_fill_in, margin_kind
from daibiao.office.parsing.cells import as_text
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.spelling import plain

MIN_LABELS = 3
MIN_KNOWN = 2
_REST = "没有栏目的几格"
_GROUP_NAME = "小组名称"
_MEETING_NAME = "会议名称"
_MEETING = frozenset({"会议名称", "会议", "会次", "名称"})
_A_SESSION = re.compile(r"第?[一二三四五六七八九十]+次(?:会议|人代会|代表大会)")
_DOCUMENT_SUFFIX = re.compile(r"(?:基本)?(?:情况|登记|记录|信息|统计)*(?:表|簿|单|册)?$")
_LABEL = re.compile(r"[㐀-鿿（）()、/\s]{2,12}[:：]?")


class LabelledValue(NamedTuple):
    """A form's label and its value; `column` and `place` are their column indexes."""

    column: int
    label: str
    place: int
    value: Any


@dataclass
class FilledForm:
    """One filled form in the sheet rows `first` to `last`; `cells` has its labels and values."""

    first: int
    last: int
    cells: list[tuple[ColumnHeading, int, Any]] = field(default_factory=list)
    labels: set[str] = field(default_factory=set)
    caption: str = ""  # a line of its own right above: 第二代表小组

    def add(self, at: int, pairs: list[LabelledValue]) -> None:
        for pair in pairs:
            self.labels.add(plain(pair.label))
            self.cells.append((ColumnHeading(pair.place, pair.label), at, pair.value))
        self.last = at

    def add_continuation(self, at: int, filled: list[tuple[int, Any]]) -> None:
        """Add an unlabelled row directly below the form.

        A single text under a value continues it; anything else goes under a catch-all label.
        """
        if at != self.last + 1 or margin_kind(remove_spaces(str(filled[0][1]))):
            return
        heading, above, previous = self.cells[-1]
        alone = len(filled) == 1
        if alone and (heading.column != filled[0][0] or heading.text == _REST):
            return  # the title of the next form
        text = " ".join(as_text(value) for _, value in filled)
        if previous not in ("", None) and (alone or heading.text == _REST):
            self.cells[-1] = heading, above, f"{as_text(previous)}\n{text}"
        else:
            self.cells.append((ColumnHeading(filled[0][0], _REST), at, text))
        self.last = at


def find_forms(
    rows: Sequence[Sequence[Any]],
    start: int,
    end: int,
    printed: Collection[tuple[int, int]] = frozenset(),
) -> list[FilledForm]:
    """Return the filled label-and-value forms in the rows; a repeated label starts a new one.

    `printed` holds the (row, column) of the labels, if the form's template is known.
    """
    forms: list[FilledForm] = []
    current: FilledForm | None = None
    label_columns = _label_columns(rows[start:end])
    for at in range(start, end):
        filled = [(c, value) for c, value in enumerate(rows[at]) if value not in ("", None)]
        given = [column for row, column in printed if row == at]
        pairs = list(
            _printed_pairs(filled, sorted(given)) if printed else _pairs(filled, label_columns)
        )
        if not pairs:
            if current is not None and filled:
                current.add_continuation(at, filled)
            continue
        if current is None or any(plain(pair.label) in current.labels for pair in pairs):
            current = FilledForm(at, at, caption=_sole_text(rows[at - 1]) if at else "")
            forms.append(current)
        current.add(at, pairs)
    return [record for record in forms if _is_filled(record)]


def _sole_text(row: Sequence[Any]) -> str:
    cells = [value for value in row if value not in ("", None)]
    return as_text(cells[0]) if len(cells) == 1 else ""


def _is_filled(record: FilledForm) -> bool:
    """Whether the cells make a real form: several rows, known labels, and a third filled in."""
    filled = sum(value not in ("", None) for _, _, value in record.cells)
    known = sum(is_known(heading.text) for heading, _, _ in record.cells)
    is_multirow = len({at for heading, at, _ in record.cells if heading.text != _REST}) > 1
    enough = known >= MIN_KNOWN and len(record.labels) >= MIN_LABELS
    return is_multirow and enough and filled * 3 >= len(record.cells)


def _label_columns(rows: Sequence[Sequence[Any]]) -> set[int]:
    """Return the columns in which at least half of the cells are known form labels."""
    known, others = Counter[int](), Counter[int]()
    for row in rows:
        filled = [c for c, value in enumerate(row) if value not in ("", None)]
        if len(filled) > 1:
            for c in filled:
                (known if is_known(row[c]) else others)[c] += 1
    return {c for c, times in known.items() if times >= others[c]}


def _pairs(filled: list[tuple[int, Any]], label_columns: set[int]) -> Iterator[LabelledValue]:
    """Yield a row's labels with their values; an unknown label is recognised by position."""
    if any(is_fill_in(str(value)) for _, value in filled) and not _any_known(filled):
        return
    labels = list(_labels(filled, label_columns))
    for i, following in zip(labels, [*labels, len(filled)][1:], strict=True):
        column, label = filled[i]
        values = filled[i + 1 : following]
        place = values[0][0] if values else column + 1
        yield LabelledValue(column, str(label), place, _join_values([value for _, value in values]))


def _printed_pairs(filled: list[tuple[int, Any]], labels: list[int]) -> Iterator[LabelledValue]:
    """Yield each label of a known template in the row, with the cells up to the next label."""
    texts = dict(filled)
    for column, following in zip(labels, [*labels[1:], None], strict=bool(labels)):
        values = [
            (c, value) for c, value in filled if c > column and (following is None or c < following)
        ]
        place = values[0][0] if values else column + 1
        value = _join_values([value for _, value in values])
        yield LabelledValue(column, str(texts[column]), place, value)


def _any_known(filled: list[tuple[int, Any]]) -> bool:
    return any(is_known(value) for _, value in filled)


def _labels(filled: list[tuple[int, Any]], label_columns: set[int]) -> Iterator[int]:
    """Yield the indexes in `filled` of a form row's labels.

    Those are known labels, and short words in a column of labels or after a value.
    """
    begun = valued = False
    for i, (column, value) in enumerate(filled):
        due = (begun and valued) or column in label_columns
        is_label = is_known(value) or (due and _may_be_label(filled, i))
        if is_label and begun and not valued and column not in label_columns:
            # 停用 right beside 目前状况 is its value, though it heads a column elsewhere
            is_label = filled[i - 1][0] not in label_columns or column > filled[i - 1][0] + 1
        begun, valued = begun or is_label, not is_label
        if is_label:
            yield i


def _may_be_label(filled: list[tuple[int, Any]], i: int) -> bool:
    """Whether cell `i` is a short Chinese word followed by a value, so may be a form label."""
    value = filled[i][1]
    followed = i + 1 < len(filled) and not is_known(filled[i + 1][1])
    return followed and isinstance(value, str) and bool(_LABEL.fullmatch(value.strip()))


def _join_values(cells: list[Any]) -> Any:
    """Join the cells beside a label into one value: 61 | 人 → 61人, but 53 | 56 → 53、56."""
    if len(cells) < 2:
        return cells[0] if cells else ""
    numbers = sum(isinstance(cell, int | float) for cell in cells)
    return ("、" if numbers > 1 else "").join(map(as_text, cells))


def as_table(
    sheet: Sheet, forms: list[FilledForm]
) -> tuple[list[ColumnHeading], Sheet, list[list[int]]]:
    """Return the forms as a table: headings, a sheet with a row each, each cell's source row."""
    _add_caption_names(forms)
    words = {plain(h.text): h.text for record in forms for h, _, _ in reversed(record.cells)}
    order = {word: 0 for record in forms for word in (plain(h.text) for h, _, _ in record.cells)}
    order = {word: at for at, word in enumerate(order)}
    headings = [ColumnHeading(at, words[word]) for word, at in order.items()]
    flat = Sheet(sheet.name, [[""] * len(order) for _ in forms])
    places = [[record.first] * len(order) for record in forms]
    for i, record in enumerate(forms):
        for heading, at, value in record.cells:
            column = order[plain(heading.text)]
            flat.rows[i][column] = value
            places[i][column] = at
            spot = (at, heading.column)
            if spot in sheet.comments:
                flat.comments[i, column] = sheet.comments[spot]
            if spot in sheet.struck:
                flat.struck.add((i, column))
    return headings, flat, places


def _add_caption_names(forms: list[FilledForm]) -> None:
    """Add each form's caption as its group or meeting name, where it is one: 第二代表小组."""
    captions = {record.caption for record in forms}
    named = len(forms) > 1 and len(captions) == len(forms) and "" not in captions
    if named and all(text.endswith("组") for text in captions):
        for record in forms:
            record.cells.append((ColumnHeading(0, _GROUP_NAME), record.first - 1, record.caption))
    elif (
        captions
        and all(map(_A_SESSION.search, captions))
        and not any(_MEETING & r.labels for r in forms)
    ):
        for record in forms:
            name = _DOCUMENT_SUFFIX.sub("", record.caption)
            record.cells.append((ColumnHeading(0, _MEETING_NAME), record.first - 1, name))
