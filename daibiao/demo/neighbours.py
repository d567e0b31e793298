"""The other towns of the county: large and small, tidy and untidy, early and late."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, replace
from random import Random

from daibiao.demo.scale import SMALLER, Scale, Size

SHARE = (0.08, 0.3)  # what happens in a neighbouring town, as a share of the story town


@dataclass(frozen=True, kw_only=True)
class RecordKeeping:
    """Gaps in a town's records.

    `empty_registers` lists the registers that are empty in the last year. `is_new` means that only
    the last year has records, and `is_behind` that the last year has none.
    """

    is_punctual: bool = False
    empty_registers: Collection[str] = ()
    is_new: bool = False
    is_behind: bool = False

    def years(self, all_years: range) -> range:
        """Return the years with records; there is always at least one."""
        if len(all_years) == 1:
            return all_years
        return all_years[-1:] if self.is_new else all_years[:-1] if self.is_behind else all_years


DEFAULT_RECORD_KEEPING = RecordKeeping()
RECORD_KEEPING = {
    "baishi": RecordKeeping(is_punctual=True),
    "songling": RecordKeeping(empty_registers=("disputes",)),
    "liuquan": RecordKeeping(is_punctual=True),
    "yuntai": RecordKeeping(empty_registers=("supervision", "money")),
    "huangping": RecordKeeping(is_new=True),
    "longwan": RecordKeeping(is_punctual=True),
    "taihe": RecordKeeping(is_punctual=True, empty_registers=("money",)),
    "changling": RecordKeeping(is_behind=True),
}


def size_of(random: Random) -> Size:
    """Return a random size at which no district elects more than three deputies."""
    villages = random.randint(9, 16)
    groups = random.randint(3, 7)
    return replace(
        SMALLER,
        population=villages * 100 * random.randint(7, 14),
        villages=villages,
        homes=random.randint(3, villages // 2 + 1),
        groups=groups,
        vice_leaders=groups + random.randint(0, 2),
        county_seats=random.randint(2, 7),
    )


def scale_of(random: Random) -> Scale:
    """A small town, but with suggestions of every fate."""
    share = Scale().times(random.uniform(*SHARE))
    return replace(share, suggestions=random.randint(8, 16), presidium_meetings=4)
