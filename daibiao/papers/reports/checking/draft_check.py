"""Check against the records every sentence of a draft that a person or a model wrote."""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import groupby

from daibiao.papers.reports.check_results import (
    CheckedSentence,
    CheckedValue,
    Fact,
    ProblemCause,
    ProblemLevel,
    SentenceProblem,
    ValueKind,
    ValueVerdict,
)
from daibiao.papers.reports.checking import wording
from daibiao.papers.reports.checking.candidate_totals import NamedFigure
from daibiao.papers.reports.checking.counterparts import SentenceClues
from daibiao.papers.reports.checking.derived_values import derived_verdicts
from daibiao.papers.reports.checking.fact_index import RecordedValue
from daibiao.papers.reports.checking.head_counts import head_count_problems
from daibiao.papers.reports.checking.linked_values import compare_linked
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.checking.named_events import NamedEvent, event_after
from daibiao.papers.reports.checking.period_records import SentenceComparison
from daibiao.papers.reports.checking.reading import PaperReader, ValueSpan, read_paper
from daibiao.papers.reports.checking.reconciling import reconcile
from daibiao.papers.reports.checking.sources import all_words, find_sources
from daibiao.papers.reports.checking.terms import Closeness, ReadText, terms_of
from daibiao.papers.reports.checking.verdicts import compare_value
from daibiao.papers.reports.drafts.chip_values import ShownChip
from daibiao.papers.reports.drafts.draft import Chip, Draft, piece_text
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.papers.reports.drafts.sentence_notes import own_notes, unmarked_notes
from daibiao.papers.reports.drafts.sentences import MAX_SENTENCE_CHARS, DraftSentence, sentences_of
from daibiao.papers.reports.facts.fact_book import SETTING, FactBook
from daibiao.papers.reports.facts.returned_masks import mask_problems
from daibiao.papers.reports.facts.typed_values import TYPED
from daibiao.papers.reports.links import NO_LINKS, Link, LinkAuthor, Links, Operand
from daibiao.text.prose.clauses import blanked

NO_READINGS: Mapping[str, str] = {}
# How close other words are to the values of a sentence.
SENTENCE_BEFORE = 0.25
EARLIER_WORDS = 0.12
MAX_NEIGHBOURS = 8  # on each side; a text without line breaks is one long paragraph
_CAUSES = {
    ValueKind.AMOUNT: ProblemCause.NUMBER,
    ValueKind.ALL: ProblemCause.NUMBER,
    ValueKind.ORDINAL: ProblemCause.NUMBER,
    ValueKind.TIME: ProblemCause.DATE,
}


def check_draft(
    draft: Draft,
    notes: Sequence[MarginNote],
    book: FactBook,
    readings: Mapping[str, str] = NO_READINGS,
    links: Links = NO_LINKS,
    *,
    chips: Sequence[ShownChip] | None = None,
) -> tuple[CheckedSentence, ...]:
    """Return each sentence by a person or a model, checked against the records, in text order.

    `readings` has a reviewing model's remark on each sentence that it read, by sentence key. A
    value that `links` ties to a record is compared with that; for any other the program finds the
    record. Given the current state of all live values (`chips`), the whole paper is checked: also
    the sentences that came with its template, and whether a live value is outdated.
    """
    own = own_notes(draft, notes)
    unwritten = () if chips is None else (s for s in sentences_of(draft) if not s.is_written)
    carried = unmarked_notes(sentence for sentence in unwritten if sentence.identity not in own)
    if not (own or carried):
        return ()
    reader = read_paper(draft, book.facts).with_links(links)
    checker = _Checker(reader, own, {note.identity: note for note in carried}, links)
    checked: list[CheckedSentence] = []
    for _, sentences in groupby(sentences_of(draft), key=lambda sentence: sentence.paragraph):
        checked += checker.check_paragraph([*sentences])
    keys = {keyed.identity: key for keyed, key in reader.sentence_keys.items()} if readings else {}
    outdated = [chip for chip in chips or () if chip.is_changed]
    return tuple(
        _with_reading(
            _with_outdated(result, outdated), keys.get(result.identity, result.identity), readings
        )
        for result in _with_derived_values(draft, checked)
    )


