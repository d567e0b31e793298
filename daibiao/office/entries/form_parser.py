"""Parse a form's texts into values, with the parsers that imported cells use."""

import datetime as dt
import re
from calendar import monthrange
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from daibiao.core.people.models import Person
from daibiao.core.registers.columns import Kind
from daibiao.core.registers.rules import Question
from daibiao.lib import dates, numbered_items
from daibiao.lib.cell_text import as_written, remove_spaces, tidy
from daibiao.lib.date_ranges import Month, Span, YearOnly, is_month_only
from daibiao.lib.more_than import read_more_than
from daibiao.lib.names import read_name, read_names
from daibiao.lib.typed_dates import (
    DateContext,
    InvalidDate,
    Timing,
    expand_shorthand,
    infer_year,
    is_month_end_deadline,
    validate_day,
)
from daibiao.office.entries.form_fields import (
    FormField,
    InputType,
    field_at,
    get_form_field,
    get_form_fields,
)
from daibiao.office.entries.lookups import TownLookups, UnknownName
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.parsing import cells
from daibiao.office.parsing.date_cells import DateCellReader
from daibiao.office.parsing.flaws import ACCEPTED_FLAW_NOTICES, MESSAGES
from daibiao.office.parsing.lines import ImportLine, Name
from daibiao.office.parsing.origins import FROM_ANSWER, LineValues
from daibiao.office.parsing.schemas import (
    UNSURE,
    ImportField,
    ProseKind,
    register_schema,
    unsure_words,
)
from daibiao.office.parsing.values import as_text, first_of
from daibiao.office.parsing.words import plain_cell
from daibiao.office.parsing.years import YearGuide
from daibiao.records.catalogue import BY_SLUG

_DIGITS = re.compile(r"\d+")
_YEAR = re.compile(r"(20\d\d)年")
EMPTY_TEXTS = frozenset({"", "—"})
MONTHS = range(1, 13)


@dataclass(frozen=True)
class FieldError:
    """A field's error. `instead` holds (suggestion, the field's text with it applied).

    `other_row` is the key of a row of the same register that stands in the way.
    """

    message: str
    instead: tuple[tuple[str, str], ...] = ()
    other_row: int | None = None


@dataclass
class ParsedForm:
    """A parsed form: its raw texts, values and errors, each by field name.

    `questions` must be confirmed before it is saved. Saving a draft does not confirm its row.
    """

    texts: dict[str, str]
    values: dict[str, Any] = field(default_factory=dict)
    wrong: dict[str, FieldError] = field(default_factory=dict)
    questions: tuple[Question, ...] = ()
    is_draft: bool = False

    @property
    def is_right(self) -> bool:
        return not self.wrong


@dataclass(frozen=True)
class ParseContext:
    """The state of parsing one form. Relative dates such as 昨天 count from `today`."""

    slug: str
    known: TownLookups
    today: dt.date
    typed: ParsedForm
    stored: RegisterRow | None = None


def parse_form(
    slug: str,
    texts: Mapping[str, str],
    known: TownLookups,
    today: dt.date,
    stored: RegisterRow | None = None,
) -> ParsedForm:
    """Parse every blank that is among the texts; an empty one becomes None.

    `stored` is the record being changed: its dates tell the year of those typed without one.
    """
    typed = ParsedForm(dict(texts))
    reading = ParseContext(slug, known, today, typed, stored)
    day = BY_SLUG[slug].day
    # the row's own day is read first: the years of the others follow it
    for form_field in sorted(get_form_fields(slug), key=lambda form_field: form_field.name != day):
        if form_field.name in texts:
            _parse_field(reading, form_field, texts[form_field.name])
    return typed


def _parse_field(reading: ParseContext, form_field: FormField, text: str) -> None:
    typed = reading.typed
    typed.values[form_field.name] = None
    stripped = text.strip()
    if stripped in EMPTY_TEXTS:
        return
    try:
        value = PARSERS[form_field.how](reading, form_field, stripped)
        _check_length(reading, form_field, value)
        typed.values[form_field.name] = value
        typed.questions += _ask_about_shortened_number(form_field, stripped, value)
    except UnknownName as error:
        suggestions = (
            (suggestion, _apply_suggestion(stripped, error.name, suggestion))
            for suggestion in error.near
        )
        typed.wrong[form_field.name] = FieldError(error.message, tuple(suggestions))


