"""Create, change, void and restore one register row from a form."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from daibiao.audit.actions import Note
from daibiao.audit.actions import note as note_in_audit
from daibiao.audit.queries import history_of
from daibiao.catalogue import BY_SLUG
from daibiao.entries.blanks import blanks_of, field_at, links_of
from daibiao.entries.book_row import BookRow, book_row_of
from daibiao.entries.cleaning import Typed, Wrong, clean
from daibiao.entries.filling import fill, write_new_units, write_own, write_parts
from daibiao.entries.happened import follow_its_day, has_come
from daibiao.entries.joined_blanks import write_joined
from daibiao.entries.known import Known
from daibiao.entries.meeting_books import update_posts
from daibiao.entries.models import Ticket
from daibiao.entries.newcomers import begun, seat_is_taken
from daibiao.entries.second_book import enter_in_second_book, numbers_of
from daibiao.entries.showing import texts_of
from daibiao.entries.versions import differs, plain, same
from daibiao.matters.history import date_changes
from daibiao.registers.actions import save_new
from daibiao.registers.author import ONLY_THE_PRESIDIUM, Author
from daibiao.registers.columns import fill_implied_values
from daibiao.registers.rule_validation import enforce_rules, validate_list_counts
from daibiao.registers.rules import Doubtful, Question
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import StandingChange, set_standing

NON_FIELD = ""  # the key of errors that concern the whole row


class NotRight(Exception):
    """有几处要改一改，改好再登记。"""

    def __init__(self, typed: Typed) -> None:
        super().__init__(NotRight.__doc__)
        self.typed = typed


class ChangedMeanwhile(Exception):
    """您填写的时候，这条记录已被别人改过。"""

    def __init__(self, now: dict[str, str], theirs: frozenset[str]) -> None:
        super().__init__(ChangedMeanwhile.__doc__)
        self.now = now
        self.theirs = theirs


@dataclass(frozen=True, kw_only=True)
class SentForm:
    """A submitted form.

    `texts` are the inputs by field name. `seen` signs the values shown when the form was opened, to
    detect concurrent edits. `ticket` makes a repeated submission idempotent. `confirmed` holds the
    marks of confirmed questions. A draft is stored but not counted.
    """

    slug: str
    texts: Mapping[str, str]
    today: date
    seen: str = ""
    ticket: str = ""
    confirmed: frozenset[str] = frozenset()
    is_draft: bool = False


def register_row(*, form: SentForm, known: Known, by: Author) -> BookRow:
    """Create and return a row; a repeated ticket returns the row that it first created.

    Raises NotRight or NotAllowed; then nothing is written.
    """
    by.must_write(known.township.pk)
    by = by.confirming(form.confirmed)
    typed = clean(form.slug, form.texts, known, form.today)
    fill_implied_values(BY_SLUG[form.slug].columns, typed.values)
    _check_required(form.slug, typed)
    if not by.decides(known.township.pk):
        _check_presidium_fields(
            form.slug, typed, {n: t for n, t in form.texts.items() if t.strip()}
        )
    if not typed.is_right:
        raise NotRight(typed)
    try:
        return _register(form, typed, known, by)
    except IntegrityError:
        used_ticket = Ticket.objects.filter(number=form.ticket, register=form.slug).first()
        if used_ticket is None:
            raise
        return load(form.slug, used_ticket.row, known)


@transaction.atomic
def _register(form: SentForm, typed: Typed, known: Known, by: Author) -> BookRow:
    ticket = Ticket(number=form.ticket, register=form.slug, row=0) if form.ticket else None
    if ticket is not None:
        ticket.save(force_insert=True)
    entry = begun(form.slug, typed, known)
    if taken := seat_is_taken(entry, typed):
        typed.wrong["person__name"] = taken
        raise NotRight(typed)
    if form.is_draft:
        entry.standing_row.standing = Standing.PLANNED
    write(entry, typed, known, by, form.today)
    if ticket is not None:
        ticket.row = entry.row.pk
        ticket.save(update_fields=["row"])
    return entry


def change_row(
    *, entry: BookRow, form: SentForm, known: Known, by: Author, has_happened: bool = False
) -> tuple[str, ...]:
    """Save the fields that differ from the stored row, and return their names.

    With `has_happened` the change is dated, and figures for earlier days keep the old value.
    Otherwise it is a correction, which applies to all days.

    Raises ChangedMeanwhile, NotRight or NotAllowed; then nothing is written.
    """
    by.must_write(known.township.pk)
    by = by.confirming(form.confirmed)
    with transaction.atomic():
        stored = lock(entry)
        before = texts_of(stored, known)
        sent = {name: plain(text) for name, text in form.texts.items()}
        changed_by_others = differs(
            form.seen, {name: before[name] for name in sent if name in before}
        )
        changed = {n: t for n, t in sent.items() if n in before and not same(t, before[n])}
        if changed_by_others & changed.keys():
            raise ChangedMeanwhile(before, changed_by_others)
        typed = clean(form.slug, changed, known, form.today, stored)
        typed.texts.update(form.texts)
        _check_not_emptied(form.slug, typed, changed)
        if not by.decides(known.township.pk):
            _check_presidium_fields(form.slug, typed, changed)
        if not typed.is_right:
            raise NotRight(typed)
        if changed or has_come(stored, form.today):
            former_values = (
                date_changes(stored.row, typed.values, form.today) if has_happened else []
            )
            write(stored, typed, known, by, form.today)
            save_new(rows=former_values, township=known.township.pk, by=by)
            _log_related_changes(stored, before, known, by)
            update_posts(stored.shared, by)
    return tuple(changed)


def void_row(*, entry: BookRow, reason: str, by: Author) -> None:
    """Mark the row void: it stays listed but is not counted. Raises NeedsReason or NotAllowed."""
    _change_standing(entry, Standing.VOID, "void", reason, by)


def restore_row(*, entry: BookRow, reason: str, by: Author) -> None:
    """Give a void row its previous standing. Raises NeedsReason or NotAllowed."""
    _change_standing(entry, _previous_standing(entry), "restore", reason, by)


@transaction.atomic
def _change_standing(entry: BookRow, standing: str, verb: str, reason: str, by: Author) -> None:
    by.must_write(entry.township.pk)
    move = StandingChange(standing, verb, reason)
    row = lock(entry).standing_row
    set_standing(row=row, move=move, township=entry.township.pk, by=by)
    update_posts(row, by)


def _previous_standing(book_row: BookRow) -> str:
    row = book_row.standing_row
    for entry in reversed(history_of([(row._meta.label, row.pk)])):
        if (standing := entry.change.get("standing")) and standing != Standing.VOID:
            return str(standing)
    return Standing.CONFIRMED


def open_row(*, entry: BookRow, by: Author) -> None:
    """Log that the row's masked columns were revealed. Raises NotAllowed."""
    by.must_write(entry.township.pk)
    headings = [c.heading for c in entry.register.columns if c.restricted]
    _log(entry, "show", {"opened": "、".join(headings)}, by)


