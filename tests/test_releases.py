"""What each release stored opens today, and what the user docs show still works."""

import hashlib
import json
import re
import sqlite3
import tarfile
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import docx
import pytest
import time_machine
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection, transaction
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import Count, Sum
from django.test import Client, override_settings
from django.utils.html import strip_tags
from django_tasks_db.models import DBTaskResult, get_date_max
from pytest_django import DjangoDbBlocker

from daibiao.configuration import Configuration
from daibiao.core.audit.models import DatabaseIdentity
from daibiao.core.files.queries import files_of
from daibiao.core.people.models import Person, User
from daibiao.core.places.models import MaskAnswer
from daibiao.core.registers.actions import values_of
from daibiao.core.registers.former_values import column_on
from daibiao.core.registers.number_reading import unsealed_copy
from daibiao.figures.catalogue import FIGURES
from daibiao.lib.sheets import read_bytes
from daibiao.news.models import NewsItem
from daibiao.office.entries.decisions import records_of
from daibiao.ops.cli import main
from daibiao.ops.commands import COMMANDS
from daibiao.ops.unplaced_links import read_links
from daibiao.papers.reports.drafts.origins import has_origins
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.noted_stories import story_of
from daibiao.papers.reports.models import (
    Edition,
    FactSheet,
    KeptFinding,
    RecordNote,
    Report,
    StatedFact,
)
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoKind
from daibiao.papers.reports.signing.editions import is_seal_intact
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from daibiao.records.congress.models import Candidate
from daibiao.records.events.models import ON_LEAVE, Attendance, Event
from daibiao.records.matters.models import Opinion
from daibiao.records.money.models import Subsidy
from daibiao.records.supervision.models import FollowUp, Inspection, LivelihoodProject
from daibiao.records.supervision.replay import history_of
from daibiao.text.documents.docx import write as write_docx
from daibiao.text.prose.quantities.notation import OFFER_MARK
from tests.support.corrected_figures import expected_figures
from tests.support.county_forms import rows_in
from tests.support.databases import use_database
from tests.support.forms import open_form
from tests.support.imported_rows import imported_rows
from tests.support.paper_page import PaperPage
from tests.support.permission_walk import ADDRESSES
from tests.support.shared_samples import SAMPLES
from tests.support.surface import commands, keys_of, offered_to_programs

pytestmark = [pytest.mark.only_on("sqlite"), pytest.mark.slow]
FIRST = SAMPLES / "releases/aa7cecc"
SECOND = SAMPLES / "releases/11cecbc"
THIRD = SAMPLES / "releases/c5b2743"
FOURTH = SAMPLES / "releases/bed3b10"
FIFTH = SAMPLES / "releases/a9c2b65"
SIXTH = SAMPLES / "releases/c0f2730"
SEVENTH = SAMPLES / "releases/970c8ef"
EIGHTH = SAMPLES / "releases/562965a"
NINTH = SAMPLES / "releases/60c399b"
TENTH = SAMPLES / "releases/e40b9b6"
ELEVENTH = SAMPLES / "releases/54636be"
TWELFTH = SAMPLES / "releases/412cbac"
RELEASES = (
    *(FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH),
    *(SEVENTH, EIGHTH, NINTH, TENTH, ELEVENTH, TWELFTH),
)
# Plans and a draft that the third release made on its data: see the README there.
WORK = THIRD / "work"
# Stories, papers and a second copy that the fourth release made: see the README there.
STORIES = FOURTH / "work"
# Edited speeches and waiting news items that the fifth release made: see the README there.
EDITS = FIFTH / "work"
# Model-written speeches and follow-ups that the sixth release made: see the README there.
ANSWERS = SIXTH / "work"
# Checked papers, reviews and follow-up steps that the seventh release made: see the README there.
REVIEWS = SEVENTH / "work"
# A linked paper and next records that the eighth release made: see the README there.
LINKS = EIGHTH / "work"
# A period's payment, sign-ups and queries that the ninth release made: see the README there.
QUERIES = NINTH / "work"
# A filled Word file, stated totals and answers on names of the tenth release: see the README there.
STATED = TENTH / "work"
# Papers, a form, a confidential opinion and pay of the eleventh release: see the README there.
PAPERS = ELEVENTH / "work"
# Lists, forms and signed papers of the twelfth release: see the README there.
FORMS = TWELFTH / "work"
TOWN_YEAR = ("--town", "qingshan", "--year", "2026")
DRAFT = 3  # the presidium's report, drafted from the records
# Later than every sample was made: nothing is counted before its date.
NOW = datetime(2027, 1, 9, 19, 0, tzinfo=UTC)
# How many identity numbers each release stored, and the SHA-256 of them in the order of their rows.
ID_NUMBERS = {
    "aa7cecc": (127, "1b6a63435d0522f1bb43372e3b17c84f9ccf02fe3382c4d32bb717669e426ff8"),
    "11cecbc": (175, "3975b98599f9baeadcf2b478b1b6a10daef3b770e6cb5d4a330e74eed8300332"),
    "c5b2743": (175, "3975b98599f9baeadcf2b478b1b6a10daef3b770e6cb5d4a330e74eed8300332"),
    "bed3b10": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
    "a9c2b65": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
    "c0f2730": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
    "970c8ef": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
    "562965a": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
    "60c399b": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
    "e40b9b6": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
    "54636be": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
    "412cbac": (237, "e12834e18142234798b34694f6195b6124e08928c83eb52820cd3464e16e1ca5"),
}
Ask = Callable[..., Any]


def samples(*releases: Path) -> list[Any]:
    """Return test cases for these releases, from the oldest to the newest.

    Those in between wait for the night, unless a migration or the upgrade code has changed.
    """
    ends = (releases[0], releases[-1])
    return [
        pytest.param(release, id=release.name, marks=() if release in ends else pytest.mark.upgrade)
        for release in releases
    ]


def unpacked(release: Path, folder: Path) -> Configuration:
    """The data folder that this release wrote."""
    with tarfile.open(release / "data.tar.xz") as packed:
        packed.extractall(folder, filter="tar")
    data = folder / "data"
    return configuration_of(data, (data / "secret_key").read_text())


