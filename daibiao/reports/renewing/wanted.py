"""What a report is to be about, with all that was counted for it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date

from daibiao.proofreading.facts import BoundNumber, Facts, HouseStyle, Number
from daibiao.proofreading.rule import Finding
from daibiao.prose.lexicon.vocabulary import Names
from daibiao.reports.renewing.names import KnownNames
from daibiao.reports.renewing.phrases import RememberedFigures
from daibiao.reports.values import Values


@dataclass(frozen=True, kw_only=True)
class Wanted:
    """What the report is about. `cut_off` is the day on which stocks are taken; `last_year` is the
    text of last year's report, as it was signed off; `lists` are names and days by their code;
    `meant` are the figures that people let stand at such words before, `names` those of the town's
    places and people, by which a number can be narrowed.
    """

    known: KnownNames
    year: int
    cut_off: date
    values: Values
    last_year: str = ""
    lists: Mapping[str, str] = field(default_factory=dict)
    meant: RememberedFigures = field(default_factory=dict)
    names: Names = field(default_factory=dict)
    hears: Callable[[str], str] = str  # a county's words are read as a town's (hearing.py)
    unrecorded: tuple[Finding, ...] = ()  # names in the draft that the records contradict
    style: HouseStyle = field(default_factory=HouseStyle)

    @property
    def counted(self) -> dict[str, Number]:
        """The values that are numbers, by figure."""
        return {code: c.value for code, c in self.values.items() if c.value is not None}

    def facts(self, numbers: Iterable[BoundNumber]) -> Facts:
        """What proofreading knows beside a text in which these numbers stand."""
        return Facts(
            numbers=tuple(numbers),
            counted=self.counted,
            town=self.known.town,
            year=self.year,
            last_year=self.last_year,
            cut_off=self.cut_off,
            style=self.style,
        )
