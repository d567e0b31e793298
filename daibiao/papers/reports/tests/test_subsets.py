"""A blank is filled from the rows that its sentence speaks of, or stays open."""

import json
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.codes import figure_of
from daibiao.figures.count import count
from daibiao.figures.subsets import SUBSETS, Among
from daibiao.lib.periods import Period
from daibiao.ops.commands import verify
from daibiao.ops.parser import Parser
from daibiao.papers.reports.drafts.compose import RenewedText
from daibiao.papers.reports.drafts.edits import Edit, apply_edits
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.uploads.renewing.numbers import number_edit
from daibiao.records.activities.models import Activity
from daibiao.records.events.models import Event, EventKind
from daibiao.records.households.models import Household, Visit
from daibiao.records.households.models.pairings import Pairing
from daibiao.records.matters.models import Suggestion
from daibiao.records.money.models import Subsidy
from daibiao.records.supervision.models import Inspection
from tests.support.builders import (
    a_deputy,
    a_home,
    a_report,
    a_township,
    a_training,
    a_village,
    some_opinions,
)
from tests.support.renewal import renew_text

pytestmark = pytest.mark.slow

YEAR = Period.year(2025)
DAY = date(2025, 4, 1)


@pytest.fixture
def town(db: None) -> Township:
    return a_township()


def renew(town: Township, text: str) -> RenewedText:
    return renew_text(town, 2025, YEAR, text)[0]


def with_likely_offers(town: Township, text: str) -> str:
    """Return the text with the settled numbers and the highlighted offers."""
    composed, context = renew_text(town, 2025, YEAR, text)
    likely = (one for one in composed.bindings if one.is_likely)
    edits = [number_edit(replace(one, figure=one.best), context) for one in likely]
    made = (Edit(one.start, one.end, (one.text,)) for one in edits)
    return apply_edits(plain_document(composed.template), made).draft.text


def assert_filled(town: Township, expected: str, text: str) -> None:
    composed = renew(town, text)
    assert composed.text == expected, composed.open


def add_visit(town: Township, head: str, **values: Any) -> None:
    values = {"village": a_village(town), "form": "home"} | values
    Visit.objects.create(township=town, visited_on=DAY, head=head, **values)


def add_event(town: Township, kind: EventKind, title: str) -> Event:
    return Event.objects.create(township=town, kind=kind, title=title, held_on=DAY)


def add_activity(town: Township, organiser: str, kind: str = "forum", present: int = 5) -> None:
    event = add_event(town, EventKind.ACTIVITY, "座谈")
    Activity.objects.create(event=event, organiser=organiser, kind=kind, present=present)


@pytest.fixture
def visited(town: Township) -> Township:
    """Two of four deputies have two households each; two of those and two others are visited."""
    first, second, third, _ = (
        a_deputy(town, name) for name in ("王建国", "李秀英", "马成", "周明")
    )
    heads = {"赵一": first, "赵二": first, "赵三": second, "赵四": second}
    for head, deputy in heads.items():
        household = Household.objects.create(township=town, head=head, village=a_village(town))
        Pairing.objects.create(household=household, deputy=deputy, since=date(2024, 1, 1))
    for head in ("赵一", "赵一", "赵二"):
        add_visit(town, head, deputy=first)
    add_visit(town, "钱五", deputy=third)
    add_visit(town, "赵三", deputy=third, village=a_village(town, "上堡村"))
    return town


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("走访联系户XX户。", "走访联系户2户。"),
        ("走访XX户联系户。", "走访2户联系户。"),
        ("代表走访帮联户XX户次。", "代表走访帮联户3户次。"),
        ("XX名代表走访联系户。", "1名代表走访联系户。"),
        ("走访联系群众XX户。", "走访联系群众4户。"),
        ("走访联系XX户。", "走访联系4户。"),
        ("走访联系户XX户，走访群众XX户次。", "走访联系户2户，走访群众5户次。"),
        ("有联系户XX户，代表入户走访XX户次。", "有联系户4户，代表入户走访5户次。"),
        ("走访联系户XX户。\n走访XX户次。", "走访联系户2户。\n走访5户次。"),
        ("联系困难户XX户。", "联系困难户XX户。"),
    ],
)
def test_only_contact_households_count_as_such(visited: Township, text: str, expected: str) -> None:
    assert with_likely_offers(visited, text) == expected


def test_a_namesake_without_a_village_may_be_a_contact_household(visited: Township) -> None:
    add_visit(visited, "赵四", village=None)
    (blank,) = renew(visited, "XX名代表走访联系户。").open
    assert "同名" in blank.why


def test_contact_households_are_unknown_without_their_register(town: Township) -> None:
    add_visit(town, "钱五", deputy=a_deputy(town))
    (blank,) = renew(town, "XX名代表走访联系户。").open
    assert "联系户登记" in blank.why


def test_households_are_in_need_if_the_records_say_so_of_each(visited: Township) -> None:
    Household.objects.update(difficulty="因病")
    Household.objects.filter(head="赵一").update(difficulty="", status="monitored")
    assert_filled(visited, "联系困难户4户。", "联系困难户XX户。")


