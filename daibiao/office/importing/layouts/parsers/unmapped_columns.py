"""Keeps the cells of unmapped columns for the remark, and reads cancellations from them."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import Any

from daibiao.lib.cell_names import cell_name
from daibiao.lib.cell_text import is_nothing
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing import cells, remarks
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.clerical_columns import is_needless
from daibiao.office.parsing.headings import ColumnHeading, is_auxiliary_heading
from daibiao.office.parsing.lines import LineStanding, UnreadColumn
from daibiao.office.parsing.remarks import ParsedRemark
from daibiao.office.parsing.schemas import SEQ
from daibiao.office.parsing.validation import ValueFlaw

MAX_COLUMNS = 60
MAX_FEW_WORDS = 6
MAX_WORD_LENGTH = 8
MAX_REASON_LENGTH = 24  # characters
_PUT_OFF = (LineStanding.CANCELLED, LineStanding.POSTPONED)
_NOT_HELD = (LineStanding.CANCELLED, LineStanding.PLANNED, LineStanding.POSTPONED)
_STAYED_AWAY = re.compile(r"未到场|没来|没到|爽约")
_FAILED = re.compile(r"失败|[未不]成功|退[汇票回]|撤[销回消]|[中终]止|驳回|关闭|作罢")
_CARRYING_OUT = "成功|到账|支付|付款|发放|打款|拨付|报销|领取|举行|举办|召开|开展|通过|有效"
_SUCCESS_HEADING = re.compile(_CARRYING_OUT)
_NOT_CARRIED_OUT = re.compile(
    rf"(?:[未没待拟不]|暂缓|部分).?(?:{_CARRYING_OUT}|开始|[发付领])|异常|有误|无效|作废|取消|冻结|暂[缓停]"
)
_NOT_DONE = re.compile(
    r"(?:^|[，,；;。\s])([^，,；;。\s]{0,4}(?:没有?能?(?:[开上办搞]成?|接待|走访|去成|组织)|未能?(?:召开|举行|开展|举办)|取消|流会)了?)[。！]?$"
)
_NOT_OPENED = re.compile(
    r"(?:^|[，,；;。])(?:会议?|本次会议?)?(?:未|没|没有|没能|未能)(?:开成?会?|召开|举行|开展|成行|办成)(?:[，,；;。]|$)"
    r"|[（(](?:因[^（()）]{1,8}|已)?(?<![不未])(?:取消|未(?:召开|举行|开展|举办|成行))[）)]$"
)
# informal wording → the standard word
_INFORMAL_WORDS = (
    (re.compile(r"没有?[上讲听学评]成?课?(?=$|[，,。；;])"), "没有举行"),
    (re.compile(r"[推拖挪](?=[到至])"), "推迟"),
)
_REMOVED = re.compile(r"已(移出|移除|退出|取消|作废|删除|撤销)")
_HELD = re.compile(r"[开办搞做]成")
_EXAMINED = re.compile(r"审[查核议]|立案|受理")
MAX_TICK_LENGTH = 8
NAME_AND_REASON_CELLS = 2
_LEFT = frozenset({"移出", "移除", "退出"})
_NEEDS_PARENT = re.compile(
    r"(?:是否|有无)?(?:已经?)?(?:通过|合格|达标|完成)?(?:与否|情况|结果|结论|意见|等次)?(?:时间|日期|年月|年份)?"
)
_SYSTEM_SUFFIX = re.compile(r"(?:名称|描述)?(?:[（(][A-Za-z]+[)）])?$")  # 活动状态名称(stateName)
_WHETHER = re.compile(r"是否(?:已)?(?:为|属于?)?(.{2,6})：(.{1,5})")
_ACTION = re.compile(r"(?:实际|如期)?(?:述职|开展|召开|举行|举办|走访|接待|听取|评议|发放|领取)")
_STATE = re.compile(
    r".{0,6}(?:状态|流程节点|情况|现状|标记|变动|(?:交易|发放|付款|转账|支付|打款|代发|处理)结果|[是与在职任]否)：(.{1,12})"
    r"|.{0,4}(?:状态|现状|状况)：(.{1,40})"
)


class UnmappedColumns:
    """Finds the columns that no field reads, keeps their cells for the remark, lists them.

    `headings` are the unassigned columns, and `taken` the indexes that are read. Headings in
    `noted` are not reported as unread.
    """

    def __init__(
        self,
        body: TableBody,
        headings: Iterable[ColumnHeading],
        taken: set[int],
        noted: Collection[str],
    ) -> None:
        named = {h.column: h for h in headings if h.column not in taken}
        self.columns: list[tuple[int, str]] = []
        self.unread: list[UnreadColumn] = []
        self.passed_over: list[UnreadColumn] = []
        for index in sorted({*named, *_unheaded_columns(body, taken)}):
            heading = named.get(index)
            word = heading.spellings[-1] if heading else ""
            text = " ".join(heading.text.split()) if heading else f"{cell_name(0, index)[:-1]}列"
            filled = sum(raw not in ("", None) for _, raw in body.cells(index))
            if heading and is_auxiliary_heading(word):
                if filled and word not in SEQ:
                    self.passed_over.append(UnreadColumn(text, filled))
            elif filled:
                label = label_of(heading) if heading else text
                self.columns.append((index, label))
                if not is_needless(word) and word not in noted:
                    self.unread.append(UnreadColumn(text, filled, _few_words(body, index), label))
        self._merged = body.filled_down({index for index, _ in self.columns})

    def read_elsewhere(self, headings: Iterable[ColumnHeading]) -> None:
        """Stop reporting these columns as unread, because a rule reads them."""
        elsewhere = {" ".join(heading.text.split()) for heading in headings}
        self.unread = [column for column in self.unread if column.heading not in elsewhere]

    def of(self, at: int, row: Sequence[Any]) -> tuple[str, ...]:
        """Return the unmapped cells of row `at` as "heading：text", merged ones included."""
        if self._merged:
            indexes = range(self.columns[-1][0] + 1)
            row = [self._merged.get((at, index)) or cell_at(row, index) for index in indexes]
        width = len(row)
        return tuple(
            f"{text}：{cells.as_text(row[index])}"
            for index, text in self.columns
            if index < width and _has_value(row[index])
        )


def label_of(heading: ColumnHeading) -> str:
    """Return the words that stand before a column's cells in a remark."""
    text = " ".join(heading.text.split())
    # 是否通过 and 时间 say of what only with 县级验收 over them
    parent = heading.parent if _NEEDS_PARENT.fullmatch(heading.spellings[-1]) else ""
    return "".join(parent.split()) + (_SYSTEM_SUFFIX.sub("", text) or text)


