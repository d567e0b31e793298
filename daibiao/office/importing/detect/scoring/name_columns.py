"""Assign columns with unknown headings that name people, villages or homes."""

import re

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.detect.scoring.misplaced_columns import Cells
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import ColumnSample
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.records.catalogue import BY_CODE

_PEOPLE = frozenset({Kind.PERSON, Kind.PERSONS, Kind.NAMES})
_CLERICAL_HEADING = re.compile(r"经办|承办|登记|记录|抄|填|录入|审[核批]|[签批]|电话|联系")
_DEPUTY = "代表"
MIN_CELLS = 4  # cells; fewer prove nothing

PLACES = {
    Kind.VILLAGE: re.compile(r"[^，。；、\d]{1,8}(?:村|社区|嘎查|村委会|居委会)|全[镇乡]"),
    Kind.HOME: re.compile(r"[^，。；、]{1,16}(?:之家|联络站|家站|工作站|活动室)"),
}
MIN_PLACE_SHARE = 0.5
PLACE_LENGTH_LIMIT = 17


def assign_people(
    match: RegisterMatch, cells: dict[int, ColumnSample], unknown: list[ColumnHeading]
) -> None:
    """Map the only unknown column of personal names to a person field, given a further clue.

    Names alone are not enough (回访人 is not 附议代表): the heading must point to one field. In a
    register of groups the column holds the members.
    """
    named = [
        heading
        for heading in unknown
        if heading in match.rest and not _CLERICAL_HEADING.search(heading.text)
        if len(cells[heading.column].cells) >= MIN_CELLS and cells[heading.column].names_people
    ]
    if len(named) != 1:
        return
    heading = named[0]
    fields = [field for field in match.open if field.kind in _PEOPLE]
    if BY_CODE[match.kind.code].is_titled_by_section:
        fields = [field for field in fields if field.name == "members"]
    elif _DEPUTY in heading.text:  # 驻站代表参与
        fields = [field for field in fields if _DEPUTY in field.heading]
    else:
        is_somebody = heading.text.endswith(("人", "者")) and len(fields) == 1
        fields = [field for field in fields if is_somebody and field.required]
    if len(fields) == 1:
        match.find(fields[0], heading)


def assign_places(match: RegisterMatch, cells: Cells, unknown: list[ColumnHeading]) -> None:
    """Map an unknown column of villages or homes to such a field, if there is one of each."""
    for kind, pattern in PLACES.items():
        wanted = [field for field in match.open if field.kind is kind]
        placed = [
            h for h in unknown if h in match.rest and _are_places(cells[h.column], pattern, kind)
        ]
        if len(wanted) == len(placed) == 1:
            match.find(wanted[0], placed[0])


def _are_places(sample: ColumnSample, pattern: re.Pattern[str], kind: Kind) -> bool:
    """Whether a column names villages, or deputies' homes (代表之家), according to `kind`.

    Every cell must match `pattern`, or half for homes, since many go by their village's name.
    """
    named = sum(bool(pattern.fullmatch(str(cell).strip())) for cell in sample.cells)
    min_share = (
        MIN_PLACE_SHARE
        if kind is Kind.HOME
        and max(map(len, map(str, sample.cells)), default=0) < PLACE_LENGTH_LIMIT
        else 1
    )
    return len(sample.cells) >= MIN_CELLS and named >= min_share * len(sample.cells)
