"""Build the yearly poster that presents the deputies' work and statistics to the public."""

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import Counts
from daibiao.lib.date_text import format_month_day
from daibiao.lib.periods import Period
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.walls.queries import first_door
from daibiao.text.documents.posters import Poster, Tile

MAX_TILES = 8
HOMES = "homes.built"


@dataclass(frozen=True)
class PosterFigure:
    """A statistic on the yearly poster, with its caption.

    `more` is a text template for a `second` statistic, omitted if that is 0.
    """

    code: str
    caption: str
    more: str = ""
    second: str = ""


POSTER_FIGURES = (
    PosterFigure(
        "opinions.received", "大家说的话，记下", "办成的、答复的 {} 条", "opinions.concluded"
    ),
    PosterFigure("visits.household_visits", "代表上门走访", "走到 {} 户人家", "visits.households"),
    PosterFigure(
        "reception.visitors", "在家门口接待", "开门接待 {} 次，不用预约", "reception.days"
    ),
    PosterFigure("disputes.settled", "化解的矛盾纠纷", "一共排查出 {} 起", "disputes.found"),
    PosterFigure(
        "suggestions.replied", "代表提的建议，有了回音", "其中已经解决 {} 件", "suggestions.class_a"
    ),
    PosterFigure(
        "livelihood.completed", "代表票决的民生实事，已完成", "一共选了 {} 项", "livelihood.chosen"
    ),
    PosterFigure("training.sessions", "办班教技术、讲政策", "来了 {} 人次", "training.attendances"),
    PosterFigure(
        "inspections.tours", "代表到现场看工程、看办事", "提出意见 {} 条", "inspections.opinions"
    ),
    PosterFigure(
        "deputy_reports.deputies",
        "向选民述职的代表",
        "来听的有 {} 人次",
        "deputy_reports.voters",
    ),
    PosterFigure("activities.held", "开展代表活动"),
)


def build_poster(township: Township, period: Period, site: str) -> Poster:
    """Return the yearly poster on the deputies' work, with up to eight non-zero statistics."""
    codes = dict.fromkeys(
        code for figure in POSTER_FIGURES for code in (figure.code, figure.second) if code
    )
    codes[HOMES] = None
    counted = totals_of(township, period, [BY_CODE[code] for code in codes])
    door = first_door(township) if site else None
    ways = _contact_methods(_number(counted, HOMES), has_code=door is not None)
    return Poster(
        town=township.name,
        when=f"{period.last.year}年",
        stretch=f"从{_day(period, 0)}数到{_day(period, 1)}",
        tiles=tuple(_tiles(counted))[:MAX_TILES],
        ways=tuple(map(township.wording, ways)),
        wording=township.wording,
        address=f"{site}{door.path}" if door else "",
        issuer=township.issuer,
    )


def _day(period: Period, end: int) -> str:
    day = (period.first, period.last)[end]
    return format_month_day(day)


def _tiles(counted: Counts) -> Iterator[Tile]:
    for figure in POSTER_FIGURES:
        number = _number(counted, figure.code)
        second = _number(counted, figure.second)
        if number:
            more = figure.more.format(second) if second else ""
            unit = BY_CODE[figure.code].unit
            yield Tile(words=figure.caption, number=str(number), unit=unit, more=more)


def _number(counted: Counts, code: str) -> int:
    """Return a statistic's value for the poster; 0, which is not printed, if it is incomplete."""
    if not code or counted[code].basis.is_partial:
        return 0
    value = counted[code].value
    return int(value) if isinstance(value, int | Decimal) else 0


def _contact_methods(homes: int, *, has_code: bool) -> Iterator[str]:
    if homes:
        yield f"全镇 {homes} 个代表之家，看门口的接待日，来了就说"
    if has_code:
        yield "扫右边的码也能说，不用登录，办到哪一步都查得到"
    yield "在路上碰见代表，当面说也一样记下来"
