"""Find columns whose sentences hold several values, to split them into separate columns."""

import re
from collections import Counter
from collections.abc import Sequence
from typing import Any

from daibiao.office.importing.detect.related import embedded_registers
from daibiao.office.importing.detect.scoring.matching import choose, match_as
from daibiao.office.importing.execute.operators import name_columns
from daibiao.office.importing.execute.table_shape import ShapedTable, split_sentences
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.presets.sentences import HOW_MANY, RESULT, WHETHER
from daibiao.office.importing.layouts.tables.headers import is_known
from daibiao.office.importing.plan.model import SentenceSplit
from daibiao.office.parsing.clauses import AnsweringClause, clauses_of
from daibiao.office.parsing.colloquial import is_colloquial
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import REMARK, ProseKind, RegisterSchema, fields_named
from daibiao.office.parsing.spelling import plain
from daibiao.records.catalogue import BY_CODE

SAMPLE_ROWS = 150
MIN_CELLS = 3
MIN_REPEATS = 2
MIN_QUESTION_SHARE = 0.15
MIN_SENTENCE_SHARE = 0.6
_ASKS_WHETHER = re.compile(r"没有?$|[吗否]$|是不是|^是否")
_SESSION_QUESTIONS = frozenset({"通过决议", "通过的决议", "决议", "选举结果"})
# share of dated outcomes among cells such as 还在办
MIN_DATED_SHARE = 0.3
_REPLIES = ("answer", "reply")
_WHEN = "哪天"


def detect_splits(
    table: ShapedTable, kind: RegisterSchema | None
) -> tuple[list[SentenceSplit], RegisterSchema | None]:
    """Return how to split columns of sentences into several columns, and for which register.

    应到7人，实到6人 gives two columns. The register is `kind`, or else detected. Returns ([], None)
    if nothing is to be split.
    """
    if not (splits := _candidates(table)):
        return [], None
    wide = split_sentences(table, splits)
    # What a table is about does not change because its cells say more.
    headings = wide.place.header.headings
    tries = ((headings[: len(table.place.header.headings)], table), (headings, wide))
    found = (choose(heads, _sample(candidate), table.name).match for heads, candidate in tries)
    if (kind := kind or next((match.kind for match in found if match), None)) is None:
        return [], None
    letters = _letter_columns(table, kind)
    if any(split.column in letters for split in splits):
        splits = [split for split in splits if split.column not in letters]
        wide = split_sentences(table, splits)
        headings = wide.place.header.headings
    match = match_as(kind, headings, _sample(wide))
    narrative = next((split for split in splits if split.rest_is_remark), None)
    if narrative and _lacks_outcome(match):  # 当场就给讲清了 is left over, and is how it ended
        narrative.parts.append(RESULT)
        wide = split_sentences(table, splits)
        match = match_as(kind, wide.place.header.headings, _sample(wide))
    inside = (
        embedded
        for embedded, _ in embedded_registers(match, wide.place.header.headings, _sample(wide))
    )
    taken = {heading.text for mapping in (match, *inside) for heading in mapping.headings.values()}
    for split in splits:
        split.parts = [part for part in split.parts if part in taken]
    if not any(split.parts for split in splits):
        return [], None
    splits = [split for split in splits if split.parts or split is narrative]
    _choose_remark(table, splits, match)
    return splits, kind


def _letter_columns(table: ShapedTable, kind: RegisterSchema) -> set[str]:
    """Return the names of the columns that hold a whole letter or reply, such as 答复内容.

    They are not split: dates and names in such prose are not the record's handling steps.
    """
    fields = (
        f for f in kind.fields if f.prose is ProseKind.LINES and not f.name.endswith("remark")
    )
    names = {name for field in fields for name in field.called}
    names |= {word for field in kind.fields if field.name in _REPLIES for word in field.words}
    columns = name_columns(table.place.header.headings)
    return {name for name, heading in columns.items() if plain(heading.text) in names}


def _sample(table: ShapedTable) -> list[list[Any]]:
    place = table.place
    start = place.header.row + place.header.height
    return place.sheet.rows[start : min(place.end, start + SAMPLE_ROWS)]


def _candidates(table: ShapedTable) -> list[SentenceSplit]:
    columns, rows = name_columns(table.place.header.headings), _sample(table)
    # What has a column of its own is not taken from another: 病假 beside 未到会人员.
    headings = {plain(heading.text) for heading in columns.values()}
    asked = {
        name: questions
        for name, heading in columns.items()
        if (
            questions := [
                q
                for q in _extra_questions(rows, heading)
                if not _has_column_for(headings, heading, q)
            ]
        )
    }
    narrative = (
        None if headings & REMARK else _pick_narrative(rows, [columns[name] for name in asked])
    )
    return [SentenceSplit(name, parts, columns[name] is narrative) for name, parts in asked.items()]


def _choose_remark(table: ShapedTable, splits: list[SentenceSplit], match: RegisterMatch) -> None:
    """If the table has no remark, mark the split column with most leftover text as one."""
    place = split_sentences(table, splits).place
    index = {name: h.column for name, h in name_columns(table.place.header.headings).items()}
    left = [split for split in splits if index[split.column] not in match.columns.values()]
    if left and not any(plain(heading.text) in REMARK for heading in place.header.headings):
        rows = place.sheet.rows[place.header.row + place.header.height : place.end]
        most = max(left, key=lambda s: sum(len(str(row[index[s.column]])) for row in rows))
        most.rest_is_remark = True


def _lacks_outcome(match: RegisterMatch) -> bool:
    """Whether the register has a result field (how a matter ended) that has no column."""
    state = BY_CODE[match.kind.code].state
    return any(field.name == state and RESULT in field.words for field in match.open)


