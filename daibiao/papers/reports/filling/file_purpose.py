"""Tell from its text whether an uploaded paper is to be filled in, updated or only checked."""

from enum import Enum, auto

from daibiao.figures.subjects import KINDS_WITH_RECORD, SubjectKind
from daibiao.papers.reports.drafts.compose import is_of_earlier_year, is_template
from daibiao.papers.reports.uploads.renewing.source_town import source_town_of
from daibiao.papers.reports.uploads.renewing.subject_names import find_subject_blanks
from daibiao.text.prose.cells import is_blank_cell, tables_in
from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.blanks import find_name_blanks


class FilePurpose(Enum):
    FILL = auto()
    RENEW = auto()
    CHECK = auto()


def purpose_of(text: str, year: int, town: str) -> FilePurpose:
    """Return whether to fill in, update or only check a text, for a paper of this year and town.

    A text that names neither an earlier year nor another town, and has no blank, is only checked,
    since that changes none of its words.
    """
    document = parse(text)
    cells = (cell for table in tables_in(text) for row in table for cell in row)
    has_blanks = (
        any(slot.is_placeholder for slot in document.slots)
        or any(find_name_blanks(text))
        or any(is_blank_cell(cell.text) for cell in cells)
    )
    is_past = is_of_earlier_year(text, year)
    if has_blanks:
        return FilePurpose.RENEW if is_past and not is_template(text) else FilePurpose.FILL
    is_past = is_past or (document.reported_year() or year) < year
    is_borrowed = source_town_of(text, town) not in {None, town}
    return FilePurpose.RENEW if is_past or is_borrowed else FilePurpose.CHECK


def unnamed_subject_kind(text: str) -> SubjectKind | None:
    """Return whose name a template leaves blank (deputy, group or home), or None: 述职人：XXX.

    A group or a home counts only in the title, since the town's papers name them too.
    """
    title = text.strip().partition("\n")[0]
    for kind in KINDS_WITH_RECORD:
        if any(find_subject_blanks(text if kind is SubjectKind.DEPUTY else title, kind)):
            return kind
    return None
