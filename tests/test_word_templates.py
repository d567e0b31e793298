"""Word templates go from 填一份模板 to a signed file that is still the clerk's own."""

import argparse
import io
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.actions import save
from daibiao.figures.codes import subject_of
from daibiao.office.dossier import counts
from daibiao.office.dossier.queries import dossier_of, mandates_of
from daibiao.ops.commands import report as command
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.drafts.draft import BODY, Paragraph
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.export.word_files import read_word_file
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.value_rows import ValueState
from daibiao.records.matters.models import Suggestion
from daibiao.text.documents.reader import parse_document, read
from daibiao.text.documents.word_cleaning import without_hidden_content
from tests.support.builders import OPERATOR, an_account
from tests.support.example_town import load_example_town
from tests.support.paper_page import PaperPage
from tests.support.word_templates import canonical, package, parts_of, run, schema_faults

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TEMPLATES = Path(__file__).parent / "samples/templates"
COUNTED = {
    "出席镇人代会": counts.SESSIONS,
    "参加学习培训": counts.TRAININGS,
    "参加视察调研": counts.INSPECTIONS,
    "参加代表活动": counts.ACTIVITIES,
    "入户走访": counts.VISITS,
    "收集群众意见": counts.OPINIONS,
}
BRIEFING = Path(__file__).parents[1] / "examples/liuxi/briefing-template.txt"


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    return load_example_town(with_more_registers=True)


@pytest.fixture
def clerk(town: Township) -> Iterator[Client]:
    with transaction.atomic():
        yield client_of(Role.CLERK, town)
        transaction.set_rollback(True)


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


def start(clerk: Client, content: bytes, each: str = "", **fields: str) -> Report:
    sent = {"source": "file", "file": SimpleUploadedFile("模板.docx", content), "span": "office"}
    assert clerk.post("/report/new/?year=2026", sent | fields).status_code == 302
    if each:
        clerk.post(f"/report/{Report.objects.latest('pk').pk}/each/", {"kind": each})
    return Report.objects.latest("pk")


def press(clerk: Client, report: Report, verb: str, **fields: Any) -> Any:
    answer = PaperPage(clerk, report).edit(verb, **fields)
    report.refresh_from_db()
    return answer


def leave_all(clerk: Client, report: Report) -> None:
    spans = (row.span for row in review_of(report).rows if row.state is ValueState.OPEN)
    press(clerk, report, "leave", span=" ".join(spans))


def sign(clerk: Client, report: Report) -> str:
    """Return the address of the edition."""
    page = PaperPage(clerk, report)
    page.settle_all()
    answer = page.sign(source="财政所")
    assert answer.status_code == 302, answer.context["why"]
    report.refresh_from_db()
    return str(answer["Location"])


def test_a_countys_form_is_signed_in_its_own_format(clerk: Client) -> None:
    given = (TEMPLATES / "county-form.docx").read_bytes()
    report = start(clerk, given)
    assert not PaperPage(clerk, report).can_be_signed
    leave_all(clerk, report)
    PaperPage(clerk, report).settle_all()
    assert "照原样留空" in clerk.get(f"/report/{report.pk}/sign-off/").text
    edition = sign(clerk, report)
    signed = clerk.get(f"{edition}export/docx/").content
    text = read(signed)
    assert "走访群众128户次" in text
    assert "组织4名代表" in text
    assert "茶山村代表之家\t2\t22\t4\n合计\t6\t66\t12\n" in text
    assert "□是　□否" in text
    cleaned = without_hidden_content(given).package
    assert canonical(signed, with_words=False) == canonical(cleaned, with_words=False)
    assert not [*schema_faults(signed)]

    draft = draft_of_report(report).spliced(3, 3, [Paragraph(BODY, ("定稿以后另写的一段。",))])
    save_text(report=report, version=report.version, draft=draft, by=OPERATOR)
    assert clerk.get(f"{edition}export/docx/").content == signed
    own_file = read(clerk.get(f"/report/{report.pk}/export/docx/").content)
    assert "另写的一段" in own_file
    assert "茶山村代表之家\t2\t22\t4\n合计\t6\t66\t12\n" in own_file
    assert "另写的一段" in read(
        clerk.get(f"/report/{report.pk}/export/docx/?layout=standard").content
    )


