"""Pasted cells and lists of deputies become a sheet on the import's page."""

from pathlib import Path

import pytest
from django.test import Client
from pytest_django import Settings

from daibiao.core.people.models import GroupRole, Mandate, Role
from daibiao.core.places.models import Township
from daibiao.office.importing.models import ImportJob, JobState
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support.builders import a_deputy, a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]


@pytest.fixture
def town(settings: Settings, tmp_path: Path, client: Client) -> Township:
    settings.MEDIA_ROOT = tmp_path
    town = a_township()
    a_deputy(town, "王建国")
    client.force_login(an_account(Role.CLERK, town))
    return town


def cells(*lines: str) -> str:
    """Return copied lines; spaces part the cells, and _ is an empty one."""
    return "".join(line.replace(" ", "\t").replace("_", "") + "\r\n" for line in lines)


def paste(client: Client, slug: str, *lines: str, beneath: str = "") -> str:
    """Return the address of the import's page."""
    values = {"text": cells(*lines), "beneath": beneath}
    return str(client.post(f"/registers/{slug}/block/", values)["Location"])


@pytest.mark.parametrize(
    ("lines", "rows"),
    [(("_", "路灯坏了"), [[""], ["路灯坏了"]]), (("反映内容", "路灯坏了"), None)],
)
@pytest.mark.usefixtures("town")
def test_only_cells_without_headings_are_typed_onto_stored_rows(
    client: Client, lines: tuple[str, ...], rows: object
) -> None:
    answer = client.post("/registers/opinions/block/", {"text": cells(*lines), "onto": "1"})
    assert answer.json() == {"rows": rows}


@pytest.mark.slow
@pytest.mark.usefixtures("town")
def test_cells_without_headings_are_read_as_the_columns_beneath(client: Client) -> None:
    lines = ("7.1 王建国 路灯不亮，晚上看不见 急", "7.9 _ 水渠堵了")
    address = paste(client, "opinions", *lines, beneath="received_on.deputy.content")
    assert not Opinion.objects.exists()

    client.post(f"{address}write/")

    stored = Opinion.objects.order_by("pk").values_list("received_on__day", "deputy__name")
    assert [*stored] == [(1, "王建国"), (9, None)]
    assert "急" in Opinion.objects.earliest("pk").remark


@pytest.mark.slow
@pytest.mark.usefixtures("town")
def test_replies_find_their_suggestions_by_number(client: Client) -> None:
    for lines in (
        ("代表建议目录", "建议号 收到时间 建议标题", "1 3.1 修桥", "2 3.1 修渠", "合计 _ 2件"),
        ("建议号 答复时间 办理结果", "第2号 6.2 B"),
    ):
        client.post(paste(client, "suggestions", *lines) + "write/")

    stored = Suggestion.objects.order_by("pk").values_list("title", "result_class")
    assert [*stored] == [("修桥", ""), ("修渠", "B")]


@pytest.mark.slow
@pytest.mark.usefixtures("town")
def test_a_pasted_roster_makes_its_groups_and_adds_nobody_twice(client: Client) -> None:
    text = "青山镇人大代表名单如下\n谢谢大家\n第一小组：张建军（组长）、李秀英（县代表）、王建国"
    address = client.post("/registers/deputies/paste/", {"text": text})["Location"]
    ImportJob.objects.update(state=JobState.READING)
    client.get(address)  # the page of progress leaves the warnings for the one after it
    ImportJob.objects.update(state=JobState.READY)
    page = client.get(address)
    assert "没有读入：青山镇人大代表名单如下" in page.text
    assert "“谢谢大家”不像姓名" in page.text

    client.post(f"{address}write/")

    levels = Mandate.objects.order_by("pk").values_list("person__name", "level")
    assert [*levels] == [("王建国", "township"), ("张建军", "township"), ("李秀英", "county")]
    roles = dict(GroupRole.objects.values_list("person__name", "part"))
    assert roles == {"张建军": "leader", "李秀英": "member", "王建国": "member"}
