"""Renew a text with given figure values, without a database."""

from datetime import date
from decimal import Decimal

from daibiao.papers.reports.drafts.compose import RenewedText, compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.uploads.renewing.names import KnownNames
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import FigureValue

VALUES = {
    "homes.built": 7,
    "presidium.meetings": 6,
    "deputies.city": 2,
    "deputies.county": 9,
    "deputies.township": 65,
    "disputes.found": 41,
    "disputes.settled": 37,
    "suggestions.received": 20,
    "suggestions.satisfaction_rate": None,
    "funds.appropriated": 45000,
    "groups.leaders": 8,
    "groups.vice_leaders": 9,
    "reception.days": 0,
}


def sample_context() -> ReportContext:
    values = {
        code: FigureValue(code=code, name=code, unit="", value=v if v is None else Decimal(v))
        for code, v in VALUES.items()
    }
    known = KnownNames(town="青山镇", homes=("镇机关", "柳树村", "石桥村"))
    return ReportContext(known=known, year=2025, cut_off=date(2025, 12, 31), values=values)


def renew(text: str) -> RenewedText:
    return compose(plain_document(text), sample_context())
