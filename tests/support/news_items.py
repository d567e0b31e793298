"""Invented news items as Word files."""

import re
from collections.abc import Sequence
from io import BytesIO

from docx import Document

from daibiao.news.intake import ItemIntake
from daibiao.news.models import ItemState, NewsItem
from daibiao.office.entries.lookups import TownLookups
from tests.support.builders import OPERATOR
from tests.support.forms import PageForm


def word_file(
    text: str, table: Sequence[Sequence[str]] = (), photos: Sequence[bytes] = ()
) -> bytes:
    """Return a document with the table at its top, a paragraph for each line, then the photos."""
    document, saved = Document(), BytesIO()
    if table:
        grid = document.add_table(len(table), len(table[0]))
        for row, texts in zip(grid.rows, table, strict=True):
            for cell, words in zip(row.cells, texts, strict=True):
                cell.text = words
    for line in text.splitlines():
        document.add_paragraph(line)
    for photo in photos:
        document.add_picture(BytesIO(photo), width=4_000_000)
    document.save(saved)
    return saved.getvalue()


def take_in_news() -> None:
    """Record the waiting items as 写入 does when nothing is answered, without reading tables."""
    for item in NewsItem.objects.filter(state=ItemState.WAITING, event=None, story=None):
        ItemIntake(item, TownLookups(item.township, item.year)).record(OPERATOR)


def with_offered_kind(form: PageForm, page: str) -> PageForm:
    """Return the form of a pasted event after a press on the first kind that its page offers."""
    offered = re.findall(r'data-offer-for="id_e0-type" value="(\w+)"', page)
    if offered and not form.value("e0-type"):
        form.values["e0-type"] = offered[:1]
    return form
