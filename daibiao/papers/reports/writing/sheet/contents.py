"""Load `contents.toml`: the sections of a fact sheet and the wording of its lines."""

import tomllib
from functools import cache, cached_property
from pathlib import Path

from pydantic import BaseModel, ConfigDict

from daibiao.papers.reports.models import StoryPart
from daibiao.papers.reports.writing.outlines.form import PaperOutline
from daibiao.records.activities.models.activities import NamedKind

NUMBER = "#"


class SheetSection(BaseModel):
    """`totals` maps a code to its words, and `records` a kind to how many are taken unasked.

    It also takes the activities whose 自定类别 it has `named`, and the `stories` of that part.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    name: str
    scope: str = "town"
    forms: tuple[str, ...] = ()
    named: tuple[NamedKind, ...] = ()
    stories: StoryPart | None = None
    totals: dict[str, str] = {}
    records: dict[str, int] = {}


class TotalParts(BaseModel):
    """What a total is made of: its `main` parts, and the `small` ones that are told as the rest."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    main: tuple[str, ...]
    small: tuple[str, ...] = ()


class SheetContents(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")

    sections: tuple[SheetSection, ...]
    lines: dict[str, tuple[str, ...]]
    answers: dict[str, str]
    wholes: dict[str, str]
    other_names: dict[str, tuple[str, ...]]
    briefs: dict[str, str]
    parts: dict[str, TotalParts]
    remainders: dict[str, tuple[str, ...]]

    @cached_property
    def totals(self) -> dict[str, str]:
        return {code: words for one in self.sections for code, words in one.totals.items()}

    def told_with(self, code: str) -> set[str]:
        """Return the code with those of all the parts that its line on a sheet tells."""
        parts = self.parts.get(code)
        return {code}.union(*map(self.told_with, (*parts.main, *parts.small) if parts else ()))

    def sections_of(self, form: PaperOutline) -> list[SheetSection]:
        """Return the sections that name the form, or else those of its scope."""
        scope = "town" if form.scope == "county" else form.scope
        named = [section for section in self.sections if form.slug in section.forms]
        return named or [section for section in self.sections if section.scope == scope]


@cache
def contents() -> SheetContents:
    text = Path(__file__).with_name("contents.toml").read_text(encoding="utf-8")
    return SheetContents.model_validate(tomllib.loads(text))