def configuration_of(data: Path, secret_key: str | None) -> Configuration:
    """The configuration of an installation that keeps everything, keys too, in `data`."""
    return replace(
        settings.CONFIGURATION,
        data=data,
        secret_key=secret_key,
        backups=data / "backups",
        id_key=data / "id_number_key",
        database={**settings.CONFIGURATION.database, "NAME": str(data / "daibiao.sqlite3")},
    )


@contextmanager
def using(configuration: Configuration) -> Iterator[None]:
    """Point the settings and the database connection at that installation."""
    with (
        override_settings(CONFIGURATION=configuration, MEDIA_ROOT=configuration.uploads),
        use_database(str(configuration.database["NAME"])),
    ):
        yield


@contextmanager
def using_second_copy(release: Path, folder: Path) -> Iterator[None]:
    """Restore the release's pooled second copy into `folder`, and use that installation."""
    original = unpacked(release, folder)
    recovery_code = original.id_key_file.read_text().splitlines()[1]
    (copy,) = (release / "work/second-copy").glob("*.backup")
    empty = configuration_of(folder / "restored", original.secret_key)
    with using(empty), time_machine.travel(NOW):
        assert main(["restore", str(copy), "--code", recovery_code]) == 0
        yield


@pytest.fixture(autouse=True)
def after_the_releases() -> Iterator[None]:
    with time_machine.travel(NOW):
        yield


@pytest.fixture(scope="module", autouse=True)
def as_before(django_db_setup: None, django_db_blocker: DjangoDbBlocker) -> Iterator[None]:
    with django_db_blocker.unblock(), pytest.MonkeyPatch.context() as patched:
        patched.setattr("daibiao.ops.cli.use_utf8", lambda: None)  # pytest listens
        yield


@pytest.fixture(scope="module", params=samples(*RELEASES))
def release(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Path]:
    """A release whose data folder was opened by the program of today."""
    there = unpacked(request.param, tmp_path_factory.mktemp("release"))
    with using(there):
        loader = MigrationLoader(connection)
        is_outdated = bool(loader.graph.nodes.keys() - loader.applied_migrations.keys())
        with time_machine.travel(NOW):
            assert main(["towns"]) == (2 if is_outdated else 0)  # 2: it says to run init
            assert main(["init"]) == 0
        assert len(list(there.data.glob("backups/*"))) == (1 if is_outdated else 0)
        yield request.param


@pytest.fixture
def ask(capsys: pytest.CaptureFixture[str]) -> Ask:
    """What a command says as JSON."""

    def asked(*argv: str) -> Any:
        capsys.readouterr()
        assert main([*argv, "--json"]) in {0, 1}
        return json.loads(capsys.readouterr().out)

    return asked


@pytest.fixture
def clerk() -> Client:
    client = Client()
    client.force_login(User.objects.get(username="maxiaoyun"))
    return client


def assert_same_figures(release: Path, ask: Ask) -> None:
    """The open database gives every figure that the release gave, known corrections apart."""
    files = sorted(release.glob("figures-*.json"))
    assert files
    for file in files:
        then = json.loads(file.read_text(encoding="utf-8"))
        year = str(then["year"])
        # The third release's figures of 2026 were taken before its report year's cut-off day.
        as_of = ("--as-of", then["as_of"]) if release == THIRD else ()
        now = ask("figures", "--town", then["town"], "--year", year, *as_of)
        values = {figure["code"]: figure["value"] for figure in now["figures"]}
        expected = expected_figures(release.name, then)
        assert {code: values.get(code) for code in expected} == expected


def id_numbers() -> tuple[int, str]:
    """Count and digest of the decrypted identity numbers in the open database."""
    people = Person._base_manager.exclude(id_number="").order_by("pk")
    numbers = list(people.values_list("id_number", flat=True))
    return len(numbers), hashlib.sha256(" ".join(numbers).encode()).hexdigest()


def test_old_release_data_is_valid_and_gives_the_same_figures(release: Path, ask: Ask) -> None:
    checks = ask("doctor", "--full")
    assert checks["ok"], checks
    assert_same_figures(release, ask)


def test_old_release_projects_get_the_day_of_their_vote(release: Path) -> None:
    on_ballots = Candidate.objects.filter(item__deciding="projects", row__isnull=False)
    days = dict(on_ballots.values_list("row", "item__event__held_on"))
    assert days or release in (FIRST, SECOND, THIRD)
    assert (
        dict(LivelihoodProject.objects.exclude(voted_on=None).values_list("pk", "voted_on")) == days
    )


def test_old_release_id_numbers_decrypt(release: Path) -> None:
    assert id_numbers() == ID_NUMBERS[release.name]


@pytest.mark.parametrize("sample", samples(*RELEASES[1:]))
def test_its_backup_is_restored_on_another_machine(sample: Path, ask: Ask, tmp_path: Path) -> None:
    """The first release's backup needs every migration, so test_backup.py restores it nightly."""
    original = unpacked(sample, tmp_path)
    recovery_code = original.id_key_file.read_text().splitlines()[1]
    restored = configuration_of(tmp_path / "restored", original.secret_key)
    with using(restored):
        answer = ask("restore", str(sample / "demo.backup"))
        assert answer["closed_id_numbers"] == ID_NUMBERS[sample.name][0]
        assert ask("key", "--enter", recovery_code)["closed"] == 0
        assert id_numbers() == ID_NUMBERS[sample.name]
        assert_same_figures(sample, ask)
    assert len(uploads_of(restored)) >= 7
    assert uploads_of(restored) == uploads_of(original)


def uploads_of(installation: Configuration) -> dict[str, bytes]:
    files = (path for path in installation.uploads.rglob("*") if path.is_file())
    return {file.name: file.read_bytes() for file in files}


