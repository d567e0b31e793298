"""However a past report was typed or pasted, its numbers are read the same."""

import re
import subprocess
from collections.abc import Callable
from textwrap import wrap

import pytest

from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.draft import DraftInset
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.tests.renewal_helpers import sample_context
from daibiao.text.documents import pdf
from daibiao.text.documents.text_to_paper import paper_from_text
from daibiao.text.proofreading.run import proofread
from daibiao.text.prose.lexicon.vocabulary import Names
from tests.support.passages import names, passages
from tests.support.system_packages import require

TITLE = "青山镇人大2024年工作总结\n"
MIN_FILLED = 50


def wrapped(text: str) -> str:
    return "\n".join(row for line in text.split("\n") for row in wrap(line, 28))


def out_of_a_pdf(text: str) -> str:
    require("poppler")
    printed = pdf.write(paper_from_text(text))
    return subprocess.run(
        ["pdftotext", "-", "-"],  # noqa: S607  as installed
        input=printed,
        capture_output=True,
        check=True,
    ).stdout.decode()


WAYS: dict[str, Callable[[str], str]] = {
    "narrow marks": lambda text: text.translate(str.maketrans("，；：（）。", ",;:().")),
    "spaced numbers": lambda text: re.sub(r"(?<=[\u4e00-\u9fff])([\d.]+%?)", r" \1 ", text),
    "wide digits": lambda text: text.translate(str.maketrans("0123456789", "０１２３４５６７８９")),
    "wrapped": wrapped,
    "out of a PDF": out_of_a_pdf,
    "in one line": lambda text: TITLE + text.removeprefix(TITLE).replace("\n", " "),
}


@pytest.fixture(scope="module")
def report() -> tuple[str, Names]:
    """The passages of one town, three to a paragraph, each paragraph under a heading."""
    labelled = passages()
    town = labelled[0]["town"]
    texts = [p["text"] for p in labelled if p["town"] == town and "\n" not in p["text"]]
    parts = (
        f"（{'一二三'[n % 9 // 3]}）依法履职\n{''.join(texts[n : n + 3])}\n"
        for n in range(0, len(texts), 3)
    )
    return TITLE + "".join(parts), names(labelled)[town]


@pytest.mark.slow
@pytest.mark.parametrize("way", WAYS)
def test_each_number_gets_the_same_figure(way: str, report: tuple[str, Names]) -> None:
    text, known = report
    figures = [binding.figure for binding in name_figures(text, TownSetting(names=known))]
    assert len([*filter(None, figures)]) >= MIN_FILLED
    assert [
        binding.figure for binding in name_figures(WAYS[way](text), TownSetting(names=known))
    ] == figures


def test_wrong_sum_across_lines_is_reported_at_its_original_offset() -> None:
    passage = (
        "大会期间代表们认真审议各项报告，共提出建议48件，其中农业类20件、交通类15件、教育类10件。"
    )
    text = TITLE + wrapped(passage + "主席团逐件交办，定期听取办理情况，组织代表到现场查看。" * 3)
    found = [f for f in proofread(text) if f.kind != "duplicate_clause"]
    assert [f.kind for f in found] == ["sum_mismatch"]
    assert found[0].quote == text[found[0].start : found[0].end]


def test_pictures_and_headings_of_word_keep_their_places() -> None:
    text = f"{TITLE}　　全年召开主席团会议 4\n次, 都有记录。\n监督\n视察很认真。"
    past = plain_document(text, {3: "heading1"}, [(text.index("都有"), DraftInset("key", 80))])
    _, body, heading, _ = compose(past, sample_context()).draft.paragraphs
    assert (heading.kind, heading.text) == ("heading1", "监督")
    before = body.pieces[body.pieces.index(DraftInset("key", 80)) - 1]
    assert before == "次，"
