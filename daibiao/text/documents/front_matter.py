"""The lines above the text of a paper: corner note, 版头, title, subtitles, addressee."""

import re
from collections.abc import Sequence

from daibiao.lib.date_tokens import ANY_DAY, ANY_MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.documents.outline import is_heading, parse_numbering
from daibiao.text.documents.paper import Part

MAX_TITLE_CHARS = 60
MAX_LINE_CHARS = 30  # of a title in several lines, of a signature
MAX_CORNER_CHARS = 24
MAX_LINES = 4  # of a title, of a corner note
_BLANK = "0-9XxＸ×*＊_＿〇Oo"
_NUMERALS = "一二三四五六七八九十〇零○"
_COUNT = rf"[\d{_NUMERALS}]{{1,3}}"
DATE = lazy_re(
    rf"[{_BLANK}\s]{{1,8}}年[{_BLANK}\s]{{1,4}}月(?:[{_BLANK}\s]{{1,4}}日)?"
    f"|[{_NUMERALS}]{{4}}年{ANY_MONTH}(?:{ANY_DAY})?"
    r"|20\d\d\.\d{1,2}\.\d{1,2}"
)
BODY_NAME = lazy_re(
    r"(?:政府|主席团|委员会|常委会|办公室|办事处|大会|人大|工委|党委|秘书处|[办站所局组])(?:[（(]盖?章[）)])?$"
)
ANNEX = lazy_re(rf"附\s*[件表录]\s*({_COUNT}(?:[-－.]\d{{1,2}})?)?(?:\s*[：:]\s*|\s+|$)")
# the word that says what kind of paper it is
_KINDS = (
    "报告|总结|汇报|方案|通知|规定|办法|条例|细则|讲话|致辞|发言|函|简报|简况|纪要|决议|决定|公告|公报"
    "|请示|批复|说明|名单|主持词"
)
_ENDS_IN_KIND = lazy_re(rf"(?:{_KINDS}|表|清单)(?:[（(][^（）()]{{1,8}}[）)])?$")
TITLE_END = lazy_re(
    rf"(?:{_KINDS}|计划|要点|意见|制度|材料|情况|工作|议程|安排|回顾|节录）|草案）|稿）|(?<!代)表|清单)$"
)
_SUBTITLE = lazy_re(
    r"[—－–-]{1,2}|[（(].*(?:会议|通过|修正|年|月|日)|[（(][^（）()]{0,8}(?:书面|草案|稿|摘要)[^（）()]{0,4}[）)]$"
)
# 镇人大主席　王建国: whoever speaks stands between title and 各位代表
_SPEAKER = lazy_re(
    r"(?:[\u4e00-\u9fffXx×＊*]{2,24}(?:主席|主任|镇长|乡长|书记|代表|委员|组长)[ \u3000]*)?"
    r"[\u4e00-\u9fff·Xx×＊*]{1,4}(?:[ \u3000]+[\u4e00-\u9fffXx×＊*]{1,2})?"
)
SIGNER = lazy_re(r"\s*签\s*发\s*人\s*[：:]\s*")
_NUMBER = lazy_re(
    rf"[\u4e00-\u9fffXx×]{{1,12}}\s*[〔\[【（(﹝［][{_BLANK}\s]{{2,6}}[〕\]】）)﹞］]\s*第?[{_BLANK}\s]{{0,6}}号"
    rf"(?:{SIGNER.pattern}.{{0,20}})?"
)
_CORNER = lazy_re(
    rf".*(?:(?:会议?|参阅)(?:文件|材料|资料)|(?:文件|材料|资料)\s*(?:之{_COUNT}|[（(]?{_COUNT}[）)]?))[）)]?"
    rf"|[（(]?(?:内部(?:资料|文件|材料)|注意保[存密]|会后收回|[秘机绝]密|[特加]急).{{0,12}}"
    rf"|\d{{6}}|{ANNEX.pattern}"
)


def classify_head(lines: Sequence[str]) -> list[Part]:
    """Return the parts of the lines above the title; none if no title follows."""
    corner = _corner_length(lines)
    parts = [*[Part.CORNER] * corner, *_letterhead(lines[corner:])]
    below = lines[len(parts) : len(parts) + 1]
    is_titled = bool(below) and may_be_title(below[0]) and not _is_subtitle(below[0])
    return parts if is_titled else []


def _corner_length(lines: Sequence[str]) -> int:
    """Count the lines of a corner note, known by its last: 镇十九届人大三次 / 会议材料之六."""
    count = 0
    for number, line in enumerate(lines[:MAX_LINES], 1):
        if len(line) > MAX_CORNER_CHARS or not may_be_title(line.rstrip("：:")):
            break
        if _CORNER.fullmatch(line):
            count = number
        elif TITLE_END.search(line) or _NUMBER.fullmatch(line):
            break
    return count