def _ask_about_shortened_number(
    form_field: FormField, text: str, value: Any
) -> tuple[Question, ...]:
    """Ask before 2025-05 is registered as number 5 of this year."""
    is_part = isinstance(value, str) and value.isdecimal() and _DIGITS.findall(text) != [text]
    if form_field.name != "number" or not is_part or len(_DIGITS.findall(text)) == 1:
        return ()
    message = f"“{text}”会登记为本年第{value}号"
    return (Question("number_shortened", message, form_field.name),)


def _apply_suggestion(text: str, wrong_name: str, suggestion: str) -> str:
    """Replace only the wrong name, so that the rest of a list survives."""
    return (
        text.replace(wrong_name, suggestion, 1) if wrong_name and wrong_name in text else suggestion
    )


def _check_length(reading: ParseContext, form_field: FormField, value: Any) -> None:
    """Raises UnknownName for a text that is longer than its column."""
    if isinstance(value, str) and not form_field.together:
        model_field = field_at(BY_SLUG[reading.slug].model, form_field.name)
        max_length = getattr(model_field, "max_length", None)
        if max_length and len(value) > max_length:
            raise UnknownName(
                f"“{form_field.column.heading}”最多{max_length}个字，现在是{len(value)}个字"
            )


def _parse_cell(reading: ParseContext, form_field: FormField, text: str) -> Any:
    """Parse the text as an imported cell. Raises UnknownName with the error message."""
    column = _schema_field(reading.slug, form_field)
    cell = cells.cell_parser_for(column, form_field.column.heading)(text)
    if cell.flaw and cell.flaw not in ACCEPTED_FLAW_NOTICES:
        message = MESSAGES[cell.flaw].format(name=form_field.column.heading, note=cell.note)
        raise UnknownName(message, _suggest_label(form_field, cell.value))
    return cell.value


def _schema_field(slug: str, form_field: FormField) -> ImportField:
    field = register_schema(BY_SLUG[slug].code).field(form_field.name)
    if field is not None:
        return field
    return ImportField(
        form_field.name, form_field.column.heading, form_field.column.kind, frozenset()
    )


def _suggest_label(form_field: FormField, value: Any) -> tuple[str, ...]:
    return () if value is None else (form_field.column.label(value),)


def _parse_text(reading: ParseContext, form_field: FormField, text: str) -> Any:
    """Keep running text as typed, tidy a name, and parse phone, identity and document numbers."""
    if form_field.column.kind in {Kind.PHONE, Kind.ID_NUMBER} or form_field.name == "number":
        return as_text(_parse_cell(reading, form_field, text))
    if form_field.column.kind is Kind.PERSON:
        name = read_name(text)
        return name.text if name else None
    if _schema_field(reading.slug, form_field).prose is not ProseKind.NO:
        return as_written(text)
    return "\n".join(tidy(part) for part in text.splitlines()).strip()


def _parse_number(reading: ParseContext, form_field: FormField, text: str) -> Any:
    """Only the count of deputies at an event may be a lower bound: 40余."""
    is_head_count = form_field.name == BY_SLUG[reading.slug].head_count_field
    if is_head_count and (bound := read_more_than(text)):
        return bound
    return _parse_cell(reading, form_field, text)


def _parse_choice(reading: ParseContext, form_field: FormField, text: str) -> Any:
    choices = form_field.column.choices
    if choices is not None and text in choices.values:
        return text
    # 调解成功 leaves only the form of the agreement open, and one choice says just that.
    inference = form_field.column.import_hints.inference
    if choices is not None and inference.signed_document:
        meaning = unsure_words(choices.__name__).get(plain_cell(text))
        if meaning == f"{inference.likeliest_final}{UNSURE}":
            return inference.likeliest_final
    return _parse_cell(reading, form_field, text)


def _parse_yes_no(reading: ParseContext, form_field: FormField, text: str) -> Any:
    return (
        {"yes": True, "no": False}[text]
        if text in {"yes", "no"}
        else _parse_cell(reading, form_field, text)
    )


