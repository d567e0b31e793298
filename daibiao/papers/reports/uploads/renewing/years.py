"""Shift the years in a past report: the one reported on, the next and the one compared with."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.lib.date_tokens import ANY_NUMBER, MONTH_AND_DAY
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.uploads.renewing.dated_rows import is_permanent_date
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.text.prose.cells import with_tabs
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.times import SESSION, year_of
from daibiao.text.prose.quantities.blanks import NameBlank
from daibiao.text.prose.reported_year import YEAR, Basis, bare_title_year, title_lines

_SPAN = re.compile(r"(?<!\d)(20\d\d)年?[—－–~～至到-]{1,2}(20\d\d)(?=年)")
_SPAN_CHARS = 9
_BEGUN_IN = ("建于", "成立于", "设立于")
_MADE_THEN = lazy_re(r"年(?:(?:起|开始)(?=[，,]|实|推|建立)|新?(?:修[订改正]|颁布|施行)的)")
# 回眸2024, 展望2025
_BARE = lazy_re(r"(?:回[眸顾望首]|展望|盘点|走过|告别|奋进|迈向|启航)(20\d\d)(?![\d.年-]|\s年)")
_A_DAY = lazy_re(rf"\s?年\s?{ANY_NUMBER}\s?月")
_SESSION = lazy_re(SESSION)
_OUTLOOK = lazy_re(
    r"年度?(?:的)?(?:工作)?(?:计划|打算|安排|思路|要点|目标|任务|重点|设想|主要任务|重点工作)"
)
_DELIVERED = lazy_re(
    rf"20\d\d年{MONTH_AND_DAY}(?:【待核】)?在[^，。\n]{{4,40}}会议[^，。\n]{{0,6}}上"
)
# 对2023年主席团提出的21条审议意见开展“回头看”
_FOLLOWED_UP = lazy_re(r"\s?年度?[^，。；、\d]{0,14}(?:提出|作出|交办|形成|反馈)的")
_CLOSED = lazy_re(r"\s?年度?[^，。；、\d]{0,10}决算")
_IN_CHINESE = str.maketrans("0123456789", "〇一二三四五六七八九")
NO_YEAR = "题目里没有年份，请写明是哪一年的报告"
MAX_TITLE_LENGTH = 40


@dataclass(frozen=True)
class OtherYear:
    """A mention of another year or an old session, left unchanged for the clerk to review."""

    start: int
    end: int
    text: str


def year_edits(text: str, year: int) -> Iterator[TextEdit]:
    """Yield edits that shift a past report's years so that it reports on `year`; days stay."""
    old = parse(text).reported_year()
    if old is None or old == year:
        return
    for match in YEAR.finditer(text):
        later = year_of(match[1]) - old
        is_outlook = later == 1 and not _A_DAY.match(text, match.end())
        if _is_in_a_span(text, match) or (later == 0 and _stays_true(text, match)):
            continue
        if later == 0 or is_outlook or (later == -1 and _is_year_before(text, match, old)):
            yield TextEdit(
                start=match.start(1),
                end=match.end(1),
                text=format_year_like(match[1], year + later),
            )
    yield from _bare_year_edits(text, old, year)


def shift_date(text: str, span: tuple[int, int], year: int) -> str:
    """Return the date at `span` with its year shifted as the report's is, to report on `year`.

    Only a date in the old report's year or the next is shifted.
    """
    day, old = text[slice(*span)], parse(text).reported_year() or year
    named = YEAR.match(day)
    if named is None or year_of(day) not in {old, old + 1}:
        return day
    return format_year_like(named[1], year_of(day) + year - old) + day[named.end() :]


def format_year_like(written: str, year: int) -> str:
    """Format `year` in the numerals of `written`: 2026, 二〇二六."""
    return str(year) if written.isascii() else str(year).translate(_IN_CHINESE)


def _bare_year_edits(text: str, old: int, year: int) -> Iterator[TextEdit]:
    """Yield edits that shift years written without 年: in a range, a title or 回眸2024."""
    for span in _SPAN.finditer(text):
        if not _is_one_season(span, old):
            continue
        for end in (1, 2):
            yield TextEdit(
                start=span.start(end), end=span.end(end), text=str(int(span[end]) + year - old)
            )
    titled = bare_title_year(text, parse(text).lines)
    for match in {m.start(1): m for m in (titled, *_BARE.finditer(text)) if m}.values():
        if (later := int(match[1]) - old) in {0, 1}:
            yield TextEdit(start=match.start(1), end=match.end(1), text=str(year + later))


