"""The typed numbers of a report for which the person signing must name a source."""

import re
from dataclasses import dataclass

from daibiao.papers.reports.check_results import CheckedSentence, ValueVerdict
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.drafts.open_places import OpenPlace
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.uploads.renewing.numbers import counts_nothing

_STOP = re.compile("[。！？；\n]")
_ARTICLES = frozenset({"一个", "一项", "一条", "一份"})


@dataclass(frozen=True, eq=False)
class TypedNumber:
    """A number that is not taken from the records, with the words `before` and `after` it.

    `sentence` is its checked sentence, if any. `is_lent` means that the number came with another
    office's text, so nobody here typed it.
    """

    place: OpenPlace
    before: str
    after: str
    sentence: CheckedSentence | None = None
    is_lent: bool = False


def numbers_needing_source(
    review: PaperReview, source: PaperSource | None = None
) -> list[TypedNumber]:
    """Return the typed numbers whose source the signer must name.

    Targets, rules, and "one" used as an article (一个) need none.
    """
    if not review.loose:
        return []
    text = review.draft.text
    exempt = {
        binding.slot.start
        for binding in name_figures(text)
        if counts_nothing(text, binding) or binding.selection.plan
    }
    agreeing = {
        (sentence.start + value.start, sentence.start + value.end)
        for sentence in review.sentences
        for value in sentence.values
        if value.verdict is ValueVerdict.AGREES and value.facts
    }
    numbers = []
    for place in review.loose:
        sentence = next((s for s in review.checked if s.start <= place.start < s.end), None)
        before, after = _STOP.split(text[: place.start])[-1], _STOP.split(text[place.end :])[0]
        if sentence:
            is_needed = not sentence.proves(place.start, place.end)
        else:
            is_article = place.text in _ARTICLES and after[:1].isalpha()
            is_needed = place.start not in exempt and not is_article
            is_needed = is_needed and (place.start, place.end) not in agreeing
        if is_needed:
            is_lent = bool(source and source.lent_number(text, place.start, place.end))
            numbers.append(TypedNumber(place, before, after, sentence, is_lent and not sentence))
    return numbers
