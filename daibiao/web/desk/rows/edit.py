"""Views that add, edit, void and restore a row."""

from dataclasses import asdict, replace
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.core.people.models import MandateChange
from daibiao.core.people.queries import author_of
from daibiao.core.registers.actions import values_of
from daibiao.core.registers.derived_columns import is_filled
from daibiao.core.registers.due import shorten
from daibiao.core.registers.masking import mask_value
from daibiao.core.registers.number_reading import has_mask
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_day
from daibiao.lib.typed_dates import collect_completed_dates
from daibiao.news.disputes import dispute_texts
from daibiao.office.entries.actions import (
    EditConflict,
    InvalidForm,
    SubmittedForm,
    restore_row,
    void_row,
)
from daibiao.office.entries.changed_plans import describe_who_was_told, is_rescheduled
from daibiao.office.entries.dating import list_dated_changes
from daibiao.office.entries.decisions import describe_voiding
from daibiao.office.entries.event_standing import is_planned
from daibiao.office.entries.form_fields import get_form_fields
from daibiao.office.entries.form_hints import (
    build_similarity_query,
    find_similar_row,
    warning_of_form,
)
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.next_records import correct_row, enter_row, link_next_record
from daibiao.office.entries.prefill import build_prefill
from daibiao.office.entries.queries import standing_of
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.sealed_numbers import copy_numbers
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Event
from daibiao.records.households.models import Household
from daibiao.records.matters.models import Bill, Opinion, Suggestion
from daibiao.records.matters.similarity import find_similar as same_as
from daibiao.records.supervision.models import LivelihoodProject
from daibiao.web.browser_drafts import discard_draft, draft_key
from daibiao.web.date_fields import describe_completed
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.form_fields import ReasonField
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.desk.row_urls import WORKPLACE_FLAG
from daibiao.web.desk.rows import defaults
from daibiao.web.desk.rows.access import (
    get_register,
    get_row,
    is_unmasked,
    lookups_for,
    store_pasted_list,
    title_of,
)
from daibiao.web.desk.rows.figure_impact import figures_counting, missing_headings, preview_impact
from daibiao.web.desk.rows.forms import (
    RowForm,
    RowFormState,
    change_form,
    masked_texts,
    merge_concurrent_edit,
    new_ticket,
    render_form,
    render_malformed,
    stored_form,
    with_errors,
)
from daibiao.web.desk.rows.group_members import warn_of_second_groups
from daibiao.web.desk.rows.household_choice import HEAD, at_household
from daibiao.web.desk.rows.next_record import describe_record
from daibiao.web.desk.rows.reception_details import describe_missing_credit
from daibiao.web.desk.rows.voided_sources import destination_field, open_items_in, settle_items
from daibiao.web.desk.rows.widgets import FormFeedback
from daibiao.web.desk.stranded_payments import (
    fate_field,
    held_events,
    payments_of_rows,
    settle_payments,
)
from daibiao.web.form_input import (
    MALFORMED,
    posted_data,
    status_of,
)
from daibiao.web.handling.spoken_suggestion import MISSING, NO_TITLE, SpokenSuggestionForm

RESTORED = "已恢复，重新计入统计。"
VOIDED = "已作废，不再计入统计。"
NOT_YET = "日子还没到，先记为计划，办过以后再计入统计。"


@require_http_methods(["GET", "POST"])
def create_row(request: HttpRequest, slug: str) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    register = get_register(slug)
    known = lookups_for(desk)
    if request.method == "GET":
        linked = RowForm(request.GET, slug)
        texts = _initial_texts(request, desk, linked, known)
        shown = RowFormState(register, texts, ticket=new_ticket(), source=linked.source)
        sheet = _inherited_head(desk, linked)
        shown = replace(shown, spoken=_spoken_form(request, linked), sheet=sheet)
        return render_form(request, desk, shown, known)
    return save_new_row(request, desk, RowForm(request.POST, slug), known)


