"""In January, send the forms of the demo town as they are offered: last year must not move.

The forms are found by following links from each register's records, so none is listed here.
"""

import re
from collections.abc import Iterator
from datetime import date
from typing import Any

import pytest
from django.test import Client
from lxml import html
from pytest_django import DjangoDbBlocker

from daibiao.core.audit.models import Entry
from daibiao.core.audit.versions import versions
from daibiao.core.people.models import Group, Person, User
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.figures.codes import require_figure
from daibiao.figures.count import count_periods
from daibiao.lib.periods import Period
from daibiao.office.dossier.parts import Basics
from daibiao.office.dossier.queries import dossiers_of, mandates_of_all
from daibiao.office.entries.actions import load
from daibiao.office.entries.form_fields import InputType, get_form_fields
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.exports.printed_rows import format_printed_rows
from daibiao.office.exports.sheet import SheetPart
from daibiao.papers.binder.evidence import Scope, rows_in_volume
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from daibiao.records.homes.models.standards import Result
from tests.clock import clock_on
from tests.support.form_walk import (
    FoundForm,
    crawl_forms,
    empty_day_boxes,
    plausible_input,
    rolled_back,
)
from tests.support.forms import PageForm, open_form

TODAY = date(2026, 1, 6)
LAST_YEAR = Period.year(2025)
pytestmark = [pytest.mark.django_db, pytest.mark.today(str(TODAY))]

FOLLOWED = re.compile(
    r"/registers/[\w-]+/\d+/(step/[\w-]+|follow|members)/$|/homes/\d+/(check|rota|close)/$"
    r"|/plans/(new|start|\d+|\d+/done)/(\?of=\d+)?$|/ratings/[\w-]+/(\d+/)?$|/inspections/\d+/stops/$"
    r"|/promises/\d+/$|/unit/items/|/m/\w+/new/$"
)
STARTS = {
    "maxiaoyun": ("/", "/due/", "/plans/", "/promises/", "/succession/"),
    "jianshe": ("/unit/",),
    "wangjianguo": ("/m/",),
}
# Changing the past is what these are for; an attendance belongs to the event chosen for it.
CORRECTIONS = re.compile(r"/(withdraw|undo|attendance/new|done/[\w-]+/\d+)/$")
NO_RECORDS = re.compile(r"/settings/|/(show|files)/$")
EDITS = re.compile(r"/(edit|members|stops)/$|/plans/\d+/$|/ratings/[\w-]+/\d+/$")
# Guards against a walk that passes because it no longer finds or can no longer fill in the forms.
LEAST_WRITTEN, LEAST_EDITS, LEAST_STEPS = 50, 40, 10
Rows = tuple[tuple[str, ...], ...]
Walk = list[tuple[Client, FoundForm]]


def main_town() -> Township:
    return User.objects.get(username="maxiaoyun").identities.get().township  # type: ignore[return-value]


def example_keys(register: Register) -> list[int]:
    """The first and the last counted row."""
    filters = {register.township: main_town(), register.standing: Standing.CONFIRMED}
    keys = register.model._default_manager.filter(**filters).order_by("pk").values_list("pk")
    return sorted({key for (key,) in filter(None, (keys.first(), keys.last()))})


def register_pages() -> Iterator[str]:
    equipped = require_figure("homes.equipped").rows(Township.objects.all(), LAST_YEAR)
    yield f"/homes/{equipped.filter(township=main_town()).earliest('pk').pk}/inspection/"
    meeting_at_a_home = Group.objects.filter(township=main_town()).exclude(home=None)
    yield f"/homes/{meeting_at_a_home.latest('pk').home_id}/close/"
    for register in REGISTERS:
        yield f"/registers/{register.slug}/new/"
        for key in example_keys(register)[-1:]:
            yield f"/registers/{register.slug}/{key}/"
            yield f"/registers/{register.slug}/{key}/edit/"


@pytest.fixture(scope="module")
def walk(story: None, django_db_blocker: DjangoDbBlocker) -> Walk:
    found: Walk = []
    with django_db_blocker.unblock(), clock_on(str(TODAY)):
        for login, starts in STARTS.items():
            client = Client()
            client.force_login(User.objects.get(username=login))
            pages = (*starts, *register_pages()) if login == "maxiaoyun" else starts
            forms = crawl_forms(client, *pages, follows=lambda link: bool(FOLLOWED.search(link)))
            found += [(client, form) for form in forms if not NO_RECORDS.search(form.action)]
    return found


