"""Put links on their values, also after a name, a term or a slip beside them has changed."""

from dataclasses import replace

from daibiao.papers.reports.checking.paper_reader import PaperReader, reader_of
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.fields import ValueLink, follow_fields
from daibiao.papers.reports.links import Links


def place_links(reader: PaperReader, links: Links, after: Draft | None = None) -> list[ValueLink]:
    """Return the links with their values' offsets in the reader's draft, or in `after`.

    A key hashes its sentence's words, so that a link lapses when they are rewritten. Filling a
    blank is no rewriting, so each link gets the key that its value has in `after`.
    """
    before, places = reader.draft, reader.places if links else {}
    linked = [
        ValueLink(*places[key].span_in(before), key, link)
        for key, link in links.items()
        if key in places
    ]
    if not linked or after is None or after == before:
        return linked
    places_after = reader_of(after, reader.period.book.facts).places
    spans = {key: place.span_in(after) for key, place in places_after.items()}
    keys = {start: key for key, (start, _) in spans.items()}
    lapsed = follow_fields([one for one in linked if one.key not in spans], before.text, after.text)
    renamed = (replace(one, key=keys[one.start]) for one in lapsed if one.start in keys)
    return [
        ValueLink(*spans[one.key], one.key, one.link)
        for one in (*linked, *renamed)
        if one.key in spans
    ]
