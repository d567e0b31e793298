"""Answer a typed question or a pasted message with statistics and a sentence to copy."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils import timezone

from daibiao.core.people.models import Person
from daibiao.core.people.term_change import terms_until
from daibiao.core.places.models import County, Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.columns import Kind as Holds
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import Counts, FigureResult
from daibiao.figures.cut_off import counted_until
from daibiao.figures.everyday import HOW_MANY, everyday_label, figure_with_own_name, split_unit
from daibiao.figures.figure import OWN_DEPUTIES, Figure
from daibiao.figures.spelt_words import spelt_out
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.queries import places_of
from daibiao.papers.reports.reader.figure_search import (
    CHANGE,
    MAX_QUERY_CHARS,
    MAX_RESULTS,
    Names,
    ask_figures,
    match_figures,
)
from daibiao.papers.reports.reader.times import span_of
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.reports.values import format_value
from daibiao.text.prose.periods import NamedPeriod, read_period

MAX_QUESTIONS = 20
MAX_OFFERS = 3
MAX_YEARS = 10
ALL_DEPUTIES = "deputies.persons"
_PRESENT = "现有"  # asks about today, whichever year was named before
_WHOLE_TOWN = re.compile("全[镇乡]")
_THIS_TERM = re.compile("(?:本届|这一?届|换届)(?:以来)?")
_BARE_YEAR = re.compile(r"(?<![\d.~/—至-])(20\d\d)(?![\d.~/—至年-])")
_TWO_YEARS = re.compile(r"(?<!\d)(20\d\d)年?[\s、和]+(20\d\d)(?!\d)年?")
_NOT_THE_TOTAL = re.compile("[上下]一?[次回场]|每|平均|最[多少近]|还[差要]")
# A one-line box turns the line breaks of a pasted message into spaces.
_BETWEEN_QUESTIONS = re.compile(
    r"[，,；;？?。：:\n]|(?<![0-9一二三四])、|、(?![0-9一二三四]{1,2}(?:月|季度))"
    r"|(?<=[次人名条件个项起数率）)])\s|(?<![0-9])[（(]?[0-9]{1,2}[.．）)]"
)


@dataclass(frozen=True)
class AnsweredValue:
    """A statistic's value as text, "" if unknown; `basis` and `note` say how it was obtained."""

    figure: Figure
    text: str
    basis: Basis = Basis.COUNTED
    note: str = ""

    @classmethod
    def of(cls, total: FigureResult) -> AnsweredValue:
        return cls(total.figure, format_value(total.value), total.basis, total.note)

    @property
    def label(self) -> str:
        return everyday_label(self.figure)

    @property
    def amount(self) -> str:
        if not self.text:
            return ""
        return self.basis.prefix + self.text + self.figure.unit.strip("—")


@dataclass(frozen=True)
class FigureAnswer:
    """The answer to a typed question: one statistic if `is_sure`, else the likeliest few or none.

    `unclear_time` holds the words of a time that was not understood; `period` is then the year.
    """

    question: str
    period: Period
    values: tuple[AnsweredValue, ...]
    is_sure: bool
    unclear_time: str = ""

    @property
    def days(self) -> str:
        last = max(self.period.first, counted_until(self.period))
        return f"{format_day(self.period.first)}至{format_day(last)}"


@dataclass(frozen=True)
class AskedFigures:
    """The statistics that a question may mean, best first, and the `days` that it names, if any.

    `names_whom` means that the question names a place, a person or the whole town (全镇).
    """

    figures: tuple[Figure, ...] = ()
    days: Period | None = None
    names_whom: bool = False


def answer_questions(text: str, town: Township, year: int) -> list[FigureAnswer]:
    """Return an answer for each part of the text that names a statistic or asks how many.

    A named period also applies to the parts after it. Other parts get no guessed answer.
    """
    answers: list[FigureAnswer] = []
    period, unclear_time = None, ""
    for question in _split_questions(text):
        named = _read_time(question)
        if named.words:
            period = _period_meant(named, town, year, period)
            unclear_time = named.words if named.is_unclear else ""
        figures = _in_context(_figures_asked_for(named.rest), answers)
        if town.is_street:  # its deputies are those of higher congresses
            figures = [BY_CODE[ALL_DEPUTIES] if f.code == OWN_DEPUTIES else f for f in figures]
        is_sure = len(figures) == 1 and not unclear_time
        if not figures and HOW_MANY.search(named.rest):
            figures = ask_figures(named.rest, names_of(town))
        if figures or HOW_MANY.search(named.rest):
            period = period or period_of(town, year)
            values = tuple(count_values(figures[:MAX_OFFERS], town, period))
            answers.append(FigureAnswer(question, period, values, is_sure, unclear_time))
    return answers


def read_question(
    words: str, place: Township | County, period: Period, unit: str = "", *, is_exact: bool = False
) -> AskedFigures:
    """Return the statistics and the period that a few typed words or their pinyin may ask for.

    `unit` is the expected one, if known. Relative times (去年, 两年来) are counted from `period`.
    With `is_exact`, merely similar statistics are left out. Raises Refused if a named time is not
    understood.
    """
    names = names_of(place)
    own_words = [name for called in names.values() for name in called]
    questions = [
        _split_days(question, place, period)
        for question in spelt_out(words.strip()[:MAX_QUERY_CHARS], own_words)
    ]
    if not questions:
        return AskedFigures()
    first, days = questions[0]
    rests = [rest for rest, own_days in questions if own_days == days]
    # What any spelling names exactly goes before what is similar to the first.
    exact = rests if len(rests) > 1 else ()
    found = [ask_figures(rest, names, unit, with_similar=False) for rest in exact]
    found.append(ask_figures(rests[0], names, unit, with_similar=not is_exact))
    figures = {figure.code: figure for own in found for figure in own}
    names_whom = bool(_WHOLE_TOWN.search(first)) or any(name in first for name in own_words)
    return AskedFigures(tuple(figures.values()), days, names_whom)


