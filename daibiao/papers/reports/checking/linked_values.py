"""Look up the recorded value that a text's value is linked to, and compare the two."""

from collections import Counter
from dataclasses import dataclass, replace
from decimal import ROUND_HALF_UP, Decimal

from daibiao.figures.register_queries.query import is_query
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import CheckedValue, Fact, ValueVerdict
from daibiao.papers.reports.checking.agreement import (
    contradicts,
    correction,
    difference_message,
    disagreement_message,
    is_rounded_from,
    may_count_repeats,
    written_like,
)
from daibiao.papers.reports.checking.fact_index import FactIndex, RecordedValue
from daibiao.papers.reports.checking.formulas import PERCENT, calculate
from daibiao.papers.reports.checking.mentions import ValueMention, amount_mention
from daibiao.papers.reports.checking.verdicts import ComparedRecords
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.links import UNREAD_QUERY, Link, LinkAuthor, Operand
from daibiao.text.prose.quantities.amounts import Amount, Bound

SELECTOR_LENGTH = 6
# Measures that nothing else can be said in. Counts are looser: 1部法律 may be 1次执法检查.
_MEASURES = frozenset({"%", "元", "米", "公斤", "亩", "平方米"})
# But persons are never occasions or things, and an occasion is no paper: 52名 is not 52份.
_PERSONS = frozenset({"名", "人次", "名次"})
_HOUSEHOLDS = frozenset({"户", "户次"})
_PAPERS = frozenset({"件", "份", "条"})
_DIGITS = lazy_re(r"[\d.]+[余多]?")
_OPERAND = lazy_re(r"v(\d+)")
_SIGNS = str.maketrans("+-*/", "＋－×÷")
_TENTH = Decimal("0.1")


@dataclass(frozen=True)
class LinkedValue:
    """The current recorded or calculated value that a link points to, with its evidence."""

    value: RecordedValue
    facts: tuple[Fact, ...]
    exact: Decimal | None = None  # of a formula, before it is rounded
    is_taken_in_part: bool = False  # a county's sum that lacks a township, chosen by its officer

    def words_like(self, said: ValueMention, year: int) -> str:
        """Return the value formatted like the text's value or blank; "" unless it is exact."""
        recorded = self.value.mention
        if recorded.amount is None:
            return correction(said, recorded, year)
        if recorded.amount.bound is not Bound.EXACT and not self.is_taken_in_part:
            return ""
        is_of_another_scale = said.amount and not said.amount.unit and recorded.family == "元"
        return "" if is_of_another_scale else written_like(said, recorded.amount.value)


def operands_of(fact: Fact, index: FactIndex) -> dict[Operand, RecordedValue]:
    """Return each value of a record or total, keyed by a stable reference to it (Operand).

    The operand hashes the words around the value, which outlast a recount.
    """
    values = index.entry(fact).values
    if fact.total or is_query(fact.key):
        return {Operand(fact.key): values[0]}
    operands, seen = {}, Counter[str]()
    for value in values:
        words = f"{value.mention.family} {_DIGITS.sub('', value.name)}"
        seen[words] += 1
        selector = identity_of(words, str(seen[words]))[:SELECTOR_LENGTH]
        operands[Operand(fact.key, selector)] = value
    return operands


def may_stand_for(said: ValueMention, recorded: ValueMention) -> bool:
    """Whether two values are comparable: two days, two names, or amounts in compatible units."""
    if not (said.amount and recorded.amount):
        return said.family == recorded.family
    families = {said.family, recorded.family} - {""}
    if len(families) <= 1:
        return True
    if families & _PERSONS:
        return families <= _PERSONS | _HOUSEHOLDS
    units = {said.amount.unit, recorded.amount.unit}
    return families.isdisjoint(_MEASURES) and not ("次" in families and units & _PAPERS)


def resolve(link: Link, said: ValueMention, records: ComparedRecords) -> LinkedValue | None:
    """Return the recorded value that a link points to; None if gone or not of `said`'s kind."""
    values = []
    for operand in link.operands:
        fact = records.fact(operand.key)
        value = operands_of(fact, records.index).get(operand) if fact else None
        if value is None:
            return None
        values.append(value)
    if link.formula:
        return _calculated(link.formula, values, said)
    if len(values) != 1 or not may_stand_for(said, values[0].mention):
        return None
    is_chosen_sum = (
        records.is_of_county and link.linker is LinkAuthor.CLERK and values[0].fact.total
    )
    return LinkedValue(values[0], (values[0].fact,), is_taken_in_part=bool(is_chosen_sum))