def test_a_headers_blanks_are_rows_and_are_filled_in_the_header(clerk: Client) -> None:
    report = start(clerk, (TEMPLATES / "summary.docx").read_bytes())
    term, session = [row for row in review_of(report).rows if row.state is ValueState.OPEN][-2:]
    press(clerk, report, "type", span=session.span, words="九")
    press(clerk, report, "choose", choice=f"{term.span} {term.first_key}")
    filled = clerk.get(f"/report/{report.pk}/export/docx/?anyway=1").content
    assert parse_document(filled).lost[0].words == "柳溪镇第十九届人大第九次会议材料之五"
    standard = clerk.get(f"/report/{report.pk}/export/docx/?anyway=1&layout=standard").content
    assert "材料之五" not in read(standard)


@pytest.mark.parametrize("mark", ["    ", "　　", "【XX】", "（  ）", None])
def test_any_kind_of_blank_is_filled_like_xx(clerk: Client, mark: str | None) -> None:
    text = BRIEFING.read_text(encoding="utf-8")
    title, _, body = text.partition("\n")
    other = f"{title}\n{body.replace('XX', mark or '')}".encode()
    report = start(clerk, other if mark else (TEMPLATES / "underlined-spaces.docx").read_bytes())
    assert draft_of_report(report).text == draft_of_report(start(clerk, text.encode())).text
    assert not review_of(report).open


def test_a_blank_stays_left_through_edits_and_can_be_opened_again(clerk: Client) -> None:
    report = start(clerk, "汇报\n订报刊XX份，装路灯XX盏。\n签字：________".encode())
    papers, lamps, signature = review_of(report).rows
    press(clerk, report, "leave", span=f"{lamps.span} {signature.span}")
    press(clerk, report, "type", span=papers.span, words="1200")
    assert [place.text for place in review_of(report).left] == ["XX盏", "________"]
    press(
        clerk,
        report,
        "reopen",
        span=next(row.span for row in review_of(report).rows if row.words == "XX盏"),
    )
    assert [place.text for place in review_of(report).open] == ["XX盏"]


def test_the_file_keeps_no_masked_number_and_goes_only_to_who_may_read_it(
    clerk: Client, town: Township
) -> None:
    body = "".join(
        f"<w:p>{run(line)}</w:p>" for line in ("汇报", "证号620102199003071233，已核实。")
    )
    report = start(clerk, package(body, footer=f"<w:p>{run('联系电话13912345678')}</w:p>"))
    assert b"19900307" not in b"".join(parts_of(read_word_file(report) or b"").values())
    url = f"/report/{report.pk}/export/docx/?anyway=1"
    assert b"13912345678" in parts_of(clerk.get(url).content)["word/footer.xml"]
    page = client_of(Role.COUNTY, town).get(f"{url}&town={town.code}")
    assert "按公文版式导出" in page.text


def a_word_template() -> bytes:
    lines = (TEMPLATES / "deputy-report.txt").read_text(encoding="utf-8").splitlines()
    return package("".join(f"<w:p>{run(line, '<w:b/>')}</w:p>" for line in lines))


def test_one_template_gives_each_deputy_the_counts_of_their_own_record(
    clerk: Client, town: Township
) -> None:
    report = start(clerk, a_word_template(), each="deputy")
    PaperPage(clerk, report).type("XX份", "7")
    report.refresh_from_db()
    rows = [row for row in review_of(report).rows if row.suggestion or "领衔" in row.before]
    press(clerk, report, "choose", choice=[f"{row.span} {row.first_key}" for row in rows])
    first, *others = (one for one, _ in clerk.get(f"/report/{report.pk}/each/").context["papers"])
    left_open = [
        "我出席镇人代会XX次",
        "参加学习培训XX次",
        "参加视察调研XX次",
        "参加代表活动XX次",
        "收集群众意见XX条",  # behind 走访 it may be of the visits alone
    ]
    assert (len(others), first.open_words()) == (51, left_open)
    assert all(one.open_words() == [*left_open, "我还为村里订了报刊XX份"] for one in others)

    files = parts_of(b"".join(clerk.get(f"/report/{report.pk}/export/zip/")))
    period = period_of(town, 2026)
    template = without_hidden_content(a_word_template()).package
    for paper, file in zip((first, *others), files.values(), strict=True):
        person = Person.objects.get(pk=paper.subject.row)
        record, text = dossier_of(person, period, mandates_of(person, period.last)), read(file)
        assert text.count(person.name) == 2
        for words, count in COUNTED.items():
            assert f"{words}{count.of(record)}" in text or f"{words}XX" in text
        assert f"领衔提出建议{counts.LED.of(record)}件" in text
        assert canonical(file, with_words=False) == canonical(template, with_words=False)


