"""What `daibiao import` says about an import: a summary, and details on request."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping

from daibiao.office.importing.execute.summary import TableSummary
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy, TableGuess
from daibiao.office.importing.resolve.effect import MAX_LISTED_ADDITIONS
from daibiao.office.importing.resolve.verdicts import ImportVerdict, SheetVerdict
from daibiao.office.importing.review.questions.grouping import (
    GroupedQuestion,
    GroupedQuestions,
    group_questions,
)
from daibiao.office.importing.review.questions.question_workbook import with_choices
from daibiao.office.importing.review.questions.reading_sheet import BLANK
from daibiao.office.importing.review.questions.trial_run import YearFigures
from daibiao.office.parsing.flaws import TOTAL_DIFFERS
from daibiao.office.parsing.lines import ProblemSeverity
from daibiao.records.catalogue import BY_CODE

MAX_FIGURES = 3
MAX_NEAREST = 2
MAX_WORDS = 12
SETTLED_BY = {
    SettledBy.SHEET: "按表里的数",
    SettledBy.DEFAULT: "照常",
    SettledBy.SUGGESTION: "按建议",
    SettledBy.USER: "按答复",
    SettledBy.EARLIER: "按以前的答复",
}
STATES = {
    "new": "新增",
    "changed": "更改",
    "same": "相同",
    "doubtful": "存疑",
    "wrong": "有错",
}


def summary(verdict: ImportVerdict, figures: YearFigures) -> Iterator[str]:
    """Yield a line for each register, then what to look at, then the open questions."""
    rows = defaultdict[str, Counter[str]](Counter)
    added = defaultdict[str, Counter[str]](Counter)
    for _, sheet in _sheets(verdict):
        if sheet.code:
            rows[sheet.code].update(sheet.counts)
            added[sheet.code].update({name: len(at) for name, at in sheet.added_to_stored.items()})
    for code in sorted(rows, key=list(BY_CODE).index):
        counted = [f"{name}{n}{unit}" for name, n, unit in figures.get(code, ()) if n != "0"]
        year = f"。全年：{'，'.join(counted[:MAX_FIGURES])}" if counted else ""
        yield f"{BY_CODE[code].name}：{_format_counts(rows[code], added[code])}{year}"
    yield "合计：" + "，".join(f"{word}{verdict.counts[state]}" for state, word in STATES.items())
    notices = [f"{file.path}：{file.why}" for file in verdict.files if file.why]
    notices += [f"{place}：{text}" for place, sheet in _sheets(verdict) for text in _notices(sheet)]
    notices += [
        f"{file.path}：没有读入，{file.sheets[0].why}"
        for file in verdict.files
        if file.sheets and not file.why
        if not any(sheet.code or any(_notices(sheet)) for sheet in file.sheets)
    ]
    notices += [text for texts in verdict.earlier_years.values() for text in texts]
    replaced = [f"{place} {text}" for place, sheet in _sheets(verdict) for text in _replaced(sheet)]
    yield from _section("更改已登记的内容", replaced)
    filled = [f"{place} {text}" for place, sheet in _sheets(verdict) for text in _filled(sheet)]
    yield from _section("给已有记录补充的内容", filled)
    added_rows = [f"{place} {text}" for place, sheet in _sheets(verdict) for text in _added(sheet)]
    yield from _section("新增的记录", added_rows)
    yield from _section("请留意", notices)
    questions = list(group_questions(verdict))
    if settled := sum(question.answered == question.rows for question in questions):
        yield f"已按答复或建议定下{settled}个疑问。"
    waiting = [f"{q.file} · {q.sheet} {_format_question(q)}" for q in questions if q.is_open]
    yield from _section(f"待答复的疑问（{len(waiting)}个）", waiting)


def details(verdict: ImportVerdict) -> Iterator[str]:
    """Yield how each table was read, and what was settled or noted in it."""
    for place, sheet in _sheets(verdict):
        counts = f"；{_format_counts(sheet.counts)}" if sheet.register else ""
        yield f"{place}：{sheet.why}{counts}"
        yield from (f"    {line}" for line in _sheet_details(sheet))


def table_lines(verdict: ImportVerdict) -> Iterator[str]:
    """Yield one line for each table that was read."""
    for place, sheet in _sheets(verdict):
        if summary := sheet.summary:
            yield f"{place}：读作“{BY_CODE[summary.register].name}”，{summary.rows}行"
            yield from (f"    {line}" for line in _format_event_kinds(summary))


def _format_event_kinds(summary: TableSummary) -> Iterator[str]:
    rows = defaultdict[str, list[str]](list)
    for row, title, name in summary.event_kinds:
        rows[name].append(f"第{row}行 {title}")
    for name, listed in rows.items():
        more = f"，共{len(listed)}行" if listed[MAX_WORDS:] else ""
        yield f"按名称认定为{name}：{'；'.join(listed[:MAX_WORDS])}{more}"


def _format_reading(summary: TableSummary) -> Iterator[str]:
    uses = (c.name if c.name == c.label else f"{c.name}→{c.label}" for c in summary.columns)
    if columns := "；".join(uses):
        yield f"各列：{columns}"
    for column in summary.columns:
        if words := [f"{w.text or BLANK} {w.rows}行→{w.effect}" for w in column.words]:
            more = f"，共{len(words)}种" if words[MAX_WORDS:] else ""
            yield f"“{column.name}”：{'；'.join(words[:MAX_WORDS])}{more}"
    if summary.fields:
        yield "；".join(f"{field.label}：{field.as_text()}" for field in summary.fields)
    yield from _format_event_kinds(summary)
    if summary.facts:
        yield "整张表：" + "；".join(fact.as_text() for fact in summary.facts)
    if summary.is_main:
        yield from (f"表上方：{line}" for line in summary.above)
        yield from (f"表里另有：{line}" for line in summary.below)


def _sheets(verdict: ImportVerdict) -> Iterator[tuple[str, SheetVerdict]]:
    for file in verdict.files:
        yield from ((f"{file.path} · {sheet.sheet}", sheet) for sheet in file.sheets)
    for file in verdict.along:
        for sheet in file.sheets:
            is_waiting = sheet.counts["doubtful"] or sheet.counts["wrong"] or sheet.incomplete
            if not (is_waiting or sheet.counts["new"] or sheet.counts["changed"]):
                continue
            note = "以前导入、还等着的行" if is_waiting else "以前导入，这次重读"
            yield f"{file.path} · {sheet.sheet}（{note}）", sheet


def _section(heading: str, lines: list[str]) -> list[str]:
    return [f"{heading}：", *(f"    {line}" for line in lines)] if lines else []


def _format_counts(counts: Mapping[str, int], added: Mapping[str, int] | None = None) -> str:
    """Return the rows by state; `added` names the new ones that only add to a stored record."""
    added = added or {}
    own = {**counts, "new": counts["new"] - sum(added.values())}
    listed = [f"{word}{own[state]}" for state, word in STATES.items() if own.get(state, 0) > 0]
    listed += [f"{STATES['new']}{name}{rows}" for name, rows in added.items()]
    return "，".join(listed) or "没有记录"


def _format_columns(columns: list[tuple[str, int]]) -> str:
    return "、".join(f"{heading}（{cells}格）" for heading, cells in columns)


def _replaced(sheet: SheetVerdict) -> Iterator[str]:
    yield from map(str, sheet.effect.replacements)
    if more := sheet.effect.replaced - len(sheet.effect.replacements):
        yield f"另有{more}处"
    yield from (_format_settled(g) for g in sheet.guesses if g.kind is GuessKind.CHANGE_DAY)


def _filled(sheet: SheetVerdict) -> Iterator[str]:
    yield from map(str, sheet.effect.fillings)
    if more := sheet.effect.filled - len(sheet.effect.fillings):
        yield f"另有{more}处"


def _added(sheet: SheetVerdict) -> Iterator[str]:
    """Yield the new rows of a table that also has known ones: one of them may be known too."""
    counts = sheet.counts
    if counts["same"] or counts["changed"] or counts["doubtful"]:
        yield from sheet.effect.additions
        if len(sheet.effect.additions) == MAX_LISTED_ADDITIONS < counts["new"]:
            yield f"另有{counts['new'] - MAX_LISTED_ADDITIONS}行"


def _notices(sheet: SheetVerdict) -> Iterator[str]:
    """Yield what is not read, not written or not counted, and is no question."""
    if sheet.is_unknown:
        nearest = "”或“".join(BY_CODE[code].name for code in sheet.page.nearest[:MAX_NEAREST])
        hint = f"；最像“{nearest}”，可在疑问表的“读法”一页或网页上指明" if nearest else ""
        yield f"{sheet.why}{hint}"
    if sheet.doubt:
        yield "看不出是不是人大的表；加 --confirm-tables 确认，或在疑问表里逐张答复"
    yield from sheet.unused_replies
    yield from sheet.warnings
    yield from sheet.table_notices
    yield from (asked.problem.message for asked in sheet.filled_down)
    if sheet.not_stored:
        yield f"没有读入的列：{_format_columns(sheet.not_stored)}"
    if in_remark := [column for column in sheet.unconsulted if column not in sheet.not_stored]:
        yield f"不认识、记入备注的列：{_format_columns(in_remark)}"
    if sheet.incomplete:
        yield f"{len(sheet.incomplete)}行照常登记，存疑的格先空着，答复后补上"
    if sheet.uncounted:
        yield f"{sheet.uncounted.rows}行已登记，但不计入任何数字：{sheet.uncounted.why}"
    for missing in sheet.missing:
        yield f"表里已经没有，{'作废' if missing.void else '仍保留'}：{missing.record}"
    if sheet.emptied:
        more = f"（共{len(sheet.emptied)}格）" if sheet.emptied[1:] else ""
        yield f"{sheet.emptied[0].problem.message}{more}"
    for guess in sheet.guesses:
        if guess.kind is GuessKind.PLAN_YEAR and guess.settled_by is SettledBy.DEFAULT:
            yield guess.sentence
    totals = [guess for guess in sheet.guesses if guess.is_notice]
    yield from (guess.sentence for guess in totals if not guess.answer)
    if not totals:
        yield from (asked.problem.message for asked in sheet.differing)


def _sheet_details(sheet: SheetVerdict) -> Iterator[str]:
    if sheet.summary:
        yield from _format_reading(sheet.summary)
    if sheet.only_in_remark:
        yield f"记入备注的列：{_format_columns(sheet.only_in_remark)}"
    yield from (_format_settled(guess) for guess in sheet.guesses if guess.answer)
    yield from sheet.all_notes
    questions, guessed = GroupedQuestions(), {guess.key for guess in sheet.guesses}
    for problem in sheet.problems:
        if problem.problem.key not in guessed:
            questions.add("", sheet.sheet, problem)
    yield from (_format_question(question) for question in questions if not question.is_open)


def _format_evidence(evidence: str) -> str:
    return f"（依据：{evidence}）" if evidence else ""


def _format_settled(guess: TableGuess) -> str:
    how = SETTLED_BY[guess.settled_by]
    return f"{guess.sentence}{_format_evidence(guess.evidence)} {how}：{guess.answer}"


def _format_question(question: GroupedQuestion) -> str:
    problem, message = question.first.problem, question.message_with_own_heading
    if question.is_open:
        word = "有错" if problem.kind is ProblemSeverity.WRONG else "存疑"
        message = with_choices(message, problem.choices if problem.key else ())
    elif problem.kind is ProblemSeverity.REPAIRED:
        word = "请核对" if problem.code == TOTAL_DIFFERS else "提示"
    else:
        word = "已定"
    rows = f"等{question.rows}行" if question.rows > 1 else ""
    place = f"第{question.first.row}行 {problem.cell}{rows}"
    return f"{place} {word}：{message}{_format_evidence(question.evidence)}"
