"""Rule L105: a list names an item twice: 东河村、西河村、南河村、东河村."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_LIST = lazy_re(r"[\u4e00-\u9fff“”]{2,20}(?:(?:、|以及|和|及|与)[\u4e00-\u9fff“”]{2,20}){2,60}")
_ITEM_SEPARATOR = lazy_re("、|以及|(?<=[^不平温])和(?!平|谐|睦|解)|及(?!时|格)|与(?!会)")
_CONJUNCTION = lazy_re("[和及与]")
_TITLES = lazy_re("(?:《[^《》\n]{1,40}》[、和及]?){2,40}")
_TITLE = lazy_re("《[^《》]+》")
# 察看了东河村: what leads into a list
_BEFORE_LIST = frozenset("了有在到对是为括于看访由向给从以过叫问")
_AFTER_LIST = frozenset("的等，。；和及共各一两三四五六七八九十")
MIN_ITEM_LENGTH = 2


def check(page: Page) -> Iterator[Hit]:
    if page.document.is_regulation:
        return
    for match in _TITLES.finditer(page.text):
        yield from _find_repeats(
            [(m.start() + match.start(), m[0]) for m in _TITLE.finditer(match[0])]
        )
    for match in _LIST.finditer(page.text):
        found = [*_find_repeats(list(_split_items(page.text, match)))]
        if not all(_ends_each_part(match[0], page.text[hit.start : hit.end]) for hit in found):
            yield from found


def _ends_each_part(words: str, item: str) -> bool:
    """Return True for 道路的建设和管理、水渠的建设和管理."""
    parts = [part for part in words.split("、") if item in part]
    return len(parts) > 1 and all(_CONJUNCTION.search(part) for part in parts)


def _find_repeats(items: list[tuple[int, str]]) -> Iterator[Hit]:
    seen: set[str] = set()
    for start, item in items:
        if item in seen:
            yield Hit(start, start + len(item), {"quote": item}, suggestion="删去重复或改为别的")
        seen.add(item)


def _split_items(text: str, match: re.Match[str]) -> Iterator[tuple[int, str]]:
    """Yield (offset, item), trimming the verb before the first item and the words after the
    last.
    """
    start, parts = match.start(), list[tuple[int, str]]()
    for part in _ITEM_SEPARATOR.split(match[0]):
        at = text.index(part, start)
        parts.append((at, part))
        start = at + len(part)
    first, last = parts[0], parts[-1]
    inner = {item for _, item in parts[1:-1] if len(item) >= MIN_ITEM_LENGTH}
    inner |= {last[1][:size] for size in range(MIN_ITEM_LENGTH, len(last[1]) + 1)} & set(
        _suffixes_of(first[1])
    )
    for item in sorted(inner, key=len):
        before = first[1].removesuffix(item)
        if before != first[1] and before and before[-1] in _BEFORE_LIST:
            first = (first[0] + len(before), item)
    after = text[match.end() : match.end() + 1]
    for item in inner | {first[1]}:
        rest = last[1].removeprefix(item)
        if rest != last[1] and (rest or after)[:1] in _AFTER_LIST:
            last = (last[0], item)
    yield from (first, *(part for part in parts[1:-1] if len(part[1]) >= MIN_ITEM_LENGTH), last)


def _suffixes_of(words: str) -> Iterator[str]:
    return (words[at:] for at in range(len(words) - MIN_ITEM_LENGTH + 1))


RULE = Rule(
    code="L105",
    kind="listed_twice",
    name="列举重复",
    level=Level.WARNING,
    message="“{quote}”在同一个列举里出现了两次",
    why="名单里重复一个，就漏了另一个，数目也对不上。",
    authority="《党政机关公文处理工作条例》第十九条、第二十条（起草和审核的要求）",
    check=check,
    bad=(
        "察看了杨家湾村、石嘴村、马营村、杨家湾村的撂荒地。",
        "参加评议的有财政所、司法所、林业站、司法所和畜牧站。",
        "订阅《人大研究》《人民代表报》《人大研究》等报刊。",
    ),
    good=(
        "察看了杨家湾村、石嘴村、马营村的撂荒地。",
        "老代表、新代表、代表家属参加。",
        "加强道路的建设和管理、水渠的建设和管理。",
        "镇党委、镇政府、镇人大、镇政府办公室。",
    ),
)
