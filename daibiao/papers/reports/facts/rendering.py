"""Fill a sentence pattern with names, dates and numbers that stay tied to their records."""

import operator
import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any, ClassVar

from daibiao.figures.codes import filter_columns, filtered_code, require_figure
from daibiao.figures.comparisons import AGAINST, GROWTH, MORE
from daibiao.figures.contributions import share_code
from daibiao.figures.needs import Cause
from daibiao.figures.rounding import scale_amount
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.office_wording import TOWN
from daibiao.papers.reports.drafts.draft import Chip, Piece, chip, merge_text
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sentences import Pieces, plain_text
from daibiao.papers.reports.facts.citations import COUNT, Citation
from daibiao.papers.reports.facts.details import MYRIAD
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.patterns import Node, PatternField, PatternGroup, parse
from daibiao.papers.reports.facts.selection import most_varied
from daibiao.papers.reports.facts.store import NOTE, STATED, CitableRecord, ReportFacts
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.values import format_number
from daibiao.records.catalogue import BY_SLUG

Filled = Sequence[Piece] | None  # None: the fact is not known
LISTED_ITEMS = {
    ParagraphLength.SHORT: 2,
    ParagraphLength.USUAL: 3,
    ParagraphLength.LONG: 4,
    ParagraphLength.FULL: 6,
}
MAX_ITEMS_WITHOUT_ETC = 2
MAX_ITEMS_OF_A_GROUP = 8
MIN_SORTED_SHARE = Decimal("0.8")  # with fewer rows sorted, the largest group is not known
_FIGURE = r"(\w+(?:\.\w+)+)"
_COMPARISONS = {"=": operator.eq, ">": operator.gt}
_TOWNS_OWN = lazy_re(r"(?<!全)\{\$place\}(?!人大常委会|委)")
_DOUBLED_STOPS = lazy_re("[，、；：。]{2,}")
_TITLE_MARKS = str.maketrans("", "", "《》")
_STOPS_BY_WEIGHT = "、，；：。"
MIN_TELLING_GROWTH = 10  # per cent


