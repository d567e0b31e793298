"""Recognise the parts of a news item that are not its prose: masthead, byline and headline."""

from daibiao.lib.date_tokens import MONTH_OR_DAY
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
    rf"|^(?:.{{0,14}}(?:办公室|主席团|人大|编))?(?:\d{{4}}年{MONTH_OR_DAY})?$"
)
_AUTHOR = lazy_re(r"[（(]?(?:作者|通讯员|供稿|撰稿)")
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


def is_author_line(line: str) -> bool:
    """Return whether the line says who wrote the item, and has no stamp of a web page."""
    return bool(_AUTHOR.match(line)) and not any(map(str.isdigit, line))


def split_headline(material: str) -> tuple[str, tuple[str, ...]]:
    """Return the headline and paragraphs. A paper has its own head, so the masthead stays out."""
    lines = [line.strip() for line in material.splitlines() if line.strip()]
    first = next((at for at, line in enumerate(lines) if "。" in line), 0)
    # The cells of a masthead that was set as a table stand in one line.
    heads = [line for line in lines[:first] if not any(map(is_furniture, line.split("\t")))]
    headline = next(filter(may_be_headline, heads), "")
    below = lines[lines.index(headline) + 1 :] if headline else lines
    return headline, tuple(line.replace("\t", "\u3000") for line in below)


def widen_stops(text: str) -> str:
    """Return the text with full-width stops between Chinese words, where web pages have narrow."""
    return _NARROW_STOP.sub(lambda stop: _WIDE_STOPS[stop[0]], text)
