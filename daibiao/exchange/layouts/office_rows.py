"""Lines of a list of people that name an office: 镇人大办公室 with its telephone."""

from __future__ import annotations

import re

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.body import Body
from daibiao.lib.surnames import may_be_a_name
from daibiao.lib.tidy import squeezed
from daibiao.reading.lines import RowKind

_NAME = "person__name"
_AN_OFFICE = re.compile(
    r".{2,}(?:办公室|[党政综]办|值班室|传达室|主席团|委员会|政府|党委|人大|[村居]委会?|派出所|卫生院|中心|服务站|服务厅)"
    r"|.*(?:电话|热线|传真|邮箱|值班)"
)


def find_office_rows(match: Match, body: Body) -> dict[int, RowKind]:
    """Return the rows of a list of people that name an office: 镇人大办公室."""
    column = match.columns.get(_NAME, -1)
    if column < 0 or match.matrix:
        return {}
    names = {at: squeezed(raw) for at, raw in body.cells(column) if isinstance(raw, str) and raw}
    offices = [at for at, name in names.items() if _AN_OFFICE.fullmatch(name)]
    people = sum(map(may_be_a_name, names.values()))
    return dict.fromkeys(offices, RowKind.NOTE) if people > len(offices) else {}
