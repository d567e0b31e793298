"""Create, change, void and restore one register row from a form."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from daibiao.core.audit.actions import Note
from daibiao.core.audit.actions import note as note_in_audit
from daibiao.core.audit.queries import history_of
from daibiao.core.people.models import Term
from daibiao.core.registers.actions import save_new, values_of
from daibiao.core.registers.author import ONLY_THE_PRESIDIUM, Author
from daibiao.core.registers.columns import fill_implied_values
from daibiao.core.registers.deriving import changed_names
from daibiao.core.registers.joined_fields import WriteContext
from daibiao.core.registers.registry import derived_columns_of
from daibiao.core.registers.rule_validation import enforce_rules, validate_list_counts
from daibiao.core.registers.rules import ConfirmationNeeded, require_confirmation
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.voiding import StandingChange, set_standing
from daibiao.lib.id_numbers import MASK, has_id_number_in
from daibiao.office.entries.attendance_counts import (
    ask_about_short_roll,
    following_roll,
    following_roster,
)
from daibiao.office.entries.changed_plans import ask_about_leaves, ask_about_year
from daibiao.office.entries.dating import (
    ask_about_first_day,
    ask_about_replaced_changes,
    ask_about_second_end,
    check_plaque_day,
    correct_closing,
    describe_first_end,
    drop_undone_changes,
    find_first_end,
    follow_corrected_day,
    headings_of,
    keep_former_values,
)
from daibiao.office.entries.decisions import ask_about_records
from daibiao.office.entries.displaced_values import (
    ask_about_typed_values,
    complete_done,
    displace_values,
)
from daibiao.office.entries.edit_conflicts import (
    digest_fields,
    find_changed_fields,
    is_same_text,
    normalize_text,
)
from daibiao.office.entries.event_standing import is_day_reached, update_event_standing
from daibiao.office.entries.form_fields import field_at, get_form_fields, links_of
from daibiao.office.entries.form_parser import FieldError, ParsedForm, parse_form
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.joined_fields import write_joined
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.meeting_results import update_posts
from daibiao.office.entries.models import Ticket
from daibiao.office.entries.planned_receptions import (
    SECOND_RECEPTION,
    ask_about_early_counts,
    day_to_complete,
    find_same_day,
)
from daibiao.office.entries.register_row import RegisterRow, wrap_row
from daibiao.office.entries.report_meetings import move_reports_with
from daibiao.office.entries.row_writer import (
    ask_about_renaming,
    build_new_row,
    fill_row,
    find_mandate_conflict,
    write_new_names,
    write_own,
    write_parts,
)
from daibiao.office.entries.sealed_numbers import fill_items, unsealed_texts
from daibiao.office.entries.session_links import ask_about_moved_session
from daibiao.office.entries.step_columns import check_row, disagreements_in, follow_row
from daibiao.office.entries.term_start import ask_about_moving, find_term_opened_by, move_term
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Event
from daibiao.records.homes.closing import (
    ask_about_planned_events,
    ask_about_venue,
    closed_venue_message,
)
from daibiao.records.matters.history import date_changes
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.round_cells import write_current_cells
from daibiao.records.submissions.queries import lacks_answer

NUMBERS_IN_TEXTS = "文字里的身份证号、银行卡号"
CHANGE_KIND = "change_kind"  # the key of the error that asks from when a change holds
NON_FIELD = ""  # the key of errors that concern the whole row


class InvalidForm(Exception):
    """有几处要改一改，改好再登记。"""

    def __init__(self, typed: ParsedForm) -> None:
        super().__init__(InvalidForm.__doc__)
        self.typed = typed


class EditConflict(Exception):
    """您填写的时候，这条记录已被别人改过。"""

    def __init__(self, now: dict[str, str], theirs: frozenset[str]) -> None:
        super().__init__(EditConflict.__doc__)
        self.now = now
        self.theirs = theirs


@dataclass(frozen=True, kw_only=True)
class SubmittedForm:
    """A submitted form.

    `texts` are the inputs by field name. `seen` signs the values shown when the form was opened, to
    detect concurrent edits. `ticket` makes a repeated submission idempotent. `confirmed` holds the
    marks of confirmed questions. A draft is stored but not counted, even if its day has come. A
    new row is asked about a count above its roll only if it `compares_roll`, since earlier
    releases stored that unasked.

    Counted cells of a stored row change from the day `changed_on`, or else `is_correction`. With
    `must_say_which`, such a change is refused until one of the two is given.
    """

    slug: str
    texts: Mapping[str, str]
    today: date
    seen: str = ""
    ticket: str = ""
    confirmed: frozenset[str] = frozenset()
    is_draft: bool = False
    changed_on: date | None = None
    is_correction: bool = False
    must_say_which: bool = False
    compares_roll: bool = False


def register_row(*, form: SubmittedForm, known: TownLookups, by: Author) -> RegisterRow:
    """Create and return a row; a repeated ticket returns the row that it first created.

    Raises InvalidForm or NotAllowed; then nothing is written.
    """
    by.must_write(known.township.pk)
    by = by.confirming(form.confirmed)
    typed = parse_form(form.slug, form.texts, known, form.today)
    fill_implied_values(BY_SLUG[form.slug].columns, typed.values)
    check_plaque_day(BY_SLUG[form.slug], typed)
    typed.questions += ask_about_first_day(
        BY_SLUG[form.slug], typed.values, known.township.pk, form.today
    )
    _check_required(form.slug, typed)
    if not by.decides(known.township.pk):
        _check_presidium_fields(
            form.slug, typed, {n: t for n, t in form.texts.items() if t.strip()}
        )
    if not typed.is_right:
        raise InvalidForm(typed)
    try:
        return _register(form, typed, known, by)
    except IntegrityError:
        used_ticket = Ticket.objects.filter(number=form.ticket, register=form.slug).first()
        if used_ticket is None:
            raise
        return load(form.slug, used_ticket.row, known)


@transaction.atomic
def _register(
    form: SubmittedForm, typed: ParsedForm, known: TownLookups, by: Author
) -> RegisterRow:
    ticket = Ticket(number=form.ticket, register=form.slug, row=0) if form.ticket else None
    if ticket is not None:
        ticket.save(force_insert=True)
    same_day = find_same_day(typed) if form.slug == "receptions" else []
    if planned := day_to_complete(same_day, form.today):
        entry = _complete_plan(load(form.slug, planned.pk, known), form, known, by)
    else:
        typed.questions += (SECOND_RECEPTION,) if same_day else ()
        entry = _write_new(form, typed, known, by)
    if ticket is not None:
        ticket.row = entry.row.pk
        ticket.save(update_fields=["row"])
    return entry


def _complete_plan(
    entry: RegisterRow, form: SubmittedForm, known: TownLookups, by: Author
) -> RegisterRow:
    """Enter the form into a planned row, which keeps what the form leaves empty."""
    texts = {name: text for name, text in form.texts.items() if text.strip()}
    seen = digest_fields(build_form_texts(entry, known))
    change_row(entry=entry, form=replace(form, texts=texts, seen=seen), known=known, by=by)
    return load(entry.slug, entry.row.pk, known)


def _write_new(
    form: SubmittedForm, typed: ParsedForm, known: TownLookups, by: Author
) -> RegisterRow:
    entry = build_new_row(form.slug, typed, known)
    if taken := find_mandate_conflict(entry, typed):
        typed.wrong["person__name"] = taken
        raise InvalidForm(typed)
    if form.is_draft:
        entry.standing_row.standing = Standing.PLANNED
    complete_done(entry, typed, form.today)
    typed.is_draft = form.is_draft
    write(entry, typed, known, by, form.today)
    asked = ask_about_short_roll(entry, typed.values) if form.compares_roll else ()
    if questions := tuple(one for one in asked if one.mark not in form.confirmed):
        typed.questions = questions
        raise InvalidForm(typed)
    return entry


def change_row(
    *,
    entry: RegisterRow,
    form: SubmittedForm,
    known: TownLookups,
    by: Author,
    has_happened: bool = False,
) -> tuple[str, ...]:
    """Save the fields that differ from the stored row, and return their names.

    With `has_happened`, or with the form's `changed_on`, the change is dated, and figures for
    earlier days keep the old value. Otherwise it is a correction, which applies to all days. A
    field that only somebody else changed since the form was drawn keeps their value. A column that
    a step writes has that step's consequences; see `step_columns.py`.

    Raises EditConflict, InvalidForm or NotAllowed; then nothing is written.
    """
    by.must_write(known.township.pk)
    by = by.confirming(form.confirmed)
    with transaction.atomic():
        stored = lock(entry)
        before = build_form_texts(stored, known)
        changed = _with_numbers(stored, texts_to_change(form, before, stored.row.pk), known)
        unsettled = disagreements_in(stored.row, form.texts.keys() - changed.keys())
        texts = {name: before[name] for name in unsettled} | changed
        typed = _parse_changes(form, texts, known, stored)
        typed.questions += tuple(unsettled.values())
        _check_not_emptied(form.slug, typed, changed)
        _check_masks_are_whole(typed, changed, before)
        if not by.decides(known.township.pk):
            _check_presidium_fields(form.slug, typed, changed)
        _check_change_is_explained(form, typed, {name: before[name] for name in changed})
        if not (has_happened or form.changed_on):
            displace_values(stored, typed, before, known, form.today)
        if form.is_correction:
            correct_closing(stored.row, typed.values)
        complete_done(stored, typed, form.today, form.changed_on)
        if not typed.is_right:
            raise InvalidForm(typed)
        if texts or is_day_reached(stored, form.today):
            _write_change(stored, typed, form, known, by, has_happened=has_happened)
            _log_related_changes(stored, before, known, by)
            _update_posts(stored, typed, by)
    return tuple(dict.fromkeys([*changed, *typed.values]))


def _write_change(
    entry: RegisterRow,
    typed: ParsedForm,
    form: SubmittedForm,
    known: TownLookups,
    by: Author,
    *,
    has_happened: bool,
) -> None:
    former_values = date_changes(entry.row, typed.values, form.today) if has_happened else []
    on = form.changed_on or (_day_of_step(entry, typed, form.today) if has_happened else None)
    _date_change(entry, typed, on, by)
    writing = WriteContext(known.township.pk, entry.year, by, on or form.today, form.is_correction)
    _write(entry, typed, known, writing, form.today)
    drop_undone_changes(entry, typed.values, by)
    save_new(rows=former_values, township=known.township.pk, by=by)


def _update_posts(entry: RegisterRow, typed: ParsedForm, by: Author) -> None:
    try:
        update_posts(entry.shared, by)
    except ValidationError as error:
        typed.wrong[entry.register.day] = FieldError("；".join(error.messages))
        raise InvalidForm(typed) from error


def _parse_changes(
    form: SubmittedForm, changes: Mapping[str, str], known: TownLookups, stored: RegisterRow
) -> ParsedForm:
    """Parse only the changes, and keep all of the form's texts with them."""
    typed = parse_form(form.slug, changes, known, form.today, stored)
    typed.texts.update(form.texts)
    typed.is_draft = form.is_draft
    return typed


