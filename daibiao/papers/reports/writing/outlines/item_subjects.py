"""Match each numbered item of last year's report to the topics whose new text can replace it.

Keywords in the heading and the text alone decide. The clerk sees the result and can choose other
topics.
"""

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import chain

from daibiao.figures.codes import figure_of
from daibiao.papers.reports.drafts.draft import MARKS, Piece
from daibiao.papers.reports.drafts.sentences import Pieces, chips_of, plain_text
from daibiao.papers.reports.writing.outlines.items import ParagraphItem
from daibiao.papers.reports.writing.outlines.placement import SHORTCOMINGS
from daibiao.papers.reports.writing.outlines.standing import is_opening, split_clauses
from daibiao.papers.reports.writing.sentences.catalogue import offered_subjects, subjects
from daibiao.records.matters.topics import propose_topic

OPENING = "opening"
FIGURE_WEIGHT = 6
HEADING_WEIGHT = 6
EVENT_WEIGHT = 3  # a keyword in words that will go, against one in a sentence that stays
_TOPIC = re.compile("(?:紧盯|盯住|聚焦|围绕|关注|助力|助推|紧扣)(.+)")


@dataclass(frozen=True)
class HeadingSubjects:
    """The topics expected (`main`) and allowed (`others`) under a heading matching `words`."""

    words: str
    main: tuple[str, ...]
    others: tuple[str, ...] = ()


_DEPUTIES_WORK = (
    "homes", "groups", "trainings", "campaigns", "activities", "leaders", "deputy_reports",
    "receptions", "opinions", "visits", "disputes", "funds",
)  # fmt: skip
_SUGGESTIONS = ("suggestions", "handling", "suggestion_cases", "suggestions_ahead")
_AREAS = (
    HeadingSubjects(
        "监督",
        ("reports_heard", "inspections", "supervision_ahead"),
        ("budget", "appraisals", "key_projects", "projects", *_SUGGESTIONS),
    ),
    HeadingSubjects("建议|议案", _SUGGESTIONS, ("bills",)),
    HeadingSubjects("党的领导|党委|政治", ("party",), ("trainings", "funds", "self_building")),
    HeadingSubjects(
        "自身建设|作风", ("building_ahead",), ("self_building", "presidium", *_DEPUTIES_WORK)
    ),
    HeadingSubjects(
        "代表(?!大会|建议|议案)|联系群众",
        ("contact_ahead",),
        ("election", *_DEPUTIES_WORK, *_SUGGESTIONS),
    ),
)


@dataclass(frozen=True)
class OldSentence:
    """A sentence of last year's report, whether it is outdated, and the part to keep (`kept`)."""

    pieces: Pieces
    kept: Pieces
    is_outdated: bool


@dataclass(frozen=True, eq=False)
class ItemPosition:
    """One numbered item (一是…) of last year's report, with its paragraph index and heading.

    `is_ahead` is set in the section on next year's tasks, and `is_fault` in that on shortcomings.
    """

    index: int
    item: ParagraphItem
    heading: str
    sentences: tuple[OldSentence, ...]
    is_ahead: bool
    is_fault: bool

    @cached_property
    def events(self) -> list[Pieces]:
        """The clauses that describe last year's events, grouped by sentence."""
        return [
            tuple(chain(*(c for c in split_clauses(s.pieces) if _bare(c) not in _bare(s.kept))))
            for s in self.sentences
            if s.is_outdated
        ]

    @cached_property
    def lead(self) -> str:
        return plain_text(self.item.lead)

    @cached_property
    def named(self) -> list[str]:
        """The keys of the topics whose keywords occur in the item's opening phrase."""
        return [key for key in _of_time(is_ahead=self.is_ahead) if _mentions(self.lead, key)]

    @cached_property
    def areas(self) -> list[HeadingSubjects]:
        """The areas of work that the item's opening phrase names, or else the heading above."""
        return _areas(self.lead) or ([] if self.named else _areas(self.heading))

    @cached_property
    def topic(self) -> str:
        """What the item's opening says to focus on (紧盯防汛救灾); "" for a built-in topic."""
        match = _TOPIC.match(self.lead.rstrip("。"))
        is_work = self.named or _areas(self.lead) or self.is_ahead
        return match[1] if match and not is_work else ""

    @cached_property
    def field(self) -> str:
        """The topic key of the policy area (roads, industry) that the opening names, or ""."""
        key = f"field_{propose_topic(self.lead)}"
        return key if key in subjects() and not (self.named or self.is_ahead) else ""

    @cached_property
    def is_opening(self) -> bool:
        return not self.heading and any(map(is_opening, self.item.sentences))


