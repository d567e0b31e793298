"""A clerk's folder goes in, and every figure is true, adds up, and knows the lines it came from."""

from datetime import date
from pathlib import Path

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.count import count
from daibiao.figures.rows import list_counted_rows
from daibiao.lib.periods import Period
from daibiao.ops.commands import rows
from daibiao.ops.commands.figures import as_json
from daibiao.ops.row_origins import find_origins
from daibiao.papers.reports.check_results import ValueVerdict
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.renewal import renew_for
from daibiao.papers.reports.filling.verification import verify_text
from tests.support import truth
from tests.support.shared_samples import SAMPLES
from tests.support.towns import Imported

EXAMPLE_BRIEFING = Path(__file__).parents[1] / "examples/liuxi/briefing-template.txt"
LEAST_FILLED = 20


@pytest.mark.django_db
@pytest.mark.parametrize("code", truth.ONE_TOWN)
def test_every_figure_of_a_clerks_folder_is_true_and_proven(
    code: str, sample_towns: dict[str, Imported]
) -> None:
    document = truth.read(code, "truth.json")
    alone = Township.objects.filter(pk=sample_towns[code].here.pk)
    period = Period(*map(date.fromisoformat, document["period"]))
    counted = count(alone, period)
    expected = {figure["code"]: figure["value"] for figure in document["figures"]}
    assert {code: as_json(counted[code].value) for code in expected} == expected
    for figure in FIGURES:
        behind = list(list_counted_rows(figure, alone, period))
        assert rows.recount_matches(counted[figure.code], behind), figure.code
        if figure.source.register:
            assert set(find_origins(behind)) == {row.id for row in behind}, figure.code


@pytest.mark.django_db
@pytest.mark.parametrize("code", truth.ONE_TOWN)
def test_the_check_questions_no_number_that_was_filled(
    code: str, sample_towns: dict[str, Imported]
) -> None:
    period = Period(*map(date.fromisoformat, truth.read(code, "truth.json")["period"]))
    scope = ReportScope(Township.objects.get(pk=sample_towns[code].here.pk), period)
    template = (SAMPLES / "templates/plain-summary.txt").read_text("utf-8")
    template = template.replace("2026", str(period.book_year)) + EXAMPLE_BRIEFING.read_text("utf-8")
    written, _ = renew_for(ReportFacts(scope), period.book_year, plain_document(template))
    sentences = verify_text(written.text, recent_facts(scope)).sentences
    values = [value for sentence in sentences for value in sentence.values]
    assert len(written.bound) >= LEAST_FILLED
    assert [value.message for value in values if value.verdict is ValueVerdict.DIFFERS] == []
