"""Read cell colours as Chinese names (黄, 红, 绿), for sheets that have a colour legend."""

import colorsys
import re
from typing import TYPE_CHECKING

from lxml import etree

from daibiao.lib.sheets.formulas import column_of
from daibiao.lib.sheets.model import CellPosition, Sheet

if TYPE_CHECKING:
    from daibiao.lib.sheets.xlsx_package import XlsxPackage

LEGEND_PATTERN = re.compile(r"[红橙黄绿蓝紫粉灰](?:色|底|字|\s*[=＝])|标[红橙黄绿蓝紫灰]")
_STYLED = re.compile(rb'<c r="([A-Z]+)(\d+)"[^>]*?\bs="(\d+)"')
_HUES = ((15, "红"), (45, "橙"), (70, "黄"), (170, "绿"), (260, "蓝"), (330, "紫"), (360, "红"))
_INDEXED = {2: "红", 3: "绿", 4: "蓝", 5: "黄", 10: "红", 11: "绿", 12: "蓝", 13: "黄"}
MIN_SATURATION = 0.12
MIN_BRIGHTNESS = 0.2
MAX_GREY_BRIGHTNESS = 0.93
MAX_LEGEND_SHEET_ROWS = 120
LEGEND_KEYWORD = "颜色"
LEGEND_SEARCH_ROWS = 12  # lines at either end of a sheet


def has_colour_legend(sheet: Sheet) -> bool:
    """Return whether a line near the top or bottom explains a colour."""
    rows = [*sheet.rows[:LEGEND_SEARCH_ROWS], *sheet.rows[-LEGEND_SEARCH_ROWS:]]
    return any(
        isinstance(cell, str) and LEGEND_PATTERN.search(cell) for row in rows for cell in row
    )


def is_legend_sheet(sheet: Sheet) -> bool:
    """Return whether this short sheet explains the colours of the whole workbook."""
    if len(sheet.rows) > MAX_LEGEND_SHEET_ROWS:
        return False
    return any(
        isinstance(cell, str) and LEGEND_KEYWORD in cell for row in sheet.rows for cell in row
    )


def read_colours(package: XlsxPackage, part: str) -> dict[CellPosition, str]:
    """Return the colour name of each coloured cell in a sheet's part."""
    styles = _colours_by_style(package.styles())
    matches = _STYLED.finditer(package.archive.read(part)) if styles else ()
    places = ((int(match[2]) - 1, column_of(match[1].decode()), int(match[3])) for match in matches)
    return {(row, column): styles[style] for row, column, style in places if style in styles}


def name_colour(rgb: str) -> str:
    """Return 黄 for FFFFFF00, and "" for white and black."""
    red, green, blue = (int(rgb[-6:][i : i + 2], 16) / 255 for i in (0, 2, 4))
    hue, saturation, brightness = colorsys.rgb_to_hsv(red, green, blue)
    if saturation < MIN_SATURATION or brightness < MIN_BRIGHTNESS:
        return "灰" if MIN_BRIGHTNESS < brightness < MAX_GREY_BRIGHTNESS else ""
    return next(name for end, name in _HUES if hue * 360 <= end)


def _colours_by_style(tree: etree._Element | None) -> dict[int, str]:
    """Return each style's fill colour, or else its font colour."""
    if tree is None:
        return {}
    fills = [_fill_colour(fill) for fill in tree.iterfind("{*}fills/{*}fill")]
    fonts = [_parse_colour(font.find("{*}color")) for font in tree.iterfind("{*}fonts/{*}font")]
    styles = enumerate(tree.iterfind("{*}cellXfs/{*}xf"))
    colours = (
        (i, _look_up(fills, xf, "fillId") or _look_up(fonts, xf, "fontId")) for i, xf in styles
    )
    return {i: colour for i, colour in colours if colour}


def _fill_colour(fill: etree._Element) -> str:
    pattern = fill.find("{*}patternFill")
    if pattern is None or pattern.get("patternType") in (None, "none"):
        return ""
    return _parse_colour(pattern.find("{*}fgColor"))


def _parse_colour(colour: etree._Element | None) -> str:
    """Return the colour's name; "" for theme colours, which differ between machines."""
    if colour is None:
        return ""
    rgb = str(colour.get("rgb") or "")
    if re.fullmatch(r"(?:[0-9A-Fa-f]{2})?[0-9A-Fa-f]{6}", rgb):
        return name_colour(rgb)
    return _INDEXED.get(int(colour.get("indexed") or 0), "")


def _look_up(colours: list[str], style: etree._Element, name: str) -> str:
    place = int(style.get(name) or 0)
    return colours[place] if place < len(colours) else ""
