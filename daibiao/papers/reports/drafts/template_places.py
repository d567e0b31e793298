"""What stood in a template where its report has a value, and which blanks are left as they are.

Both are kept by offsets in the report's text, and follow each edit.
"""

from collections.abc import Iterable, Sequence
from dataclasses import astuple, dataclass, replace
from typing import Any

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import NUMERAL
from daibiao.lib.word_changes import find_text_changes, follow_span
from daibiao.papers.reports.drafts.draft import MARKS
from daibiao.text.prose.normalization.tidy import tidy_text

# Only numbers and days are remembered, so that no name is kept beside the text.
_VALUE = lazy_re(rf"(?=.*[\d{NUMERAL}])[\d{NUMERAL}.%％万亿余多约近第届次年月日]{{1,16}}")
_MARK = lazy_re(r"[_＿xXｘＸ×]+")
_MAX_VALUE_CHARS = 20
_ABOUT = ("余", "多")
BLANK = "XX"
Span = tuple[int, int]


@dataclass(frozen=True, order=True)
class TemplatePlace:
    """A blank that `is_left` is not open. Any other place has what stood there `before`.

    `is_declined` is unused, and keeps the position of the stored fields. `blank` is the blank
    that the program left open there, whatever has been written into it since. It is also kept for
    a filled blank such as XX多, whose 多 gave way to the exact number, and for any other that
    the program filled. `link` is what the clerk said the blank is (`filling/template_blanks.py`).
    A chip that `is_held` has a number that a person wrote against the records, and does not follow.
    """

    start: int
    end: int
    before: str = ""
    is_left: bool = False
    is_declined: bool = False
    blank: str = ""
    link: str = ""
    is_held: bool = False


def load_places(stored: Iterable[Sequence[Any]]) -> list[TemplatePlace]:
    return [TemplatePlace(*fields) for fields in stored]


def dump_places(places: Iterable[TemplatePlace]) -> list[list[Any]]:
    return [[*astuple(place)] for place in sorted(set(places))]


def left_spans(stored: Iterable[Sequence[Any]]) -> frozenset[Span]:
    return frozenset((one.start, one.end) for one in load_places(stored) if one.is_left)


def held_starts(stored: Iterable[Sequence[Any]]) -> frozenset[int]:
    return frozenset(one.start for one in load_places(stored) if one.is_held)


def replaced_values(template: str, text: str) -> list[TemplatePlace]:
    """Return the places of a new report's text where its template had another value, or XX多."""
    lines = (line.strip(" \u3000\xa0\r") for line in tidy_text(template).text.split("\n"))
    old = "\n".join(line for line in lines if line.strip())
    places = []
    for start, end, new_start, new_end in find_text_changes(old, text):
        before, now = old[start:end], MARKS.sub("", text[new_start:new_end])
        if _VALUE.fullmatch(before):
            places += [TemplatePlace(new_start, new_end, before)] if before != now else []
        elif before.endswith(_ABOUT) and _VALUE.fullmatch(now):
            places.append(TemplatePlace(new_start, new_end, blank=BLANK + before[-1]))
        elif _MARK.fullmatch(before) and now:
            places.append(TemplatePlace(new_start, new_end, blank=before))
    return places


def blank_for(text: str, start: int, end: int, places: Iterable[TemplatePlace]) -> str:
    """Return the blank that reopens the number at `start:end`, with the template's 多 or 余."""
    there = [one.blank or one.before for one in places if one.start < end and start < one.end]
    if marks := [words for words in there if _MARK.fullmatch(words)]:
        return marks[0]
    about = next((sign for words in there for sign in words if sign in _ABOUT), "")
    return BLANK if text.startswith(_ABOUT, end) else BLANK + about


def remembered(start: int, words: str) -> list[TemplatePlace]:
    """Return the place for the number of words that are about to be replaced, if they have one."""
    value = _VALUE.match(words)
    return [TemplatePlace(start, start + value.end(), value[0])] if value else []


def earlier_words(text: str, start: int, end: int, places: Iterable[TemplatePlace]) -> str:
    """Return `start:end` of the text with the template's numbers back in their places."""
    words, done = "", start
    for place in sorted(places):
        if place.before and done <= place.start and place.end <= end:
            words, done = words + text[done : place.start] + place.before, place.end
    return words + text[done:end]


def follow_edit(places: Sequence[TemplatePlace], old: str, new: str) -> list[TemplatePlace]:
    """Return the places in the edited text. A blank that was written into is no longer left."""
    changes = [*find_text_changes(old, new)] if places else []
    followed = []
    for place in places:
        start, end = follow_span(place.start, place.end, changes)
        words = new[start:end]
        is_kept = words == old[place.start : place.end]
        is_value = place.before and len(words) <= _MAX_VALUE_CHARS
        if is_kept or (words and (is_value or place.blank)):
            followed.append(replace(place, start=start, end=end))
    return followed
