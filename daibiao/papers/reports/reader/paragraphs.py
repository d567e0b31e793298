"""Give each paragraph the record filters that its paper's title and the headings above it imply."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.carrying import SelectionCarrier, is_free_text
from daibiao.papers.reports.reader.selection import RowSelection
from daibiao.text.prose.document import MAX_TITLE_LENGTH
from daibiao.text.prose.headings import heading_of
from daibiao.text.prose.lexicon.times import find_times
from daibiao.text.prose.lexicon.vocabulary import Role
from daibiao.text.prose.outline import (
    is_personal_report,
    is_plan,
    is_title_of_term,
    names_future_year,
    parse_heading,
)

FIRST_HALF = "1-6"
_BLANK = lazy_re("[XxＸ×＿_](?![XxＸ×＿_]{0,40}[镇乡村届年])")
# A subtitle, a day or a speaker, which narrows nothing.
_BYLINE = lazy_re(r"主席\s|主任\s|(?:主席|报告人|汇报人|发言人|撰稿人?)[：:]")
_BELOW_A_TITLE = lazy_re(r"^\s*[—－（(和及与暨]|\d月|主席|书记|[镇乡]长|主任|报告人|会议上")
_WHOLE_YEAR = lazy_re("全年|一年来|今年以来|过去的?一年")
_AND = lazy_re("[和及与暨]")
_ONE_OWNER = lazy_re("(?:站|小组|之家|村|社区)$")
_REQUIREMENTS = lazy_re("(?:考核|工作|建设|具体|基本|有关)(?:标准|要求|指标|细则)：?$")
_OF_OTHERS = lazy_re(
    r"(?:^|[、）).．\s])([镇乡](?:人民)?政府|[省市县区]级?人大(?:代表|常委会)|女代表|党员代表|政协)"
    "的?(?:主要)?(?:工作|做法|经验|履职|活动)(?!报告)"
)


@dataclass(frozen=True)
class ScopedParagraph:
    """A paragraph at `start:end`, with its heading and the record filters that headings imply."""

    start: int
    end: int
    selection: RowSelection
    heading: str = ""


class _OpenHeading(NamedTuple):
    style: str
    selection: RowSelection
    words: str


def paragraphs_of(text: str, carrier: SelectionCarrier) -> Iterator[ScopedParagraph]:
    """Yield each body paragraph, without any run-in heading, with its headings' record filters.

    `text` still has its numbers and blanks, which distinguish a short line from a heading.
    """
    paper, stack, is_in_title = _of_paper(carrier), list[_OpenHeading](), True
    day: str | None = None
    for number, line in enumerate(re.finditer(r"[^\r\n]+", text)):
        style, length = parse_heading(_BLANK.sub("0", line[0]))
        is_in_title &= bool(length) and not style
        span = line.start(), line.start() + length
        if is_in_title and (not number or _BELOW_A_TITLE.search(line[0])):
            if not number or "半年" in line[0] or "季度" in line[0]:
                paper = _below_title(carrier, paper, *span)
        elif length and (style or not _BYLINE.search(line[0])):
            style = _style_under(stack, style, line[0])
            stack = _enclosing(stack, style)
            below = _below_heading(carrier, stack[-1].selection if stack else paper, *span)
            if below.names and not style:  # a name on a line of its own may be the author's
                below = replace(below, is_guessed=True)
            stack.append(_OpenHeading(style, below, line[0][:length]))
        if length < len(line[0]):
            _, above, heading = stack[-1] if stack else ("", paper, "")
            above = replace(above, heading_days=above.days, is_dated_in_passing=False)
            if day is None:
                day = _day_of_news_item(carrier, *line.span())
            elif day and not (stack or above.days):
                above = replace(above, days=day, is_guessed=True)
            if day and not (stack or above.heading_days):
                above = replace(above, heading_days=day)
            start = line.start() + (length or _length_of_list_mark(line[0]))
            yield ScopedParagraph(start, line.end(), above, heading)


def _day_of_news_item(carrier: SelectionCarrier, start: int, end: int) -> str:
    """Return the day named in a paper's first sentence; "" if none, or if it reviews a year."""
    stop = carrier.text.find("。", start, end)
    words = carrier.words(start, end if stop < 0 else stop)
    dated = (
        carrier.times.after_time(RowSelection(), word) for word in words if word.role is Role.WHEN
    )
    day = next((selection.days for selection in dated if selection.is_of_a_day), "")
    return "" if day and _WHOLE_YEAR.search(carrier.text) else day


