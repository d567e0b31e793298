"""Word's automatic numbering (一、 （一） 1.), which is not stored in the text."""

import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache

from daibiao.text.documents.ooxml import Node, attribute, child, children, value

_DIGITS = "〇一二三四五六七八九"
_CHINESE = {
    "chineseCounting", "chineseCountingThousand", "ideographDigital", "japaneseCounting",
    "taiwaneseCounting", "taiwaneseCountingThousand", "ideographTraditional",
}  # fmt: skip
_CIRCLED_ONE = 0x2460


@dataclass(frozen=True)
class Level:
    start: int
    form: str
    text: str


def format_chinese_number(number: int) -> str:
    """一 to 九十九; beyond that digits, which no heading needs."""
    if number not in range(1, 100):
        return str(number)
    tens, ones = divmod(number, 10)
    front = "" if tens == 0 else "十" if tens == 1 else f"{_DIGITS[tens]}十"
    return front + (_DIGITS[ones] if ones else "")


def format_counter(number: int, form: str) -> str:
    if form in _CHINESE:
        return format_chinese_number(number)
    if form.startswith("decimalEnclosedCircle") and number in range(1, 21):
        return chr(_CIRCLED_ONE + number - 1)
    if form in {"lowerLetter", "upperLetter"} and number in range(1, 27):
        return chr((97 if form == "lowerLetter" else 65) + number - 1)
    return str(number)


class ListNumbering:
    """The counters of one document: its lists, their levels, the styles that belong to lists."""

    def __init__(self, numbering: Node | None, styles: Node | None) -> None:
        self._levels = dict(_lists(numbering))
        self._styles, self._outline = _numbered_and_heading_styles(styles)
        self._counts: dict[str, dict[int, int]] = defaultdict(dict)

    def label(self, paragraph: Node) -> str:
        """What Word would print before this paragraph; counts it."""
        list_id, depth = self._list_and_depth(paragraph)
        levels = self._levels.get(list_id, {})
        if depth not in levels:
            return ""
        counts = self._counts[list_id]
        counts[depth] = counts.get(depth, levels[depth].start - 1) + 1
        for deeper in [d for d in counts if d > depth]:
            del counts[deeper]
        return _format_label(levels, depth, counts)

    def level(self, paragraph: Node) -> int:
        """1 to 4 for a paragraph of Word's outline, by its own mark or by its style; else 0."""
        own = value(paragraph, "pPr", "outlineLvl")
        style = value(paragraph, "pPr", "pStyle") or ""
        return self._outline.get(style, 0) if own is None else _outline_level(own)

    def _list_and_depth(self, paragraph: Node) -> tuple[str, int]:
        style = value(paragraph, "pPr", "pStyle") or ""
        list_id, depth = self._styles.get(style, ("0", 0))
        own = child(paragraph, "pPr", "numPr")
        if own is not None:
            list_id = value(own, "numId") or list_id
            depth = int(value(own, "ilvl") or depth)
        return list_id, depth


def _format_label(levels: dict[int, Level], depth: int, counts: dict[int, int]) -> str:
    """The level's pattern, such as `（%1）`, with the counters in it; a bullet prints nothing."""
    level = levels[depth]
    if level.form in {"bullet", "none"}:
        return ""

    def number(match: re.Match[str]) -> str:
        at = int(match.group(1)) - 1
        known = levels.get(at, level)
        return format_counter(counts.get(at, known.start), known.form)

    return re.sub(r"%(\d)", number, level.text)


def _lists(numbering: Node | None) -> Iterator[tuple[str, dict[int, Level]]]:
    if numbering is None:
        return
    patterns = {
        attribute(each, "abstractNumId"): {
            int(attribute(level, "ilvl") or 0): _level(level) for level in children(each, "lvl")
        }
        for each in children(numbering, "abstractNum")
    }
    for each in children(numbering, "num"):
        yield attribute(each, "numId") or "", patterns.get(value(each, "abstractNumId"), {})


def _level(node: Node) -> Level:
    start = int(value(node, "start") or 1)
    return Level(start, value(node, "numFmt") or "decimal", value(node, "lvlText") or "")


@lru_cache(maxsize=2)  # the copies of one template share their parsed styles
def _numbered_and_heading_styles(
    styles: Node | None,
) -> tuple[dict[str, tuple[str, int]], dict[str, int]]:
    return dict(_list_styles(styles)), dict(_headings(styles))


def _list_styles(styles: Node | None) -> Iterator[tuple[str, tuple[str, int]]]:
    if styles is None:
        return
    for style in children(styles, "style"):
        list_id = value(style, "pPr", "numPr", "numId")
        if list_id:
            depth = int(value(style, "pPr", "numPr", "ilvl") or 0)
            yield attribute(style, "styleId") or "", (list_id, depth)


def _headings(styles: Node | None) -> Iterator[tuple[str, int]]:
    """The styles that Word calls headings; the document's title is none."""
    if styles is None:
        return
    for style in children(styles, "style"):
        named = re.fullmatch(
            r"(?:heading|标题) ?([1-4])", value(style, "name") or "", re.IGNORECASE
        )
        outline = value(style, "pPr", "outlineLvl")
        level = int(named[1]) if named else _outline_level(outline or "")
        if level:
            yield attribute(style, "styleId") or "", level


def _outline_level(text: str) -> int:
    """Word counts its outline from 0, and 9 is plain text."""
    return int(text) + 1 if text in {"0", "1", "2", "3"} else 0
