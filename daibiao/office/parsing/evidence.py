"""Collect a line's remark and cell comments as evidence."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from daibiao.lib.date_tokens import WEEKDAY
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing import remarks
from daibiao.office.parsing.lines import LineStanding
from daibiao.office.parsing.remarks import EMPTY_REMARK, ParsedRemark

_CONDITION = re.compile(r"(?:[遇逢如若]).{1,8}(?:顺延|延期|改期|推迟|取消)")  # a rule, not a report
_DATE_TOKEN = lazy_re(
    f"{WEEKDAY}|"
    r"[\d\s年月日号时点分旬.．/\-—–~～至到、,，:：（()）〇一二三四五六七八九十上中下午晚早]"
)


@dataclass(frozen=True)
class LineEvidence:
    """A line's remark, its cell comments by field, and `loose` ones that belong to no field."""

    remark: ParsedRemark = EMPTY_REMARK
    comments: Mapping[str, ParsedRemark] = field(default_factory=dict)
    loose: Sequence[ParsedRemark] = ()

    @property
    def has_remarks(self) -> bool:
        return self.remark is not EMPTY_REMARK or bool(self.loose or self.comments)

    def standing(self, *, of_a_plan: bool = False) -> LineStanding | None:
        """Return the first standing that the remark or a loose comment implies, or None."""
        sources = (self.remark, *self.loose)
        standings = (remark.of_a_plan if of_a_plan else remark.standing for remark in sources)
        return next((standing for standing in standings if standing), None)

    def on(self, name: str) -> Iterable[tuple[ParsedRemark, str]]:
        """Yield (remark, source label) for all that may concern a field, most specific first."""
        if name in self.comments:
            yield self.comments[name], "单元格批注"
        if self.remark is not EMPTY_REMARK:
            yield self.remark, "备注"
        for comment in self.loose:
            yield comment, "单元格批注"


NO_EVIDENCE = LineEvidence()  # shared by most lines


def comments_of(
    found: dict[int, str], fields: dict[int, str]
) -> tuple[dict[str, ParsedRemark], list[ParsedRemark]]:
    """Return the comments of one row: by field, and those on cells that no field claims."""
    named = {fields[c]: remarks.parse_remark(text) for c, text in found.items() if c in fields}
    loose = [remarks.parse_remark(text) for c, text in found.items() if c not in fields]
    return named, loose


def remarks_in_date_cells(cells: Iterable[Any]) -> list[ParsedRemark]:
    """Return the notes in date cells that affect the line's standing: 5月6日（因雨取消）."""
    return [
        remark
        for raw in cells
        if type(raw) is str and (remark := _parse_date_note(raw)) is not None
    ]


@lru_cache(maxsize=4096)
def _parse_date_note(text: str) -> ParsedRemark | None:
    if len(_DATE_TOKEN.sub("", text)) <= 1 or _CONDITION.search(text):
        return None
    remark = remarks.parse_remark(text)
    return remark if remark.standing or remark.held_after_all else None
