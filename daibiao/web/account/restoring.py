"""Restore from the first page of a new installation, under its one-time code."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import Any

from django import forms
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from daibiao.lib.alone import alone
from daibiao.lib.refusal import Refused
from daibiao.ops.backup import recovery, replacing
from daibiao.ops.entrance import Entrance, close_entrance, is_empty, opens
from daibiao.ops.id_key import try_code
from daibiao.ops.sentences import sentence
from daibiao.registers.author import Author

LOCK_FILE = "first_restore.lock"
LOCK_SECONDS = 1800


class RestoreForm(forms.Form):
    found = forms.ChoiceField(label="找到的备份", required=False)
    file = forms.FileField(
        label="备份文件",
        help_text="在U盘或共享文件夹的“代表之家备份”里，选日期最近的一个",
        widget=forms.FileInput(attrs={"accept": ".backup"}),
    )
    code = forms.CharField(
        label="恢复码单上的8组数字",
        required=False,
        max_length=90,
        help_text="自动存的第二份备份必须填。自己下载的备份可以先不填，身份证号和银行卡号暂不显示",
        widget=forms.TextInput(attrs={"autocomplete": "off", "inputmode": "numeric"}),
    )

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.fields["code"].one_of_two = True  # type: ignore[attr-defined]
        choices = [
            (str(one.path), f"{timezone.localtime(one.made):%Y-%m-%d %H:%M}（{one.path.parent}）")
            for one in recovery.candidates()
        ]
        if choices:
            self.fields["found"] = forms.ChoiceField(label="找到的备份", choices=choices)
            self.fields["file"].required = False
            self.fields["file"].label = "或者另选备份文件"
        else:
            del self.fields["found"]


@sensitive_post_parameters("code")
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def restore(request: HttpRequest, code: str) -> HttpResponse:
    if not is_empty():
        return redirect("login")
    if not opens(Entrance.BEGIN, code):
        return render(request, "web/link_expired.html", status=404)
    form = RestoreForm(request.POST, request.FILES) if request.method == "POST" else RestoreForm()
    if form.is_valid():
        with alone(settings.CONFIGURATION.data / LOCK_FILE, LOCK_SECONDS) as has_lock:
            if not has_lock or not is_empty():  # the button was pressed twice
                return redirect("login")
            try:
                backup_time = _restore(form.cleaned_data)
            except (Refused, OSError) as error:
                form.add_error(None, sentence(error))
            else:
                close_entrance(Entrance.BEGIN)
                closed, wrong = try_code(form.cleaned_data["code"], Author.operator())
                context = {"made": backup_time, "closed": closed, "wrong": wrong}
                return render(request, "desk/settings/restored.html", context)
    if "file" in request.FILES and "file" not in form.errors:
        # Browsers empty a file field, so the next attempt would fall back on a found backup.
        form.add_error("file", "请重新选择备份文件。")
    return render(request, "web/setup_restore.html", {"form": form, "entrance": code})


def _restore(data: dict[str, Any]) -> datetime:
    path = replacing.bring(data["file"].chunks()) if data["file"] else Path(data["found"])
    try:
        return recovery.restore_new_computer(path, data["code"])
    finally:
        if data["file"]:
            path.unlink(missing_ok=True)
