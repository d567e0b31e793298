"""Rule Y111: an anniversary or a national meeting has the wrong year.

Example: 2024年庆祝新中国成立74周年.
"""

import re
from collections.abc import Iterator
from functools import cache

from daibiao.lib.date_tokens import DAY, MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_number
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.proofreading.times.years import year_near
from daibiao.text.proofreading.words import rows

_NUMBER = r"(?P<at>(?P<number>\d{1,3}|[一二三四五六七八九十百]{1,5})(?=周年))"
_ON_THE_DAY = rf"(?P<year>20[01]\d|202\d)年(?:{MONTH})?(?:{DAY})?，?[^。；，\n\d]{{0,10}}?"
_HELD = r"[^。；，\n]{0,8}(?:召开|闭幕|开幕|举行|通过|表决)"
_PLENUM = lazy_re(
    rf"{_ON_THE_DAY}(?P<at>(?P<term>十[七八九]|二十)届(?P<number>[一二三四五六七])中全会){_HELD}"
)
_SESSION = lazy_re(
    rf"{_ON_THE_DAY}(?P<at>(?:第)?(?P<term>十[一二三四五])届全国人(?:大|民代表大会)第?(?P<number>[一二三四五])次会议){_HELD}"
)
_FOUNDING_YEAR = lazy_re(
    rf"(?P<at>19\d\d年)(?:{MONTH})?(?:{DAY})?，?(?:(?P<in1954>第?一届全国人(?:大|民代表大会)第?一次会议)"
    rf"|(?P<in1949>(?:新中国|中华人民共和国)成立)|(?P<in1921>中国共产党成立))(?![\d{ONE_TO_TEN}]|以?[前后]|初)"
)
# 十八届一中全会 to 七中全会, and so on
_PLENUM_YEARS = {
    17: (2007, 2008, 2008, 2009, 2010, 2011, 2012),
    18: (2012, 2013, 2013, 2014, 2015, 2016, 2017),
    19: (2017, 2018, 2018, 2019, 2020, 2021, 2022),
    20: (2022, 2023, 2024, 2025),
}
_FUTURE_CUE = lazy_re("迎接|喜迎|献礼|即将|将迎来|明年|前夕")
_CONTEXT_LENGTH = 12
_ELEVENTH_TERM_START = 2008
_TERM_YEARS = 5


def check(page: Page) -> Iterator[Hit]:
    yield from _check_anniversaries(page)
    for match in _PLENUM.finditer(page.text):
        held = _PLENUM_YEARS.get(int(to_number(match["term"]) or 0), ())
        number = int(to_number(match["number"]) or 0)
        if number <= len(held) and held[number - 1] != int(match["year"]):
            yield _hit(match, f"这次全会是{held[number - 1]}年召开的")
    for match in _SESSION.finditer(page.text):
        first = _ELEVENTH_TERM_START + (int(to_number(match["term"]) or 0) - 11) * _TERM_YEARS
        right = first + int(to_number(match["number"]) or 0) - 1
        if right != int(match["year"]):
            yield _hit(match, f"这次会议是{right}年召开的")


def _check_anniversaries(page: Page) -> Iterator[Hit]:
    if "周年" in page.text:
        for match in _anniversary_pattern().finditer(page.text):
            year = year_near(page, match.start())
            founded = int(rows("anniversaries")[_event_index(match)][1])
            is_ahead = _FUTURE_CUE.search(
                page.text, max(0, match.start() - _CONTEXT_LENGTH), match.start("at")
            )
            years = {year - founded, year - founded + bool(is_ahead)} if year else set()
            if year and to_number(match["number"]) not in years:
                yield _hit(match, f"{year}年是{year - founded}周年")
    for match in _FOUNDING_YEAR.finditer(page.text):
        founded = next(
            int(name[2:]) for name, matched in match.groupdict().items() if matched and name != "at"
        )
        if int(match["at"][:4]) != founded:
            yield _hit(match, f"这是{founded}年的事")


def _event_index(match: re.Match[str]) -> int:
    return next(n for n in range(len(rows("anniversaries"))) if match[f"of{n}"])


@cache
def _anniversary_pattern() -> re.Pattern[str]:
    events = "|".join(f"(?P<of{n}>{event})" for n, (event, _) in enumerate(rows("anniversaries")))
    return lazy_re(rf"(?:{events}){_NUMBER}")


def _hit(match: re.Match[str], why: str) -> Hit:
    return Hit(*match.span("at"), {"quote": match["at"], "why": why})


RULE = Rule(
    code="Y111",
    kind="wrong_year",
    name="周年数、会议年份不对",
    level=Level.WARNING,
    message="“{quote}”：{why}，请核对",
    why="周年数年年加一，抄旧稿最容易忘。",
    authority="历次会议公报",
    check=check,
    bad=(
        "2024年国庆节前，同升国旗，庆祝中华人民共和国成立74周年。",
        "2021年11月，党的十八届六中全会召开后，镇人大组织学习。",
        "2018年3月，十三届全国人大二次会议通过宪法修正案。",
    ),
    good=(
        "2024年国庆节前，同升国旗，庆祝中华人民共和国成立75周年。",
        "2021年11月，党的十九届六中全会召开后，镇人大组织学习。",
        "2018年3月，十三届全国人大一次会议通过宪法修正案。",
        "2022年，学习党的十九届六中全会精神。",
    ),
)
