"""The data that says how to read a sheet. Rows and columns count from 1, as in a spreadsheet."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, ClassVar, Literal

from daibiao.lib.refusal import Refused
from daibiao.office.importing.plan.old_names import current_preset_names
from daibiao.office.importing.plan.weighty_fields import takes_several_columns

# What a column can be used for, besides a field of the register.
EXTRA = "@extra"  # kept in the remark, and consulted for ticks, states and sums
REMARK = "@remark"  # kept in the remark and never interpreted
IGNORE = "@ignore"
CROSS = "@cross"  # one side of a matrix: every cell is a record
USES = (EXTRA, REMARK, IGNORE, CROSS)
UNWANTED = "您说过这种表不导入，没有读入"

Layout = Literal["table", "sideways", "forms", "cards", "chain", "months"]
Unit = Literal["", "元", "万元"]
Operator = Literal[
    "fill_down",
    "section_to_column",
    "split_column",
    "merge_columns",
    "sum_columns",
    "split_rows",
    "group_rows",
    "drop_rows",
    "keep_rows",
    "unpivot",
    "pivot",
]


class PlanError(Refused):
    """A plan for reading a sheet is malformed or does not fit that sheet."""


class _Strict:
    __pydantic_config__: ClassVar[Any] = {"extra": "forbid"}


@dataclass
class ReshapingStep(_Strict):
    """One reshaping operator on columns given by name; `text` is its separator or search text."""

    op: Operator
    columns: list[str] = field(default_factory=list)
    text: str = ""


@dataclass
class ColumnPlan(_Strict):
    """How one column of a table is read.

    `use` is its field, or another use such as the remark. `words` maps a cell's text to the text
    that is read in its place. `block` counts from 0 where the columns repeat; each block has its
    own column for a field. `origin` says who chose the use: the `heading` states it, the `user`
    chose it, or it is guessed from the `content` or from a `similar` heading. A guess is asked
    about unless `confirmed`. `unit` is that of the bare numbers in a column of amounts, whatever
    its heading says.
    """

    name: str
    use: str
    origin: Literal["heading", "content", "similar", "user"] = "user"
    words: dict[str, str] = field(default_factory=dict)
    block: int = 0
    confirmed: bool = False
    unit: Unit = ""

    @property
    def is_guessed(self) -> bool:
        return self.origin in ("content", "similar") and not self.confirmed

    def repeats(self, first: ColumnPlan) -> bool:
        """Return whether this is the same column as `first` in a later block."""
        return self.block > first.block == 0 and self.name.rpartition("#")[0] == first.name


@dataclass
class SentenceSplit(_Strict):
    """A column of sentences, and the new columns (`parts`) into which their clauses are split."""

    column: str
    parts: list[str]
    rest_is_remark: bool = False


@dataclass
class RelatedPlan(_Strict):
    """A second register that gets records from a table, and which `rows` give them.

    `log`: each row is an opinion and each day a reception; `visitor_log`: a row is also a visitor.
    `moved` and `copied`: the rows with one of `words` in `column`. `named`: those that fill the
    field `name`, or an opinion's `content`. `by_title`: sessions go to one register, other events
    to the other.
    """

    register: str
    rows: Literal["log", "visitor_log", "moved", "copied", "named", "by_title"]
    columns: list[ColumnPlan] = field(default_factory=list)
    column: str = ""
    word_field: str = ""  # takes the word in `column`, besides that column's own field
    words: list[str] = field(default_factory=list)


@dataclass
class Fingerprint(_Strict):
    """Hashes by which a table is found in a later version of its workbook."""

    header: list[int] = field(default_factory=list)
    title: str = ""
    rows: list[list[int]] = field(default_factory=list)
    row_below: list[int] = field(default_factory=list)


@dataclass
class Override(_Strict):
    """A value for `field` in the listed rows, overriding the fixed value set for all rows."""

    field: str
    text: str
    rows: list[int]


@dataclass
class RegisterChoices(_Strict):
    """The settings for reading a table that apply only while it is read as one register."""

    columns: list[ColumnPlan] = field(default_factory=list)
    constants: dict[str, str] = field(default_factory=dict)
    related: bool = True


@dataclass
class TablePlan(_Strict):
    """How one table is read.

    The range starts at the header, which takes `header_size` rows (columns, if sideways); titles
    start at `title_row`. `presets` (with `splits`) are built-in reshapings and `rules` (with
    `feeds`) row rules; None until detected. `blocks` says whether the columns repeat, `related`
    whether the rows may feed other registers. `constants` give a field the same text in every
    row, or in its `constant_rows` only. `confirmed`: a user vouched that it is the congress's
    table. `set_aside` keeps the choices made under other registers, for a user who goes back to
    one. `continues` names the sheet whose columns a table without a header has taken.
    `copies_to` stands in earlier plans; every logged training and inspection is now copied.
    `overrides` are applied in order, after the constants. `event_kinds` are the kinds that a user
    chose for a log's rows, by their titles.
    """

    register: str | None = None
    status: Literal["read", "unknown", "skip"] = "read"
    layout: Layout = "table"
    title_row: int = 1
    first_row: int = 1
    last_row: int | None = None
    first_column: int = 1
    last_column: int | None = None
    header_size: int = 1
    steps: list[ReshapingStep] = field(default_factory=list)
    presets: list[str] | None = None
    splits: list[SentenceSplit] = field(default_factory=list)
    rules: list[str] | None = None
    feeds: list[RelatedPlan] = field(default_factory=list)
    disabled: list[str] = field(default_factory=list)
    blocks: Literal["none", "beside", "timed"] = "none"
    columns: list[ColumnPlan] = field(default_factory=list)
    constants: dict[str, str] = field(default_factory=dict)
    constant_rows: dict[str, list[int]] = field(default_factory=dict)
    overrides: list[Override] = field(default_factory=list)
    event_kinds: dict[str, str] = field(default_factory=dict)
    related: bool = True
    copies_to: list[str] = field(default_factory=list)
    confirmed: bool = False
    edited: bool = False
    continues: str = ""
    reason: str = ""
    alternatives: list[str] = field(default_factory=list)
    set_aside: dict[str, RegisterChoices] = field(default_factory=dict)
    fingerprint: Fingerprint = field(default_factory=Fingerprint)

    def __post_init__(self) -> None:
        if self.presets is not None:
            self.presets = current_preset_names(self.presets)
        self.disabled = current_preset_names(self.disabled)

    @property
    def has_columns(self) -> bool:
        """Whether the layout has columns to assign to fields; the others have fixed fields."""
        return self.layout in ("table", "sideways", "forms")

    def column(self, name: str) -> ColumnPlan | None:
        return next((column for column in self.columns if column.name == name), None)

    def set_uses(self, uses: Mapping[str, str]) -> None:
        """Assign columns to the fields or uses that a user chose, by column name.

        A column that had such a field loses it, unless the field is an amount summed over columns.
        """
        columns, code = self.columns, self.register or ""
        changed = [c for c in columns if uses.get(c.name, c.use) != c.use]
        new = {c.name: uses[first.name] for first in changed for c in columns if c.repeats(first)}
        new |= {column.name: uses[column.name] for column in changed}
        taken = {(new[c.name], c.block) for c in columns if new.get(c.name, EXTRA) not in USES}
        for column in columns:
            if column.name in new:
                column.use, column.origin, column.words = new[column.name], "user", {}
            elif (column.use, column.block) in taken and not takes_several_columns(
                code, column.use
            ):
                column.use, column.origin, column.words = EXTRA, "user", {}

    def covers(self, row: int) -> bool:
        return self.first_row <= row <= (self.last_row or row)


@dataclass
class PlanEdit(_Strict):
    """A replaced cell, or a row that is skipped or read as a record whatever it looks like.

    `anchor` holds the hashes of the row's original cells, so that the edit can follow its row.
    """

    row: int
    column: int = 1
    text: str = ""
    action: Literal["replace", "skip", "record"] = "replace"
    anchor: list[int] = field(default_factory=list)


@dataclass
class SheetPlan(_Strict):
    """How a sheet is read: the plans of its tables, and the user's cell and row edits.

    `digest` is the file's hash; `key` stays the same across its versions. `rewrites` are the
    sheet-wide preparations that took effect, `disabled` those switched off.
    """

    sheet: str
    file: str = ""
    digest: str = ""
    key: str = ""
    tables: list[TablePlan] = field(default_factory=list)
    edits: list[PlanEdit] = field(default_factory=list)
    rewrites: list[str] = field(default_factory=list)
    disabled: list[str] = field(default_factory=list)

    @property
    def has_chosen_columns(self) -> bool:
        return any(column.origin == "user" for table in self.tables for column in table.columns)

    @property
    def edited(self) -> bool:
        return bool(self.edits or self.disabled) or any(table.edited for table in self.tables)


@dataclass
class PlanFile(_Strict):
    version: Literal[1]
    sheets: list[SheetPlan]
