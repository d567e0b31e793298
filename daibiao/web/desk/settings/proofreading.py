"""The page on which an office switches proofreading rules off and adds its own words."""

import re

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.papers.reports.checking.house_style import save_settings, settings_of
from daibiao.papers.reports.models import ProofreadingSettings
from daibiao.text.proofreading.manual import GROUPS
from daibiao.text.proofreading.rule import Level
from daibiao.text.proofreading.rules import RULES
from daibiao.text.proofreading.typos.bigrams import reduced_notice
from daibiao.web.desk.access import get_desk, must_write
from daibiao.web.desk.settings.form_saving import posted_version, save_if_unchanged
from daibiao.web.desk.settings.history import load_history, version_of
from daibiao.web.form_input import (
    status_of,
)

# A proven error blocks the sign-off, and is waived one at a time with a reason.
OPTIONAL_RULES = [rule for rule in RULES if rule.level is not Level.ERROR]
_WORD = re.compile(r"[^\s，,、；;→]+")


class WordsForm(forms.ModelForm[ProofreadingSettings]):
    disabled = forms.MultipleChoiceField(
        label="停用的规则",
        choices=[(rule.code, rule.name) for rule in OPTIONAL_RULES],
        required=False,
        error_messages={"invalid_choice": "“%(value)s”不是可以停用的规则，请重新勾选。"},
    )

    class Meta:
        model = ProofreadingSettings
        fields = ("accepted_words", "corrections")
        widgets = dict.fromkeys(fields, forms.Textarea(attrs={"rows": 4}))
        help_texts = {
            "accepted_words": "本地的人名、地名和专用说法，每行一个。校对时不再提示。",
            "corrections": "每行一组，先写不用的词，空一格再写规范的词。例如：联络站 代表联络站",
        }

    def clean_disabled(self) -> list[str]:
        codes = [rule.code for rule in OPTIONAL_RULES if rule.code in self.cleaned_data["disabled"]]
        self.instance.disabled_rules = " ".join(codes)
        return codes

    def clean_accepted_words(self) -> str:
        return "\n".join(dict.fromkeys(_WORD.findall(self.cleaned_data["accepted_words"])))

    def clean_corrections(self) -> str:
        pairs = []
        for number, line in enumerate(self.cleaned_data["corrections"].splitlines(), 1):
            match _WORD.findall(line):
                case [wrong, right] if wrong != right:
                    pairs.append(f"{wrong} {right}")
                case [_, *_]:
                    raise forms.ValidationError(f"第{number}行请写两个不同的词，中间空一格。")
        return "\n".join(pairs)


@require_http_methods(["GET", "HEAD", "POST"])
def edit_proofreading(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    row = settings_of(desk.town)
    form = WordsForm(request.POST if request.method == "POST" else None, instance=row)
    if form.is_bound:
        must_write(desk)
        seen = posted_version(request)
        if save_if_unchanged(form, seen, lambda: save_settings(row=row, by=desk.author)):
            messages.success(request, "校对设置已保存。")
            return redirect("settings-proofreading")
    disabled = form["disabled"].value() if form.is_bound else row.disabled_rules.split()
    groups = [
        (
            name,
            [rule for rule in OPTIONAL_RULES if rule.code[0] == letter],
            sum(rule.code[0] == letter and rule.code in disabled for rule in OPTIONAL_RULES),
        )
        for letter, name in GROUPS.items()
    ]
    context = {
        "desk": desk,
        "form": form,
        "seen": version_of(row),
        "past": load_history(row),
        "groups": groups,
        "disabled": disabled,
        "typo_notice": reduced_notice(),
    }
    return render(request, "desk/settings/proofreading.html", context, status=status_of(form))
