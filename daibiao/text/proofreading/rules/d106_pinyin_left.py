"""Rule D106: pinyin is left in the text: 代表之家jia每周开放, 组织daibiao视察."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.proofreading.words import lines

_LETTERS = lazy_re(r"(?<=[\u4e00-\u9fff，。；、])[a-z]{2,18}(?=[\u4e00-\u9fff，。；、])")
_MAX_SYLLABLE_LENGTH = 6
_MIN_LENGTH = 5
_ENGLISH_WORDS = frozenset({"china", "panda", "python", "manage", "banana"})


def check(page: Page) -> Iterator[Hit]:
    for match in _LETTERS.finditer(page.text):
        neighbours = page.text[match.start() - 1] + page.text[match.end()]
        characters = _characters_by_sound().get(match[0], "")
        is_candidate = len(match[0]) >= _MIN_LENGTH and match[0] not in _ENGLISH_WORDS
        if any(character in characters for character in neighbours) or (
            is_candidate and _is_pinyin(match[0])
        ):
            yield Hit(*match.span(), {"quote": match[0]})


def _is_pinyin(letters: str) -> bool:
    """Return whether the letters split wholly into two or more syllables."""
    reached = {0}
    for at in range(len(letters)):
        if at in reached:
            ends = range(at + 2, min(at + _MAX_SYLLABLE_LENGTH, len(letters)) + 1)
            reached.update(end for end in ends if letters[at:end] in _characters_by_sound())
    return len(letters) in reached and letters not in _characters_by_sound()


@cache
def _characters_by_sound() -> Mapping[str, str]:
    rows = (line.split(" ") for line in lines("same_sound"))
    return {sound: "".join(characters) for sound, *characters in rows}


RULE = Rule(
    code="D106",
    kind="encoding_garbage",
    name="拼音残留",
    level=Level.WARNING,
    message="“{quote}”像是输入时没有选上的拼音",
    why="输入法没有选字，拼音就留在了句子里。",
    authority="《汉语拼音方案》；输入法常见失误",
    check=check,
    bad=("代表之家jia每周开放两次。", "组织daibiao视察。"),
    good=("发送到公众号app，连上wifi，附件为xlsx文件。", "推行“1+n”模式，用5g网络。"),
)
