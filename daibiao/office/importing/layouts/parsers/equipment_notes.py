"""Read the condition of a piece of equipment from the remarks on its deputies' home."""

import re
from collections.abc import Iterable
from typing import Any

from daibiao.lib.cell_text import remove_spaces

_CLAUSES = re.compile(r"[，,；;。\n]+")
_STATES = (
    (
        "损坏",
        re.compile(
            r"坏|故障|报废|不能用|没法用|用不了|待修|送修|在修|失灵|破[损了裂]|打不开|烧[了毁掉]"
            r"|黑屏|死机|短路|进水|[开启][不没](?:了机|机|动)|不(?:亮|转|通电|制冷|制热|出水)|断[了腿裂]|裂[了开]|散架|没修"
        ),
    ),
    ("缺", re.compile(r"丢|被盗|借[出走]|调走|搬走|不见|还?缺|没[有配买领]|未[配买领]")),
    (
        "订购未到货",
        re.compile(r"[未没](?:有)?(?:送[来到]?|到货?|发货|安?装)|在途|在路上|已?订购?(?:了)?$"),
    ),
)
_REPAIRED = re.compile(
    r"(?<![未没待])(?:已经?)?(?:修好|修复|换新|更换|补齐|补配|找回|还回|归还|到货)"
)
_NOT_YET = re.compile(r"[未没待](?:有|能)?(?:修|换|补|找|还|归|到)")


def condition_from_notes(item: str, texts: Iterable[Any]) -> str:
    """Return the item's condition as a standard word, or "" if unmentioned or repaired."""
    for text in texts:
        clauses = (
            _CLAUSES.split(remove_spaces(text)) if isinstance(text, str) and item in text else ()
        )
        for at, clause in enumerate(clauses):
            if item not in clause or clause == item:
                continue
            rest = clause.replace(item, "")
            after = "，".join(clauses[at:])
            if _REPAIRED.search(after) and not _NOT_YET.search(after):
                return ""
            state = next((word for word, pattern in _STATES if pattern.search(rest)), "")
            if state:
                return state
    return ""
