"""List the files of a drop that are no news items, and take one for something else."""

from collections.abc import Sequence
from datetime import date
from hashlib import sha256
from itertools import count
from pathlib import PurePath

from django.db import transaction

from daibiao.core.files.actions import IncomingFile, attach, copy_attachments
from daibiao.core.files.queries import content_of, files_of
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.news.models import ItemState, NewsItem, TakenFor
from daibiao.news.news_items import (
    UNPLACED,
    digest_of_text,
    drop_files,
    read_again,
)
from daibiao.news.unsorted_news import withdraw_material
from daibiao.office.entries.lookups import TownLookups
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.export.templates import (
    save_town_template,
    text_of_template,
    without_residents,
)
from daibiao.papers.reports.models import Template

IMPORTED = "已交给“导入 Excel”。"
MAX_TEMPLATE_NAME = 90


def new_row(file: IncomingFile, taken_for: TakenFor, known: TownLookups) -> NewsItem | None:
    """Return an unsaved row; None if a file of this name and content is listed already."""
    content_digest = sha256(file.content).hexdigest()
    name = file.name[-200:]
    rows = NewsItem.objects.filter(township=known.township)
    if rows.filter(name=name, content_digest=content_digest).exists():
        return None
    return NewsItem(
        township=known.township,
        year=known.year,
        name=name,
        digest=sha256(f"{name}\n{content_digest}".encode()).hexdigest(),
        content_digest=content_digest,
        state=ItemState.FILED,
        taken_for=taken_for,
    )


def list_file(*, row: NewsItem, outcome: str, by: Author) -> None:
    """Store the row with what became of its file. Raises NotAllowed."""
    row.outcome = outcome[:400]
    save(row=row, township=row.township_id, by=by)


@transaction.atomic
def keep_as_report(*, row: NewsItem, content: bytes, by: Author) -> None:
    """Keep an earlier report as a template; another of its name stays. Raises Refused."""
    whole = parse_file(content, with_blanks=False)
    texts = {
        one.name: text_of_template(one) for one in Template.objects.filter(township=row.township)
    }
    stem = PurePath(row.name).stem[:MAX_TEMPLATE_NAME] or "往年报告"
    stem, past = without_residents(stem, whole, [row.township_id])
    names = (f"{stem}（{number}）" if number > 1 else stem for number in count(1))
    name = next(name for name in names if texts.get(name, past.text) == past.text)
    if name not in texts:
        save_town_template(township=row.township, name=name, past=past, by=by)
    withdraw_material(item=row, by=by)
    row.state, row.taken_for, row.doubt = ItemState.FILED, TakenFor.REPORT, ""
    row.subject = "" if name in texts else name
    outcome = f"已存为往年的报告《{name}》，写报告时可以照着它写。"
    if past.text != whole.text:
        outcome += "其中的群众姓名和手机号已隐去。"
    list_file(row=row, outcome=outcome, by=by)


def content_of_row(row: NewsItem) -> IncomingFile:
    """Return the file that the row has kept, or else its text as one."""
    for file in files_of(row):
        if not file.is_picture:
            try:
                return IncomingFile(row.name, content_of(file))
            except FileNotFoundError:
                break
    return IncomingFile(f"{PurePath(row.name).stem}.txt", row.text.encode())


def take_for_table(*, row: NewsItem, by: Author) -> None:
    """Note that the item went to the import instead. Raises NotAllowed."""
    withdraw_material(item=row, by=by)
    row.state, row.taken_for, row.doubt = ItemState.FILED, TakenFor.TABLE, ""
    list_file(row=row, outcome=IMPORTED, by=by)


@transaction.atomic
def take_for_news(*, row: NewsItem, known: TownLookups, today: date, by: Author) -> None:
    """Let a table or a report wait as a news item. Raises Refused, NotAllowed."""
    digest = digest_of_text(row.text)
    others = NewsItem.objects.filter(township=row.township, digest=digest).exclude(pk=row.pk)
    if other := others.first():
        raise Refused(f"它的文字和信息稿“{other.name}”一样，不用再登记。")
    if row.taken_for == TakenFor.REPORT:
        for template in Template.objects.filter(township=row.township, name=row.subject):
            if pictures := files_of(template):
                delete(rows=pictures, township=row.township_id, by=by, verb="detach")
            delete(rows=[template], township=row.township_id, by=by, verb="withdraw")
    row.state, row.taken_for, row.outcome, row.digest = ItemState.WAITING, TakenFor.NEWS, "", digest
    read_again(row, known, today)
    save(row=row, township=row.township_id, by=by)


def item_for_photo(name: str, items: Sequence[NewsItem]) -> NewsItem | None:
    """Return the one item after which the photograph is named: 视察河道-2.jpg, 信息1（2）.jpg."""
    stem = PurePath(name).stem
    named = [item for item in items if _is_named_after(stem, PurePath(item.name).stem)]
    longest = max((len(PurePath(item.name).stem) for item in named), default=0)
    best = [item for item in named if len(PurePath(item.name).stem) == longest]
    return best[0] if len(best) == 1 else None


def _is_named_after(photo: str, item: str) -> bool:
    """信息12 is not named after 信息1, but 视察河道2 is after 视察河道."""
    if not photo.startswith(item):
        return False
    rest = photo.removeprefix(item)
    return not rest[:1].isalnum() or (rest.isdecimal() and not item[-1:].isdecimal())


@transaction.atomic
def keep_photo(*, row: NewsItem, file: IncomingFile, item: NewsItem | None, by: Author) -> None:
    """List a photograph, with the item that it is named after. Raises FileRejected, NotAllowed."""
    row.belongs_to = item
    list_file(row=row, outcome="" if item else UNPLACED, by=by)
    attach(row=row, township=row.township_id, file=file, by=by)
    if item and item.state == ItemState.RECORDED:
        place_photo(row=row, item=item, by=by)


@transaction.atomic
def place_photo(*, row: NewsItem, item: NewsItem | None, by: Author) -> None:
    """Give a photograph to an item, or to none. Raises FileRejected, NotAllowed."""
    row.belongs_to, outcome = item, "" if item else UNPLACED
    if item and item.state == ItemState.RECORDED:
        if item.record is None:
            row.belongs_to, outcome = None, UNPLACED
        else:
            there = {file.digest for file in files_of(item.record)}
            files = [file for file in files_of(row) if file.digest not in there]
            copy_attachments(files=files, row=item.record, township=row.township_id, by=by)
            drop_files(row, by)
    list_file(row=row, outcome=outcome, by=by)
