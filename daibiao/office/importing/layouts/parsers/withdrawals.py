"""Reads a withdrawal or dissolution written in a column meant for something else."""

import datetime as dt
import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib import dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import DATE_CHARACTERS
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.second_state import FATE
from daibiao.office.parsing import remarks
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.whole_cells import is_tentative
from daibiao.office.parsing.years import to_date_or_month

ELSEWHERE = "elsewhere"  # key of a line's facts: text that assigns it to another register
_BY_NO_DEPUTY = re.compile(
    r"(?:提出人|提的人|本人|领衔人?)[^。；]{0,20}不是(?:人大)?代表"
    # 北沈村会计，未当选代表
    r"|^(?!.*(?:附议|联名|共同))[^。；]{0,14}(?:未当选|没选上|落选|不是|并非|不属|非|未担任)"
    r"(?:[本镇乡县市][级届]?)?(?:人大)?代表(?=[，,。；;）)]|$)"
)
_TWO_MONTHS = dt.timedelta(60)
_UNKNOWN = "unknown_word"  # 代表自己撤回了 under 办理结果
_NO_DAY = "unreadable_date"
_OTHER_YEAR = "year_typo"
_BEGAN = "started_on"
_BY_ELECTION = "补选"
_GROUPS = "groups"
_AREA = "area"
_DISSOLVED = "dissolved"
# 2025年7月撤销，代表编入第二小组 where the members of a group are due
_DISSOLUTION = lazy_re(
    f"[（(【]?(?:[本该此]组|小组)?[已于自从{DATE_CHARACTERS}起，,]*(?:撤销|撤[了掉并]|并入|合并(?!后|成立|组|而)|解散|散了|停用|不再设)"
)


class WithdrawalRule:
    """Reads a withdrawal or a group's dissolution written in the cell of another field."""

    def __init__(self, match: RegisterMatch) -> None:
        self.area = match.columns.get(_AREA, -1)
        self.has_fate = match.kind.field(FATE) is not None
        self.began = match.columns.get(_BEGAN, -1)
        self.may_dissolve = match.kind.slug == _GROUPS
        has_fields = self.has_fate or self.area >= 0 or self.began >= 0 or self.may_dissolve
        self.applies = not match.matrix and (has_fields or match.kind.day in match.columns)

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        """Record a withdrawal, dissolution or by-election, and drop the flaws that it explains."""
        if self.has_fate and _BY_NO_DEPUTY.search(
            cell_text := str(line.values.get("remark") or "")
        ):
            line.facts[ELSEWHERE] = cell_text
        if flaws:
            self._resolve_flaws(line, flaws)
        text = row[self.area] if 0 <= self.area < len(row) else ""
        if (
            text
            and isinstance(text, str)
            and (dissolved := remarks.parse_remark(text).facts.get(_DISSOLVED))
        ):
            line.facts[_DISSOLVED] = dissolved
        if self.may_dissolve and (cell_text := next(filter(_is_dissolution, row), "")):
            line.facts[_DISSOLVED] = remarks.parse_remark(cell_text).facts.get(_DISSOLVED, True)
        if 0 <= self.began < len(row) and _BY_ELECTION in str(row[self.began]):
            line.facts["by_election"] = True  # 2024.6.26补选

    def _resolve_flaws(self, line: ImportLine, flaws: list[ValueFlaw]) -> None:
        flaw_codes = (_NO_DAY, _UNKNOWN) if self.has_fate else ()
        for flaw in [flaw for flaw in flaws if flaw.code in flaw_codes]:
            if _BY_NO_DEPUTY.search(flaw.note):  # 退回：提交人不是人大代表
                line.facts[ELSEWHERE] = flaw.note
                flaws.remove(flaw)
            elif fate := remarks.parse_remark(flaw.note).facts.get(FATE):
                line.values.set_if_empty(
                    FATE, fate, part_of(flaw.note) if is_tentative(flaw.note) else WHOLE_CELL
                )
                flaws.remove(flaw)
        for flaw in [flaw for flaw in flaws if flaw.code == _OTHER_YEAR]:
            if (day := _confirm_written_year(line, flaw)) is not None:
                line.values.set(flaw.field, day, WHOLE_CELL)
                flaws.remove(flaw)


def _is_dissolution(raw: Any) -> bool:
    return isinstance(raw, str) and _DISSOLUTION.match(remove_spaces(raw)) is not None


def _confirm_written_year(line: ImportLine, flaw: ValueFlaw) -> dt.date | None:
    """Return a date suspected of a wrong year as written, if other cells support it, or None.

    A matter handled in April arose the November before, not the one after.
    """
    written = dates.read_text(flaw.note).days
    likely = flaw.likely
    if not written or written[0].year is None or not isinstance(likely, dt.date):
        return None
    day = to_date_or_month(written[0], written[0].year)
    year = f"{written[0].year}年"
    if any(isinstance(cell_text, str) and year in cell_text for cell_text in line.values.values()):
        return day if isinstance(day, dt.date) else None  # 山塘加固（2023年项目，结转）
    other_values = (value for name, value in line.values.items() if name != flaw.field)
    others = [value for value in other_values if isinstance(value, dt.date)]
    between = isinstance(day, dt.date) and any(day <= o < likely - _TWO_MONTHS for o in others)
    return day if between and isinstance(day, dt.date) else None
