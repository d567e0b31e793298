"""Read a table as a form: what each cell is for, by its full row and column headings."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import lru_cache

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.tables.card_names import card_names
from daibiao.text.prose.cells import Cell, cells_of, is_blank_cell, is_number, lines_above_table
from daibiao.text.prose.lexicon.vocabulary import Role, words_of

_BRACKETED = lazy_re(r"[（(][^（()）]*[）)]|[：:]$")
_COUNTS = lazy_re(r"[（(][万亿]?(?:[人户场]次|[人名个次件条起户场期份项票元%％])[）)]|[数率票额]$")
_DATE = lazy_re(r"(?:时间|日期|年月日?|期限)$")
_PERCENT = lazy_re("[%％]|百分[比点之数]")
_SERIAL = lazy_re("[序编]号")
_TEXT = lazy_re(
    r"(?:[姓户村]名|名称|性别|(?<!少数)民族|职[务业称]|学历|文化程度|政治面貌|籍贯|[住地]址"
    r"|地点|位置|电话"
    r"|手机|联系方式|号码?|代码|邮箱|单位|部门|专业|院校|标题|题目|案由|内容|主题|结果|签[字名]|盖章"
    r"|(?:负责|联系|填[表报]|审核|经办|承办|领衔|主持|记录|述职|建议)人|(?:领衔|附议|联名)代表"
    r"|所[在属].{1,4}|类[别型]|简历|照片|事迹|备注|说明|原因|措施|提出的建议"
    r"|(?:主席团|审[核批]|党委|人大|办理|小组)意见)$|^(?:乡镇|街道|乡镇街道|选区)$|^是否"
)
_TOWN = lazy_re("(?:填报)?单位(?:名称)?|(?:乡镇|街道|乡镇街道)(?:名称)?")
_NAMING = lazy_re("名称$|姓名$|村名?$|^(?:代表|代表之家|代表小组|小组|站点|项目)$")
_NAMELIKE_HEADINGS = frozenset({"年龄", "年度", "党派", "文化", "代表团", "关系", "应发", "金额"})
_TOTAL = lazy_re("[合总]计")
_OFFICE_LABEL = (
    r"(?m)(?<![\u4e00-\u9fff])"
    r"(?:填[报表]单位|单位名称|乡镇(?:[（(]街道[）)])?)(?:[（(][盖公]?章[）)])?[：:]"
)
_KIND_OF_TOWN = lazy_re(
    rf"{_OFFICE_LABEL}(?P<gap>\s*(?:镇[（(]乡[）)]|乡[（(]镇[）)]|[镇乡]))(?=人大)"
)
# Nothing follows it but spaces, and then the line's end, a seal's place, a year or the next label.
_UNFILLED_OFFICE = lazy_re(
    f"{_OFFICE_LABEL}"
    r"(?=[ \u3000\xa0]*(?:$|[（(][盖公]?章|(?<=\s)\d{4}年"
    r"|(?:填[报表]|审核|负责|联系|单位|日期|时间|统计)\w{0,3}[：:]))"
)
_TICK_BOX = lazy_re("[□☐☑]")
_FORMS = ("表", "卡", "册", "清单")
_REMARKS = frozenset({"注", "附注"})
_LABEL_ENDS = ("：", ":")
MAX_LABEL_CHARS = 20


class CellKind(StrEnum):
    NUMBER = "number"
    DATE = "date"
    TEXT = "text"


@dataclass(frozen=True, kw_only=True)
class FormSlot:
    """A table cell that holds a blank or a number, at `start:end` of the text.

    `beside` are its row's labels and `above` its column's headings, from the top. On a card (a
    table of label and value pairs) a cell has only the label before it. `named_by` is the heading
    over its row's name. A row that `is_nameless` has a blank there, and one that `is_alone` is the
    only one of its list. `card_name` is the name that the card is about: "" if left blank, None if
    the form asks for none. A row that `names_person` has a column for somebody's name.
    """

    start: int
    end: int
    text: str
    line: int
    column: int
    beside: tuple[str, ...] = ()
    above: tuple[str, ...] = ()
    named_by: str = ""
    is_nameless: bool = False
    is_alone: bool = False
    card_name: str | None = None
    names_person: bool = False

    @property
    def is_blank(self) -> bool:
        return is_blank_cell(self.text)

    @property
    def label(self) -> str:
        """The nearest column heading; the row's label if there is none or it is just 内容."""
        is_of_row = not self.above or (self.above[-1] == "内容" and self.beside)
        return "".join((self.beside if is_of_row else self.above)[-1:])

    @property
    def kind(self) -> CellKind:
        return kind_of(self.label)

    @property
    def name(self) -> str:
        """茶山村代表之家 · 接待情况 · 接待日（次）"""
        return " · ".join((*self.beside, *self.above))

    @property
    def is_total(self) -> bool:
        return bool(self.above) and any(map(names_total, self.beside))

    @property
    def asks_for_town(self) -> bool:
        is_own = self.is_alone or not self.above
        return is_own and names_town(self.label) and not self.is_total

    @property
    def is_spare(self) -> bool:
        """Whether the cell is in an unused row of a list: one of several rows, with no name."""
        return self.is_nameless and not self.is_alone

    @property
    def is_of_relative(self) -> bool:
        """Whether the cell's row is about another person than the form is, such as a relative."""
        return self.names_person and self.card_name is not None

    def counts_nobody(self, *, has_subject: bool) -> bool:
        """Whether the cell must stay empty because its row or form does not say whom to count.

        A list's only row needs no name: under 乡镇 it is the town's, and under 姓名 that of the
        deputy whom the paper is about (`has_subject`).
        """
        is_own = names_town(self.named_by) or (has_subject and _NAMING.search(self.named_by))
        if self.is_of_relative or (self.card_name == "" and not has_subject):
            return True
        return self.is_nameless and not (self.is_alone and is_own)


