"""Track the record filters (time, name, actor) that a text implies, across words and sentences."""

from collections.abc import Sequence
from dataclasses import replace

from daibiao.figures.codes import FREE_TEXT_CATEGORIES
from daibiao.figures.subjects import Subject
from daibiao.figures.subperiods import is_counted_apart, is_range_of_months
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.selection import OWNERS, Name, RowSelection
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.times import OUTSET, TimeReader
from daibiao.text.prose.lexicon.vocabulary import KNOWN, Role, Word, words_of
from daibiao.text.prose.segmentation import SENTENCE

MAX_NAME_CHARS = 4
# Meanings of `text/prose/words/roles/`.
_CHAIR, _PRESIDIUM, _LATER, _THRESHOLD = "主席", "主席团", "later", "least"
_YEAR = "year"
_OF_ONE_CLAUSE = frozenset({"aim", "rule", _THRESHOLD})
_OF_A_PART = frozenset({"each", "average", "share", "top"})
_SOMEBODY_ELSE = frozenset({"该处", "他", "前者", "后者", "几个村"})
_SESSION = frozenset({"人代会", "会上"})

_LEVELS = frozenset("省市县")
_MYSELF = frozenset({"我", "本人"})
_OURS = ("我", "本", "咱")
_OWNER_NOUN = lazy_re("(?:人大)?(?:代表)?(?:小组|之家|联络站|村|社区)")


class SelectionCarrier:
    """Updates record filters (`RowSelection`) with each time, name and actor that a text names."""

    def __init__(self, text: str, town: TownSetting) -> None:
        self.text, self.town, self.times = text, town, TimeReader(text, town)

    def words(self, start: int, end: int) -> list[Word]:
        """Split `text[start:end]` into words, keeping a congress session's name as one word."""
        words, at = [], start
        for named in (
            name for last, name in self.times.session_names.items() if start < last <= end
        ):
            words += words_of(self.text, at, named.start(), self.town.names)
            words.append(Word(*named.span(), Role.THING, "会上"))
            at = named.end()
        words += words_of(self.text, at, end, self.town.names)
        return [*map(_without_myself, words)] if self.town.owner else words

    def owner_named(self, start: int, end: int) -> str:
        """Return the deputy, group, home or village that opens a sentence in the range, or ""."""
        for sentence in SENTENCE.finditer(self.text, start, end):
            words = self.words(*sentence.span())[:MAX_NAME_CHARS]
            for index, word in enumerate(words):
                is_named = word.role is Role.NAME and _is_owner(self.town.names[word.meaning])
                if (is_named and not index) or self._is_unknown_owner(words[:index], word):
                    return self.text[words[0].start : word.end]
        return ""

    def after(self, selection: RowSelection, word: Word, clause: Sequence[Word]) -> RowSelection:
        """Return the record filters updated by one word: a time, name, intention or actor."""
        written = self.text[word.start : word.end]
        if word.role is Role.WHEN:
            return self._after_time(selection, word, clause)
        if word.role is Role.NAME:
            return self._after_name(selection, word, clause)
        if word.role is Role.MOOD or word.meaning == _THRESHOLD:
            is_stronger = word.meaning == _LATER or not selection.plan
            return replace(selection, plan=written) if is_stronger else selection
        if word.role is Role.AGAINST and word.meaning in _OF_A_PART:
            return replace(selection, part=written)
        if word.meaning in _SESSION:
            return self.times.after_session(selection, word)
        if self.town.owner and written.startswith(_OURS):
            if word.role is Role.TOWN:
                return selection
            is_dated = bool(selection.days or selection.session or selection.other_time)
            own = _only_of(selection, self.town.owner)
            return replace(own, is_guessed=selection.is_guessed and is_dated)
        before = [
            other for other in clause if other.start < word.start and other.role is not Role.WHEN
        ]
        if word is not clause[-1] and self._is_unknown_owner(before, word):
            return replace(selection, other_actor=self.text[before[0].start : word.end])
        return selection if before else self._after_actor(selection, word, written)

    def _after_time(
        self, selection: RowSelection, word: Word, clause: Sequence[Word]
    ) -> RowSelection:
        """Return the record filters limited to the time that a word names.

        If the clause lists several months (3月和9月), the filters are limited to none of them.
        """
        dated = self.times.after_time(selection, word)
        if word.meaning == _YEAR and selection.is_guessed and selection.is_placed_in_passing:
            dated = replace(dated, names=(), is_placed_in_passing=False)  # 到某村观摩。全年共……
        before = (other for other in clause if other.role is Role.WHEN and other.start < word.start)
        is_listed = any(
            earlier.meaning.isdigit() and is_range_of_months(earlier.meaning) for earlier in before
        )
        is_one_of_several = is_listed and dated.days and not is_counted_apart(dated.days)
        return replace(dated, days="", is_guessed=True) if is_one_of_several else dated

    def _is_unknown_owner(self, before: Sequence[Word], noun: Word) -> bool:
        """Whether a clause opens with a group, a home or a village that the records lack."""
        if not before or noun.start - before[0].start > MAX_NAME_CHARS:
            return False
        is_name = before[0].role is Role.UNKNOWN and all(
            word.role is not Role.ACT for word in before
        )
        return is_name and bool(_OWNER_NOUN.match(self.text, noun.start, noun.end))

    def _after_actor(self, selection: RowSelection, word: Word, written: str) -> RowSelection:
        """Return the filters for the actor that opens a clause: the town, its chair or others."""
        if word.role is Role.TOWN or (word.meaning == _PRESIDIUM and selection.is_guessed):
            of_town = _only_of(selection, None)
            # It also ends an earlier sentence's day or session, but not its half of the year.
            if selection.is_guessed and "-" not in selection.days:
                days = selection.heading_days
                is_of_news = RowSelection(
                    days=days
                ).is_of_a_day  # 全镇 may then mean all who came on that day
                return replace(of_town, days=days, session=None, is_guessed=is_of_news)
            return of_town
        if word.meaning == _CHAIR and (chair := self.town.names.get(self.town.chair)):
            return replace(selection, names=(chair,), subject=None)
        is_other = word.role is Role.BODY or word.meaning == _CHAIR
        if is_other or (word.meaning in _SOMEBODY_ELSE and not selection.names):
            return replace(selection, other_actor=written)
        return selection

    def _after_name(
        self, selection: RowSelection, word: Word, clause: Sequence[Word]
    ) -> RowSelection:
        """Return the record filters limited to the person, group, place or unit a word names.

        A person, group or place replaces those named earlier, unless they form a list. A deputy
        stays selected when only a place or group follows. A name before 等 is just an example.
        """
        name = self.town.names[word.meaning]
        if any(other.meaning == "等" and other.start >= word.end for other in clause):
            return selection  # an example
        if self.town.owner and any(named.value == self.town.subject_name for named in name):
            return _only_of(selection, self.town.owner)
        is_listed = any(other.role is Role.NAME and other.start < word.start for other in clause)
        if not _is_owner(name):
            replaces_units = _is_unit(name) and not is_listed
            others = (
                earlier for earlier in selection.names if not (replaces_units and _is_unit(earlier))
            )
            return replace(selection, names=tuple(dict.fromkeys((*others, name))))
        is_object = any(
            other.role is not Role.WHEN and other.start < word.start for other in clause
        )
        keeps_person = not (_is_person(name) or selection.is_guessed)
        kept = (
            earlier
            for earlier in selection.names
            if is_listed or not _is_owner(earlier) or (keeps_person and _is_person(earlier))
        )
        named = replace(selection, names=(*kept, name), subject=None, other_actor="")
        return replace(named, is_placed_in_passing=is_object and not _is_person(name))


