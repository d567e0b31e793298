"""Attachments are stored once, linked to rows, and deleted when unreferenced."""

import os
from pathlib import Path

import pytest
from pytest_django import Settings

from daibiao.core.audit.queries import first_broken, history_of
from daibiao.core.files import store
from daibiao.core.files.actions import (
    IncomingFile,
    attach,
    clean,
    describe,
    detach,
    link_attachment,
    store_file,
)
from daibiao.core.files.models import Attachment
from daibiao.core.files.pictures import PHONE_SIDE, SHORT_SIDE
from daibiao.core.files.queries import content_of, file_count_annotation, files_of, thumbnail_of
from daibiao.core.files.rules import MAX_FILES_PER_ROW, FileRejected
from daibiao.core.files.tests.samples import A_PDF, a_photo
from daibiao.core.registers.actions import delete
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.core.registers.voiding import NeedsReason
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_township, some_opinions

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def _own_folder(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = tmp_path


@pytest.fixture
def row() -> Opinion:
    return some_opinions(a_township(), 1)[0]


def put(row: Opinion, content: bytes, name: str = "会场.jpg", by: Author = OPERATOR) -> Attachment:
    return attach(row=row, township=row.township_id, file=IncomingFile(name, content), by=by)


def stored() -> set[str]:
    return {path.name for path in store.folder().rglob("*") if path.is_file()}


def test_attached_photo_appears_on_its_row_and_in_its_history(row: Opinion) -> None:
    photo = put(row, a_photo())
    assert files_of(row) == [photo]
    assert store.is_intact(photo.digest)
    assert len(thumbnail_of(photo)) <= len(content_of(photo))
    entry = history_of([("matters.Opinion", row.pk)])[-1]
    assert (entry.verb, entry.change) == ("attach", {"file": "会场.jpg"})
    assert first_broken() is None


def test_the_same_photo_on_two_rows_is_stored_once(row: Opinion) -> None:
    other = some_opinions(row.township, 1)[0]
    first, second = put(row, a_photo()), put(other, a_photo(), "IMG_1.jpg")
    assert first.digest == second.digest
    assert stored() == {first.digest, f"{first.digest}.small"}
    some_opinions(row.township, 1)
    counted = Opinion.objects.annotate(files=file_count_annotation(Opinion)).order_by("pk")
    assert list(counted.values_list("files", flat=True)) == [1, 1, 0]


def test_duplicate_photo_on_one_row_is_refused(row: Opinion) -> None:
    put(row, a_photo())
    with pytest.raises(FileRejected, match="已经有同样的一份"):
        put(row, a_photo(), "又一张.jpg")
    assert len(files_of(row)) == 1


@pytest.mark.slow
def test_empty_file_and_too_many_files_are_refused(row: Opinion) -> None:
    with pytest.raises(FileRejected, match="0 字节"):
        put(row, b"")
    for number in range(MAX_FILES_PER_ROW):
        put(row, A_PDF + str(number).encode(), "纪要.pdf")
    with pytest.raises(FileRejected, match="最多"):
        put(row, A_PDF)
    assert len(files_of(row)) == MAX_FILES_PER_ROW


def test_attachment_changes_need_write_permission(row: Opinion) -> None:
    stranger = Author(user=7, townships=frozenset({row.township_id + 1}))
    with pytest.raises(NotAllowed):
        put(row, a_photo(), by=stranger)
    photo = put(row, a_photo())
    with pytest.raises(NotAllowed):
        detach(attachment=photo, reason="传错了", by=stranger)
    with pytest.raises(NotAllowed):
        describe(attachment=photo, words="会场", by=stranger)
    assert len(files_of(row)) == 1


def test_a_file_is_taken_off_with_a_reason(row: Opinion) -> None:
    photo = put(row, a_photo())
    with pytest.raises(NeedsReason):
        detach(attachment=photo, reason=" ", by=OPERATOR)
    detach(attachment=photo, reason="传错了", by=OPERATOR)
    assert files_of(row) == []
    assert history_of([("matters.Opinion", row.pk)])[-1].change == {"why": "会场.jpg，传错了"}


def test_file_bytes_are_deleted_a_day_after_the_last_reference(row: Opinion) -> None:
    photo, other_photo = put(row, a_photo()), put(row, a_photo(colour="red"))
    detach(attachment=photo, reason="传错了", by=OPERATOR)
    assert clean(by=OPERATOR) == 0, "they are young: a row may be on its way"
    for path in store.folder().rglob("*"):
        os.utime(path, (0, 0))
    assert clean(by=OPERATOR) == 1
    assert stored() == {other_photo.digest, f"{other_photo.digest}.small"}
    assert clean(by=OPERATOR) == 0


def test_files_of_a_row_that_an_undone_import_took_along_are_removed(row: Opinion) -> None:
    put(row, a_photo())
    delete(rows=[row], township=row.township_id, by=OPERATOR)
    clean(by=OPERATOR)
    assert not Attachment.objects.exists()
    assert first_broken() is None


def test_a_lost_thumbnail_is_made_again(row: Opinion) -> None:
    photo = put(row, a_photo())
    before = thumbnail_of(photo)
    store.path_of(photo.digest, small=True).unlink()
    assert thumbnail_of(photo) == before


def test_a_phones_small_copy_is_not_reused_for_the_office(row: Opinion) -> None:
    content = a_photo(3000, 2000)
    small = store_file(IncomingFile("完工.jpg", content), PHONE_SIDE)
    link_attachment(attachment=small, row=row, township=row.township_id, by=OPERATOR)
    assert (small.width, put(row, content).width) == (PHONE_SIDE, SHORT_SIDE)
