"""Demo data, workbook import and form entry give the same figures."""

from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.db import transaction
from hypothesis import given, settings
from hypothesis import strategies as st

from daibiao.core.people.models import MandateChange
from daibiao.core.places.models import ReportYear, Township, Village
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.standing import Standing
from daibiao.figures.count import count
from daibiao.lib.sheets.table import write
from daibiao.office.entries.actions import SubmittedForm, load, register_row, void_row
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.exports.rows import rows_of
from daibiao.office.exports.sheet import SheetPart, export, part_of
from daibiao.office.importing.resolve.verdicts import ImportVerdict, RowState
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from daibiao.records.homes.models.standards import HomeStandard, StandardItem
from tests.support.desk import imported

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("story")]
YEAR, TODAY = 2025, date(2025, 11, 20)
# who and where: the other books name them; the roll hangs on a happening that must stand first
FIRST = ("deputies", "districts", "homes", "groups", "households")
TWICE = ("trainings", "inspections", "activities")
GENERATED_SLUGS = [r.slug for r in REGISTERS if r.slug not in (*FIRST, "attendance")]


def story_town() -> Township:
    return Township.objects.get(code="qingshan")


def exported_workbooks(here: Township, folder: Path) -> dict[str, Path]:
    """Every register of the town as a workbook."""
    files = {register.slug: folder / f"{register.slug}.xlsx" for register in REGISTERS}
    for slug, path in files.items():
        assert export(BY_SLUG[slug], here, YEAR, path), slug
    return files


def empty_office(like: Township) -> Township:
    """A town of the same name, villages, year and standard, without a row in its books."""
    number = Township.objects.count()  # another test of the file may have founded one before
    Township.objects.filter(pk=like.pk).update(name=f"从前的镇{number}")
    here = Township.objects.create(code=f"elsewhere{number}", name=like.name, county=like.county)
    names = Village.objects.filter(township=like).values_list("name", flat=True)
    Village.objects.bulk_create(Village(township=here, name=name) for name in names)
    period = period_of(like, YEAR)
    ReportYear.objects.create(township=here, year=YEAR, first=period.first, cut_off=period.last)
    for standard in HomeStandard.objects.filter(township=like):
        copy = HomeStandard.objects.create(township=here, name=standard.name)
        StandardItem.objects.bulk_create(
            StandardItem(standard=copy, text=item.text, evidence=item.evidence)
            for item in standard.items.all()
        )
    return here


def figures(here: Township) -> dict[str, Any]:
    """All that the books say. Elections and follow-ups have lists of their own, and no book."""
    counted = count(Township.objects.filter(pk=here.pk), period_of(here, YEAR))
    return {
        code: figure.value
        for code, figure in counted.items()
        if not code.startswith(("elections.", "follow_ups."))
    }


def differing_figures(first: dict[str, Any], other: dict[str, Any]) -> dict[str, tuple[Any, Any]]:
    return {code: (value, other[code]) for code, value in first.items() if value != other[code]}


def changed(verdict: ImportVerdict) -> dict[str, list[str]]:
    """Every row that is not as it was, and what is said of it."""
    return {
        f"{file.path}: {state} {row}": [a.problem.message for a in sheet.problems if a.row == row]
        for file in verdict.files
        for sheet in file.sheets
        for row, state in sheet.states.items()
        if state is not RowState.SAME
    }


def test_every_register_comes_back_unchanged(tmp_path: Path) -> None:
    here = story_town()
    verdict = imported(here, *exported_workbooks(here, tmp_path).values())
    assert changed(verdict) == {}


def test_demo_workbooks_reproduce_its_figures_in_an_empty_office(tmp_path: Path) -> None:
    here = story_town()
    files = exported_workbooks(here, tmp_path)
    expected = figures(here)
    there = empty_office(here)
    imported(there, *files.values(), accept=True)
    # The sheet of earlier rounds is not imported, and one complaint stands only there.
    expected["opinions.dissatisfied"] -= 1
    assert differing_figures(expected, figures(there)) == {}


@pytest.fixture(scope="module")
def begun(story: None, tmp_path_factory: pytest.TempPathFactory) -> tuple[Township, Township, Path]:
    """The story town, and an office that knows its people and places and nothing else."""
    here, folder = story_town(), tmp_path_factory.mktemp("books")
    files = exported_workbooks(here, folder)
    there = empty_office(here)
    imported(there, *(files[slug] for slug in FIRST), accept=True)
    return here, there, folder


def counted(slug: str, here: Township) -> list[int]:
    """The rows of the book's year; what is void or planned is typed otherwise.

    A training is an activity too, but typed into its own book, which asks more of it.
    """
    target_register = BY_SLUG[slug]
    mine = rows_of(target_register, here, YEAR).filter(
        **{target_register.standing: Standing.CONFIRMED}
    )
    for fuller in TWICE if slug == "activities" else ():
        if fuller != slug:
            mine = mine.exclude(event__in=BY_SLUG[fuller].model._default_manager.values("event"))
    return sorted(mine.values_list("pk", flat=True))


def workbooks(slug: str, rows: list[int], here: Township, folder: Path) -> Iterator[Path]:
    """Those rows; on paper a happening of two books stands in both."""
    wanted = {slug: set(rows)}
    if slug in TWICE:
        events = BY_SLUG[slug].model._default_manager.filter(pk__in=rows).values("event")
        for target_register in TWICE:
            same = BY_SLUG[target_register].model._default_manager.filter(event__in=events)
            wanted[target_register] = set(same.values_list("pk", flat=True))
    for target_register, keys in wanted.items():
        part = SheetPart(keys=frozenset(keys), year=YEAR, viewer=Author.operator())
        path = folder / f"{target_register}.xlsx"
        path.write_bytes(write(part_of(BY_SLUG[target_register], here, part, YEAR).table))
        yield path


def typed(slug: str, row: int, here: Township, there: Township) -> None:
    stored = build_form_texts(load(slug, row, TownLookups(here, YEAR)), TownLookups(here, YEAR))
    texts = stored | {name: "" for name in stored if name == "attendances"}
    if slug == "mandate-changes":  # the roster's remark has ended the seat, and it ends once
        known = TownLookups(there, YEAR)
        for change in MandateChange.objects.filter(township=there, deputy__name=texts["deputy"]):
            void_row(entry=load(slug, change.pk, known), reason="重新登记", by=Author.operator())
    form = SubmittedForm(slug=slug, texts=texts, today=TODAY)
    register_row(form=form, known=TownLookups(there, YEAR), by=Author.operator())


@settings(settings.get_profile("slow"))
@given(
    slug=st.sampled_from(GENERATED_SLUGS),
    picks=st.sets(st.integers(0, 999), min_size=1, max_size=4),
)
def test_typed_or_read_from_a_workbook_a_row_counts_the_same(
    begun: tuple[Township, Township, Path], slug: str, picks: set[int]
) -> None:
    here, there, folder = begun
    stored = counted(slug, here)
    rows = sorted({stored[pick % len(stored)] for pick in picks})
    with transaction.atomic():
        for row in rows:
            typed(slug, row, here, there)
        by_hand = figures(there)
        transaction.set_rollback(True)
    with transaction.atomic():
        imported(there, *workbooks(slug, rows, here, folder), accept=True)
        assert differing_figures(by_hand, figures(there)) == {}
        transaction.set_rollback(True)
