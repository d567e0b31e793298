"""The townships' files for a notice whose form is a list, as they came by WeChat."""

from django import forms
from django.contrib import messages
from django.http import HttpRequest

from daibiao.county.list_requests import MAX_DROPPED_FILES, drop_files
from daibiao.county.models import Circular
from daibiao.county.table_requests import UploadedTable
from daibiao.lib.refusal import Refused
from daibiao.web.county.access import CountyContext
from daibiao.web.lenient_fields import FilesField


class DroppedListsForm(forms.Form):
    """`replace` is offered once a file differs from its township's earlier one."""

    tables = FilesField(
        label="微信发来的表",
        most=MAX_DROPPED_FILES + 1,  # one more, so that too many are refused and not cut off
        help_text="Word、Excel 都可以，可以一次选几十个",
    )
    replace = forms.BooleanField(label="替换已经报过的（请再选一次文件）", required=False)

    has_differences = False

    def store(self, request: HttpRequest, office: CountyContext, circular: Circular) -> bool:
        """Store the files that can be read, and return whether those were all."""
        files = [UploadedTable(one.name, one.read()) for one in self.cleaned_data["tables"]]
        try:
            dropped = drop_files(
                circular=circular,
                files=files,
                replaces=self.cleaned_data["replace"],
                by=office.author,
            )
        except Refused as error:
            self.add_error("tables", str(error))
            return False
        if towns := [one.town for one in dropped if one.town]:
            messages.success(request, f"已收到{'、'.join(towns)}的表。")
        for one in (one for one in dropped if one.problem):
            self.add_error("tables", f"“{one.name}”没有计入：{one.problem}")
        if not files:
            self.add_error("tables", "请先选文件，再点“上传”。")
        self.has_differences = any(one.differs for one in dropped)
        return not self.errors
