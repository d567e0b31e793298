"""Report the user's replies that were not understood, so that their questions stay open."""

from collections.abc import Mapping

from daibiao.office.importing.resolve.decisions import Place, all_rows_place
from daibiao.office.importing.resolve.verdicts import SheetVerdict
from daibiao.office.parsing.lines import ProblemSeverity


def describe_unused_replies(
    answers: Mapping[Place, str], file: str, sheet: SheetVerdict
) -> list[str]:
    """Return a message for each reply of the clerk's that was not understood, with its row."""
    if not answers:
        return []
    # Several questions may stand at one cell, and a reply there need only fit one.
    settled = {(asked.row, asked.problem.cell) for asked in sheet.problems if asked.answered}
    first_rows: dict[str, int] = {}
    for asked in sheet.problems:
        if asked.answered or asked.problem.kind is ProblemSeverity.REPAIRED:
            continue
        spot = asked.row, asked.problem.cell
        own = None if spot in settled else answers.get((file, sheet.sheet, *spot))
        if reply := own or answers.get(all_rows_place(asked.question)):
            first_rows.setdefault(reply, asked.row)
    return [
        f"第{row}行的答复“{reply}”看不懂，没有采用，请重新答复" for reply, row in first_rows.items()
    ]
