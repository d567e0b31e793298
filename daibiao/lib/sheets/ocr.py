"""Read a photographed or scanned table with offline OCR; needs the `scan` extra.

Cell borders come from ruled lines or, without them, from the gaps between words.
"""

import logging
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from importlib.util import find_spec
from itertools import pairwise
from statistics import median
from typing import Any

from daibiao.lib.file_content import JPEG, PNG
from daibiao.lib.sheets.model import (
    CellPosition,
    GridLines,
    NotAWorkbook,
    Sheet,
    UnreadableFile,
    Workbook,
    trim_rows,
)

PICTURES = (PNG, JPEG)
MISSING = (
    "这是照片，这台电脑没有装识别组件，读不出里面的表格。"
    "请用原来的 Excel 表格导入，或者请管理员按安装说明添加识别组件。"
)
NO_TABLE = "照片里没有认出表格。请把纸放平、光线亮一些重拍，整张表都拍进去。"
ASKEW = "照片拍歪了，分不清哪些字在同一行。请把纸摆正，让表格的横线与照片的上边平行，重拍一张。"
MIN_CONFIDENCE = 0.85  # cells below this are flagged for review
LINE_LENGTH_DIVISOR = 12  # a ruled line is longer than a twelfth of the page
MAX_SIDE_PIXELS = 3000
BORDER_PIXELS = 6  # pixels beside a ruled line that belong to it
# A cell is not empty if this share of its pixels is darker than this.
MAX_INK_BRIGHTNESS = 128
MIN_INK_RATIO = 0.004
ROWS_PER_GAP_CROSSING = 4  # a gap between columns may be crossed in one row of four
UNREAD = "〔看不清〕"


@dataclass(frozen=True)
class RecognisedWord:
    """Recognised text with its bounding box; `confidence` is the confidence, from 0 to 1."""

    left: float
    top: float
    right: float
    bottom: float
    text: str
    confidence: float

    @property
    def middle(self) -> tuple[float, float]:
        return (self.left + self.right) / 2, (self.top + self.bottom) / 2


def is_installed() -> bool:
    """Return whether the optional libraries that read photographs are there."""
    return all(find_spec(name) for name in ("cv2", "numpy", "rapidocr"))


def read(data: bytes, name: str) -> Workbook:
    """Return a one-sheet workbook. Raises NotAWorkbook without the extra or without a table."""
    try:
        import cv2  # noqa: PLC0415 - a large library that few offices have
        import numpy  # noqa: PLC0415
        from rapidocr import RapidOCR  # noqa: PLC0415
    except ImportError as error:
        raise NotAWorkbook(MISSING) from error
    picture = cv2.imdecode(numpy.frombuffer(data, numpy.uint8), cv2.IMREAD_GRAYSCALE)
    if picture is None:
        raise UnreadableFile("照片打不开，可能没有传完。请重新拍一张。")
    scale = min(1.0, MAX_SIDE_PIXELS / max(picture.shape))
    if scale < 1:
        picture = cv2.resize(picture, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)
    logging.getLogger("RapidOCR").setLevel(logging.ERROR)
    reader = RapidOCR()
    result = reader(picture)
    words = _parse_ocr_result(result)
    across, down = _detect_ruled_lines(cv2, picture)
    if words and len(down) < 3 and is_askew([box.tolist() for box in result.boxes]):
        raise NotAWorkbook(ASKEW)
    words += _read_missed_cells(reader, picture, words, across, down)
    height, width = picture.shape
    sheet = build_sheet(words, across, down, name, (width, height))
    if len(sheet.rows) < 2 or max(map(len, sheet.rows)) < 2:
        raise NotAWorkbook(NO_TABLE)
    return Workbook([sheet], "picture", named=False)


