from __future__ import annotations

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from daibiao.demo.builders import OPERATOR, a_deputy, a_township
from daibiao.people.kinds.groups import GroupPart
from daibiao.people.models import Group, GroupRole
from daibiao.places.models import Township
from daibiao.registers.row_creation import record

pytestmark = pytest.mark.django_db


def a_group(town: Township) -> Group:
    group = Group(township=town, name="第一代表小组")
    roles = [GroupRole(group=group, person=a_deputy(town), part=GroupPart.LEADER)]
    return record(row=group, roles=roles, by=OPERATOR)


def test_nobody_leaves_a_group_before_they_came() -> None:
    role = a_group(a_township()).roles.get()
    role.since = date(2025, 3, 12)
    role.leave(date(2025, 3, 1))
    assert (role.left, role.until) == (True, role.since)


def test_two_groups_of_a_town_have_two_names() -> None:
    town = a_township()
    a_group(town)
    with pytest.raises(ValidationError, match="本乡镇已有同名小组"):
        record(row=Group(township=town, name="第一代表小组"), roles=(), by=OPERATOR)
