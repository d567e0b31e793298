"""The workbooks of whole sample offices keep giving the right figures."""

from __future__ import annotations

import pytest

from tests.support import towns, truth

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite")]
LATER = pytest.mark.nightly
# Figures that need a correction in the editor or an answer: see test_office_plans.py.
OFF = {
    "choumutang": "",
    "duanliang": "",
    "lingwang": "",
    "mayingqing": "",
    "qinggangya": "",
    "ruoxiban": "reception.days reception.visitors reception.items",
    "chunxi": "",
    "huaibo": "",
    "jinyuan": "opinions.to_villages opinions.to_township",
    "liao": "",
    "chaqing": (
        "assistance.plans assistance.measures assistance.measures_done assistance.funds "
        "assistance.done_rate"
    ),
    "banan": "",
    "chahuaqing": (
        "attendance.due attendance.leave attendance.absent attendance.present attendance.rate "
        "opinions.on_spot opinions.cannot_do opinions.open opinions.concluded "
        "opinions.conclusion_rate opinions.told_back opinions.resulted opinions.feedback_rate "
        "visits.deputies"
    ),
    "dingao": "",
    "huapidian": "subsidies.payments subsidies.amount",
    "qitang": "",
    "xianyong": "",
    "duanshupao": "",
    "fengmuao": "",
    "gudang": "",
    "jianquangou": "",
    "suoyiping": "",
    "huaixian": "",
    "maiduoying": (
        "opinions.at_reception opinions.category.health opinions.conclusion_rate "
        "opinions.out_of_scope opinions.received"
    ),
    "nanqi": (
        "suggestions.assigned suggestions.due suggestions.in_session suggestions.overdue "
        "suggestions.received suggestions.reply_rate"
    ),
    "nongtong": (
        "disputes.base disputes.found disputes.oral disputes.settled "
        "disputes.settled_carried_over disputes.settled_of_found disputes.settlement_rate "
        "disputes.written homes.equipped "
        "households.surveyed opinions.at_reception opinions.category.water "
        "opinions.closed opinions.concluded opinions.conclusion_rate "
        "opinions.feedback_rate opinions.received opinions.resulted opinions.to_township "
        "opinions.told_back"
    ),
    "zhaopu": "deputy_reports.voters",
}
# the facts of the first six towns in the books of other clerks
AGAIN = ("jiyuan2", "jiyuan3", "qingsui2", "wanglong2", "wanglong3", "weihe2", "weihe3", "yannao2")


@pytest.mark.parametrize("town", [*OFF, *(pytest.param(town, marks=LATER) for town in AGAIN)])
def test_the_figures_of_a_whole_office_are_right(town: str) -> None:
    here = truth.made(town)
    verdict = towns.imported(here, town, towns.files_of(town))
    expected = set(OFF.get(town, "").split())
    assert set(towns.untrue(here, town)) == expected
    assert verdict.to_look_at or not expected