def _spoken_form(request: HttpRequest, form: RowForm) -> SpokenSuggestionForm | None:
    """Return the three questions for a new suggestion, unless another row gives its text."""
    if form.slug != "suggestions" or form.source:
        return None
    return SpokenSuggestionForm(posted_data(request))


def _composed_texts(posted: RowForm, spoken: SpokenSuggestionForm | None) -> dict[str, str]:
    """Return the composed title and text: both on request, otherwise those left empty."""
    composed = spoken.compose() if spoken else None
    return {
        name: text
        for name, text in (asdict(composed) if composed else {}).items()
        if text and (posted.cleaned_data["compose"] or not posted.texts.get(name, "").strip())
    }


def _initial_texts(
    request: HttpRequest, desk: Desk, linked: RowForm, known: TownLookups
) -> dict[str, str]:
    """Return the form's defaults, overridden by values in the query string."""
    slug = linked.slug
    if "like" in request.GET:
        texts = defaults.copy_last_row(slug, known)
    elif request.GET.get("after", "").isdecimal():
        texts = defaults.next_row_defaults(get_row(desk, slug, int(request.GET["after"])), known)
    else:
        texts = defaults.default_values(slug, known)
        if linked.source:
            source = _source_row(desk, linked.source)
            texts |= build_prefill(source, slug, known)
            if slug == "disputes":
                texts |= dispute_texts(source, known, timezone.localdate(), desk.author)
    return texts | linked.texts


def _source_row(desk: Desk, source: str) -> RegisterRow:
    """Return the row named like "trainings:12". Raises Http404."""
    slug, _, pk = source.partition(":")
    return get_row(desk, slug, int(pk))


def _source_household(desk: Desk, form: RowForm) -> Household | None:
    """Return the household for which a visit or an assistance plan is being entered."""
    if HEAD not in form.columns or form.slug not in BY_SLUG["households"].followed_by:
        return None
    row = _source_row(desk, form.source).row if form.source else None
    return row if isinstance(row, Household) else None


def _inherited_head(desk: Desk, form: RowForm) -> FormFeedback:
    """The household's head is taken over without being shown."""
    household = _source_household(desk, form)
    if household is None:
        return FormFeedback()
    return FormFeedback(hidden={HEAD: mask_value(household.head, BY_SLUG[form.slug].column(HEAD))})


def _with_household(
    desk: Desk, posted: RowForm, form: SubmittedForm, known: TownLookups
) -> SubmittedForm:
    """Fill in the household that was picked, or the one from whose page the form was opened."""
    if (key := posted.cleaned_data["household"]) and HEAD in posted.columns:
        return at_household(form, get_row(desk, "households", key).row, known)
    household = _source_household(desk, posted)
    if household and not form.texts.get(HEAD, "").strip():
        return at_household(form, household, known)
    return form


