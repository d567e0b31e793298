"""Say where a generated paragraph goes in a report that people wrote."""

import re

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.sections import is_prose, outlook_start
from daibiao.papers.reports.writing.sentences.catalogue import subjects

SHORTCOMINGS = "shortcomings"


def place_for(draft: Draft, subject: str) -> int:
    """Return the index at which to insert a new paragraph on the topic with the key `subject`.

    Past work goes before the section on next year, and next year's tasks go at the end.
    """
    first_heading = next((n for n, p in enumerate(draft.paragraphs) if p.level), 0)
    if subject == "election" and any(map(is_prose, draft.paragraphs[:first_heading])):
        return min(first_heading, outlook_start(draft))  # no heading of another year is about it
    prose = [
        n for n, p in enumerate(draft.paragraphs) if is_prose(p) or p.level or p.kind == "title"
    ]
    end = max(prose, default=-1) + 1
    if end and re.match("各位代表|以上", draft.paragraphs[end - 1].text):
        end -= 1
    is_task = subjects()[subject].proposal and subject != SHORTCOMINGS
    return end if is_task else min(end, outlook_start(draft))
