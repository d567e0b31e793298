"""Rule D107: button labels, prompts or chat messages were copied along with the text."""

from collections.abc import Iterator
from functools import lru_cache

from daibiao.lib.date_tokens import DAY_WITHOUT_YEAR, WEEKDAY, YEAR_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.checks.by_line import by_line
from daibiao.text.proofreading.checks.patterns import span_check
from daibiao.text.proofreading.helpers.rows import is_in_a_numbered_row
from daibiao.text.proofreading.helpers.web_vocabulary import (
    FILLER_WORDS,
    SYMBOLS,
    UI_ACTIONS,
    UI_WORDS,
)
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_UI_WORD = lazy_re(UI_WORDS)
_UI_WORD_OR_ACTION = lazy_re(f"{UI_WORDS}|{UI_ACTIONS}")
_UI_PHRASE = lazy_re(f"(?:{UI_WORDS}|{UI_ACTIONS}|{FILLER_WORDS}|{SYMBOLS})+")
_PIECE = lazy_re(
    r"(?:^|(?<=[。！？\n]))[^。！？\n]{3,40}(?=[。！？\n]|$)|[\[【（(][^\[\]【】（()）\n]{2,24}[\]】）)]"
)
_MIN_UI_WORDS = 2
_MIN_LINES = 3
_CACHED_LINES = 5_000
_EXPENSE = lazy_re(
    r"\S{2,12}(?:费[ \u3000\t：]+\S*\d|[｜| \u3000\t]\d{3,}元)|.*\d万元"
)  # 报刊订阅费 8640元
_PRICED_ITEM = lazy_re(r"^[\u4e00-\u9fff]{2,12}[ \u3000]+\d{3,}元?$")  # 电脑及打印机 7000
_MAX_LINE_LENGTH = 40
_MIN_COVERAGE = 0.6
_CLOSING_MARKS = tuple("。；：…”")
_HEADING_MARK = lazy_re(
    r"[（(]?[一二三四五六七八九十\d]{1,3}[）)、.．]|第[一二三四五六七八九十]|附件|[\u4e00-\u9fff]{2,6}[：:]"
)
_SPACED_OR_LATIN = lazy_re(r"[\u4e00-\u9fff\d][ \u3000|｜·]+[\u4e00-\u9fff\d]|[A-Za-z]")
_UI_TOKEN = lazy_re(f"{UI_WORDS}|{UI_ACTIONS}|{FILLER_WORDS}|{SYMBOLS}")


_NAME = r"[\u4e00-\u9fff]{2,4}"
_CHAT = lazy_re(
    r"(?:^|(?<=[。！？\n ]))[@＠][\u4e00-\u9fffA-Za-z][^\n]{0,40}|[@＠](?:所有人"
    r"|全体成员)[^\n。]{0,30}"
    r"|(?:^|(?<=[。！？\n]))[^。！？\n]{0,12}(?:(?<!代表)收到(?:的)?请回(?:复|个)?|看到(?:的)?请回|请回复收到|收到回复|收到请扣)[^\n。]{0,12}[。！]?"
    r"|(?:^|(?<=\n))(?:收到|好的?|好滴|嗯+|哦+|OK|ok|不客气|知道了|在吗|在不在|晚安|早上好)[啦呢吧哈！!～~。，,]{0,3}(?:谢谢|辛苦了?|收到|领导|主席|老师|大家|[我马上就这去改办看，]){0,8}[！!～~。]{0,3}(?=\n|$)"
    r"|[\[［【](?:图片|文件|语音|视频|链接|位置|红包|转账|名片|动画表情|表情|聊天记录|微笑|呲牙|抱拳|玫瑰|强|握手|合十|鼓掌|OK|爱心|捂脸|偷笑|流泪|庆祝|太阳|咖啡|胜利|赞)[\]］】]"
    r"|[^。，\n]{0,12}(?:撤回了一条消息|加入了?群聊|移出了?群聊|修改群名为|拍了拍|以下是?新消息|以上是打招呼的内容|你已添加了|开启了朋友验证|领取了你的红包|消息已发出)[^\n。]{0,20}"
    rf"|(?:^"
    rf"|(?<=\n)){_NAME}[ \u3000:：]+(?:{YEAR_IN_CELL}{DAY_WITHOUT_YEAR}"
    rf"|昨天|前天|今天|{WEEKDAY})[ \u3000]*(?:[上下]午"
    rf"|晚上|凌晨)?[ \u3000]?\d{{1,2}}[:：]\d{{2}}(?:[:：]\d{{2}})?(?=\n|$)"
    rf"|(?:^|(?<=\n))(?:{_NAME}[ \u3000])?(?:昨天|前天|凌晨|星期[一二三四五六日]"
    rf"|\d{{4}}[-/]\d{{1,2}}[-/]\d{{1,2}})[ \u3000]?\d{{1,2}}:\d{{2}}(?::\d{{2}})?(?=\n"
    rf"|$)"
    r"|(?:^|(?<=\n))[- ]*(?:原始邮件|转发邮件|原始信息)[- ]*(?=\n|$)|(?:^"
    r"|(?<=\n))(?:发件人|收件人|发自|来自)[：: ]?[^，。\n]{0,24}(?=\n|$)"
    r"|[（(](?:音乐起|音乐|画外音|字幕|切换|翻页|放PPT|此处停顿|停顿(?![）)][^\n]{0,40}(?:举手|表决|通过|宣布))|语音转文字)[^（()）\n]{0,8}[）)]|(?:^|(?<=\n))(?:由)?(?:扫描全能王|CamScanner|WPS|讯飞)[^，。\n]{0,16}(?=\n|$)"
    r"|(?:^|(?<=[。！？\n]))(?:麻烦|烦请|帮忙|帮我|你|您|亲)[^。！？，\n“”]{0,10}(?:看一?下|看看|改一?下|核对?一?下|发我|发给我|发群里|盖个?章|打印一?下|转一?下|弄一?下|补一?下)[^。\n“”]{0,20}[。！？]?"
    r"|(?:^|(?<=[。！？\n]))(?:这是|这个是|附上?|见附件|先发|发你|发您)[^。！？\n“”]{0,10}(?:初稿|最新版|第[一二三\d]稿|修改稿|改好的|定稿|终稿)[^。\n“”]{0,16}(?:您|你|请|看)[^。\n“”]{0,10}[。！？]?"
)


