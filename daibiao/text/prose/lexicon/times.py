"""Parse time expressions: 上半年, 6月份, 截至六月底, 3月15日, 近三年.

Each becomes one code: `1-6` for months, `2024` for a year, `event` for a few days, `years` for
several years. Expressions without a number are listed in `words/roles/times.txt`.
"""

import re
from collections.abc import Callable, Iterator

from daibiao.lib.date_tokens import PART_OF_MONTH, RANGE_MARK, parse_numeral
from daibiao.lib.lazy_regex import lazy_re

_DIGIT = "[0-9〇一二三四五六七八九十两]"
_YEAR = r"(?:20\d\d|二[〇○零][〇一二三四五六七八九]{2})年"
_MONTH = rf"({_DIGIT}{{1,3}})月"
_QUARTER = "第?([一二三四1-4])季(?:度|(?!比))"
_SPANS = {
    "上半年": "1-6",
    "下半年": "7-12",
    "前三季度": "1-9",
    "前两季度": "1-6",
    "前半年": "1-6",
    "后半年": "7-12",
    "头半年": "1-6",
}
# 十九届人大五次会议; with `earlier` two of them: 十九届人大五次、六次会议
SESSION = (
    rf"(?:镇|乡)?第?(?P<term>{_DIGIT}{{1,3}})届(?:镇|乡)?(?:人民代表大会|人大)"
    rf"(?:第?(?P<earlier>{_DIGIT}{{1,3}})(?:次(?:会议)?)?[、和与及])?第?(?P<number>{_DIGIT}{{1,3}})次会议"
)
_LAST_MONTH = 12
_FIRST_LATE_MONTH = 10  # 截至11月20日 is the day of the report, not a part of the year


def _until(match: re.Match[str]) -> str:
    return f"1-{parse_numeral(match[1])}" if parse_numeral(match[1]) < _LAST_MONTH else "year"


def _until_quarter(match: re.Match[str]) -> str:
    months = 3 * parse_numeral(match[match.lastindex or 1])
    return f"1-{months}" if months < _LAST_MONTH else "year"


def _quarters(match: re.Match[str]) -> str:
    """Return the months of 一至三季度 or 一、二季度; 一、三季度 has a gap and is unclear."""
    first, last = parse_numeral(match[1]), parse_numeral(match[2])
    is_one = last == first + 1 or (last > first and re.search(RANGE_MARK, match[0]))
    months = f"{3 * first - 2}-{3 * last}" if is_one else "unclear"
    return "year" if months == f"1-{_LAST_MONTH}" else months


def _from_to(match: re.Match[str]) -> str:
    months = f"{parse_numeral(match[1])}-{parse_numeral(match[2])}"
    return "year" if months == f"1-{_LAST_MONTH}" else months


def _last_months(months: int) -> str:
    return f"{_LAST_MONTH + 1 - months}-{_LAST_MONTH}" if months > 1 else str(_LAST_MONTH)


def _cut_off(match: re.Match[str]) -> str:
    return "year" if parse_numeral(match[1]) >= _FIRST_LATE_MONTH else "event"


_IN_WORDS = {months: words for words, months in reversed(_SPANS.items())}


def format_months(months: str) -> str:
    """Return the months in words: 上半年 for 1-6, 3月 for 3."""
    return _IN_WORDS.get(months) or f"{months.replace('-', '至')}月"


_QUARTERS = {n: f"{3 * n - 2}-{3 * n}" for n in range(1, 5)}
_DAY = rf"{_DIGIT}{{1,3}}[日号]"
_DAYS = f"(?:{_DIGIT}{{1,3}}{RANGE_MARK}+)?{_DAY}"  # 15日, or 5—15日
_SEVERAL = "[两三四五六七八九十几2-9]年"
_AGO = rf"(?:{_DIGIT}{{1,3}}|几|好几|十几|多)年[以之]?前"
Meaning = Callable[[re.Match[str]], str]


def _constant(code: str) -> Meaning:
    return lambda _: code


def year_of(text: str) -> int:
    """Return the year that a text begins with: 2024 for 2024年 and for 二〇二四年."""
    return parse_numeral(text[:4])


