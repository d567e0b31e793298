"""Split cells whose sentences state several values into a column for each value.

A clause that gives a number, date, person or kind moves to a column headed by the question that it
answers. Clauses that no register needs stay in place. From a column that is stored as text, the
clauses are only copied.
"""

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing.clauses import LEAD_ROLES, Answer, are_names, clauses_of
from daibiao.office.parsing.headings import ColumnHeading

_NOTHING = "—"
RESULT = "办理结果"  # 2月9日办结 says when and how in one
_VAGUE_NUMBER = re.compile(r"(?:好?多|好?几|若干|数十?|许多|不少)[一-鿿]")
HOW_MANY = "几"
_ASKS = frozenset("几哪")
WHETHER = "是否"


def split_clauses(
    sheet: Sheet,
    header: TableHeader,
    end: int,
    asked: dict[int, list[str]],
    kept: Collection[int],
    remarks: Collection[int],
) -> tuple[Sheet, TableHeader]:
    """Return sheet and header with sentences (应到7人，实到6人) split into new columns.

    `asked` maps a column index to the headings to extract from it. Cells of the `kept` columns stay
    as written. So do those of the `remarks`, unless the new columns hold all that they say.
    """
    start = header.row + header.height
    rows = list(sheet.rows)
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    asking = {heading.column: heading.text for heading in header.headings}
    places = {
        (column, question): width + at
        for at, (column, question) in enumerate((c, q) for c, qs in asked.items() for q in qs)
    }
    more = {
        (column, other): places[column, question]
        for column in asked
        for other, question in _question_synonyms(rows[start:end], column, asked[column]).items()
    }
    for at in range(start, min(end, len(rows))):
        row = [*rows[at], *[""] * (width + len(places) - len(rows[at]))]
        for column in asked:
            if isinstance(row[column], str) and row[column]:
                written = row[column]
                _distribute_answers(row, column, places | more)
                if column in kept or (column in remarks and row[column]):
                    row[column] = written
        rows[at] = row
    # 打工 and 补贴 under 收入 are sums of it; 应到几人 asks for itself
    new = [
        ColumnHeading(place, question, "" if _ASKS & {*question} else asking[column])
        for (column, question), place in places.items()
    ]
    moved = (*header.moved, *((place, column) for (column, _), place in places.items()))
    return replace(sheet, rows=rows), replace(
        header, headings=(*header.headings, *new), moved=moved
    )


def _question_synonyms(
    rows: Sequence[Sequence[Any]], column: int, asked: Collection[str]
) -> dict[str, str]:
    """Map other wordings of a count in a column's sentences to that count's heading in `asked`."""
    texts = (row[column] for row in rows if column < len(row) and isinstance(row[column], str))
    per_cell = [{q for clause in clauses_of(text) for q, _ in clause.answers} for text in texts]
    others = {}
    for other in {q for questions in per_cell for q in questions if HOW_MANY in q} - {*asked}:
        same = [q for q in asked if HOW_MANY in q and _unit_of(q) == _unit_of(other)]
        if len(same) == 1 and not any({other, *same} <= questions for questions in per_cell):
            others[other] = same[0]
    return others


def _unit_of(question: str) -> str:
    unit = question.partition(HOW_MANY)[2]
    return "人" if unit in ("人次", "名", "位", "个人") else unit


def _distribute_answers(row: list[Any], column: int, places: dict[tuple[int, str], int]) -> None:
    """Move each clause's value from `row[column]` to its new column; other clauses stay."""
    targets = {question: place for (at, question), place in places.items() if at == column}
    remainder: list[str] = []
    for clause in clauses_of(row[column]):
        answers = (
            clause.answers
            or _bare_name_answer(clause.text, targets)
            or _vague_count(clause.text, targets)
        )
        ended = []
        if RESULT not in targets:
            ended = [answer for question, answer in answers if question == RESULT]
        free = [(targets.get(q, -1), answer) for q, answer in answers if q in targets or not ended]
        if free and all(place >= 0 and not row[place] for place, _ in free):
            for place, answer in free:
                row[place] = answer
            # in 已经解决, 3月21日办结 the outcome is already there
            if not remainder:
                remainder += ended
        else:  # 票决当选 stays under 票决结果, and yet says that it was a candidate
            remainder.append(clause.text)
            for place, answer in _yes_no_answers(answers, targets):
                row[place] = row[place] or answer
    row[column] = "，".join(remainder)
    if RESULT in targets and not row[targets[RESULT]]:
        row[targets[RESULT]] = row[column]  # 下次主席团会研究 is how far it has come
    for question, place in targets.items():
        if not question.startswith("是否"):
            row[place] = row[place] or _NOTHING  # an empty cell might mean what stands above


def _vague_count(text: str, asked: Iterable[str]) -> tuple[Answer, ...]:
    """Return (heading, text) for a vague count such as 来访多人, so the user is asked; or ()."""
    for question in asked:
        stem, asks, _ = question.partition(HOW_MANY)
        if asks and stem and text.startswith(stem) and _VAGUE_NUMBER.match(text.removeprefix(stem)):
            return ((question, text.removeprefix(stem)),)
    return ()


def _yes_no_answers(answers: Iterable[Answer], targets: dict[str, int]) -> list[tuple[int, str]]:
    return [(targets[q], answer) for q, answer in answers if q in targets and q.startswith(WHETHER)]


def _bare_name_answer(text: str, asked: Iterable[str]) -> tuple[Answer, ...]:
    """Return (leader heading, name) for a clause that is only a name, or else ().

    For example 杨爱花 where other cells say 杨贵生领头.
    """
    who = next((question for question in asked if question in LEAD_ROLES), "")
    return ((who, text),) if who and are_names(text) else ()
