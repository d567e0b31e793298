"""Flag approximate shares (占三成, 接近二十分之一), which change yearly and cannot be recounted."""

import re
from collections.abc import Iterator

from daibiao.papers.reports.reader.carrying import SelectionCarrier
from daibiao.papers.reports.reader.paragraphs import paragraphs_of
from daibiao.papers.reports.reader.setting import NO_TOWN
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit

_N = "[一二三四五六七八九十两]"
_TENTHS = rf"{_N}成(?:半|多)?"
_PARTS = rf"{_N}{{1,3}}分之(?!百){_N}{{1,3}}(?:点{_N})?"
ROUGH_SHARE = f"(?:{_TENTHS}|{_PARTS})"
_SHARE = re.compile(
    rf"(?:{_TENTHS}(?=以上|左右|上下|[，。；、）)的]|$)|{_PARTS})",
    re.MULTILINE,
)
# what the law asks for stays: 超过法定的三分之二, 全体代表过半数
_BY_LAW = re.compile(r"法定|规定|依法|出席|到会|通过|赞成|联名|五分之一以上")
ROUGH_SHARE_MESSAGE = "说的是大约占多少，请按今年的数核对"


def rough_share_edits(text: str) -> Iterator[TextEdit]:
    """Yield edits that flag approximate shares, except in future plans and legal thresholds."""
    has_share = _SHARE.search(text) is not None
    for line in paragraphs_of(text, SelectionCarrier(text, NO_TOWN)) if has_share else ():
        for match in _SHARE.finditer(text, line.start, line.end):
            before = re.split("[，。；]", text[line.start : match.start()])[-1]
            after = re.split("[，。；]", text[match.end() : line.end])[0]
            if not line.selection.plan and not _BY_LAW.search(before + after):
                yield TextEdit(
                    start=match.start(),
                    end=match.end(),
                    text=f"{match[0]}【待核】",
                    is_open=True,
                    why=ROUGH_SHARE_MESSAGE,
                )
