"""Find the articles of a regulation, whose numbers are thresholds rather than counts."""

from __future__ import annotations

import re
from collections.abc import Iterable

from daibiao.lib.numerals import NUMERAL

_ARTICLE = re.compile(
    rf"[\s#*]*第[{NUMERAL}0-9]+条(?:之[{NUMERAL}]+)?(?:[\s:：、]|[^，。的款第和至、]|$)"
)
_LAST_ARTICLE = re.compile(r"自[^，。]{0,24}(?:起)?(?:施行|执行|实施|生效)")
_TITLE = re.compile(r"(?:规定|办法|条例|细则|规则|决定|制度|守则)(?:[（(][^）)]*[)）])?$")
_TITLE_LINES = 3
_MIN_OBLIGATIONS = 5
# one line that begins so may be a quotation
_MIN_ARTICLES = 2


def flag_articles(paragraphs: Iterable[str]) -> list[bool]:
    """Return, for each paragraph, whether it is part of a regulation.

    A regulation runs from its first article to the one that puts it in force. Without numbered
    articles it is recognised by its title and wording, and covers the whole text.
    """
    lines = list(paragraphs)
    if sum(1 for line in lines if _ARTICLE.match(line)) < _MIN_ARTICLES:
        return [_is_regulation(lines)] * len(lines)
    inside, flags = False, []
    for line in lines:
        opens = bool(_ARTICLE.match(line))
        inside = inside or opens
        flags.append(inside)
        if opens and _LAST_ARTICLE.search(line):
            inside = False
    return flags


def _is_regulation(lines: list[str]) -> bool:
    named = any(_TITLE.search(line.strip()) for line in lines[:_TITLE_LINES])
    return named and sum(line.count("应当") for line in lines) >= _MIN_OBLIGATIONS
