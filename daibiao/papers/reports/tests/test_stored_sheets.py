"""An Excel form that an upgrade made a paper gets its text when it is first opened."""

from datetime import date

import pytest
from django.utils import timezone

from daibiao.core.files.actions import copy_attachments
from daibiao.core.places.models import Township
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.export.word_files import store_word_file
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.small_town import recorded_town, town
from tests.support.builders import OPERATOR
from tests.support.county_forms import build_form
from tests.support.editor_json import tree_of
from tests.support.token_lines import tokens_of

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db
ROWS = "填报单位：\n项目|数量\n建议|\n代表|\n其他|\n比例|"
LINKS = {
    "B4": "suggestions.received",
    "B5": "deputies.township",
    "B6": "no.such",
    "B7": "sessions.attendance_rate",
}


def upgraded(town: Township, title: str | None, typed: dict[str, str]) -> Report:
    """Return a paper on 2025 as the migration leaves it; without a title its file is lost."""
    cells = {"linked": LINKS, "typed": typed}
    report = Report.objects.create(
        township=town,
        year=2025,
        first=date(2025, 1, 1),
        last=date(2025, 12, 31),
        name="县里的表",
        edited_at=timezone.now(),
        document=tree_of(Draft((Paragraph("title", ("县里的表",)),))),
        sheet_cells={key: [["Sheet", *one] for one in cells[key].items()] for key in cells},
    )
    if title:
        file = store_word_file(build_form(f"{title}\n{ROWS}", "xlsx"))
        copy_attachments(files=[file], row=report, township=town.pk, by=OPERATOR)
    return report


def opened(report: Report) -> Report:
    follow_records(report)
    return Report.objects.get(pk=report.pk)


def test_links_are_counted_and_a_typed_number_stands_above_one(town: Township) -> None:
    report = opened(upgraded(town, "2024年统计表", {"B5": "7"}))
    _, office, _, *rows = draft_of_report(report).paragraphs
    assert office.text == "填报单位：青山镇人大"
    assert [one.text for one in rows] == ["建议\t4", "代表\t7", "其他\t__", "比例\t100%"]
    assert tokens_of(rows[0]) == "建议\t【4#suggestions.received】"
    assert (report.name, report.year, report.sheet_cells) == ("县里的表", 2025, {})
    assert report.form_key
    assert opened(report).version == report.version


@pytest.mark.parametrize(
    ("title", "first", "last", "suggestions"),
    [
        ("2024年统计表", date(2024, 1, 1), date(2024, 12, 31), 2),
        ("第三季度统计表", date(2025, 7, 1), date(2025, 9, 30), 1),
    ],
)
def test_a_form_without_typed_numbers_is_on_the_period_of_its_title(
    town: Township, title: str, first: date, last: date, suggestions: int
) -> None:
    report = opened(upgraded(town, title, {}))
    assert (report.year, report.first, report.last) == (first.year, first, last)
    assert f"建议\t{suggestions}\n" in draft_of_report(report).text


def test_a_form_whose_file_is_lost_waits_for_it(town: Township) -> None:
    report = opened(upgraded(town, None, {}))
    assert (report.version, len(report.sheet_cells["linked"])) == (1, len(LINKS))
