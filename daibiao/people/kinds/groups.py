"""G06 代表小组: groups of deputies, their leaders and members over time."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from typing import Any

from django.db import models
from django.db.models import F, Q, TextChoices
from django.utils import timezone

from daibiao.people.kinds.mandates import Level, Person
from daibiao.places.models import Home, Township, Village
from daibiao.registers.columns import Column, Kind
from daibiao.registers.joined import FormerMember, JoinedFields, WriteContext, as_list
from daibiao.registers.linking import relink, save_if_changed
from daibiao.registers.register import Register, Stage
from daibiao.registers.standing import Row


class GroupPart(TextChoices):
    LEADER = "leader", "组长"
    VICE = "vice", "副组长"
    MEMBER = "member", "组员"


class Group(Row):
    township = models.ForeignKey(Township, verbose_name="乡镇", on_delete=models.PROTECT)
    name = models.CharField("小组名称", max_length=60)
    villages = models.ManyToManyField(Village, verbose_name="所辖村", blank=True)
    area = models.CharField("活动范围", max_length=200, blank=True)
    home = models.ForeignKey(
        Home, verbose_name="活动场所", on_delete=models.PROTECT, null=True, blank=True
    )
    founded_on = models.DateField("成立时间", null=True, blank=True)
    dissolved_on = models.DateField("撤销时间", null=True, blank=True)

    class Meta:
        verbose_name = "代表小组"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["township", "name"],
                name="group_named_once_in_a_township",
                violation_error_message="本乡镇已有同名小组",
            )
        ]

    def __str__(self) -> str:
        return self.name


class GroupRole(models.Model):
    group = models.ForeignKey(
        Group, verbose_name="小组", on_delete=models.CASCADE, related_name="roles"
    )
    person = models.ForeignKey(
        Person, verbose_name="代表", on_delete=models.PROTECT, related_name="group_roles"
    )
    part = models.CharField("职务", max_length=8, choices=GroupPart)
    since = models.DateField("自", null=True, blank=True)
    until = models.DateField("至", null=True, blank=True)
    left = models.BooleanField("已离任", default=False)

    class Meta:
        verbose_name = "小组成员"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(since__isnull=True) | Q(until__isnull=True) | Q(until__gte=F("since")),
                name="group_role_runs_forward",
                violation_error_message="离任时间不能早于任职时间",
            )
        ]

    def __str__(self) -> str:
        return f"{self.group}{self.get_part_display()}{self.person}"

    def leave(self, day: date) -> None:
        """End the membership on `day`, keeping it in the group's history."""
        self.left, self.until = True, max(day, self.since or day)


PARTS = {"leader": GroupPart.LEADER, "vice": GroupPart.VICE, "members": GroupPart.MEMBER}


def read_roles(group: Group, _: int) -> dict[str, Any]:
    """Return the group's current leader, vice leaders, members and area, by form field."""
    roles = _current_roles(group)
    values: dict[str, Any] = {name: _persons_with_role(roles, part) for name, part in PARTS.items()}
    if len(values["leader"]) <= 1:
        values["leader"] = next(iter(values["leader"]), None)
    area = group.area if group.area or group.pk is None else list(group.villages.all())
    return values | {"area": area}


def make_role_reader(part: GroupPart) -> Callable[[Group], list[Any]]:
    def people_of(group: Group) -> list[Any]:
        roles = [role for role in group.roles.all() if role.part == part]
        return [FormerMember(role.person) if role.left else role.person for role in roles]

    return people_of


def count_members(group: Group) -> int | None:
    return len({role.person_id for role in group.roles.all() if not role.left}) or None


def area_of(group: Group) -> Any:
    return group.area or list(group.villages.all())