def _parse_items(_: ParseContext, __: FormField, text: str) -> Any:
    return numbered_items.split(text)


def _parse_person(reading: ParseContext, form_field: FormField, text: str) -> Any:
    names = read_names(text)
    if len(names) > 1:
        others = form_field.column.import_hints.overflow_field and get_form_field(
            reading.slug, form_field.column.import_hints.overflow_field
        )
        hint = f"写在“{others.column.heading}”" if others else "另记"
        raise UnknownName(f"“{form_field.column.heading}”只写一位，其余的请{hint}")
    name = names[0] if names else Name(text)
    try:
        return reading.known.person(name)
    except UnknownName as error:
        is_listed = any(person.name == name.text for person in reading.known.persons)
        if is_listed or not form_field.column.may_be_new:
            raise
        similar = f"（名册里相近的有{'、'.join(error.near)}）" if error.near else ""
        message = f"名册中没有“{name.text}”{similar}，登记后将作为新代表加入名册"
        reading.typed.questions += (Question("new_deputy", message, form_field.name),)
        return Person(township=reading.known.township, name=name.text)


def _parse_persons(reading: ParseContext, form_field: FormField, text: str) -> Any:
    """Accept any separator, so that a sign-in list can be pasted as it is."""
    persons = {}
    for name in read_names(text):
        if form_field.column.lists_attendees and name.stayed_away:
            raise UnknownName(f"{name.text}后面写着“{name.note}”，这里只写到场的代表")
        person = reading.known.person(name)
        persons[person.pk] = person
    return tuple(persons.values())


def _parse_village(reading: ParseContext, _: FormField, text: str) -> Any:
    return reading.known.village(text)


def _parse_villages(reading: ParseContext, _: FormField, text: str) -> Any:
    """Villages by their names; other words (全镇) stay as they are typed."""
    parts = [part for part in re.split(r"[、,，;；/\s]+", text) if part]
    return tuple(dict.fromkeys(_parse_area(reading, part) for part in parts))


def _parse_area(reading: ParseContext, text: str) -> Any:
    try:
        return reading.known.village(text)
    except UnknownName as error:
        if error.near:
            raise
        return text


def _parse_home(reading: ParseContext, _: FormField, text: str) -> Any:
    return reading.known.home(remove_spaces(text))


def _parse_unit(reading: ParseContext, form_field: FormField, text: str) -> Any:
    unit = reading.known.unit(remove_spaces(text))
    reading.typed.questions += reading.known.ask_about_unit(unit, form_field.name)
    return unit


def _parse_groups(reading: ParseContext, _: FormField, text: str) -> Any:
    parts = [part for part in re.split(r"[、,，;；]+", text) if part.strip()]
    return tuple(dict.fromkeys(reading.known.group(part.strip()) for part in parts))


def _parse_event(reading: ParseContext, _: FormField, text: str) -> Any:
    return reading.known.event(text)


def _parse_day(reading: ParseContext, form_field: FormField, text: str) -> Any:
    """Return the day, month or span typed into a date column. Raises UnknownName."""
    if year := _year_of_a_step(reading, form_field, text):
        return year
    context = _date_context(reading, form_field)
    try:
        value = _parse_date_cell(reading, form_field, text, context)
        if isinstance(value, dt.date):
            validate_day(value, context)
        elif isinstance(value, Month):
            validate_day(value.first if context.timing is Timing.PAST else value.last, context)
    except InvalidDate as error:
        raise UnknownName(str(error), error.choices) from error
    is_day = form_field.column.kind is Kind.DATE
    if is_day and isinstance(value, Month) and is_month_end_deadline(text, context):
        return value.last
    return _to_storable_date(reading, form_field, value)


def _year_of_a_step(reading: ParseContext, form_field: FormField, text: str) -> YearOnly | None:
    """Paper often says that a matter was answered, but not when. Its year then stands alone."""
    hints = BY_SLUG[reading.slug].import_hints
    days = {*(step.field for step in hints.steps), *(hints.fallback_dates if hints.steps else ())}
    match = _YEAR.fullmatch(text) if form_field.name in days else None
    return YearOnly.of(int(match[1])) if match and int(match[1]) <= reading.today.year else None


