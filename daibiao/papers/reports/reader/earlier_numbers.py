"""Track the numbers read so far in a paragraph, and the total of which the next one is a part."""

from dataclasses import dataclass

from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import (
    AND,
    WITHIN,
    base_of,
    figure_of,
    filters_of,
    require_figure,
    with_filter,
)
from daibiao.figures.comparisons import AGAINST, SHARE_OF
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.register_queries.query import is_query
from daibiao.figures.subperiods import TIME
from daibiao.papers.reports.reader.binding import NumberBinding, register_of
from daibiao.papers.reports.reader.clauses import NumberClause
from daibiao.papers.reports.reader.wordings import CHOICES, SUBSETS
from daibiao.text.prose.lexicon.vocabulary import Role, Word

PERCENT_SIGNS = frozenset("%％")
ROSTER = "deputies"
_ELECTED = "elections.elected"  # a total, although the catalogue lists the candidates before it
# What a sentence counts before a rate, although the rate leaves out earlier years' matters.
_WIDER_NUMERATORS = {"disputes.settled_of_found": "disputes.settled"}


@dataclass(frozen=True)
class EarlierNumber:
    """A number already read in this paragraph, with the code of its likeliest statistic.

    `statement` is the offset of its sentence, and `whole` the total of which it is a part.
    """

    binding: NumberBinding
    code: str
    statement: int
    whole: EarlierNumber | None = None

    @property
    def start(self) -> int:
        return self.binding.slot.start

    @property
    def is_settled(self) -> bool:
        return self.binding.figure == self.code


