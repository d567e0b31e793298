"""One column of a register: its heading in Excel, its field, its kind, its help.

The list page, the form, the Excel template and the import all read this declaration.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from enum import StrEnum
from functools import cache
from typing import Any

from django.db.models import Expression, TextChoices

from daibiao.core.registers.import_defaults import ParsedLineView
from daibiao.core.registers.import_hints import ColumnImportHints
from daibiao.lib.typed_dates import Timing

NO_HINTS = ColumnImportHints()


class Kind(StrEnum):
    """The type of a column's values."""

    TEXT = "text"
    NUMBER = "number"
    MONEY = "money"  # yuan
    DATE = "date"
    MONTH = "month"  # a day or only a month: birth dates, deadlines
    CHOICE = "choice"
    CHOICES = "choices"
    YES_NO = "yes_no"
    ITEMS = "items"  # several numbered things in one cell
    PERSON = "person"  # one deputy
    PERSONS = "persons"  # several deputies
    NAMES = "names"  # people who need not be deputies
    VILLAGE = "village"
    VILLAGES = "villages"
    HOME = "home"
    UNIT = "unit"
    PHONE = "phone"
    ID_NUMBER = "id_number"


@dataclass(frozen=True, kw_only=True)
class Column:
    """One column of a register. Most need only `field`, `heading` and `kind`.

    Basics:
        field: lookup path from the register's model, such as `event__held_on`.
        aliases: other headings that mean this column.
        value_aliases: pairs of cell text and the value that it means.
        example: the value in the example row of an empty workbook.
        timing: whether a date is of something done, a deadline, or either.
        runs_from: the date column from which a deadline counts; by default the record's date.
        implied_by: columns that make this yes/no column yes when it is empty.
        name_of: what the text names ("unit", "group", "campaign" …); figures can filter by it.
        is_prose: running text that is stored in another table. For a field of the model, its type
            says so.
        lists_attendees: the deputies named here came; 冯春生（出差） is not one of them.
        may_be_new: a typed name that is not in the roster is added to it, once confirmed.
        propose: returns the value that an event's title and place suggest for this column, or
            None. A new training or inspection takes it where the column is left empty.

    Lists and forms:
        restricted: personal data, masked by default.
        is_personal: somebody's own words or circumstances. The office reads them unmasked, but a
            copy of them is kept out of every request to a model, as that of a restricted column is.
        hidden_in_list: not in the list until it is selected.
        hidden_in_form: not on the form, because another field determines it.
        presidium_only: only the presidium, or an import, may set it.
        suggestion_group: forms suggest earlier values of all columns in the same group.
        single_choice: a row stores one choice, although a cell may list several.
        list_text: returns the text for the list.
        empty_label: returns the text for an empty foreign key.

    Computed columns:
        compute: returns the value from a row.
        compute_for_year: returns it from a row and a year, or the latest known for None.
        prefetch: the relations that these and `list_text` use.
        running_total: an expression whose running total the database computes.
        read_only: exported, but never typed.

    Import:
        import_hints: see `import_hints.py`.
    """

    field: str
    heading: str
    kind: Kind = Kind.TEXT
    aliases: tuple[str, ...] = ()
    unit: str = ""
    choices: type[TextChoices] | None = None
    value_aliases: tuple[tuple[str, str], ...] = ()
    help: str = ""
    example: str = ""
    required: bool = False
    timing: Timing = Timing.PAST
    runs_from: str = ""
    implied_by: tuple[str, ...] = ()
    name_of: str = ""
    is_prose: bool = False
    lists_attendees: bool = False
    may_be_new: bool = False
    propose: Callable[[ParsedLineView], Any] | None = None

    restricted: bool = False
    is_personal: bool = False
    hidden_in_list: bool = False
    hidden_in_form: bool = False
    presidium_only: bool = False
    suggestion_group: str = ""
    single_choice: bool = False
    list_text: Callable[[Any], str] | None = None
    empty_label: Callable[[Any], str] | None = None

    compute: Callable[[Any], Any] | None = None
    compute_for_year: Callable[[Any, int | None], Any] | None = None
    prefetch: tuple[str, ...] = ()
    running_total: Expression | None = None
    read_only: bool = False

    import_hints: ColumnImportHints = NO_HINTS

    @property
    def is_computed(self) -> bool:
        return self.compute is not None or self.compute_for_year is not None

    def computed_value(self, row: Any, year: int | None) -> Any:
        """Return the computed value for the row, or None for a stored column."""
        if self.compute_for_year is not None:
            return self.compute_for_year(row, year)
        return self.compute(row) if self.compute else None

    def label(self, value: object) -> str:
        """Return the label of a choice, or any other value as text."""
        return str(_labels(self.choices).get(value, value) or "")

    def yes_no_label(self, answer: str) -> str:
        """Return this column's word for the answer "yes" or "no", such as 会上."""
        words = (word for word, meaning in self.value_aliases if meaning == answer)
        return next(words, "是" if answer == "yes" else "否")


def fill_implied_values(columns: Iterable[Column], values: dict[str, Any]) -> None:
    """Set each empty yes/no value to True if one of its `implied_by` columns is set."""
    for column in columns:
        if any(map(values.get, column.implied_by)) and values.get(column.field) is None:
            values[column.field] = True


@cache
def _labels(choices: type[TextChoices] | None) -> Mapping[object, object]:
    return dict(choices.choices) if choices else {}
