"""Store the running year's reporting period for every township that has none yet."""

from __future__ import annotations

from datetime import date

from daibiao.events.models import Event
from daibiao.matters.models import Opinion
from daibiao.places.actions import set_report_year
from daibiao.places.models import ReportYear, Township
from daibiao.places.queries import report_years
from daibiao.registers.author import Author


def store_report_years(today: date) -> str:
    """Pages offer the year without this; storing it keeps its period once the year is over."""
    unopened = Township.objects.exclude(reportyear__year=today.year)
    towns = [town for town in unopened if _has_begun(town)]
    for town in towns:
        running = next(row for row in report_years(town, today) if row.year == today.year)
        set_report_year(report_year=running, by=Author.operator())
    return f"已为{len(towns)}个乡镇开启{today.year}年度" if towns else ""


def _has_begun(town: Township) -> bool:
    """An empty office is left without a year, so that its first import takes its workbooks'."""
    tables = (ReportYear, Event, Opinion)
    return any(table.objects.filter(township=town).exists() for table in tables)
