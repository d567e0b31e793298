"""Score how well a column's cells fit a kind of column, from 0 (none) to 1 (all)."""

import datetime as dt
import re
from collections.abc import Callable, Iterable, Sequence
from functools import cached_property
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts, dates
from daibiao.lib.cell_text import is_ditto, is_nothing, remove_spaces
from daibiao.lib.names import read_name, read_names
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import ERRORS
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.parsing.cells import accepts_words, are_people, as_text, cell_parser_for
from daibiao.office.parsing.choice_matching import (
    match_choice_codes,
    parse_congress_levels,
    parse_yes_no,
)
from daibiao.office.parsing.schemas import NO_CHOICE, ImportField, unsure_words
from daibiao.office.parsing.words import plain_cell
from daibiao.office.parsing.yes_or_no import WAGE_FIELDS, are_opposites, is_payer

_NAME = re.compile(r"[一-鿿㐀-䶿·]{2,4}")
# a post is nobody's name: 副主席, 文书
_POST = re.compile(
    r".{0,2}(?:主席|书记|[镇乡村组所站队]长|主任|委员|文书|秘书|干事|干部|专干|会计|助理|人大办|各代表)"
)
_PLACE = re.compile(r"(村|社区|居委会|村委会|组|社|庄|镇政府|乡政府|机关)$|选区")
_HOME = re.compile(r"之家|站|机关|家$|村|社区|室|合作社")
_UNIT = re.compile(r"(所|办|中心|站|局|院|校|政府|委|会|公司|学|厂|部|组|队|科|室)$")
_A_TOWN = re.compile(r"[^镇乡县市区级、本]{2,6}[镇乡县]")  # 雁垴乡 says where, not at which level
_SEASON = re.compile(
    r"(20\d{2}年)?(第?[一二三四1-4]季度|[上下]半年|全年|[春夏秋冬]季|年[初中底末])"
)
# 市代表1人、区代表3人、镇代表8人 and 王一等12名代表
_A_GROUP = re.compile(
    r"(?>[^\d、，,；;]{1,8}\d+(?:人次|[人名位])[、，,；;和及]?(?!\d))+|[^\d]{0,16}?\d+[名人位](?:代表|群众|村民|选民)"
)
_NONE_OF_IT = re.compile(r"(?:本次|暂)?(?:没有?|无)([一-鿿]{2,6})")
_NTH = re.compile(r"\s*第")  # 第三次 is no number of people
SAMPLE_SIZE = 60
MIN_CELLS_TO_REPEAT = 8
MIN_CELLS_TO_VARY = 6
MIN_WORDS = 4
# characters
MAX_AMOUNT_LENGTH = 20
MAX_GROUP_LIST_LENGTH = 60
MIN_FIT = 0.5
MIN_GOOD_FIT = 0.8
NAME_LENGTH_LIMIT = 5
_BOX = "□"
MAX_CELL_LINE_LENGTH = 12
MAX_SHORT_TEXT_LENGTH = 10  # characters; longer cells are descriptions, not choices


