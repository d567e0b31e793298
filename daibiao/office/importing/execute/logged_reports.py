"""Turn an activity log's rows on deputies reporting to voters (述职) into a record per deputy."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from daibiao.lib.names import read_names
from daibiao.lib.rows import word_at
from daibiao.lib.surnames import may_be_names
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.event_rows import EventKindRule, participants_heading
from daibiao.office.parsing.lines import ImportLine, LineStanding
from daibiao.office.parsing.origins import FROM_OTHER_CELLS, WHOLE_CELL
from daibiao.office.parsing.values import as_text

REPORTS = "deputy-reports"
_TO_VOTERS = re.compile(r"向.{0,4}选[民区].{0,4}述职|^(?:人大)?代表述职$")
_OF_LISTENERS = re.compile("听取|旁听|观摩")
_VOTERS = re.compile(r"选民(?:代表)?(\d+)[人名](?![次代])|(\d+)[名位]选民")


def find_reports(
    rule: EventKindRule, log: RegisterMatch, rows: Mapping[int, Sequence[Any]]
) -> dict[int, bool]:
    """Return, by row number, whether the people listed at a 述职 surely gave the reports.

    Only an activity log's 述职 rows that list names are included. At a 述职评议会 some of those
    present may only have listened.
    """
    people, reports = participants_heading(log), {}
    for number, row in rows.items():
        is_report = [kind.register for kind in rule.types_of(row)] == [REPORTS]
        if is_report and people and _is_list_of_names(word_at(row, people.column)):
            title = rule.title_of(row)
            reports[number] = bool(_TO_VOTERS.search(title)) and not _OF_LISTENERS.search(title)
    return reports


def _is_list_of_names(participants: str) -> bool:
    """Whether the cell names everybody, unlike 部分代表 or 王一等5人."""
    names = [name.text for name in read_names(participants)]
    return bool(names) and "等" not in participants and may_be_names(names)


@dataclass(frozen=True)
class ReportLines:
    """Yields one report record for each deputy named in the rows that `is_sure` lists.

    Where `is_sure` is False, the record asks the user whether the deputy reported.
    """

    lines: Iterable[ImportLine]
    is_sure: Mapping[int, bool]

    def __iter__(self) -> Iterator[ImportLine]:
        for line in (line for line in self.lines if line.row in self.is_sure):
            notes = "；".join([as_text(line.values.get("event__remark")), *line.unmapped_cells])
            if len(voters := _VOTERS.findall(notes)) == 1:
                line.values.set_if_empty("voters", int("".join(voters[0])), FROM_OTHER_CELLS)
            names = line.values.get("deputy")
            for name in names if type(names) is tuple else (names,):
                values = line.values.changed({"deputy": name}, WHOLE_CELL)
                own = replace(line, values=values, problems=[*line.problems], facts={**line.facts})
                if not self.is_sure[line.row]:
                    words = "看不出参加人员是述职的还是听取的；述了职的，请照原样登记。"
                    own.doubt("reporter_unknown", words, suggestion=LineStanding.VOID)
                yield own
