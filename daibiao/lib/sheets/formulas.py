"""Evaluate sums and plain arithmetic in formulas that were saved without a result."""

import ast
import operator
import re
from collections.abc import Callable
from decimal import ROUND_HALF_UP, Decimal
from typing import Any

_REFERENCE = re.compile(r"\$?([A-Z]{1,3})\$?(\d{1,7})(?::\$?([A-Z]{1,3})\$?(\d{1,7}))?")
_ALLOWED = re.compile(r"[\w\s+\-*/().,\[\]]*")
_OPERATORS: dict[type, Callable[[float, float], float]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Div: operator.truediv,
}
_FUNCTIONS: dict[str, Callable[[list[float]], float]] = {
    "SUM": sum,
    "ROUND": lambda values: _round_half_up(values[0], int(values[1]) if len(values) > 1 else 0),
    "AVERAGE": lambda values: sum(values) / len(values),
    "MAX": max,
    "MIN": min,
    "COUNT": len,
}


def column_of(letters: str) -> int:
    """A → 0, Z → 25, AA → 26."""
    number = 0
    for letter in letters:
        number = number * 26 + ord(letter) - 64
    return number - 1


def _round_half_up(number: float, places: int) -> float:
    """Round as a spreadsheet does; Python's own takes 2.5 to 2."""
    return float(Decimal(f"{number:.15g}").quantize(Decimal(1).scaleb(-places), ROUND_HALF_UP))


def evaluate_formula(formula: str, rows: list[list[Any]], row: int) -> float | int | None:
    """Return the formula's value, or None if it is not plain arithmetic."""
    text = formula.lstrip("=").upper().replace("ROW()", str(row + 1))
    if len(text) > 500:
        return None
    text = _REFERENCE.sub(lambda match: _substitute_reference(match, rows), text)
    if not _ALLOWED.fullmatch(text):
        return None
    try:
        result = _evaluate(ast.parse(text.strip(), mode="eval").body)
    except SyntaxError, ValueError, ArithmeticError, TypeError, LookupError, RecursionError:
        return None
    if isinstance(result, list):
        return None
    return int(result) if float(result).is_integer() else result


def _substitute_reference(match: re.Match[str], rows: list[list[Any]]) -> str:
    left, top, right, bottom = match.groups()
    if right is None:
        return str(_number(rows, int(top) - 1, column_of(left)) or 0)
    numbers = [
        _number(rows, r, c)
        for r in range(int(top) - 1, min(int(bottom), len(rows)))
        for c in range(column_of(left), min(column_of(right) + 1, len(rows[r])))
    ]
    return str([number for number in numbers if number is not None])


def _number(rows: list[list[Any]], row: int, column: int) -> float | None:
    if row >= len(rows) or column >= len(rows[row]):
        return None
    value = rows[row][column]
    return value if isinstance(value, int | float) and not isinstance(value, bool) else None


def _evaluate(node: ast.expr) -> Any:
    match node:
        case ast.Constant(value=int() | float() as number):
            return number
        case ast.BinOp(left=left, op=op, right=right):
            return _OPERATORS[type(op)](_evaluate(left), _evaluate(right))
        case ast.UnaryOp(op=ast.USub(), operand=operand):
            return -_evaluate(operand)
        case ast.List(elts=parts):
            return [_evaluate(part) for part in parts]
        case ast.Call(func=ast.Name(id=name), args=args):
            return _FUNCTIONS[name](_flatten([_evaluate(arg) for arg in args]))
    raise ValueError


def _flatten(values: list[Any]) -> list[float]:
    return [
        number for value in values for number in (value if isinstance(value, list) else [value])
    ]
