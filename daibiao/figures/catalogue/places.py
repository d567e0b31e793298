"""Figures from the township's settings: its name, its profile and its villages."""

from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from typing import Any

from django.db.models import Count, Exists, F, IntegerField, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce, Greatest

from daibiao.core.people.models import Mandate
from daibiao.core.people.queries import in_office
from daibiao.core.places.models import Township, Village, districts
from daibiao.figures.catalogue.deputies import IN_OFFICE, MANDATES, TOWNSHIP
from daibiao.figures.conditions import PeriodCondition, has
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import total
from daibiao.figures.needs import Probe, kept, no_row, or_unknown, some_row
from daibiao.figures.source import Source, register_source, table
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period


def _villages(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    """Those that had not been merged away by the cut-off day."""
    standing = Q(retired_on__isnull=True) | Q(retired_on__gt=counted_until(period))
    return Village.objects.filter(standing, township__in=townships)


def _townships(townships: QuerySet[Township], _: Period) -> QuerySet[Any]:
    return Township.objects.filter(pk__in=townships)


def full_name(townships: Iterable[Township]) -> str:
    return "、".join(township.name for township in townships)


VILLAGES = Source(
    name="villages",
    register=None,
    rows=_villages,
    township="township",
    title="name",
    by_name=True,
    noted_as=((table(Village), "pk"),),
)
TOWNSHIPS = Source(
    name="townships",
    register=None,
    rows=_townships,
    township="pk",
    title="name",
    noted_as=((table(Township), "pk"),),
)

# Only a county's paper has a use for it, so it is not in the catalogue.
TOWNSHIPS_LISTED = Figure(
    code="county.townships",
    name="乡镇（街道）",
    unit="个",
    kind=Kind.STOCK,
    source=TOWNSHIPS,
    needs=some_row(TOWNSHIPS, "还没有乡镇名单"),
    counts="县里乡镇名单上的乡镇和街道",
)

_IS_COMMUNITY = has(name__regex="社区|居委会|居民委员会")
_VILLAGES_LISTED = some_row(VILLAGES, "系统设置里还没有填行政村")
_DISTRICTS = register_source(districts.REGISTER)


def _setting(field: str, name: str, unit: str) -> Figure:
    is_blank = has(**{field: None})
    return Figure(
        code=f"town.{field}",
        name=name,
        unit=unit,
        kind=Kind.STOCK,
        source=TOWNSHIPS,
        measure=total(field),
        needs=some_row(TOWNSHIPS, f"系统设置里还没有填{name}", ~is_blank)
        + no_row(f"有{{rows}}个乡镇没有填{name}", Probe(TOWNSHIPS, is_blank)),
        counts=f"系统设置中的{name}",
    )


def _is_of_the_map_in_force(period: Period) -> Q:
    drawn = districts.drawn_by(counted_until(period))
    later = districts.District.objects.counted().filter(
        drawn, township=OuterRef("township"), term__gt=Coalesce(OuterRef("term"), 0)
    )
    return drawn & ~Q(Exists(later))


_places = partial(Figure, unit="个", kind=Kind.STOCK, source=VILLAGES, needs=_VILLAGES_LISTED)
_districts = partial(
    Figure,
    kind=Kind.STOCK,
    source=_DISTRICTS,
    where=PeriodCondition(_is_of_the_map_in_force),
    needs=kept(_DISTRICTS),
)
# What a paper's opening says of the town. These are settings, and no work to report on, so the
# catalogue does not list them.
PROFILE = (
    _setting("population", "总人口", "人"),
    _setting("area", "总面积", "平方公里"),
    _places(
        code="villages.administrative",
        name="行政村（不含社区）",
        where=~_IS_COMMUNITY,
        counts="系统设置中截至日未撤并的村，名称里有“社区”“居委会”的不算",
    ),
    _places(
        code="villages.communities",
        name="社区",
        where=_IS_COMMUNITY,
        counts="系统设置中截至日未撤并、名称里有“社区”“居委会”的",
    ),
    _districts(
        code="deputies.quota",
        name="本级代表名额",
        unit="名",
        measure=total("seats"),
        counts="截至日这一届各选区的应选名额之和",
    ),
    _districts(code="town.districts", name="选区", unit="个", counts="截至日这一届的选区"),
)


def _with_vacant_seats(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    sitting = Mandate.objects.filter(in_office(counted_until(period)), district=OuterRef("pk"))
    held = Subquery(sitting.order_by().values("district").annotate(all=Count("pk")).values("all"))
    vacant = Greatest(F("seats") - Coalesce(held, 0), 0, output_field=IntegerField())
    rows: QuerySet[Any] = _DISTRICTS.rows(townships, period).annotate(vacant_seats=vacant)
    return rows


_SEATS = replace(_DISTRICTS, name="district_seats", rows=_with_vacant_seats)
# Only a form asks for it.
VACANCIES = _districts(
    code="deputies.vacancies",
    name="本级代表缺额",
    unit="名",
    source=_SEATS,
    measure=total("vacant_seats"),
    needs=kept(_SEATS)
    + kept(MANDATES)
    + or_unknown(
        no_row(
            "有{rows}名代表没有填选区", Probe(MANDATES, IN_OFFICE & TOWNSHIP & has(district=None))
        )
    ),
    counts="截至日这一届各选区的应选名额，减去在任的代表",
)
UNLISTED = {figure.code: figure for figure in (TOWNSHIPS_LISTED, *PROFILE, VACANCIES)}

FIGURES = (
    Figure(
        code="town.name",
        name="乡镇全称",
        unit="—",
        kind=Kind.NAME,
        source=TOWNSHIPS,
        read=full_name,
        counts="系统设置中的乡镇全称",
        example="青穗镇人大工作汇报",
    ),
    Figure(
        code="villages.total",
        name="行政村（社区）",
        unit="个",
        kind=Kind.STOCK,
        source=VILLAGES,
        needs=_VILLAGES_LISTED,
        counts="系统设置中截至日未撤并的行政村和社区",
        example="全镇辖8个行政村。",
        words=declare_words("行政村 辖/全镇/：/中 -代表之家 -建成 -设施", also="设施 行政村"),
    ),
)