def required_input(form: PageForm) -> dict[str, Any]:
    """Names, choices and numbers come from a stored row, since made-up ones would be refused."""
    new = re.fullmatch(r"/registers/([\w-]+)/new/", form.action)
    if new is None:
        optional = form.element.xpath(".//label[span[@class='may']]/@for")
        unasked = {
            control.get("name") for control in form.controls if control.get("id") in optional
        }
        empty_days = dict.fromkeys(empty_day_boxes(form), "今天")
        offered = plausible_input(form) | empty_days
        filled = {name: text for name, text in offered.items() if name not in unasked}
        if form.action.endswith("/inspection/"):  # 没有 is what would move an equipped home
            filled |= {name: Result.MISSING for name in filled if name.startswith("result-")}
        return filled
    slug, known = new[1], TownLookups(main_town(), TODAY.year)
    stored = [
        build_form_texts(load(slug, key, known), known) for key in example_keys(BY_SLUG[slug])
    ]
    days = {BY_SLUG[slug].day, BY_SLUG[slug].begins_on}  # in January they are not offered
    made_up = {
        InputType.LINE: "张新民",
        InputType.TEXT: "村口的路灯不亮",
        InputType.DAY: "今天",
        InputType.PERSON: "王建国",
    }
    return {
        field.name: made_up.get(field.how) or (stored[-1][field.name] if stored else "1")
        for field in get_form_fields(slug)
        if (field.required or field.name in days) and not form.value(field.name)
    }


def optional_input(form: PageForm) -> dict[str, Any]:
    """Fill the optional fields that tie a new row or a step to deputies, groups and homes."""
    group = Group.objects.filter(township=main_town()).exclude(home=None).earliest("pk")
    if form.action.endswith("/close/") and "merged_into" in form.values:
        return {"merged_into": form.element.xpath(".//option/@value")[-1]}
    row = re.fullmatch(r"/registers/([\w-]+)/(new|\d+/step/[\w-]+)/", form.action)
    if row is None:
        return {}
    first, second = (role.person.name for role in group.roles.filter(until=None)[:2])
    linked = {
        InputType.PERSON: first,
        InputType.PERSONS: second,
        InputType.GROUPS: group.name,
        InputType.HOME: str(group.home),
    }
    return {
        field.name: linked[field.how]
        for field in get_form_fields(row[1])
        if field.how in linked and field.name in form.values and not form.value(field.name)
    }


def send(client: Client, form: PageForm, filled: dict[str, Any]) -> list[Entry]:
    """Send the form, confirm what it asks about, and return the log entries of its writes."""
    last = Entry.objects.latest("pk").pk
    answer = form.send(client, **filled)
    if answer.status_code == 422:
        marks = html.fromstring(answer.content).xpath("//*[@name='confirmed']/@value")
        if marks:
            form.send(client, **filled, confirmed=marks)
    return list(Entry.objects.filter(pk__gt=last).exclude(verb="show"))


def last_years_figures(town: Township) -> dict[str, Any]:
    towns = Township.objects.filter(pk=town.pk)
    (counts,) = count_periods(towns, [LAST_YEAR], versions=versions())
    return {code: counted.value for code, counted in counts.items()}


def last_years_tables(town: Township) -> dict[str, Rows]:
    """Every register as the volume prints it."""
    tables, year = {}, LAST_YEAR.last.year
    for register in REGISTERS:
        keys = rows_in_volume(register, Scope(town, year, TODAY)).values_list("pk", flat=True)
        part = SheetPart(keys=frozenset(keys), year=year, viewer=Author(), cut_off=LAST_YEAR.last)
        tables[register.slug] = format_printed_rows(register, town, part, year).rows
    return tables


def last_years_dossiers(persons: list[Person]) -> list[Basics]:
    """The heads of the 履职登记表; their rows are those of the registers."""
    held = mandates_of_all(persons, LAST_YEAR.last)
    return [dossier.basics for dossier in dossiers_of(held, LAST_YEAR, is_brief=True)]


