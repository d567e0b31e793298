"""A draft follows the records wherever it is read; a signed text and a person's number do not."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.papers.reports.actions import TargetGone, take_back
from daibiao.papers.reports.assistant.returned_texts import TextOrigin, apply_changes, compare_file
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.signing.sign_off import SignOff, sign_off
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import (
    TITLE,
    YEAR,
    of_deputy,
    recorded_town,
    template,
    town,
)
from daibiao.papers.reports.tests.word_files import edited_in_word
from daibiao.records.matters.models import Suggestion
from daibiao.text.documents.reader import read
from tests.support.builders import OPERATOR, an_account
from tests.support.word_templates import parts_of

__all__ = ["recorded_town", "town"]
pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.fixture
def clerk(town: Township) -> Client:
    return client_of(Role.CLERK, town)


@pytest.fixture
def report(town: Township) -> Report:
    report = template(ReportScope(town, YEAR), f"{TITLE}全年共收到代表建议XX件。")
    assert text_of(report).endswith("建议4件。")
    return report


def add_suggestion(town: Township, title: str = "修水塔") -> None:
    lead = Person.objects.get(township=town, name="周林")
    row = Suggestion(township=town, title=title, lead=lead, received_on=date(2025, 6, 1))
    save(row=row, township=town.pk, by=OPERATOR)


@pytest.mark.parametrize("page", ["", "side/", "sign-off/"])
def test_each_page_of_a_draft_has_todays_numbers_and_lists_what_moved(
    clerk: Client, report: Report, town: Township, page: str
) -> None:
    add_suggestion(town)
    shown = clerk.get(f"/report/{report.pk}/{page}").text
    assert 'was">4件' in shown
    assert 'now">5件' in shown
    assert "撤回" not in shown
    assert Report.objects.get(pk=report.pk).document == report.document
    clerk.post(f"/report/{report.pk}/follow/")
    report.refresh_from_db()
    assert text_of(report).endswith("建议5件。")
    assert 'was">4件' in clerk.get(f"/report/{report.pk}/{page}").text


def test_a_text_that_was_only_shown_is_signed_unless_the_records_moved_again(
    clerk: Client, report: Report, town: Township
) -> None:
    address = f"/report/{report.pk}/sign-off/"

    def shown() -> dict[str, object]:
        context = clerk.get(address).context
        accepted = [one.identity for one in context["caveats"]]
        return {"version": context["report"].version, "accepted": accepted}

    add_suggestion(town)
    seen = shown()
    add_suggestion(town, "修水窖")
    assert (clerk.post(address, seen).status_code, report.editions.count()) == (422, 0)
    add_suggestion(town, "修水渠")
    clerk.post(address, shown())
    assert from_stored(report.editions.get().paragraphs).text.endswith("建议7件。")


def test_any_reader_exports_todays_numbers_and_the_writer_still_sees_what_moved(
    clerk: Client, report: Report, town: Township
) -> None:
    reader, edited = client_of(Role.COUNTY, town), (report.edited_by, report.edited_at)
    for number in (5, 6):
        add_suggestion(town, f"修{number}号水塔")
        assert f"建议{number}件" in reader.get(f"/report/{report.pk}/export/txt/").text
    shown = clerk.get(f"/report/{report.pk}/").text
    assert 'was">4件' in shown
    assert 'now">6件' in shown
    report.refresh_from_db()
    assert (report.edited_by, report.edited_at) == edited
    with pytest.raises(TargetGone):
        take_back(report=report, version=report.version, by=OPERATOR)


def test_a_draft_that_is_up_to_date_is_not_written(clerk: Client, report: Report) -> None:
    clerk.get(f"/report/{report.pk}/")
    assert Report.objects.get(pk=report.pk).version == report.version


def test_an_edit_that_came_in_between_is_followed_too(report: Report, town: Township) -> None:
    same = Report.objects.get(pk=report.pk)
    add_suggestion(town)
    follow_records(same)
    add_suggestion(town, "修水窖")
    follow_records(report)
    assert text_of(report).endswith("建议6件。")


def test_a_signed_text_stays_until_it_is_corrected(
    clerk: Client, report: Report, town: Township
) -> None:
    address = f"/report/{report.pk}/"
    caveats = [one.identity for one in clerk.get(f"{address}sign-off/").context["caveats"]]
    sign_off(report=report, wish=SignOff(version=report.version, accepted=caveats), by=OPERATOR)
    add_suggestion(town)
    assert "按台账更正" in clerk.get(f"{address}side/").text
    assert "建议4件" in clerk.get(f"{address}export/txt/").text
    clerk.post(f"{address}refresh/", {"version": report.version})
    assert "建议5件" in clerk.get(f"{address}export/txt/").text
    assert "建议4件" in clerk.get(f"{address}editions/1/export/txt/").text


def test_a_number_that_a_person_changed_stays_and_is_named_before_an_export(
    clerk: Client, report: Report
) -> None:
    address = f"/report/{report.pk}/"
    file = edited_in_word(clerk.get(f"{address}export/docx/").content, {"建议4件": "建议20件"})
    changes = compare_file(report, file, TextOrigin()).changes
    apply_changes(report=report, version=report.version, changes=changes, by=OPERATOR)
    assert "台账里现在是“4件”" in clerk.get(f"{address}export/txt/").text
    assert "建议20件" in clerk.get(f"{address}export/txt/?anyway").text
    clerk.post(f"{address}refresh/", {"version": report.version})
    assert "建议4件" in clerk.get(f"{address}export/txt/").text


def test_the_first_of_the_papers_for_each_follows_like_the_others(
    clerk: Client, town: Township
) -> None:
    report = template(of_deputy(town, "周林"), "述职报告\n本人提出建议XX件。")
    clerk.post(f"/report/{report.pk}/each/", {"kind": "deputy"})
    add_suggestion(town)
    files = parts_of(b"".join(clerk.get(f"/report/{report.pk}/export/zip/")))
    assert "建议3件" in next(read(file) for name, file in files.items() if "周林" in name)


@pytest.mark.parametrize("name", ["新的.txt", "新的.xlsx"])
def test_a_file_is_not_dropped_for_a_saved_template(
    clerk: Client, town: Township, name: str
) -> None:
    saved = Template.objects.create(
        township=town, name="旧的", document=dump_document(plain_document(f"{TITLE}代表XX名。"))
    )
    sent = {"source": saved.pk, "file": SimpleUploadedFile(name, "总结".encode())}
    assert "请只留一样" in clerk.post("/report/new/?year=2025", sent).text
    assert not Report.objects.exists()


def test_a_paper_drafted_from_the_records_follows_them(clerk: Client, town: Township) -> None:
    start = ReportStart(township=town, year=2025, period=YEAR, form="suggestions")
    report = start_report(start=start, by=OPERATOR)
    assert "建议4件" in text_of(report)
    add_suggestion(town)
    text = clerk.get(f"/report/{report.pk}/export/txt/?anyway").text
    assert "建议5件" in text