class ColumnSample:
    """A sample of a column's cells, which caches how well each kind of field fits."""

    def __init__(
        self, cells: Iterable[Any], denials: Sequence[str] = (), blank_count: int = 0
    ) -> None:
        self.cells = tuple(cells)
        self.denied = len(denials)  # cells that say 无, × or a stroke
        self.denials = [word for word in denials if not is_nothing(word)]
        self.blank_count = blank_count
        self._fits: dict[tuple[Kind, str, bool, bool], float] = {}

    def fit(self, field: ImportField) -> float:
        """Return the share of cells that the field could hold, from 0 to 1; 0.7 without cells."""
        if field.name in WAGE_FIELDS and self.cells and all(map(is_payer, self.cells)):
            return 1.0  # under 工资关系 stands who pays
        if field.kind is Kind.YES_NO and self.are_opposites:
            return 1.0
        kind = field.kind, field.choices, field.of_people, accepts_words(field)
        if kind not in self._fits:
            self._fits[kind] = _fit(field, self.cells)
        return self._fits[kind]

    def loose_fit(self, choice: ImportField) -> float:
        """Return the share of cells that fit a choice, counting ambiguous words (调解成功) too."""
        asked = unsure_words(choice.choices)
        known = [c for c in self.cells if asked.get(plain_cell(str(c)), NO_CHOICE) == NO_CHOICE]
        others = ColumnSample(known).fit(choice) if known else 1.0
        return 1 - (1 - others) * len(known) / max(len(self.cells), 1)

    def is_plausible_for(self, field: ImportField) -> bool:
        """Whether the cells could be meant for the field: not names for a number, for example."""
        if field.kind in (Kind.NUMBER, Kind.MONEY):
            return self.fit(field) > 0 or accepts_words(field)
        if field.kind in (Kind.PHONE, Kind.ID_NUMBER):
            return self.fit(field) > 0  # 上门 under 怎么联系的 is no telephone
        if field.kind is Kind.YES_NO:
            return self.fit(field) >= MIN_FIT
        if field.kind in (Kind.CHOICE, Kind.CHOICES):
            length = sum(len(str(cell)) for cell in self.cells if _BOX not in str(cell))
            short = length <= MAX_SHORT_TEXT_LENGTH * len(self.cells)  # ☑满意 □基本满意 is a choice
            return short or self.fit(field) >= MIN_GOOD_FIT
        return True

    @cached_property
    def has_chinese(self) -> bool:
        """Whether any cell has Chinese text; 9920 and checked cannot be a subject."""
        return any("\u4e00" <= sign <= "\u9fff" for cell in self.cells for sign in str(cell))

    @cached_property
    def is_repetitive(self) -> bool:
        """Whether there are at least 8 cells, and each value occurs four times on average."""
        return len(self.cells) >= MIN_CELLS_TO_REPEAT and len(set(self.cells)) * 4 <= len(
            self.cells
        )

    @cached_property
    def are_opposites(self) -> bool:
        """Whether the cells hold just one word and its negation."""
        return are_opposites({*self.cells, *self.denials})

    @cached_property
    def has_enough(self) -> bool:
        """Whether there are enough texts to judge: several, or one in every row."""
        words = len(self.texts.cells)
        return words >= MIN_WORDS or words == len(self.cells) + self.blank_count + self.denied > 0

    @cached_property
    def repeats(self) -> bool:
        """Whether values occur twice on average, which is all that a short table can show."""
        return len(self.cells) >= MIN_CELLS_TO_VARY and len(set(self.cells)) * 2 <= len(self.cells)

    @cached_property
    def names_people(self) -> bool:
        """Whether most cells hold nothing but names."""
        return sum(map(are_people, self.cells)) * 2 >= len(self.cells) > 0

    @cached_property
    def looks_like_choice(self) -> bool:
        """Whether the column repeats a few values that are not personal names."""
        return self.is_repetitive and not self.names_people

    @cached_property
    def texts(self) -> ColumnSample:
        """A sample of only this column's text cells."""
        return ColumnSample(cell for cell in self.cells if isinstance(cell, str))


def sample_column(rows: Sequence[Sequence[Any]], column: int, heading: str = "") -> ColumnSample:
    """Return a sample of the column's meaningful cells, skipping its repeated heading."""
    cells: list[Any] = []
    denials: list[str] = []
    blank_count = 0
    for row in rows:
        value = cell_at(row, column)
        if value in ("", None):
            blank_count += 1
            continue
        if isinstance(value, str):
            if value.strip() == heading or is_ditto(value) or _is_footnote(value, row):
                continue
            if value in ERRORS:  # #DIV/0! among numbers says nothing of the column
                continue
            if is_nothing(value) or _negates_heading(value, heading):
                denials.append(value)
                continue
        cells.append(value)
        if len(cells) == SAMPLE_SIZE:
            break
    return ColumnSample(cells, denials, blank_count)


def _negates_heading(value: str, heading: str) -> bool:
    """Whether the cell says that there is none of what its heading names."""
    denied = _NONE_OF_IT.fullmatch(value.strip())
    return denied is not None and set(denied[1]) <= set(heading)


def _is_footnote(value: str, row: Sequence[Any]) -> bool:
    """Whether the cell is a long text alone in its row, so a note (填表人：…) and not data."""
    return len(value) > MAX_CELL_LINE_LENGTH and sum(cell not in ("", None) for cell in row) == 1


def _fit(field: ImportField, cells: Sequence[Any]) -> float:
    if not cells:
        return 0.7
    special = _special_fit(field, cells)
    if special is not None:
        return special
    test = _TESTS.get(field.kind)
    return _share(cells, test) if test else _text_fit(cells)


_AWAY = frozenset({"leave", "absent"})