def note_copy(*, entry: BookRow, by: Author) -> None:
    """Log that a person received a copy of all their data. Raises NotAllowed."""
    by.must_write(entry.township.pk)
    _log(entry, "show", {"opened": "全部资料，交给本人"}, by)


def lock(entry: BookRow) -> BookRow:
    """Lock the row until the transaction ends, and return it freshly loaded.

    The shared event row is locked first, as by all other writers, to avoid deadlocks.
    """
    for row in entry.tables:
        type(row)._default_manager.select_for_update().get(pk=row.pk)
    stored = type(entry.row)._default_manager.get(pk=entry.row.pk)
    return book_row_of(entry.slug, stored, entry.township, entry.year)


def load(slug: str, pk: int, known: Known) -> BookRow:
    """Return the row. Raises the model's DoesNotExist if it is not this township's."""
    register = BY_SLUG[slug]
    rows = register.model._default_manager.select_related(*links_of(slug))
    row = rows.get(**{"pk": pk, register.township: known.township})
    return book_row_of(slug, row, known.township, known.year)


def write(entry: BookRow, typed: Typed, known: Known, by: Author, today: date) -> None:
    """Save the parsed values with all related rows; an event's standing follows from `today`.

    Raises NotRight if a rule fails or a question needs confirmation.
    """
    try:
        with transaction.atomic():
            _require_confirmation(typed.questions, by)
            before = numbers_of(entry) if entry.row.pk else None
            fill(entry, typed.values, known)
            if follow_its_day(entry, today):
                enforce_rules([entry.row], entry.township.pk, by)
            write_new_units(entry, by)
            write_own(entry, by)
            enter_in_second_book(entry, before, by)
            write_parts(entry, typed.values, by)
            write_joined(entry, typed.values, by)
            validate_list_counts(entry.row)
    except Doubtful as error:
        typed.questions = error.questions
        raise NotRight(typed) from error
    except ValidationError as error:
        typed.wrong.update(_errors_by_field(entry, error))
        raise NotRight(typed) from error


