"""Detect list items and table rows of a past report that apply to its year only."""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache

from daibiao.lib.date_tokens import DAY, MONTH, QUARTER
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.cells import Cell, tables_in, with_tabs

_STATE = "已(?:办结|完成|完工|解决|答复|整改|落实)"
_STATE += "|正在(?:办理|实施|施工|整改)|办理中|在建|未(?:完成|办结|开工)"
# 1.硬化村道（已完成）; 1⇥卫生院改造⇥在建
_AN_ITEM = lazy_re(
    rf"^[^。\n]*?[\u4e00-\u9fff]{{4}}[^。\n]*?(?:[（(](?P<state>{_STATE})[）)]|\t(?P<cell>{_STATE}))(?=\n|\Z)",
    re.MULTILINE,
)
_NAMES = lazy_re(r"^[^。，\n]{0,24}名单(?=[：:]?\n[\u4e00-\u9fff]{2,3}[、 \u3000\t])", re.MULTILINE)
_A_DAY = lazy_re(
    rf"(?:20\d\d年)?{MONTH}(?:{DAY}|[上中下]旬)|20\d\d(?:年{MONTH}|(?:[./-]\d{{1,2}}){{2}})"
)
# beside numbers these head a row that is counted
_SUBPERIOD = lazy_re(rf"{MONTH}份?|{QUARTER}|[上下]半年")
# the head of a column whose days stay true
_PERMANENT_DATE_HEADING = lazy_re("建[成立站家]|成立|设立|挂牌|出生|入党|任职|当选|启用")
# how far something has come, in a cell of its own
_PROGRESS = lazy_re(
    rf"(?:{_STATE})[^\d]{{0,12}}|(?:已于)?{MONTH}[底初份]?(?:[完竣开]工|完成|建成|办结|验收|通车)"
)
_YES_OR_NO = frozenset("是否√✓×✗")
_OF_THE_YEAR = lazy_re("完成|完工|办结|解决|答复|整改|落实|满意|参[加会]|出席|述职|按[期时]|面商")
_OF_A_FORM = lazy_re("填[表报]|制表")
_COUNTS = lazy_re("件数|数量|条数|数值|数据|本年|今年")
_FREE_TEXT_HEADING = lazy_re(
    r"备\s*注|说\s*明|(?:存在|主要)的?(?:问题|成效|做法)|成效|原因|(?:进展|办理|落实)情况|办理结果"
)
# how the row is counted, which holds every year; a number in it is asked about by itself
_HOW_COUNTED = lazy_re(
    r"^(?:不?含|不?包[括含]|按|每|详?见|指|仅|[均只]?[计算](?!划)|以.*为准)|口径|计算|统计|\d"
)
_MIN_REMARK_CHARS = 4
_A_HEAD = lazy_re("序号|件数|数量|类别|单位|合计")


def find_dated_rows(text: str) -> Iterator[tuple[int, str, str]]:
    """Yield (start, line, cue) for each list item or table row that holds for one year only."""
    for match in _AN_ITEM.finditer(text):
        if not _A_HEAD.search(match[0]):
            yield match.start(), match[0], match["state"] or match["cell"]
    for match in _NAMES.finditer(text):
        yield match.start(), match[0], "名单"
    for rows in tables_in(with_tabs(text)):
        yield from _rows_with_date(text, rows)
        yield from _rows_with_status(text, rows)
        yield from _rows_with_remark(text, rows)


def _rows_with_date(text: str, rows: Sequence[Sequence[Cell]]) -> Iterator[tuple[int, str, str]]:
    """Yield (start, line, date) for rows on a dated event: 第三次⇥3月10日⇥研究视察方案."""
    for row in rows[1:]:
        line = _line_of(text, row)
        days = [cell for cell in row if _A_DAY.fullmatch(cell.text)]
        periods = [cell for cell in row if _SUBPERIOD.fullmatch(cell.text)]
        is_counted = any(cell.text[:1].isdigit() for cell in row[1:] if cell not in periods)
        if len(periods) == 1 and not is_counted:
            days += periods
        day = next((cell for cell in days if not is_permanent_date(text, cell.start)), None)
        if day and not _OF_A_FORM.search(line):
            yield row[0].start, line, day.text


def _rows_with_status(text: str, rows: Sequence[Sequence[Cell]]) -> Iterator[tuple[int, str, str]]:
    """Yield (start, line, cue) for rows with a matter's status: 路灯安装⇥否 under 是否完成."""
    for row in rows[1:]:
        for head, cell in zip(rows[0][1:], row[1:], strict=False):
            is_ticked = cell.text in _YES_OR_NO and _OF_THE_YEAR.search(head.text)
            if is_ticked or (_PROGRESS.fullmatch(cell.text) and _is_one_matter(rows[0], row)):
                yield row[0].start, _line_of(text, row), head.text if is_ticked else cell.text
                break


def _rows_with_remark(text: str, rows: Sequence[Sequence[Cell]]) -> Iterator[tuple[int, str, str]]:
    """Yield (start, line, cue) for rows with a free-text remark: 较往年明显增加 under 备注."""
    for row in rows[1:]:
        for head, cell in zip(rows[0][1:], row[1:], strict=False):
            is_free = (
                _FREE_TEXT_HEADING.fullmatch(head.text) and len(cell.text) >= _MIN_REMARK_CHARS
            )
            if is_free and not _HOW_COUNTED.search(cell.text):
                yield row[0].start, _line_of(text, row), f"{head.text}：{cell.text}"
                break


def _is_one_matter(heads: Sequence[Cell], row: Sequence[Cell]) -> bool:
    """Whether a row is one matter with one status, not subheadings or a labelled count."""
    is_counted = any(_COUNTS.search(head.text) for head in heads)
    return not is_counted and sum(bool(_PROGRESS.fullmatch(cell.text)) for cell in row) == 1


def _line_of(text: str, row: Sequence[Cell]) -> str:
    return text[row[0].start : row[-1].start + len(row[-1].text)].rstrip()


def is_permanent_date(text: str, place: int) -> bool:
    """Whether the cell at offset `place` has a date that stays true, such as a founding date."""
    return place in _permanent_date_offsets(text)


@lru_cache(4)
def _permanent_date_offsets(text: str) -> frozenset[int]:
    return frozenset(
        cell.start
        for rows in tables_in(with_tabs(text))
        for row in rows
        for column, cell in enumerate(row)
        for label in (*rows[0][column : column + 1], *row[max(0, column - 1) : column])
        if _PERMANENT_DATE_HEADING.search(label.text)
    )
