"""Renamed, added and shuffled columns change no figure without a question or a guess."""

import csv
import json
import random
from pathlib import Path
from typing import Any

import pytest
from django.db import transaction

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.count import count
from daibiao.lib.sheets import read
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.parsing.lines import ProblemSeverity
from tests.support.shared_samples import SAMPLES
from tools.evaluate.workbooks import imported, town

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.slow]
FOLDER = SAMPLES / "everyday"
SAMPLES_A_SEED = 12
MIN_COLUMNS = 4
RENAMED = ("甲栏", "{}（补）", "本次{}", "其他")
ADDED = {
    "是否上报": ("是", "否"),
    "电话回访情况": ("已回访", "无人接听"),
    "核对日": ("2026-01-08", "2026-01-09"),
    "页面": ("12", "7", "30"),
    "联络人": ("高建军", "邹德厚"),
}
Rows = list[list[Any]]


def plain_samples() -> dict[str, tuple[Rows, int]]:
    """Return the rows and the header's index of each CSV sample with one full row of headings."""
    cases = map(json.loads, (FOLDER / "expected.jsonl").read_text("utf-8").splitlines())
    samples = {}
    for name in (case["file"] for case in cases if case["file"].endswith(".csv")):
        rows = next(iter(read(FOLDER / name))).rows
        width = max(map(len, rows))
        header = next((at for at, row in enumerate(rows) if len(row) == width and all(row)), None)
        is_plain = header is not None and all(sum(map(bool, row)) <= 1 for row in rows[:header])
        if header is not None and is_plain and width >= MIN_COLUMNS:
            samples[name] = [[*row, *[""] * (width - len(row))] for row in rows], header
    return samples


def change_columns(rows: Rows, header: int, how: str, chance: random.Random) -> tuple[Rows, str]:
    """Return the changed rows, and the heading that is new."""
    top, table, heading = rows[:header], [list(row) for row in rows[header:]], ""
    records = [row for row in table if sum(cell != "" for cell in row) > 1]
    order = list(range(len(table[0])))
    if how == "rename":
        at = chance.choice(order)
        table[0][at] = heading = chance.choice(RENAMED).format(table[0][at])
    elif how == "add":
        at, heading = chance.choice(order) + 1, chance.choice(sorted(ADDED))
        for number, row in enumerate(records):
            is_summary = any(cell in ("合计", "平均") for cell in row)
            text = "" if is_summary else ADDED[heading][number % len(ADDED[heading])]
            row.insert(at, text if number else heading)
    else:
        chance.shuffle(order)
        for row in records:
            row[:] = [row[at] for at in order]
    return top + table, heading


def read_figures(here: Township, rows: Rows, path: Path) -> tuple[dict[str, Any], ImportVerdict]:
    """Import the rows, count the figures of their registers that are not 0, and roll back."""
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)
    with transaction.atomic():
        verdict = imported(here, path)
        slugs = {sheet.register for sheet in verdict.files[0].sheets}
        figures = [f for f in FIGURES if f.source.register and f.source.register.slug in slugs]
        towns = Township.objects.filter(pk=here.pk)
        counted = count(towns, period_of(here, 2025), figures) if figures else {}
        transaction.set_rollback(True)
    return {code: one.value for code, one in counted.items() if one.value}, verdict


def doubts_of(verdict: ImportVerdict) -> set[tuple[object, ...]]:
    """Return what is asked or guessed, without the cells' addresses, which a change moves."""
    doubts: set[tuple[object, ...]] = set()
    for sheet in verdict.files[0].sheets:
        asked = (one for one in sheet.problems if one.problem.kind is not ProblemSeverity.REPAIRED)
        doubts |= {(one.row, one.problem.code, one.problem.field) for one in asked}
        doubts |= {(guess.kind, guess.subject) for guess in sheet.guesses}
        if sheet.is_unknown:
            doubts.add(("unknown",))
    return doubts


def is_named_as_unread(verdict: ImportVerdict, heading: str) -> bool:
    return any(heading in dict(sheet.unread + sheet.in_remark) for sheet in verdict.files[0].sheets)


@pytest.mark.parametrize("seed", [1, *(pytest.param(n, marks=pytest.mark.nightly) for n in (2, 3))])
def test_no_figure_changes_in_silence(seed: int, tmp_path: Path) -> None:
    chance = random.Random(seed)  # noqa: S311 - only to vary the samples
    here, samples = town(FOLDER, "known"), plain_samples()
    imported(here, FOLDER / "00-roster-first.xlsx")
    silent = []
    for name in chance.sample(sorted(samples), SAMPLES_A_SEED):
        rows, header = samples[name]
        before, original = read_figures(here, rows, tmp_path / name)
        for how in ("rename", "add", "shuffle"):
            changed, heading = change_columns(rows, header, how, chance)
            after, verdict = read_figures(here, changed, tmp_path / name)
            # What the unchanged file asks too explains nothing, nor does an added column unread.
            is_explained = doubts_of(verdict) - doubts_of(original) or (
                how == "rename" and is_named_as_unread(verdict, heading)
            )
            if after != before and not is_explained:
                silent.append((name, changed[header], before.items() ^ after.items()))
    assert silent == []
