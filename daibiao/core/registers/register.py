"""The declaration of a register. This package knows no particular register."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from django.db import models

from daibiao.core.registers.columns import Column
from daibiao.core.registers.completion import Completion
from daibiao.core.registers.derived_columns import Derived, Exclusion
from daibiao.core.registers.import_hints import RegisterImportHints, Stage
from daibiao.core.registers.joined_fields import JoinedFields
from daibiao.core.registers.past_view import PastView
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.rules import Rule, order_checks
from daibiao.core.registers.standing import Standing

NO_HINTS = RegisterImportHints()

FieldReader = Callable[[str], Any]  # gives the value of a column by its field


@dataclass(frozen=True, kw_only=True)
class GeneralRegister:
    """A general register that also lists this register's rows, under `kind`.

    `numbers` pairs fields that hold the same number: (here, there).
    """

    slug: str
    kind: str
    numbers: tuple[tuple[str, str], ...]


# Compared by identity: it keys many caches, and a hash by value would read all of its columns.
@dataclass(frozen=True, kw_only=True, eq=False)
class Register:
    """A register (台账). Its list, form, import, export, print and manual follow from this.

    Lookup paths from the model:
        township, standing: its township and its standing.
        day: the date that assigns a row to a year; empty for a permanent list.
        title, subtitle: what names a row, and a choice column to tell equal titles apart.
        state: the choice column of a matter's progress, the list's main filter.
        home_field: the 代表之家 on whose page the row appears.
        select_related: further relations to load with a row.

    Time:
        further_days: dates that also put a row into their year's list and volume.
        begins_on: the first day of a permanent list's row. A row without one has always been.
        completion: the day and the state that say together that a row is done.
        past_view: how a past year shows the rows; see `past_view.py`.
        volume_view: the same for the bound volume and the export as of a period's end. A matter's
            list and usual export are still worked from, and may be imported again, so they
            follow it into the next year.

    Personal data:
        personal_data: the class of its restricted columns, which decides who may unmask them.

    Pages:
        page_name: its name in the menu and on pages, where that is not `name`, its name on paper.
        list_annotations: returns the expressions, by name, that the `list_text`s read.
        primary_fields: the columns that a new form shows; the others are collapsed.
        typed_fields: the line of its paper book. With them, writers type straight into its list.
        draft_label: the label of planned rows, if the register has drafts.
        plan_keywords: keywords by which an item of the annual plan refers to this register.
        followed_by: registers in which a row often has a sequel.

    Writing:
        rules: validation; see `rules.py`.
        day_order: days in the order in which they happen. Every way in asks about any other order,
            unless one of the `rules` is about that pair.
        refuse_conflicts: raises ValidationError if rows that are being saved exclude each other
            or stored ones; a changed row comes with its former values.
        guard_change: takes a changed row, its former values and the author. It raises
            ValidationError or ConfirmationNeeded for a change that depends on who makes it.
        guard_own_undo: likewise, in its place when authors take back an act of their own.
        derive: normalises a row on every write.
        derived: columns that follow others unless a person typed them; see `derived_columns.py`.
        exclusions: columns that another's value leaves no room for.
        link_related: links a row to related ones, given the town's `TownLookups`.
        auto_numbered: a row entered without a number gets the next one.
        joined_fields: fields that are stored in other tables.
        child_parsers: for each list, a function from a line of text to a child row.

    Event registers:
        event_kind: the kind of event that this register owns.
        default_title: returns the title of an event that was given none.
        attendance_fields: pairs of a column and the roll-call count that fills it.
        general_register: the general register that also lists the event.

    Reports:
        listable_by_title: rows may be listed by title; never set it for residents' words or names.
        newest_first: a permanent list begins with its latest rows.
        required_for_figures: columns besides `day` without which a row is in no figure.

    Import:
        import_hints: see `import_hints.py`.

    If any column is restricted, so is the remark: imports put their other columns there.
    """

    code: str
    slug: str
    name: str
    model: type[models.Model]
    columns: tuple[Column, ...]

    township: str = "township"
    standing: str = "standing"
    day: str = ""
    title: str
    subtitle: str = ""
    state: str = ""
    home_field: str = ""
    select_related: tuple[str, ...] = ()

    further_days: tuple[str, ...] = ()
    begins_on: str = ""
    completion: Completion | None = None
    past_view: PastView | None = None
    volume_view: PastView | None = None

    personal_data: PersonalData = PersonalData.CONTACT

    list_annotations: Callable[[], dict[str, Any]] | None = None
    page_name: str = ""
    primary_fields: tuple[str, ...] = ()
    typed_fields: tuple[str, ...] = ()
    draft_label: str = ""
    plan_keywords: tuple[str, ...] = ()
    followed_by: tuple[str, ...] = ()

    rules: tuple[Rule, ...] = ()
    day_order: tuple[str, ...] = ()
    refuse_conflicts: Callable[[Any, Any], None] | None = None
    guard_change: Callable[[Any, Any, Any], None] | None = None
    guard_own_undo: Callable[[Any, Any, Any], None] | None = None
    derive: Callable[[Any], None] | None = None
    derived: tuple[Derived, ...] = ()
    exclusions: tuple[Exclusion, ...] = ()
    link_related: Callable[[Any, Any], None] | None = None
    auto_numbered: bool = False
    joined_fields: JoinedFields | None = None
    child_parsers: tuple[tuple[str, Callable[[str], models.Model]], ...] = ()

    event_kind: str = ""
    default_title: Callable[[FieldReader], str] | None = None
    attendance_fields: tuple[tuple[str, str], ...] = ()
    general_register: GeneralRegister | None = None

    listable_by_title: bool = False
    newest_first: bool = False
    required_for_figures: tuple[str, ...] = ()

    import_hints: RegisterImportHints = NO_HINTS

    def __post_init__(self) -> None:
        if any(column.restricted for column in self.columns):
            columns = tuple(
                replace(column, restricted=True) if column.field.endswith("remark") else column
                for column in self.columns
            )
            object.__setattr__(self, "columns", columns)
        headings = {column.field: column.heading for column in self.columns}
        checks = order_checks({name: headings[name] for name in self.day_order})
        ruled = {rule.fields for rule in self.rules}
        rules = (*self.rules, *(check for check in checks if check.fields not in ruled))
        object.__setattr__(self, "rules", rules)

    @property
    def dated_columns(self) -> tuple[str, ...]:
        """The stored columns that keep their former value when they change from a day."""
        view = self.past_view or self.volume_view
        return view.dated if view else ()

    @property
    def dated_fields(self) -> tuple[str, ...]:
        """The form's fields that either change from a day or were wrong all along."""
        return (*self.dated_columns, *(self.joined_fields.dated if self.joined_fields else ()))

    @property
    def is_titled_by_person(self) -> bool:
        """Whether a restricted column names each row, so that its attachments show that person."""
        return any(column.restricted for column in self.columns if column.field == self.title)

    @property
    def is_roll(self) -> bool:
        """Whether rows are attendances at events of other registers."""
        return self.import_hints.stage is Stage.ATTENDANCE

    @cached_property
    def head_count_field(self) -> str:
        """The column that counts the deputies who came to an event; "" if there is none."""
        return next((field for field, count in self.attendance_fields if count == "present"), "")

    @property
    def is_titled_by_section(self) -> bool:
        """Whether a section row may give the title of the rows below it, such as 第二组."""
        return any(
            column.import_hints.from_section_title and column.field == self.title
            for column in self.columns
        )

    @property
    def event_relation(self) -> str:
        """The reverse relation from `Event` to this model; only for event registers."""
        link: Any = self.model._meta.get_field("event")
        return str(link.remote_field.name)

    @property
    def label(self) -> str:
        """Its one name on all pages."""
        return self.page_name or self.subject

    @property
    def subject(self) -> str:
        """What its rows are about: 代表活动 of 代表活动登记簿."""
        return self.name.removesuffix("簿").removesuffix("登记")

    def standing_label(self, standing: Standing) -> str:
        """Return this register's label for a standing."""
        return (
            self.draft_label
            if self.draft_label and standing is Standing.PLANNED
            else str(standing.label)
        )

    def column(self, name: str) -> Column:
        """Return the column of the field `name`. Raises KeyError."""
        for column in self.columns:
            if column.field == name:
                return column
        raise KeyError(name)