def _letterhead(lines: Sequence[str]) -> list[Part]:
    """The number may stand alone: the mark is often a picture, or printed on the sheet."""
    marks = 0
    while marks < min(len(lines), MAX_LINES) and _may_be_mark(lines[marks]):
        marks += 1
    if lines[marks:] and _NUMBER.fullmatch(lines[marks]):
        is_signed = bool(lines[marks + 1 :]) and SIGNER.match(lines[marks + 1]) is not None
        return [*[Part.MARK] * marks, *[Part.NUMBER] * (1 + is_signed)]
    last = next((n for n, line in enumerate(lines[:marks], 1) if _is_document_mark(line)), 0)
    return [Part.MARK] * last


def _may_be_mark(line: str) -> bool:
    is_short = len(line) <= MAX_LINE_CHARS * 2 and may_be_title(line) and "关于" not in line
    return is_short and bool(_is_document_mark(line) or BODY_NAME.search("".join(line.split())))


def _is_document_mark(line: str) -> bool:
    """青石镇人大主席团文件, also spread with spaces."""
    words = "".join(line.split()).replace("（", "").replace("）", "")
    issuer = words.removesuffix("文件")
    return issuer != words and (not issuer or BODY_NAME.search(issuer) is not None)


def classify_front_matter(lines: Sequence[str], *, is_annex: bool = False) -> list[Part]:
    """Title, subtitles and addressee; of an attachment also its label, which may hold the title."""
    label = ANNEX.match(lines[0]) if is_annex else None
    parts = [Part.ANNEX] if label else []
    if not label or label.end() == len(lines[0]):
        title = _title_length(lines[len(parts) :])
        if not title:
            return parts
        parts += [Part.ANNEX_TITLE if is_annex else Part.TITLE] * title
    while (rest := lines[len(parts) :]) and (_is_subtitle(rest[0]) or _is_speaker(rest)):
        parts.append(Part.SUBTITLE)
    return [*parts, Part.ADDRESSEE] if rest and _is_address(rest[0]) else parts


def _title_length(lines: Sequence[str]) -> int:
    """Count the title's lines; it runs up to the word that names the kind of paper."""
    if not lines or not may_be_title(lines[0]):
        return 0
    count = 1
    for number, line in enumerate(lines[1:MAX_LINES], 2):
        so_far = lines[count - 1]
        if _ENDS_IN_KIND.search(so_far) and not line.startswith("的") and TITLE_END.search(so_far):
            break
        if len(line) > MAX_LINE_CHARS or not may_be_title(line) or _is_subtitle(line):
            break
        is_next = number == count + 1
        if TITLE_END.search(so_far):
            # 关于开展代表工作 / 情况的报告
            is_open = "关于" in "".join(lines[:count]) and "的" not in so_far
            continues = _ENDS_IN_KIND.search(line) and (
                is_open or line.startswith("的") or _is_kind(line)
            )
        else:
            is_named = _ENDS_IN_KIND.search(line) or (is_next and TITLE_END.search(line))
            continues = is_named and (is_next or not is_heading(line) or line.endswith("总结"))
        count = (
            number if continues and not _is_table_caption(line, lines[number:], lines[0]) else count
        )
    return count


def _is_kind(line: str) -> bool:
    return re.fullmatch(f"(?:情况|工作)?的?(?:{_KINDS})", line) is not None


def _is_table_caption(line: str, below: Sequence[str], first: str) -> bool:
    """Whether it is the caption of the first table, unless the title has only named who writes."""
    is_caption = line.endswith(("表", "清单")) and bool(below)
    return is_caption and not (BODY_NAME.search(first) or "\t" in below[0])


def may_be_title(text: str) -> bool:
    is_short = len(text) <= MAX_TITLE_CHARS and not text.endswith(tuple("。；：:，！"))
    return is_short and "\t" not in text and not parse_numbering(text)


def _is_subtitle(text: str) -> bool:
    is_short = len(text) <= MAX_TITLE_CHARS and not text.endswith("。") and "\t" not in text
    is_one = _SUBTITLE.match(text) or DATE.fullmatch(text) or _NUMBER.fullmatch(text)
    return is_short and bool(is_one) and not parse_numbering(text)


def _is_speaker(lines: Sequence[str]) -> bool:
    """The speaker is known by the salutation that follows, at once or below the day."""
    below = next((line for line in lines[1:MAX_LINES] if not _is_subtitle(line)), "")
    return _is_address(below) and _SPEAKER.fullmatch(lines[0]) is not None


def _is_address(text: str) -> bool:
    return len(text) <= MAX_TITLE_CHARS and text.endswith(("：", ":")) and not parse_numbering(text)
