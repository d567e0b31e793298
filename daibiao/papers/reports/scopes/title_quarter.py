"""Write a paper's quarter into the blank that its title has for it: 2026年第　　季度."""

from collections.abc import Iterator

from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.periods import quarter_of
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.text.documents.blanks import BLANK
from daibiao.text.prose.quantities.blanks import BLANK_QUARTER


def quarter_edits(text: str, period: Period) -> Iterator[TextEdit]:
    """Yield an edit for each 第　季度 blank above the first table, if the period is a quarter."""
    head, quarter = text.partition("\t")[0], quarter_of(period).removesuffix("季度")
    for blank in BLANK_QUARTER.finditer(head) if quarter and "。" not in head else ():
        words = quarter.removeprefix("第") if head.endswith("第", 0, blank.start()) else quarter
        yield TextEdit(start=blank.start(), end=blank.end(), text=words)


def with_quarter(draft: Draft, before: Period, period: Period) -> Draft:
    """Return a form's draft with the new period's quarter in its title, or else a blank again."""
    head, former = draft.text.partition("\t")[0], quarter_of(before)
    is_form = "\t" in draft.text and "。" not in head
    if is_form and former and former != quarter_of(period) and (start := head.find(former)) >= 0:
        draft = draft.changed(start + 1, start + 2, [BLANK])
    for edit in reversed([*quarter_edits(draft.text, period)]):
        draft = draft.changed(edit.start, edit.end, [edit.text])
    return draft
