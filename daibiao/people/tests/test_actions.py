from __future__ import annotations

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from daibiao.people.kinds.groups import GroupPart
from daibiao.people.models import Group, GroupRole
from daibiao.places.models import Township
from daibiao.registers.row_creation import record
from tests.support.builders import OPERATOR, a_deputy, a_township

pytestmark = pytest.mark.django_db


def a_group(town: Township) -> Group:
    group = Group(township=town, name="第一代表小组")
    roles = [GroupRole(group=group, person=a_deputy(town), part=GroupPart.LEADER)]
    return record(row=group, roles=roles, by=OPERATOR)


def test_group_leave_date_is_not_before_the_join_date() -> None:
    role = a_group(a_township()).roles.get()
    role.since = date(2025, 3, 12)
    role.leave(date(2025, 3, 1))
    assert (role.left, role.until) == (True, role.since)


def test_group_names_are_unique_within_a_town() -> None:
    town = a_township()
    a_group(town)
    with pytest.raises(ValidationError, match="本乡镇已有同名小组"):
        record(row=Group(township=town, name="第一代表小组"), roles=(), by=OPERATOR)