def is_askew(boxes: Sequence[Sequence[Sequence[float]]]) -> bool:
    """Return whether a line of text climbs or falls by over half its height across the page.

    Rows cannot then be told apart without ruled lines. A box is the four corners of a word,
    clockwise from the top left.
    """
    run = sum(box[1][0] - box[0][0] for box in boxes)
    rise = sum(box[1][1] - box[0][1] for box in boxes)
    width = max(box[1][0] for box in boxes) - min(box[0][0] for box in boxes)
    height = median(box[3][1] - box[0][1] for box in boxes)
    return abs(rise) * width > height / 2 * run


def _parse_ocr_result(result: Any) -> list[RecognisedWord]:
    boxes = result.boxes if result.boxes is not None else ()
    return [
        RecognisedWord(*_edges(box.tolist()), str(text).strip(), float(score))
        for box, text, score in zip(boxes, result.txts or (), result.scores or (), strict=True)
        if str(text).strip()
    ]


def _read_missed_cells(
    reader: Any,
    picture: Any,
    words: Sequence[RecognisedWord],
    across: Sequence[float],
    down: Sequence[float],
) -> Iterator[RecognisedWord]:
    """Yield a word for each inked cell that the page scan missed; UNREAD if it is illegible."""
    spots_read = {_spot(word, across, down) for word in words}
    for row, (top, bottom) in enumerate(pairwise(down), start=1):
        for column, (left, right) in enumerate(pairwise(across), start=1):
            inside = picture[
                int(top) + BORDER_PIXELS : int(bottom) - BORDER_PIXELS,
                int(left) + BORDER_PIXELS : int(right) - BORDER_PIXELS,
            ]
            if (
                (row, column) in spots_read
                or not inside.size
                or (inside < MAX_INK_BRIGHTNESS).mean() < MIN_INK_RATIO
            ):
                continue
            reading = reader(inside, use_det=False, use_cls=False)
            text = "".join(reading.txts or ()).strip()
            confidence = min(reading.scores or (0.0,))
            yield RecognisedWord(left, top, right, bottom, text or UNREAD, float(confidence))


def _spot(word: RecognisedWord, across: Sequence[float], down: Sequence[float]) -> CellPosition:
    x, y = word.middle
    return sum(line < y for line in down), sum(line < x for line in across)


def _edges(corners: Sequence[Sequence[float]]) -> tuple[float, float, float, float]:
    xs, ys = [x for x, _ in corners], [y for _, y in corners]
    return min(xs), min(ys), max(xs), max(ys)


