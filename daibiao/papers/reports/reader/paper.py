"""Find the statistic behind every number and blank of a paper, to fill, update or check it."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from daibiao.figures.catalogue.places import TOWNSHIPS_LISTED
from daibiao.figures.codes import base_of, figure_of
from daibiao.figures.label_classifier import FIRST_IN_PARAGRAPH, load_model
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import NUMERAL
from daibiao.papers.reports.reader.binding import NumberBinding, link_to
from daibiao.papers.reports.reader.carrying import SelectionCarrier
from daibiao.papers.reports.reader.clauses import ParagraphWalk
from daibiao.papers.reports.reader.earlier_numbers import EarlierNumber, EarlierNumbers, is_total
from daibiao.papers.reports.reader.label_counts import labels_at
from daibiao.papers.reports.reader.measures import NEIGHBOUR_CHARS, MeasureReader
from daibiao.papers.reports.reader.paragraph_cache import ParagraphCache, Reading
from daibiao.papers.reports.reader.paragraphs import ScopedParagraph, paragraphs_of
from daibiao.papers.reports.reader.phrases import phrases_of
from daibiao.papers.reports.reader.selection import RowSelection
from daibiao.papers.reports.reader.setting import NO_TOWN, TownSetting
from daibiao.papers.reports.reader.tables.numbers import with_cells
from daibiao.papers.reports.reader.wordings import unit_score
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.relative_years import shift_relative_years
from daibiao.text.prose.normalization.tidy import Tidied, tidy_text
from daibiao.text.prose.quantities.list_counts import POINTING_BACK
from daibiao.text.prose.quantities.slots import Slot

Chosen = Mapping[int, str]  # the code that somebody gave to the number at each offset
NONE_CHOSEN: Chosen = {}
MAX_EARLIER_CODES = 30
# The opening of a paragraph that goes on with rows that were counted before: 在这18件建议中.
_POINTS_BACK = lazy_re(
    rf"\s*[在对]?(?:{'|'.join(POINTING_BACK)})的?"
    rf"[\d{NUMERAL}XxＸ×＿_【】？ ]{{1,8}}(?P<unit>[件条名位个项起户])"
)
_TOWNSHIPS = lazy_re("(?:[全我]县共?有?|[县下]辖)$")


def name_figures(
    text: str, town: TownSetting = NO_TOWN, chosen: Chosen = NONE_CHOSEN
) -> tuple[NumberBinding, ...]:
    """Return each number and blank of a text with the statistic it means: prose, then bare cells.

    Offsets refer to `text` as given, however it is spaced. The filters of a `chosen` statistic also
    apply to the later numbers of its paragraph.
    """
    tidy = tidy_text(text)
    words = town.normalize(tidy.text)
    walk = _PaperWalk(words, town, {tidy.forth(at): code for at, code in chosen.items()})
    bindings = with_cells(words, [*walk.bindings()], walk.paragraphs, town)
    if town.normalize is not str:
        bindings = [_as_township_count(tidy.text, binding) for binding in bindings]
    return tuple(
        bindings if tidy.is_as_given else (_as_given(binding, tidy) for binding in bindings)
    )


def codes_to_count(bindings: Iterable[NumberBinding]) -> Iterator[str]:
    """Yield the code of each certain or suggested statistic, with the two parts of each rate."""
    for binding in bindings:
        yield from binding.codes
        for figure in filter(None, map(figure_of, (binding.code, *binding.also_true))):
            yield from filter(None, (figure.code, figure.numerator, figure.denominator))


class _PaperWalk:
    def __init__(self, text: str, town: TownSetting, chosen: Chosen) -> None:
        self._text, self._town, self._chosen = shift_relative_years(text), town, chosen
        self._slots = parse(text).slots
        self._starts = [slot.start for slot in self._slots]
        self._phrases = phrases_of(text, self._slots) if town.remembered else []
        self._carrier = SelectionCarrier(_without_numbers(self._text, self._slots), town)
        self._codes: list[str] = []  # of the last numbers, the nearest first
        self._numbers: list[EarlierNumber] = []  # of the last paragraph that had numbers
        self.paragraphs = [*paragraphs_of(self._text, self._carrier)]
        self._cache = ParagraphCache(
            town, (self._text.partition("\n")[0], self._carrier.times.year)
        )
        # A paragraph that points back needs more of the earlier ones than their bindings.
        pointing = (
            paragraph
            for paragraph in self.paragraphs
            if _POINTS_BACK.match(self._text, paragraph.start)
        )
        self._cached_from = max((paragraph.end for paragraph in pointing), default=0)

    def bindings(self) -> Iterator[NumberBinding]:
        """Yield each number and blank in order, with its statistic; those in headings get none."""
        done = 0
        for above, paragraph in zip((None, *self.paragraphs), self.paragraphs, strict=False):
            first, last = (bisect_left(self._starts, at) for at in (paragraph.start, paragraph.end))
            if first < last:
                yield from (
                    NumberBinding(slot=slot, figure=None) for slot in self._slots[done:first]
                )
                read = self._read_once(self._after(above, paragraph), range(first, last))
                yield from self._without_repeats(read)
                done = last
        yield from (NumberBinding(slot=slot, figure=None) for slot in self._slots[done:])

    def _read_once(self, paragraph: ScopedParagraph, numbers: range) -> Sequence[NumberBinding]:
        """Return a paragraph's numbers with their statistics, cached by its words and context."""

        def read() -> Reading:
            return [*self._read(paragraph, numbers)], self._codes

        if paragraph.start < self._cached_from:
            return read()[0]
        start, slots = paragraph.start, self._slots[numbers.start : numbers.stop]
        first = max(0, self._text.rfind("\n", 0, start) - NEIGHBOUR_CHARS)
        key = (
            self._text[first:start],
            self._text[start : paragraph.end + NEIGHBOUR_CHARS],
            paragraph.heading,
            repr((paragraph.selection, [slot.moved(-start) for slot in slots])),
            (*self._codes,),
            (*map(self._chosen_for, slots), *self._phrases[numbers.start : numbers.stop]),
        )
        bindings, codes = self._cache.get(key, start, read)
        self._codes = [*codes]
        return bindings

    def _without_repeats(self, bindings: Sequence[NumberBinding]) -> Iterator[NumberBinding]:
        """Yield the numbers, making uncertain any that share a statistic within one sentence."""
        document = parse(self._text)
        keys = [(document.statement_start(number.slot.start), number.best) for number in bindings]
        uses = Counter(key for key, number in zip(keys, bindings, strict=True) if number.is_likely)
        for key, binding in zip(keys, bindings, strict=True):
            yield replace(binding, figure=None) if uses[key] > 1 else binding

    def _after(self, above: ScopedParagraph | None, paragraph: ScopedParagraph) -> ScopedParagraph:
        """Return the paragraph, marked as doubtful if the one above ends with a new actor.

        The actor is a deputy, group, home or village named after that paragraph's last number; this
        paragraph's numbers may be theirs and not the town's.
        """
        if above is None or above.heading != paragraph.heading:
            return paragraph
        counted = self._slots[: bisect_left(self._starts, above.end)][-1:]
        since = max([above.start, *(slot.end for slot in counted)])
        since = since if since == above.start else self._text.find("。", since, above.end)
        name = self._carrier.owner_named(since, above.end) if since >= 0 else ""
        if not name:
            return paragraph
        return replace(paragraph, selection=replace(paragraph.selection, other_actor=name))

    def _read(self, paragraph: ScopedParagraph, numbers: range) -> Iterator[NumberBinding]:
        text, town = self._text, self._town
        pointer = _POINTS_BACK.match(text, paragraph.start, paragraph.end)
        referred_to = _total_in(self._numbers, pointer["unit"]) if pointer else None
        if referred_to:
            paragraph = replace(paragraph, selection=self._rows_of(referred_to, paragraph))
        walk = ParagraphWalk(self._carrier, paragraph, text)
        earlier = EarlierNumbers(text, referred_to)
        clauses = walk.clauses([self._slots[number] for number in numbers])
        label = FIRST_IN_PARAGRAPH
        for number, clause in enumerate(clauses, numbers.start):
            earlier.enter(clause)
            labels = labels_at(text, clause.slot, paragraph.start, label)
            phrase = self._phrases[number] if self._phrases else ""
            binding = MeasureReader(clause, labels, earlier, town, text).read(phrase, self._codes)
            if text.endswith(POINTING_BACK, 0, clause.slot.start):
                binding = _as_repeat(binding, earlier.numbers)
            chosen = self._chosen_for(clause.slot)
            earlier.add(binding, chosen or binding.best)
            self._codes = [chosen or binding.best, *self._codes[:MAX_EARLIER_CODES]]
            known = base_of(chosen or binding.code)
            label = known if known in load_model().labels else labels[0][0]
            if chosen and chosen != binding.best:
                walk.selection = walk.selection.as_chosen(chosen, town)
            yield binding
        self._numbers = earlier.numbers

    def _rows_of(self, total: EarlierNumber, paragraph: ScopedParagraph) -> RowSelection:
        """Return the record filters for a paragraph that refers back to a total (在这18件中)."""
        before = total.binding.selection
        if is_total(total.code) and not before.doubt:
            return paragraph.selection
        rows = before if before.doubt else before.as_chosen(total.code, self._town)
        return replace(rows, is_guessed=True)

    def _chosen_for(self, slot: Slot) -> str:
        offsets = range(slot.start, slot.end)
        return next((self._chosen[at] for at in offsets if at in self._chosen), "")


