"""The options of a register and of a column that only an import reads."""

from collections.abc import Callable
from dataclasses import dataclass
from enum import IntEnum
from typing import Any

from daibiao.core.registers.import_defaults import ImportDefault


class Stage(IntEnum):
    """The order in which an import reads registers: those that others refer to come first."""

    PEOPLE_AND_PLACES = 0
    EVENTS = 1
    GENERAL_EVENTS = 2  # the general activity register, which repeats specific ones
    ATTENDANCE = 3
    REST = 4


@dataclass(frozen=True)
class MatterStep:
    """The date `field` of a step, which is done if a column of states has one of its `words`.

    The first word is offered to a user. A value in one of the fields `implied_by` shows it too.
    So does one in the field `addressee`, if the row says that a later step is still awaited.
    """

    field: str
    words: tuple[str, ...]
    implied_by: tuple[str, ...] = ()
    addressee: str = ""


@dataclass(frozen=True, kw_only=True)
class RegisterImportHints:
    """How an import recognises a register's tables and completes their rows.

    Recognising a table:
        aliases: other table titles that are accepted.
        similar_register: a register with the same columns, ruled out if the title names this one.
        shares_sheet: its rows may stand among those of other registers that set this.
        matrix_field: the column whose values fill the body of a cross table.

    Order and identity:
        stage: when it is read, relative to other registers.
        depends_on: the register that must have rows first; until then, rows wait.
        identity: the columns by which two rows are the same fact.

    Completing a row:
        defaults: values for empty cells.
        fallback_dates: give the year of `day` in a table without it; the first filled one wins.
        steps: the steps of a matter, the earliest first.
        use_workbook_year: an undated row belongs to the workbook's year.
        row_per_date: several dates in a cell become several rows.
        attendees_field: a count of deputies; those who are named in its place have attended.
        story_fields: pairs of a part of the record's story and the count whose column, if it
            holds words, gives that part.
        general_words: a choice column, a pattern of words that only name a family of its
            choices, and that family. Such a word replaces no stored choice of the family.
        deciding_facts: the few columns that decide its figures. A user chooses each for a table
            that lacks it; among the dates, which one a day above the table is.

    Checking a row:
        deputy_field: a column that must name a deputy.
        signed_amount: an amount that counts as unpaid if only this row lacks a signature.
        product_fields: an amount and its two factors.
        ordered_dates: two dates, the earlier first.
        excluding_facts: facts in a remark that exclude the row from counting.
        ignore_other_remarks: no other remark excludes a row.
        exclude_drafts: the remark 草稿 excludes it too.
    `link_related` links an imported row to others, where a form leaves that to a derived column.
    """

    link_related: Callable[[Any, Any], None] | None = None
    aliases: tuple[str, ...] = ()
    similar_register: str = ""
    shares_sheet: bool = False
    matrix_field: str = ""

    stage: Stage = Stage.REST
    depends_on: str = ""
    identity: tuple[str, ...] = ("event",)

    defaults: tuple[ImportDefault, ...] = ()
    fallback_dates: tuple[str, ...] = ()
    steps: tuple[MatterStep, ...] = ()
    use_workbook_year: bool = False
    row_per_date: bool = False
    attendees_field: str = ""
    story_fields: tuple[tuple[str, str], ...] = ()
    general_words: tuple[tuple[str, str, tuple[str, ...]], ...] = ()
    deciding_facts: tuple[str, ...] = ()

    deputy_field: str = ""
    signed_amount: str = ""
    product_fields: tuple[str, ...] = ()
    ordered_dates: tuple[str, ...] = ()
    excluding_facts: tuple[str, ...] = ()
    ignore_other_remarks: bool = False
    exclude_drafts: bool = False


@dataclass(frozen=True, kw_only=True)
class ChoiceEvidence:
    """How an import infers a missing or unknown choice from the rest of the row.

    Attributes:
        final_values: the values of a row that has a date in `end_date_field`.
        likeliest_final: the most common of them.
        requires_end_date: a final value is not counted without that date, so its year is stored
            where the day is unknown.
        indicating_fields: columns that indicate the value; the first is empty for the
            `undated_values`.
        decided_values: pairs of a value of the column `deciding_field` and a value of this one.
        classified_field: the text column that this one classifies.
        signed_document: (column of a signed document, value with it, value without it).
    """

    final_values: tuple[str | int, ...] = ()
    end_date_field: str = ""
    likeliest_final: str = ""
    requires_end_date: bool = False
    indicating_fields: tuple[str, ...] = ()
    undated_values: tuple[str, ...] = ()
    deciding_field: str = ""
    decided_values: tuple[tuple[str, str], ...] = ()
    classified_field: str = ""
    signed_document: tuple[str, str, str] | None = None


@dataclass(frozen=True, kw_only=True)
class ColumnImportHints:
    """How an import matches a column and reads its cells.

    Matching:
        needs_heading: a rare column, matched only by its own headings and never by its cells.
        import_only: imported, but never exported.
        publishes: a day in it shows the record to everybody. Only a day in its own column fills
            it, never a tick or a word about a state, and the import says how many it publishes.

    Reading a cell:
        ignore_if_unreadable: an unreadable value leaves it empty instead of holding back the row.
        allows_several: a cell for one person may list several.
        overflow_field: the column that takes all but the first of several names.
        allows_former_deputy: the person need not be on the present roster.
        stored_as_text: names a unit or a home, but is stored as text.

    Filling an empty cell:
        from_section_title: a section row may give the value for the rows below it.
        home_named_in: the column whose text may name the home.
        from_person: the value is the village of the row's person.
        empty_is_no: an empty cell means no.
        suggested: the value to offer if a table never gives one, and the reason.
        inference: how the rest of the row implies the value.
    """

    needs_heading: bool = False
    import_only: bool = False
    publishes: bool = False

    ignore_if_unreadable: bool = False
    allows_several: bool = False
    overflow_field: str = ""
    allows_former_deputy: bool = False
    stored_as_text: bool = False

    from_section_title: bool = False
    home_named_in: str = ""
    from_person: bool = False
    empty_is_no: bool = False
    suggested: tuple[Any, str] = (None, "")
    inference: ChoiceEvidence = ChoiceEvidence()
