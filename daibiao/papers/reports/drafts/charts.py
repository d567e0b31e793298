"""The bar charts that a report may show. Each bar is a statistic that can be recounted."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from daibiao.papers.reports.drafts.chip_values import number_of
from daibiao.papers.reports.drafts.draft import Draft, Paragraph, chip
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext

BAR = "bar"


@dataclass(frozen=True, kw_only=True)
class ReportChart:
    """A bar chart. `bars` pairs each label with a statistic's code; all share one unit."""

    slug: str
    name: str
    unit: str
    bars: tuple[tuple[str, str], ...]


CHARTS = (
    ReportChart(
        slug="opinions", name="群众意见分类", unit="条",
        bars=(
            ("道路交通", "opinions.category.roads"), ("饮水水利", "opinions.category.water"),
            ("电力通信", "opinions.category.power"),
            ("人居环境", "opinions.category.environment"),
            ("产业发展", "opinions.category.industry"), ("教育", "opinions.category.education"),
            ("医疗卫生", "opinions.category.health"), ("社会保障", "opinions.category.welfare"),
            ("土地林权", "opinions.category.land"), ("文化体育", "opinions.category.culture"),
        ),
    ),
    ReportChart(
        slug="handling", name="群众意见办理情况", unit="条",
        bars=(
            ("当场答复", "opinions.on_spot"), ("办结", "opinions.closed"),
            ("解释说明", "opinions.cannot_do"), ("正在办理", "opinions.open"),
        ),
    ),
    ReportChart(
        slug="suggestions", name="代表建议答复情况", unit="件",
        bars=(
            ("已经解决", "suggestions.class_a"), ("正在解决", "suggestions.class_b"),
            ("列入计划", "suggestions.class_c"), ("说明解释", "suggestions.class_d"),
        ),
    ),
    ReportChart(
        slug="training", name="培训内容", unit="场次",
        bars=(
            ("法律法规", "training.law"), ("惠农政策", "training.policy"),
            ("实用技术", "training.practical"), ("代表之家制度", "training.home_rules"),
            ("党建学习", "training.party"),
        ),
    ),
    ReportChart(
        slug="disputes", name="矛盾纠纷化解结果", unit="起",
        bars=(
            ("书面协议", "disputes.written"), ("口头协议", "disputes.oral"),
            ("已化解，形式未注明", "disputes.form_not_stated"),
            ("正在调解", "disputes.open"), ("转介", "disputes.transferred"),
            ("调解不成", "disputes.failed"),
        ),
    ),
)  # fmt: skip
CHARTS_BY_SLUG = {chart.slug: chart for chart in CHARTS}


def nonzero_bars(chart: ReportChart, context: ReportContext) -> list[tuple[str, str, str]]:
    """Return (label, statistic code, number) for each bar with a known value other than 0."""
    inexact = {
        code for _, code in chart.bars if (counted := context.values.get(code)) and counted.unfilled
    }
    bars = [
        (name, code, number_of(code, "", context))
        for name, code in chart.bars
        if code not in inexact
    ]
    return [(name, code, number) for name, code, number in bars if number and number != "0"]


def with_chart(draft: Draft, chart: ReportChart, after: int, context: ReportContext) -> Draft:
    """Insert the chart at the end of the section that starts at paragraph `after`."""
    at = end_of_section(draft, after)
    inserted = tuple(_paragraphs(chart, context))
    return replace(draft, paragraphs=draft.paragraphs[:at] + inserted + draft.paragraphs[at:])


def redraw_charts(draft: Draft, context: ReportContext) -> Draft:
    """Rebuild each chart from current values; a bar omitted as 0 may reappear."""
    drawn = {paragraph.text for paragraph in draft.paragraphs if paragraph.kind == BAR}
    titles = {
        _title(chart): chart
        for chart in CHARTS
        if _title(chart) in drawn and nonzero_bars(chart, context)
    }
    paragraphs: list[Paragraph] = []
    chart = None
    for paragraph in draft.paragraphs:
        if paragraph.kind != BAR or "\t" not in paragraph.text:
            chart = titles.get(paragraph.text) if paragraph.kind == BAR else None
            paragraphs += _paragraphs(chart, context) if chart else [paragraph]
        elif chart is None:
            paragraphs.append(paragraph)
    return Draft(tuple(paragraphs))


def end_of_section(draft: Draft, after: int) -> int:
    ends = [n for n, p in enumerate(draft.paragraphs) if n > after and _ends_a_section(p)]
    return min(ends, default=len(draft.paragraphs))


def _ends_a_section(paragraph: Paragraph) -> bool:
    back_matter = {"attachment", "issuer", "issued_on", "annex", "annex_title", "imprint"}
    return paragraph.level is not None or paragraph.kind in back_matter


def _paragraphs(chart: ReportChart, context: ReportContext) -> Iterator[Paragraph]:
    yield Paragraph(BAR, (_title(chart),))
    for name, code, number in nonzero_bars(chart, context):
        yield Paragraph(BAR, (f"{name}\t", chip(code, number)))


def _title(chart: ReportChart) -> str:
    return f"{chart.name}（{chart.unit}）"