def next_clause(selection: RowSelection, stop: Word) -> RowSelection:
    """Return the record filters that still apply after a comma.

    "Early in the year" (年初) ends there, and so does an aim or a requirement unless `stop` is a
    colon.
    """
    has_ended = _meaning_of(selection.plan) in _OF_ONE_CLAUSE and stop.meaning not in "：:"
    return replace(
        selection,
        is_guessed=selection.is_guessed or any(map(is_free_text, selection.names)),
        plan="" if has_ended else selection.plan,
        other_time="" if selection.other_time == OUTSET else selection.other_time,
        other_actor="" if selection.other_actor in _LEVELS else selection.other_actor,
    )


def next_sentence(selection: RowSelection, above: RowSelection, topic: Name = ()) -> RowSelection:
    """Return the record filters that the next sentence inherits, flagged as guessed if narrower.

    `above` are the heading's filters, and `topic` is the name with which the paragraph opens.
    """
    is_passing = selection.is_dated_in_passing
    units = [*filter(_is_unit, (*above.names, topic))]
    names = tuple(name for name in selection.names if _is_owner(name) or name in units)
    rows = (selection.days, selection.other_time, selection.session, names)
    is_narrowed = rows != (above.days, above.other_time, above.session, above.names)
    return replace(
        selection,
        days=above.days if is_passing else selection.days,
        other_time=above.other_time if is_passing else selection.other_time,
        is_dated_in_passing=False,
        subject=selection.subject or (None if selection.names else above.subject),
        names=names,
        plan=selection.plan if _meaning_of(selection.plan) == _LATER else above.plan,
        part=above.part,
        is_guessed=is_narrowed or selection.is_guessed,
    )


def _without_myself(word: Word) -> Word:
    """Turn "I" (我, 本人) into a filler word: in a paper on one deputy it narrows nothing."""
    return replace(word, role=Role.IDLE, meaning="了") if word.meaning in _MYSELF else word


def _meaning_of(words: str) -> str:
    return KNOWN[words][1] if words in KNOWN else ""


def _is_owner(name: Name) -> bool:
    return any(named.kind in OWNERS for named in name)


def _is_unit(name: Name) -> bool:
    return any(named.kind == "unit" for named in name)


def is_free_text(name: Name) -> bool:
    """Whether a name is only a value typed in a free-text column (教师), not a proper name."""
    return all(named.kind in FREE_TEXT_CATEGORIES for named in name)


def _is_person(name: Name) -> bool:
    return name[0].kind == "person"


def _only_of(selection: RowSelection, subject: Subject | None) -> RowSelection:
    """Return the filters without earlier names, limited to `subject` or (None) the whole town."""
    return replace(selection, subject=subject, names=(), other_actor="", part="")
