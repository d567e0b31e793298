"""Demo submissions by USB stick: two from the story town, one from each offline town."""

from __future__ import annotations

from datetime import date

from daibiao.demo.days import shifted_year
from daibiao.demo.notices import list_offline_towns
from daibiao.demo.tale import DemoBuilder
from daibiao.lib.periods import Period
from daibiao.places.models import County, Township
from daibiao.places.queries import period_of
from daibiao.registers.author import Author
from daibiao.rollup.actions import (
    SubmissionRequest,
    accept_key,
    create_submission,
    receive_submission,
    send_back,
)

HALF_A_YEAR = (6, 30)
CLERK = Author(name="马晓芸", townships=None)
OFFICER = Author(name="高敏", townships=None)
REMARKS = "上半年的培训和三月报的对不上，少了两场，请核对。"


def generate_submissions(builder: DemoBuilder, year: int) -> None:
    """Submit two packages. The county returns the first with a remark and keeps the second."""
    report_year = shifted_year(year)
    town, whole = builder.town, period_of(builder.town, report_year)
    if town.county is None:
        return
    half = date(report_year, *HALF_A_YEAR)
    if half >= whole.last:
        half = whole.first + (whole.last - whole.first) / 2
    for last in (half, whole.last):
        request = SubmissionRequest(
            year=report_year, period=Period(whole.first, last), with_rows=True
        )
        file = create_submission(township=town, wish=request, by=CLERK)
        taken = receive_submission(county=town.county, data=bytes(file.content), by=OFFICER)
        if not taken.trusted:
            sender = taken.sender
            accept_key(sender=sender, heard=sender.fingerprint, by=OFFICER)
            send_back(taken=taken, remarks=REMARKS, by=OFFICER)


def generate_offline_submissions(county: County, year: int) -> None:
    """Towns without network have each sent one; the county has still to compare the last key."""
    report_year = shifted_year(year)
    away = list_offline_towns(list(Township.objects.filter(county=county)))
    for town in away:
        request = SubmissionRequest(
            year=report_year, period=period_of(town, report_year), with_rows=False
        )
        file = create_submission(
            township=town, wish=request, by=Author(name=f"{town.name}干事", townships=None)
        )
        sender = receive_submission(county=county, data=bytes(file.content), by=OFFICER).sender
        if town != away[-1]:
            accept_key(sender=sender, heard=sender.fingerprint, by=OFFICER)
