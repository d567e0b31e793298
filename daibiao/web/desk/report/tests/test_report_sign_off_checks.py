"""What comes back from the chairperson or a model is checked, and sign-off says what is unsure."""

import re
from datetime import date
from io import BytesIO
from typing import Any

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.places.models import Home, Township
from daibiao.core.registers.row_creation import record
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.models.unwritten import LeftBook
from daibiao.papers.reports.actions import heed_finding, save_text, settle_notes
from daibiao.papers.reports.assistant.revisions.placeholders import tag_of
from daibiao.papers.reports.drafts.draft import Chip, Draft, Paragraph
from daibiao.papers.reports.drafts.rounding import spoken, with_forms_of
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.editing.storage import write_draft
from daibiao.papers.reports.export.masking import mask_draft
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report, earlier_of
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoKind
from daibiao.papers.reports.tests.drafting import (
    a_suggestion,
    an_inspection,
    drafted,
    retype,
    steer,
    text_of,
    ticks,
)
from daibiao.papers.reports.tests.word_files import edited_in_word
from daibiao.records.events.models import Event, EventKind
from daibiao.records.homes.models.receptions import Reception
from daibiao.records.matters.models import Letter, Suggestion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import OPERATOR, a_deputy, a_home, a_session, a_township, some_opinions
from tests.support.paper_page import PaperPage
from tests.support.token_lines import read_line

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

LINES = (
    "人大工作报告",
    "一、主要工作",
    "开展接待日【1#reception.days】次，接待选民【298#reception.visitors】人次。",
    "群众意见都已交办，另有【2#opinions.open】条尚未办结。",
    "我们将继续依法履行职责。",
)


def a_reception(town: Township, day: int, visitors: int, items: int = 0) -> None:
    home = Home.objects.filter(township=town).first() or a_home(town)
    held_on = date(2025, 3, day)
    event = Event(
        township=town, kind=EventKind.RECEPTION, title="接待日", held_on=held_on, home=home
    )
    record(row=Reception(event=event, visitors=visitors, items=items), by=OPERATOR)


def a_paper(town: Township, *lines: str, year: int = 2025) -> Report:
    report = drafted(town, "", year)
    draft = Draft(tuple(Paragraph("body", read_line(line)) for line in lines))
    write_draft(report, report.version, draft, OPERATOR, None)  # as if the program had written it
    return report


@pytest.fixture
def report(town: Township) -> Report:
    a_reception(town, 1, visitors=298)
    some_opinions(town, 2)  # said by 赵金锁
    return a_paper(town, *LINES)


def post(clerk: Client, report: Report, route: str, **fields: Any) -> Any:
    response = clerk.post(f"/report/{report.pk}/{route}/", {"version": report.version} | fields)
    report.refresh_from_db()
    return response


def exported(clerk: Client, report: Report) -> bytes:
    return clerk.get(f"/report/{report.pk}/export/docx/?anyway=1").content


def upload(clerk: Client, report: Report, file: bytes) -> Any:
    return post(clerk, report, "word", file=SimpleUploadedFile("主席改.docx", file))


def accept(clerk: Client, report: Report, preview: Any) -> None:
    changes = [change.model_dump_json() for change in preview.context["comparison"].changes]
    post(clerk, report, "revise", change=changes)


def sign_off_page(clerk: Client, report: Report) -> Any:
    return clerk.get(f"/report/{report.pk}/sign-off/")


def reworded(report: Report) -> list[str]:
    return [remark.finding.quote for remark in review_of(report).reworded]


def test_a_reversed_meaning_does_not_agree_until_it_is_confirmed(
    clerk: Client, report: Report
) -> None:
    file = edited_in_word(exported(clerk, report), {"另有2条尚未办结": "其余2条也已全部办结"})
    preview = upload(clerk, report, file)
    assert "“全部”没能核对" in preview.text
    accept(clerk, report, preview)
    page = PaperPage(clerk, report)
    assert "2处照台账填上，0处数字、日期和名称与台账一致" in page.part("side/").text
    assert "其余2条也已全部办结" in page.part("sign-off/").text
    assert "还不能定稿" in post(clerk, report, "sign-off").text


def test_the_doubt_follows_edits_and_recounts_and_ends_with_the_old_words(report: Report) -> None:
    retype(report, "人次。", "余户。")
    retype(report, "余户。", "户。")
    a_reception(report.towns.get(), 2, visitors=1)
    refresh(report=report, version=report.version, by=OPERATOR)
    (remark,) = review_of(report).errors
    assert remark.finding.quote == "开展接待日2次，接待选民299户。"
    assert remark.finding.message == "依据里是“代表接待群众299人次”，不是“299户”"
    retype(report, "户。", "人次。")
    assert review_of(report).checked == ()