def test_copies_share_their_date_and_are_signed_again_after_a_correction(clerk: Client) -> None:
    text = (
        "述职报告\n述职人：XXX\n我领衔提出建议XX件。\n"
        "我走访选民XX户次，收集群众意见XX条。\nXXXX年XX月XX日"
    )
    page = PaperPage(clerk, start(clerk, text.encode(), each="deputy"))
    assert [one for one in page.row("XX条").offers if not subject_of(one.fact.key)] == []
    page.press("XX条", "照原样留着")
    while blank := next((one.row for one in page.todos if one.row), None):
        words = blank.suggestion or ("1月5日" if "日" in blank.words else "2027")
        page.edit("type", span=blank.span, words=words)
    sign(clerk, page.report)
    assert {
        from_stored(one).paragraphs[-1].text for _, one in page.report.editions.get().copies
    } == {"2027年1月5日"}

    moved = Suggestion.objects.get(lead__name="吴雪琴")
    moved.lead = Person.objects.get(name="马成栋")
    save(row=moved, township=moved.township_id, by=OPERATOR)
    assert "定稿后变了2份" in page.followed_pane().text
    page.press(None, "按台账更正")
    assert page.sign(why="更正了领衔代表").status_code == 302
    assert "已定稿" in page.part("side/").text


@pytest.mark.parametrize(("kind", "name"), [("home", "XX代表之家"), ("group", "第X代表小组")])
def test_the_command_gives_each_what_it_gives_one(
    town: Township, tmp_path: Path, capsys: pytest.CaptureFixture[str], kind: str, name: str
) -> None:
    template = tmp_path / "模板.txt"
    body = "今年收集群众意见XX条，开展接待日XX次，开展活动XX次。全镇收到代表建议XX件。"
    template.write_text(f"{name}2026年工作总结\n{body}", encoding="utf-8")

    def report(*options: str) -> Any:
        parser = argparse.ArgumentParser()
        command.add_arguments(parser)
        town_options = ["--town", town.code, "--year", "2026", "--json"]
        command.run(parser.parse_args([str(template), *town_options, *options]))
        return json.loads(capsys.readouterr().out)

    papers = report("--each", kind, "-o", str(tmp_path / "各一份"))["papers"]
    assert len(papers) == 3
    for paper in papers:
        alone = report("--for", paper["name"], "-o", str(tmp_path / "一份.docx"))
        title, text = read(Path(paper["out"])).split()
        assert title == f"{paper['name']}2026年工作总结"
        assert text == read(Path(alone["out"])).split()[1]


def test_a_plan_without_a_heading_outlasts_the_replacing_of_last_years_events(
    clerk: Client,
) -> None:
    plan = "我们计划组织视察4次，举办培训6场次，新建代表之家1个。"
    text = f"柳溪镇2025年人大工作报告\n6月，组织15名代表视察了河西大桥。\n2026年，{plan}"
    page = PaperPage(clerk, start(clerk, text.encode()))
    page.edit("steer", decision="replace")
    assert ("河西大桥" in page.text, "计划" in page.text.rpartition("\n")[2]) == (False, True)


def test_a_name_that_was_filled_in_does_not_stay_beside_anothers_numbers(clerk: Client) -> None:
    report = start(clerk, a_word_template(), each="deputy")
    names = [f"{row.span} {row.first_key}" for row in review_of(report).rows if row.suggestion]
    press(clerk, report, "choose", choice=names)
    other = Person.objects.get(name="马成栋")
    sent = {"version": report.version, "subject": f"deputies:{other.pk}", "span": "office"}
    clerk.post(f"/report/{report.pk}/scope/", sent)
    report.refresh_from_db()
    assert [row.suggestion for row in review_of(report).rows if row.words == "XXX"] == ["马成栋"]
    assert "述职人：马成栋" in draft_of_report(report).text


@pytest.mark.parametrize("heading", ["领衔建议（件）", "领衔建议件数"])
def test_a_rows_first_cell_follows_the_subject(clerk: Client, heading: str) -> None:
    document, template = docx.Document(), io.BytesIO()
    document.add_paragraph("2026年度述职报告")
    table = document.add_table(2, 2)
    table.cell(0, 0).text, table.cell(0, 1).text = heading, "走访选民（户）"
    table.cell(1, 0).text = table.cell(1, 1).text = "XX"
    document.save(template)
    wrong, right = (f"deputies:{Person.objects.get(name=n).pk}" for n in ("周明远", "马成栋"))
    expected = draft_of_report(start(clerk, template.getvalue(), subject=right))
    report = start(clerk, template.getvalue(), subject=wrong)
    assert expected.paragraphs[-1].text[0].isdecimal()

    sent = {"version": report.version, "subject": right, "span": "office"}
    clerk.post(f"/report/{report.pk}/scope/", sent)

    report.refresh_from_db()
    assert draft_of_report(report).paragraphs == expected.paragraphs
