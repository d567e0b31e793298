"""Track paragraphs that set the time of everything below them, or mark it as planned.

五年来，主要做了以下工作。 and 2025年，我们将从三个方面努力。 are not headings but govern headings:
the numbers below them are not the year's.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.text.prose.claims.scope import ClaimScope, Mood, Time
from daibiao.text.prose.lexicon.times import find_times, year_of

_NUMERAL = "[一二两三四五六七八九十几\\d]"
_YEAR = r"(?:20\d\d|二[〇○零][〇○零一二三四五六七八九]{2})"
_ADDRESS = r"\s*(?:(?:[各诸]位[^，。！]{2,4}|同志们|代表们)[，、！!,：]\s*)*"
_PLANS_START = lazy_re(
    rf"(?:^|(?<=[。！？])){_ADDRESS}(?:(?:针对|对于|面对|为此|站在)[^，。]{{0,14}}，)?(?:在|展望|进入|关于)?"
    rf"(?:(?P<year>{_YEAR})年(?!{_NUMERAL}{{1,2}}月)|20[\d]?[xX×]{{1,2}}年(?=[^。]{{0,12}}将)"
    "|明年|来年|新的?一年|下一?年|下一?步|下一?阶段|今后|接下来|未来(?!社区|乡村|工厂)|新的?征程|下半年(?=[^。]{0,14}[将要拟]))"
)
_INTENDED = lazy_re("[^。]{0,16}(?:将|打算|拟|(?<![主重需纪])要(?!求))")
_ANNOUNCES = lazy_re(
    rf"(?:以下|如下|下列|{_NUMERAL}(?:个方面|方面|[件项个]大?(?:事|工作|任务|重点)))[^。]{{0,16}}[。：:]?\s*$|[：:]\s*$"
)
_REPORTING_VERB = lazy_re("(?:报告|汇报|总结|回顾|做了|开展了|抓了|完成了(?![。，]|$))(?![中的])")
# The review ends with shortcomings, so what follows is the plan to fix them.
_PROMISES = lazy_re(
    r"(?:对此|这些(?:问题|不足)|上述(?:问题|不足))[^。]{0,30}(?:改进|克服|加以解决)。\s*$"
)
_PLANNED = lazy_re("安排|打算|计划|思路|设想|任务|要求|建议")
# 现将主要情况和明年安排报告如下: the account comes first
_REVIEW_AND_PLAN = lazy_re("(?:情况|工作|总结)[和及与][^，]{2,12}(?:报告|汇报)")
_REVIEW_START = lazy_re(
    rf"{_ADDRESS}(?:回顾|回首|在?过去的?一年|一年来|今年以来|附[件表录]|(?P<year>{_YEAR})年)"
)
_REVIEW_HEADING = lazy_re(
    "总结|回顾|汇报|报告|情况|成效|附[件表录]|[计览细总]表|一年来|过去|的账|做了"
)
_TITLE = lazy_re("[总小]结|报告|汇报|回顾|工作情况")
_PERIOD = lazy_re(
    "(?P<years>(?:过去的?|这)[三四五]年|(?<![〇○零一二\\d近])[三四五]年(?:来|间)|本届(?:以来|任期|工作)"
    "|换届以来|任期(?:以来|内))|(?P<unclear>(?<![上下前后])半年(?:以?来|工作))"
    r"|(?P<months>[上下]半年|前三季度|第?[一二三四]季度|\d{1,2}月?[-—–至到]\d{1,2}月)"
    rf"|(?<![上下前后])一年(?:以?来|的?工作)|过去的?一年|全年|今年以来|本年度|(?P<year>{_YEAR})年(?![上下]半|以来|\d|第)"
)
_SENTENCE_OPENER = lazy_re(rf"{_ADDRESS}(?:(?:今年|{_YEAR}年)|在|回顾|自)?")
_COUNT = lazy_re(r"\d[余多]?[次件条名个人场期项户起%]")
_FIRST = lazy_re(rf"\W*第?(?:[一1](?![{ONE_TO_TEN}\d])|[①⑴])")


@dataclass(frozen=True)
class Introduction:
    """A period, or a plan if `time` is None; `depth` is the number of headings above it."""

    depth: int
    time: Time | None = None
    months: str = ""

    def apply(self, scope: ClaimScope) -> ClaimScope:
        if self.time is None:
            return replace(scope, mood=Mood.PLAN)
        has_own_time = scope.time is not Time.YEAR
        return scope if has_own_time else replace(scope, time=self.time, months=self.months)


@dataclass
class Introductions:
    """The introductions in force while reading down a text; `year` is the reported year."""

    year: int | None
    active: list[Introduction] = field(default_factory=list)
    is_opening: bool = True

    def apply(self, scope: ClaimScope, depth: int) -> ClaimScope:
        """Apply the introductions at this depth; deeper lines inherit through their headings."""
        for introduction in self.active:
            scope = introduction.apply(scope) if introduction.depth == depth else scope
        return scope

    def enter_heading(self, heading: str, depth: int, *, is_numbered: bool) -> None:
        """End deeper introductions if the heading continues a numbering; 一、 starts the announced
        list.
        """
        self.is_opening &= not is_numbered
        if is_numbered and not _FIRST.match(heading):
            self.active = [intro for intro in self.active if intro.depth <= depth]
        self.active = [replace(intro, depth=min(intro.depth, depth)) for intro in self.active]
        if _REVIEW_HEADING.search(heading) and not is_numbered:
            self._end_plans()
        if not is_numbered and self._last_time(heading) == (Time.YEAR, ""):
            self.active = [intro for intro in self.active if intro.time is None]

    def add_title(self, heading: str, scope: ClaimScope) -> None:
        """Carry an unnumbered heading's plan or period over to later unnumbered headings."""
        if scope.mood is Mood.PLAN:
            self.active.append(Introduction(0))
        elif scope.time is Time.YEARS or (scope.time is not Time.YEAR and _TITLE.search(heading)):
            self.active.append(Introduction(0, scope.time, scope.months))

    def start_line(self, line: str) -> None:
        """End the plans if the paragraph looks back."""
        review = _REVIEW_START.match(line)
        if (
            review
            and not self._find_plans_start(line)
            and not (review["year"] and self._is_later(review["year"]))
        ):
            self._end_plans()

    def end_line(self, line: str, depth: int) -> None:
        announces = _ANNOUNCES.search(line) is not None
        coming = self._find_plans_start(line)
        if (coming and (announces or not coming.start())) or _PROMISES.search(line):
            self.active.append(Introduction(depth))
        elif (time := self._find_period(line, announces=announces)) and not coming:
            remaining = [
                intro for intro in self.active if intro.time is None or intro.depth < depth
            ]
            self.active = list(remaining)
            if time[0] is not Time.YEAR:
                self.active.append(Introduction(depth, *time))
        self.is_opening &= not _COUNT.search(line)

    def _end_plans(self) -> None:
        self.active = [intro for intro in self.active if intro.time is not None]

    def _is_later(self, year: str) -> bool:
        return self.year is not None and year_of(year) > self.year

    def _find_plans_start(self, line: str) -> re.Match[str] | None:
        """Return where the line turns to plans; None if it does not, or ends by announcing the
        review.
        """
        last = line.rstrip("。：: \u3000").rpartition("。")[2]
        if _REPORTING_VERB.search(last) and (
            not _PLANNED.search(last) or _REVIEW_AND_PLAN.search(last)
        ):
            return None
        turns = (
            turn
            for turn in _PLANS_START.finditer(line)
            if not turn["year"] or self._is_later(turn["year"]) or _INTENDED.match(line, turn.end())
        )
        return next(turns, None)

    def _find_period(self, line: str, *, announces: bool) -> tuple[Time, str] | None:
        """Return the period of all that follows if the line opens the report or a list, else
        None.
        """
        if not (announces or (self.is_opening and not _COUNT.search(line))):
            return None
        period = None
        for sentence in re.findall("[^。！？]+", line):
            opener = _SENTENCE_OPENER.match(sentence)
            first = _PERIOD.match(sentence, opener.end()) if opener else None
            if _REPORTING_VERB.search(sentence):
                period = self._last_time(re.split("[和及与并就]", sentence)[0]) or period
            elif (first := first or _PERIOD.match(sentence)) and not first["months"]:
                period = self._last_time(first[0]) or period
        return period

    def _last_time(self, words: str) -> tuple[Time, str] | None:
        period: tuple[Time, str] | None = None
        for match in _PERIOD.finditer(words):
            if match["months"]:
                period = Time.PART, next(find_times(match[0], 0, len(match[0])))[2]
            elif match["years"] or match["unclear"]:
                period = Time.YEARS if match["years"] else Time.UNCLEAR, ""
            elif period and period[0] is Time.YEARS:
                continue  # 换届以来特别是2024年的工作
            elif not match["year"] or year_of(match["year"]) == self.year:
                period = Time.YEAR, ""
        return period
