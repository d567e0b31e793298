"""Shift relative years in a report delivered in spring, which calls its own year 去年."""

import re

from daibiao.lib.date_tokens import DAY
from daibiao.lib.lazy_regex import lazy_re

_MARK = "[一二三四五六][、.．]|[（(][一二三四五六][)）]|第[一二三]部分"
_HEADING = rf"(?:^|\n)[ \t\u3000]*(?:{_MARK})?[ \u3000]?(?:关于)?"
_HEADING_END = r"[：:。]?\s*(?:\n|$)"
_WORK = "(?:以来|一年)?的?(?:主要|人大|主席团)?的?"
_LAST_YEARS_WORK = lazy_re(
    rf"{_HEADING}去年{_WORK}工作的?(?:简要)?(?:回顾|情况|总结)?{_HEADING_END}"
    rf"|(?:报告|汇报|回顾)(?:一下)?去年{_WORK}工作|[将把就]去年{_WORK}工作[^，。\n]{{0,16}}(?:报告|汇报)"
)
_PLANS = "(?:安排|打算|思路|任务|计划|要点|重点|设想|意见|建议)"
_THIS_YEARS_PLANS = lazy_re(
    rf"(?:工作[和及与、]|去年的[^。\n]{{1,14}})今年的?(?:主要|工作)?的?{_PLANS}"
)
_REVIEW = lazy_re(rf"{_HEADING}(?:过去的?一年|20\d\d年){_WORK}工作的?(?:回顾|情况)?{_HEADING_END}")
_OUTLOOK = lazy_re(rf"{_HEADING}今年的?(?:主要|重点)?(?:工作的?)?(?:主要)?{_PLANS}?{_HEADING_END}")
# The line with a speech's day; a sentence that begins with a day tells of something else.
_DELIVERED = lazy_re(rf"^[\s—－–（(-]*20\d\d年0?[1-4]月{DAY}(?!.*。)", re.MULTILINE)
_SIGNED_IN_SPRING = lazy_re(rf"\n\s*20\d\d年0?[1-3]月{DAY}\s*\Z")
_LAST_YEAR = lazy_re("(?<![比较与同])去年(?:以来)?(?!同期|结转|遗留|的\\d)")
_COUNTED_THIS_YEAR = lazy_re(
    r"今年(?:(?!要|将|拟|计划|打算|争取|力争)[^。\n]){0,40}?\d[件条次名人场个起户期项]"
)
_TO_DO_THIS_YEAR = lazy_re(
    rf"今年，?[^，。\n]{{0,6}}(?:要|将|拟|打算|准备|计划)|\n[^，。\n]{{0,12}}今年的?(?:工作|{_PLANS}|怎么)[^，。\n]{{0,4}}。?\n"
)
_NEXT_YEAR = lazy_re("[明来]年")
# a paper whose very first count is of 去年
_OPENS_WITH_LAST_YEAR = lazy_re(
    r"(?:(?!\d[件条次名人场个起户期项]).)*?"
    r"\n去年(?![比较同])[^。\n]{0,60}\d[件条次名]",
    re.DOTALL,
)
_OPENING_LENGTH = 400
_MIN_EARLY_MENTIONS = 2
_MIN_TOTAL_MENTIONS = 5
_YEARS = lazy_re("(?<![比较与同])去年|今年|(?<![比较与同提以之目])前年")
_SHIFTED = {"前年": "去年", "去年": "今年", "今年": "明年"}


def shift_relative_years(text: str) -> str:
    """Return the text as if written within the reported year; offsets are unchanged."""
    return with_years_shifted(text) if is_written_next_year(text) else text


def with_years_shifted(text: str) -> str:
    return _YEARS.sub(lambda year: _SHIFTED[year[0]], text)


def with_last_year_as_this(text: str) -> str:
    """Return 去年 as 今年, but not in a comparison. A speaker's 今年 may still mean the same."""
    return _LAST_YEAR.sub(lambda words: words[0].replace("去年", "今年"), text)


def is_written_next_year(text: str) -> bool:
    if "今年以来" in text or not ("今年" in text or "去年" in text):
        return False
    if _LAST_YEARS_WORK.search(text) or _THIS_YEARS_PLANS.search(text, 0, _OPENING_LENGTH):
        return True
    if (review := _REVIEW.search(text)) and _OUTLOOK.search(text, review.end() - 1):
        return True
    if _plans_this_year(text):
        return True
    opens_with_last_year = len(text) > _OPENING_LENGTH and _OPENS_WITH_LAST_YEAR.match(text)
    if opens_with_last_year or (_SIGNED_IN_SPRING.search(text) and _LAST_YEAR.search(text)):
        return not _COUNTED_THIS_YEAR.search(text) or _dwells_on_last_year(text)
    return _dwells_on_last_year(text)


def _plans_this_year(text: str) -> bool:
    """Return whether a speech to deputies reviews 去年, plans for 今年 and never mentions 明年."""
    opening = text[:_OPENING_LENGTH]
    is_read_out = "各位代表" in opening and "半年" not in opening and _LAST_YEAR.search(text)
    is_ahead = is_read_out and _TO_DO_THIS_YEAR.search(text, len(text) // 2)
    return bool(is_ahead) and not _COUNTED_THIS_YEAR.search(text) and not _NEXT_YEAR.search(text)


def _dwells_on_last_year(text: str) -> bool:
    # 去年 recurs before the first 今年,
    early_mentions = _LAST_YEAR.findall(text.partition("今年")[0])
    is_enough = len(early_mentions) >= _MIN_EARLY_MENTIONS or "去年以来" in early_mentions
    # or the two are compared throughout.
    is_enough |= len(_LAST_YEAR.findall(text)) >= max(_MIN_TOTAL_MENTIONS, text.count("今年") / 2)
    is_spring = (
        _DELIVERED.search(text, 0, _OPENING_LENGTH) or "去年一年，" in text[:_OPENING_LENGTH]
    )
    return is_enough and bool(is_spring)
