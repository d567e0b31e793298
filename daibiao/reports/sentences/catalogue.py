"""The subjects of papers with their sentence patterns, read from `subjects/*.toml`."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterable
from functools import cache, cached_property
from pathlib import Path

from pydantic import BaseModel, ConfigDict

from daibiao.figures.catalogue import BY_CODE
from daibiao.reports.drafts.recipe import Length

OTHER = "other"  # takes the starred records of registers that no subject claims
_FIGURE_CODE = re.compile(r"[a-z_]+(?:\.[a-z_]+)+")


class SentencePattern(BaseModel):
    """One sentence, in several wordings.

    With `each`, it is written for single records of that kind: every starred one, and `cases` many
    in a short, usual and long paper. `fallback` is used if no wording can be filled. Papers shorter
    than `from_length` omit it. A `lead` appears only if other sentences follow; a `frame` needs no
    fact.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    wordings: tuple[str, ...]
    fallback: str = ""
    each: str = ""
    cases: tuple[int, int, int] = (1, 1, 1)
    from_length: Length = Length.SHORT
    lead: bool = False
    frame: bool = False

    def cases_at(self, length: Length) -> int:
        return self.cases[-1] + 2 if length is Length.FULL else self.cases[length]


class Subject(BaseModel):
    """What a paragraph can be about.

    `keywords` recognise it in last year's report; only subjects that have some are offered to the
    clerk. Starred records of its `registers` are told here. `asks` are the figures that an office
    without these registers is asked for, and `example` shows how to state an event.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    name: str
    sentences: dict[str, SentencePattern] = {}
    keywords: tuple[str, ...] = ()
    registers: tuple[str, ...] = ()
    asks: tuple[str, ...] = ()
    example: str = ""
    proposal: bool = False

    @cached_property
    def figures(self) -> set[str]:
        return figures_in(w for s in self.sentences.values() for w in (*s.wordings, s.fallback))


def figures_in(patterns: Iterable[str]) -> set[str]:
    """Return the codes of the catalogue's figures that the patterns name."""
    return {code for p in patterns for code in _FIGURE_CODE.findall(p) if code in BY_CODE}


@cache
def subjects() -> dict[str, Subject]:
    """Return all subjects by key, in the order of their files."""
    return {
        key: Subject.model_validate(table)
        for path in sorted(Path(__file__).with_name("subjects").glob("*.toml"))
        for key, table in tomllib.loads(path.read_text(encoding="utf-8")).items()
    }


def offered_subjects() -> dict[str, Subject]:
    return {key: subject for key, subject in subjects().items() if subject.keywords}


def subject_of_register(slug: str) -> str:
    return next((key for key, subject in subjects().items() if slug in subject.registers), OTHER)
