"""Store a paper as one tree, with its template's places as marks on their words.

Links and paragraphs' scopes were stored by keys that only the reader of the records can locate.
They wait in the tree's `attrs` for `ops/unplaced_links.py`, which runs right after the migrations.
"""

from typing import Any

from django.db import migrations, models

import daibiao.papers.reports.models


def as_tree(paragraphs: list[dict[str, Any]], places: list[list[Any]]) -> dict[str, Any]:
    """Return the tree of flat paragraphs with their notes, and of places by offset."""
    from daibiao.papers.reports.drafts import document, fields, margin_notes, signed_text, tree  # noqa: PLC0415 - every start loads the migrations

    names = ("start", "end", "before", "is_left", "is_declined", "blank", "link", "is_held")
    named = (dict(zip(names, place, strict=False)) for place in places)
    marked = (
        fields.TemplatePlace(
            **{name: value for name, value in place.items() if name != "is_declined"}
        )
        for place in named
    )
    notes = (
        margin_notes.read_note(note, index)
        for index, paragraph in enumerate(paragraphs)
        for note in paragraph.get("margin", ())
    )
    draft = signed_text.from_stored(paragraphs)
    return tree.dump_document(document.Document(draft, tuple(marked), tuple(notes)))


def convert_papers(apps: Any, _: Any) -> None:
    reports = apps.get_model("reports", "Report").with_deleted
    for pk in [*reports.values_list("pk", flat=True)]:
        report = reports.get(pk=pk)
        document, pressed = as_tree(report.document, report.places), report.pressed
        if report.links or report.paragraph_scopes:
            document["attrs"] = {"links": report.links, "scopes": report.paragraph_scopes}
        if pressed.get("before"):
            pressed = pressed | {"before": as_tree(pressed["before"], [])}
        reports.filter(pk=pk).update(document=document, pressed=pressed)
    numbers = apps.get_model("registers", "SealedNumber").objects
    numbers.filter(table="reports.Report", field="paragraphs").update(field="document")


class Migration(migrations.Migration):
    dependencies = [("reports", "0045_conditions_of_list_titles")]

    operations = [
        migrations.RenameField("report", "paragraphs", "document"),
        migrations.AlterField(
            "report",
            "document",
            models.JSONField(
                default=daibiao.papers.reports.models.empty_document, verbose_name="正文"
            ),
        ),
        migrations.RunPython(convert_papers, migrations.RunPython.noop),
    ]
