"""Find placeholders for a name, a year or a session: XXX镇, xx村, 20xx年, 第×届, XXX＼XXX."""

import re
from bisect import bisect, bisect_left
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import repeat

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.quantities.notation import CROSSES, FIRST_OF_A_MARK, MARK, MARK_BEGINS
from daibiao.text.prose.quantities.slots import Slot, find_slots

_SPACE = r"[^\S\t\n]?"  # a blank never reaches into the next cell or line
_PLACEHOLDER = (
    rf"(?=[某oO]|{MARK_BEGINS})(?:(?!#){MARK}|(?:某[某]?)(?=[镇乡县区市村])|○{{1,20}}"
    r"|[oO0]{3,20}(?=[镇乡县区市村]))"
)
_YEAR = lazy_re(
    rf"{MARK_BEGINS}(?:(?:19|20)[\d{CROSSES}*_＿○□]?[{CROSSES}*_＿○□]{{1,3}}|{MARK}|\b20\d?(?=年))(?={_SPACE}年)"
)
_DAY = lazy_re(rf"{MARK_BEGINS}{MARK}(?={_SPACE}(?:月|日(?![报志常前益])|号(?![召文角码称])))")
_GAP = "[ \u3000\xa0]{1,20}+"
BLANK_DAY = lazy_re(rf"{MARK_BEGINS}{MARK}月(?:{MARK}日)?|{_GAP}月{_GAP}日")
# 填报日期：　　年　月　日
_GAPS_OF_A_DATE = lazy_re(rf"(?<=\S)(?:{_GAP}(?=年{_GAP}月)|(?<=年){_GAP}月{_GAP}日)")
# 2026年第　　季度
BLANK_QUARTER = lazy_re(rf"(?:(?<=第)|(?<=\d年))(?:{_GAP}|{MARK}|[（(]{_GAP}[）)])(?=季度)")
_TERM = lazy_re(
    rf"{MARK_BEGINS}(?:(?<=第){MARK}(?={_SPACE}(?:[届次]|(?:代表)?小组|选区))"
    rf"|{MARK}(?={_SPACE}[届大次](?:会|人|三|一|二|四|中|代|$|[，。])))"
)
_SEPARATOR = rf"{_SPACE}[＼\\/／、，]{_SPACE}"
# Each further name is atomic: ○○ is a placeholder in two ways, so a list of them in 2ⁿ.
_HOMES = lazy_re(
    rf"{_PLACEHOLDER}(?:{_SPACE}村|社区)?"
    rf"(?>{_SEPARATOR}{_PLACEHOLDER}(?:村|社区)?(?={_SEPARATOR}|[等“\"人代]))*"
    r"(?=(?:等[^，。；\n]{0,8}?)?[“\"]?(?:人大)?代表(?:之家|联络站|工作站|联络室))"
)
_NAME = lazy_re(rf"{_PLACEHOLDER}")
# The first character of any pattern above, so that the text is scanned only once. Digits match only
# where they are not a plain number.
_MAY_BEGIN = lazy_re(
    rf"[某oO{FIRST_OF_A_MARK}](?:(?<!\d)|(?=\d{{0,9}}\.?[{CROSSES}*_＿○□]|0\d?年|[oO0]{{2}}))"
)
_TOWN = lazy_re(rf"{_SPACE}(?:镇|乡|街道|人大|党委|政府|党工委)")
_VILLAGE = lazy_re(rf"{_SPACE}(?:村|社区|居委)")
_OTHER_PLACE = lazy_re(rf"{_SPACE}[县区市省]")
_PERSONAL_LABEL = lazy_re(r"(?:姓名|性别|民族|籍贯|学历|文化程度|政治面貌|职务)[：:]?\Z")
_VALID_PRECEDING = lazy_re(r"[^0-9A-Za-z.@_*+&-]$")
_RUNNING_TEXT = lazy_re(r"[\u4e00-\u9fff”》、，。；）)\s：:]|$")


