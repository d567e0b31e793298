"""Give each line the scope set by its headings and by the kind of text (a plan, a personal
report).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.claims.content import THING_BY_COLUMN
from daibiao.text.prose.claims.frame import MYSELF, NO_FRAME, Frame, is_several_years, names_term
from daibiao.text.prose.claims.heading_subjects import subject_of
from daibiao.text.prose.claims.introductions import Introductions
from daibiao.text.prose.claims.origins import persons_in
from daibiao.text.prose.claims.scope import ClaimScope, Mood, Time
from daibiao.text.prose.document import Document, parse
from daibiao.text.prose.headings import heading_of
from daibiao.text.prose.lexicon.times import year_of
from daibiao.text.prose.lexicon.vocabulary import NO_NAMES, Names, Role, Word, words_of
from daibiao.text.prose.reported_year import SINGLE_YEAR, Basis

# 圆满完成换届选举 is a piece of one year's work; 换届以来 is a term.
_ELECTION = lazy_re("换届(?!(?:选举)?(?:以来|[以之]?后|至今))")
_HEADING_TIMES = (
    (
        lazy_re(
            "换届以来|本届(?:以来|工作|任期)|历年|任期(?:工作|回顾)|近年来"
            "|(?<![〇○零一二])[两三四五]年(?:来|间|的?(?:主要)?工作|回顾)"
            "|20\\d\\d年?[—－–~～至-]{1,2}20\\d\\d年"
        ),
        Time.YEARS,
    ),
    (lazy_re("往年"), Time.PAST),
    (lazy_re("(?<![上下前后])半年|年中(?:工作)?(?:小结|总结|汇报|盘点)|阶段性"), Time.UNCLEAR),
    (lazy_re("春节|元旦|中秋|国庆|重阳|七一|(?:活动|宣传|走访|接待)[月周]"), Time.EVENT),
)
_OTHER_BODY = lazy_re(
    "(?:^|[、）).．\\s])(?:驻[镇乡])?"
    "([镇乡](?:人民)?政府|[省市县区]、?[县区]?级?人大(?:代表|常委会)|兄弟乡镇|外地|女代表|党员代表|政协)"
    "(?:的?(?:主要)?(?:工作|做法|经验|履职|活动)(?!报告)[^，]*|(?<=人大代表))$"
)
_REQUIREMENTS = lazy_re("(?:考核|工作|建设|具体|基本|有关)(?:标准|要求|指标|细则)[：:]?\\s*$")

MAX_HEADING_LENGTH = 32
OPENING_CHARS = 1500
_MAY_REVIEW = lazy_re("以来|届|任期|[四五45]年")  # spares most texts the reading of their words
_DIGIT = "[0-9〇○零一二三四五六七八九十]"
_DATED = lazy_re(rf"年{_DIGIT}{{1,3}}月")
_DATE_LINE = lazy_re(rf"\s*[（(]?{_DIGIT}{{4}}年{_DIGIT}{{1,3}}月[）)]?\s*")  # below the title
_DEPUTY = "代表"
_PLANS = lazy_re(
    r"打算|下一?步|明年|来年|下一?年度|下(?:一|半)?年度?(?:工作)?(?:安排|计划|打算|思路)|今后|工作(?:安排|计划|思路|要点|目标|设想)"
    r"|年的?(?:主席团|人大)?工作(?:意见|建议)|努力方向|主要任务|目标任务|重点任务|年的?重点工作|总体要求|年计划|活动计划|学习计划"
    r"|新的?一年|下一?阶段|拟[办开做]|要[做办抓干](?:好?的|什么|哪些)"
    r"|^[^，]*(?:未来|展望|谋划|设想|(?:重点|主要|初步|总体|计划|近期|后[续段期]|年度?的?)(?:安排|思路|目标|任务|考虑)"
    r"|(?:预期|奋斗)目标|(?:改进|整改|前进|主攻)(?:方向|措施)|展望20\d\d|新任务|工作建议"
    r"|(?:后[续段]|下期|接下来|新年度|继续[抓做办]好)的?.{0,3}工作|对新一届.{0,6}建议)[：:]?\s*$"
)
_DONE = lazy_re(r"[总小]结|回顾|汇报|报告|完成情况|落实情况|进展|(?:情况|成效|工作)(?=[和及与暨])")
# 上半年工作总结及下半年打算: the account comes first, and the plans have a heading of their own
_AND_PLANS = lazy_re(
    r"[和及与暨、](?:下半年|第?[二三四]季度|20\d\d年|[明来]年|下一?[步年]|下一?阶段|今后|新的?一年)度?的?"
    r"(?:主要|重点)?(?:工作)?(?:安排|计划|打算|思路|要点|设想|谋划|展望|重点|任务)"
)
_TWO_LINE_TITLE = lazy_re(
    r"(\s*(?:.{1,40}\n+)?.{0,40}(?:总结|报告|情况|回顾)(?:[和及与暨]\n+|\n+(?=[和及与暨](?:20|[下明今]))))"
)
_PERSONAL_REPORT = lazy_re(
    r"我是[^，。\n]{0,14}代表|本人(?:是|作为|自|于|积极|认真)|作为一名[^，。\n]{0,10}代表，我"
    r"|\A[^\n。]{0,20}代表(?:个人)?述职(?:报告|材料)\s*\n"
    r"|\A(?!(?:.*\n)?.{0,30}(?:主席|主任|书记))[^\n。]{0,20}述职(?:报告|材料)\s*\n"
)
_OWN_TOWN = lazy_re("镇|乡|街道|主席团")
_OTHER_LEVEL = lazy_re("[省市县区](?=人大|人民代表大会|代表|政府)")
_LIST_STYLES = frozenset({"一是", "——", "①"})
# numbers, running text, and the head of a table drawn with spaces (项目　　数量)
_YEAR_ALONE = lazy_re(r"(?<=[望眸顾])20\d\d(?!\d)")  # 展望2025 counts nothing
_COUNT = r"\d(?![\dxX×*_○〇＿]*年|\d?(?:月?[-—–~～至到]+\d{1,2})?(?:月(?!\d)|季度))"
_NOT_HEADING = lazy_re(rf"{_COUNT}|[，。\t]|^\S+　{{2,}}\S+$")
_PROSE_PUNCTUATION = lazy_re("[。；，]")
_BLANK_LINE = lazy_re(r"\n[ \t\r]*\n")
_YEAR_FIGURES = lazy_re(r"年度?(?:同期)?的?(?:主要|有关|工作)?(?:数据|数字|基数)")
_SPEAKER = lazy_re("主席|书记|[镇乡]长|主任|报告人|作者|执笔|（")
_LABELLED = lazy_re(r"\s*(其中)?[^，。；：:\d]{2,16}(?=[：:]\s*\d[\d.]*\D{0,4}$)")
# 新街社区：…, 杉木村。…: the place owns the whole paragraph, even if it is not in the registers.
_PLACE_LABEL = lazy_re(
    r"\s*【?(?![各全每本该]|行政|覆盖|建制|所辖|下辖|建设|打造|.{0,4}[乡农进入驻到](?:村|社区))([\u4e00-\u9fff]{2,4}(?:村|社区|(?<!联络|工作|接待|代表|活动)站|片区))[：】。]"
)
_FIRST = lazy_re(r"\s*一、")
_CLOSING_MARKS = tuple("。；：:;，,、")
# 位置：村委会东侧 over 站长：曹粟 are a list of labels, no headings
_LABEL = r"[ \t　]*[\u4e00-\u9fff]{2,8}[：:][ \t　]*\S[^\n]*"
_LABELS = lazy_re(rf"(?:^|(?<=\n)){_LABEL}(?:\r?\n{_LABEL})+")
_OpenHeading = tuple[str, ClaimScope, tuple[Word, ...]]  # style, scope, words


def narrow_by_heading(heading: str, scope: ClaimScope) -> ClaimScope:
    """Apply a heading that excludes the town's annual totals: 五年工作回顾, 镇政府工作, 考核标准.

    Months already in the scope are kept.
    """
    time = next((time for pattern, time in _HEADING_TIMES if pattern.search(heading)), None)
    if time and scope.time is Time.YEAR:
        scope = replace(scope, time=time)
    if others := _OTHER_BODY.search(heading):
        scope = replace(scope, body=others[1])
    is_requirement = _REQUIREMENTS.search(heading) and "，" not in heading
    return replace(scope, mood=Mood.RULE) if is_requirement else scope


@dataclass(frozen=True)
class RunningLine:
    """A line of running text; a heading that runs on into it is left out of `start`."""

    start: int
    end: int
    above: ClaimScope
    heading: tuple[Word, ...] = ()


def lines_of(text: str, names: Names = NO_NAMES, frame: Frame = NO_FRAME) -> Iterator[RunningLine]:
    """Yield every line that is not a heading, with the scope that it inherits."""
    reader, listed = _OutlineReader(text, names, frame), frozenset(_label_line_starts(text))
    for line in re.finditer(r"[^\r\n]+", text):
        style, end = ("", 0) if line.start() in listed else _parse_heading(line[0])
        if end or _BLANK_LINE.search(text, max(0, line.start() - 4), line.start()):
            reader.announced = None
        if end and not _ends_the_title(text, line.start()):
            reader.heading(line, style, end)
        if end < len(line[0]):
            yield reader.running(line, end)


class _OutlineReader:
    """Tracks the headings, introductions and labels that govern the next line."""

    def __init__(self, text: str, names: Names, frame: Frame) -> None:
        self.text, self.names, self.frame = text, names, frame
        self.is_in_title = True
        self.document_scope, self.year = (
            _document_scope(text, frame),
            frame.year or parse(text).reported_year(Basis.MENTIONED),
        )
        self.stack: list[_OpenHeading] = []
        self.introductions = Introductions(self.year)
        self.announced: tuple[ClaimScope, tuple[Word, ...]] | None = None
        self.label: tuple[Word, ...] = ()

    def heading(self, line: re.Match[str], style: str, end: int) -> None:
        if self.stack and self.stack[-1][1].mood is Mood.PLAN and _FIRST.match(line[0]):
            style = self.stack[-1][0] + "+" if style == self.stack[-1][0] else style
        elif f"{style}+" in (heading[0] for heading in self.stack):
            style += "+"  # the plans are numbered anew: 二、2025年重点工作, 一、监督
        stack = self.stack = _enclosing_headings(self.stack, style)
        self.introductions.enter_heading(line[0][:end], len(stack), is_numbered=bool(style))
        above = self.introductions.apply(stack[-1][1] if stack else self.document_scope, len(stack))
        self.is_in_title &= not style
        below, words = self._scope_below(above, line, end)
        if self.is_in_title and above.time is Time.YEARS:
            # The title of a term's review has the year and the day of its delivery.
            below = replace(below, time=Time.YEARS, months="")
        above = below
        stack.append((style, above, words))
        if not style:
            self.introductions.add_title(line[0], above)

    def running(self, line: re.Match[str], start: int) -> RunningLine:
        """Return the line with its scope; `start` is the end of any run-in heading."""
        self.is_in_title &= "。" not in line[0]
        above, heading = self.announced or (
            self.stack[-1][1:] if self.stack else (self.document_scope, ())
        )
        self.introductions.start_line(line[0])
        above = self.introductions.apply(above, len(self.stack))
        self.introductions.end_line(line[0][start:].lstrip("。：:"), len(self.stack))
        if place := _PLACE_LABEL.match(line[0]):
            above = replace(above, owner=(place[1],))
        if row := _LABELLED.match(line[0]):  # 代表之家：11个, and below it 其中今年新建：3个
            self.label = self.label if row[1] else self._words(line, row.end())
            heading = self.label if row[1] else heading
        if _announces(line[0]):
            self.announced = self._scope_below(above, line, len(line[0]))
        return RunningLine(line.start() + start, line.end(), above, heading)

    def _scope_below(
        self, above: ClaimScope, line: re.Match[str], end: int
    ) -> tuple[ClaimScope, tuple[Word, ...]]:
        words = self._words(line, end)
        under = _apply_heading(above, line[0][:end], words, self.names, self.year)
        return _with_subject(under, self.text, words), words

    def _words(self, line: re.Match[str], end: int) -> tuple[Word, ...]:
        words = words_of(self.text, line.start(), line.start() + end, self.names)
        return tuple(self.frame.apply(self.text, words))


def _ends_the_title(text: str, at: int) -> bool:
    """Return whether the line continues the title: 和2025年工作思路 below 2024年工作总结."""
    match = _TWO_LINE_TITLE.match(text)
    return bool(match and match.end(1) == at)


def _enclosing_headings(stack: list[_OpenHeading], style: str) -> list[_OpenHeading]:
    """Return the headings that stay open when one of this style starts."""
    styles = [heading[0] for heading in stack]
    if style in styles:
        return stack[: styles.index(style)]
    return list(stack) if style else []


def _label_line_starts(text: str) -> Iterator[int]:
    for match in _LABELS.finditer(text):
        yield from (match.start() + line.start() for line in re.finditer(r"[^\r\n]+", match[0]))


def _announces(line: str) -> bool:
    """Return whether the line governs those up to the next blank one: 上半年工作情况如下："""
    is_short = len(line.strip()) <= MAX_HEADING_LENGTH
    return is_short and line.rstrip().endswith(("：", ":")) and "。" not in line


def is_plan(heading: str) -> bool:
    """Return whether the heading introduces plans rather than completed work."""
    return bool(_PLANS.search(heading)) and not _DONE.search(heading)


def _names_future_year(heading: str, year: int | None) -> bool:
    """Return whether the heading has only years after the text's and is not a speech's date."""
    years = [year_of(named) for named in SINGLE_YEAR.findall(heading)]
    is_later = year is not None and bool(years) and min(years) > year
    return is_later and not _DONE.search(heading) and not _DATED.search(heading)


def _parse_heading(line: str) -> tuple[str, int]:
    """Return the heading's style and length; the length is 0 for prose and table rows."""
    line = _YEAR_ALONE.sub("二〇二〇", line)
    heading = heading_of(line)
    if heading and heading.style not in _LIST_STYLES:
        end = line.find(heading.text) + len(heading.text)
        if len(heading.text) <= MAX_HEADING_LENGTH and not re.search(_COUNT, heading.text):
            return heading.style, end
        return "", 0
    is_short = len(line.strip()) <= MAX_HEADING_LENGTH and not line.rstrip().endswith(
        _CLOSING_MARKS
    )
    is_heading = is_short and not _NOT_HEADING.search(line)
    return "", len(line) if is_heading else 0


