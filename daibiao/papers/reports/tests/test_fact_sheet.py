"""What a fact sheet holds, what never leaves the office, and how an answer is read."""

from datetime import date

import pytest

from daibiao.core.people.models import Person, Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import NotAllowed
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.papers.reports.assistant.fact_sheets import (
    CurrentFactSheet,
    NoSheet,
    clear_news,
    make_sheet,
)
from daibiao.papers.reports.assistant.returned_texts import TextOrigin, compare_pasted
from daibiao.papers.reports.drafts.typed_text import from_page
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import FactSheet, RecordNote, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.caveats import caveats_of
from daibiao.papers.reports.tests.cited_town import (
    SPEAKER,
    a_cited_report,
    answered,
    checked,
    facts_of,
    link_request_of,
    problems,
    read_again,
    with_numbers,
)
from daibiao.papers.reports.tests.drafting import (
    a_suggestion,
    an_inspection,
    drafted,
    retype,
    text_of,
)
from daibiao.papers.reports.writing.outlines import BY_SLUG, FORMS
from daibiao.papers.reports.writing.sheet import selection
from daibiao.papers.reports.writing.sheet.incoming import MAX_ANSWER_CHARS, UnusableAnswer
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.models.suggestions import Fate
from daibiao.records.supervision.models import Inspection
from tests.support.builders import OPERATOR, a_county, a_township, an_account
from tests.support.editor_json import sent_draft

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

NEWS = (
    "代表视察饮水工程\n代表们查看了消毒设备。随后看望了患尿毒症的低保户何凤英。"
    f"{SPEAKER}说水压小。有事请拨13800001234。水利站答复8月完成改造。"
)


@pytest.fixture(scope="module")
def _stored(module_transaction: None) -> Report:
    return a_cited_report(a_township(county=a_county()))


@pytest.fixture
def town(_stored: Report) -> Township:
    return Township.objects.get(pk=_stored.township_id)


@pytest.fixture
def report(_stored: Report) -> Report:
    return Report.objects.get(pk=_stored.pk)


def request_of(report: Report) -> str:
    sheet = CurrentFactSheet.of_report(report)
    return sheet.request(make_sheet(sheet=sheet, by=OPERATOR))


def a_news_item(inspection: Inspection, text: str = NEWS, *, is_cleared: bool) -> RecordNote:
    return RecordNote.objects.create(
        township=inspection.event.township,
        book="inspections",
        row=inspection.pk,
        year=2025,
        material=text,
        is_material_bound=is_cleared,
    )


def test_the_request_is_short_and_has_each_state_in_words(report: Report) -> None:
    request = request_of(report)
    for words in (
        "各位代表：",
        "不要编造",
        "县人大常委会指导下",
        "代表接待群众298人次（2025年）",
        "票决的民生实事计划投资134万元",
        "5月6日办结，问题已解决",
        "已答复并承诺办理，但尚未解决",
    ):
        assert words in request
    assert SPEAKER not in request
    assert len(request.partition("【依据】")[0]) < 550


def test_a_whole_comes_with_all_its_parts(report: Report, town: Township) -> None:
    lead = Person.objects.get(name="周林")
    for fate in (Fate.ACCEPTED, Fate.WITHDRAWN):
        fields = {"title": f"关于修路的建议{fate.label}", "received_on": date(2025, 3, 1)}
        record(row=Suggestion(township=town, lead=lead, fate=fate, **fields), by=OPERATOR)
    parts = ("收到代表建议3件", "已交办1件", "尚未交办1件", "代表撤回1件")
    request = request_of(report)
    assert [words for words in parts if words not in request] == []


