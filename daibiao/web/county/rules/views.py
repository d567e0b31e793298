"""全县规定: parameters, standards, templates and import vocabulary that a county sets for towns."""

from http import HTTPStatus
from pathlib import PurePath
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.core.places.models import LocalValue
from daibiao.core.places.parameter_values import ParameterInput, set_parameter, withdraw_parameter
from daibiao.core.places.parameters import BY_CODE, PARAMETERS, Parameter
from daibiao.core.places.queries import held_in, set_by
from daibiao.core.registers.actions import StillUsed
from daibiao.lib.refusal import Refused
from daibiao.lib.typed_dates import Timing
from daibiao.office.importing.models import CountyPlan
from daibiao.office.importing.resolve.word_meanings import (
    WordMeaning,
    collect_county_answers,
    hand_down,
    handed_down,
    withdraw_county_word,
)
from daibiao.office.importing.write.saved_choices import newest_plans, share_plan, unshare_plan
from daibiao.papers.binder.queries import own_checklists
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.export.own_file import hidden_content_notice
from daibiao.papers.reports.export.templates import save_county_template, withdraw_template
from daibiao.papers.reports.export.word_files import NamesResidents
from daibiao.papers.reports.queries import templates_given_by
from daibiao.records.homes.actions import drop_standard, save_standard
from daibiao.records.homes.models.standards import Evidence, HomeStandard
from daibiao.records.homes.queries import standards_given_by
from daibiao.records.homes.standard_items import AN_ITEM, lines_of, read_items
from daibiao.text.documents.reader import MAX_FILE_BYTES
from daibiao.web.checklist_form import ChecklistForm
from daibiao.web.county.access import CountyContext, get_county_context
from daibiao.web.date_fields import DayField
from daibiao.web.form_input import ListField, describe_errors, posted_data, status_of
from daibiao.web.parameter_field import value_field

OPEN = "open"
FIXED = "fixed"
OVERRIDE_CHOICES = ((FIXED, "都按这个数"), (OPEN, "乡镇可以另定"))

BINDING_CHOICES = ((True, "统一执行"), (False, "参照执行"))
STANDARD_IN_USE = "已经有代表之家按“{name}”检查过，不能删。改成“参照执行”，就不再算数。"


