"""Write the likeliest suggested value into each open blank, to export an unfinished paper."""

from collections.abc import Iterable

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.review.value_rows import ValueRow, ValueState
from daibiao.papers.reports.values import format_number

Spans = list[tuple[int, int]]


def with_offers(
    draft: Draft, rows: Iterable[ValueRow], *, as_plain_numbers: bool = False
) -> tuple[Draft, Spans]:
    """Return the draft with each blank's likely value written as 【12？】, and those spans.

    A number in such brackets is a blank again when the file comes back; a plain number is not.
    """
    spans, shift = [], 0
    for row in sorted(rows, key=lambda row: row.start):
        offer, place = row.likely_offer, row.place
        if row.state is not ValueState.OPEN or row.is_marked or not (offer and place):
            continue
        words = offer.words
        if not as_plain_numbers:
            if offer.number is None:
                continue
            number = format_number(offer.number)
            words = words.replace(number, f"【{number}？】", 1)
        start = row.start + shift
        draft = draft.changed(start, row.end + shift, [words])
        spans.append((start, start + len(words)))
        shift += len(words) - len(row.words)
    return draft, spans
