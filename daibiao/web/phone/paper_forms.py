"""Forms for a deputy's own suggestion; their steps are always dated today."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django import forms

from daibiao.matters.models import Suggestion
from daibiao.web.handling.forms import StepContext, StepForm, SubmitForm
from daibiao.web.handling.rating import RateForm


class DraftForm(forms.ModelForm[Suggestion]):
    class Meta:
        model = Suggestion
        fields = ("title", "content", "cosign_until")
        labels = {"title": "标题", "content": "什么问题，在哪里，建议怎么办"}
        help_texts = {
            "content": "一件建议只说一件事",
            "cosign_until": "想请其他代表一起提的，定一个日子；不填就自己提",
        }
        widgets = {
            "content": forms.Textarea(attrs={"rows": 6}),
            "cosign_until": forms.DateInput({"type": "date"}, "%Y-%m-%d"),
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["content"].required = True


class DatedTodayForm(StepForm):
    """Drops the date field, which only the office needs when it records a paper."""

    def __init__(self, *args: Any, here: StepContext, **kwargs: Any) -> None:
        super().__init__(*args, here=here, **kwargs)
        del self.fields["on"]

    def clean(self) -> dict[str, Any]:
        return (super().clean() or {}) | {"on": self.here.today}


class SignForm(DatedTodayForm, SubmitForm):
    def __init__(self, *args: Any, here: StepContext, **kwargs: Any) -> None:
        super().__init__(*args, here=here, **kwargs)
        self.fields["signed"].label = "我看过（听过）全文"
        self.fields["signed"].error_messages["required"] = "请看过全文再勾选。"


class OwnRatingForm(DatedTodayForm, RateForm):
    def __init__(self, *args: Any, here: StepContext, **kwargs: Any) -> None:
        super().__init__(*args, here=here, **kwargs)
        self.fields["result"].label = "您对办理结果满意吗"
        self.fields["attitude"].label = "您对办理态度满意吗"


OWN_FORMS: Mapping[str, type[StepForm]] = {"submit": SignForm, "rate": OwnRatingForm}
