"""Query the records that papers mention but no statistic counts, such as the chair and notes."""

from datetime import timedelta
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.utils import timezone

from daibiao.core.people.models import Term
from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import Home, Village
from daibiao.core.registers.standing import Standing
from daibiao.figures.codes import require_figure
from daibiao.figures.source import register_source
from daibiao.lib.periods import Period
from daibiao.office.dossier.coverage import Way, reached
from daibiao.papers.reports.facts.phrases import full_session_name, session_numbers
from daibiao.papers.reports.facts.scope import DEPUTY, MAX_WAIT_FOR_SESSION, ReportScope
from daibiao.papers.reports.facts.town_setting import CHAIR
from daibiao.papers.reports.models import UNSORTED_NEWS, RecordNote, StatedFact
from daibiao.papers.reports.stories.sources import result_in_remark
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.catalogue.plan_matching import match_register
from daibiao.records.congress.models import ElectionResult, Tenure
from daibiao.records.congress.models.fiscal import Side
from daibiao.records.congress.queries import office_holders
from daibiao.records.events.models import Attendance, Event, Presence
from daibiao.records.matters.models.opinion_choices import Channel
from daibiao.records.matters.topics import propose_topic
from daibiao.records.plans.item_matching import candidate_rows
from daibiao.records.plans.models import PlanItem
from daibiao.records.plans.models.plan_items import PlanState
from daibiao.text.prose.segmentation import SENTENCE

Rows = QuerySet[Any]


def counted(code: str, scope: ReportScope) -> Rows:
    return require_figure(code).rows(scope.towns, scope.period)


def confirmed(slug: str, scope: ReportScope) -> Rows:
    return register_source(BY_SLUG[slug]).rows(scope.towns, scope.period)


def took_part(person: int) -> Q:
    present = Attendance.objects.counted().filter(person=person, presence=Presence.PRESENT)
    return Q(event__in=present.values("event"))


def solved_suggestions(scope: ReportScope) -> Rows:
    """Return class A (solved) suggestions, and a town's closed ones with a result in the remark."""
    solved = counted("suggestions.class_a", scope).exclude(satisfaction="dissatisfied")
    if scope.town is None:
        return solved
    closed = counted("suggestions.concluded", scope).filter(result_class="").exclude(remark="")
    remarked = closed.prefetch_related("rounds", "opinion")
    keys = [row.pk for row in remarked if result_in_remark(row, scope.cut_off)]
    if not keys:
        return solved
    return confirmed("suggestions", scope).filter(Q(pk__in=solved.values("pk")) | Q(pk__in=keys))


def late_replies(scope: ReportScope) -> Rows:
    on_time = counted("suggestions.on_time", scope).values("pk")
    return counted("suggestions.due_replied", scope).exclude(pk__in=on_time)


def after_cut_off(column: str, scope: ReportScope) -> Q:
    """Return a filter for dates in `column` after the cut-off day, up to the day of the speech."""
    return Q(**{f"{column}__gt": scope.cut_off, f"{column}__lte": scope.speech_day})


def still_open(code: str, ended: str, scope: ReportScope) -> Rows:
    """Return a statistic's rows, except those that `ended` between the cut-off and the speech."""
    return counted(code, scope).exclude(after_cut_off(ended, scope))


def lately_finished_projects(scope: ReportScope) -> Rows:
    return counted("livelihood.chosen", scope).filter(after_cut_off("completed_on", scope))


def unfinished_projects(scope: ReportScope) -> Rows:
    """Return the voted livelihood projects that are unfinished on the day of the speech.

    A missing completion date counts only if progress or a carry-over is recorded, or another
    project is complete.
    """
    done = counted("livelihood.completed", scope)
    rest = still_open("livelihood.chosen", "completed_on", scope).exclude(pk__in=done.values("pk"))
    rest = rest.exclude(completed_on=None, progress__gte=100).exclude(
        dropped_on__lte=scope.speech_day
    )
    return (
        rest if done.exists() else rest.exclude(completed_on=None, progress=None, carried_on=None)
    )


def changed_projects(scope: ReportScope) -> Rows:
    day = scope.speech_day
    is_changed = Q(dropped_on__lte=day) | Q(replaced_on__lte=day) | Q(carried_on__lte=day)
    return counted("livelihood.chosen", scope).filter(is_changed)


def awaiting_feedback(scope: ReportScope) -> Rows:
    """Return the special reports whose review opinions have had no feedback yet.

    Return none if the office never records feedback, since unknown does not mean "none".
    """
    done = counted("special_reports.followed_up", scope)
    rest = still_open("special_reports.heard", "followed_up_on", scope).filter(opinions__gt=0)
    return rest.exclude(pk__in=done.values("pk")) if done.exists() else rest.none()


