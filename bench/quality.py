"""How well a report is read: slots, what they count, their figures, defects; and how fast.

    python bench/quality.py [--rivals | --python PYTHON]

Read on `tests/samples/corpus/dev` and on the blanks of `blanks.txt`. `--rivals` installs
Recognizers-Text and JioNLP into an environment that is thrown away, and puts them beside;
`--python` takes an environment that has them. Seconds are of the processor.
"""

from __future__ import annotations

import argparse
import json
import re
import subprocess
import sys
import tempfile
import time
import venv
from collections import Counter
from collections.abc import Iterator, Mapping
from multiprocessing import get_context
from operator import add
from pathlib import Path
from statistics import median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

import bench.house  # noqa: F401 - sets Django up before the figures are read
from bench.blanks import figures
from bench.readers import PASSES
from daibiao.proofreading.run import proofread
from daibiao.proofreading.tests.scoring import score as defects
from daibiao.proofreading.tests.scoring import seen
from daibiao.prose.quantities.measures import WORDS
from daibiao.prose.quantities.slots import find_slots
from daibiao.prose.tests.test_corpus import score as slots
from tests.shared_samples import shared

HERE = Path(__file__).parent
PACKAGES = ("recognizers-text-suite", "jionlp", "emoji==1.7.0")
# GB/T 9704: 22 lines of 28 characters
A_PAGE, PAGES = 22 * 28, 100


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rivals", action="store_true")
    parser.add_argument("--python", type=Path)
    args = parser.parse_args()
    parts = (read_slots, read_figures, read_defects, read_clean, read_long)
    for line in (line for part in parts for line in part()):
        print(line, flush=True)
    if args.python:
        print(*beside(args.python), sep="\n")
    elif args.rivals:
        with tempfile.TemporaryDirectory(prefix="daibiao-rivals-") as folder:
            print(*beside(_environment(Path(folder))), sep="\n")


def read_slots() -> Iterator[str]:
    total = slots()
    rates = {name: total.agreeing[name] / total.right for name in ("counted", "verb", "value")}
    yield f"slots: F1 {_f1(total.precision, total.recall):.3f} of {total.labelled}"
    yield "of those found: " + ", ".join(f"{name} {rate:.3f}" for name, rate in rates.items())


def read_figures() -> Iterator[str]:
    tally = figures()
    yield (
        f"blanks: right figure first {tally.first / tally.wanted:.3f} of {tally.wanted}, put in"
        f" without asking {tally.bound / tally.wanted:.3f}; wrong ones put in {len(tally.astray)}"
        f" (beside them {tally.uncounted} that no register counts)"
    )


def read_defects() -> Iterator[str]:
    total = defects(corpus(), seen())
    yield f"defects: precision {total.precision():.3f}, recall {total.recall():.3f}"
    for kind in sorted(total.right.keys() | total.missed.keys() | total.too_much.keys()):
        right, missed, odd = (
            total.right[kind],
            len(total.missed.get(kind, [])),
            len(total.too_much.get(kind, [])),
        )
        yield f"  {kind:24} right {right:4}  missed {missed:2}  too much {odd:2}"


def read_clean() -> Iterator[str]:
    """Reports without a labelled defect, and regulations: nothing may be called an error."""
    labelled = {row["file"] for row in _rows("defects")}
    clean = {name: text for name, text in texts().items() if name not in labelled}
    errors = [f for text in clean.values() for f in proofread(text) if f.level == "error"]
    yield f"errors in {len(clean)} clean reports and regulations: {len(errors)}"


