"""Keep uploaded news items until each is recorded or set aside."""

from collections.abc import Sequence
from datetime import date
from hashlib import sha256

from django.db import transaction
from django.db.models import Q, QuerySet

from daibiao.core.files.actions import IncomingFile, attach, copy_attachments
from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import content_of, files_of
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.news.days import Filing
from daibiao.news.models import ItemState, NewsItem, TakenFor
from daibiao.news.pictures import Pictures, picture_parts, store_pictures
from daibiao.news.proposal import MAX_CHARACTERS, read_text
from daibiao.news.unsorted_news import (
    hand_over_material,
    is_material,
    keep_as_material,
    withdraw_material,
)
from daibiao.office.entries.attendance_counts import (
    NOT_HELD,
    event_register_rows,
    main_register_slug,
)
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.register_row import RegisterRow, wrap_row
from daibiao.papers.reports.facts.material import note_of
from daibiao.records.activities.models import Bulletin
from daibiao.records.events.models import Event
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.parsed_document import ParsedDocument, describe_omissions
from daibiao.text.documents.reader import parse_document

MAX_DOUBTS_SHOWN = 2
MAX_PHOTOS_OFFERED = 12
UNPLACED = "看不出属于哪一件，还没有放进记录。"


def waiting_items(township: Township) -> QuerySet[NewsItem]:
    return NewsItem.objects.filter(township=township, state=ItemState.WAITING)


def text_of(document: ParsedDocument) -> str:
    """Return the text of a document about one event. Raises Refused."""
    if len(document.text) > MAX_CHARACTERS:
        raise Refused("超过了1万字。")
    return document.text.strip()


def describe_losses(document: ParsedDocument, name: str) -> list[str]:
    """Return a warning if a part of the file `name` was not read."""
    if document.lacks_text:
        return [f"“{name}”中有{'、'.join(describe_omissions(document.lost))}没有读入。"]
    return [f"“{name}”：{document.notice}"] if document.notice else []


def digest_of_text(text: str) -> str:
    return sha256("".join(text.split()).encode()).hexdigest()


@transaction.atomic
def add_item(
    *, file: IncomingFile, document: ParsedDocument, known: TownLookups, today: date, by: Author
) -> NewsItem:
    """Add a row for `known.year`. Raises Refused, NotAllowed, or ValidationError for a repeat."""
    text = text_of(document)
    item = NewsItem(
        township=known.township,
        year=known.year,
        name=file.name[-200:],
        digest=digest_of_text(text),
        content_digest=sha256(file.content).hexdigest(),
        text=text,
    )
    read_again(item, known, today)
    save(row=item, township=item.township_id, by=by)
    keep_file(item, file, document, by)
    return item


def keep_file(item: NewsItem, file: IncomingFile, document: ParsedDocument, by: Author) -> None:
    """Attach a Word file that has more than its text. Raises FileRejected, NotAllowed.

    Its photographs stay inside until its row is opened, since scaling them is most of the work.
    """
    if picture_parts(document):
        attach(row=item, township=item.township_id, file=file, by=by)


def photos_of(item: NewsItem) -> Pictures:
    """Return the photographs inside the item's files, and those that are named after it."""
    pictures = Pictures()
    for file in (*files_of(item), *_files_of_rows(item.photos.all())):
        if file.is_picture:
            pictures.stored.append(file)
            continue
        try:
            inside = store_pictures(parse_document(content_of(file)), item.name)
        except FileNotFoundError, UnreadableDocument:
            lost = f"“{item.name}”里的照片找不到了或者已损坏，请登记后到记录里添加。"
            inside = Pictures(warnings=[lost])
        pictures.stored += inside.stored
        pictures.warnings += inside.warnings
    pictures.stored = [*{photo.digest: photo for photo in pictures.stored}.values()]
    return pictures


def unplaced_photos(item: NewsItem) -> list[Attachment]:
    """Return the year's photographs that belong to no item, if they are few enough to offer."""
    photos = _files_of_rows(_photo_rows(item).filter(belongs_to=None))
    return photos if len(photos) <= MAX_PHOTOS_OFFERED else []


def _photo_rows(item: NewsItem) -> QuerySet[NewsItem]:
    return NewsItem.objects.filter(
        township=item.township_id, year=item.year, taken_for=TakenFor.PHOTO
    )


def _files_of_rows(rows: QuerySet[NewsItem]) -> list[Attachment]:
    files = Attachment.objects.filter(table=NewsItem._meta.label, row__in=rows.values("pk"))
    return [*files.order_by("pk")]


def _settle_photos(item: NewsItem, event: Event | Bulletin, by: Author) -> None:
    """Store each photograph as belonging to the event if it was ticked, or else to none."""
    linked = {file.digest for file in files_of(event)}
    rows = _photo_rows(item).filter(Q(belongs_to=item) | Q(belongs_to=None))
    by_key = rows.in_bulk()
    for file in _files_of_rows(rows):
        row = by_key[file.row]
        if file.digest in linked:
            row.belongs_to, row.outcome = item, ""
            delete(rows=[file], township=item.township_id, by=by, verb="detach")
        elif row.belongs_to_id:
            row.belongs_to, row.outcome = None, UNPLACED
        else:
            continue
        save(row=row, township=item.township_id, by=by)