def _special_fit(field: ImportField, cells: Sequence[Any]) -> float | None:
    """Return the share of fitting cells for fields with special tests, such as choices.

    Returns None if the ordinary test for the field's type applies.
    """
    if field.kind is Kind.CHOICE:
        return _share(cells, lambda cell: _is_chosen(field.choices, as_text(cell)))
    if accepts_words(field) and any(isinstance(cell, str) for cell in cells):
        read = cell_parser_for(field)
        return _share(cells, lambda cell: read(cell).value is not None)
    minimum = 1 if field.name in _AWAY else 2  # 没请假没来的: 何金水
    if field.of_people and any(
        are_people(cell) and len(read_names(cell)) >= minimum for cell in cells
    ):
        return _share(cells, lambda cell: _is_amount(cell) or are_people(cell))
    if field.kind is Kind.HOME and not any(_HOME.search(str(cell)) for cell in cells):
        people = _share(cells, lambda cell: may_be_a_name(str(cell))) >= MIN_FIT
        return 0.0 if people else min(MIN_FIT, _share(cells, _TESTS[Kind.HOME]))
    counted = field.of_people and any(isinstance(c, str) and _NTH.match(c) for c in cells)
    return 0.0 if counted else None


def _is_chosen(choices: str, text: str) -> bool:
    return (
        bool(match_choice_codes(choices, text)) or outcomes.infer_outcome(choices, text) is not None
    )


def _share(cells: Sequence[Any], test: Callable[[Any], bool]) -> float:
    return sum(map(test, cells)) / len(cells)


def _text_fit(cells: Sequence[Any]) -> float:
    return 1 - 0.5 * _share(cells, lambda cell: is_date(cell) or not isinstance(cell, str))


def is_date(cell: Any) -> bool:
    """Whether the cell is a date, as a date value, a text or a serial number."""
    if isinstance(cell, dt.date):
        return True
    if isinstance(cell, str) and (len(cell) > 40 or cell.rstrip()[-1:] in "%％"):
        return False
    written = dates.read(cell)
    return bool(written.days) and written.days[0].month is not None and len(written.rest) < 6


def _is_season(cell: Any) -> bool:
    """Whether the cell names a season (第一季度), which may stand where days stand."""
    return isinstance(cell, str) and bool(_SEASON.fullmatch(remove_spaces(cell)))


def _is_amount(cell: Any) -> bool:
    if isinstance(cell, int | float):
        return True
    if not isinstance(cell, str) or len(cell) > MAX_GROUP_LIST_LENGTH:
        return False
    if _A_GROUP.fullmatch(remove_spaces(cell)):
        return True
    if len(cell) > MAX_AMOUNT_LENGTH:
        return False
    return amounts.read_text(cell).value is not None or bool(
        re.search(r"几|未统计|若干|不详", cell)
    )


def _is_name(cell: Any) -> bool:
    name = read_name(str(cell)) if isinstance(cell, str) else None
    plain = name and _NAME.fullmatch(name.text) and not _POST.fullmatch(name.text)
    return bool(name and plain and not _UNIT.search(name.text))


def _are_names(cell: Any) -> bool:
    names = read_names(cell) if isinstance(cell, str) else ()
    return bool(names) and all(
        _NAME.fullmatch(name.text) and not _POST.fullmatch(name.text) for name in names
    )


def _is_short(cell: Any) -> bool:
    return isinstance(cell, str) and len(remove_spaces(cell)) <= 12


def _may_be_home(text: str) -> bool:
    return bool(_HOME.search(text)) or (1 < len(text) < NAME_LENGTH_LIMIT and not text.isdigit())


def _is_village(cell: Any) -> bool:
    return _is_short(cell) and bool(
        _PLACE.search(remove_spaces(cell)) or len(remove_spaces(cell)) <= 3
    )


def _is_phone(cell: Any) -> bool:
    return len(re.sub(r"\D", "", str(cell).removesuffix(".0"))) in range(7, 14)


_TESTS: dict[Kind, Callable[[Any], bool]] = {
    Kind.DATE: lambda cell: is_date(cell) or _is_season(cell),
    Kind.MONTH: lambda cell: is_date(cell) or bool(re.search(r"月|季|年", str(cell))),
    Kind.NUMBER: _is_amount,
    Kind.MONEY: _is_amount,
    Kind.PERSON: _is_name,
    Kind.PERSONS: _are_names,
    Kind.NAMES: _are_names,
    Kind.VILLAGE: _is_village,
    Kind.VILLAGES: lambda cell: isinstance(cell, str) and len(cell) < 120,
    Kind.HOME: lambda cell: isinstance(cell, str) and _may_be_home(cell),
    Kind.UNIT: lambda cell: isinstance(cell, str) and bool(_UNIT.search(remove_spaces(cell))),
    Kind.PHONE: _is_phone,
    Kind.ID_NUMBER: lambda cell: len(remove_spaces(str(cell))) in range(15, 20),
    Kind.YES_NO: lambda cell: parse_yes_no(str(cell).removesuffix(".0")) is not None,
    Kind.CHOICES: lambda cell: (
        bool(parse_congress_levels(str(cell))) and not _A_TOWN.fullmatch(str(cell))
    ),
}
