"""Classify a table's rows as data, or as totals, notes, signatures and the like."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from daibiao.lib import dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import DAY_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_chinese
from daibiao.lib.sheets import Sheet
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.tables.headers import TableHeader, is_known
from daibiao.office.parsing.cells import EMPTY_MARKS
from daibiao.office.parsing.lines import RowKind
from daibiao.office.parsing.schemas import EXAMPLES
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.words import plain_cell

_TOTAL = re.compile(
    r"^((?:全[年镇乡县村]|年度|本年)?(?:合计|总计|共计|累计|总数)|共|[一总拢统合]共|全部|总数|通共|合在一起|计$|[Tt]otal|TOTAL|总合计|汇总|合计数|总和|"
    r"(?:[年月期季][底末]|本[年月期季]|现有?|账面)(?:余额|结余|结存)|(?:结转|转入?)(?:下|次)[年期月页]度?|过次页|承前页|承上页)"
    r"([:：（(共]|$|\d)"
)
_SUBTOTAL = re.compile(
    r"^(小计|本月合计|本月小计|本页合计|本页小计|本季度?合计|本季度?小计|本村合计|本村小计|本年累计|月计|页计|本月计|"
    r"(?:[本当][日月季年期](?:发生额?|合计|小计|累计)(?:额|数|发生额)?(?:及[余结][额存])?)|[日月季年]结|"
    r"季度合计|.{1,8}(小计|合计))([:：（(共]|$|\d)"
)
_COUNTS = re.compile(
    r"^(应到|实到|请假|缺席|出席|未到|出席率|到会|病假|事假|领取|领款|发放|参加)(人数|合计|数|小计)?[:：]?$"
    r"|^(?:总体?|全[镇乡])?(?:平均(?:值|数|分|得票)?|均值)[:：]?$"
)
_MEAN = "均"
_SIGNATURE = re.compile(
    r"^(填表人?|制表人?|填报人|审核人?|审批人?|经办|制单|负责人|单位负责人|主要负责人|分管领导|经办人|记录人|登记人|统计人|"
    r"复核人?|会计|出纳|联系人|单位领导|签字|制单人?|校对|报送人|填写人|领导签字|填表日期|制表日期|填报时间|联系电话|联系方式)(（[^）]*）)?[:：]"
)
_LABELLED = re.compile(r"([㐀-鿿]{2,8})[:：](.{0,12})")
_NOTE = re.compile(
    r"^(注|备注|说明|附注|填表说明|填写说明|注意|备考|附|注释|标准|图例|符号说明|★|※|\*)\s*[:：\d一1.、]|^(注释|填表说明)|^[（(].{2,40}[)）]$"
)
_FILL_IN = re.compile(
    r"填报单位|填表单位|制表单位|报送单位|编制单位|统计单位|填报日期|填报时间|统计截止|统计时间|截止时间|截止日期|制表时间|制表日期|填表日期|"
    r"^(单位|时间|年度|日期|单位名称|乡镇|填报人|金额单位|所属年度|报表日期|镇（乡）)(（[^）]*）)?[:：]|单位[:：](人|元|万元|条|件)"
)
_EXAMPLE = re.compile(
    r"填[写报表](示例|示范|样例|范例|样式|样本|样板|范本|参考)|[按照依]此(样式?|格式|例)填|(示例|样例|范例|示范)(行|，|,|$)|请勿删除|(填表|举例)(示例|说明)"
    r"|^[（(【\[](?:示?例|样例?|示范|范例|举例)[)）】\]]"
)
_PLACEHOLDER = re.compile(
    r"[×xX＊*某○]{2}|某某|张三|（写明|（填写|^.某(?:$|[—－、/和与-].某)|^因?某[村镇乡县组站人事]"
    r"|^[年yY]+[-/.]?[月mM]+[-/.]?[日dD]+$"
)
_COUNT = re.compile(r"[￥¥]?[\d,.]+(%|元|万元|人次|人|条|次|件|户|块|张)?")
_SIDES = frozenset("借贷平")
_DAY = lazy_re(DAY_IN_CELL)
_ADDS_UP = re.compile(r"[以上全年镇乡本]{0,3}[合总共累计和汇加算]{2,3}[数额值量项栏行]?")  # 总合
_SUMS = ("合计", "总计", "共计")
_HINT = re.compile(r"[例样勿×xX＊*某○示张写]")  # a character of all that follows, for a quick look
LABEL_LENGTH_LIMIT = 30
_COLUMN_MARK_LABELS = ("栏次", "栏号", "列次", "列号", "栏目", "栏序", "序列")
_FIRST_MARKS = frozenset({"甲", 1, "1", "（1）", "(1)", *_COLUMN_MARK_LABELS})
_STEMS = "甲乙丙丁戊己庚辛壬癸"
MIN_COUNTED = 4
_IN_ORDER = re.compile(rf"^[（(][{ONE_TO_TEN}]+[)）]")
_ORDINAL = re.compile(
    r"^(第?\d{1,5}|[一二三四五六七八九十百零〇]{1,6}|[（(]?\d{1,4}[)）]|[①-⑳])[.、．号]?$"
)


@dataclass
class RowClassifier:
    """Classifies the rows under one header."""

    header: TableHeader
    hints: frozenset[str] = frozenset()
    words: tuple[int, ...] = ()  # where the last line of data had its first two

    def scan_for_examples(self, values: Iterable[Any]) -> None:
        """Collect the values of a chunk that might mark an example row."""
        texts = [text for text in values if type(text) is str and len(text) < LABEL_LENGTH_LIMIT]
        hints = filter(_HINT.search, texts)
        self.hints = frozenset(t for t in hints if _EXAMPLE.search(t) or _PLACEHOLDER.search(t))

    def __post_init__(self) -> None:
        self.seq = self.header.seq
        self.first = next(((i, text) for i, text in enumerate(self.header.texts) if text), None)

    def repeats(self, row: Sequence[Any]) -> bool:
        """Whether the row repeats the header."""
        if self.first is None:
            return False
        first, word = self.first
        if first >= len(row) or not isinstance(row[first], str) or row[first].strip() != word:
            return False
        texts = [str(value).strip() if value not in ("", None) else "" for value in row]
        pairs = [(a, b) for a, b in zip(texts, self.header.texts, strict=False) if a and b]
        if any(plain(a) not in plain(b) and plain(b) not in plain(a) for a, b in pairs):
            return False  # 哪一级 where 选区 stood: what follows is a table of its own
        same = sum(a == b for a, b in pairs)
        return same >= 0.8 * sum(bool(text) for text in self.header.texts)

    def learn(self, row: Sequence[Any]) -> None:
        """Remember where a data row has text, for the fast test in `is_surely_data`."""
        # a number where the header has its first word does not repeat it
        if self.seq or type(row[0]) is not float or (self.first and self.first[0]):
            return
        words = [at for at, value in enumerate(row) if type(value) is str and value[:1].isalpha()]
        self.words = tuple(words[:2]) if len(words) > 1 else ()

    def is_surely_data(self, row: Sequence[Any]) -> bool:
        """Whether a row starts with a number and has text where the last data row did; fast."""
        if not self.words or len(row) <= self.words[1] or type(row[0]) is not float:
            return False
        for at in self.words:
            if type(word := row[at]) is not str or not word[:1].isalpha():
                return False
        return self.hints.isdisjoint(row)

    def kind(self, row: Sequence[Any]) -> RowKind:
        """Classify a row as data, total, note etc.; it must not be a repeat of the header."""
        # most are filled: what is true at once need not be compared
        filled = [value for value in row if value or (value != "" and value is not None)]
        if not filled:
            return RowKind.BLANK
        first = filled[0]
        if first in EMPTY_MARKS and EMPTY_MARKS.issuperset(filled):
            return RowKind.BLANK
        text = remove_spaces(first) if isinstance(first, str) else ""
        if len(filled) == 1:
            return self._single_cell_kind(text, first)
        special = self._special(text, filled) if text else None
        if special := special or self._total_inside(filled):
            return special
        return RowKind.EXAMPLE if self._is_example(row, filled) else RowKind.DATA

    def _special(self, text: str, filled: list[Any]) -> RowKind | None:
        if len(text) > 60 and len(filled) > 3:
            return None
        if kind := total_kind(text):
            return kind
        if _COUNTS.match(text) and all(map(_is_count, filled[1:])):
            return RowKind.NOTE if _MEAN in text else RowKind.TOTAL  # nothing adds up to a mean
        if are_signatures(filled):
            return RowKind.SIGNATURE
        return margin_kind(text) if len(filled) <= 4 or _SIGNATURE.match(text) else None

    def _total_inside(self, filled: list[Any]) -> RowKind | None:
        """Classify a row with a single word among numbers (5 | 合计 | 40) as a total, or None.

        Dates and a ledger's 借, 贷, 平 do not count as words. A row of averages is a note.
        """
        only = ""
        for value in filled:
            if isinstance(value, str) and (value[:1].isalpha() or not _is_count(value)):
                if value in _SIDES or _DAY.fullmatch(value):
                    continue
                if only:
                    return None  # asked of every row: a line of data has two words soon
                only = value
        if _MEAN in only and _COUNTS.match(remove_spaces(only)):
            return RowKind.NOTE
        adds_up = self.seq is not None and _ADDS_UP.fullmatch(remove_spaces(only))
        if only == filled[0] and (adds_up or only.startswith(_SUMS)):
            return total_kind(remove_spaces(only)) or RowKind.TOTAL  # where lines have their number
        return total_kind(remove_spaces(only)) if only else None

    def _single_cell_kind(self, text: str, value: Any) -> RowKind:
        if isinstance(value, int | float) or _ORDINAL.match(text):
            return RowKind.NUMBERED_EMPTY
        if _IN_ORDER.match(text):
            return RowKind.SECTION
        return total_kind(text) or margin_kind(text) or RowKind.SECTION

    def _is_example(self, row: Sequence[Any], filled: list[Any]) -> bool:
        seq = self.seq
        if (
            seq is not None
            and seq < len(row)
            and isinstance(row[seq], str)
            and plain_cell(row[seq]).strip("（）()【】[]") in EXAMPLES
        ):
            return True
        if self.hints.isdisjoint(filled):
            return False
        texts = [text for text in filled if type(text) is str and len(text) < LABEL_LENGTH_LIMIT]
        if any(map(_EXAMPLE.search, texts)):
            return True
        is_named = plain_cell(str(filled[0])) in EXAMPLES  # 填法 where others have their number
        return sum(map(bool, map(_PLACEHOLDER.search, texts))) + is_named >= 3


def margin_kind(text: str) -> RowKind | None:
    """Return the kind of a signature, note or fill-in line; None for other text."""
    if _SIGNATURE.match(text):
        return RowKind.SIGNATURE
    if _NOTE.match(text) and len(text) > 3:
        return RowKind.NOTE
    return RowKind.FILL_IN if _FILL_IN.search(text) else None


def is_margin_line(row: Sequence[Any]) -> bool:
    """Whether the row is a note, a signature or a line to fill in, whatever table it belongs to."""
    first = next((remove_spaces(cell) for cell in row if isinstance(cell, str) and cell), "")
    has_label = ":" in first or "：" in first  # without one, 填报单位 heads a column
    return (has_label and margin_kind(first) is not None) or are_signatures(row)


def are_signatures(row: Sequence[Any]) -> bool:
    """Whether the row only signs and dates the document: 造册人：马仲林 | 看过：杨生贵.

    A label that is a known heading makes it data instead.
    """
    first = next((value for value in row if value not in ("", None)), None)
    if not isinstance(first, str) or not _LABELLED.fullmatch(remove_spaces(first)):
        return False  # asked of every row
    texts = [remove_spaces(str(value)) for value in row if value not in ("", None)]
    signed = [match for text in texts if (match := _LABELLED.fullmatch(text))]
    days = [text for text in texts if not _LABELLED.fullmatch(text) and _is_day(text)]
    return len(signed) + len(days) == len(texts) > 1 and all(
        not is_known(who[1]) and (not who[2] or may_be_a_name(who[2]) or _is_day(who[2]))
        for who in signed
    )


def _is_day(text: str) -> bool:
    return text[-1:] in "日号" and bool(dates.read_text(text).days)


def _is_count(value: Any) -> bool:
    if isinstance(value, str) and value[:1].isalpha():
        return False  # hot path: the first character usually decides
    return isinstance(value, int | float) or bool(_COUNT.fullmatch(remove_spaces(str(value))))


def total_kind(text: str) -> RowKind | None:
    """Return TOTAL for words like 合计, SUBTOTAL for words like 小计, else None."""
    if _TOTAL.match(text):
        return RowKind.TOTAL
    return RowKind.SUBTOTAL if _SUBTOTAL.match(text) else None


def is_fill_in(text: str) -> bool:
    return bool(_FILL_IN.search(remove_spaces(text)))


def is_column_numbering(row: Sequence[Any]) -> bool:
    """Whether a row only numbers the columns: 1 2 3 4, or 甲 1 2 3."""
    filled = [
        remove_spaces(str(value)).removesuffix(".0") for value in row if value not in ("", None)
    ]
    has_label = bool(filled) and filled[0] in _COLUMN_MARK_LABELS
    filled = filled[has_label:]
    stems = [text for text in filled if text in _STEMS]
    counted = [text.strip("（）()") for text in filled if text not in _STEMS]
    in_order = stems == [*_STEMS[: len(stems)]]
    numbers = [str(i + 1) for i in range(len(counted))]
    return len(filled) >= (1 if has_label else MIN_COUNTED) and in_order and counted == numbers


def without_column_marks(sheet: Sheet) -> Sheet:
    """Return the sheet with official forms' column-numbering rows (甲 1 2 3) emptied."""
    marked = [
        at for at, row in enumerate(sheet.rows) if _begins_marks(row) and is_column_numbering(row)
    ]
    if not marked:
        return sheet
    return replace(sheet, rows=[[] if at in marked else r for at, r in enumerate(sheet.rows)])


def _begins_marks(row: Sequence[Any]) -> bool:
    first = row[0] if row else ""  # asked of every row: most begin with a cell that says something
    if first in ("", None):
        first = next((value for value in row if value not in ("", None)), "")
    return first in _FIRST_MARKS


def ordinal(text: str) -> int | None:
    """Return the value of a serial number in digits or Chinese numerals; None for other text."""
    bare = remove_spaces(text).strip(".、．号（）()第")
    return int(bare) if bare.isdigit() else to_chinese(bare)
