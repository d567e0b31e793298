"""Split the tables of a text into cells with their offsets."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache

from daibiao.lib.lazy_regex import lazy_re

PLAIN_NUMBER = lazy_re(
    r"\d{1,9}(?:\.\d{1,4})?|[xXｘＸ×_＿]{2,8}|[（(]\s*[）)]|【[0-9.]{1,20}[？?]】"
)
# 1,234, +5%, 3/4, 持平: never recomputed, but must be flagged if carried over from last year.
_OTHER_NUMBER = lazy_re(
    r"(?!(?:19|20)\d\d\s?[.．/\-—年])(?=.*\d)[\d.．,，/／+＋\-－—±约近超余多↑↓▲▼\s]{1,14}[%％]?"
    "|(?:基本)?持平"
)
# tables drawn in plain text; 接待情况表（人次｜条数） names the columns behind the first
_BORDERS = lazy_re("[｜|]")
_BRACKETED_HEADERS = lazy_re(r"（([^（）\n]*[｜|][^（）\n]*)）")
# 主席团会议次数：6 is a row of two cells
_LABELLED = lazy_re(
    r"^((?!.*(?:电话|手机|邮编|编号|号码|QQ|传真|序号|页|附[件表录]))"
    r"(?:\d{1,2}[.．、])?[\u4e00-\u9fff（）%]{2,16})[：: ](?=\d{1,6}(?:\.\d+)?[ ]*$)",
    re.MULTILINE,
)
# copied from a web page or a PDF, a table has only spaces; 合 计 is one cell
_GAP = lazy_re(r"(?<=\S)(?!(?<=[合总小])\s+计)[ \u3000]+(?=\S)")
_NO_ROW = lazy_re("[。，；：\t]|电话|传真|邮编")
_NUMBER = lazy_re(rf"(?:{PLAIN_NUMBER.pattern})(?![年月日\d])[\u4e00-\u9fff%％]{{0,3}}")
_FORM_LABEL = lazy_re(r"(?:填[报表]|制表|单位|日期|负责人|联系|审核)\w{0,3}(?:[（(]\w+[）)])?[：:]")
_MAX_CAPTION_LENGTH = 40


@dataclass(frozen=True)
class Cell:
    start: int
    text: str

    @property
    def places(self) -> range:
        return range(self.start, self.start + len(self.text))


@lru_cache(4)
def with_tabs(text: str) -> str:
    """Return the text with tabs between cells; its length is unchanged."""
    drawn = _BORDERS.sub("\t", _BRACKETED_HEADERS.sub(r"\t\1 ", text))
    return _LABELLED.sub("\\1\t", "\n".join(_tabulate_spaced_lines(drawn.split("\n"))))


def _tabulate_spaced_lines(lines: Sequence[str]) -> Iterator[str]:
    """Yield the lines, adding tabs to a header and the equally wide numeric rows below it."""
    width = 0
    for line, below in zip(lines, [*lines[1:], ""], strict=True):
        cells = _split_on_spaces(line)
        if not _has_numbers(cells):
            width = (
                len(cells)
                if _has_numbers(under := _split_on_spaces(below)) and len(under) == len(cells)
                else 0
            )
        yield (
            _GAP.sub(lambda gap: "\t" + gap[0][1:], line) if width and width == len(cells) else line
        )


def _split_on_spaces(line: str) -> list[str]:
    cells = [] if _NO_ROW.search(line) else _GAP.split(line.strip())
    return cells if len(cells) > 1 else []


def _has_numbers(cells: Sequence[str]) -> bool:
    return any(map(_NUMBER.fullmatch, cells[1:]))


def tables_in(text: str) -> Iterator[list[list[Cell]]]:
    """Yield the rows of each run of lines that contain tabs."""
    rows: list[list[Cell]] = []
    at = 0
    for line in [*text.split("\n"), ""]:
        if "\t" in line.strip():
            rows.append(list(cells_of(line, at)))
        elif rows:
            yield rows
            rows = []
        at += len(line) + 1


def cells_of(line: str, at: int) -> Iterator[Cell]:
    """Yield the cells of a line that begins at offset `at`."""
    for part in line.split("\t"):
        inner = part.strip()
        yield Cell(at + (part.index(inner) if inner else 0), inner)
        at += len(part) + 1


def is_number(words: str) -> bool:
    return bool(PLAIN_NUMBER.fullmatch(words) or _OTHER_NUMBER.fullmatch(words))


def is_blank_cell(words: str) -> bool:
    """Whether a cell holds only a mark that awaits a number, such as XX."""
    return bool(PLAIN_NUMBER.fullmatch(words)) and not words[0].isdigit()


def words_in(cells: Sequence[Cell]) -> list[str]:
    return [cell.text for cell in cells if cell.text and not is_number(cell.text)]


def caption_of(text: str, rows: Sequence[Sequence[Cell]]) -> str:
    """Return the short line above a table and its 填报单位：, or "" if a paragraph is there."""
    lines = (line.strip() for line in reversed(text[: rows[0][0].start].split("\n")))
    over = next((line for line in lines if line and not _FORM_LABEL.match(line)), "")
    return "" if len(over) > _MAX_CAPTION_LENGTH or over.endswith(("。", "；")) else over


def lines_above_table(text: str, rows: Sequence[Sequence[Cell]]) -> str:
    """Return up to two short lines above a table: its caption and 单位：万元."""
    lines = text[: rows[0][0].start].rstrip().split("\n")[-2:]
    return "\n".join(
        line for line in lines if len(line) <= _MAX_CAPTION_LENGTH and "。" not in line
    )
