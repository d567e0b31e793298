"""Find the statistic that a typed question, or the headings of a form's cell, ask for.

`match_figures` is the one way from words to a statistic. It tries the official name, then the
everyday names, then the vocabulary of reports; similar names are only suggested.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import pairwise

from daibiao.core.registers.columns import Kind as Holds
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import (
    AS,
    base_of,
    figure_of,
    filter_columns,
    parts_of,
    require_figure,
    with_filter,
)
from daibiao.figures.comparisons import AGAINST
from daibiao.figures.everyday import (
    HOW_MANY,
    UNITS,
    figure_with_own_name,
    figures_called,
    split_unit,
)
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.list_figures import DAYS, FIRST_DAY, LAST_DAY, NAMES, forms_of
from daibiao.figures.measure import COUNT, Aggregation
from daibiao.figures.register_queries.query import is_query
from daibiao.figures.register_queries.questions import SHARE, PlaceName, read_queries
from daibiao.figures.series import PERSON_KINDS
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.label_counts import change_code, share_code_in
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.tables.headings import (
    figure_for_headings,
    without_item_mark,
)

MAX_RESULTS = 8
MAX_FOUND = 16  # before those that do not fit a blank are dropped
MAX_QUERY_CHARS = 60
CACHE_SIZE = 2000
_BRACKETS_AT_END = lazy_re("[（(]([^（()）]*)[）)]$")
_SAYS_NOTHING = lazy_re("数量|数值|数据|完成数")
_HOW_MANY = lazy_re(r"多少|几|[XＸx]{2,}|\d+")
_STOP_WORDS = lazy_re(r"今年|去年|一共|总共|全年|我们|全镇|有|了|的|吗|？|\?|，|。|\s")
CHANGE = lazy_re("(?:[比较](?:去年|上年度?)(?:同期)?|同比)(?:增加|增长|减少|下降)?")
_LEFT_OUT = lazy_re(r"（不含.*?）")
_FORMS = {
    FIRST_DAY: re.compile(r"最早的?(?:一[次天])?(?:是?哪一?天|日期)?"),
    LAST_DAY: re.compile(r"(?:最晚|最[近后]一[次天])的?(?:是?哪一?天|日期)?"),
    DAYS: re.compile(r"哪一?天|几月几[日号]|几号|什么时候|何时|日期"),
    NAMES: re.compile(r"有?哪些|哪几[个位次]|名单|名称|名字|叫什么|有谁|是谁"),
}
Names = Mapping[Holds, Sequence[str]]


@dataclass(frozen=True)
class FigureMatch:
    """The statistics that a search may mean, best first; with `is_sure`, the one certain match."""

    figures: tuple[Figure, ...] = ()
    is_sure: bool = False
    is_by_vocabulary: bool = False


@lru_cache(CACHE_SIZE)
def match_figures(*labels: str) -> FigureMatch:
    """Return the statistics that the labels name: a question, or a cell's headings, widest first.

    The result is empty where nothing names a statistic; `offer_figures` then has similar ones.
    """
    names, units = _names_and_units(labels)
    if not names:
        return FigureMatch()
    unit = f"（{units[-1]}）" if units else ""
    called = figures_called("".join(names) + unit)
    if len(called) == 1:
        return FigureMatch((called[0],), is_sure=True)
    code = figure_for_headings([_as_heading(label) for label in labels])[0]
    if code:
        return FigureMatch((require_figure(code),), is_sure=True, is_by_vocabulary=True)
    return FigureMatch(tuple(called))


def offer_figures(*labels: str) -> list[Figure]:
    """Return the statistics that the labels may mean, best first, for a person to choose from."""
    names, units = _names_and_units(labels)
    words = "".join(names)
    of_one_label = [figure for name in reversed(names) for figure in figures_called(name)]
    codes = (*_search_as_sentence(words), *_search_by_bigrams(words))
    similar = [BY_CODE[code] for code in codes if code in BY_CODE]
    # Among those of one name, the group heading decides: 办结 under 代表建议.
    both = [figure for figure in similar if figure in of_one_label]
    others = [f for f in (*both, *of_one_label, *similar) if f.kind is not Kind.NAME]
    others = list({figure.code: figure for figure in others}.values())[:MAX_RESULTS]
    others.sort(key=lambda figure: figure.unit not in units)
    offers = (*match_figures(*labels).figures, *others)
    return list({figure.code: figure for figure in offers}.values())[:MAX_RESULTS]


def _names_and_units(labels: Sequence[str]) -> tuple[list[str], list[str]]:
    """Split headings into names and units, dropping generic ones such as "quantity" (数量).

    其中：女代表（名） gives the name 女代表 and the unit 名.
    """
    names, units = [], []
    for label in labels:
        if label in UNITS:
            units.append(label)
            continue
        name = label if figure_with_own_name(label) else without_item_mark(label)
        in_brackets = _BRACKETS_AT_END.search(name)
        if in_brackets and in_brackets[1] in UNITS:
            units.append(in_brackets[1])
            name = name[: in_brackets.start()]
        if name and not _SAYS_NOTHING.fullmatch(name):
            names.append(name)
    return names, units


def _as_heading(words: str) -> str:
    """Rewrite a "how many" question as a heading with its unit: 培训多少场次 as 培训（场次）."""
    if not HOW_MANY.search(words):
        return words
    name, unit = split_unit(words)
    return f"{name}（{unit}）" if unit else name


def ask_figures(
    words: str, names: Names | None = None, unit: str = "", *, with_similar: bool = True
) -> list[Figure]:
    """Return the statistics that a question without a time may mean, best first.

    `names` are the town's places and people, and `unit` is the one that the answer should have.
    Statistics of that name come first, then queries that account for every word, then similar
    statistics.
    """
    words = words.strip()[:MAX_QUERY_CHARS]
    own = figure_with_own_name(words)
    change = None if own else CHANGE.search(words)
    words = words.replace(change[0], "") if change else words
    bare, places = (words, {}) if own else _extract_places(words, names or {})
    bare, forms = (bare, set[str]()) if own else _extract_list_forms(bare)
    if not bare.strip():
        return []
    is_share = not own and bool(SHARE.search(bare))
    measure = (SHARE.sub("", bare) if is_share else bare).strip()
    asked = [f"{measure}多少{unit}"] * (unit in UNITS) + [measure]
    named = [figure for question in asked for figure in match_figures(question).figures]
    named += (
        figure for figure in FIGURES if figure.name == measure and figure.kind is not Kind.NAME
    )
    place_names = [PlaceName(kind, name, name) for kind, name in places.items()]
    queries = [reading.code for reading in read_queries([words], place_names)]
    similar = offer_figures(measure) if with_similar else []
    if meant := {figure.source.register for figure in (*named, *map(require_figure, queries))}:
        similar = [figure for figure in similar if figure.source.register in meant]
    # 纠纷 金额 names a column, so a figure that only counts the rows has passed over a word.
    of_rows = read_queries([words], place_names, must_name_rows=True) if queries and named else []
    sums = [
        reading.code
        for reading in of_rows
        if require_figure(reading.code).measure.how is Aggregation.SUM
    ]
    is_only_counted = all(figure.measure is COUNT for figure in named)
    codes = [
        *(queries if is_share else ()),
        *(sums if is_only_counted else ()),
        *(_filtered_code(figure, places, "") for figure in named),
        *queries,
        *(
            _filtered_code(figure, places, wording)
            for figure in similar
            for wording in (measure, "")
        ),
        *(figure.code for figure in similar),
    ]
    codes = [*filter(None, dict.fromkeys(codes))]
    if change:
        codes = [change_code(code, change[0], unit) for code in codes]
    elif is_share or unit == "%":
        codes = [c if require_figure(c).unit == "%" else share_code_in(c, []) for c in codes]
    figures = [*filter(None, map(figure_of, dict.fromkeys(codes)))]
    return [*_list_figures(figures, forms), *figures][:MAX_FOUND]


def _list_figures(figures: Sequence[Figure], forms: set[str]) -> list[Figure]:
    """Return variants of the best statistics that list names or dates instead of counting.

    The register's total is added because a sum or a rate has no such variant.
    """
    same_register = [figure for figure in figures if figure.source.name == figures[0].source.name]
    whole = [
        figure for figure in FIGURES if same_register and figure.source == same_register[0].source
    ]
    able = [(f, form) for f in (*same_register, *whole[:1]) for form in sorted(forms_of(f) & forms)]
    return [
        require_figure(code) for code in dict.fromkeys(f"{f.code}{AS}{form}" for f, form in able)
    ]


def _extract_list_forms(words: str) -> tuple[str, set[str]]:
    forms = set()
    for form, pattern in _FORMS.items():
        words, found = pattern.subn("", words)
        if found:
            forms.add(form)
    return words, (forms & {FIRST_DAY, LAST_DAY}) or forms


def _extract_places(words: str, names: Names) -> tuple[str, dict[Holds, str]]:
    filters: dict[Holds, str] = {}
    known = [(len(name), name, kind) for kind, called in names.items() for name in called]
    for _, name, kind in sorted(known, reverse=True):
        if kind not in filters and name in words:
            filters[kind], words = name, words.replace(name, "")
    return words, filters


def _filtered_code(figure: Figure, places: Mapping[Holds, str], words: str) -> str:
    """Return the statistic's code filtered by `places` and by category labels found in `words`.

    Return "" if the statistic cannot be filtered by one of them.
    """
    if AGAINST in figure.code or is_query(figure.code):
        return "" if places else figure.code
    code, columns = figure.code, filter_columns(require_figure(base_of(parts_of(figure.code)[0])))
    for kind, name in places.items():
        kinds = PERSON_KINDS if kind is Holds.PERSON else (kind,)
        field = next((column.field for column in columns if column.kind in kinds), "")
        code = code and field and with_filter(code, field, name)
    for word in words.replace(figure.name, " ", 1).split():
        choices = (
            (column.field, str(value))
            for column in columns
            for value, label in (column.choices.choices if column.choices else ())
            if label == word and word != words
        )
        if code and (choice := next(choices, None)):
            code = with_filter(code, *choice)
    return code


def _search_as_sentence(words: str) -> list[str]:
    """Return the statistic codes for a question (培训多少场次), read as a sentence with a blank."""
    text = f"{_HOW_MANY.sub('XX', words)}。"
    return [code for one in name_figures(text) if one.may_be_recorded for code in one.codes[:3]]


def _search_by_bigrams(words: str) -> list[str]:
    """Return the codes of statistics that share character pairs with the words, best first."""
    query = _bigrams(_STOP_WORDS.sub("", _HOW_MANY.sub("", words)))
    scores = []
    for place, figure in enumerate(FIGURES):
        name, example = _figure_bigrams(figure.code)
        scores.append((2 * len(query & name) + len(query & example), -place, figure.code))
    return [code for shared, _, code in sorted(scores, reverse=True) if shared]


@cache
def _figure_bigrams(code: str) -> tuple[frozenset[str], frozenset[str]]:
    figure = next(figure for figure in FIGURES if figure.code == code)
    return _bigrams(_LEFT_OUT.sub("", figure.name)), _bigrams(figure.example)


def _bigrams(words: str) -> frozenset[str]:
    return frozenset(map("".join, pairwise(words)))
