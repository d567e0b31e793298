"""Store the clerk's input for reports: notes on records, and typed totals and answers."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.db import transaction

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.lib.id_numbers import MASK
from daibiao.lib.refusal import Refused
from daibiao.office.dossier.records import find_register_row
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.facts.noted_stories import confirm_part, mark_read, set_parts
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.facts.queries import statements
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import CitableRecord, ReportFacts
from daibiao.papers.reports.models import RecordNote, StatedFact, towns_of
from daibiao.papers.reports.stories.story import COLUMNS


class NamesResident(Refused):
    def __init__(self, name: str) -> None:
        super().__init__(f"未保存：报告里不写群众的姓名，请把“{name}”改成“一位村民”等说法。")


def main_record(slug: str, row: Any) -> tuple[str, int]:
    """Return the (register slug, id) by which reports cite a row.

    An activity that is also in a more specific register, such as trainings, is cited there.
    """
    own = find_register_row(row.event) if slug == "activities" else None
    return own or (slug, row.pk)


def note_of(entry: RegisterRow) -> RecordNote:
    """Return the clerk's stored note on a record, or a new, unsaved and unstarred one."""
    register_slug, row = main_record(entry.slug, entry.row)
    stored = RecordNote.objects.filter(township=entry.township, book=register_slug, row=row).first()
    return stored or RecordNote(
        township=entry.township, book=register_slug, row=row, year=entry.year, is_starred=False
    )


def refuse_private_words(texts: Iterable[str], town: Township) -> None:
    """Raise Refused if any text names a resident or holds a masked ID or bank card number."""
    words = "\n".join(texts)
    if name := ResidentNames(towns_of(town)).find(words):
        raise NamesResident(name)
    if MASK.search(words):
        raise Refused("未保存：报告里不写身份证号、银行卡号，请把带 * 的号码删去。")


@transaction.atomic
def save_story(*, note: RecordNote, row: Any, texts: Mapping[str, str], by: Author) -> None:
    """Save a record's problem, action and result as confirmed. Raises Refused, NotAllowed."""
    refuse_private_words(texts.values(), note.township)
    set_parts(note, row, texts)
    save_note(note=note, by=by)


@transaction.atomic
def save_note(*, note: RecordNote, by: Author) -> None:
    """Store a note, or remove one with nothing in it. Raises NamesResident, NotAllowed."""
    by.must_write(note.township_id)
    quoted = "\n".join(
        getattr(note, column) for column in (*COLUMNS.values(), "purpose", "passage", "topic")
    ).strip()
    if quoted and (name := ResidentNames(towns_of(note.township)).find(quoted)):
        raise NamesResident(name)
    if note.is_starred or quoted or note.material or note.verdicts:
        save(row=note, township=note.township_id, by=by)
    elif note.pk:
        delete(rows=[note], township=note.township_id, by=by, verb="withdraw")


@transaction.atomic
def confirm_stories(*, chips: Iterable[Chip], facts: ReportFacts, by: Author) -> None:
    """Save as confirmed the record texts that these live values quote, for later papers too.

    A value whose text no longer matches its record is skipped.
    """
    town = facts.scope.place.pk
    changed: dict[tuple[str, int], RecordNote] = {}

    def note_on(record: CitableRecord) -> RecordNote:
        slug, key = record.address
        if (slug, key) not in changed:
            stored = RecordNote.objects.filter(township=town, book=slug, row=key).first()
            changed[slug, key] = stored or RecordNote(
                township_id=town, book=slug, row=key, year=facts.scope.year, is_starred=False
            )
        return changed[slug, key]

    current = [c for c in chips if facts.current_words([c.code]).get(c.code) == c.text]
    for record, part in facts.unconfirmed_parts(current):
        confirm_part(note_on(record), part, facts.story(record)[part])
    for record, detail in facts.unread_pieces(current):
        mark_read(note_on(record), detail, facts.words(record, detail))
    for note in changed.values():
        save(row=note, township=town, by=by)


@transaction.atomic
def state_facts(*, scope: ReportScope, values: Mapping[str, str], by: Author) -> list[str]:
    """Store the totals and answers that the clerk typed, and return the codes that changed.

    An empty value deletes the stored one. Raises NotAllowed, ValidationError.
    """
    town = scope.place.pk
    by.must_write(town)
    stored = {fact.code: fact for fact in statements(scope)}
    changed = []
    for code, value in values.items():
        is_half_year = scope.is_half_year and not code.startswith(("year.", "deputy."))
        fact = stored.get(code) or StatedFact(
            township_id=town, year=scope.year, is_half_year=is_half_year, code=code
        )
        if fact.value == value:
            continue
        changed.append(code)
        if value:
            fact.value, fact.stated_by = value, by.name
            save(row=fact, township=town, by=by)
        else:
            delete(rows=[fact], township=town, by=by, verb="withdraw")
    return changed


def last_years_answers(scope: ReportScope) -> dict[str, str]:
    """Return what the clerk typed last year for the yearly questions (`year.*`), by code."""
    stated = StatedFact.objects.filter(township=scope.town, year=scope.year - 1)
    return dict(stated.filter(code__startswith="year.").values_list("code", "value"))
