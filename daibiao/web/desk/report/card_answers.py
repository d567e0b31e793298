"""Search the records for words typed into the editor's popup card, and offer the matches."""

from collections.abc import Iterator
from dataclasses import replace
from unicodedata import normalize

from django.urls import reverse

from daibiao.figures.basis import Basis
from daibiao.figures.codes import figure_of
from daibiao.figures.count import FigureResult
from daibiao.figures.needs import Cause
from daibiao.lib.dates import read_text
from daibiao.lib.excerpts import excerpt
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import NUMERAL
from daibiao.lib.pinyin import initials, spells
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.facts.owner_codes import without_owner
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.lists.choices import ShownList, open_place_at
from daibiao.papers.reports.filling.lists.settings import FIGURE
from daibiao.papers.reports.filling.value_answers import OPERAND
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.reader.binding import link_to
from daibiao.papers.reports.reader.label_counts import fits_unit
from daibiao.papers.reports.review.offers import ValueOffer
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.value_choices import answers_for, find_totals
from daibiao.papers.reports.review.value_rows import ValueRow, ValueState
from daibiao.papers.reports.values import format_value
from daibiao.text.prose.quantities.amounts import find_amounts
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.cards import CardAction, Fields, PlaceCard
from daibiao.web.readers import current_reader

MAX_FACT_CHARS = 60
MAX_COLUMN_ANSWERS = 6
NOT_FOUND = "台账里没有找到。可以用栏目和选项来说，如“建议 教育 满意”。"
_NUMBER = lazy_re(rf"[约近-]?[\d{NUMERAL}][\d{NUMERAL}.,点余多万亿 ]*[%％]?")


def takes_questions(row: ValueRow) -> bool:
    """Return whether text typed for this blank or value may search for a number or a date."""
    mention = row.place.mention if row.place and row.can_be_linked else None
    return mention is not None and (mention.amount is not None or mention.family == "day")


def answer_card(
    words: str, row: ValueRow, review: PaperReview, report: Report, desk: Desk
) -> PlaceCard:
    """Return a popup card of the recorded values that match the words typed for a blank.

    The first is highlighted. The card is empty if the words are a literal value and not a search.
    """
    is_open = row.state is ValueState.OPEN and bool(report.lists)
    shown, column = open_place_at(report, row.start, desk.author) if is_open else (None, None)
    try:
        if shown and column:
            facts = review.facts
            card = _column_card(words, shown, column.index, facts)
        else:
            card = _value_card(words, row, review, report)
    except Refused as error:
        return PlaceCard(words, [str(error)], asks=True)
    actions = [*card.actions]
    # If what was asked for is not known, Enter must not take what is only similar.
    if actions and not card.lines:
        actions[0] = replace(actions[0], is_highlighted=True)
    lines = card.lines or [NOT_FOUND] * (card.asks and not actions)
    return replace(card, lines=lines, actions=actions)


def _value_card(words: str, row: ValueRow, review: PaperReview, report: Report) -> PlaceCard:
    if row.place is None or not takes_questions(row) or _is_a_value(words, row):
        return PlaceCard(words)
    answers = answers_for(words, row.place, review)
    amount = row.place.mention.amount
    if not (answers.offers or answers.uncounted or amount is None or amount.unit):
        return PlaceCard(words)  # a bare cell may hold any words
    missing = answers.uncounted[:1] if answers.lacks_likeliest else []
    lines = [f"{total.figure.name}：{total.note or '台账里数不出来'}" for total in missing]
    exact = [_choose(offer, row, report) for offer in answers.offers]
    so_far = [
        action for total in answers.uncounted for action in lower_bound_actions(total, row, report)
    ]
    actions = [*so_far, *exact] if missing else [*exact, *so_far]
    links = [link for total in missing for link in waiting_rows_link(total)]
    as_typed = CardAction(f"照写“{words}”", "type", {"span": row.span, "words": words})
    return PlaceCard(words, lines, actions, links + [as_typed] * row.takes_typing, asks=True)


def _is_a_value(words: str, row: ValueRow) -> bool:
    """Return whether the words are a number, perhaps with its measure word, or a day."""
    if row.place and row.place.mention.amount is None:
        written = read_text(words)
        return bool(written.days) and not written.rest
    is_amount = any((amount.start, amount.end) == (0, len(words)) for amount in find_amounts(words))
    return not words or is_amount or bool(_NUMBER.fullmatch(normalize("NFKC", words)))


def _choose(offer: ValueOffer, row: ValueRow, report: Report) -> CardAction:
    (operand,) = offer.link.operands
    note = offer.counts_what
    if not offer.fact.total:
        note += "\n" + excerpt(current_reader().star(offer.fact.text), MAX_FACT_CHARS)
    choice = f"{row.span} {OPERAND}{operand.key} {operand.selector}"
    detail = rows_url(offer.fact.key, report)
    return CardAction(offer.words, "choose", {"choice": choice}, note, detail=detail)


def lower_bound_actions(total: FigureResult, row: ValueRow, report: Report) -> Iterator[CardAction]:
    """Yield a button that inserts an incomplete count (至少5次) as a number typed by the user."""
    amount = row.place.mention.amount if row.place else None
    if not (total.basis is Basis.AT_LEAST and total.value and row.takes_typing and amount):
        return
    if not fits_unit(link_to(total.figure.code), amount.unit):
        return
    number, figure = format_value(total.value), total.figure
    # The words bring their unit, so that 5000元 is not taken for 5000万元.
    words = number if amount.scale == 1 else f"{number}{figure.unit}"
    note = f"{figure.name}，现在数到的。{total.note}"
    fields = {"span": row.span, "words": words}
    detail = rows_url(figure.code, report)
    yield CardAction(f"至少{number}{figure.unit}", "type", fields, note, detail=detail)


def waiting_rows_link(total: FigureResult) -> Iterator[CardAction]:
    """Yield a link to the import page if the total lacks rows that await the clerk's reply."""
    if total.has_gap(Cause.UNWRITTEN):
        yield CardAction("去答复导入的问题", url=reverse("import"), leaves_page=True)


def rows_url(code: str, report: Report) -> str:
    """Return the URL that lists the rows a statistic counts in this report; "" for other keys."""
    query = {"report": report.pk, "rows": 1}
    return reverse("evidence", args=[code], query=query) if figure_of(code) else ""


def _column_card(words: str, shown: ShownList, column: int, facts: ReportFacts) -> PlaceCard:
    """Return a card of the record fields and counts that match the words, for a list column."""
    named = {
        link: name
        for _, group in shown.link_choices
        for link, name in group
        if FIGURE not in link and (words in name or (words.isascii() and spells(words, name)))
    }
    exact = (link for link, name in named.items() if words in {name, initials(name)})
    counted = (FIGURE + without_owner(figure.code) for figure in find_totals(words, facts))
    best = [*filter(shown.may_take, counted)][: MAX_COLUMN_ANSWERS // 2]
    links = [*dict.fromkeys((*exact, *best, *named))][:MAX_COLUMN_ANSWERS]
    fields: Fields = {"index": shown.index, "change": "link", "column": column}
    actions = [
        CardAction(offer.name, "list", {**fields, "value": offer.link}, "、".join(offer.samples))
        for offer in (shown.offer(link, column) for link in links)
    ]
    return PlaceCard(words, actions=actions, asks=True)