def differences(before: Rows, after: Rows) -> Iterator[str]:
    if len(before) != len(after):
        yield f"{len(before)} rows became {len(after)}: {set(before) ^ set(after)}"
        return
    for old, new in zip(before, after, strict=True):
        yield from (f"{old[:2]}: {a} → {b}" for a, b in zip(old, new, strict=True) if a != b)


def corrects_a_step(form: PageForm) -> bool:
    """Whether it takes back a measure, or is a unit's form for what it has reported as done."""
    if form.action.startswith("/unit/items/"):
        return bool(form.value("on"))
    return bool(form.value("undo"))


def test_no_form_of_january_moves_last_year(walk: Walk) -> None:
    town, moved, written = main_town(), [], []
    figures, tables = last_years_figures(town), last_years_tables(town)
    persons = list(Person.objects.filter(township=town))
    dossiers, in_full = last_years_dossiers(persons), []
    for client, found in walk:
        if CORRECTIONS.search(found.action) or EDITS.search(found.action):
            continue
        form = found.open(client)
        if form is None or corrects_a_step(form):
            continue
        required, optional = required_input(form), optional_input(form)
        is_full = bool(optional and send(client, form, optional | required))
        if is_full or send(client, form, required):
            written.append(form.action)
            if is_full:
                in_full.append(form.action)
            before, figures = figures, last_years_figures(town)
            moved += [f"{form.action}: {code}" for code in before if before[code] != figures[code]]
    assert moved == []
    after = last_years_tables(town)
    assert [change for slug in tables for change in differences(tables[slug], after[slug])] == []
    assert last_years_dossiers(persons) == dossiers
    assert len(written) >= LEAST_WRITTEN
    assert "/registers/groups/new/" in in_full
    assert [action for action in in_full if re.fullmatch(r"/homes/\d+/close/", action)]
    assert sum("/step/" in action for action in written) >= LEAST_STEPS


def test_a_new_form_names_no_home_and_no_outcome(walk: Walk) -> None:
    """Neither would move last year, but each would be stored without having been chosen."""
    preset = []
    for client, found in walk:
        new = re.fullmatch(r"/registers/([\w-]+)/new/", found.action)
        fields = get_form_fields(new[1]) if new else ()
        homes = [field.name for field in fields if field.how is InputType.HOME]
        outcomes = [] if new else [name for name in found.names if name in {"stage", "result"}]
        if (homes or outcomes) and (form := found.open(client)):
            names = [name for name in form.values if name.rstrip("-0123456789") in homes + outcomes]
            if not EDITS.search(found.action):
                preset += [f"{found.action}: {name}" for name in names if form.value(name)]
    assert preset == []


@pytest.mark.parametrize(
    ("slug", "state", "done", "code"),
    [
        ("findings", "state", "done", "findings.closed"),
        ("plan-items", "state", "done", "plan.done"),
        ("livelihood-projects", "progress", "100", "livelihood.completed"),
    ],
)
def test_what_is_marked_done_in_january_counts_from_that_day(
    walk: Walk, slug: str, state: str, done: str, code: str
) -> None:
    client, figure = walk[0][0], require_figure(code)
    towns, until_today = Township.objects.filter(pk=main_town().pk), Period(LAST_YEAR.first, TODAY)

    def counted() -> list[Any]:
        both = (count_periods(towns, [period], [figure]) for period in (LAST_YEAR, until_today))
        return [counts[code].value for (counts,) in both]

    last_year, so_far = counted()
    rows = figure.source.rows(towns, LAST_YEAR).exclude(figure.where(until_today))
    row = (rows.filter(chosen=True) if slug == "livelihood-projects" else rows).latest("pk")
    form = open_form(client, f"/registers/{slug}/{row.pk}/edit/", state)
    send(client, form, {state: done, "change_kind": "since", "changed_on": "今天"})
    assert counted() == [last_year, so_far + 1]


def test_an_untouched_edit_form_changes_nothing(walk: Walk) -> None:
    changed, sent = [], 0
    for client, found in walk:
        if EDITS.search(found.action) and (form := found.open(client)):
            sent += 1
            with rolled_back():
                entries = send(client, form, {})
            changed += [f"{form.action}: {e.table} {e.change}" for e in entries if e.change]
    assert changed == []
    assert sent >= LEAST_EDITS
