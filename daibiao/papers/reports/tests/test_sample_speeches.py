"""The sample towns, unaided, get speeches that are their own."""

import re

import pytest

from daibiao.core.places.models import ReportYear
from daibiao.core.places.queries import period_of
from daibiao.papers.reports.editing.from_records.first_draft import draft_paper
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.signing.overlap import shared_share
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.composer import table_start
from tests.support.towns import Imported

MAX_SHARED = 0.2
MAX_NUMBERS_PER_CHARACTER = 0.025
NUMBER = re.compile(r"\d+(?:\.\d+)?(?![\d.]*[年月日])")


@pytest.mark.django_db
def test_speeches_share_little_hold_few_numbers_and_quote_opinions(
    sample_towns: dict[str, Imported],
) -> None:
    speeches = []
    for town in (imported.here for imported in sample_towns.values()):
        year = ReportYear.objects.filter(township=town).latest("year").year
        draft = draft_paper(BY_SLUG["presidium"], ReportScope(town, period_of(town, year))).draft
        quoted = [p for p in draft.chips if "closed_opinion.story_problem" in p.chip.code]
        assert len(quoted) >= 2
        spoken = "\n".join(p.text for p in draft.paragraphs[: table_start(draft)])
        speeches.append(spoken.replace(town.name, "某镇"))
    for speech in speeches:
        assert shared_share(speech, (other for other in speeches if other != speech)) <= MAX_SHARED
        assert len(NUMBER.findall(speech)) / len(speech) <= MAX_NUMBERS_PER_CHARACTER
