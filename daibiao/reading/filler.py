"""Words that change nothing in a choice: 形成书面建议 is 形成建议, 县人大验收过关 is 验收过关."""

from __future__ import annotations

import re

_FILLER = re.compile(r"书面|正式|统一|及时|依[法规]|按[程规]序?定?|进行|给予|予以|[做作]出")
_ACTOR_PREFIX = re.compile(
    r"^(?:[省市州县区镇乡](?:里|级)?(?:人大(?:常委会|主席团)?)?|上级|上面)(?=.{2})"
)
# elsewhere 县人大 is the answer itself, and 市场 no 场
_STATE_CLASSES = frozenset(
    {"Result", "Outcome", "PlanState", "FindingState", "HomeState", "Condition"}
)


def strip_filler(name: str, text: str) -> str:
    """Remove words that do not affect the choice: 形成书面建议 → 形成建议, 县人大验收过关 →
    验收过关.
    """
    stripped = _FILLER.sub("", text)
    return _ACTOR_PREFIX.sub("", stripped) if name in _STATE_CLASSES else stripped
