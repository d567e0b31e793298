"""Apply number formats that make a cell display something other than its value."""

import datetime as dt
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from daibiao.lib.date_text import format_month_day
from daibiao.lib.sheets.formulas import column_of
from daibiao.lib.sheets.model import CellPosition, Sheet

ERRORS = frozenset(
    ["#REF!", "#VALUE!", "#DIV/0!", "#N/A", "#NAME?", "#NUM!", "#NULL!", "#SPILL!", "#GETTING_DATA"]
)
# formats of every workbook that need no code of their own
_BUILT_IN = {1: "0", 2: "0.00", 3: "#,##0", 4: "#,##0.00", 9: "0%", 10: "0.00%", 16: "d-mmm"}
_BUILT_IN_DAYS = frozenset({14, 15, 16, 17, 22, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 57, 58})
_LITERALS = re.compile(r'"[^"]*"|\\.|\[[^\]]*\]')
_DECIMALS = re.compile(r"[#0?](?:\.(0+))?(?=[^#0?.,]*$)")
_SCALED = re.compile(r'[!\\]\.|"\."|[0#],+(?![0#])|[0#][\\"]?万"?[0#]')
_OCTOBER = 10
_ERROR = re.compile(
    rb'<c r="([A-Z]+)(\d+)"[^>]*\bt="e"[^>]*>(?:<f[^>]*>[^<]*</f>|<f[^>]*/>)?<v>([^<]*)'
)


@dataclass(frozen=True, slots=True)
class DisplayStyles:
    """The styles of a workbook that hide a year, round or scale a number, or append 万."""

    without_year: frozenset[int] = frozenset()
    decimals: dict[int, int] = field(default_factory=dict)
    in_myriads: frozenset[int] = frozenset()
    scaled: frozenset[int] = frozenset()
    percentages: dict[int, int] = field(default_factory=dict)

    @classmethod
    def of(cls, codes: Iterable[tuple[int, int, str]]) -> DisplayStyles:
        """Classify styles given as (style index, format id, format code)."""
        hidden, decimals, myriads, scaled = set(), {}, set(), set()
        percentages = {}
        for style, number, custom_code in codes:
            code = custom_code or _BUILT_IN.get(number, "")
            if hides_year(code):
                hidden.add(style)
            elif "%" in _LITERALS.sub("", code):
                percentages[style] = decimal_places_of(code.replace("%", "")) or 0
            elif appends_wan(code):
                myriads.add(style)
            elif scales_number(code):
                scaled.add(style)
            elif (places := decimal_places_of(code)) is not None:
                decimals[style] = places
        return cls(frozenset(hidden), decimals, frozenset(myriads), frozenset(scaled), percentages)

    def patterns(self) -> list[re.Pattern[bytes]]:
        """Return patterns that match affected cells in sheet XML, capturing column, row, style."""
        patterns = []
        if self.without_year:
            patterns.append(_cells_of(self.without_year, rb"\d+(?:\.\d+)?"))
        if styles := {*self.in_myriads, *self.scaled, *self.percentages}:
            patterns.append(_cells_of(styles, rb"-?\d+(?:\.\d+)?"))
        if self.decimals:
            # more decimals than money has, or a year with its tenth month
            patterns.append(_cells_of(self.decimals, rb"-?\d+\.\d{3,}(?:E-?\d+)?|(?:19|20)\d\d\.1"))
        return patterns


def _cells_of(styles: Iterable[int], value: bytes) -> re.Pattern[bytes]:
    one_of = b"|".join(str(style).encode() for style in sorted(styles))
    return re.compile(
        rb'<c r="([A-Z]+)(\d+)" s="(' + one_of + rb')"[^>]*>'
        rb"(?:<f[^>]*>[^<]*</f>|<f[^>]*/>)?<v>(?:" + value + rb")</v>"
    )


def find_error_cells(piece: bytes) -> Iterator[tuple[CellPosition, str]]:
    """Yield the position and text (#REF!) of each error cell in a chunk of sheet XML."""
    if b't="e"' in piece:
        for match in _ERROR.finditer(piece):
            spot = int(match[2]) - 1, column_of(match[1].decode())
            yield spot, match[3].decode("utf-8", "replace")


def shows_day(number: int, code: str) -> bool:
    """Return whether the format with this id and custom code shows a date."""
    bare = _LITERALS.sub("", code.split(";", maxsplit=1)[0]).lower().replace("general", "")
    return bool({"y", "d"} & {*bare}) if code else number in _BUILT_IN_DAYS


def hides_year(code: str) -> bool:
    """Does the format show month and day without the year?"""
    bare = _LITERALS.sub("", code.split(";", maxsplit=1)[0]).lower()
    return "d" in bare and "m" in bare and not {"y", "e", "g"} & set(bare.replace("general", ""))


def appends_wan(code: str) -> bool:
    """Return whether the format appends 万 unscaled; 0!.0,"万", which divides, does not count."""
    first = code.split(";", maxsplit=1)[0]
    return "万" in first and not _SCALED.search(first)


def scales_number(code: str) -> bool:
    """Return whether the format shows a smaller number than the cell holds: 0!.0, or #,##0,."""
    first = code.split(";", maxsplit=1)[0]
    return bool(_SCALED.search(first)) and not set(_LITERALS.sub("", first).lower()) & set("ymdhs")


def decimal_places_of(code: str) -> int | None:
    """Return the decimals that a plain number format shows, or None for other formats."""
    bare = _LITERALS.sub("", code.split(";", maxsplit=1)[0])
    if not bare or set(bare) - set("#0?.,-_() ¥￥$元"):
        return None
    match = _DECIMALS.search(bare)
    return len(match[1] or "") if match else None


def apply_display_style(
    sheet: Sheet, spot: CellPosition, styles: DisplayStyles, style: int
) -> None:
    """Update a cell to what it displays: a date without its year, a rounded sum, or 1975.10."""
    row, column = spot
    if row >= len(sheet.rows) or column >= len(sheet.rows[row]):
        return
    value: Any = sheet.rows[row][column]
    if style in styles.without_year and isinstance(value, dt.date):
        sheet.shown[spot] = format_month_day(value)
    elif style in styles.in_myriads and isinstance(value, int | float):
        sheet.rows[row][column] = f"{value:.10g}万"
    elif style in styles.percentages and isinstance(value, int | float):
        sheet.percentages[spot] = styles.percentages[style]
    elif style in styles.scaled and isinstance(value, int | float):
        sheet.scaled_columns.add(column)
    elif isinstance(value, float) and (places := styles.decimals.get(style)) is not None:
        if places == 2 and round(value % 1 * 100) == _OCTOBER:
            sheet.shown[spot] = f"{value:.2f}"
        sheet.rows[row][column] = round(value, places)


def displayed_text(sheet: Sheet, spot: CellPosition) -> str:
    """Return a cell as a spreadsheet displays it; "" where that is its plain text."""
    row, column = spot
    value = sheet.rows[row][column] if column < len(sheet.rows[row]) else ""
    if isinstance(value, bool):
        return str(value).upper()
    if spot in sheet.percentages:
        return f"{value:.{sheet.percentages[spot]}%}"
    if isinstance(value, float) and not value.is_integer():
        return sheet.shown.get(spot) or f"{value:.10g}"
    return sheet.shown.get(spot, "")
