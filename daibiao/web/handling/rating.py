"""Forms for a deputy's rating of a reply, and for the rework that may follow."""

from __future__ import annotations

from typing import Any

from django import forms

from daibiao.lib.typed_dates import Timing
from daibiao.matters import replies
from daibiao.matters.kinds.satisfaction import Satisfaction
from daibiao.registers.author import Author
from daibiao.web.days import DayField
from daibiao.web.handling.forms import DECIDED, StepForm


class RateForm(StepForm):
    result = forms.ChoiceField(
        label="对办理结果", choices=Satisfaction.choices, widget=forms.RadioSelect
    )
    attitude = forms.ChoiceField(
        label="对办理态度", choices=Satisfaction.choices, widget=forms.RadioSelect
    )
    reason = forms.CharField(
        label="不满意的理由",
        max_length=500,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="有一项不满意就要写，承办单位照着重新办",
    )
    on = DayField(label="评价日期")

    def act(self, by: Author) -> object:
        cleaned = self.cleaned_data
        rating = replies.ReplyRating(
            result=cleaned["result"], attitude=cleaned["attitude"], reason=cleaned["reason"]
        )
        return replies.rate_reply(paper=self.here.suggestion, marks=rating, on=cleaned["on"], by=by)


class ReworkForm(StepForm):
    on = DayField(label=DECIDED, help_text="重新办理的期限从这一天算起")
    due = DayField(
        label="应再次答复时间",
        timing=Timing.FUTURE,
        required=False,
        help_text="不填，按“设置”里的重新办理期限算",
    )

    def act(self, by: Author) -> Any:
        cleaned = self.cleaned_data
        return replies.open_next_round(
            paper=self.here.suggestion, on=cleaned["on"], due=cleaned["due"], by=by
        )