def save_new_row(
    request: HttpRequest, desk: Desk, posted: RowForm, known: TownLookups
) -> HttpResponse:
    """Register what was posted and go on, or show the form again."""
    slug = posted.slug
    by, register = author_of(request.user), get_register(slug)
    pressed, spoken = posted.cleaned_data, _spoken_form(request, posted)
    form = replace(
        posted.submitted(),
        texts=posted.texts | posted.taken | _composed_texts(posted, spoken),
        is_draft=pressed["draft"] and bool(register.draft_label),
    )
    shown = RowFormState(
        register,
        form.texts,
        _inherited_head(desk, posted),
        ticket=form.ticket or new_ticket(),
        source=posted.source,
        spoken=spoken,
    )
    if not posted.is_valid():
        return render_malformed(request, desk, shown, known)
    if spoken and (pressed["compose"] or spoken.errors):
        if spoken.is_valid() and not spoken.cleaned_data["problem"]:
            spoken.add_error("problem", MISSING["problem"])
        elif spoken.is_valid() and not form.texts.get("title", "").strip():
            messages.info(request, f"已生成正文。{NO_TITLE}")
        return render_form(request, desk, shown, known, status_of(spoken))
    if pressed["use"] is not None:
        used = replace(shown, texts=posted.with_proposal(form.texts))
        return render_form(request, desk, used, known)
    if pressed["look"]:
        moves = preview_impact(form=_with_household(desk, posted, form, known), known=known, by=by)
        return render_form(request, desk, replace(shown, moves=moves), known)
    household = _source_household(desk, posted)
    try:
        copied = _with_copied_numbers(desk, form, posted.source)
        copied = _with_household(desk, posted, copied, known)
        entry = enter_row(form=copied, known=known, by=by)
    except InvalidForm as error:
        sheet = with_errors(shown.sheet, error, form)
        return render_form(
            request, desk, replace(shown, sheet=sheet), known, HTTPStatus.UNPROCESSABLE_ENTITY
        )
    _link_to_source(desk, entry, posted.source)
    notes = describe_missing_credit(entry) + _typed_name(entry, form) + _describe_taken_day(entry)
    messages.success(request, _success_message(entry) + notes + _describe_next_record(entry))
    warn_of_second_groups(request, entry)
    response = _redirect_after_new(request, entry, pressed)
    if household and entry.row.household_id == household.pk and not pressed["again"]:
        response = redirect("household", pk=household.pk)
    return discard_draft(request, response, draft_key(request, slug, None))


def _redirect_after_new(
    request: HttpRequest, entry: RegisterRow, pressed: dict[str, Any]
) -> HttpResponse:
    slug = entry.slug
    if entry.register.event_kind and (pressed["roll"] or store_pasted_list(request)):
        return redirect("roll", slug=slug, pk=entry.row.pk)
    if pressed["again"]:
        return redirect(_address("row-new", slug, after=entry.row.pk))
    if slug == "sessions" and is_planned(entry):
        return redirect(f"{reverse('row', args=[slug, entry.row.pk])}?{WORKPLACE_FLAG}")
    return redirect("row", slug=slug, pk=entry.row.pk)


def _with_copied_numbers(desk: Desk, form: SubmittedForm, source: str) -> SubmittedForm:
    """Give the masks in the form the numbers of the row that it was filled from."""
    if not (source and has_mask(dict(form.texts))):
        return form
    return replace(form, texts=copy_numbers(_source_row(desk, source), form.texts))


def _link_to_source(desk: Desk, entry: RegisterRow, source: str) -> None:
    """Tie a new suggestion or project to the opinion or bill that it was made from."""
    if source and isinstance(entry.row, Suggestion | LivelihoodProject):
        origin = _source_row(desk, source).row
        if isinstance(origin, Opinion) or (
            isinstance(origin, Bill) and isinstance(entry.row, Suggestion)
        ):
            link_next_record(source=origin, record=entry.row, by=desk.author, is_made=True)


def _describe_taken_day(entry: RegisterRow) -> str:
    """Say which day of completion was stored, if nobody typed it: it decides the year."""
    completion = entry.register.completion
    if completion is None or not is_filled(entry.row, completion.day):
        return ""
    heading = entry.register.column(completion.day).heading
    day = format_day(getattr(entry.row, completion.day))
    return f"“{heading}”没有填，记为{day}；不是这一天的，请更正。"


def _describe_next_record(entry: RegisterRow) -> str:
    paper = entry.row.next_suggestion if isinstance(entry.row, Bill) else None
    return f"对应的代表建议是{paper.number}号“{paper}”，不必再登记一次。" if paper else ""


def _success_message(entry: RegisterRow) -> str:
    if is_planned(entry):
        return f"已登记“{title_of(entry)}”。{NOT_YET}"
    if isinstance(entry.row, MandateChange):
        return f"已登记“{title_of(entry)}”，代表名册和在任代表人数按变动日期相应调整。"
    lacks = "、".join(f"“{heading}”" for heading in missing_headings(entry))
    why = f"，暂不计入统计：没有填{lacks}，补上后即计入" if lacks else ""
    return f"已登记“{title_of(entry)}”{why}。"


