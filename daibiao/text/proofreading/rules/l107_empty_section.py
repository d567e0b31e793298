"""Rule L107: a heading has no content before the next heading."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.lib.date_tokens import MONTH_AND_DAY
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.prose.spans import Span

_NUMERAL = "[一二三四五六七八九十]{1,2}"
_HEADING = lazy_re(
    rf"(?:(?P<part>第{_NUMERAL}部分)|(?P<headline>{_NUMERAL}、)|(?P<bracketed>[（(]{_NUMERAL}[）)])|(?P<digit>\d{{1,2}}[.．、](?!\d)))"
)
_LEVEL_ORDER = ("part", "headline", "bracketed", "digit")
_ENDS_A_SENTENCE = tuple("。！？；：;:，,")
# in a programme these stand over the next items, not below the last
_SCHEDULE_LABEL = lazy_re(
    f"{MONTH_AND_DAY}[^，。]{{0,12}}$|[上下]午[^，。]{{0,12}}$|第{_NUMERAL}次(?:全体)?会议$|主持人?："
)
_MAX_HEADING_LENGTH = 26


@dataclass
class _Heading:
    line: Span
    level: int
    is_first: bool
    has_content: bool = False  # whether a sentence or a heading below it follows


def check(page: Page) -> Iterator[Hit]:
    """Report empty headings only if at least half their siblings have text; an agenda has none."""
    if page.document.is_regulation:
        return
    for siblings in _group_siblings([*_headings(page)]):
        empty = [heading for heading in siblings if not heading.has_content]
        if len(empty) * 2 <= len(siblings):
            for heading in empty:
                yield Hit(heading.line.start, heading.line.end, {"quote": heading.line.text})


def _headings(page: Page) -> Iterator[_Heading]:
    above: _Heading | None = None
    for line in page.lines:
        match = _HEADING.match(line.text)
        if match and len(line.text) <= _MAX_HEADING_LENGTH and not _is_sentence(line.text):
            if above and above.line.text == line.text and not above.has_content:
                continue  # typed twice; R103 reports it
            heading = _Heading(line, _LEVEL_ORDER.index(match.lastgroup or ""), _is_first(match[0]))
            if above:
                above.has_content = above.has_content or heading.level > above.level
            yield heading
            above = heading
        elif above and not _SCHEDULE_LABEL.match(line.text):
            above.has_content = True


def _group_siblings(headings: Sequence[_Heading]) -> Sequence[Sequence[_Heading]]:
    """Group the headings that share a level and a parent."""
    groups: list[list[_Heading]] = []
    current: dict[int, list[_Heading]] = {}
    for heading in headings:
        current = {level: group for level, group in current.items() if level <= heading.level}
        if heading.is_first or heading.level not in current:
            current[heading.level] = []
            groups.append(current[heading.level])
        current[heading.level].append(heading)
    return groups


def _is_sentence(text: str) -> bool:
    return text.endswith(_ENDS_A_SENTENCE) or "：" in text or "。" in text


def _is_first(mark: str) -> bool:
    return mark.strip("第部分（()）、.．") in {"一", "1"}


RULE = Rule(
    code="L107",
    kind="missing_word",
    name="标题下面没有内容",
    level=Level.WARNING,
    message="“{quote}”下面没有内容",
    why="删了一段，标题忘了删；或者只列了题目，内容还没有写。",
    authority="GB/T 9704—2012：结构层次序数下面是正文",
    check=check,
    bad=(
        "一、加强学习\n全年学习六次。\n二、强化监督\n三、做好服务\n接待群众五十人次。",
        "一、主要工作\n全年开会四次。\n二、存在问题",
    ),
    good=(
        "一、加强学习\n全年学习六次。\n二、强化监督\n（一）视察\n视察三次。\n（二）检查\n检查两次。",
        "议程\n一、听取报告\n二、审查预算\n三、通过决议",
    ),
)
