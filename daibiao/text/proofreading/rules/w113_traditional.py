"""Rule W113: the text contains traditional characters: 會议, 選舉."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.prose.normalization.pinyin_and_traditional import traditional_words

_HAN = lazy_re("[\u4e00-\u9fff]")
# Beyond this count, and one in this many characters, traditional script is intentional.
_MAX_STRAY_WORDS = 20


def check(page: Page) -> Iterator[Hit]:
    found = list(traditional_words(page.text))
    if len(found) > _MAX_STRAY_WORDS and len(found) * _MAX_STRAY_WORDS > len(
        _HAN.findall(page.text)
    ):
        return
    for start, end, right in found:
        yield Hit.replacing(start, end, {"quote": page.text[start:end], "right": right}, right)


RULE = Rule(
    code="W113",
    kind="typo",
    name="繁体字",
    level=Level.WARNING,
    message="“{quote}”是繁体字，应为“{right}”",
    why="从别处复制来的字常带着繁体，公文用规范汉字。",
    authority="《中华人民共和国国家通用语言文字法》第九条；《通用规范汉字表》",
    check=check,
    bad=("會议通过了决议。", "組織代表视察。"),
    good=("会议通过了决议，组织代表视察。", "著名作家乾隆年间到此。"),
)
