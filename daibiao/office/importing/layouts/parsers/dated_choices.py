"""Read a date and a choice from one cell, when one of the two fields has no column."""

import re
from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.lib.date_tokens import DAY_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing import cells
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.whole_cells import origin_of_words
from daibiao.office.parsing.years import to_date_or_month

_WORDS = re.compile(r"[一-鿿]{2,8}$")
_DAY = lazy_re(DAY_IN_CELL)
MIN_CELLS = 3
SAMPLE_ROWS = 200


class DatedWordsRule:
    """Splits cells such as 1月20日 满意 into a date and a choice, if either has no column."""

    def __init__(self, match: RegisterMatch, body: TableBody, year: int) -> None:
        self.day, self.year = match.kind.day, year
        self.answers = [
            (
                field,
                match.columns[field.name],
                cells.cell_parser_for(field, match.headings[field.name].text),
            )
            for field in match.kind.fields
            if field.name in match.columns and field.kind in (Kind.CHOICE, Kind.YES_NO)
            if self.day and self.day not in match.columns
        ]
        days = [f.name for f in match.kind.fields if f.kind is Kind.DATE]
        self.days = [
            match.columns[name]
            for name in days
            if name in match.columns
            and _has_dated_words(
                raw for _, raw in islice(body.cells(match.columns[name]), SAMPLE_ROWS)
            )
        ]
        self.open = [f for f in match.open if f.kind is Kind.CHOICE] if self.days else []

    @property
    def applies(self) -> bool:
        return bool(self.open or self.answers)

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        """Set a record's date and choices from cells that hold both; skip ambiguous words."""
        for field, place, reader in self.answers:
            raw = cell_at(row, place)
            if isinstance(raw, str) and (match := _DAY.search(raw)) and match[0] != raw.strip():
                self._set_day(line, match[0])
                answer = reader(raw.replace(match[0], "").strip())
                if answer.value is not None and not answer.flaw:
                    origin = part_of(raw) if answer.is_partial else WHOLE_CELL
                    line.values.set(field.name, answer.value, origin)
                    flaws[:] = [flaw for flaw in flaws if flaw.field != field.name]
        for column in self.days:
            words = _words_after_date(row[column]) if column < len(row) else ""
            chosen = {
                f.name: codes[0]
                for f in self.open
                if len(codes := match_choice_codes(f.choices, words)) == 1
            }
            if words and len(chosen) == 1:
                line.values.set_all(chosen, origin_of_words(words))
                flaws[:] = [flaw for flaw in flaws if flaw.field not in chosen]

    def _set_day(self, line: ImportLine, text: str) -> None:
        if days := dates.read_text(text).days:
            line.values.set_if_empty(
                self.day, to_date_or_month(days[0], days[0].year or self.year), WHOLE_CELL
            )


def _has_dated_words(raws: Iterable[Any]) -> bool:
    return sum(bool(_words_after_date(raw)) for raw in raws) >= MIN_CELLS


def _words_after_date(raw: Any) -> str:
    if not isinstance(raw, str) or not (match := _WORDS.search(raw.strip())):
        return ""
    return match[0] if dates.read(raw[: match.start()].strip()).days else ""
