"""Forms of a handling unit's steps on a suggestion: accept, return, consult, assist, reply."""

from typing import Any

from django import forms

from daibiao.core.registers.author import Author
from daibiao.lib.date_text import format_day
from daibiao.lib.typed_dates import Timing
from daibiao.records.matters import assignments, replies
from daibiao.records.matters.models.suggestions import CLASSES_WITH_COMMITMENT, ResultClass
from daibiao.records.matters.selectors import assisting_units
from daibiao.web.date_fields import DayField
from daibiao.web.handling.outcome_fields import outcome_line_field
from daibiao.web.handling.suggestion_forms import StepContext, StepForm

CONSULTATION_HELP = "同代表当面沟通、听取意见的日子（代表法第五十一条第二款）"
LINES = forms.Textarea(attrs={"rows": 3})
LETTER = forms.Textarea(attrs={"rows": 8})
PROMISING = {str(word) for word in CLASSES_WITH_COMMITMENT}
# Reply templates by result class; the unit fills in each 【】.
PATTERNS: dict[str, str] = {
    "A": "您反映的问题已解决。我单位于【日期】【采取的措施】，目前【办理结果】。",
    "B": "您反映的问题正在解决。目前【办理进展】，下一步【采取的措施】，计划【日期】前办完。",
    "C": "您提的问题已列入【哪年的什么计划】。原因是【今年为什么办不了】，计划【日期】前办完。",
    "D": "您反映的问题目前尚不具备解决条件。原因是【什么规定或条件】。【现在能做的是什么】。",
}


class AcceptForm(StepForm):
    on = DayField(label="接收日期")
    handler = forms.CharField(label="经办人和电话", max_length=60)

    def act(self, by: Author) -> object:
        here, cleaned = self.here, self.cleaned_data
        return assignments.accept(
            paper=here.suggestion,
            unit=here.unit,
            on=cleaned["on"],
            handler=cleaned["handler"],
            by=by,
        )


class ReturnForm(StepForm):
    reason = forms.CharField(
        label="退回理由",
        max_length=500,
        widget=LINES,
        help_text="写明归哪个单位管、依据什么。主席团答复以前，先照常办。",
    )
    on = DayField(label="申请日期")

    def act(self, by: Author) -> object:
        here, cleaned = self.here, self.cleaned_data
        details = assignments.RequestDetails(
            reason=cleaned["reason"], on=cleaned["on"], until=cleaned.get("until")
        )
        return assignments.submit_unit_request(
            paper=here.suggestion, unit=here.unit, asked=details, by=by
        )


class ExtensionRequestForm(ReturnForm):
    reason = forms.CharField(label="延期理由", max_length=500, widget=LINES)
    until = DayField(label="延期至", timing=Timing.FUTURE, help_text="最晚到交办后六个月")


class ConsultForm(StepForm):
    on = DayField(label="面商时间", help_text=CONSULTATION_HELP)
    notes = forms.CharField(
        label="参加人员和沟通情况", max_length=1000, widget=LINES, required=False
    )

    def act(self, by: Author) -> object:
        here, on = self.here, self.cleaned_data["on"]
        return replies.consult(
            paper=here.suggestion, unit=here.unit, on=on, notes=self.cleaned_data["notes"], by=by
        )


class AssistForm(StepForm):
    words = forms.CharField(label="协办意见", max_length=2000, widget=LETTER)
    signer = forms.CharField(label="签发人", max_length=40)
    on = DayField(label="提出日期")

    def __init__(self, *args: Any, here: StepContext, **kwargs: Any) -> None:
        super().__init__(*args, here=here, **kwargs)
        if here.unit is None:
            self.units = {str(unit.pk): unit for unit in assisting_units(here.suggestion)}
            choices = [(key, unit.name) for key, unit in self.units.items()]
            self.fields["unit"] = forms.ChoiceField(label="协办单位", choices=choices)
            self.order_fields(["unit"])

    def act(self, by: Author) -> object:
        here, cleaned = self.here, self.cleaned_data
        return replies.record_assisting_reply(
            paper=here.suggestion,
            unit=here.unit or self.units[cleaned["unit"]],
            on=cleaned["on"],
            words=cleaned["words"],
            signer=cleaned["signer"],
            by=by,
        )


