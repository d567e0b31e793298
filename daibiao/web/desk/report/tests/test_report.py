import re
from datetime import date
from unittest.mock import patch

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township, Village
from daibiao.papers.reports.facts.phrase_meanings import remember_figure
from daibiao.papers.reports.models import KeptFinding, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import choose_figure
from daibiao.records.activities.models import Training
from daibiao.records.matters.models import Opinion
from daibiao.text.proofreading.run import proofread
from daibiao.web.tests.reporting import PAST, TIMES
from tests.support.builders import (
    OPERATOR,
    a_report,
    a_township,
    a_training,
    an_account,
    some_opinions,
)
from tests.support.editor_json import sent_lines
from tests.support.html import unindented
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def report(town: Township) -> Report:
    return a_report(town, PAST)


def at(report: Report, rest: str = "") -> str:
    return f"/report/{report.pk}/{rest}"


def shown(clerk: Client, address: str, **asked: str) -> str:
    answer = clerk.get(address, asked)
    assert answer.status_code == 200
    return answer.content.decode()


def press(clerk: Client, report: Report, verb: str, **sent: object) -> str:
    """What is said after the press."""
    version = Report.objects.get(pk=report.pk).version
    data = {"version": version, **sent}
    answer = clerk.post(at(report, f"{verb}/"), data, follow=True)
    assert answer.status_code == 200
    return "；".join(str(message) for message in answer.context["messages"])


def text(report: Report) -> str:
    return draft_of_report(Report.objects.get(pk=report.pk)).text


def test_report_list_without_reports_shows_a_first_step(clerk: Client) -> None:
    page = shown(clerk, "/report/")
    assert "还没有文稿" in page
    assert 'name="source" value="presidium"' in page


def test_reports_of_other_years_stand_in_the_same_list(clerk: Client, report: Report) -> None:
    Report.objects.filter(pk=report.pk).update(year=2024)
    page = shown(clerk, "/report/")
    assert report.name in page


def test_reader_cannot_create_or_edit_reports(town: Township, report: Report) -> None:
    county = Client()
    county.force_login(an_account(Role.COUNTY, town))
    asked = {"town": town.code}
    page = county.get(at(report), asked).content.decode()
    assert "按台账更正" not in page
    assert "data-may-write" not in page
    assert county.post("/report/new/", {"source": "summary", **TIMES}).status_code == 403
    for verb in ("text", "mend", "bind", "unbind", "refresh", "undo", "keep", "heed"):
        sent = {"version": 1, "text": "空", "identity": "x", "reason": "r", "code": "homes.built"}
        answer = county.post(at(report, f"{verb}/"), sent, follow=True)
        assert answer.status_code in {200, 403}
    assert Report.objects.get().version == 1
    assert not KeptFinding.objects.exists()


def test_the_sheet_has_chips_and_marks_and_no_foreign_html(clerk: Client, town: Township) -> None:
    wild = a_report(town, "XXX镇2025年报告\n组织培训XX场次。\n")
    save(clerk, 1, [["body", '<script>alert(1)</script><b id="x">【1#training.sessions】场']], wild)
    page = shown(clerk, at(wild, "side/"))
    assert 'data-code="training.sessions"' in page
    assert "&lt;script&gt;" in page
    assert "alert(1)</script>" not in page
    assert '<b id="x">' not in page
    assert " style=" not in page


def test_the_text_is_shown_before_it_is_proofread(clerk: Client, report: Report) -> None:
    with patch("daibiao.papers.reports.review.remarks.proofread", wraps=proofread) as proofreading:
        page = shown(clerk, at(report))
        assert 'data-code="training.sessions"' in page
        assert f'href="{at(report, "side/")}"' in page  # for a browser without scripts
        assert not proofreading.called
        shown(clerk, at(report, "side/"))
        assert proofreading.called


def test_findings_jump_to_their_place(clerk: Client, report: Report) -> None:
    page = PaperPage(clerk, report)
    *_, blank, typo, _ = page.todos
    assert [page.text[slice(*item.spans[0])] for item in (blank, typo)] == ["XX期", "布署"]
    assert page.labels(typo)[0] == "改成“部署”"


def test_sidebar_lists_are_returned_alone_for_script_requests(
    clerk: Client, report: Report
) -> None:
    answer = clerk.get(at(report, "side/"), headers={"HX-Request": "true"})
    assert "<html" not in answer.content.decode()
    assert "<html" in shown(clerk, at(report, "side/"))