@lru_cache(maxsize=4096)
def extract_state(note: str, *, only_asked: bool, has_state: bool = True) -> str:
    """Return the state in an unmapped cell (状态：已取消), or "".

    With `only_asked`, only yes/no cells such as 是否重复件：是 count, since the register has its
    own state field. Without `has_state`, a failure (交易失败) cancels the line.
    """
    if not only_asked and (match := _STATE.fullmatch(note)) is not None:
        state = match[1] or match[2]
        failed = not has_state and _FAILED.search(state)
        return "取消" if failed or _STAYED_AWAY.search(state) else state
    if asked := _WHETHER.fullmatch(note):
        is_undone = (
            not has_state and parse_yes_no(asked[2]) is False and _ACTION.fullmatch(asked[1])
        )
        return asked[1] if parse_yes_no(asked[2]) else "没有举行" if is_undone else ""
    return _state_from_checkbox(note)


def _state_from_checkbox(note: str) -> str:
    """Return the status implied by an unmapped "heading：yes/no" cell, such as not held; or ""."""
    heading, _, tick = note.partition("：")
    if (
        len(tick) <= MAX_TICK_LENGTH or _EXAMINED.search(heading)
    ) and "fate" in remarks.parse_remark(tick).facts:
        return tick  # 流程节点：代表撤回
    if tick == "是" and (out := _REMOVED.search(heading)):
        return "已退出" if out[1] in _LEFT else out[0]
    return "没有举行" if tick == "否" and _HELD.search(heading) else ""


