"""The forms that change how a sheet is read; the pressed button `do` selects one.

The page sends `TableReadingForm`, which is made of the forms of single changes.
"""

import re
from collections import Counter
from collections.abc import Mapping
from copy import deepcopy
from dataclasses import replace
from typing import Any

from django import forms

from daibiao.lib.cell_names import cell_name, column_letter
from daibiao.lib.sheets.formulas import column_of
from daibiao.office.importing.execute.operators import OPERATORS
from daibiao.office.importing.plan.files import MAX_HEADER_SIZE
from daibiao.office.importing.plan.model import PlanEdit, ReshapingStep, TablePlan
from daibiao.office.importing.review.editor.changes import (
    EMPTY_MEANING,
    PlanEditor,
    TableFrame,
    parse_row_list,
)
from daibiao.office.importing.review.editor.overlay import PlanOverlay
from daibiao.records.catalogue import BY_CODE, REGISTERS
from daibiao.web.desk.form_fields import TOO_LONG, KeyField
from daibiao.web.desk.imports.glance import REPLY_PREFIX
from daibiao.web.form_input import ListField, PresenceField
from daibiao.web.lenient_fields import PastedTextField

NO_REGISTER = "请先选这张表是哪一本台账。"
NOT_OFFERED = {"invalid_choice": "没有这个选项，请重新选。"}
LAYOUTS = {
    "table": "一行一条记录",
    "sideways": "一列一条记录",
    "forms": "一张登记表一条记录",
    "cards": "一段一个小组",
    "chain": "群里的接龙",
    "months": "按月排列",
}
USUAL_LAYOUTS = ("table", "sideways", "forms")
BLOCKS = {"none": "各列不重复", "beside": "同样的列左右并排", "timed": "同样的列按轮次或年度重复"}
UNITS = {"": "单位照表头", "元": "单位：元", "万元": "单位：万元"}
MAX_TEXT = 5000
MAX_ROW = 9_999_999
WORDS_PREFIX = re.compile(r"(words\d+)-column")
STEP_INPUTS = ("step-op", "step-column", "step-text")
NOT_A_NUMBER = "行数请填数字，例如 3。"


class CellTextField(PastedTextField):
    """A form field for a spreadsheet cell's text, which turns CRLF into a single newline."""

    default_error_messages = {"max_length": TOO_LONG}

    def __init__(self, *, strip: bool = False, **options: Any) -> None:
        super().__init__(required=False, strip=strip, **options)

    def to_python(self, value: Any) -> str:
        return (super().to_python(value) or "").replace("\r\n", "\n")


class RowNumberField(forms.IntegerField):
    default_error_messages = {
        "invalid": NOT_A_NUMBER,
        "min_value": "最小是 %(limit_value)s。",
        "max_value": "最大是 %(limit_value)s。",
    }

    def __init__(self, *, min_value: int = 1, max_value: int = MAX_ROW, **options: Any) -> None:
        super().__init__(required=False, min_value=min_value, max_value=max_value, **options)


class ColumnLetterField(forms.Field):
    """A column's letters, cleaned to its number from 1; None if empty."""

    def to_python(self, value: Any) -> int | None:
        letters = (value or "").strip().upper()
        if not re.fullmatch(r"[A-Z]{0,2}", letters):
            raise forms.ValidationError("列请填字母，例如 B。")
        return column_of(letters) + 1 if letters else None


def _register_field(**options: Any) -> forms.ChoiceField:
    return forms.ChoiceField(
        label="台账",
        choices=[("", "请选一本"), *((register.code, register.name) for register in REGISTERS)],
        error_messages=dict.fromkeys(("required", "invalid_choice"), NO_REGISTER),
        **options,
    )


class PlanChangeForm(forms.Form):
    """A form that makes one change to how a sheet is read; `leave` returns to the preview."""

    leave = PresenceField()

    def apply(self, editor: PlanEditor) -> None:
        """Apply this valid form's change to the sheet's reading plan. Raises PlanError."""
        raise NotImplementedError

    @property
    def error_texts(self) -> list[str]:
        return [str(error) for errors in self.errors.values() for error in errors]

    def show_input(self, overlay: PlanOverlay) -> None:
        """Copy a rejected form's input into `overlay`, so that the page shows it again."""

    @property
    def parts(self) -> dict[str, PlanChangeForm]:
        """The subforms of this form, by their names in the template."""
        return {}


class ConfirmForm(PlanChangeForm):
    def apply(self, editor: PlanEditor) -> None:
        editor.confirm()


class SkipForm(PlanChangeForm):
    def apply(self, editor: PlanEditor) -> None:
        editor.skip()


