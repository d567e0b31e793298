"""Find the day of the event among the dates of a text."""

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, timedelta

from daibiao.lib.date_text import format_day, format_month, format_month_day
from daibiao.lib.date_tokens import WEEKDAYS, parse_weekday
from daibiao.lib.dates import DAY_PHRASE
from daibiao.lib.file_name_dates import date_in_name, find_day_in_name
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.typed_dates import (
    RELATIVE_DAYS,
    DateContext,
    InvalidDate,
    Timing,
    collect_completed_dates,
    parse_day,
)
from daibiao.news.findings import Finding
from daibiao.news.source import LEADING_SENTENCES, Source

WEEKS = {"上": -1, "本": 0, "这": 0, "下": 1}
MAX_NOTICE_DAYS = 45  # a day without a year that lies further away may be that of an old notice
_DATE = lazy_re(
    rf"(?P<written>{DAY_PHRASE})"
    f"(?:[（(]?(?:本?周|星期)(?P<named>[{WEEKDAYS}天])[）)]?)?"
    r"|(?P<relative>大[前后]天|[今明昨后前]天|[今明昨]晚)"
    f"|(?<![上下])(?P<week>[上本这下])个?(?:周|星期)(?P<weekday>[{WEEKDAYS}天])"
)
# Words that make a date the deadline, the former day or the day of something else.
_OTHER_BEFORE = re.compile(
    r"(?:原定|原计划|截至|截止|为|落实|根据|按照|贯彻|继|自|[至到—~～-])[于]?$|^(?:为|根据|按照)[^，]*$"
)
_OTHER_AFTER = re.compile(
    r"(?:[上下]午|中午)?(?:[\d:：点时半]+)?(?:[之以]?前(?![往去来])|以来|截止|起[^，。]*截止)"
)
_MOVED_TO = re.compile(r"(?:改[到在为至]|[推延]迟?期?[到至]|提前[到至]|调整[到至为])$")
_CALLED_OFF = re.compile(r"取消|暂停|暂缓|延期|推迟|另行通知|时间待定")
_LABELLED = re.compile(r"(?:时间|日期)[：:]$")
VAGUE = re.compile(r"近日|日前|近期|连日来")
RECENTLY = timedelta(days=7)  # 近日 on the 3rd may be the month before
MAX_OFFERED = 4


@dataclass(frozen=True)
class FoundDay:
    """The day, or None with the `doubt` if there is one. `sentence` is the one that names it.

    `former` is the day from which the event was moved. `findings` hold the day's words, or else
    the days and months among which a person can choose.
    """

    day: date | None = None
    sentence: str = ""
    former: date | None = None
    doubt: str = ""
    findings: tuple[Finding, ...] = ()


@dataclass(frozen=True)
class Filing:
    """What is known of a text from outside it: the `year` of its folder, and its file's name."""

    year: int | None = None
    name: str = ""


def find_day(source: Source, today: date, year: int | None, filing: Filing) -> FoundDay:
    """Return the event's day as seen from `today`; the clerk is filling in `year`."""
    context = DateContext(
        today=source.issued_on or today,
        timing=Timing.EITHER if source.is_notice else Timing.PAST,
        selected_year=None if source.issued_on else year,
        fixed_year=None if source.issued_on else filing.year,
    )
    with collect_completed_dates():  # nobody typed these, so nobody is told how they were read
        return _find_or_offer(source, today, filing, context)


def _find_or_offer(source: Source, today: date, filing: Filing, context: DateContext) -> FoundDay:
    found = _find_in_text(source, context)
    if found.day and found.day > today and source.is_news:
        doubt = f"{format_day(found.day)}还没到，请核对年份。"
        found = FoundDay(sentence=found.sentence, doubt=doubt)
    if found.day:
        return found
    offers = (*found.findings, *_offers_from_outside(source, filing.name, context))
    return replace(found, findings=tuple({offer.value: offer for offer in offers}.values()))


