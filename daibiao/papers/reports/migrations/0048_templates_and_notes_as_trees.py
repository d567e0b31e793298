"""Store a template as a tree with the county's links on its cells, and a removed sentence as nodes.

A template's text stays the same to the character, since papers and fact sheets know it by its
digest. Its origins come from its file, in `ops/missing_origins.py`.
"""

from typing import Any

from django.db import migrations, models

import daibiao.papers.reports.models
from daibiao.papers.reports.migrations._tokens import read_sentence


def as_tree(template: Any) -> dict[str, Any]:
    """Return the tree of a template's text, its structure by offset, and its linked cells."""
    from daibiao.papers.reports.drafts import cell_links, draft, parsing, tree  # noqa: PLC0415 - every start loads the migrations
    from daibiao.papers.reports.filling import opened_form  # noqa: PLC0415 - as above
    from daibiao.papers.reports.filling.lists.settings import load_lists  # noqa: PLC0415 - as above

    kinds = {int(line): f"heading{level}" for line, level in template.headings.items()}
    kinds |= dict.fromkeys(template.beside.get("notes", ()), "note")
    kinds |= dict.fromkeys(template.beside.get("margins", ()), "margin")
    insets = [(at, draft.DraftInset(*rest)) for at, *rest in template.beside.get("held", ())]
    document = parsing.plain_document(template.text, kinds, insets)
    # The keys of the linked cells were counted without the rows of lists.
    rest = opened_form.without_lists(document.draft, load_lists(template.lists))
    codes = {tuple(key): code for *key, code in template.cells}
    by_offset = {cell.start: codes.get(key) for key, cell in cell_links.cells_by_key(rest.text)}
    links = {
        key: draft.Chip(code, "")
        for key, cell in cell_links.cells_by_key(template.text)
        if (code := by_offset.get(cell.start))
    }
    return tree.dump_document(cell_links.with_linked_cells(document, links))


def convert_templates(apps: Any, _: Any) -> None:
    templates = apps.get_model("reports", "Template").with_deleted
    for pk in [*templates.values_list("pk", flat=True)]:
        templates.filter(pk=pk).update(document=as_tree(templates.get(pk=pk)))
    numbers = apps.get_model("registers", "SealedNumber").objects
    numbers.filter(table="reports.Template", field="text").update(field="document")


def convert_sentences(document: dict[str, Any]) -> bool:
    """Turn the tree's removed sentences into nodes, in place; return whether it has any."""
    from daibiao.papers.reports.drafts.tree import dump_pieces  # noqa: PLC0415 - as above

    notes = [
        note
        for block in document["content"]
        for line in (block["content"] if block["type"] == "table" else [block])
        for note in line.get("attrs", {}).get("notes", ())
        if note["kind"] == "original" and note["text"]
    ]
    for note in notes:
        note["content"], note["text"] = dump_pieces(read_sentence(note["text"])), ""
    return bool(notes)


def convert_notes(apps: Any, _: Any) -> None:
    reports = apps.get_model("reports", "Report").with_deleted
    for pk in [*reports.values_list("pk", flat=True)]:
        document, pressed = reports.values_list("document", "pressed").get(pk=pk)
        changed = [*map(convert_sentences, filter(None, (document, pressed.get("before"))))]
        if any(changed):
            reports.filter(pk=pk).update(document=document, pressed=pressed)


class Migration(migrations.Migration):
    dependencies = [("reports", "0047_no_stores_beside_the_document")]

    operations = [
        migrations.AddField(
            "template",
            "document",
            models.JSONField(
                default=daibiao.papers.reports.models.empty_document, verbose_name="正文"
            ),
        ),
        migrations.RunPython(convert_templates, migrations.RunPython.noop),
        migrations.RunPython(convert_notes, migrations.RunPython.noop),
    ]
