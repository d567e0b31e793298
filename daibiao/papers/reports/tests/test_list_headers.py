"""A list finds its table by its origin, by its records, or by the words of its header."""

import pytest

from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.filling.lists.settings import ListSettings
from daibiao.text.documents.parsed_document import Origin

STORED = ListSettings(header="序号\t案由", headings=(), register_slug="suggestions", links=())
FROM_FILE = STORED.changed(header_origin=Origin("document", 1))


def draft_of(sketch: str) -> Draft:
    """Return the draft of lines between slashes; a number behind a colon is an origin."""
    lines = (line.replace("|", "\t").partition(":") for line in sketch.split("/"))
    return Draft(
        tuple(
            Paragraph("row", (text,), origin=Origin("document", int(n)) if n else None)
            for text, _, n in lines
        )
    )


@pytest.mark.parametrize(
    ("settings", "sketch", "header"),
    [
        (STORED, "序号|案由/续/序号|案由", 0),
        (STORED.changed(like_tables_above=1), "序号|案由/续/序号|案由", 2),
        (STORED, "姓名|性别", None),
        (FROM_FILE, "序号|案由/续/编|提的什么事:1", 2),
        (FROM_FILE, "题目:0/序号|案由:5", None),
        (FROM_FILE, "题目/序号|案由", 1),
        (FROM_FILE.changed(page_rows=(3,)), "题目:0/序号|案由:5", 1),
    ],
)
def test_a_list_finds_its_header(settings: ListSettings, sketch: str, header: int | None) -> None:
    assert settings.header_index(draft_of(sketch)) == header


def test_the_rows_under_a_header_are_those_of_the_list_and_of_each_like_table() -> None:
    draft = draft_of("序号|案由/合计|2/1|修路/续/编|提的什么事:1/合计|1/1|清渠")
    assert {*FROM_FILE.changed(has_total_above=True).rows_under_header(draft)} == {2, 6}