def _check_change_is_explained(
    form: SubmittedForm, typed: ParsedForm, changed: Mapping[str, str]
) -> None:
    """Take the former texts of what changed. Filling a blank has no history to ask about.

    A post or a pairing is held from a day, so it is asked about even where nobody held it before.
    """
    register = BY_SLUG[form.slug]
    posts = register.joined_fields.dated if register.joined_fields else ()
    dated = [
        name
        for name in register.dated_fields
        if name in changed and (changed[name] or name in posts)
    ]
    if dated and form.must_say_which and not (form.changed_on or form.is_correction):
        typed.wrong[CHANGE_KIND] = FieldError(
            f"{headings_of(form.slug, dated)}有改动，请选择是“情况有变化”还是“原来登记有误”"
        )


def _date_change(entry: RegisterRow, typed: ParsedForm, on: date | None, by: Author) -> None:
    """Prepare a change from the day `on`, or else a correction."""
    follow_corrected_day(entry, typed.values, by)
    if on:
        typed.questions = (*typed.questions, *ask_about_replaced_changes(entry, typed.values, on))
        keep_former_values(entry, typed.values, on, by)


def _day_of_step(entry: RegisterRow, typed: ParsedForm, today: date) -> date:
    """The day that was typed, or else the row's first day if the step confirmed it unchanged."""
    name = entry.register.begins_on
    confirmed = getattr(entry.row, name, None) if name and name in typed.texts else None
    days = (*typed.values.values(), confirmed)
    return next((value for value in days if isinstance(value, date)), today)


