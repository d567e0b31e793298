"""Decide whether a value in a text agrees with the records, differs, or cannot be compared.

A value is compared with a total that its words or a citation name, or with a record that a
citation, a day or a title names. Similar wording alone may confirm a record's value, and never
raises an alarm. A difference is an error only where it is certain which recorded value is meant,
and otherwise a question.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property

from daibiao.lib.excerpts import excerpt
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import CheckedValue, Fact, ValueKind, ValueVerdict
from daibiao.papers.reports.checking.agreement import (
    MAX_QUOTED_CHARS,
    are_kindred,
    contradicts,
    correction,
    difference_message,
    disagreement_message,
    question_message,
    says_in_kindred_words,
    says_total,
)
from daibiao.papers.reports.checking.counterparts import (
    MIN_CLEAR_FIT,
    WHOLE_PERIOD,
    RankedCounterpart,
    SentenceClues,
    rank_counterparts,
)
from daibiao.papers.reports.checking.fact_index import NEWS_WEIGHT, FactIndex, RecordedValue
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.checking.named_events import AS_OF
from daibiao.papers.reports.checking.stock_wording import is_stock
from daibiao.papers.reports.checking.terms import acts, terms_of
from daibiao.papers.reports.checking.wording import content_words, is_named, names_other_power
from daibiao.papers.reports.facts.contents import contents
from daibiao.text.prose.quantities.amounts import Amount, Bound

# Scores, in which a pair of characters that only one fact has counts about 1.
MIN_FIT = 0.8  # below it, the words name nothing
MIN_CLEAR_LABEL_FIT = 1.0
# Parts of the best score.
EQUAL_FIT = 0.85  # the words fit another record as well
EQUAL_FIT_OF_AMOUNTS = 0.97
POSSIBLE_FIT = 0.5  # the writer may have meant it
MIN_FIT_IN_LIST = 0.4
# Parts of the words beside a value that its counterpart lacks. A story is retold more freely.
MAX_FOREIGN_IF_CLEAR = 0.3
MAX_FOREIGN_TO_TOTAL = 0.5
MAX_FOREIGN_TO_RECORD = 0.75
MAX_LIKELY_FACTS = 2
MAX_NOUN_CHARS = 2
_ALL_YEAR = lazy_re(r"全年|一年[以下]?来|过去的?一年|今年以来|本年度|(?:今|\d{4})年(?=，?[^，]*共)")
_OTHER_YEAR = lazy_re(r"(?<![比较与同])[去前上]年(?![\d的底初结])")
_SUM = lazy_re("(?<![公中])共(?![同建商享])|[累合总]计")
_OF_THE_YEAR = lazy_re("全年|一年[以下]?来|今年|本年度|年内|累计")
_ONE_OCCASION = lazy_re("其中|仅|[这那此本该一][次场]|当[天日场]|会上")
_PLANNED = lazy_re("(?<![入度作扶])计划(?![事完])|争取|承诺|预计|将[在于突达超]")
_CARRIED_OUT = lazy_re("完成投|已|实际")
_AHEAD = lazy_re("，?(?:将|要|继续|是)")
_LIST_AFTER = lazy_re("[^，。；：]{0,8}(?:：|，分别是)([^。]+)")
_DEADLINE = lazy_re("底?[以之]?前")
_SOME_OF_THEM = lazy_re("其中|[省市县区女](?:人大)?代表|列席|另有|等|[每各]")
_WHOLE_TOWN = lazy_re("全[镇乡](?:[现共实]有)?$")
# After these, a number may be that of an event that was named before the last.
_OF_SEVERAL_EVENTS = lazy_re("^其中|分别")
_SIZES = frozenset({"米", "平方米", "亩", "元"})
_OF_THE_TOWN = frozenset({"", "镇", "乡", "人大", "镇人大", "乡人大"})


@dataclass(frozen=True)
class ComparedRecords:
    """The records that a text's values are compared with; `fact` finds a record or total by key.

    `subject` is the name of the deputy, group or deputies' home that the paper is about.
    """

    index: FactIndex
    period: Period
    fact: Callable[[str], Fact | None] = lambda _: None
    subject: str = ""
    is_of_county: bool = False


def compare_value(
    mention: ValueMention, statement: SentenceClues, records: ComparedRecords
) -> CheckedValue:
    """Return whether a sentence's value agrees with the records, differs, or is unchecked."""
    return _Comparison(mention, statement, records).verdict()


