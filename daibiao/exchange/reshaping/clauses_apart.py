"""Cells that tell several things in one breath: 应到7人，实到6人 is two columns.

A clause that says how many, when, who or what kind gets a column headed by the question that it
answers. What no register asks for stays where it was written.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.claims import Match
from daibiao.exchange.columns.matching import choose, match_as
from daibiao.exchange.splitting.inside import kept_inside
from daibiao.exchange.tables.headers import Header, is_known
from daibiao.lib.sheets import Sheet
from daibiao.reading.books import REMARK, BookKind, fields_named
from daibiao.reading.clauses import LED_BY, Answer, AnsweringClause, are_names, clauses_of
from daibiao.reading.colloquial import asks
from daibiao.reading.headings import Heading
from daibiao.reading.hints import Hints
from daibiao.reading.spelling import plain

_REMARK, _NOTHING = "备注", "—"
_ITS_END = "办理结果"  # 2月9日办结 says when and how in one
_SOME = re.compile(r"(?:好?多|好?几|若干|数十?|许多|不少)[一-鿿]")
_HOW_MANY = "几"
_ASKS = frozenset("几哪")
_OF_A_SESSION = frozenset({"通过决议", "通过的决议", "决议", "选举结果"})
_FEWEST, _SEVERAL, _OFTEN, _MOSTLY, _SEEN = 3, 2, 0.15, 0.6, 150
_WHETHER, _ASKS_WHETHER = "是否", re.compile(r"没有?$|[吗否]$|是不是")
_QUITE_A_FEW, _WHEN = 0.3, "哪天"  # cells that say when something came of it, among 还在办


class Apart(NamedTuple):
    """The table with such columns as several; ``kind`` is its register where one was found."""

    sheet: Sheet
    header: Header
    kind: BookKind | None = None


def part_clauses(sheet: Sheet, header: Header, end: int, title: str, hints: Hints) -> Apart:
    """Part columns whose cells tell several things in a sentence.

    The new columns lie right of all others (``Header.moved``).
    """
    start = header.row + header.height
    body = sheet.rows[start : min(end, start + _SEEN)]
    # what has a column of its own is not asked of another: 病假 beside 未到会人员
    own = {plain(heading.text) for heading in header.headings}
    asked = {
        heading.column: questions
        for heading in header.headings
        if (questions := [q for q in _questions(body, heading) if not _has(own, heading, q)])
    }
    if not asked:
        return Apart(sheet, header)
    told = None if own & REMARK else _story(body, [h for h in header.headings if h.column in asked])
    # 办得怎么样 over whole stories is none of their answers: what they leave over is a remark
    headings = (replace(h, text=_REMARK) if h is told else h for h in header.headings)
    header = replace(header, headings=tuple(headings))
    apart, wide = _parted(sheet, header, end, asked)
    rows = apart.rows[start : min(end, start + _SEEN)]
    # what a table is about does not change because its cells say more
    matched = choose(header.headings, body, title, hints).match
    matched = matched or choose(wide.headings, rows, title, hints).match
    if matched is None:
        return Apart(sheet, header)
    matched = match_as(matched.kind, wide.headings, rows, hints)
    if told and _lacks_its_end(matched):  # 当场就给讲清了 is left over, and is how it ended
        asked[told.column].append(_ITS_END)
        apart, wide = _parted(sheet, header, end, asked)
        rows = apart.rows[start : min(end, start + _SEEN)]
        matched = match_as(matched.kind, wide.headings, rows, hints)
    books = [matched, *(match for match, _ in kept_inside(matched, wide.headings, rows))]
    taken = {heading.text for book in books for heading in book.headings.values()}
    wanted = {c: kept for c, qs in asked.items() if (kept := [q for q in qs if q in taken])}
    if not wanted:
        return Apart(sheet, header)
    apart, wide = _parted(sheet, header, end, wanted)
    return Apart(apart, _with_remarks(wide, matched, wanted, apart.rows[start:end]), matched.kind)


def _lacks_its_end(match: Match) -> bool:
    """Whether no column says how the matters of such a table ended."""
    state = BY_CODE[match.kind.code].state
    return any(field.name == state and _ITS_END in field.words for field in match.open)


def _has(headings: set[str], asking: Heading, question: str) -> bool:
    """Whether the table has a column for it; 是否候选 may be asked in other words there."""
    if plain(question) in headings:
        return True
    others = headings - {plain(asking.text)} if question.startswith(_WHETHER) else ()
    return any(fields_named(other) & fields_named(question) for other in others)


def _with_remarks(
    header: Header, match: Match, parted: Collection[int], rows: Sequence[Sequence[Any]]
) -> Header:
    """What is left in such a column is a remark, where the table has no other."""
    used = {*match.columns.values()}
    left = [h for h in header.headings if h.column in parted and h.column not in used]
    if not left or any(plain(heading.text) in REMARK for heading in header.headings):
        return header
    most = max(left, key=lambda h: sum(len(str(row[h.column])) for row in rows))
    headings = (replace(h, text=_REMARK) if h is most else h for h in header.headings)
    return replace(header, headings=tuple(headings))


def _questions(rows: Sequence[Sequence[Any]], heading: Heading) -> list[str]:
    """What most cells of the column answer beside its own question, if many of them do."""
    own = plain(heading.text)
    told = [question for question in _answered(rows, heading.column) if plain(question) != own]
    # 选上没有 asks one thing, whatever else its answers imply
    stages = [question for question in told if question.startswith(_WHETHER)]
    asks_whether = _ASKS_WHETHER.search(own) or (len(stages) < _SEVERAL and is_known(heading.text))
    return [] if asks_whether and stages == told else told


def _tells_a_story(rows: Sequence[Sequence[Any]], heading: Heading) -> bool:
    """Whether half of the cells say several things of their matter, under a heading that asks."""
    column = heading.column
    texts = [row[column] for row in rows if column < len(row) and isinstance(row[column], str)]
    texts = [text for text in texts if text.strip()]
    told = sum(len({q for c in clauses_of(text) for q, _ in c.answers}) > 1 for text in texts)
    return asks(plain(heading.text)) and told * 2 >= len(texts) > 0


def _story(rows: Sequence[Sequence[Any]], headings: Sequence[Heading]) -> Heading | None:
    """The one column of stories that leaves most over: 张全喜领头，李改转签名 leaves nothing."""
    told = [heading for heading in headings if _tells_a_story(rows, heading)]
    return max(told, key=lambda heading: _left_over(rows, heading), default=None)


def _left_over(rows: Sequence[Sequence[Any]], heading: Heading) -> int:
    """How many signs of a column answer no question."""
    cells = (row[heading.column] for row in rows if heading.column < len(row))
    told = (clause for cell in cells if isinstance(cell, str) for clause in clauses_of(cell))
    return sum(len(clause.text) for clause in told if not clause.answers)


def _answered(rows: Sequence[Sequence[Any]], column: int) -> list[str]:
    cells = [row[column] for row in rows if column < len(row) and not _is_between(row, column)]
    texts = [cell for cell in cells if isinstance(cell, str) and cell.strip()]
    told = [clauses_of(cell) for cell in texts]
    asked_in_each = [[q for clause in clauses for q, _ in clause.answers] for clauses in told]
    several = sum(len([q for q in questions if q != _ITS_END]) > 1 for questions in asked_in_each)
    several += sum(map(_tells_how_many, told))
    if len(texts) < _FEWEST:  # 应到47人，实到43人，请假3人 of one meeting
        counts = [[q for q in questions if _HOW_MANY in q] for questions in asked_in_each]
        known = [[*dict.fromkeys(filter(is_known, questions))] for questions in counts]
        return max(known, key=len, default=[]) if max(map(len, known), default=0) > _SEVERAL else []
    is_few = sum(map(bool, asked_in_each)) < _MOSTLY * len(texts)
    dated = sum(any(q.startswith(_WHEN) for q in questions) for questions in asked_in_each)
    if stages := _stages(asked_in_each):
        return stages
    if several < _SEVERAL or (is_few and dated < _QUITE_A_FEW * len(texts)):
        # of a few meetings alone: 通过决议：…
        return [
            *dict.fromkeys(
                q for questions in asked_in_each for q in questions if q in _OF_A_SESSION
            )
        ]
    often = Counter(question for questions in asked_in_each for question in {*questions})
    fewest = max(_SEVERAL, _OFTEN * len(texts))
    return [question for question, times in often.items() if times >= fewest or is_known(question)]


def _is_between(row: Sequence[Any], column: int) -> bool:
    """走访代表：吕树武 alone in the first column is a line between the rows."""
    return column == 0 and len(row) > 1 and not any(cell not in ("", None) for cell in row[1:])


def _stages(asked_in_each: Sequence[Sequence[str]]) -> list[str]:
    """The questions that a column of stages answers: 票决通过, 候选落选, 未进候选."""
    told = [[q for q in questions if q.startswith(_WHETHER)] for questions in asked_in_each]
    often = sum(map(bool, told)) >= _MOSTLY * len(told)
    several = [*dict.fromkeys(question for questions in told for question in questions)]
    return several if often and len(several) > 1 else []


def _tells_how_many(clauses: Sequence[AnsweringClause]) -> bool:
    """今天在后沟村慰问老党员，到场代表9人: a deed, and how many were there."""
    counts = [q for clause in clauses for q, _ in clause.answers]
    return len(clauses) > 1 and len(counts) == 1 and _HOW_MANY in counts[0] and is_known(counts[0])


def _parted(
    sheet: Sheet, header: Header, end: int, asked: dict[int, list[str]]
) -> tuple[Sheet, Header]:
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
        for other, question in _others_for(rows[start:end], column, asked[column]).items()
    }
    for at in range(start, min(end, len(rows))):
        row = [*rows[at], *[""] * (width + len(places) - len(rows[at]))]
        for column in asked:
            if isinstance(row[column], str) and row[column]:
                _spread(row, column, places | more)
        rows[at] = row
    # 打工 and 补贴 under 收入 are sums of it; 应到几人 asks for itself
    new = [
        Heading(place, question, "" if _ASKS & {*question} else asking[column])
        for (column, question), place in places.items()
    ]
    moved = (*header.moved, *((place, column) for (column, _), place in places.items()))
    return replace(sheet, rows=rows), replace(
        header, headings=(*header.headings, *new), moved=moved
    )


def _others_for(
    rows: Sequence[Sequence[Any]], column: int, asked: Collection[str]
) -> dict[str, str]:
    """Other words for a question of the column: 提3条 where other cells say 意见3条."""
    texts = (row[column] for row in rows if column < len(row) and isinstance(row[column], str))
    told = [{q for clause in clauses_of(text) for q, _ in clause.answers} for text in texts]
    others = {}
    for other in {q for questions in told for q in questions if _HOW_MANY in q} - {*asked}:
        same = [q for q in asked if _HOW_MANY in q and _unit_of(q) == _unit_of(other)]
        if len(same) == 1 and not any({other, *same} <= questions for questions in told):
            others[other] = same[0]
    return others


def _unit_of(question: str) -> str:
    unit = question.partition(_HOW_MANY)[2]
    return "人" if unit in ("人次", "名", "位", "个人") else unit


def _spread(row: list[Any], column: int, places: dict[tuple[int, str], int]) -> None:
    """Each answer into its own column; what has none stays."""
    own = {question: place for (at, question), place in places.items() if at == column}
    left: list[str] = []
    for clause in clauses_of(row[column]):
        answers = clause.answers or _alone(clause.text, own) or _vaguely(clause.text, own)
        ended = [answer for question, answer in answers if question == _ITS_END not in own]
        free = [(own.get(q, -1), answer) for q, answer in answers if q in own or not ended]
        if free and all(place >= 0 and not row[place] for place, _ in free):
            for place, answer in free:
                row[place] = answer
            left += [] if left else ended  # 已经解决, 3月21日办结 has said its end
        else:  # 票决当选 stays under 票决结果, and yet says that it was a candidate
            left.append(clause.text)
            for place, answer in _also_whether(answers, own):
                row[place] = row[place] or answer
    row[column] = "，".join(left)
    if _ITS_END in own and not row[own[_ITS_END]]:
        row[own[_ITS_END]] = row[column]  # 下次主席团会研究 is how far it has come
    for question, place in own.items():
        if not question.startswith("是否"):
            row[place] = row[place] or _NOTHING  # an empty cell might mean what stands above


def _vaguely(text: str, asked: Iterable[str]) -> tuple[Answer, ...]:
    """来访多人 where others write 来访6人次 is a number that somebody has to find out."""
    for question in asked:
        stem, asks, _ = question.partition(_HOW_MANY)
        if asks and stem and text.startswith(stem) and _SOME.match(text.removeprefix(stem)):
            return ((question, text.removeprefix(stem)),)
    return ()


def _also_whether(answers: Iterable[Answer], own: dict[str, int]) -> list[tuple[int, str]]:
    return [(own[q], answer) for q, answer in answers if q in own and q.startswith(_WHETHER)]


def _alone(text: str, asked: Iterable[str]) -> tuple[Answer, ...]:
    """The answer of a clause that is only a name: 杨爱花 where others write 杨贵生领头."""
    who = next((question for question in asked if question in LED_BY), "")
    return ((who, text),) if who and are_names(text) else ()