def _check_masks_are_whole(
    typed: ParsedForm, changed: dict[str, str], stored: dict[str, str]
) -> None:
    """Refuse an edit inside a masked number, which would cut it off from the sealed one."""
    known = {mask for text in stored.values() for mask in MASK.findall(text)}
    for name, text in changed.items():
        if MASK.search(stored[name]) and not known.issuperset(MASK.findall(text)):
            typed.wrong.setdefault(name, FieldError("带 * 的号码不能只改几位，请写完整的号码"))


def texts_to_change(form: SubmittedForm, stored: dict[str, str], key: int) -> dict[str, str]:
    """Return the sender's own changes. Raises EditConflict if somebody else changed the same."""
    sent = {name: normalize_text(text) for name, text in form.texts.items() if name in stored}
    changed_by_others = find_changed_fields(
        form.seen, {name: stored[name] for name in sent}, form.slug, key
    )
    untouched = changed_by_others - find_changed_fields(form.seen, sent, form.slug, key)
    changed = {
        name: text
        for name, text in sent.items()
        if name not in untouched and not is_same_text(text, stored[name], slug=form.slug, name=name)
    }
    if changed_by_others & changed.keys():
        raise EditConflict(stored, changed_by_others)
    return changed


def _with_numbers(
    stored: RegisterRow, changed: dict[str, str], known: TownLookups
) -> dict[str, str]:
    """Drop the texts that differ only in showing their numbers, and keep those of list items."""
    whole = unsealed_texts(stored, known) if has_id_number_in(changed) else {}
    kept = {
        name: text
        for name, text in changed.items()
        if name not in whole or not is_same_text(text, whole[name], slug=stored.slug, name=name)
    }
    return fill_items(stored, kept)


