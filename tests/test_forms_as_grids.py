"""A Word form goes through its grid to a signed file, and to one paper for each deputy."""

import argparse
import io
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from django.db import transaction
from django.test import Client
from docx.document import Document
from lxml import html

from daibiao.core.people.models import Mandate, Person, Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import District, Township
from daibiao.core.registers.actions import save
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.lib.periods import Period
from daibiao.ops.commands import report as command
from daibiao.papers.reports.facts.own_columns import own_columns
from daibiao.papers.reports.facts.scope import SUBJECT_MODELS, ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.scopes.paper_scope import subjects_of
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns
from daibiao.papers.reports.tests.drafting import retype
from daibiao.papers.reports.tests.word_files import add_table, document_of
from daibiao.records.homes.models import Reception
from daibiao.records.matters.models import Suggestion
from daibiao.text.documents.reader import read
from tests.support.builders import OPERATOR, an_account
from tests.support.example_town import load_example_town
from tests.support.paper_page import PaperPage
from tests.support.word_templates import parts_of
from tests.test_word_templates import client_of, leave_all, press, sign, start

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
NOTES = (
    "填表说明：少于4次的请附300字以内的说明，建议分<A>、<B>两类。",
    "此表一式2份，电子版在 http://rd.example.cn/tb 上传。联系电话：13900001234",
    "来源：县人大常委会办公室",
)
SCORES = [f"{name}代表之家 · 自评分" for name in ("柳溪镇", "茶山村", "东岭村")]


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    return load_example_town(with_more_registers=True)


@pytest.fixture
def clerk(town: Township) -> Iterator[Client]:
    with transaction.atomic():
        yield client_of(Role.CLERK, town)
        transaction.set_rollback(True)


def saved(document: Document) -> bytes:
    file = io.BytesIO()
    document.save(file)
    return file.getvalue()


def homes_form() -> bytes:
    document = document_of("2026年代表之家情况统计表")
    rows = (
        "序号|名称|接待情况||自评分\n||接待日（次）|接待群众（人次）|\n1|柳溪镇代表之家|||\n"
        "2|茶山村代表之家|||\n3|东岭村代表之家|||\n4||||\n合计||||"
    )
    add_table(document, rows, (0, 0, 1, 0), (0, 1, 1, 1), (0, 2, 0, 3), (0, 4, 1, 4), (6, 0, 6, 1))
    for note in NOTES:
        document.add_paragraph(note)
    return saved(document)


def deputy_card() -> bytes:
    document = document_of("镇人大代表履职登记表（2026年度）")
    rows = (
        "姓名||性别|\n出生年月||家住|\n提出建议件数||特长|\n填表日期||审核人|周明远\n"
        "主席团意见|（盖章）  年  月  日||"
    )
    add_table(document, rows, (4, 1, 4, 3))
    return saved(document)


def cell(clerk: Client, report: Report, heading: str) -> str:
    """Return the span of the cell behind this label, or of the one named as `row · column`."""
    label, _, column = heading.partition(" · ")
    rows = PaperPage(clerk, report).rows
    if column:
        return next(row.span for row in rows if label in row.before and row.heading == column)
    return next(row.span for row in rows if row.before.endswith(f"{label}\t"))


def type_into(clerk: Client, report: Report, words_by_heading: dict[str, str]) -> None:
    for heading, words in words_by_heading.items():
        press(clerk, report, "type", span=cell(clerk, report, heading), words=words)


def link(clerk: Client, report: Report, heading: str, to: str) -> Any:
    """Send the pane's form for the blank under this heading, which may link its whole column."""
    page = PaperPage(clerk, report)
    card = page.part("place/", at=f"value-{cell(clerk, report, heading)}")
    (span,) = html.fromstring(card.text).xpath("//form[.//select[@name='link']]/*[@name='span']")
    return press(clerk, report, "link", span=span.value, link=to)


