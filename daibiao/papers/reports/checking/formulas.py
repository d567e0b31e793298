"""Evaluate arithmetic on recorded values. A formula is parsed and walked, never run as code."""

import ast
import operator
from collections.abc import Callable, Sequence
from decimal import Decimal, DecimalException

from daibiao.papers.reports.links import OPERAND_NAME

PERCENT = 100  # the only number that a formula may hold itself
MAX_FORMULA_CHARS = 200
_OPERATIONS: dict[type[ast.operator], Callable[[Decimal, Decimal], Decimal]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Div: operator.truediv,
}


def calculate(formula: str, operands: Sequence[Decimal]) -> Decimal | None:
    """Return the value of an arithmetic formula in which v0, v1, … are the `operands`.

    None for a division by 0, or for anything beyond the four operations.
    """
    if len(formula) > MAX_FORMULA_CHARS:
        return None
    values = {OPERAND_NAME.format(index): value for index, value in enumerate(operands)}
    try:
        return _value_of(ast.parse(formula, mode="eval").body, values)
    except SyntaxError, ValueError, DecimalException:
        return None


def _value_of(node: ast.expr, values: dict[str, Decimal]) -> Decimal:
    if isinstance(node, ast.Name) and node.id in values:
        return values[node.id]
    if isinstance(node, ast.Constant) and node.value == PERCENT:
        return Decimal(PERCENT)
    if isinstance(node, ast.BinOp) and type(node.op) in _OPERATIONS:
        left, right = _value_of(node.left, values), _value_of(node.right, values)
        return _OPERATIONS[type(node.op)](left, right)
    raise ValueError("not one of the four operations")
