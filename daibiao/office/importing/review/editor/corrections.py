"""Apply the corrections entered in a workbook of import questions to the sheets' reading plans."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby
from pathlib import Path
from tempfile import TemporaryDirectory

from daibiao.lib.sheets import read
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.execute.summary import SECRECY_EFFECTS, USE_LABELS
from daibiao.office.importing.pipeline import read_workbook
from daibiao.office.importing.plan.model import CROSS, IGNORE, REMARK, PlanError, SheetPlan, Unit
from daibiao.office.importing.plan.reuse import PlanLibrary
from daibiao.office.importing.review.editor.changes import EMPTY_MEANING, PlanEditor, parse_row_list
from daibiao.office.importing.review.questions.reading_sheet import (
    BLANK,
    COLUMN,
    EVENT,
    FIELD,
    REGISTER,
    WORD,
    ReadingCorrection,
)
from daibiao.office.importing.write.evaluation import ImportRequest
from daibiao.office.importing.write.import_run import build_workbook_context, with_file_name
from daibiao.office.importing.write.retained_workbooks import digest_of
from daibiao.office.importing.write.saved_choices import plans_for
from daibiao.office.importing.write.zip_archives import expand_archives
from daibiao.office.parsing.formatting import format_suggestion, labels_of
from daibiao.records.catalogue import BY_CODE, REGISTERS

_ORDER = (REGISTER, COLUMN, WORD, FIELD, EVENT)  # each depends on those before it
_OLD_LABELS = {"记入备注，不影响数字": REMARK}  # in the workbooks of earlier releases
_UNITS: dict[str, Unit] = {"元": "元", "万元": "万元"}


def with_corrections(
    request: ImportRequest, corrections: Sequence[ReadingCorrection]
) -> ImportRequest:
    """Return the import request with the corrections in its reading plans. Raises PlanError."""
    if not corrections:
        return request
    files, plans = list(request.files), list(request.plans)
    with TemporaryDirectory(prefix="daibiao-") as folder:
        paths = dict(expand_archives(files, Path(folder)))
        for _, group in groupby(sorted(corrections, key=_step_of), key=_step_of):
            step = list(group)
            if step[0].file in paths:
                plan = _correct(request, plans, paths[step[0].file], step)
                others = (p for p in plans if (p.file, p.sheet) != (plan.file, plan.sheet))
                plans = [plan, *others]
    return replace(request, files=files, plans=plans)


def _step_of(line: ReadingCorrection) -> tuple[str, str, str, int]:
    if line.kind not in _ORDER:
        raise PlanError(f"“读法”表里的类别不能是“{line.kind}”，请只填写“改为”和“第几行”。")
    return line.file, line.sheet, line.table, _ORDER.index(line.kind)


def _correct(
    request: ImportRequest, plans: list[SheetPlan], path: Path, step: list[ReadingCorrection]
) -> SheetPlan:
    """Apply corrections of one kind to one table."""
    file, sheet, table = step[0].file, step[0].sheet, step[0].table
    context = build_workbook_context(ImportContext(request.township, request.year))
    library = PlanLibrary(plans, plans_for(request.township))
    readings = read_workbook(
        read(path, called=file),
        with_file_name(context, file),
        library,
        file,
        digest_of(path),
        sheet,
    )
    reading = next(readings, None)
    try:
        if reading is None or not table.isdecimal() or not 0 < int(table) <= len(reading.pages):
            raise PlanError("文件里没有这张表，请用 --problems 重新生成疑问表。")
        editor = PlanEditor(reading, int(table) - 1)
        uses: dict[str, str] = {}
        for line in step:
            _apply(editor, line, uses)
        editor.set_columns(uses)
        return editor.result()
    except PlanError as error:
        raise PlanError(f"《{file}》{sheet}的读法：{error}") from error


def _apply(editor: PlanEditor, line: ReadingCorrection, uses: dict[str, str]) -> None:
    """Apply one correction to the plan, or add it to `uses` if it assigns a column.

    Columns are combined into one field only if they are assigned together.
    """
    if line.kind == REGISTER:
        _set_register(editor, line.answer)
        return
    if editor.table.register is None:
        raise PlanError("请先写明这张表是哪一本台账。")
    fields = {column.heading: column.field for column in BY_CODE[editor.table.register].columns}
    if line.kind == FIELD:
        name = _look_up(fields, line.name, "栏目")
        editor.set_constant(name, line.answer, parse_row_list(line.rows))
    elif line.kind == EVENT:
        editor.set_event_kind(line.name, line.answer)
    elif editor.table.column(line.name) is None:
        raise PlanError(f"没有“{line.name}”一列。")
    elif line.kind == WORD:
        editor.set_words(
            line.name, {"" if line.word == BLANK else line.word: _meaning(editor, line)}
        )
    elif line.answer in _UNITS:
        editor.set_unit(line.name, _UNITS[line.answer])
    else:
        by_label = {label: use for use, label in USE_LABELS.items()} | _OLD_LABELS | fields
        uses[line.name] = _look_up(by_label, line.answer, "栏目")


def _set_register(editor: PlanEditor, answer: str) -> None:
    if answer == USE_LABELS[IGNORE]:
        editor.skip()
        return
    codes = {
        name: register.code for register in REGISTERS for name in (register.name, register.slug)
    }
    if answer not in codes:
        raise PlanError(f"没有“{answer}”这本台账，名称见 daibiao registers。")
    editor.set_register(codes[answer])


def _meaning(editor: PlanEditor, line: ReadingCorrection) -> str:
    """Return the text to read in place of a cell's word, from the clerk's correction."""
    if line.answer == EMPTY_MEANING:
        return ""
    flags = {text: flag for flag, text in SECRECY_EFFECTS.items()}
    if line.answer in flags:
        return format_suggestion("", "", flags[line.answer])
    code, column = editor.table.register or "", editor.table.column(line.name)
    use = column.use if column else ""
    labels = labels_of(code, BY_CODE[code].import_hints.matrix_field if use == CROSS else use)
    known = {label: label for label in labels.values()}
    return _look_up(known, line.answer, "意思") if known else line.answer


def _look_up(known: dict[str, str], answer: str, what: str) -> str:
    if answer not in known:
        raise PlanError(f"没有“{answer}”这个{what}，可以写：{'、'.join(known)}。")
    return known[answer]