def _detect_ruled_lines(cv2: Any, picture: Any) -> tuple[list[float], list[float]]:
    """Return the sorted x positions of vertical lines and y positions of horizontal ones."""
    ink = cv2.adaptiveThreshold(
        picture, 255, cv2.ADAPTIVE_THRESH_MEAN_C, cv2.THRESH_BINARY_INV, 31, 12
    )
    height, width = ink.shape
    vertical = cv2.getStructuringElement(cv2.MORPH_RECT, (1, height // LINE_LENGTH_DIVISOR))
    horizontal = cv2.getStructuringElement(cv2.MORPH_RECT, (width // LINE_LENGTH_DIVISOR, 1))
    columns = cv2.morphologyEx(ink, cv2.MORPH_OPEN, vertical).max(axis=0)
    rows = cv2.morphologyEx(ink, cv2.MORPH_OPEN, horizontal).max(axis=1)
    return _cluster_centres(columns.nonzero()[0].tolist()), _cluster_centres(
        rows.nonzero()[0].tolist()
    )


def _cluster_centres(places: Sequence[int]) -> list[float]:
    """Return the centre of each cluster of neighbouring pixel positions."""
    lines: list[list[int]] = []
    for place in places:
        if lines and place - lines[-1][-1] <= LINE_LENGTH_DIVISOR:
            lines[-1].append(place)
        else:
            lines.append([place])
    return [(line[0] + line[-1]) / 2 for line in lines]


def build_sheet(
    words: Iterable[RecognisedWord],
    across: Sequence[float],
    down: Sequence[float],
    name: str,
    size: tuple[int, int] = (0, 0),
) -> Sheet:
    """Return a sheet with the words placed between the ruled lines `across` and `down`.

    With too few lines, borders are inferred. `size` is the picture's width and height.
    """
    words = sorted(words, key=lambda word: word.middle[::-1])
    if len(across) < 3 or len(down) < 3:
        across, down = _infer_column_borders(words), _infer_row_borders(words)
        words = list(_split_at_borders(words, across))
    cells: dict[CellPosition, list[RecognisedWord]] = {}
    for word in words:
        cells.setdefault(_spot(word, across, down), []).append(word)
    if not cells:
        return Sheet(name, [])
    left = min(column for _, column in cells)
    width = max(column for _, column in cells) - left + 1
    rows: list[list[Any]] = [[""] * width for _ in range(max(row for row, _ in cells) + 1)]
    sides = [[0, *map(int, lines), end] for lines, end in zip((across, down), size, strict=True)]
    sheet = Sheet(name, rows, cuts=GridLines(tuple(sides[0][left:]), tuple(sides[1]), *size))
    cells_per_row = Counter(row for row, _ in cells)
    for (row, column), content in cells.items():
        rows[row][column - left] = "".join(word.text for word in _sort_in_reading_order(content))
        if (
            min(word.confidence for word in content) < MIN_CONFIDENCE and cells_per_row[row] > 1
        ):  # a title crosses columns
            sheet.unclear.add((row, column - left))
    sheet.rows = trim_rows(rows)
    return sheet


def _sort_in_reading_order(words: Sequence[RecognisedWord]) -> list[RecognisedWord]:
    high = median(word.bottom - word.top for word in words)
    return sorted(words, key=lambda word: (round(word.middle[1] / max(high, 1)), word.left))


def _infer_row_borders(words: Sequence[RecognisedWord]) -> list[float]:
    edges: list[float] = []
    low = 0.0
    for word in sorted(words, key=lambda word: word.middle[1]):
        if word.middle[1] > low and low:
            edges.append(low)
        low = max(low, word.middle[1] + (word.bottom - word.top) / 2)
    return edges


def _infer_column_borders(words: Sequence[RecognisedWord]) -> list[float]:
    """Return the centres of vertical gaps that few rows cross, ignoring title rows."""
    down = _infer_row_borders(words)
    row_of = {word: _spot(word, (), down)[0] for word in words}
    count = Counter(row_of.values())
    most = max(count.values(), default=0)
    inside = [word for word in words if count[row_of[word]] * 2 >= most]
    rows = len({row_of[word] for word in inside})
    covered = Counter(x for word in inside for x in range(int(word.left), int(word.right) + 1))
    edges: list[float] = []
    gap_start = None
    for x in range(int(max((word.right for word in inside), default=0)) + 1):
        is_gap = covered[x] * ROWS_PER_GAP_CROSSING <= rows
        if is_gap and gap_start is None:
            gap_start = x
        elif not is_gap and gap_start is not None:
            edges.append((gap_start + x) / 2)
            gap_start = None
    return edges[1:] if edges and edges[0] < min(word.left for word in inside) else edges


def _split_at_borders(
    words: Iterable[RecognisedWord], across: Sequence[float]
) -> Iterator[RecognisedWord]:
    """Yield the words, splitting at its spaces any that crosses a column border."""
    for word in words:
        edges = [x for x in across if word.left + BORDER_PIXELS < x < word.right - BORDER_PIXELS]
        parts = word.text.split()
        if not edges or len(parts) != len(edges) + 1:
            yield replace(word, confidence=0.0) if edges else word
            continue
        ends = [word.left, *edges, word.right]
        for text, (left, right) in zip(parts, pairwise(ends), strict=True):
            yield replace(word, left=left, right=right, text=text)
