"""A save from an older version of a report is merged, or shows the paragraphs that clash."""

from typing import Any

import pytest
from django.test import Client

from daibiao.core.places.models import Township
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from tests.support.builders import a_report
from tests.support.editor_json import sent_draft, tree_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
JSON = {"Accept": "application/json"}


@pytest.fixture
def report(town: Township) -> Report:
    return a_report(town, "工作汇报\n抓好学习。\n建好阵地。\n管好档案。")


def edited(report: Report, **words: str) -> dict[str, Any]:
    """Return what an editor that loaded `report` sends after replacing these words."""
    base = draft = sent_draft(draft_of_report(report))
    for old, new in words.items():
        draft = draft.replace(old, new)
    return {"version": report.version, "base": base, "draft": draft}


def stored() -> str:
    return draft_of_report(Report.objects.get()).text.replace("\n", "")


def test_the_later_save_gets_the_merged_text_back(clerk: Client, report: Report) -> None:
    url = f"/report/{report.pk}/text/"
    assert not clerk.post(url, edited(report, 学习="培训"), headers=JSON).json()["merged"]
    without_base = edited(report, 阵地="站点") | {"base": "", "holds_base": ""}
    assert clerk.post(url, without_base, headers=JSON).json() == {"needsBase": True}
    answer = clerk.post(url, edited(report, 阵地="站点"), headers=JSON).json()
    assert answer["merged"]
    assert answer["document"] == tree_of(draft_of_report(Report.objects.get()))
    assert "抓好培训。建好站点。管好档案。" in stored()


def test_the_plain_box_merges_too(clerk: Client, report: Report) -> None:
    url = f"/report/{report.pk}/text/"
    drawn = clerk.get(url).context["form"].initial
    clerk.post(url, edited(report, 学习="培训"))
    assert (
        clerk.post(url, drawn | {"text": drawn["text"].replace("档案", "资料")}).status_code == 302
    )
    assert "抓好培训。建好阵地。管好资料。" in stored()


def test_a_choice_counts_only_for_the_text_that_was_shown(clerk: Client, report: Report) -> None:
    url, ours = f"/report/{report.pk}/text/", edited(report, 学习="调研", 档案="资料")
    clerk.post(url, edited(report, 学习="培训"))
    page = clerk.post(url, ours)
    assert (page.status_code, len(page.context["clashes"])) == (409, 1)
    ours["compared"] = page.context["report"].version
    assert clerk.post(url, ours).status_code == 422
    clerk.post(url, edited(Report.objects.get(), 培训="视察"))
    assert clerk.post(url, ours | {"keep-0": "ours"}).status_code == 409
    clerk.post(url, ours | {"keep-0": "both", "compared": Report.objects.get().version})
    assert "抓好视察。抓好调研。建好阵地。管好资料。" in stored()
