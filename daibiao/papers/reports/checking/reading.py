"""Find the numbers, dates, names and blanks of a paper's sentences, and give each a stable key.

A key covers the sentence's words without its numbers and days. So a value's link to its record
stays when a blank is filled, a value is corrected or another sentence is edited, and lapses when
the sentence is reworded.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property, partial

from django.utils import timezone

from daibiao.figures.codes import figure_of
from daibiao.lib.cache import LruCache
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import ValueKind
from daibiao.papers.reports.checking.candidate_totals import NamedFigure
from daibiao.papers.reports.checking.mentions import ValueMention, amount_mention
from daibiao.papers.reports.checking.named_events import AS_OF
from daibiao.papers.reports.checking.paper_layout import PaperLayout
from daibiao.papers.reports.checking.period_records import PeriodRecords, period_records
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.drafts.draft import BODY, MARKS, ROWS, Draft
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.drafts.sentences import MAX_SENTENCE_CHARS, DraftSentence, sentences_of
from daibiao.papers.reports.facts.caching import cached_on_facts
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import Links
from daibiao.papers.reports.reader.phrases import phrases_of
from daibiao.papers.reports.reader.tables.form_cells import cells_without_count
from daibiao.text.documents.outline import parse_numbering
from daibiao.text.prose.cells import is_blank_cell
from daibiao.text.prose.clauses import blanked
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.relative_years import (
    is_written_next_year,
    with_last_year_as_this,
    with_years_shifted,
)
from daibiao.text.prose.quantities.amounts import ABOVE_WORDS, Amount, Bound, find_amounts
from daibiao.text.prose.quantities.blanks import BLANK_DAY
from daibiao.text.prose.quantities.slots import find_slots
from daibiao.text.prose.time_mentions import TimeMention

KEY_LENGTH = 12
MAX_READERS_KEPT = 2  # a text before and after an edit
_UNIT_IN_HEADING = lazy_re(r"[（(]([^（()）]{1,4})[）)]$")
_LEADING_NUMBER = lazy_re(r"\d{1,3}(?![\d.年月日])")
_ANNEX_NUMBER = lazy_re(r"附[件表] ?\d{1,2}")
_DATELINES = frozenset({"subtitle", "issued_on"})
_CELL = lazy_re(r"[^\t]+")
# A sentence with a sign for each value, and each mention's offset in it and whether it is a blank.
_Wording = tuple[str, Sequence[tuple[int, ValueMention, bool]]]


@dataclass(frozen=True)
class ValueSpan:
    """A number, time, name or blank in a sentence; its link to a record is stored under `key`.

    The `mention` of a blank has only its kind and unit.
    """

    key: str
    sentence: DraftSentence
    mention: ValueMention
    is_blank: bool = False

    def span_in(self, draft: Draft) -> tuple[int, int]:
        """Return the value's offsets in the draft's text, allowing for flags such as 【待核】."""
        start, end = (
            self.sentence.start + self.mention.start,
            self.sentence.start + self.mention.end,
        )
        for mark in MARKS.finditer(draft.text, self.sentence.start, self.sentence.end):
            if mark.start() <= start:
                start += len(mark[0])
            if mark.start() < end:
                end += len(mark[0])
        return start, end


class PaperReader:
    def __init__(self, draft: Draft, period: PeriodRecords) -> None:
        self.draft, self.period, self.layout = draft, period, PaperLayout(draft)
        self._read: dict[DraftSentence, ReadText] = {}
        self._linked: dict[int, str] = {}

    def with_links(self, links: Links) -> PaperReader:
        """Return a PaperReader that takes the linked statistics as context for later numbers."""
        places = ((self.places.get(key), link) for key, link in links.items() if link.operands)
        linked = {
            place.span_in(self.draft)[0]: link.operands[0].key
            for place, link in places
            if place and figure_of(link.operands[0].key)
        }
        if linked == self._linked:
            return self
        reader = copy(self)
        reader._linked = linked  # noqa: SLF001 - of its own class
        vars(reader).pop("_figures", None)
        return reader

    def read(self, sentence: DraftSentence) -> ReadText:
        if sentence not in self._read:
            text, skipped = self._with_own_years(sentence.text), (*self._skipped(sentence),)
            key = sentence.text, text, skipped, self._headings_of(sentence)
            read = partial(self._read_anew, sentence, text, skipped)
            self._read[sentence] = self.period.readings.get(key, read)
        return self._read[sentence]

    def _read_anew(
        self, sentence: DraftSentence, text: str, skipped: Sequence[tuple[int, int]]
    ) -> ReadText:
        """Find a sentence's values without the cache, skipping residents' names and `skipped`.

        `text` is the sentence with words such as "last year" (去年) shifted to the reported year.
        """
        unread = [*self.period.resident_spans(sentence.text), *skipped]
        mentions = [
            replace(mention, words=sentence.text[mention.start : mention.end])
            if mention.time
            else mention
            for mention in self.period.records.index.reader.read(blanked(text, unread))
        ]
        headings = {
            mention.start: self._heading(sentence, mention.start)
            for mention in mentions
            if mention.amount
        }
        in_cells = [_in_its_cell(mention, headings.get(mention.start, "")) for mention in mentions]
        return ReadText(text, in_cells, headings)

    def figures_in(self, sentence: DraftSentence) -> dict[int, NamedFigure]:
        """Return the candidate totals of each number or blank, by its offset in the sentence."""
        text = self.draft.text
        return {
            len(MARKS.sub("", text[sentence.start : at])): figure
            for at, figure in self._figures.get(sentence.paragraph, ())
            if sentence.start <= at < sentence.end
        }

    def figure_at(self, place: ValueSpan) -> NamedFigure:
        """Return the totals that a number or blank may mean; none for a date, name or goal."""
        said = place.mention
        if said.amount is None or self.layout.is_plan(place.sentence):
            return NamedFigure()
        figures = self.figures_in(place.sentence).items()
        return next(
            (figure for at, figure in figures if said.start <= at < said.end), NamedFigure()
        )

    def why_open(self, start: int, end: int) -> str:
        """Return why the number or blank at these offsets of the draft is not filled in, or ""."""
        figures = self._figures.get(self.draft.paragraph_at(start), ())
        return next((figure.why for at, figure in figures if start <= at < end), "")

    def phrase_of(self, place: ValueSpan) -> str:
        """Return the words around a number, to recognise it in other papers; "" if too few."""
        start, end = place.span_in(self.draft)
        return next((self._phrases[at] for at in range(start, end) if at in self._phrases), "")

    @cached_property
    def _phrases(self) -> dict[int, str]:
        slots = parse(self.draft.text).slots
        starts = (slot.start for slot in slots)
        return dict(zip(starts, phrases_of(self.draft.text, slots), strict=True))

    @cached_property
    def _figures(self) -> dict[int, list[tuple[int, NamedFigure]]]:
        """The (offset, candidate totals) of each number or blank, by paragraph index.

        The whole paper is read, as when it is filled, since its title and headings bear on every
        number. Only generated paragraphs are left out, for speed.
        """
        draft, typed = self.draft, {sentence.paragraph for sentence in self._wordings}
        signs = list(draft.text)
        for index, paragraph in enumerate(draft.paragraphs):
            if paragraph.kind == BODY and paragraph.text and typed.isdisjoint({index, index + 1}):
                at, size = draft.starts[index], len(paragraph.text)
                signs[at : at + size] = "。".rjust(size, "…")
        chips = {
            placed.start: placed.chip.code for placed in draft.chips if figure_of(placed.chip.code)
        }
        by_paragraph, chosen = defaultdict(list), chips | self._linked
        for at, figure in self.period.namer.figures_in("".join(signs), chosen).items():
            by_paragraph[draft.paragraph_at(at)].append((at, figure))
        return by_paragraph

    @cached_property
    def _with_own_years(self) -> Callable[[str], str]:
        """A function that rewrites "last year" and "this year" (去年, 今年) for the reported year.

        It changes a text only if the paper was written in the year after. An undated paper counts
        as written today.
        """
        text, year = self.draft.text, self.period.records.period.book_year
        if is_written_next_year(text):
            return with_years_shifted
        lines = (
            paragraph.text for paragraph in self.draft.paragraphs if paragraph.kind in _DATELINES
        )
        if dates := [day for line in lines for day in parse(line).dates]:
            is_later = dates[-1].year == year + 1
        else:
            # 今年 hints at a paper of the reported year, unless its title names the next one.
            may_be_later = "今年" not in text or f"{year + 1}年" in text.partition("\n")[0]
            is_later = timezone.localdate().year == year + 1 and may_be_later
        return with_last_year_as_this if is_later else str

    @cached_property
    def sentence_keys(self) -> Mapping[DraftSentence, str]:
        """The key of each sentence that the program did not write."""
        twins = defaultdict(list)
        for sentence, (wording, _) in self._wordings.items():
            twins[wording].append(sentence)
        # Sentences of the same words tell different things. If one comes or goes, all lapse.
        return {
            sentence: identity_of(wording, str(len(same)), str(position))[:KEY_LENGTH]
            for wording, same in twins.items()
            for position, sentence in enumerate(same)
        }

    def places_in(self, sentence: DraftSentence) -> list[ValueSpan]:
        """Return a sentence's values and blanks in order; [] if the sentence is generated."""
        _, found = self._wordings.get(sentence, ("", ()))
        return [
            ValueSpan(f"{self.sentence_keys[sentence]}.{offset}", sentence, mention, is_blank)
            for offset, mention, is_blank in found
        ]

    @cached_property
    def places(self) -> Mapping[str, ValueSpan]:
        return {one.key: one for sentence in self._wordings for one in self.places_in(sentence)}

    @cached_property
    def _wordings(self) -> dict[DraftSentence, _Wording]:
        sentences = (one for one in sentences_of(self.draft) if not one.is_written)
        return {one: _without_values(one.text, self._values_and_blanks(one)) for one in sentences}

    def _values_and_blanks(self, sentence: DraftSentence) -> list[tuple[ValueMention, bool]]:
        blanks = [*self._blanks(sentence)] if self.layout.states_facts(sentence) else []
        values = (
            mention
            for mention in self.read(sentence).mentions
            if not any(blank.start < mention.end and mention.start < blank.end for blank in blanks)
        )
        both = [*((value, False) for value in values), *((blank, True) for blank in blanks)]
        return sorted(both, key=lambda pair: pair[0].start)

    def _blanks(self, sentence: DraftSentence) -> Iterator[ValueMention]:
        text = sentence.text
        days = [*BLANK_DAY.finditer(text)]
        for day in days:
            time = TimeMention(*day.span(), None)
            yield ValueMention(ValueKind.TIME, "day", *day.span(), day[0], time=time)
        rest = blanked(text, [day.span() for day in days])
        slots = [slot for slot in find_slots(rest) if slot.is_placeholder]
        for slot in slots:
            mark = str(slot.value)
            at = text.index(mark, slot.start)
            amount = _amount_in(slot.unit, slot.start, slot.end, (at, at + len(mark)))
            is_exceeded = text.endswith(ABOVE_WORDS, 0, slot.start)
            yield replace(amount_mention(amount, slot.text), is_exceeded=is_exceeded)
        if self.draft.paragraphs[sentence.paragraph].kind not in ROWS:
            return
        for cell in _CELL.finditer(blanked(rest, [(slot.start, slot.end) for slot in slots])):
            is_for_words = sentence.start + cell.start() in cells_without_count(self.draft.text)
            if is_blank_cell(cell[0]) and not is_for_words:
                bare = amount_mention(_amount_in("", *cell.span(), cell.span()), cell[0])
                yield _with_unit(bare, self._heading(sentence, bare.start))

    def _skipped(self, sentence: DraftSentence) -> Iterator[tuple[int, int]]:
        """Yield the spans not to search for values, such as numbering or the paper's date."""
        text = sentence.text
        if len(text) > MAX_SENTENCE_CHARS or not self.layout.states_facts(sentence):
            yield 0, len(text)
        if sentence.start != self.draft.starts[sentence.paragraph]:
            return
        if label := parse_numbering(text):
            yield 0, label[1]
        if annex := _ANNEX_NUMBER.match(text):
            yield annex.span()
        is_row = self.draft.paragraphs[sentence.paragraph].kind in ROWS
        if is_row and self._begins_with_a_value(sentence):
            return
        if is_row and (serial := text.partition("\t")[0]).isdecimal():
            yield 0, len(serial)
        elif sentence.paragraph in self._numbered_lines:
            yield 0, len(text) - len(text.lstrip("0123456789"))

    def _begins_with_a_value(self, row: DraftSentence) -> bool:
        """Whether a table row starts with data, not a serial number: a live value, or a unit."""
        has_chip = any(placed.start == row.start for placed in self.draft.chips)
        return has_chip or bool(_UNIT_IN_HEADING.search(self._heading(row, 0)))

    @cached_property
    def _numbered_lines(self) -> set[int]:
        """The indexes of consecutive paragraphs that begin 1, 2, 3, as a PDF's table rows do."""
        numbers = [_leading_number(one.text) for one in self.draft.paragraphs]
        steps = (n for n in range(1, len(numbers)) if numbers[n] == numbers[n - 1] + 1 > 1)
        return {line for n in steps for line in (n - 1, n)}

    def _heading(self, sentence: DraftSentence, offset: int) -> str:
        """Return the heading of the column at the offset; nothing outside a table."""
        column = sentence.text.count("\t", 0, offset)
        heading = "".join(self._headings_of(sentence)[column : column + 1])
        return "" if find_amounts(heading) else heading  # a table may have no row of headings

    def _headings_of(self, sentence: DraftSentence) -> tuple[str, ...]:
        """Return the column headings of the sentence's table, from the sentence's column on."""
        start, _ = self.layout.block_of(sentence)
        row_start = self.draft.starts[sentence.paragraph]
        if row_start == start:
            return ()
        first_row = self.draft.paragraphs[self.draft.paragraph_at(start)].text.split("\t")
        return (*first_row[self.draft.text.count("\t", row_start, sentence.start) :],)