def bare_label(label: str) -> str:
    """Return a label without spaces, bracketed remarks such as （盖章） and a final colon."""
    return _BRACKETED.sub("", "".join(label.split()))


def names_town(label: str) -> bool:
    return bool(_TOWN.fullmatch(bare_label(label)))


def unfilled_offices(text: str) -> list[tuple[int, int]]:
    """Return the spans for the town's name after each empty "reporting office" (填报单位) label.

    A label followed by a blank is not empty. In 填报单位： 镇（乡）人大主席团 the span covers the
    gap and 镇（乡）.
    """
    empty = ((match.end(), match.end()) for match in _UNFILLED_OFFICE.finditer(text))
    return [*empty, *(match.span("gap") for match in _KIND_OF_TOWN.finditer(text))]


def names_total(label: str) -> bool:
    return bool(_TOTAL.fullmatch("".join(label.split())))


def is_footnote(label: str) -> bool:
    """Whether a row's label is a remark on the form (联系电话：8921345) rather than a count."""
    name, colon, _ = label.replace(":", "：").partition("：")
    return bool(colon) and (name.strip() in _REMARKS or kind_of(name) is not CellKind.NUMBER)


def is_note_of_form(text: str, offset: int) -> bool:
    """Whether `offset` lies below the last table of a paper whose title calls it a form."""
    if not 0 <= text.rfind("\t") < text.rfind("\n", 0, offset):
        return False
    head = text.partition("\t")[0]
    return "。" not in head and any(bare_label(line).endswith(_FORMS) for line in head.split("\n"))


def kind_of(label: str) -> CellKind:
    """Return whether a heading asks for a number, a date or text; a number by default."""
    if _COUNTS.search(label):
        return CellKind.NUMBER
    if _DATE.search(words := bare_label(label)):
        return CellKind.DATE
    return CellKind.TEXT if _TEXT.search(words) else CellKind.NUMBER


def is_heading(words: str) -> bool:
    """Whether a cell's text is a known heading or label, such as 性别 or 走访."""
    if _is_label(words) or words in _NAMELIKE_HEADINGS:
        return True
    roles = {word.role for word in words_of(words, 0, len(words))}
    return Role.UNKNOWN not in roles and not roles.isdisjoint({Role.THING, Role.ACT, Role.WHEN})


@lru_cache(8)
def form_cells(text: str) -> tuple[tuple[FormSlot, ...], ...]:
    """Return the blank and number cells of a text's tables, grouped by table section.

    Empty lines do not end a table.
    """
    sections = [cells for rows in _tables(text) for cells in _sections(rows)]
    lines = [line.split("\t") for line in text.split("\n")] if sections else []
    names = [*card_names(lines, is_heading)]
    return tuple(
        tuple(replace(cell, card_name=names[cell.line]) for cell in _with_lone_row(cells))
        for cells in sections
    )


@lru_cache(8)
def cells_without_count(text: str) -> frozenset[int]:
    """Return the offsets of cells that take no count: text and date cells, and unused rows."""
    cells = (cell for table in form_cells(text) for cell in table)
    return frozenset(one.start for one in cells if one.kind is not CellKind.NUMBER or one.is_spare)


def missing_percent_sign(text: str, start: int, unit: str) -> str:
    """Return "%" if a percentage put in the cell at `start` needs the sign appended, else "".

    The form may state it already: in the cell, its headings, a unit's cell, or 单位：% above it.
    """
    cells = (entry for table in (form_cells(text) if unit == "%" else ()) for entry in table)
    cell = next((entry for entry in cells if entry.start == start), None)
    if cell is None:
        return ""
    table = next(dict(rows) for rows in _tables(text) if rows[-1][0] >= cell.line)
    after = [other.text for other in table[cell.line][cell.column + 1 :]]
    above = lines_above_table(text, [*table.values()]).split("\n")
    units = (line.partition("单位")[2] for line in above if "\t" not in line)
    words = "".join((cell.text, cell.name, *units))
    return "" if _PERCENT.search(words) or any(map(_PERCENT.fullmatch, after)) else "%"


def _tables(text: str) -> Iterator[list[tuple[int, list[Cell]]]]:
    rows: list[tuple[int, list[Cell]]] = []
    at = 0
    for number, line in enumerate(text.split("\n")):
        if "\t" in line and line.strip():
            rows.append((number, [*cells_of(line, at)]))
        elif line.strip() and rows:
            yield rows
            rows = []
        at += len(line) + 1
    if rows:
        yield rows


