"""Measure how many labelled names a news item loses, and how many other words.

    python -m tools.evaluate.names FILE [--words]

FILE is a JSON list of `{"set", "text", "names", "neutral"}`. `names` are the [start, end] of Han
full names; `neutral` are other persons, who count neither way. A name is found if all of its given
name is masked. A mask is wrong if it touches no person. The town has no roster and no answers.
"""

import argparse
import json
import sys
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from daibiao.lib.name_finder import NameFinder, without_spaces
from daibiao.papers.reports.stories.hints import introduced_names, tagged_names


@dataclass
class Tally:
    characters: int = 0
    names: int = 0
    missed: list[str] = field(default_factory=list)
    wrong: list[str] = field(default_factory=list)

    def add(self, row: Mapping[str, Any]) -> None:
        text = row["text"]
        found = (*tagged_names(text, ()), *introduced_names(text, ()))
        words = (without_spaces(text[start:end]) for start, end in found)
        masks = [*NameFinder(words, allow_spaces=True).spans(text)]
        masked = {at for span in masks for at in range(*span)}
        persons = {at for span in (*row["names"], *row["neutral"]) for at in range(*span)}
        self.characters += len(text)
        self.names += len(row["names"])
        self.missed += (text[a:b] for a, b in row["names"] if not masked >= {*range(a + 1, b)})
        self.wrong += (text[a:b] for a, b in masks if persons.isdisjoint(range(a, b)))

    def __str__(self) -> str:
        found = self.names - len(self.missed)
        return (
            f"{found} of {self.names} names ({found / max(self.names, 1):.1%}), "
            f"{len(self.wrong)} wrong masks in {self.characters} characters "
            f"({1000 * len(self.wrong) / max(self.characters, 1):.1f} in 1,000)"
        )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path)
    parser.add_argument("--words", action="store_true", help="list the missed and wrong words")
    arguments = parser.parse_args()
    tallies: dict[str, Tally] = defaultdict(Tally)
    for row in json.loads(arguments.file.read_text(encoding="utf-8")):
        for name in (row["set"], "all"):
            tallies[name].add(row)
    for name, tally in sorted(tallies.items(), key=lambda pair: pair[0] == "all"):
        sys.stdout.write(f"{name}: {tally}\n")
    if arguments.words:
        sys.stdout.write(f"missed: {' '.join(tallies['all'].missed)}\n")
        sys.stdout.write(f"wrong: {' '.join(tallies['all'].wrong)}\n")


if __name__ == "__main__":
    main()
