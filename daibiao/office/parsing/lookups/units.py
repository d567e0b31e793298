"""Find the handling unit (承办单位) that a cell refers to, by its full or its shortened name."""

import re
from collections import defaultdict
from collections.abc import Iterable

from daibiao.core.people.models import HandlingUnit
from daibiao.office.parsing.lookups.spelling import is_abbreviation, plain

MIN_ABBREVIATION_LENGTH = 3  # 中学 does not stand for 中心小学
_OWN_LEVEL = re.compile(r"^本?(?:镇|乡|街道)(?=..)")
_COUNTY_BUREAU = re.compile(r"^县(?=.+局$)")  # a township has no bureaus of its own
_SEVERAL_UNITS = re.compile(r"[、，,；;/\s]")
_NUMERAL = re.compile(r"[\d一二三四五六七八九十]")
_MAX_COMPARED = 50  # a column of free texts must not take quadratic time


class UnitLookup:
    """The units of one township, new ones of this import included."""

    def __init__(self, units: Iterable[HandlingUnit] = (), town: str = "") -> None:
        self.by_name: dict[str, HandlingUnit] = {}
        self._town = plain(town)
        self._by_core: dict[str, HandlingUnit] = {}
        self._cores_by_ends: dict[tuple[str, str], list[str]] = defaultdict(list)
        for unit in units:
            self.add(unit)

    def add(self, unit: HandlingUnit) -> None:
        self.by_name[unit.name] = unit
        core = self._core(unit.name)
        if core and core not in self._by_core:
            self._by_core[core] = unit
            if _may_be_shortened(unit.name, core):
                self._cores_by_ends[core[0], core[-1]].append(core)

    def find(self, text: str) -> HandlingUnit | None:
        """Return the unit of this name, with or without the town before it, or None."""
        return self.by_name.get(text) or self._by_core.get(self._core(text))

    def find_abbreviated(self, text: str) -> HandlingUnit | None:
        """Return the only unit whose name is a longer or a shorter form of `text`, or None."""
        core = self._core(text)
        if not _may_be_shortened(text, core):
            return None
        cores = self._cores_by_ends.get((core[0], core[-1]), [])[:_MAX_COMPARED]
        matches = [
            other for other in cores if is_abbreviation(core, other) or is_abbreviation(other, core)
        ]
        return self._by_core[matches[0]] if len(matches) == 1 else None

    def _core(self, text: str) -> str:
        return _core_of(plain(text).removeprefix(self._town))


def is_short_unit_name(short: str, name: str) -> bool:
    """Whether `short` abbreviates the unit's name: 镇村建办 for 村镇建设办."""
    core, whole = _core_of(plain(short)), _core_of(plain(name))
    if not (_may_be_shortened(short, core) and _may_be_shortened(name, whole)):
        return False
    return (core[0], core[-1]) == (whole[0], whole[-1]) and is_abbreviation(core, whole)


def _core_of(name: str) -> str:
    return _COUNTY_BUREAU.sub("", _OWN_LEVEL.sub("", name.replace("办公室", "办")))


def _may_be_shortened(text: str, core: str) -> bool:
    """Whether it names a single unit without a number: 第一小学 is no short form of 第十一小学."""
    is_numbered = bool(_NUMERAL.search(core))
    is_single = not _SEVERAL_UNITS.search(text)
    return len(core) >= MIN_ABBREVIATION_LENGTH and is_single and not is_numbered
