"""Recognise headings, and what a title or a heading says of the text below it."""

import re
from dataclasses import dataclass

from daibiao.lib.date_tokens import ANY_MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_number
from daibiao.text.prose.headings import heading_of
from daibiao.text.prose.lexicon.times import year_of
from daibiao.text.prose.lexicon.vocabulary import Role, Word, words_of
from daibiao.text.prose.reported_year import SINGLE_YEAR

# 圆满完成换届选举 is a piece of one year's work; 换届以来 is a term.
_ELECTION = lazy_re("换届(?!(?:选举)?(?:以来|[以之]?后|至今))")

_SEVERAL_YEARS = lazy_re(
    "换届以来|本届(?:以来|工作|任期)|历年|任期(?:工作|回顾)|近年来"
    "|(?<![〇○零一二])[两三四五]年(?:来|间|的?(?:主要)?工作|回顾)"
    "|20\\d\\d年?[—－–~～至-]{1,2}20\\d\\d年"
)
SEVERAL_YEARS = "years"  # the meaning of 五年来 and 本届以来
MIN_YEARS_OF_A_TERM = 4  # 五年来 is also said of a term's fifth year before it is over
MAX_HEADING_LENGTH = 32
OPENING_CHARS = 1500
_SINCE_A_YEAR = {"去年": 2, "前年": 3}  # the number of years in 去年以来
_UP_TO_NOW = lazy_re("(?:近|过去|这|最近).年[来里间内中]?|.年[来间里]")
_MAY_REVIEW = lazy_re("以来|届|任期|[四五45]年")  # spares most texts the reading of their words
_DATED = lazy_re(f"年{ANY_MONTH}")
_PLANS = lazy_re(
    r"打算|下一?步|明年|来年|下一?年度|下(?:一|半)?年度?(?:工作)?(?:安排|计划|打算|思路)|今后|工作(?:安排|计划|思路|要点|目标|设想)"
    r"|年的?(?:主席团|人大)?工作(?:意见|建议)|努力方向|主要任务|目标任务|重点任务|年的?重点工作|总体要求|年计划|活动计划|学习计划"
    r"|新的?一年|下一?阶段|拟[办开做]|要[做办抓干](?:好?的|什么|哪些)"
    r"|^[^，]*(?:未来|展望|谋划|设想|(?:重点|主要|初步|总体|计划|近期|后[续段期]|年度?的?)(?:安排|思路|目标|任务|考虑)"
    r"|(?:预期|奋斗)目标|(?:改进|整改|前进|主攻)(?:方向|措施)|展望20\d\d|新任务|工作建议"
    r"|(?:后[续段]|下期|接下来|新年度|继续[抓做办]好)的?.{0,3}工作|对新一届.{0,6}建议)[：:]?\s*$"
)
_DONE = lazy_re(r"[总小]结|回顾|汇报|报告|完成情况|落实情况|进展|(?:情况|成效|工作)(?=[和及与暨])")
_PERSONAL_REPORT = lazy_re(
    r"我是[^，。\n]{0,14}代表|本人(?:是|作为|自|于|积极|认真)|作为一名[^，。\n]{0,10}代表，我"
    r"|\A[^\n。]{0,20}代表(?:个人)?述职(?:报告|材料)\s*\n"
    r"|\A(?!(?:.*\n)?.{0,30}(?:主席|主任|书记))[^\n。]{0,20}述职(?:报告|材料)\s*\n"
)
_LIST_STYLES = frozenset({"一是", "——", "①"})
# numbers, running text, and the head of a table drawn with spaces (项目　　数量)
_YEAR_ALONE = lazy_re(r"(?<=[望眸顾])20\d\d(?!\d)")  # 展望2025 counts nothing
_COUNT = r"\d(?![\dxX×*_○〇＿]*年|\d?(?:月?[-—–~～至到]+\d{1,2})?(?:月(?!\d)|季度))"
_NOT_HEADING = lazy_re(rf"{_COUNT}|[，。\t]|^\S+　{{2,}}\S+$")
_PROSE_PUNCTUATION = lazy_re("[。；，]")
_CLOSING_MARKS = tuple("。；：:;，,、")


def is_plan(heading: str) -> bool:
    """Return whether the heading introduces plans rather than completed work."""
    return bool(_PLANS.search(heading)) and not _DONE.search(heading)


def names_future_year(heading: str, year: int | None) -> bool:
    """Return whether the heading has only years after the text's and is not a speech's date."""
    years = [year_of(named) for named in SINGLE_YEAR.findall(heading)]
    is_later = year is not None and bool(years) and min(years) > year
    return is_later and not _DONE.search(heading) and not _DATED.search(heading)


def parse_heading(line: str) -> tuple[str, int]:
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
    return bool(_SEVERAL_YEARS.search(title))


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
    for word in filter(is_several_years, words_of(title, 0, len(title)) if year else ()):
        if year and not names_term(title, word):  # 两年来 is no term
            since = first_of_years(word, title[word.start : word.end], year) or since
    opens_with_them = several and several[0] is whole_periods[0]
    if is_title_of_term(title) or (opens_with_them and 2 * len(several) > len(whole_periods)):
        return ReviewedYears(since) if year or not since else None
    return None


def is_several_years(word: Word) -> bool:
    """Whether it is a time such as 五年来, 本届以来 or 2022年以来."""
    return word.role is Role.WHEN and (word.meaning == SEVERAL_YEARS or word.meaning.endswith("-"))


def names_years(text: str, word: Word, years: tuple[int, int]) -> bool:
    """Whether a time of several years is the period from the first of these to the last."""
    if word.meaning != SEVERAL_YEARS:
        return word.meaning == f"{years[0]}-"
    written = text[word.start : word.end]
    if all(str(year) in written for year in years):
        return True
    count = counted_years(written)
    return names_term(text, word) or count == years[1] - years[0] + 1


def names_term(text: str, word: Word) -> bool:
    """Whether it is a congress's term, and not any years: 本届以来 and 五年来, but not 近年来."""
    written = text[word.start : word.end]
    is_of_office = ("届" in written and "历" not in written) or "任期" in written
    return word.meaning == SEVERAL_YEARS and (
        is_of_office or MIN_YEARS_OF_A_TERM <= counted_years(written) <= MIN_YEARS_OF_A_TERM + 1
    )


def first_of_years(word: Word, written: str, year: int) -> int | None:
    """Return the first year of a time that reaches up to `year`: 两年来, 去年以来, 2024年以来."""
    if not is_several_years(word):
        return None
    if word.meaning != SEVERAL_YEARS:
        first = int(word.meaning.removesuffix("-"))
        return first if 0 < first <= year else None
    count = _SINCE_A_YEAR.get(written.lstrip("自从")[:2])
    if count is None and _UP_TO_NOW.fullmatch(written):
        count = counted_years(written)
    return year - count + 1 if count else None


def counted_years(written: str) -> int:
    """Return the 3 of 近三年, or 0 for words that count no years."""
    numeral = "".join(sign for sign in written if sign in f"{ONE_TO_TEN}两" or sign.isdecimal())
    return int(to_number(numeral) or 0) if numeral else 0