def take_void_remarks(flaws: list[ValueFlaw], state: str) -> list[ParsedRemark]:
    """Remove the status field's flaws for voiding words (无效, 重复件); return them as remarks."""
    void = []
    for flaw in [flaw for flaw in flaws if flaw.field == state and flaw.note]:
        if (remark := remarks.parse_remark(flaw.note)).standing is LineStanding.VOID:
            void.append(remark)
            flaws.remove(flaw)
    return void


def extract_cancellation(note: str) -> str:
    """Return an unmapped cell's text if it says the event was not held (下雨，取消), or ""."""
    text = note.partition("：")[2]
    return text if remarks.parse_remark(text).standing in _NOT_HELD else ""


def extract_not_held(raw: Any) -> str:
    """Return the part of a cell which says that an event was not held, or ""."""
    match = _NOT_DONE.search(raw) if isinstance(raw, str) else None
    return match[1] if match else ""


def extract_postponement(raw: Any) -> str:
    """Return the cell if it postpones or cancels an event (因暴雨预警改期), or ""."""
    if not isinstance(raw, str):
        return ""
    put_off = len(raw) <= MAX_REASON_LENGTH and remarks.parse_remark(raw).standing in _PUT_OFF
    return raw if put_off else ""


def extract_lone_note(row: Sequence[Any]) -> str:
    """Return the row's note of cancellation if it is the only text beside a name, or ""."""
    filled = [cell for cell in row if cell not in ("", None)]
    alone = len(filled) == NAME_AND_REASON_CELLS < len(row) - 1 and isinstance(filled[-1], str)
    return filled[-1] if alone and remarks.parse_remark(filled[-1]).standing in _PUT_OFF else ""


def was_not_opened(raw: Any) -> bool:
    """Whether the cell says that an event was not held."""
    return isinstance(raw, str) and bool(_NOT_OPENED.search(raw))


@lru_cache(maxsize=4096)
def parse_informal_remark(text: str) -> ParsedRemark:
    """Parse a remark, also understanding colloquial words for cancelled and postponed."""
    written = text
    for pattern, word in _INFORMAL_WORDS:
        written = pattern.sub(word, written)
    remark = remarks.parse_remark(written)
    return remark if written == text else replace(remark, text=text.strip())


def _few_words(body: TableBody, index: int) -> tuple[tuple[str, int], ...]:
    """Return a column's distinct values with their counts if they are few and short; else ()."""
    counts = Counter(body.column(index))
    words = Counter[str]()
    if len(counts) <= MAX_FEW_WORDS + 1:  # beside the empty cell
        for raw in filter(_has_value, counts):
            words[cells.as_text(raw)] += counts[raw]
    are_words = all(len(word) <= MAX_WORD_LENGTH and not word[:1].isdigit() for word in words)
    return tuple(words.most_common()) if are_words else ()


def says_failure(heading: str, word: str) -> bool:
    """Whether a cell under this heading may say that the row's payment or event failed."""
    if _SUCCESS_HEADING.search(heading) and parse_yes_no(word) is False:
        return True
    return bool(_FAILED.search(word) or _NOT_CARRIED_OUT.search(word))


def _has_value(raw: Any) -> bool:
    return raw not in ("", None) and not (isinstance(raw, str) and is_nothing(raw))


def _unheaded_columns(body: TableBody, taken: set[int]) -> Iterable[int]:
    headed = {heading.column for heading in body.header.headings} | body.header.apart
    headed |= {index for index, text in enumerate(body.header.texts) if text}
    width = min(max((len(row) for _, row in body.data()), default=0), MAX_COLUMNS)
    return (index for index in range(width) if index not in headed and index not in taken)
