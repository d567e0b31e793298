"""Which sentences of a report on 2024 are marked as dated when it is renewed for 2025."""

import re

from daibiao.papers.reports.uploads.renewing.last_years import find_dated_sentences
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit


def marked_in(text: str) -> set[str]:
    return {matter.text for matter in find_dated_sentences(text, 2025, "青山镇", [])}


def is_marked_when_counted(sentence: str, figure: str = "presidium.meetings") -> bool:
    """Every 0 stands for a number, and the first one is counted anew."""
    text = "镇人大2024年工作总结\n" + re.sub(r"(?<!\d)0(?!\d)", "12", sentence)
    at = text.find("12", text.index("\n"))
    edits = [TextEdit(start=at, end=at + 2, text="9", figure=figure)] if at > 0 else []
    return any(find_dated_sentences(text, 2025, "青山镇", edits))
