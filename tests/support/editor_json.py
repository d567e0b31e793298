"""Write a paper as the editor sends it or as it is stored, from lines with tokens."""

import json
from collections.abc import Iterable, Sequence
from typing import Any

from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.tree import dump_document
from tests.support.token_lines import read_line


def tree_of(draft: Draft) -> dict[str, Any]:
    return dump_document(Document(draft))


def sent_lines(lines: Iterable[Sequence[str]]) -> str:
    """Return the editor's JSON for pairs of a kind and a text."""
    draft = Draft(tuple(Paragraph(kind, read_line(text)) for kind, text in lines))
    return sent_draft(draft)


def sent_draft(draft: Draft) -> str:
    return json.dumps(tree_of(draft), ensure_ascii=False)
