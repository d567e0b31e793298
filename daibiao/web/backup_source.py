"""Choose a backup, restore it and report the result; used on the first page and in the settings."""

import secrets
from datetime import datetime
from pathlib import Path
from typing import Any, Protocol, TypeVar

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from daibiao.core.registers.author import Author
from daibiao.lib.drives import is_folder
from daibiao.lib.recovery_code import InvalidRecoveryCode
from daibiao.lib.refusal import Refused
from daibiao.ops.backup import manual, recovery, second_copy
from daibiao.ops.backup.archive import BackupReader, MissingAttachments, NotABackup
from daibiao.ops.backup.encryption import NeedsCode
from daibiao.ops.backup.opening import copy_folders, open_backup
from daibiao.ops.error_messages import describe_error
from daibiao.ops.id_key import try_code
from daibiao.web.backup_uploads import store_backup

Result = TypeVar("Result")
Result_co = TypeVar("Result_co", covariant=True)
MISSING_ADVICE = "确实找不回来的，勾选“先恢复其余内容”。"
# A browser sends the chosen file alone, and does not say where it lies.
FOLDER_NEEDED = "照片和附件不在备份文件里，存在它旁边。请再填上“备份所在的文件夹”。"


class Restore(Protocol[Result_co]):
    def __call__(self, backup: BackupReader, *, allow_missing: bool) -> Result_co: ...


class BackupSourceForm(forms.Form):
    """An uploaded `file`, one `kept` from the last attempt, or the newest backup in `folder`.

    Browsers empty a file field, so the upload stays on the server while the code is corrected.
    """

    file = forms.FileField(
        label="备份文件",
        required=False,
        widget=forms.FileInput(attrs={"accept": ".backup", "data-kept-by-view": True}),
    )
    kept = forms.RegexField(r"^[0-9a-f]{32}\Z", required=False, widget=forms.HiddenInput)
    folder = forms.CharField(
        label="备份所在的文件夹",
        required=False,
        max_length=240,
        help_text="U盘或共享文件夹的完整路径。不选文件，就用其中最近的一份",
    )
    code = forms.CharField(
        label="恢复码单上的8组数字",
        required=False,
        max_length=90,
        help_text="重装或换了电脑，用U盘上的备份时必须填。自己下载的备份可以先不填，身份证号和银行卡号暂不显示",
        widget=forms.TextInput(attrs={"autocomplete": "off", "inputmode": "numeric"}),
    )
    skip_missing = forms.BooleanField(
        label="先恢复其余内容", required=False, widget=forms.HiddenInput
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in ("file", "folder", "code"):
            self.fields[name].one_of_two = True  # type: ignore[attr-defined]
        self.made: datetime | None = None
        self.path: Path | None = None

    def listed_choice(self) -> Path | None:
        """Return the backup that was picked from the page's own list."""
        raise NotImplementedError

    def clean_folder(self) -> Path | None:
        # Windows' "copy as path" puts quotation marks around it.
        if not (typed := self.cleaned_data["folder"].strip('"')):
            return None
        if not Path(typed).is_absolute() or not is_folder(Path(typed)):
            raise forms.ValidationError(f"没有找到文件夹“{typed}”。请插好U盘，或者写完整路径。")
        return Path(typed)

    def clean(self) -> None:
        folder = self.cleaned_data.get("folder")
        in_folder = (found.path for found in recovery.backups_in(folder)) if folder else iter(())
        self.path = self._keep_upload() or next(in_folder, None)
        if self.path is None and folder:
            self.add_error("folder", "这个文件夹里没有备份。")
        self.path = self.path or self.listed_choice()
        if self.path is None and not self.errors:
            self.add_error("file", "没有恢复：请选一份备份。")

    def _keep_upload(self) -> Path | None:
        token = self.cleaned_data.get("kept")
        if upload := self.cleaned_data.get("file"):
            self._drop_upload()
            token = secrets.token_hex(16)
            store_backup(upload, manual.UPLOADED_NAME.format(token))
        path = manual.folder() / manual.UPLOADED_NAME.format(token)
        if not token or not path.is_file():
            return None
        self._show_token(token)
        self.fields["file"].help_text = "刚才选的文件已经收到，不用再选。要换一份才重新选择"
        return path

    def _drop_upload(self) -> None:
        if token := self.cleaned_data.get("kept"):
            (manual.folder() / manual.UPLOADED_NAME.format(token)).unlink(missing_ok=True)
        self._show_token("")
        self.fields["file"].help_text = ""

    def _show_token(self, token: str) -> None:
        self.cleaned_data["kept"] = token
        self.data = {**{name: self.data[name] for name in self.data}, "kept": token}

    def restore_with(self, restore: Restore[Result]) -> Result | None:
        """Return the result of `restore`; None after adding the reason to the form."""
        cleaned = self.cleaned_data
        places = (
            [cleaned["folder"], *copy_folders([cleaned["folder"]])] if cleaned["folder"] else []
        )
        try:
            with open_backup(self.path or Path(), cleaned["code"], places) as backup:
                result = restore(backup, allow_missing=cleaned["skip_missing"])
        except MissingAttachments as error:
            self.fields["skip_missing"].widget = forms.CheckboxInput()
            is_alone = cleaned.get("kept") and not cleaned["folder"]
            reason = FOLDER_NEEDED if is_alone else error
            self.add_error(None, f"没有恢复。{reason}{MISSING_ADVICE}")
        except NotABackup as error:
            self._drop_upload()
            self.add_error("file", f"没有恢复，现在的台账没有变。{error}")
        except (NeedsCode, InvalidRecoveryCode) as error:
            self.add_error("code", str(error))
        except (Refused, OSError) as error:
            self.add_error(None, f"没有恢复，现在的台账没有变。{describe_error(error)}")
        else:
            self.made = timezone.localtime(datetime.fromisoformat(backup.manifest.made_at))
            self._drop_upload()
            return result
        return None


def render_restored(
    request: HttpRequest, form: BackupSourceForm, by: Author, missing: int, before: str = ""
) -> HttpResponse:
    """Log the restore, enter the recovery code, and say what is back and what is not."""
    manual.log_use("restore", form.path or Path(), by)
    closed, wrong = try_code(form.cleaned_data["code"], by)
    context = {
        "made": form.made,
        "before": before,
        "missing": missing,
        "closed": closed,
        "wrong": wrong,
        "has_second_copy": bool(second_copy.load().folder),
    }
    return render(request, "desk/settings/restored.html", context)