def link_list(clerk: Client, report: Report, to: str) -> Any:
    """Link the column 自评分 of the list of homes."""
    return press(clerk, report, "list", index=0, change="link", column=4, value=to)


def rows_in(report: Report) -> list[str]:
    return draft_of_report(report).text.replace("\t", "|").split("\n")


def test_a_list_is_signed_with_its_totals_and_every_other_word_as_it_was(clerk: Client) -> None:
    report = start(clerk, homes_form())
    assert rows_in(report)[5:8] == ["3|东岭村代表之家|2|27|", "4||||", "合计||6|66|"]
    link_list(clerk, report, "hand")
    type_into(clerk, report, dict(zip(SCORES, ("90", "80", "70"), strict=True)))
    assert rows_in(report)[7] == "合计||6|66|240"
    retype(report, "\t70", "\t75")
    PaperPage(clerk, report).followed_pane()
    report.refresh_from_db()
    assert rows_in(report)[7] == "合计||6|66|245"

    text = read(clerk.get(f"{sign(clerk, report)}export/docx/").content)
    assert "4\t\n合计\t\t6\t66\t245\n" in text
    assert text.endswith("\n".join(NOTES) + "\n")


def test_a_total_follows_the_records_and_a_written_one_that_differs_is_an_error(
    clerk: Client, town: Township
) -> None:
    report = start(clerk, homes_form())
    link_list(clerk, report, "hand")
    reception = Reception.objects.filter(event__township=town).earliest("pk")
    reception.visitors = (reception.visitors or 0) + 4
    save(row=reception, township=town.pk, by=OPERATOR)
    PaperPage(clerk, report).followed_pane()
    report.refresh_from_db()
    assert rows_in(report)[7] == "合计||6|70|__"

    type_into(clerk, report, {"合计 · 自评分": "12"} | dict.fromkeys(SCORES, "3"))
    assert review_of(report).counts.differing == 1
    assert "这一列加起来是9" in clerk.get(f"/report/{report.pk}/side/").text


def test_a_column_is_linked_once(clerk: Client) -> None:
    report = start(clerk, homes_form())
    link_list(clerk, report, "figure:opinions.received")
    assert [row.rpartition("|")[2] for row in rows_in(report)[3:8]] == ["4", "4", "4", "", "12"]
    link_list(clerk, report, "column:village")
    assert rows_in(report)[4].endswith("|茶山村")
    assert rows_in(report)[7].endswith("|")
    answer = link_list(clerk, report, "column:birth")
    assert answer.status_code == 422


def test_only_what_is_linked_or_said_to_hold_for_all_reaches_the_others(clerk: Client) -> None:
    first = Person.objects.get(name="周明远")
    report = start(clerk, deputy_card(), each="deputy", subject=f"deputies:{first.pk}")
    assert rows_in(report)[1:3] == ["姓名|周明远|性别|男", "出生年月|1974年3月|家住|__"]
    link(clerk, report, "家住", "column:village")
    type_into(clerk, report, {"特长": "1982年2月学会木工", "填表日期": "2026年12月20日"})
    link(clerk, report, "填表日期", "all")

    files = parts_of(b"".join(clerk.get(f"/report/{report.pk}/export/zip/")))
    assert len(files) == 52
    other = next(read(file) for name, file in files.items() if "吴雪琴（空1处）" in name)
    assert other.replace("\t", "|").split("\n")[1:6] == [
        "姓名|吴雪琴|性别|女",
        f"出生年月|1984年12月|家住|{Person.objects.get(name='吴雪琴').village}",
        "提出建议件数|1|特长",
        "填表日期|2026年12月20日|审核人|周明远",
        "主席团意见|（盖章）  年  月  日||",
    ]