def _typed_name(entry: RegisterRow, form: SubmittedForm) -> str:
    """The page masks a resident's name, so the message repeats it once for whoever typed it."""
    typed = [
        f"{entry.register.column(name).heading}：{shorten(text)}。"
        for name in ("speaker", "head")
        if (text := form.texts.get(name, "").strip()) and entry.register.column(name).restricted
    ]
    return "" if getattr(entry.row, "secret", False) else "".join(typed)


def _address(name: str, slug: str, **params: object) -> str:
    return f"{reverse(name, args=[slug])}?{urlencode(params)}"


@require_http_methods(["GET", "POST"])
def edit_row(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    known = lookups_for(desk)
    shown = stored_form(entry, known, opened=is_unmasked(request, desk, entry))
    shown = replace(shown, change=change_form(entry, posted_data(request)))
    if request.method == "GET":
        return render_form(request, desk, shown, known)
    return _handle_edit(request, desk, shown, known)


def _handle_edit(
    request: HttpRequest, desk: Desk, shown: RowFormState, known: TownLookups
) -> HttpResponse:
    stored, posted = shown.register_row, RowForm(request.POST, shown.register.slug)
    assert stored is not None  # noqa: S101 - the form of a stored row
    cleaned, form = posted.cleaned_data, posted.submitted(shown.sheet.hidden)
    texts, signer = {**shown.texts, **form.texts}, cleaned.get("decided_by", "")
    by = desk.author.on_paper(desk.town.pk, signer) if signer else desk.author
    shown = replace(
        shown, texts=texts, seen=form.seen, entry=cleaned.get("entry") or 0, decided_by=signer
    )
    if not posted.is_valid():
        return render_malformed(request, desk, shown, known)
    if shown.change:
        if not shown.change.is_valid():
            return render_form(request, desk, shown, known, HTTPStatus.UNPROCESSABLE_ENTITY)
        form = shown.change.applied_to(form)
    if cleaned["use"] is not None:
        used = replace(shown, texts={**texts, **posted.with_proposal(form.texts)})
        return render_form(request, desk, used, known)
    if cleaned["look"]:
        moves = preview_impact(form=form, known=known, by=by, entry=stored)
        return render_form(request, desk, replace(shown, moves=moves), known)
    try:
        sent = _with_household(desk, posted, form, known)
        changed, followed = correct_row(entry=stored, form=sent, known=known, by=by)
    except InvalidForm as error:
        sheet = with_errors(shown.sheet, error, form)
        return render_form(
            request, desk, replace(shown, sheet=sheet), known, HTTPStatus.UNPROCESSABLE_ENTITY
        )
    except EditConflict as error:
        return render_form(
            request,
            desk,
            merge_concurrent_edit(shown, form, error, known),
            known,
            HTTPStatus.CONFLICT,
        )
    saved = get_row(desk, stored.slug, stored.row.pk)
    message, now = _describe_changes(saved, changed, form) + followed, standing_of(saved)
    if isinstance(saved.shared, Event) and is_rescheduled(saved.shared, values_of(stored.shared)):
        message += describe_who_was_told(saved.shared)
    if now != standing_of(stored):
        message += (
            ("办过了，计入统计。" if saved.register.event_kind else "已核实。")
            if now == Standing.CONFIRMED
            else NOT_YET
        )
    messages.success(request, message)
    warn_of_second_groups(request, stored)
    response = redirect("row", slug=stored.slug, pk=stored.row.pk)
    return discard_draft(request, response, draft_key(request, stored.slug, stored.row.pk))


def _describe_changes(entry: RegisterRow, changed: tuple[str, ...], form: SubmittedForm) -> str:
    columns = [b.column.heading for b in get_form_fields(entry.slug) if b.name in changed]
    if not columns:
        return "没有改动。"
    message = f"已改：{'、'.join(columns)}。原来的写法在下面的历史里。"
    if (completion := entry.register.completion) and completion.day in changed:
        message += _describe_taken_day(entry)
    if form.changed_on and not set(changed).isdisjoint(entry.register.dated_fields):
        message += f"从{format_day(form.changed_on)}起按新情况统计。"
        later = [
            str(change)
            for change in reversed(list_dated_changes(entry))
            if change.on > form.changed_on and change.heading in columns
        ]
        if later:
            message += f"此后的变动仍然有效：{'；'.join(later)}。"
    return message


@require_POST
def show_figure_impact(request: HttpRequest, slug: str) -> HttpResponse:
    """The side note of a form: what the row as typed would change."""
    desk = get_desk(request)
    must_write(desk)
    register = get_register(slug)
    known = lookups_for(desk)
    posted = RowForm(request.POST, slug)
    if not posted.is_valid():
        return HttpResponse(MALFORMED, status=HTTPStatus.UNPROCESSABLE_ENTITY)
    row = posted.cleaned_data["row"]
    entry = None if row is None else get_row(desk, slug, row)
    opened = entry is not None and is_unmasked(request, desk, entry)
    hidden = masked_texts(entry, build_form_texts(entry, known), opened=opened) if entry else {}
    form = _with_household(desk, posted, posted.submitted(hidden), known)
    with collect_completed_dates() as completed:
        moves = preview_impact(form=form, known=known, by=author_of(request.user), entry=entry)
    alike = find_similar_row(form, known) if entry is None else None
    warning = warning_of_form(form, known)
    matter = build_similarity_query(form, known)
    if matter and entry:
        matter = replace(matter, register=slug, row=entry.row.pk)
    context = {
        "desk": desk,
        "register": register,
        "moves": moves,
        "alike": alike,
        "warning": warning,
        "dates": describe_completed(completed),
        "same": same_as(matter) if matter else [],
    }
    return render(request, "desk/rows/figure_preview.html", context)


class VoidForm(forms.Form):
    use_required_attribute = False  # the page says what is missing
    do = forms.ChoiceField(
        choices=[("void", "作废"), ("restore", "恢复")], required=False, widget=forms.HiddenInput
    )
    reason = ReasonField(
        "原因",
        help_text="例如：与第12号重复、日期登错。",
        widget=forms.TextInput({"autofocus": True}),
    )


@require_http_methods(["GET", "POST"])
def void_or_restore_row(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Void or restore a row; both require a reason."""
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    is_void = standing_of(entry) == Standing.VOID
    form = VoidForm(posted_data(request), auto_id="%s")
    items = open_items_in(desk, entry.register, [pk])
    payments = [] if is_void else payments_of_rows(entry.register, [pk])
    if items:
        form.fields["items_to"] = destination_field(items)
    if payments:
        held = held_events(desk.town.pk)
        form.fields["payments_to"] = fate_field(entry.shared, payments, held, may_wait=True)

    @transaction.atomic
    def write(cleaned: dict[str, Any]) -> None:
        is_restore, settled = cleaned["do"] == "restore", ""
        if items and not is_restore:
            settled = settle_items(items, cleaned["items_to"], cleaned["reason"], desk.author)
        if payments and not is_restore:
            settled += settle_payments(entry.shared, payments, cleaned["payments_to"], desk.author)
        act = restore_row if is_restore else void_row
        settled += describe_voiding(entry.row, is_done=True)
        act(entry=entry, reason=cleaned["reason"], by=desk.author)
        if is_restore:
            messages.success(request, RESTORED + describe_record(get_row(desk, slug, pk)))
        else:
            messages.success(request, VOIDED + settled)

    if write_if_valid(form, write):
        return redirect("row", slug=slug, pk=pk)
    _, shares = figures_counting(entry, desk)
    context = {
        "desk": desk,
        "register": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "is_void": is_void,
        "items": items,
        "payments": payments,
        "consequence": describe_voiding(entry.row),
        "form": form,
        "shares": shares,
        "today": timezone.localdate(),
    }
    return render(request, "desk/rows/void.html", context, status=status_of(form))