# The first pattern that matches at an offset wins.
_PATTERNS: tuple[tuple[re.Pattern[str], Meaning], ...] = tuple(
    (lazy_re(pattern), meaning)
    for pattern, meaning in (
        (rf"截[至止]到?(?:{_YEAR})?{_MONTH}{_DAY}", _cut_off),
        (rf"(?<![日号])[到至](?:{_YEAR})?{_MONTH}{_DAY}为?止", _cut_off),
        (rf"(?:截[至止]到?|到|至){_MONTH}[上中下]旬", _cut_off),
        (
            f"(?:{_YEAR})?{_DIGIT}{{1,3}}月{_DAYS}(?:{RANGE_MARK}+(?:{_DIGIT}{{1,3}}月)?{_DAY})?",
            _constant("event"),
        ),
        (rf"(?:截[至止]到?|到|至)(?:今年|当年|{_YEAR})?{_MONTH}(?:底|末)", _until),
        (rf"截[至止]到?(?:今年|当年|{_YEAR})?{_MONTH}份?", _until),
        (
            rf"(?:到|至)(?:今年|当年|{_YEAR})?{_MONTH}份?",
            _constant("unclear"),
        ),  # in it, or until then
        (
            f"({_DIGIT}{{1,3}})月?{RANGE_MARK}+{_MONTH}份?",
            _from_to,
        ),
        (r"(?<![^\n])\s*\d{1,2}日(?=[\s　，：:])", _constant("event")),  # a line of a chronicle
        (f"(?:{_YEAR})?{_DIGIT}{{1,3}}月(?:{PART_OF_MONTH}|中)", _constant("event")),
        (rf"[头前]({_DIGIT}{{1,3}})个月", _until),
        (
            r"(?:[两三四五六七八九十几]|\d{1,2})个多?(?:季度|月)(?:下来|里|间|以来|时间)",
            _constant("unclear"),
        ),
        (
            r"([一二三四五六七八九])([二三四五六七八九])(?:两个?)?月份?",
            lambda m: f"{parse_numeral(m[1])}-{parse_numeral(m[2])}",
        ),
        (
            rf"{_MONTH}份?(?:以来|以后|之后|过后|开始|起(?!草|步))",
            lambda m: f"{parse_numeral(m[1])}-12",
        ),
        (rf"{_MONTH}份?", lambda m: str(parse_numeral(m[1]))),
        (r"(?<![\d万])元月份?", _constant("1")),
        (rf"(?:截[至止]到?|到|至){_QUARTER}(?:[末底]|结束)|截[至止]到?{_QUARTER}", _until_quarter),
        (
            f"第?([一二三1-3])(?:(?:季度)?{RANGE_MARK}|[、和])?第?([二三四2-4])两?个?季度(?!分别|依次)",
            _quarters,
        ),
        ("[头前]([两二三2-3])个?季度?", _until_quarter),
        ("最?后([两二三2-3])个?季度", lambda m: _last_months(3 * parse_numeral(m[1]))),
        (rf"最?后({_DIGIT})个月", lambda m: _last_months(parse_numeral(m[1]))),
        ("(?:开年|年初)?的?(?:[头首]一?个?季度?|第一个季度)", _constant(_QUARTERS[1])),
        ("(?:最后一?个?|末|收官)季度", _constant(_QUARTERS[4])),
        ("(?:开年|年初)的?(?:[头首]一?个?|第一个)月", _constant("1")),
        ("第([二三四])个季度", lambda m: _QUARTERS[parse_numeral(m[1])]),
        (_QUARTER, lambda m: _QUARTERS[parse_numeral(m[1])]),
        (
            rf"(?:{'|'.join(_SPANS)})(?!(?:国民经济|经济|财政|预算|计划)[^，。；、\d]{{0,14}}情况)",
            lambda m: _SPANS[m[0]],
        ),
        (rf"[自从]?(?:{_YEAR}|20\d\d){RANGE_MARK}+{_YEAR}", _constant("years")),
        (rf"[自从]?({_YEAR})(?:以来|至今|起)", lambda m: f"{year_of(m[1])}-"),
        ("[自从]?(?<![比较与同提以之目])[去前]年(?:以来|至今)", _constant("years")),
        (
            rf"(?:近|前|过去|这|最近|连续){_SEVERAL}[来里间内中]?|(?:换届)?{_SEVERAL}[来间里]",
            _constant("years"),
        ),
        (
            rf"(?:去年|上年度?|上一年度?|前年|{_AGO})[，,]?的?(?:全年|一年|整年)",
            _constant("past"),
        ),
        (_AGO, _constant("past")),
        (rf"{_YEAR}(?:全年|度)?", lambda m: str(year_of(m[0]))),
        (rf"{SESSION}(?:【待核】)?以来", _constant("year")),
        (
            r"(?<![一二三四五六七八九十])[一二三四五六七八九十]{1,3}次会议(?:闭幕)?以来",
            _constant("year"),
        ),
        (SESSION, _constant("会上")),
        (rf"(?<![〇○零\d]){_SEVERAL}(?![级度]|行动|规划|计划)", _constant("years")),  # 建站三年
        (
            (
                "(?:人代会|大会|换届)(?:召开|举行)?[之以]?前|试点阶段|(?:起步|初始|筹备|前一|这一)阶段"
                "|(?<!提)[头前](?:[一两三四五六七八九十几百]{1,3})天|[冬夏][春秋](?:下来|时节|两季)"
            ),
            _constant("unclear"),
        ),
        ("(?:上任|到任|履新|成立|启用|投用|建立起来|建起来)[之以]?后(?=[，,])", _constant("years")),
        # any other stretch that is shorter than a year
        (
            (
                r"(?:[正腊冬]|上个?|某个?|那个)月|(?:上个?|某个?|那个)季度|大?半年(?!工作|总结)|[半两三四五六七八九几]个多?(?:月|季度)(?![之以]?内)"
                r"|[一两三四几]个?(?:周|星期)(?![年岁])|[春夏秋冬]天"
            ),
            _constant("season"),
        ),
    )
)
_PREFILTER = lazy_re(r"[年月季届周天]|星期|[前后]，|阶段|[冬夏]|\d日|会议")


def find_times(text: str, start: int, end: int) -> Iterator[tuple[int, int, str]]:
    """Yield (start, end, code) for the non-overlapping times in `text[start:end]`."""
    if not _PREFILTER.search(text, start, end):
        return
    times = [
        (match.start(), order, match.end(), meaning(match))
        for order, (pattern, meaning) in enumerate(_PATTERNS)
        for match in pattern.finditer(text, start, end)
    ]
    reached = start
    for first, _, last, code in sorted(times):
        if first >= reached:
            yield first, last, code
            reached = last