@pytest.mark.upgrade
@pytest.mark.parametrize("sample", samples(FIRST, SECOND, THIRD))
def test_upgrade_seals_the_numbers_in_texts(sample: Path, ask: Ask, tmp_path: Path) -> None:
    """Later releases sealed the numbers as they stored them."""
    number = "620102199001011234"
    text = f"低保没批下来，身份证{number}"
    there = unpacked(sample, tmp_path)
    with closing(sqlite3.connect(there.database["NAME"])) as old, old:
        old.execute("UPDATE matters_opinion SET content = content || ?", [text])
        stored = dict(old.execute("SELECT id, content FROM matters_opinion"))
    with using(there):
        assert main(["init"]) == 0
        files = [file.read_bytes() for file in there.data.glob("daibiao.sqlite3*")]
        assert not any(number.encode() in content for content in files)
        assert main(["backup", str(tmp_path / "after.backup")]) == 0
        with ZipFile(tmp_path / "after.backup") as backup:
            assert not any(number.encode() in backup.read(name) for name in backup.namelist())
        assert {row.pk: unsealed_copy(row).content for row in Opinion.objects.all()} == stored
        assert ask("doctor")["ok"]


# That release took the last day of the plan for the day on which it was done.
# Only the year of that day is known.
CORRECTED_ROWS = {"计划:4 added plans.PlanItem #1": {"done_on": "2026-01-01", "year_only": True}}


def assert_same_rows(batch: int, sample: str) -> None:
    """The batch wrote the sample's rows and values. Columns added since then are ignored."""
    expected = json.loads((WORK / sample).read_text(encoding="utf-8"))
    for place, values in CORRECTED_ROWS.items():
        expected.get(place, {}).update(values)
    written = imported_rows(batch)
    assert written.keys() == expected.keys()
    for place, values in expected.items():
        assert {name: written[place].get(name) for name in values} == values, place


@pytest.mark.upgrade
def test_a_saved_plan_file_gives_the_same_rows(ask: Ask, tmp_path: Path) -> None:
    with using(unpacked(THIRD, tmp_path)):
        assert main(["init"]) == 0
        plan = ("--plan", str(WORK / "plan.json"))
        result = ask("import", str(WORK / "workbook.xlsx"), *TOWN_YEAR, *plan, "--commit")
        assert_same_rows(result["batch"], "rows.json")


@pytest.mark.upgrade
class TestEncryptedCopy:
    """The third release's second copy, taken after an import with a plan and a Word export."""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        folder = tmp_path_factory.mktemp("encrypted")
        original = unpacked(THIRD, folder)
        recovery_code = original.id_key_file.read_text().splitlines()[1]
        empty = configuration_of(folder / "restored", original.secret_key)
        with using(empty), time_machine.travel(NOW):
            assert main(["restore", str(WORK / "encrypted.backup"), "--code", recovery_code]) == 0
            yield

    def test_the_recovery_code_opens_its_identity_numbers(self) -> None:
        assert id_numbers() == ID_NUMBERS[THIRD.name]

    def test_its_stored_plans_are_listed_and_apply_to_a_later_workbook(
        self, clerk: Client, ask: Ask
    ) -> None:
        assert "《workbook.xlsx》走访意见" in clerk.get("/import/sources/").text
        result = ask("import", str(WORK / "workbook-later.xlsx"), *TOWN_YEAR, "--commit")
        assert_same_rows(result["batch"], "rows-later.json")

    def test_its_draft_has_the_same_text_until_it_follows_the_records(self, clerk: Client) -> None:
        expected = word_paragraphs((WORK / "draft.docx").read_bytes())
        assert len(expected) > 20
        stored = paper_of(draft_of_report(Report.objects.get(pk=DRAFT)))
        assert word_paragraphs(write_docx(stored)) == expected
        with transaction.atomic():
            page = clerk.get(f"/report/{DRAFT}/side/").text
            assert "坚持党的领导，依法行使职权" in page
            assert "已按台账更新" in page
            exported = clerk.get(f"/report/{DRAFT}/export/docx/?anyway=1")
            # That release did not see that the next session opens a new term.
            assert "第十九届人民代表大会第一次会议" in word_paragraphs(exported.content)[1]
            transaction.set_rollback(True)

    def test_its_word_export_comes_back_unchanged(self, clerk: Client) -> None:
        file = SimpleUploadedFile("draft.docx", (WORK / "draft.docx").read_bytes())
        assert "正文没有新的改动" in clerk.post(f"/report/{DRAFT}/word/", {"file": file}).text


@pytest.mark.upgrade
class TestPooledCopy:
    """The fourth release's second copy, with confirmed stories and the papers that quote them."""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(FOURTH, tmp_path_factory.mktemp("pooled")):
            yield

    def test_its_attachments_and_identity_numbers_come_back(self, tmp_path: Path) -> None:
        assert uploads_of(settings.CONFIGURATION) == uploads_of(unpacked(FOURTH, tmp_path))
        assert id_numbers() == ID_NUMBERS[FOURTH.name]

    def test_its_confirmed_stories_keep_their_words(self) -> None:
        stories = json.loads((STORIES / "stories.json").read_text(encoding="utf-8"))
        assert len(stories) > 30
        for story in stories:
            row = BY_SLUG[story["register"]].model._default_manager.get(pk=story["row"])
            note = RecordNote.objects.get(book=story["register"], row=story["row"])
            assert story_of(row, note).confirmed.parts == story["confirmed"], story

    @pytest.mark.parametrize(
        ("address", "sample", "quoted"),
        [
            ("/report/6/editions/1/", "edition.docx", "已重新衬砌排水沟四十米"),
            ("/report/7/", "draft.docx", "村小学门前的便道一下雨就积水"),
            ("/report/8/", "bulletin.docx", "敬老院西楼的暖气管道老化"),
        ],
    )
    def test_its_papers_open_and_export_the_same_text(
        self, clerk: Client, address: str, sample: str, quoted: str
    ) -> None:
        assert quoted in clerk.get(address).text
        exported = clerk.get(f"{address}export/docx/?anyway=1")
        assert word_paragraphs(exported.content) == word_paragraphs((STORIES / sample).read_bytes())

    def test_its_editions_keep_their_seals(self) -> None:
        assert [is_seal_intact(edition) for edition in Edition.objects.all()] == [True] * 3


