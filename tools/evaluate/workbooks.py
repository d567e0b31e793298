"""Import small workbooks one by one, and count those read right, asked about or misread.

    python -m tools.evaluate.workbooks FOLDER [FILE ...] [--show]

FOLDER holds `town.json`, `00-roster-first.xlsx` and `expected.jsonl`, as `registers/forms` of the
samples does. `--show` prints for every sheet what it was taken for and what was asked.

A case is right if its figures are right after the clerk's true answers. `answers` maps words of a
question to her reply; it is given only if that question is asked. `reading` lists what she corrects
in the reading, as the lines of the questions workbook: [kind, name, word, answer, rows].
`grid` lists what only the page can correct, as the data of its forms, one press each.
"""

import argparse
import datetime as dt
import json
from collections import Counter
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

if TYPE_CHECKING:
    from daibiao.core.places.models import Township
    from daibiao.office.importing.actions import ImportRequest
    from daibiao.office.importing.resolve.verdicts import ImportVerdict


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("files", nargs="*", metavar="FILE", help="beginnings of names")
    parser.add_argument("--show", action="store_true")
    args = parser.parse_args()
    from tests.support.standalone import FOLDER  # noqa: PLC0415 - sets Django up
    from daibiao.ops.schema_setup import make_tables  # noqa: PLC0415

    make_tables()
    bare, known = town(args.folder, "bare"), town(args.folder, "known")
    imported(known, args.folder / "00-roster-first.xlsx")
    count = Counter[str]()
    for line in (args.folder / "expected.jsonl").read_text("utf-8").splitlines():
        case = json.loads(line)
        if not args.files or case["file"].startswith(tuple(args.files)):
            here = bare if case.get("without_roster") else known
            outcome, why = tried(here, args.folder / case["file"], case, show=args.show)
            count[outcome] += 1
            print(f"{outcome:6} {case['file']}: {why}", flush=True)
    right, asked, silent = (count[word] for word in ("right", "asked", "silent"))
    print(f"{right} of {count.total()} right, {asked} asked, {silent} silent")
    FOLDER.cleanup()


def town(folder: Path, code: str) -> Township:
    """The town of the folder, with nothing in its books."""
    from daibiao.core.places.models import County, ReportYear, Township, Village  # noqa: PLC0415
    from daibiao.core.registers.author import Author  # noqa: PLC0415
    from daibiao.records.homes.actions import demand_equipment  # noqa: PLC0415

    facts = json.loads((folder / "town.json").read_text("utf-8"))
    county = County.objects.create(name=f"{facts['county']}{code}", city=facts["city"])
    here = Township.objects.create(code=code, name=facts["town"], county=county)
    Village.objects.bulk_create(Village(township=here, name=name) for name in facts["villages"])
    first, last = map(dt.date.fromisoformat, facts["period"])
    ReportYear.objects.create(township=here, year=facts["year"], first=first, cut_off=last)
    if items := facts.get("required_equipment"):
        demand_equipment(township=here, items=items, by=Author.operator())
    return here


def year_of(here: Township) -> int:
    from daibiao.core.places.models import ReportYear  # noqa: PLC0415

    return ReportYear.objects.filter(township=here).earliest("pk").year


def imported(here: Township, file: Path, case: dict[str, Any] | None = None) -> ImportVerdict:
    from daibiao.core.registers.author import Author  # noqa: PLC0415
    from daibiao.office.importing.actions import ImportRequest, confirm  # noqa: PLC0415

    wish = ImportRequest(township=here, year=year_of(here), files=[(file.name, file)], accept=True)
    return confirm(wish=answered(wish, case or {}), by=Author.operator())


