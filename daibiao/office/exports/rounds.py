"""Opinions that were handled more than once: their present round, and the earlier ones."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import Any

from django.db.models import Model

from daibiao.core.places.models import Township
from daibiao.core.registers.past_view import rewound_day
from daibiao.core.registers.query_helpers import Keys
from daibiao.core.registers.register import Register
from daibiao.lib.sheets.table import CellFormat, SheetColumn, SheetRow
from daibiao.records.matters.models import Opinion, Rework
from daibiao.records.matters.models.outcomes import OUTCOME_HEADING, OUTCOME_LINE_HEADING
from daibiao.records.matters.opinion_rounds import rounds_of

EARLIER_ROUND_COLUMNS = (
    SheetColumn(heading="登记簿序号", cell_format=CellFormat.NUMBER, width=8),
    SheetColumn(heading="反映内容", width=40),
    SheetColumn(heading="第几次办理", cell_format=CellFormat.NUMBER, width=8),
    SheetColumn(heading="承办方", width=16),
    SheetColumn(heading="要求办结时间", cell_format=CellFormat.DAY, width=16),
    SheetColumn(heading="办理结果", width=13),
    SheetColumn(heading="办结时间", cell_format=CellFormat.DAY, width=16),
    SheetColumn(heading="答复内容", width=40),
    SheetColumn(heading="反馈时间", cell_format=CellFormat.DAY, width=16),
    SheetColumn(heading="反馈方式", width=13),
    SheetColumn(heading="满意度", width=13),
    SheetColumn(heading="退回重办时间", cell_format=CellFormat.DAY, width=16),
    SheetColumn(heading="不满意原因", width=40),
    SheetColumn(heading=OUTCOME_HEADING, width=13),
    SheetColumn(heading=OUTCOME_LINE_HEADING, width=30),
)


def load_rounds(
    register: Register, township: Township, rows: Iterable[Any], keys: Sequence[int] | None = None
) -> Iterator[Model]:
    """Yield the rows; opinions get their later rounds, from one query however many there are.

    A page gives the `keys` of its rows, so that the rounds of the whole town are not loaded. It
    shows only the present round, and gets no former units.
    """
    if register.model is not Opinion:
        yield from rows
        return
    if keys is None:
        wanted = Rework.objects.filter(opinion__township=township).select_related("former_unit")
    else:
        wanted = Rework.objects.filter(opinion__in=Keys(keys))
    reworks = defaultdict(list)
    for rework in wanted:
        reworks[rework.opinion_id].append(rework)
    for row in rows:
        day = rewound_day(row)
        begun = [one for one in reworks.get(row.pk, []) if day is None or one.asked_on <= day]
        row.loaded_reworks = begun
        yield row


def in_present_round(row: Model) -> Model:
    """Return an opinion as its page shows it, and any other row unchanged."""
    return row.in_present_round() if isinstance(row, Opinion) else row


def earlier_round_rows(numbered: Sequence[tuple[int, Opinion]]) -> Iterator[SheetRow]:
    """Yield a row for each round before the present one; opinions come with their 序号."""
    for number, opinion in numbered:
        for ended, following in pairwise(rounds_of(opinion)):
            row = ended.row
            yield SheetRow(
                cells=[
                    number,
                    opinion.content,
                    ended.number,
                    ended.handler,
                    row.due_on,
                    row.get_result_display(),
                    row.resulted_on,
                    row.answer,
                    row.told_on,
                    row.get_told_by_display(),
                    row.get_satisfaction_display(),
                    following.began_on,
                    following.objection,
                    row.get_outcome_display(),
                    row.outcome_line,
                ]
            )
