"""Take in a dropped folder: each file for what it is."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from daibiao.core.files.actions import IncomingFile
from daibiao.core.files.rules import FileRejected
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.news.file_kinds import Dropped, identify
from daibiao.news.filed import (
    IMPORTED,
    item_for_photo,
    keep_as_report,
    keep_photo,
    list_file,
    new_row,
)
from daibiao.news.models import ItemState, NewsItem, TakenFor
from daibiao.news.news_items import add_item, describe_losses, digest_of_text, keep_file, text_of
from daibiao.news.pictures import picture_parts
from daibiao.news.proposal import MAX_CHARACTERS
from daibiao.office.entries.lookups import TownLookups
from daibiao.text.documents.parsed_document import ParsedDocument
from daibiao.text.documents.reader import parse_document

MAX_FILES = 200


@dataclass(frozen=True)
class LazyFile:
    """A file whose content is read when its turn comes, so that only one is in memory."""

    name: str
    read: Callable[[], bytes]


@dataclass
class Drop:
    """What became of the files. `tables` and `photos` are the positions of those still to place.

    `unread` are the positions of files that could not be opened, with the reason. `doubtful` are
    the tables that have sentences, and so may be news items. `repeats` were there before.
    """

    items: int = 0
    repeats: int = 0
    reports: list[str] = field(default_factory=list)
    tables: list[int] = field(default_factory=list)
    doubtful: list[int] = field(default_factory=list)
    photos: list[int] = field(default_factory=list)
    unread: dict[int, str] = field(default_factory=dict)
    warnings: list[str] = field(default_factory=list)


def take_documents(files: Sequence[LazyFile], known: TownLookups, by: Author) -> Drop:
    """Keep the news items as rows of `known.year`, and earlier reports as templates.

    A bad file is named and stops no other. Raises Refused for too many files, and NotAllowed.
    """
    by.must_write(known.township.pk)
    if len(files) > MAX_FILES:
        raise Refused(f"一次最多 {MAX_FILES} 个文件，这次选了 {len(files)} 个，请分几次。")
    drop = Drop()
    for position, lazy in enumerate(files):
        file = IncomingFile(lazy.name, lazy.read())
        try:
            dropped = identify(file.name, file.content)
        except Refused as error:
            drop.unread[position] = str(error)
            continue
        try:
            if dropped.kind is Dropped.TABLE:
                drop.tables.append(position)
                if dropped.document and _may_be_news(dropped.document):
                    drop.doubtful.append(position)
            elif dropped.kind is Dropped.PHOTO:
                drop.photos.append(position)
            elif dropped.document and dropped.kind is Dropped.REPORT:
                _keep_report(drop, file, dropped.document, known, by)
            elif dropped.document:
                _keep_news(drop, file, dropped.document, known, by)
        except (Refused, ValidationError) as error:
            reason = "".join(getattr(error, "messages", [str(error)]))
            _list_unread(drop, file, reason, known, by)
    return drop


def _may_be_news(document: ParsedDocument) -> bool:
    return "。" in document.text and len(document.text) <= MAX_CHARACTERS


def _list_unread(
    drop: Drop, file: IncomingFile, reason: str, known: TownLookups, by: Author
) -> None:
    drop.warnings.append(f"“{file.name}”没有读入：{reason}")
    if row := new_row(file, TakenFor.UNREAD, known):
        list_file(row=row, outcome=reason, by=by)


@transaction.atomic
def _keep_report(
    drop: Drop, file: IncomingFile, document: ParsedDocument, known: TownLookups, by: Author
) -> None:
    row = new_row(file, TakenFor.REPORT, known)
    if row is None:
        drop.repeats += 1
        return
    row.text = text_of(document) if _may_be_news(document) else ""
    keep_as_report(row=row, content=file.content, by=by)
    if row.text:
        keep_file(row, file, document, by)
    drop.reports.append(f"“{file.name}”{row.outcome}")


@transaction.atomic
def _keep_news(
    drop: Drop, file: IncomingFile, document: ParsedDocument, known: TownLookups, by: Author
) -> None:
    rows = NewsItem.objects.filter(township=known.township)
    earlier = rows.filter(digest=digest_of_text(text_of(document))).first()
    if earlier is None:
        add_item(file=file, document=document, known=known, today=timezone.localdate(), by=by)
        drop.warnings += describe_losses(document, file.name)
    elif (row := new_row(file, TakenFor.REPEAT, known)) is None:
        drop.repeats += 1
    else:
        outcome = f"文字和“{earlier.name}”一样，没有再读。"
        is_same_file = row.content_digest == earlier.content_digest
        if is_same_file or not picture_parts(document):
            drop.repeats += 1
        elif earlier.state == ItemState.RECORDED:
            outcome += "那一份已经登记，这一份里的照片没有带上，请到记录里添加。"
            drop.warnings.append(f"“{file.name}”的{outcome}")
        else:
            keep_file(earlier, file, document, by)
            outcome += "里面的照片已并入那一份。"
            drop.warnings.append(f"“{file.name}”的{outcome}")
        list_file(row=row, outcome=outcome, by=by)
    drop.items += 1


def names_an_item(photos: Sequence[str], known: TownLookups) -> bool:
    """Return whether one of these photographs is named after a news item of the year."""
    items = _items_of(known) if photos else []
    return any(item_for_photo(name, items) for name in photos)


def _items_of(known: TownLookups) -> list[NewsItem]:
    rows = NewsItem.objects.filter(township=known.township, year=known.year)
    return [*rows.filter(taken_for=TakenFor.NEWS).defer("text")]


def list_rest(drop: Drop, files: Sequence[LazyFile], known: TownLookups, by: Author) -> None:
    """Keep the photographs, and list them, the tables and the unread files. Raises NotAllowed."""
    items = _items_of(known)
    unplaced = 0
    for position in sorted({*drop.photos, *drop.tables, *drop.unread}):
        file = IncomingFile(files[position].name, files[position].read())
        if position in drop.unread:
            _list_unread(drop, file, drop.unread[position], known, by)
        elif position in drop.tables:
            list_table(file, known, by, may_be_news=position in drop.doubtful)
        elif (row := new_row(file, TakenFor.PHOTO, known)) is None:
            drop.repeats += 1
        else:
            try:
                keep_photo(row=row, file=file, item=item_for_photo(file.name, items), by=by)
                unplaced += row.belongs_to is None
            except FileRejected as error:
                _list_unread(drop, file, f"{error}。", known, by)
    if unplaced:
        drop.warnings.append(f"有{unplaced}张照片看不出属于哪一件，请在“文件清单”里归入。")


@transaction.atomic
def list_table(file: IncomingFile, known: TownLookups, by: Author, *, may_be_news: bool) -> None:
    """List a file that goes to the import; keep what is needed to take it for a news item."""
    if row := new_row(file, TakenFor.TABLE, known):
        document = parse_document(file.content) if may_be_news else None
        row.text = text_of(document) if document else ""
        list_file(row=row, outcome=IMPORTED, by=by)
        if document:
            with suppress(FileRejected):  # its text is enough
                keep_file(row, file, document, by)