@pytest.fixture
def active(town: Township) -> Township:
    add_activity(town, "第一代表小组")
    add_activity(town, "第二代表小组", kind="service", present=7)
    add_activity(town, "镇人大主席团", present=30)
    return town


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("代表小组活动XX次，参加代表XX人次。", "代表小组活动2次，参加代表12人次。"),
        ("开展小组活动XX次，其中座谈XX次。", "开展小组活动2次，其中座谈1次。"),
        ("开展代表活动XX次，其中座谈XX次。", "开展代表活动3次，其中座谈2次。"),
        ("以代表小组活动为抓手，开展代表活动XX次。", "以代表小组活动为抓手，开展代表活动3次。"),
        ("小组活动XX次。参加各类活动代表XX人次。", "小组活动2次。参加各类活动代表42人次。"),
        ("主席团和代表小组共开展活动XX次。", "主席团和代表小组共开展活动3次。"),
    ],
)
def test_only_the_groups_activities_count_as_such(
    active: Township, text: str, expected: str
) -> None:
    assert with_likely_offers(active, text) == expected


def test_an_activity_without_an_organiser_leaves_the_blank_open(active: Township) -> None:
    add_activity(active, "")
    text = "青山镇2025年人大工作报告\n代表小组活动XX次。"
    (blank,) = renew(active, text).open
    assert "有1次活动没有填“组织单位”" in blank.why
    (in_the_editor,) = review_of(a_report(active, text)).open
    assert in_the_editor.why == blank.why


def test_a_draft_keeps_the_subset_in_its_chip(active: Township) -> None:
    report = a_report(active, "青山镇2025年人大工作报告\n代表小组活动XX次。")
    chips = {placed.chip.code: placed.chip.text for placed in draft_of_report(report).chips}
    assert chips["activities.held@among=groups"] == "2"
    add_activity(active, "镇人大主席团")
    assert not review_of(report).changed


def test_subsidies_for_a_session_leave_out_those_for_other_work(town: Township) -> None:
    paid = {"township": town, "deputy": a_deputy(town), "paid_on": DAY}
    Subsidy.objects.create(occasion="出席镇人代会", amount=200, **paid)
    Subsidy.objects.create(occasion="视察", amount=100, **paid)
    text = "对参加人代会代表发放误工补贴XX元。"
    assert_filled(town, "对参加人代会代表发放误工补贴200元。", text)
    assert_filled(town, "发放误工补贴300元。", "发放误工补贴XX元。")
    Subsidy.objects.create(amount=50, **paid)
    assert_filled(town, text, text)


def test_an_inspection_of_something_else_is_none_of_key_projects(town: Township) -> None:
    for title, is_exact in (("重点项目建设进度", True), ("视察学校食堂", False)):
        Inspection.objects.create(event=add_event(town, EventKind.INSPECTION, title), kind="tour")
        facts, code = ReportFacts(ReportScope(town, YEAR)), "inspections.tours@among=key_projects"
        assert (facts.assessed(code).value, not facts.assessed(code).gaps) == (1, is_exact)


def test_what_is_credited_to_the_homes_must_be_recorded_at_one(town: Township) -> None:
    training, (opinion,) = a_training(town), some_opinions(town, 1)
    text = "在代表之家举办培训XX场次。\n代表之家收集意见XX条。"
    assert_filled(town, text, text)
    training.event.home = opinion.home = a_home(town)
    training.event.save()
    opinion.save()
    assert_filled(town, text.replace("XX", "1"), text)


def test_trainings_held_elsewhere_are_not_credited_to_the_homes(town: Township) -> None:
    at_home, elsewhere = a_training(town), a_training(town)
    at_home.event.home = a_home(town)
    at_home.event.save()
    text = "在XX个代表之家举办培训XX场次。"
    assert_filled(town, text, text)
    elsewhere.event.place = "镇政府会议室"
    elsewhere.event.save()
    assert with_likely_offers(town, text) == "在1个代表之家举办培训XX场次。"


def test_the_last_of_three_classes_may_be_c_or_d(town: Township) -> None:
    for letter in "ABD":
        Suggestion.objects.create(
            township=town, title=letter, received_on=DAY, replied_on=DAY, result_class=letter
        )
    text = "代表建议中，已经解决的XX件；正在解决的XX件；因客观条件暂不能解决的有XX件。"
    assert_filled(town, text.replace("XX", "1", 2), text)


@pytest.mark.parametrize(
    ("sentence", "agrees"),
    [
        ("代表走访联系户2户。", True),
        ("代表走访联系户4户。", False),
        ("代表走访群众4户。", True),
        ("视察重点项目1次。", False),
    ],
)
def test_the_check_compares_with_the_same_rows(
    visited: Township,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    sentence: str,
    *,
    agrees: bool,
) -> None:
    Inspection.objects.create(
        event=add_event(visited, EventKind.INSPECTION, "学校食堂"), kind="tour"
    )
    paper = tmp_path / "汇报.txt"
    paper.write_text(f"2025年工作汇报\n{sentence}", encoding="utf-8")
    parser = Parser("verify", "")
    verify.add_arguments(parser)
    verify.run(parser.parse_args([str(paper), "--town", visited.code, "--year", "2025", "--json"]))
    (value,) = json.loads(capsys.readouterr().out)["sentences"][-1]["values"]
    assert (value["verdict"] == "agrees") == agrees


def test_every_subset_of_every_figure_can_be_counted(visited: Township) -> None:
    codes = (f"{figure.code}@among={among}" for figure in FIGURES for among in Among)
    figures = [*filter(None, map(figure_of, codes))]
    assert {source for source, _ in SUBSETS} <= {figure.source for figure in figures}
    assert len(count(Township.objects.filter(pk=visited.pk), YEAR, figures)) == len(figures)
