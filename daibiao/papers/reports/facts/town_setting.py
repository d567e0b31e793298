"""Load the names, sessions, subject and years by which a text's figures are narrowed."""

from __future__ import annotations

from dataclasses import replace

from django.db.models import QuerySet

from daibiao.core.places.models import Township
from daibiao.figures.subjects import SubjectKind
from daibiao.figures.subperiods import PARTS_OF_A_YEAR, days_of
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.scope import Scope
from daibiao.papers.reports.figure_matching.gazetteer.county_wording import to_town_wording
from daibiao.papers.reports.figure_matching.gazetteer.index import TownNames
from daibiao.papers.reports.figure_matching.naming import TownSetting
from daibiao.papers.reports.figure_matching.narrowing.sittings import parse_sittings
from daibiao.records.events.models import Event, EventKind
from daibiao.text.prose.claims.frame import MYSELF, Frame
from daibiao.text.prose.claims.outline import reviewed_years
from daibiao.text.prose.lexicon.vocabulary import Named, Names

_A_SESSION = lazy_re("次(?:会议|人代会)")
# By the kind of subject: the kind of its names, and the word for any such.
NAME_KINDS = {SubjectKind.DEPUTY: "person", SubjectKind.GROUP: "group", SubjectKind.HOME: "home"}
_NOUNS = {SubjectKind.DEPUTY: "", SubjectKind.GROUP: "小组", SubjectKind.HOME: "代表之家"}


def town_setting(scope: Scope, names: Names, text: str, *, is_past: bool = False) -> TownSetting:
    """Return the setting for a text. The sessions are read only if it may name one.

    One that `is_past` is an earlier year's paper, whose own year stands for the scope's.
    """
    frame = _frame(scope, names, text, is_past=is_past)
    if scope.town is None:
        return TownSetting(
            names=names, cut_off=scope.period.last, normalize=to_town_wording, frame=frame
        )
    if frame.owner == MYSELF:
        names = TownNames({**names, MYSELF: (Named("person", scope.subject_name),)})
    events = held_sessions(scope.town).order_by("held_on") if _A_SESSION.search(text) else None
    rows = events.values_list("title", "held_on") if events is not None else ()
    held = [(title, day) for title, day in rows if day]
    return TownSetting(
        names=names,
        sittings=tuple(parse_sittings(held)),
        session_months=[day.month for _, day in held if day in scope.period],
        cut_off=scope.period.last,
        frame=frame,
        subject=scope.subject,
        subject_name=scope.subject_name,
    )


def _frame(scope: Scope, names: Names, text: str, *, is_past: bool) -> Frame:
    subject, year = scope.subject if text else None, None if is_past else scope.year
    years = scope.period.book_years if scope.is_several_years else None
    reviews_term = not years and reviewed_years(text, year) is not None
    frame = Frame(year=year, years=years, reviews_term=reviews_term, months=_months(scope.period))
    if subject is None or subject.kind is SubjectKind.SESSION:
        return frame
    named = Named(NAME_KINDS[subject.kind], scope.subject_name)
    return replace(
        frame,
        owner=MYSELF if subject.kind is SubjectKind.DEPUTY else scope.subject_name,
        aliases=frozenset(alias for alias, meant in names.items() if named in meant),
        noun=_NOUNS[subject.kind],
    )


def _months(period: Period) -> str:
    return next((one for one in PARTS_OF_A_YEAR if days_of(one, period) == period), "")


def held_sessions(township: Township) -> QuerySet[Event]:
    return Event.objects.counted().filter(
        township=township, kind=EventKind.SESSION, held_on__isnull=False
    )
