"""The counted values against which a draft is reviewed."""

from collections.abc import Collection
from datetime import date
from decimal import Decimal

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.chip_values import ShownChip, shown_chips
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.uploads.renewing.names import KnownNames
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import FigureValue
from tests.support.builders import a_township


def figure(code: str, name: str, unit: str, value: int | Decimal | None) -> FigureValue:
    return FigureValue(code=code, name=name, unit=unit, value=value)


def context_with_trainings(trainings: int | None = 14) -> ReportContext:
    figures = (
        figure("training.sessions", "举办培训", "场次", trainings),
        figure("funds.spent", "支出活动经费", "元", Decimal("25000.00")),
        figure("funds.appropriated", "落实活动经费", "元", Decimal("64000.00")),
        figure("homes.built", "建成代表之家", "个", 7),
    )
    known = KnownNames(town="青山镇", homes=("镇机关之家", "柳湾村", "上堡村"))
    return ReportContext(
        known=known, year=2025, cut_off=date(2025, 11, 20), values={f.code: f for f in figures}
    )


def review(draft: Draft, dismissed: Collection[str] = ()) -> PaperReview:
    """Review the draft for a town without records."""
    town = Township.objects.first() or a_township()
    facts = ReportFacts(ReportScope(town, Period.year(2025)))
    return PaperReview(Document(draft), facts, 2025, dismissed=dismissed)


def changed_chips(draft: Draft, context: ReportContext) -> list[ShownChip]:
    return [shown for shown in shown_chips(draft, context) if shown.is_changed]
