"""Rule C105: a space stands inside a word: 代表 们认真审议."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.proofreading.words import column
from daibiao.text.prose.segmentation import rarity

_GAP = lazy_re(r"(?<=[\u4e00-\u9fff])[ \u3000](?=[\u4e00-\u9fff])")
_ARTICLE = lazy_re(r"第[一二三四五六七八九十百\d]+[条章节]")
_PROSE_PUNCTUATION = lazy_re("[，。；]")
_MEASURES = frozenset("名人位件条次个户年月日")  # 应到代表 名: P102 asks for the number
_MAX_WORD_LENGTH = 4
_MAX_GAPS = 3


def check(page: Page) -> Iterator[Hit]:
    """Check running text only: headings, tables and signatures are spaced out on purpose."""
    for sentence in page.document.sentences:
        gaps = list(_GAP.finditer(sentence.text))
        end = page.text[sentence.end : sentence.end + 1]
        if len(gaps) > _MAX_GAPS or not (end == "。" or _PROSE_PUNCTUATION.search(sentence.text)):
            continue
        for gap in gaps:
            if _ARTICLE.fullmatch(sentence.text, 0, gap.start()):
                continue
            if word := _find_split_word(sentence.text, gap.start()):
                at = sentence.start + gap.start()
                yield Hit(at - 1, at + 2, {"quote": page.text[at - 1 : at + 2], "right": word})


def _find_split_word(text: str, at: int) -> str | None:
    """Return the word that the space splits, or None; 李 明 is a name."""
    before = re.split("[^\u4e00-\u9fff]", text[max(0, at - _MAX_WORD_LENGTH) : at])[-1]
    after = re.split("[^\u4e00-\u9fff]", text[at + 1 : at + 1 + _MAX_WORD_LENGTH])[0]
    if before in column("surnames") or after in _MEASURES:
        return None
    words = (
        before[-left:] + after[:right]
        for left in range(1, len(before) + 1)
        for right in range(1, len(after) + 1)
        if left + right <= _MAX_WORD_LENGTH
    )
    return next((word for word in words if word in rarity()), None)


RULE = Rule(
    code="C105",
    kind="punctuation",
    name="词中间的空格",
    level=Level.HINT,
    message="“{quote}”中间多了空格，应为“{right}”",
    why="从网页或表格复制来的字常带着空格，排版时会从中间断开。",
    authority="GB/T 9704—2012 版式",
    check=check,
    bad=("代表 们认真审议了报告。", "镇 人大召开了会议。"),
    good=("主持人：李 明，记录：王 芳。", "一、加强学习　提高认识", "姓 名　性 别"),
)
