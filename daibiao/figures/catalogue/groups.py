"""Figures of deputy groups (G06 代表小组) on the cut-off day."""

from functools import partial

from django.db.models import Exists, OuterRef

from daibiao.core.people.models.groups import REGISTER, GroupPart, GroupRole
from daibiao.core.people.queries import in_a_group_on
from daibiao.figures.catalogue.deputies import IN_OFFICE, MANDATES, ROSTER, STILL_SERVING
from daibiao.figures.conditions import PeriodCondition, begun, exists, has, not_ended
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct
from daibiao.figures.needs import (
    Needs,
    Probe,
    empty_means_none,
    kept,
    listed,
    no_row,
    or_unknown,
)
from daibiao.figures.source import child_source, register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period

GROUPS = register_source(REGISTER, day="founded_on")
ROLES = child_source(
    REGISTER, GroupRole, name="group_roles", parent="group", title="person__name", by_name=True
)
HELD = begun("group__founded_on") & PeriodCondition(
    lambda period: in_a_group_on(counted_until(period))
)


def _in_a_group(period: Period) -> Exists:
    return Exists(GroupRole.objects.filter(HELD(period), person=OuterRef("person")))


people = partial(
    Figure,
    source=ROLES,
    unit="名",
    kind=Kind.STOCK,
    measure=distinct("person"),
)


def _role_listed(part: GroupPart, column: str) -> Needs:
    return GROUPS_KEPT + STILL_SERVING + listed(GROUPS, ROLES, column, has(part=part))


def _ever_had_a_leader(_: Period) -> Exists:
    return Exists(GroupRole.objects.filter(group=OuterRef("pk"), part=GroupPart.LEADER))


ACTIVE = begun("founded_on") & not_ended("dissolved_on")
LEADERS_NAMED = no_row(
    "有{rows}个小组没有填组长", Probe(GROUPS, ACTIVE & ~exists(_ever_had_a_leader))
)
GROUPS_KEPT = kept(GROUPS) + empty_means_none("founded_on", "dissolved_on")
# A table without columns for the leaders lists them among the members.
MEMBERS_LISTED = _role_listed(GroupPart.MEMBER, "members") + empty_means_none("leader", "vice")

_USUAL_WORDS = "代表 镇代表 县代表 市代表"

FIGURES = (
    Figure(
        code="groups.count",
        name="代表小组",
        unit="个",
        kind=Kind.STOCK,
        source=GROUPS,
        where=ACTIVE,
        needs=GROUPS_KEPT,
        counts="截至日在活动的代表小组；已撤销的不算",
        example="将三级人大代表分成5个代表小组。",
        words=declare_words(
            "小组 + 主席团 划分 编入 建成 推选 单位",
            "小组 划分 + 活动",
            "产业小组 划分",
            also=_USUAL_WORDS,
            called="小组 代表小组",
        ),
    ),
    people(
        code="groups.leaders",
        name="小组组长",
        where=HELD & has(part=GroupPart.LEADER),
        needs=_role_listed(GroupPart.LEADER, "leader") + LEADERS_NAMED,
        counts="在活动的小组的现任组长，按人",
        example="推选确定组长5名。",
        words=declare_words("组长 + 推选 小组 筛选 配齐", also=_USUAL_WORDS),
    ),
    people(
        code="groups.vice_leaders",
        name="小组副组长",
        where=HELD & has(part=GroupPart.VICE),
        needs=_role_listed(GroupPart.VICE, "vice"),
        counts="在活动的小组的现任副组长，按人，兼任两组的算一人",
        example="推选确定副组长8名。",
        words=declare_words("副组长 + 推选 小组 筛选 配齐", also=_USUAL_WORDS),
    ),
    people(
        code="groups.members",
        name="编入小组的代表",
        where=HELD,
        needs=MEMBERS_LISTED,
        counts="截至日在任并编入小组的代表（含组长、副组长），按人；已离任的不算；还没有代表名册时，按登记的姓名计",
        example="45名代表编入小组。",
        words=declare_words(
            "编入 ~代表/镇代表 -县代表 -市代表 + 小组 参加 活动",
            "代表 划分 + 小组 参加 活动 -镇代表",
            "覆盖 代表/镇代表 <小组",
            also=_USUAL_WORDS,
        ),
    ),
    people(
        code="groups.ungrouped",
        name="未编组代表",
        source=MANDATES,
        where=IN_OFFICE & ~exists(_in_a_group),
        needs=or_unknown(ROSTER + MEMBERS_LISTED),
        counts="截至日在任而没有编入任何小组的代表，按人",
        example="尚有1名代表未编组。",
        words=declare_words("未编组 ~代表/镇代表 + 小组", also=_USUAL_WORDS),
    ),
)
