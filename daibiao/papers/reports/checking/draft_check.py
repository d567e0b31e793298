"""Check every sentence of a draft that a person or a model wrote."""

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
from daibiao.papers.reports.checking.counterparts import SentenceClues
from daibiao.papers.reports.checking.derived_values import derived_verdicts
from daibiao.papers.reports.checking.fact_index import RecordedValue
from daibiao.papers.reports.checking.head_counts import head_count_problems
from daibiao.papers.reports.checking.linked_values import compare_linked
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.checking.named_events import NamedEvent, event_after
from daibiao.papers.reports.checking.named_figures import NamedFigure
from daibiao.papers.reports.checking.paper_reader import PaperReader, ValueSpan, reader_of
from daibiao.papers.reports.checking.period_records import SentenceComparison
from daibiao.papers.reports.checking.reconciling import reconcile
from daibiao.papers.reports.checking.sources import all_words, find_sources
from daibiao.papers.reports.checking.terms import Closeness, ReadText, terms_of
from daibiao.papers.reports.checking.verdicts import compare_value
from daibiao.papers.reports.drafts.draft import Chip, Draft, piece_text
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.drafts.sentences import DraftSentence, sentences_of
from daibiao.papers.reports.links import NO_LINKS, Link, LinkAuthor, Links, Operand
from daibiao.papers.reports.writing.facts.typed_values import TYPED
from daibiao.papers.reports.writing.sheet.fact_book import SETTING, FactBook
from daibiao.papers.reports.writing.sheet.incoming import MAX_SENTENCE_CHARS
from daibiao.papers.reports.writing.sheet.returned_masks import mask_problems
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
) -> tuple[CheckedSentence, ...]:
    """Return those sentences with their facts, values and problems, in the order of the text.

    `readings` holds what the second reader said of each sentence that it read, by its key.
    A value that has one of the `links` is compared by that, and any other by the program's own.
    """
    own = own_notes(draft, notes)
    if not own:
        return ()
    reader = reader_of(draft, book.facts).with_links(links)
    checker = _Checker(reader, own, links)
    checked: list[CheckedSentence] = []
    for _, group in groupby(sentences_of(draft), key=lambda sentence: sentence.paragraph):
        sentences = [*group]
        if any(sentence.identity in own for sentence in sentences):
            checked += checker.check_paragraph(sentences)
    keys = {one.identity: key for one, key in reader.sentence_keys.items()} if readings else {}
    return tuple(
        _with_reading(one, keys.get(one.identity, one.identity), readings)
        for one in _with_derived_values(draft, checked)
    )


def _with_derived_values(
    draft: Draft, checked: Sequence[CheckedSentence]
) -> Iterator[CheckedSentence]:
    """Yield the sentences with their shares and remainders worked out."""
    amounts = {
        one.start + value.start: value
        for one in checked
        for value in one.values
        if value.kind is ValueKind.AMOUNT
        and draft.text.startswith(value.words, one.start + value.start)
    }
    derived = derived_verdicts(draft.text, amounts)
    for one in checked:
        values = tuple(derived.get(one.start + value.start, value) for value in one.values)
        errors = (_problem_of(value) for value in values if value.verdict is ValueVerdict.DIFFERS)
        yield replace(one, values=values, problems=tuple(dict.fromkeys((*errors, *one.problems))))