def read_paper(draft: Draft, facts: ReportFacts) -> PaperReader:
    """Return a PaperReader, which finds the draft's values and blanks; recent ones are cached."""
    return _readers(facts).get(draft, lambda: PaperReader(draft, period_records(facts)))


@cached_on_facts
def _readers(_: ReportFacts) -> LruCache[PaperReader]:
    return LruCache(MAX_READERS_KEPT)


def _leading_number(line: str) -> int:
    """Return the number without a measure word that begins the line, or else -1."""
    digits = _LEADING_NUMBER.match(line)
    return int(digits[0]) if digits and not find_amounts(line)[0].unit else -1


def _in_its_cell(mention: ValueMention, heading: str) -> ValueMention:
    if not (mention.amount and mention.is_bare):
        return mention
    if mention.start == 0 and not heading:  # a footnote's number, or a cell that lost its row
        return replace(mention, may_be_a_word=True)
    return _with_unit(mention, heading)


def _with_unit(mention: ValueMention, heading: str) -> ValueMention:
    """Return a bare number with the unit of its heading: 68 below 计划投资（万元）."""
    unit, amount = _UNIT_IN_HEADING.search(heading), mention.amount
    if unit is None or amount is None:
        return mention
    measured = _amount_in(unit[1], amount.start, amount.end, amount.number)
    return amount_mention(replace(measured, value=amount.value * measured.scale), mention.words)


def _amount_in(unit: str, start: int, end: int, number: tuple[int, int]) -> Amount:
    """Return an amount of 0 with the measure word and the scale that `unit` gives."""
    one = find_amounts(f"1{unit}")[0]
    return Amount(start, end, number, Decimal(0), one.unit, scale=one.scale)


def _without_values(text: str, mentions: list[tuple[ValueMention, bool]]) -> _Wording:
    wording, found, done = "", [], 0
    for mention, is_blank in mentions:
        wording += text[done : mention.start]
        found.append((len(wording), mention, is_blank))
        wording += "□" if is_blank or is_comparable(mention, text) else mention.words
        done = mention.end
    return wording + text[done:], found


def is_comparable(mention: ValueMention, text: str) -> bool:
    """Whether the mention is a number or a day that a record may hold.

    A period or a cut-off (上半年, 截至6月底) is not: it says of which time the other values are.
    """
    if mention.amount:
        return mention.amount.bound is not Bound.VAGUE
    time = mention.time
    if time is None or time.is_rough or text.endswith(AS_OF, 0, mention.start):
        return False
    return time.days is None or time.is_within_month
