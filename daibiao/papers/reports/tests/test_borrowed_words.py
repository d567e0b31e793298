"""Which words of a borrowed paper are shown, and what can be put in their place."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.borrowing.lookup import BorrowedWords, find_borrowed
from daibiao.papers.reports.checking.borrowing.particulars import find_particulars
from daibiao.papers.reports.drafts.draft import Draft, chip
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.editing.from_records.borrowed_alternatives import alternatives_for
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.renewal import renew_for
from daibiao.papers.reports.writing.outlines.titles import kind_of_paper
from daibiao.text.proofreading.times.campaigns import find_campaigns
from tests.support.builders import a_county, a_deputy, a_township, a_training

TITLE = "青山镇2025年人大工作总结\n"
PLANS = "二、下一步工作打算\n"
YEAR = Period.year(2025)


@pytest.mark.parametrize(
    ("sentence", "words"),
    [
        ("开展“夜访百家”。", ["夜访百家"]),
        ("以“三抓三促”行动为契机。", ["三抓三促"]),
        ("落实“三会一课”制度，开展“回头看”，当好“连心桥”。", []),
        ("学习《代表法》和《河南省选举实施细则》。", ["河南省选举实施细则"]),
        ("组织代表到江苏省南通市学习。", ["江苏省", "南通市"]),
        ("组织代表赴浙江考察。", ["浙江"]),
        ("践行责任与担当，推动镇人大工作再上新台阶。", []),
        ("全镇各行政村都建成了代表之家。", []),
        ("在区人大常委会指导下开展工作。", ["区人大常委会"]),
        ("落实省、市、县人大常委会的部署，联系区人大代表。", []),
        ("召开镇十六届人大七次会议。", ["十六届"]),
        ("新一届人大学习了党的二十届三中全会精神。", []),
        ("就果树管理、肉牛养殖等开展培训。", ["果树管理", "肉牛养殖"]),
        ("对河道治理、校园安全进行了视察。", ["河道治理", "校园安全"]),
        ("蔬菜、果品两大产业初具规模。", ["蔬菜", "果品"]),
        ("按照安阳县人大常委会的部署开展工作。", ["安阳县", "县人大常委会"]),
        ("代表们到全福村察看肉兔养殖基地。", ["全福村", "肉兔养殖基地"]),
        ("推动撤除山谷收费站，维修石门小学的校舍。", ["山谷收费站", "石门小学"]),
        ("督促重点项目和民生实事项目，修缮中心小学。", []),
        ("组织代表到现场观摩产业项目。", []),
        ("顺利选举产生县人大代表。", []),
        ("蒋立新代表带头捐款，副镇长贺志远到场。", ["蒋立新", "贺志远"]),
        ("代表们学习习近平总书记讲话，看望了村民王秀兰。", []),
        ("围绕教育、医疗等问题，通过印发资料、召开会议等方式宣传。", []),
    ],
)
def test_particulars(sentence: str, words: list[str]) -> None:
    assert [word for one in find_particulars(sentence) for word in one.words] == words


@pytest.mark.parametrize(
    ("sentence", "ended"),
    [
        ("开展党史学习教育。", [2022]),
        ("抓好疫情防控，打赢脱贫攻坚战。", [2021, 2023]),
        ("贯彻十七大，十七届四中、五中全会精神。", [2012]),
        ("巩固拓展脱贫攻坚，抓好动物疫情防控，运用党史学习教育成果。", []),
        ("党的十八大以来，人大制度不断完善。", []),
    ],
)
def test_campaigns(sentence: str, ended: list[int]) -> None:
    assert [campaign.last.year for _, campaign in find_campaigns(sentence)] == ended


@pytest.mark.parametrize(
    ("title", "slug"),
    [
        ("某镇2023年人大工作汇报", "briefing"),
        ("人大主席团工作报告", "presidium"),
        ("上半年人大工作总结", "half-year"),
        ("代表之家建设情况汇报", ""),
    ],
)
def test_a_title_names_its_kind_of_paper(title: str, slug: str) -> None:
    assert kind_of_paper(title, Township(name="青山镇")) == slug


@pytest.fixture(scope="module")
def shared_facts(module_transaction: None) -> ReportFacts:
    town = a_township(county=a_county())
    a_training(town, date(2025, 4, 10), title="果树修剪")
    a_deputy(town, "王建国")
    return ReportFacts(ReportScope(town, YEAR, signed_on=date(2026, 1, 5)))


@pytest.fixture
def facts(shared_facts: ReportFacts, db: None) -> ReportFacts:
    """No test writes, so what one has loaded serves the next."""
    return shared_facts


def looked_up(words: str, facts: ReportFacts) -> tuple[Draft, list[BorrowedWords]]:
    draft = as_written(plain_document(TITLE + words))
    return draft, find_borrowed(draft, facts, sentences_of(draft), "双河镇")


@pytest.mark.parametrize(
    ("words", "messages"),
    [
        ("在云川县人大常委会指导下，到柳湾村开展“果树修剪”活动。", []),
        ("就修剪果树、果树修剪等开展培训。", []),
        ("开展“夜访”活动和“晨议”活动。", ["台账里没有“夜访”", "台账里没有“晨议”"]),
        ("就果树修剪、肉牛养殖等开展培训。", ["台账里没有“肉牛养殖”"]),
        ("蒋立新代表带头捐款。", ["名册里没有“蒋立新”"]),
        ("王建国代表视察了果树修剪基地。", []),
        ("高标准建成青山镇代表联络站，票决年度民生实事项目。", []),
        ("据了解，2025年红川镇人大成绩突出。", ["台账里没有“红川镇”"]),
        ("建设美丽双河。", ["台账里没有“双河”"]),
        ("开展“夜访”活动。深化“夜访”活动。", ["台账里没有“夜访”（后面还有1句写到）"]),
        ("开展党纪学习教育。", ["党纪学习教育到2024年7月已经结束"]),
        ("开展八项规定精神学习教育。", []),
        (
            f"{PLANS}开展八项规定精神学习教育。",
            ["深入贯彻中央八项规定精神学习教育到2025年7月已经结束"],
        ),
        (f"{PLANS}计划在11月下旬组织视察。", ["2025年11月下旬已经过去"]),
        (f"{PLANS}明年要加强监督。计划在11月下旬组织视察。", []),
        (f"{PLANS}确保每年11月组织视察。", []),
        ("原计划在11月下旬组织视察。", []),
    ],
)
def test_only_what_is_true_by_construction_is_said(
    facts: ReportFacts, words: str, messages: list[str]
) -> None:
    assert [one.finding.message for one in looked_up(words, facts)[1]] == messages


@pytest.mark.parametrize(
    ("words", "label", "after"),
    [
        (
            "在区人大常委会指导下履职。向区人大汇报。",
            "换成自己的",
            "在县人大常委会指导下履职。向县人大汇报。",
        ),
        ("双河镇人大依法履职。", "换成自己的", "青山镇人大依法履职。"),
        ("建设美丽双河。", "换成自己的", "建设美丽青山。"),
        ("在安阳县人大常委会指导下履职。", "换成自己的", "在云川县人大常委会指导下履职。"),
        ("就肉牛养殖、蔬菜种植等开展培训。", "换成自己的", "就果树修剪等开展培训。"),
        ("就肉牛养殖、蔬菜种植等开展技术培训。", "换成自己的", "就果树修剪等开展技术培训。"),
        ("以“夜访”活动为契机，联系群众。", "只删去", "联系群众。"),
        ("开展“夜访”活动；联系群众。", "只删去", "联系群众。"),
        ("开展“夜访”活动，联系群众。", "只删去", None),
        ("开展“夜访”活动【去年的事，请核】。", "只删去", None),
        ("一是学习。二是开展“夜访”活动。三是监督。", "删去这一句", "一是学习。二是监督。"),
        ("一是开展“夜访”活动。联系群众。", "删去这一句", "一是联系群众。"),
        ("一是开展“夜访”活动。\n二是监督。", "删去这一句", "一是监督。"),
        ("开展“夜访”活动。依法履职。深化“夜访”活动。", "连同后面1句都删去", "依法履职。"),
        ("我们的工作还存在不足，“夜校”活动的培训不多。", "整句换成今年的", None),
        ("在区人大指导下举办培训。", "整句换成今年的", None),
    ],
)
def test_alternatives(facts: ReportFacts, words: str, label: str, after: str | None) -> None:
    draft, found = looked_up(words, facts)
    offered = {one.label: one.draft.text for one in alternatives_for(found[:1], draft, facts)}
    assert offered.get(label) == (after and TITLE + after)


@pytest.mark.parametrize(
    ("words", "deleted"),
    [
        ("举办培训XX场次，其中“夜校”活动受到好评。", "，其中“夜校”活动受到好评"),
        ("开展“夜校”活动，全年举办培训XX场次。", "开展“夜校”活动，"),
    ],
)
def test_a_clause_can_go_without_the_towns_numbers(
    facts: ReportFacts, words: str, deleted: str
) -> None:
    before, after = (TITLE + words).split("XX")
    plain, _ = looked_up(words, facts)
    draft = plain.changed(len(before), len(before) + 2, (chip("trainings.held", "1"),))
    found = find_borrowed(draft, facts, sentences_of(draft))
    offered = {one.label: one.draft.text for one in alternatives_for(found, draft, facts)}
    assert offered["只删去"] == f"{before}1{after}".replace(deleted, "")


def test_a_sentence_can_give_way_to_this_years_on_its_subject(facts: ReportFacts) -> None:
    draft, found = looked_up("一是开展“夜校”活动，举办培训。", facts)
    (own,) = (one for one in alternatives_for(found, draft, facts) if "今年" in one.label)
    assert own.draft.text == f"{TITLE}一是{own.words}"
    assert own.draft.chips


@pytest.mark.parametrize(
    ("words", "is_filled"),
    [
        ("在江苏省南通市，举办培训XX场次。", False),
        ("学习江苏省经验。全年举办培训XX场次。", True),
    ],
)
def test_no_total_is_filled_in_beside_another_place(
    facts: ReportFacts, words: str, *, is_filled: bool
) -> None:
    composed, _ = renew_for(facts, 2025, plain_document(TITLE + words))
    assert ("XX" not in composed.text) is is_filled