@dataclass(frozen=True, kw_only=True)
class NameBlank:
    """`kind`: town, village, place, home_names, year, quarter, date, term or name."""

    start: int
    end: int
    text: str
    kind: str


def find_name_blanks(text: str, slots: Iterable[Slot] | None = None) -> tuple[NameBlank, ...]:
    """Return the placeholders of `text` that no quantity slot takes, in order.

    `slots` are those of `text`, where they are known already.
    """
    quantity_slots = find_slots(text) if slots is None else slots
    taken = [(slot.start, slot.end) for slot in quantity_slots if slot.is_placeholder]
    starts = [start for start, _ in taken]
    blanks: list[NameBlank] = []
    for blank in sorted(_candidates(text), key=lambda b: (b.start, -b.end)):
        last = blanks[-1].end if blanks else 0
        near = taken[max(0, bisect(starts, blank.start) - 1) : bisect_left(starts, blank.end)]
        if blank.start >= last and not any(blank.start < end for _, end in near):
            blanks.append(blank)
    return tuple(blanks)


def with_whole_days(text: str, blanks: Iterable[NameBlank]) -> Iterator[NameBlank]:
    """Yield the blanks with X月X日 as one."""
    end = 0
    for blank in blanks:
        if blank.start >= end:
            day = BLANK_DAY.match(text, blank.start) if blank.kind == "date" else None
            end = day.end() if day else blank.end
            yield _blank(day, "date") if day else blank


def _candidates(text: str) -> Iterator[NameBlank]:
    starts = [match.start() for match in _MAY_BEGIN.finditer(text)]
    for pattern, kind in ((_HOMES, "home_names"), (_YEAR, "year"), (_DAY, "date"), (_TERM, "term")):
        for match in _matches(pattern, text, starts):
            yield _blank(match, kind)
    for match in _GAPS_OF_A_DATE.finditer(text):
        yield _blank(match, "date")
    for match in BLANK_QUARTER.finditer(text) if "季度" in text else ():
        yield _blank(match, "quarter")
    for match in _matches(_NAME, text, starts):
        if _is_name_placeholder(text, match):
            yield _blank(match, _kind(text, match))


def _matches(pattern: re.Pattern[str], text: str, starts: list[int]) -> Iterator[re.Match[str]]:
    """Like `finditer`, but try only the offsets in `starts`."""
    end = 0
    for match in filter(None, map(pattern.match, repeat(text), starts)):
        if match.start() >= end:
            end = match.end()
            yield match


def _is_name_placeholder(text: str, match: re.Match[str]) -> bool:
    before = text[max(0, match.start() - 1) : match.start()]
    after = text[match.end() : match.end() + 1]
    if match[0] in {"+", "-", "?", "？"} or set(match[0]) <= set("?？-#★☆●◆◇▲△■◻▢"):
        return False
    if match[0] == "×" and before.isalpha() and after == "”":
        return False  # part of a quoted name, like the plus in “互联网+”
    at_start = not before or before == "\n"
    if len(match[0]) == 1 and _kind(text, match) == "name" and match[0] not in "\u00d7○":
        # A single X is a letter and a single □ a tick box, unless it is all that follows a label.
        has_label = _PERSONAL_LABEL.search(text, max(0, match.start() - 6), match.start())
        return bool(has_label) and (after == "族" or not after.isalnum())
    return (at_start or bool(_VALID_PRECEDING.search(before))) and bool(_RUNNING_TEXT.match(after))


def _kind(text: str, match: re.Match[str]) -> str:
    rest = text[match.end() : match.end() + 4]
    if _TOWN.match(rest):
        return "town"
    if _VILLAGE.match(rest):
        return "village"
    return "place" if _OTHER_PLACE.match(rest) else "name"


def _blank(match: re.Match[str], kind: str) -> NameBlank:
    return NameBlank(start=match.start(), end=match.end(), text=match[0], kind=kind)
