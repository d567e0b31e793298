"""Load `contents.toml`, which arranges and words the list of facts that a chat model gets."""

import tomllib
from functools import cache, cached_property
from pathlib import Path

from pydantic import BaseModel, ConfigDict, field_validator

from daibiao.papers.reports.facts.kinds import KINDS, WORDED_KINDS, widest_kind
from daibiao.papers.reports.models import StoryPart
from daibiao.records.activities.models.activities import NamedKind

NUMBER = "#"


class SheetSection(BaseModel):
    """One section of the list of facts that is sent to a chat model, as set in `contents.toml`.

    `totals` maps a statistic's code to its wording, and `records` a record kind to how many are
    included by default. The section also takes the activities whose local category (自定类别) is in
    `named`, and the news examples filed under `stories`.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    name: str
    scope: str = "town"
    forms: tuple[str, ...] = ()
    named: tuple[NamedKind, ...] = ()
    stories: StoryPart | None = None
    totals: dict[str, str] = {}
    records: dict[str, int] = {}

    @field_validator("records")
    @classmethod
    def _have_lines(cls, records: dict[str, int]) -> dict[str, int]:
        for name in records:
            if name not in KINDS or widest_kind(name) not in WORDED_KINDS:
                raise ValueError(f"{name} is no kind with a line in facts/wording/")
        return records


class TotalParts(BaseModel):
    """The codes of a total's parts: `main` ones, and `small` ones grouped as "the rest" (其余)."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    main: tuple[str, ...]
    small: tuple[str, ...] = ()


class SheetContents(BaseModel):
    """The parsed `contents.toml`: sections and wordings of the facts listed for a chat model."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    sections: tuple[SheetSection, ...]
    answers: dict[str, str]
    wholes: dict[str, str]
    other_names: dict[str, tuple[str, ...]]
    subjects: dict[str, str]
    parts: dict[str, TotalParts]
    remainders: dict[str, tuple[str, ...]]

    @cached_property
    def totals(self) -> dict[str, str]:
        return {code: words for section in self.sections for code, words in section.totals.items()}

    def told_with(self, code: str) -> set[str]:
        """Return a total's code and, recursively, the codes of the parts stated with the total."""
        parts = self.parts.get(code)
        return {code}.union(*map(self.told_with, (*parts.main, *parts.small) if parts else ()))


@cache
def contents() -> SheetContents:
    text = Path(__file__).with_name("contents.toml").read_text(encoding="utf-8")
    return SheetContents.model_validate(tomllib.loads(text))