def missed_plan_items(scope: ReportScope) -> Rows:
    was_open = Q(state=PlanState.OPEN) | Q(done_on__gt=scope.cut_off)
    items = counted("plan.items", scope).filter(was_open, group=None, home=None)
    running_month = f"{scope.cut_off + timedelta(days=1):%Y-%m}"
    past = items.filter(due__regex=r"^\d{4}-\d\d$", due__lt=running_month)
    if not counted("plan.done", scope).exists():
        return past.none()
    return past.exclude(pk__in=[item.pk for item in past if _may_have_been_held(item)])


def _may_have_been_held(item: PlanItem) -> bool:
    """Whether a record near a planned task's due date suggests that the task was in fact done."""
    slug = match_register(item.content)
    return bool(slug and candidate_rows(item, [BY_SLUG[slug]]))


def coming_plan_items(scope: ReportScope) -> Rows:
    """Return next year's planned tasks; for a paper on part of a year, this year's remaining."""
    items = (
        PlanItem.objects.counted()
        .filter(township__in=scope.towns, group=None, home=None)
        .exclude(state=PlanState.CANCELLED)
    )
    if scope.is_year or scope.is_several_years:
        items = items.filter(year=scope.year + 1)
    else:
        after = scope.period.last + timedelta(days=1)
        items = items.filter(
            year=scope.year, due__startswith=f"{scope.year}-", due__gte=f"{after:%Y-%m}"
        )
    # A task that recurs is named once, not as 5月督办代表建议、9月督办代表建议.
    same = items.filter(township=OuterRef("township"), content=OuterRef("content"))
    return items.exclude(Exists(same.filter(due__lt=OuterRef("due"))))


def unreached_villages(scope: ReportScope) -> Rows:
    """Return the villages that no deputy's activity or visit reached in the period.

    Return none unless visits are recorded, each with its village.
    """
    visits = confirmed("visits", scope)
    if scope.town is None or not visits.exists() or visits.filter(village=None).exists():
        return Village.objects.none()
    *_, villages = reached(scope.town, scope.period, Way.ANY)
    return Village.objects.filter(pk__in=[v.pk for v in villages.without]).exclude(
        retired_on__lte=scope.period.last
    )


def villages_without_home(scope: ReportScope) -> Rows:
    """Return the villages with no deputies' home; none unless the homes name their villages."""
    homes = counted("homes.built", scope).exclude(level="township").exclude(level="industry")
    if not homes.exists() or homes.filter(village=None).exists():
        return Village.objects.none()
    served = Home.objects.filter(township__in=scope.towns).exclude(village=None)
    served = served.exclude(closed_on__lte=scope.period.last)
    villages = Village.objects.filter(township__in=scope.towns).exclude(
        retired_on__lte=scope.period.last
    )
    return villages.exclude(pk__in=served.exclude(standing=Standing.VOID).values("village"))


def on_inspected_field(code: str, day: str, scope: ReportScope) -> Rows:
    """Return a statistic's rows in the policy area of the paper's inspection, up to its date."""
    inspections = confirmed("inspections", scope).filter(pk=scope.row or 0)
    found = inspections.values_list("event__title", "event__held_on").first()
    rows = counted(code, scope)
    if scope.register_slug != "inspections" or found is None:
        return rows.none()
    villages = [*Village.objects.filter(township__in=scope.towns).values_list("name", flat=True)]
    field = propose_topic(found[0], villages)
    rows = rows.filter(**{f"{day}__lte": found[1]}) if field else rows.none()
    if code.startswith("opinions."):
        return rows.filter(topic=field)
    titles = rows.values_list("pk", "title" if code.startswith("suggestions.") else "name")
    return rows.filter(
        pk__in=[pk for pk, title in titles if propose_topic(title, villages) == field]
    )


def heard_at_reception(scope: ReportScope) -> Rows:
    """Return the opinions received at the deputies' home on the paper's reception day.

    One that came by another channel, such as a scanned code, was not heard there.
    """
    days = confirmed("receptions", scope).filter(pk=scope.row or 0).exclude(event__home=None)
    found = days.values_list("event__home", "event__held_on").first()
    rows = counted("opinions.received", scope).filter(secret=False)
    if scope.register_slug != "receptions" or found is None:
        return rows.none()
    return rows.filter(home=found[0], received_on=found[1], channel__in=("", Channel.RECEPTION))


def _first(rows: Rows) -> Rows:
    return rows.filter(pk__in=[*rows.values_list("pk", flat=True)[:1]])


def coming_session(scope: ReportScope) -> Rows:
    """Return the session that hears the report: the first one from the cut-off day on."""
    return _first(scope.coming_sessions)


def last_session(scope: ReportScope) -> Rows:
    return _first(confirmed("sessions", scope).order_by("-event__held_on"))


def following_session(session: Any, scope: ReportScope) -> str:
    """Return the name of the session after this one; a general election starts a new term."""
    term, number = session_numbers(session.event.title)
    term = term or current_term(scope).values_list("number", flat=True).first() or 0
    if not (term and number):
        return ""
    if session.event.held_on > scope.period.last:  # the session at which the report is read
        return ""
    if _is_later_session_in_news((term, number), scope):
        return ""
    since = ReportScope(scope.place, Period(session.event.held_on, scope.period.last))
    is_new_term = counted("elections.elected", since).exists()
    term, number = (term + 1, 1) if is_new_term else (term, number + 1)
    return full_session_name(term, number)