def _sections(rows: Sequence[tuple[int, list[Cell]]]) -> Iterator[list[FormSlot]]:
    """Yield a table's blank and number cells, in one list for each block of heading rows."""
    heads: list[list[Cell]] = []
    cells: list[FormSlot] = []
    first = ""
    for line, row in rows:
        words = [_words(cell) for cell in row if cell.text and not _is_entry(cell)]
        if any(map(_is_entry, row)):
            if _is_of_card(row, heads):
                cells += _card_cells(line, row)
            else:
                first = _words(row[0]) or first  # a first cell may span several rows
                cells += _list_cells(line, row, heads, first)
        elif any(_TICK_BOX.search(cell.text) for cell in row):
            continue  # a question with its answers heads no column
        elif heads and not cells and not (row[0].text and all(cell.text for cell in heads[-1])):
            heads.append(row)
        elif words[1:] and (not heads or 2 * sum(map(_is_label, words)) > len(words)):
            yield cells
            heads, cells, first = [row], [], ""
    yield cells


def _words(cell: Cell) -> str:
    return "".join(cell.text.split())


def _is_entry(cell: Cell) -> bool:
    return is_number(cell.text)


def _is_label(words: str) -> bool:
    is_known = bool(_COUNTS.search(words)) or kind_of(words) is not CellKind.NUMBER
    return len(words) <= MAX_LABEL_CHARS and (is_known or words.endswith(_LABEL_ENDS))


def _is_of_card(row: Sequence[Cell], heads: Sequence[Sequence[Cell]]) -> bool:
    """Whether a row consists of label and value pairs: 姓名⇥__⇥性别⇥__."""
    shown = [cell for cell in row if cell.text]
    labels = [shown[at - 1] if at else cell for at, cell in enumerate(shown) if _is_entry(cell)]
    if not heads or any(map(_is_entry, labels)):
        return not heads
    known = sum(_is_label(_words(label)) for label in labels)
    if labels[1:]:
        return 2 * known > len(labels) or _is_label(_words(labels[0]))
    # 职务⇥主席⇥联系电话⇥__ is a card's row of which a part is filled.
    if shown[3:] and all(_is_label(_words(cell)) for cell in shown[:4:2]):
        return labels[0] in shown[::2]
    is_across = shown == [labels[0], shown[-1]] and len(row) > len(shown) and not row[-1].text
    return is_across and kind_of(_words(labels[0])) is not CellKind.NUMBER


def _cell(line: int, column: int, cell: Cell) -> FormSlot:
    end = cell.start + len(cell.text)
    return FormSlot(start=cell.start, end=end, text=cell.text, line=line, column=column)


def _card_cells(line: int, row: Sequence[Cell]) -> Iterator[FormSlot]:
    label = ""
    for column, cell in enumerate(row):
        if _is_entry(cell):
            yield replace(_cell(line, column, cell), beside=(label,) if label else ())
        elif cell.text:
            label = _words(cell)


def _list_cells(
    line: int, row: Sequence[Cell], heads: Sequence[Sequence[Cell]], first: str
) -> Iterator[FormSlot]:
    above = [headings_over(heads, column) for column in range(len(row))]
    nearest = ["".join(headings[-1:]) for headings in above]
    named = [at for at, cell in enumerate(row) if cell.text and not _is_entry(cell)]
    naming = named or [
        at
        for at, heading in enumerate(nearest)
        if is_blank_cell(row[at].text) and not _SERIAL.fullmatch(heading)
        if kind_of(heading) is CellKind.TEXT or _NAMING.search(heading)
    ]
    # 代表小组 beside 代表总数 is a count, so a name is expected only at the row's beginning.
    is_nameless = not named and any(all(map(_SERIAL.fullmatch, nearest[:at])) for at in naming[:1])
    spanning = [first] if named and not row[0].text and first and not is_number(first) else []
    for column, cell in enumerate(row):
        if _is_entry(cell):
            yield replace(
                _cell(line, column, cell),
                beside=(*spanning, *(_words(row[at]) for at in named if at < column)),
                above=above[column],
                named_by=nearest[naming[0]] if naming else "",
                is_nameless=is_nameless,
                names_person="姓名" in nearest and not named,
            )


def headings_over(heads: Sequence[Sequence[Cell]], column: int) -> tuple[str, ...]:
    """Return a column's headings from the top, including those merged across from the left."""
    found: list[str] = []
    for number, head in enumerate(heads):
        own = "".join(map(_words, head[column : column + 1]))
        is_merged = not found and (number + 1 < len(heads) or column < len(head))
        left = [_words(cell) for cell in head[:column] if cell.text][-1:]
        found += [own] if own else left if is_merged else []
    return tuple(found)


def _with_lone_row(cells: list[FormSlot]) -> Iterator[FormSlot]:
    lines = {cell.line for cell in cells if cell.above and not cell.is_total}
    return (replace(cell, is_alone=len(lines) == 1) for cell in cells)
