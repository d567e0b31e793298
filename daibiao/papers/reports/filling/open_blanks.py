"""Record where a new paper has unfilled blanks, so that they are still known once filled in."""

from collections.abc import Iterator, Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import MARKS
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.papers.reports.drafts.open_places import OpenPlace, open_places
from daibiao.papers.reports.reader.tables.form_cells import form_cells

_SEAL = lazy_re("盖章|公章|签[字名章]")
_DATE_PART = lazy_re(r"[^\w]*_*[Xx×]*\s*[年月日]")


def with_open_blanks(document: Document) -> Document:
    """Return the document with the span of each unfilled blank recorded.

    Last year's number that is flagged as unchecked (【待核】) does not count as a blank.
    """
    text = document.draft.text
    blanks = [blank for blank in open_places(document.draft) if not MARKS.match(text, blank.end)]
    places = [TemplatePlace(blank.start, blank.end, blank=blank.text) for blank in blanks]
    places += (TemplatePlace(o.start, o.end, is_left=True) for o in _left_to_others(text, blanks))
    return document.with_places([*document.places, *places])


def _left_to_others(text: str, blanks: Sequence[OpenPlace]) -> Iterator[OpenPlace]:
    """Yield the blanks that stay empty: in spare rows, or a date beside a seal or signature."""
    spare = {cell.start for table in form_cells(text) for cell in table if cell.is_spare}
    for blank in blanks:
        before = text[: blank.start].rpartition("\n")[2].rpartition("\t")[2].rpartition("。")[2]
        is_date = blank.text.endswith(("月", "日")) or _DATE_PART.match(text, blank.end)
        if blank.start in spare or (is_date and _SEAL.search(before)):
            yield blank
