"""Each stored Excel form becomes a paper, and one more for each further period with typed numbers.

The workbook is read when the paper is first opened: a restore has no files yet at this point.
"""

from datetime import date
from typing import Any

from django.db import migrations
from django.utils import timezone

OLD, NEW = "reports.CountyTable", "reports.Report"


def make_papers(apps: Any, _: Any) -> None:
    reports = apps.get_model("reports", "Report").with_deleted
    files = apps.get_model("files", "Attachment").objects
    numbers = apps.get_model("registers", "SealedNumber").objects
    for table in apps.get_model("reports", "CountyTable").objects.order_by("pk"):
        year = timezone.localdate(table.kept_at).year
        periods = sorted({(first, last) for *_cell, first, last, _number in table.typed})
        attached = [*files.filter(table=OLD, row=table.pk)]
        files.filter(table=OLD, row=table.pk).delete()
        for first, last in periods or [(f"{year}-01-01", f"{year}-12-31")]:
            typed = [[*entry[:2], entry[4]] for entry in table.typed if entry[2:4] == [first, last]]
            report = reports.create(
                township_id=table.township_id,
                year=date.fromisoformat(last).year,
                first=first,
                last=last,
                name=table.name,
                paragraphs=[{"kind": "title", "pieces": [table.name]}],
                sheet_cells={"linked": table.cells, "typed": typed},
                edited_at=table.kept_at,
            )
            for file in attached:
                file.pk, file.table, file.row = None, NEW, report.pk
                file.save(force_insert=True)
        numbers.filter(table=OLD, row=table.pk).update(table=NEW, row=report.pk)


class Migration(migrations.Migration):
    dependencies = [
        ("reports", "0038_forms_as_papers"),
        ("files", "0005_round_of_a_result"),
        ("registers", "0006_seal_grouped_numbers"),
    ]

    operations = [migrations.RunPython(make_papers, migrations.RunPython.noop)]
