"""Parse a form's texts into values, with the parsers that imported cells use."""

from __future__ import annotations

import datetime as dt
import re
from calendar import monthrange
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from daibiao.catalogue import BY_SLUG
from daibiao.entries.blanks import Blank, How, blank_of, blanks_of, field_at
from daibiao.entries.book_row import BookRow
from daibiao.entries.known import Known, Unknown
from daibiao.lib import dates, items
from daibiao.lib.names import read_name, read_names
from daibiao.lib.tidy import squeezed, tidy
from daibiao.lib.typed_dates import (
    DateContext,
    InvalidDate,
    Timing,
    expand_shorthand,
    infer_year,
    validate_day,
)
from daibiao.lib.when import Month, Span
from daibiao.reading import cells
from daibiao.reading.date_cells import DateCellReader
from daibiao.reading.flaws import ACCEPTED_FLAW_NOTICES, MESSAGES
from daibiao.reading.lines import Line, Name
from daibiao.reading.schemas import Field, register_schema
from daibiao.reading.values import as_text, first_of
from daibiao.reading.years import YearGuide
from daibiao.registers.columns import Kind
from daibiao.registers.rules import Question

_DIGITS = re.compile(r"\d+")
EMPTY_TEXTS = frozenset({"", "—"})
MONTHS = range(1, 13)


@dataclass(frozen=True)
class Wrong:
    """A field's error. `instead` holds (suggestion, the field's text with it applied)."""

    message: str
    instead: tuple[tuple[str, str], ...] = ()


@dataclass
class Typed:
    """A parsed form: its raw texts, values and errors, each by field name.

    `questions` must be confirmed before it is saved.
    """

    texts: dict[str, str]
    values: dict[str, Any] = field(default_factory=dict)
    wrong: dict[str, Wrong] = field(default_factory=dict)
    questions: tuple[Question, ...] = ()

    @property
    def is_right(self) -> bool:
        return not self.wrong


@dataclass(frozen=True)
class ParseContext:
    """The state of parsing one form. Relative dates such as 昨天 count from `today`."""

    slug: str
    known: Known
    today: dt.date
    typed: Typed
    stored: BookRow | None = None


def clean(
    slug: str, texts: Mapping[str, str], known: Known, today: dt.date, stored: BookRow | None = None
) -> Typed:
    """Parse every blank that is among the texts; an empty one becomes None.

    `stored` is the record being changed: its dates tell the year of those typed without one.
    """
    typed = Typed(dict(texts))
    reading = ParseContext(slug, known, today, typed, stored)
    day = BY_SLUG[slug].day
    # the row's own day is read first: the years of the others follow it
    for blank in sorted(blanks_of(slug), key=lambda blank: blank.name != day):
        if blank.name in texts:
            _parse_field(reading, blank, texts[blank.name])
    return typed


def _parse_field(reading: ParseContext, blank: Blank, text: str) -> None:
    typed = reading.typed
    typed.values[blank.name] = None
    stripped = text.strip()
    if stripped in EMPTY_TEXTS:
        return
    try:
        value = PARSERS[blank.how](reading, blank, stripped)
        _check_length(reading, blank, value)
        typed.values[blank.name] = value
        typed.questions += _ask_about_shortened_number(blank, stripped, value)
    except Unknown as error:
        suggestions = (
            (suggestion, _apply_suggestion(stripped, error.name, suggestion))
            for suggestion in error.near
        )
        typed.wrong[blank.name] = Wrong(error.message, tuple(suggestions))


def _ask_about_shortened_number(blank: Blank, text: str, value: Any) -> tuple[Question, ...]:
    """Ask before 2025-05 is registered as number 5 of this year."""
    is_part = isinstance(value, str) and value.isdecimal() and _DIGITS.findall(text) != [text]
    if blank.name != "number" or not is_part or len(_DIGITS.findall(text)) == 1:
        return ()
    message = f"“{text}”会登记为本年第{value}号"
    return (Question("number_shortened", message, blank.name),)


def _apply_suggestion(text: str, wrong_name: str, suggestion: str) -> str:
    """Replace only the wrong name, so that the rest of a list survives."""
    return (
        text.replace(wrong_name, suggestion, 1) if wrong_name and wrong_name in text else suggestion
    )


def _check_length(reading: ParseContext, blank: Blank, value: Any) -> None:
    """Raises Unknown for a text that is longer than its column."""
    if isinstance(value, str) and not blank.together:
        model_field = field_at(BY_SLUG[reading.slug].model, blank.name)
        max_length = getattr(model_field, "max_length", None)
        if max_length and len(value) > max_length:
            raise Unknown(f"“{blank.column.heading}”最多{max_length}个字，现在是{len(value)}个字")


