"""What was said last by the cut-off day, of suggestions that were rated or answered again later."""

from __future__ import annotations

from typing import Any

from django.db.models import (
    Case,
    CharField,
    Exists,
    F,
    Model,
    OuterRef,
    Q,
    QuerySet,
    Subquery,
    Value,
)
from django.db.models import When as Where
from django.db.models.expressions import Combinable
from django.db.models.functions import Coalesce, NullIf
from django.db.models.lookups import In

from daibiao.figures.cut_off import counted_until
from daibiao.figures.when import When
from daibiao.lib.periods import Period
from daibiao.matters.former import FormerWord
from daibiao.matters.kinds.rounds import FIRST, Rating, Round
from daibiao.matters.kinds.satisfaction import Satisfaction


def rated(*words: str) -> When:
    """Rated with one of these words by the cut-off day; "" stands for no rating yet."""
    ratings = Rating.objects.filter(suggestion=OuterRef("pk")).order_by("-round")
    # it is handled anew only for who was not satisfied, also where nobody noted the day
    first = Case(
        Where(Exists(ratings.filter(round=FIRST)), then=Value("")),
        default=Value(Satisfaction.DISSATISFIED.value),
    )

    def asked(period: Period) -> Q:
        by_then = Q(said_on__lte=counted_until(period))
        before = said_then(Rating, "result", period, F("result_before"))
        word = Case(Where(by_then, then=F("result")), default=before)
        then = ratings.filter(by_then | Q(first_said_on__lte=counted_until(period))).values(
            word=word
        )
        return _says(words, "satisfaction", ratings.exclude(by_then), then, first)

    return When(asked)


def with_result(*classes: str) -> When:
    """The class of the latest reply."""
    rounds = Round.objects.filter(suggestion=OuterRef("pk")).order_by("-number")
    # a book from before the first class was kept has only the latest
    first = Coalesce(NullIf(F("first_result_class"), Value("")), F("result_class"))

    def asked(period: Period) -> Q:
        later = rounds.filter(replied_on__gt=counted_until(period))
        then = rounds.filter(replied_on__lte=counted_until(period))
        return _says(classes, "result_class", later, then.values("result_class"), first)

    return When(asked)


def said_then(table: type[Model], column: str, period: Period, now: Combinable) -> Coalesce:
    """What the row said on the cut-off day, where it has said something else since; else `now`."""
    later = FormerWord.objects.filter(
        table=table._meta.label, row=OuterRef("pk"), column=column, until__gt=counted_until(period)
    )
    return Coalesce(Subquery(later.values("value")[:1]), now, output_field=CharField())


def _says(
    words: tuple[str, ...],
    column: str,
    later: QuerySet[Any],
    then: QuerySet[Any, Any],
    first: Combinable,
) -> Q:
    """Whether the latest word by the cut-off day is one of `words`. The column is read where
    nothing newer was said since, else the table of words."""
    by_then = Coalesce(Subquery(then[:1]), first)
    word = Case(Where(Exists(later), then=by_then), default=F(column), output_field=CharField())
    return Q(In(word, list(words)))
