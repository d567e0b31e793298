"""Decide whether a cell that looks like a list is stored as one opinion or as several."""

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.resolve.decisions import DecisionKind, RowDecision
from daibiao.office.parsing.line_checks import LISTED_OPINIONS, SEVERAL_OPINIONS
from daibiao.office.parsing.lines import ImportLine, LineProblem
from daibiao.office.parsing.origins import FROM_ANSWER
from daibiao.office.parsing.values import as_text, first_of


def follow_stored_opinions(context: ImportContext, line: ImportLine) -> None:
    """Split a cell into opinions or keep it whole, as already stored, and drop that question."""
    listed = line.facts[LISTED_OPINIONS]
    day = first_of(line.values.get("received_on"))
    for contents in ((listed.whole,), listed.items):
        if all(context.has_opinion(day, content) for content in contents):
            line.values.set("content", contents, FROM_ANSWER)
            line.problems = [p for p in line.problems if p.code != SEVERAL_OPINIONS]
            return


def apply_opinion_count(line: ImportLine, problem: LineProblem, decision: RowDecision) -> None:
    """Store the cell whole if the clerk counts one opinion, or keeps it as it was written."""
    listed = line.facts.get(LISTED_OPINIONS)
    if problem.code != SEVERAL_OPINIONS or listed is None:
        return
    if decision.way is DecisionKind.KEEP or as_text(decision.value) == "1":
        line.values.set("content", (listed.whole,), FROM_ANSWER)