def propose_subjects(
    places: Sequence[ItemPosition], free: Collection[int], taken: Collection[str]
) -> dict[ItemPosition, list[str]]:
    """Map each outdated item in the paragraphs `free` to the topic keys that best replace it.

    Each topic goes to at most one item, and those in `taken` to none.
    """
    proposed: dict[ItemPosition, list[str]] = {
        p: [] for p in places if p.events and p.index in free
    }
    taken = {*taken}
    for place in proposed:
        own = SHORTCOMINGS if place.is_fault else OPENING if place.is_opening else place.field
        proposed[place] += [own] if own and own not in taken else []
        taken.add(own)
    rivals = [p for p in places if not (p.is_fault or p.is_opening or (p.field and p.events))]
    for key in offered_subjects():
        scores = {p: score(p, key) for p in rivals if key in _of_time(is_ahead=p.is_ahead)}
        # If an up-to-date item scores highest, the subject is already covered.
        best = max(scores, key=lambda place: (scores[place], place in proposed), default=None)
        if key not in taken and best in proposed and scores[best] >= EVENT_WEIGHT:
            proposed[best].append(key)
    return proposed


def score(place: ItemPosition, key: str) -> int:
    """Score how well the topic `key` fits an item, by its keywords, statistics and heading."""
    is_promised = any(key in area.main for area in place.areas)
    is_allowed = is_promised or any(key in area.others for area in place.areas)
    is_named = key in place.named or key == place.field
    if place.events and not is_named:
        is_about_other = place.item.is_numbered and place.named and not is_promised
        if is_about_other or (place.areas and not is_allowed):
            return 0
    sentences = place.events or place.item.sentences
    figures = figures_of(piece for s in sentences for piece in s) & subjects()[key].figures
    weight = 0 if place.is_ahead else FIGURE_WEIGHT * len(figures)
    mentions = sum(_mentions(plain_text(sentence), key) for sentence in sentences)
    weight += mentions * (EVENT_WEIGHT if place.events else 1)
    # An item with a lead of its own is not about all that the heading above it promises.
    is_meant = is_promised and place.events and (not place.lead or _areas(place.lead))
    is_headed = is_named or (is_meant and not place.named)
    is_backed = weight and (is_promised or _mentions(place.heading, key))
    return weight + (HEADING_WEIGHT if is_headed else EVENT_WEIGHT if is_backed else 0)


def figures_of(pieces: Iterable[Piece]) -> set[str]:
    return {chip.code for chip in chips_of(pieces) if chip.is_number and figure_of(chip.code)}


def _bare(pieces: Pieces) -> str:
    return MARKS.sub("", plain_text(pieces)).rstrip("，；。")


def _areas(words: str) -> list[HeadingSubjects]:
    return [area for area in _AREAS if re.search(area.words, words)]


def _of_time(*, is_ahead: bool) -> list[str]:
    """Return the topic keys for next year's tasks (`is_ahead`), or else for the year's work."""
    offered = offered_subjects().items()
    return [k for k, s in offered if s.proposal == is_ahead and k not in {OPENING, SHORTCOMINGS}]


def _mentions(text: str, key: str) -> bool:
    return any(keyword in text for keyword in subjects()[key].keywords)
