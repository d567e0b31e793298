"""Score the import of the sample towns' workbooks: values, questions and guessed words."""

import datetime as dt
import json
import re
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path
from typing import Any

from django.db import connection

from daibiao.lib.date_ranges import Month, Span
from daibiao.office.importing.tests.samples import NAMES, TOWNS
from daibiao.office.parsing import words
from daibiao.office.parsing.choice_guesses import leading_code, rank_choices
from daibiao.office.parsing.lines import ImportLine, Name, ProblemSeverity
from daibiao.ops.schema_setup import make_tables
from tests.support import towns
from tests.support.databases import in_the_sample_towns
from tests.support.sample_pages import pages_of
from tests.support.shared_samples import shared
from tools.evaluate.scores.share import Share

RESOLVED_LATER = re.compile(r"village|home")
WORDS = {"yes": True, "no": False, "landtaking": "land_taking", "refused": "petition"}


def measure() -> Iterator[Share]:
    yield _guesses()
    for name in TOWNS:
        yield _values(shared() / "registers/dev" / name)
    make_tables()
    with in_the_sample_towns() as imported:
        for town in imported.values():
            yield from _questions(town)
    connection.close()


def _guesses() -> Share:
    """Guess each word of the sample workbooks without itself, its substrings and superstrings."""
    right, wrong = 0, []
    for path in (Path(words.__file__).parent / "values").glob("*.tsv"):
        for line in path.read_text(encoding="utf-8").splitlines()[1:]:
            code, word, seen = line.split("\t")
            if path.stem != "YesNo" and "{" not in word and seen != "usual" and len(word) > 1:
                guessed = leading_code(
                    rank_choices(path.stem, word, without=words.plain_cell(word))
                )
                right += guessed == code
                if guessed not in (code, None):
                    wrong.append((path.stem, word, guessed))
    return Share(
        "guessed words right",
        right,
        right + len(wrong),
        at_least=0.97,
        min_cases=310,
        details=wrong,
    )


def _questions(town: towns.Imported) -> Iterator[Share]:
    name, verdict = town.town, town.verdict
    asked = towns.problems_by_place(verdict, ProblemSeverity.DOUBTFUL).keys()
    entries = list(towns.truth_entries(name, "ask"))
    missed = [entry for entry in entries if asked.isdisjoint(towns.places(entry))]
    yield Share(
        f"{name}, doubtful rows not asked", len(missed), len(entries), at_most=0.03, details=missed
    )
    needless = sorted(asked - {place for entry in entries for place in towns.places(entry)})
    rows = len(towns.states(verdict))
    yield Share(
        f"{name}, rows asked needlessly", len(needless), rows, at_most=0.01, details=needless
    )


def _values(folder: Path) -> Share:
    rows = json.loads((folder / "rows.json").read_text("utf-8"))["sheets"]
    meant = {(entry["file"], entry["sheet"]): entry["rows"] for entry in rows}
    right, wrong = 0, []
    for file, sheet_truth, pages in pages_of(folder):
        if not sheet_truth["register"] or "matrix" in (sheet_truth["layout"] or ""):
            continue
        by_row = {line.row: line for page in pages for line in page.lines}
        for row, _, values in meant.get((file, sheet_truth["sheet"]), ()):
            line = by_row.get(row[0] if isinstance(row, list) else row)
            for name, value in values.items():
                if line is not None and says(line, name, value):
                    right += 1
                else:
                    wrong.append((file, sheet_truth["sheet"], row, name, value))
    name = f"{folder.name}, values right"
    return Share(name, right, right + len(wrong), at_least=0.995, details=wrong)


def says(line: ImportLine, name: str, meant: Any) -> bool:
    """Does the line say this, or suggest it? Places are looked up later."""
    if name == "composite":
        return bool([line.values.get("deputies"), line.values.get("residents")] == meant)
    field = NAMES.get(line.register, {}).get(name, name)
    if RESOLVED_LATER.search(field) or (line.register == "G16" and field == "event__place"):
        return field in line.values
    answers = [line.values.get(field), *(p.suggestion for p in line.problems if p.field == field)]
    return any(_same(_plain(answer), _plain(meant)) for answer in answers)


def _plain(value: Any) -> Any:
    value = value.text if isinstance(value, Name) else value
    match value:
        case Span():
            return [str(value.first), str(value.last)]
        case dt.date() | Month():
            return str(value)
        case tuple() | list():
            return [_plain(part) for part in value]
        case Decimal():
            return float(value)
        case str():
            return WORDS.get(value, re.sub(r"[\s，,。；;]|（.*?）", "", value))
    return value


def _same(written: Any, meant: Any) -> bool:
    if isinstance(written, list) and isinstance(meant, str):
        meant_words = re.sub(r"[^一-鿿]", "", meant)
        return [meant] == written or "".join(
            re.sub(r"[^一-鿿]", "", str(s)) for s in written
        ) == meant_words
    if isinstance(written, str) and isinstance(meant, str):
        near = (
            len(written) == len(meant) <= 3
            and sum(a != b for a, b in zip(written, meant, strict=True)) <= 1
        )
        return written == meant or near or (len(meant) == 7 and written.startswith(meant))
    return bool(written == meant) or str(written) == str(meant)
