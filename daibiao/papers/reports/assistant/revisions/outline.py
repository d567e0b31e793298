"""Divide a paper into sections, and list the parts that can be revised separately."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import cached_property

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_number
from daibiao.papers.reports.drafts.draft import BODY, MARKS, Draft
from daibiao.papers.reports.writing.sheet.chat_remarks import is_close
from daibiao.text.documents.outline import parse_numbering
from daibiao.text.prose.clauses import character_pairs

CHARS_A_MINUTE = 220  # the pace of a report that is read to a hall
_LEVELS = {"heading1": 1, "heading2": 2}
_ORDINAL = lazy_re(f"[{ONE_TO_TEN}]+")
_THANKS = lazy_re("(?:各位代表|同志们).*(?:感谢|敬意)")


@dataclass
class HeadedLines:
    """A section: a first- or second-level heading and its `lines`, by paragraph index.

    Level 0 has no heading: the opening, or the thanks and the closing, each of which `stands_apart`
    from the section before it. `parent` is the main heading above a second-level one, if the text
    has it.
    """

    level: int = 0
    stands_apart: bool = False
    parent: HeadedLines | None = None
    lines: dict[int, str] = field(default_factory=dict)

    @property
    def heading(self) -> str:
        first = next(iter(self.lines.values()))
        return MARKS.sub("", first).partition("。")[0] if self.level else ""

    @property
    def number(self) -> int:
        """The heading's ordinal; 0 if it has none."""
        numbering = parse_numbering(self.heading)
        ordinal = _ORDINAL.search(self.heading[: numbering[1]]) if numbering else None
        return int(to_number(ordinal[0]) or 0) if ordinal else 0

    @property
    def is_bare_heading(self) -> bool:
        return bool(self.level) and "".join(self.lines.values()).rstrip("。") == self.heading

    @cached_property
    def pairs(self) -> set[str]:
        return character_pairs("\n".join(self.lines.values()))


@dataclass(frozen=True)
class RevisablePart:
    """A heading with everything below it, as a range of the draft's paragraphs."""

    name: str
    level: int
    paragraphs: range


def body_indexes(draft: Draft) -> list[int]:
    """Return the indexes of headings and prose: no title, table, picture, signature or annex."""
    indexes: list[int] = []
    for index, paragraph in enumerate(draft.paragraphs):
        if paragraph.kind == "annex" and indexes:
            break
        is_caption = (
            index and draft.paragraphs[index - 1].is_pictured and "。" not in paragraph.text
        )
        is_prose = paragraph.kind == BODY and not (paragraph.is_pictured or is_caption)
        if paragraph.level or is_prose:
            indexes.append(index)
    return indexes


def split_sections(lines: Iterable[tuple[int, str, str]]) -> list[HeadedLines]:
    """Group (index, kind, text) lines into sections, starting a new one at each heading."""
    sections: list[HeadedLines] = []
    for index, kind, text in lines:
        if kind in _LEVELS:
            above = (section for section in reversed(sections) if 0 < section.level < _LEVELS[kind])
            sections.append(HeadedLines(_LEVELS[kind], parent=next(above, None)))
        elif is_close(text) or _THANKS.match(text):
            sections.append(HeadedLines(stands_apart=True))
        elif not sections or sections[-1].stands_apart:
            sections.append(HeadedLines())
        sections[-1].lines[index] = text
    return sections


def sections_of(draft: Draft) -> list[HeadedLines]:
    paragraphs = draft.paragraphs
    return split_sections((n, paragraphs[n].kind, paragraphs[n].text) for n in body_indexes(draft))


def parts_of(draft: Draft) -> list[RevisablePart]:
    sections, parts = sections_of(draft), []
    for position, section in enumerate(sections):
        if not section.level:
            continue
        last = section
        for following in sections[position + 1 :]:
            if 0 < following.level <= section.level:
                break
            if following.level:
                last = following
        paragraphs = range(min(section.lines), max(last.lines) + 1)
        parts.append(RevisablePart(section.heading, section.level, paragraphs))
    return parts


def after_gaps(sections: Iterable[HeadedLines]) -> Iterator[HeadedLines]:
    """Yield each section whose number shows that one before it is missing."""
    last = {1: 0, 2: 0}
    for section in sections:
        if section.number:
            if section.number > last[section.level] + 1:
                yield section
            last[section.level] = section.number


def spoken_length(draft: Draft) -> int:
    """Return the number of characters in the draft's headings and prose, which are read aloud."""
    return sum(len(MARKS.sub("", draft.paragraphs[n].text)) for n in body_indexes(draft))


def describe_length(draft: Draft) -> str:
    characters = spoken_length(draft)
    return f"{characters}字，约{max(1, round(characters / CHARS_A_MINUTE))}分钟"