@transaction.atomic
def move_to_year(*, items: Sequence[NewsItem], known: TownLookups, today: date, by: Author) -> None:
    """Read the items again as of `known.year`. Raises NotAllowed."""
    for item in items:
        item.year = known.year
        if item.taken_for == TakenFor.NEWS:
            read_again(item, known, today)
        save(row=item, township=item.township_id, by=by)
        if item.state == ItemState.WAITING and item.record is None and is_material(item):
            keep_as_material(item=item, by=by)


@transaction.atomic
def mark_recorded(*, item: NewsItem, event: Event | Bulletin, has_more: bool, by: Author) -> None:
    """Note the item's record. With `has_more` it goes on waiting. Raises NotAllowed."""
    _settle_photos(item, event, by)
    hand_over_material(item=item, by=by)
    if item.record is None:
        if isinstance(event, Bulletin):
            item.story = event
        else:
            item.event = event
    if has_more:
        item.doubt = "已登记一件，还要再记一件。"
        save(row=item, township=item.township_id, by=by)
    else:
        _close(item, by)


@transaction.atomic
def hold_back(*, item: NewsItem, why: str, by: Author) -> None:
    """Let papers draw on an item that goes on waiting, and note why it does. Raises NotAllowed."""
    keep_as_material(item=item, by=by)
    if not item.doubt:
        item.doubt = why
        save(row=item, township=item.township_id, by=by)


@transaction.atomic
def mark_pasted(*, text: str, entry: RegisterRow, by: Author) -> None:
    """Give a waiting item the record that was made by pasting its text. Raises NotAllowed.

    Otherwise papers and the volume would have the text twice. Its photographs keep it waiting.
    """
    unrecorded = waiting_items(entry.township).filter(event=None, story=None)
    item = unrecorded.filter(digest=digest_of_text(text)).first()
    if item is None:
        return
    hand_over_material(item=item, by=by)
    item.event, item.story = (entry.shared, None) if entry.shared else (None, entry.row)
    if files_of(item) or item.photos.exists():
        item.doubt = "文字已经粘贴登记，照片还没有放进记录。"
        save(row=item, township=item.township_id, by=by)
    else:
        _close(item, by)


@transaction.atomic
def set_aside(*, item: NewsItem, by: Author) -> None:
    """Leave the item out; `take_up` brings it back. Raises NotAllowed."""
    if item.record:
        _close(item, by)
        return
    withdraw_material(item=item, by=by)
    item.state = ItemState.SET_ASIDE
    save(row=item, township=item.township_id, by=by)


def take_up(*, item: NewsItem, by: Author) -> None:
    """Let an item that was set aside wait again. Raises NotAllowed."""
    item.state = ItemState.WAITING
    save(row=item, township=item.township_id, by=by)


@transaction.atomic
def take_up_voided(*, item: NewsItem, known: TownLookups, today: date, by: Author) -> None:
    """Let an item wait again with the text and photographs of its voided event.

    Raises Refused if the event is not void or no longer has the text, or NotAllowed.
    """
    event = item.record
    if event is None or event.standing not in NOT_HELD:
        raise Refused("它登记的记录还在，或者已经删除。要重新登记，请清掉“文件清单”再放一次。")
    if isinstance(event, Bulletin):
        entry = wrap_row("bulletins", event, known.township, known.year)
    else:
        slug = main_register_slug(event)
        entry = wrap_row(slug, event_register_rows(event)[slug], known.township, known.year)
    item.text = note_of(entry).material
    if not item.text:
        raise Refused("那条记录里没有留下原文。请清掉“文件清单”，再放进这份信息稿。")
    item.state, item.event, item.story = ItemState.WAITING, None, None
    read_again(item, known, today)
    save(row=item, township=item.township_id, by=by)
    photos = [file for file in files_of(event) if file.is_picture]
    copy_attachments(files=photos, row=item, township=item.township_id, by=by)


@transaction.atomic
def clear_items(*, items: Sequence[NewsItem], by: Author) -> None:
    """Remove the rows with their files; what was recorded from them stays. Raises NotAllowed."""
    for item in sorted(items, key=lambda item: item.belongs_to_id is None):  # photographs first
        drop_files(item, by)
        delete(rows=[item], township=item.township_id, by=by, verb="drop")


def _close(item: NewsItem, by: Author) -> None:
    """The text is now the record's, where it can be corrected; no second copy stays behind."""
    item.state, item.text, item.subject, item.doubt = ItemState.RECORDED, "", "", ""
    save(row=item, township=item.township_id, by=by)
    drop_files(item, by)


def drop_files(item: NewsItem, by: Author) -> None:
    if files := files_of(item):
        delete(rows=files, township=item.township_id, by=by, verb="detach")


def read_again(item: NewsItem, known: TownLookups, today: date) -> None:
    """Put what the text says into the unsaved row."""
    proposal = read_text(item.text, known, today, Filing(item.year, item.name))
    day, doubts = proposal.found.day, proposal.questions
    if day and day.year != item.year:
        doubts.insert(0, f"文中写的是{day.year}年。")
    item.day, item.kind = day, proposal.description.type
    item.subject = proposal.description.subject
    item.doubt = "".join(doubts[:MAX_DOUBTS_SHOWN])[:300]