def _has_column_for(headings: set[str], asking: ColumnHeading, question: str) -> bool:
    """Whether the table already has a column for `question`, the heading of a clause.

    A yes/no heading such as 是否候选 also matches its synonyms.
    """
    if plain(question) in headings:
        return True
    others = headings - {plain(asking.text)} if question.startswith(WHETHER) else ()
    return any(fields_named(other) & fields_named(question) for other in others)


def _extra_questions(rows: Sequence[Sequence[Any]], heading: ColumnHeading) -> list[str]:
    """Return the further headings that a column's sentences give values for.

    A cell 应到7人，实到6人 gives values for two. The column's own heading is left out.
    """
    heading_text = plain(heading.text)
    questions = [
        question
        for question in _answered_questions(rows, heading.column)
        if plain(question) != heading_text
    ]
    # 选上没有 asks one thing, whatever else its answers imply
    stages = [question for question in questions if question.startswith(WHETHER)]
    asks_whether = _ASKS_WHETHER.search(heading_text) or (
        len(stages) < MIN_REPEATS and is_known(heading.text)
    )
    return [] if asks_whether and stages == questions else questions


def _is_narrative(rows: Sequence[Sequence[Any]], heading: ColumnHeading) -> bool:
    """Whether a heading is colloquial and half of its cells state several facts each."""
    column = heading.column
    texts = [row[column] for row in rows if column < len(row) and isinstance(row[column], str)]
    texts = [text for text in texts if text.strip()]
    multi_answer = sum(
        len({q for c in clauses_of(text) for q, _ in c.answers}) > 1 for text in texts
    )
    return is_colloquial(plain(heading.text)) and multi_answer * 2 >= len(texts) > 0


def _pick_narrative(
    rows: Sequence[Sequence[Any]], headings: Sequence[ColumnHeading]
) -> ColumnHeading | None:
    """Return the column of free-form sentences with the most unparsed text, or None.

    A cell such as 张全喜领头，李改转签名 is parsed completely.
    """
    narratives = [heading for heading in headings if _is_narrative(rows, heading)]
    return max(narratives, key=lambda heading: _unparsed_length(rows, heading), default=None)


def _unparsed_length(rows: Sequence[Sequence[Any]], heading: ColumnHeading) -> int:
    cells = (row[heading.column] for row in rows if heading.column < len(row))
    clauses = (clause for cell in cells if isinstance(cell, str) for clause in clauses_of(cell))
    return sum(len(clause.text) for clause in clauses if not clause.answers)


def _answered_questions(rows: Sequence[Sequence[Any]], column: int) -> list[str]:
    cells = [row[column] for row in rows if column < len(row) and not _is_section_row(row, column)]
    texts = [cell for cell in cells if isinstance(cell, str) and cell.strip()]
    parsed = [clauses_of(cell) for cell in texts]
    asked_in_each = [[q for clause in clauses for q, _ in clause.answers] for clauses in parsed]
    several = sum(len([q for q in questions if q != RESULT]) > 1 for questions in asked_in_each)
    several += sum(map(_has_headcount_clause, parsed))
    if len(texts) < MIN_CELLS:  # 应到47人，实到43人，请假3人 of one meeting
        counts = [[q for q in questions if HOW_MANY in q] for questions in asked_in_each]
        known = [[*dict.fromkeys(filter(is_known, questions))] for questions in counts]
        return (
            max(known, key=len, default=[]) if max(map(len, known), default=0) > MIN_REPEATS else []
        )
    is_few = sum(map(bool, asked_in_each)) < MIN_SENTENCE_SHARE * len(texts)
    dated = sum(any(q.startswith(_WHEN) for q in questions) for questions in asked_in_each)
    if stages := _stage_questions(asked_in_each):
        return stages
    if several < MIN_REPEATS or (is_few and dated < MIN_DATED_SHARE * len(texts)):
        # of a few meetings alone: 通过决议：…
        return [
            *dict.fromkeys(
                q for questions in asked_in_each for q in questions if q in _SESSION_QUESTIONS
            )
        ]
    frequency = Counter(question for questions in asked_in_each for question in {*questions})
    minimum = max(MIN_REPEATS, MIN_QUESTION_SHARE * len(texts))
    return [
        question for question, times in frequency.items() if times >= minimum or is_known(question)
    ]


def _is_section_row(row: Sequence[Any], column: int) -> bool:
    """Whether the row is a section title: `column` is the first, and the only one filled."""
    return column == 0 and len(row) > 1 and not any(cell not in ("", None) for cell in row[1:])


def _stage_questions(asked_in_each: Sequence[Sequence[str]]) -> list[str]:
    """Return the yes/no headings (是否…) implied by cells such as 票决通过, 候选落选, 未进候选.

    `asked_in_each` has each cell's headings. Empty unless most cells imply one and there are
    several.
    """
    yes_no_questions = [
        [q for q in questions if q.startswith(WHETHER)] for questions in asked_in_each
    ]
    is_common = sum(map(bool, yes_no_questions)) >= MIN_SENTENCE_SHARE * len(yes_no_questions)
    several = [*dict.fromkeys(question for questions in yes_no_questions for question in questions)]
    return several if is_common and len(several) > 1 else []


def _has_headcount_clause(clauses: Sequence[AnsweringClause]) -> bool:
    """Whether there are several clauses, of which just one gives a value: a headcount."""
    counts = [q for clause in clauses for q, _ in clause.answers]
    return len(clauses) > 1 and len(counts) == 1 and HOW_MANY in counts[0] and is_known(counts[0])
