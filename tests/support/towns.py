"""Imports of the sample towns' files, and comparison with their expected values."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from decimal import Decimal
from pathlib import Path
from typing import Any

from django.apps import apps

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.figures.count import count
from daibiao.office.importing.actions import ImportRequest, confirm, preview
from daibiao.office.importing.merge.questions import EARLIER_LINE
from daibiao.office.importing.resolve.decisions import all_rows_place
from daibiao.office.importing.resolve.question_keys import question_of
from daibiao.office.importing.resolve.verdicts import ImportVerdict, RowState
from daibiao.office.importing.review.questions.grouping import group_questions
from daibiao.office.importing.write.import_run import walk
from daibiao.office.parsing.flaws import HIDDEN_ROW, HIDDEN_ROW_QUESTION
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity
from tests.support import truth

Place = tuple[str, str, int]
BOOKKEEPING = ("audit", "exchange", "contenttypes", "auth", "sessions", "admin")
# Questions about readings that no other cell backs, so that accepting suggestions leaves them open.
GUESSES = (
    "part_of_cell",
    "assumed",
    "approximate_number",
    "unknown_word",
    "category_ambiguous",
    "lines_differ",
    "guessed_column",
    "undecided_column",
    "village_unclear",
    "deputy_name_unclear",
    "home_unknown",
    HIDDEN_ROW,
)
# The sample towns' hidden rows were left behind by a filter.
_HIDDEN = LineProblem(ProblemSeverity.DOUBTFUL, HIDDEN_ROW, HIDDEN_ROW_QUESTION)
HIDDEN_ROWS_COUNT = {all_rows_place(question_of("", _HIDDEN)): "有效"}
# Two lines of jiyuan's roster give one deputy as 无党派 and as 群众.
RECORDED_ANSWERS = {"jiyuan": ("lines_differ",)}


@dataclass(frozen=True)
class Imported:
    """A town after the first import of all its files, and how many rows that wrote."""

    town: str
    verdict: ImportVerdict
    written: Counter[str]

    @property
    def here(self) -> Township:
        return Township.objects.get(code=self.town)


def import_all() -> dict[str, Imported]:
    towns = {}
    for town in truth.TOWNS:
        here, before = truth.made(town), rows_of_all_tables()
        verdict = imported(here, town, files_of(town))
        towns[town] = Imported(town, verdict, rows_of_all_tables() - before)
    return towns


def rows_of_all_tables() -> Counter[str]:
    tables = [t for t in apps.get_models() if t._meta.app_label not in BOOKKEEPING]
    return Counter({table._meta.label: table._default_manager.count() for table in tables})


def year_of(town: str) -> int:
    return int(truth.read(town, "town.json")["year"])


def files_of(town: str) -> list[tuple[str, Path]]:
    return list(walk([truth.folder(town) / "registers"]))


def imported(
    here: Township, town: str, files: Iterable[tuple[str, Path]], *, accept: bool = True
) -> ImportVerdict:
    """Import as the README does, with the answers that are recorded for the town."""
    request = ImportRequest(township=here, year=year_of(town), files=list(files), accept=accept)
    request = replace(request, answers=HIDDEN_ROWS_COUNT if accept else {})
    return confirm_agreeing(request, RECORDED_ANSWERS.get(town, ()) if accept else ())


def confirm_agreeing(request: ImportRequest, codes: Collection[str]) -> ImportVerdict:
    """Import as a clerk who agrees with what is asked under these codes."""
    if codes:
        asked = group_questions(preview(wish=request))
        agreed = {
            all_rows_place(question.mark): _agreement(question.first.problem)
            for question in asked
            if question.is_open and question.first.problem.code in codes
        }
        request = replace(request, answers=agreed | request.answers)
    return confirm(wish=request, by=Author.operator())


def _agreement(problem: LineProblem) -> str:
    if EARLIER_LINE in problem.choices:
        return EARLIER_LINE
    is_choice = problem.key or problem.code in ("same_name_deputies", "village_ambiguous")
    return problem.choices[0] if is_choice and problem.choices else "按建议"


def mismatched_figures(here: Township, town: str) -> dict[str, tuple[Any, Any]]:
    """Every figure that is not as truth has it: (counted, true)."""
    year = year_of(town)
    counted = count(Township.objects.filter(pk=here.pk), period_of(here, year))
    wrong = {}
    for figure in truth.read(town, "truth.json")["figures"]:
        value: Any = counted[figure["code"]].value
        value = float(value) if isinstance(value, Decimal) else value
        if value != figure["value"]:
            wrong[figure["code"]] = (value, figure["value"])
    return wrong


def places(entry: dict[str, Any]) -> list[Place]:
    """Where a row of truth's lists stands; a .csv has one sheet, named like the file."""
    file, sheet, rows = entry["at"]
    sheet = Path(file).stem if file.endswith(".csv") else sheet
    return [(file, sheet, row) for row in (rows if isinstance(rows, list) else [rows])]


def problems_by_place(verdict: ImportVerdict, kind: ProblemSeverity) -> dict[Place, list[str]]:
    """The codes of all problems of one kind, by place."""
    codes: dict[Place, list[str]] = defaultdict(list)
    for file in verdict.files:
        for sheet in file.sheets:
            for asked in sheet.problems:
                if asked.problem.kind is kind:
                    codes[file.path, sheet.sheet, asked.row].append(asked.problem.code)
    return codes


def states(verdict: ImportVerdict) -> dict[Place, RowState]:
    return {
        (file.path, sheet.sheet, row): state
        for file in verdict.files
        for sheet in file.sheets
        for row, state in sheet.states.items()
    }


def truth_entries(town: str, name: str, *reasons: str) -> Iterator[dict[str, Any]]:
    for entry in truth.listed(town, name):
        if "at" in entry and (not reasons or entry["reason"] in reasons):
            yield entry
