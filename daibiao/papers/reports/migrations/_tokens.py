"""Read a sentence as earlier releases stored it in a note: 举办培训【14#training.sessions】场次."""

import re
from typing import Any

_SINGLE_CODE = r"[a-z0-9_]+(?:\.[a-z0-9_]+)+(?:@[a-z0-9_]+=[^\s【】#/@=]++)*"
_CHIP = rf"【((?:\\.|[^【】#\\\n])*)#({_SINGLE_CODE}(?:\+{_SINGLE_CODE})*)(?:/([万亿]))?】"


def read_sentence(text: str) -> tuple[Any, ...]:
    """Return its words and chips."""
    from daibiao.papers.reports.drafts.draft import Chip, merge_text  # noqa: PLC0415 - every start loads the migrations

    pieces: list[str | Chip] = []
    at = 0
    for token in re.finditer(_CHIP, text):
        words = re.sub(r"\\([【】#\\])", r"\1", token[1]).strip()
        pieces += (text[at : token.start()], Chip(token[2], words, token[3] or ""))
        at = token.end()
    return merge_text([*pieces, text[at:]])
