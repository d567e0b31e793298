"""Last year's number, what changed, and averages: worked out of two figures, or open."""

from dataclasses import replace
from decimal import Decimal

from daibiao.papers.reports.drafts.compose import RenewedText, compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.tests.renewal_helpers import sample_context
from daibiao.papers.reports.values import FigureValue

RECEIVED = "suggestions.received"  # 20 this year


def written(text: str, last_year: int = 16) -> RenewedText:
    counted = sample_context()
    values = {
        f"{RECEIVED}@against=last_year": last_year,
        f"{RECEIVED}@against=more": 20 - last_year,
        f"{RECEIVED}@against=fewer": last_year - 20,
        f"{RECEIVED}@against=growth": (20 - last_year) * 100 // (last_year or 1),
        "reception.visitors@against=homes.built": 31,
        "homes.built@against=last_year": 5,
        "homes.built@against=more": 2,
        "deputies.persons": 76,
        "visits.household_visits": 190,
        "visits.household_visits@against=deputies.persons": Decimal("2.5"),
    }
    more = {c: FigureValue(code=c, name=c, unit="", value=Decimal(v)) for c, v in values.items()}
    return compose(plain_document(text), replace(counted, values={**counted.values, **more}))


def test_comparisons_are_computed_from_both_years() -> None:
    for old, new in (
        ("收到代表建议16件，比上年增加6件。", "收到代表建议20件，比上年增加4件。"),
        ("收到代表建议16件，较上年增长60%。", "收到代表建议20件，较上年增长25%。"),
        (
            "收到代表建议16件，比上年增加6件，增长60%。",
            "收到代表建议20件，比上年增加4件，增长25%。",
        ),
        ("收到代表建议16件（上年10件）。", "收到代表建议20件（上年16件）。"),
        ("建成代表之家5个，比上年增加1个。", "建成代表之家7个，比上年增加2个。"),
    ):
        assert written(old).text == new


def test_unsupported_comparison_stays_open_with_a_reason() -> None:
    for text, why in (
        ("收到代表建议16件，比上年减少6件。", "不是这句话说的增减"),
        ("收到代表建议17件，比上年增加6件。", "旧报告写的是17件，上年台账里是16件"),
        ("建成代表之家6个，比上年增加1个。", "旧报告写的是6个，上年台账里是5个"),
        ("去年上半年收到代表建议10件。", "去年"),
        ("收到代表建议16件，比上年下降60%。", "不是这句话说的增减"),
    ):
        report = written(text)
        assert why in report.open[-1].why, text
    assert "没有这一项" in written("收到代表建议16件，比上年增加6件。", last_year=0).open[-1].why
