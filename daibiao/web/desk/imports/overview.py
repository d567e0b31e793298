"""Prepare the import preview's overview of an upload: its sheets, questions and assumptions."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from daibiao.news.import_jobs import read_outcomes, replies_about
from daibiao.news.intake import ItemOutcome
from daibiao.office.importing.detect.contents_sheet import CONTENTS
from daibiao.office.importing.detect.unknown_sheets import EMPTY
from daibiao.office.importing.execute.table_facts import TableFact
from daibiao.office.importing.jobs.confirmation import general_answers, is_assumed
from daibiao.office.importing.layouts.legends.code_tables import EXPLAINED
from daibiao.office.importing.models import ImportJob, JobSheet
from daibiao.office.importing.plan.guesses import GuessKind
from daibiao.office.importing.plan.model import USES

MAX_FIGURES = 3
MAX_EXAMPLES = 6


@dataclass
class SheetLine:
    """One worksheet in the preview's list; `pages` has an entry for each register it gives."""

    pages: list[JobSheet] = field(default_factory=list)
    starts_file: bool = False
    is_left_out: bool = False
    elsewhere: str = ""  # the address of another page that imports it

    @property
    def first(self) -> JobSheet:
        return self.pages[0]

    @property
    def read(self) -> list[JobSheet]:
        return [page for page in self.pages if page.register]

    @property
    def unread(self) -> list[JobSheet]:
        return [page for page in self.pages if not page.register]

    @property
    def figures(self) -> list[dict[str, str]]:
        """The year's main statistics after the import, if the sheet fills only one register."""
        is_single = len({page.register for page in self.read}) == 1
        return self.read[0].shown_figures[:MAX_FIGURES] if is_single else []

    @property
    def event_kinds(self) -> list[tuple[str, int]]:
        """The event types in an activity log, each with its number of rows."""
        rows = (row for page in self.pages for row in page.summary.get("event_kinds", ()))
        return Counter(kind for _, _, kind in rows).most_common()

    @property
    def waiting(self) -> int:
        return sum(
            page.counts.get(state, 0) for page in self.pages for state in ("wrong", "doubtful")
        )


@dataclass(frozen=True)
class NewsLine:
    """A news item in the import preview, with the user's `replies` so far."""

    outcome: ItemOutcome
    replies: list[str]

    @property
    def is_result_confirmed(self) -> bool:
        return self.outcome.result in self.replies

    @property
    def open_choices(self) -> list[str]:
        """The replies that the user can pick; none once one of them has been given."""
        return [] if {*self.replies} & {*self.outcome.choices} else self.outcome.choices


def list_sheets(job: ImportJob, pages: Iterable[JobSheet]) -> list[SheetLine]:
    """Return an overview entry for each worksheet with anything to read, in file order."""
    lines: dict[tuple[str, str], SheetLine] = {}
    for page in pages:
        if page.register or page.why not in (EMPTY, EXPLAINED, CONTENTS):
            lines.setdefault((page.file, page.sheet), SheetLine()).pages.append(page)
    previous = ""
    for (file, sheet), line in lines.items():
        line.starts_file, line.is_left_out = file != previous, [file, sheet] in job.left_out
        previous = file
    return [*lines.values()]


def list_news(job: ImportJob) -> dict[str, Any]:
    """Return the template context of the job's news items."""
    lines = [NewsLine(outcome, replies_about(job, outcome.item)) for outcome in read_outcomes(job)]
    results = [line for line in lines if line.outcome.result]
    return {
        "news": lines,
        "news_joined": sum(bool(line.outcome.joins) for line in lines),
        "news_new": sum(bool(line.outcome.kind) for line in lines),
        "news_waiting": [line for line in lines if line.outcome.doubt],
        "news_asked": [line for line in lines if line.open_choices],
        "news_results": results,
        "open_results": sum(not line.is_result_confirmed for line in results),
    }


def _is_asked(guess: dict[str, Any]) -> bool:
    """Whether an assumption is shown as an open question to the clerk.

    One about an unrecognised column is, even though the preview has preselected a choice for it.
    """
    is_spare = guess["code"] == GuessKind.UNDECIDED_COLUMN and is_assumed(guess)
    return is_spare or not guess["answer"]


def list_open_guesses(
    job: ImportJob, pages: Iterable[JobSheet]
) -> list[tuple[JobSheet, dict[str, Any]]]:
    """Return each unanswered assumption about a table once, with the first sheet that has it."""
    given = general_answers(job)
    guesses: dict[str, tuple[JobSheet, dict[str, Any]]] = {}
    for page in pages:
        if [page.file, page.sheet] not in job.left_out:
            for guess in (
                guess
                for guess in page.guesses
                if _is_asked(guess) and guess["question"] not in given
            ):
                guesses.setdefault(guess["question"], (page, guess))
    return [*guesses.values()]


def list_assumptions(lines: Collection[SheetLine]) -> list[tuple[SheetLine, list[str]]]:
    """Return the sheets that were read with assumptions, each with a sentence for every one."""
    found = (
        (line, [*dict.fromkeys(text for page in line.read for text in _assumptions_of(page))])
        for line in lines
    )
    return [(line, sentences) for line, sentences in found if sentences]


def _assumptions_of(page: JobSheet) -> Iterator[str]:
    summary, columns = page.summary, page.summary.get("columns", ())
    assumed = [guess for guess in page.guesses if is_assumed(guess) and not _is_asked(guess)]
    yield from (f"{guess['message']} → {guess['answer']}" for guess in assumed)
    for fact in (TableFact(**stored) for stored in summary.get("facts", ())):
        if fact.is_preselected and fact.is_set:
            yield f"{fact.label}：{fact.choice}"
    if kinds := summary.get("event_kinds"):
        yield f"{len(kinds)}行的种类是照名称分的"
    asked = {guess["subject"] for guess in page.guesses}
    for column in columns:
        if column["is_guessed"] and column["use"] not in USES and column["name"] not in asked:
            yield f"“{column['name']}”一列记为{column['label']}"
    words = [
        f"“{word['text'] or '空格'}”算{word['effect']}（{word['rows']}行）"
        for column in columns
        for word in column["words"]
        if word["is_new"] and word["text"] != word["effect"]
    ]
    if words:
        yield "，".join(words[:MAX_EXAMPLES]) + ("等" if words[MAX_EXAMPLES:] else "")
    yield from page.notes
    if page.in_remark and summary.get("is_main"):
        yield f"记入备注的列：{page.remark_words}"
    if page.unread_words:
        yield f"没读入的列：{page.unread_words}"
