"""Links, which tie a value in a text to a recorded value, or to a calculation on several.

A link holds no number. Comparing and filling read the records as they are then, so a link outlasts
a correction of the text or of a record.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import NamedTuple

OPERAND_NAME = "v{}"
IN_BULK = "一并填上，没有逐个选"
UNREAD_QUERY = "大模型写的查询没能采用，请选定或填写"


class LinkAuthor(StrEnum):
    """Who linked a value to its record, in order of precedence."""

    CLERK = "clerk"
    MODEL = "model"
    PROGRAM = "program"

    @property
    def label(self) -> str:
        return {"clerk": "人工选定", "model": "大模型对应", "program": "程序对应"}[self]


class Operand(NamedTuple):
    """A reference to one recorded value: `key` names a total or a record, `selector` its value.

    A total has only one value, and needs no `selector`.
    """

    key: str
    selector: str = ""


@dataclass(frozen=True)
class Link:
    """A tie from a value in a text to the recorded values that it means (`operands`).

    No operands means that no record has the value. A `formula` names its operands v0, v1 and so on;
    without one there is at most one operand. `has_filled`: the link wrote the value, so their being
    equal proves nothing. `is_unread`: a model's query could not be used, so the clerk is asked.
    `is_in_bulk`: one click chose it for several values at once.
    """

    linker: LinkAuthor
    operands: tuple[Operand, ...] = ()
    formula: str = ""
    has_filled: bool = field(default=False, compare=False)
    is_unread: bool = False
    is_in_bulk: bool = field(default=False, compare=False)


Links = Mapping[str, Link]  # by the key of the value's place
NO_LINKS: Links = {}


def merge_links(earlier: Links, later: Links) -> dict[str, Link]:
    """Merge two maps of links to records; `later` wins, but a model's never beats the clerk's.

    The program's own links are not stored, so one of those only removes the earlier link.
    """
    merged = dict(earlier)
    for place, link in later.items():
        is_chosen = place in earlier and earlier[place].linker is LinkAuthor.CLERK
        if link.linker is LinkAuthor.PROGRAM:
            merged.pop(place, None)
        elif link.linker is LinkAuthor.CLERK or not is_chosen:
            has_filled = link.has_filled or (place in earlier and earlier[place].has_filled)
            merged[place] = replace(link, has_filled=has_filled)
    return merged
