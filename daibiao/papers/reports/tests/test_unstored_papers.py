"""Checking and filling a paper that is not stored: the notices, comments and a model's answer."""

import re

import pytest

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.ops.link_options import read_answer, request_on
from daibiao.ops.report_links import fill_by_answer
from daibiao.papers.reports.assistant.revisions.placeholders import with_placeholders
from daibiao.papers.reports.check_results import ValueVerdict
from daibiao.papers.reports.checking.reading import read_paper
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.drafts.parsing import UploadedReport, plain_document
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.renewal import renew_for, template_job
from daibiao.papers.reports.filling.verification import VerifiedPaper, verify_text, verify_upload
from daibiao.papers.reports.tests.asked_paper import AskedPaper
from daibiao.papers.reports.tests.small_town import TITLE, YEAR, recorded_town
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from tests.support.link_answers import answer_to
from tests.support.word_templates import parts_of

__all__ = ["recorded_town"]
pytestmark = pytest.mark.django_db
OTHER_YEAR = "稿子写的像是2024年的工作，对照的却是2025年的台账"
OTHER_TOWN = "稿子里没有写到青山镇，请看是不是别处的稿子"


@pytest.fixture(scope="module")
def facts(recorded_town: Township) -> ReportFacts:
    return ReportFacts(ReportScope(recorded_town, YEAR))


@pytest.mark.parametrize(
    ("sentence", "held", "sent"),
    [
        ("代表走访了河湾村的赵德柱，他患尿毒症，儿子赵小军正在服刑。", "德柱 尿毒症 小军 服刑", ""),
        ("石桥村钱桂花向代表举报了村会计。", "桂花 会计", ""),
        ("县人大常委会副主任韩德才到我镇调研2次。", "德才", "到我镇调研〔"),
        ("受理举报3件，开展视察2次。", "举报", "开展视察〔"),
    ],
)
def test_a_papers_own_body_passes_the_gate(
    facts: ReportFacts, sentence: str, held: str, sent: str
) -> None:
    draft = Draft(tuple(Paragraph(BODY, (line,)) for line in (TITLE, f"召开会议4次。{sentence}")))
    body = request_on(read_paper(draft, facts)).text.partition("【稿子】")[2]
    for_revision, _ = with_placeholders(sentence, OutgoingFilter(FactBook(facts), draft=draft))
    assert [words for words in held.split() if words in body + for_revision] == []
    assert "召开会议〔" in body
    assert sent in body


def states(paper: VerifiedPaper) -> list[tuple[str, str]]:
    return [(value.words, value.verdict) for *_, value in paper.placed_values()]


@pytest.mark.parametrize(
    ("title", "notices"),
    [
        ("青山镇人大2025年工作总结", ()),
        ("2025年工作总结", ()),
        ("青山镇人大2024年工作总结", (OTHER_YEAR,)),
        ("双河镇人大2025年工作总结", (OTHER_TOWN,)),
        ("双河镇人大2024年工作总结", (OTHER_YEAR, OTHER_TOWN)),
    ],
)
def test_a_paper_of_another_year_or_town_is_noticed(
    facts: ReportFacts, title: str, notices: tuple[str, ...]
) -> None:
    assert (
        verify_upload(UploadedReport(plain_document(f"{title}\n依法履职。")), facts).notices
        == notices
    )


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("字" * 50_001, "超过5万字"),
        ("总结\n" + "好。" * 3000, "超过3000句"),
        ("总结\n" + "字" * 1000 + "。", "一句超过1000字"),
        ("", "没有可以核对的文字"),
    ],
    ids=["characters", "sentences", "one sentence", "empty"],
)
def test_a_paper_beyond_the_limits_is_refused(facts: ReportFacts, text: str, why: str) -> None:
    with pytest.raises(Refused, match=why):
        verify_upload(UploadedReport(plain_document(text)), facts)


def test_a_year_without_records_is_refused(recorded_town: Township) -> None:
    with pytest.raises(Refused, match="青山镇2010年还没有台账记录"):
        verify_upload(
            UploadedReport(plain_document("总结")),
            ReportFacts(ReportScope(recorded_town, Period.year(2010))),
        )


def test_a_wrong_number_has_a_comment_and_the_unchecked_share_one(facts: ReportFacts) -> None:
    text = f"{TITLE}\n栽树80棵，修渠2公里。收到代表建议9件。"
    paper = verify_text(text, facts)
    (wrong,) = paper.mismatches()
    assert (text[wrong.start : wrong.end], wrong.correction) == ("9件", "4件")
    assert not wrong.is_question
    comments = parts_of(paper.word_file())["word/comments.xml"].decode()
    assert set(re.findall(">([^<>]+。)<", comments)) == {
        "全文有2处没能同台账核对，请自行查实：80棵、2公里。",
        f"不符：{wrong.message}。",
    }


def test_a_models_link_makes_a_number_comparable(facts: ReportFacts) -> None:
    paper = AskedPaper.of("总结\n好点子有9件。", facts)
    assert states(paper) == [("9件", ValueVerdict.NOT_COMPARED)]
    answer = answer_to(paper.request().text, "<收到代表建议4件>|4")
    assert states(paper.with_answer(answer)) == [("9件", ValueVerdict.DIFFERS)]


def test_a_model_fills_one_blank_and_takes_another_back(facts: ReportFacts) -> None:
    text = "总结\n好点子有XX件。召开人代会XX次。新修水渠XX公里。\n有镇人大代表XX名。"
    composed, _ = renew_for(facts, 2025, plain_document(text))
    reader = read_paper(composed.draft, facts)
    lines = "<收到代表建议4件>|4", "无", "无", "<镇人大代表3名>|3"
    answer = read_answer(reader, answer_to(request_on(reader).text, *lines))
    linked = fill_by_answer(composed, answer, facts)
    assert linked.document.draft.text == text.replace("XX件", "4件").replace("XX名", "3名")
    assert [text[start:end] for start, end in linked.filled] == ["XX件"]
    assert [text[one.start : one.end] for one in linked.rest.open] == ["XX次", "XX公里"]
    assert [one.slot.text for one in linked.rest.bindings] == ["XX公里", "XX名"]


@pytest.mark.parametrize(
    ("text", "is_own_file", "is_asked", "renews"),
    [
        ("总结\n收到建议XX件。", False, False, False),
        ("总结\n述职人：XXX", False, False, False),
        ("总结\n收到建议XX件。", False, True, True),
        ("2024年总结\n收到建议XX件。", True, False, True),
        ("总结\n收到建议9件。", True, False, False),
        ("总结\n收到建议9件。", False, False, None),
    ],
)
def test_a_template_is_renewed_only_if_it_is_old_or_she_asks(
    text: str, *, is_own_file: bool, is_asked: bool, renews: bool | None
) -> None:
    job = template_job(text, 2025, is_own_file=is_own_file, is_asked=is_asked)
    assert (job.renews, job.is_own_file) == (renews, is_own_file)
