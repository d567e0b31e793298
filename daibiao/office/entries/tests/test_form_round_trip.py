"""Every register: what a form shows is what is stored, and what it saves is shown again."""

import pytest

from daibiao.core.audit.models import Entry
from daibiao.core.places.models import Township
from daibiao.office.entries.actions import SubmittedForm, change_row, load, register_row
from daibiao.office.entries.edit_conflicts import digest_fields, is_same_text
from daibiao.office.entries.form_fields import get_form_fields
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.prefill import build_prefill, follow_up_registers
from daibiao.office.entries.tests.form_rows import BY, TODAY, retyped_row, sample_keys
from daibiao.records.catalogue import REGISTERS

pytestmark = pytest.mark.django_db
SLUGS = [register.slug for register in REGISTERS]


@pytest.fixture
def known(story: None) -> TownLookups:
    return TownLookups(Township.objects.get(), 2025)


@pytest.mark.parametrize("slug", SLUGS)
def test_a_form_opened_and_saved_changes_nothing(slug: str, known: TownLookups) -> None:
    pks = sample_keys(slug, known)
    assert pks
    newest = Entry.objects.order_by("-pk").first()
    for pk in pks:
        entry = load(slug, pk, known)
        texts = build_form_texts(entry, known)
        form = SubmittedForm(slug=slug, texts=texts, today=TODAY, seen=digest_fields(texts))
        assert change_row(entry=entry, form=form, known=known, by=BY) == ()
    assert Entry.objects.order_by("-pk").first() == newest


@pytest.mark.parametrize("slug", SLUGS)
def test_row_retyped_into_a_new_form_has_the_same_values(slug: str, known: TownLookups) -> None:
    """Every text is read again: 陈小满（东坡村） is that person, 11月18日 that day."""
    for pk in sample_keys(slug, known, 5):
        stored = build_form_texts(load(slug, pk, known), known)
        texts = retyped_row(slug, stored, pk, TownLookups(known.township, 2025))
        form = SubmittedForm(slug=slug, texts=texts, today=TODAY)
        copied = register_row(form=form, known=TownLookups(known.township, 2025), by=BY)
        again = build_form_texts(load(slug, copied.row.pk, known), known)
        differing = {n for n in texts if not is_same_text(again[n], texts[n], slug=slug, name=n)}
        assert differing <= NORMALIZED_FIELDS.get(slug, set())


# a month gets its year, a paper's number loses what stands before it: as an import reads them
NORMALIZED_FIELDS = {"plan-items": {"due"}, "suggestions": {"number"}}


@pytest.mark.parametrize("slug", [r.slug for r in REGISTERS if r.followed_by])
@pytest.mark.sweep(4)
def test_follow_up_form_is_prefilled_from_its_source_row(slug: str, known: TownLookups) -> None:
    entry = load(slug, sample_keys(slug, known, 1)[0], known)
    assert [
        next_register.slug
        for next_register in follow_up_registers(slug)
        if not build_prefill(entry, next_register.slug, known)
    ] == []


def test_every_register_column_is_a_form_field_or_derived() -> None:
    left_out = {
        (register.slug, column.field)
        for register in REGISTERS
        for column in register.columns
        if column.field not in {form_field.name for form_field in get_form_fields(register.slug)}
    }
    assert left_out == {
        ("deputies", "ending"),
        ("districts", "vacant"),
        ("groups", "member"),
        ("groups", "part"),
        ("groups", "member_phone"),
        ("groups", "member_village"),
        ("groups", "member_level"),
        ("groups", "member_since"),
        ("groups", "member_until"),
        ("groups", "count"),
        ("attendance", "person__village"),
        ("attendance", "event__title"),
        ("attendance", "event__held_on"),
        ("trainings", "attended"),
        ("trainings", "composition"),
        ("funds", "balance"),
        ("mandate-changes", "ground"),
    }
