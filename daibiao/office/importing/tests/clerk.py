"""A clerk who imports small CSV files, edits their plans and answers questions."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from django.db.models import Model

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.actions import save
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.count import count
from daibiao.lib.sheets import read
from daibiao.lib.sheets.archives import is_archive
from daibiao.office.importing.actions import confirm, preview
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.pipeline import read_workbook
from daibiao.office.importing.plan.files import dump_plans, load_plans
from daibiao.office.importing.plan.model import SheetPlan
from daibiao.office.importing.plan.reuse import PlanLibrary
from daibiao.office.importing.resolve.decisions import all_rows_place
from daibiao.office.importing.resolve.verdicts import ImportVerdict, RowProblem
from daibiao.office.importing.review.editor.changes import PlanEditor
from daibiao.office.importing.write.import_run import build_workbook_context, with_file_name
from daibiao.office.importing.write.retained_workbooks import digest_of
from daibiao.office.importing.write.saved_choices import plans_for
from tests.support import desk

Change = Callable[[PlanEditor], None]


@dataclass
class Clerk:
    town: Township
    folder: Path

    def file(self, name: str, *rows: str) -> Path:
        path = self.folder / f"{name}.csv"
        path.write_text("\n".join(rows), encoding="utf-8")
        return path

    def load(self, file: Path, *changes: Change, answer: str = "", **more: Any) -> ImportVerdict:
        """Import a file after those changes to its plan, giving every question that answer."""
        plans = {} if is_archive(file) else edited_plans(self.town, 2025, file, None, *changes)
        import_request = replace(desk.import_request(self.town, file), **{"plans": plans, **more})
        asked = questions(preview(wish=import_request)) if answer else []
        answers = import_request.answers | {all_rows_place(one.question): answer for one in asked}
        return confirm(wish=replace(import_request, answers=answers), by=desk.BY)

    def figures(self, group: str, year: int = 2025) -> dict[str, Any]:
        """Count the figures of a group, by the rest of their codes: suggestions → received."""
        wanted = [figure for figure in FIGURES if figure.code.startswith(f"{group}.")]
        towns = Township.objects.filter(pk=self.town.pk)
        counted = count(towns, period_of(self.town, year), wanted)
        return {one.code.partition(".")[2]: counted[one.code].value for one in wanted}

    def edit(self, row: Model, **values: Any) -> None:
        """Change a record in the product."""
        for name, value in values.items():
            setattr(row, name, value)
        save(row=row, township=self.town.pk, by=desk.BY)


def edited_plans(
    town: Township, year: int, file: Path, sheet: str | None, *changes: Change | str
) -> list[SheetPlan]:
    """Return the plan of a sheet (the first, if None) after making the changes one by one.

    A register's code among them selects that register's table for the following ones.
    """
    plans, register, table = list[SheetPlan](), "", 0
    workbook, context = (
        read(file),
        with_file_name(build_workbook_context(ImportContext(town, year)), file.name),
    )
    for change in changes:
        if isinstance(change, str):
            register = change
            continue
        library = PlanLibrary(plans, plans_for(town))
        reading = next(read_workbook(workbook, context, library, file.name, digest_of(file), sheet))
        codes = [table.register for table in reading.plan.tables]
        editor = PlanEditor(reading, codes.index(register) if register else table)
        change(editor)
        plans = load_plans(dump_plans([editor.result()]))
        table = editor.plan.tables.index(editor.table)
    return plans


def counts(verdict: ImportVerdict) -> dict[str, int]:
    return {state: count for state, count in verdict.counts.items() if count and state != "ignored"}


def questions(verdict: ImportVerdict) -> list[RowProblem]:
    every = (asked for file in verdict.files for sheet in file.sheets for asked in sheet.problems)
    return [asked for asked in every if asked.problem.kind == "doubtful" and not asked.answered]
