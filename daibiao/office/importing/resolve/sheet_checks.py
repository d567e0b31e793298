"""Check a parsed table for consistency: its totals, its balances and its duplicate rows."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.other_towns import find_other_town
from daibiao.office.importing.layouts.parsers.totals import TOLERANCE
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy, TableGuess, guess_key
from daibiao.office.importing.resolve.plan_year import PLAN_SLUG, find_plan_year
from daibiao.office.importing.resolve.subtotals import find_subtotals
from daibiao.office.importing.resolve.unread_words import find_unread_words
from daibiao.office.parsing.flaws import TOTAL_DIFFERS
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding, RowKind
from daibiao.office.parsing.origins import FROM_ANSWER
from daibiao.office.parsing.values import as_text
from daibiao.records.catalogue import BY_CODE

BY_LINES = "已核对，按各行的数写入"
COUNT_ONCE = "是同一笔，只算一次"
COUNT_EACH = "各是一笔，都算"
NOT_OURS = "是别处的，不登记"
OURS = "是本单位的，照常登记"
MAX_LISTED_ROWS = 6

_STATED_DEPUTIES = re.compile(r"共计?\s*(\d{1,4})\s*[名人]")
_SUMS = {"funds": ("income", "expense"), "subsidies": ("amount",)}


def check_page(page: ImportPage, year: int) -> Iterator[TableGuess]:
    """Yield the questions about a whole table, such as wrong totals; its sums may answer some."""
    slug = BY_CODE[page.register or ""].slug
    yield from find_unread_words(page)
    if slug == PLAN_SLUG:
        yield from find_plan_year(page, year)
    if slug == "deputies":
        yield from _stated_headcount(page)
    if not (page.needs_check or slug in _SUMS):
        return
    lines = list(page.lines)
    yield from find_subtotals(page.register or "", lines)
    groups = _equal_lines(lines)
    explained: set[str] = set()
    if slug in _SUMS:
        for group in groups:
            yield _equal_payments(page, lines, group, groups, explained)
    elif groups:
        yield _equal_records(groups)
    problems = [p for line in lines for p in line.problems]
    if differing := [p for p in problems if p.code == TOTAL_DIFFERS and p.field not in explained]:
        messages = [p.message.removesuffix("，请核对。") for p in differing[:MAX_LISTED_ROWS]]
        yield TableGuess(
            GuessKind.TOTAL,
            guess_key(GuessKind.TOTAL, page.register, messages),
            "；".join(messages),
            (BY_LINES,),
            differing[0].cell,
            holds=False,
        )


def ask_about_other_town(page: ImportPage, title: str, town: str) -> Iterator[TableGuess]:
    """Yield a question that blocks the whole table if its title names another township."""
    if other := find_other_town(title, town):
        yield TableGuess(
            GuessKind.OTHER_TOWN,
            guess_key(GuessKind.OTHER_TOWN, page.register, title),
            f"表名写的是“{other}”，不是{town}。这张表要登记吗？",
            (NOT_OURS, OURS),
            "A1",
            leaves_out={NOT_OURS: [line.row for line in page.lines]},
        )


def _stated_headcount(page: ImportPage) -> Iterator[TableGuess]:
    """Yield a notice if the number of deputies stated above a roster differs from those read."""
    above = [cell for row in page.top[: page.header or 0] for cell in row]
    stated = _STATED_DEPUTIES.findall(" ".join(above))
    if len(stated) != 1:
        return
    lines = [line for line in page.lines if line.kind is RowKind.DATA]
    sitting = sum(line.standing is LineStanding.CONFIRMED for line in lines)
    if int(stated[0]) not in (len(lines), sitting):
        sentence = f"表上方写的是共{stated[0]}名，读到{len(lines)}名"
        key = guess_key(GuessKind.TOTAL, sentence)
        yield TableGuess(GuessKind.TOTAL, key, sentence, (BY_LINES,), "A1", holds=False)


def numbered(line: ImportLine, nth: int) -> ImportLine:
    """Return a copy of a duplicate row with （第2条） or so appended, to be stored separately."""
    name = _text_field(line.register)
    unit = "笔" if BY_CODE[line.register].slug in _SUMS else "条"
    text = f"{as_text(line.values.get(name))}（第{nth}{unit}）"
    return replace(line, values=line.values.changed({name: text}, FROM_ANSWER))


@cache
def _text_field(code: str) -> str:
    """Return the text by which the register tells records apart, or ""."""
    register = BY_CODE[code]
    texts = [
        column.field
        for column in register.columns
        if column.field in register.import_hints.identity and column.kind in (Kind.TEXT, Kind.ITEMS)
    ]
    return register.title if register.title in texts else next(iter(texts), "")


def _equal_lines(lines: Sequence[ImportLine]) -> list[list[ImportLine]]:
    """Return the groups of rows that would be stored as one record."""
    groups: dict[str, dict[int, ImportLine]] = defaultdict(dict)
    for line in lines:
        is_record = line.kind is RowKind.DATA and line.standing is LineStanding.CONFIRMED
        if is_record and _text_field(line.register):
            groups[_content(line)].setdefault(line.row, line)
    return [list(group.values()) for group in groups.values() if len(group) > 1]


def _content(line: ImportLine) -> str:
    register = BY_CODE[line.register]
    if register.slug not in _SUMS:
        return repr((sorted(line.values.items()), line.unmapped_cells))
    # A village or an account in other cells tells namesakes apart.
    payee = (line.unmapped_cells, line.values.get("bank_last4")) if "deputy" in line.values else ()
    return repr(([line.values.get(name) for name in register.import_hints.identity], payee))


def _equal_records(groups: list[list[ImportLine]]) -> TableGuess:
    repeats = sorted((line.row, group[0].row) for group in groups for line in group[1:])
    pairs = "，".join(f"第{row}行与第{first}行" for row, first in repeats[:MAX_LISTED_ROWS])
    more = f"等{len(repeats)}行" if repeats[MAX_LISTED_ROWS:] else ""
    return TableGuess(
        GuessKind.EQUAL_LINES,
        guess_key(GuessKind.EQUAL_LINES, sorted(_content(group[0]) for group in groups)),
        f"{pairs}{more}完全相同",
        ("是同一条，只算一次", "各是一条，都算"),
        f"A{repeats[0][0]}",
        evidence="各格都相同",
        rows=[row for row, _ in repeats],
    )


def _equal_payments(
    page: ImportPage,
    lines: list[ImportLine],
    group: list[ImportLine],
    groups: list[list[ImportLine]],
    explained: set[str],
) -> TableGuess:
    """Return the question whether a `group` of identical payments counts once or each time.

    The table's balance or total answers it where possible. A total that is explained by the
    duplicates has its field added to `explained`.
    """
    first, *repeats = group
    listed = "、".join(str(line.row) for line in repeats)
    guess = TableGuess(
        GuessKind.EQUAL_LINES,
        guess_key(GuessKind.EQUAL_LINES, _content(first), len(group)),
        f"第{listed}行与第{first.row}行的日期和事由相同",
        (COUNT_ONCE, COUNT_EACH),
        f"A{repeats[0].row}",
        rows=[line.row for line in repeats],
    )
    balances = [line.values["balance"] for line in group if "balance" in line.values]
    if len(balances) == len(group):
        is_moved = len({*balances}) == len(group)
        guess.answer = COUNT_EACH if is_moved else COUNT_ONCE
        guess.evidence = "余额每一行都有变动" if is_moved else "余额没有变动"
    for name in _SUMS[BY_CODE[first.register].slug]:
        if name in page.totals and first.values.get(name):
            every = _sum([line for line in lines if line.standing is LineStanding.CONFIRMED], name)
            once = every - _sum([line for equal_lines in groups for line in equal_lines[1:]], name)
            if abs(once - page.totals[name]) < TOLERANCE and guess.answer != COUNT_EACH:
                guess.answer, guess.evidence = COUNT_ONCE, "合计只算了一次"
                explained.add(name)
            elif abs(every - page.totals[name]) < TOLERANCE and not guess.answer:
                guess.answer, guess.evidence = COUNT_EACH, "合计把各行都算上了"
    guess.settled_by = SettledBy.SHEET if guess.answer else SettledBy.NOBODY
    return guess


def _sum(lines: Sequence[ImportLine], name: str) -> float:
    values: list[Any] = [line.values.get(name) or 0 for line in lines]
    return float(sum(map(float, values)))
