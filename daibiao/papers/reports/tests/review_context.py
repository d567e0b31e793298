"""The counted values against which a draft is reviewed."""

from datetime import date
from decimal import Decimal

from daibiao.papers.reports.uploads.renewing.names import KnownNames
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import FigureValue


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