def _with_outdated(sentence: CheckedSentence, outdated: Sequence[ShownChip]) -> CheckedSentence:
    """Return the sentence with an error for each of its live values (chips) that is outdated."""
    problems = [
        SentenceProblem(
            ProblemLevel.ERROR,
            ProblemCause.CHANGED_CHIP,
            shown.change,
            shown.placed.start - sentence.start,
            shown.placed.end - sentence.start,
        )
        for shown in outdated
        if sentence.start <= shown.placed.start < sentence.end
    ]
    if not problems:
        return sentence
    values = tuple(
        replace(value, verdict=ValueVerdict.DIFFERS, is_question=False)
        if any(problem.start < value.end and value.start < problem.end for problem in problems)
        else value
        for value in sentence.values
    )
    return replace(sentence, problems=(*problems, *sentence.problems), values=values)


def _with_derived_values(
    draft: Draft, checked: Sequence[CheckedSentence]
) -> Iterator[CheckedSentence]:
    """Yield the sentences with sums and shares checked, and a problem for each difference."""
    amounts = {
        checked_sentence.start + value.start: value
        for checked_sentence in checked
        for value in checked_sentence.values
        if value.kind is ValueKind.AMOUNT
        and draft.text.startswith(value.words, checked_sentence.start + value.start)
    }
    derived = derived_verdicts(draft.text, amounts)
    for sentence in checked:
        values = tuple(
            derived.get(sentence.start + value.start, value) for value in sentence.values
        )
        errors = (_problem_of(value) for value in values if value.verdict is ValueVerdict.DIFFERS)
        yield replace(
            sentence, values=values, problems=tuple(dict.fromkeys((*errors, *sentence.problems)))
        )


def _cited_keys(sentence: DraftSentence, note: MarginNote | None) -> list[str]:
    """Return the keys of the evidence that a sentence's note cites, and of the records it quotes.

    A live total is left out, or linking one number would change the verdicts on the others.
    """
    noted = (key for key, _ in (note.facts if note else None) or ())
    return [*dict.fromkeys([*noted, *(chip.code for chip in sentence.chips if chip.cites_record)])]


def _with_reading(
    sentence: CheckedSentence, key: str, readings: Mapping[str, str]
) -> CheckedSentence:
    remark = readings.get(key)
    problems = sentence.problems
    if remark:
        problems += (
            SentenceProblem(ProblemLevel.LOOK, ProblemCause.SECOND_READER, f"复核意见：{remark}"),
        )
    return replace(sentence, problems=problems, has_second_reading=remark is not None)


@dataclass(frozen=True)
class _Compared:
    """A sentence with its values' verdicts; `told` are the records and totals that it mentions."""

    sentence: DraftSentence
    statement: SentenceClues
    values: tuple[CheckedValue, ...] = ()
    told: tuple[Fact, ...] = ()

    @property
    def event_after(self) -> NamedEvent | None:
        event = self.statement.event
        return event.carried_past(self.sentence.text) if event else None

    @property
    def facts(self) -> tuple[Fact, ...]:
        """The cited and mentioned evidence, counting a record and its news item as one."""
        by_record: dict[object, Fact] = {}
        for fact in (*self.statement.cited, *self.told):
            by_record.setdefault(fact.address or fact.key, fact)
        return tuple(by_record.values())