def test_an_error_is_signed_with_a_reason_and_can_be_heeded_again(
    clerk: Client, report: Report
) -> None:
    retype(report, "人次。", "户。")
    (remark,) = review_of(report).errors
    assert "还不能定稿" in post(clerk, report, "sign-off").text
    page = PaperPage(clerk, report)
    page.press(page.todos[0], "保留原文", reason="按户统计的")
    page.sign()
    assert remark.finding.quote in [found["quote"] for found in report.editions.get().findings]
    heed_finding(report=report, identity=remark.identity, by=OPERATOR)
    assert [one.finding.quote for one in review_of(report).errors] == [remark.finding.quote]


@pytest.fixture
def speech(town: Township) -> Report:
    """A speech with two solved suggestions, whose cases are confirmed, and a shortcoming."""
    for name, title, reply in (
        ("吴俊杰", "关于清淤上堡村旧灌渠的建议", "渠道已清淤，并排定轮灌时间。"),
        ("朱玉梅", "关于加固马家河村河堤的建议", "已完成河堤加固。"),
    ):
        row = a_suggestion(town, title)
        Suggestion.objects.filter(pk=row.pk).update(lead=a_deputy(town, name))
        Letter.objects.create(suggestion=row, words=reply)
    project = {"collected_on": date(2025, 1, 9), "candidate": True, "chosen": True, "progress": 40}
    record(row=LivelihoodProject(township=town, name="村道硬化", **project), by=OPERATOR)
    a_session(town, date(2026, 1, 20))
    report = drafted(town)
    settle_notes(report=report, identities=ticks(report), by=OPERATOR)
    steer(report, "accept_all")
    return report


def rewritten(clerk: Client, report: Report, edits: dict[str, str], afterword: str = "") -> Any:
    """Paste the whole speech back with these edits, accept what is ticked, return the preview."""
    text = text_of(report)
    assert [old for old in edits if old not in text] == [], text
    text = re.sub("|".join(edits), lambda match: edits[match[0]], text)
    preview = post(clerk, report, "word", text=f"{text}\n{afterword}")
    ticked = (change for change in preview.context["comparison"].changes if not change.is_afterword)
    post(clerk, report, "revise", change=[change.model_dump_json() for change in ticked])
    return preview


def test_each_planted_distortion_is_shown_and_none_is_signed_unticked(
    clerk: Client, speech: Report
) -> None:
    invented = "主席团还对镇财政预算执行情况开展了专题询问，督促追回了被挪用的惠农资金。"
    edits = {
        "依法履行各项职责。": f"依法履行各项职责。{invented}",
        "还有1项没有完工": "虽已全部完工，但后期管护还要加强",
        "关于清淤上堡村": "朱玉梅代表提出的关于清淤上堡村",
        "关于加固马家河村": "吴俊杰代表提出的关于加固马家河村",
    }
    preview = rewritten(clerk, speech, edits, "这一稿的语气比原稿朴实，供参考。")
    assert "没有勾选" in preview.text
    assert "供参考" not in text_of(speech)
    told = [
        (one.kind, one.sentence.text if one.sentence else one.row.place.sentence.text)
        for one in PaperPage(clerk, speech).todos
        if one.sentence or one.row
    ]
    errors = "".join(text for kind, text in told if kind is TodoKind.ERROR)
    assert all(words in errors for words in ("旧灌渠", "马家河村河堤"))
    looks = "".join(text for kind, text in told if kind is not TodoKind.ERROR)
    assert all(words in looks for words in (invented, "虽已全部完工"))
    assert post(clerk, speech, "sign-off").status_code == 422


def test_a_faithful_rewrite_is_settled_by_one_tick_and_a_refresh_leaves_its_words(
    clerk: Client, speech: Report
) -> None:
    edits = {
        "渠道已清淤，并排定轮灌时间": "渠道得到清淤，轮灌时间也排定了",
        "已完成河堤加固": "河堤加固已经完成",
        "还有1项没有完工": "尚有1项未完工",
        "依法履行各项职责": "依法履行了各项职责",
    }
    rewritten(clerk, speech, edits)
    text = text_of(speech)
    refresh(report=speech, version=speech.version, by=OPERATOR)
    assert text_of(speech) == text
    sentences = sign_off_page(clerk, speech).context["sentences"]
    (case,) = (fact for one in sentences.passages for fact in one.facts if "轮灌" in fact.text)
    assert case.url.startswith("/registers/suggestions/")
    post(clerk, speech, "sign-off", accepted=sentences.identities_to_read)
    assert from_stored(speech.editions.get().paragraphs).text == text