def is_personal_report(text: str) -> bool:
    """Return whether one deputy speaks of their own work."""
    return _PERSONAL_REPORT.search(text) is not None


def is_title_of_term(title: str) -> bool:
    """Return whether the title is that of a review of several years: 五年工作回顾."""
    return narrow_by_heading(title, ClaimScope()).time is Time.YEARS


@dataclass(frozen=True)
class ReviewedYears:
    """The several years that a paper tells: those `since` one that it names, or else a term."""

    since: int | None = None


def reviewed_years(text: str, year: int | None) -> ReviewedYears | None:
    """Return them if the title says so, or the text begins with them and keeps to them.

    `year` is the one that the paper would otherwise be about.
    """
    title = next((line for line in text.splitlines() if line.strip()), "")
    title = "" if _PROSE_PUNCTUATION.search(title) else title
    if SINGLE_YEAR.search(title) and not is_title_of_term(title):
        return None
    opening = text[:OPENING_CHARS]
    whole_periods = [
        word
        for word in (words_of(opening, 0, len(opening)) if _MAY_REVIEW.search(opening) else ())
        if (word.role is Role.WHEN and word.meaning == "year")
        or (is_several_years(word) and (word.meaning[0].isdigit() or names_term(text, word)))
        if not _ELECTION.match(text, word.start)
    ]
    several = [w for w in whole_periods if w.meaning not in {"year", f"{year}-"}]
    since = next((int(w.meaning[:-1]) for w in several[:1] if w.meaning[0].isdigit()), None)
    opens_with_them = several and several[0] is whole_periods[0]
    if is_title_of_term(title) or (opens_with_them and 2 * len(several) > len(whole_periods)):
        return ReviewedYears(since) if year or not since else None
    return None


