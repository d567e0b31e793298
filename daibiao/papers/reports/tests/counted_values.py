"""Counted values for tests of figures that the same words can mean."""

from dataclasses import replace
from decimal import Decimal

from daibiao.papers.reports.tests.renewal_helpers import sample_context
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import FigureValue


def context_with_counts(counted: dict[str, int]) -> ReportContext:
    values = {c: FigureValue(code=c, name=c, unit="", value=Decimal(v)) for c, v in counted.items()}
    return replace(sample_context(), values=values)
