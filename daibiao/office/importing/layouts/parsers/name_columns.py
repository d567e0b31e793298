"""Recognises columns of names, in which even a rare surname counts as a name."""

import re
from itertools import islice

from daibiao.core.registers.columns import Kind
from daibiao.lib.names import read_names
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody

SAMPLE_ROWS = 200
MIN_NAMES = 3
MIN_NAME_SHARE = 0.95
MIN_COMMON_SURNAME_SHARE = 0.25
_A_SURNAME = "王"
_LONG = re.compile(r"[一-鿿]{4,6}")


def columns_of_names(match: RegisterMatch, body: TableBody) -> frozenset[str]:
    """Return the person fields whose cells nearly all look like names, some surely so."""
    return frozenset(
        field.name
        for field in match.kind.fields
        if field.kind in (Kind.PERSON, Kind.PERSONS) and field.name in match.columns
        if _holds_names(body, match.columns[field.name])
    )


def _holds_names(body: TableBody, column: int) -> bool:
    texts = (raw for _, raw in islice(body.cells(column), SAMPLE_ROWS) if isinstance(raw, str))
    names = [name.text for raw in texts for name in read_names(raw)]
    shaped, plain = sum(map(is_name_shaped, names)), sum(map(may_be_a_name, names))
    return (
        len(names) >= MIN_NAMES
        and shaped >= MIN_NAME_SHARE * len(names)
        and plain >= MIN_COMMON_SURNAME_SHARE * len(names)
    )


def is_name_shaped(text: str) -> bool:
    """Whether the text has the form of a personal name, even with an unknown surname."""
    if may_be_a_name(text) or may_be_a_name(_A_SURNAME + text[1:]):
        return True
    return bool(_LONG.fullmatch(text)) and may_be_a_name(_A_SURNAME + text[-2:])
