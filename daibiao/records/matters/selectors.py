"""Queries for matters by unit or deputy, and the work items of rounds, requests and promises."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.db.models import Exists, F, OuterRef, Prefetch, Q, QuerySet

from daibiao.core.files.models import Attachment
from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.places.models import Township
from daibiao.core.registers.due import MAX_ITEMS_PER_KIND, ActionPage, Due, shorten
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_month_day
from daibiao.lib.office_wording import Phrase
from daibiao.records.matters.models import (
    Commitment,
    Handling,
    Letter,
    Opinion,
    OpinionRequest,
    Rating,
    Rework,
    Round,
    Suggestion,
    UnitRequest,
    opinions,
    suggestions,
)
from daibiao.records.matters.models.handlings import Part, Request, Wish
from daibiao.records.matters.models.rounds import FIRST_ROUND
from daibiao.records.matters.models.suggestions import Fate, ResultClass

STATE_RELATIONS = ("rounds", "ratings", "handlings__requests", "handlings__unit")
PROMISE_NOTICE = timedelta(days=30)  # a week is too short for a long commitment


@dataclass(frozen=True, kw_only=True)
class RoundRecord:
    """One round with all that was answered in it; `round` is None for the first."""

    number: int
    round: Round | None
    letter: Letter | None
    rating: Rating | None
    row: Round | Suggestion  # holds the days of its consultation and its reply
    result_class: str  # as it is called
    outcome_line: str
    promises: Sequence[Commitment]
    files: Sequence[Attachment]


def load_rounds(
    paper: Suggestion, files: Iterable[Attachment] = (), promises: Iterable[Commitment] = ()
) -> list[RoundRecord]:
    """Return the suggestion's rounds in order, and deal out the promises and the result files.

    The list is empty until there is a reply, a rating or a further round.
    """
    letters = {letter.round: letter for letter in paper.letters.all()}
    ratings = {rating.round: rating for rating in paper.ratings.all()}
    rounds = {round_.number: round_ for round_ in paper.rounds.all()}
    results, promised = [file for file in files if file.shows_result], [*promises]
    numbers = {*letters, *ratings, *rounds}
    numbers |= {file.round for file in results} | {promise.round for promise in promised}
    numbers |= {FIRST_ROUND} if paper.replied_on else set()
    # The suggestion's own class and result are those of its latest reply.
    latest = max((n for n, one in rounds.items() if one.replied_on), default=FIRST_ROUND)
    classes = {FIRST_ROUND: paper.first_result_class}
    classes |= {n: one.result_class for n, one in rounds.items()} | {latest: paper.result_class}
    lines = {n - 1: one.former_outcome_line for n, one in rounds.items()}
    lines[latest] = paper.outcome_line
    return [
        RoundRecord(
            number=n,
            round=rounds.get(n),
            letter=letters.get(n),
            rating=ratings.get(n),
            row=rounds.get(n, paper),
            result_class=ResultClass(classes[n]).label if classes.get(n) else "",
            outcome_line=lines.get(n, ""),
            promises=[one for one in promised if (one.first_round or one.round) <= n <= one.round],
            files=[one for one in results if one.round == n],
        )
        for n in sorted(numbers)
    ]


def published_suggestions(
    township: Township, today: date, lead: Person | None = None
) -> QuerySet[Suggestion]:
    """Return suggestions with public replies (代表法 51(3)), newest first, with their letters.

    `lead` limits them to one deputy's.
    """
    papers = (
        Suggestion.objects.counted()
        .filter(township=township, published_on__lte=today)
        .exclude(replied_on=None, letters=None)
    )
    papers = papers.filter(lead=lead) if lead else papers
    read = papers.select_related("lead", "lead_unit").prefetch_related("letters")
    return read.order_by("-published_on", "-pk")[:MAX_ITEMS_PER_KIND]


def load_handlings(paper: Suggestion) -> list[Handling]:
    """Return the present and former handlings, with their requests."""
    return list(paper.handlings.select_related("unit").prefetch_related("requests"))


def open_requests(paper: Suggestion) -> QuerySet[UnitRequest]:
    """Return the unanswered requests about a suggestion, oldest first."""
    asked = UnitRequest.objects.filter(handling__suggestion=paper, answer="")
    return asked.select_related("handling__unit")


def open_opinion_requests(opinion: Opinion) -> QuerySet[OpinionRequest]:
    """Return the unanswered requests about an opinion, oldest first."""
    return opinion.requests.filter(answer="").select_related("unit")


def assisting_units(paper: Suggestion) -> list[HandlingUnit]:
    parts = paper.handlings.filter(ended_on=None, part=Part.ASSIST).select_related("unit")
    units = [part.unit for part in parts]
    only = paper.assist_unit
    return [*units, only] if only is not None and only not in units else units


def suggestions_of_unit(unit: HandlingUnit) -> QuerySet[Suggestion]:
    """Return the suggestions that are assigned to the unit."""
    mine = Handling.objects.filter(suggestion=OuterRef("pk"), unit=unit)
    named = (Q(lead_unit=unit) | Q(assist_unit=unit)) & ~Exists(mine)
    rows = Suggestion.objects.counted().filter(
        named | Exists(mine.filter(ended_on=None)),
        township=unit.township_id,
        fate=Fate.ACCEPTED,
        handed_over_on__isnull=False,
    )
    return rows.select_related("township", "lead", "lead_unit", "assist_unit")


def suggestions_awaiting_reply(township: Township) -> QuerySet[Suggestion]:
    """Return the assigned suggestions without a reply, earliest deadline first."""
    rows = Suggestion.objects.counted().filter(
        township=township,
        fate=Fate.ACCEPTED,
        handed_over_on__isnull=False,
        replied_on=None,
        concluded_on=None,
        due_on__isnull=False,
    )
    return rows.select_related("lead_unit").order_by("due_on", "pk")


def suggestions_for_deputy(person: Person, today: date) -> QuerySet[Suggestion]:
    """Return the deputy's own and co-signed suggestions, and drafts open for co-signing."""
    mine = Q(lead=person) | Q(cosponsors=person)
    waits = Q(standing=Standing.PLANNED, cosign_until__gte=today)
    rows = Suggestion.objects.filter(mine | waits, township=person.township_id)
    rows = rows.filter(standing__in=(Standing.PLANNED, Standing.CONFIRMED)).distinct()
    rows = rows.prefetch_related(*STATE_RELATIONS)
    return rows.select_related("township", "lead", "lead_unit").order_by("-received_on", "-pk")


