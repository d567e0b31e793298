"""Match a table's column headings to record columns or statistics; if unclear, only suggest."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from daibiao.figures.codes import require_figure
from daibiao.figures.label_classifier import FIRST_IN_PARAGRAPH
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.facts.owner_codes import Owner, code_for, sample_owner
from daibiao.papers.reports.filling.lists.columns import ListColumn
from daibiao.papers.reports.filling.lists.registers import ListedRegister, figures_worded
from daibiao.papers.reports.filling.lists.settings import (
    BY_HAND,
    COLUMN,
    FIGURE,
    NOTHING,
    OPEN,
    SERIAL,
    TICK,
    TOWN,
    WHETHER,
)
from daibiao.papers.reports.filling.lists.titles import measure_in_title, wordings_of_conditions
from daibiao.papers.reports.reader.label_counts import (
    LIKELY_PROBABILITY,
    BlankContext,
    likely_labels,
    links_of_label,
)
from daibiao.papers.reports.reader.selection import OF_A_DEPUTY
from daibiao.papers.reports.reader.setting import CountedYears
from daibiao.papers.reports.reader.tables.form_cells import CellKind, bare_label, kind_of
from daibiao.papers.reports.reader.tables.headings import (
    figure_for_headings,
    is_informative,
    without_item_mark,
)
from daibiao.papers.reports.reader.tables.time_headings import split_time
from daibiao.text.prose.clauses import character_pairs

MAX_OFFERS = 3
MIN_SHARED_CHARS = 0.5  # of the shorter of a heading and a column's name
_SERIAL = lazy_re("序号?|序列|[Nn][Oo]\\.?")
_TOWN = lazy_re("(?:所[在属])?(?:乡镇街道|乡镇|镇街|街道|镇|乡)(?:名称|别)?|填报单位")
# People write these by hand, and an identity number is never written.
_NOT_FILLED = lazy_re("备注|说明|.*(?:签[字名章到]|盖章|照片|身份证|银行|[卡账]号).*")
_BRACKETS = lazy_re("[（(]([^（()）]*)[）)]")
# What brackets may hold without narrowing their column: a unit, or how to fill it in.
_HARMLESS = lazy_re(
    "万?元|[人户场]次|[人名个次件条起户期份项票岁天%％㎡]|平方米|m2|m²|周岁|社区|村|居|街道|手机"
    '|年月日?|.*[/／、填].*|[A-D]{3,4}类?|[家站室点]|请?[打划画]?[“"]?[√✓✔勾][”"]?'
)
_WHETHER = "是否"
_SUMS = frozenset({"小计", "合计"})
_GROUP_OF_COUNTS = lazy_re(".*(?:情况|信息)|(?:参加)?(?:闭会期间|代表|履职)?活动")
_HOLDS = lazy_re("^(?:召开|举办|开展|组织)")
_GROUP_OF_COLUMNS = lazy_re(".*(?:情况|信息)")
_WITH_UNIT = lazy_re(
    r"(?P<words>.+?)(?:(?P<trailing>[人户场]次|[次件条户])?数?)(?:[（(](?P<bracketed>\w{1,2})[）)])?"
)
_COUNTS = lazy_re("[（(](?:[人户场]次|[个次件条起户期份项])[）)]")


@dataclass(frozen=True)
class HeadingReader:
    """Matches a list's headings to one register's counts, or its `columns` visible to the user."""

    listed: ListedRegister
    columns: Mapping[str, ListColumn]
    frame: CountedYears
    title: str = ""
    only_offered: frozenset[str] = frozenset()

    def own_link(self, headings: Sequence[str]) -> str:
        """Return the source for a heading that is exactly a column's name or choice, or OPEN."""
        if not headings or not all(map(_HARMLESS.fullmatch, _BRACKETS.findall("".join(headings)))):
            return OPEN
        *upper, last = map(bare_label, headings)
        is_grouped = all(map(_GROUP_OF_COLUMNS.fullmatch, upper))
        name = self._column_called("".join((*upper, last)))
        name = name or (self._column_called(last) if is_grouped else "")
        name = name or self._column_under("".join(upper[-1:]), last)
        if name and (self.columns[name].is_number or not _COUNTS.search(headings[-1])):
            return COLUMN + name
        tick = self._tick(self._column_called("".join(upper[-1:])), last, is_grouped=is_grouped)
        return tick or self._tick_as_in_a_title(last)

    def link(self, headings: Sequence[str]) -> str:
        """Return the source that a column's headings clearly ask for, or OPEN if unclear."""
        last = bare_label("".join(headings[-1:]))
        if not headings or _NOT_FILLED.fullmatch(last):
            return NOTHING
        if _SERIAL.fullmatch(last):
            return SERIAL
        if own := self.own_link(headings):
            return OPEN if own.removeprefix(COLUMN) in self.only_offered else own
        if _TOWN.fullmatch(last):
            return TOWN
        if last == "编号":
            return SERIAL
        counts = self._answers(last) if last.startswith(_WHETHER) else self._counts(headings)
        return counts[0] if len(counts) == 1 else OPEN

    def offers(self, headings: Sequence[str]) -> list[str]:
        """Return the column sources that the headings may mean, the likeliest first."""
        words = "".join(map(bare_label, headings)).replace("是否", "")
        scores = {name: _likeness(words, column.labels) for name, column in self.columns.items()}
        is_question = "".join(headings[-1:]).startswith(_WHETHER)
        asking = {
            name for name, column in self.columns.items() if column.labels[0].startswith(_WHETHER)
        }
        ranked = sorted(
            scores, key=lambda name: (is_question and name not in asking, -scores[name])
        )
        columns = [COLUMN + name for name in ranked if scores[name] >= MIN_SHARED_CHARS]
        is_count = kind_of(headings[-1]) is CellKind.NUMBER if headings else False
        counts = [*self._likely_counts(headings)] if is_count else []
        own = [
            *filter(None, [self.own_link(headings)]),
            *(self._counts(headings) if is_count else ()),
            *self._answers(bare_label("".join(headings[-1:]))),
        ]
        return [*dict.fromkeys([*own, *counts[:2], *columns, *counts])][:MAX_OFFERS]

    @property
    def _owner(self) -> Owner | None:
        return sample_owner(self.listed.subject_kind) if self.listed.has_counts else None

    def _column_called(self, words: str) -> str:
        """Return the name of the record column that the heading `words` asks for, or "".

        The register's noun may come first: 建议类别 is the 类别 of a list of suggestions.
        """
        bare = (words.removeprefix(noun) for noun in self.listed.nouns)
        days = (words.replace("时间", "日期"), words.replace("日期", "时间"))
        for wording in filter(None, dict.fromkeys([words, *bare, *days])):
            for name, column in self.columns.items():
                if wording in column.labels:
                    return name
        return ""

    def _column_under(self, upper: str, words: str) -> str:
        """Return the key of the number column for a subheading, or "".

        代表 under 参训人数 is 代表人数; 小计 is the upper heading's own column.
        """
        if words in _SUMS:
            name = self._column_called(upper)
            return name if name and self.columns[name].is_number else ""
        names = {self._column_called(words + pair) for pair in character_pairs(upper)} - {""}
        numbers = [name for name in names if self.columns[name].is_number]
        return numbers[0] if len(numbers) == 1 else ""

    def _tick_as_in_a_title(self, words: str) -> str:
        """Return a source that ticks (√) the rows that `words` would select in a title, or OPEN."""
        for pattern, key, values in wordings_of_conditions(self.listed):
            answers = self.columns[key].answers if key in self.columns else {}
            if values[0] in answers and lazy_re(pattern).fullmatch(words):
                return f"{TICK}{key}={answers[values[0]]}"
        return OPEN

    def _tick(self, upper: str, words: str, *, is_grouped: bool) -> str:
        """Return a source that ticks (√) the rows with one choice (A类 under 办理结果), or OPEN."""
        names = [upper] if upper else [*self.columns] if is_grouped else []
        fitting = [
            f"{TICK}{name}={choice}"
            for name in names
            for choice in self.columns[name].choices
            if words in {choice, bare_label(choice), bare_label(choice).removesuffix("类")}
        ]
        return fitting[0] if len(fitting) == 1 else OPEN

    def _answers(self, question: str) -> list[str]:
        """Return the column sources that answer a yes/no heading (是否…), by choice or count."""
        if not question.startswith(_WHETHER):
            return []
        words = question.removeprefix(_WHETHER).lstrip("为是")
        tick = self._tick("", words, is_grouped=True)
        return [WHETHER + link for link in ([tick] if tick else self._counts([words]))]

    def _has_word_of(self, link: str, headings: Sequence[str]) -> bool:
        """Whether a count's name shares a word with the lowest heading, if that is informative."""
        labels, _ = split_time(headings, self.frame)
        if not (labels and is_informative(bare_label(labels[-1]))):
            return True
        name = link_name(link, self.columns, self.listed.subject_kind)
        return not character_pairs(bare_label(labels[-1])).isdisjoint(character_pairs(name))

    def _counts(self, headings: Sequence[str]) -> list[str]:
        """Return a column source for each statistic that the headings may name."""
        if self._owner is None or kind_of(headings[-1]) is not CellKind.NUMBER:
            return []
        labels, time = split_time([*map(without_item_mark, headings)], self.frame)
        # Where the columns are only periods, the title says what is counted.
        labels = [label.replace("万元", "元") for label in labels or [self._measure_in_title]]
        readings = [labels]
        if _GROUP_OF_COUNTS.fullmatch(bare_label(labels[0])):
            readings.append(labels[-1:])
        if labels[1:] and labels[-1].removesuffix("次数") in labels[0]:  # 出席次数 of 出席人代会
            readings.append(labels[:1])
        for reading in readings:
            # 出席 under 人代会 is 出席人代会.
            codes = self._worded("".join(reading)) or self._worded("".join(reversed(reading)))
            codes = codes or [self._own(figure_for_headings(reading)[0])]
            timed = (time.narrow(code) for code in codes if code)
            if links := [FIGURE + code for code in timed if code and code_for(self._owner, code)]:
                return links
        return []

    @property
    def _measure_in_title(self) -> str:
        return measure_in_title(self.title, self.listed)

    def _own(self, code: str) -> str:
        is_deputy = self.listed.subject_kind is SubjectKind.DEPUTY
        return OF_A_DEPUTY.get(code, code) if is_deputy else code

    def _worded(self, heading: str) -> list[str]:
        """Return the statistic codes that `wordings.tsv` has for a heading, if their unit fits."""
        match = _WITH_UNIT.fullmatch(heading)
        links = figures_worded(self.listed.slug, match["words"]) if match else []
        unit = (match["bracketed"] or match["trailing"] or "") if match else ""
        codes = (link.removeprefix(FIGURE) for link in links)
        units = {"人": "名", "次": "场次"}
        return [c for c in codes if not unit or require_figure(c).unit in {unit, units.get(unit)}]

    def _likely_counts(self, headings: Sequence[str]) -> Iterator[str]:
        labels, time = split_time(headings, self.frame)
        labels = labels or [self._measure_in_title]
        words = "".join(map(bare_label, labels))
        if self._owner is None or not words:
            return
        unit = "".join(_BRACKETS.findall("".join(labels))[-1:])
        guesses = (
            guess
            for wording in dict.fromkeys([words, bare_label(labels[-1])])
            for guess in likely_labels(wording, unit, "", self.title, FIRST_IN_PARAGRAPH)
        )
        for label, probability in guesses:
            # Under a group's heading the classifier may be sure only of that heading.
            is_sure = probability >= LIKELY_PROBABILITY and len(labels) == 1
            for link in links_of_label(label, BlankContext(words, unit)):
                code = "" if link.formula else time.narrow(self._own(link.operands[0].key))
                is_countable = code and code_for(self._owner, code)
                if is_countable and (is_sure or self._has_word_of(FIGURE + code, headings)):
                    yield FIGURE + code