class TemplateForm(forms.Form):
    """After `is_valid` it holds the text of the file."""

    file = forms.FileField(
        label="加一份模板",
        help_text="Word、Excel、PDF 或文本。乡镇从它写起，年份、名称和数字换成自己的。",
        widget=forms.FileInput(attrs={"accept": ".docx,.doc,.wps,.xlsx,.xls,.et,.pdf,.txt"}),
        error_messages={"required": "还没有选文件。", "empty": "这个文件是空的，请重新选。"},
    )

    def clean_file(self) -> Any:
        file = self.cleaned_data["file"]
        data = file.read(MAX_FILE_BYTES + 1)
        try:
            self.past = parse_file(data)
        except Refused as error:
            raise forms.ValidationError(str(error)) from error
        return file


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_rules(request: HttpRequest) -> HttpResponse:
    """By POST a report template is added."""
    office = get_county_context(request)
    form = TemplateForm(posted_data(request), request.FILES or None)
    if request.method == "POST" and form.is_valid():
        try:
            name = _save_template(office, form)
        except NamesResidents as error:
            form.add_error("file", str(error))
        else:
            messages.success(request, f"《{name}》已给各乡镇，写报告时可以选它。")
            if notice := hidden_content_notice(form.past.package):
                messages.warning(request, notice)
            return redirect("county-rules")
    county_values = set_by(office.county, timezone.localdate())
    context = {
        "here": office,
        "form": form,
        "numbers": [
            (parameter, county_values[parameter.code])
            for parameter in PARAMETERS
            if parameter.code in county_values
        ],
        "others": [parameter for parameter in PARAMETERS if parameter.code not in county_values],
        "standards": standards_given_by(office.county).prefetch_related("items"),
        "has_checklist": own_checklists(office.county).exists(),
        "templates": templates_given_by(office.county),
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    return render(request, "county/rules/overview.html", context, status=status)


def _save_template(office: CountyContext, form: TemplateForm) -> str:
    name = PurePath(form.cleaned_data["file"].name).stem[:100] or "报告模板"
    template = save_county_template(
        county=office.county, name=name, past=form.past, by=office.author
    )
    return template.name


@require_POST
def delete_template(request: HttpRequest, pk: int) -> HttpResponse:
    office = get_county_context(request)
    template = get_object_or_404(templates_given_by(office.county), pk=pk)
    name = template.name
    withdraw_template(template=template, by=office.author)
    messages.success(request, f"《{name}》已收回。已经用它写起的报告不受影响。")
    return redirect("county-rules")


# Set one parameter for the county, and whether towns may override it.


class ParameterForm(forms.Form):
    value = forms.IntegerField(label="数值")
    since = DayField(
        label="生效日期", timing=Timing.EITHER, help_text="这一天以前的期限仍按原来的数"
    )
    source = forms.CharField(
        label="依据文件", max_length=120, help_text="文件名和文号，如：云人发〔2025〕3号第五条"
    )
    may = forms.ChoiceField(label="乡镇", choices=OVERRIDE_CHOICES, widget=forms.RadioSelect)


class WithdrawalForm(forms.Form):
    withdraw = forms.IntegerField(widget=forms.HiddenInput)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_parameter(request: HttpRequest, parameter: str) -> HttpResponse:
    office, declared = get_county_context(request), BY_CODE.get(parameter)
    if declared is None:
        raise Http404
    local_values = list(held_in(office.county, declared.code))
    withdrawal = WithdrawalForm(request.POST)
    if withdrawal["withdraw"].data is not None:
        if not withdrawal.is_valid():
            messages.error(request, describe_errors(withdrawal))
            return redirect("county-number", declared.code)
        county_values = {row.pk: row for row in local_values if row.county_id}
        row = county_values.get(withdrawal.cleaned_data["withdraw"])
        return _withdraw(request, office, declared, row)
    initial = {"since": timezone.localdate(), "may": FIXED}
    form = ParameterForm(posted_data(request), initial=initial)
    form.fields["value"] = value_field(declared)
    if request.method == "POST" and form.is_valid() and _try_save_parameter(office, declared, form):
        messages.success(request, f"{declared.name}：各乡镇已看到。")
        return redirect("county-rules")
    context = {
        "here": office,
        "parameter": declared,
        "form": form,
        "held": [row for row in local_values if row.county_id],
        "towns": [row for row in local_values if row.township_id],
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    return render(request, "county/rules/parameter.html", context, status=status)


def _try_save_parameter(office: CountyContext, declared: Parameter, form: ParameterForm) -> bool:
    cleaned = form.cleaned_data
    wanted = ParameterInput(
        code=declared.code,
        value=cleaned["value"],
        source=cleaned["source"],
        since=cleaned["since"],
        is_fixed=cleaned["may"] == FIXED,
    )
    try:
        set_parameter(place=office.county, wanted=wanted, by=office.author)
    except ValidationError as error:
        form.add_error(None, error)
        return False
    return True


def _withdraw(
    request: HttpRequest, office: CountyContext, declared: Parameter, row: LocalValue | None
) -> HttpResponse:
    if row is None:
        messages.info(request, "这个数已经撤回。")
    else:
        withdraw_parameter(row=row, by=office.author)
        messages.success(request, f"{declared.name}：{declared.in_words(row.value)}已撤回。")
    return redirect("county-number", declared.code)


# A county standard for homes, either binding on towns or theirs to adapt.


class StandardForm(forms.ModelForm[HomeStandard]):
    items = forms.CharField(
        label="条目", widget=forms.Textarea(attrs={"rows": 12}), help_text=AN_ITEM
    )
    is_fixed = forms.TypedChoiceField(
        label="乡镇",
        choices=BINDING_CHOICES,
        coerce=lambda choice: choice == "True",
        widget=forms.RadioSelect,
        help_text="统一执行：各项达标才算“配齐”。参照执行：乡镇修改为本地标准后生效。",
    )

    class Meta:
        model = HomeStandard
        fields = ("name",)
        help_texts = {"name": "如：十有"}

    def clean_items(self) -> dict[str, Evidence]:
        return read_items(self.cleaned_data["items"])


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_standard(request: HttpRequest, pk: int | None = None) -> HttpResponse:
    office = get_county_context(request)
    standards = standards_given_by(office.county)
    stored = get_object_or_404(standards, pk=pk) if pk else HomeStandard(county=office.county)
    initial = {"items": lines_of(stored), "is_fixed": stored.is_fixed} if pk else {"is_fixed": True}
    form = StandardForm(posted_data(request), instance=stored, initial=initial)
    if request.method == "POST" and form.is_valid() and _try_save_standard(office, form):
        messages.success(request, f"“{form.instance}”已保存，各乡镇已看到。")
        return redirect("county-rules")
    status = HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK
    context = {"here": office, "form": form, "pk": pk}
    return render(request, "county/rules/standard.html", context, status=status)


def _try_save_standard(office: CountyContext, form: StandardForm) -> bool:
    form.instance.is_fixed = form.cleaned_data["is_fixed"]
    try:
        save_standard(standard=form.instance, wanted=form.cleaned_data["items"], by=office.author)
    except ValidationError as error:
        form.add_error(None, error.messages)
        return False
    return True


@require_POST
def delete_standard(request: HttpRequest, pk: int) -> HttpResponse:
    office = get_county_context(request)
    stored = get_object_or_404(standards_given_by(office.county), pk=pk)
    name = stored.name
    try:
        drop_standard(standard=stored, by=office.author)
    except StillUsed:
        messages.error(request, STANDARD_IN_USE.format(name=name))
        return redirect("county-standard", pk)
    messages.success(request, f"“{name}”已删。")
    return redirect("county-rules")


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_checklist(request: HttpRequest) -> HttpResponse:
    """The checklist by which the towns bind their ledgers for the county's inspection."""
    office = get_county_context(request)
    form = ChecklistForm(request, office.county)
    if form.is_valid():
        form.apply(office.author)
        return redirect("county-rules")
    context = {"here": office, "form": form}
    return render(request, "county/rules/checklist.html", context, status=status_of(form))


# Share one township's import plans and word meanings with the whole county.


class VocabularyForm(forms.Form):
    """The pressed button names a plan or a word; without one, the ticked words are shared."""

    share = forms.IntegerField(required=False, widget=forms.HiddenInput)
    unshare = forms.IntegerField(required=False, widget=forms.HiddenInput)
    gone = forms.IntegerField(required=False, widget=forms.HiddenInput)
    word = ListField(forms.CharField(strip=False), required=False)


@require_http_methods(["GET", "HEAD", "POST"])
def share_vocabulary(request: HttpRequest) -> HttpResponse:
    office = get_county_context(request)
    shared_meanings, meanings = handed_down(office.county), collect_county_answers(office.county)
    unshared = {
        _key(meaning): meaning for meaning in meanings if meaning not in shared_meanings.values()
    }
    if request.method == "POST":
        _change_vocabulary(request, office, unshared)
        return redirect("county-words")
    context = {
        "here": office,
        "plans": [p for p in newest_plans(batch__township__county=office.county) if p.plan],
        "shared_plans": CountyPlan.objects.filter(county=office.county).defer("plan"),
        "held": [(pk, meaning.in_words()) for pk, meaning in shared_meanings.items()],
        "shared_words": [
            (key, meaning.in_words(), meanings[meaning]) for key, meaning in unshared.items()
        ],
    }
    return render(request, "county/rules/shared_words.html", context)


def _change_vocabulary(
    request: HttpRequest, office: CountyContext, unshared: dict[str, WordMeaning]
) -> None:
    form = VocabularyForm(request.POST)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
        return
    sent = form.cleaned_data
    if sent["share"] is not None:
        share_plan(county=office.county, saved=sent["share"], by=office.author)
        messages.success(request, "这份读法供全县各乡镇共用了。")
    elif sent["unshare"] is not None:
        unshare_plan(county=office.county, shared=sent["unshare"], by=office.author)
        messages.success(request, "这份读法已收回。")
    elif sent["gone"] is not None:
        withdraw_county_word(county=office.county, word=sent["gone"], by=office.author)
        messages.success(request, "收回了，各乡镇以后自己认。")
    elif chosen := [unshared[key] for key in sent["word"] if key in unshared]:
        number = hand_down(county=office.county, words=chosen, by=office.author)
        messages.success(request, f"{number} 个写法供全县各乡镇共用了。")
    else:
        messages.error(request, "还没有选。请在要共用的写法前面打勾。")


def _key(meaning: WordMeaning) -> str:
    return f"{meaning.mark}={meaning.value}"
