import pytest

from daibiao.papers.reports.drafts.chip_values import refresh_chips, verify_chips
from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.draft import Chip, Draft, Paragraph, chip_and_unit
from daibiao.papers.reports.drafts.open_places import open_places
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.tests.review_context import (
    changed_chips,
    context_with_trainings,
    review,
)
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED

pytestmark = pytest.mark.django_db
PAST = """\
XXX镇2024年人大工作报告
——2024年12月20日在XXX镇第十九届人民代表大会第四次会议上
各位代表：
一、加强学习
组织培训XX场次，培训内容丰富。落实代表活动经费XX万元。建成XXX、XXX等人大代表之家XX个。
二、存在的问题
一是抓学习。布署不够及时。
村名\t户数
东坡村\t12
XXX镇人大主席团
2024年12月20日
"""


def written(past: str = PAST, trainings: int | None = 14) -> Draft:
    return compose(plain_document(past), context_with_trainings(trainings)).draft


def body(*pieces: str | Chip) -> Draft:
    return Draft((Paragraph("body", pieces),))


def quotes(looked_at: PaperReview) -> list[str]:
    return [remark.finding.quote for remark in looked_at.heeded]


def test_every_counted_number_of_a_past_report_becomes_a_chip() -> None:
    draft = written()
    chips = {placed.chip.code: placed.chip for placed in draft.chips}
    assert chips["training.sessions"] == Chip("training.sessions", "14")
    assert chips["funds.appropriated"] == Chip("funds.appropriated", "6.4", "万")
    assert chips["town.name"].text == "青山镇"
    assert chips["homes.names"].text == "镇机关之家、柳湾村"
    assert "组织培训14场次" in draft.text
    assert "活动经费6.4万元" in draft.text


def test_draft_lines_keep_their_paper_roles() -> None:
    kinds = [paragraph.kind for paragraph in written().paragraphs]
    assert kinds == [
        *("title", "subtitle", "addressee", "heading1", "body", "heading1", "body"),
        *("row", "row", "issuer", "issued_on"),
    ]


def test_the_paper_of_a_draft_says_the_same_as_the_draft() -> None:
    draft = written()
    paper = paper_of(draft)
    assert paper.title_text == "青山镇2025年人大工作报告"
    assert [block.kind.value for block in paper.blocks][-1] == "table"
    assert paper.blocks[-1].text == "村名\t户数\n东坡村\t12【待核】"
    lines = [paper.title_text, *("".join(r.text for r in line) for line in paper.subtitles)]
    assert draft.text.split("\n")[:2] == lines
    figures = [run.figure for line in paper.lines() for run in line if run.figure]
    assert figures == [placed.chip.code for placed in draft.chips]


def test_a_lead_and_its_paragraph_are_set_apart() -> None:
    draft = Draft(
        (Paragraph("heading3", ("1.抓学习。培训", Chip("training.sessions", "14"), "场")),)
    )
    block = paper_of(draft).blocks[0]
    assert "".join(run.text for run in block.runs) == "1.抓学习。"
    assert [run.figure for run in block.tail] == [None, "training.sessions", None]


def test_uncountable_blanks_stay_open_without_a_guessed_reason() -> None:
    looked_at = review(written("青山镇2025年工作报告\n栽树XX棵。今年开展了XX次。\n"))
    assert [place.text for place in looked_at.open] == ["XX棵", "XX次"]
    assert [place.why for place in looked_at.open] == ["", ""]
    assert [one.start for one in open_places(looked_at.draft)] == [
        one.start for one in looked_at.open
    ]


def test_a_number_without_a_figure_counts_as_open_until_it_is_checked() -> None:
    marked = review(body(f"植树1500棵{UNCHECKED}。"))
    assert [place.text for place in marked.open] == ["1500棵"]
    checked = review(body("植树1500棵。"))
    assert not checked.open
    assert [place.text for place in checked.loose] == ["1500棵"]


def test_a_lost_mark_stays_open_too() -> None:
    assert [p.text for p in review(body(f"植树{UNCHECKED}。")).open] == [UNCHECKED]


def test_open_places_are_open_on_the_paper() -> None:
    looked_at = review(written("青山镇2025年工作报告\n编发工作简报XX期。\n"))
    paper = paper_of(looked_at.draft, [(p.start, p.end) for p in looked_at.open])
    assert paper.open_blanks() == ["XX期"]


def test_stale_chip_is_flagged_and_refreshed() -> None:
    draft = written()
    changed = changed_chips(draft, context_with_trainings(15))
    assert [(s.placed.chip.text, s.now, s.unit) for s in changed] == [("14", "15", "场次")]
    assert not [r for r in review(draft).remarks if r.finding.code == "N101"]
    again, changes = refresh_chips(draft, context_with_trainings(15))
    assert "组织培训15场次" in again.text
    assert [(c.name, c.old, c.new, c.unit) for c in changes] == [("举办培训", "14", "15", "场次")]
    assert refresh_chips(again, context_with_trainings(15))[1] == ()


def test_chip_without_a_current_value_is_unchanged() -> None:
    draft = written()
    assert "培训14场次" in refresh_chips(draft, context_with_trainings(None))[0].text
    assert not changed_chips(draft, context_with_trainings(None))


def test_unambiguous_fault_is_fixed_and_chips_stay() -> None:
    draft = body("布署培训", Chip("training.sessions", "14"), "场次，植树植树造林。")
    looked_at = review(draft)
    remark = next(r for r in looked_at.remarks if r.finding.quote == "布署")
    assert remark.mended is not None
    assert remark.mended.text.startswith("部署培训14场次")
    assert [p.chip for p in remark.mended.chips] == [p.chip for p in draft.chips]


def test_duplicate_paragraph_has_a_one_click_fix() -> None:
    line = "组织代表视察三次，提出意见二十条，均已转交办理。"
    draft = Draft((Paragraph("body", (line,)), Paragraph("body", (line,))))
    remark = next(r for r in review(draft).remarks if r.finding.code == "R101")
    assert remark.mended is not None
    assert remark.mended.text == line
    again = review(remark.mended).remarks
    assert "R101" not in [one.finding.code for one in again]


def test_dismissed_finding_is_recognised_after_paragraphs_move() -> None:
    draft = body("布署全年工作。")
    remark = review(draft).remarks[0]
    moved = Draft((Paragraph("body", ("新的一段。",)), *draft.paragraphs))
    looked_at = review(moved, {remark.identity})
    assert remark.identity in {r.identity for r in looked_at.kept}
    changed = review(body("布署全年的工作。"), {remark.identity})
    assert not changed.kept


def test_number_forged_by_the_editor_is_recounted() -> None:
    known = written()
    sent = body(
        "培训", Chip("training.sessions", "99"), "场，再培训", Chip("training.sessions", "14")
    )
    sure = verify_chips(sent, known, context_with_trainings())
    assert sure.text == "培训14场，再培训14"
    assert (
        verify_chips(body(Chip("activities.held", "9"), "次"), known, context_with_trainings()).text
        == "XX次"
    )


def test_a_number_and_its_measure_word_are_set_apart() -> None:
    assert chip_and_unit("funds.spent", "2.5万元") == (Chip("funds.spent", "2.5", "万"), "万元")
    assert chip_and_unit("x", "无") == ("无",)


def test_empty_draft_has_no_review_items() -> None:
    looked_at = review(Draft(()))
    assert (looked_at.open, looked_at.loose, looked_at.remarks) == ((), (), ())
    assert paper_of(Draft(())).blocks == ()
