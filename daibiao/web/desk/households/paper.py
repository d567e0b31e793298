"""A copy of all data held about a household, for the household itself."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

from django.utils import timezone

from daibiao.documents.paper import Block, Kind, Paper, line
from daibiao.entries.blanks import get_form_fields
from daibiao.entries.book_row import RegisterRow
from daibiao.entries.history import history_of
from daibiao.households.queries import INCOMES, HouseholdHistory, load_history, total_of
from daibiao.web.wording import format_chinese_day, format_value

ROW_LIMIT = 10_000
PREAMBLE = (
    "以下是本乡镇人大为代表联系群众而登记的您家的全部资料。您可以要求更正或删除"
    "（《中华人民共和国个人信息保护法》第四十五条至第四十七条）。"
)


def build_data_copy(entry: RegisterRow) -> Paper:
    today = timezone.localdate()
    history = load_history(entry.row, today, ROW_LIMIT)
    return Paper(
        title=line(f"{entry.township}代表联系户资料"),
        blocks=(Block(Kind.BODY, line(PREAMBLE)), *_parts(entry, history)),
        addressee=line(f"{entry.row.head}："),
        issuer=line(f"{entry.township}人民代表大会"),
        issued_on=line(format_chinese_day(today)),
    )


def _parts(entry: RegisterRow, history: HouseholdHistory) -> Iterator[Block]:
    row = entry.row
    own = [b for b in get_form_fields(entry.slug) if not b.together and getattr(row, b.name, None)]
    yield from _section(
        "一、家庭情况",
        ("项目", "内容"),
        ((b.column.heading, b.column.label(getattr(row, b.name))) for b in own),
    )
    yield from _section(
        "二、联系代表",
        ("代表", "从", "到"),
        ((pairing.deputy, pairing.since, pairing.until or "现在") for pairing in history.in_order),
    )
    yield from _section(
        "三、收入（元）",
        ("年度", "工资性", "经营性", "财产性", "转移性", "合计"),
        (
            (f"{survey.year}年", *(getattr(survey, kind) for kind in INCOMES), total_of(survey))
            for survey in history.surveys
        ),
    )
    yield from _section(
        "四、走访",
        ("时间", "代表", "事项", "需要帮助的事", "下一步"),
        (
            (visit.visited_on, visit.went, visit.matter, visit.needs, visit.next_step)
            for visit in history.visits
        ),
    )
    yield from _section(
        "五、帮扶计划",
        ("制定时间", "目标", "措施", "落实时间"),
        (
            (plan.approved_on, plan.goal, measure.text, measure.done_on)
            for plan in history.plans
            for measure in plan.measures.all()
        ),
    )
    yield from _section(
        "六、谁看过这些资料",
        ("时间", "谁"),
        (
            (timezone.localdate(past.at), past.who)
            for past in history_of(entry)
            if past.verb == "show"
        ),
    )


def _section(
    heading: str, heads: tuple[str, ...], rows: Iterable[tuple[object, ...]]
) -> list[Block]:
    """Return a heading with its table, or with a note that there are no records."""
    table = [tuple(line(_format_cell(cell)) for cell in row) for row in rows]
    head = Block(Kind.HEADING_1, line(heading))
    if not table:
        return [head, Block(Kind.BODY, line("没有登记。"))]
    return [head, Block(Kind.TABLE, rows=(tuple(map(line, heads)), *table))]


def _format_cell(value: Any) -> str:
    if value is None or value == "":
        return "—"
    if isinstance(value, date):
        return f"{value.year}.{value.month}.{value.day}"  # a cell is narrow
    return format_value(value)