def _style_under(stack: Sequence[_OpenHeading], style: str, line: str) -> str:
    """Return a heading's numbering style, plus "+" if numbering restarts in a section on plans.

    一、监督 below 二、明年的重点工作 is a deeper level.
    """
    is_under_plan = any(one.style == style and one.selection.plan for one in stack[-1:])
    is_anew = is_under_plan and line.lstrip().startswith("一、")
    return f"{style}+" if is_anew or any(one.style == f"{style}+" for one in stack) else style


def _enclosing(stack: list[_OpenHeading], style: str) -> list[_OpenHeading]:
    """Return the headings of `stack` that enclose a new heading with this numbering style."""
    styles = [heading.style for heading in stack]
    if style in styles:
        return stack[: styles.index(style)]
    return stack if style else []


def _length_of_list_mark(line: str) -> int:
    """Return the length of a line's list marker, such as 一、; 0 if none, as in 一、二季度."""
    is_dated = any(start == 0 for start, _, _ in find_times(line, 0, MAX_TITLE_LENGTH))
    item = None if is_dated else heading_of(line)
    return line.find(item.mark) + len(item.mark) if item else 0


def _of_paper(carrier: SelectionCarrier) -> RowSelection:
    town = carrier.town
    title = carrier.text.strip().partition("\n")[0][:MAX_TITLE_LENGTH]
    of_term = title if "。" not in title and is_title_of_term(title) else ""
    of_term = of_term or ("本届" if town.frame.reviews_term else "")
    is_one_deputys = town.subject is None and is_personal_report(carrier.text)
    return RowSelection(
        session=None if town.owner else town.subject,
        subject=town.owner,
        other_time="" if town.frame.years else of_term,
        other_actor="我" if is_one_deputys else "",
    )


def _below_title(
    carrier: SelectionCarrier, paper: RowSelection, start: int, end: int
) -> RowSelection:
    """Return the record filters that a paper's title sets for the whole text.

    A year in the title is ignored, and so is a session unless the title has 建议: they may only say
    when the paper is read out.
    """
    title, below = carrier.text[start:end], _below_heading(carrier, paper, start, end)
    return replace(
        below,
        session=below.session if "建议" in title else paper.session,
        plan=title if is_plan(title) else "",
        other_time=paper.other_time,
    )


def _below_heading(
    carrier: SelectionCarrier, above: RowSelection, start: int, end: int
) -> RowSelection:
    """Return the record filters for the text under a heading, from the times and names in it.

    A heading may also introduce future plans or another body's work. Its other words are mostly
    slogans.
    """
    heading, frame = carrier.text[start:end].strip(), carrier.town.frame
    below, words = above, carrier.words(start, end)
    for word in words:
        is_dated = word.role is Role.WHEN and (word.meaning[0].isdigit() or below.days)
        is_of_plans = below.days != above.days and _AND.search(heading)  # 上半年总结及下半年打算
        if is_dated and not is_of_plans:
            below = replace(carrier.times.after_time(below, word), plan=above.plan)
        elif word.role is Role.NAME and is_free_text(carrier.town.names[word.meaning]):
            below = replace(carrier.after(below, word, words), is_guessed=True)
        elif word.role is Role.NAME or word.end in carrier.times.session_names:
            below = carrier.after(below, word, words)
    if "半年" in heading and not (below.days or frame.months):
        below = replace(below, days=FIRST_HALF, is_guessed=True)
    if is_title_of_term(heading) and not frame.years:
        below = replace(below, other_time=heading)
    if _ONE_OWNER.search(heading) and not (below.names or below.subject):
        below = replace(below, is_guessed=True)
    if others := _OF_OTHERS.search(heading):
        below = replace(below, other_actor=others[1])
    is_ahead = is_plan(heading) or names_future_year(heading, carrier.times.year)
    return replace(below, plan=heading) if is_ahead or _REQUIREMENTS.search(heading) else below
