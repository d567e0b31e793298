"""Treat an uploaded Word file whose table was not recognised as a news item instead."""

from django.db import transaction
from django.utils import timezone

from daibiao.core.registers.personal_data import PersonalData
from daibiao.news.filed import take_for_news
from daibiao.news.models import NewsItem, TakenFor
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.models import JobSheet
from daibiao.web.desk.access import Desk


def find_listed_file(desk: Desk, sheet: JobSheet) -> NewsItem | None:
    """Return the uploaded document that an unrecognised sheet came from, to treat as news.

    None if there is none with text, or the user may not see uploaded files.
    """
    if not desk.may_see(PersonalData.WORKBOOK):
        return None
    tables = NewsItem.objects.filter(township=sheet.job.township, taken_for=TakenFor.TABLE)
    return tables.filter(name=sheet.file).exclude(text="").order_by("pk").last()


@transaction.atomic
def move_to_news(desk: Desk, sheet: JobSheet, item: NewsItem) -> bool:
    """Turn an unrecognised file into a pending news item, and leave it out of the import.

    Returns False if the import was stopped because nothing else is in it. Raises Refused.
    """
    job, known = sheet.job, TownLookups(desk.town, item.year)
    take_for_news(row=item, known=known, today=timezone.localdate(), by=desk.author)
    if not job.sheets.filter(round=job.round).exclude(file=sheet.file, register="").exists():
        lifecycle.stop(job=job, by=desk.author)
        return False
    for unread in job.sheets.filter(round=job.round, file=sheet.file, unsure=True):
        lifecycle.skip_sheet(sheet=unread, by=desk.author)
    return True
