"""A mark is planted in every text column of the demo town, and looked for in every request."""

import re
from contextlib import suppress
from datetime import date
from itertools import product

import pytest
from django.db import IntegrityError, transaction
from django.db.models import Value
from django.db.models.functions import Concat, Length

from daibiao.core.places.models import Township
from daibiao.core.registers.text_fields import text_fields
from daibiao.core.registers.town_texts import rows_of_town, tables_with_texts
from daibiao.lib.periods import Period
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet, make_sheet
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.period_facts import PeriodFacts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.cited_town import link_request_of
from daibiao.papers.reports.tests.drafting import (
    drafted,
    retype,
)
from daibiao.papers.reports.tests.test_fact_sheet import request_of
from daibiao.papers.reports.tests.test_outgoing import polish
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import OPERATOR
from tests.support.every_column import MADE_BY_STEPS, fill_empty_tables, is_typed_text

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("story")]

# The columns that name a public thing or person. A mark from any other must stay in the office.
PUBLIC_COLUMNS = frozenset(
    {"title", "name", "place", "campaign", "topic", "unit", "body", "organ", "owner", "organiser"}
    | {
        "leader",
        "trainer",
        "post",
        "scale",
        "item",
        "local_kind",
        "replacement",
    }
)
# Titles that may be about one person.
TOPICS = frozenset({"Suggestion.title", "Bill.title", "PartySupport.topic", "PresidiumTopic.text"})
_MARK = re.compile("ㄅ[ㄆ-ㄩ]{3}")


def plant_marks(town: Township) -> dict[str, str]:
    """Add to every typed text of every register a mark of its column; return those by mark."""
    letters = [chr(code) for code in range(ord("ㄆ"), ord("ㄩ"))]
    marks = ("ㄅ" + "".join(three) for three in product(letters, repeat=3))
    columns = {}
    for table in tables_with_texts():
        for field in text_fields(table):
            is_typed = is_typed_text(table, field) and not field.choices and field.name != "due"
            if is_typed and table._meta.app_label not in MADE_BY_STEPS | {"audit"}:
                mark = next(marks)
                rows = rows_of_town(table, town.pk).alias(chars=Length(field.attname))
                fitting = rows.filter(chars__lte=(field.max_length or 10_000) - len(mark))
                with suppress(IntegrityError), transaction.atomic():
                    fitting.update(**{field.attname: Concat(field.attname, Value(mark))})
                    columns[mark] = f"{table.__name__}.{field.name}"
    return columns


def test_no_mark_of_any_column_leaves_unchosen_and_each_chosen_one_does() -> None:
    town = Township.objects.get(code="qingshan")
    fill_empty_tables(town, date(2025, 6, 1))
    # A project's result is public, so its mark goes into a further statement of the remark.
    LivelihoodProject.objects.update(remark=Concat("remark", Value("；另记")))
    columns = plant_marks(town)

    def private(*texts: str) -> set[str]:
        found = {columns[mark] for one in texts for mark in _MARK.findall(one)}
        return {c for c in found if c in TOPICS or c.partition(".")[2] not in PUBLIC_COLUMNS}

    outside = OutgoingFilter(FactBook(ReportFacts(ReportScope(town, Period.year(2025)))))
    facts = (
        outside.text_for_links(fact, "", with_case=False) for fact in PeriodFacts(outside.book)
    )
    assert private(*filter(None, facts)) == set()
    for form in ("bulletin", "inspection", "summary"):
        report = drafted(town, form)
        own = [sentence.text for sentence in sentences_of(draft_of_report(report))]
        retype(report, "。", "了。")
        requests = [request_of(report), polish(report), link_request_of(report)]
        assert private(*requests) == set()
    assert len(private(*own)) > 4
    sheet = CurrentFactSheet.of_report(report)
    cases = sheet.cases(sheet.offers())
    request = sheet.request(make_sheet(sheet=sheet, by=OPERATOR, cases=[c.mark for c in cases]))
    assert private(request) == private(*(case.words for case in cases))
    assert {"Opinion.content", "FollowUp.text", "Finding.problem"} <= private(request)
    assert {"Suggestion.title", "PresidiumTopic.text"} <= private(request)