class PlanResetForm(PlanChangeForm):
    def apply(self, editor: PlanEditor) -> None:
        editor.reset()


class AddTableForm(PlanChangeForm):
    def apply(self, editor: PlanEditor) -> None:
        editor.add_table()


class FrameForm(PlanChangeForm):
    register = _register_field(widget=forms.Select({"form": "reading", "class": "form-select"}))
    layout = forms.ChoiceField(label="记录怎么排", choices=LAYOUTS, error_messages=NOT_OFFERED)
    first_row = RowNumberField(label="表头在第几行")
    header_size = RowNumberField(label="表头占几行", min_value=0, max_value=MAX_HEADER_SIZE)
    last_row = RowNumberField(label="读到第几行", widget=forms.NumberInput({"placeholder": "末行"}))
    first_column = ColumnLetterField(
        label="从哪一列起", required=False, widget=forms.TextInput({"maxlength": 2})
    )
    last_column = ColumnLetterField(
        label="到哪一列止",
        required=False,
        widget=forms.TextInput({"maxlength": 2, "placeholder": "末列"}),
    )

    def fit_to(self, plan: TablePlan) -> FrameForm:
        """Fill the form from the plan and return it; a rare layout is offered only if in use."""
        self.initial = {
            **{name: getattr(plan, name) for name in self.fields if name != "leave"},
            "first_column": column_letter(plan.first_column - 1),
            "last_column": column_letter(plan.last_column - 1) if plan.last_column else "",
        }
        offered = (*USUAL_LAYOUTS, plan.layout)
        self.fields["layout"].widget.choices = [
            layout for layout in LAYOUTS.items() if layout[0] in offered
        ]
        return self

    def apply(self, editor: PlanEditor) -> None:
        editor.set_frame(self.frame)
        editor.set_register(self.cleaned_data["register"])

    @property
    def frame(self) -> TableFrame:
        cleaned = self.cleaned_data
        return TableFrame(
            layout=cleaned["layout"],
            first_row=cleaned["first_row"] or 1,
            last_row=cleaned["last_row"],
            first_column=cleaned["first_column"] or 1,
            last_column=cleaned["last_column"],
            header_size=cleaned["header_size"] or 0,
        )


class AlternativeForm(PlanChangeForm):
    register = _register_field(widget=forms.HiddenInput)
    layout = forms.ChoiceField(choices=LAYOUTS, widget=forms.HiddenInput)

    def apply(self, editor: PlanEditor) -> None:
        editor.choose_alternative(self.cleaned_data["register"], self.cleaned_data["layout"])


class WordMeaningsForm(PlanChangeForm):
    """The meaning of each word in a column; an empty one leaves the word to the parser."""

    column = CellTextField(widget=forms.HiddenInput)
    word = ListField(CellTextField(), required=False)
    meaning = ListField(CellTextField(strip=True), required=False)

    @property
    def meanings(self) -> dict[str, str | None]:
        pairs = zip(
            self.cleaned_data.get("word", ()), self.cleaned_data.get("meaning", ()), strict=False
        )
        return {word: "" if text == EMPTY_MEANING else text or None for word, text in pairs}

    def apply(self, editor: PlanEditor) -> None:
        editor.set_words(self.cleaned_data["column"], self.meanings)

    def show_input(self, overlay: PlanOverlay) -> None:
        meanings = self.meanings
        for column in overlay.columns.values():
            if column.plan.name != self.cleaned_data["column"]:
                continue
            for word in column.words:
                chosen = meanings.get(word.text, word.chosen)
                column.has_unsaved_words |= chosen != word.chosen
                word.chosen = chosen


class UsesForm(PlanChangeForm):
    """The form that assigns each column of a table to a field or another use."""

    column = ListField(CellTextField(), required=False)
    use = ListField(CellTextField(strip=True), required=False)

    @property
    def uses(self) -> dict[str, str]:
        return dict(zip(self.cleaned_data["column"], self.cleaned_data["use"], strict=False))

    def apply(self, editor: PlanEditor) -> None:
        editor.set_columns(self.uses)

    def show_input(self, overlay: PlanOverlay) -> None:
        uses = self.uses
        for column in overlay.columns.values():
            column.plan = replace(column.plan, use=uses.get(column.plan.name, column.plan.use))


class SwitchesForm(PlanChangeForm):
    on = ListField(CellTextField(), required=False)
    blocks = forms.ChoiceField(label="列是否重复", choices=BLOCKS, error_messages=NOT_OFFERED)

    def apply(self, editor: PlanEditor) -> None:
        editor.set_switches(self.cleaned_data["on"])
        editor.set_blocks(self.cleaned_data["blocks"])


