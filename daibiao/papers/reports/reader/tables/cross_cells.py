"""Read a cross table's cell as a query on the records, where no predefined statistic fits it."""

import re
from collections.abc import Sequence

from daibiao.core.registers.columns import Kind as Holds
from daibiao.figures.register_queries.questions import PlaceName, QueryReading, read_queries
from daibiao.figures.register_queries.registers import QUERY_REGISTERS
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.text.documents.outline import parse_numbering
from daibiao.text.prose.lexicon.vocabulary import TOWN, Names
from daibiao.text.prose.periods import read_period

_PLACE_KINDS = {str(kind): kind for kind in (Holds.VILLAGE, Holds.HOME, Holds.UNIT)}
# These words of a title or a group heading say how the rows are shown, and not which rows.
_LAYOUT_WORDS = re.compile(
    r"^附[件表]\d*[：:]?|(?:基本)?情况|结构|构成|分布|分类|统计|汇总|一览|(?<!代)表$|^年度"
)
_ANSWERS = {"是": "", "否": "非"}
_WHOLE_REGISTER = re.compile("各级|(?<=建议|意见)办理")


def read_cross_cell(labels: Sequence[str], caption: str, town: TownSetting) -> list[QueryReading]:
    """Return the queries that a cell's headings may mean, best first.

    A caption that is wholly understood filters the records as a heading does. Any other caption may
    imply an unknown filter, so no result under it is marked as exact.
    """
    headings = [_LAYOUT_WORDS.sub("", label) for label in _with_answers(labels)]
    title = _subject_of(caption, town.names)
    names = _place_names(town.names, "".join((title, *headings)))
    if readings := read_queries([title, *headings], names, must_name_rows=True):
        return readings
    nouns = [
        noun for register in QUERY_REGISTERS.values() for noun in register.nouns if noun in title
    ]
    for subject in ("", *sorted(nouns, key=title.rindex, reverse=True)):
        if readings := read_queries([subject, *headings], names, must_name_rows=True):
            return [QueryReading(reading.code, is_exact=False) for reading in readings]
    return []


def _with_answers(labels: Sequence[str]) -> list[str]:
    """Return the headings with each yes or no (是, 否) merged into the question above it.

    否 under 是否重点督办 gives 非重点督办.
    """
    joined: list[str] = []
    for label in labels:
        if label in _ANSWERS and joined:
            joined[-1] = _ANSWERS[label] + joined[-1].removeprefix("是否")
        else:
            joined.append(label)
    return joined


def _subject_of(caption: str, names: Names) -> str:
    """Return what a table counts: its caption without number, town, period and layout words.

    青山镇2026年人大代表结构表 gives 人大代表.
    """
    numbering = parse_numbering(caption)
    words = read_period(caption[numbering[1] :] if numbering else caption).rest.strip()
    for written, meanings in names.items():
        if any(named.kind == TOWN for named in meanings):
            words = words.replace(written, "")
    return _WHOLE_REGISTER.sub("", _LAYOUT_WORDS.sub("", words))


def _place_names(names: Names, text: str) -> list[PlaceName]:
    return [
        PlaceName(_PLACE_KINDS[named.kind], written, named.value)
        for written in names
        if written in text
        for named in names[written]
        if named.kind in _PLACE_KINDS
    ]