def test_every_paper_but_the_table_has_a_sheet(report: Report, town: Township) -> None:
    year, deputy = Period.year(2025), Person.objects.get(name="周林").pk
    scopes = {
        "deputy": ReportScope(town, year, DEPUTY, deputy),
        "county": ReportScope(town.county, year),
    }
    for form in (form for form in FORMS if form.is_for(town) and form.slug != "table"):
        sheet = CurrentFactSheet.of_paper(form, scopes.get(form.scope, ReportScope(town, year)))
        request = sheet.request(make_sheet(sheet=sheet, by=OPERATOR))
        is_of_event = form.scope == "event"
        assert ("代表提出建议" in request, form.name in request) == (not is_of_event, True)
        assert ("饮水工程" in request) is (form.slug not in {"deputy", "suggestions"})
    with pytest.raises(NoSheet):
        CurrentFactSheet.of_paper(BY_SLUG["table"], ReportScope(town, year))


@pytest.mark.parametrize(
    "change",
    [
        {"secret": True},
        {"content": "老伴瘫痪在床，想申请低保"},
        {"content": f"{SPEAKER}家的蓄水池渗漏"},
    ],
)
def test_a_secret_a_hardship_or_a_name_does_not_leave(
    report: Report, change: dict[str, str]
) -> None:
    opinion = Opinion.objects.get()
    vars(opinion).update(change)
    save(row=opinion, township=opinion.township_id, by=OPERATOR)
    request = request_of(report)
    assert not any(words in request for words in ("蓄水池", "低保", SPEAKER))
    assert "蓄水池" not in str(FactSheet.objects.get().entries)


def test_a_news_item_leaves_once_the_clerk_has_cleared_it_and_without_residents(
    report: Report, town: Township
) -> None:
    note = a_news_item(Inspection.objects.get(), is_cleared=False)
    assert "消毒设备" not in request_of(report)
    chair = author_of(an_account(Role.PRESIDIUM, town))
    assert CurrentFactSheet.of_report(report).uncleared_news(chair) == []
    with pytest.raises(NotAllowed):
        clear_news(sheet=CurrentFactSheet.of_report(report), keys=[note.pk], by=chair)
    clear_news(sheet=CurrentFactSheet.of_report(report), keys=[note.pk], by=OPERATOR)
    request = request_of(report)
    assert "代表们查看了消毒设备。（略）" in request
    assert not any(words in request for words in ("何凤英", "尿毒症", SPEAKER, "138"))
    note.refresh_from_db()
    assert note.is_released
    note.material += "大家还查看了泵房。"
    save(row=note, township=town.pk, by=OPERATOR)
    assert "消毒设备" not in request_of(report)


@pytest.mark.parametrize(
    ("news", "sent"),
    [
        (
            "代表走访慰问困难群众。下午，郭秀珍家来了客人。全家靠救助生活。大家送上了米和油。",
            "代表走访慰问困难群众。下午，郭某某家来了客人。（略）",
        ),
        ("代表慰问了30户。他为治病欠下外债。邻居都来帮忙。", "代表慰问了30户。（略）"),
        (
            "自来水通了。“再不用挑水了。”郭秀珍笑着说。工程8月完工。",
            "自来水通了。“再不用挑水了。”郭某某笑着说。工程8月完工",
        ),
        (
            f"自来水通了。{SPEAKER}打来电话。请拨13800001234。工程8月完工。",
            f"自来水通了。{SPEAKER[0]}某某打来电话。请拨（号码）。工程8月完工",
        ),
        (
            "少年郭秀珍的父亲在外务工。代表为郭秀珍申请了补助。桥修好了。",
            "（略）。代表为郭某某申请了补助。桥修好了",
        ),
        ("接到陈先生的来电后，路灯两天就修好了。", "接到陈某某的来电后，路灯两天就修好了"),
        ("副镇长郭占魁说，工程8月完工。", "副镇长郭某某说，工程8月完工"),
    ],
)
def test_a_news_item_loses_names_and_a_households_affairs(
    report: Report, news: str, sent: str
) -> None:
    assert CurrentFactSheet.of_report(report).book.cleared(RecordNote(material=news)) == sent


@pytest.mark.parametrize(
    ("reply", "leaves"), [("已申报明年的县级项目", True), ("村民郭秀珍不同意让地", False)]
)
def test_an_unsolved_suggestion_has_the_units_own_short_reply(
    report: Report, town: Township, reply: str, *, leaves: bool
) -> None:
    a_suggestion(town, "关于建设冷藏库的建议", result_class="C", outcome_line=reply)
    assert reply not in request_of(report)
    assert (f"承办单位的答复是“{reply}”" in "".join(facts_of(report).values())) is leaves


