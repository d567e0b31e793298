"""What is known to be wrong in a template needs its own answer before the paper is signed."""

import pytest
from django.test import Client

from daibiao.web.desk.report.tests.test_place_cards import clerk, paper, recorded_town

__all__ = ["clerk", "recorded_town"]
pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_a_misquoted_political_name_stays_only_for_a_reason(clerk: Client) -> None:
    page = paper(clerk, "坚持以习近平新时代中国特色社会主义为指导，依法履职。")
    (error,) = page.todos
    assert not page.can_be_signed
    assert "不用改" not in page.labels(error)
    assert page.press(error, "保留原文", reason="").status_code == 422
    page.press(error, "改成")
    assert "社会主义思想为指导" in page.text
    assert page.can_be_signed


def test_a_reminder_is_counted_and_a_hint_is_not_and_neither_blocks(clerk: Client) -> None:
    page = paper(clerk, "按照年初制定的计划，学习《组织法》，对代表发放务工补贴。订报刊XX份。")
    page.press("XX份", "照原样留着")
    assert "还有1处" in page.part("side/").text
    assert "提示1处" in page.part("outline/").text
    signing = page.part("sign-off/").text
    assert "还有1处，不改的随定稿存档" in signing
    assert "100%的文字与原稿相同" in signing
    page.press(page.todos[0], "不用改")
    assert page.todos == []
    assert "保留原文的1处" in page.part("outline/").text


def test_a_blank_for_a_town_of_either_kind_is_replaced_whole(clerk: Client) -> None:
    assert "\n青山镇人大代表之家" in paper(clerk, "某乡镇人大代表之家共有XX个。").text
