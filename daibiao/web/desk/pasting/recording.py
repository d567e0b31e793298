"""Check and save a pasted event; what is refused goes back onto its forms."""

from dataclasses import replace

from django import forms

from daibiao.core.files.rules import FileRejected
from daibiao.core.people.models import Person
from daibiao.core.registers.author import Author
from daibiao.core.registers.rules import Question
from daibiao.lib.date_ranges import Month
from daibiao.lib.date_text import format_day
from daibiao.lib.refusal import Refused
from daibiao.lib.typed_dates import DateContext, InvalidDate, validate_day
from daibiao.news.actions import ConfirmedEvent, record_event
from daibiao.news.description import Description
from daibiao.news.event_types import columns_of
from daibiao.news.prefill import TITLE
from daibiao.office.entries.actions import NON_FIELD, EditConflict, InvalidForm, SubmittedForm
from daibiao.office.entries.edit_conflicts import find_changed_fields
from daibiao.office.entries.form_fields import get_form_fields
from daibiao.office.entries.form_parser import FieldError, ParsedForm
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.sign_up_chains import ChainMatch
from daibiao.office.parsing.values import first_of
from daibiao.records.activities.event_types import REPORT, SESSION
from daibiao.records.events.models import Presence
from daibiao.web.desk.pasting.forms import NEW
from daibiao.web.desk.pasting.pasted_event import PastedEvent
from daibiao.web.desk.rows.forms import (
    merge_concurrent_edit,
)
from daibiao.web.form_input import MALFORMED

ALREADY_PASTED = "这段文字已经登记过，请选是不是同一件。"
ALREADY_RECORDED = "这时候已经登记过一件事，请选是不是同一件。"


def record_pasted(pasted: PastedEvent, by: Author) -> RegisterRow | None:
    """Write the event and return its row; or return None if the forms are to be shown again."""
    if not pasted.form.is_bound:
        return None
    pasted.form.full_clean()
    _check_choices(pasted)
    present, errors = pasted.parse(pasted.slug, "roll", pasted.texts.get(pasted.roll_column, ""))
    wrong = _check_day(pasted) | _check_words(pasted)
    if errors:
        wrong[pasted.roll_column] = errors[0]
    if pasted.sent.is_malformed:
        wrong[NON_FIELD] = FieldError(MALFORMED)
    questions = _ask_about_day(pasted)
    if wrong or questions or pasted.form.errors:
        _show_refusal(pasted, ParsedForm({}, wrong=wrong, questions=questions))
        return None
    try:
        return record_event(_confirmed(pasted, present or ()), pasted.known, pasted.form.today, by)
    except InvalidForm as error:
        _show_refusal(pasted, error.typed)
    except EditConflict as error:
        form = SubmittedForm(
            slug=pasted.slug,
            texts=pasted.shown.texts,
            today=pasted.form.today,
            seen=pasted.sent.seen,
        )
        pasted.shown = merge_concurrent_edit(pasted.shown, form, error, pasted.known)
        pasted.form.add_error(None, f"{error}请看过再登记。")
    except FileRejected as error:
        pasted.form.add_error(None, f"照片{error}。")
    except Refused as error:
        pasted.form.add_error(None, str(error))
    return None


def _check_choices(pasted: PastedEvent) -> None:
    form, answer = pasted.form, pasted.form["same"].value()
    if pasted.same or pasted.is_story:
        return
    if not answer and pasted.proposal.holders:
        form.add_error("same", ALREADY_PASTED)
    elif answer != NEW and (pasted.alike or answer):
        form.add_error("same", ALREADY_RECORDED if pasted.alike else "请重新选择。")
    if not pasted.kind:
        form.add_error("type", "请选种类。")


def _check_day(pasted: PastedEvent) -> dict[str, FieldError]:
    column = columns_of(pasted.slug)["day"]
    day = first_of(pasted.when)
    if pasted.day_errors:
        return {column: pasted.day_errors[0]}
    if day is None and pasted.same is None:
        message = "请填写稿的月份，用来确定是哪一年的事例" if pasted.is_story else "请填日期"
        return {column: FieldError(message)}
    if day and pasted.proposal.is_news:  # a report of what happened is never a plan
        try:
            validate_day(day, DateContext(today=pasted.form.today))
        except InvalidDate as error:
            return {column: FieldError(str(error))}
    return {}


