"""Tell a table of planned events from one of past events, by its title and its headings."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.office.importing.execute.choices import cell_text
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.parsing.spelling import plain

WHAT_HAPPENED = re.compile(
    r"实到|实际|到[会岗场]|出席|完成|成效|结果|落实|发现|是否|请假|缺席|签到|来访|接待(?:人[次数]|群众|选民)|受理|条数|件数"
)
RECEPTION_COUNTS = ("visitors", "items")
_PLAN_TITLE = re.compile(
    r"(计划|安排|方案|预告|值班|轮值|排班)(?:一览)?[表单]?(?:[（(][^）)]*[）)])?$"
)
_CAME = re.compile(r"[实到已了]|在岗|出[勤席]")
_HEARD = re.compile(r"反映|诉求|办理")


def schedule_word(title: str) -> str:
    """Return the word that makes a title that of a schedule, such as 安排, or ""."""
    matches = map(_PLAN_TITLE.search, (remove_spaces(title), *title.split()))
    return next((found[1] for found in matches if found), "")


def assign_rota(match: RegisterMatch, title: str, rows: Sequence[Sequence[Any]]) -> None:
    """Remap 接待代表 to the deputies on duty if the table is a schedule without visitors."""
    heading, on_duty = match.headings.get("received_by"), match.kind.field("on_duty")
    if heading is None or on_duty is None or on_duty.name in match.columns:
        return
    if _CAME.search(heading.text):
        return
    if schedule_word(title) and not _tells_of_visitors(match, rows):
        match.rest.remove(match.free("received_by"))
        match.assign(on_duty, heading, 0.0)


def _tells_of_visitors(match: RegisterMatch, rows: Sequence[Sequence[Any]]) -> bool:
    telling = [match.columns[name] for name in RECEPTION_COUNTS if name in match.columns]
    telling += [
        heading.column
        for heading in match.rest
        if WHAT_HAPPENED.search(plain(heading.text)) or _HEARD.search(heading.text)
    ]
    return any(cell_text(row, column) for row in rows for column in telling)