def count_asked(words: str, town: Township, period: Period) -> tuple[Period, Counts]:
    """Return the period that a search's `words` name, and the totals they may mean, best first.

    Words without a time mean `period`. Raises Refused as `read_question` does.
    """
    asked = read_question(words, town, period)
    period, figures = asked.days or period, asked.figures[:MAX_RESULTS]
    counts = totals_of(town, period, figures) if figures else {}
    return period, {figure.code: counts[figure.code] for figure in figures}


def names_of(place: Township | County) -> Names:
    """Return the names of a town's deputies' homes, villages, units and people, by kind.

    A question may mention any of them. A county has none.
    """
    people = Person.objects.filter(township=place) if isinstance(place, Township) else None
    persons = [] if people is None else [*people.values_list("name", flat=True)]
    return {**places_of(place), Holds.PERSON: persons}


def _split_days(
    question: str, place: Township | County, period: Period
) -> tuple[str, Period | None]:
    """Return the question without its time words, and their period or None. Raises Refused."""
    question = _BARE_YEAR.sub(r"\1年", _TWO_YEARS.sub(r"\1年至\2年", question))
    change = "" if figure_with_own_name(question) else "".join(CHANGE.findall(question)[:1])
    named = _read_time(question.replace(change, ""))
    town, year = place if isinstance(place, Township) else None, period.book_year
    if not named.words:
        return question, None
    if town and _THIS_TERM.fullmatch(named.words):
        began = max((days.first for _, days in terms_until(town, period.last)), default=None)
        days = Period(began, period.last) if began else None
    else:
        days = span_of(named.words, year, timezone.localdate())
    if days is None or days.last.year - days.first.year >= MAX_YEARS:
        raise Refused(f"看不出“{named.words}”是哪段时间，请写明年份或月份。")
    if town and days == Period.year(days.first.year):  # its year need not be the calendar's
        days = period_of(town, days.first.year)
    if days.first < period.first and days.last == Period.year(year).last:
        days = Period(days.first, period.last)
    return named.rest + change, days


def unanswered_parts(text: str, answers: Sequence[FigureAnswer]) -> list[str]:
    """Return the parts of a message that got no answer; [] if no part got one."""
    answered = {answer.question for answer in answers}
    others = (part for part in _split_questions(text) if part not in answered)
    return [part for part in others if _read_time(part).rest.strip()] if answers else []


def _figures_asked_for(words: str) -> list[Figure]:
    """Return the statistics that the words name; [] if no total is asked for: 下次接待日是哪天."""
    match = match_figures(words)
    _, unit = split_unit(words)
    if match.is_by_vocabulary and (not unit or _NOT_THE_TOTAL.search(words)):
        return []
    return list(match.figures)


def _split_questions(text: str) -> list[str]:
    if figure_with_own_name(text):  # a name may hold a comma or a colon
        return [text]
    questions = (question.strip() for question in _BETWEEN_QUESTIONS.split(text))
    return [question for question in questions if question][:MAX_QUESTIONS]


def _read_time(question: str) -> NamedPeriod:
    if figure_with_own_name(question):  # 上年结转 names no period
        return NamedPeriod(rest=question)
    named = read_period(question, timezone.localdate())
    if not named.words and _PRESENT in question:
        return NamedPeriod(rest=question, words=_PRESENT, years_back=0)
    return named


def _period_meant(named: NamedPeriod, town: Township, year: int, earlier: Period | None) -> Period:
    """Return the period that a question's time words mean; by default it lies in `year`.

    "Last year" (去年) counts from today, whichever `year` is selected. A part of a year lies in the
    year of the `earlier` question.
    """
    if named.names_a_year:
        year = named.year_from(timezone.localdate().year)
    elif earlier:
        year = earlier.book_year
    return named.part_of(year) or period_of(town, year)


def count_values(
    figures: Sequence[Figure], town: Township, period: Period
) -> Iterator[AnsweredValue]:
    totals = totals_of(town, period, figures) if figures else {}
    return map(AnsweredValue.of, totals.values())


def _in_context(figures: list[Figure], earlier: Sequence[FigureAnswer]) -> list[Figure]:
    """Return the only one of `figures` from the previous answer's register, or else them all.

    After 收了多少条, 办结多少 is about the same register.
    """
    before = earlier[-1].values[0].figure.source if earlier and earlier[-1].is_sure else None
    same = [figure for figure in figures if figure.source == before]
    return same if len(same) == 1 else figures


def sentence_to_copy(answers: Sequence[FigureAnswer], town: Township) -> str:
    """Return the certain answers as sentences to paste, with their periods; "" if none."""
    by_days: dict[str, list[str]] = {}
    for answer in answers:
        if answer.is_sure and (value := answer.values[0]).text:
            by_days.setdefault(answer.days, []).append(town.wording(value.label) + value.amount)
    return "".join(
        f"{town.name}{days}：{'，'.join(dict.fromkeys(values))}。"
        for days, values in by_days.items()
    )
