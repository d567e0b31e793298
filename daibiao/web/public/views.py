"""The public pages behind a QR code. They need no login and show no private data."""

from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.views.decorators.cache import cache_control, never_cache
from django.views.decorators.http import require_safe

from daibiao.core.consents.models import Part
from daibiao.core.consents.queries import Consented, shown_in
from daibiao.core.files.models import Attachment
from daibiao.core.people.models import Person
from daibiao.core.people.queries import mandates_in_office
from daibiao.core.places.models import Home, Township
from daibiao.core.places.queries import year_so_far
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.figures.measure import Number
from daibiao.lib.periods import Period
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import Publication
from daibiao.papers.reports.signing.confidential import edition_for_others
from daibiao.papers.reports.signing.publishing import (
    public_name,
    published_reports,
    text_of_edition,
)
from daibiao.papers.reports.writing.sheet.public_gate import PublicGate
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.papers.walls.deputies import list_deputies
from daibiao.records.events.models import Event
from daibiao.records.homes.membership import Member, members_of
from daibiao.records.homes.queries import coming_days, receptions_of
from daibiao.records.matters.models import Letter, Suggestion
from daibiao.records.matters.selectors import published_suggestions
from daibiao.records.submissions.publication import (
    SettledOpinion,
    latest_settled,
    list_published_opinions,
)
from daibiao.web.downloads import attachment_response
from daibiao.web.public.qr_codes import is_closed, public_phone_of, resolve_code
from daibiao.web.readers import current_reader, set_towns_shown

FIGURE_CODES = ("opinions.received", "opinions.closed", "opinions.open", "opinions.concluded")

MAX_REPORTS = 3
MAX_RECEPTION_DAYS = 3
MAX_SUGGESTIONS = 5
MAX_PHOTOS = 6
UPCOMING_PERIOD = timedelta(days=180)
CACHE_SECONDS = 300  # every visitor gets the same page


# This year's opinion totals for public pages, from the same figures as the report.


@dataclass(frozen=True)
class OpinionSummary:
    """The year's opinions by outcome, and the most recently settled ones."""

    received: Number
    done: Number
    open: Number
    concluded: Number
    latest: tuple[SettledOpinion, ...]

    @property
    def answered(self) -> Number:
        """The number that were answered on the spot or explained."""
        return self.concluded - self.done

    @property
    def referred(self) -> Number:
        return self.received - self.concluded - self.open


def summarize_opinions(town: Township, today: date, public: Consented) -> OpinionSummary:
    period = year_so_far(town, today)
    counts = count(Township.objects.filter(pk=town.pk), period, [BY_CODE[c] for c in FIGURE_CODES])
    received, done, still_open, concluded = (counts[code].rows for code in FIGURE_CODES)
    return OpinionSummary(
        received, done, still_open, concluded, latest_settled(town, today, public)
    )


@cache_control(public=True, max_age=CACHE_SECONDS)
@require_safe
def show_landing_page(request: HttpRequest, token: str) -> HttpResponse:
    """Render the page of a home or a deputy. Raises Http404 for an unknown token."""
    target = resolve_code(token)
    today = timezone.localdate()
    if target.person:
        public = shown_in(target.town)
        shown = _deputy_context(token, target.person, today) | _consented_context(
            target.person, public
        )
        shown["published"] = list_published_opinions(Q(deputy=target.person), today, public)
        return _limit_caching(render(request, "public/deputy.html", shown), public)
    home: Any = target.home
    public = shown_in(home.township)
    context = {
        "token": token,
        "town": home.township,
        "gate": PublicGate(home.township),
        "home": home,
        "deputies": list_deputies(home, Period(today, today + UPCOMING_PERIOD)),
        "next": next((day for day in coming_days(home, today) if not day.is_vacant), None),
        "phone": public_phone_of(home),
        "came": summarize_opinions(home.township, today, public),
        "published": list_published_opinions(Q(home=home) | Q(home=None), today, public),
        "residents": _other_residents(home, today),
        "photos": _find_public_photos(home, public),
        "reports": [
            (one, public_name(one.edition))
            for one in published_reports(home.township, today)[:MAX_REPORTS]
        ],
        "is_closed": is_closed(home),
    }
    return _limit_caching(render(request, "public/home.html", context), public)


