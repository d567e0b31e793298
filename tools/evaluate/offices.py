"""Measure how well whole sample offices are imported.

    python -m tools.evaluate.offices [TOWN ...] [--show]

Imports the files of each sample town with the suggestions that have evidence, and prints how many
figures are right, how many questions stand on rows that need none, and how many figures are off
without a word: no row behind them waits or is said not to count.
"""

import argparse
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

TOWNS = ("qingsui", "wanglong", "shimochuan", "weihe", "yannao", "jiyuan")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("towns", nargs="*", default=TOWNS, metavar="TOWN")
    parser.add_argument("--show", action="store_true", help="every figure that is off, and why")
    args = parser.parse_args()
    if len(args.towns) == 1:
        measure(args.towns[0], show=args.show)
        return
    print("town        figures right  rows asked needlessly  questions  silent")
    for town in args.towns:
        options = ["--show"] if args.show else []
        # a process each: what was read once stays known in it
        subprocess.run([sys.executable, "-m", "tools.evaluate.offices", town, *options], check=True)


def measure(town: str, *, show: bool) -> None:
    from tests.support.standalone import FOLDER  # noqa: PLC0415 - sets Django up
    from daibiao.ops.schema_setup import make_tables  # noqa: PLC0415
    from tests.support import towns, truth  # noqa: PLC0415

    make_tables()
    here = truth.made(town)
    verdict = towns.imported(here, town, towns.files_of(town))
    off = towns.mismatched_figures(here, town)
    figures = truth.read(town, "truth.json")["figures"]
    waits = set(_waiting(verdict))
    told = truth.read(town, "truth.json")
    listed = told.get("lists", told).get("ask", ())
    wanted = {place for entry in listed if "at" in entry for place in towns.places(entry)}
    states = towns.states(verdict)
    asked = {
        place
        for place in towns.problems_by_place(verdict, towns.ProblemSeverity.DOUBTFUL)
        if place not in wanted
    }
    questions = _questions(verdict)
    silent = [code for code in off if not _is_waited_for(town, code, waits)]
    right = len(figures) - len(off)
    print(
        f"{town:11} {right:4}/{len(figures)} {right / len(figures):6.1%}"
        f" {len(asked):6}/{len(states)} {len(asked) / max(len(states), 1):6.1%}"
        f" {len(questions):8} {len(silent):8}",
        flush=True,
    )
    if show:
        for code, (counted, true) in off.items():
            print(f"  {'silent' if code in silent else 'told  '} {code}: {counted}, true {true}")
        for question, rows in questions.most_common():
            print(f"  {rows:4} × {question}")
    FOLDER.cleanup()


def _waiting(verdict) -> Iterator[tuple[str, str, int | None]]:  # type: ignore[no-untyped-def]
    """Rows that are not written and sheets that are not read: a person is told of each."""
    for file in verdict.files:
        for sheet in file.sheets:
            if sheet.register is None:
                yield file.path, sheet.sheet, None
            for row, state in sheet.states.items():
                if state in ("doubtful", "wrong"):
                    yield file.path, sheet.sheet, row


def _questions(verdict) -> Counter[str]:  # type: ignore[no-untyped-def]
    """Every question once, with the number of its rows."""
    return Counter(
        f"{asked.register} {asked.column or asked.problem.field}"
        f" {asked.problem.code} {getattr(asked.problem, 'written', '') or asked.problem.message}"
        f" → {asked.suggestion}{' (taken)' if asked.answered else ''}"
        for file in verdict.files
        for sheet in file.sheets
        for asked in sheet.problems
        if asked.problem.kind != "repaired"
    )


def _is_waited_for(town: str, code: str, waits: set[tuple[str, str, int | None]]) -> bool:
    """Whether a row or a sheet behind the figure waits."""
    from tests.support import truth  # noqa: PLC0415

    if not (truth.folder(town) / "rows.json").exists():
        return False  # its truth does not say which rows those are
    ids = {
        str(source).split("/")[0].split("#")[0] for source in truth.figure(town, code)["sources"]
    }
    for sheet in truth.read(town, "rows.json")["sheets"]:
        for row, mine, _ in sheet["rows"]:
            if ids.isdisjoint(mine):
                continue
            rows = row if isinstance(row, list) else [row]
            name = Path(sheet["file"]).stem if sheet["file"].endswith(".csv") else sheet["sheet"]
            if any((sheet["file"], name, at) in waits for at in (None, *rows)):
                return True
    return False


if __name__ == "__main__":
    main()
