"""Settled opinions for public pages; their text is shown only with consent."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Q

from daibiao.core.consents.models import Part
from daibiao.core.consents.queries import Consented
from daibiao.core.places.models import Township
from daibiao.lib.date_ranges import day_as_known
from daibiao.records.matters.anonymization import anonymize_text
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Result
from daibiao.records.matters.models.reworks import keys_in_rework

MAX_LATEST = 4
MAX_PUBLISHED = 20


@dataclass(frozen=True)
class SettledOpinion:
    """An opinion's topic, village and dates; `words` is empty without the speaker's consent."""

    topic: str
    village: str
    received_on: date
    done_on: date
    words: str = ""


def latest_settled(
    township: Township, today: date, public: Consented
) -> tuple[SettledOpinion, ...]:
    """Return this year's most recently settled opinions, without confidential ones; one query."""
    rows = Opinion.objects.counted().filter(
        township=township,
        received_on__range=(date(today.year, 1, 1), today),
        result=Result.CLOSED,
        resulted_on__lte=today,
        secret=False,
    )
    classified = rows.exclude(topic="").exclude(village=None).exclude(pk__in=keys_in_rework(today))
    latest = classified.select_related("village").order_by("-resulted_on", "-pk")[:MAX_LATEST]
    return tuple(_summarize(row, public) for row in latest)


def _summarize(row: Opinion, public: Consented) -> SettledOpinion:
    return SettledOpinion(
        topic=row.get_topic_display(),
        village=str(row.village),
        received_on=day_as_known(row.received_on, month_only=row.month_only) or date.min,
        done_on=row.resulted_on or date.min,
        words=anonymize_text(row, row.content)
        if public.may_show(Part.WORDS, Opinion, row.pk)
        else "",
    )


def list_published_opinions(scope: Q, today: date, public: Consented) -> list[str]:
    """Return finished opinions in `scope` that were published with consent, without names."""
    rows = Opinion.objects.counted().filter(
        scope, pk__in=public.keys(Part.WORDS, Opinion), secret=False
    )
    finished = rows.exclude(result=Result.OPEN).exclude(pk__in=keys_in_rework(today))
    return [anonymize_text(row, row.content) for row in finished.order_by("-pk")[:MAX_PUBLISHED]]
