"""Build the template context that shows the records behind a quoted name, date or number."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from django.urls import reverse

from daibiao.figures.catalogue import BY_CODE
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.list_rows import is_list_code, row_code, table_chip_name
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.details import value_at
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import NOTE, STATED, CitableRecord, ReportFacts
from daibiao.papers.reports.filling.lists.choices import lists_of
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM_NAME
from daibiao.records.catalogue import BY_SLUG
from daibiao.web.desk.access import Desk

MAX_RECORDS_SHOWN = 30


def table_cell_context(desk: Desk, report: Report, code: str) -> dict[str, Any]:
    """Return the template context that explains a table's computed total or a list's cell."""
    title = table_chip_name(code)
    now = (
        "同一列各行相加，比率是同一行的两个数相除"
        if title == COLUMN_SUM_NAME
        else "这一行的记录里所对应的一栏"
    )
    records = [*_listed_records(desk, report, code)] if is_list_code(code) else []
    return {"desk": desk, "report": report, "title": title, "now": now, "records": records}


def _listed_records(desk: Desk, report: Report, code: str) -> Iterator[dict[str, str]]:
    """Yield the register name and URL of each listed record that has this row code."""
    facts = recent_facts(ReportScope.of_report(report))
    with suppress(Refused):
        for shown in lists_of(report, desk.author):
            for record in (listed for listed in shown.records if row_code(listed.key) == code):
                page = _record_url(shown.listed.slug, record.row.pk, facts)
                yield {"name": shown.listed.name, "page": page}


def citation_context(citation: Citation, facts: ReportFacts) -> dict[str, Any]:
    records, kind = facts.cited_records(citation), KINDS[citation.kind]
    stated = records[0].row if records and citation.kind == STATED else None
    figure = BY_CODE.get(stated.code) if stated else None
    lost = None if records or citation.key is None else citation.key + facts.scope.key_origin
    return {
        "title": kind.label,
        "now": facts.current_words([citation.code]).get(citation.code),
        "stated": stated,
        "stated_figure": figure,
        "counted": facts.counted(figure.code) if figure else None,
        "records": []
        if stated
        else [_record_context(r, facts) for r in records[:MAX_RECORDS_SHOWN]],
        "total": len(records),
        "lost_page": _record_url(kind.register_slug, lost, facts)
        if lost and kind.parent == "pk"
        else "",
    }


def _record_context(record: CitableRecord, facts: ReportFacts) -> dict[str, Any]:
    """Return a cited record's register name, date, URL and quotable values for display.

    The record's own page controls access to its other values.
    """
    slug, key = record.address
    register = BY_SLUG.get(slug)
    headings = {column.field: column.heading for column in register.columns} if register else {}
    cells = {
        heading: field_text
        for name, detail in KINDS[record.kind].details.items()
        if (
            heading := headings.get(detail.path) or headings.get(detail.path.removesuffix("__name"))
        )
        and (field_text := facts.words(record, name))
        and name not in {"following", "decided", "ordinal"}
    }
    is_own_row = (
        register and register.day and record.kind != NOTE and KINDS[record.kind].parent == "pk"
    )
    return {
        "name": register.name if register else str(record.row),
        "day": value_at(record.row, register.day) if register and is_own_row else None,
        "cells": cells,
        "page": _record_url(slug, key, facts),
    }


def _record_url(slug: str, key: int, facts: ReportFacts) -> str:
    if (register := BY_SLUG.get(slug)) is None:
        return ""
    rows = register.model._default_manager.filter(
        pk=key, **{f"{register.township}__in": facts.scope.towns}
    )
    town = rows.values_list(f"{register.township}__code", flat=True).first()
    return f"{reverse('row', args=[slug, key])}?town={town}" if town else ""
