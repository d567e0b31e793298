"""Prepare a record's texts for the picker: sentences to press, with names and doubts marked."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.stories.hints import HintKind, PrivacyHint
from daibiao.papers.reports.stories.sources import StorySource
from daibiao.text.prose.segmentation import STATEMENT

HINT_TITLES = {
    HintKind.RESIDENT: "登记过的群众姓名",
    HintKind.NAME: "可能是姓名",
    HintKind.NUMBER: "可能是电话或证件号码",
    HintKind.PRIVATE: "可能是一家一户的私事",
    HintKind.DOUBTFUL: "请看是否适合念出来",
}


@dataclass(frozen=True)
class Words:
    """A stretch of text. `hint` says why it is highlighted; `origin_of` which value it gave."""

    text: str
    hint: str = ""
    origin_of: str = ""


@dataclass(frozen=True)
class PickableText:
    """`into` is the HTML id of the box in which pressed words land; empty for the one in use."""

    label: str
    sentences: list[list[Words]]
    into: str = ""


def highlighted(text: str, facts: ReportFacts) -> list[Words]:
    return _split(text, 0, len(text), facts.hints_in(text))


def pickable(
    source: StorySource,
    facts: ReportFacts,
    into: str = "",
    origins: Mapping[str, str] | None = None,
    *,
    by_sentence: bool = False,
) -> PickableText:
    """Return the source by sentences; joined again they are its text.

    `origins` maps words of the text to the name of the value that was read from them. A text
    `by_sentence` is not cut at ；, so that 一要 keeps its 二要.
    """
    text = source.text.strip()
    hints = facts.hints_in(text)
    starts = [match.start() for match in STATEMENT.finditer(text)]
    if by_sentence:
        starts = [start for start in starts if not text[:start].rstrip(" ").endswith(("；", ";"))]
    edges = sorted({0, *starts, len(text)})
    sentences = [_split(text, start, end, hints) for start, end in pairwise(edges)]
    for words, name in (origins or {}).items():
        _mark_origin(sentences, words, name)
    return PickableText(source.label, sentences, into)


def _mark_origin(sentences: list[list[Words]], words: str, name: str) -> None:
    """Mark the first place that has the words, which were read without their spaces."""
    pattern = re.compile(r"\s*".join(map(re.escape, words)) or "(?!)")
    for sentence in sentences:
        for at, stretch in enumerate(sentence):
            is_plain = not (stretch.hint or stretch.origin_of)
            if is_plain and (match := pattern.search(stretch.text)):
                before, after = stretch.text[: match.start()], stretch.text[match.end() :]
                parts = (Words(before), Words(match[0], origin_of=name), Words(after))
                sentence[at : at + 1] = [part for part in parts if part.text]
                return


def _split(text: str, start: int, end: int, hints: Sequence[PrivacyHint]) -> list[Words]:
    words, at = [], start
    for hint in hints:
        if start <= hint.start and hint.end <= end:
            words.append(Words(text[at : hint.start]))
            words.append(Words(text[hint.start : hint.end], HINT_TITLES[hint.kind]))
            at = hint.end
    words.append(Words(text[at:end]))
    return [stretch for stretch in words if stretch.text]