def with_state_relations(rows: QuerySet[Opinion]) -> QuerySet[Opinion]:
    """Load what an opinion's status reads, for display: `refresh_from_db` does not renew it."""
    # Plain lists, because an ordinary prefetch builds a queryset for every row.
    return (
        rows.select_related("unit", "village", "deputy", "successor")
        .prefetch_related(None)
        .prefetch_related(
            Prefetch("reworks", to_attr="loaded_reworks"),
            Prefetch(
                "requests", OpinionRequest.objects.select_related("unit"), to_attr="loaded_requests"
            ),
        )
    )


def opinions_of_deputy(person: Person) -> QuerySet[Opinion]:
    """Return the opinions that the deputy received or took over, newest first."""
    heard = Opinion.objects.counted().filter(Q(deputy=person) | Q(successor=person))
    return with_state_relations(heard).order_by("-received_on", "-pk")


def handled_alone() -> Q:
    """Match opinions that were handed over and not merged, or that have a later round."""
    return Q(merged_into=None, handed_over_on__isnull=False) | Q(
        pk__in=Rework.objects.values("opinion")
    )


def opinions_of_unit(unit: HandlingUnit) -> QuerySet[Opinion]:
    """Return the opinions that are assigned to the unit."""
    rows = Opinion.objects.counted().filter(handled_alone(), unit=unit, township=unit.township_id)
    return rows.select_related("village").prefetch_related("reworks").order_by("handed_over_on")


def promises_of(township: Township) -> QuerySet[Commitment]:
    """Return the town's commitments of all years, open ones first."""
    rows = Commitment.objects.filter(
        suggestion__township=township, suggestion__standing=Standing.CONFIRMED, withdrawn_on=None
    )
    return rows.select_related("suggestion__lead_unit").order_by(
        F("done_on").desc(nulls_first=True), "due_on", "pk"
    )


