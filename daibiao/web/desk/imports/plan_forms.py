"""Parse the forms of the plan editor into changes."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from django.http import QueryDict

from daibiao.exchange.editing.changes import Frame, PlanEditor
from daibiao.exchange.execute.operators import OPERATORS
from daibiao.exchange.plan.model import Edit, PlanError, Step
from daibiao.lib.sheets.formulas import column_of

LAYOUTS = {
    "table": "一行一条记录",
    "sideways": "一列一条记录",
    "forms": "一张登记表一条记录",
    "cards": "一段一个小组",
    "chain": "群里的接龙",
    "months": "按月排列",
}
BLOCKS = {"none": "各列不重复", "beside": "同样的列左右并排", "timed": "同样的列按轮次或年度重复"}
EMPTY_MEANING = "留空"
MAX_TEXT = 5000
STALE = "页面已过期，请刷新后再改。"


def apply_form(data: QueryDict, editor: PlanEditor) -> None:
    """Make the change that the pressed button names. Raises PlanError."""
    _CHANGES[_one_of(data, "do", _CHANGES)](editor, data)


def _one_of(data: QueryDict, name: str, allowed: Any) -> Any:
    if data.get(name) not in allowed:
        raise PlanError(STALE)
    return data[name]


def _text(data: QueryDict, name: str) -> str:
    text = data.get(name, "").replace("\r\n", "\n").replace("\0", "")
    if len(text) > MAX_TEXT:
        raise PlanError(f"最多填 {MAX_TEXT} 个字。")
    return text


def _number(data: QueryDict, name: str) -> int:
    text = _text(data, name).strip()
    if not re.fullmatch(r"\d{0,7}", text):
        raise PlanError("行数请填数字，例如 3。")
    return int(text or 0)


def _column(data: QueryDict, name: str) -> int | None:
    text = _text(data, name).strip().upper()
    if not re.fullmatch(r"[A-Z]{0,2}", text):
        raise PlanError("列请填字母，例如 B。")
    return column_of(text) + 1 if text else None


def _set_frame(editor: PlanEditor, data: QueryDict) -> None:
    frame = Frame(
        layout=_one_of(data, "layout", LAYOUTS),
        first_row=_number(data, "first_row") or 1,
        last_row=_number(data, "last_row") or None,
        first_column=_column(data, "first_column") or 1,
        last_column=_column(data, "last_column"),
        header_size=_number(data, "header_size"),
    )
    editor.set_frame(frame)
    editor.set_register(_text(data, "register"))


def _pairs(data: QueryDict, keys: str, values: str) -> dict[str, str]:
    names = (name.replace("\r\n", "\n") for name in data.getlist(keys))
    return dict(zip(names, map(str.strip, data.getlist(values)), strict=False))


def _set_words(editor: PlanEditor, data: QueryDict) -> None:
    meanings = _pairs(data, "word", "meaning").items()
    editor.set_words(
        _text(data, "column"),
        {word: "" if text == EMPTY_MEANING else text or None for word, text in meanings},
    )


def _set_switches(editor: PlanEditor, data: QueryDict) -> None:
    editor.set_switches(data.getlist("on"))
    editor.set_blocks(_one_of(data, "blocks", BLOCKS))


_CHANGES: dict[str, Callable[[PlanEditor, QueryDict], None]] = {
    "frame": _set_frame,
    "words": _set_words,
    "switches": _set_switches,
    "alternative": lambda editor, data: editor.choose_alternative(
        _text(data, "register"), _one_of(data, "layout", LAYOUTS)
    ),
    "confirm": lambda editor, _: editor.confirm(),
    "skip": lambda editor, _: editor.skip(),
    "reset": lambda editor, _: editor.reset(),
    "add_table": lambda editor, _: editor.add_table(),
    "columns": lambda editor, data: editor.set_columns(_pairs(data, "column", "use")),
    "constant": lambda editor, data: editor.set_constant(
        _text(data, "field"), _text(data, "text").strip()
    ),
    "add_step": lambda editor, data: editor.add_step(
        Step(_one_of(data, "op", OPERATORS), data.getlist("column"), _text(data, "text"))
    ),
    "remove_step": lambda editor, data: editor.remove_step(_number(data, "step")),
    "cell": lambda editor, data: editor.edit(
        Edit(_number(data, "row"), _number(data, "column"), _text(data, "text").strip())
    ),
    "skip_row": lambda editor, data: editor.edit(Edit(_number(data, "row"), action="skip")),
    "record_row": lambda editor, data: editor.edit(Edit(_number(data, "row"), action="record")),
}
