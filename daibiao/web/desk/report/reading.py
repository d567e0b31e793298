"""The chairperson's review (审阅): remarks on paragraphs, and submitting, approving, returning."""

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.author import Author, NotAllowed
from daibiao.lib.refusal import Refused
from daibiao.ops import network
from daibiao.papers.reports.assistant.revisions.order import fingerprints_of
from daibiao.papers.reports.models import ApprovalStep, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.signing import approval
from daibiao.web.desk.report.access import get_writable_report
from daibiao.web.desk.report.edit_forms import FindingForm, VersionForm, hidden_number
from daibiao.web.desk.report.page import render_part
from daibiao.web.form_input import describe_errors, posted_data

MAX_REMARK_CHARS = 250


class RemarkForm(forms.Form):
    """A remark on the paragraph at `index`, whose fingerprint was `mark` when it was read."""

    index = hidden_number()
    mark = forms.CharField(max_length=40, required=False, widget=forms.HiddenInput)
    words = forms.CharField(label="意见", max_length=MAX_REMARK_CHARS)


class ApprovalForm(VersionForm):
    """A step in a report's approval (the button `step`), with an optional remark in `words`."""

    step = forms.TypedChoiceField(
        choices=[one for one in ApprovalStep.choices if one[0] != ApprovalStep.REMARKED],
        coerce=ApprovalStep,
        widget=forms.HiddenInput,
    )
    words = forms.CharField(label="意见", max_length=MAX_REMARK_CHARS, required=False)


def add_remark(form: RemarkForm, report: Report, by: Author) -> str:
    """Add a reviewer's remark to a paragraph, and return the success message.

    The paragraph is found by its fingerprint, as the clerk may have moved it meanwhile.
    """
    marks, cleaned = fingerprints_of(draft_of_report(report)), form.cleaned_data
    same = [index for index, mark in enumerate(marks) if mark == cleaned["mark"]]
    read = min(cleaned["index"], len(marks) - 1)
    index = min(same, key=lambda position: abs(position - read), default=read)
    approval.add_remark(report=report, paragraph=index, words=cleaned["words"], by=by)
    return "意见已记下。"


def withdraw_remark(form: FindingForm, report: Report, by: Author) -> str:
    approval.withdraw_remark(report=report, identity=form.cleaned_data["identity"], by=by)
    return "这条意见已删去。"


@require_http_methods(["GET", "HEAD", "POST"])
def take_approval_step(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_writable_report(request, report)
    form = ApprovalForm(posted_data(request))
    if form.is_valid():
        try:
            _take_step(request, row, form, desk.author)
            return redirect("report-page", row.pk)
        except NotAllowed as error:
            raise PermissionDenied(str(error)) from error
        except Refused as error:
            form.add_error(None, str(error))
    context = {
        "desk": desk,
        "report": row,
        "state": approval.describe_approval(row),
        "remarks": approval.open_remarks(row),
        "may_approve": approval.may_approve(row, desk.author),
        "form": form,
        "why": describe_errors(form) if form.is_bound else "",
    }
    return render_part(request, "reading", context)


def _take_step(request: HttpRequest, report: Report, form: ApprovalForm, by: Author) -> None:
    version, step, words = (form.cleaned_data[name] for name in ("version", "step", "words"))
    if step == ApprovalStep.ASKED:
        approval.ask_for_approval(report=report, by=by)
        _say_who_reads(request, report)
    else:
        approval.decide_on(report=report, version=version, step=step, words=words, by=by)
        messages.success(request, f"已记下：{step.label}。干事在工作台就能看到。")


def _say_who_reads(request: HttpRequest, report: Report) -> None:
    """Tell the clerk who can now review the draft, or which setting keeps them from it."""
    readers = "、".join(approval.readers_of(report))
    if not readers:
        messages.warning(
            request, "已记为送审，但还没有主席团的账号，没有人能审阅。请到“账号管理”里开设账号。"
        )
    else:
        messages.success(request, f"已送审。{readers}登录后，在工作台就能看到。")
    if network.load_setting().reach == network.Reach.COMPUTER:
        messages.warning(
            request,
            "现在只有这台电脑能打开本系统。要在手机或别的电脑上审阅，请改“设置 › 访问范围”。",
        )
