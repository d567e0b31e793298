"""A press that checks only its own paragraph finds what the review of the whole report finds."""

from pathlib import Path

import pytest

from daibiao.lib.periods import Period
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.draft import Draft, Paragraph, chip
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.review import blank_at, review
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.queries import draft_of_report, load_context
from daibiao.papers.reports.values import format_for_slot
from tests.support.builders import OPERATOR, a_township, some_opinions

pytestmark = pytest.mark.django_db
SEED = (Path(__file__).parents[4] / "tests/samples/seed.txt").read_text("utf-8")
TYPED = (
    Paragraph("heading1", ("一、办理建议XX件",)),
    Paragraph("body", ("投入资金XX万元，办结率XX%，接待××余人次，收集意见 XX 条，X月X日开会。",)),
    Paragraph(
        "body", ("收集意见", chip("opinions.received", "3"), "条，第XX届，修渠3条，＿＿条。")
    ),
    Paragraph("row", ("群众意见\tXX条",)),
)


def test_every_span_gets_the_answer_of_the_review() -> None:
    town, period = a_township(), Period.year(2025)
    some_opinions(town, 3)
    start = ReportStart(township=town, year=2025, period=period, template=plain_document(SEED))
    renewed = draft_of_report(start_report(start=start, by=OPERATOR))
    draft = Draft((*renewed.paragraphs, *TYPED))
    context = load_context(ReportScope(town, period), 2025, text=draft.text)
    reviewed = {(place.start, place.end): place for place in review(draft, context).open}
    starts = [at for at, sign in enumerate(draft.text) if sign in "X×＿3"]
    spans = ((at, at + length) for at in starts for length in range(1, 8))
    found = {span: place for span in spans if (place := blank_at(draft, *span))}
    assert len(found) > 10
    assert found.keys() <= reviewed.keys()
    value = context.values["opinions.received"]
    for span, own in found.items():
        whole = reviewed[span]
        assert own.per == whole.per
        assert format_for_slot(own.slot, value) == format_for_slot(whole.slot, value)