def _rounds(township: Township, today: date) -> QuerySet[Round]:
    rows = Round.objects.filter(
        suggestion__township=township,
        suggestion__standing=Standing.CONFIRMED,
        suggestion__concluded_on=None,
        replied_on=None,
        handed_over_on__lte=today,
    )
    return rows.select_related("suggestion__lead_unit")[:MAX_ITEMS_PER_KIND]


def _requests(township: Township, today: date) -> QuerySet[UnitRequest]:
    rows = UnitRequest.objects.filter(
        handling__suggestion__township=township,
        handling__suggestion__standing=Standing.CONFIRMED,
        handling__suggestion__fate=Fate.ACCEPTED,
        handling__suggestion__replied_on=None,
        handling__ended_on=None,
        answer="",
        asked_on__lte=today,
    )
    return rows.select_related("handling__suggestion", "handling__unit")[:MAX_ITEMS_PER_KIND]


def round_due(paper: Suggestion) -> Due | None:
    last: Round | None = paper.last_round()
    return None if last is None or last.replied_on else _build_round_due(last)


def rating_due(paper: Suggestion) -> Due | None:
    last: Rating | None = [None, *paper.ratings.all()][-1]
    return _build_rating_due(last) if last else None


def _build_rating_due(row: Rating) -> Due:
    paper = row.suggestion
    return Due(
        kind="suggestion.dissatisfied",
        register=suggestions.REGISTER.slug,
        row=paper.pk,
        title=shorten(paper.title),
        detail=f"{format_month_day(row.said_on)}代表评价不满意：{shorten(row.reason)}",
        authority=Phrase("不满意的，由主席团决定重新办理"),
        verb="重新办理",
        step="again",
        words="代表不满意",
    )


def _build_round_due(row: Round) -> Due:
    paper, authority = row.suggestion, "已重新交办"
    if row.handed_over_on and row.due_on:
        began, ends = format_month_day(row.handed_over_on), format_month_day(row.due_on)
        authority = f"{began}重新交办，限{ends}前再次答复"
    return Due(
        kind="suggestion.again",
        register=suggestions.REGISTER.slug,
        row=paper.pk,
        title=shorten(paper.title),
        detail=f"代表不满意，{paper.lead_unit or '承办单位'}第{row.number}次办理，未再答复",
        authority=authority,
        verb="登记答复",
        step="reply",
        began=row.handed_over_on,
        ends=row.due_on,
    )


def request_due(row: UnitRequest) -> Due:
    paper = row.handling.suggestion
    facts = {"kind": "suggestion.request", "register": suggestions.REGISTER.slug}
    return _build_request_due(row, row=paper.pk, title=shorten(paper.title), **facts)


def opinion_request_due(row: OpinionRequest) -> Due:
    facts = {"kind": "opinion.request", "register": opinions.REGISTER.slug}
    return _build_request_due(row, row=row.opinion_id, title=shorten(row.opinion.headline), **facts)


def _build_request_due(request: Request, **matter: Any) -> Due:
    is_longer = request.wish == Wish.LONGER
    until = f"到{format_month_day(request.until)}" if request.until else ""
    return Due(
        **matter,
        detail=f"{request}{until}：{shorten(request.reason)}",
        authority=Phrase("{}申请，由主席团答复", format_month_day(request.asked_on)),
        verb="同意延期" if is_longer else "调整单位",
        step="extend" if is_longer else "reassign",
        words="待答复",
    )


def promise_due(row: Commitment) -> Due:
    paper = row.suggestion
    return Due(
        kind="suggestion.promise",
        item=row.pk,
        register=suggestions.REGISTER.slug,
        row=paper.pk,
        title=shorten(row.content),
        detail=f"{paper.lead_unit or '承办单位'}答复《{shorten(paper.title, 20)}》时的承诺",
        authority="答复函里承诺的日期",
        verb="看落实",
        address_of=ActionPage.ROW,
        ends=row.due_on,
    )
