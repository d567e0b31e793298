"""Check a text's percentages and sums by arithmetic on its other numbers."""

from collections.abc import Mapping
from dataclasses import replace

from daibiao.papers.reports.check_results import CheckedValue, ValueVerdict
from daibiao.papers.reports.links import LinkAuthor
from daibiao.text.proofreading.arithmetic import rates, sums
from daibiao.text.proofreading.arithmetic.check import explain, holds, holds_as_read
from daibiao.text.proofreading.arithmetic.relation import Operation, Relation
from daibiao.text.proofreading.rule import Level
from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.values import Quantity

MIN_NUMBERS = 3  # of a share or a sum
Placed = Mapping[int, CheckedValue]  # amounts, by their offsets in the paper


def derived_verdicts(text: str, amounts: Placed) -> dict[int, CheckedValue]:
    """Return new verdicts, by offset, for the amounts that the text's own arithmetic decides."""
    if len(amounts) < MIN_NUMBERS:
        return {}
    document, known = parse(text), dict(amounts)
    found: dict[int, CheckedValue] = {}
    for relation in (*sums.breakdowns(document), *rates.percentages(document)):
        if not all(
            quantity.is_exact and quantity.start in known for quantity in _quantities(relation)
        ):
            continue
        check = _check_sum if relation.formula.operation is Operation.SUM else _check_share
        verdicts = check(relation, known)
        known |= verdicts
        found |= verdicts
    return found


def _check_share(relation: Relation, amounts: Placed) -> dict[int, CheckedValue]:
    """Return a new verdict for a percentage, by its offset, from its part and whole; or {}.

    A correction is offered only if the part is not in doubt, since the part may be the wrong
    number.
    """
    if relation.formula.operation is not Operation.PERCENT:
        return {}
    share, part, whole = (amounts[quantity.start] for quantity in _quantities(relation))
    is_contradicted = relation.level is not Level.HINT and not holds(relation)
    is_of_record = whole.verdict is ValueVerdict.AGREES and part.verdict is not ValueVerdict.DIFFERS
    if share.is_error or not (is_contradicted or (_is_open(share) and is_of_record)):
        return {}
    at, calculation = relation.stated.start, explain(relation)
    derived = replace(
        _unlinked(share), recorded=calculation, operands=(*part.facts, *whole.facts), likely=()
    )
    if holds_as_read(relation):
        return {at: replace(derived, verdict=ValueVerdict.AGREES, message="")}
    is_its_whole = is_of_record and bool(part.facts) and _register(part) == _register(whole)
    if not (is_its_whole or is_contradicted):
        return {}
    right = calculation.rpartition("=")[2] if is_its_whole else ""
    message = f"照前文算是{calculation}，不是“{share.words}”"
    return {at: replace(derived, verdict=ValueVerdict.DIFFERS, message=message, correction=right)}


def _check_sum(relation: Relation, amounts: Placed) -> dict[int, CheckedValue]:
    """Return a new verdict, by offset, for the last unconfirmed number of a sum; or {}.

    A single part that no record has agrees if it equals the whole minus the other parts.
    """
    whole, *parts = (quantity.start for quantity in _quantities(relation))
    unproved = [at for at in (whole, *parts) if amounts[at].verdict is not ValueVerdict.AGREES]
    if not unproved or any(amounts[at].is_error for at in unproved):
        return {}
    at, calculation = unproved[-1], explain(relation)
    derived = replace(
        _unlinked(amounts[at]), recorded=calculation, operands=amounts[whole].facts, likely=()
    )
    if holds_as_read(relation):
        agreeing = replace(derived, verdict=ValueVerdict.AGREES, message="")
        return {at: agreeing} if unproved == [at] and at != whole and _is_open(amounts[at]) else {}
    if relation.level is Level.HINT or holds(relation):
        return {}
    message = f"各项相加是{calculation}，与总数“{amounts[whole].words}”不符，其中有一项写错了"
    return {at: replace(derived, verdict=ValueVerdict.DIFFERS, message=message)}


def _unlinked(value: CheckedValue) -> CheckedValue:
    """Return the value without the record guessed for it, so that arithmetic can decide it."""
    return replace(value, counterpart=None, is_question=False)


def _quantities(relation: Relation) -> tuple[Quantity, ...]:
    return (relation.stated, *relation.formula.left, *relation.formula.right)


def _is_open(value: CheckedValue) -> bool:
    """Whether arithmetic may decide the value's verdict: it has a guessed record, or none.

    Not if the clerk, rather than a model, said that no record has it.
    """
    is_guess = value.is_question and value.linker is LinkAuthor.PROGRAM
    return is_guess or (
        value.verdict is ValueVerdict.NOT_COMPARED and value.linker is not LinkAuthor.CLERK
    )


def _register(value: CheckedValue) -> str:
    return next((fact.key.partition(".")[0] for fact in value.facts if fact.total), "")