@pytest.mark.upgrade
class TestEditedSpeeches:
    """The fifth release's second copy: a signed speech, an unsigned one and waiting news items."""

    EDITED = (
        "这一年，代表们进村入户的脚步更勤了。",
        "当面听取选民的评议。",
        "大会闭会以后，先后召开主席团会议",
        "围绕履职需要，全年举办学习培训",
    )

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(FIFTH, tmp_path_factory.mktemp("edited")):
            yield

    @pytest.fixture
    def stored(self) -> dict[str, Any]:
        return json.loads((EDITS / "stored.json").read_text(encoding="utf-8"))

    @pytest.mark.parametrize(
        ("address", "sample"),
        [
            ("/report/6/editions/1/", "edition.docx"),
            ("/report/6/", "edition.docx"),
            ("/report/7/", "draft.docx"),
        ],
    )
    def test_its_papers_show_the_edits_and_export_the_same_text(
        self, clerk: Client, address: str, sample: str
    ) -> None:
        page = strip_tags(clerk.get(address).text)
        assert [words for words in self.EDITED if words not in page] == []
        exported = clerk.get(f"{address}export/docx/?anyway=1")
        assert word_paragraphs(exported.content) == word_paragraphs((EDITS / sample).read_bytes())

    def test_its_edition_keeps_its_seal_and_shows_what_was_settled(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        edition = Edition.objects.get(report=6)
        assert is_seal_intact(edition)
        assert edition.findings == stored["edition_findings"]
        page = clerk.get("/report/6/editions/1/").text
        assert [f for f in edition.findings if f["message"] not in page] == []

    def test_what_was_settled_stays_stored(self, stored: dict[str, Any]) -> None:
        kept = KeptFinding.objects.filter(report__in=[6, 7])
        assert [*kept.values("report", "quote", "reason", "kept_by")] == stored["kept_findings"]

    def test_its_open_comment_and_false_edit_still_wait_for_the_signer(self, clerk: Client) -> None:
        assert "这一段请再核一下会议次数" in clerk.get("/report/7/side/").text
        assert "也已全部完工" in strip_tags(clerk.get("/report/7/sign-off/").text)

    def test_its_word_export_comes_back_unchanged(self, clerk: Client) -> None:
        file = SimpleUploadedFile("draft.docx", (EDITS / "draft.docx").read_bytes())
        assert "正文没有新的改动" in clerk.post("/report/7/word/", {"file": file}).text

    def test_its_news_items_wait_with_their_texts(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        for then in stored["news_items"]:
            item = NewsItem.objects.get(pk=then["pk"])
            assert (item.name, item.state, item.text) == (then["name"], then["state"], then["text"])
            assert item.name in clerk.get("/paste/files/").text
            if item.state == "waiting":
                page = strip_tags(clerk.get(f"/paste/news/?item={item.pk}").text)
                assert item.text.rpartition("，")[2] in page
        assert [file.name for file in files_of(NewsItem.objects.get(pk=2))] == ["预算培训-1.jpg"]

    def test_a_waiting_item_is_recorded_with_its_photograph(self, clerk: Client) -> None:
        with transaction.atomic():
            open_form(clerk, "/paste/news/?year=2026&item=1", "e0-text").send(clerk)
            event = Inspection.objects.get(event=NewsItem.objects.get(pk=1).event).event
            assert event.held_on == date(2026, 10, 13)
            assert [file.is_picture for file in files_of(event)] == [True]
            transaction.set_rollback(True)  # the other tests need it waiting


@pytest.mark.upgrade
class TestModelWrittenSpeeches:
    """The sixth release's second copy: a fact sheet, two speeches, a dated change, follow-ups."""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(SIXTH, tmp_path_factory.mktemp("answered")):
            yield

    @pytest.fixture(autouse=True)
    def rolled_back(self) -> Iterator[None]:
        with transaction.atomic():
            yield
            transaction.set_rollback(True)

    @pytest.fixture
    def stored(self) -> dict[str, Any]:
        return json.loads((ANSWERS / "stored.json").read_text(encoding="utf-8"))

    def test_its_draft_is_checked_anew(self, clerk: Client, stored: dict[str, Any]) -> None:
        page = PaperPage(clerk, Report.objects.get(pk=7))
        (error,) = (one for one in page.todos if one.kind is TodoKind.ERROR)
        assert error.row.place.sentence.text == stored["borrowed_number"]["sentence"]
        assert page.labels(error)[0] == "改为17件"

    def test_its_facts_keep_the_progress_of_their_year(self, clerk: Client) -> None:
        assert "进度为85%" not in clerk.get("/report/7/sheet/").text

    @pytest.mark.parametrize(
        ("address", "sample"),
        [
            ("/report/6/editions/1/", "edition.docx"),
            ("/report/6/", "edition.docx"),
            ("/report/7/", "draft.docx"),
        ],
    )
    def test_its_papers_open_and_export_the_same_text(
        self, clerk: Client, address: str, sample: str
    ) -> None:
        assert "把群众托付的事办好" in strip_tags(clerk.get(address).text)
        exported = clerk.get(f"{address}export/docx/?anyway=1")
        expected = word_paragraphs((ANSWERS / sample).read_bytes())
        assert word_paragraphs(exported.content) == expected

    def test_its_unsigned_speech_reaches_the_signer_as_written(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        page = strip_tags(clerk.get("/report/7/sign-off/").text)
        assert stored["borrowed_number"]["sentence"] in page

    def test_its_edition_keeps_its_seal(self, stored: dict[str, Any]) -> None:
        edition = Edition.objects.get(report=6)
        assert is_seal_intact(edition)
        assert edition.seal == stored["edition_seal"]
        assert edition.findings == stored["edition_findings"]
        assert edition.typed == stored["edition_typed"]

    def test_its_edition_shows_the_frozen_facts_after_a_cited_record_changes(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        assert LivelihoodProject.objects.filter(name="下堡村文化广场修缮").update(name="戏台修缮")
        page = strip_tags(clerk.get("/report/6/editions/1/").text)
        facts = [fact for cited in stored["edition_facts"].values() for fact in cited]
        assert any("下堡村文化广场修缮" in fact for fact in facts)
        assert [fact for fact in facts if fact not in page] == []

    def test_its_sheet_keeps_its_numbers_when_it_is_made_again(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        # A sheet numbered afresh would close the gap that this fact leaves.
        assert Opinion.objects.filter(content__contains="机井电费").update(secret=True)
        page = clerk.post("/report/7/sheet/", {"do": "make"}, follow=True).text
        assert "机井电费" not in page
        assert "［146］" in page
        numbers = {entry["key"]: entry["number"] for entry in FactSheet.objects.get().entries}
        assert numbers.items() >= stored["sheet_numbers"].items()

    def test_its_dated_change_keeps_the_past_value(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        change = stored["dated_change"]
        values = LivelihoodProject.objects.filter(pk=change["row"]).values_list(
            column_on(LivelihoodProject, "progress", date(2027, 1, 1)),
            column_on(LivelihoodProject, "progress", date(2027, 1, 2)),
        )
        assert values.get() == (change["before"], change["after"])
        page = clerk.get(f"/registers/livelihood-projects/{change['row']}/").text
        assert "1月2日起" in page

    def test_its_follow_ups_are_open_with_their_units_and_days(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        assert len(stored["follow_ups"]) == 4
        worklist = clerk.get("/due/").text + clerk.get("/due/?group=backlog").text
        for then in stored["follow_ups"]:
            address = f"/registers/{then['book']}/{then['row']}/follow/"
            page = strip_tags(clerk.get(address, follow=True).text)
            days = map(date.fromisoformat, filter(None, (then["handed_over_on"], then["due_on"])))
            expected = [then["text"], then["unit"], then["outcome"]]
            expected += [f"{day.month}月{day.day}日" for day in days]
            assert [words for words in expected if words not in page] == []
            assert then["text"] in worklist

    def test_its_follow_ups_have_their_steps_and_their_units_by_key(self) -> None:
        for item in FollowUp.objects.all():
            assert item.steps.exists() is (item.handed_over_on is not None)
            assert values_of(history_of(item).item) == values_of(item)
            assert (item.handler is not None) is (item.unit == "村镇建设办")
        assert not LivelihoodProject.objects.filter(unit="村镇建设办", handler=None).exists()

    def test_a_unit_has_only_the_follow_ups_in_its_name(self, stored: dict[str, Any]) -> None:
        unit = Client()
        unit.force_login(User.objects.get(username="jianshe"))
        worklist = unit.get("/unit/").text
        for then in stored["follow_ups"]:
            is_own = then["unit"] == "村镇建设办"
            page = unit.get(f"/unit/items/follow-up/{then['pk']}/", follow=True).text
            assert (then["text"] in worklist, then["text"] in page) == (is_own, is_own), then


@pytest.mark.upgrade
class TestReviewedPapers:
    """The seventh release's second copy: two checked papers with reviews, and follow-up steps."""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(SEVENTH, tmp_path_factory.mktemp("reviewed")):
            yield

    @pytest.fixture
    def stored(self) -> dict[str, Any]:
        return json.loads((REVIEWS / "stored.json").read_text(encoding="utf-8"))

    def test_the_database_keeps_its_identity(self, stored: dict[str, Any]) -> None:
        assert DatabaseIdentity.objects.get().token == stored["identity"]

    @pytest.mark.parametrize(
        ("address", "sample"),
        [
            ("/report/6/editions/1/", "edition.docx"),
            ("/report/6/", "edition.docx"),
            ("/report/7/", "draft.docx"),
        ],
    )
    def test_its_papers_open_and_export_the_same_text(
        self, clerk: Client, address: str, sample: str
    ) -> None:
        assert "把群众托付的事办好" in strip_tags(clerk.get(address).text)
        exported = clerk.get(f"{address}export/docx/?anyway=1")
        expected = word_paragraphs((REVIEWS / sample).read_bytes())
        assert word_paragraphs(exported.content) == expected

    def test_its_edition_keeps_its_seal_and_shows_what_was_settled(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        edition = Edition.objects.get(report=6)
        assert is_seal_intact(edition)
        assert (edition.seal, edition.typed) == (stored["edition_seal"], stored["edition_typed"])
        page = clerk.get("/report/6/editions/1/").text
        assert [f for f in stored["edition_findings"] if f["message"] not in page] == []

    def test_its_reviews_and_its_order_for_a_revision_are_shown(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        for report, state in stored["approvals"].items():
            assert state in clerk.get(f"/report/{report}/read/").text
        assert stored["remarks"][0] in clerk.get("/report/7/read/").text
        assert stored["instruction"] in clerk.get("/report/7/polish/").text

    def test_its_false_number_and_second_reading_wait_for_the_signer(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        page = PaperPage(clerk, Report.objects.get(pk=7))
        (error,) = (one for one in page.todos if one.kind is TodoKind.ERROR)
        assert page.labels(error)[0] == "改为17件"
        assert stored["second_reading"][0] in page.part("sign-off/").text

    def test_its_follow_ups_keep_their_steps(self, stored: dict[str, Any]) -> None:
        for then in stored["follow_ups"]:
            item = FollowUp.objects.get(pk=then["pk"])
            steps = item.steps.order_by("pk").values(*then["steps"][0])
            assert json.loads(json.dumps([*steps], default=str)) == then["steps"]
            assert (item.unit, item.state) == (then["unit"], then["state"])
            assert values_of(history_of(item).item) == values_of(item)


@pytest.mark.upgrade
class TestLinkedPaper:
    """The eighth release's second copy: links of every source, and decisions' next records."""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(EIGHTH, tmp_path_factory.mktemp("linked")):
            yield

    @pytest.fixture
    def stored(self) -> dict[str, Any]:
        return json.loads((LINKS / "stored.json").read_text(encoding="utf-8"))

    def test_its_links_give_the_same_verdicts(self, stored: dict[str, Any]) -> None:
        report = Report.objects.get(pk=stored["report"])
        assert document_of(report).links == read_links(stored["links"])
        values = [value for sentence in review_of(report).checked for value in sentence.values]
        assert [[v.words, v.verdict, v.linker, v.correction] for v in values] == stored["values"]

    def test_its_paper_exports_the_same_text(self, clerk: Client, stored: dict[str, Any]) -> None:
        exported = clerk.get(f"/report/{stored['report']}/export/docx/?anyway=1")
        expected = word_paragraphs((LINKS / "draft.docx").read_bytes())
        assert word_paragraphs(exported.content) == expected

    def test_its_decisions_keep_their_next_records(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        assert len(stored["next_records"]) == 2
        for opinion, record in stored["next_records"].items():
            found = records_of(Opinion.objects.get(pk=opinion), record["register"])
            assert [(row.pk, str(row)) for row in found] == [(record["pk"], record["title"])]
            assert record["title"] in clerk.get(f"/registers/opinions/{opinion}/").text


@pytest.mark.upgrade
class TestQueriesAndPayments:
    """The ninth release's second copy: links that are queries, a quarter's pay, and sign-ups."""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(NINTH, tmp_path_factory.mktemp("queries")):
            yield

    @pytest.fixture
    def stored(self) -> dict[str, Any]:
        return json.loads((QUERIES / "stored.json").read_text(encoding="utf-8"))

    def test_its_queries_give_the_same_verdicts(self, stored: dict[str, Any]) -> None:
        report = Report.objects.get(pk=stored["report"])
        assert document_of(report).links == read_links(stored["links"])
        values = [value for sentence in review_of(report).checked for value in sentence.values]
        assert [[v.words, v.verdict, v.linker] for v in values] == stored["values"]

    def test_its_paper_exports_the_same_text(self, clerk: Client, stored: dict[str, Any]) -> None:
        exported = clerk.get(f"/report/{stored['report']}/export/docx/?anyway=1")
        expected = word_paragraphs((QUERIES / "draft.docx").read_bytes())
        assert word_paragraphs(exported.content) == expected

    def test_its_payments_stay_as_paid(self, clerk: Client, stored: dict[str, Any]) -> None:
        paid = Subsidy.objects.filter(township__code="qingshan", paid_on=date(2027, 1, 4))
        found = paid.aggregate(
            count=Count("pk"), amount=Sum("amount"), deputies=Count("deputy", distinct=True)
        )
        assert found == stored["payments"]
        assert clerk.get("/registers/subsidies/period/?of=2026&months=10-12").status_code == 200

    def test_its_sign_ups_and_leave_are_kept(self, stored: dict[str, Any]) -> None:
        replies = stored["replies"]
        event = Event.objects.get(pk=replies["event"])
        on_leave = Attendance.objects.filter(event=event, presence__in=ON_LEAVE)
        signed_up = event.sign_ups.values_list("person__name", flat=True)
        assert sorted(signed_up) == replies["signed_up"]
        assert [*on_leave.values_list("person__name", flat=True)] == replies["on_leave"]


class TestWordFilesAndStatedCells:
    """The tenth release's second copy: her own Word file, stated totals, and answers on names."""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(TENTH, tmp_path_factory.mktemp("stated")):
            yield

    @pytest.fixture
    def stored(self) -> dict[str, Any]:
        return json.loads((STATED / "stored.json").read_text(encoding="utf-8"))

    def test_its_word_file_is_filled_the_same(self, clerk: Client, stored: dict[str, Any]) -> None:
        exported = clerk.get(f"/report/{stored['word_report']}/export/docx/?anyway=1")
        expected = (STATED / "filled.docx").read_bytes()
        assert word_runs(exported.getvalue()) == word_runs(expected)

    def test_its_stated_years_still_complete_the_term(self, stored: dict[str, Any]) -> None:
        stated = StatedFact.objects.filter(code="reception.visitors").values_list("year", "value")
        assert [list(one) for one in stated] == stored["stated"]
        report = Report.objects.get(pk=stored["term_report"]["report"])
        assert draft_of_report(report).text == stored["term_report"]["text"]
        assert [chip.is_changed for chip in review_of(report).chips] == [False]

    def test_its_countys_cells_are_summed(self, stored: dict[str, Any]) -> None:
        county, officer = stored["county"], Client()
        officer.force_login(User.objects.get(username=stored["officer"]))
        totals = officer.get(county["sheet"]).context["sheet"].totals
        found = {one.item.key: one.text for one in totals if one.item.key in county["cells"]}
        assert found == county["totals"]

    def test_its_answers_on_names_hold(self, clerk: Client, stored: dict[str, Any]) -> None:
        assert dict(MaskAnswer.objects.values_list("word", "is_masked")) == stored["mask_answers"]
        clerk.post(stored["request"], {"do": "make"})  # December's missed plans are facts today
        request = str(clerk.get(stored["request"]).context["outgoing"])
        assert ("骆文斌" in request, "孟某某" in request, "孟广" in request) == (True, True, False)


class TestPapersFormsAndPay:
    """The eleventh release's second copy: templates, a form, a confidential opinion, and pay."""

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(ELEVENTH, tmp_path_factory.mktemp("papers")):
            yield

    @pytest.fixture
    def stored(self) -> dict[str, Any]:
        return json.loads((PAPERS / "stored.json").read_text(encoding="utf-8"))

    def test_its_word_file_keeps_its_links_scopes_and_answers(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        then = stored["word_report"]
        report = Report.objects.get(pk=then["report"])
        assert document_of(report).links == read_links(then["links"])
        assert {*document_of(report).scopes.values()} == {
            *map(tuple, then["paragraph_scopes"].values())
        }
        assert draft_of_report(report).text == then["text"]
        assert review_of(report).borrowed == []
        exported = clerk.get(f"/report/{report.pk}/export/docx/?anyway=1")
        assert word_runs(exported.getvalue()) == word_runs((PAPERS / "filled.docx").read_bytes())

    def test_each_deputy_gets_the_same_paper(self, clerk: Client, stored: dict[str, Any]) -> None:
        then = stored["for_each"]
        clerk.post(f"/report/{then['report']}/each/", {"kind": "deputy"})
        download = clerk.get(f"/report/{then['report']}/export/zip/")
        with ZipFile(BytesIO(download.getvalue())) as files:
            assert len(files.namelist()) == then["files"]
            found = {name: word_paragraphs(files.read(name)) for name in then["first"]}
        assert found == then["first"]

    def test_its_form_is_filled_the_same(self, clerk: Client, stored: dict[str, Any]) -> None:
        report = Report.objects.exclude(sheet_cells={}).latest("pk")
        download = clerk.get(f"/report/{report.pk}/export/xlsx/?anyway=1")
        (now,), (then,) = (
            read_bytes(file).sheets
            for file in (download.getvalue(), (PAPERS / "form-filled.xlsx").read_bytes())
        )
        # That release added two rows for the period, and took spaces out behind 填报单位.
        bare = [[["".join(str(c).split()) for c in row] for row in one.rows] for one in (now, then)]
        assert bare[0][4].pop() == f"{bare[1][4].pop()}%"  # 办复率 names no unit: it gets its sign
        assert bare[0] == bare[1][:-2]

    def test_its_confidential_opinion_stays_with_its_unit(self, stored: dict[str, Any]) -> None:
        then = stored["confidential"]
        opinion = Opinion.objects.get(pk=then["opinion"])
        assert opinion.content == then["shown_to_unit"]  # that release stored no name in the text
        assert (str(opinion.unit), str(opinion.due_on)) == (then["unit"], then["due_on"])
        unit = Client()
        unit.force_login(User.objects.get(username=then["account"]))
        worklist = unit.get("/unit/").text
        assert then["shown_to_unit"] in worklist
        assert then["speaker"] not in worklist

    def test_its_payments_stay_as_paid(self, clerk: Client, stored: dict[str, Any]) -> None:
        assert len(stored["payments"]) == 2
        for then in stored["payments"]:
            paid = Subsidy.objects.filter(township__code="qingshan", paid_on=then["paid_on"])
            assert paid.aggregate(
                count=Count("pk"), amount=Sum("amount"), deputies=Count("deputy", distinct=True)
            ) == {
                "count": then["count"],
                "amount": Decimal(then["amount"]),
                "deputies": then["deputies"],
            }
            page = clerk.get(f"/registers/subsidies/period/?of=2026&months={then['months']}")
            assert f"{then['deputies']}人" in page.text


class TestListsAndSignedForms:
    """The twelfth release's second copy: lists, a cross table and other papers, each signed."""

    PAPERS = ("list-docx", "list-xlsx", "cross-table", "renewed", "model-draft", "county-roster")

    @pytest.fixture(scope="class", autouse=True)
    @classmethod
    def restored(cls, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
        with using_second_copy(TWELFTH, tmp_path_factory.mktemp("forms")):
            yield

    @pytest.fixture
    def stored(self) -> dict[str, Any]:
        return json.loads((FORMS / "stored.json").read_text(encoding="utf-8"))

    @pytest.mark.parametrize("name", [*PAPERS, "for-each"])
    def test_its_paper_keeps_its_text_links_and_seal(
        self, clerk: Client, stored: dict[str, Any], name: str
    ) -> None:
        then = stored[name]
        assert clerk.get(f"/report/{then['report']}/side/").status_code == 200
        report = Report.objects.get(pk=then["report"])
        draft, edition = draft_of_report(report), report.editions.get()
        assert (draft.text, document_of(report).links) == (then["text"], read_links(then["links"]))
        assert [[one.chip.code, one.chip.text] for one in draft.chips] == then["chips"]
        assert (edition.seal, is_seal_intact(edition)) == (then["seal"], True)

    @pytest.mark.parametrize("name", PAPERS)
    def test_its_signed_file_says_the_same(
        self, clerk: Client, stored: dict[str, Any], name: str
    ) -> None:
        key, ending = stored[name]["report"], stored[name]["ending"]
        signed = (FORMS / f"{name}-signed.{ending}").read_bytes()
        download = clerk.get(f"/report/{key}/editions/1/export/{ending}/").getvalue()
        assert parse_file(download).text == parse_file(signed).text

    @pytest.mark.parametrize("name", ["list-docx", "list-xlsx", "cross-table", "county-roster"])
    def test_its_form_is_filled_the_same(
        self, clerk: Client, stored: dict[str, Any], name: str
    ) -> None:
        key, ending = stored[name]["report"], stored[name]["ending"]
        download = clerk.get(f"/report/{key}/export/{ending}/?anyway=1").getvalue()
        signed = (FORMS / f"{name}-signed.{ending}").read_bytes()
        assert rows_in(download, ending) == rows_in(signed, ending)
        assert has_origins(draft_of_report(Report.objects.get(pk=key)))

    def test_each_deputy_keeps_the_signed_card(self, clerk: Client, stored: dict[str, Any]) -> None:
        then = stored["for-each"]
        download = clerk.get(f"/report/{then['report']}/editions/1/export/zip/")
        with ZipFile(BytesIO(download.getvalue())) as files:
            found = {name: rows_in(files.read(name), "docx") for name in files.namelist()}
        assert found == then["copies"]

    def test_the_countys_link_fills_a_new_paper(
        self, clerk: Client, stored: dict[str, Any]
    ) -> None:
        then = stored["county-roster"]
        with transaction.atomic():
            assert PaperPage.start(clerk, year=2026, source=then["template"]).text == then["text"]
            transaction.set_rollback(True)


def word_runs(file: bytes) -> list[tuple[str, bool | None]]:
    """Return the text of each run in the body and its tables, and whether it is bold."""
    document = docx.Document(BytesIO(file))
    cells = [cell for table in document.tables for row in table.rows for cell in row.cells]
    paragraphs = [*document.paragraphs, *(one for cell in cells for one in cell.paragraphs)]
    return [(run.text, run.bold) for one in paragraphs for run in one.runs if run.text]


def word_paragraphs(file: bytes) -> list[str]:
    """Return the text of each paragraph. An offer counts as the blank that it stands for."""
    paragraphs = docx.Document(BytesIO(file)).paragraphs
    return [re.sub(OFFER_MARK, "XX", paragraph.text) for paragraph in paragraphs]


def offered_today(ask: Ask, tmp_path: Path) -> dict[str, set[str]]:
    """List what the program offers on the open database, in the parts of a `surface.json`."""
    workbook = SAMPLES / "registers/forms/09-suggestions-of-one-session.csv"
    text = SAMPLES / "seed.txt"
    undated = tmp_path / "代表走访记录.csv"  # its rows count in no figure, which fills `uncounted`
    deputy = Person.objects.filter(township__code="qingshan").earliest("pk").name
    undated.write_text(f"走访代表,户主姓名,走访方式\n{deputy},周大海,入户\n", encoding="utf-8")
    unusual = (
        tmp_path / "群众意见登记.csv"
    )  # its equal rows and last column fill `guesses` and `in_remark`
    unusual.write_text(
        "日期,反映人,反映内容,天气\n" + "2025-03-02,王建国,水渠淤堵,小雨\n" * 2,
        encoding="utf-8",
    )
    roster = tmp_path / "代表名册.csv"  # it fills `replacements` and `fillings`
    roster.write_text(
        f"姓名,代表级别,单位及职务,备注\n{deputy},乡镇,护林员,住镇上\n", encoding="utf-8"
    )
    here = ("--town", "qingshan", "--year", "2025")
    answers = {
        "demo": ask("demo"),
        "figures": ask("figures", *here),
        "import": ask("import", *map(str, (workbook, undated, unusual, roster)), *here),
        "proofread": ask("proofread", str(text)),
        "registers": ask("registers"),
        "report": ask("report", str(text), *here, "--out", str(tmp_path / "new.docx")),
        "rows": ask("rows", "opinions.received", *here),
        "slots": ask("slots", str(text)),
    }
    return {
        "commands": commands(COMMANDS),
        "json": {key for name, answer in answers.items() for key in keys_of(answer, name)},
        "figures": {figure.code for figure in FIGURES},
        "registers": {f"{r.slug}: {c.field}" for r in REGISTERS for c in r.columns},
        "addresses": set(ADDRESSES),
        "api": offered_to_programs(Client().get("/api/v1/openapi.json").json()),
    }


def test_what_the_user_docs_of_the_last_release_show_still_exists(ask: Ask, tmp_path: Path) -> None:
    with using(unpacked(TWELFTH, tmp_path)):
        assert main(["init"]) == 0
        today = offered_today(ask, tmp_path)
    shown = json.loads((TWELFTH / "surface.json").read_text(encoding="utf-8"))
    lost = {part: sorted(set(shown[part]) - today[part]) for part in shown}
    assert lost == {part: [] for part in shown}


def test_a_task_that_waits_during_the_upgrade_is_found_afterwards(tmp_path: Path) -> None:
    paths = [f"daibiao.exchange.tasks.{name}" for name in ("look", "preview_file", "write")]
    paths += ["daibiao.messages.tasks.deliver", "daibiao.model_service.tasks.answer"]
    paths += ["daibiao.reports.tasks.answer_reading", "daibiao.ops.packing.pack"]
    with using(unpacked(ELEVENTH, tmp_path)):
        arguments = {"args": [1], "kwargs": {}}
        waiting = [
            DBTaskResult.objects.create(
                task_path=path,
                args_kwargs=arguments,
                backend_name="default",
                run_after=get_date_max(),
            ).pk
            for path in paths
        ]
        assert main(["init"]) == 0
        found = [DBTaskResult.objects.get(pk=key).task.name for key in waiting]
    assert found == [path.rpartition(".")[2] for path in paths]


def test_every_release_among_the_samples_is_tested() -> None:
    assert {path for path in (SAMPLES / "releases").iterdir() if path.is_dir()} == set(RELEASES)


def test_data_of_another_program_is_identified(
    release: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    recorder = MigrationRecorder(connection)
    recorder.record_applied("matters", "9999_of_tomorrow")
    try:
        for command in ("towns", "init"):
            assert main([command]) == 2
            printed = capsys.readouterr().err
            assert "更新版本的程序" in printed
            assert "init" not in printed
        newest = MigrationLoader(None).graph.leaf_nodes("slips")[0]
        recorder.record_unapplied(*newest)
        assert main(["init"]) == 2
        assert "首次发布前的试用版本" in capsys.readouterr().err
        recorder.record_applied(*newest)
    finally:
        recorder.record_unapplied("matters", "9999_of_tomorrow")


def content(file: Path) -> dict[str, object]:
    """Every table as it was made, with its rows."""
    with closing(sqlite3.connect(file)) as database:
        tables = database.execute("SELECT name, sql FROM sqlite_master WHERE type = 'table'")
        made = {name: sql for name, sql in tables.fetchall() if name != "registers_words"}
        rows = {name: database.execute(f'SELECT * FROM "{name}"').fetchall() for name in made}  # noqa: S608
    return {name: (made[name], rows[name]) for name in made}


def fails_at_once(*_: object) -> None:
    """When the first table was changed."""
    with connection.cursor() as cursor:
        cursor.execute("ALTER TABLE matters_opinion ADD COLUMN half integer")
        cursor.execute("DELETE FROM matters_opinion")
    raise RuntimeError("power")


def fails(*_: object) -> None:
    raise RuntimeError("power")


AT_THE_END = pytest.param("daibiao.core.registers.search.build", fails, marks=pytest.mark.nightly)


@pytest.mark.parametrize(
    ("step", "stops"), [("daibiao.ops.upgrade.migrate", fails_at_once), AT_THE_END]
)
def test_a_failed_upgrade_leaves_the_data_as_it_was(
    step: str,
    stops: Callable[..., None],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    there = unpacked(FIRST, tmp_path)
    file = Path(there.database["NAME"])
    before = content(file)

    monkeypatch.setattr(step, stops)
    with override_settings(CONFIGURATION=there), use_database(str(file)):
        assert main(["init"]) == 2
    assert "数据和升级前一样" in capsys.readouterr().err
    assert content(file) == before
