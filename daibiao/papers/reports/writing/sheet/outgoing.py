"""Remove what must stay in the office from every fact and sentence that is sent to a chat model.

A fact's `text` is for checks inside the office, and is never sent as it is. `cases.py` separates
its personal text, which is sent only if the clerk has chosen it. A sentence is sent without that
text, and without names and private matters (`facts/cleared_news.py`).
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cached_property

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.name_finder import Span, replace_spans
from daibiao.lib.private_matters import is_private_matter
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.drafts.draft import Chip, Draft, Piece, piece_text
from daibiao.papers.reports.drafts.list_rows import LIST_TOTAL, is_list_code
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.drafts.sentences import chips_of, plain_text, sentences_of
from daibiao.papers.reports.facts.citations import NEWS, WHOLE, Citation
from daibiao.papers.reports.facts.cleared_news import ClearedNews, without_numbers
from daibiao.papers.reports.facts.contents import contents
from daibiao.papers.reports.facts.details import DetailPrivacy
from daibiao.papers.reports.facts.fact_book import FactBook, is_item_key
from daibiao.papers.reports.facts.period_facts import recorded_values
from daibiao.papers.reports.facts.store import STATED, CitableRecord, privacy_of
from daibiao.papers.reports.stories.repeats import (
    COPY,
    QUOTATION,
    RepeatFinder,
    merge_spans,
)
from daibiao.papers.reports.writing.sheet.cases import OutgoingCase, OutgoingLines
from daibiao.papers.reports.writing.sheet.entries import DECLINED, FactSheetEntry
from daibiao.papers.reports.writing.sheet.held_texts import (
    declared_titles,
    held_texts,
    visit_titles,
)
from daibiao.text.prose.clauses import blanked
from daibiao.text.prose.name_tagger.names import load_weights
from daibiao.text.prose.quantities.amounts import find_amounts
from daibiao.text.prose.time_mentions import find_time_mentions

LEFT_OUT = "（略）"
_FROM_THE_RECORD = "台账另记："
_CLAUSE_WITH_NUMBERS = lazy_re(r"[\w.%、]+")
_CLAUSE = lazy_re(r"(?:[一二三四五六七八九十]是)?(\w+)")


class OutgoingFilter:
    """Redacts the facts and sentences that are sent to a chat model.

    `entries` are the clerk's choices of facts to send; with None, no record's personal text is
    sent. `also_chosen` are keys of personal texts allowed for this request only. Give the `draft`
    and its `notes` when sentences of it are sent: they say which record each quotation is from.
    """

    def __init__(
        self,
        book: FactBook,
        entries: Iterable[FactSheetEntry] | None = None,
        also_chosen: Collection[str] = (),
        draft: Draft | None = None,
        notes: Sequence[MarginNote] = (),
    ) -> None:
        self.book, self.lines = book, OutgoingLines(book)
        self._has_sheet, self._entries = entries is not None, [*(entries or ())]
        self._also_chosen = {*map(_record_key, also_chosen)}
        self._draft, self._notes = draft or Draft(()), notes
        self._by_record: dict[str, list[FactSheetEntry]] = {}
        for entry in self._entries:
            self._by_record.setdefault(_record_key(entry.key), []).append(entry)
        self._texts: dict[str, str] = {}
        self._readings: dict[str, ClearedNews] = {}

    def with_draft(self, draft: Draft, notes: Sequence[MarginNote] = ()) -> OutgoingFilter:
        """Return a filter with the same choices, for the sentences of this draft."""
        entries = self._entries if self._has_sheet else None
        return OutgoingFilter(self.book, entries, self._also_chosen, draft, notes)

    def with_choices(
        self, entries: Iterable[FactSheetEntry], also_chosen: Collection[str]
    ) -> OutgoingFilter:
        """Return a filter with other choices that reuses the cached record descriptions."""
        gate = OutgoingFilter(self.book, entries, also_chosen, self._draft, self._notes)
        gate.lines = self.lines
        return gate

    @property
    def sent_keys(self) -> set[str]:
        return {entry.key for entry in self._entries if entry.is_sent}

    # Facts.

    def fact_text(self, fact: Fact) -> str | None:
        """Return a fact's redacted text for a chat model; None if none of it may be sent."""
        return None if self.is_unticked(fact.key) else self.text_of(fact) or None

    def text_for_links(self, fact: Fact, paper: str, *, with_case: bool) -> str | None:
        """Return a fact's redacted text and values, for a model that matches numbers to facts.

        None if nothing may be sent. `paper` is the text with those numbers. `with_case` includes
        the record's personal text for this request. Without it, only that text's numbers and units
        are given.
        """
        if self.is_unticked(fact.key):
            return None
        text, case = self._word(fact, with_case=with_case, said=paper), self.case(fact)
        if text and case and not (with_case or case.warning):
            held = _numbers_in(case.words, self.book.facts.scope.year)
            numbers = [value for value in held if value not in text]
            text += f"。没有发出的文字里有这些数：{'、'.join(numbers)}" if numbers else ""
        return self._with_values(fact, text) if text else None

    def _with_values(self, fact: Fact, text: str) -> str:
        record = self._record_of(fact)
        recorded = recorded_values(record, self.book) if record else ()
        values = [value for value in recorded if value in fact.columns]
        return f"{text}（{'，'.join(values)}）" if values else text

    def text_of(self, fact: Fact) -> str:
        """Return a fact's redacted text even if it is deselected; requests use `fact_text`."""
        if fact.address is None:  # on a sheet, a whole has its parts in its text
            return self._word(fact)
        if fact.key not in self._texts:
            case = self.case(fact)
            self._texts[fact.key] = self._word(fact, with_case=bool(case and self.is_chosen(case)))
        return self._texts[fact.key]

    def is_unticked(self, key: str) -> bool:
        choices = {entry.choice for entry in self._by_record.get(_record_key(key), ())}
        return False in choices and True not in choices

    def case(self, fact: Fact) -> OutgoingCase | None:
        record = self._record_of(fact)
        return self.lines.case(record, fact.key) if record else None

    def is_chosen(self, case: OutgoingCase) -> bool:
        """Whether the clerk allowed a record's personal text to be sent, in its current words."""
        key = _record_key(case.key)
        choices = {entry.case for entry in self._by_record.get(key, ())}
        if not self._has_sheet or self.is_unticked(key):
            return False
        if case.digest in choices:
            return True
        return DECLINED not in choices and (case.is_confirmed or key in self._also_chosen)

    def _record_of(self, fact: Fact) -> CitableRecord | None:
        record = None if fact.total else self.book.record_of(fact.key)
        return record if record and record.kind != STATED else None

    def _word(self, fact: Fact, *, with_case: bool = False, said: str = "") -> str:
        load_weights()  # without the tagger, the office's own facts are masked too little to leave
        record = self._record_of(fact)
        if record is None:
            return self._without_confidential(fact.text)
        case = self.case(fact) if with_case else None
        note = self.book.facts.notes.get(record.address)
        text = case.text if case else self.lines.brief(record, said, fact.key)
        if note and note.material:
            news = self.book.news_of(note)
            text = news.clear_excerpt(text)
            if is_item_key(fact.key) and (note.is_released or not news.held_back):
                item = _label(self.book.date_of_item(note), self.book.day_of(record))
                item += self.book.cleared(note)
                text = f"{item}。{_FROM_THE_RECORD}{text}" if text else item
        is_own_opinion = record.address[0] == "opinions"
        return text if is_own_opinion else self._without_confidential(text)

    def _without_confidential(self, text: str) -> str:
        return _left_out(text, self.book.facts.confidential.spans(text))

    # Sentences.

    def clear(self, text: str) -> str:
        """Return a text without residents' names, personal numbers and withheld record text."""
        return self.without_people(_left_out(text, self.held_spans(text)), text)

    def clear_reviewed(self, text: str) -> str:
        """Like `clear`, for a text whose names and sentences the clerk has already reviewed."""
        text = _left_out(text, merge_spans(self._held.spans(text)))
        return self.book.facts.outsider.clear(without_numbers(text))

    def without_people(self, text: str, original: str) -> str:
        """Return `text` with personal numbers, residents and the names in `original` masked."""
        text = self.book.facts.outsider.clear(without_numbers(text))
        return self._read(original).mask(self._paper.mask(text))

    def doubtful_names(self, text: str) -> set[str]:
        """Return the possible names in the text or draft that the clerk has not unmasked."""
        return {name.text for name in (*self._paper.names, *self._read(text).names) if name.is_held}

    def held_spans(self, text: str) -> list[Span]:
        """Return the spans of a text that quote a record's withheld words or are private."""
        quoted = [*self._held_in_draft.get(text, ()), *self._held.spans(text)]
        return merge_spans([*quoted, *self._private_clauses(text)])

    def _private_clauses(self, text: str) -> Iterator[Span]:
        """Yield the spans of private clauses; a sentence on one household is private in full."""
        for sentence in (sentence for sentence in self._read(text).sentences if sentence.is_held):
            words, at = sentence.text, self._read(text).original.find(sentence.text)
            names = self.doubtful_names(text)
            is_of_household = not is_private_matter(words) or any(name in words for name in names)
            for clause in _CLAUSE_WITH_NUMBERS.finditer(words):
                is_private = is_of_household or is_private_matter(clause[0])
                if is_private and clause[0] not in self._leaving_anyway:
                    yield at + clause.start(), at + clause.end()

    def _read(self, text: str) -> ClearedNews:
        if text not in self._readings:
            # Line breaks would be closed up, and offsets lost.
            self._readings[text] = ClearedNews(text.replace("\n", "。"), self.book.facts.residents)
        return self._readings[text]

    @cached_property
    def _paper(self) -> ClearedNews:
        """The redaction of the whole draft, so that a name found once is masked throughout."""
        return self._read(self._draft.text)

    def clear_pieces(self, pieces: Sequence[Piece]) -> str:
        """Return a generated, unedited line as text, without quotations that must not be sent."""
        return _left_out(plain_text(pieces), merge_spans(self._held_of_chips(pieces)))

    @cached_property
    def _held_in_draft(self) -> dict[str, list[Span]]:
        """Map each sentence of the draft to the spans in it that must not be sent."""
        sentences = sentences_of(self._draft)
        self.book.load(
            chip.code for sentence in sentences for chip in sentence.chips if chip.cites_record
        )
        notes = {note.identity: note for note in self._notes if note.kind == NoteKind.OWN}
        held: dict[str, list[Span]] = {}
        for sentence in sentences:
            spans = held.setdefault(sentence.text, [])
            spans += self._held_of_chips(sentence.pieces)
            if sentence.identity in notes and self._may_quote_old_words(notes[sentence.identity]):
                spans.append((0, len(sentence.text.rstrip("。"))))
        return held

    def _may_quote_old_words(self, note: MarginNote) -> bool:
        """Whether a model wrote the sentence from a record whose words have changed or gone."""
        for key, digest in note.facts or ():
            if digest and Citation.parse(key):
                fact = self.book.fact(key)
                if fact is None or (fact.digest != digest and (fact.source or self.case(fact))):
                    return True
        return False

    def _held_of_chips(self, pieces: Sequence[Piece]) -> Iterator[Span]:
        at = 0
        for piece in pieces:
            if isinstance(piece, Chip) and is_list_code(piece.code) and piece.code != LIST_TOTAL:
                yield at, at + len(piece.text)  # a record's cell, which nobody chose to send
            elif isinstance(piece, Chip):
                yield from ((at + start, at + end) for start, end in self._held_of_chip(piece))
            at += len(piece_text(piece))

    def _held_of_chip(self, chip: Chip) -> list[Span]:
        """Return the spans of a live value's text that must not be sent to a chat model.

        It checks the text as it was quoted, whatever the record says today.
        """
        facts = self.book.facts
        if privacy_of(chip.code) is DetailPrivacy.VALUE or chip.text in facts.public_names:
            return []
        record, fact = self.book.record_of(chip.code), self.book.fact(chip.code)
        privacy = self.lines.privacy(record, chip)
        if fact and self.is_unticked(fact.key) and not fact.total:
            return [(0, len(chip.text))]
        if chip.code.startswith(f"record.{STATED}."):  # the clerk wrote it for this paper
            return []
        is_current = facts.current_words([chip.code]).get(chip.code) == chip.text
        if (
            privacy is DetailPrivacy.PUBLIC_TITLE
            and is_current
            and self.lines.is_public_title(chip.text, record)
        ):
            return []
        sent = self.text_of(fact) if fact else ""
        return [clause.span(1) for clause in _CLAUSE.finditer(chip.text) if clause[1] not in sent]

    @cached_property
    def _held(self) -> RepeatFinder:
        held = held_texts(self.book)
        # A sentence that was reworded has lost its chips. The one that it replaced is kept.
        originals = (n.pieces for n in self._notes if n.kind == NoteKind.ORIGINAL)
        chips = [chip for pieces in originals for chip in chips_of(pieces)]
        for chip in (*chips, *(placed.chip for placed in self._draft.chips)):
            held.add((chip.text[start:end] for start, end in self._held_of_chip(chip)), QUOTATION)
        held.add(self._visits, COPY)
        for title in self._titles:
            if not self.lines.is_public_title(title):
                held.add([title], QUOTATION)
                names = self.lines.cleared(None, title).names
                held.add_phrases(name.text for name in names if name.is_held)
        held.allow(self._leaving_anyway)
        return held

    @cached_property
    def _leaving_anyway(self) -> str:
        """All text that is public or already sent, and so need not be withheld elsewhere."""
        book = self.book
        titles = filter(self.lines.is_public_title, self._titles - self._visits)
        book.load(self.sent_keys)
        sent = (self.text_of(fact) for fact in book.facts_of(self.sent_keys))
        return "\n".join([*sent, *titles, *book.facts.public_names, *contents().totals.values()])

    @cached_property
    def _visits(self) -> set[str]:
        return visit_titles(self.book.facts)

    @cached_property
    def _titles(self) -> set[str]:
        return set(declared_titles(self.book.facts))


def _label(in_file_name: str, recorded: str) -> str:
    """Return the prefix of a news item, with its recorded date or its file name's date.

    The item itself may say only 近日.
    """
    dated = f"文件名里的日期是{in_file_name}；" if in_file_name else ""
    dated = f"登记的日期是{recorded}；" if recorded else dated
    return f"信息稿（{dated}“将”是当时的打算）："


def _numbers_in(words: str, year: int) -> list[str]:
    """Return each amount that has a unit, as it is written; dates are skipped."""
    text = without_numbers(words)
    text = blanked(text, [(time.start, time.end) for time in find_time_mentions(text, year)])
    amounts = (amount for amount in find_amounts(text) if amount.unit and not amount.is_in_words)
    return [*dict.fromkeys(text[amount.start : amount.end] for amount in amounts)]


def _left_out(text: str, spans: Iterable[Span]) -> str:
    return replace_spans(text, spans, lambda _: LEFT_OUT)


def _record_key(key: str) -> str:
    """Return a news item's key as the key of its record; any other key unchanged."""
    return key.replace(f".{NEWS}@", f".{WHOLE}@")