@dataclass
class PatternRenderer:
    """Fills sentence patterns with live values (chips) from the records.

    Bare placeholders refer to the record `case`; `cited` are the records already mentioned. With
    `field`, lists hold only the records of that policy area. `highlights` are the names of the
    paper's highlights. `group` are the records that share the sentence, in order of time. `screen`
    may change a quoted detail, or return None to treat it as unknown.
    """

    facts: ReportFacts
    length: ParagraphLength = ParagraphLength.USUAL
    case: CitableRecord | None = None
    cited: Collection[tuple[str, int]] = ()
    field: str = ""
    highlights: Sequence[str] = ()
    group: Sequence[CitableRecord] = ()
    screen: Callable[[Chip], Chip | None] | None = None
    _takes_etc: bool = False  # whether the latest list ends in 等

    def render(self, pattern: str) -> Pieces:
        """Return the filled pattern as text and live values; () if a required value is unknown."""
        filled = merge_text(self._fill(parse(self.in_office_words(pattern))) or ())
        tidy = [_DOUBLED_STOPS.sub(_heaviest, p) if isinstance(p, str) else p for p in filled]
        if tidy and isinstance(tidy[0], str):
            tidy[0] = tidy[0].lstrip("，、；")
        return merge_text(tidy)

    def in_office_words(self, pattern: str) -> str:
        """Return a pattern reworded for the type of office: town, street or county.

        `{$place}党委` becomes 街道党工委 in a street. In a county's paper `{$place}` becomes
        "townships" (乡镇), since the records are theirs.
        """
        scope = self.facts.scope
        if scope.town:
            return scope.wording(pattern.replace("{$place}", TOWN))
        return _TOWNS_OWN.sub("乡镇", pattern)

    def _fill(self, node: Node) -> Filled:
        if isinstance(node, PatternField):
            return self.placeholder(node.name)
        if isinstance(node, PatternGroup):
            filled = (pieces for pieces in map(self._all, node.alternatives) if pieces is not None)
            return next(filled, [] if node.is_optional else None)
        return [node]

    def _all(self, nodes: Sequence[Node]) -> Filled:
        pieces: list[Piece] = []
        for node in nodes:
            if (filled := self._fill(node)) is None:
                return None
            pieces += filled
        return pieces

    def placeholder(self, name: str) -> Filled:
        """Return one placeholder's content; None if unknown. Raises KeyError for a bad name."""
        for syntax, fill in self._SYNTAX:
            if match := syntax.fullmatch(name):
                return fill(self, *match.groups())
        raise KeyError(name)

    def _comparison(self, left: str, sign: str, right: str) -> Filled:
        first, second = self._operand(left), self._operand(right)
        is_true = first is not None and second is not None and _COMPARISONS[sign](first, second)
        return [] if is_true else None

    def _operand(self, name: str) -> Any:
        if name.endswith(f":{COUNT}"):
            return self.facts.total(name.partition(":")[0])
        if name == "told_follow_ups":  # the most that one earlier case has
            return max(map(len, map(self.facts.scope.handed_over, self.cited)), default=0)
        if "." in name:
            return self.facts.number(require_figure(name).code)
        return int(name if name.isdecimal() else plain_text(self._detail(name) or ()) or 0)

    def _condition(self, sign: str, name: str) -> Filled:
        return [] if (self.placeholder(name) is None) == (sign == "!") else None

    def _word(self, name: str) -> Filled:
        word = self.facts.scope_words[name]
        return [word] if word else None

    def _highlights(self) -> Filled:
        *first, last = self.highlights or ("",)
        if not last:
            return None
        return ["、".join(first) + "和" + last] if first else [last]

    def _increase(self, code: str) -> Filled:
        """Fill in a statistic's rise since last year; None if small or last year is incomplete."""
        if not self.facts.is_comparable(code):
            return None
        growth, more = (f"{code}{AGAINST}{change}" for change in (GROWTH, MORE))
        self.facts.count_figures([growth, more])
        return (
            self._figure(more) if (self.facts.number(growth) or 0) >= MIN_TELLING_GROWTH else None
        )

    def _new_term(self) -> Filled:
        """Return [] if the session that hears the report opens a term of office, else None."""
        first = "<{coming_session:opening}|{!coming_session:count}{last_session:next_opening}>"
        return None if self._fill(parse(first)) is None else []

    def _etc(self) -> Filled:
        return ["等"] if self._takes_etc else None

    def _town(self) -> Filled:
        return [chip(TOWN_FIGURE, self.facts.scope.place.name)]

    def _figure(self, code: str) -> Filled:
        """Fill in a statistic's value, large sums in 10,000s (万); None if unknown or zero.

        Zero is never written, since it may only mean that the register is not kept.
        """
        unit, value = require_figure(code).unit, self.facts.number(code)
        if not value:
            return None
        if code in self.facts.stated:
            return self._stated_total(code)
        if unit == "元" and value >= MYRIAD:
            amount = Chip(code, format_number(scale_amount(value, MYRIAD)), "万")
            return ["至少", amount, "万"] if self.facts.assessed(code).gaps else [amount, "万"]
        return self._counted(code, value)

    def _stated_total(self, code: str) -> Filled:
        if code in self.facts.confirmed_totals:
            return [Chip(code, format_number(Decimal(self.facts.answer(code))))]
        return self._stated("value", code)

    def _counted(self, code: str, value: Decimal) -> Filled:
        """Fill in a count, with "at least" (至少) or "over" (余) if it is incomplete or rounded."""
        number, gaps = Chip(code, format_number(value)), self.facts.assessed(code).gaps
        if not gaps:
            return [number]
        is_round = value % 10 == 0 and all(gap.cause is Cause.ROUNDED for gap in gaps)
        return [number, "余"] if is_round else ["至少", number]

    def _cell(self, code: str) -> Filled:
        """Fill in a statistic for a table cell, where a known zero is written; None if unknown."""
        if code in self.facts.stated:
            return self._stated_total(code)
        value = self.facts.number(code)
        return None if value is None else self._counted(code, value)

    def _share(self, part: str, whole: str) -> Filled:
        return self._figure(str(share_code(part, whole)))

    def _figure_of_case(self, code: str, column: str, detail: str) -> Filled:
        name = self.facts.words(self.case, detail) if self.case else ""
        part = filtered_code(code, {column: name})
        return self._figure(part) if part != code else None

    def _largest_groups(self, code: str, field: str) -> Filled:
        figure, total = require_figure(code), self.facts.number(code)
        column = next(column for column in filter_columns(figure) if column.field == field)
        values = column.choices.values if column.choices else []
        parts = {filtered_code(code, {field: value}): value for value in values}
        self.facts.count_figures(parts)
        sizes = {part: self.facts.number(part) or 0 for part in parts}
        if not total or sum(sizes.values()) < total * MIN_SORTED_SHARE:
            return None
        named = [part for part in parts if sizes[part] > 1 and parts[part] != "other"]
        largest = sorted(named, key=lambda part: -sizes[part])[: LISTED_ITEMS[self.length]]
        return _enumerate(
            [
                [
                    f"{column.label(parts[p])}（",
                    Chip(p, format_number(sizes[p])),
                    f"{figure.unit}）",
                ]
                for p in largest
            ]
        )

    def _count(self, kind: str) -> Filled:
        if self.facts.written_up.covers(BY_SLUG.get(KINDS[kind].register_slug)):
            return None
        total = self.facts.total(kind)
        return [Chip(Citation(kind, COUNT).code, str(total))] if total else None

    def _list(self, only_new: str, kind: str, detail: str, limit: str | None) -> Filled:
        facts, records = self.facts, self.facts.candidates(kind)
        records = [r for r in records if not self.field or facts.field_of(r) == self.field]
        if detail == "topic" or kind == "report_meeting":  # the patterns for news tell those
            records = [record for record in records if not facts.is_news(record)]
        if detail == "topic" and only_new and "deed" in KINDS[kind].details:
            records = [record for record in records if not facts.words(record, "deed")]  # no noun
        if detail not in KINDS[kind].details:
            raise KeyError(detail)
        earlier = [r for r in records if only_new and r.address in self.cited]
        named = {facts.words(record, detail) for record in earlier}
        rest = [record for record in records if record not in earlier]
        items: dict[CitableRecord, Chip] = {}
        for record in most_varied(sorted(rest, key=facts.is_starred, reverse=True), facts, earlier):
            item = facts.cite(record, detail)
            if item and not _is_named(item.text, named, detail):
                named.add(item.text)
                items[record] = item
            if len(items) == int(limit or LISTED_ITEMS[self.length]):
                break
        if detail == "topic" and (plain := {r: i for r, i in items.items() if "、" not in i.text}):
            items = plain  # a topic that is a list itself would run into its neighbours
        if len(items) > 1 and all(item.is_number for item in items.values()):
            return None  # 提出意见2、1条
        different = len({facts.words(record, detail) for record in rest})
        self._takes_etc = different > min(len(items), MAX_ITEMS_WITHOUT_ETC)
        return _enumerate([[items[record]] for record in rest if record in items])

    def _stated(self, detail: str, code: str) -> Filled:
        fact = self.facts.stated.get(code)
        return self._cite(CitableRecord(STATED, fact) if fact else None, detail)

    def _deputys_answer(self, question: str) -> Filled:
        return self._stated("value", self.facts.scope.deputy_prefix + question)

    def _group_details(self, of_note: str | None, detail: str) -> Filled:
        """List a field's distinct values in `group`, and note whether "etc." (等) must follow."""
        cite = self.facts.cite_note if of_note else self.facts.cite
        chips = [cite(record, detail) for record in self.group]
        different = [*{item.text: item for item in chips if item}.values()]
        self._takes_etc = not all(chips) or len(different) > MAX_ITEMS_OF_A_GROUP
        return _enumerate([[item] for item in different[:MAX_ITEMS_OF_A_GROUP]])

    def _shared_detail(self, detail: str) -> Filled:
        values = {self.facts.words(record, detail) for record in self.group}
        return self._cite(self.group[0], detail) if len(values) == 1 else None

    def _note(self, detail: str) -> Filled:
        if self.case and (cited := self.facts.cite_note(self.case, detail)):
            return [cited]
        scope = self.facts.scope
        note = self.facts.notes.get((scope.register_slug, scope.row or 0))
        return self._cite(CitableRecord(NOTE, note) if note else None, detail)

    def _passage(self) -> Filled:
        passage = self.facts.passage_of(self.case) if self.case else None
        return [passage] if passage else None

    def _detail(self, detail: str) -> Filled:
        return self._cite(self.case, detail)

    def _cite(self, record: CitableRecord | None, detail: str) -> Filled:
        cited = self.facts.cite(record, detail) if record else None
        if cited and self.screen:
            cited = self.screen(cited)
        return [cited] if cited else None

    _SYNTAX: ClassVar[tuple[tuple[re.Pattern[str], Callable[..., Filled]], ...]] = (
        (lazy_re(r"\?([\w.:]+)([=>])([\w.:]+)"), _comparison),
        (lazy_re(r"([?!])(.+)"), _condition),
        (lazy_re(r"\$highlights"), _highlights),
        (lazy_re(r"\$(\w+)"), _word),
        (lazy_re("等"), _etc),
        (lazy_re("passage"), _passage),
        (lazy_re("new_term"), _new_term),
        (lazy_re(re.escape(TOWN_FIGURE)), _town),
        (lazy_re(_FIGURE), _figure),
        (lazy_re(f"more {_FIGURE}"), _increase),
        (lazy_re(r"answer (\w+)"), _deputys_answer),
        (lazy_re(f"cell {_FIGURE}"), _cell),
        (lazy_re(f"{_FIGURE}%{_FIGURE}"), _share),
        (lazy_re(rf"{_FIGURE}@(\w+)=(\w+)"), _figure_of_case),
        (lazy_re(rf"{_FIGURE} by (\w+)"), _largest_groups),
        (lazy_re(rf"stated (\w+) {_FIGURE}"), _stated),
        (lazy_re(r"all (note )?(\w+)"), _group_details),
        (lazy_re(r"shared (\w+)"), _shared_detail),
        (lazy_re(r"note (\w+)"), _note),
        (lazy_re(rf"(\w+):{COUNT}"), _count),
        (lazy_re(r"(other )?(\w+):(\w+)(?:\*(\d))?"), _list),
        (lazy_re(r"(\w+)"), _detail),
    )


def _is_named(words: str, named: Collection[str], detail: str) -> bool:
    """Whether `words` is already in `named`; topics also match if one contains the other.

    《水法》 and 水法贯彻实施 are one topic; 王建 and 王建国 are two names.
    """
    if detail != "topic":
        return words in named
    bare = words.translate(_TITLE_MARKS)
    others = filter(None, (other.translate(_TITLE_MARKS) for other in named))
    return any(bare in other or other in bare for other in others)


def _heaviest(stops: re.Match[str]) -> str:
    """Return the strongest of adjacent punctuation marks, left by an omitted optional clause."""
    return max(stops[0], key=_STOPS_BY_WEIGHT.index)


def _enumerate(items: Sequence[Sequence[Piece]]) -> Filled:
    """Join the items with the list comma (、), except between titles in 《》; None if empty."""
    pieces: list[Piece] = []
    for item in items:
        are_titles = plain_text(pieces).endswith("》") and plain_text(item).startswith("《")
        if pieces and not are_titles:
            pieces.append("、")
        pieces += item
    return pieces or None
