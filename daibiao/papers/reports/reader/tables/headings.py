"""Find the statistic that a cell asks for, by reading its row and column headings as a sentence."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise

from daibiao.figures.codes import figure_of, require_figure
from daibiao.figures.comparisons import AGAINST, GROWTH, LAST_YEAR, MORE
from daibiao.figures.everyday import figure_with_own_name
from daibiao.figures.subperiods import is_range_of_months
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.clauses import is_declared, meanings_of
from daibiao.papers.reports.reader.selection import RowSelection
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.tables.form_cells import is_footnote
from daibiao.papers.reports.reader.wordings import VAGUE, ClauseWords, among_named, match_wordings
from daibiao.text.prose.lexicon.vocabulary import NO_NAMES, Names, Role, Word, words_of

_OTHER_TIME = lazy_re(r"去年|上年|往年|同期|增减|增长|累计|计划|目标|20\d\d年")
# a column that holds the same number of last year, or what changed since
_COMPARISON_HEADINGS = (
    (re.compile(r"(?:去年|上年|上一年)(?:度|同期)?(?:数|累计|全年)?"), LAST_YEAR),
    (re.compile(r"(?:同?比|较)?(?:去年|上年)?(?:同期)?(?:增减|增加|增长)(?:数|情况|量)?"), MORE),
    (
        re.compile(
            r"(?=\w)(?:同?比|较)?(?:去年|上年)?(?:同期)?(?:增长|增减)?率?[（(]?[%％][）)]?|同比|增幅"
        ),
        GROWTH,
    ),
)
_SUMS = lazy_re(r"合计|小计|总计|^其中$")
_A_PART = lazy_re("^其中[：:，]?")
_LARGE = lazy_re(r"[万亿]")
# headings that say no more than that numbers stand below them
_GENERIC_HEADING = lazy_re(
    r"(?:人大|代表|监督|会议|活动|日常|主要|重点)?工作(?:情况)?|监督|会议|活动|代表活动"
    r"|联系(?:群众|选民)"
    r"|(?:开展|组织)?(?:代表)?活动(?:开展)?情况|(?:本年|今年|全年|当年)(?:完成|实际)"
    r"|(?:项目|指标|内容|类别|单位|数量|数值|数据|人数|次数|件数|情况|(?:开展|完成)情况|开展数|本年|今年|本期|全年)数?"
)
_ITEM = lazy_re(
    r"^(?:[一二三四五六七八九十]{1,3}、|[（(][一二三四五六七八九十]{1,3}[）)]|\d{1,2}[.．、])"
)
_BRACKETS = lazy_re(r"[（(]([^（()）]{1,4})[)）]")
MEASURES = ("人次", "户次", "场次", "次", "件", "条", "起", "名", "个", "户", "份", "元")
_UNIT_CELLS = (*MEASURES, "项", "张", "%")  # in a column of measures
_TRAILING_UNIT = lazy_re(rf"(?<=..)({'|'.join(MEASURES)}|[人期](?=数))数?$")
# a row that only names them says how many there are
HOMES_LABEL = re.compile("(?:人大)?代表(?:之家|联络站)")
_EXISTING = "现有"
_ALL_DEPUTIES = lazy_re("^(?:代表情况)?(?:人大)?代表总人?数?$")
_WHOLE_YEAR = lazy_re("[本今全当]年|年度")
_SEATS = lazy_re("[名缺]额")
_OF_DISTRICTS = lazy_re(
    "(?:本[级届]|乡镇|[镇乡]|人大|代表|应选)+名额总?数?|(?:本[级届]|乡镇|[镇乡]|人大|代表)+(?P<vacant>缺额)数?"
)
_UNKNOWN = "认不出这一格数的是什么"
_SHARE = lazy_re("(?:率|占比|比[例重]|百分比)$")
_MONEY = lazy_re("[金费款资]|补[贴助]|收入|支出|投入|结[余转]")


def figure_for_headings(labels: Sequence[str], names: Names = NO_NAMES) -> tuple[str, str]:
    """Return (statistic code, "") for a cell's headings, or ("", message) if none matches."""
    telling = [label for label in labels if is_informative(label)]
    # A figure's own name may hold brackets or 合计, which would be read as narrowing it.
    if len(telling) == 1 and (own := figure_with_own_name(telling[0])):
        return own.code, ""
    comparisons = [
        way for label in labels for heading, way in _COMPARISON_HEADINGS if heading.fullmatch(label)
    ]
    rest = [
        label
        for label in labels
        if not any(pattern.fullmatch(label) for pattern, _ in _COMPARISON_HEADINGS)
    ]
    figure, why = _current_year_figure(rest, names)
    if not (figure and comparisons):
        return figure, why
    code = f"{figure}{AGAINST}{comparisons[0]}"
    return (code, "") if figure_of(code) else ("", "上年的台账里没有和这一格对应的数")