def _is_later_session_in_news(last: tuple[int, int], scope: ReportScope) -> bool:
    """Whether an unrecorded news item names a session after `last` (term, session number)."""
    items = RecordNote.objects.filter(township__in=scope.towns, book=UNSORTED_NEWS)
    texts = items.filter(material__contains="届").values_list("material", flat=True)
    named = (session_numbers(sentence) for text in texts for sentence in SENTENCE.findall(text))
    return any(term == last[0] and number > last[1] for term, number in named)


def opens_term(title: str) -> str:
    """Return `title` if it names the first session of a term of office, else ""."""
    return title if session_numbers(title)[1] == 1 else ""


def late_first_event(scope: ReportScope) -> Rows:
    """Return the first recorded event, if the records begin years after the period does."""
    events = Event.objects.counted().filter(
        township__in=scope.towns, held_on__range=(scope.period.first, scope.cut_off)
    )
    # A term that begins late in a year may well have no event in it.
    due = scope.period.first + MAX_WAIT_FOR_SESSION
    first = _first(events.order_by("held_on")) if scope.is_several_years else events.none()
    return first.filter(held_on__year__gt=due.year)


def current_term(scope: ReportScope) -> Rows:
    terms = Term.objects.filter(township__in=scope.towns, level=Level.TOWNSHIP)
    return _first(terms.exclude(began_on__gt=scope.cut_off).order_by("-number"))


def chair_in_office(scope: ReportScope) -> Rows:
    holders = office_holders(scope.town, scope.cut_off) if scope.town else Tenure.objects.none()
    return _first(holders.filter(Q(post__regex=CHAIR) | Q(post="主席")).order_by("-pk"))


def budget(scope: ReportScope) -> Rows:
    """Return the budget line with the year's total spending, or else the first spending line."""
    lines = confirmed("fiscal-lines", scope).filter(year=scope.year, side=Side.SPENDING)
    totals = [line.pk for line in lines if line.is_total]
    return _first(lines.filter(pk__in=totals) if totals else lines)


def elected_chair(scope: ReportScope) -> Rows:
    elected = ElectionResult.objects.filter(
        Q(post__regex=CHAIR) | Q(post="主席"), session__in=confirmed("sessions", scope)
    )
    return _first(elected.order_by(F("session__event__held_on").desc()))


def listed_chair(scope: ReportScope) -> Rows:
    """Return the one deputy whom the roster calls chairperson; no row if there are several."""
    chairs = counted("deputies.township", scope).filter(person__post__regex=CHAIR)
    chairs = chairs.exclude(person__post__contains="原人大").exclude(person__post__startswith="原")
    return chairs if chairs.count() == 1 else chairs.none()


def notes(scope: ReportScope) -> Rows:
    """Return the clerk's notes on the period's records and on its unsorted news items."""
    town_notes = RecordNote.objects.filter(township__in=scope.towns)
    valid = Q(pk__in=[])
    for slug in set(town_notes.values_list("book", flat=True)) & BY_SLUG.keys():
        dated = Q() if BY_SLUG[slug].day else Q(year__range=scope.period.book_years)
        valid |= dated & Q(book=slug, row__in=confirmed(slug, scope).values("pk"))
    # Only the year of an unsorted item is known, so it belongs to no part of a year that is over.
    is_so_far = scope.period.last >= timezone.localdate() and scope.period.first.month == 1
    is_whole = scope.is_year or scope.is_several_years or (is_so_far and not scope.is_half_year)
    if scope.town and is_whole:
        valid |= Q(book=UNSORTED_NEWS, year__range=scope.period.book_years)
    return town_notes.filter(valid)


def news_stories(scope: ReportScope) -> Rows:
    """Return the bulletins that report no event and were filed as examples under a topic."""
    stories = RecordNote.objects.filter(township__in=scope.towns, book="bulletins").exclude(part="")
    return confirmed("bulletins", scope).filter(pk__in=stories.values("row"))


def statements(scope: ReportScope) -> Rows:
    """Return the totals and answers that the clerk typed in for the paper's period or deputy.

    Replies to the yearly questions also apply to a part of the year or a term of office.
    """
    stated = StatedFact.objects.filter(township=scope.town, year=scope.year, first=None)
    if scope.register_slug:
        own = stated.filter(code__startswith=scope.deputy_prefix)
        return own if scope.register_slug == DEPUTY else stated.none()
    wanted = Q(code__startswith="year.", is_half_year=False)
    if scope.is_half_year:  # what pleased most in the year may have come about in December
        wanted &= ~Q(code="year.pride")
    if scope.takes_statements:
        wanted |= Q(is_half_year=scope.is_half_year)
    elif scope.is_several_years:
        wanted |= Q(code__startswith="speech.", is_half_year=False)
    return stated.filter(wanted)
