"""Recognise the parts of a news item that are not its prose: masthead, byline and headline."""

from __future__ import annotations

from daibiao.lib.lazy_regex import lazy_re

MAX_HEADLINE_LENGTH = 50
BYLINE = lazy_re(
    r"(?:来源|发[布表稿]时间|发布日期|更新时间|作者|浏览|点击|阅读|编辑|审核)(?:次数|量|数)?[：:]"
    r"|^(?:时间|日期)[：:]20\d\d-\d\d-\d\d(?![^，。]*[，。])"
    # the stamp of a web page
    r"|^(?:时间|日期)?[：:]?20\d\d[/.-]\d\d?[/.-]\d{3,4}[:：]\d\d(?![^，。]*[，。])"
)
MASTHEAD = lazy_re(
    r"(?:简报|信息|动态)$|^[（(]?(?:\d{4}年)?(?:总)?第.{1,4}期|编印?$|^内部"
    r"|^(?:.{0,14}(?:办公室|主席团|人大|编))?(?:\d{4}年\d{1,2}月(?:\d{1,2}日)?)?$"
)
_SENTENCE = lazy_re(r"。|[：:]$|^\S{2,4}[：:]\d|\d[日号].*，")
_WIDE_STOPS = {",": "，", ";": "；", ":": "："}
_NARROW_STOP = lazy_re(r"(?<![ -~])[,;:]|[,;](?![ -~])")
# A line that lists everybody, unlike 张三等参加.
ROLL = lazy_re(
    r"(?m)(?:^|(?<=。))(?P<label>参加|参会|出席|到会|到场|请假)(?:人员?|代表)?\s*[：:]"
    r"\s*(?P<names>[^。\n]+)"
)


def is_furniture(line: str) -> bool:
    """Return whether the line belongs to a masthead or a byline."""
    bare = "".join(line.split())
    return bool(BYLINE.search(bare) or MASTHEAD.search(bare))


def may_be_headline(line: str) -> bool:
    return len(line) <= MAX_HEADLINE_LENGTH and not _SENTENCE.search(line)


def widen_stops(text: str) -> str:
    """Return the text with full-width stops between Chinese words, where web pages have narrow."""
    return _NARROW_STOP.sub(lambda stop: _WIDE_STOPS[stop[0]], text)
