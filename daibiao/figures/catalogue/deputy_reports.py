"""Figures of deputies' reports to voters (G20 代表述职); one row is one deputy on one day."""

from functools import partial

from django.db.models import Exists, OuterRef

from daibiao.core.people.models import Term
from daibiao.core.people.models.mandates import Level
from daibiao.core.registers.standing import Standing
from daibiao.figures.catalogue.activities import ACTIVITIES
from daibiao.figures.conditions import exists, has
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total
from daibiao.figures.needs import (
    Probe,
    head_counts,
    kept,
    no_row,
)
from daibiao.figures.source import event_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.activities.models.activities import REPORT_MEETING
from daibiao.records.congress.models.deputy_reports import REGISTER
from daibiao.records.events.models import Event, EventKind

REPORTS = event_source(REGISTER)
reports = partial(
    Figure,
    source=REPORTS,
    kind=Kind.FLOW,
)


def _new_term_since(period: Period) -> Exists:
    """A new term of the township's congress began between the report and the cut-off day."""
    return Exists(
        Term.objects.filter(
            township=OuterRef("event__township"),
            level=Level.TOWNSHIP,
            began_on__gt=OuterRef("event__held_on"),
            began_on__lte=counted_until(period),
        )
    )


def _voters_counted_with_another(_: Period) -> Exists:
    """An earlier report has the same day, place and voters; other numbers are a deputy's own."""
    return Exists(
        REGISTER.model._default_manager.filter(
            pk__lt=OuterRef("pk"),
            voters=OuterRef("voters"),
            event__standing=Standing.CONFIRMED,
            event__township=OuterRef("event__township"),
            event__held_on=OuterRef("event__held_on"),
            event__place=OuterRef("event__place"),
            event__month_only=False,
        ).exclude(event__year_only=True)
    )


def _has_reports(_: Period) -> Exists:
    return Exists(
        Event.objects.counted().filter(
            kind=EventKind.DEPUTY_REPORT,
            township=OuterRef("event__township"),
            held_on=OuterRef("event__held_on"),
        )
    )


REPORTERS_NAMED = no_row(
    "另有{rows}次述职会没有记谁述职",
    Probe(ACTIVITIES, has(event__title=REPORT_MEETING) & ~exists(_has_reports)),
) + kept(REPORTS)

_USUAL_WORDS = "代表 镇代表 群众 原选区 推选"

FIGURES = (
    reports(
        code="deputy_reports.deputies",
        name="述职代表",
        unit="名",
        measure=distinct("deputy"),
        needs=REPORTERS_NAMED,
        counts="期内述职的代表，按人，述职两次的算一人，同名不同村是两人",
        example="安排述职代表9名。",
        words=declare_words(
            "述职 + 参加",
            "[人] 述职 代表/镇代表 + 参加",
            also=_USUAL_WORDS,
            called="述职 代表述职 述职代表",
        ),
    ),
    reports(
        code="deputy_reports.reports",
        name="代表述职",
        unit="人次",
        needs=REPORTERS_NAMED,
        counts="期内代表述职的人次",
        example="代表述职10人次。",
        words=declare_words("述职 代表/镇代表 -群众", also=_USUAL_WORDS),
    ),
    reports(
        code="deputy_reports.meetings",
        name="述职会",
        unit="次",
        measure=distinct("event__township", "event__held_on"),
        needs=kept(REPORTS),
        counts="期内开述职会的日子，一天算一次",
        example="召开述职会3次。",
        words=declare_words("述职 + 召开 代表之家 评议 主席团", also=_USUAL_WORDS),
    ),
    reports(
        code="deputy_reports.voters",
        name="参加述职会选民",
        unit="人次",
        measure=total("voters"),
        where=~exists(_voters_counted_with_another),
        needs=head_counts(REPORTS, "voters"),
        counts="期内各次述职会到场选民之和；几名代表的日期、地点和选民人数都相同的，是同一批选民，只算一次",
        example="参加述职会选民410人次。",
        words=declare_words(
            "群众 ~述职 + 参加 实到 听取 参训 评议 测评 评价",
            "[名] 群众 述职 参加/实到 + 听取 评议 测评 评价",
            also=_USUAL_WORDS,
        ),
    ),
    reports(
        code="deputy_reports.in_term",
        name="期内述职的本届代表",
        unit="名",
        measure=distinct("deputy"),
        where=~exists(_new_term_since),
        needs=REPORTERS_NAMED,
        counts="期内述职的代表，按人；期内换届的，只算换届以后述职的",
        example="期内述职的本届代表9名。",
    ),
    reports(
        code="deputy_reports.share",
        name="述职代表占比",
        unit="%",
        kind=Kind.RATE,
        numerator="deputy_reports.in_term",
        denominator="deputies.township",
        counts="述职代表÷截至日在任的镇人大代表；期内换届的，都按新一届算",
        example="述职代表占镇人大代表的21.4%。",
        words=declare_words("占/述职率 ~述职 + 代表总数 镇代表 代表", also=_USUAL_WORDS),
    ),
)
