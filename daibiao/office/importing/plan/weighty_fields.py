"""List the fields that affect statistics, status or secrecy, where guesses need confirming."""

from functools import cache

from daibiao.core.registers.columns import Kind
from daibiao.figures.input_columns import counted_by_figures
from daibiao.office.parsing.yes_or_no import SECRET
from daibiao.records.catalogue import BY_CODE

# These say whether and how a line counts: without them it would be counted wrongly.
DECISIVE_FIELDS = frozenset(
    {"state", "outcome", "result", "result_class", "fate", "presence", "decision", SECRET}
)
MEASURED_KINDS = (Kind.NUMBER, Kind.MONEY, Kind.DATE)
_SINGLE_VALUES = (Kind.NUMBER, Kind.MONEY, Kind.CHOICE, Kind.YES_NO, Kind.MONTH)
_BALANCE = "balance"
# Beside its day and its state: whether a record is chosen, finished, replied or settled, and
# what it adds to the main sums.
_DECISIVE_BY_SLUG = {
    "deputies": ("level",),
    "homes": ("state",),
    "sessions": ("due", "present"),
    "attendance": ("presence",),
    "suggestions": ("handed_over_on", "replied_on", "concluded_on"),
    "opinions": (SECRET,),
    "receptions": ("visitors", "items"),
    "activities": ("kind", "present"),
    "trainings": ("category", "attended"),
    "inspections": ("kind", "deputies"),
    "deputy-reports": ("voters",),
    "livelihood-projects": ("chosen", "budget", "completed_on"),
    "visits": ("form",),
    "wall-boards": ("put_up_on",),
    "funds": ("income", "expense"),
    "subsidies": ("amount",),
    "budgets": ("amount",),
}
# Like DECISIVE_FIELDS, these say whether a row counts at all.
_STATE_FIELDS = {
    "activities": ("kind",),
    "inspections": ("kind",),
    "livelihood-projects": ("candidate", "chosen", "progress"),
}


@cache
def weighty_fields(code: str) -> frozenset[str]:
    """Return a register's fields that affect a statistic, a status or confidentiality."""
    register = BY_CODE[code]
    return frozenset(
        column.field
        for column in register.columns
        if column.kind in (*MEASURED_KINDS, Kind.MONTH)
        or column.field in (register.state, *DECISIVE_FIELDS)
        or (code, column.field) in counted_by_figures()
    )


def takes_several_columns(code: str, name: str) -> bool:
    """Whether the field is an amount that may be summed, over several columns and over rows."""
    register = BY_CODE[code]
    is_money = any(c.field == name and c.kind is Kind.MONEY for c in register.columns)
    return is_money and name not in (_BALANCE, *register.import_hints.product_fields[1:])


def decisive_fields(code: str) -> list[str]:
    """Return the few fields from which a register's main statistics are computed."""
    register = BY_CODE[code]
    named = {register.day, register.state, *_DECISIVE_BY_SLUG.get(register.slug, ())}
    return [column.field for column in register.columns if column.field in named]


@cache
def may_stay_unknown(code: str, name: str) -> bool:
    """Whether a row may be written without this field, keeping its identity and status."""
    register, hints = BY_CODE[code], BY_CODE[code].import_hints
    column = next((column for column in register.columns if column.field == name), None)
    if column is None or column.required or column.kind not in _SINGLE_VALUES:
        return False
    deciding = {register.state, *DECISIVE_FIELDS, *_STATE_FIELDS.get(register.slug, ())}
    return name not in {
        *deciding,
        *hints.identity,
        *hints.product_fields,
        *register.required_for_figures,
    }