def _total_in(numbers: Sequence[EarlierNumber], unit: str) -> EarlierNumber | None:
    """Return the last total with a compatible measure word, else the first such count, or None."""
    alike = (number for number in numbers if unit_score(unit, (number.binding.slot.unit,)))
    counts = [number for number in alike if number.whole is None and figure_of(number.code)]
    totals = [count for count in counts if is_total(base_of(count.code))]
    return next(reversed(totals or counts[:1]), None)


def _as_repeat(binding: NumberBinding, numbers: Sequence[EarlierNumber]) -> NumberBinding:
    """Return a back reference (这XX件) with the earlier total's statistic as first suggestion."""
    total = _total_in(numbers, binding.slot.unit)
    if total is None:
        return replace(binding, figure=None)
    if binding.best == total.code:
        return binding
    offers = tuple(dict.fromkeys((link_to(total.code), *binding.offers)))
    return replace(binding, figure=None, offers=offers, is_likely=total.binding.is_likely)


def _without_numbers(text: str, slots: Sequence[Slot]) -> str:
    signs = list(text)
    for slot in slots:
        signs[slot.start : slot.end] = " " * (slot.end - slot.start)
    return "".join(signs)


def _as_township_count(text: str, binding: NumberBinding) -> NumberBinding:
    """Return the number read as the count of a county's townships, if it is that; else unchanged.

    An example is 全县12个乡镇. No town's paper has this statistic. 10个乡镇、2个街道 is left alone,
    since each is only a part.
    """
    slot = binding.slot
    behind = text[slot.end - len(slot.unit) :]
    is_all = behind.startswith(("个乡镇", "个镇街")) and not behind[3:].startswith(
        ("、", "和", "及")
    )
    if not (is_all and _TOWNSHIPS.search(text, max(0, slot.start - 4), slot.start)):
        return binding
    code = TOWNSHIPS_LISTED.code
    return NumberBinding(slot=slot, figure=code, offers=(link_to(code),), is_likely=True)


def _as_given(binding: NumberBinding, tidy: Tidied) -> NumberBinding:
    start, end = tidy.back(binding.slot.start, binding.slot.end)
    slot = replace(binding.slot, start=start, end=end, text=tidy.given[start:end])
    return replace(binding, slot=slot)
