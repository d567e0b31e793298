"""Forms for preparing a meeting: its sittings, agenda, candidates, delegations and texts."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

from django import forms

from daibiao.congress.agenda_templates import TEMPLATES
from daibiao.congress.kinds.agenda import Deciding, VoteWay
from daibiao.congress.models import AgendaItem, Candidate, SessionSitting, Sitting
from daibiao.congress.preparation import last_day
from daibiao.events.models import EventKind
from daibiao.matters.models import Bill, Suggestion
from daibiao.places.models import Township
from daibiao.registers.standing import Standing
from daibiao.session_papers.standing_texts import NAMES
from daibiao.supervision.models import LivelihoodProject, SpecialReport
from daibiao.web.desk.form_fields import MultilineField
from daibiao.web.form_input import (
    PresenceField,
)
from daibiao.web.formatting import format_chinese_day

MAX_DELEGATIONS_LENGTH = 20_000
MAX_CHOICES = 60  # of the newest papers on offer
SUBJECT_REGISTERS = (
    ("bills", "议案", Bill, "received_on"),
    ("special-reports", "专项报告", SpecialReport, "heard_on"),
    ("suggestions", "列为重点督办的建议", Suggestion, "received_on"),
)


class SittingForm(forms.ModelForm[Sitting]):
    class Meta:
        model = Sitting
        fields = ("begins_at", "deadline", "counters", "guests")
        widgets = {
            "begins_at": forms.TimeInput(attrs={"placeholder": "8:30"}, format="%H:%M"),
            "guests": forms.Textarea(attrs={"rows": 3}),
        }
        help_texts = {
            "begins_at": "开会以前改这里，第一天的各场随之调整",
            "deadline": "不填的，到表决前的主席团会议开始为止",
            "counters": "在“人选”里填了监票人、计票人的，以那里的为准",
            "guests": "一行写一位，例如：镇长 张三。列席人员不计入到会代表。",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # The one line is offered only to a meeting that already has it.
        if not (self.instance.counters or "counters" in self.data):
            del self.fields["counters"]
        if self.instance.event.kind != EventKind.SESSION:
            del self.fields["deadline"]
            self.fields["begins_at"].help_text = ""


class ItemForm(forms.ModelForm[AgendaItem]):
    """`about` is the row of another register that the vote decides.

    The page has no box for `names`, which are chosen under 人选; sent, they replace the candidates.
    `usual_text` is offered for editing, and is not stored unless it is changed.
    """

    names = forms.CharField(label="候选人、候选项目或名单", required=False, widget=forms.Textarea)
    about = forms.ChoiceField(label="结果写回哪一件", required=False)

    class Meta:
        model = AgendaItem
        fields = (
            "part",
            "sitting",
            "topic",
            "is_by_election",
            "disposition",
            "title",
            "speaker",
            "paper",
            "deciding",
            "way",
            "decision",
            "text",
            "post",
            "places",
        )
        widgets = {"text": forms.Textarea(attrs={"rows": 4})}
        help_texts = {
            "decision": "有名称的计入决议；通过议程这类程序性表决不用填",
            "sitting": "不选的，排在最后一次全体会议",
            "text": "按常用写法生成。可以补写成绩、问题和今后的目标；清空的，恢复常用写法",
        }

    def __init__(self, *args: Any, town: Township, usual_text: str = "", **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        item, self.usual_text = self.instance, usual_text
        self.initial["text"] = item.text or usual_text
        self.fields["sitting"].queryset = item.event.sittings.all()  # type: ignore[attr-defined]
        self.fields["about"].choices = [("", "不写回"), *_subject_choices(town)]  # type: ignore[attr-defined]
        self.initial["about"] = f"{item.book}:{item.row}" if item.book else ""
        if not item.pk:
            self.initial["way"] = VoteWay.HANDS

    def clean_names(self) -> str | None:
        return str(self.cleaned_data["names"]) if "names" in self.data else None

    def clean_text(self) -> str:
        text = str(self.cleaned_data["text"])
        return "" if text.splitlines() == self.usual_text.splitlines() else text

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or {}
        deciding, way = cleaned.get("deciding"), cleaned.get("way")
        if deciding == Deciding.ELECTION and not cleaned.get("post"):
            self.add_error("post", "选举什么职务？")
        if deciding in {Deciding.ELECTION, Deciding.PROJECTS}:
            self.instance.way = cleaned["way"] = VoteWay.PAPER  # 地方组织法 27: a secret vote
            if not cleaned.get("places"):
                self.add_error("places", "要选出几名（几项）？")
        elif deciding == Deciding.QUESTION and not way:
            self.add_error("way", "选一种表决方式")
        elif deciding == Deciding.NOTHING:
            self.instance.way = cleaned["way"] = ""
        cleaned["sitting"] = cleaned.get("sitting") or self.instance.sitting
        if deciding != Deciding.ELECTION:
            cleaned["post"] = ""
        register_slug, _, row = (cleaned.get("about") or "").partition(":")
        self.instance.book, self.instance.row = register_slug, int(row) if row else None
        return cleaned


def _subject_choices(town: Township) -> list[tuple[str, str]]:
    """Return the town's newest bills, special reports and suggestions."""
    return [
        (f"{slug}:{row.pk}", f"{name}：{str(row)[:40]}{_year_suffix(getattr(row, day))}")
        for slug, name, table, day in SUBJECT_REGISTERS
        for row in table._default_manager.filter(township=town).order_by(f"-{day}", "-pk")[
            :MAX_CHOICES
        ]
    ]