def answered(wish: ImportRequest, case: dict[str, Any]) -> ImportRequest:
    """Return the request with the case's corrections, and its replies to what is then asked."""
    from daibiao.office.importing.actions import preview  # noqa: PLC0415
    from daibiao.office.importing.resolve.decisions import all_rows_place  # noqa: PLC0415
    from daibiao.office.importing.review.editor.corrections import with_corrections  # noqa: PLC0415
    from daibiao.office.importing.review.questions.grouping import group_questions  # noqa: PLC0415
    from daibiao.office.importing.review.questions.reading_sheet import ReadingCorrection  # noqa: PLC0415

    if presses := case.get("grid"):
        wish = corrected_on_grid(wish, presses)
    if lines := case.get("reading"):
        file = preview(wish=wish).files[0]
        place = (file.path, file.sheets[0].sheet, "1")
        corrections = [ReadingCorrection(*place, *line[:3], "", *line[3:]) for line in lines]
        wish = with_corrections(wish, corrections)
    unused = dict(case.get("answers", {}))
    while unused:  # an answer may release rows that have questions of their own
        asked = [one for one in group_questions(preview(wish=wish)) if one.is_open]
        fitting = [(one, words) for one in asked for words in unused if words in one.message]
        if not fitting:
            break
        replies = {all_rows_place(one.mark): unused[words] for one, words in fitting}
        wish = replace(wish, answers=wish.answers | replies)
        for _, words in fitting:
            unused.pop(words, None)
    return wish


def corrected_on_grid(wish: ImportRequest, presses: list[dict[str, Any]]) -> ImportRequest:
    """Return the request with the plan that the grid's forms make of its first sheet."""
    from django.http import QueryDict  # noqa: PLC0415

    from daibiao.office.importing.tests.clerk import edited_plans  # noqa: PLC0415
    from daibiao.web.desk.imports.plan_forms import FORMS, ConstantForm, ReshapingStepForm, UsesForm  # noqa: PLC0415

    # The page sends these three as parts of one form.
    by_name = FORMS | {"columns": UsesForm, "constant": ConstantForm, "add_step": ReshapingStepForm}
    forms = [by_name[press["do"]](QueryDict(urlencode(press, doseq=True))) for press in presses]
    if errors := [form.errors for form in forms if not form.is_valid()]:
        raise ValueError(errors)
    ((_, file),) = wish.files
    changes = (form.apply for form in forms)
    return replace(wish, plans=edited_plans(wish.township, wish.year, file, None, *changes))


def tried(here: Township, file: Path, case: dict[str, Any], *, show: bool) -> tuple[str, str]:
    """What became of one book; the town is left as it was."""
    from django.db import transaction  # noqa: PLC0415

    from daibiao.core.places.models import Township  # noqa: PLC0415
    from daibiao.core.places.queries import period_of  # noqa: PLC0415
    from daibiao.figures.count import count  # noqa: PLC0415

    with transaction.atomic():
        verdict = imported(here, file, case)
        counted = count(Township.objects.filter(pk=here.pk), period_of(here, year_of(here)))
        transaction.set_rollback(True)
    if show:
        tell(verdict)
    have = {code: plain(figure.value) for code, figure in counted.items()}
    off = [f"{c} {have[c]} != {v}" for c, v in case.get("figures", {}).items() if have[c] != v]
    never = [f"{c} {have[c]} != {v}" for c, v in case.get("must", {}).items() if have[c] != v]
    to_look_at = verdict.to_look_at or "answers" in case
    if case.get("asked") and not to_look_at:
        off.append("nobody was asked")
    if not (never or off):
        return "right", ""
    return "asked" if to_look_at and not never else "silent", "; ".join(never + off)


def plain(value: Any) -> Any:
    return float(value) if isinstance(value, Decimal) else value


def tell(verdict: ImportVerdict) -> None:
    print()
    for file in verdict.files:
        for sheet in file.sheets:
            rows = {str(state): number for state, number in sheet.counts.items() if number}
            print(f"  {sheet.sheet}: {sheet.register} {sheet.why} {rows}")
            if sheet.unread:
                print("    unread:", *sheet.unread)
            if sheet.uncounted:
                print("    uncounted:", sheet.uncounted.rows, sheet.uncounted.why)
            for asked in sheet.problems:
                problem = asked.problem
                print(
                    f"    {problem.kind} {problem.cell} {problem.code} {problem.message}"
                    f" → {problem.suggestion} {'taken' if asked.answered else ''}"
                )


if __name__ == "__main__":
    main()
