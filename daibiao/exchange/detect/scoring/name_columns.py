"""Assigns unknown columns of names: 该谁坐 and 实际谁坐 are who was on duty and who came."""

from __future__ import annotations

import re

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.match import Match
from daibiao.exchange.tables.fitting import Samples
from daibiao.reading.headings import Heading
from daibiao.registers.columns import Kind

_PEOPLE = frozenset({Kind.PERSON, Kind.PERSONS, Kind.NAMES})
_ASKS_WHO = re.compile(r"谁|哪[位个些]|何人|[^\W的]的$|[人者]$")
_CLERICAL_HEADING = re.compile(r"经办|承办|登记|记录|抄|填|录入|审[核批]|[签批]|电话|联系")
_DEPUTY = "代表"
MIN_CELLS = 4  # cells; fewer prove nothing


def assign_people(match: Match, cells: dict[int, Samples], unknown: list[Heading]) -> None:
    """Assign name columns to the free person fields in order, if their numbers agree.

    Under a line that names a group, a single name column holds the members.
    """
    named = [
        heading
        for heading in unknown
        if heading in match.rest and not _CLERICAL_HEADING.search(heading.text)
        if len(cells[heading.column].cells) >= MIN_CELLS and cells[heading.column].names_people
    ]
    fields = [field for field in match.open if field.kind in _PEOPLE]
    if BY_CODE[match.kind.code].is_titled_by_section and len(named) == 1:
        fields = [field for field in fields if field.name == "members"]
    elif len(named) == 1 and _DEPUTY in named[0].text:  # 驻站代表参与
        fields = [field for field in fields if _DEPUTY in field.heading]
    elif len(named) == 1 and not _ASKS_WHO.search(named[0].text):
        return
    if len(fields) == len(named):
        for field, heading in zip(fields, named, strict=True):
            match.find(field, heading)
