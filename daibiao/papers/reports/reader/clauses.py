"""Find, for each number of a paragraph, the words that describe it and the record filters there."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise

from daibiao.papers.reports.reader.carrying import SelectionCarrier, next_clause, next_sentence
from daibiao.papers.reports.reader.paragraphs import ScopedParagraph
from daibiao.papers.reports.reader.selection import RowSelection
from daibiao.papers.reports.reader.wordings import FILLER, TOPICS, ClauseWords, Meanings
from daibiao.text.prose.lexicon.vocabulary import Role, Word, words_of
from daibiao.text.prose.quantities.slots import Slot
from daibiao.text.prose.subjects import mentioned_subjects

MAX_EARLIER_CLAUSES = 30
_BEFORE_A_VALUE = frozenset("：:\t")  # 收到建议：20件 is one clause
_REVIEW_MARK = "【待核】"
_STOPS = frozenset({Role.CLAUSE, Role.SENTENCE})
_CONTENT = frozenset({Role.THING, Role.ACT})
_TAKEN_UP = frozenset({Role.WHEN, Role.TOWN, Role.NAME, Role.LIST})  # by the selection
_TIMES_OF_SUGGESTIONS = frozenset({"闭会", "会上"})
# Figures may ask for these words, which the lexicon files by their role.
_HINTS = {"year": "今年", "sofar": "今年"}


@dataclass(frozen=True, kw_only=True)
class NumberClause:
    """A number or blank with the words `before` and `after` it that describe it.

    `shared` are words between it and a neighbouring number that may describe either. `lead_in` are
    the words of its sentence before its clause, `earlier` the word meanings of each previous
    clause, the nearest first, and `written` the clause's text with □ for the number.
    """

    slot: Slot
    before: Sequence[Word]
    after: Sequence[Word]
    shared: Sequence[Word]
    lead_in: Sequence[Word]
    earlier: Sequence[Meanings]
    written: str
    selection: RowSelection
    is_entangled: bool = False  # with another number, as in 5个村化解纠纷20起
    follows_a_topic: bool = False  # its heading or earlier words told of some rows only

    @property
    def own(self) -> list[Word]:
        return [*self.before, *self.after]

    @cached_property
    def words(self) -> ClauseWords:
        others = (word for word in self.own if word.role not in _CONTENT)
        beside = {_hint_of(word) for word in (*others, *self.shared)}
        return ClauseWords(
            unit=self.slot.unit,
            own=meanings_of(self.own),
            beside=frozenset(beside),
            earlier=self.earlier,
        )

    def has(self, meaning: str) -> bool:
        return any(word.meaning == meaning for word in self.own)

    @property
    def says_whole(self) -> bool:
        """Whether a word for the whole town, such as 全镇, stands before the number."""
        return any(word.role is Role.TOWN for word in self.before)

    @property
    def begins_anew(self) -> bool:
        """Whether the clause says "whole town" or "whole year", which cancels earlier filters."""
        return self.says_whole or self.has("year")


def meanings_of(words: Iterable[Word]) -> Meanings:
    """Return the normalised meanings of the nouns and verbs among the words."""
    return frozenset(word.meaning for word in words if word.role in _CONTENT)


def is_declared(word: Word) -> bool:
    """Whether a word is understood: a known noun, verb, filler, time, name or punctuation."""
    is_filler = word.role is Role.IDLE and word.meaning in FILLER
    return is_filler or word.role in _CONTENT or word.role in _TAKEN_UP or word.role in _STOPS


def _hint_of(word: Word) -> str:
    return "全镇" if word.role is Role.TOWN else _HINTS.get(word.meaning, word.meaning)


class ParagraphWalk:
    """Splits a paragraph into one clause per number, tracking the record filters (`selection`).

    The caller may replace `selection` after each yielded clause.
    """

    def __init__(self, carrier: SelectionCarrier, paragraph: ScopedParagraph, text: str) -> None:
        """Take the paper's full `text`; in the carrier's copy the numbers are blanked out."""
        self._carrier, self._paragraph, self._text = carrier, paragraph, text
        self.selection = paragraph.selection
        self._lead_in: list[Word] = []
        self._earlier: list[Meanings] = []
        self._has_topic, self._subject_at = False, paragraph.end

    def clauses(self, slots: Sequence[Slot]) -> Iterator[NumberClause]:
        """Yield the clause around each number or blank, in order."""
        paragraph, run = self._paragraph, list[Word]()
        heading = words_of(paragraph.heading, 0, len(paragraph.heading))
        self._earlier = [meanings_of(heading)]
        subjects = mentioned_subjects(self._text[paragraph.start : paragraph.end])
        self._subject_at = paragraph.start + subjects[0].start if subjects else paragraph.end
        self._has_topic = bool(mentioned_subjects(paragraph.heading)) or any(
            word.meaning in TOPICS | _TIMES_OF_SUGGESTIONS for word in heading
        )
        end = Word(paragraph.end, paragraph.end, Role.SENTENCE, "")
        at, waiting = paragraph.start, [*reversed(slots)]
        words = self._carrier.words(paragraph.start, paragraph.end)
        names = self._carrier.town.names
        topic = next(
            (names[opening.meaning] for opening in words[:1] if opening.role is Role.NAME), ()
        )
        for word in (*words, end):
            if word.role not in _STOPS:
                run.append(word)
                continue
            next_number = next(
                (slot.start for slot in reversed(waiting) if slot.start >= word.end), 0
            )
            if word.meaning in _BEFORE_A_VALUE and 0 <= next_number - word.end <= 1:
                continue
            own = []
            while waiting and waiting[-1].start < word.start:
                own.append(waiting.pop())
            yield from self._between_stops(run, own, at, word.start)
            self._has_topic |= not own and _names_some_rows(run, self._text)
            self._lead_in = [] if word.role is Role.SENTENCE else [*self._lead_in, *run, word]
            if word.role is Role.SENTENCE:
                self._has_topic |= self._subject_at < word.start
                self.selection = next_sentence(self.selection, paragraph.selection, topic)
            else:
                self.selection = next_clause(self.selection, word)
            at, run = word.end, []

    def _between_stops(
        self, words: Sequence[Word], slots: Sequence[Slot], start: int, end: int
    ) -> Iterator[NumberClause]:
        """Yield a clause for each number between two punctuation marks, dividing the words."""
        if not slots:
            self._apply(words, words)
            self._remember(meanings_of(words))
        first, verbs = start, list[Word]()
        gaps = (self._text[number.end : other.start] for number, other in pairwise(slots))
        is_entangled = not all(
            gap.removeprefix(_REVIEW_MARK).startswith(("、", "和", "及")) for gap in gaps
        )
        for index, slot in enumerate(slots):
            following = slots[index + 1] if index + 1 < len(slots) else None
            limit = following.start if following else end
            before = [word for word in words if first <= word.start < slot.start]
            behind = [word for word in words if slot.end <= word.start < limit]
            after, next_first = _own_words(behind, slot, is_last=following is None)
            is_listed = next_first > (after[-1].end if after else slot.end)
            last = after[-1].end if after else slot.end
            self._apply([*before, *(word for word in after if word.role is Role.NAME)], words)
            yield NumberClause(
                slot=slot,
                before=before,
                after=after,
                shared=[*verbs, *(() if is_listed else behind)],
                lead_in=[*self._lead_in, *(word for word in words if word.start < first)],
                earlier=self._earlier,
                written=self._written(slot, slots, (first, last if is_listed else end), start),
                selection=self.selection,
                is_entangled=is_entangled,
                follows_a_topic=self._has_topic,
            )
            self._apply((word for word in after if word.role is Role.AGAINST), words)
            self._remember(meanings_of((*before, *after)))
            acts = [word for word in before if word.role is Role.ACT]
            verbs = (acts or verbs) if is_listed else [*before, *after]
            first = next_first

    def _apply(self, words: Iterable[Word], clause: Sequence[Word]) -> None:
        for word in words:
            self.selection = self._carrier.after(self.selection, word, clause)

    def _remember(self, meanings: Meanings) -> None:
        if meanings:
            self._earlier = [meanings, *self._earlier[:MAX_EARLIER_CLAUSES]]

    def _written(self, slot: Slot, slots: Sequence[Slot], span: tuple[int, int], start: int) -> str:
        """Return the clause's text with □ for this number and # for any other.

        An item of a list begins after its 、; any other number gets the clause from its start.
        """
        first = span[0] if self._text.endswith("、", 0, span[0]) else start
        written = ""
        for number in (candidate for candidate in slots if first <= candidate.start < span[1]):
            written += (
                self._text[first : number.start] + ("□" if number is slot else "#") + number.unit
            )
            first = number.end
        return (written + self._text[first : span[1]]).replace(_REVIEW_MARK, "").strip()


def _names_some_rows(words: Sequence[Word], text: str) -> bool:
    """Whether a clause limits the records meant: by a quoted name, a topic or a deputy's name."""
    is_quoted = bool(words) and "“" in text[max(0, words[0].start - 1) : words[-1].end]
    pairs = pairwise(words)
    has_name = any(
        last.role is Role.UNKNOWN and word.meaning == "代表" and last is words[0]
        for last, word in pairs
    )
    return is_quoted or has_name or any(word.meaning in TOPICS for word in words)


def _own_words(behind: Sequence[Word], slot: Slot, *, is_last: bool) -> tuple[list[Word], int]:
    """Return the words after a number that describe it, and the offset where the next one's begin.

    In a list they end at the 、 or 和. Otherwise they are just the noun that the number counts.
    """
    if is_last:
        return [*behind], slot.end
    for index, word in enumerate(behind):
        if word.role is Role.LIST or word.meaning == "和":
            if index <= 1 or all(earlier.role is Role.THING for earlier in behind[:index]):
                return [*behind[:index]], word.end
            break
    noun = [word for word in behind[:1] if word.role is Role.THING and word.start == slot.end]
    return noun, noun[0].end if noun else slot.end