def test_a_column_that_the_first_deputy_lacks_is_filled_for_the_others(clerk: Client) -> None:
    document = document_of("代表登记表")
    add_table(document, "姓名||提出的建议|")
    first = Person.objects.get(name="周明远")
    report = start(clerk, saved(document), each="deputy", subject=f"deputies:{first.pk}")
    leave_all(clerk, report)
    papers = [paper for paper, _ in clerk.get(f"/report/{report.pk}/each/").context["papers"]]
    texts = {paper.subject.name: paper.draft.text for paper in papers}
    assert texts["吴雪琴"].endswith(Suggestion.objects.get(lead__name="吴雪琴").title)
    assert not any(paper.open for paper in papers)


def test_a_card_follows_its_subject_and_can_be_signed(clerk: Client) -> None:
    report = start(clerk, deputy_card(), each="deputy")
    other = Person.objects.get(name="吴雪琴")
    sent = {"version": report.version, "subject": f"deputies:{other.pk}", "span": "office"}
    clerk.post(f"/report/{report.pk}/scope/", sent)
    report.refresh_from_db()
    assert rows_in(report)[1:3] == ["姓名|吴雪琴|性别|女", "出生年月|1984年12月|家住|__"]
    leave_all(clerk, report)
    edition = sign(clerk, report)
    assert clerk.get(edition).status_code == 200
    assert "提出建议件数\t1\t" in read(clerk.get(f"{edition}export/docx/").content)


@pytest.mark.parametrize(("role", "gets_it"), [(Role.PRESIDIUM, True), (Role.COUNTY, False)])
def test_a_telephone_goes_only_to_who_may_see_it(
    clerk: Client, town: Township, role: Role, *, gets_it: bool
) -> None:
    Person.objects.filter(name="吴雪琴").update(phone="13912345678")
    subject = Subject(SubjectKind.DEPUTY, Person.objects.get(name="吴雪琴").pk - town.pk)
    by = author_of(an_account(role, town))
    columns = SubjectColumns(ReportFacts(ReportScope(town, Period.year(2026))), by)
    assert (columns.chip(subject, "phone") is not None) == gets_it
    assert columns.chip(subject, "id_number") is None


@pytest.mark.parametrize(
    ("year", "options", "number"), [(2026, [], 57), (2026, ["--renew"], 52), (2025, [], 52)]
)
def test_written_numbers_are_renewed_for_an_earlier_year_or_on_request(
    town: Township, tmp_path: Path, year: int, options: list[str], number: int
) -> None:
    given, out = tmp_path / "小结.docx", tmp_path / "out.docx"
    document_of(f"柳溪镇{year}年人大工作小结", "全镇共有各级人大代表57名。", NOTES[2]).save(
        str(given)
    )
    parser = argparse.ArgumentParser()
    command.add_arguments(parser)
    arguments = [str(given), "--town", town.code, "--year", "2026", "-o", str(out), *options]
    command.run(parser.parse_args(arguments))
    assert read(out) == f"柳溪镇2026年人大工作小结\n全镇共有各级人大代表{number}名。\n{NOTES[2]}\n"


@pytest.mark.parametrize("kind", SUBJECT_MODELS)
def test_every_column_of_every_subject_can_be_asked_for(town: Township, kind: SubjectKind) -> None:
    """Under each of its labels, a list gets the value that the record has, or stays blank."""
    district = District.objects.create(township=town, number=99, seats=3)
    Mandate.objects.filter(person__township=town).update(district=district)
    facts = ReportFacts(ReportScope(town, Period.year(2026)))
    columns, written = SubjectColumns(facts, OPERATOR), set()
    for one in [one for one in subjects_of(town) if one.kind is kind][:5]:
        for name, column in own_columns(kind).items():
            value = columns.chip(Subject(kind, one.row - town.pk), name)
            for label in column.labels:
                edits = columns.edits(f"序号\t对象\t{label}\n1\t{one.label}\t__")
                assert [edit.text for edit in edits] == [value.text if value else "__"], label
            written.add(value.text if value else "")
    assert ("第99选区" in written) == (kind is SubjectKind.DEPUTY)
    assert not any(re.search(r"None|<|object|\w+\.[A-Z]", words) for words in written)