def _current_year_figure(labels: Sequence[str], names: Names) -> tuple[str, str]:
    if any(map(_OTHER_TIME.search, labels)):
        return "", "表头说的不是今年的数"
    if any(map(is_footnote, labels)):
        return "", "这一行是表的说明，不填"
    is_part_of_a_row = bool(labels) and labels[0].startswith("其中")
    if is_part_of_a_row or any(_LARGE.search(label) or _SUMS.search(label) for label in labels):
        return "", "台账里没有和这一格对应的数"
    units = [bracket[1] for label in labels for bracket in _BRACKETS.finditer(label)]
    units = [*dict.fromkeys((*units, *(label for label in labels if label in _UNIT_CELLS)))]
    units = units or [label[0] for label in labels if label in {"件数", "人数", "次数"}]
    headings = [without_item_mark(label) for label in labels if label not in _UNIT_CELLS]
    headings = [_BRACKETS.sub("", label) for label in headings]
    headings = ["接待日" if (label, units) == ("接待", ["次"]) else label for label in headings]
    headings = [label for label in headings if label and is_informative(label)]
    # A category before its item adds nothing: 代表⇥代表总数.
    headings = [
        heading for heading, then in pairwise([*headings, ""]) if not then.startswith(heading)
    ]
    if not units and any(map(_SHARE.search, headings)):
        units = ["%"]  # 女代表占比 is no number of women
    if not units and headings and (ending := _TRAILING_UNIT.search(headings[-1])):
        units, headings[-1] = [ending[1]], headings[-1][: ending.start()]
    words = "".join(sorted(headings, key=lambda label: label not in names))
    if _SEATS.search(words) and not figure_with_own_name(words):
        return _figure_of_districts(words, units)
    tried = units or [unit for unit in MEASURES if unit != "元" or _MONEY.search(words)]
    words = _ALL_DEPUTIES.sub("现有人大代表", words)
    words = _EXISTING + words if HOMES_LABEL.fullmatch(words) else words
    own = figure_with_own_name(f"{words}（{units[0]}）" if units else words)
    if len(units) > 1:  # brackets that hold no measure word narrow the count: 收到建议（闭会）
        return "", _UNKNOWN
    return (own.code, "") if own else _read_as_clause(words, tried, names)


def _read_as_clause(text: str, units: Sequence[str], names: Names) -> tuple[str, str]:
    """Return (code, "") for the one statistic that matches every word, or else ("", message)."""
    words = words_of(text, 0, len(text), names)
    times = {word.meaning for word in words if word.role is Role.WHEN} - {"year"}
    unknown = (
        word
        for word in words
        if not is_declared(word) or (word.meaning in times and not is_range_of_months(word.meaning))
    )
    if word := next(unknown, None):
        return "", f"台账里没有按“{text[word.start : word.end]}”统计的数"
    named = tuple(names[word.meaning] for word in words if word.role is Role.NAME)
    selection = RowSelection(days="".join(times) if len(times) == 1 else "", names=named)
    codes = {*_worded_figures(words, units)}
    if len(codes) != 1 or len(times) > 1:
        return "", _UNKNOWN
    code = codes.pop()
    if code.startswith("deputies.") and "代表" not in text:  # 男性 may be of all villagers
        return "", _UNKNOWN
    narrowed, left = selection.narrow(
        (not named and among_named(code, text)) or code, TownSetting(names=names)
    )
    is_narrowed = narrowed != code or not selection.narrows
    return (narrowed, "") if is_narrowed and not left else ("", "台账里分不出这一格的数")


def _worded_figures(words: Sequence[Word], units: Sequence[str]) -> Iterator[str]:
    """Yield the codes of the statistics whose declared wording matches a heading's words.

    A heading has no preceding text, so wordings that need context are tried last.
    """
    own = meanings_of(words)
    beside = frozenset(word.meaning for word in words) - own
    for needs_context in (True,) if own - {"代表"} <= VAGUE else (True, False):
        clauses = (ClauseWords(unit=unit, own=own, beside=beside) for unit in units)
        found = [
            code
            for clause in clauses
            for code in match_wordings(clause, needs_context=needs_context)
            if len(units) == 1 or require_figure(code).unit == clause.unit
        ]
        if found:
            # 女代表 are those of all levels, whose line stands first.
            is_one_register = len({code.partition(".")[0] for code in found}) == 1
            yield from found[:1] if is_one_register and found[0].startswith("deputies.") else found
            return


def _figure_of_districts(words: str, units: Sequence[str]) -> tuple[str, str]:
    """Return (code, "") for a heading on seats (名额) or vacancies (缺额), or ("", message).

    The general vocabulary would misread 名额 as the seats that are held, at all levels.
    """
    match = _OF_DISTRICTS.fullmatch(words)
    if match is None or not {*units} <= {"名", "人", "个"}:
        return "", "台账里没有和这一格对应的数"
    return "deputies.vacancies" if match["vacant"] else "deputies.quota", ""


def without_item_mark(label: str) -> str:
    """Return a heading without its leading list number or "of which" (其中：)."""
    return _A_PART.sub("", _ITEM.sub("", label))


def names_share(label: str) -> bool:
    """Whether a heading asks for a rate, as 办结率（%） does."""
    return bool(_SHARE.search(_BRACKETS.sub("", label)))


def names_other_time(label: str) -> bool:
    return bool(_OTHER_TIME.search(label))


def names_whole_year(labels: Iterable[str]) -> bool:
    return any(map(_WHOLE_YEAR.search, labels))


def is_informative(heading: str) -> bool:
    return not _GENERIC_HEADING.fullmatch(heading)


def nouns_in(label: str) -> list[str]:
    """Return the nouns of a label, which name what is counted."""
    words = words_of(label, 0, len(label))
    return [label[word.start : word.end] for word in words if word.role is Role.THING]