def _likeness(heading: str, labels: Sequence[str]) -> float:
    """Return the share of characters that the heading has in common with the closest label.

    A small bonus for their number breaks ties.
    """
    shared = ((len({*heading} & {*label}), min(len(heading), len(label))) for label in labels)
    return max((size / length + size / 100 for size, length in shared if size > 1), default=0)


def link_name(link: str, columns: Mapping[str, ListColumn], rows: SubjectKind | None = None) -> str:
    """Return a column source's display name in a list of such `rows`; "" for OPEN."""
    if link.startswith(WHETHER):
        name = link_name(link.removeprefix(WHETHER), columns, rows)
        if link.startswith(WHETHER + FIGURE):
            return f"有{name.rpartition('（')[0]}的写“是”"
        return name.replace("打√", "写“是”")
    name, _, choice = link.partition(":")[2].partition("=")
    if link.startswith(FIGURE):
        figure = require_figure(link.removeprefix(FIGURE))
        name = figure.name
        if rows is SubjectKind.DEPUTY:  # a deputy takes part in what the town holds
            name = _HOLDS.sub("参加", name).replace("收到代表", "领衔提出")
        return f"{name}（{figure.unit}）"
    if link.startswith((COLUMN, TICK)) and name in columns:
        return columns[name].labels[0] + (f"为{choice}的打√" if choice else "")
    return {SERIAL: "序号", TOWN: "乡镇名称", NOTHING: "不填", BY_HAND: "各行自己填"}.get(link, "")
