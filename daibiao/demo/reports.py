"""Demo reports of the main town: drafts, a published report and a table for the county."""

from datetime import date

from daibiao.core.places.queries import period_of
from daibiao.demo.builder import CLOSING, DemoBuilder
from daibiao.demo.dates import MIN_MONTHS_OF_A_FULL_YEAR, demo_date, shifted_year
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.lib.sheets.table import CellFormat, SheetColumn, SheetRow, SheetTable, write
from daibiao.papers.reports.actions import add_chart, dress_report, save_text
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import parse_file, plain_document
from daibiao.papers.reports.editing.paragraph_edits import ParagraphDecision, decide
from daibiao.papers.reports.export.letterhead import ReportLetterhead
from daibiao.papers.reports.export.word_files import store_upload
from daibiao.papers.reports.filling import sample_template
from daibiao.papers.reports.queries import draft_of_report, spans
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.caveats import caveats_of
from daibiao.papers.reports.signing.publishing import publish
from daibiao.papers.reports.signing.sign_off import SignOff, sign_off

QUARTERS = ("q1", "q2", "q3", "q4")
ASKED = (
    ("会议", "召开人代会", "次"),
    ("会议", "召开主席团会议", "次"),
    ("监督", "听取专项工作报告", "项"),
    ("监督", "组织视察", "次"),
    ("监督", "开展执法检查", "次"),
    ("代表建议", "收到代表建议", "件"),
    ("代表建议", "办结代表建议", "件"),
    ("代表工作", "举办培训", "场次"),
    ("代表工作", "接待选民", "人次"),
    ("代表工作", "走访群众", "户次"),
    ("代表工作", "化解矛盾纠纷", "起"),
)

REPORT_TEMPLATE = """{town}人大{year}年上半年做了这些事
一、听大家说
上半年，收集群众意见建议XX条，代表走访群众XX户次。
二、学习
组织培训XX场次。
"""


def generate_report(builder: DemoBuilder, written: int) -> None:
    """Two reports of the year, one ready to be sent, a quarter's bulletin and a filled sample."""
    year, sent = shifted_year(written), demo_date(written, 12, 22)
    period = period_of(builder.town, year)
    *_, quarter = (
        span
        for span in spans(builder.town, year, period)
        if span.key in QUARTERS and span.period.last < period.last
    )
    bulletin = ReportStart(
        township=builder.town, year=year, period=quarter.period, span=quarter, form="bulletin"
    )
    start_report(start=bulletin, by=builder.by)
    _fill_file(builder, year, "县人大乡镇工作统计表", build_county_workbook())
    full_year = year if period.last.month >= MIN_MONTHS_OF_A_FULL_YEAR else year - 1
    sample = sample_template.sample_file(builder.town.name, full_year)
    _fill_file(builder, full_year, sample_template.NAME, sample)
    speech = ReportStart(township=builder.town, year=year, period=period, form="presidium")
    start_report(start=speech, by=builder.by)
    briefing = ReportStart(township=builder.town, year=year, period=period, form="briefing")
    report = start_report(start=briefing, by=builder.by)
    after = next(
        n for n, p in enumerate(draft_of_report(report).paragraphs) if "四、" in str(p.pieces[0])
    )
    add_chart(report=report, version=report.version, slug="opinions", after=after, by=builder.by)
    decide(
        report=report,
        version=report.version,
        decision=ParagraphDecision("accept_all"),
        by=builder.by,
    )
    # Save once more, so that the first visitor is not offered to undo the chart.
    draft = draft_of_report(report)
    save_text(report=report, version=report.version, draft=draft, by=builder.by)
    dress = ReportLetterhead(
        mark=f"{builder.town.name}人民代表大会文件",
        number=f"青人〔{year}〕12号",
        copies_to="镇党委，镇人民政府。",
        printed_by=f"{builder.town.name}人大办公室",
        printed_on=f"{format_day(sent)}印发",
    )
    dress_report(report=report, dress=dress, by=builder.by)


def _fill_file(builder: DemoBuilder, year: int, name: str, content: bytes) -> None:
    upload = parse_file(content)
    start = ReportStart(
        township=builder.town,
        year=year,
        period=period_of(builder.town, year),
        name=name,
        template=upload.document,
        word_file=store_upload(upload, upload.text),
        only_fills=True,
    )
    start_report(start=start, by=builder.by)


def generate_heard_report(builder: DemoBuilder, written: int) -> None:
    """Sign off the presidium's report on that year, which the next January's session heard."""
    year = shifted_year(written)
    period = period_of(builder.town, year)
    start = ReportStart(township=builder.town, year=year, period=period, form="presidium")
    report = start_report(start=start, by=builder.by)
    decide(
        report=report,
        version=report.version,
        decision=ParagraphDecision("accept_all"),
        by=builder.by,
    )
    review = review_of(report)
    read = [one.identity for one in review.unseen_cases]
    read += [caveat.identity for caveat in caveats_of(report, review)]
    sign_off(report=report, wish=SignOff(version=report.version, accepted=read), by=builder.by)


def build_county_workbook() -> bytes:
    """An empty table as a county sends it round."""
    columns = (
        SheetColumn(heading="类别", width=12),
        SheetColumn(heading="项目", width=26),
        SheetColumn(heading="单位", width=8),
        SheetColumn(heading="数量", cell_format=CellFormat.NUMBER, width=12),
        SheetColumn(heading="备注", width=20),
    )
    rows = [SheetRow(cells=(*asked, None, None)) for asked in ASKED]
    lines = ("填报单位：　　　　　　　填报日期：",)
    title = "云川县乡镇人大工作情况统计表"
    return write(SheetTable(tab="附表1", title=title, lines=lines, columns=columns, rows=rows))


def generate_published_report(builder: DemoBuilder, year: int) -> None:
    """Sign off a short half-year report and publish it on the homes' public pages."""
    report_year, today = shifted_year(year), demo_date(year, *CLOSING)
    period = Period(date(report_year, 1, 1), min(date(report_year, 6, 30), today))
    text = REPORT_TEMPLATE.format(town=builder.town, year=report_year)
    start = ReportStart(
        township=builder.town, year=report_year, period=period, template=plain_document(text)
    )
    report = start_report(start=start, by=builder.by)
    edition = sign_off(report=report, wish=SignOff(version=report.version), by=builder.by)
    publish(edition=edition, on=min(date(report_year, 7, 8), today), by=builder.by)