def _parse_cell(reading: ParseContext, blank: Blank, text: str) -> Any:
    """Parse the text as an imported cell. Raises Unknown with the error message."""
    column = _schema_field(reading.slug, blank)
    cell = cells.cell_parser_for(column, blank.column.heading)(text)
    if cell.flaw and cell.flaw not in ACCEPTED_FLAW_NOTICES:
        message = MESSAGES[cell.flaw].format(name=blank.column.heading, note=cell.note)
        raise Unknown(message, _suggest_label(blank, cell.value))
    return cell.value


def _schema_field(slug: str, blank: Blank) -> Field:
    field = register_schema(BY_SLUG[slug].code).field(blank.name)
    if field is not None:
        return field
    return Field(blank.name, blank.column.heading, blank.column.kind, frozenset())


def _suggest_label(blank: Blank, value: Any) -> tuple[str, ...]:
    return () if value is None else (blank.column.label(value),)


def _parse_text(reading: ParseContext, blank: Blank, text: str) -> Any:
    """Tidy free text; phone, identity and document numbers go through the cell parser."""
    if blank.column.kind in {Kind.PHONE, Kind.ID_NUMBER} or blank.name == "number":
        return as_text(_parse_cell(reading, blank, text))
    if blank.column.kind is Kind.PERSON:
        name = read_name(text)
        return name.text if name else None
    return "\n".join(tidy(part) for part in text.splitlines()).strip()


def _parse_choice(reading: ParseContext, blank: Blank, text: str) -> Any:
    choices = blank.column.choices
    if choices is not None and text in choices.values:
        return text
    return _parse_cell(reading, blank, text)


def _parse_yes_no(reading: ParseContext, blank: Blank, text: str) -> Any:
    return (
        {"yes": True, "no": False}[text]
        if text in {"yes", "no"}
        else _parse_cell(reading, blank, text)
    )


def _parse_items(_: ParseContext, __: Blank, text: str) -> Any:
    return items.split(text)


def _parse_person(reading: ParseContext, blank: Blank, text: str) -> Any:
    names = read_names(text)
    if len(names) > 1:
        others = blank.column.others_in and blank_of(reading.slug, blank.column.others_in)
        hint = f"写在“{others.column.heading}”" if others else "另记"
        raise Unknown(f"“{blank.column.heading}”只写一位，其余的请{hint}")
    return reading.known.person(names[0] if names else Name(text))


def _parse_persons(reading: ParseContext, _: Blank, text: str) -> Any:
    """Accept any separator, so that a sign-in list can be pasted as it is."""
    persons = {}
    for name in read_names(text):
        person = reading.known.person(name)
        persons[person.pk] = person
    return tuple(persons.values())


def _parse_village(reading: ParseContext, _: Blank, text: str) -> Any:
    return reading.known.village(text)


def _parse_villages(reading: ParseContext, _: Blank, text: str) -> Any:
    """Villages by their names; other words (全镇) stay as they are typed."""
    parts = [part for part in re.split(r"[、,，;；/\s]+", text) if part]
    return tuple(dict.fromkeys(_parse_area(reading, part) for part in parts))


def _parse_area(reading: ParseContext, text: str) -> Any:
    try:
        return reading.known.village(text)
    except Unknown as error:
        if error.near:
            raise
        return text


def _parse_home(reading: ParseContext, _: Blank, text: str) -> Any:
    return reading.known.home(squeezed(text))


def _parse_unit(reading: ParseContext, _: Blank, text: str) -> Any:
    return reading.known.unit(squeezed(text))


def _parse_groups(reading: ParseContext, _: Blank, text: str) -> Any:
    parts = [part for part in re.split(r"[、,，;；]+", text) if part.strip()]
    return tuple(dict.fromkeys(reading.known.group(part.strip()) for part in parts))


def _parse_event(reading: ParseContext, _: Blank, text: str) -> Any:
    return reading.known.event(text)


def _parse_day(reading: ParseContext, blank: Blank, text: str) -> Any:
    """Return the day, month or span typed into a date column. Raises Unknown."""
    context = _date_context(reading, blank)
    try:
        value = _parse_date_cell(reading, blank, text, context)
        if isinstance(value, dt.date):
            validate_day(value, context)
        elif isinstance(value, Month):
            validate_day(value.first if context.timing is Timing.PAST else value.last, context)
    except InvalidDate as error:
        raise Unknown(str(error), error.choices) from error
    return _to_storable_date(reading, blank, value)