def _year_suffix(day: date | None) -> str:
    """Titles recur, so the year distinguishes them."""
    return f"（{day.year}年）" if day else ""


def undecided_projects(town: Township) -> list[LivelihoodProject]:
    """Candidates that no vote has decided on yet."""
    rows = LivelihoodProject.objects.filter(
        township=town, candidate=True, chosen=False, votes=None, standing=Standing.CONFIRMED
    )
    return list(rows.order_by("-collected_on", "pk")[:MAX_CHOICES])


class TemplateForm(forms.Form):
    """Start an agenda from a template, or from the items `typed` into the register."""

    template = forms.ChoiceField(
        choices=[(key, name) for key, (name, _) in TEMPLATES.items()],
        required=False,
        widget=forms.HiddenInput,
    )
    typed = PresenceField()

    def clean(self) -> None:
        if not (self.errors or self.cleaned_data["typed"] or self.cleaned_data["template"]):
            raise forms.ValidationError("请选择一种常用议程。")


class MoveForm(forms.Form):
    to = forms.ChoiceField(
        choices=[("up", "上移"), ("down", "下移"), ("drop", "删除")], widget=forms.HiddenInput
    )


class DelegationsForm(forms.Form):
    names = MultilineField(
        label="名单", required=False, strip=False, max_length=MAX_DELEGATIONS_LENGTH
    )


class IssueForm(forms.Form):
    issue = forms.CharField(widget=forms.HiddenInput)


class StandingTextForm(forms.Form):
    key = forms.ChoiceField(choices=list(NAMES.items()), widget=forms.HiddenInput)
    text = MultilineField(label="内容", required=False)
    reset = PresenceField()


class CandidateForm(forms.ModelForm[Candidate]):
    reason = forms.CharField(
        label="更正原因",
        max_length=200,
        required=False,
        help_text="投票以后改名字的必须填写，票数不变",
    )

    class Meta:
        model = Candidate
        fields = ("name", "occupation", "proposed_by", "nominators")
        widgets = {"nominators": forms.Textarea(attrs={"rows": 3})}
        help_texts = {
            "proposed_by": "写“主席团”或者“代表联名”",
            "nominators": "十人以上，姓名用顿号隔开",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not self.instance.item.post:
            self.fields = {name: self.fields[name] for name in ("name", "reason")}


class SessionSittingForm(forms.ModelForm[SessionSitting]):
    drop = PresenceField()

    class Meta:
        model = SessionSitting
        fields = ("name", "kind", "day", "begins_at", "place", "host")
        widgets = {"begins_at": forms.TimeInput(attrs={"placeholder": "8:30"}, format="%H:%M")}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        first, last = self.instance.event.held_on, last_day(self.instance.event)
        # A preparatory meeting may be held on the eve.
        days = (
            [(day, format_chinese_day(first + timedelta(days=day))) for day in range(-1, last + 1)]
            if first
            else [(0, "会议当天")]
        )
        self.fields["day"] = forms.TypedChoiceField(label="日期", choices=days, coerce=int)
        self.initial["day"] = min(self.instance.day, last)
