"""Rule C106: a paragraph ends in a comma or no mark, while the others end in a full stop."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.prose.spans import Span

# 一、加强学习，提高能力 is a heading and ends without a mark; an article does not
LETTER_CLOSING = lazy_re("(?:此致|[敬谨恭顺遥并]?祝|[顺即]颂)$")
_RUNNING_TEXT = lazy_re(r"^第[一二三四五六七八九十\d]{1,4}条|。|(?:[^，；]{4,120}[，；]){3}")
_CLAUSES = lazy_re("[，。；].")
_CLOSING_MARKS = tuple("。！？；：…”）)")
_PAUSE = tuple("，、")
_MIN_PROSE_LENGTH = 12
_MIN_CLOSED_LINES = 3
_MIN_CLOSED_RATIO = 0.75
_NO_PROSE = lazy_re(
    r"(?:联系|电话|地址|邮编|附件?|时间|地点|主持|出席|列席|记录|参加|缺席|请假|主送|抄送|来源|作者|备注|注)[\u4e00-\u9fff]{0,3}[：:]"
)
_CELL_SEPARATORS = ("\t", "|", "｜", "  ")


def check(page: Page) -> Iterator[Hit]:
    """Report unclosed paragraphs only if most are closed, which excludes hard-wrapped text."""
    paragraphs = [line for line in page.lines if _is_prose(line)]
    closed = sum(line.text.endswith(_CLOSING_MARKS) for line in paragraphs)
    is_only_one = len(paragraphs) - closed == 1
    if closed < _MIN_CLOSED_LINES - is_only_one or (
        closed < _MIN_CLOSED_RATIO * len(paragraphs) and not is_only_one
    ):
        return
    for line in paragraphs:
        if not line.text.endswith(_CLOSING_MARKS):
            start = line.end - (3 if line.text.endswith(_PAUSE) else 2)
            quote = page.text[start : line.end]
            replacement = quote.rstrip("".join(_PAUSE)) + "。"
            yield Hit(start, line.end, {"quote": quote}, suggestion="。", replacement=replacement)


def _is_prose(line: Span) -> bool:
    text = line.text
    if len(text) < _MIN_PROSE_LENGTH or LETTER_CLOSING.search(text[-_MIN_PROSE_LENGTH:]):
        return False
    if _NO_PROSE.match(text) or any(map(text.__contains__, _CELL_SEPARATORS)):
        return False
    if text.endswith((*_CLOSING_MARKS, *_PAUSE)):
        return bool(_CLAUSES.search(text))
    return "\u4e00" <= text[-1] <= "\u9fff" and bool(_RUNNING_TEXT.search(text))


RULE = Rule(
    code="C106",
    kind="punctuation",
    name="段末没有句号",
    level=Level.WARNING,
    message="“{quote}”：这一段话没有用句号收尾",
    why="删改段末的句子时，句号常常一起删掉。",
    authority="GB/T 15834—2011 标点符号用法：句末用句号",
    check=check,
    bad=(
        (
            "第一条 为了规范工作，制定本制度。\n第二条 代表应当按时参加活动，不得无故缺席。\n"
            "第三条 活动情况记入档案，每年公布。\n第四条 本制度自2023年4月1日起施行"
        ),
        (
            "主席团召开会议，听取报告。\n兄弟俩商定母亲轮流住，每次住三个月，\n"
            "北岔村两户为地界争执，代表到场丈量。\n两户握手言和，当场写了协议。"
        ),
    ),
    good=(
        "主席团召开会议，听取报告。\n一、加强学习，提高能力\n走访选民，收集意见。",
        (
            "第一条 为了规范工作，制定本制度。\n第二条 代表应当按时参加活动，不得无故缺席。\n"
            "第三条 活动情况记入档案，每年公布。\n第四条 本制度自2023年4月1日起施行。"
        ),
        (
            "主席团召开会议，听取报告，审\n议了预算，提出三条意见，要\n"
            "求镇政府办理，按时答复代表。\n代表们表示满意，愿意继续监督。"
        ),
        (
            "主席团召开会议，听取报告。\n走访选民，收集意见。\n答复代表，公开结果。\n"
            "石桥镇人大主席团，2024年"
        ),
    ),
)