def void_row(*, entry: RegisterRow, reason: str, by: Author) -> None:
    """Mark the row void: it stays listed but is not counted. Raises NeedsReason or NotAllowed."""
    _change_standing(entry, Standing.VOID, "void", reason, by)


def restore_row(*, entry: RegisterRow, reason: str, by: Author) -> None:
    """Give a void row its previous standing.

    Raises NeedsReason, NotAllowed, or ValidationError for a plan at a home that has closed or a
    second end of one seat.
    """
    _change_standing(entry, _previous_standing(entry), "restore", reason, by)


@transaction.atomic
def _change_standing(entry: RegisterRow, standing: str, verb: str, reason: str, by: Author) -> None:
    by.must_write(entry.township.pk)
    move = StandingChange(standing, verb, reason)
    row = lock(entry).standing_row
    before = values_of(row)
    with following_roster(entry.register, [row.pk], by):
        set_standing(row=row, move=move, township=entry.township.pk, by=by)
    if first := find_first_end(row, before):
        raise ValidationError(f"{describe_first_end(first)}。")
    if message := closed_venue_message(row):
        raise ValidationError(f"{message}。")
    update_posts(row, by)


def _previous_standing(loaded_row: RegisterRow) -> str:
    row = loaded_row.standing_row
    for entry in reversed(history_of([(row._meta.label, row.pk)])):
        if (standing := entry.change.get("standing")) and standing != Standing.VOID:
            return str(standing)
    return Standing.CONFIRMED


def open_row(*, entry: RegisterRow, by: Author) -> None:
    """Log that the row's masked columns were revealed. Raises NotAllowed."""
    by.must_write(entry.township.pk)
    headings = [c.heading for c in entry.register.columns if c.restricted]
    _log(entry, "show", {"opened": "、".join(headings) or NUMBERS_IN_TEXTS}, by)