class _Checker:
    """Checks a paper's sentences against the records, a paragraph at a time.

    `own` has the notes of the sentences that a person or a model wrote here, and `carried` of those
    that came with a template.
    """

    def __init__(
        self,
        reader: PaperReader,
        own: Mapping[str, MarginNote],
        carried: Mapping[str, MarginNote],
        links: Links,
    ) -> None:
        self._reader, self._links = reader, links
        self._own, self._carried = {**own, **carried}, carried
        self._draft, self._layout, self._period = reader.draft, reader.layout, reader.period
        self._book, self._index = self._period.book, self._period.records.index
        self._book.load(operand.key for link in links.values() for operand in link.operands)
        self._has_marks = any(note.model and note.facts for note in own.values())
        # A paper from elsewhere may tell what it likes; only its values and states are checked.
        self._is_from_records = any(note.model or note.facts for note in own.values()) or any(
            sentence.is_written for sentence in sentences_of(self._draft)
        )

    def check_paragraph(self, sentences: Sequence[DraftSentence]) -> Iterator[CheckedSentence]:
        """Yield the checked sentences of a person or a model; generated ones are only context."""
        if not any(sentence.identity in self._own for sentence in sentences):
            return
        keys = [_cited_keys(member, self._own.get(member.identity)) for member in sentences]
        self._book.load(key for own in keys for key in own)
        cited = [self._book.facts_of(own) for own in keys]
        compared: list[_Compared] = []
        for position, sentence in enumerate(sentences):
            # A mark also covers the unmarked sentences before it.
            covering = next(filter(None, cited[position : position + MAX_NEIGHBOURS]), ())
            earlier = compared[-MAX_NEIGHBOURS:]
            text, note = self._reader.read(sentence), self._own.get(sentence.identity)
            records_before = []
            if earlier and not any(mention.time for mention in text.mentions[:1]):
                records_before = [fact for fact in earlier[-1].told if not fact.total]
            statement = SentenceClues(
                text=text,
                cited=cited[position],
                nearby=(*covering, *records_before),
                context=self._context(sentence, earlier),
                figures=self._figures(sentence, text),
                is_plan=self._layout.is_plan(sentence),
                is_by_person=note is not None and (note.is_by_person or not note.model),
                event=earlier[-1].event_after if earlier else None,
            )
            compared.append(self._compare(sentence, statement))
        for position, comparison in enumerate(compared):
            if comparison.sentence.identity in self._own:
                neighbours = compared[max(0, position - MAX_NEIGHBOURS) : position + MAX_NEIGHBOURS]
                yield self._checked(comparison, neighbours)

    def _context(self, sentence: DraftSentence, earlier: Sequence[_Compared]) -> Closeness:
        context = dict.fromkeys(terms_of(self._layout.heading_above(sentence)), EARLIER_WORDS)
        for compared in earlier:
            weight = SENTENCE_BEFORE if compared is earlier[-1] else EARLIER_WORDS
            context |= dict.fromkeys(compared.statement.text.terms, weight)
        return context

    def _figures(self, sentence: DraftSentence, text: ReadText) -> dict[int, NamedFigure]:
        has_number = any(mention.amount for mention in text.mentions)
        if not has_number or sentence.identity not in self._own or self._layout.is_plan(sentence):
            return {}
        return self._reader.figures_in(sentence)

    def _compare(self, sentence: DraftSentence, statement: SentenceClues) -> _Compared:
        if sentence.identity not in self._own:
            return _Compared(sentence, replace(statement, event=None), told=tuple(statement.cited))
        places = self._reader.places_in(sentence) if self._links or self._book.facts.typed else ()
        values, told, event = self._period.comparisons.get(
            self._key_of(sentence, statement, places),
            partial(self._compare_anew, sentence, statement, places),
        )
        return _Compared(sentence, replace(statement, event=event), values, told)

    def _key_of(
        self, sentence: DraftSentence, statement: SentenceClues, places: Sequence[ValueSpan]
    ) -> Hashable:
        """Return the cache key of a sentence's comparison: all its inputs but the records."""
        typed, answers = self._book.facts.typed, []
        for place in places:
            link = self._links.get(place.key)
            keys = [TYPED + self._reader.phrase_of(place)] if typed else []
            keys += (operand.key for operand in link.operands) if link else ()
            numbers = (*filter(None, map(typed.get, keys)),)
            if link or numbers:
                answers.append((place.mention.start, repr(link), numbers, self._draft.title))
        return (
            sentence.pieces,
            statement.key,
            bool(self._own[sentence.identity].model),
            sentence.identity in self._carried,
            self._layout.is_heading(sentence),
            *answers,
        )

    def _compare_anew(
        self, sentence: DraftSentence, statement: SentenceClues, places: Sequence[ValueSpan]
    ) -> SentenceComparison:
        values: list[CheckedValue] = []
        by_offset = {span.mention.start: span for span in places}
        for mention in statement.text.mentions:
            if self._layout.counts_own_parts(sentence, mention):
                continue
            chip, place = _chip_at(mention, sentence), by_offset.get(mention.start)
            if chip:
                value = self._compare_chip(chip, mention, sentence, statement)
            else:
                value = compare_value(mention, statement, self._period.records)
            if place and place.key in self._links:
                value = self._linked(value, place)
            elif (
                mention.time
                and mention.time.is_rough
                and value.verdict is ValueVerdict.NOT_COMPARED
            ):
                continue  # 年初 names no day that a record could confirm
            elif place and value.is_question and self._was_typed_here(place):
                value = _uncompared(mention)
            elif place and value.verdict is ValueVerdict.NOT_COMPARED and not statement.is_plan:
                value = self._against_typed(place) or value
            values.append(value)
            event = event_after(mention, value, statement.text, statement.event, self._index)
            statement = replace(statement, event=event)
        values = reconcile(values, statement, self._index)
        known = [*dict.fromkeys(fact for value in values for fact in value.facts)]
        if not (statement.is_plan or self._layout.is_heading(sentence)):
            known = find_sources(statement, known, self._index)
        return SentenceComparison(tuple(values), tuple(known), statement.event)

    def _linked(self, by_program: CheckedValue, place: ValueSpan) -> CheckedValue:
        """Return a value's verdict against the record that the clerk or a model linked it to.

        The verdict `by_program` is used where a model's link is no longer valid or names no record.
        """
        link, records = self._links[place.key], self._period.records
        value = compare_linked(place.mention, link, records)
        if value is None and link.linker is LinkAuthor.CLERK:
            value = compare_linked(place.mention, Link(LinkAuthor.CLERK), records)
        elif link.linker is LinkAuthor.MODEL and not link.operands:
            value = _without_record(by_program, value or by_program)
        if by_program.is_filled and not (value and value.facts):
            return by_program
        value = _unless_it_agrees(value or by_program, by_program)
        is_filled = link.has_filled or by_program.is_filled
        return replace(value, is_filled=is_filled, is_in_bulk=link.is_in_bulk)

    def _was_typed_here(self, place: ValueSpan) -> bool:
        """Whether the clerk typed this number for this paper, so that it is not questioned."""
        typed = self._book.facts.typed.get(TYPED + self._reader.phrase_of(place))
        return typed is not None and typed[1] == self._draft.title

    def _against_typed(self, place: ValueSpan) -> CheckedValue | None:
        """Compare a number with the one that the clerk once typed for the same phrase.

        A difference is only a question, since either may be wrong. None if nothing was typed, or if
        they are equal in the paper that it was typed into.
        """
        key = TYPED + self._reader.phrase_of(place)
        if key not in self._book.facts.typed or place.mention.amount is None:
            return None
        link = Link(LinkAuthor.PROGRAM, (Operand(key),))
        value = compare_linked(place.mention, link, self._period.records)
        if value and value.is_error:
            return value.as_question()
        return None if self._book.facts.typed[key][1] == self._draft.title else value

    def _compare_chip(
        self, chip: Chip, mention: ValueMention, sentence: DraftSentence, statement: SentenceClues
    ) -> CheckedValue:
        """Return the verdict on a live value (chip); in a template's sentence it always agrees.

        Where somebody wrote the sentence, its words may have come to name another total or unit.
        """
        fact, is_filled = self._book.fact(chip.code), sentence.identity in self._carried
        if not is_filled and (named := self._other_total(chip, mention, sentence, statement)):
            return named
        values = self._index.entry(fact).values if fact and not is_filled else []
        return CheckedValue(
            kind=mention.kind,
            start=mention.start,
            end=mention.end,
            words=mention.words,
            verdict=ValueVerdict.AGREES,
            counterpart=fact,
            recorded=next((value.name for value in values if mention.says(value.mention)), ""),
            is_filled=is_filled,
        )

    def _other_total(
        self, chip: Chip, mention: ValueMention, sentence: DraftSentence, statement: SentenceClues
    ) -> CheckedValue | None:
        """Return a verdict if the words around a live number name another total; else None.

        In a model's sentence that is an error, not a question: an earlier release made a chip of
        any equal number there.
        """
        fact, figure = self._book.fact(chip.code), statement.figure_of(mention)
        if chip.is_quantity and figure.is_certain and fact not in figure.names:
            named = compare_value(mention, statement, self._period.records)
            if named.verdict is ValueVerdict.DIFFERS:
                return named if self._own[sentence.identity].model else named.as_question()
        is_other_total = fact and fact.total and chip.code not in figure.codes
        if fact and is_other_total and _has_other_unit(mention, self._index.entry(fact).values):
            marked = replace(statement, cited=(fact,), figures={})
            if (value := compare_value(mention, marked, self._period.records)).is_error:
                return value
        return None

    def _checked(self, one: _Compared, neighbours: Sequence[_Compared]) -> CheckedSentence:
        sentence, note = one.sentence, self._own[one.sentence.identity]
        problems = [
            *self._fact_problems(sentence, note),
            *self._resident_problems(sentence.text),
            *(mask_problems(sentence.text, one.facts) if note.model else ()),
        ]
        if len(sentence.text) > MAX_SENTENCE_CHARS:
            message = f"这一句超过{MAX_SENTENCE_CHARS}字，没有核对，请分成几句"
            problems.append(SentenceProblem(ProblemLevel.LOOK, ProblemCause.WORDS, message))
        elif not (one.statement.is_plan or self._layout.is_heading(sentence)):
            problems += self._wording_problems(one, neighbours)
            wrong = {value.start for value in one.values if value.is_error}
            mentions = [m for m in one.statement.text.mentions if m.start not in wrong]
            problems += head_count_problems(sentence.text, mentions, self._book.facts.scope)
        chosen = [f for v in one.values if v.linker is not LinkAuthor.PROGRAM for f in v.facts]
        return CheckedSentence(
            identity=sentence.identity,
            text=sentence.text,
            paragraph=sentence.paragraph,
            start=sentence.start,
            end=sentence.end,
            facts=one.facts,
            problems=tuple(dict.fromkeys(problems)),
            values=one.values,
            found=frozenset(f.key for f in one.facts if f not in (*one.statement.cited, *chosen)),
            model=note.model,
            is_by_person=note.is_by_person,
        )

    def _fact_problems(
        self, sentence: DraftSentence, note: MarginNote
    ) -> Iterator[SentenceProblem]:
        linked = {chip.code for chip in sentence.chips}
        for key, digest in note.facts or ():
            fact = self._book.fact(key)
            if fact is None and key not in linked:
                yield SentenceProblem(
                    ProblemLevel.ERROR, ProblemCause.LOST_FACT, self._book.why_missing(key)
                )
            elif fact and fact.key != SETTING and digest and not fact.is_unchanged_since(digest):
                # A value that has changed with it is an error of its own.
                message = "写成这句话以后，依据的记录改过，请照现在的记录核对"
                yield SentenceProblem(ProblemLevel.LOOK, ProblemCause.CHANGED_FACT, message)

    def _resident_problems(self, text: str) -> Iterator[SentenceProblem]:
        for start, end in self._period.resident_spans(text):
            message = f"“{text[start:end]}”是群众的姓名，请改成“一位村民”等说法"
            yield SentenceProblem(ProblemLevel.ERROR, ProblemCause.RESIDENT, message, start, end)

    def _wording_problems(
        self, one: _Compared, neighbours: Sequence[_Compared]
    ) -> Iterator[SentenceProblem]:
        sentence, statement = one.sentence, one.statement
        quoted = [(at.start, at.stop) for chip, at in _chip_spans(sentence) if not chip.is_quantity]
        text, is_row = blanked(sentence.text, quoted), not self._layout.is_prose(sentence)
        if one.told:
            yield from wording.unsolved_problems(text, one.told, statement.cited, is_row=is_row)
        else:
            # 这件事已经解决 may be of the matter that it cites. No word says so, so it is a doubt.
            yield from wording.unsolved_problems(text, statement.cited, (), is_row=is_row)
        if is_row or not self._is_from_records:
            return
        if any(fact.is_news for fact in statement.cited):
            yield from wording.undone_problems(text, statement.cited)
        # A news item is retold freely, and a reflection without a value needs no record.
        is_from_news = any(fact.is_news for other in neighbours for fact in other.facts)
        is_held_to_facts = bool(one.values) and not is_from_news
        around = [self._book.setting, *(fact for other in neighbours for fact in other.facts)]
        nearby = all_words([*dict.fromkeys([*around, *one.told])], self._index)
        nearby += "".join(f"。{value.words}" for value in one.values)
        if any(fact.is_news for fact in one.facts):
            yield from wording.claim_problems(text, nearby)
        elif one.told or sentence.chips:
            yield from wording.word_problems(text, nearby)
            # A fact that the sentence cites and does not tell cannot contradict it.
            if is_held_to_facts and (self._layout.is_review(sentence) or statement.cited):
                yield from wording.negation_problems(text, "。".join(f.text for f in one.told))
        elif self._layout.is_review(sentence) and (
            is_held_to_facts or wording.claims_honour_or_power(text)
        ):
            # Among marked sentences, a value that no fact has was not taken from the sheet.
            has_value = self._has_marks and any(
                value.verdict is ValueVerdict.NOT_COMPARED for value in one.values
            )
            yield from wording.source_problems(text, nearby, has_value=has_value)