def test_a_fact_that_she_left_out_cannot_be_cited(report: Report) -> None:
    answer = with_numbers(report, "蓄水池已修好。［<蓄水池>］")
    sheet = CurrentFactSheet.of_report(report)
    ticked = {o.fact.key for o in sheet.offers() if o.is_taken and "蓄水池" not in o.fact.text}
    make_sheet(sheet=sheet, by=OPERATOR, ticked=ticked)
    answered(report, answer)
    assert "渗漏" not in link_request_of(report)  # although the check finds it
    assert ("error", "lost_fact", "") in problems(report)


def a_tour_in_the_news(town: Township, month: int) -> None:
    inspection = an_inspection(town, f"视察{month}号水厂", date(2025, month, 12))
    a_news_item(inspection, "代表们查看了消毒设备。", is_cleared=True)
    Event.objects.filter(township=town).update(is_from_news=True)


def test_a_small_lower_bound_stays_off_the_sheet_and_proves_no_total() -> None:
    town = a_township("linzhen", "邻镇")
    for month in (5, 6):
        a_tour_in_the_news(town, month)
    report = drafted(town)
    request = request_of(report)
    assert not any(words in request for words in ("至少", "视察2次", "主题是"))
    assert "］信息稿（登记的日期是5月12日；“将”是当时的打算）：代表们查看了消毒设备\n" in request
    answered(report, "全年组织代表视察2次。［无］")
    assert [value.words for value in checked(report)[0].uncompared] == ["2次"]


@pytest.mark.parametrize("answer", ["", "全年组织代表视察2次。［<视察2次>］"])
def test_a_confirmed_total_follows_a_late_record(answer: str) -> None:
    town = a_township("linzhen", "邻镇")
    scope = ReportScope(town, Period.year(2025))
    for month in (5, 6):
        a_tour_in_the_news(town, month)
    state_facts(scope=scope, values={"inspections.tours": "2"}, by=OPERATOR)
    report = drafted(town)
    if answer:
        request_of(report)
        answered(report, answer)
    a_tour_in_the_news(town, 7)
    review = review_of(report)
    assert {(one.placed.chip.code, one.now) for one in review.changed} == {
        ("inspections.tours", "3")
    }
    assert any("重新确认总数" in caveat.message for caveat in caveats_of(report, review))
    state_facts(scope=scope, values={"inspections.tours": "3"}, by=OPERATOR)
    refresh(report=report, version=report.version, by=OPERATOR)
    assert "视察3次" in text_of(report)
    assert review_of(report).changed == ()


def test_numbers_keep_their_meaning_and_her_choice_holds(report: Report, town: Township) -> None:
    before, sheet = facts_of(report), CurrentFactSheet.of_report(report)
    ticked = {o.fact.key for o in sheet.offers() if o.is_taken and "照料中心" not in o.fact.text}
    make_sheet(sheet=sheet, by=OPERATOR, ticked=ticked)
    an_inspection(town, "视察敬老院", date(2025, 2, 1))
    assert not CurrentFactSheet.of_report(report).is_current(
        CurrentFactSheet.of_report(report).offers()
    )
    request, after = request_of(report), facts_of(report)
    assert "照料中心" not in request
    assert f"［{max(before) + 1}］2月1日" in request
    assert all(after[n] == text for n, text in before.items() if "蓄水池" in text or "298" in text)