def save(clerk: Client, version: int, lines: list[list[str]], report: Report) -> tuple[int, object]:
    sent = {"version": version, "draft": sent_lines(lines)}
    answer = clerk.post(at(report, "text/"), sent, headers={"Accept": "application/json"})
    return answer.status_code, answer.json()


def test_autosave_returns_the_new_version(clerk: Client, report: Report) -> None:
    lines = [["title", "青山镇报告"], ["body", "培训【1#training.sessions】场次。"]]
    status, reply = save(clerk, 1, lines, report)
    assert (status, reply["version"]) == (200, 2)  # type: ignore[index]
    assert text(report) == "青山镇报告\n培训1场次。"


def test_conflicting_save_shows_both_texts(clerk: Client, report: Report) -> None:
    save(clerk, 1, [["body", "甲写的。"]], report)
    status, reply = save(clerk, 1, [["body", "乙写的。"]], report)
    assert status == 409
    assert "改过这份报告" in reply["why"]  # type: ignore[index]
    answer = clerk.post(at(report, "text/"), {"version": 1, "text": "乙写的。"})
    page = answer.content.decode()
    assert answer.status_code == 409
    assert "<mark>甲</mark>写的。" in page
    assert "<mark>乙</mark>写的。" in page
    clerk.post(at(report, "text/"), {"version": 2, "text": "乙写的。"})
    assert text(report) == "乙写的。"


def test_a_text_that_cannot_be_stored_is_given_back(clerk: Client, report: Report) -> None:
    answer = clerk.post(
        at(report, "text/"),
        {"version": 1, "draft": sent_lines([["body", "培训【1#nix.nix】场。"]])},
    )
    assert answer.status_code == 422
    assert "培训1场。</textarea>" in answer.content.decode()
    status, reply = save(clerk, 1, [], report)
    assert status == 422
    assert "撤销" in reply["why"]  # type: ignore[index]
    answer = clerk.post(at(report, "text/"), {"version": "x", "text": "刚写的字"})
    assert answer.status_code == 422
    assert "刚写的字" in answer.text


def test_one_click_fix_can_be_applied_and_undone(clerk: Client, report: Report) -> None:
    remark = next(r for r in review_of(report).remarks if r.finding.quote == "布署")
    assert "改好" in press(clerk, report, "mend", identity=remark.identity)
    assert "部署学习" in text(report)
    assert "已撤回" in press(clerk, report, "undo")
    assert "布署学习" in text(report)
    assert "不在正文里" in press(clerk, report, "mend", identity="nix")


def test_finding_can_be_dismissed_and_reopened(clerk: Client, report: Report) -> None:
    remark = next(r for r in review_of(report).remarks if r.finding.quote == "布署")
    blank = clerk.post(at(report, "keep/"), {"identity": remark.identity, "reason": " "})
    assert (blank.status_code, list(blank.context["form"].errors)) == (422, ["reason"])
    press(clerk, report, "keep", identity=remark.identity, reason="引文原样")
    assert "引文原样" in shown(clerk, at(report, "outline/"))
    press(clerk, report, "heed", identity=remark.identity)
    assert "引文原样" not in shown(clerk, at(report, "outline/"))


def test_numbers_are_counted_again_and_shown_old_and_new(
    clerk: Client, report: Report, town: Township
) -> None:
    assert "没有可以更新的" in press(clerk, report, "refresh")
    a_training(town, date(2025, 6, 1), "另一场")
    of_open_editor = clerk.get(at(report, "side/"), headers={"HX-Request": "true"})
    assert "写的是“1场次”，台账里现在是“2场次”" in of_open_editor.text
    assert "已按台账更新1处" in press(clerk, report, "refresh")
    page = unindented(shown(clerk, at(report, "side/")))
    assert '<td class="n was">1场次</td><td class="n now">2场次</td>' in page


def test_drawer_shows_how_a_number_is_computed(clerk: Client, report: Report) -> None:
    start = text(report).index("1场次")
    asked = {"report": str(report.pk), "start": str(start)}
    page = shown(clerk, "/evidence/training.sessions/", **asked)
    assert re.search(r'<a href="/registers/trainings/\d+/">[^<]*果树修剪', page)
    assert "逐条再加一遍，也是 1" in page
    assert "不取自台账" in page
    assert "去年没有这样的记录" in page
    part = clerk.get("/evidence/training.sessions/", asked, headers={"HX-Request": "true"})
    assert "<html" not in part.content.decode()
    assert clerk.get("/evidence/nix.nix/").status_code == 404
    assert clerk.get("/evidence/training.sessions/", {"report": "999999"}).status_code == 404


