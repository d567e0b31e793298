"""The forms that say which register a sheet belongs to and what its columns are."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django import forms
from django.http import QueryDict

from daibiao.catalogue import BY_CODE, REGISTERS
from daibiao.exchange.jobs.lifecycle import SheetMapping
from daibiao.exchange.review.questions.column_mapping import (
    choices_of,
    guess_header,
    suggest_fields,
)
from daibiao.exchange.review.questions.column_questions import ColumnQuestion, SheetQuestions
from daibiao.reading.headings import Heading
from daibiao.registers.register import Register
from daibiao.web.form_input import PresenceField

NONE_OF_THEM = "-"
NO_REGISTER = "请先选这张表是哪一本台账。"
NOT_OFFERED = {"invalid_choice": "没有这个选项，请重新选。"}


class SheetForm(forms.Form):
    """A sheet's register and the row of its headings, or the button that leaves the sheet out."""

    register = forms.ChoiceField(
        label="台账",
        choices=[(register.code, register.name) for register in REGISTERS],
        required=False,
        error_messages={"invalid_choice": NO_REGISTER},
    )
    skip = PresenceField()
    never = PresenceField()

    def __init__(self, data: QueryDict, rows: int) -> None:
        super().__init__(data)
        self.fields["header"] = forms.TypedChoiceField(
            label="列名在第几行",
            choices=[(number, number) for number in range(1, rows + 1)],
            coerce=int,
            required=False,
            error_messages=NOT_OFFERED,
        )
        # The valid choices decide what the page shows, even beside an invalid one.
        self.full_clean()


class ColumnsForm(forms.Form):
    """The register's field for each heading; at least one is mapped, and no field twice."""

    def __init__(
        self,
        data: QueryDict | None,
        register: Register,
        headings: Sequence[Heading],
        suggested: Mapping[int, str],
    ) -> None:
        super().__init__(data, auto_id="%s")
        self.labels = dict(choices_of(register.code))
        self.headings = {f"c{heading.column}": heading for heading in headings}
        for name, heading in self.headings.items():
            self.fields[name] = forms.ChoiceField(
                label=f"{heading.parent} / {heading.text}" if heading.parent else heading.text,
                choices=[("", "不导入这一列"), *self.labels.items()],
                initial=suggested.get(heading.column, ""),
                required=False,
                error_messages=NOT_OFFERED,
            )

    def clean(self) -> None:
        chosen = {name: field for name, field in self.cleaned_data.items() if field}
        if not chosen and not self.errors:
            raise forms.ValidationError("还没有指出一列。请至少说明一列是什么。")
        for name, field in chosen.items():
            if list(chosen.values()).count(field) > 1:
                self.add_error(name, f"“{self.labels[field]}”选了两列，只能是一列。")

    @property
    def columns(self) -> dict[Heading, str]:
        return {heading: self.cleaned_data[name] for name, heading in self.headings.items()}


class ColumnQuestionsForm(forms.Form):
    """The answers to the questions about all partly read sheets; cleans to `mappings`."""

    def __init__(self, data: QueryDict | None, sheets: Sequence[SheetQuestions]) -> None:
        super().__init__(data, auto_id="%s")
        self.sheets = sheets
        for questions in sheets:
            self.fields[_register_name(questions)] = _register_field(questions)
            for column in questions.columns:
                self.fields[_column_name(questions, column)] = _column_field(questions, column)

    def by_sheet(self) -> Iterator[tuple[SheetQuestions, forms.BoundField, list[Any]]]:
        """Yield each sheet's questions, its register's field, and (question, field) by column."""
        for questions in self.sheets:
            columns = [(one, self[_column_name(questions, one)]) for one in questions.columns]
            yield questions, self[_register_name(questions)], columns

    def clean(self) -> dict[str, Any]:
        if self.errors:
            return self.cleaned_data
        mappings = list(filter(None, map(self._mapping, self.sheets)))
        if not mappings:
            raise forms.ValidationError("还没有选。请至少说明一列或一张表。")
        return self.cleaned_data | {"mappings": mappings}

    def _mapping(self, questions: SheetQuestions) -> SheetMapping | None:
        sheet, register = questions.sheet, self.cleaned_data[_register_name(questions)]
        header = guess_header(sheet.top, sheet.header)
        if register in BY_CODE:
            fields = suggest_fields(sheet, header, register)
            return SheetMapping(register, {h: fields.get(h.column, "") for h in header.headings})
        columns = {}
        if register == NONE_OF_THEM:  # keep the detected register; ignore its unread columns
            unread = {heading for heading, _ in sheet.unread}
            columns = {h: "" for h in header.headings if h.text.strip() in unread}
        for column in questions.columns:
            if chosen := self.cleaned_data[_column_name(questions, column)]:
                columns[column.heading] = chosen.removeprefix(NONE_OF_THEM)
        others = [h for h in header.headings if h not in columns]
        return SheetMapping(sheet.register, columns, others) if columns else None


def _register_name(questions: SheetQuestions) -> str:
    return f"r{questions.sheet.place}"


def _column_name(questions: SheetQuestions, column: ColumnQuestion) -> str:
    return f"c{questions.sheet.place}-{column.heading.column}"


def _register_field(questions: SheetQuestions) -> forms.ChoiceField:
    return forms.ChoiceField(
        label=f"“{questions.sheet.sheet}”是哪一本台账",
        choices=[*questions.others, (NONE_OF_THEM, f"就是{questions.register}"), ("", "以后再认")],
        initial=next((code for code, _ in questions.others), ""),
        required=False,
        widget=forms.Select if questions.others else forms.HiddenInput,
        error_messages=NOT_OFFERED,
    )


def _column_field(questions: SheetQuestions, column: ColumnQuestion) -> forms.ChoiceField:
    others = [(field, f"是{heading}") for field, heading in column.others]
    return forms.ChoiceField(
        label=f"{questions.sheet.sheet}的“{column.heading.text}”",
        choices=[
            ("", "选一个…"),
            *((field, f"是{heading}") for field, heading in column.fields),
            *([("其他栏目", others)] if others else []),
            (NONE_OF_THEM, "都不是，不导入"),
        ],
        initial=column.likely,
        required=False,
        error_messages=NOT_OFFERED,
    )
