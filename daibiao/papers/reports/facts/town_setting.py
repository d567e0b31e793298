"""Load the context needed to interpret a text's numbers: a town's names, sessions and years."""

from dataclasses import replace

from django.db.models import Q, QuerySet

from daibiao.core.people.term_change import terms_until
from daibiao.core.places.models import Township
from daibiao.figures.codes import of_subject
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.figures.subperiods import PARTS_OF_A_YEAR, days_of
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.phrase_meanings import remembered_figures
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.reader.county_wording import to_town_wording
from daibiao.papers.reports.reader.phrases import RememberedFigures
from daibiao.papers.reports.reader.setting import CountedYears, TownSetting
from daibiao.papers.reports.reader.sittings import parse_sittings
from daibiao.records.congress.queries import office_holders
from daibiao.records.events.models import Event, EventKind
from daibiao.text.prose.lexicon.vocabulary import Names
from daibiao.text.prose.outline import reviewed_years

CHAIR = r"人大(主席团)?主席($|[^团])"
_A_SESSION = lazy_re("次会议|人代会|大会|会上")
_A_TERM = lazy_re("届以来|任期|会议以来|[四五]年来")
_THE_CHAIR = lazy_re("主席(?!团)")
# By the kind of subject: the kind of its names, and the word for any such.
NAME_KINDS = {SubjectKind.DEPUTY: "person", SubjectKind.GROUP: "group", SubjectKind.HOME: "home"}


def town_setting(
    scope: ReportScope, names: Names, text: str, *, is_past: bool = False
) -> TownSetting:
    """Load the names, sessions and period needed to interpret the numbers of a text.

    The sessions are loaded only if the text may name one. With `is_past` the text is an earlier
    year's paper, whose year is read as the year of `scope`.
    """
    setting = TownSetting(
        names=names, period=scope.period, frame=_frame(scope, text, is_past=is_past)
    )
    town = scope.town
    if town is None:
        return replace(setting, normalize=to_town_wording)
    events = held_sessions(town).order_by("held_on") if _A_SESSION.search(text) else None
    rows = events.values_list("title", "held_on", "pk") if events is not None else ()
    terms = terms_until(town, scope.period.last) if _A_TERM.search(text) else []
    return replace(
        setting,
        sittings=tuple(parse_sittings((title, day, key) for title, day, key in rows if day)),
        key_origin=scope.key_origin,
        chair=_chair(town, scope.period) if _THE_CHAIR.search(text) else "",
        term_began=max((days.first for _, days in terms), default=None),
        subject=scope.subject,
        subject_name=scope.subject_name,
        remembered=remembered_for(town, scope.subject) if text else {},
    )


def remembered_for(town: Township, subject: Subject | None) -> RememberedFigures:
    """Return the statistics chosen earlier for each phrase, limited to `subject` if given."""
    return {
        phrase: {
            narrowed: source
            for code, source in chosen.items()
            if (narrowed := of_subject(code, subject) if subject else code)
        }
        for phrase, chosen in remembered_figures(town).items()
    }


def _chair(town: Township, period: Period) -> str:
    chairs = office_holders(town, period.last).filter(Q(post__regex=CHAIR) | Q(post="主席"))
    return chairs.order_by("-pk").values_list("name", flat=True).first() or ""


def _frame(scope: ReportScope, text: str, *, is_past: bool) -> CountedYears:
    frame, year = frame_of(scope), None if is_past else scope.year
    reviews_term = not frame.years and reviewed_years(text, year) is not None
    return replace(frame, year=year, reviews_term=reviews_term)


def frame_of(scope: ReportScope) -> CountedYears:
    """Return the years and months that a scope covers, regardless of what the paper's text says."""
    first = scope.period.first
    return CountedYears(
        year=scope.year,
        years=scope.period.book_years if scope.is_several_years else None,
        months=_months(scope.period),
        begins_late=first.year == scope.year and first.month > 1 and not scope.is_year,
    )


def _months(period: Period) -> str:
    return next((one for one in PARTS_OF_A_YEAR if days_of(one, period) == period), "")


def held_sessions(township: Township) -> QuerySet[Event]:
    return Event.objects.counted().filter(
        township=township, kind=EventKind.SESSION, held_on__isnull=False
    )
