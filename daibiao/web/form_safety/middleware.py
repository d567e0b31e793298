"""Give every POST form a ticket and a version on its way out, and check both on its way back."""

import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from functools import partial
from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.db import DatabaseError, connection
from django.http import HttpRequest, HttpResponse, HttpResponseBase

from daibiao.core.audit.queries import has_writes_after, newest_entry
from daibiao.core.people.queries import scope_of
from daibiao.lib.file_lock import LockTimeout
from daibiao.web.form_safety import repeats
from daibiao.web.form_safety.chosen_files import has_files, offer_files_again, restore_files
from daibiao.web.form_safety.html_forms import (
    HtmlForm,
    find_post_forms,
    insert_after_tags,
    pick_form,
)
from daibiao.web.form_safety.pages import render_still_saving
from daibiao.web.form_safety.restoring import input_for_page, restore_input
from daibiao.web.form_safety.stale_forms import View, html_of, merge_or_ask
from daibiao.web.form_safety.tickets import TICKET_FIELD, FormLock, Ticket, new_ticket
from daibiao.web.form_safety.versions import (
    VERSION_FIELD,
    Digests,
    FormVersion,
    Moment,
    digest_form,
    digest_layout,
    needs_version,
)
from daibiao.web.saved_input import referring_page

STATE = "daibiao.form_safety"  # a key of request.META


@dataclass
class Send:
    """A POST with a ticket that is on its way to the view."""

    ticket: Ticket
    lock: FormLock
    digest: str
    values: Digests
    session_key: str | None
    writes: repeats.WriteDetector = field(default_factory=repeats.WriteDetector)


@dataclass
class RequestState:
    """`version` is that of the sent form, for as long as the form has not been accepted."""

    moment: Moment
    cleanup: ExitStack
    send: Send | None = None
    version: FormVersion | None = None
    is_repeat: bool = False


class FormSafety:
    """Middleware. A POST without ticket and version reaches its view unchecked."""

    def __init__(self, get_response: View) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        with ExitStack() as cleanup:
            state = request.META[STATE] = RequestState(_current_moment(request), cleanup)
            draw = partial(self._respond, state=state)
            saved = input_for_page(request) if _has_session(request) else None
            return restore_input(request, saved, draw) if saved else draw(request)

    def _respond(self, request: HttpRequest, state: RequestState) -> HttpResponseBase:
        response = self.get_response(request)
        if state.is_repeat:
            return response
        send = state.send
        if send is None or not repeats.is_accepted(request, response, wrote=send.writes.wrote):
            _add_hidden_fields(request, response, state)
            _keep_files(request, response)
            return response
        state.version = None
        _add_hidden_fields(request, response, state)
        send.lock.note_acceptance()
        if request.session.session_key == send.session_key:  # a login cannot be handed out again
            answer = repeats.record_answer(request, response, send.digest, send.values)
            send.ticket.store_answer(answer)
        return response

    def process_view(
        self, request: HttpRequest, view: Callable[..., Any], *_: object
    ) -> HttpResponse | None:
        """Answer a repeat or a conflict in place of the view. The CSRF check has passed."""
        # An exempt view may limit an upload before reading it, so its body must stay unread.
        is_unread_upload = getattr(view, "csrf_exempt", False) and (
            request.content_type == "multipart/form-data"
        )
        if request.method != "POST" or is_unread_upload:
            return None
        restore_files(request)
        if TICKET_FIELD not in request.POST:
            return None
        state: RequestState = request.META[STATE]
        ticket = Ticket(request.POST[TICKET_FIELD], request.user.pk)
        version = state.version = _sent_version(request)
        lock = FormLock(f"{version.town} {version.action}" if version else ticket.name)
        try:
            state.cleanup.enter_context(lock.held())
        except LockTimeout:
            return render_still_saving(request, referring_page(request) or "/")
        digest, earlier = repeats.digest_request(request), ticket.load_answer()
        if earlier and earlier.answers(digest):
            state.is_repeat = True
            return repeats.replay(request, earlier)
        values = repeats.digest_typed(request)
        if version and _may_be_stale(version, state.moment, lock):
            own = earlier.values if earlier else {}
            checked = merge_or_ask(request, version, state.moment, own, self.get_response)
            if checked.question:
                return checked.question
            state.version = checked.version
            if checked.notice:
                messages.info(request, checked.notice)
        state.send = Send(ticket, lock, digest, values, request.session.session_key)
        state.cleanup.enter_context(connection.execute_wrapper(state.send.writes))
        return None