class SwitchOffForm(PlanChangeForm):
    switch = CellTextField()

    def apply(self, editor: PlanEditor) -> None:
        editor.set_switches(editor.switched_on - {self.cleaned_data["switch"]})


class ConstantForm(PlanChangeForm):
    """The form that sets a fixed value for a field in all rows or in `rows`; "" removes it."""

    field = forms.CharField(label="表里没写的栏目")
    text = CellTextField(label="填为", strip=True, max_length=MAX_TEXT)
    rows = CellTextField(label="填在第几行", max_length=MAX_TEXT)

    def apply(self, editor: PlanEditor) -> None:
        cleaned = self.cleaned_data
        editor.set_constant(cleaned["field"], cleaned["text"], parse_row_list(cleaned["rows"]))


class ReshapingStepForm(PlanChangeForm):
    op = forms.ChoiceField(
        label="加一步",
        choices=[(name, operator.label) for name, operator in OPERATORS.items()],
        error_messages={**NOT_OFFERED, "required": "请选要做什么，或者去掉列前的勾。"},
    )
    column = ListField(CellTextField(), required=False)
    text = CellTextField(label="分隔符或筛选的词", max_length=MAX_TEXT)

    def apply(self, editor: PlanEditor) -> None:
        cleaned = self.cleaned_data
        editor.add_step(ReshapingStep(cleaned["op"], cleaned["column"], cleaned["text"]))


class CellForm(PlanChangeForm):
    row = KeyField()
    column = KeyField()
    text = CellTextField(label="这一格", strip=True, max_length=MAX_TEXT)

    def apply(self, editor: PlanEditor) -> None:
        cleaned = self.cleaned_data
        editor.edit(PlanEdit(cleaned["row"], cleaned["column"], cleaned["text"]))

    @property
    def cell(self) -> str:
        """The name of the cell, such as B3; "" if its place is invalid."""
        row, column = self.cleaned_data.get("row"), self.cleaned_data.get("column")
        return cell_name(row, column - 1) if row and column else ""


class SkipRowForm(PlanChangeForm):
    row = KeyField()

    def apply(self, editor: PlanEditor) -> None:
        editor.edit(PlanEdit(self.cleaned_data["row"], action="skip"))


class RecordRowForm(SkipRowForm):
    def apply(self, editor: PlanEditor) -> None:
        editor.edit(PlanEdit(self.cleaned_data["row"], action="record"))