@pytest.mark.parametrize("code", ["homes.names", "suggestions.satisfaction_rate", "town.name"])
def test_names_and_rates_without_a_base_have_a_drawer_too(clerk: Client, code: str) -> None:
    assert "怎么数" in shown(clerk, f"/evidence/{code}/")


def test_another_figure_or_none_takes_the_place(clerk: Client, report: Report) -> None:
    choose_figure(report, "XX期", "activities.held")
    place = text(report).index("1期")
    sent = {"start": place, "end": place + 1, "code": "training.sessions"}
    assert "取自台账：举办培训 1" in press(clerk, report, "bind", **sent)
    assert "编发简报1期" in text(report)
    assert "待核" in press(clerk, report, "unbind", start=place, end=place + 1)
    assert "编发简报1期【待核】" in text(report)
    assert "不在正文里" in press(clerk, report, "bind", start=0, end=1, code="training.sessions")


def test_a_part_of_a_figure_is_chosen_in_the_drawer(
    clerk: Client, report: Report, town: Township
) -> None:
    law = a_training(town, date(2025, 6, 1), "宪法学习")
    Training.objects.filter(pk=law.pk).update(category="law")
    press(clerk, report, "refresh")
    start = text(report).index("2场次")
    asked = {"report": str(report.pk), "start": str(start)}
    page = unindented(shown(clerk, "/evidence/training.sessions/", **asked))
    assert '<option value="law">法律法规（1）</option>' in page
    sent = {"start": start, "end": start + 1, "code": "training.sessions", "only.category": "law"}
    assert "举办培训（法律法规） 1" in press(clerk, report, "bind", **sent)
    code = "training.sessions@category=law"
    assert 'aria-label="1，举办培训（法律法规），看依据"' in unindented(
        shown(clerk, at(report, "side/"))
    )
    page = unindented(shown(clerk, f"/evidence/{code}/", **asked))
    assert "只数法律法规" in page
    assert "宪法学习" in page
    assert "果树修剪" not in page
    assert "果树修剪" not in unindented(shown(clerk, f"/figures/{code}/"))
    sent = {"start": start, "end": start + 1, "code": code, "only.category": "law", "whole": "1"}
    assert "举办培训 2" in press(clerk, report, "bind", **sent)


def test_figure_chosen_by_another_town_is_offered_and_labelled(
    clerk: Client, report: Report, town: Township
) -> None:
    neighbour = a_township("bieshan", "别山镇", town.county)
    remember_figure(township=neighbour, phrase="编发简报□期", code="training.sessions", by=OPERATOR)
    assert "编发简报XX期" in text(report)
    paper = PaperPage(clerk, report)
    offer = paper.row("XX期").offers[0]
    assert (offer.fact.key, offer.words) == ("training.sessions", "1期")
    assert "本县其他乡镇选过" in paper.card("XX期").text
    start = text(report).index("XX期")
    choose_figure(report, "XX期", "training.sessions")
    press(clerk, report, "bind", start=start, end=start + 1, code="activities.held")
    asked = {"report": str(report.pk), "start": str(start)}
    page = shown(clerk, "/evidence/activities.held/", **asked)
    assert "本县其他乡镇选过" in page


def test_a_village_in_the_question_is_found(clerk: Client, report: Report) -> None:
    assert report.township
    some_opinions(report.township, 1)
    Opinion.objects.update(village=Village.objects.create(township=report.township, name="后沟村"))
    answer = clerk.get(at(report, "find/"), {"words": "柳湾村群众意见多少条"}).json()
    first = answer["figures"][0]
    assert (first["code"], first["said"]) == ("opinions.received@village=柳湾村", "0")


def test_report_of_another_town_is_not_found(report: Report) -> None:
    other = a_township("bieshan", "别山镇")
    stranger = Client()
    stranger.force_login(an_account(Role.CLERK, other, "linzhen"))
    for path in ("", "side/", "text/", "export/txt/"):
        assert stranger.get(at(report, path)).status_code == 403
    asked = {"report": str(report.pk)}
    assert stranger.get("/evidence/training.sessions/", asked).status_code == 403
    assert stranger.post(at(report, "text/"), {"version": 1, "text": "空"}).status_code == 403


def test_unknown_report_gets_a_readable_404(clerk: Client) -> None:
    assert clerk.get("/report/999999/").status_code == 404