def _calculated(
    formula: str, values: list[RecordedValue], said: ValueMention
) -> LinkedValue | None:
    amounts = [value.mention.amount for value in values]
    exact = [amount.value for amount in amounts if amount and amount.bound is Bound.EXACT]
    result = calculate(formula, exact) if values and len(exact) == len(values) else None
    if result is None or said.amount is None:
        return None
    is_quotient = "/" in formula
    if not (is_quotient or "*" in formula or all(may_stand_for(said, v.mention) for v in values)):
        return None
    if said.family == "%" and is_quotient and str(PERCENT) not in _OPERAND.sub("", formula):
        result *= PERCENT
    result = abs(result)  # the words say whether it rose or fell
    scale = said.amount.scale
    shown = (result / scale).quantize(_TENTH, ROUND_HALF_UP) * scale if is_quotient else result
    words = written_like(said, shown)
    terms = _OPERAND.sub(lambda name: values[int(name[1])].mention.words, formula.translate(_SIGNS))
    mention = amount_mention(Amount(0, 0, (0, 0), shown, said.amount.unit), words)
    value = replace(values[0], mention=mention, name=f"{terms}＝{words}")
    return LinkedValue(value, tuple(dict.fromkeys(operand.fact for operand in values)), result)


def compare_linked(said: ValueMention, link: Link, records: ComparedRecords) -> CheckedValue | None:
    """Compare a text's value with what its link points to; None if the link no longer resolves."""
    unsure = CheckedValue(
        kind=said.kind,
        start=said.start,
        end=said.end,
        words=said.words,
        verdict=ValueVerdict.NOT_COMPARED,
        message=f"“{said.words}”没能核对：{UNREAD_QUERY if link.is_unread else '台账里没有'}",
        linker=link.linker,
    )
    if not link.operands:
        return unsure
    linked = resolve(link, said, records)
    if linked is None:
        return None
    value = linked.value
    known = replace(unsure, recorded=value.name, operands=linked.facts, message="")
    counterpart = None if link.formula else value.fact
    column = None if link.formula else records.index.entry(value.fact).column_for(value)
    if (
        column
        and _agrees(said, linked)
        and contradicts(said, column)
        and not said.says(column.mention)
    ):
        asked = replace(known, counterpart=counterpart, message=disagreement_message(said, column))
        return replace(asked.as_question(), recorded=column.name)
    if _agrees(said, linked):
        return replace(known, verdict=ValueVerdict.AGREES, counterpart=counterpart)
    if not _differs(said, linked):
        return replace(known, message=f"“{said.words}”没能核对：台账里是“{value.name}”")
    return replace(
        known,
        verdict=ValueVerdict.DIFFERS,
        counterpart=counterpart,
        message=difference_message(said, value),
        correction=linked.words_like(said, records.period.book_year),
    )


def _agrees(said: ValueMention, linked: LinkedValue) -> bool:
    amount, recorded = said.amount, linked.value.mention.amount
    if not (amount and recorded):
        return said.says(linked.value.mention)
    if amount.says(recorded):
        return True
    may_be_rounded = said.family == "%" or amount.scale > 1 or linked.exact is not None
    if not may_be_rounded or {amount.bound, recorded.bound} != {Bound.EXACT}:
        return False
    return is_rounded_from(amount, recorded.value if linked.exact is None else linked.exact)


def _differs(said: ValueMention, linked: LinkedValue) -> bool:
    """Whether a value that does not agree with its linked one is certainly wrong.

    The measure word is ignored, so only an inexact amount, a missing unit or repeat visits excuse
    it.
    """
    value = linked.value
    amount, recorded = said.amount, value.mention.amount
    if not (amount and recorded):
        return contradicts(said, value)
    if Bound.VAGUE in {amount.bound, recorded.bound}:
        return False
    if recorded.bound is not Bound.EXACT:
        return recorded.bound in {Bound.AT_LEAST, Bound.ABOVE} and amount.value < recorded.value
    if not amount.unit and value.mention.family == "元":
        return False  # a bare cell may be in 万元
    return not (value.fact.total and may_count_repeats(said, value.mention))
