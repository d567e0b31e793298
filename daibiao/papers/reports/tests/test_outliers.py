"""A number far from last year's is asked about, in a report that is the town's own."""

from dataclasses import replace
from decimal import Decimal

from daibiao.papers.reports.drafts.compose import RenewedText, compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.tests.renewal_helpers import sample_context
from daibiao.papers.reports.uploads.renewing.numbers import bindings_of
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import FigureValue

VALUES = {
    "deputies.township": 65,
    "disputes.settled": 37,
    "suggestions.received": 20,
    "suggestions.concluded": 18,
    "suggestions.conclusion_rate": 90,
    "training.attendances": 210,
    "activities.held": 30,
    "funds.spent": 45000,
    "reception.visitors": 296,
    "opinions.received": 60,
    "inspections.tours": 9,
}
OWN = (
    "现有镇人大代表63名。\n化解矛盾纠纷41起。\n全年培训180人次。\n开展代表活动26次。\n"
    "支出活动经费4.2万元。\n"
)


def asked() -> ReportContext:
    values = {
        code: FigureValue(code=code, name=code, unit="", value=Decimal(value))
        for code, value in VALUES.items()
    }
    return replace(sample_context(), values=values)


def left_open(report: RenewedText) -> list[str]:
    return [place.text for place in report.open]


def test_number_of_one_place_is_not_replaced_by_the_town_total() -> None:
    report = compose(
        plain_document(OWN + "接待选民45人次，收集意见31条。\n收到代表建议22件。"), asked()
    )
    assert left_open(report) == ["45人次", "31条"]
    assert "45人次" in report.open[0].why
    assert "296人次" in report.open[0].why
    assert report.open[0].alternatives[0] == "reception.visitors"
    assert "收到代表建议20件" in report.text
    assert "4.5万元" in report.text


def test_the_marked_number_is_read_with_the_same_reason_and_offer() -> None:
    report = compose(plain_document(OWN + "接待选民45人次。"), asked())
    *_, marked = bindings_of(report.text, asked())
    assert (marked.why, marked.codes[0]) == (report.open[0].why, "reception.visitors")


def test_rate_of_an_outlier_stays_open() -> None:
    report = compose(plain_document(OWN + "收到代表建议90件，办结率85%。"), asked())
    assert left_open(report) == ["90件", "85%"]


def test_outcome_of_an_outlier_stays_open() -> None:
    report = compose(plain_document(OWN + "收到代表建议90件，已办结19件。"), asked())
    assert left_open(report) == ["90件", "19件"]


def test_small_numbers_are_not_flagged_as_outliers() -> None:
    assert not compose(plain_document(OWN + "全年组织视察2次。"), asked()).open


def test_model_text_is_not_checked_for_outliers() -> None:
    elsewhere = "现有镇人大代表63名。化解矛盾纠纷300起。全年培训30人次。接待选民45人次。"
    assert not compose(plain_document(elsewhere), asked()).open
    assert not compose(plain_document("接待选民45人次。"), asked()).open
