"""A town's names, with cached subsets."""

from __future__ import annotations

from functools import cached_property

from daibiao.text.prose.claims.content import THING_BY_COLUMN
from daibiao.text.prose.lexicon.vocabulary import NameIndex, Names


class TownNames(NameIndex):
    """`plain` are those of places, people and matters, `sorting` words of freely filled columns."""

    @cached_property
    def plain(self) -> NameIndex:
        return NameIndex(
            {
                name: options
                for name, options in self.items()
                if options[0].kind not in THING_BY_COLUMN
            }
        )

    @cached_property
    def sorting(self) -> tuple[str, ...]:
        return tuple(self.keys() - self.plain.keys())


def as_town_names(names: Names) -> TownNames:
    return names if isinstance(names, TownNames) else TownNames(names)
