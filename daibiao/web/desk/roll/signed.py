"""A photograph of the signed 签到表 ticks the names, as a pasted chain does."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_POST

from daibiao.files.straighten import deskew_picture
from daibiao.lib.sheets.model import UnreadableFile
from daibiao.lib.sheets.sign_in import read_signed_names
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.roll.asking import get_event_row
from daibiao.web.desk.rows.asking import CHAIN, must_write

MAX_PHOTO_BYTES = 20_000_000
CHOOSE = "请选签到表的照片（不超过20 MB）。"
NOBODY = "照片里的签到表没有人签名。"
PHOTO_READ_MESSAGE = "照片上有{number}人签名，已勾选。请核对后按“登记到会”。"


@require_POST
def read_signed_sheet(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    get_event_row(desk, slug, pk)
    upload = request.FILES.get("signed")
    if upload is None or (upload.size or 0) > MAX_PHOTO_BYTES:
        messages.error(request, CHOOSE)
        return redirect("roll", slug=slug, pk=pk)
    try:
        names = read_signed_names(deskew_picture(upload.read()))
    except UnreadableFile as error:
        messages.error(request, str(error))
        return redirect("roll", slug=slug, pk=pk)
    if names:
        request.session[CHAIN] = "\n".join(f"{at}. {name}" for at, name in enumerate(names, 1))
    messages.info(request, PHOTO_READ_MESSAGE.format(number=len(names)) if names else NOBODY)
    return redirect(reverse("roll", args=[slug, pk], query={"source": "paper"} if names else None))
