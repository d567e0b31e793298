"""Load the topics that papers can cover, with their sentence patterns, from `subjects/*.toml`."""

import re
import tomllib
from collections.abc import Iterable
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from pydantic import BaseModel, ConfigDict

from daibiao.figures.catalogue import BY_CODE
from daibiao.papers.reports.drafts.recipe import ParagraphLength, Readership
from daibiao.papers.reports.facts.contents import contents
from daibiao.records.activities.models.activities import NamedKind

OTHER = "other"  # takes the starred records of registers that no subject claims
_FIGURE_CODE = re.compile(r"[a-z_]+(?:\.[a-z_]+)+")
_USE = re.compile(r"\{use (\w+)\}")


class SentencePattern(BaseModel):
    """A template for one generated sentence, in several alternative wordings.

    With `each`, it is written once per record of that kind: for every record marked for the report,
    and for `cases` many in a short, usual and long paper. `fallback` is used if no wording can be
    filled. Papers shorter than `from_length` omit it. A `lead` appears only if other sentences
    follow; a `frame` needs no value from the records. `own_words` quotes the clerk's own sentence
    on a record.

    A speech prefers the `spoken` wordings; if that list is empty, it leaves the sentence to the
    attached table. Only the audiences in `readers` get it at all. One with `alone` is written only
    if its topic has no other sentence. `item` opens a numbered item (一是…) of a highlight; the
    highlighted policy areas rotate through its labels.

    Events that are known from a news item are all described, and only by patterns with `news`. Such
    a pattern takes those whose local category (自定类别) is in `named`, or else those that no
    pattern names.

    Similar records share one sentence, worded as `together`. Each may then add a `brief` one of its
    own. Records for which no brief one can be written are named in one `joined` sentence.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    wordings: tuple[str, ...]
    fallback: str = ""
    own_words: str = ""
    each: str = ""
    cases: tuple[int, int, int] = (1, 1, 1)
    from_length: ParagraphLength = ParagraphLength.SHORT
    lead: bool = False
    frame: bool = False
    spoken: tuple[str, ...] | None = None
    readers: tuple[Readership, ...] = tuple(Readership)
    alone: bool = False
    item: tuple[str, ...] = ()
    news: bool = False
    named: tuple[NamedKind, ...] = ()
    together: tuple[str, ...] = ()
    brief: tuple[str, ...] = ()
    joined: tuple[str, ...] = ()

    @property
    def all_wordings(self) -> tuple[str, ...]:
        single = (*self.wordings, *(self.spoken or ()), self.fallback, self.own_words)
        return (*single, *self.together, *self.brief, *self.joined)

    def cases_at(self, length: ParagraphLength) -> int:
        return self.cases[-1] + 2 if length is ParagraphLength.FULL else self.cases[length]


class HighlightRule(BaseModel):
    """The rule by which a topic becomes one of the year's highlights, with its own `heading`.

    It replaces the topics that it `covers`, or else takes the examples of one policy area
    (`field`). `group` places it in an outline, and growth of the statistic `figure` since last year
    raises its score. It is not proposed while the statistic that it `needs` is zero, because its
    heading would be untrue.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    heading: str
    group: str
    covers: tuple[str, ...] = ()
    field: str = ""
    figure: str = ""
    needs: str = ""


class ParagraphSubject(BaseModel):
    """A topic that a generated paragraph can cover, with its sentence templates.

    `keywords` recognise it in last year's report; only topics that have some are offered to the
    clerk. Records of its `registers` that are marked for the report are described here. `asks` are
    the statistics that an office without these registers is asked for, and `example` shows how to
    state an event. `listed` words a reply that only lists names. A `direction` is a heading among
    next year's tasks.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    name: str
    sentences: dict[str, SentencePattern] = {}
    keywords: tuple[str, ...] = ()
    registers: tuple[str, ...] = ()
    asks: tuple[str, ...] = ()
    example: str = ""
    listed: str = ""
    proposal: bool = False
    highlight: HighlightRule | None = None
    direction: str = ""

    @cached_property
    def figures(self) -> set[str]:
        return figures_in(w for s in self.sentences.values() for w in s.all_wordings)

    def stated_codes(self, key: str) -> set[str]:
        """Return the codes of the typed-in totals and answers that this topic's sentences use."""
        patterns = (w for sentence in self.sentences.values() for w in sentence.all_wordings)
        answers = {code for p in patterns for code in re.findall(r"year\.\w+", p)}
        return {f"event.{key}", *self.asks, *answers}


def figures_in(patterns: Iterable[str]) -> set[str]:
    """Return the codes of the built-in statistics that the sentence patterns name."""
    return {code for p in patterns for code in _FIGURE_CODE.findall(p) if code in BY_CODE}


@cache
def subjects() -> dict[str, ParagraphSubject]:
    """Return all topics that a paragraph can cover, by key, in the order of their files."""
    tables: dict[str, Any] = {}
    fragments = tomllib.loads(Path(__file__).with_name("fragments.toml").read_text("utf-8"))
    for path in sorted(Path(__file__).with_name("subjects").glob("*.toml")):
        source = _USE.sub(lambda use: fragments[use[1]], path.read_text(encoding="utf-8"))
        tables |= tomllib.loads(_for_each_field(source))
    for table in tables.values():
        for name, sentence in table.get("sentences", {}).items():
            if original := sentence.pop("like", ""):
                key, _, other = original.partition(".")
                table["sentences"][name] = tables[key]["sentences"][other] | sentence
    loaded = {key: ParagraphSubject.model_validate(table) for key, table in tables.items()}
    for key, subject in loaded.items():
        if subject.keywords and key not in contents().subjects:
            raise ValueError(f"the subject {key} needs a label under [subjects] in contents.toml")
    return loaded


def _for_each_field(source: str) -> str:
    """Return TOML source with its template repeated for each policy area under [fields]."""
    if not (start := re.search(r"^\[FIELD_KEY]", source, re.MULTILINE)):
        return source
    fields, template = tomllib.loads(source[: start.start()])["fields"], source[start.start() :]
    return "".join(
        template.replace("FIELD_KEY", f"field_{field}")
        .replace("FIELD_NAME", name)
        .replace("FIELD_HEADING", heading)
        .replace("FIELD", field)
        for field, (name, heading) in fields.items()
    )


def highlight_of(key: str) -> HighlightRule | None:
    return subjects()[key].highlight if key in subjects() else None


def covered_by(keys: Iterable[str]) -> set[str]:
    """Return the keys of the topics that the highlights among these keys replace."""
    return {covered for key in keys if (found := highlight_of(key)) for covered in found.covers}


def subjects_with_news() -> list[str]:
    return [key for key, one in subjects().items() if any(s.news for s in one.sentences.values())]


def offered_subjects() -> dict[str, ParagraphSubject]:
    return {key: subject for key, subject in subjects().items() if subject.keywords}


def subject_of_register(slug: str) -> str:
    return next((key for key, subject in subjects().items() if slug in subject.registers), OTHER)
