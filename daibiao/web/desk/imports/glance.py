"""Prepare the statistics and open choices that the import preview shows above a sheet's cells."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from daibiao.office.importing.jobs.confirmation import general_answers
from daibiao.office.importing.models import ImportJob, JobSheet
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy
from daibiao.office.parsing.formatting import format_yuan

MAX_FIGURES = 12
REPLY_PREFIX = "guess-"
# Once answered, these are seen and changed above their column.
ABOUT_ONE_COLUMN = (GuessKind.UNDECIDED_COLUMN, GuessKind.UNFIT_COLUMN, GuessKind.UNIT)


@dataclass
class GuessSelect:
    """A select box for an assumption about an imported table; `reply` is "" until answered."""

    name: str
    message: str
    evidence: str
    options: list[str]
    reply: str
    is_settled: bool
    column: str


def list_choices(
    job: ImportJob, pages: Sequence[JobSheet], posted: Mapping[str, str]
) -> list[GuessSelect]:
    """Return a select box per table assumption, open ones first; `posted` are unsaved replies."""
    given, choices = general_answers(job), {}
    for guess in (guess for page in pages for guess in page.guesses):
        is_settled = bool(guess["answer"]) and guess["settled_by"] != SettledBy.PAGE
        is_settled = is_settled and guess["code"] != GuessKind.CHANGE_DAY
        is_about_column = guess["code"] in ABOUT_ONE_COLUMN
        is_in_header = guess["code"] == GuessKind.COLUMN and bool(guess["answer"])
        if is_in_header or (is_settled and is_about_column):
            continue
        key = guess["question"]
        reply = posted.get(key) or given.get(key) or guess["answer"] or ""
        choices[guess["question"]] = GuessSelect(
            name=REPLY_PREFIX + guess["question"],
            message=guess["message"],
            evidence=guess["evidence"] or "",
            options=guess["choices"],
            reply=reply,
            is_settled=is_settled,
            column=guess["subject"] if is_about_column else "",
        )
    return sorted(choices.values(), key=lambda choice: (choice.is_settled, bool(choice.reply)))


def describe_page(page: JobSheet) -> dict[str, Any]:
    """Return a previewed table's context: its statistics (large sums in 万元) and blocked rows."""
    figures = [_in_large_unit(figure) for figure in page.main_figures[:MAX_FIGURES]]
    waiting = page.counts.get("doubtful", 0) + page.counts.get("wrong", 0)
    return {"sheet": page, "figures": figures, "waiting": waiting, "summary": page.summary}


def _in_large_unit(figure: dict[str, str]) -> dict[str, str]:
    if figure["unit"] != "元":
        return figure
    amounts = {name: format_yuan(Decimal(figure[name])) for name in ("before", "value", "was")}
    return figure | amounts | {"unit": ""}