def _stays_true(text: str, match: re.Match[str]) -> bool:
    """Whether a year dates an origin, and so must not shift: 从2024年开始, 2024年修订的规则."""
    is_begun = text.endswith(_BEGUN_IN, 0, match.start()) or is_permanent_date(text, match.start())
    return is_begun or bool(_MADE_THEN.match(text, match.end()))


def _is_in_a_span(text: str, match: re.Match[str]) -> bool:
    """Whether the matched year is an end of a range such as 2022—2024年."""
    near = _SPAN.finditer(text, max(0, match.start() - _SPAN_CHARS), match.end() + _SPAN_CHARS)
    return any(match.start() in {span.start(1), span.start(2)} for span in near)


def _is_one_season(span: re.Match[str], old: int) -> bool:
    """Whether a range is two consecutive years, one of which is the report's year `old`."""
    return int(span[1]) + 1 == int(span[2]) and old in {int(span[1]), int(span[2])}


def _is_year_before(text: str, match: re.Match[str], old: int) -> bool:
    """Whether the previous year is compared or followed up, and so shifts too: 比2023年多6条."""
    is_compared = text.endswith(("比", "较", "与", "同"), 0, match.start())
    is_closed = _CLOSED.match(text, match.end()) is not None
    is_closed |= _FOLLOWED_UP.match(text, match.end()) is not None
    return is_compared or is_closed or _is_column(text, match, old)


def _is_column(text: str, match: re.Match[str], old: int) -> bool:
    """Whether the matched year heads a table column or row beside that of the report's year."""
    start = text.rfind("\n", 0, match.start()) + 1
    line = with_tabs(text)[start : (text.find("\n", match.end()) + 1 or len(text) + 1) - 1]
    is_a_row = "\t" in line and start == match.start() and f"\n{old}年\t" in with_tabs(text)
    return is_a_row or any(
        cell.strip() in {f"{old}年", f"{old}年度"} for cell in line.split("\t")[1:]
    )


def blank_year_edits(text: str, blanks: Sequence[NameBlank], year: int) -> Iterator[TextEdit]:
    """Yield edits that fill the title's blank year, and blanks written like it, with `year`.

    A blank that heads next year's plans gets the next year. Any other may be another year and stays
    unfilled.
    """
    title = next((line for line in text.splitlines() if line.strip()), "")
    end = text.find(title) + len(title)
    years = [blank for blank in blanks if blank.kind == "year"]
    title_blanks = {
        blank.text for blank in years if blank.end <= end and blank.text.startswith("20")
    }
    for blank in years:
        if blank.end <= end or blank.text in title_blanks:
            is_outlook = blank.end > end and _OUTLOOK.match(text, blank.end)
            yield TextEdit(start=blank.start, end=blank.end, text=str(year + bool(is_outlook)))


def other_years(text: str, year: int) -> Iterator[OtherYear]:
    """Yield the mentions of years that may be wrong for `year`, and a past report's sessions."""
    old = parse(text).reported_year() or year
    for match in YEAR.finditer(text):
        named_year = year_of(match[1])
        is_moved = named_year == old + 1 and not _A_DAY.match(text, match.end())
        is_moved = is_moved or (named_year == old - 1 and _is_year_before(text, match, old))
        # ——2025年1月9日在…会议上: a report on 2024 is delivered in the year behind it
        is_day = named_year == year + 1 and _DELIVERED.match(text, match.start()) is not None
        if _is_in_a_span(text, match) and old != year:
            yield from _unmoved_spans(text, match, old)
        elif named_year not in {old, year} and not (is_moved or is_day):
            yield OtherYear(match.start(1), match.end(), text[match.start(1) : match.end()])
    if old != year:
        for match in _SESSION.finditer(text):
            yield OtherYear(match.start(), match.end(), match[0])


def _unmoved_spans(text: str, match: re.Match[str], old: int) -> Iterator[OtherYear]:
    """Yield a span of several years once, when `match` is its last year."""
    for span in _SPAN.finditer(text, max(0, match.start() - _SPAN_CHARS), match.end() + 1):
        if span.start(2) == match.start() and not _is_one_season(span, old):
            yield OtherYear(*span.span(), span[0])


def title_without_year(text: str) -> tuple[int, int] | None:
    """Return the title's span if neither it nor the opening has a year, or a blank for one."""
    document = parse(text)
    if len(document.lines) <= 1 or document.reported_year(Basis.STATED):
        return None
    title = title_lines(document.lines)[0]
    is_title = len(title.text) <= MAX_TITLE_LENGTH and not re.search("[。，；：年]", title.text)
    return (title.start, title.end) if is_title else None
