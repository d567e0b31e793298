"""One-click fixes and explanations for the findings in a draft."""

from collections.abc import Iterator, Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import Chip, CutsAChip, Draft, Piece
from daibiao.papers.reports.uploads.renewing.captions import CAPTION
from daibiao.papers.reports.uploads.renewing.last_years import KIND, MARK
from daibiao.papers.reports.uploads.renewing.period_words import ANY_TIME
from daibiao.papers.reports.uploads.renewing.rough_shares import ROUGH_SHARE, ROUGH_SHARE_MESSAGE
from daibiao.papers.reports.uploads.renewing.source_town import NOT_OURS
from daibiao.papers.reports.uploads.renewing.tables.unstructured import BARE_NUMBER, NO_MEASURE
from daibiao.text.proofreading.rule import Finding
from daibiao.text.prose.lexicon.times import SESSION

_N = "[0-9一二三四五六七八九十]{1,3}"
_NUMBER = lazy_re(r"\d+")
_WHO = "请写明由谁报告"
_A_NAME = lazy_re("[\u4e00-\u9fff·]{2,8}")
_PATTERNS_AND_MESSAGES = (
    (lazy_re("(?<=[席任])[ \u3000]*[\u4e00-\u9fff·]{2,4}$"), _WHO),
    (lazy_re(f"{SESSION}$"), "台账里没有登记下一次会议，请写明是第几次"),
    (lazy_re(f"第?{_N}届(?:人大)?第?{_N}次$|之{_N}$"), "这是去年的会次或材料编号，请写今年的"),
    (lazy_re("[0-9〇○零一二三四五六七八九十]{4}年[^年]{2,6}日$"), "请写明是哪一天"),
    (lazy_re(r"20\d\d[./-]\d{1,2}[./-]\d{1,2}$"), "请写明是哪一天"),
    (lazy_re(r"[〔\[【（(]20\d\d[〕\]】）)]第?\d{1,4}号$"), "这是去年的文号，请写今年的"),
    (lazy_re(rf"(?:{ANY_TIME}|20\d\d年)$"), "请核对说的是不是这份报告的时间"),
    (lazy_re(f"{ROUGH_SHARE}$"), ROUGH_SHARE_MESSAGE),
    (
        lazy_re("图[ \u3000]?[0-9一二三四五六七八九十]{1,2}$"),
        "原来的图没有带过来，请补上图，或者删去这一行",
    ),
    (lazy_re("(?:(?!在)[\u4e00-\u9fff]){2,3}[镇乡]$"), NOT_OURS),
    (lazy_re(f"{BARE_NUMBER}[\u4e00-\u9fff]{{0,2}}$"), NO_MEASURE),
)


def apply_fix(draft: Draft, finding: Finding) -> Draft | None:
    """Return the corrected draft, or None if the finding has no one-click fix."""
    replacement = finding.replacement
    if replacement is None or replacement == finding.quote:
        return None
    chips = draft.chips_in(finding.start, finding.end)
    try:
        if finding.kind == KIND:
            return _delete_with_caption(draft, finding)
        start = finding.start - (not replacement and _is_a_clause(draft.text, finding))
        return draft.changed(start, finding.end, tuple(_with_chips(replacement, chips)))
    except CutsAChip:
        return None


def _is_a_clause(text: str, finding: Finding) -> bool:
    """Whether deleting the finding would leave two punctuation marks side by side."""
    before, after = text[finding.start - 1 : finding.start], text[finding.end : finding.end + 1]
    return (before in {*"，,、"} and after in {*"，,、；;。"}) or before == after == "。"


def _delete_with_caption(draft: Draft, finding: Finding) -> Draft:
    """Delete the finding's range and, for a picture, the caption below it."""
    number, shortened = draft.paragraph_at(finding.start), draft.without(finding.start, finding.end)
    left = shortened.paragraphs
    is_caption = (
        draft.paragraphs[number].is_pictured and left[number:] and CAPTION.match(left[number].text)
    )
    return Draft(left[:number] + left[number + 1 :]) if is_caption else shortened


def remove_marks(draft: Draft, finding: Finding) -> Draft | None:
    """Return the draft without the finding's "last year's" review marks; None if it has none."""
    if finding.kind != KIND:
        return None
    start = draft.text.rfind(MARK, finding.start, finding.end)
    if start < 0:
        return None
    while start >= 0:  # a row of pictures has several
        draft = draft.changed(start, start + len(MARK), ())
        start = draft.text.rfind(MARK, finding.start, start)
    return draft


def _with_chips(replacement: str, chips: Sequence[Chip]) -> Iterator[Piece]:
    """Yield the replacement text with these live values in it. Raises CutsAChip if it lacks one."""
    if not replacement:
        return
    at = 0
    for chip in chips:
        start = replacement.find(chip.text, at)
        if start < 0:
            raise CutsAChip
        yield replacement[at:start]
        yield chip
        at = start + len(chip.text)
    yield replacement[at:]


def explain_mark(before: str, *, is_subtitle: bool) -> tuple[str, str] | None:
    """Return the words that a 【待核】 review mark after `before` refers to, and why; or None."""
    for pattern, message in _PATTERNS_AND_MESSAGES:
        if match := pattern.search(before):
            return match[0].lstrip(
                "镇乡 \u3000"
            ), message  # of the town's name, which may be a chip
    return (before, _WHO) if is_subtitle and _A_NAME.fullmatch(before) else None