def _parse_date_cell(reading: ParseContext, blank: Blank, text: str, context: DateContext) -> Any:
    """Read the text as an imported cell is read, but with the year of a typed date."""
    kind = register_schema(BY_SLUG[reading.slug].code)
    expanded = expand_shorthand(text, reading.today)
    written = dates.read_text(expanded)
    year = reading.today.year
    others = {name: value for name, value in reading.typed.values.items() if name != blank.name}
    if written.days and written.days[0].month and not (written.days[0].year or written.impossible):
        # without the other dates, from which the cell reader would guess a year of its own
        year, others = infer_year(text, written.days[0], context), {}
    line = Line(kind.code, 1, others, {})
    days = DateCellReader(kind.day, YearGuide.of(year, []))
    flaw = days.read(line, _schema_field(reading.slug, blank), expanded, {})
    value = line.values.get(blank.name)
    if flaw is not None and flaw.code == "impossible_date":
        raise Unknown(_describe_impossible_date(text), _suggest_month_end(expanded, year))
    if flaw is not None or value is None:
        raise Unknown(f"“{text}”看不出是哪一天，可写 1118、11月18日、2025-11-18、昨天")
    return value


def _date_context(reading: ParseContext, blank: Blank) -> DateContext:
    start, is_typed = max(_start_dates(reading, blank), default=(None, False))
    stored = reading.stored.value(blank.name) if reading.stored and not blank.together else None
    return DateContext(
        today=reading.today,
        timing=blank.column.timing,
        selected_year=reading.known.year,
        start=start,
        start_is_typed=is_typed,
        replaces=first_of(stored),
    )


def _start_dates(reading: ParseContext, blank: Blank) -> Iterator[tuple[dt.date, bool]]:
    """Yield the dates that this one follows, each with whether it was typed in the same form."""
    register = BY_SLUG[reading.slug]
    if register.is_roll:  # leave is approved before the event
        return
    if hasattr(register.model, "year") and blank.column.timing is Timing.EITHER:  # a yearly plan
        yield (
            dt.date(reading.stored.row.year if reading.stored else reading.known.year, 1, 1),
            False,
        )
    for name in {register.day, blank.column.runs_from} - {"", blank.name}:
        is_typed = name in reading.typed.values
        stored = reading.stored.value(name) if reading.stored else None
        if start := first_of(reading.typed.values.get(name, stored)):
            yield start, is_typed


def _to_storable_date(reading: ParseContext, blank: Blank, value: Any) -> Any:
    if isinstance(value, tuple):
        raise Unknown("一条只写一个日期，其余的日期请再记一条")
    if blank.column.kind is Kind.MONTH:
        return cells.as_text(str(value))
    is_main_date = blank.name == BY_SLUG[reading.slug].day
    if isinstance(value, Span) and not (is_main_date and blank.name == "event__held_on"):
        raise Unknown("这里只写一天")
    if isinstance(value, Month) and not is_main_date:
        raise Unknown("请写明是哪一天")
    return value


def _describe_impossible_date(text: str) -> str:
    day = dates.read_text(text).impossible
    if day is None or day.month not in MONTHS:
        return f"没有“{text}”这一天"
    return f"{day.month}月没有{day.day}日"


def _suggest_month_end(text: str, year: int) -> tuple[str, ...]:
    day = dates.read_text(text).impossible
    if day is None or day.month is None or day.month not in MONTHS:
        return ()
    last = monthrange(day.year or year, day.month)[1]
    year_text = f"{day.year}年" if day.year else ""
    return (f"{year_text}{day.month}月{last}日",)


PARSERS: dict[How, Callable[[ParseContext, Blank, str], Any]] = {
    How.LINE: _parse_text,
    How.TEXT: _parse_text,
    How.NUMBER: _parse_cell,
    How.DAY: _parse_day,
    How.ONE: _parse_choice,
    How.YES_NO: _parse_yes_no,
    How.ITEMS: _parse_items,
    How.PERSON: _parse_person,
    How.PERSONS: _parse_persons,
    How.VILLAGE: _parse_village,
    How.VILLAGES: _parse_villages,
    How.HOME: _parse_home,
    How.UNIT: _parse_unit,
    How.GROUPS: _parse_groups,
    How.EVENT: _parse_event,
}