def _uncompared(mention: ValueMention) -> CheckedValue:
    return CheckedValue(
        kind=mention.kind,
        start=mention.start,
        end=mention.end,
        words=mention.words,
        verdict=ValueVerdict.NOT_COMPARED,
        message=f"“{mention.words}”是人工填报的，没能核对",
    )


def _problem_of(value: CheckedValue) -> SentenceProblem:
    if value.is_question:
        return SentenceProblem(
            ProblemLevel.LOOK, ProblemCause.QUESTION, value.message, value.start, value.end
        )
    cause = _CAUSES.get(value.kind, ProblemCause.NAME)
    return SentenceProblem(ProblemLevel.ERROR, cause, value.message, value.start, value.end)


def _unless_it_agrees(linked: CheckedValue, by_program: CheckedValue) -> CheckedValue:
    """Return the `linked` verdict, softened to a question if a model may have the wrong record.

    That is so when the number agrees with the record that the program found.
    """
    is_rival = by_program.verdict is ValueVerdict.AGREES and by_program.recorded
    if not (linked.is_error and linked.linker is LinkAuthor.MODEL and is_rival):
        return linked
    message = (
        f"写的是“{linked.words}”，大模型对应的是“{linked.recorded}”，"
        f"程序对应的是“{by_program.recorded}”，请选定"
    )
    return replace(linked.as_question(), message=message)


def _without_record(by_program: CheckedValue, unlinked: CheckedValue) -> CheckedValue:
    """Return the verdict on a value for which a model named no record.

    It was not shown every record, so the program's verdict by a record or a filtered total stays.
    An error against a plain total becomes a question.
    """
    fact = by_program.counterpart
    if by_program.verdict is ValueVerdict.NOT_COMPARED:
        return unlinked
    if fact is None or fact.total is None or "@" in fact.key:
        return by_program
    return by_program.as_question() if by_program.is_error else unlinked


def _has_other_unit(said: ValueMention, recorded: Sequence[RecordedValue]) -> bool:
    return bool(said.amount and said.family) and said.family != recorded[0].mention.family


def _chip_at(mention: ValueMention, sentence: DraftSentence) -> Chip | None:
    spans = _chip_spans(sentence)
    return next((c for c, at in spans if at.start < mention.end and mention.start < at.stop), None)


def _chip_spans(sentence: DraftSentence) -> Iterator[tuple[Chip, range]]:
    at = 0
    for piece in sentence.pieces:
        start, at = at, at + len(piece_text(piece))
        if isinstance(piece, Chip):
            yield piece, range(start, at)
