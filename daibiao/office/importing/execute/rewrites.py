"""Prepare a sheet for parsing: apply the user's cell edits, then expand codes and symbols."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from daibiao.lib.sheets import Sheet
from daibiao.lib.sheets.detection import MAX_COLUMNS
from daibiao.office.importing.layouts.legends.code_tables import (
    expand_check_boxes,
    expand_codes,
    expand_heading_keys,
)
from daibiao.office.importing.layouts.legends.colour_keys import copy_colour_keys
from daibiao.office.importing.layouts.legends.glossaries import expand_glossaries
from daibiao.office.importing.layouts.legends.legend_sheets import expand_legend_sheets
from daibiao.office.importing.layouts.legends.short_forms import (
    expand_abbreviations,
    fill_corner_heading,
    keep_chinese,
)
from daibiao.office.importing.layouts.tables.other_towns import filter_by_town
from daibiao.office.importing.layouts.tables.row_kinds import without_column_marks
from daibiao.office.importing.layouts.tables.stacked_labels import unstack_labels
from daibiao.office.importing.plan.model import PlanEdit, SheetPlan
from daibiao.office.parsing.lines import WorkbookContext

REWRITE_LABELS = {
    "column_marks": "去掉栏次记号",
    "check_boxes": "TRUE、FALSE读作是、否",
    "heading_keys": "代码按列名里的说明换成文字",
    "corner": "补上左上角空着的列名",
    "words": "自定的说法按表内说明换成通用说法",
    "colours": "采用另一张表里的颜色说明",
    "legends": "符号按图例换成文字",
    "codes": "代码按对照表换成名称",
    "short_names": "简称按表内说明换成全称",
    "bilingual": "两种文字并写的只读汉字",
    "other_towns": "不读其他乡镇的行",
    "labels": "上下排的栏名和内容改为左右排",
}


@dataclass(frozen=True)
class PreparedSheet:
    """A sheet after user edits and legend expansion, ready for its tables to be read.

    `tab` is the sheet's name, or "" if that is only the file's. `towns_note` says which other
    towns' rows were left out; `foreign` means that all rows are other towns'. `moved` maps new cell
    addresses to original ones. `records` are the rows that the user marked as records.
    """

    sheet: Sheet
    workbook: WorkbookContext
    tab: str
    towns_note: str = ""
    foreign: bool = False
    moved: dict[str, str] = field(default_factory=dict)
    records: frozenset[int] = frozenset()


def apply_edits(sheet: Sheet, edits: Sequence[PlanEdit]) -> Sheet:
    """Return a copy of the sheet with the edited cells, and with skipped rows empty."""
    if not edits:
        return sheet
    rows, spots = list(sheet.rows), set()
    inside = (e for e in edits if 0 < e.row <= len(rows) and 0 < e.column <= MAX_COLUMNS)
    for edit in sorted(inside, key=lambda edit: edit.action == "skip"):
        row = rows[edit.row - 1]
        if edit.action == "skip":
            rows[edit.row - 1] = [""] * len(row)
        elif edit.action == "replace":
            rows[edit.row - 1] = row = [*row, *[""] * (edit.column - len(row))]
            row[edit.column - 1] = edit.text
            spots.add((edit.row - 1, edit.column - 1))
    return replace(
        sheet,
        rows=rows,
        shown={spot: text for spot, text in sheet.shown.items() if spot not in spots},
        unsolved={spot: text for spot, text in sheet.unsolved.items() if spot not in spots},
        unclear=sheet.unclear - spots,
        struck=sheet.struck - spots,
    )


def expand_legends(
    sheets: list[Sheet], plans: Sequence[SheetPlan], workbook: WorkbookContext
) -> list[Sheet]:
    """Return the sheets with codes, symbols and abbreviations replaced as their legends say.

    Each plan records which rewrites changed its sheet.
    """
    rewrites: dict[str, Callable[[Sequence[Sheet]], Iterable[Sheet]]] = {
        "column_marks": lambda every: map(without_column_marks, every),
        "check_boxes": lambda every: map(expand_check_boxes, every),
        "heading_keys": lambda every: map(expand_heading_keys, every),
        "corner": lambda every: map(fill_corner_heading, every),
        "words": expand_glossaries,
        "colours": copy_colour_keys,
        "legends": expand_legend_sheets,
        "codes": partial(expand_codes, codes=workbook.codes),
        "short_names": expand_abbreviations,
    }
    for name, rewrite in rewrites.items():
        versions = zip(plans, sheets, rewrite(sheets), strict=True)
        sheets = [_choose(plan, name, old, new) for plan, old, new in versions]
    return sheets


def prepare_sheet(
    sheet: Sheet, plan: SheetPlan, workbook: WorkbookContext, tab: str
) -> PreparedSheet:
    """Return a sheet without second-language text, other towns' rows and stacked labels."""
    sheet = _choose(plan, "bilingual", sheet, keep_chinese(sheet))
    ours, note = filter_by_town(sheet, "" if "other_towns" in plan.disabled else workbook.town)
    sheet = _choose(plan, "other_towns", sheet, ours or sheet)
    labelled, moved = (sheet, {}) if "labels" in plan.disabled else unstack_labels(sheet)
    sheet = _choose(plan, "labels", sheet, labelled)
    records = frozenset(edit.row for edit in plan.edits if edit.action == "record")
    return PreparedSheet(sheet, workbook, tab, note, ours is None, moved, records)


def _choose(plan: SheetPlan, name: str, old: Sheet, new: Sheet) -> Sheet:
    if name in plan.disabled or old == new:
        return old
    plan.rewrites.append(name)
    return new
