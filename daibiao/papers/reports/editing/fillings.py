"""Fill a draft's blanks with recorded values, and rewrite a number when its source changes."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.checking.linked_values import LinkedValue, resolve
from daibiao.papers.reports.checking.linking import (
    link_numbers,
    with_links,
    with_values,
)
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.checking.reading import PaperReader, ValueSpan, read_paper
from daibiao.papers.reports.drafts.blanks import BLANK, blank_for
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import (
    CutsAChip,
    Draft,
    Piece,
    PlacedChip,
    chip,
    chip_and_unit,
    piece_text,
)
from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.drafts.table_totals import with_column_sums
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import (
    NO_LINKS,
    UNREAD_QUERY,
    Link,
    LinkAuthor,
    Links,
)
from daibiao.papers.reports.reader.tables.form_cells import missing_percent_sign
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.values import MULTIPLES

BLANK_DAY = "X月X日"
IN_A_PLAN = "写在今后的打算里，大模型对应的却是台账里已有的数，请核对"
OF_THE_TOWN = "这一句说的是全镇的数，大模型对应的却是稿子所写对象自己的，请选定"
_PERSONS = frozenset({"名", "位"})
_PER = {times: word for word, times in MULTIPLES}


@dataclass(frozen=True)
class BlankFilling:
    """An edit that writes `pieces` at `start:end`: a recorded value (`linked`), text or a blank."""

    start: int
    end: int
    pieces: tuple[Piece, ...]
    linked: LinkedValue | None = None
    key: str = ""  # of its place
    why: str = ""  # the reason to leave it unfilled, although a model named a fact

    @property
    def text(self) -> str:
        return "".join(map(piece_text, self.pieces))


@dataclass(frozen=True)
class FilledDocument:
    """A `document` with its blanks filled, and the edits made (`fillings`) at their old offsets."""

    document: Document
    fillings: list[BlankFilling]

    @property
    def summary(self) -> str:
        filled = sum(one.linked is not None for one in self.fillings)
        opened = len(self.fillings) - filled
        parts = (filled and f"照台账填上{filled}处", opened and f"{opened}处程序先前填的数改回空着")
        return "，".join(part for part in parts if part)


def fill_from_links(
    document: Document, facts: ReportFacts, guessed: Collection[int] = (), certain: Links = NO_LINKS
) -> FilledDocument:
    """Fill each blank or unchecked (【待核】) number with the recorded value that it is linked to.

    No word that somebody wrote changes. `guessed` are the offsets of live numbers (chips) that the
    program chose by itself, which a link replaces. The program's own `certain` links fill the
    blanks that have no other.
    """
    reader, links = read_paper(document.draft, facts), {**certain, **document.links}
    places = [place for key, place in reader.places.items() if key in links]
    fillings = _as_in_template(_fillings(reader, places, links, guessed), document)
    return _filled(document, facts, links, places, fillings)


def fill_as_chosen(
    document: Document, facts: ReportFacts, chosen: Links, typed: Sequence[BlankFilling] = ()
) -> FilledDocument:
    """Return the document with the `chosen` links added and filled in, and the `typed` edits made.

    No other blank is filled, and nothing is saved.
    """
    reader, linked = read_paper(document.draft, facts), with_links(document, chosen, facts)
    places = [reader.places[key] for key in chosen if key in linked.links]
    fillings = [*_fillings(reader, places, linked.links, ()), *typed]
    for place in places:
        changed = _refillings(reader, document, place, linked.links[place.key])
        fillings += _as_in_template(changed, document)
    return _filled(linked, facts, linked.links, places, fillings)


def without_fillings(document: Document, facts: ReportFacts) -> Document:
    """Return the document with a blank for each value that was filled in.

    A number that somebody wrote stays, as plain text that no longer updates.
    """
    before, links = document.draft, document.links
    own = own_notes(before, document.notes)
    changes = []
    for key, place in read_paper(before, facts).places.items():
        placed = _chip_in(before, *place.span_in(before))
        is_linked = key in links and links[key].has_filled
        if place.is_blank or not (is_linked or (placed and place.mention.amount)):
            continue
        if placed and place.sentence.identity in own and not is_linked:
            changes.append(BlankFilling(placed.start, placed.end, (placed.chip.text,)))
        else:
            changes += _as_blank(place, before)
    return with_values(document, _changed(before, _as_in_template(changes, document)), facts)


def _as_in_template(changes: Iterable[BlankFilling], document: Document) -> list[BlankFilling]:
    """Return the changes, with each reopened blank as the template had it."""
    text, places = document.draft.text, document.places
    return [
        replace(change, pieces=(blank_for(text, change.start, change.end, places),))
        if change.pieces == (BLANK,)
        else change
        for change in changes
    ]


def _changed(draft: Draft, changes: Sequence[BlankFilling]) -> Draft:
    for change in sorted(changes, key=lambda one: -one.start):
        with suppress(CutsAChip):
            draft = draft.changed(change.start, change.end, change.pieces)
    return draft


def _as_blank(place: ValueSpan, draft: Draft) -> list[BlankFilling]:
    said, (start, end) = place.mention, place.span_in(draft)
    if placed := _chip_in(draft, start, end):
        return [BlankFilling(placed.start, placed.end, (BLANK,))]
    if said.amount:
        first, last = (start + at - said.start for at in said.amount.number)
        return [BlankFilling(first, last, (BLANK,))]
    return [BlankFilling(start, end, (BLANK_DAY,))] if said.time else []


def _filled(
    document: Document,
    facts: ReportFacts,
    links: Links,
    places: Sequence[ValueSpan],
    fillings: list[BlankFilling],
) -> FilledDocument:
    before, own = document.draft, own_notes(document.draft, document.notes)
    unchanged = [
        place
        for place in places
        if not any(filling.start in range(*place.span_in(before)) for filling in fillings)
    ]
    unlinked = _unlinked_chips(before, [p for p in unchanged if p.sentence.identity in own], links)
    draft = with_column_sums(_changed(before, [*fillings, *unlinked]))
    if len([*sentences_of(draft)]) != len([*sentences_of(before)]):
        raise Refused("空里只能填数字、日期或名称，没有改动。整句的话请到正文里写。")
    marked = {
        filling.key: replace(links[filling.key], has_filled=True)
        for filling in fillings
        if filling.linked
    }
    filled = with_values(with_links(document, marked, facts), draft, facts)
    with_chips, notes = link_numbers(
        filled.draft, filled.notes, FactBook(facts), links=filled.links
    )
    return FilledDocument(replace(filled, draft=with_chips, notes=(*notes,)), fillings)


def _refillings(
    reader: PaperReader, document: Document, place: ValueSpan, link: Link
) -> list[BlankFilling]:
    """Return the edit to a filled-in value now that the clerk has linked it to another source.

    It gets the new link's value, or becomes a blank again. A value that somebody wrote is not
    edited.
    """
    draft, said, records = reader.draft, place.mention, reader.period.records
    (start, end), earlier, notes = place.span_in(draft), document.links, document.notes
    is_linked = place.key in earlier and earlier[place.key].has_filled
    is_chip = _chip_in(draft, start, end) and place.sentence.identity not in own_notes(draft, notes)
    if place.is_blank or draft.text.startswith(UNCHECKED, end) or not (is_linked or is_chip):
        return []
    linked, year = resolve(link, said, records) if link.operands else None, records.period.book_year
    if linked and (words := linked.words_like(said, year)):
        return [BlankFilling(start, end, _pieces(words, place, linked), linked, place.key)]
    former = None if is_chip or not is_linked else resolve(earlier[place.key], said, records)
    is_typed_over = former and former.words_like(said, year) != draft.text[start:end]
    return [] if is_typed_over else _as_blank(place, draft)


def _fillings(
    reader: PaperReader, places: Sequence[ValueSpan], links: Links, guessed: Collection[int]
) -> Iterator[BlankFilling]:
    draft, records = reader.draft, reader.period.records
    for place in places:
        link, said, (start, end) = links[place.key], place.mention, place.span_in(draft)
        placed = _chip_in(draft, start, end)
        is_marked = said.amount is not None and draft.text.startswith(UNCHECKED, end)
        is_guess = placed is not None and placed.start in guessed and not _links_to(link, placed)
        if not (place.is_blank or is_marked or is_guess):
            continue
        linked = resolve(link, said, records) if link.operands else None
        words = linked.words_like(said, records.period.book_year) if linked else ""
        doubt = (
            _doubt(linked, link, place, reader)
            if linked and link.linker is LinkAuthor.MODEL
            else ""
        )
        if (
            linked
            and link.linker is not LinkAuthor.CLERK
            and _counts_persons_by_visits(said, linked)
        ):
            words = ""
        if linked and words and not doubt:
            end += len(UNCHECKED) if is_marked else 0
            words += missing_percent_sign(draft.text, start, linked.value.mention.family)
            yield BlankFilling(start, end, _pieces(words, place, linked), linked, place.key)
        elif placed and is_guess and (linked or _withdraws(link, placed, reader)):
            why = UNREAD_QUERY if link.is_unread else doubt
            yield BlankFilling(placed.start, placed.end, (BLANK,), why=why)


def _withdraws(link: Link, placed: PlacedChip, reader: PaperReader) -> bool:
    """Whether a model answered "no record" for a live number although it was shown that total."""
    return not link.operands and reader.period.book.fact(placed.chip.code) is not None


def _doubt(linked: LinkedValue, link: Link, place: ValueSpan, reader: PaperReader) -> str:
    """Return why the clerk must confirm the value that a model chose; "" if it may be filled in."""
    if reader.layout.is_plan(place.sentence):
        return IN_A_PLAN
    if _is_quotient_for_a_count(link, place):
        return f"大模型对应的是“{linked.value.name}”，是相除得来的，不是一个件数，请选定"
    figure, is_subjects = reader.figure_at(place), any("@of=" in fact.key for fact in linked.facts)
    is_of_town = figure.is_likely and not any("@of=" in code for code in figure.codes[:1])
    has_owner = reader.period.book.facts.scope.subject is not None
    return OF_THE_TOWN if has_owner and is_subjects and is_of_town else ""


def _is_quotient_for_a_count(link: Link, place: ValueSpan) -> bool:
    """Whether a division would fill a blank that is no percentage, multiple or average."""
    said = place.mention
    clause = place.sentence.text[: said.start].rpartition("，")[2]
    is_ratio = said.family == "%" or said.words.endswith(("倍", "成", "百分点"))
    return "/" in link.formula and not (is_ratio or "均" in clause or "每" in clause)


def _counts_persons_by_visits(said: ValueMention, linked: LinkedValue) -> bool:
    """Whether a count of attendances (人次) would be written as a count of persons (名)."""
    total = linked.value.fact.total
    is_of_visits = linked.exact is None and total is not None and total.unit == "人次"
    return is_of_visits and said.amount is not None and said.amount.unit in _PERSONS


def _pieces(words: str, place: ValueSpan, linked: LinkedValue) -> tuple[Piece, ...]:
    """Return the content for a blank: a live number (chip) for a total, else plain text."""
    total, amount = linked.value.fact.total, place.mention.amount
    is_derived = linked.exact is not None or place.mention.is_exceeded
    if is_derived or total is None or not total.code or amount is None:
        return (words,)
    if words[-1].isdecimal():  # a cell, whose 万 stands in its heading
        return (chip(total.code, words, _PER.get(int(amount.scale), "")),)
    return chip_and_unit(total.code, words)


def _unlinked_chips(
    draft: Draft, places: Sequence[ValueSpan], links: Links
) -> Iterator[BlankFilling]:
    """Yield edits that make a live number plain text where it is linked to another source.

    A recount would otherwise overwrite it with the wrong statistic.
    """
    for place in places:
        placed = _chip_in(draft, *place.span_in(draft))
        if placed and not _links_to(links[place.key], placed):
            yield BlankFilling(placed.start, placed.end, (placed.chip.text,))


def _chip_in(draft: Draft, start: int, end: int) -> PlacedChip | None:
    inside = (one for one in draft.chips if start <= one.start and one.end <= end)
    return next((one for one in inside if not one.chip.cites_record), None)


def _links_to(link: Link, placed: PlacedChip) -> bool:
    return not link.formula and [operand.key for operand in link.operands] == [placed.chip.code]