class TableReadingForm(PlanChangeForm):
    """The main form of the sheet editor, with every change to how one table is read.

    An input left unchanged confirms no assumption. `filled` and `filled_text` are the fixed texts
    that the plan already has. `fact` names the whole-table select boxes, with what each showed and
    what is chosen; `event` likewise the titles of the rows that have a select box for their event
    kind.
    """

    drop_step = ListField(KeyField(), required=False)
    unit_column = ListField(CellTextField(), required=False)
    unit = ListField(forms.ChoiceField(choices=UNITS, required=False), required=False)
    filled = ListField(CellTextField(), required=False)
    filled_text = ListField(CellTextField(strip=True, max_length=MAX_TEXT), required=False)
    fact = ListField(CellTextField(), required=False)
    fact_was = ListField(CellTextField(), required=False)
    fact_choice = ListField(CellTextField(), required=False)
    event = ListField(CellTextField(), required=False)
    event_was = ListField(CellTextField(), required=False)
    event_kind = ListField(CellTextField(), required=False)

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        self.shown: PlanEditor | None = None  # the page's plan, if answers have changed it since
        self.frame, self.uses = FrameForm(data, auto_id="frame-%s"), UsesForm(data)
        self._replied_uses: dict[str, str] = {}
        prefixes = (match[1] for name in data if (match := WORDS_PREFIX.fullmatch(name)))
        self.words = [WordMeaningsForm(data, prefix=prefix) for prefix in prefixes]
        optional = {
            "switches": (SwitchesForm(data), "blocks" in data),
            "constant": (ConstantForm(data, prefix="fill"), data.get("fill-text", "").strip()),
            "add_step": (ReshapingStepForm(data, prefix="step"), any(map(data.get, STEP_INPUTS))),
        }
        self.given: dict[str, PlanChangeForm] = {
            name: form for name, (form, is_given) in optional.items() if is_given
        }

    @property
    def parts(self) -> dict[str, PlanChangeForm]:
        words = {f"words{at}": form for at, form in enumerate(self.words)}
        return {"frame": self.frame, "columns": self.uses, **words, **self.given}

    def is_valid(self) -> bool:
        validity = [super().is_valid(), *(part.is_valid() for part in self.parts.values())]
        return all(validity)

    @property
    def replies(self) -> dict[str, str]:
        """The clerk's posted replies to the assumptions about the table, by question key."""
        names = (name for name in self.data if name.startswith(REPLY_PREFIX))
        return {name.removeprefix(REPLY_PREFIX): self.data[name] for name in names}

    @property
    def constants(self) -> dict[str, str]:
        names, texts = (self.cleaned_data.get(name, ()) for name in ("filled", "filled_text"))
        return dict(zip(names, texts, strict=False))

    def combine_replies(self, table: TablePlan, asked: Mapping[str, str]) -> dict[str, str]:
        """Return the replies, except those that assign several columns to one field.

        `apply` makes those as one change; applied singly, only the last would count. `asked` has
        the column name for each question key.
        """
        columns = BY_CODE[table.register].columns if table.register else ()
        fields, replies = {column.heading: column.field for column in columns}, self.replies
        replied = {asked[key]: fields[replies[key]] for key in asked if replies.get(key) in fields}
        counts = Counter((replied | self._new_uses(table)).values())
        self._replied_uses = {name: use for name, use in replied.items() if counts[use] > 1}
        return {k: reply for k, reply in replies.items() if asked.get(k) not in self._replied_uses}

    def apply(self, editor: PlanEditor) -> None:
        """Apply every changed input to the plan, the range and the register last.

        A new range or register drops the choices that no longer fit.
        """
        shown, cleaned = self.shown or editor, self.cleaned_data
        table, switched_on = deepcopy(shown.table), shown.switched_on
        self._change_columns(editor, table)
        for name, text in self.constants.items():
            if text != table.constants.get(name):
                editor.set_constant(name, text)
        if switches := self.given.get("switches"):
            ticked = {*switches.cleaned_data["on"]}
            editor.set_switches(editor.switched_on - (switched_on - ticked) | ticked - switched_on)
            editor.set_blocks(switches.cleaned_data["blocks"])
        facts = zip(cleaned["fact"], cleaned["fact_was"], cleaned["fact_choice"], strict=False)
        for name, was, choice in facts:
            if choice != was:
                editor.set_fact(name, was, choice)
        events = zip(cleaned["event"], cleaned["event_was"], cleaned["event_kind"], strict=False)
        for title, was, choice in events:
            if choice != was:
                editor.set_event_kind(title, choice)
        for at in sorted(set(cleaned["drop_step"]), reverse=True):
            editor.remove_step(at)
        for name in ("constant", "add_step"):
            if name in self.given:
                self.given[name].apply(editor)
        editor.set_frame(self.frame.frame)
        register = self.frame.cleaned_data["register"]
        if register != table.register or table.status != "read":
            editor.set_register(register)

    def _change_columns(self, editor: PlanEditor, shown: TablePlan) -> None:
        for name, words in (self._new_words(form, shown) for form in self.words):
            if words:
                editor.set_words(name, words)
        units = zip(self.cleaned_data["unit_column"], self.cleaned_data["unit"], strict=False)
        for name, unit in units:
            if (column := shown.column(name)) and column.unit != unit:
                editor.set_unit(name, unit)
        editor.set_columns(self._replied_uses | self._new_uses(shown))

    def _new_uses(self, table: TablePlan) -> dict[str, str]:
        present = {column.name: column.use for column in table.columns}
        return {name: use for name, use in self.uses.uses.items() if use != present.get(name)}

    @staticmethod
    def _new_words(form: WordMeaningsForm, table: TablePlan) -> tuple[str, dict[str, str | None]]:
        name = form.cleaned_data["column"]
        present = column.words if (column := table.column(name)) else {}
        return name, {w: text for w, text in form.meanings.items() if text != present.get(w)}

    def show_input(self, overlay: PlanOverlay) -> None:
        typed = self.constants
        overlay.constants = [
            (name, label, typed.get(name, text), where)
            for name, label, text, where in overlay.constants
        ]


FORMS: dict[str, type[PlanChangeForm]] = {
    "reading": TableReadingForm,
    "confirm": ConfirmForm,
    "skip": SkipForm,
    "reset": PlanResetForm,
    "add_table": AddTableForm,
    "alternative": AlternativeForm,
    "switch_off": SwitchOffForm,
    "cell": CellForm,
    "skip_row": SkipRowForm,
    "record_row": RecordRowForm,
}


class PlanButtonForm(forms.Form):
    """Validates the name of the pressed button as the key of a form in `FORMS`."""

    do = forms.ChoiceField(choices=[(name, name) for name in FORMS], widget=forms.HiddenInput)
