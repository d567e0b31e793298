"""Parse the legend of symbols that stands above or below a table."""

import re
from collections.abc import Iterator
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.cells import CellParser, ParsedCell, as_text
from daibiao.office.parsing.words import plain_cell

_MARKS = "√✓✔×✗✘╳xX○◯〇△▲▽▼◇◆□■☆★●◎⊙※#＃*＊+＋/／\\—-"
_PREFIX = re.compile(r"^[^，。；]{0,8}?(?:说明|注|图例|备注|符号|记号|标记|标准)[^:：]{0,4}[:：]")
_MARK_FIRST = re.compile(
    rf"[“\"（(]?([{re.escape(_MARKS)}])[”\"）)]?\s*(?:表示|代表(?=[^\s]{{2}})|是指|指|为|是|[:：=＝])?\s*"
    rf"([^\s，,。；;、（()）{re.escape(_MARKS)}]{{2,12}})"
)
_WORD_FIRST = re.compile(
    rf"([^\s，,。；;、（()）:：=＝{re.escape(_MARKS)}]{{1,12}}?)\s*(?:用|以|记|划|画|打|标|[:：=＝])*\s*"
    rf"[“\"（(]?([{re.escape(_MARKS)}])"
)
_BEFORE = re.compile(r"[\s，,；;。、:：（(“\"]")
# lines around a table in which it may be explained
ROWS_ABOVE = 8
ROWS_BELOW = 12
MIN_ENTRIES = 2


class SignLegend:
    """The legend near a table (√出席 ○请假); `words` maps symbols to words, and may be empty."""

    def __init__(self, body: TableBody) -> None:
        rows, start, end = body.rows, body.start, body.end
        around = [
            *rows[max(0, start - ROWS_ABOVE) : start],
            *rows[max(start, end - ROWS_BELOW) : end],
        ]
        texts = (cell for row in around for cell in row if isinstance(cell, str) and len(cell) > 5)
        explanations = (dict(_parse_legend(text)) for text in texts)
        self.words: dict[str, str] = next(
            (words for words in explanations if len(words) >= MIN_ENTRIES), {}
        )

    def word_for(self, raw: Any) -> Any:
        """Return the legend's word for a symbol; any other value is returned unchanged."""
        if not self.words or not isinstance(raw, str):
            return raw
        return self.words.get(plain_cell(raw), raw)

    def wrap_reader(self, read: CellParser) -> CellParser:
        """Return `read` wrapped so that it understands the legend's symbols."""
        if not self.words:
            return read

        def explained(raw: Any) -> ParsedCell:
            word = self.word_for(raw)
            reading = read(word)
            return read(raw) if word is not raw and reading.flaw else reading

        return explained


def _parse_legend(text: str) -> Iterator[tuple[str, str]]:
    bare = _PREFIX.sub("", as_text(text))
    first = next((at for at, sign in enumerate(bare) if sign in _MARKS), 0)
    if not _BEFORE.split(bare[:first])[-1]:  # …情况（√到会 ×没来）
        pairs = ((mark, word) for mark, word in _MARK_FIRST.findall(bare))
    else:
        pairs = ((mark, word) for word, mark in _WORD_FIRST.findall(bare))
    yield from ((plain_cell(mark), remove_spaces(word)) for mark, word in pairs)
