"""Split a home's visitor log into one opinion per row and one reception per day."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.lib import amounts, numbered_items
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.parsers.duplicate_rows import is_no_opinion
from daibiao.office.parsing.lines import ImportLine, LineProblem, LineStanding, ProblemSeverity
from daibiao.office.parsing.origins import WHOLE_CELL

OPINIONS = "G13"
RECEPTIONS = "G14"
LOG = "log"  # layout of a derived page, which gives way to its register's own table
ON_DUTY = frozenset({"on_duty", "received_by"})
_PARTY_SIZE = re.compile(r"等?(?:共|计)?(\d+|[一二两三四五六七八九十]+)[名个位]?人")
_NOBODY = re.compile(r"(?:无|没有?)(?:人|群众|选民|来访|$)|[/／—-]*$")
VISITOR_COUNT_HEADING = re.compile(r"人数|人次|几人|几个人|多少人|同来|随行|陪同|另来|一起")
_EXCLUDES_SPEAKER = re.compile(r"同来|随行|陪同|另|其他|一起")


@dataclass(frozen=True)
class OpenDays:
    """Sums a visitor log into one reception record per deputies' home and day.

    Each has its totals of visitors and opinions. `heading` is that of the visitor count column, if
    any; `speaker` and `content` are column indexes. With `shares_remark` the opinions read the
    column of remarks too.
    """

    lines: Iterable[ImportLine]
    heading: str = ""
    rows: Sequence[Sequence[Any]] = ()
    content: int = 0
    speaker: int = 0
    shares_remark: bool = False

    def __iter__(self) -> Iterator[ImportLine]:
        besides = 1 if not self.heading or _EXCLUDES_SPEAKER.search(self.heading) else 0
        days: dict[tuple[str, str], ImportLine] = {}
        doubted: dict[tuple[str, str], list[tuple[int, dict[str, int]]]] = defaultdict(list)
        certain: set[tuple[str, str]] = set()
        for line in self.lines:
            if line.standing is not LineStanding.CONFIRMED:
                continue  # somebody who did not come after all
            if self._count_visitors(line):
                self._leave_words_to_opinion(line)
            key = str(line.values.get("event__held_on")), str(line.values.get("event__home"))
            came = (line.values.get("visitors") or 1 - besides) + besides
            came = came if self.heading else self._count_visitors(line)
            if any(map(_doubts_row, line.problems)):
                doubted[key].append(
                    (line.row, {"visitors": came, "items": self._count_items(line)})
                )
            else:
                certain.add(key)
            first = days.setdefault(key, line)
            if first is line:
                line.values.set_all(
                    {"visitors": came, "items": self._count_items(line)}, WHOLE_CELL
                )
                if "on_duty" in line.values:  # somebody was there to hear what is written
                    line.values.set_if_empty("received_by", line.values["on_duty"], WHOLE_CELL)
            else:
                first.values.set("visitors", first.values["visitors"] + came, WHOLE_CELL)
                items = first.values["items"] + self._count_items(line)
                first.values.set("items", items, WHOLE_CELL)
                if line.values.get("hours") not in (None, first.values.get("hours")):
                    first.values.remove("hours")  # the counts are of the whole day
                for name in ON_DUTY & line.values.keys():
                    names = (*first.values.get(name, ()), *line.values[name])
                    first.values.set(name, tuple(dict.fromkeys(names)), WHOLE_CELL)
        for key in certain & doubted.keys():  # a day of doubted rows alone is in doubt itself
            _ask_about_visitors(days[key], doubted[key])
        yield from days.values()

    def _leave_words_to_opinion(self, line: ImportLine) -> None:
        """Keep a visitor's unmapped cells and remark out of the reception day's record.

        They belong to the opinion, whose speaker may have asked for confidentiality.
        """
        line.stored_elsewhere = line.unmapped_cells
        if self.shares_remark:
            line.values.remove("event__remark")

    def _cell(self, line: ImportLine, column: int) -> str:
        row = self.rows[line.row - 1] if self.rows else ()
        return str(cell_at(row, column)).strip()

    def _count_visitors(self, line: ImportLine) -> int:
        """Return how many visitors the row's speaker cell stands for; 0 if nobody came."""
        speaker = self._cell(line, self.speaker)
        number = _PARTY_SIZE.search(speaker)
        return (
            int(amounts.read_text(number[1]).value or 1)
            if number
            else int(not _NOBODY.match(speaker))
        )

    def _count_items(self, line: ImportLine) -> int:
        """Return the number of opinions in the row; a visitor may have none."""
        content = self._cell(line, self.content)
        if is_no_opinion(content) or (not content and not self._count_visitors(line)):
            return 0
        return max(len(numbered_items.split(content)), 1)


def _doubts_row(problem: LineProblem) -> bool:
    """Whether a problem asks if the whole row should count, as for a struck-out row."""
    return problem.kind is ProblemSeverity.DOUBTFUL and isinstance(problem.suggestion, LineStanding)


def _ask_about_visitors(day: ImportLine, doubted: list[tuple[int, dict[str, int]]]) -> None:
    """Replace doubts about visitors' rows with questions on the day's totals; the day counts."""
    day.problems = [problem for problem in day.problems if not _doubts_row(problem)]
    rows = "、".join(str(row) for row, _ in doubted)
    for name, heading in (("visitors", "接待人次"), ("items", "意见条数")):
        rest = day.values[name] - sum(counts[name] for _, counts in doubted)
        message = f"第{rows}行的来访可能不算数。不算的，这一天的{heading}是{rest}。"
        day.doubt("visitor_in_doubt", message, field=name, suggestion=rest)
