"""OCR text is placed in cells, and uncertain cells are marked."""

import pytest

from daibiao.lib.sheets import NotAWorkbook, read_bytes
from daibiao.lib.sheets.model import Sheet
from daibiao.lib.sheets.ocr import RecognisedWord, build_sheet, is_askew
from daibiao.lib.sheets.sign_in import find_signatures


def word(
    left: float, top: float, text: str, sure: float = 0.99, width: float = 0
) -> RecognisedWord:
    return RecognisedWord(left, top, left + (width or 20 * len(text)), top + 20, text, sure)


TITLE = word(150, 0, "群众意见登记簿")
ROWS = [
    [word(10, y, day), word(130, y, who), word(250, y, what)]
    for y, day, who, what in (
        (50, "日期", "反映人", "反映内容"),
        (90, "3月4日", "孙四", "渠道淤堵"),
        (130, "4月9日", "赵五", "路灯不亮"),
        (170, "5月2日", "钱六", "垃圾没人清运"),
    )
]
WORDS = [TITLE, *(cell for row in ROWS for cell in row)]


def test_ruled_cell_holds_all_its_text_lines() -> None:
    second = word(250, 112, "，浇不上水")
    across, down = [0, 120, 240, 400], [40, 80, 135, 165, 200]
    sheet = build_sheet([*WORDS[:7], second], across, down, "照片")
    assert sheet.rows[2] == ["3月4日", "孙四", "渠道淤堵，浇不上水"]


def test_gaps_separate_columns_without_ruled_lines() -> None:
    sheet = build_sheet(WORDS, (), (), "照片")
    assert sheet.rows[1:] == [[cell.text for cell in row] for row in ROWS]
    assert sheet.unclear == set()


def test_low_confidence_cell_is_marked_unclear() -> None:
    faint = word(130, 130, "赵玉", sure=0.4)
    words = [faint if cell.text == "赵五" else cell for cell in WORDS]
    assert build_sheet(words, (), (), "照片").unclear == {(3, 1)}


def test_two_cells_read_as_one_are_split_at_the_space() -> None:
    both = word(10, 130, "4月9日 赵五", width=200)
    words = [cell for cell in WORDS if cell.text not in {"4月9日", "赵五"}]
    assert build_sheet([*words, both], (), (), "照片").rows[3][:2] == ["4月9日", "赵五"]


def test_missing_ocr_extra_gives_install_advice() -> None:
    with pytest.raises(NotAWorkbook, match="照片"):
        read_bytes(b"\x89PNG\r\n\x1a\n" + b"0" * 100)


def test_cell_bounds_are_recorded() -> None:
    cuts = build_sheet(
        WORDS[1:], [0, 120, 240, 400], [40, 80, 120, 160, 200], "照片", (420, 210)
    ).cuts
    assert cuts is not None
    assert (cuts.across, cuts.down[:3]) == ((0, 120, 240, 400, 420), (0, 40, 80))


def test_signature_is_detected_from_ink_beside_the_name() -> None:
    rows = [
        ["姓 名", "签 到", "姓名", "签到"],
        ["第一代表小组 2人", "", "", ""],
        ["王建国", "〔看不清〕", "李秀英", ""],
    ]
    assert list(find_signatures(Sheet("签到表", rows))) == [("王建国", True), ("李秀英", False)]


@pytest.mark.parametrize(
    ("slope", "askew"), [(0, False), (0.01, False), (0.028, True), (-0.028, True)]
)
def test_a_photograph_is_askew_when_its_lines_run_into_each_other(
    slope: float, *, askew: bool
) -> None:
    def box(left: float, top: float) -> list[tuple[float, float]]:
        corners = [(left, top), (left + 200, top), (left + 200, top + 28), (left, top + 28)]
        return [(x, y + x * slope) for x, y in corners]

    boxes = [box(left, top) for left in range(170, 1400, 212) for top in (230, 290, 350)]
    assert is_askew(boxes) is askew


def test_the_refusal_of_a_pdf_names_what_can_be_done() -> None:
    with pytest.raises(NotAWorkbook, match="另存为 Word 或 Excel"):
        read_bytes(b"%PDF-1.7 ...")
