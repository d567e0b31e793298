"""Recognise a form that was filled before, when it arrives again for another period."""

from hashlib import sha256

from daibiao.papers.reports.drafts.cell_links import only_letters
from daibiao.papers.reports.filling.lists.titles import bare_title
from daibiao.text.prose.cells import is_blank_cell, is_number

KEY_CHARS = 32


def form_key(text: str) -> str:
    """Return a digest of a form's title and headings; "" if no table of the text has a blank."""
    rows = [
        [cell.strip() for cell in line.split("\t")] for line in text.split("\n") if "\t" in line
    ]
    if not any(map(is_blank_cell, (cell for row in rows for cell in row))):
        return ""
    titles = (bare_title(line) for line in text.partition("\t")[0].split("\n")[:-1])
    words = [title for title in titles if not {"：", ":"} & {*title}]
    words += (cell for row in rows for cell in row if not is_number(cell))
    return sha256(only_letters("".join(words)).encode()).hexdigest()[:KEY_CHARS]