def _find_in_text(source: Source, context: DateContext) -> FoundDay:
    matches = [match for sentence in source.sentences for match in _DATE.finditer(sentence)]
    if context.fixed_year:  # nobody knows from which day 昨天 was seen
        matches = [match for match in matches if match["written"]]
    if moved := next((match for match in matches if _MOVED_TO.search(_before(match))), None):
        former = _resolve(matches[0], context).day if matches[0] is not moved else None
        return replace(_resolve(moved, context), former=former)
    if source.is_notice and _CALLED_OFF.search("".join(source.sentences[:2])):
        return FoundDay(doubt="文中说活动取消或者改期，请核对。")
    own = [match for match in matches if _is_of_the_event(match)]
    own = [match for match in own if _LABELLED.search(_before(match))] or own
    if not own:
        return FoundDay()
    first = own[0].string
    is_late = source.is_news and source.sentences.index(first) >= LEADING_SENTENCES
    if is_late or VAGUE.search("".join(_sentences_until(source, own[0]))):
        return FoundDay(findings=_as_offers(_resolve(match, context) for match in own))
    # A later sentence that opens with a day tells of another event, or of the real one.
    rivals = [m for m in own if m.string is first or (source.is_news and m.start() == 0)]
    found_days = [_resolve(match, context) for match in rivals]
    if len({found.day for found in found_days}) > 1:
        doubt = "文中有几个日期，请选活动是哪一天。"
        return FoundDay(sentence=first, doubt=doubt, findings=_as_offers(found_days))
    return found_days[0]


def _as_offers(days: Iterable[FoundDay]) -> tuple[Finding, ...]:
    findings = [finding for found in days for finding in found.findings]
    return tuple(replace(finding, is_offer=True) for finding in findings[:MAX_OFFERED])


def _offers_from_outside(source: Source, name: str, context: DateContext) -> Iterator[Finding]:
    """Offer a day in the file's name (3.18视察.docx), and the month in which the text appeared."""
    if written := find_day_in_name(name):
        with suppress(InvalidDate):
            day = _parse_written(date_in_name(name), replace(context, timing=Timing.PAST))
            yield Finding("day", format_day(day), f"文件名里的{written}", is_offer=True)
    if source.issued_on and source.is_news:
        words = f"{format_month_day(source.issued_on)}刊发"
        for day in (source.issued_on - RECENTLY, source.issued_on):
            yield Finding("day", format_month(day), words, is_offer=True)


def _before(match: re.Match[str]) -> str:
    """Return the words of the date's clause that precede it."""
    return re.split("[，；]", match.string[: match.start()])[-1]


def _sentences_until(source: Source, match: re.Match[str]) -> tuple[str, ...]:
    return (*source.sentences[: source.sentences.index(match.string)], _before(match))


def _is_of_the_event(match: re.Match[str]) -> bool:
    return not (
        _OTHER_BEFORE.search(_before(match)) or _OTHER_AFTER.match(match.string, match.end())
    )


def _resolve(match: re.Match[str], context: DateContext) -> FoundDay:
    try:
        day = _day_of(match, context)
    except InvalidDate as error:
        return FoundDay(sentence=match.string, doubt=str(error))
    return FoundDay(day, match.string, findings=(Finding("day", format_day(day), match[0]),))


def _day_of(match: re.Match[str], context: DateContext) -> date:
    """Raises InvalidDate."""
    today = context.today
    if match["relative"]:
        return today + timedelta(RELATIVE_DAYS[match["relative"].replace("晚", "天")])
    if match["week"]:
        offset = 7 * WEEKS[match["week"]] + parse_weekday(match["weekday"]) - today.weekday()
        return today + timedelta(offset)
    written = match["written"].replace("号", "日").replace("的", "")
    day = _parse_written(written, context)
    if match["named"] and parse_weekday(match["named"]) != day.weekday():
        raise InvalidDate(
            f"{day.year}年的{written}是周{WEEKDAYS[day.weekday()]}，和文中写的不一致，请核对。"
        )
    return day


def _parse_written(written: str, context: DateContext) -> date:
    """A report looks back for its year; a notice means a day near its own. Raises InvalidDate."""
    today = context.today
    if context.fixed_year:
        within = min(today, date(context.fixed_year, 12, 31))  # 去年 is seen from that year
        return parse_day(written, replace(context, today=within, timing=Timing.EITHER))
    if "年" in written or written.startswith("20"):
        return parse_day(written, DateContext(today=today, timing=Timing.EITHER))
    if context.timing is Timing.PAST:
        return parse_day(written, context)
    for year in (today.year, today.year + 1, today.year - 1):
        day = parse_day(written, DateContext(today=today, timing=Timing.EITHER, fixed_year=year))
        if abs((day - today).days) <= MAX_NOTICE_DAYS:
            return day
    raise InvalidDate(f"文中的{written}是哪一年的？")