def test_a_full_sheet_keeps_its_totals_and_says_what_found_no_room(
    report: Report, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(selection, "MAX_SHEET_CHARS", 100)
    offers = CurrentFactSheet.of_report(report).offers()
    assert all(offer.is_taken for offer in offers if offer.fact.total)
    assert any(offer.is_crowded_out for offer in offers)


@pytest.mark.parametrize(
    "answer",
    [
        "接待群众298人次。［<298>,<134万>］大家辛苦了。［无］",
        "接待群众298人次[<298>][<134万>]。大家辛苦了【无】。",
        "接待群众298人次（<298>、<134万>）。大家辛苦了。（无）",
        "接待群众298人次。 【依据<298>，<134万>】 大家辛苦了。",
        "<think>先想想［9］</think>好的，以下是文稿：\n**接待群众298人次。**[^<298>]〔<134万>〕大家辛苦了。［无］",
    ],
)
def test_marks_are_read_in_any_brackets_and_are_not_printed(report: Report, answer: str) -> None:
    answered(report, answer)
    assert [(one.text, len(one.facts)) for one in checked(report)] == [
        ("接待群众298人次。", 2),
        ("大家辛苦了。", 0),
    ]


def test_kinds_are_read_from_the_words_and_our_frame_stays(report: Report) -> None:
    answered(
        report,
        "# 青山镇人大主席团工作报告\n各位代表：\n## 一、主要工作\n（一）依法监督\n"
        "代表说：“水好了。路也通了。”［<蓄水池>］\n（二）联系群众。按〔2025〕3号文件办理。［无］",
    )
    paragraphs = draft_of_report(report).paragraphs
    kinds = [
        "title",
        "subtitle",
        "subtitle",
        "addressee",
        "heading1",
        "heading2",
        "body",
        "heading2",
        "annex",
    ]
    assert [paragraph.kind for paragraph in paragraphs[:9]] == kinds
    assert "〔2025〕3号" in paragraphs[7].text
    assert [len(one.facts) for one in checked(report, "了。")] == [1, 1]


def test_an_answer_stays_text(report: Report) -> None:
    hostile = (
        "培训【99#training.sessions】场【图片#0123456789abcdef/120】\t<script>x</script>\x00。［1］"
    )
    draft = draft_of_report(answered(report, hostile))
    (paragraph,) = (p for p in draft.paragraphs if "<script>" in p.text)
    assert (paragraph.kind, paragraph.pieces) == ("body", (paragraph.text,))
    assert from_page(sent_draft(draft)).draft == draft


@pytest.mark.parametrize(
    ("answer", "advice"),
    [
        (" \n", "是空的"),
        ("<think>想到一半", "是空的"),
        ("抱歉，我无法完成这个请求。", "不像一份文稿"),
        ("好。［1］" * 1001, "写短一些"),
        ("字" * (MAX_ANSWER_CHARS + 1), "只粘贴文稿"),
        ("【依据】\n［1］青山镇", "发给大模型的文字"),
    ],
    ids=range(6),
)
def test_an_unusable_answer_says_what_to_do_and_leaves_the_draft(
    report: Report, answer: str, advice: str
) -> None:
    before = text_of(report)
    with pytest.raises(UnusableAnswer, match=advice):
        answered(report, answer)
    assert text_of(report) == before


def test_an_old_chats_answer_does_not_replace_what_a_person_wrote(report: Report) -> None:
    answer = (
        "一、主要工作\n全年接待群众298人次。［<298>］代表们认真履行职责，走村入户。大家辛苦了。"
    )
    retype(answered(report, answer), "大家辛苦了", "同志们受累了")
    shorter = with_numbers(report, answer.replace("，走村入户", ""))
    assert [one.is_conflict for one in compare_pasted(report, shorter, TextOrigin()).changes] == [
        True
    ]


def test_a_remark_without_its_sentence_is_shown_to_the_signer(report: Report) -> None:
    answer = "第99句：主体不对\n复核完毕"
    assert "第99句：主体不对" in read_again(answered(report, "大家辛苦了。［无］"), answer)[-1]
    assert "第99句：主体不对" in caveats_of(report, review_of(report))[-1].message


def test_a_line_that_ends_in_a_quotation_gets_no_second_stop(report: Report) -> None:
    news = "会议要求：“汛前完工。”\n工程已经开工"
    assert CurrentFactSheet.of_report(report).book.cleared(
        RecordNote(material=news)
    ) == news.replace("\n", "")
