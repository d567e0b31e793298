"""The truth of a sample town as values of a report."""

import json
from datetime import date
from decimal import Decimal
from typing import Any

from daibiao.figures.codes import AND
from daibiao.papers.reports.uploads.renewing.names import KnownNames
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import FigureValue
from daibiao.records.activities.models.trainings import SUMMARY_CATEGORIES
from tests.support.shared_samples import shared

TOWNS = ("qingsui", "wanglong", "shimochuan")


def truth(town: str) -> dict[str, Any]:
    path = shared() / "registers" / "dev" / town / "truth.json"
    loaded: dict[str, Any] = json.loads(path.read_text(encoding="utf-8"))
    return loaded


def wanted(town: str) -> ReportContext:
    known_truth = truth(town)
    figures = {figure["code"]: figure for figure in known_truth["figures"]}
    # These towns' homes all taught one of the seed's three kinds of course.
    hosts = AND.join(f"training.homes@category={kind}" for kind in sorted(SUMMARY_CATEGORIES))
    figures[hosts] = figures["training.homes"] | {"code": hosts}
    cut_off = date.fromisoformat(known_truth["period"][1])
    return ReportContext(
        known=KnownNames(town=figures["town.name"]["value"], homes=figures["homes.names"]["value"]),
        year=cut_off.year,
        cut_off=cut_off,
        values={code: counted(figure) for code, figure in figures.items()},
    )


def counted(figure: dict[str, Any]) -> FigureValue:
    value = figure["value"]
    number = Decimal(str(value)) if isinstance(value, int | float) else None
    return FigureValue(code=figure["code"], name=figure["name"], unit=figure["unit"], value=number)
