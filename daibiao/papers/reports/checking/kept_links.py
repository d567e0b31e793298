"""Keep the links of a sentence when a name, a term or a slip in it is filled in or mended."""

from daibiao.lib.word_changes import find_text_changes, follow_span
from daibiao.papers.reports.checking.paper_reader import PaperReader, reader_of
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.links import Link, Links


def carry_links(reader: PaperReader, after: Draft, links: Links) -> dict[str, Link]:
    """Return the links whose places have other keys in `after`, by those keys.

    A key covers its sentence's words, so that a link lapses when they are rewritten. Filling a
    blank is no rewriting.
    """
    before = reader.draft
    linked = [place for key, place in reader.places.items() if key in links]
    if not linked or after == before:
        return {}
    places = reader_of(after, reader.period.book.facts).places
    lapsed = [place for place in linked if place.key not in places]
    if not lapsed:
        return {}
    changes = [*find_text_changes(before.text, after.text)]
    keys = {place.span_in(after)[0]: key for key, place in places.items()}
    starts = {one.key: follow_span(*one.span_in(before), changes)[0] for one in lapsed}
    return {keys[start]: links[old] for old, start in starts.items() if start in keys}