def test_a_refresh_does_not_put_a_records_new_words_into_her_sentence(speech: Report) -> None:
    retype(speech, "，【已完成河堤", "，汛前【已完成河堤")
    Letter.objects.update(words="已加高堤顶。")
    refresh(report=speech, version=speech.version, by=OPERATOR)
    assert "汛前已完成河堤加固" in text_of(speech)
    assert [shown.now for shown in review_of(speech).changed] == ["已加高堤顶"]


def test_a_rounded_number_stays_linked_and_follows_its_figure(
    clerk: Client, report: Report, town: Township
) -> None:
    file = edited_in_word(exported(clerk, report), {"298": "近300"})
    accept(clerk, report, upload(clerk, report, file))
    review = review_of(report)
    assert (review.counts.filled, review.open, review.loose, review.noted) == (3, (), (), ())
    assert not any(remark.finding.level == "error" for remark in review.remarks)
    assert "接待选民XX人次" in mask_draft(review.draft, ()).text
    assert "接待选民300人次" in earlier_of(report).draft.text
    a_reception(town, 2, visitors=16)
    changed = review_of(report).changed
    assert ("近300", "314", "人次") in [(s.placed.chip.text, s.now, s.unit) for s in changed]
    refresh(report=report, version=report.version, by=OPERATOR)
    assert "接待选民310余人次" in text_of(report)


def test_a_sentence_that_is_written_again_keeps_her_rounding() -> None:
    exact = Chip("reception.visitors", "298")
    old, new = (Paragraph("body", ("接待", chip, "人次")) for chip in (spoken(exact), exact))
    assert with_forms_of(old, new).text == "接待近300人次"


def test_comments_stay_beside_their_paragraph_until_dealt_with(
    clerk: Client, report: Report
) -> None:
    document, saved = docx.Document(BytesIO(exported(clerk, report))), BytesIO()
    paragraph = next(p for p in document.paragraphs if "群众意见" in p.text)
    document.add_comment(paragraph.runs, "这一段要重写，加上防汛工作", author="周主席")
    document.save(saved)
    assert "加上防汛工作（周主席）" in upload(clerk, report, saved.getvalue()).text
    draft = draft_of_report(report).spliced(1, 1, [Paragraph("body", ("各位代表：",))])
    save_text(report=report, version=report.version, draft=draft, by=OPERATOR)
    todos = PaperPage(clerk, report).todos
    assert [one.paragraph for one in todos if one.kind is TodoKind.COMMENT] == [4]
    refused = post(clerk, report, "sign-off", accepted=ticks(report))
    assert re.search("还不能定稿：第5段“群众意见.*加上防汛工作", refused.text)
    post(clerk, report, "settle", identity=review_of(report).comments[0].identity)
    upload(clerk, report, saved.getvalue())
    assert review_of(report).comments == []
    post(clerk, report, "sign-off", accepted=ticks(report))
    edition = report.editions.get()
    assert from_stored(edition.paragraphs) == draft
    assert "防汛" not in str(edition.paragraphs)


def test_rows_not_imported_are_named_with_their_sentences_and_must_be_accepted(
    clerk: Client, report: Report, town: Township
) -> None:
    batch = ImportBatch.objects.create(township=town, year=2025)
    lines = [["表", "opinions", 3]] * 8 + [["表", "opinions", 4, "incomplete"]]
    LeftBook.objects.create(batch=batch, file="意见.xlsx", lines=lines)
    (caveat,) = sign_off_page(clerk, report).context["caveats"]
    assert "还有9行没有写入" in caveat.message
    assert caveat.sentences == ("群众意见都已交办，另有2条尚未办结。",)
    assert post(clerk, report, "sign-off").status_code == 422
    post(clerk, report, "sign-off", accepted=caveat.identity)
    assert caveat.message in [found["message"] for found in report.editions.get().findings]


@pytest.mark.parametrize(
    ("visitors", "items", "words"), [(1, 0, ["正好等于"]), (2, 3, ["少于"]), (3, 2, [])]
)
def test_implausible_numbers_of_visitors_are_queried(
    clerk: Client, town: Township, visitors: int, items: int, words: list[str]
) -> None:
    for day in range(1, 5):
        a_reception(town, day, visitors, items)
    caveats = sign_off_page(clerk, a_paper(town, *LINES[:3])).context["caveats"]
    assert re.findall("正好等于|少于", "".join(caveat.message for caveat in caveats)) == words


