"""The story town has published a short report for everybody; its numbers are its registers' own."""

from __future__ import annotations

from datetime import date

from daibiao.demo.days import demo_date, shifted_year
from daibiao.demo.tale import CLOSING, DemoBuilder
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


def generate_published_report(builder: DemoBuilder, year: int) -> None:
    """Sign off a short half-year report and publish it on the homes' public pages."""
    report_year, today = shifted_year(year), demo_date(year, *CLOSING)
    period = Period(date(report_year, 1, 1), min(date(report_year, 6, 30), today))
    text = REPORT_TEMPLATE.format(town=builder.town, year=report_year)
    start = Start(township=builder.town, year=report_year, period=period, words=text)
    report = start_report(start=start, by=builder.by)
    edition = sign_off(report=report, wish=SignOff(version=report.version), by=builder.by)
    publish(edition=edition, on=min(date(report_year, 7, 8), today), by=builder.by)
