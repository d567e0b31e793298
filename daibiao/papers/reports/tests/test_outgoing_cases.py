"""Whether a case may leave the office, as a table of cases."""

from dataclasses import replace

import pytest

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.writing.sheet.cases import OutgoingCase
from daibiao.papers.reports.writing.sheet.entries import DECLINED, FactSheetEntry
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter

KEY, NEWS_KEY = "record.opinion.whole@id=1", "record.opinion.news@id=1"
CASE = OutgoingCase(
    key=KEY,
    address=("opinions", 1),
    words="蓄水池渗漏",
    text="群众反映：蓄水池渗漏",
    warning="",
    is_told=True,
    is_confirmed=False,
    lacks_result=False,
)
CONFIRMED = replace(CASE, is_confirmed=True)
LISTED = FactSheetEntry(1, KEY)
CHOSEN = replace(LISTED, case=CASE.digest)


@pytest.mark.parametrize(
    ("case", "entries", "this_once", "leaves"),
    [
        (CASE, [], [], False),
        (CASE, [LISTED], [], False),
        (CASE, [CHOSEN], [], True),
        (CASE, [replace(CHOSEN, key=NEWS_KEY)], [], True),
        (CASE, [replace(CHOSEN, key="record.opinion.whole@id=2")], [], False),
        (replace(CASE, words="蓄水池渗漏，他家有病人"), [CHOSEN], [], False),
        (CASE, [replace(CHOSEN, choice=False)], [], False),
        (CASE, [LISTED], [KEY], True),
        (CASE, [replace(LISTED, case=DECLINED)], [KEY], False),
        (CONFIRMED, [LISTED], [], True),
        (CONFIRMED, [replace(LISTED, case=DECLINED)], [], False),
        (CONFIRMED, [replace(LISTED, choice=False)], [], False),
        (CONFIRMED, None, [KEY], False),  # a paper without a sheet
    ],
)
def test_a_case_leaves_only_in_the_words_that_were_chosen(
    case: OutgoingCase, entries: list[FactSheetEntry] | None, this_once: list[str], *, leaves: bool
) -> None:
    book = FactBook(ReportFacts(ReportScope(Township(pk=1), Period.year(2025))))
    assert OutgoingFilter(book, entries, this_once).is_chosen(case) is leaves
