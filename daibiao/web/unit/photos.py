"""Photographs of the finished work, kept with the matter that was handed over."""

from __future__ import annotations

from django.db.models import Model
from django.http import HttpRequest

from daibiao.files.actions import Brought, hang, kept
from daibiao.files.pictures import PHONE_SIDE
from daibiao.files.rules import FileKind, NotTaken, kind_of
from daibiao.web.unit.access import Bench

MOST_PHOTOS = 5


def add_photos(request: HttpRequest, bench: Bench, row: Model) -> None:
    """Attach the posted photos.

    Raises NotTaken for another kind of file; call it in a transaction.
    """
    for file in request.FILES.getlist("photo")[:MOST_PHOTOS]:
        upload = Brought(file.name or "", file.read())
        if kind_of(upload.content) is not FileKind.PICTURE:
            raise NotTaken(f"“{upload.name}”不是照片，请重新选择。")
        photo = kept(upload, PHONE_SIDE)
        photo.shows_result = True
        hang(attachment=photo, row=row, township=bench.town.pk, by=bench.author)
