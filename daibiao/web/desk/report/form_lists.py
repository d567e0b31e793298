"""Show and change how a form's tables are filled from records: their rows, columns and order."""

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from daibiao.core.registers.author import Author
from daibiao.papers.reports.filling.lists import choices
from daibiao.papers.reports.filling.lists.cells import TooManyRows
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.models import Report
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.edit_forms import VersionForm, hidden_number
from daibiao.web.form_input import PresenceField

DONE = {
    "link": "这一列已照所选的填好，下次填这张表时照此填写。",
    "with": "已加上条件。",
    "without": "已去掉条件。",
    "order": "已重新排序。",
    "confirm": "各行已填好。",
    "register": "已换成所选的台账，请核对各列。",
}


class ListChangeForm(VersionForm):
    """A `change` to the table of records at `index` in a report.

    `value` is what a column is to show, a condition, a sort order or a register.
    """

    index = hidden_number()
    change = forms.ChoiceField(choices=[(key, key) for key in DONE], widget=forms.HiddenInput)
    column = hidden_number(required=False)
    value = forms.CharField(max_length=300, required=False, widget=forms.HiddenInput)
    descending = PresenceField()


@require_safe
def show_lists(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_desk_and_report(request, report)
    context = {
        "report": row,
        "may_write": row.is_written_by(desk.author),
        "registers": listed_registers().values(),
    }
    try:
        context["lists"] = choices.lists_of(row, desk.author)
    except TooManyRows as error:
        context["why"] = str(error)
    return render(request, "desk/report/form_lists.html", context)


def change_list(form: ListChangeForm, report: Report, by: Author) -> str:
    sent = form.cleaned_data
    value, column = sent["value"], -1 if sent["column"] is None else sent["column"]
    changes: dict[str, choices.Change] = {
        "link": choices.link_column(column, value),
        "with": choices.set_condition(value, is_wanted=True),
        "without": choices.set_condition(value, is_wanted=False),
        "order": choices.set_order(value, is_descending=sent["descending"]),
        "confirm": choices.confirm_rows,
        "register": choices.choose_register(value, by),
    }
    change = changes[sent["change"]]
    choices.change_list(
        report=report, version=sent["version"], index=sent["index"], change=change, by=by
    )
    return DONE[sent["change"]]
