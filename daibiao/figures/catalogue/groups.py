"""Figures of deputy groups (G06 代表小组) on the cut-off day."""

from __future__ import annotations

from functools import partial

from django.db.models import Exists, OuterRef, Q

from daibiao.figures.catalogue.deputies import IN_OFFICE, MANDATES
from daibiao.figures.conditions import PeriodCondition, begun, exists, has, not_ended
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct
from daibiao.figures.source import child_source, register_source
from daibiao.lib.periods import Period
from daibiao.people.kinds.groups import REGISTER, GroupPart, GroupRole
from daibiao.people.queries import still_in_office
from daibiao.registers.standing import Standing

GROUPS = register_source(REGISTER, day="founded_on")
ROLES = child_source(
    REGISTER, GroupRole, name="group_roles", parent="group", title="person__name", by_name=True
)
GROUP_ACTIVE = begun("group__founded_on") & not_ended("group__dissolved_on")
# A member who left on an unknown day is not counted on any day.
LEFT_UNDATED = has(left=True, until__isnull=True)
ROLE_OPEN = GROUP_ACTIVE & ~LEFT_UNDATED & begun("since") & not_ended("until")


STILL_IN_OFFICE = PeriodCondition(lambda period: still_in_office(counted_until(period)))


def _in_a_group(period: Period) -> Exists:
    of_group = Q(group__standing=Standing.CONFIRMED) & ROLE_OPEN(period)
    return Exists(GroupRole.objects.filter(of_group, person=OuterRef("person")))


people = partial(
    Figure,
    source=ROLES,
    unit="名",
    kind=Kind.STOCK,
    measure=distinct("person"),
)

FIGURES = (
    Figure(
        code="groups.count",
        name="代表小组",
        unit="个",
        kind=Kind.STOCK,
        source=GROUPS,
        where=begun("founded_on") & not_ended("dissolved_on"),
        counts="截至日在活动的代表小组；已撤销的不算",
        example="将三级人大代表分成5个代表小组。",
    ),
    people(
        code="groups.leaders",
        name="小组组长",
        where=ROLE_OPEN & has(part=GroupPart.LEADER),
        counts="在活动的小组的现任组长，按人",
        example="推选确定组长5名。",
    ),
    people(
        code="groups.vice_leaders",
        name="小组副组长",
        where=ROLE_OPEN & has(part=GroupPart.VICE),
        counts="在活动的小组的现任副组长，按人，兼任两组的算一人",
        example="推选确定副组长8名。",
    ),
    people(
        code="groups.members",
        name="编入小组的代表",
        where=ROLE_OPEN & STILL_IN_OFFICE,
        counts="截至日在任并编入小组的代表（含组长、副组长），按人；已离任的不算；还没有代表名册时，按登记的姓名计",
        example="45名代表编入小组。",
    ),
    people(
        code="groups.ungrouped",
        name="未编组代表",
        source=MANDATES,
        where=IN_OFFICE & ~exists(_in_a_group),
        counts="截至日在任而没有编入任何小组的代表，按人",
        example="尚有1名代表未编组。",
    ),
)
