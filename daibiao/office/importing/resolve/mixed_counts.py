"""Read the counts that an event's row states in words: its deputies, or a reception's visitors."""

import re

from daibiao.core.registers.register import Register
from daibiao.lib.names import split_names
from daibiao.office.importing.layouts.parsers.event_rows import OTHERS, PARTICIPANTS, RESIDENTS
from daibiao.office.importing.layouts.parsers.written_texts import ATTENDEES, ON_LEAVE
from daibiao.office.importing.resolve.contrary_words import SORTED_OUT, notes_of
from daibiao.office.parsing.lines import ImportLine, LineStanding
from daibiao.office.parsing.origins import FROM_ANSWER, FROM_OTHER_CELLS
from daibiao.office.parsing.values import as_text
from daibiao.records.catalogue import BY_CODE

_CLAUSE_END = re.compile(r"[，,；;、。和及与（()）\s]+")
_DEPUTIES = re.compile(r"(?:其中)?本?[镇乡]?(?:人大)?代表(\d+)[人名]")
_COUNTED_OTHERS = re.compile(rf"(其中|含|包括)?[^\d不未另]{{0,3}}?(?:{OTHERS})(?:人员)?(\d+)[人名]")
_ON_LEAVE = re.compile(
    r"(?:^|[，,；;。：:（(\s])([一-鿿·、]{2,}?)(?:代表)?(?:因.)?(?<![未没不])请[病事]?假"
)
_COUNTED = re.compile(r"\d[余多]?[人名]")
_RECEPTION_COUNTS = {
    "visitors": re.compile(
        r"共?(?:接待了?|来访|来了)(?:来访)?(?:群众|选民|村民)?(\d+)(?:人次|[人名位])(?:群众|选民|村民)?"
    ),
    "items": re.compile(r"共?(?:收集|收到|受理|提出?)了?(?:群众)?(?:意见|建议|问题)+(\d+)条"),
}


def read_reception_counts(line: ImportLine) -> None:
    """Fill those of a reception's counts that have no column from the text of its remark."""
    if BY_CODE[line.register].slug != "receptions":
        return
    clauses = [clause for _, text in notes_of(line) for clause in _CLAUSE_END.split(text)]
    for name, pattern in _RECEPTION_COUNTS.items():
        stated = [*filter(None, map(pattern.fullmatch, clauses))]
        if len(stated) == 1 and name not in line.columns:
            line.values.set_if_empty(name, int(stated[0][1]), FROM_OTHER_CELLS)


def sort_out_deputies(line: ImportLine) -> None:
    """Reduce an event row's head count to the deputies who came, where the row's text tells.

    Examples: 其中代表6人, 含群众37人, or a listed deputy who 请假.
    """
    register = BY_CODE[line.register]
    name = register.head_count_field
    total = line.values.get(name)
    if not register.event_kind:
        return
    present = _move_to_leaves(line, register)
    if any(column.field == RESIDENTS for column in register.columns):
        _divide_total(line)
        return
    if not isinstance(total, int) or line.standing is not LineStanding.CONFIRMED:
        return
    doubts = (
        problem
        for problem in line.problems
        if problem.field == name and problem.code != "counted_names"
    )
    if SORTED_OUT in line.facts or any(doubts):
        return
    remark = as_text(line.values.get("remark") or line.values.get("event__remark"))
    is_counted = any(
        problem.field == name for problem in line.problems
    )  # from the names in its cell
    participants = line.facts.get(PARTICIPANTS, "")
    deputies = None if is_counted else _stated_deputies(total, participants, remark)
    if deputies is None:
        deputies = present
    else:
        line.facts[RESIDENTS] = total - deputies or None
    if deputies is None:
        return
    line.facts[SORTED_OUT] = True
    if deputies < total:
        line.values.set(name, deputies, FROM_OTHER_CELLS)
        line.unmapped_cells += (f"人数：{total}",)
        line.repair(SORTED_OUT, "照本行写明的，只把到场的代表计入人数，原数留在备注里", field=name)


def _divide_total(line: ImportLine) -> None:
    """Split a training's total by its remark (26 with 含群众20人), unless cells give the parts."""
    total = line.values.get("attended")
    parts = [name for name in ("deputies", RESIDENTS) if line.values.get(name) is not None]
    is_divided = len(parts) > 1 or any(name in line.columns for name in parts)
    if not isinstance(total, int) or is_divided or line.standing is not LineStanding.CONFIRMED:
        return
    if any(line.values.origin(name) is FROM_ANSWER for name in parts):
        return
    deputies = _stated_deputies(total, "", as_text(line.values.get("event__remark")))
    if deputies is not None:
        line.values.set("deputies", deputies, FROM_OTHER_CELLS)
        line.values.set(RESIDENTS, total - deputies, FROM_OTHER_CELLS)
        line.facts[SORTED_OUT] = True


def _stated_deputies(total: int, participants: str, remark: str) -> int | None:
    """Return how many of `total` were deputies by the texts; None unless every count is clear."""
    listed, noted = (
        [clause for clause in _CLAUSE_END.split(text) if _COUNTED.search(clause)]
        for text in (participants, remark)
    )
    of_deputies = [clause for clause in (*listed, *noted) if "代表" in clause]
    if of_deputies:
        stated = _DEPUTIES.fullmatch(of_deputies[0]) if len(of_deputies) == 1 else None
        return int(stated[1]) if stated and int(stated[1]) <= total else None
    others = [_COUNTED_OTHERS.fullmatch(clause) for clause in listed or noted]
    # 群众20人 in a remark may be beside the total, and 含群众20人 is within it.
    within = [int(match[2]) for match in others if match and (listed or match[1])]
    is_clear = within and len(within) == len(others) and sum(within) < total
    return total - sum(within) if is_clear else None


def _move_to_leaves(line: ImportLine, register: Register) -> int | None:
    """Mark as on leave the people whom the remark excuses (请假), if the row lists attendees.

    Returns the reduced head count if the row's count was that of its list and included one of them;
    otherwise None.
    """
    names = line.facts.get(ATTENDEES, ())
    remark = as_text(line.values.get("remark") or line.values.get("event__remark"))
    excused = [name for listed in _ON_LEAVE.findall(remark) for name in split_names(listed)]
    if not (names and excused):
        return None
    stayed = tuple(name for name in names if name not in excused)
    line.facts[ATTENDEES] = stayed
    line.facts[ON_LEAVE] = tuple(dict.fromkeys((*line.facts.get(ON_LEAVE, ()), *excused)))
    is_of_list = line.values.get(register.head_count_field) == len(names)
    return len(stayed) if is_of_list and len(stayed) < len(names) else None
