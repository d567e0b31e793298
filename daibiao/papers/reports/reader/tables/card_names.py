"""Find the deputy, home or group that a form is about, from the name typed in it: 姓名⇥王建国."""

from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise, zip_longest

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.surnames import is_named_like_them
from daibiao.text.prose.cells import is_blank_cell

_HOME = "代表之家"
_PERSON_LABEL = lazy_re("(?:人大)?(?:代表)?姓名|述职人|述职代表")
_HOME_LABEL = lazy_re("(?:人大)?(?:代表)?(?:之家|联络站|家站|站点)名称")
_PLACE_LABEL = lazy_re(f"{_HOME_LABEL.pattern}|(?:代表)?小组名称|村名称?")
# These name a home or a group only if one follows: 代表小组 may also ask how many there are.
_OTHER_LABEL = lazy_re("名称|(?:填[报表])?单位(?:名称)?|(?:人大)?(?:代表)?(?:之家|联络站|小组)")
_HOME_OR_GROUP = lazy_re(
    "(?!(?:人大|代表|活动)*(?:之家|联络站|小组)$|所[在属]|建).+(?:之家|联络站|小组)"
)
_VILLAGE = lazy_re("(?!所[在属]|行政村|自然村).+(?:村|社区)")
_SECTION = lazy_re("(?:代表|个人)?基本(?:情况|信息)")
_NO_PART_OF_A_WORD = lazy_re(r"\s+|[（(]盖?章[）)]")
_PAIR = lazy_re(r"([^\s：:]+(?:\s+名)?)[：:]\s*([^\s：:]+)(?!\S)")
_ENDS_A_FORM = ("。", "表", "卡", "册")


def card_names(
    rows: Sequence[Sequence[str]], is_heading: Callable[[str], bool]
) -> Iterator[str | None]:
    """Yield for each table row the name of the deputy, home or group that its form is about.

    It is "" if the name is left blank, and None if the form asks for none. A blank cell is given as
    a mark such as `__`. A name applies until the next name, a sentence or another form's title. A
    deputy's name takes precedence over a home's or a group's.
    """
    name, is_of_a_person = None, False
    for row, below in pairwise([*rows, ()]):
        words = [cell for cell in row if cell.strip()]
        if len(words) == 1 and words[0].rstrip().endswith(_ENDS_A_FORM):
            name, is_of_a_person = None, False
        for label, value, under_label in _pairs(row, below):
            is_person = bool(_PERSON_LABEL.fullmatch(label))
            named = _person(value, under_label, is_heading) if is_person else _place(label, value)
            if named is not None and (is_person or not is_of_a_person):
                name, is_of_a_person = named, is_person
        yield name


def _pairs(row: Sequence[str], below: Sequence[str]) -> Iterator[tuple[str, str, str]]:
    """Yield (label, the value after it, the cell below it) for each label in a row.

    In 负责人⇥姓名⇥张三, 姓名 is not taken as a label of the form.
    """
    cells = [(_bare(cell), _bare(under)) for cell, under in zip_longest(row, below, fillvalue="")]
    cells = [(cell, under) for cell, under in cells if cell and not _SECTION.fullmatch(cell)]
    for (label, under), (value, _) in zip(cells[::2], cells[1::2], strict=False):
        yield label, value, under
    for cell in row:
        yield from ((_bare(label), value, label) for label, value in _PAIR.findall(cell))


def _bare(cell: str) -> str:
    return _NO_PART_OF_A_WORD.sub("", cell).rstrip("：:")


def _person(value: str, under_label: str, is_heading: Callable[[str], bool]) -> str | None:
    """Return the name typed after a "name" (姓名) label; "" if blank, None if it heads a column.

    In a list, a heading follows 姓名 and a name stands under it. In a table of label and value
    pairs it is the reverse.
    """

    def is_a_name(words: str) -> bool:
        return is_named_like_them(words.partition("（")[0]) and not is_heading(words)

    if is_blank_cell(value):
        return ""
    if is_heading(value) or is_a_name(under_label):
        return None
    return value if is_a_name(value) or is_heading(under_label) else None


def _place(label: str, value: str) -> str | None:
    is_asked = bool(_PLACE_LABEL.fullmatch(label))
    if _HOME_OR_GROUP.fullmatch(value):
        return value if is_asked or _OTHER_LABEL.fullmatch(label) else None
    if is_asked and _VILLAGE.fullmatch(value):
        return value + _HOME if _HOME_LABEL.fullmatch(label) else value
    return "" if is_asked and is_blank_cell(value) else None
