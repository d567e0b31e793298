"""The story town has published a short report for everybody; its numbers are its registers' own."""

from __future__ import annotations

from datetime import date

from daibiao.demo.days import book_year, on
from daibiao.demo.tale import CLOSING, Tale
from daibiao.lib.periods import Period
from daibiao.reports.signing.publishing import publish
from daibiao.reports.signing.sign_off import SignOff, sign_off
from daibiao.reports.starting import Start, start_report

REPORT_TEMPLATE = """{town}人大{year}年上半年做了这些事
一、听大家说
上半年，代表走访群众XX户次，收集群众意见建议XX条。
二、学习
组织培训XX场次。
"""


def tell_published(tale: Tale, year: int) -> None:
    """Sign off a short half-year report and publish it on the homes' public pages."""
    book, today = book_year(year), on(year, *CLOSING)
    period = Period(date(book, 1, 1), min(date(book, 6, 30), today))
    words = REPORT_TEMPLATE.format(town=tale.town, year=book)
    start = Start(township=tale.town, year=book, period=period, words=words)
    report = start_report(start=start, by=tale.by)
    edition = sign_off(report=report, wish=SignOff(version=report.version), by=tale.by)
    publish(edition=edition, on=min(date(book, 7, 8), today), by=tale.by)
