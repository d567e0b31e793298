"""What is read from a news item's prose: its result, place, count and topic."""

from datetime import date

import pytest

from daibiao.lib.periods import Period
from daibiao.news.proposal import Proposal, read_text
from daibiao.news.results import find_result
from daibiao.office.entries.lookups import TownLookups
from daibiao.papers.reports.facts import phrases
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from tests.support.builders import a_deputy, a_township

LEAD = "镇人大视察农田建设\n4月15日，镇人大组织15名代表视察了1200亩农田。"
RESULTS = {
    "现场发放资料80份。镇政府已于5月底前新修排水渠800米。": "镇政府已于5月底前新修排水渠800米",
    "目前，路灯安装已经完工。代表们要求加快进度。": "路灯安装已经完工",
    "代表们建议增设2台加压泵。": "",
    "下一步将新修排水渠800米。": "",
    "已为低保户周厚琼修好住房3间。": "",
    "另有3名代表参加座谈。": "",
}


@pytest.fixture
def known(db: None) -> TownLookups:
    town = a_township()
    a_deputy(town, "王建国")
    return TownLookups(town, 2026)


def read(text: str, known: TownLookups) -> Proposal:
    return read_text(text, known, date(2026, 12, 28))


@pytest.mark.slow
def test_only_work_that_is_done_is_offered(known: TownLookups) -> None:
    facts = ReportFacts(ReportScope(known.township, Period.year(2026)))
    assert {text: find_result(read(LEAD + text, known), facts) for text in RESULTS} == RESULTS


def test_a_room_and_a_count_are_read_and_who_is_quoted_did_not_come(known: TownLookups) -> None:
    proposal = read(
        "镇人大举办代表法培训\n3月26日，镇人大在镇政府会议室举办代表法培训，"
        "李秀英等12名镇人大代表参加，两名代表未能参加。会上传达了王建国镇长的发言。",
        known,
    )
    described = proposal.description
    assert (described.place, described.deputies, proposal.present) == ("镇政府会议室", 12, [])


@pytest.mark.parametrize(
    "headline", ["民生实事怎么样 代表现场看一看", "饮水安全吗", "情系河道 代表在行动"]
)
def test_a_headline_is_no_topic(headline: str) -> None:
    assert phrases.inspection_topic(headline) == ""


@pytest.mark.parametrize(
    ("task", "told"),
    [
        ("果树管理培训", "开展果树管理培训"),
        ("举办代表培训", "举办代表培训"),
        ("接待选民", "接待选民"),
        ("代表向选民述职", "组织代表向选民述职"),
        ("代表履职培训", "开展代表履职培训"),
    ],
)
def test_a_planned_task_has_a_verb(task: str, told: str) -> None:
    assert phrases.with_verb(task) == told