class EarlierNumbers:
    """Tracks a paragraph's `numbers` so far, and the total (`whole`) before "of which" (其中)."""

    def __init__(self, text: str, referred_to: EarlierNumber | None = None) -> None:
        """Start a paragraph; `referred_to` is an earlier paragraph's total that it continues."""
        self._text, self._statement = text, -1
        self.numbers: list[EarlierNumber] = [referred_to] if referred_to else []
        self.whole: EarlierNumber | None = None

    @property
    def of_statement(self) -> list[EarlierNumber]:
        return [one for one in self.numbers if one.statement == self._statement]

    def enter(self, clause: NumberClause) -> None:
        """Update the current sentence and the current total for the next number's clause."""
        words = [*clause.lead_in, *clause.before]
        statement = words[0].start if words else clause.slot.start
        counts = [
            number for number in self.numbers if number.binding.slot.unit not in PERCENT_SIGNS
        ]
        if statement > self._statement and (not counts or statement > counts[-1].start):
            self._statement, self.whole = statement, None
        since = self.numbers[-1].start if self.numbers else 0
        if counts and any(word.start > since and self._opens_parts(word) for word in words):
            is_new_statement = counts[-1].statement != self._statement
            self.whole = (is_new_statement and counts[-1].whole) or counts[-1]

    def _opens_parts(self, word: Word) -> bool:
        """Whether a word starts the breakdown of a total: 其中, or the 中 of 8次会议中，有3次."""
        return word.meaning == "其中" or self._text.startswith("中，", word.end - 1)

    def add(self, binding: NumberBinding, code: str) -> None:
        self.numbers.append(EarlierNumber(binding, code, self._statement, self.whole))

    def is_part(self, code: str) -> bool:
        return self.whole is not None and register_of(self.whole.code) == register_of(code)

    def is_certain_part(self, code: str, as_part: str) -> bool:
        """Whether the statistic `code` is certainly a part of the total before "of which" (其中).

        That total must be certain and the only one that 其中 can refer to, and `as_part` (the code
        with the total's filters) must reflect it.
        """
        whole = self.whole
        if whole is None or not (whole.is_settled and self.is_part(code)):
            return False
        totals = (
            number for number in self.numbers if number.whole is None or number.code in SUBSETS
        )
        rivals = (
            total for total in totals if total is not whole and total.statement == whole.statement
        )
        if any(register_of(rival.code) == register_of(code) for rival in rivals):
            return False
        needs_no_filter = is_total(whole.code) or base_of(whole.code) == base_of(code)
        return as_part != code or needs_no_filter or register_of(code) == ROSTER

    def as_part(self, code: str, clause: NumberClause) -> str:
        """Return the statistic code with the filters of the total or subset that it is part of."""
        whole = self.whole or self._subset_before(code, clause)
        if whole is None or is_query(whole.code) or AGAINST in whole.code:
            return code
        if register_of(whole.code) != register_of(code) or register_of(code) == ROSTER:
            return code
        if AND not in whole.code:
            code = _within(code, require_figure(base_of(whole.code)))
        for condition in filters_of(whole.code):
            if f"@{condition.column.field}=" not in code and not condition.subject:
                code = with_filter(code, condition.column.field, condition.value) or code
        return code

    def rows_of_rate(self, code: str, clause: NumberClause) -> str:
        """Return the name of an earlier, narrower count in the sentence that a rate may be about.

        After a count of key suggestions, 办结率 may mean only those, whereas the statistic `code`
        covers all. Return "" if there is no such count, or `code` is no rate.
        """
        if code not in BY_CODE or BY_CODE[code].kind is not Kind.RATE or clause.begins_anew:
            return ""
        alike = (
            number for number in self.of_statement if register_of(number.code) == register_of(code)
        )
        subsets = (
            number.code for number in alike if number.whole is None and number.code in SUBSETS
        )
        return next((BY_CODE[subset].name for subset in subsets), "")

    def quotient_for(self, code: str) -> str:
        """Return the code of the ratio of two counts in the sentence that a rate may mean, or "".

        It applies if the rate's defined denominator is not stated: 收到建议24件，已办结17件，办结率
        does not say how many were handed over.
        """
        rate = figure_of(code)
        stated = [number.code for number in self.of_statement if figure_of(number.code)]
        if rate is None or {rate.numerator, rate.denominator} <= {*stated}:
            return ""
        parts = (rate.numerator, _WIDER_NUMERATORS.get(rate.numerator))
        if (part := next((count for count in stated if count in parts), None)) is None:
            return ""
        wholes = reversed(stated[: stated.index(part)])
        alike = (count for count in wholes if register_of(count) == register_of(code))
        whole = next(
            (count for count in alike if is_total(base_of(count)) or base_of(count) in SUBSETS), ""
        )
        share = f"{part}{AGAINST}{SHARE_OF}{whole}"
        return share if whole and figure_of(share) else ""

    def _subset_before(self, code: str, clause: NumberClause) -> EarlierNumber | None:
        """Return the subset counted earlier in the sentence to which this count belongs, or None.

        In 确定重点建议5件，已办结3件 the 3 are among the 5.
        """
        if clause.begins_anew or clause.words.own & CHOICES or base_of(code) in SUBSETS:
            return None
        has_verb = any(word.role is Role.ACT for word in clause.own)
        start = clause.before[0].start if clause.before else clause.slot.start
        if self._text.endswith("、", 0, start) and not has_verb:
            return None  # the next item of a list: 镇级联络站1个、村联络站6个
        subsets = [
            number
            for number in self.of_statement
            if number.whole is None and _is_subset(number.code)
        ]
        return subsets[-1] if len({subset.code for subset in subsets}) == 1 else None


def _within(code: str, outer: Figure) -> str:
    base = base_of(code)
    if is_total(base) and AND not in code and outer.unit == require_figure(code).unit:
        return outer.code + code.removeprefix(base)
    if is_total(outer.code) or outer.code == base:
        return code
    return with_filter(code, WITHIN.field, outer.code) or code


def total_of(figure: Figure) -> Figure:
    """Return the total that a statistic is part of: the first with the same source and unit."""
    alike = (one for one in FIGURES if (one.source, one.unit) == (figure.source, figure.unit))
    return next(alike, figure)


def is_total(code: str) -> bool:
    is_listed_first = code in BY_CODE and total_of(BY_CODE[code]).code == code
    return code == _ELECTED or (is_listed_first and code not in SUBSETS)


def _is_subset(code: str) -> bool:
    choices = (one for one in filters_of(code) if one.column != TIME and not one.subject)
    return base_of(code) in SUBSETS or any(choices)
