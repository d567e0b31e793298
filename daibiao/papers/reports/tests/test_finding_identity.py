"""A reminder that was settled stays so while only the numbers beside it change."""

import pytest

from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.findings import DraftFinding, identity_of, remark_of
from daibiao.text.proofreading.rule import Finding

TEXT = "培训XX场次，大大的提高了履职能力。"


def found_in(text: str, level: str = "warning") -> tuple[Draft, Finding]:
    start = text.index("大大的")
    finding = Finding(start, start + 3, "typo", "T101", level, "大大的", "可能应为“大大地”", None)
    return Draft((Paragraph("body", (text,)),)), finding


def remark_in(text: str, level: str, *dismissed: str) -> DraftFinding:
    return remark_of(*found_in(text, level), dismissed, (None, None))


@pytest.mark.parametrize(
    ("edited", "level", "is_kept"),
    [
        (TEXT.replace("XX", "123"), "warning", True),
        (TEXT.replace("XX", "123"), "error", False),
        (TEXT.replace("培训", "视察"), "warning", False),
    ],
)
def test_what_keeps_a_finding_settled(edited: str, level: str, *, is_kept: bool) -> None:
    settled = remark_in(TEXT, level).identity
    assert remark_in(edited, level, settled).is_kept is is_kept


def test_a_reminder_that_an_earlier_release_settled_stays_so() -> None:
    assert remark_in(TEXT, "warning", identity_of(*found_in(TEXT))).is_kept
