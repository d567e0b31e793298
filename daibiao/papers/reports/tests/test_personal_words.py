"""Personal words and typed titles stay out of a request; a public story stays whole."""

from datetime import date

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.papers.reports.assistant.linking.request import LinkRequest
from daibiao.papers.reports.assistant.linking.typed_words import NO_CHOICE, LinkChoice
from daibiao.papers.reports.facts.cleared_news import ClearedNews
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.tests.asked_paper import AskedPaper
from daibiao.papers.reports.tests.drafting import a_suggestion
from daibiao.records.activities.models.activities import Activity, ActivityKind
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_township, an_account
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-12-20")]

VISIT = "看望白血病学生闭小军"
ACCUSING = "关于查处东岭村主任截留补贴的建议"
PIPES = "关于改造供水管网的建议"


@pytest.fixture
def town() -> Township:
    town = a_township()
    visit = Event(
        township=town,
        kind=EventKind.ACTIVITY,
        title=VISIT,
        place="县医院血液科",
        held_on=date(2025, 4, 20),
    )
    record(row=Activity(event=visit, kind=ActivityKind.VISIT, present=3), by=OPERATOR)
    a_suggestion(town, ACCUSING)
    a_suggestion(town, PIPES, result_class="A", outcome_line="已更换主管道3.2公里")
    return town


def request_for(town: Township, paper: str, choice: LinkChoice = NO_CHOICE) -> LinkRequest:
    facts = ReportFacts(ReportScope(town, Period.year(2025)))
    return AskedPaper.of(f"工作总结\n{paper}", facts).request(choice)


def test_a_typed_title_leaves_only_if_it_is_chosen_or_the_paper_has_it(town: Township) -> None:
    request = request_for(town, "全年接待群众12人次。")
    assert [word for word in ("白血病", "血液科", "截留", "管网") if word in request.text] == []
    assert "开展走访慰问活动，3名代表参加" in request.text

    marks = frozenset(case.mark for case, _ in request.typed.cases if ACCUSING in case.text)
    chosen = request_for(town, "全年接待群众12人次。", LinkChoice(marks)).text
    assert (ACCUSING in chosen, PIPES in chosen) == (True, False)

    named = request_for(town, "代表建议改造供水管网，换了5.2公里。").text
    assert (ACCUSING in named, PIPES in named) == (False, True)


def test_a_held_result_gives_its_numbers_without_its_words(town: Township) -> None:
    text = request_for(town, "水利站换了5.2公里的管子。").text
    assert ("这些数：3.2公里" in text, "主管道" in text) == (True, False)


def test_a_result_in_her_paper_is_sent_and_a_residents_words_are_not(town: Township) -> None:
    for is_confidential, words, result in (
        (False, "屋后的水沟堵了半年", "已清淤排水沟180米"),
        (True, "村里的账目从不公开", "已责令村委会退回款项"),
    ):
        opinion = Opinion(township=town, received_on=date(2025, 5, 6), secret=is_confidential)
        opinion.content, opinion.outcome_line = words, result
        opinion.answer = f"{result}，今后请勿再往沟里倒垃圾"
        record(row=opinion, by=OPERATOR)
    paper = "屋后的水沟堵了半年，已清淤排水沟180米，今后请勿再往沟里倒垃圾。已责令村委会退回款项。"
    sent = request_for(town, paper).text.partition("【稿子】")[2]
    assert "已清淤排水沟〔" in sent
    assert [word for word in ("水沟堵了", "倒垃圾", "退回款项") if word in sent] == []


def test_the_request_for_links_has_a_tick_for_each_record_and_one_press_for_the_proposed(
    town: Township, client: Client
) -> None:
    client.force_login(an_account(Role.CLERK, town))
    paper = PaperPage.start(client, "总结\n供水的主管道换了5.2公里。看望了3名学生。")
    address = f"{paper.url}second-reading/"
    page = client.get(address)
    assert PIPES not in page.context["outgoing"]
    shown = {name: page.context[name] for name in ("keys", "listed", "proposed")}
    kept = [one.key for one in page.context["records"] if "走访慰问" not in one.text]

    page = client.post(address, {"choose": "all", "fact": kept, **shown})

    assert PIPES in page.context["outgoing"]
    assert "开展走访慰问活动" not in page.context["outgoing"]
    assert "白血病" not in page.context["outgoing"]


def cleared(text: str) -> str:
    return ClearedNews(text, ResidentNames(Township.objects.none())).text


@pytest.mark.parametrize(
    "story",
    [
        "镇人大组织代表视察东坡村至西岭村段扩建工程，东坡村主路已经白改黑。",
        "路边支张桌子，代表就听起了意见。",
        "“我年初提的装护栏，什么时候动工？”有代表问。\n“您的建议已经立项。”\n代表们还问到了低保。",
        "代表们问到了低保。\n“我年初提的装护栏，什么时候动工？”",
        "为深化“我为群众办实事”活动，9月27日，代表们开展了走访慰问。",
        "把服务送到群众家门口，让村民在自家门前办成事。",
        "镇人大主席表示，要办好代表建议。",
        "代表们慰问困难群众20户。大家生活有了着落。",
    ],
)
def test_a_story_without_a_person_stays_whole(story: str) -> None:
    assert cleared(story) == story


@pytest.mark.parametrize(
    ("text", "held"),
    [
        ("路边支张桌子，村民孟广才说路好走了。", "孟广才"),
        ("他和邻居罗永康修好了路灯。", "罗永康"),
        ("孟广才种了一片猕猴桃。", "孟广才"),
        ("代表们还去了一趟孟广才家。", "孟广才"),
        ("关于解决艾长根家门前排水沟堵塞的建议", "艾长根"),
        ("代表们开展了慰问。\n“我腿摔坏了，出不了门”活动中有人说。", "摔坏"),
        ("路修好了。（通讯员 孟广才）", "孟广才"),
        ("代表们开展了慰问。\n“我的腿摔坏了，多亏你们。”", "摔坏"),
        ("会上谈到低保。\n邻村有一户因建房负债。", "负债"),
        ("三组留守老人孟广才种着两亩地。", "两亩地"),
        ("代表们看望了孟广才。\n孟广才住在山腰的土坯房里。", "土坯房"),
        ("代表们开展了慰问。\n三组有位老人年过八旬，生活十分困难。", "八旬"),
        ("代表们开展了慰问。\n三组有一户，全家5人挤在一间屋里。", "一间屋"),
        ("代表们慰问了3户，低保户孟广才常年卧床。", "卧床"),
    ],
)
def test_a_person_or_one_households_story_is_held(text: str, held: str) -> None:
    assert held not in cleared(text)


def test_a_by_line_does_not_go_with_the_sentence_before_it() -> None:
    assert cleared("代表们开展了慰问。其家负债。（孟广才）").endswith("（孟某某）")
