"""Send a table to the towns, and receive it filled in."""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass

from django.db import transaction
from django.utils import timezone

from daibiao.core.audit.actions import Note, note
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.county.lists.answers import read_answer
from daibiao.county.lists.form import ListForm
from daibiao.county.models import Circular, Enclosure, Receipt, Returned
from daibiao.county.request_periods import describe_period, period_of_answer
from daibiao.lib.cache import LruCache
from daibiao.lib.id_numbers import has_id_number, mask_id_numbers
from daibiao.lib.periods import Period
from daibiao.lib.personal_numbers import NumberKind
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import Workbook, read_bytes
from daibiao.lib.sheets.table import SheetColumn, SheetRow, SheetTable, write
from daibiao.records.catalogue.reader import OTHER_OFFICE, Reader
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import NotFillable
from daibiao.text.documents.file_cleaning import clean_any_file, clean_file
from daibiao.text.documents.package_words import mask_package, words_of_package

MAX_FILE_BYTES = 10_000_000  # bytes of one file
MAX_FILES = 10
ITEM_TAB = "填报表"
ITEM_HEADINGS = ("项目", "数字", "备注")
_FORMS_KEPT = 50
_list_forms: LruCache[tuple[ListForm | None]] = LruCache(_FORMS_KEPT)


class EnclosureRejected(Refused):
    """The file cannot be sent on."""


@dataclass(frozen=True)
class UploadedTable:
    name: str
    content: bytes


def build_request_form(
    title: str, items: Iterable[str], period: Period | None = None
) -> UploadedTable:
    """A table to fill in, of the things that the county asks for."""
    columns = tuple(SheetColumn(heading=name) for name in ITEM_HEADINGS)
    rows = [SheetRow(cells=[item, "", ""]) for item in items]
    table = SheetTable(
        tab=ITEM_TAB, title=title, lines=period_lines(period), columns=columns, rows=rows
    )
    return UploadedTable(f"{title}.xlsx", write(table))


def period_lines(period: Period | None) -> tuple[str, ...]:
    return (f"统计期间：{describe_period(period)}",) if period else ()


def validate_enclosures(files: Iterable[UploadedTable], form: UploadedTable | None) -> None:
    """Check the file sizes, and that the form is a list or an .xlsx. Raises Refused."""
    for file in (*files, *([form] if form else [])):
        if len(file.content) > MAX_FILE_BYTES:
            raise EnclosureRejected(
                f"“{file.name}”超过 {MAX_FILE_BYTES // 1_000_000} MB，请缩小后再发。"
            )
    if form is not None and read_list_form(form.content) is None:
        _read_xlsx(form)


def read_list_form(content: bytes) -> ListForm | None:
    """Return the form if it has a row for each record; None if it asks for figures."""
    try:
        form = ListForm.read(content)
    except Refused:
        return None
    return form if form.lists_records else None


def list_form_of(circular: Circular) -> ListForm | None:
    """Return the notice's form, if it has one and that is a list."""

    def read() -> tuple[ListForm | None]:
        form = circular.enclosures.filter(is_form=True).first()
        return (read_list_form(bytes(form.content)) if form else None,)

    return _list_forms.get((circular.pk, circular.sent_at), read)[0]


def save_enclosures(
    circular: Circular, files: Iterable[UploadedTable], form: UploadedTable | None
) -> None:
    """Store a notice's files, cleaned and masked. Raises EnclosureRejected.

    Call this inside the transaction that saves the notice.
    """
    rows = [
        Enclosure(
            circular=circular,
            name=file.name,
            content=_clear_enclosure(file),
            is_form=file is form,
        )
        for file in (*files, *([form] if form else []))
    ]
    Enclosure.objects.bulk_create(rows)


def _clean(content: bytes) -> bytes:
    return clean_any_file(content).package


def _clean_and_mask(content: bytes) -> bytes:
    """Return a Word or Excel file cleaned, with its identity numbers masked; any other as it is."""
    if not content.startswith(b"PK"):
        return content
    try:
        return mask_package(clean_file(content).package, mask_id_numbers)
    except NotFillable, UnreadableDocument:
        return _clean(content)


def _clear_enclosure(file: UploadedTable) -> bytes:
    """Return the file as it is sent. Raises EnclosureRejected if a number cannot be masked."""
    masked = _clean_and_mask(file.content)
    if masked.startswith(b"PK") and has_id_number(words_of_package(masked) or ""):
        raise EnclosureRejected(
            f"“{file.name}”的工作表名、公式、链接或嵌入的对象里有身份证号或银行卡号，遮不掉。"
            "请删去以后再发。"
        )
    return masked