def log_data_copy(*, entry: RegisterRow, by: Author) -> None:
    """Log that a person received a copy of all their data. Raises NotAllowed."""
    by.must_write(entry.township.pk)
    _log(entry, "show", {"opened": "全部资料，交给本人"}, by)


def lock(entry: RegisterRow) -> RegisterRow:
    """Lock the row until the transaction ends, and return it freshly loaded.

    The shared event row is locked first, as by all other writers, to avoid deadlocks.
    """
    for row in entry.tables:
        type(row)._default_manager.select_for_update().get(pk=row.pk)
    stored = type(entry.row)._default_manager.get(pk=entry.row.pk)
    return wrap_row(entry.slug, stored, entry.township, entry.year)


def load(slug: str, pk: int, known: TownLookups) -> RegisterRow:
    """Return the row. Raises the model's DoesNotExist if it is not this township's."""
    register = BY_SLUG[slug]
    rows = register.model._default_manager.select_related(*links_of(slug) or [None])
    row = rows.get(**{"pk": pk, register.township: known.township})
    return wrap_row(slug, row, known.township, known.year)


def write(
    entry: RegisterRow, typed: ParsedForm, known: TownLookups, by: Author, today: date
) -> None:
    """Save the parsed values with all related rows; an event's standing follows from `today`.

    Raises InvalidForm if a rule fails or a question needs confirmation.
    """
    _write(entry, typed, known, WriteContext(entry.township.pk, entry.year, by), today)


def _write(
    entry: RegisterRow, typed: ParsedForm, known: TownLookups, writing: WriteContext, today: date
) -> None:
    by = writing.by
    try:
        with transaction.atomic():
            require_confirmation([*typed.questions, *ask_about_renaming(entry, typed.values)], by)
            opened_term = find_term_opened_by(entry.shared)
            former, is_stored = values_of(entry.row), entry.row.pk is not None
            write_current_cells(entry.row, typed.values, by)
            fill_row(entry, typed.values, known)
            check_row(entry.row, [*typed.values], former, today, by)
            require_confirmation(ask_about_typed_values(entry, former), by)
            _refuse_second_end(entry.row, former, typed)
            if opened_term:
                _follow_first_session(opened_term, entry.shared, by)
            _confirm_consequences(entry, by)
            _require_answer(entry.row, typed)
            was_planned = not typed.is_draft and update_event_standing(entry, today)
            require_confirmation(ask_about_venue(entry.shared), by)
            _save_rows(entry, typed.values, writing)
            if was_planned:  # only now have its counts followed the day
                enforce_rules([lock(entry).row], entry.township.pk, by)
            if is_stored:
                follow_row(entry.row, typed.values, former, today, by)
                typed.values |= _derived_changes(entry, former)
    except ConfirmationNeeded as error:
        typed.questions = error.questions
        raise InvalidForm(typed) from error
    except ValidationError as error:
        typed.wrong.update(_errors_by_field(entry, error))
        raise InvalidForm(typed) from error


def _save_rows(entry: RegisterRow, values: dict[str, Any], writing: WriteContext) -> None:
    with following_roll(entry, values, writing.by):
        write_new_names(entry, writing.by)
        write_own(entry, values, writing.by)
        write_parts(entry, values, writing.by)
        write_joined(entry, values, writing)
    validate_list_counts(entry.row)


def _derived_changes(entry: RegisterRow, former: Mapping[str, Any]) -> dict[str, Any]:
    """Return the form's fields that followed others, so that the clerk is told of them."""
    derived = {column.name for column in derived_columns_of(type(entry.row))}
    names = {name.removesuffix("_id") for name in derived & changed_names(entry.row, former)}
    fields = (one.name for one in get_form_fields(entry.slug) if one.name in names)
    return {name: entry.value(name) for name in fields}


