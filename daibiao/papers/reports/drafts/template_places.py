"""Find what stood in a template where its report has a value."""

from collections.abc import Iterable

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import NUMERAL
from daibiao.lib.word_changes import find_text_changes
from daibiao.papers.reports.drafts.draft import MARKS
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.text.prose.normalization.tidy import tidy_text

# Only numbers and days are remembered, so that no name is kept beside the text.
_VALUE = lazy_re(rf"(?=.*[\d{NUMERAL}])[\d{NUMERAL}.%％万亿余多约近第届次年月日]{{1,16}}")
_MARK = lazy_re(r"[_＿xXｘＸ×]+")
_ABOUT = ("余", "多")
BLANK = "XX"


def replaced_values(template: str, text: str) -> list[TemplatePlace]:
    """Return the spans of a new report where its template had another value or a blank."""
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
    """Return the blank to put back at `start:end`: the template's, or XX with its 多 or 余."""
    there = [one.blank or one.before for one in places if one.start < end and start < one.end]
    if marks := [words for words in there if _MARK.fullmatch(words)]:
        return marks[0]
    about = next((sign for words in there for sign in words if sign in _ABOUT), "")
    return BLANK if text.startswith(_ABOUT, end) else BLANK + about


def remembered(start: int, words: str) -> list[TemplatePlace]:
    """Return a span that records the number with which `words` begin; [] if there is none."""
    value = _VALUE.match(words)
    return [TemplatePlace(start, start + value.end(), value[0])] if value else []


def earlier_words(text: str, start: int, end: int, places: Iterable[TemplatePlace]) -> str:
    """Return `start:end` of the text with the template's numbers back in their places."""
    words, done = "", start
    for place in sorted(places):
        if place.before and done <= place.start and place.end <= end:
            words, done = words + text[done : place.start] + place.before, place.end
    return words + text[done:end]
