"""A paper that is read again after an edit reads as if it had never been read."""

from dataclasses import replace
from pathlib import Path
from random import Random

import pytest

from daibiao.lib.periods import Period
from daibiao.papers.reports.reader.measures import MeasureReader
from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.setting import CountedYears, TownSetting
from daibiao.text.prose.lexicon.vocabulary import NameIndex

SEED = Path("tests/samples/seed.txt").read_text(encoding="utf-8").split("\n")


def a_town() -> TownSetting:
    return TownSetting(period=Period.year(2025), frame=CountedYears(year=2025))


def edited(lines: list[str], random: Random) -> list[str]:
    at, other = random.sample(range(len(lines)), 2)
    new = random.choice(
        [
            [],
            [lines[at].replace("XX", "12", 1)],
            [f"上半年，{lines[at]}"],
            ["一、明年工作打算", lines[at]],
            [lines[other], lines[at]],
            [lines[at], "在这XX件建议中，已办结XX件。"],
        ]
    )
    return [*lines[:at], *new, *lines[at + 1 :]]


@pytest.mark.slow
def test_an_edited_paper_reads_as_a_new_one() -> None:
    town, lines, random = a_town(), [line for line in SEED if line.strip()], Random(168)  # noqa: S311
    name_figures("\n".join(lines), town)
    for _ in range(10):
        lines = edited(lines, random)
        text = "\n".join(lines)
        assert name_figures(text, town) == name_figures(text, replace(town, names=NameIndex()))


def test_only_the_edited_paragraph_is_read_again(monkeypatch: pytest.MonkeyPatch) -> None:
    town, rest = a_town(), "\n全年共召开主席团会议4次，各项工作有序推进。\n举办培训XX场次。"
    name_figures(
        f"工作报告\n收到代表建议XX件，已经全部交给有关单位办理，并逐件答复了代表。{rest}", town
    )
    clauses, read = [], MeasureReader.read
    monkeypatch.setattr(MeasureReader, "read", lambda *given: clauses.append(1) or read(*given))
    name_figures(
        f"工作报告\n收到代表建议123件，已经全部交给有关单位办理，并逐件答复了代表。{rest}", town
    )
    assert len(clauses) == 1