def enclosure_for(enclosure: Enclosure, reader: Reader) -> UploadedTable:
    """Return a notice's file without the recorded residents whom a town's reader may not see.

    Those of the county's other towns are always masked. Raises EnclosureRejected if a name or an
    identity number stands where no mask can reach.
    """
    content = bytes(enclosure.content)
    if not content.startswith(b"PK"):
        return UploadedTable(enclosure.name, content)
    towns = Township.objects.filter(county=enclosure.circular.county_id)
    elsewhere = Reader(OTHER_OFFICE, {*towns.values_list("pk", flat=True)} - reader.towns)

    def hide_people(text: str) -> str:
        return elsewhere.hide_people(reader.hide_people(text))

    words = words_of_package(content)
    if words is None or hide_people(words) != words:
        # Where nobody is named, a telephone is the county's own.
        phones = {NumberKind.MOBILE} if words else set()
        with suppress(NotFillable):
            content = mask_package(content, lambda text: elsewhere.star(hide_people(text), phones))
        words = words_of_package(content) or ""
    if hide_people(words) != words or has_id_number(words):
        raise EnclosureRejected(
            f"“{enclosure.name}”的工作表名、公式、链接或嵌入的对象里有群众的姓名或证件号码，"
            "遮不掉，不能下载或转发。请县人大删去以后重发。"
        )
    return UploadedTable(enclosure.name, content)


@transaction.atomic
def send_back(
    *, receipt: Receipt, file: UploadedTable, by: Author, period: Period | None = None
) -> Returned:
    """Store or replace the town's completed form. Raises NotAllowed, NotSent, UnreadableFile.

    `period` is what the town counted for, where the request has none of its own.
    """
    by.must_write(receipt.township_id)
    return _store_answer(receipt, file, by, period)


@transaction.atomic
def store_dropped(*, receipt: Receipt, file: UploadedTable, by: Author) -> Returned:
    """Store a list that a town sent the county by another way. Raises NotAllowed, Refused."""
    by.must_write_county(receipt.circular.county_id)
    return _store_answer(receipt, file, by, None)


def _store_answer(
    receipt: Receipt, file: UploadedTable, by: Author, period: Period | None
) -> Returned:
    validate_enclosures([file], None)
    period = receipt.circular.period or period
    if listed := list_form_of(receipt.circular):
        _require_rows(listed, file)
    elif form := receipt.circular.enclosures.filter(is_form=True).first():
        asked = read_bytes(bytes(form.content), name=form.name)
        period = period_of_answer(_read_xlsx(file), asked, period)
    else:
        _read_xlsx(file)
    values = {
        "first": period.first if period else None,
        "last": period.last if period else None,
        "name": file.name,
        "content": clean_any_file(file.content).package,
        "returned_by": by.name,
        "returned_at": timezone.now(),
        "awaits_review": True,
        "rejection": "",
    }
    returned, _ = Returned.objects.update_or_create(receipt=receipt, defaults=values)
    entry = Note(
        verb="send_back",
        table=Returned._meta.label,
        row=returned.pk,
        township=receipt.township_id,
        change={"name": file.name},
    )
    note(actor=by.user, actor_name=by.name, notes=[entry])
    return returned


def _require_rows(form: ListForm, file: UploadedTable) -> None:
    try:
        read_answer(form, file.name, file.content)
    except Refused as error:
        raise EnclosureRejected(f"“{file.name}”：{error}") from error


def clean_stored_tables() -> None:
    """Clean the notices' files and the returned tables that an earlier release stored as sent."""
    for table, clean in ((Enclosure, _clean_and_mask), (Returned, _clean)):
        for file in table.objects.iterator(chunk_size=MAX_FILES):
            if isinstance(file.content, bytes):  # else its key has not been entered
                cleaned = clean(file.content)
                if cleaned != file.content:
                    table.objects.filter(pk=file.pk).update(content=cleaned)


def _read_xlsx(file: UploadedTable) -> Workbook:
    workbook = read_bytes(file.content, name=file.name)
    if workbook.form != "xlsx":
        raise EnclosureRejected(f"“{file.name}”请用 Excel 或 WPS 另存为 .xlsx 再发。")
    return workbook