class ReplyForm(StepForm):
    """Consultation date, text, signer and contact are required when the unit itself replies."""

    met_on = DayField(label="面商时间", required=False, help_text=CONSULTATION_HELP)
    on = DayField(label="答复时间")
    result_class = forms.ChoiceField(
        label="办理结果", choices=ResultClass.choices, widget=forms.RadioSelect
    )
    words = forms.CharField(label="答复内容", max_length=5000, widget=LETTER, required=False)
    outcome_line = outcome_line_field()
    obstacle = forms.CharField(
        label="不能解决的原因", max_length=300, required=False, help_text="D类填写"
    )
    number = forms.CharField(label="答复文号", max_length=40, required=False)
    signer = forms.CharField(label="签发人", max_length=40, required=False)
    contact = forms.CharField(label="联系人和电话", max_length=60, required=False)
    promise = forms.CharField(
        label="承诺事项",
        max_length=200,
        required=False,
        help_text="B类、C类要写：以后办成什么、哪天办成。到期会提醒，跨年也跟着",
    )
    promise_due = DayField(label="承诺办成日期", required=False, timing=Timing.FUTURE)

    def __init__(
        self, *args: Any, here: StepContext, own_promise: object = None, **kwargs: Any
    ) -> None:
        """`own_promise` is that of the reply which is being corrected, so not an earlier one."""
        super().__init__(*args, here=here, **kwargs)
        current_round = here.suggestion.last_round() or here.suggestion
        self.fields["met_on"].initial = current_round.consulted_on
        if here.like in PATTERNS:
            self.fields["words"].initial = PATTERNS[here.like]
            self.fields["result_class"].initial = here.like
        for name in ("met_on", "words", "signer", "contact"):
            self.fields[name].required = here.unit is not None
        for name in ("promise", "promise_due") if here.unit else ():
            self.fields[name].one_of_two = True  # type: ignore[attr-defined]  # not marked 可不填
        promises = here.suggestion.commitments.filter(done_on=None, withdrawn_on=None)
        self.earlier = [promise for promise in promises if promise != own_promise]
        for promise in self.earlier:
            self.fields[f"earlier-{promise.pk}"] = forms.ChoiceField(
                label="上次的承诺",
                help_text=f"{promise}，{format_day(promise.due_on)}前办成",
                choices=replies.PromiseFate.choices,
                widget=forms.RadioSelect,
                # A sender who was not shown the question leaves the promise in its round.
                required=not self.is_bound or "shows_earlier" in self.data,
                error_messages={"required": "请选择上次的承诺是否继续有效。"},
            )
        if self.earlier:
            self.fields["shows_earlier"] = forms.BooleanField(
                initial=True, required=False, widget=forms.HiddenInput
            )

    def _fates(self) -> dict[int, str]:
        fates = {one.pk: self.cleaned_data.get(f"earlier-{one.pk}") for one in self.earlier}
        return {key: fate for key, fate in fates.items() if fate}

    def clean_words(self) -> str:
        words = str(self.cleaned_data["words"])
        if "【" in words:
            raise forms.ValidationError("【】里的还没有写完，写好以后把【】去掉。")
        return words

    def clean(self) -> dict[str, Any]:
        cleaned = self.cleaned_data
        promised, due = cleaned.get("promise"), cleaned.get("promise_due")
        needs_promise = self.here.unit is not None and cleaned.get("result_class") in PROMISING
        if replies.PromiseFate.STANDS in self._fates().values():
            needs_promise = False
        if (needs_promise or due) and not promised:
            self.add_error("promise", "请写明承诺事项。")
        if (needs_promise or promised) and not due and "promise_due" not in self.errors:
            self.add_error("promise_due", "请写明办成日期。")
        return cleaned

    def act(self, by: Author) -> object:
        cleaned = self.cleaned_data
        promise = None
        if cleaned["promise"]:
            promise = replies.Promise(content=cleaned["promise"], due_on=cleaned["promise_due"])
        letter = replies.Reply(
            on=cleaned["on"],
            met_on=cleaned["met_on"],
            result_class=cleaned["result_class"],
            text=cleaned["words"],
            signer=cleaned["signer"],
            contact=cleaned["contact"],
            promise=promise,
            number=cleaned["number"],
            obstacle=cleaned["obstacle"],
            outcome_line=cleaned["outcome_line"],
            earlier_promises=self._fates(),
        )
        here = self.here
        return replies.record_reply(paper=here.suggestion, unit=here.unit, reply=letter, by=by)