def _document_scope(text: str, frame: Frame) -> ClaimScope:
    """Return the scope of the whole text; a plan's title makes every number planned."""
    first = next((line for line in text.splitlines() if line.strip()), "")
    title = "" if _PROSE_PUNCTUATION.search(first) else first
    mood = Mood.PLAN if is_plan(title) and len(title) <= 2 * MAX_HEADING_LENGTH else Mood.DONE
    other = "" if _OWN_TOWN.search(title) else "".join(_OTHER_LEVEL.findall(title)[:1])
    owner = frame.owner or (MYSELF if is_personal_report(text) else "")
    is_of_years = frame.years or frame.reviews_term or is_title_of_term(title)
    return ClaimScope(
        time=Time.YEARS if is_of_years else Time.YEAR,
        mood=mood,
        body="" if frame.owner else other,
        owner=(owner,) if owner else (),
    )


def _with_subject(above: ClaimScope, text: str, words: Sequence[Word]) -> ClaimScope:
    """Add the heading's particular subject to the scope, if it has one: 三、关爱留守儿童."""
    subject = subject_of(text, words) if words else None
    return replace(above, subject=subject) if subject else above


def _apply_heading(
    above: ClaimScope, heading: str, words: tuple[Word, ...], names: Names, year: int | None
) -> ClaimScope:
    """Return the scope with the heading's time, mood and owner; its other words are ignored.

    青山镇人大主席 苏文海 under the title names the speaker, not the owner of the numbers.
    """
    scope = above
    times = [word for word in words if word.role is Role.WHEN and word.meaning[0].isdigit()]
    times = [] if _DATE_LINE.fullmatch(heading) else times
    reported_times = times[:-1] if _AND_PLANS.search(heading) else times
    for word in reported_times:
        scope = replace(
            scope.after(word, Document(heading).reported_year(Basis.MENTIONED)), mood=scope.mood
        )
    if scope.time is Time.PAST:
        scope = above
    if (
        year
        and _YEAR_FIGURES.search(heading)
        and {*map(year_of, SINGLE_YEAR.findall(heading))} == {year - 1}
    ):
        scope = replace(scope, time=Time.PAST)
    scope = narrow_by_heading(heading, scope)
    owners = [word.meaning for word in words if word.role is Role.NAME]
    # Values of free-text columns (人大主席 as a teacher) are not owners.
    owners = [
        name
        for name in owners
        if not any(named.kind in THING_BY_COLUMN for named in names.get(name, ()))
    ]
    if _SPEAKER.search(heading):
        # 镇党支部书记、镇人大代表何槐花 is the text's subject
        owners = [
            name for name in owners if name not in persons_in(owners, names) or _DEPUTY in name
        ]
    # 槐崖村 李明 over a deputy's own account is where he lives
    owner = tuple(persons_in(owners, names)[:1])
    if not owner and MYSELF not in scope.owner:
        owner = tuple(owners[:1])
    mood = Mood.PLAN if is_plan(heading) or _names_future_year(heading, year) else scope.mood
    return replace(scope, mood=mood, owner=owner or scope.owner, is_time_clear=True)
