"""A row typed into any register appears on its page, in the export and in the figures."""

from dataclasses import replace
from datetime import date
from itertools import combinations
from typing import Any

import pytest
from django.db.models import Model
from django.test import Client
from django.utils import timezone

from daibiao.core.people.models import User
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.masking import mask_value
from daibiao.figures.count import count
from daibiao.office.entries.actions import SubmittedForm, load, register_row, restore_row, void_row
from daibiao.office.entries.attendance_counts import event_register_rows
from daibiao.office.entries.form_fields import (
    ATTENDEES_COLUMN,
    InputType,
    field_at,
    get_form_fields,
)
from daibiao.office.entries.form_parser import parse_form
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.history import history_of
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.prefill import SEVERAL, build_prefill
from daibiao.office.entries.queries import format_field_text
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.tests.form_rows import retyped_row
from daibiao.office.exports.sheet import sheet_of
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from daibiao.records.events.models import Event
from daibiao.web.desk.rows.figure_impact import FigureImpact, preview_impact
from tests.support.permission_walk import written

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("story")]
BY = Author.operator()
SLUGS = [register.slug for register in REGISTERS]
TODAY = date(2025, 11, 20)
Values = dict[str, Any]


def values(known: TownLookups) -> Values:
    period = period_of(known.township, known.year)
    counted = count(Township.objects.filter(pk=known.township.pk), period)
    return {code: figure.value for code, figure in counted.items()}


def a_form(slug: str, known: TownLookups) -> SubmittedForm:
    """The book's last row of the year as a new one, told apart where the book demands it."""
    source_register = next(register for register in REGISTERS if register.slug == slug)
    mine = source_register.model._default_manager.filter(
        **{source_register.township: known.township}
    )
    mine = (
        mine.filter(**{f"{source_register.day}__year": known.year}) if source_register.day else mine
    )
    mine = mine.filter(year=known.year) if slug in {"plan-items", "fiscal-lines"} else mine
    row = mine.order_by("pk").last()
    assert row is not None
    texts = build_form_texts(load(slug, row.pk, known), known)
    return SubmittedForm(slug=slug, texts=retyped_row(slug, texts, row.pk, known), today=TODAY)


def as_pairs(moves: FigureImpact) -> dict[str, tuple[Any, Any]]:
    return {m.figure.code: (m.before, m.after) for m in (*moves.numbers, *moves.rates)}


def moved(before: Values, after: Values) -> dict[str, tuple[Any, Any]]:
    return {code: (before[code], v) for code, v in after.items() if v != before[code]}


def exported(slug: str, known: TownLookups) -> int:
    source_register = next(register for register in REGISTERS if register.slug == slug)
    return len(
        list(sheet_of(source_register, known.township, known.year, Author.operator()).table.rows)
    )


def must_be_on_its_page(entry: RegisterRow, known: TownLookups) -> None:
    """Every column in words; personal data behind its mask."""
    client = Client()
    client.force_login(User.objects.get(username="maxiaoyun"))
    page = client.get(
        f"/registers/{entry.slug}/{entry.row.pk}/", {"year": known.year}
    ).content.decode()
    texts = build_form_texts(entry, known)
    came = next(
        (blank for blank in get_form_fields(entry.slug) if blank.column is ATTENDEES_COLUMN), None
    )
    for blank in get_form_fields(entry.slug):
        shown_text = format_field_text(entry, blank, texts[blank.name])
        shown_text = mask_value(shown_text, blank.column) if blank.column.restricted else shown_text
        lines = shown_text.split("、") if blank is came else shown_text.splitlines()
        assert all(line in page for line in lines), blank.name


