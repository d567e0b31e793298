"""The year that a paper reports on, which is often not the year in which it was delivered."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from enum import IntEnum

from daibiao.lib.date_tokens import YEAR_NUMBER, parse_numeral
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.dates import Date
from daibiao.text.prose.spans import Span

HEAD_LINES = 8
OPENING_LENGTH = 400
LAST_SPRING_MONTH = 3
LAST_SESSION_MONTH = 6
BODY_SHARE = 0.75
MAX_TITLE_LENGTH = 30

YEAR = lazy_re(rf"(?<!\d)({YEAR_NUMBER})(?=\s?年)")
_YEAR = rf"{YEAR.pattern}\s?年度?"
_REVIEW = "总结|报告|汇报|回顾|述职|小结|情况|通报|简报|纪实"
_PLAN = "计划|打算|要点|安排|预案|方案"
_GENRE = lazy_re(f"{_REVIEW}|{_PLAN}")
_MASTHEAD = lazy_re(r".*(?:〔\d+〕|第.{1,4}期|\d月\d+日|文件$|材料之?.?$)|附件|[^\d]{0,12}简报$")
_BODY = lazy_re("[。；]|[：:]$|^[一二]、")
_BARE_YEAR = lazy_re(r"(?<![\d〔])(20[1-9]\d)(?![\d.〕—~至-]|\s?年)")
_BLANK_YEAR = lazy_re("[xXｘＸ×*＊_＿□ 　]{2}年")
_REPORTS_ON = lazy_re(
    rf"(?<!做好){_YEAR}(?:全年|上半年)?的?(?:(?:主要|各项|[镇乡]?人大|主席团)的?){{0,2}}(?:工作|履职情况)"
    f"(?!{_PLAN}|思路|任务|重点|部署|目标|建议|设想)"
)
_SUBTITLE = lazy_re(
    rf"^(?:[—－–-]{{1,2}}[^\d，。]{{0,20}}|[（(]){_YEAR}(?!.{{1,3}}月)[^，。]{{0,30}}$"
)
_REVIEW_HEADING = lazy_re(
    rf"^(?:一、|第一部分)?\s*(?:关于|过去的)?{_YEAR}[^，。\d]{{0,12}}(?:回顾|主要工作|工作情况|工作总结)$"
)
_BEFORE_OWN_DATE = lazy_re(
    r"\s*(?:([—－–-]{1,4})|[（(])?\s?|.*(?:填[报表]|汇报)(?:日期|时间)[：:\t]\s?"
)
_AFTER_OWN_DATE = lazy_re(
    r"\s?([^，。\n]{0,16}在[^，。\n]{4,40})?[）)]?[ \u3000\r]*$", re.MULTILINE
)
_AT_CLAUSE_START = rf"(?<![^\s。！：，、）]){_YEAR}"
_ACCOUNT = lazy_re(
    rf"{_AT_CLAUSE_START}(?:[，,]|(?=我))"
    r"(?![^。\n]{0,30}(?:将|拟|(?<![主重])要|打算|计划|思路|任务|安排|我们想)|是)"
)
_OUTLOOK = lazy_re(
    rf"{_AT_CLAUSE_START}的?(?:主要|重点)?(?:工作)?(?:任务|打算|安排|思路|计划|要点)[：:]?\s*\n"
)
SINGLE_YEAR = lazy_re(rf"{YEAR.pattern}(?!年(?:以来|至|到|-|—))")
_WITH_A_COUNT = lazy_re(
    rf"{SINGLE_YEAR.pattern}(?=年(?:(?!将|拟|计划|安排|打算|任务|力争|争取|想|[是要])[^。\n]){{0,30}}"
    r"\d[次件条名个项人场])"
)
_TERM = lazy_re("本届|换届以来|任期|届内|[三四五]年(?:来|的?工作)")


class Basis(IntEnum):
    """How well a year is established."""

    MENTIONED = 1  # it merely occurs in the text
    INFERRED = 2  # from the signature date, the outlook or the start of a paragraph
    STATED = 3  # by the title, a heading, the opening or the date of delivery


@dataclass(frozen=True)
class ReportYear:
    """`work` is the year reported on, `delivered` the year of the session that hears it."""

    work: int
    delivered: int | None = None
    is_plan: bool = False
    basis: Basis = Basis.STATED


def detect_year(text: str, lines: Sequence[Span], dates: Sequence[Date]) -> ReportYear | None:
    """Return the reported year by the strongest evidence, or None if the text names no year."""
    title = "".join(line.text for line in title_lines(lines))
    date, is_speech = _own_date(text, dates)
    delivery = date if is_speech else None
    delivered = delivery.year if delivery else None
    if year := _explicit_year(title, lines, delivery):
        return ReportYear(year, delivered, is_title_of_plan(title))
    if year := _inferred_year(text, title, date):
        is_annual = re.search("(?:年度|年终|全年).{0,8}(?:总结|报告|汇报)$", title)
        return ReportYear(year, delivered, basis=Basis.STATED if is_annual else Basis.INFERRED)
    year = _mentioned_year(text)
    return ReportYear(year, delivered, basis=Basis.MENTIONED) if year else None


def title_lines(lines: Sequence[Span]) -> Sequence[Span]:
    """Return the lines below the masthead up to the one that names the genre, else the first."""
    found = []
    for line in lines[:HEAD_LINES]:
        if _BODY.search(line.text):
            break
        if not _MASTHEAD.match(line.text):
            found.append(line)
            if _GENRE.search(line.text):
                return found
    return found[:1] or lines[:1]


def bare_title_year(text: str, lines: Sequence[Span]) -> re.Match[str] | None:
    """Find a year without 年 in the title: 青山镇人大2024工作总结."""
    titles = (x for x in title_lines(lines) if _GENRE.search(x.text) and not _BODY.search(x.text))
    return next(filter(None, (_BARE_YEAR.search(text, x.start, x.end) for x in titles)), None)


def _own_date(text: str, dates: Sequence[Date]) -> tuple[Date | None, bool]:
    """Return the date of delivery or signature, and whether it is one of delivery."""
    for date in dates:
        lead = text[max(0, date.start - OPENING_LENGTH) : date.start].rpartition("\n")[2]
        before, after = _BEFORE_OWN_DATE.fullmatch(lead), _AFTER_OWN_DATE.match(text, date.end)
        if before and (after or before[1]):
            return date, date.start < OPENING_LENGTH and bool(before[1] or (after and after[1]))
    return None, False


def _first_year(pattern: re.Pattern[str], lines: Iterable[Span]) -> int | None:
    return next((parse_numeral(m[1]) for line in lines if (m := pattern.search(line.text))), None)


def _explicit_year(title: str, lines: Sequence[Span], delivery: Date | None) -> int | None:
    reviewed = _first_year(_REVIEW_HEADING, lines[1:])
    is_early = delivery and delivery.month <= LAST_SPRING_MONTH + 1 and "季度" not in title
    year_before_delivery = (
        delivery.year - 1 if delivery and is_early and "工作报告" in title else None
    )
    found = filter(None, (YEAR.search(title), _BARE_YEAR.search(title)))
    named = [one for one in found if not title.startswith("年以来", one.end())]
    if named and _GENRE.search(title) and not _BODY.search(title):
        year = parse_numeral(min(named, key=lambda match: match.start())[1])
        # A report to a session is commonly titled by the year of that session.
        return year - ("报告" in title and year - 1 in {reviewed, year_before_delivery})
    opening = _first_year(_REPORTS_ON, lines[:HEAD_LINES]) or _first_year(_SUBTITLE, lines[1:3])
    return year_before_delivery or opening or reviewed


def _inferred_year(text: str, title: str, date: Date | None) -> int | None:
    if named := SINGLE_YEAR.search(title):
        return parse_numeral(named[1])
    latest = max(map(parse_numeral, YEAR.findall(text)), default=0)
    accounts = (year for year in map(parse_numeral, _ACCOUNT.findall(text)) if year + 1 >= latest)
    has_outlook = latest in map(parse_numeral, _OUTLOOK.findall(text, MAX_TITLE_LENGTH))
    year = next(accounts, latest - 1 if has_outlook else None)
    if date is None or _BLANK_YEAR.search(title):
        return year
    last_month = LAST_SESSION_MONTH if year == date.year - 1 else LAST_SPRING_MONTH
    return date.year - (date.month <= last_month)


def _mentioned_year(text: str) -> int | None:
    """Return the first year named; in a long story or a term's review, the last with a count."""
    is_term = _TERM.search(text, 0, OPENING_LENGTH)
    body = int(BODY_SHARE * len(text)) if len(text) > OPENING_LENGTH else 0
    counted = _WITH_A_COUNT.findall(text, 0, len(text) if is_term else body)
    return max(map(parse_numeral, (*SINGLE_YEAR.findall(text)[:1], *counted)), default=None)


def is_title_of_plan(title: str) -> bool:
    """Whether the paper only looks ahead, as a 工作要点 does."""
    return bool(re.search(_PLAN, title)) and not re.search(_REVIEW, title)