def _require_confirmation(questions: Iterable[Question], by: Author) -> None:
    if by.confirmed is not None:
        unconfirmed = [question for question in questions if question.mark not in by.confirmed]
        if unconfirmed:
            raise Doubtful(unconfirmed)


def _errors_by_field(entry: BookRow, error: ValidationError) -> dict[str, Wrong]:
    problems = error.message_dict if hasattr(error, "error_dict") else {NON_FIELD: error.messages}
    form_names = {b.name.rpartition("__")[2]: b.name for b in reversed(blanks_of(entry.slug))}
    return {
        form_names.get(name, NON_FIELD): Wrong("；".join(messages))
        for name, messages in problems.items()
    }


def _check_required(slug: str, typed: Typed) -> None:
    for blank in blanks_of(slug):
        empty = typed.values.get(blank.name) in (None, "", ())
        if blank.required and empty and blank.name not in typed.wrong:
            typed.wrong[blank.name] = Wrong(f"请填“{blank.column.heading}”")


def _check_not_emptied(slug: str, typed: Typed, changed: Mapping[str, str]) -> None:
    """Add an error for each required field that this edit empties."""
    for blank in blanks_of(slug):
        if blank.required and blank.name in changed and not changed[blank.name]:
            typed.wrong[blank.name] = Wrong(f"“{blank.column.heading}”不能为空")


def _check_presidium_fields(slug: str, typed: Typed, texts: Mapping[str, str]) -> None:
    """Add an error for each field in `texts` that only the presidium may set."""
    for blank in blanks_of(slug):
        if blank.column.decided and blank.name in texts:
            typed.wrong[blank.name] = Wrong(ONLY_THE_PRESIDIUM)


def _log_related_changes(
    entry: BookRow, before: Mapping[str, str], known: Known, by: Author
) -> None:
    """Log changes to links and lists as text, since they are not columns of the row."""
    after = texts_of(entry, known)
    change: dict[str, Any] = {}
    for blank in blanks_of(entry.slug):
        field = None if blank.together else field_at(entry.register.model, blank.name)
        linked = field is None or field.many_to_many or field.one_to_many
        if linked and before[blank.name] != after[blank.name]:
            change[blank.name] = {"from": before[blank.name], "to": after[blank.name]}
    if change:
        _log(entry, "change", change, by)


def _log(entry: BookRow, verb: str, change: dict[str, Any], by: Author) -> None:
    note = Note(
        verb=verb,
        table=entry.row._meta.label,
        row=entry.row.pk,
        township=entry.township.pk,
        change=change,
    )
    note_in_audit(actor=by.user, actor_name=by.name, notes=[note])
