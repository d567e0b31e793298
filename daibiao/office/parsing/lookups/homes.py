"""Find the deputies' home (代表之家) that a cell refers to, by any of its usual names."""

import re
from collections.abc import Iterable

from daibiao.core.places.models import Home, HomeLevel
from daibiao.office.parsing.lookups.spelling import SimilarNames, is_abbreviation, plain
from daibiao.office.parsing.lookups.villages import core as village_core

_GENERIC_WORDS = re.compile(
    r"(人民代表大会|(?:人大)?代表家(?!站)|人大代表|人大|代表|党员|联络站|联络点|联络室|工作站|工作室|活动室|活动中心|之家|家站|中心站|分站|站点)"
)
_OFFICE = frozenset(
    {"机关", "政府", "政府机关", "机关政府", "本级", "级", "镇", "乡", "镇机关", "乡机关", "镇政府"}
    | {"乡政府", "镇级", "乡级", "镇本级", "乡本级", "镇政府机关", "乡政府机关", "人民政府", "中心"}
    | {"镇人民政府", "乡人民政府", "镇中心", "乡中心", "镇机关中心", "乡机关中心"}
)
_HOMES = ("之家", "代表家", "联络站", "工作站", "联络室", "代表活动室", "代表工作室")
MAX_BARE_NAME_LENGTH = 2
MIN_PARTIAL_NAME_LENGTH = 4


class HomeLookup:
    """The homes of one township, new ones of this import included."""

    def __init__(
        self, homes: Iterable[Home] = (), town: str = "", villages: Iterable[str] = ()
    ) -> None:
        self.all: list[Home] = []
        self._town = plain(town)
        self._villages = frozenset(map(village_core, villages))
        self._by_name: dict[str, Home] = {}
        self._has_register = False  # until then homes are known by their names alone
        self._by_core: dict[str, Home] = {}
        self._by_place: dict[str, Home] = {}
        self._cache: dict[str, Home | None] = {}
        for home in homes:
            self.add(home)

    def add(self, home: Home) -> None:
        self.all.append(home)
        self._by_name[plain(home.name)] = home
        self._has_register |= bool(home.opened_on or home.state or home.level)
        self._by_place[self._place_name(home.name)] = home
        self._by_core.setdefault(self.core(home.name), home)
        self._cache.clear()

    def remove(self, home: Home) -> None:
        self.all = [other for other in self.all if other is not home]
        self._by_name = {plain(other.name): other for other in self.all}
        for names in (self._by_core, self._by_place):
            for name in [name for name, other in names.items() if other is home]:
                del names[name]
        self._cache.clear()

    def core(self, text: str) -> str:
        """Return the distinctive part of a name: 双峪 for 双峪村人大代表之家."""
        return village_core(self._place_name(text))

    def _place_name(self, text: str) -> str:
        """Return the place with its suffix, since 沙坪村 and 沙坪社区 each have a home."""
        bare = plain(text)
        if self._town and bare.startswith(self._town) and bare != self._town:
            bare = bare.removeprefix(self._town)
        bare = _GENERIC_WORDS.sub("", bare)
        bare = bare.removesuffix("站") if len(bare) > MAX_BARE_NAME_LENGTH else bare  # 方岗站
        return "机关" if not bare or bare in _OFFICE else bare

    def named(self, name: str) -> Home | None:
        """Return the home with this name or an equivalent one, or None."""
        whole, core = self._place_name(name), self.core(name)
        if whole in self._by_place:
            return self._by_place[whole]
        known = self._by_core.get(core)
        other = known is not None and core not in (whole, self._place_name(known.name))
        return None if other else known

    def find(self, text: str) -> Home | None:
        """Return the home that the text means, or None if there is no certain match."""
        if text not in self._cache:
            self._cache[text] = self._find(text)
        return self._cache[text]

    def _find(self, text: str) -> Home | None:
        bare = self.core(text)
        if (known := self.named(text)) is not None:
            return known
        if bare == "机关":
            return self._township_home()
        if not self._has_register:
            return None  # without a register, 莲塘 and 蟹塘 may both be correct
        within = [h for c, h in self._by_core.items() if c in bare or bare in c]
        if not within and len(bare) >= MIN_PARTIAL_NAME_LENGTH:  # 恒泉合作社 is 恒泉果品合作社
            within = [h for core, h in self._by_core.items() if is_abbreviation(bare, core)]
        if not within and bare not in self._villages:
            near = SimilarNames(self._by_core).to(bare)
            within = [self._by_core[c] for c in near]
        return within[0] if len(within) == 1 else None

    def _township_home(self) -> Home | None:
        own = [h for h in self.all if h.level == HomeLevel.TOWNSHIP]
        return own[0] if len(own) == 1 else None

    def _only_with_suffix(self, text: str) -> Home | None:
        """Return the only one of several homes whose name ends with `text`, or None."""
        called = [home for home in self.all if home.name.endswith(text)]
        return called[0] if len(called) == 1 and len(self.all) > 1 else None

    def of_village(self, text: str) -> Home | None:
        """Return the home of a village, where only the village's name is written."""
        bare = self.core(text)
        names = {bare, f"{bare}村", f"{bare}社区"}
        return self._by_core.get(bare) if plain(text) in names else None

    def as_place(self, text: str) -> Home | None:
        """Return the home that an event's venue explicitly names, or None.

        The bare name of a firm or office with its own home counts too.
        """
        rooms = "活动室" in text and any(home.name.endswith("活动室") for home in self.all)
        if rooms or any(word in text for word in _HOMES):
            return (
                self.find(text)
                if _GENERIC_WORDS.sub("", plain(text))
                else self._only_with_suffix(text)
            )
        if (named := self._by_name.get(plain(text))) is not None:
            return named  # 上坂村代表活动室
        bare = self._by_core.get(self.core(text))
        if bare and text.endswith("站") and "站" in bare.name:  # 方岗站 is 方岗村联络站
            return bare
        own = (HomeLevel.INDUSTRY, HomeLevel.TOWNSHIP)
        return bare if bare and bare.level in own and bare.name.startswith(text) else None
