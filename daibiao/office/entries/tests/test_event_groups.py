"""Which group a 组织单位 names, when it is saved and when stored events are upgraded."""

from datetime import date
from importlib import import_module
from pathlib import Path

import pytest
from django.apps import apps

from daibiao.core.people.models import Group
from daibiao.office.entries.event_groups import find_organising_group
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.write.undo import revert_rows
from daibiao.records.activities.models import Activity
from daibiao.records.events.models import Event
from tests.support.builders import OPERATOR, a_township
from tests.support.desk import imported, write_workbook

NAMES = ("第一代表小组", "第二代表小组", "柳湾村代表小组")
CASES = [
    ("第一代表小组", "第一代表小组"),
    ("第2组", "第二代表小组"),
    ("柳湾村小组", "柳湾村代表小组"),
    ("柳湾村", None),
    ("第十一代表小组", None),
    ("第一、第二代表小组", None),
    ("各代表小组", None),
]


@pytest.mark.parametrize(("organiser", "expected"), CASES)
def test_organiser_names_one_group_or_none(organiser: str, expected: str | None) -> None:
    group = find_organising_group(organiser, date(2025, 3, 1), [Group(name=n) for n in NAMES])
    assert (group.name if group else None) == expected


@pytest.mark.django_db
def test_upgrade_links_stored_events() -> None:
    town = a_township()
    Group.objects.bulk_create(Group(township=town, name=name) for name in NAMES)
    for organiser, _ in CASES:
        event = Event.objects.create(township=town, kind="activity", title="清河")
        Activity.objects.create(event=event, organiser=organiser)
    import_module("daibiao.records.activities.migrations.0009_link_events_to_groups").link_events(
        apps, None
    )
    assert list(Event.objects.values_list("activity__organiser", "group__name")) == CASES


@pytest.mark.slow
@pytest.mark.django_db
def test_imported_group_takes_its_activities_and_can_be_undone(tmp_path: Path) -> None:
    town = a_township()
    heading, row = ("活动时间", "活动主题", "组织单位"), ("2025-03-04", "清理河道", NAMES[0])
    imported(town, write_workbook(tmp_path / "活动.xlsx", "代表活动登记簿", heading, row))
    heading, row = ("小组名称", "活动范围", "备注"), (NAMES[0], "柳湾村", "")
    imported(town, write_workbook(tmp_path / "小组.xlsx", "代表小组", heading, row))
    assert str(Event.objects.get().group) == NAMES[0]
    revert_rows(ImportBatch.objects.latest("pk").rows.order_by("-pk"), town.pk, OPERATOR)
    assert (Group.objects.count(), Event.objects.get().group) == (0, None)