@pytest.mark.parametrize("slug", SLUGS)
@pytest.mark.sweep(10)
def test_typed_row_counts_as_previewed_until_voided(slug: str) -> None:
    known = TownLookups(Township.objects.get(), 2025)
    form = a_form(slug, known)
    before, lines, rows = values(known), exported(slug, known), written()
    promised = preview_impact(form=form, known=known, by=BY)
    assert written() == rows  # trying writes nothing
    entry = register_row(form=form, known=TownLookups(known.township, 2025), by=BY)
    assert as_pairs(promised) == moved(before, values(known))
    assert exported(slug, known) == lines + 1
    must_be_on_its_page(entry, TownLookups(known.township, 2025))
    counted = values(known)
    void_row(entry=entry, reason="重复", by=BY)
    assert {c: v for c, v in values(known).items() if v != before[c]} == {}
    restore_row(entry=entry, reason="不重复", by=BY)
    assert values(known) == counted
    acts = [past.verb for past in history_of(load(slug, entry.row.pk, known))]
    assert acts == ["restore", "void", "add"]


def newest(slug: str, known: TownLookups) -> RegisterRow:
    source_register = BY_SLUG[slug]
    mine = source_register.model._default_manager.filter(
        **{source_register.township: known.township}
    )
    row = mine.order_by("pk").last()
    assert row is not None
    return load(slug, row.pk, known)


def things(entry: RegisterRow, known: TownLookups, how: InputType) -> set[Any]:
    """The persons, homes or villages that a row names, read from its own form."""
    typed = parse_form(entry.slug, build_form_texts(entry, known), known, TODAY).values
    named: set[Any] = set()
    for blank in get_form_fields(entry.slug):
        if SEVERAL.get(blank.how, blank.how) is how and typed.get(blank.name):
            value = typed[blank.name]
            named |= set(value) if isinstance(value, tuple) else {value}
    return named


def test_follow_up_forms_are_prefilled_for_every_register_pair() -> None:
    """The one person, home or village of a row stands in every form that begins with the row."""
    known = TownLookups(Township.objects.get(), 2025)
    walked = 0
    for slug in SLUGS:
        entry = newest(slug, known)
        knows = {
            how: things(entry, known, how)
            for how in (InputType.PERSON, InputType.HOME, InputType.VILLAGE)
        }
        for other in SLUGS:
            begun = parse_form(
                other, build_prefill(entry, other, known), known, timezone.localdate()
            )
            assert begun.is_right, (slug, other, begun.wrong)
            for blank in get_form_fields(other):
                named = knows.get(blank.how, set())
                if len(named) == 1:
                    assert {begun.values[blank.name]} == named, (slug, other, blank.name)
            walked += 1
    assert walked == len(SLUGS) ** 2


def columns_of(slug: str) -> set[tuple[type[Model], str]]:
    """The tables and columns into which the form of a book writes."""
    fields = [
        field_at(BY_SLUG[slug].model, b.name) for b in get_form_fields(slug) if not b.together
    ]
    return {(field.model, field.name) for field in fields if field is not None}


def test_registers_share_only_event_columns() -> None:
    typed = {slug: columns_of(slug) for slug in SLUGS}
    twice = {
        (slug, other): shared
        for slug, other in combinations(SLUGS, 2)
        if (shared := {table for table, _ in typed[slug] & typed[other]} - {Event})
    }
    assert twice == {}


@pytest.mark.parametrize(
    ("typed", "also", "kind"),
    [
        ("trainings", "activities", ""),
        ("inspections", "activities", ""),
        ("activities", "trainings", "training"),
        ("activities", "inspections", "inspection"),
    ],
)
def test_event_entered_in_one_register_appears_in_the_other(
    typed: str, also: str, kind: str
) -> None:
    known = TownLookups(Township.objects.get(), 2025)
    form = a_form(typed, known)
    texts = {**form.texts, "attendances": "", **({"kind": kind} if kind else {})}
    before = exported(also, known)
    entry = register_row(form=replace(form, texts=texts), known=known, by=BY)
    assert exported(also, known) == before + 1
    there = event_register_rows(entry.shared)[also]
    count_there = getattr(there, BY_SLUG[also].head_count_field)
    assert count_there == getattr(entry.row, entry.register.head_count_field)
