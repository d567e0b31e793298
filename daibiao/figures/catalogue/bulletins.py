"""Figures of bulletins (G37 简报信息)."""

from functools import partial

from django.db.models import Exists, OuterRef, QuerySet

from daibiao.core.places.models import Township
from daibiao.figures.conditions import has
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct
from daibiao.figures.needs import (
    empty_means_none,
    kept,
)
from daibiao.figures.source import Source, register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.activities.models.bulletins import REGISTER, Bulletin, BulletinGenre
from daibiao.records.events.models import Event, NewsGenre


def _events_with_news(townships: QuerySet[Township], period: Period) -> QuerySet[Event]:
    """An item that the clerk has also entered in the register counts there."""
    entered = Bulletin.objects.counted().filter(
        township=OuterRef("township"),
        title=OuterRef("title"),
        issued_on__year=OuterRef("held_on__year"),
    )
    return Event.objects.counted().filter(
        ~Exists(entered),
        township__in=townships,
        held_on__range=(period.first, counted_until(period)),
        news_genre__in=NewsGenre.values,
    )


NEWS_ITEMS = Source(
    name="news_items",
    register=None,
    rows=_events_with_news,
    township="township",
    day="held_on",
    title="title",
    title_words="{}（活动的信息稿）",
    noted_as=(),
    key_base=10**12,
)
of_events = partial(
    Figure, name="活动的信息稿", unit="篇", kind=Kind.FLOW, source=NEWS_ITEMS, counts="",
    measure=distinct("pk"), needs=empty_means_none("news_genre"),
)  # fmt: skip
BULLETINS = register_source(REGISTER)
bulletins = partial(Figure, source=BULLETINS, kind=Kind.FLOW)

FIGURES = (
    bulletins(
        code="bulletins.issued",
        name="编发简报",
        unit="期",
        where=has(genre__in=(BulletinGenre.BULLETIN, "")),
        measure=distinct("township", "issued_on", "title"),
        also=of_events(code="news_items.bulletins", where=has(news_genre=NewsGenre.BULLETIN)),
        needs=kept(BULLETINS) + empty_means_none("genre"),
        counts="期内编发的简报，没有填体裁的也算，随活动登记的简报也在内；同一期报送几个单位只算一期",
        example="编发简报4期。",
        words=declare_words("简报", also="代表 主席团"),
    ),
    bulletins(
        code="bulletins.written",
        name="编发简报信息",
        unit="篇",
        measure=distinct("township", "issued_on", "title"),
        also=of_events(code="news_items.written"),
        needs=kept(BULLETINS),
        counts="期内编发的各种体裁的稿件，随活动登记的信息稿也在内；同一篇报送几个单位只算一篇",
        example="编发简报信息12篇。",
        words=declare_words("[篇/条] 简报信息", also="代表 主席团"),
    ),
    bulletins(
        code="bulletins.printed",
        name="简报信息被采用",
        unit="篇",
        where=~has(printed_in__in=("", "无", "否", "未采用")),
        measure=distinct("township", "issued_on", "title"),
        needs=kept(BULLETINS) + empty_means_none("printed_in"),
        counts="期内编发的稿件中，记有采用媒体的",
        example="简报信息被采用3篇。",
    ),
)