def _best_of_each_fact(ranked: Sequence[RankedCounterpart]) -> list[RankedCounterpart]:
    """Keep only the candidates that score about as high as the best value of the same record.

    The days of one record share its topic, so only the words beside them tell them apart.
    """
    best = {candidate.value.fact: candidate.score for candidate in reversed(ranked)}
    return [c for c in ranked if c.score >= best[c.value.fact] * EQUAL_FIT_OF_AMOUNTS]


class _Comparison:
    def __init__(
        self, mention: ValueMention, statement: SentenceClues, records: ComparedRecords
    ) -> None:
        self._mention, self._statement, self._records = mention, statement, records
        self._text, self._figure = statement.text.text, statement.figure_of(mention)
        self._marked = set[str]().union(*(contents().told_with(f.key) for f in statement.cited))
        is_in_order = bool(statement.text.subjects_of_list(mention))
        self._peers = [mention] if is_in_order else statement.text.list_of(mention)

    @cached_property
    def _alike(self) -> list[RankedCounterpart]:
        """The recorded values that this one may mean, best first; lazy, as it searches all."""
        return rank_counterparts(self._mention, self._statement, self._records.index)

    @cached_property
    def _ranked(self) -> list[RankedCounterpart]:
        return [c for c in self._alike if self._may_confirm(c.value.fact)]

    def _may_confirm(self, fact: Fact) -> bool:
        if fact.total is None or self._mention.kind is ValueKind.ALL:
            return True
        return fact.key in self._marked and not self._is_outside(fact)

    def _is_outside(self, fact: Fact) -> bool:
        """Whether the value is outside a cited total: another time, or the rest (非党员代表)."""
        mention, text = self._mention, self._statement.text
        start, end = text.label_span(mention)
        label = self._text[start:end].replace("非常", "")
        if self._figure.is_out_of_scope or ("非" in label and "非" not in fact.text):
            return True
        if self._text.endswith("各", 0, mention.start):
            return True
        first = max(self._statement.words_before(mention)[0], self._text.rfind("全年", 0, end))
        is_of_any_day = fact in self._figure.names or (fact.total and fact.total.is_stock)
        return not is_of_any_day and any(
            # The day of a session may stand before the year's totals, in a clause of its own.
            (other.start >= start or not other.time.is_within_month)
            and not self._is_papers_own_time(other)
            for other in text.mentions
            if other.time and first <= other.start < mention.start
        )

    def verdict(self) -> CheckedValue:
        mention, statement = self._mention, self._statement
        is_subject = not (mention.amount or mention.time) and mention.words in self._records.subject
        if is_subject or self._is_papers_own_time(mention):
            return self._result(ValueVerdict.AGREES)
        if statement.is_plan:
            return self._not_compared("这是今后的打算，不同台账比")
        if mention.amount and mention.amount.bound is not Bound.VAGUE and self._figure.names:
            totals = [self._records.index.entry(fact).values[0] for fact in self._figure.names]
            if agreeing := next((total for total in totals if says_total(mention, total)), None):
                return self._result(ValueVerdict.AGREES, agreeing)
            if self._figure.is_certain or self._figure.is_likely:
                return self._differing_from_figure(totals)
        best = self._alike[0].value.fact if self._alike else None
        if mention.amount and (event := statement.event_of(mention, best)) is not None:
            return self._compare_with_event(event)
        return self._compare(self._counterparts())

    def _differing_from_figure(self, totals: Sequence[RecordedValue]) -> CheckedValue:
        """Return the verdict on a number that differs from the totals that its words name.

        Single records are tried first, since one record's number may have been misread as a total.
        """
        mention, statement = self._mention, self._statement
        total, event = totals[0], statement.event_of(mention, totals[0].fact)
        own = self._compare_with_event(event) if event else self._compare(self._counterparts())
        # A mark on another total is a reason to ask, but does not overrule the reader.
        other = own.counterpart if own.verdict is ValueVerdict.AGREES else None
        if other and self._is_named(other) and not (other.total and self._figure.is_certain):
            return own
        if event and own.is_error and not self._figure.is_certain:
            return own
        if not all(contradicts(mention, candidate) for candidate in totals):
            return self._not_compared(f"台账里是“{total.name}”")
        is_of_cited_record = any(f == own.counterpart and not f.total for f in statement.cited)
        if own.is_error and is_of_cited_record and not self._figure.is_certain:
            return own
        others = (self._records.index.entry(fact).values[0] for fact in self._figure.rivals)
        if other_total := next(
            (candidate for candidate in others if says_total(mention, candidate)), None
        ):
            return self._not_compared(f"可能说的是“{other_total.name}”")
        rivals = statement.text.rivals_of(mention)
        if not self._figure.is_certain and any(says_total(rival, total) for rival in rivals):
            return self._not_compared()
        has_other_mark = total.fact.key not in self._marked and self._stands_in_any(statement.cited)
        is_in_doubt = event is not None or has_other_mark or self._stands_in_cited_record()
        return (
            self._error([total])
            if self._figure.is_certain and not is_in_doubt
            else self._asking(total)
        )

    def _compare_with_event(self, records: Sequence[Fact]) -> CheckedValue:
        """Return the verdict on an event's number by that event's records, never by a total."""
        mention = self._mention
        ranked = [
            c
            for c in self._ranked
            if c.value.fact in records
            and (c.value.mention.family == mention.family or are_kindred(mention, c.value))
        ]
        label = {term for term in self._statement.text.label(mention) if len(term) > 1}
        fitting = [c for c in ranked if label & c.value.label]
        if not fitting or self._tells_another_matter(fitting[0].value):
            return self._not_compared()
        best = fitting[0]
        rivals = [c.value for c in fitting if c.score >= best.score * EQUAL_FIT_OF_AMOUNTS]
        if agreeing := next((v for v in rivals if says_in_kindred_words(mention, v)), None):
            return self._objection(agreeing, rivals) or self._result(ValueVerdict.AGREES, agreeing)
        if _WHOLE_TOWN.search(self._text, 0, mention.start):
            return self._not_compared("可能是全镇的数，不是这一次的")
        is_of_another = any(
            says_in_kindred_words(mention, c.value) and c.score >= best.score * POSSIBLE_FIT
            for c in ranked
        )
        is_part = _SOME_OF_THEM.search(self._text, *self._statement.text.label_span(mention))
        is_part = is_part or _OF_SEVERAL_EVENTS.search(self._text, 0, mention.start)
        is_sure = (
            not is_part and self._explains_label(best.value) and self._has_same_acts(best.value)
        )
        is_one_value = len({value.mention.term for value in rivals}) == 1
        if not self._may_differ_from(best.value):
            return self._not_compared()
        if is_sure and is_one_value and not is_of_another:
            return self._differing(rivals)
        return self._question(rivals) or self._not_compared()

    def _is_summand_of(self, value: RecordedValue) -> bool:
        """Whether the sentence's amounts in this unit add up to `value`: 14名 and 70名 to 84."""
        like = (m for m in self._statement.text.mentions if m.family == self._mention.family)
        parts = [mention.amount.value for mention in like if mention.amount]
        recorded = value.mention.amount
        return recorded is not None and len(parts) > 1 and sum(parts) == recorded.value

    def _has_same_acts(self, value: RecordedValue) -> bool:
        """Whether the record has every action that the text names beside its value.

        Solving problems (解决问题) is not finding them (发现问题).
        """
        label = self._statement.text.label(self._mention)
        weights = self._records.index.entry(value.fact).weights
        # A news item tells of many acts, so only the value's own sentence counts there.
        own = value.sentence | {term for term, weight in weights.items() if weight > NEWS_WEIGHT}
        return label & acts() <= own

    def _compare(self, counterparts: list[RecordedValue]) -> CheckedValue:
        mention = self._mention
        if mention.kind is ValueKind.ALL:
            return self._compare_with_whole(counterparts)
        if mention.amount and mention.amount.bound is Bound.VAGUE:
            return self._compare_words(counterparts)
        same = (value for value in counterparts if mention.says(value.mention))
        kindred = (v for v in counterparts if v.fact.total and says_in_kindred_words(mention, v))
        agreeing = next(same, None) or next(kindred, None)
        if agreeing:
            return self._objection(agreeing, counterparts) or self._result(
                ValueVerdict.AGREES, agreeing
            )
        if mention.may_be_a_word or (mention.time and mention.time.is_rough):
            return self._not_compared()
        is_clear = bool(counterparts) and self._is_clear(counterparts[0])
        if mention.amount:
            is_total = is_clear and counterparts[0].fact.total
            if not is_total and self._counts_list(mention.amount, of_cited=not is_clear):
                return self._result(ValueVerdict.AGREES)
            if self._may_be_a_sum(mention.amount):
                return self._not_compared("可能是几个数的合计")
        if is_clear:
            return self._differing(counterparts)
        if self._is_lacking_in_cited() and not self._is_added_by_person():
            lacking = self._result(ValueVerdict.DIFFERS, message=f"依据里没有“{mention.words}”")
            # A news item tells much in its own way: two names may be all it says of 2名.
            cites_news = any(fact.is_news for fact in self._statement.cited)
            return lacking.as_question() if cites_news else lacking
        return self._question(counterparts) or self._not_compared()

    def _is_named(self, fact: Fact) -> bool:
        """Whether the sentence identifies this fact by a citation, a date or its title."""
        statement = self._statement
        is_of_day = statement.event is not None and fact in statement.event.records
        return fact.key in self._marked or is_of_day or self._titled == {fact.address or fact.key}

    @cached_property
    def _titled(self) -> set[object]:
        """The addresses or keys of the candidate records whose titles the sentence contains."""
        facts = {candidate.value.fact for candidate in self._alike}
        return {fact.address or fact.key for fact in facts if is_named(fact, self._text)}

    def _may_differ_from(self, value: RecordedValue) -> bool:
        """Whether the sentence identifies the fact and contradicts this value of it.

        A news item is retold freely: only digits, days and names that it lacks can be wrong.
        """
        mention = self._mention
        if not self._is_named(value.fact) or not contradicts(mention, value):
            return False
        is_in_words = mention.amount is not None and mention.amount.is_in_words
        if value.sentence and (is_in_words or self._stands_in(value.fact)):
            return False
        return not self._is_summand_of(value) and not self._stands_in_cited_item()

    def _stands_in(self, fact: Fact) -> bool:
        """Whether the fact contains the text's value anywhere.

        A news item also matches by the bare words, since a January speech calls the reported year
        "last year" (去年).
        """
        mention, bare = self._mention, self._mention.words.removeprefix("去年")
        values = (value.mention for value in self._records.index.entry(fact).values)
        return any(mention.says(one) or (fact.is_news and one.words == bare) for one in values)

    def _stands_in_cited_item(self) -> bool:
        return self._stands_in_any(fact for fact in self._statement.cited if fact.is_news)

    def _stands_in_cited_record(self) -> bool:
        return self._stands_in_any(fact for fact in self._statement.cited if not fact.total)

    def _stands_in_any(self, facts: Iterable[Fact]) -> bool:
        return any(map(self._stands_in, facts))

    def _question(self, counterparts: Sequence[RecordedValue]) -> CheckedValue | None:
        """Return a question about the first candidate that an equal number would match, or None."""
        mention = self._mention
        for value in counterparts if mention.amount else ():
            is_alike = mention.family == value.mention.family or are_kindred(mention, value)
            is_possible = is_alike and (self._may_differ_from(value) or self._is_same_work(value))
            if is_possible and self._objection(value, counterparts, value.mention) is None:
                return self._asking(value)
        return None

    def _is_same_work(self, value: RecordedValue) -> bool:
        """Whether text and record give different sizes or costs of one project in one village."""
        mention = self._mention
        places = self._statement.occasion_of(mention)
        villages = [place.words for place in places if place.kind is ValueKind.VILLAGE]
        is_there = len(villages) == 1 and villages[0] in value.fact.text
        is_size = mention.family in _SIZES and contradicts(mention, value)
        return is_there and is_size and self._explains_label(value)

    def _asking(self, value: RecordedValue, message: str = "") -> CheckedValue:
        message = message or question_message(self._mention, value)
        return self._result(ValueVerdict.DIFFERS, value, message).as_question()

    def _is_papers_own_time(self, mention: ValueMention) -> bool:
        """Whether the time is the paper's year, period or cut-off day, or the year it plans for."""
        time, period = mention.time, self._records.period
        if time is None or time.days is None:
            return False
        first, last = time.days.first, time.days.last
        if time.is_year:
            if first.year == period.book_year + 1:
                return self._statement.is_plan or bool(_AHEAD.match(self._text, time.end))
            return first.year in period.book_years
        if self._text.endswith(AS_OF[:-1], 0, time.start):
            return period.last in time.days
        is_rest = self._statement.is_plan and (first - period.last).days == 1
        is_whole = first == period.first and last.replace(day=1) == period.last.replace(day=1)
        return is_whole or (is_rest and not time.is_within_month)

    def _counterparts(self) -> list[RecordedValue]:
        """Return the recorded value that the words fit best, or several that tie, or none."""
        ranked, mention = self._ranked, self._mention
        if not ranked or ranked[0].score < MIN_FIT:
            return []
        if mention.time and len(self._peers) == 1:
            ranked = _best_of_each_fact(ranked)
        # Each member of a list has a counterpart of its own.
        terms: set[str] = set()
        least = ranked[0].score
        for candidate in ranked:
            if (
                len(terms) == len(self._peers)
                or candidate.score < ranked[0].score * MIN_FIT_IN_LIST
            ):
                break
            terms.add(candidate.value.mention.term)
            least = candidate.score
        share = EQUAL_FIT_OF_AMOUNTS if mention.amount else EQUAL_FIT
        return [c.value for c in ranked if c.score >= least * share]

    def _objection(
        self,
        agreeing: RecordedValue,
        counterparts: Sequence[RecordedValue],
        supposed: ValueMention | None = None,
    ) -> CheckedValue | None:
        """Return another verdict if equality with `agreeing` proves nothing; None if it does.

        With a `supposed` value, check the sentence as if it had that value instead.
        """
        mention = self._mention
        said = supposed or mention
        if not mention.amount and sum(peer.words == mention.words for peer in self._peers) > 1:
            return self._not_compared("写了两遍")
        if self._tells_another_matter(agreeing):
            return self._not_compared()
        label = self._text[slice(*self._statement.text.label_span(mention))]
        is_planned = all(_PLANNED.search(v.name) for v in counterparts if said.says(v.mention))
        is_told_planned = _PLANNED.search(label) or "计划" in self._statement.text.label(mention)
        if is_planned and _CARRIED_OUT.search(label) and not is_told_planned:
            why = f"记录里只是“{excerpt(agreeing.name, MAX_QUOTED_CHARS)}”"
            if agreeing.sentence and self._is_named(agreeing.fact):
                return self._asking(agreeing, f"“{mention.words}”写成了已经办到，{why}")
            return self._not_compared(why)
        if mention.amount is None:
            return None
        column = self._records.index.entry(agreeing.fact).column_for(agreeing)
        is_as_recorded = not column or says_in_kindred_words(said, column)
        if column and not is_as_recorded and contradicts(agreeing.mention, column):
            return self._asking(column, disagreement_message(mention, column))
        if agreeing.fact.total is None:
            is_told = agreeing.sentence or self._is_named(agreeing.fact)
            if not (is_told or self._has_same_acts(agreeing)):  # 52名代表接待, 向52名选民述职
                return self._not_compared()
            return self._false_total(agreeing, mention.amount)
        if _OTHER_YEAR.search(self._text, self._statement.words_before(mention)[0], mention.start):
            return self._not_compared(f"台账里的这个数是{self._records.period.book_year}年的")
        rivals = (value for value in counterparts if value.fact.total)
        is_ambiguous = not all(says_in_kindred_words(said, value) for value in rivals)
        return self._not_compared() if is_ambiguous and len(self._peers) == 1 else None

    def _tells_another_matter(self, value: RecordedValue) -> bool:
        """Whether the text's value is about another matter: its record lacks the words beside it.

        Visiting the elderly (慰问老人66人次) is no reception.
        """
        text, (start, end) = self._statement.text, self._span_without_examples()
        words = content_words(text.words[start:end])
        foreign = self._foreign_words(words, value)
        if value.fact.total:
            is_unlike = bool(foreign) and len(foreign) >= len(words) * MAX_FOREIGN_TO_TOTAL
            return is_unlike or names_other_power(text.words[start:end], value.fact.text)
        return len(foreign) > 1 and len(foreign) >= len(words) * MAX_FOREIGN_TO_RECORD

    def _span_without_examples(self) -> tuple[int, int]:
        """Return the span of the value's description without leading examples (甲、乙等11条)."""
        mention = self._mention
        start, end = self._statement.text.label_span(mention)
        has_examples = any(sign in self._text[start : mention.start] for sign in "、等")
        return mention.start if mention.amount and has_examples else start, end

    def _foreign_words(self, words: Sequence[str], value: RecordedValue) -> list[str]:
        """Return the `words` that are neither boilerplate nor, in any form, in `value`'s record."""
        known = self._records.index.entry(value.fact).weights
        return [
            word
            for word in words
            if not is_stock(word) and not any(len(t) > 1 and t in known for t in terms_of(word))
        ]

    def _false_total(self, value: RecordedValue, amount: Amount) -> CheckedValue | None:
        """Return a verdict if the text gives one record's number as the year's total, else None."""
        claims = [*_ALL_YEAR.finditer(self._text, 0, amount.start)]
        if (
            not claims
            or amount.bound is Bound.AT_LEAST
            or self._statement.occasion_of(self._mention)
        ):
            return None
        own_sentence = value.fact.text.partition(value.name)[0].rpartition("。")[2] + value.name
        between = self._text[claims[-1].end() : amount.start].lstrip("，")
        if _OF_THE_YEAR.search(own_sentence) or _ONE_OCCASION.search(between) or "；" in between:
            return None
        message = f"依据里的“{self._mention.words}”只是一件事的数，不是全年总数"
        is_sum, is_adjacent = claims[-1][0] == "全年" or _SUM.search(between), "，" not in between
        if is_sum and is_adjacent and not value.sentence and self._is_named(value.fact):
            return self._result(ValueVerdict.DIFFERS, value, message)
        return self._not_compared(message) if is_sum or is_adjacent else None

    def _counts_list(self, amount: Amount, *, of_cited: bool) -> bool:
        """Whether the amount is the length of the list beside it, or counts the cited records."""
        if amount.bound is not Bound.EXACT or amount.family not in {"件", "名", "次"}:
            return False
        start, end = self._statement.text.label_span(self._mention)
        before, lengths = self._text[start : amount.start], set()
        if "、" in before and self._text[amount.end : end].strip("，。；、"):
            lengths.add(before.count("、") + 1 + ("和" in before.rpartition("、")[2]))
        if after := _LIST_AFTER.match(self._text, amount.end):
            lengths.add(after[1].count("；" if "；" in after[1] else "、") + 1)
        cited = self._statement.cited if of_cited else ()
        is_of_period = WHOLE_PERIOD.search(self._text, 0, amount.start)
        if amount.family != "名" and not is_of_period and not any(fact.total for fact in cited):
            lengths.add(sum(fact.address is not None for fact in cited))
        return amount.value > 1 and amount.value in lengths

    def _may_be_a_sum(self, amount: Amount) -> bool:
        """Whether the amount equals the sum of the cited totals, or of the cited records."""
        by_fact: dict[Fact, Decimal] = {}
        for value in (c.value for c in self._ranked if c.value.fact in self._statement.cited):
            if value.mention.amount and value.mention.family == amount.family:
                by_fact.setdefault(value.fact, value.mention.amount.value)
        groups = (
            [number for fact, number in by_fact.items() if bool(fact.total) is is_total]
            for is_total in (True, False)
        )
        return any(len(group) > 1 and sum(group) == amount.value for group in groups)

    def _is_clear(self, value: RecordedValue) -> bool:
        """Whether the text so surely means this recorded value that a difference is reported."""
        mention, best = self._mention, self._ranked[0]
        if not self._may_differ_from(value) or self._may_mean_another():
            return False
        if best.score < MIN_CLEAR_FIT or best.is_opposite:
            return False
        if mention.amount and best.label_fit < MIN_CLEAR_LABEL_FIT:
            return False
        if value.fact.key in self._marked:
            return not (value.fact.total and self._stands_in_cited_record())
        is_alike = mention.family in {value.mention.family, ""} or are_kindred(mention, value)
        is_taken = any(
            rival.says(value.mention) for rival in self._statement.text.rivals_of(mention)
        )
        is_of_period = mention.amount and WHOLE_PERIOD.search(self._text, 0, mention.start)
        is_other_step = self._is_of_another_step(value) or mention.kind is ValueKind.PERSON
        return (
            is_alike
            and not (is_taken or is_of_period or is_other_step)
            and self._explains_label(value)
        )

    def _is_of_another_step(self, value: RecordedValue) -> bool:
        """Whether the text's date cannot mean the record's: it is a deadline, or years apart."""
        mention, recorded = self._mention, value.mention
        if not (mention.time and mention.time.days and recorded.time and recorded.time.days):
            return False
        years_apart = abs(mention.time.days.first.year - recorded.time.days.first.year)
        is_deadline = _DEADLINE.match(self._text, mention.end) and "前" not in value.name
        return years_apart > 1 or bool(is_deadline)

    def _may_mean_another(self) -> bool:
        """Whether a nearly as likely recorded value equals the text's, so it may be right."""
        best = self._ranked[0]
        share = EQUAL_FIT if best.value.fact.total else POSSIBLE_FIT
        near = (c for c in self._ranked if c.score >= best.score * share)
        return any(self._mention.says(candidate.value.mention) for candidate in near)

    def _explains_label(self, value: RecordedValue, *, skips_examples: bool = False) -> bool:
        """Whether the record or total of `value` has most of the words beside the text's value."""
        text = self._statement.text
        span = self._span_without_examples() if skips_examples else text.label_span(self._mention)
        words = content_words(text.words[slice(*span)])
        return len(self._foreign_words(words, value)) <= len(words) * MAX_FOREIGN_IF_CLEAR

    def _is_added_by_person(self) -> bool:
        """Whether a person added this number, keeping all cited numbers of the same unit."""
        mention, statement = self._mention, self._statement
        if not (statement.is_by_person and mention.amount):
            return False
        cited = (self._records.index.entry(fact).values for fact in statement.cited)
        alike = (
            value for values in cited for value in values if value.mention.family == mention.family
        )
        said = statement.text.mentions
        return all(any(own.says(value.mention) for own in said) for value in alike)

    def _is_lacking_in_cited(self) -> bool:
        """Whether the sentence cites evidence, and neither it nor a likely record has the value."""
        mention, statement = self._mention, self._statement
        if not statement.cited or mention.kind is ValueKind.UNIT:
            return False
        amount, time = mention.amount, mention.time
        if amount and any(fact.total and self._is_outside(fact) for fact in statement.cited):
            return False
        if time and time.is_year and time.days and time.days.first > self._records.period.last:
            return False  # no record of the past tells of next year
        if amount and (amount.is_in_words or amount.value <= len(statement.cited)):
            return False  # it may count some of the things that the text tells
        if amount and amount.unit == "年":
            return False  # a fact's 十八年 is not read, because 一年来 is no number
        if self._ranked and not contradicts(mention, self._ranked[0].value):
            best = self._ranked[0].value.mention
            if best.family == mention.family or are_kindred(mention, self._ranked[0].value):
                return False
        likeliest = (c for c in self._alike if c.score >= self._alike[0].score * POSSIBLE_FIT)
        if any(mention.says(candidate.value.mention) for candidate in likeliest):
            return False
        return not self._stands_in_any(statement.cited)

    def _compare_with_whole(self, counterparts: Sequence[RecordedValue]) -> CheckedValue:
        """Return the verdict on a claim about "all" of something, such as 全部答复.

        It agrees if a record says so, or if the total that it names is as large as its whole.
        """
        text, mention = self._statement.text, self._mention
        claim = {t for t in text.terms_in(mention.end, text.label_span(mention)[1]) if len(t) > 1}
        value = next(
            (counterpart for counterpart in counterparts if claim & counterpart.label), None
        )
        if value is None:
            return self._compare_words(counterparts if not claim else ())
        part = value.fact.total
        if part is None:
            is_same_matter = self._is_named(value.fact) or self._explains_label(value)
            return (
                self._result(ValueVerdict.AGREES, value) if is_same_matter else self._not_compared()
            )
        whole = self._records.fact(contents().wholes[value.fact.key])
        if whole is None or whole.total is None or whole.total.is_lower_bound:
            return self._not_compared()
        if part.value == whole.total.value:
            return self._result(ValueVerdict.AGREES, value)
        return self._not_compared(f"台账里共{whole.total.said}{part.unit}，{value.name}")

    def _compare_words(self, counterparts: Sequence[RecordedValue]) -> CheckedValue:
        for value in counterparts:
            if value.mention.words == self._mention.words:
                return self._result(ValueVerdict.AGREES, value)
        return self._not_compared()

    def _differing(self, counterparts: Sequence[RecordedValue]) -> CheckedValue:
        first, *others = counterparts
        value = self._records.index.entry(first.fact).column_for(first) or first
        if value.mention.term != first.mention.term:
            value = first
        return self._error([value, *others]) if self._is_certain(value) else self._asking(value)

    def _error(self, counterparts: Sequence[RecordedValue]) -> CheckedValue:
        value, year = counterparts[0], self._records.period.book_year
        corrections = {
            correction(self._mention, counterpart.mention, year) for counterpart in counterparts
        }
        # A news item may use the same words for another thing, so its value corrects nothing.
        # A comparison that went the other way needs other words.
        is_reversed = value.fact.total is not None and value.fact.total.value < 0
        is_usable = len(corrections) == 1 and not (value.sentence or is_reversed)
        right = corrections.pop() if is_usable else ""
        return self._result(
            ValueVerdict.DIFFERS, value, difference_message(self._mention, value), right
        )

    def _is_certain(self, value: RecordedValue) -> bool:
        """Whether the text surely means this recorded value, by a citation or by words and unit."""
        mention, statement = self._mention, self._statement
        own = (c for c in self._ranked if c.value.fact == value.fact)
        has_its_words = any(c.label_fit >= MIN_CLEAR_LABEL_FIT for c in own)
        if value.fact.key in self._marked:
            return value.fact.total is None or has_its_words or len(statement.cited) == 1
        if mention.amount is None or value.sentence or not has_its_words:
            return False
        if mention.family not in {value.mention.family, ""} and not are_kindred(mention, value):
            return False
        return not self._counts_other_things(value) and self._explains_label(
            value, skips_examples=True
        )

    def _counts_other_things(self, value: RecordedValue) -> bool:
        """Whether the text's number counts another noun than the recorded number does.

        2名代表向选民述职 has all the words of 向36名选民述职, but counts deputies and not voters.
        """
        label = self._text[slice(*self._statement.text.label_span(self._mention))]
        behind = label.partition(self._mention.words)[2].rstrip("，。；、")
        recorded = value.name.partition(value.mention.words)[2][:MAX_NOUN_CHARS]
        attribute, noun, _ = behind.partition(recorded) if recorded else ("", "", "")
        return bool(behind and recorded) and (not noun or attribute not in _OF_THE_TOWN)

    def _not_compared(self, reason: str = "") -> CheckedValue:
        fitting = (
            c.value.fact
            for c in (() if self._statement.is_plan else self._alike)
            if c.score >= MIN_FIT
            and not (c.value.fact.total and self._figure.is_out_of_scope)
            and (
                c.value.mention.family == self._mention.family or c.label_fit >= MIN_CLEAR_LABEL_FIT
            )
        )
        likely = (
            [] if self._statement.is_plan else [*dict.fromkeys([*self._figure.names, *fitting])]
        )
        reason = reason or self._figure.why
        message = f"“{self._mention.words}”没能核对{reason and '：'}{reason}"
        return self._result(
            ValueVerdict.NOT_COMPARED, message=message, likely=tuple(likely[:MAX_LIKELY_FACTS])
        )

    def _result(
        self,
        verdict: ValueVerdict,
        value: RecordedValue | None = None,
        message: str = "",
        right: str = "",
        likely: tuple[Fact, ...] = (),
    ) -> CheckedValue:
        mention = self._mention
        return CheckedValue(
            kind=mention.kind,
            start=mention.start,
            end=mention.end,
            words=mention.words,
            verdict=verdict,
            counterpart=value.fact if value else None,
            message=message,
            correction=right,
            likely=likely,
            recorded=value.name if value else "",
        )