def write_roles(group: Group, values: dict[str, Any], writing: WriteContext) -> None:
    """Save area and roles. A person gets their highest role; one no longer named leaves."""
    if "area" in values:
        villages = [place for place in values["area"] or () if isinstance(place, Village)]
        relink(group, "villages", villages, writing.township, writing.by)
    if PARTS.keys().isdisjoint(values):
        return
    roles = _current_roles(group)
    wanted: dict[int, tuple[Person, GroupPart]] = {}
    for name, part in PARTS.items():
        for person in as_list(values[name]) if name in values else _persons_with_role(roles, part):
            wanted.setdefault(person.pk, (person, part))
    for role in roles:
        assignment = wanted.pop(role.person_id, None)
        if assignment is None:
            role.leave(timezone.localdate())
        else:
            role.part = assignment[1]
        save_if_changed(role, writing.township, writing.by)
    for person, part in wanted.values():
        save_if_changed(
            GroupRole(group=group, person=person, part=part), writing.township, writing.by
        )


def _current_roles(group: Any) -> list[GroupRole]:
    if group.pk is None:
        return []
    roles = GroupRole.objects.filter(group=group, left=False).order_by("pk")
    return list(roles.select_related("person__village"))


def _persons_with_role(roles: Iterable[GroupRole], part: GroupPart) -> list[Person]:
    return [role.person for role in roles if role.part == part]


ROLE_LOOKUPS = ("roles__person",)
REGISTER = Register(
    code="G06",
    over=("ended", "dissolved"),
    slug="groups",
    name="代表小组",
    also=("代表小组设置", "小组名册", "小组花名册"),
    model=Group,
    title="name",
    by_name=True,
    related=("roles",),
    joined=JoinedFields((*PARTS, "area"), read_roles, write_roles),
    stage=Stage.WHO,
    columns=(
        Column(
            field="name",
            over_rows=True,
            heading="小组名称",
            also=("代表小组", "小组"),
            required=True,
            example="第一代表小组",
        ),
        Column(
            field="area",
            heading="活动范围",
            kind=Kind.VILLAGES,
            also=("所辖村",),
            example="东坡村、西坪村",
            reckon=area_of,
            reads=("villages",),
        ),
        Column(
            field="leader",
            several=True,
            heading="组长",
            kind=Kind.PERSON,
            reckon=make_role_reader(GroupPart.LEADER),
            reads=ROLE_LOOKUPS,
        ),
        Column(
            field="vice",
            heading="副组长",
            kind=Kind.PERSONS,
            reckon=make_role_reader(GroupPart.VICE),
            reads=ROLE_LOOKUPS,
        ),
        Column(
            field="members",
            heading="组员",
            kind=Kind.PERSONS,
            also=("成员",),
            reckon=make_role_reader(GroupPart.MEMBER),
            reads=ROLE_LOOKUPS,
        ),
        Column(
            field="member", heading="代表姓名", kind=Kind.PERSON, also=("姓名",), other_layout=True
        ),
        Column(
            field="part",
            heading="组内职务",
            kind=Kind.CHOICE,
            choices=GroupPart,
            also=("职务",),
            other_layout=True,
        ),
        Column(
            field="member_since",
            heading="入组时间",
            kind=Kind.DATE,
            also=("加入时间", "进组时间"),
            other_layout=True,
        ),
        Column(
            field="member_until",
            heading="离组时间",
            kind=Kind.DATE,
            also=("退出时间", "退组时间"),
            other_layout=True,
        ),
        Column(
            field="member_phone",
            heading="电话",
            kind=Kind.PHONE,
            restricted=True,
            other_layout=True,
        ),
        Column(
            field="member_village",
            of_person=True,
            heading="所在村",
            kind=Kind.VILLAGE,
            also=("选区",),
            other_layout=True,
        ),
        Column(
            field="member_level",
            heading="代表层级",
            kind=Kind.CHOICES,
            choices=Level,
            other_layout=True,
        ),
        Column(field="home", heading="活动场所", kind=Kind.HOME, also=("所属代表之家", "代表之家")),
        Column(
            field="count",
            heading="人数",
            kind=Kind.NUMBER,
            also=("代表人数",),
            counted=True,
            aside=True,
            reckon=count_members,
            reads=ROLE_LOOKUPS,
        ),
        Column(field="founded_on", heading="成立时间", kind=Kind.DATE),
        Column(
            field="dissolved_on",
            heading="撤销时间",
            kind=Kind.DATE,
            help="小组从这一天起不再计入；以前各年照旧",
        ),
        Column(field="remark", heading="备注", also=("说明",)),
    ),
)
