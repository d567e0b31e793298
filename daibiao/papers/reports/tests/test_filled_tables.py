"""Each value of a table comes back in the cell where the page shows it, in Word and in Excel."""

from dataclasses import replace
from io import BytesIO

import docx
import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.drafts.list_rows import join_cells, split_cells
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.export.file_plan import CannotCarry
from daibiao.papers.reports.export.own_file import fill_own_file
from daibiao.text.prose.quantities.blanks import find_name_blanks
from tests.support.county_forms import ENDINGS, build_form

in_both_formats = pytest.mark.parametrize("ending", ENDINGS)
LEFT, UP = "<", "^"
_VALUES = st.sampled_from(["7", "12.5", "007", "=1+1", "王建国", "已办结", "<b>&"])
Grid = list[list[str]]


@st.composite
def tables(draw: st.DrawFn) -> tuple[Grid, Grid]:
    """Return a table with merged and empty cells, and the same with some of those filled."""
    height, width = draw(st.integers(2, 5)), draw(st.integers(2, 6))
    grid = [[f"第{row}行", *[""] * (width - 1)] for row in range(height)]
    grid[0] = [f"栏目{'甲乙丙丁戊己'[column]}" for column in range(width)]
    if draw(st.booleans()):
        grid[0][-1] = "备注"  # its cells are no blanks
    taken: set[tuple[int, int]] = set()
    for _ in range(draw(st.integers(0, 3))):
        top, left = draw(st.integers(1, height - 1)), draw(st.integers(0, width - 1))
        bottom = draw(st.integers(top, height - 1)) if left else top
        right = draw(st.integers(left, width - 1 - (left == 0)))
        area = [(r, c) for r in range(top, bottom + 1) for c in range(left, right + 1)]
        if taken.isdisjoint(area):
            taken.update(area)
            for row, column in area[1:]:
                grid[row][column] = LEFT if column > left else UP
    filled = [[cell or draw(_VALUES | st.just("")) for cell in row] for row in grid]
    return grid, filled


def form_of(grid: Grid, ending: str) -> bytes:
    return build_form("\n".join(["统计表", *map("|".join, grid), "注：一式两份。"]), ending)


def draft_in(file: bytes) -> Draft:
    upload = parse_file(file)
    return as_written(upload.document)


def typed_into(draft: Draft, grid: Grid, filled: Grid) -> Draft:
    for number, (empty, values) in enumerate(zip(grid, filled, strict=True), 1):
        cells = split_cells(draft.paragraphs[number])
        cells += [()] * (len(values) - len(cells))
        for column, (old, new) in enumerate(zip(empty, values, strict=True)):
            cells[column] = cells[column] if old == new else (new,)
        draft = draft.spliced(
            number, number + 1, [join_cells(cells, draft.paragraphs[number].origin)]
        )
    return draft


def sketch_of(file: bytes, ending: str) -> list[str]:
    """Return a file's lines as `build_form` takes them, read by a library and not by us."""
    if ending == "xlsx":
        return _sketch_of_sheet(file)
    lines = []
    for block in docx.Document(BytesIO(file)).iter_inner_content():
        if isinstance(block, docx.table.Table):
            rows = block._tbl.tr_lst  # the public rows repeat a merged cell
            lines += ("|".join(map(_sketch_of_cell, row.tc_lst)) for row in rows)
        else:
            lines.append(block.text)
    return lines


def _sketch_of_cell(cell: docx.oxml.table.CT_Tc) -> str:
    words = UP if cell.vMerge == "continue" else "".join(paragraph.text for paragraph in cell.p_lst)
    return words + f"|{LEFT}" * (cell.grid_span - 1)


def _sketch_of_sheet(file: bytes) -> list[str]:
    sheet, lines = openpyxl.load_workbook(BytesIO(file)).worksheets[0], []
    joins = {
        place: LEFT if place[1] > area.min_col else UP
        for area in sheet.merged_cells.ranges
        for place in [*area.cells][1:]
    }
    for row in sheet.iter_rows():
        cells = [joins.get((cell.row, cell.column)) or str(cell.value or "") for cell in row]
        lines.append("|".join(cells) if row[0].border.left.style else cells[0])
    return lines


@pytest.mark.slow
@in_both_formats
@given(case=tables())
def test_each_value_stands_in_its_own_cell_and_nothing_else_changes(
    ending: str, case: tuple[Grid, Grid]
) -> None:
    grid, filled = case
    form = form_of(grid, ending)
    written = fill_own_file(form, typed_into(draft_in(form), grid, filled))
    assert sketch_of(written, ending) == ["统计表", *map("|".join, filled), "注：一式两份。"]


@in_both_formats
def test_an_added_row_and_an_added_note_go_into_the_file(ending: str) -> None:
    form = build_form("统计表\n项目|数量\n视察|2\n合计|<\n注：一式两份。", ending)
    draft = draft_in(form).spliced(4, 4, [Paragraph(BODY, ("另有说明。",))])
    draft = draft.spliced(3, 3, [Paragraph("row", ("调研\t3",))])
    assert sketch_of(fill_own_file(form, draft), ending) == [
        *("统计表", "项目|数量", "视察|2", "调研|3", "合计|<"),
        *("另有说明。", "注：一式两份。"),
    ]


@in_both_formats
def test_a_value_in_a_covered_cell_is_refused(ending: str) -> None:
    form = build_form("统计表\n项目|上半年|下半年\n视察|2|<", ending)
    draft = draft_in(form)
    draft = draft.spliced(2, 3, [replace(draft.paragraphs[2], pieces=("视察\t2\t3",))])
    with pytest.raises(CannotCarry):
        fill_own_file(form, draft)


@pytest.mark.parametrize("gap", ["\t", "\n"])
@pytest.mark.parametrize("label", ["镇人大代表", "村", "县级", "年度", "月份"])
def test_a_blank_takes_no_meaning_from_the_next_cell(gap: str, label: str) -> None:
    assert {blank.kind for blank in find_name_blanks(f"甲\t__{gap}{label}\t3")} == {"name"}