def _has_session(request: HttpRequest) -> bool:
    return request.session.session_key is not None


def _current_moment(request: HttpRequest) -> Moment:
    """Read before the view, so that no write can fall between this and what the page shows."""
    now, entry = time.time(), None
    if _has_session(request):
        with suppress(DatabaseError):  # the view reports a damaged database
            entry = newest_entry()
    return Moment(now, entry)


def _sent_version(request: HttpRequest) -> FormVersion | None:
    """Return the version to check. Requests for a part of a page only preview, and go unchecked."""
    if "HX-Request" in request.headers or not request.user.is_authenticated:
        return None
    version = FormVersion.decode(request.POST.get(VERSION_FIELD, ""))
    return version if version and version.action == request.path else None


def _may_be_stale(version: FormVersion, now: Moment, lock: FormLock) -> bool:
    """The lock's time covers forms whose writes are not logged, such as an import's plan."""
    drawn = version.moment
    if drawn.entry is None or lock.accepted_since(drawn.time):
        return True
    return now.entry != drawn.entry and has_writes_after(drawn.entry, version.town)


def _add_hidden_fields(
    request: HttpRequest, response: HttpResponseBase, state: RequestState
) -> None:
    page = html_of(response)
    forms = find_post_forms(page, request.path) if page and "<form" in page else []
    if not (page and forms and isinstance(response, HttpResponse)):
        return
    ticket = new_ticket()
    hidden = [_hidden_input(TICKET_FIELD, f"{ticket}.{number}") for number in range(len(forms))]
    for number, version in _versions_of(request, forms, state).items():
        hidden[number] += _hidden_input(VERSION_FIELD, version.encode())
    response.content = insert_after_tags(page, zip(forms, hidden, strict=True))


def _keep_files(request: HttpRequest, response: HttpResponseBase) -> None:
    page = html_of(response) if response.status_code >= HTTPStatus.BAD_REQUEST else None
    if page and has_files(request) and isinstance(response, HttpResponse):
        response.content = offer_files_again(request, page, find_post_forms(page, request.path))


def _versions_of(
    request: HttpRequest, forms: list[HtmlForm], state: RequestState
) -> dict[int, FormVersion]:
    """Return the version of each form that needs one, by its position."""
    editable = {number: form for number, form in enumerate(forms) if needs_version(form)}
    if not (editable and _has_session(request) and request.user.is_authenticated):
        return {}
    identity = scope_of(request.user).identity
    town = identity.township_id if identity else None
    # A form that comes back with errors shows typed values, so it keeps the version that it had.
    sent = state.version
    returned = pick_form(forms, sent.action, dict(request.POST.lists())) if sent else None
    return {
        number: sent
        if sent and form is returned
        else _version_of(request, form, state.moment, town)
        for number, form in editable.items()
    }


def _version_of(
    request: HttpRequest, form: HtmlForm, moment: Moment, town: int | None
) -> FormVersion:
    is_drawn_by_get = request.method != "POST"
    return FormVersion(
        page=request.get_full_path()
        if is_drawn_by_get
        else referring_page(request) or request.path,
        action=form.action,
        is_on_page=is_drawn_by_get and "HX-Request" not in request.headers,
        town=town,
        moment=moment,
        layout=digest_layout(form),
        values=digest_form(form),
    )


def _hidden_input(name: str, value: str) -> str:
    """Tickets and signed values consist of URL-safe characters, which need no escaping."""
    return f'<input type="hidden" name="{name}" value="{value}">'