def _parse_date_cell(
    reading: ParseContext, form_field: FormField, text: str, context: DateContext
) -> Any:
    """Read the text as an imported cell is read, but with the year of a typed date."""
    kind = register_schema(BY_SLUG[reading.slug].code)
    expanded = expand_shorthand(text, reading.today)
    written = dates.read_text(expanded)
    year = reading.today.year
    others = {
        name: value for name, value in reading.typed.values.items() if name != form_field.name
    }
    if written.days and written.days[0].month and not (written.days[0].year or written.impossible):
        # without the other dates, from which the cell reader would guess a year of its own
        year, others = infer_year(text, written.days[0], context), {}
    line = ImportLine(kind.code, 1, LineValues(others, FROM_ANSWER), {})
    days = DateCellReader(kind.day, YearGuide.of(year, []))
    flaw = days.read(line, _schema_field(reading.slug, form_field), expanded, {})
    value = line.values.get(form_field.name)
    if flaw is not None and flaw.code == "impossible_date":
        raise UnknownName(_describe_impossible_date(text), _suggest_month_end(expanded, year))
    if flaw is not None and flaw.code == "implausible_date":
        raise UnknownName(f"“{text}”的年份不合常理，请核对")
    if flaw is not None or value is None:
        raise UnknownName(f"“{text}”看不出是哪一天，可写 1118、11月18日、2025-11-18、昨天")
    return value


def _date_context(reading: ParseContext, form_field: FormField) -> DateContext:
    start, is_typed = max(_start_dates(reading, form_field), default=(None, False))
    stored = (
        reading.stored.value(form_field.name)
        if reading.stored and not form_field.together
        else None
    )
    return DateContext(
        today=reading.today,
        timing=form_field.column.timing,
        selected_year=reading.known.year,
        start=start,
        start_is_typed=is_typed,
        replaces=first_of(stored),
    )


def _start_dates(reading: ParseContext, form_field: FormField) -> Iterator[tuple[dt.date, bool]]:
    """Yield the dates that this one follows, each with whether it was typed in the same form."""
    register = BY_SLUG[reading.slug]
    if register.is_roll:  # leave is approved before the event
        return
    if (
        hasattr(register.model, "year") and form_field.column.timing is Timing.EITHER
    ):  # a yearly plan
        yield (
            dt.date(reading.stored.row.year if reading.stored else reading.known.year, 1, 1),
            False,
        )
    for name in {register.day, form_field.column.runs_from} - {"", form_field.name}:
        is_typed = name in reading.typed.values
        stored = reading.stored.value(name) if reading.stored else None
        if start := first_of(reading.typed.values.get(name, stored)):
            yield start, is_typed


def _to_storable_date(reading: ParseContext, form_field: FormField, value: Any) -> Any:
    if isinstance(value, tuple):
        raise UnknownName("一条只写一个日期，其余的日期请再记一条")
    if form_field.column.kind is Kind.MONTH:
        return cells.as_text(str(value))
    is_main_date = form_field.name == BY_SLUG[reading.slug].day
    if isinstance(value, Span) and not (is_main_date and form_field.name == "event__held_on"):
        raise UnknownName("这里只写一天")
    if isinstance(value, Month) and not is_main_date:
        stored = reading.stored.value(form_field.name) if reading.stored else None
        if not (is_month_only(stored) and stored == value.first):  # as an import left it
            raise UnknownName("请写明是哪一天")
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


PARSERS: dict[InputType, Callable[[ParseContext, FormField, str], Any]] = {
    InputType.LINE: _parse_text,
    InputType.TEXT: _parse_text,
    InputType.NUMBER: _parse_number,
    InputType.DAY: _parse_day,
    InputType.ONE: _parse_choice,
    InputType.YES_NO: _parse_yes_no,
    InputType.ITEMS: _parse_items,
    InputType.PERSON: _parse_person,
    InputType.PERSONS: _parse_persons,
    InputType.VILLAGE: _parse_village,
    InputType.VILLAGES: _parse_villages,
    InputType.HOME: _parse_home,
    InputType.UNIT: _parse_unit,
    InputType.GROUPS: _parse_groups,
    InputType.EVENT: _parse_event,
}