def read_long() -> Iterator[str]:
    """A hundred pages, and two hundred: the cost must grow with the length alone.

    A draft is read again after every change, and lines that stayed are known: so it is measured
    both ways, and a text of which no line was seen before tells what the first reading costs.
    """
    body = "".join(text for name, text in texts().items() if name < "2")
    size = A_PAGE * PAGES
    once, twice = (_seconds((body * (n * size // len(body) + 1))[: n * size]) for n in (1, 2))
    yield (
        f"{PAGES} pages proofread again in {once:.2f} s, twice as many in {twice / once:.1f} times"
        " that"
    )
    with get_context("spawn").Pool(1) as pool:
        (first, _), *further = pool.apply(read_new)
    took = sorted(seconds for seconds, _ in further)
    times = median(seconds / bare for seconds, bare in further)
    yield (
        f"{PAGES} pages that are new in {median(took):.2f} s ({len(took)} texts, {took[0]:.2f} to"
        f" {took[-1]:.2f}), {times:.0f} times a bare count of their pairs of characters; the first"
        f" {PAGES} of a process, which read the word lists too, in {first:.2f} s"
    )


def read_new() -> list[tuple[float, float]]:
    """Hundreds of pages of which no line was seen before, in a new process: the seconds of each,
    and those of a bare count right after it, which tell how quick the machine is just then.
    """
    new = "\n".join(dict.fromkeys(line for text in other_texts() for line in text.splitlines()))
    size, took = A_PAGE * PAGES, []
    for begin in range(0, len(new) - size, size):
        pages, begun = new[begin : begin + size], time.process_time()
        proofread(pages)
        read = time.process_time()
        Counter(map(add, pages, pages[1:]))
        took.append((read - begun, time.process_time() - read))
    return took


def other_texts() -> Iterator[str]:
    """What no other measurement here has read."""
    for path in sorted((shared() / "prose").glob("*.txt")):
        yield path.read_text(encoding="utf-8")
    for line in (shared() / "reading" / "passages.jsonl").read_text("utf-8").splitlines():
        yield json.loads(line)["text"]
    papers = (shared() / "reading" / "taught" / "papers.txt").read_text("utf-8")
    yield re.sub(r"⟦[^|]+\||⟧|=====", "", papers)


def beside(python: Path) -> Iterator[str]:
    """Public readers on the same texts in the same run."""
    asked = json.dumps({"texts": texts(), "measures": "|".join(map(re.escape, WORDS))})
    line = [str(python), str(HERE / "readers.py")]
    done = subprocess.run(line, input=asked, capture_output=True, text=True, check=True)
    length = sum(map(len, texts().values()))
    took = []
    for _ in range(PASSES):
        begun = time.process_time()
        own = {name: [(s.start, s.end) for s in find_slots(text)] for name, text in texts().items()}
        took.append(time.process_time() - begun)
    yield _reader("daibiao", own, length / min(took))
    for name, reader in json.loads(done.stdout.splitlines()[-1]).items():
        yield _reader(name, reader["spans"], length / reader["seconds"])


def _reader(name: str, by_file: Mapping[str, list[tuple[int, int]]], speed: float) -> str:
    spans = {(file, *span) for file, places in by_file.items() for span in places}
    wanted = {(row["file"], row["start"], row["end"]) for row in _rows("slots")}
    right = len(spans & wanted)
    f1 = 2 * right / (len(spans) + len(wanted))
    return f"{name:30} F1 of spans {f1:.2f}  {speed:12,.0f} characters a second"


def _environment(folder: Path) -> Path:
    venv.create(folder, with_pip=True)
    python = folder / "bin" / "python"
    subprocess.run([python, "-m", "pip", "install", "-q", *PACKAGES], check=True)
    return python


def _seconds(text: str) -> float:
    took = []
    for _ in range(3):
        begun = time.process_time()
        proofread(text)
        took.append(time.process_time() - begun)
    return min(took)


def _f1(precision: float, recall: float) -> float:
    return 2 * precision * recall / (precision + recall)


def corpus() -> Path:
    return shared() / "corpus" / "dev"


def texts() -> dict[str, str]:
    paths = sorted(corpus().glob("*.txt"))
    return {path.name: path.read_text(encoding="utf-8") for path in paths}


def _rows(kind: str) -> list[dict[str, str]]:
    lines = (corpus() / f"{kind}.jsonl").read_text(encoding="utf-8").splitlines()
    return [json.loads(line) for line in lines]


if __name__ == "__main__":
    main()