def _other_residents(home: Home, today: date) -> list[Person]:
    """Return the deputies who live in the home's village but belong to another home's group."""
    if home.village_id is None:
        return []
    members = [member.person.pk for member in members_of([home], today)[home.pk]]
    local = (
        mandates_in_office(today)
        .filter(person__village=home.village_id)
        .exclude(person__in=members)
    )
    return list(dict.fromkeys(mandate.person for mandate in local))


def _limit_caching(response: HttpResponse, public: Consented) -> HttpResponse:
    """Make browsers revalidate a page that depends on consent, which may be withdrawn."""
    if public.places:
        response.headers["Cache-Control"] = "no-cache"
    return response


def _find_public_photos(home: Home, public: Consented) -> list[Attachment]:
    """Return the consented photographs of the home and its events, newest first."""
    keys = public.keys(Part.PICTURE, Attachment)
    if not keys:
        return []
    rows = Attachment.objects.filter(pk__in=keys)
    events = Event.objects.counted().filter(home=home).values("pk")
    return list(
        rows.filter(
            Q(table=Event._meta.label, row__in=events) | Q(table=Home._meta.label, row=home.pk)
        ).order_by("-pk")[:MAX_PHOTOS]
    )


@require_safe
def serve_photo(request: HttpRequest, token: str, digest: str) -> HttpResponse:
    """Serve a photograph. Raises Http404 unless consent to it is in force."""
    town = resolve_code(token).town
    keys = shown_in(town).keys(Part.PICTURE, Attachment)
    rows = Attachment.objects.filter(pk__in=keys, township=town, digest=digest)
    response = attachment_response(request, get_object_or_404(rows[:1]))
    response.headers["Cache-Control"] = "no-store"
    return response


def _deputy_context(token: str, person: Person, today: date) -> dict[str, object]:
    """Return the deputy's mandates, next reception days and published suggestions."""
    papers = published_suggestions(person.township, today, lead=person)
    held = mandates_in_office(today).filter(person=person).select_related("district")
    return {
        "token": token,
        "town": person.township,
        "gate": PublicGate(person.township),
        "person": person,
        "mandate": Member(person, tuple(mandate.level for mandate in held)).mandate(
            str(person.township), person.township.wording.county
        ),
        "held": held,
        "days": receptions_of(person, today)[:MAX_RECEPTION_DAYS],
        "papers": [(paper, latest_letter(paper)) for paper in papers[:MAX_SUGGESTIONS]],
    }


def _consented_context(person: Person, public: Consented) -> dict[str, object]:
    keys = public.keys(Part.PICTURE, Attachment)
    rows = Attachment.objects.filter(pk__in=keys, table=Person._meta.label, row=person.pk)
    may_call = public.may_show(Part.PHONE, Person, person.pk)
    return {
        "face": rows.order_by("pk").last() if keys else None,
        "phone": person.phone if may_call else "",
    }


def latest_letter(paper: Suggestion) -> Letter | None:
    return next(reversed(paper.letters.all()), None)


@cache_control(public=True, max_age=CACHE_SECONDS)
@require_safe
def list_answers(request: HttpRequest, token: str) -> HttpResponse:
    """Render the published suggestions with their replies."""
    town = resolve_code(token).town
    papers = [
        (paper, latest_letter(paper)) for paper in published_suggestions(town, timezone.localdate())
    ]
    context = {"token": token, "town": town, "papers": papers, "gate": PublicGate(town)}
    return render(request, "public/answers.html", context)


@cache_control(no_cache=True)  # an erasure or a wish for secrecy takes effect at once
@require_safe
def show_report(request: HttpRequest, token: str, pk: int) -> HttpResponse:
    """Render a signed report. Raises Http404 unless this town has published it."""
    town = resolve_code(token).town
    rows = published_reports(town, timezone.localdate())
    publication: Publication = get_object_or_404(rows, pk=pk)
    edition = publication.edition
    paper = paper_of(edition_for_others(edition))
    # A county's report tells of all its towns.
    set_towns_shown([*edition.report.towns.values_list("pk", flat=True)])
    clear = current_reader().clear
    star = PublicText(text_of_edition(edition), ResidentNames(edition.report.towns)).star
    context = {
        "token": token,
        "town": town,
        "shown": publication,
        "name": star(clear(edition.name)),
        "blocks": [(block.kind.level, star(clear(block.text))) for block in paper.blocks],
    }
    return render(request, "public/report.html", context)


@never_cache
@require_safe
def confirm_connection(request: HttpRequest) -> HttpResponse:
    """Show the page behind the test QR code of the network settings."""
    return render(request, "public/connection_test.html")