def _cited_keys(sentence: DraftSentence, note: MarginNote | None) -> list[str]:
    """Return the keys of the facts that were noted for a sentence, and of the records it quotes.

    The chip of a total hints only at its own number, or linking would change the other verdicts.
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
    """A sentence with its verdicts. `told` are the facts that its words tell, cited or not."""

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
        """A record and its news item are one fact."""
        by_record: dict[object, Fact] = {}
        for fact in (*self.statement.cited, *self.told):
            by_record.setdefault(fact.address or fact.key, fact)
        return tuple(by_record.values())


class _Checker:
    def __init__(self, reader: PaperReader, own: Mapping[str, MarginNote], links: Links) -> None:
        self._reader, self._own, self._links = reader, own, links
        self._draft, self._layout, self._period = reader.draft, reader.layout, reader.period
        self._book, self._index = self._period.book, self._period.records.index
        self._book.load(operand.key for link in links.values() for operand in link.operands)
        self._has_marks = any(note.model and note.facts for note in own.values())
        # A paper from elsewhere may tell what it likes; only its values and states are checked.
        self._is_from_records = any(note.model or note.facts for note in own.values()) or any(
            sentence.is_written for sentence in sentences_of(self._draft)
        )

    def check_paragraph(self, sentences: Sequence[DraftSentence]) -> Iterator[CheckedSentence]:
        """Yield those that somebody wrote; the others only help to understand them."""
        keys = [_cited_keys(one, self._own.get(one.identity)) for one in sentences]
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
        for position, one in enumerate(compared):
            if one.sentence.identity in self._own:
                neighbours = compared[max(0, position - MAX_NEIGHBOURS) : position + MAX_NEIGHBOURS]
                yield self._checked(one, neighbours)

    def _context(self, sentence: DraftSentence, earlier: Sequence[_Compared]) -> Closeness:
        context = dict.fromkeys(terms_of(self._layout.heading_above(sentence)), EARLIER_WORDS)
        for one in earlier:
            weight = SENTENCE_BEFORE if one is earlier[-1] else EARLIER_WORDS
            context |= dict.fromkeys(one.statement.text.terms, weight)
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
        """Return all that a comparison rests on, beside the records."""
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
            self._layout.is_heading(sentence),
            *answers,
        )

    def _compare_anew(
        self, sentence: DraftSentence, statement: SentenceClues, places: Sequence[ValueSpan]
    ) -> SentenceComparison:
        values: list[CheckedValue] = []
        by_offset = {one.mention.start: one for one in places}
        for mention in statement.text.mentions:
            if self._layout.counts_own_parts(sentence, mention):
                continue
            if chip := _chip_at(mention, sentence):
                is_by_model = bool(self._own[sentence.identity].model)
                value = self._compare_chip(chip, mention, statement, is_by_model=is_by_model)
            else:
                value = compare_value(mention, statement, self._period.records)
            place = by_offset.get(mention.start)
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
        """Return the link's verdict; the program's stays only where a model's link has lapsed."""
        link, records = self._links[place.key], self._period.records
        value = compare_linked(place.mention, link, records)
        if value is None and link.linker is LinkAuthor.CLERK:
            value = compare_linked(place.mention, Link(LinkAuthor.CLERK), records)
        elif link.linker is LinkAuthor.MODEL and not link.operands:
            value = _without_record(by_program, value or by_program)
        value = _unless_it_agrees(value or by_program, by_program)
        return replace(value, is_filled=link.has_filled, is_in_bulk=link.is_in_bulk)

    def _was_typed_here(self, place: ValueSpan) -> bool:
        """Whether the clerk was asked for the number and typed it; no guess questions it then."""
        typed = self._book.facts.typed.get(TYPED + self._reader.phrase_of(place))
        return typed is not None and typed[1] == self._draft.title

    def _against_typed(self, place: ValueSpan) -> CheckedValue | None:
        """Compare a number with what was typed for the same words. Either may be the wrong one.

        In the paper that it was typed into, being equal proves nothing.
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
        self, chip: Chip, mention: ValueMention, statement: SentenceClues, *, is_by_model: bool
    ) -> CheckedValue:
        """A chip is its value's link: the recount compares it with its figure or record.

        What is asked here is only whether words that were changed around it now name another total,
        or give it another unit. Nobody chose a chip in a model's sentence: an earlier release made
        one of any equal number.
        """
        fact, figure = self._book.fact(chip.code), statement.figure_of(mention)
        if chip.is_quantity and figure.is_certain and fact not in figure.names:
            named = compare_value(mention, statement, self._period.records)
            if named.verdict is ValueVerdict.DIFFERS:
                return named if is_by_model else named.as_question()
        values = self._index.entry(fact).values if fact else []
        if (
            fact
            and fact.total
            and chip.code not in figure.codes
            and _has_other_unit(mention, values)
        ):
            marked = replace(statement, cited=(fact,), figures={})
            if (value := compare_value(mention, marked, self._period.records)).is_error:
                return value
        return CheckedValue(
            kind=mention.kind,
            start=mention.start,
            end=mention.end,
            words=mention.words,
            verdict=ValueVerdict.AGREES,
            counterpart=fact,
            recorded=next((one.name for one in values if mention.says(one.mention)), ""),
        )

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
    """A model's link raises no error against a number that agrees with what its words name."""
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

    It was not shown every record, so a verdict by a record or a part stays. A total's error is a
    question.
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