def _ask_about_day(pasted: PastedEvent) -> tuple[Question, ...]:
    """Return a question if the text's date is not that of the event, probably the wrong one."""
    told, day = pasted.proposal.found.day, first_of(pasted.when)
    if not (pasted.same and pasted.was_shown and told and day) or pasted.same.event.month_only:
        return ()
    if day == told or day != pasted.same.event.held_on or pasted.form.pasted.is_further:
        return ()
    message = (
        f"原文写的是{format_day(told)}，要并入的是{format_day(day)}的“{pasted.same.event.title}”"
    )
    question = Question("other_day", message)
    return () if question.mark in pasted.sent.confirmed else (question,)


def _check_words(pasted: PastedEvent) -> dict[str, FieldError]:
    """Return errors by column for a resident's name in the title or place, which all can read.

    A new session without a title is an error too.
    """
    wrong, stored = {}, pasted.stored.texts if pasted.stored else {}
    if pasted.kind == SESSION and not (pasted.same or pasted.texts.get(TITLE)):
        wrong[TITLE] = FieldError("请写明是第几届第几次会议")
    for column in filter(None, map(columns_of(pasted.slug).get, ("title", "place"))):
        if (text := pasted.texts.get(column, "")) != stored.get(column):
            try:
                pasted.form.without_residents(text)
            except forms.ValidationError as error:
                wrong[column] = FieldError("".join(error.messages))
    return wrong


def _confirmed(pasted: PastedEvent, present: tuple[Person, ...]) -> ConfirmedEvent:
    """Return the event to save. Raises EditConflict if somebody changed its attendees meanwhile."""
    form, proposal, columns = pasted.form, pasted.proposal, columns_of(pasted.slug)
    roll, is_edit = pasted.roll_column, pasted.was_shown and pasted.same is not None
    stored = pasted.stored_present if is_edit and roll in pasted.texts else []
    if stored and pasted.same and pasted.stored:
        now = dict(pasted.stored.texts)
        changed = find_changed_fields(pasted.sent.seen, now, pasted.slug, pasted.same.row)
        if roll in changed:
            raise EditConflict(now, changed)
    named = {match.person for match in pasted.named}
    is_whole = form.cleaned_data["is_whole_roll"]
    marked = [one for one in present if is_whole or one in named or one not in stored]
    attendees = [*form.leaves_and_sign_ups, *(ChainMatch(p, Presence.PRESENT) for p in marked)]
    unticked = [ChainMatch(one, Presence.PRESENT) for one in stored if one not in present]
    reporters = form.reporting_deputies if pasted.kind == REPORT else []
    attendees += [*form.identified, *(ChainMatch(one, Presence.PRESENT) for one in reporters)]
    title, place = (pasted.texts.get(columns.get(name, ""), "") for name in ("title", "place"))
    return ConfirmedEvent(
        description=Description(pasted.kind, title, place),
        day=first_of(pasted.when),
        month_only=isinstance(pasted.when, Month),
        same=pasted.same,
        texts={name: text for name, text in pasted.texts.items() if name != roll},
        seen=pasted.sent.seen if is_edit else "",
        is_plan=pasted.may_be_plan and form.cleaned_data["is_plan"],
        organiser=pasted.group_beside_form,
        notice=proposal.notice,
        notice_day=proposal.found.day,
        unclear_lines=form.unidentified_lines,
        attendees=attendees,
        is_roll=proposal.is_roll or is_whole,
        rejected=[match for match in (*pasted.named, *unticked) if match not in attendees],
        reporters=reporters,
        news=form.cleaned_data["text"] if form.keeps_text else "",
        own_news=form.own_news,
        is_from_news=proposal.is_news,
        has_listed_roll=bool(present) and proposal.has_listed_roll,
        photos=form.cleaned_data["photos"],
        nicknames=form.nicknames,
        confirmed=pasted.sent.confirmed | frozenset(form.cleaned_data["confirmed"].split()),
    )


def _show_refusal(pasted: PastedEvent, refused: ParsedForm) -> None:
    """Put the errors and questions on the register's form, to show it again.

    An error about another register's row, such as a deputy's report, becomes a non-field error.
    """
    columns = {column.name for column in get_form_fields(pasted.slug)}
    wrong = {n if n in columns else NON_FIELD: error for n, error in refused.wrong.items()}
    sheet = replace(pasted.shown.sheet, wrong=wrong, questions=refused.questions)
    pasted.shown = replace(pasted.shown, sheet=sheet)