def _confirm_consequences(entry: RegisterRow, by: Author) -> None:
    """Ask about what saving the row does to other records. Raises ConfirmationNeeded."""
    for ask, row in (
        (ask_about_second_end, entry.row),
        (ask_about_year, entry.shared),
        (ask_about_moved_session, entry.shared),
        (ask_about_leaves, entry.shared),
        (ask_about_planned_events, entry.row),
        (ask_about_records, entry.row),
        (ask_about_early_counts, entry.row),
    ):
        require_confirmation(ask(row), by)
    move_reports_with(entry.shared, by)


def _refuse_second_end(row: object, before: Mapping[str, Any], typed: ParsedForm) -> None:
    if first := find_first_end(row, before):
        typed.wrong["deputy"] = FieldError(describe_first_end(first), other_row=first.pk)
        raise InvalidForm(typed)


def _follow_first_session(term: Term, event: object, by: Author) -> None:
    """When a first session gets another day, its term follows, once the author has agreed."""
    if not isinstance(event, Event) or event.month_only:
        return
    if event.held_on and event.held_on != term.began_on:
        require_confirmation([ask_about_moving(term, event.held_on)], by)
        move_term(term=term, day=event.held_on, by=by)


def _require_answer(row: object, typed: ParsedForm) -> None:
    """Raise ValidationError if this change leaves a result without a word on a resident's slip."""
    is_concerned = not typed.values.keys().isdisjoint(("route", "result", "answer"))
    if isinstance(row, Opinion) and row.pk and is_concerned and lacks_answer(row):
        raise ValidationError({"answer": "请填“答复内容”：反映人有回执，看到的就是这段话"})


def _errors_by_field(entry: RegisterRow, error: ValidationError) -> dict[str, FieldError]:
    problems = error.message_dict if hasattr(error, "error_dict") else {NON_FIELD: error.messages}
    form_names = {b.name.rpartition("__")[2]: b.name for b in reversed(get_form_fields(entry.slug))}
    return {
        form_names.get(name, NON_FIELD): FieldError("；".join(messages))
        for name, messages in problems.items()
    }


def _check_required(slug: str, typed: ParsedForm) -> None:
    for form_field in get_form_fields(slug):
        empty = typed.values.get(form_field.name) in (None, "", ())
        if form_field.required and empty and form_field.name not in typed.wrong:
            typed.wrong[form_field.name] = FieldError(f"请填“{form_field.column.heading}”")


def _check_not_emptied(slug: str, typed: ParsedForm, changed: Mapping[str, str]) -> None:
    """Add an error for each required field that this edit empties."""
    for form_field in get_form_fields(slug):
        if form_field.required and form_field.name in changed and not changed[form_field.name]:
            typed.wrong[form_field.name] = FieldError(f"“{form_field.column.heading}”不能为空")


def _check_presidium_fields(slug: str, typed: ParsedForm, texts: Mapping[str, str]) -> None:
    """Add an error for each field in `texts` that only the presidium may set."""
    for form_field in get_form_fields(slug):
        if form_field.column.presidium_only and form_field.name in texts:
            typed.wrong[form_field.name] = FieldError(
                f"{ONLY_THE_PRESIDIUM}照纸质批示更正的，请填“批示人”。"
            )


def _log_related_changes(
    entry: RegisterRow, before: Mapping[str, str], known: TownLookups, by: Author
) -> None:
    """Log changes to links and lists as text, since they are not columns of the row."""
    after = build_form_texts(entry, known)
    change: dict[str, Any] = {}
    for form_field in get_form_fields(entry.slug):
        field = None if form_field.together else field_at(entry.register.model, form_field.name)
        linked = field is None or field.many_to_many or field.one_to_many
        if linked and before[form_field.name] != after[form_field.name]:
            change[form_field.name] = {
                "from": before[form_field.name],
                "to": after[form_field.name],
            }
    if change:
        _log(entry, "change", change, by)


def _log(entry: RegisterRow, verb: str, change: dict[str, Any], by: Author) -> None:
    note = Note(
        verb=verb,
        table=entry.row._meta.label,
        row=entry.row.pk,
        township=entry.township.pk,
        change=change,
    )
    note_in_audit(actor=by.user, actor_name=by.name, notes=[note])
