"""Where imported rows came from."""

from __future__ import annotations

from collections.abc import Iterable
from functools import reduce
from operator import or_

from django.db.models import Q

from daibiao.exchange.models import ImportedRow


def find_source_lines(rows: Iterable[tuple[str, int]]) -> list[ImportedRow]:
    """Return the workbook lines that contributed to these (table, key) pairs, newest first."""
    about_row = reduce(or_, (Q(table=table, row=row) for table, row in rows))
    imported = ImportedRow.objects.filter(about_row, batch__undone_at=None)
    lines = list(imported.select_related("batch").order_by("-pk"))
    unique = {(line.file, line.sheet, line.line): line for line in reversed(lines)}
    return list(unique.values())[::-1]