def _find_phrases(text: str) -> Iterator[tuple[int, int]]:
    for match in _CHAT.finditer(text):
        line = text.rfind("\n", 0, match.start()) + 1
        # 老孟说：“嘛叫心疼？您看看这一地！”
        if text.count("“", line, match.start()) <= text.count("”", line, match.start()):
            yield match.span()
    if _UI_WORD.search(text):
        pieces = _PIECE.finditer(text)
        yield from (piece.span() for piece in pieces if _is_ui_phrase(piece[0]))


_check_phrases = by_line(span_check(_find_phrases))


def check(page: Page) -> Iterator[Hit]:
    hits = [*_check_phrases(page)]
    yield from hits
    lines = page.lines
    if len(lines) < _MIN_LINES:
        return
    strays = [
        line
        for _, line, _ in zip(lines, lines[1:], lines[2:], strict=False)
        if _is_ui_line(line.text) and not is_in_a_numbered_row(page.text, line.start)
    ]
    for line in strays:
        if any(hit.start < line.end and line.start < hit.end for hit in hits):
            continue
        if line.text == lines[0].text:
            continue  # the title again
        if not _PRICED_ITEM.search(line.text):
            yield Hit(line.start, line.end, {"quote": line.text})


@lru_cache(_CACHED_LINES)
def _is_ui_line(text: str) -> bool:
    """Return whether the line is mostly interface words, and neither a sentence nor a heading."""
    if (
        len(text) > _MAX_LINE_LENGTH
        or text.endswith(_CLOSING_MARKS)
        or _HEADING_MARK.match(text)
        or _EXPENSE.match(text)
    ):
        return False
    has_ui_word = _UI_WORD.search(text) or (
        _SPACED_OR_LATIN.search(text) and _UI_WORD_OR_ACTION.search(text)
    )
    if not has_ui_word:
        return False
    covered = sum(len(word) for word in _UI_TOKEN.findall(text))
    return covered >= _MIN_COVERAGE * len(text)


def _is_ui_phrase(piece: str) -> bool:
    """Return whether the text has only interface words, at least two of them distinctive."""
    has_enough = (
        _UI_WORD.search(piece) and len(set(_UI_WORD_OR_ACTION.findall(piece))) >= _MIN_UI_WORDS
    )
    return bool(has_enough and _UI_PHRASE.fullmatch(piece))


RULE = Rule(
    code="D107",
    kind="web_residue",
    name="屏幕上的话",
    level=Level.WARNING,
    message="“{quote}”像是网页、软件或聊天里的话",
    why="从手机和网页上复制时，按钮、提示和别人的留言会一起粘进稿子。",
    authority="网页、文库和聊天软件的界面用语",
    check=check,
    bad=(
        "剩余4页未读，继续阅读",
        "[点赞 12] [收藏] [转发]",
        "@所有人 收到请回复",
        "组织视察3次。\n张明 2024-05-06 14:22\n提出意见20条。",
        "组织视察3次。[图片]提出意见20条。",
    ),
    good=(
        "群众可以登录公众号查看办理结果，在评论区留言。",
        "代表收到通知后请回复乡人大办公室。",
        "意见反馈",
        "会员名单",
    ),
)
