"""Attach photographs of the finished work to a matter or one of its steps."""

from django import forms
from django.db.models import Model
from django.http import HttpRequest

from daibiao.core.files.actions import IncomingFile, link_attachment, store_file
from daibiao.core.files.pictures import PHONE_SIDE
from daibiao.core.files.queries import files_of
from daibiao.core.files.rules import FileKind, FileRejected, kind_of
from daibiao.core.registers.author import Author
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.opinion_rounds import present_round_number
from daibiao.web.form_input import cleaned_or_refused
from daibiao.web.lenient_fields import FilesField

MAX_PHOTOS = 5


class PhotosForm(forms.Form):
    photo = FilesField(label="照片", most=MAX_PHOTOS)


def attach_photos(request: HttpRequest, row: Model, township: int, by: Author) -> None:
    """Attach the posted photos, but for those that the row has already.

    A suggestion and a step of a follow-up take any file that a record takes, such as a sealed
    reply. Raises FileRejected for another kind of file; call it in a transaction.
    """
    for file in cleaned_or_refused(PhotosForm(request.POST, request.FILES))["photo"]:
        upload = IncomingFile(file.name or "", file.read())
        if isinstance(row, Opinion) and kind_of(upload.content) is not FileKind.PICTURE:
            raise FileRejected(f"“{upload.name}”不是照片，请重新选择。")
        photo = store_file(upload, PHONE_SIDE)
        if any(photo.digest == attached.digest for attached in files_of(row)):
            continue
        photo.shows_result = photo.is_picture or isinstance(row, Suggestion)
        if isinstance(row, Opinion):
            photo.round = present_round_number(row)
        elif isinstance(row, Suggestion) and (later := row.rounds.last()):
            photo.round = later.number
        link_attachment(attachment=photo, row=row, township=township, by=by)
