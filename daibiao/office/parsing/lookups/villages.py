"""Find the village that a cell refers to."""

import re
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass

from daibiao.core.places.models import Village
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.office.parsing.lookups.spelling import SimilarNames, plain

_TAIL = re.compile(
    r"(村民委员会|村委会|居民委员会|居委会|党支部|党总支|党群服务中心|行政村|社区|村)+$"
)
_COMMUNITY = "社区"
_GROUP = re.compile(rf"(第?[\d{ONE_TO_TEN}]+)(村民小组|小组|组|社|队|号).*$")
_BRACKET = re.compile(r"[（(【\[]([^）)】\]]*)[）)】\]]")


@dataclass(frozen=True, slots=True)
class FoundVillage:
    """``village`` when the text means one; ``several`` when it may mean more than one."""

    village: Village | None = None
    several: tuple[Village, ...] = ()
    repaired: bool = False


NOTHING = FoundVillage()


def core(text: str) -> str:
    """Return the distinctive part of a name: 上滩 for 上滩村委会 and 上滩村3组."""
    bare = plain(_GROUP.sub("", text))
    return _TAIL.sub("", bare) or bare


class VillageLookup:
    """The villages of one township."""

    def __init__(self, villages: Iterable[Village], town: str = "") -> None:
        self.all = list(villages)
        self._town = town
        # Villages that differ only in suffix (沙坪村, 沙坪社区) are indexed by their full names.
        cores = Counter(core(village.name) for village in self.all)
        self._by_core = {
            short if cores[short := core(v.name)] == 1 else plain(v.name): v for v in self.all
        }
        self._communities = [v for v in self.all if v.name.endswith(_COMMUNITY)]
        self._near = SimilarNames(self._by_core)
        self._cache: dict[str, FoundVillage] = {}

    def find(self, text: str) -> FoundVillage:
        if text not in self._cache:
            self._cache[text] = self._find(text)
        return self._cache[text]

    def _find(self, text: str) -> FoundVillage:
        inner = _BRACKET.findall(text)
        outer = _BRACKET.sub("", text)
        for part in (text, *inner, outer):
            village = self._village_of(part)
            if village is not NOTHING:
                return village
        return NOTHING

    def _village_of(self, text: str) -> FoundVillage:
        bare = core(text.replace(self._town, "") if self._town else text)
        if not bare:
            return NOTHING
        if text.strip() == _COMMUNITY:  # 社区 in a town that has one
            own = self._communities
            return FoundVillage(own[0], repaired=True) if len(own) == 1 else NOTHING
        if (known := self._by_core.get(bare) or self._by_core.get(plain(text))) is not None:
            return FoundVillage(known)
        within = [v for c, v in self._by_core.items() if (c if len(c) > 1 else v.name) in text]
        if len(within) == 1:
            return FoundVillage(within[0])
        return self._by_part(bare) if not within else NOTHING

    def _by_part(self, bare: str) -> FoundVillage:
        containing = [v for c, v in self._by_core.items() if bare in c]
        if len(containing) > 1:
            return FoundVillage(several=tuple(containing))
        if containing:
            return FoundVillage(containing[0], repaired=True)
        anagrams = [c for c in self._by_core if c != bare and sorted(c) == sorted(bare)]
        near = [self._by_core[c] for c in self._near.to(bare) or anagrams]
        if len(near) == 1:
            return FoundVillage(near[0], repaired=True)
        return FoundVillage(several=tuple(near)) if near else NOTHING

    def named_in(self, text: str) -> list[Village]:
        """Return the villages whose names stand in a longer text."""
        if not text:
            return []
        named = [v for c, v in self._by_core.items() if (c if len(c) > 1 else v.name) in text]
        if not named and text.startswith(_COMMUNITY):  # 社区代表之家
            return self._communities[:1] if len(self._communities) == 1 else []
        return self._drop_nested(named, text) if len(named) > 1 else named

    @staticmethod
    def _drop_nested(named: list[Village], text: str) -> list[Village]:
        """Drop villages named only inside a longer name: 菱畈街社区 does not also name 菱畈村."""
        in_text = []
        for village in sorted(named, key=lambda village: -len(village.name)):
            core = village.name.removesuffix("村").removesuffix("社区")
            if core in text:
                in_text.append(village)
                text = text.replace(core, " ")
        return [village for village in named if village in in_text]
