"""Time each step of the demo town's annual report, and the whole command from a cold start.

    python bench/report.py TEMPLATE [--times 20]

TEMPLATE is a past report (.txt or .docx). The demo county is built into a folder of its own.
"first" is the first time in the process.
"""

import argparse
import os
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from django.db import connection

from tests.support.standalone import FOLDER
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.demo.county import DemoOptions, generate_county
from daibiao.figures.catalogue import BY_CODE
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.export.exporting import export
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.text.documents import docx, html, pdf, txt
from daibiao.text.documents.reader import read

CODE, YEAR = "qingshan", 2025

Took = tuple[float, float]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("template", type=Path)
    parser.add_argument("--times", type=int, default=20)
    args = parser.parse_args()
    daibiao("init")
    generate_county(DemoOptions(towns=1), lambda _: None)
    town = Township.objects.get(code=CODE)
    for name, step in steps(town, args.template).items():
        took = [timed(step) for _ in range(args.times + 1)]
        say(name, took[0], took[1:])
    for ending in ("docx", "pdf"):
        took = [timed(lambda end=ending: command(args.template, end)) for _ in range(6)]
        say(f"daibiao report -o {ending}", took[0], took[1:])
    connection.close()
    FOLDER.cleanup()


def steps(town: Township, template: Path) -> dict[str, Callable[[], object]]:
    """By name, what is done one after the other; each step is measured by itself."""
    period = period_of(town, YEAR)
    asked, text = load_context(ReportFacts(ReportScope(town, period)), YEAR), read(template)
    report = compose(plain_document(text), asked)
    paper = paper_of(report.draft)
    folder = Path(FOLDER.name)
    return {
        "count every figure": lambda: load_context(
            ReportFacts(ReportScope(town, period)), YEAR, BY_CODE
        ),
        "read the template": lambda: read(template),
        "compose (bind, edit, proofread)": lambda: compose(plain_document(text), asked),
        "document: docx": lambda: docx.write(paper),
        "document: pdf": lambda: pdf.write(paper),
        "document: html": lambda: html.write(paper),
        "document: txt": lambda: txt.write(paper),
        "count, compose, write docx": lambda: export(
            paper_of(
                compose(
                    plain_document(text), load_context(ReportFacts(ReportScope(town, period)), YEAR)
                ).draft
            ),
            folder / "report.docx",
        ),
    }


def command(template: Path, ending: str) -> None:
    """The whole command in a process of its own; 1 says that a blank is open."""
    out = Path(FOLDER.name) / f"command.{ending}"
    daibiao("report", str(template), "--town", CODE, "--year", str(YEAR), "-o", str(out))


def daibiao(*words: str) -> None:
    line = [sys.executable, "-m", "daibiao", *words]
    done = subprocess.run(line, check=False, env=os.environ, capture_output=True)
    if done.returncode not in {0, 1}:
        raise SystemExit(done.stderr.decode())


def timed(step: Callable[[], object]) -> Took:
    """Milliseconds by the clock and of this process's processor; the latter hold still."""
    wall, cpu = time.perf_counter(), time.process_time()
    step()
    return (time.perf_counter() - wall) * 1000, (time.process_time() - cpu) * 1000


def say(name: str, first: Took, rest: list[Took]) -> None:
    wall, cpu = (statistics.median(took) for took in zip(*rest, strict=True))
    print(
        f"{name:32} first {first[0]:8.1f} ms, cpu {first[1]:6.1f}"
        f"   median {wall:8.1f} ms, cpu {cpu:6.1f}",
        flush=True,
    )


if __name__ == "__main__":
    main()