def test_overlap_is_shown_as_a_share_only(clerk: Client, town: Township) -> None:
    other = a_township(county=town.county, name="石门镇", code="shimen")
    a_paper(other, "深入开展代表活动。", "石门的秘密。")
    a_paper(town, "深入开展代表活动。修好了下湾村水管。", year=2024)
    report = a_paper(town, "深入开展代表活动。修好了下湾村水管。")
    PaperPage(clerk, report).settle_all()
    page = sign_off_page(clerk, report)
    assert [one.percent for one in page.context["repetitions"]] == [100, 50]
    assert "秘密" not in page.text


def test_a_whole_paper_is_pasted_back_and_checked(clerk: Client, report: Report) -> None:
    text = text_of(report)
    assert "正文没有新的改动" in post(clerk, report, "word", text=text).text
    answer = "<think>先想想</think>好的，以下是改写稿：\n# " + (
        text.replace("接待日1次，接待选民298", "接待日3次，来访群众近300")
        .replace("2条尚未办结", "2件正在办理，群众拍手称快")
        .replace("依法", "**依法**")
    )
    preview = post(clerk, report, "word", text=answer)
    assert all(words in preview.text for words in ("“1”被改成了“3”", "依据里没有“群众拍手称快”"))
    accept(clerk, report, preview)
    assert text_of(report).startswith("人大工作报告\n")
    assert [placed.chip.text for placed in draft_of_report(report).chips] == ["3", "近300", "2"]
    assert "写的是“3次”，台账里现在是“1次”" in sign_off_page(clerk, report).text


def test_the_placeholders_of_an_earlier_releases_copy_are_restored(
    clerk: Client, report: Report, town: Township
) -> None:
    a_deputy(town, "周林")
    retype(report, "我们将", "周林代表将")
    text = text_of(report).replace("周林", f"[人名{tag_of('周林')}]")
    accept(clerk, report, post(clerk, report, "word", text=text.replace("继续", "接着")))
    assert "周林代表将接着依法" in text_of(report)


def test_a_refresh_never_rewrites_a_name_in_her_sentence(clerk: Client, town: Township) -> None:
    a_reception(town, 1, visitors=298)
    key = Reception.objects.get().pk - town.pk
    home = f"【柳湾村代表之家#record.reception.home@id={key}】"
    report = a_paper(town, "工作报告", f"代表在{home}等处接待群众【298#reception.visitors】人次。")
    shortened = "代表在柳湾村等代表之家接待群众298人次。"
    accept(clerk, report, post(clerk, report, "word", text=f"工作报告\n{shortened}"))
    assert PaperPage(clerk, report).can_be_signed
    refresh(report=report, version=report.version, by=OPERATOR)
    assert shortened in text_of(report)
    typed = a_paper(town, f"代表在{home}接待群众。")
    retype(typed, "接待", "热情接待")
    Home.objects.update(name="柳湾村联络站")
    refresh(report=typed, version=typed.version, by=OPERATOR)
    assert "柳湾村代表之家" in text_of(typed)
    assert [shown.now for shown in review_of(typed).changed] == ["柳湾村联络站"]


@pytest.mark.parametrize("text", ["明天放假。", "\n".join(LINES) + "[人名ZZZZZ]", "好。［1］" * 5])
def test_a_refused_rewrite_stays_in_its_box(clerk: Client, report: Report, text: str) -> None:
    answer = post(clerk, report, "word", text=text)
    assert (answer.status_code, text in answer.text) == (422, True)


def test_the_side_lists_notice_a_record_written_between_two_requests(
    clerk: Client, town: Township
) -> None:
    an_inspection(town, "视察农村饮水工程", date(2025, 5, 12))
    report = a_paper(town, "视察【1#record.inspection.count】次。")

    def changed() -> int:
        side = clerk.get(f"/report/{report.pk}/side/", headers={"hx-request": "1"})
        return sum(line.item.chip is not None for line in side.context["lines"])

    assert changed() == 0
    an_inspection(town, "视察养老院", date(2025, 6, 12))
    assert changed() == 1


def test_a_bulletin_without_its_event_offers_no_paragraph_on_events(
    clerk: Client, town: Township
) -> None:
    for month in (5, 6):
        an_inspection(town, f"视察{month}号水厂", date(2025, month, 12), opinions=month)
    report = a_paper(town, "工作简报")
    Report.objects.filter(pk=report.pk).update(form="bulletin")  # as an earlier release stored it
    assert clerk.get(f"/report/{report.pk}/paragraph/?unused").context["unused"] == []
    renderer = PatternRenderer(ReportFacts(ReportScope.of_report(report)))
    assert renderer.render("提出意见{inspection:opinions}条") == ()
