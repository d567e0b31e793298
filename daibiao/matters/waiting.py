"""What waits by a local rule in working days: nothing is due where the place has set no number."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import Any

from django.db.models import Q

from daibiao.lib.workdays import Calendar
from daibiao.matters.cases import clocks
from daibiao.matters.kinds import opinions, suggestions
from daibiao.matters.kinds.disputes import Dispute
from daibiao.matters.kinds.opinion_words import Result
from daibiao.matters.kinds.opinions import Opinion
from daibiao.matters.kinds.suggestions import Fate, Suggestion
from daibiao.matters.steps.opinions import OfOpinion, state_of_opinion
from daibiao.matters.steps.suggestions import OfSuggestion, state_of_suggestion
from daibiao.places.models import Township
from daibiao.places.queries import calendar
from daibiao.registers.due import MOST, SOON, Due, Limits, day, near, short
from daibiao.registers.standing import Standing

REVIEW = "suggestion.review_workdays"
CONSULT, FEEDBACK = "suggestion.consult_workdays", "suggestion.feedback_workdays"
SCREEN = "opinion.screen_workdays"
CODES = (REVIEW, CONSULT, FEEDBACK, SCREEN)


def waiting(township: Township, today: date, limits: Limits) -> list[Due]:
    """Nothing is asked where no such number is set; else the calendar and one query a number."""
    if not any(code in limits for code in CODES):
        return []
    days = calendar()
    dues = near(_papers(township, today, limits, days), today + SOON)
    return dues + near(_unscreened(township, today, limits, days), today + SOON)


def waits_next(row: Any, limits: Limits) -> Due | None:
    """What this one matter waits for by such a rule; the same as it stands in `waiting`."""
    if isinstance(row, Suggestion):
        code, make = OF_STATE.get(state_of_suggestion(row), ("", _review))
        return make(row, limits, calendar()) if code in limits else None
    if isinstance(row, Dispute):
        return next(clocks(row, limits), None)
    if isinstance(row, Opinion) and state_of_opinion(row) is OfOpinion.RECEIVED:
        return _screen(row, limits, calendar()) if SCREEN in limits else None
    return None


def _term(start: date | None, code: str, limits: Limits, days: Calendar) -> dict[str, Any]:
    """Return the `Due` fields of a deadline counted in working days from `start`."""
    if start is None:
        return {"words": "没有起算日"}
    count = limits[code].number
    ends = days.add_workdays(start, count)
    unknown_year = days.first_unknown_year(start, ends)
    return {"began": start, "workdays": count, "ends": ends, "unknown_year": unknown_year}


def _rule(words: str, code: str, limits: Limits) -> str:
    return f"{limits[code].number}个工作日内{words}（{limits[code].source}）"


def _papers(township: Township, today: date, limits: Limits, days: Calendar) -> Iterator[Due]:
    """Not reviewed yet; units that have not met the deputy; deputies who have not rated."""
    first = Q(received_on__lte=today, handed_over_on=None, reviewed_on=None, replied_on=None)
    unmet = Q(handed_over_on__lte=today, consulted_on=None, replied_on=None)
    unrated = Q(replied_on__lte=today, satisfaction="")
    asked = Q(pk__in=())
    for code, those in ((REVIEW, first), (CONSULT, unmet), (FEEDBACK, unrated)):
        asked |= those if code in limits else Q(pk__in=())
    rows = Suggestion.objects.filter(
        asked,
        township=township,
        standing=Standing.CONFIRMED,
        fate=Fate.ACCEPTED,
        concluded_on=None,
    )
    for paper in rows.select_related("lead_unit", "lead").order_by("received_on", "pk")[:MOST]:
        handed = _consult if paper.handed_over_on else _review
        yield (_feedback if paper.replied_on else handed)(paper, limits, days)


def _of_paper(paper: Suggestion, **fields: Any) -> Due:
    return Due(register=suggestions.REGISTER.slug, row=paper.pk, title=short(paper.title), **fields)


def _review(paper: Suggestion, limits: Limits, days: Calendar) -> Due:
    received = paper.received_on
    return _of_paper(
        paper,
        kind="suggestion.review",
        detail=f"{day(received) if received else ''}收到，还没有审核",
        authority=_rule("审核", REVIEW, limits),
        verb="审核",
        blank="reviewed_on",
        step="review",
        **_term(received, REVIEW, limits, days),
    )


def _consult(paper: Suggestion, limits: Limits, days: Calendar) -> Due:
    handed = paper.handed_over_on
    return _of_paper(
        paper,
        kind="suggestion.consult",
        detail=f"{paper.lead_unit or '未写承办单位'} · {day(handed) if handed else ''}交办，"
        "还没有同代表当面沟通",
        authority=_rule("面商", CONSULT, limits),
        verb="登记面商",
        blank="consulted_on",
        step="consult",
        **_term(handed, CONSULT, limits, days),
    )


def _feedback(paper: Suggestion, limits: Limits, days: Calendar) -> Due:
    replied = paper.replied_on
    return _of_paper(
        paper,
        kind="suggestion.feedback",
        detail=f"{day(replied) if replied else ''}已答复，{paper.lead or '领衔'}代表还没有评价",
        authority=_rule("评价", FEEDBACK, limits),
        verb="登记评价",
        blank="satisfaction",
        step="rate",
        **_term(replied, FEEDBACK, limits, days),
    )


OF_STATE = {
    OfSuggestion.RECEIVED: (REVIEW, _review),
    OfSuggestion.REPLIED: (FEEDBACK, _feedback),
}


def _unscreened(township: Township, today: date, limits: Limits, days: Calendar) -> Iterator[Due]:
    if SCREEN not in limits:
        return
    rows = Opinion.objects.filter(
        township=township,
        standing=Standing.CONFIRMED,
        merged_into=None,
        route="",
        result=Result.OPEN,
        handed_over_on=None,
        received_on__lte=today,
    )
    for opinion in rows.order_by("received_on", "pk")[:MOST]:
        yield _screen(opinion, limits, days)


def _screen(opinion: Opinion, limits: Limits, days: Calendar) -> Due:
    return Due(
        kind="opinion.screen",
        register=opinions.REGISTER.slug,
        row=opinion.pk,
        title=short(opinion.content),
        detail="群众意见 · 尚未确定处理方式",
        authority=_rule("定下由谁办", SCREEN, limits),
        verb="定处理方式",
        blank="route",
        **_term(opinion.received_on, SCREEN, limits, days),
    )
