"""群众意见 3条, only 柳湾村 1条: a chip that counts a part, through a report's life."""

from datetime import date

import pytest

from daibiao.core.places.models import Township, Village
from daibiao.core.registers.columns import Kind as Holds
from daibiao.papers.reports.actions import TargetGone, VersionedSpan, bind_place, save_text
from daibiao.papers.reports.drafts.draft import Chip, Draft, Paragraph
from daibiao.papers.reports.drafts.typed_text import NoDraft
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.reader.figure_search import ask_figures
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.editions import find_drifts, frozen_figures_of, rows_since
from daibiao.papers.reports.tests.drafting import signed
from daibiao.records.households.models import Visit
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_report, a_township, a_village
from tests.support.token_lines import from_token_lines, read_line, tokens_of

HEARD = "opinions.received"
PART = f"{HEARD}@village=柳湾村"


@pytest.fixture
def town(db: None) -> Township:
    town = a_township()
    for village in (a_village(town, "柳湾村"), a_village(town, "上堡村"), None):
        add_opinion(town, village)
    return town


def add_opinion(town: Township, village: Village | None) -> Opinion:
    values = {"content": "修路", "received_on": date(2025, 5, 6), "topic": "roads"}
    return Opinion.objects.create(township=town, village=village, **values)


@pytest.fixture
def report(town: Township) -> Report:
    """The clerk has asked for one village only."""
    report = a_report(town, "青山镇2025年人大工作报告\n代表收集群众意见建议XX条。")
    placed = next(p for p in draft_of_report(report).chips if p.chip.code == HEARD)
    assert placed.chip.text == "3"
    here = VersionedSpan(report.version, placed.start, placed.end)
    assert bind_place(report=report, place=here, code=PART, by=OPERATOR) == Chip(PART, "1")
    return report


def text(report: Report) -> str:
    return draft_of_report(Report.objects.get(pk=report.pk)).text


@pytest.mark.slow
def test_filtered_chip_is_stored_and_refreshed(report: Report, town: Township) -> None:
    assert "意见建议1条" in text(report)
    add_opinion(town, None)
    assert not review_of(report).changed
    add_opinion(town, Village.objects.get(name="柳湾村"))
    (changed,) = review_of(report).changed
    assert (changed.placed.chip.text, changed.now) == ("1", "2")
    assert refresh(report=report, version=report.version, by=OPERATOR) == 1
    assert report.pressed["changes"][0]["name"] == "收集群众意见建议（柳湾村）"
    assert "意见建议2条" in text(report)


@pytest.mark.slow
def test_filtered_chip_is_frozen_with_its_rows(report: Report, town: Township) -> None:
    edition = signed(report)
    (frozen,) = [figure for figure in frozen_figures_of(edition) if figure.code == PART]
    assert (frozen.name, frozen.value) == ("收集群众意见建议（柳湾村）", "1")
    assert frozen.keys == {Opinion.objects.get(village__name="柳湾村").pk}
    add_opinion(town, None)
    assert not find_drifts(edition)
    new = add_opinion(town, Village.objects.get(name="柳湾村"))
    assert [(drift.figure.code, drift.now) for drift in find_drifts(edition)] == [(PART, "2")]
    assert rows_since(edition, frozen).come == {new.pk}


@pytest.mark.slow
def test_filtered_chip_survives_the_editor_and_cannot_be_forged(report: Report) -> None:
    known = draft_of_report(report)
    lines = "\n".join(tokens_of(p) for p in known.paragraphs)
    assert f"【1#{PART}】条" in lines
    typed = lines.replace(PART, f"{HEARD}@village=上堡村@topic=roads").replace("【1#", "【99#")
    save_text(report=report, version=2, draft=from_token_lines(typed, known), by=OPERATOR)
    assert "意见建议1条" in text(report)


@pytest.mark.slow
@pytest.mark.parametrize("code", [f"{HEARD}@result=open", f"{HEARD}@nix=1", f"{HEARD}@topic=nix"])
def test_invalid_filter_is_refused(report: Report, code: str) -> None:
    draft = Draft((Paragraph("body", (Chip(code, "3"), "条")),))
    with pytest.raises(NoDraft):
        save_text(report=report, version=report.version, draft=draft, by=OPERATOR)
    placed = draft_of_report(report).chips[-1]
    here = VersionedSpan(report.version, placed.start, placed.end)
    with pytest.raises(TargetGone):
        bind_place(report=report, place=here, code=code, by=OPERATOR)


def test_a_token_with_a_part_is_one_chip() -> None:
    assert read_line(f"收集【1#{PART}】条，【2.5#funds.spent@home=镇机关/万】万元") == (
        "收集",
        Chip(PART, "1"),
        "条，",
        Chip("funds.spent@home=镇机关", "2.5", "万"),
        "万元",
    )


def test_words_that_name_a_village_ask_for_its_part_first() -> None:
    names = {Holds.VILLAGE: ["柳湾村", "上堡村"], Holds.HOME: ["柳湾村代表之家"]}
    codes = [figure.code for figure in ask_figures("柳湾村收集了多少条群众意见", names)]
    assert (codes[0], HEARD in codes) == (PART, True)
    at_home = ask_figures("柳湾村代表之家收集群众意见多少条", names)[0]
    assert at_home.code == f"{HEARD}@home=柳湾村代表之家"
    assert ask_figures("收集了多少条群众意见", names)[0].code == HEARD


@pytest.mark.slow
@pytest.mark.parametrize("number", ["120", "XX"])
def test_a_month_before_the_verb_counts_that_month_alone(town: Township, number: str) -> None:
    for n, month in enumerate((3, 6, 6, 9, 10)):
        day = date(2025, month, 5)
        Visit.objects.create(township=town, visited_on=day, form="home", head=f"张{n}")
    words = f"青山镇2024年人大工作总结\n6月组织代表走访群众{number}户。"
    chips = [placed.chip for placed in draft_of_report(a_report(town, words)).chips]
    assert chips[-1] == Chip("visits.households@in=6", "2")
