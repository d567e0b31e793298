"""Find and remove what points to a private person in a text that a paper may quote."""

from __future__ import annotations

import re
from collections.abc import Iterable

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.surnames import SURNAMES

SOMEBODY = "一位村民"
_ROLE = "村民|居民|群众|果农|菜农|农户|选民|(?:种植|养殖|脱贫|低保|五保|困难|监测|联系)大?户"
_AFTER_NAME = (
    "反映|表示|提出|建议|介绍|告诉|激动|高兴|感慨|笑着|说|等[人0-9]|家[的里中门]|老人|大[爷娘妈]"
)
# Ordinary words that follow 村民 or 群众 and begin with a surname.
_NOT_A_NAME = (
    "高兴|高度|常常|常年|都|向|于|来|安全|安置|方便|方面|关心|关切|关注|时常|多|连|成员|文化|文明"
    "|纷纷|简要|严|万分|曾|许多|房屋|包括|路过|车辆|周边|周围|任何|解决|全|温暖|农|田间|计划|仍"
)
_NAMED_RESIDENT = lazy_re(
    f"(?:{_ROLE})(?!{_NOT_A_NAME})(?P<name>[{''.join(sorted(SURNAMES))}]"
    f"[\u4e00-\u9fff]{{1,2}}?)(?<![的们了])(?={_AFTER_NAME}|[、，。]|$)"
)
_PRIVATE_MATTER = lazy_re(
    "[我他她]家|家[里中]|本人|丈夫|妻子|儿[子媳]|女儿|孙[子女]|[父母]亲|老伴|离婚|赡养|分家"
    "|患[有病了上]|身患|因病|瘫痪|精神病|尿毒症|癌|申请.{0,6}(?:低保|救助|五保)|低保.{0,2}(?:停|取消)|举报|投诉"
)
_CONTACT_DETAILS = lazy_re(r"[^，。；\n]*(?:[\d*＊][ -]?){7,}[^，。；\n]*[，；]?")


def named_residents(text: str) -> list[re.Match[str]]:
    """Return each 村民 or 居民 that a name follows; the group `name` holds it."""
    return [*_NAMED_RESIDENT.finditer(text)]


def is_private_matter(text: str) -> bool:
    """Whether the text tells of one family's quarrel, illness or need, or accuses somebody."""
    return _PRIVATE_MATTER.search(text) is not None


def anonymize(text: str, names: Iterable[str] = ()) -> str:
    """Return the text without these names, other named residents and long numbers."""
    known = {*names, *(match["name"] for match in named_residents(text))}
    for name in sorted((name for name in known if len(name) > 1), key=len, reverse=True):
        text = re.sub(f"(?:{_ROLE})?{re.escape(name)}", SOMEBODY, text)
    text = re.sub(f"{SOMEBODY}(?:[、和与]{SOMEBODY})+等?", "几位村民", text)
    return _CONTACT_DETAILS.sub("", text)
