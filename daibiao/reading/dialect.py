"""Replace dialect words in headings with standard ones: 啥子 → 什么, 日子 → 时间."""

from __future__ import annotations

import re

_DIALECT_PAIRS = (
    ("啥子", "什么"),
    ("啥", "什么"),
    ("哪样", "什么"),
    ("哪点", "哪里"),
    ("么子", "什么"),
    ("么事", "什么"),
    ("咋个", "怎么"),
    ("啷个", "怎么"),
    ("咋", "怎么"),
    ("好多", "多少"),
    ("日子", "时间"),
    ("老百姓", "群众"),
    ("乡亲", "群众"),
    ("毛病", "问题"),
    ("回话", "答复"),
    ("回了话", "答复"),
    ("回音", "答复"),
    ("说和", "调解"),
    ("说成", "调成"),
    ("讲和", "调解"),
    ("讲好", "化解"),
    ("说妥", "化解"),
    ("说定", "化解"),
    ("谈妥", "化解"),
    ("村寨", "村"),
    ("难处", "困难"),
    ("人家", ""),
    ("唠", "说"),
    ("屯", "村"),
    ("定下的事", "议定事项"),
    ("东西", "物品"),
    ("挂的牌", "挂牌"),
    ("联系的户", "联系户"),
    ("几多", "多少"),
    ("没得", "没有"),
    ("克哪", "去哪"),
    ("克了", "去了"),
    ("克调", "调解"),
    ("整哪样", "做什么"),
    ("整完", "完成"),
    ("整成", "办成"),
)
STANDARD_WORDS = dict(_DIALECT_PAIRS)
# The lookbehind spares 么事 in 什么事. It follows the first character to keep the search fast.
_DIALECT_WORD = re.compile(
    "|".join(
        rf"{word[0]}(?<!什{word[0]}){word[1:]}"
        for word in sorted(STANDARD_WORDS, key=len, reverse=True)
    )
)


def standardize_dialect(heading: str) -> str:
    """Return the heading in standard wording."""
    return _DIALECT_WORD.sub(lambda match: STANDARD_WORDS[match[0]], heading)
