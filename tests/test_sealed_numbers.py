"""Identity and card numbers in texts are stored only encrypted, and none is lost."""

from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.apps import apps
from django.db import connection, transaction
from django.db.migrations.loader import MigrationLoader
from django.db.models import BinaryField, CharField, JSONField, TextField
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from pytest_django import Settings

from daibiao.core.audit.models import Entry, Head
from daibiao.core.audit.queries import first_broken, history_of, split_bulk_entries
from daibiao.core.audit.rules import digest_of
from daibiao.core.people.models import Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Door, Township
from daibiao.core.registers.actions import save, save_new
from daibiao.core.registers.id_keys import get_key_ring, mark_of
from daibiao.core.registers.models import SealedNumber
from daibiao.core.registers.number_migration import seal_stored_texts, unseal_stored_texts
from daibiao.core.registers.number_reading import unsealed_copy
from daibiao.core.registers.number_sealing import delete_orphaned_numbers
from daibiao.core.registers.resealing import as_stored
from daibiao.core.registers.sealed import SEALED, FileIsClosed
from daibiao.core.registers.sealing_model import SealingModel
from daibiao.core.registers.text_fields import IDENTIFIERS, SKIPPED_APPS, text_fields
from daibiao.core.registers.wordtable import count_tokens
from daibiao.county.models import HandedUp
from daibiao.lib import recovery_code
from daibiao.lib.sheets import read
from daibiao.office.exports.sheet import export, register_named
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.tests.clerk import Clerk, counts
from daibiao.office.importing.tests.job_helpers import reload_job, start_job
from daibiao.office.importing.write.undo import undo
from daibiao.ops.backup.tables import all_models, dump_rows
from daibiao.ops.id_key import add_recovery_code, select_key
from daibiao.records.catalogue import REGISTERS
from daibiao.records.congress.models import PresidiumMeeting, PresidiumTopic, Sitting
from daibiao.records.households.models import Household
from daibiao.records.matters.anonymization import anonymize_speaker
from daibiao.records.matters.models import Opinion, Rework, Suggestion
from tests.support import desk
from tests.support.builders import OPERATOR, a_deputy, a_home, a_township, a_training, an_account

pytestmark = pytest.mark.django_db
FIRST, SECOND = "620102199001011234", "620123198505051234"
MASK = "620***********1234"  # of both
CARD = "6222021234567890123"
TEXT = f"低保没批下来，父亲{FIRST}，儿子{SECOND}，卡号{CARD}"
MASKED = f"低保没批下来，父亲{MASK}，儿子{MASK}，卡号622************0123"


@pytest.fixture
def town() -> Township:
    return a_township()


def log_in(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


def edit(client: Client, page: str, **texts: str) -> str:
    """Send the record's form with these texts, and return the next page."""
    seen = client.get(f"{page}edit/").context["shown"].seen
    return client.post(f"{page}edit/", {"seen": seen, **texts}, follow=True).text


def new_opinion(town: Township, content: str = TEXT) -> Opinion:
    return Opinion(township=town, received_on=date(2025, 3, 5), content=content)


def an_opinion(town: Township, content: str = TEXT) -> Opinion:
    save(row=(row := new_opinion(town, content)), township=town.pk, by=OPERATOR, why=TEXT)
    return row


def whole(row: Any) -> Any:
    return unsealed_copy(type(row).objects.get(pk=row.pk))


def tables_with_numbers() -> list[str]:
    """The tables that a backup would show a number in."""
    dumps = {table._meta.label: b"".join(dump_rows(table)).decode() for table in all_models()}
    return [name for name, dump in dumps.items() if any(n in dump for n in (FIRST, SECOND, CARD))]


def test_every_text_field_is_protected_or_named_as_an_identifier() -> None:
    open_fields = set()
    for table in (t for t in apps.get_models() if t._meta.app_label not in SKIPPED_APPS):
        assert issubclass(table, SealingModel) or not text_fields(table), table
        for field in table._meta.concrete_fields:
            if field in text_fields(table):
                assert MASK in repr(field.get_db_prep_save(FIRST, connection)), field
            elif isinstance(field, CharField | TextField | JSONField | BinaryField):
                is_short = field.choices or (field.max_length or len(FIRST)) < len("6" * 15)
                if not (is_short or isinstance(field, SEALED)):
                    open_fields.add(f"{table._meta.label}.{field.name}")
    sealed_since = {"notices.Channel.address", "notices.Channel.secret"}
    assert open_fields == (IDENTIFIERS - sealed_since) | {
        # Unique, and made by the program or chosen as a login.
        "api.Token.digest",
        "congress.Vote.key",
        "entries.Ticket.number",
        "exchange.BookBytes.digest",
        "exchange.ImportJob.folder",
        "exchange.ImportJob.ticket",
        "people.DeputyDoor.token",
        "people.EntryCode.digest",
        "people.User.username",
        "places.County.name",
        "places.Door.token",
        "places.Township.code",
        "plans.CalendarLink.digest",
        "rollup.TownKey.secret",
        "slips.Slip.code",
        "slips.Slip.mark",
    }


@pytest.mark.slow
@pytest.mark.parametrize("way", ["save", "save_new", "model"])
def test_each_way_of_writing_seals(town: Township, way: str) -> None:
    rows = [new_opinion(town, "路灯不亮"), new_opinion(town)]
    if way == "save_new":
        save_new(rows=rows, township=town.pk, by=OPERATOR)
    elif way == "save":
        an_opinion(town)
    else:
        rows[1].save()
    stored = Opinion.objects.latest("pk")
    assert (stored.content, whole(stored).content) == (MASKED, TEXT)
    assert tables_with_numbers() == []
    assert "99" not in count_tokens(connection)


def test_writes_without_an_instance_are_masked(town: Township) -> None:
    (row,) = Opinion.objects.bulk_create([new_opinion(town)])
    Opinion.objects.update(answer=TEXT)
    row.remark = TEXT
    Opinion.objects.bulk_update([row], ["remark"])
    assert Opinion.objects.values_list("content", "answer", "remark").get() == (MASKED,) * 3


@pytest.mark.parametrize(
    ("edited", "expected"),
    [
        (f"{MASKED}。已核实", f"{TEXT}。已核实"),
        (f"儿子{MASK}，卡号待查", f"儿子{SECOND}，卡号待查"),
        (f"父亲{SECOND}，儿子{MASK}", f"父亲{SECOND}，儿子{SECOND}"),
        ("查无此人621***********9999", "查无此人621***********9999"),
    ],
)
def test_editing_a_masked_text_keeps_numbers(town: Township, edited: str, expected: str) -> None:
    row = Opinion.objects.get(pk=an_opinion(town).pk)
    row.content = edited
    save(row=row, township=town.pk, by=OPERATOR)
    assert whole(row).content == expected


def test_a_save_can_be_repeated_after_a_rollback(town: Township) -> None:
    row = an_opinion(town, FIRST)
    row.content = SECOND
    with transaction.atomic():
        save(row=row, township=town.pk, by=OPERATOR)
        transaction.set_rollback(True)
    save(row=row, township=town.pk, by=OPERATOR)
    assert whole(row).content == SECOND


def test_a_mask_takes_no_number_from_an_unrelated_row(town: Township) -> None:
    an_opinion(town)
    assert whole(an_opinion(town, MASKED)).content == MASKED


def test_erasure_deletes_the_numbers_of_a_row_and_its_parts(town: Township) -> None:
    row = an_opinion(town)
    part = Rework.objects.create(opinion=row, asked_on=date(2025, 4, 1), why=row.content)
    assert whole(part).why == TEXT
    anonymize_speaker(opinion=row, reason="本人要求", by=OPERATOR)
    assert not SealedNumber.objects.exists()


def test_numbers_of_a_deleted_row_go_at_night(town: Township) -> None:
    kept = an_opinion(town)
    Sitting.objects.create(event=a_training(town).event, minutes=TEXT).delete()
    assert delete_orphaned_numbers() == len((FIRST, SECOND, CARD))
    assert whole(kept).content == TEXT


@pytest.mark.slow
def test_nothing_is_lost_without_the_key(
    town: Township, settings: Settings, tmp_path: Path
) -> None:
    select_key()
    earlier, key = an_opinion(town), get_key_ring().current
    assert key is not None
    file = HandedUp.objects.create(
        township=town,
        year=2025,
        number=1,
        cut_off=date(2025, 3, 5),
        with_rows=True,
        content=TEXT.encode(),
        made_at=timezone.now(),
    )
    settings.CONFIGURATION = replace(settings.CONFIGURATION, id_key=tmp_path / "key")
    select_key()
    later, earlier = an_opinion(town), whole(earlier)
    assert (earlier.content, whole(later).content) == (MASKED, TEXT)
    earlier.content += f"，{SECOND}"
    save(row=earlier, township=town.pk, by=OPERATOR)
    assert tables_with_numbers() == []
    with pytest.raises(FileIsClosed):
        bytes(whole(file).content)

    add_recovery_code(code=recovery_code.format_code(key.secret), by=OPERATOR)
    assert (whole(earlier).content, whole(later).content) == (f"{TEXT}，{SECOND}", TEXT)
    assert whole(file).content == TEXT.encode()
    stored = SealedNumber.objects.values_list(as_stored(SealedNumber._meta.get_field("number")))
    assert {mark_of(number) for (number,) in stored} == {key.mark}


@pytest.mark.slow
def test_the_clerk_unmasks_edits_and_copies_a_text(town: Township) -> None:
    clerk, row, deputy = log_in(Role.CLERK, town), an_opinion(town), a_deputy(town)
    page = f"/registers/opinions/{row.pk}/"
    assert FIRST not in clerk.get(page).text + clerk.get(f"{page}edit/").text
    edit(clerk, page, content=f"急！{MASKED}")
    clerk.post(f"{page}show/")
    assert f"急！{TEXT}" in clerk.get(page).text
    assert f"急！{TEXT}" in clerk.get(f"{page}edit/").text
    assert "没有改动" in edit(clerk, page, content=f"急！{TEXT}")

    typed = {"title": "关于低保的建议", "received_on": "2025-03-06", "lead": deputy.name}
    copied = {"content": MASKED, "from": f"opinions:{row.pk}"}
    clerk.post("/registers/suggestions/new/", typed | copied)
    suggestion = Suggestion.objects.get()
    page = f"/registers/suggestions/{suggestion.pk}/"
    assert "显示个人信息" in clerk.get(page).text
    assert TEXT in clerk.post(f"{page}show/", follow=True).text
    assert history_of([("matters.Suggestion", suggestion.pk)])[-1].verb == "show"
    assert tables_with_numbers() == []


@pytest.mark.slow
def test_list_items_and_minutes_keep_their_numbers(town: Township) -> None:
    clerk, topics = log_in(Role.CLERK, town), "1、{}\n2、核实{}的低保"
    typed = {"event__held_on": "2025-03-06", "topics": topics.format("学习", FIRST)}
    clerk.post("/registers/presidium-meetings/new/", typed | {"event__title": "第一次会议"})
    meeting = PresidiumMeeting.objects.get()
    Sitting.objects.create(event=meeting.event, minutes=f"卡号{CARD}")
    page = f"/registers/presidium-meetings/{meeting.pk}/"
    edit(clerk, page, topics=topics.format("传达", MASK))
    assert [whole(t).text for t in PresidiumTopic.objects.all()] == ["传达", f"核实{FIRST}的低保"]
    assert CARD not in clerk.get(page).text
    shown = clerk.post(f"{page}show/", follow=True).text
    assert (f"核实{FIRST}的低保" in shown, CARD in shown) == (True, True)


@pytest.mark.slow
def test_a_villager_is_heard_without_the_key(
    town: Township, settings: Settings, tmp_path: Path
) -> None:
    select_key()
    settings.CONFIGURATION = replace(settings.CONFIGURATION, id_key=tmp_path / "key")
    select_key()
    Door.objects.create(home=a_home(town), token="wall")  # noqa: S106 - stands on a wall
    an_account(Role.CLERK, town)
    receipt = Client().post("/d/wall/say/", {"words": TEXT}, follow=True).text
    assert (whole(Opinion.objects.get()).content, FIRST in receipt) == (TEXT, False)
    assert tables_with_numbers() == []


def test_a_step_adds_to_the_remark_that_it_hides(town: Township) -> None:
    clerk, row = log_in(Role.CLERK, town), new_opinion(town, "路灯不亮")
    row.remark = TEXT
    save(row=row, township=town.pk, by=OPERATOR)
    step = reverse("row-step", args=["opinions", row.pk, "answer"])
    page = clerk.get(step)
    assert MASK not in page.text
    typed = {"resulted_on": "2025-03-05", "remark": "已电话告知"}
    clerk.post(step, typed | {"seen": page.context["asked"].seen})
    assert whole(row).remark == f"{TEXT}\n已电话告知"


def test_entries_of_earlier_releases_stay_chained_and_are_shown_masked(town: Township) -> None:
    row, clerk = an_opinion(town, "路灯不亮"), log_in(Role.CLERK, town)
    place = {"table": "matters.Opinion", "row": row.pk, "township": town.pk}
    old = Entry(verb="change", change={"content": TEXT, "why": TEXT}, **place)
    old.digest = digest_of(Head.objects.get().digest, old.digested())
    old.save()
    page = clerk.get(f"/registers/opinions/{row.pk}/").text
    assert (MASK in page, FIRST in page) == (True, False)
    assert next(split_bulk_entries([old])).change["content"] == MASKED
    assert (first_broken(), Entry.objects.get(pk=old.pk).change["content"]) == (None, TEXT)


@pytest.mark.slow
def test_the_migration_loses_no_text_in_either_direction(town: Township) -> None:
    row = an_opinion(town)
    table = {"b": [SECOND, 3], "aa": {"姓名": f"张三{FIRST}"}}
    batch = ImportBatch.objects.create(township=town, year=2025, told=table)
    state = MigrationLoader(None).project_state().apps
    unseal_stored_texts(state)
    assert (Opinion.objects.get().content, ImportBatch.objects.get().told) == (TEXT, table)
    seal_stored_texts(state)
    assert (tables_with_numbers(), whole(row).content, whole(batch).told) == ([], TEXT, table)


def test_remark_is_restricted_with_any_other_column() -> None:
    for register in REGISTERS:
        remark = next(column for column in register.columns if column.field.endswith("remark"))
        others = (column for column in register.columns if column is not remark)
        assert remark.restricted == any(column.restricted for column in others), register.slug


class TestImport:
    OPINIONS = ("群众意见登记簿", "日期,反映人,意见内容,身份证号")

    @pytest.fixture
    def clerk(self, tmp_path: Path) -> Clerk:
        return Clerk(desk.office(), tmp_path)

    def file(self, clerk: Clerk, number: str = FIRST) -> Path:
        lines = [f"2025-03-05,张三,低保没批{own},{number}" for own in (FIRST, SECOND)]
        return clerk.file("意见", *self.OPINIONS, *lines)

    @pytest.mark.slow
    def test_the_same_workbook_and_the_export_change_nothing(self, clerk: Clerk) -> None:
        verdict = clerk.load(self.file(clerk))
        sheet = verdict.files[0].sheets[0]
        assert (sheet.in_remark, sheet.not_stored) == ([("身份证号", 2)], [])
        assert (counts(verdict), tables_with_numbers()) == ({"new": 2}, [])
        assert counts(clerk.load(self.file(clerk))) == {"same": 2}
        export(register_named("opinions"), clerk.town, 2025, exported := clerk.folder / "出.xlsx")
        assert f"低保没批{SECOND}" in str(read(exported).sheets[0].rows)
        assert counts(clerk.load(exported)) == {"same": 2}

    @pytest.mark.slow
    def test_a_corrected_digit_is_written_and_undone(self, clerk: Clerk) -> None:
        first, second = clerk.load(self.file(clerk)), clerk.load(self.file(clerk, SECOND))
        row = Opinion.objects.earliest("pk")
        assert (counts(second), whole(row).remark) == ({"changed": 2}, f"身份证号：{SECOND}")
        assert tables_with_numbers() == []
        undo(batch=second.batch or 0, by=desk.BY)
        assert whole(row).remark == f"身份证号：{FIRST}"
        undo(batch=first.batch or 0, by=desk.BY)
        assert (SealedNumber.objects.count(), tables_with_numbers()) == (0, [])

    @pytest.mark.slow
    def test_a_pending_import_says_what_goes_to_the_remark(
        self, clerk: Clerk, settings: Settings, django_capture_on_commit_callbacks: Any
    ) -> None:
        settings.MEDIA_ROOT = clerk.folder / "uploads"
        by = author_of(an_account(Role.CLERK, clerk.town))
        file = self.file(clerk, CARD).rename(clerk.folder / f"意见{FIRST}.csv")
        with django_capture_on_commit_callbacks(execute=True):
            job = start_job(clerk.town, by, file)
        sheet = job.sheets.get()
        assert (sheet.remark_words, sheet.unread_words) == ("身份证号（2 格）", "")
        assert tables_with_numbers() == []
        with django_capture_on_commit_callbacks(execute=True):
            lifecycle.write(job=reload_job(job), by=by)
        assert [whole(row).remark for row in Opinion.objects.all()] == [f"身份证号：{CARD}"] * 2
        assert tables_with_numbers() == []

    @pytest.mark.slow
    def test_a_digit_that_the_clerk_corrected_stays(self, clerk: Clerk) -> None:
        clerk.load(self.file(clerk))
        row, corrected = Opinion.objects.earliest("pk"), "低保没批620102199101011234"
        clerk.edit(row, content=corrected)
        assert counts(clerk.load(self.file(clerk))) == {"same": 2}
        assert whole(row).content == corrected

    @pytest.mark.slow
    def test_other_columns_of_a_household_are_reported_and_hidden(self, clerk: Clerk) -> None:
        heading = "户主姓名,所在村,家庭人口,身份证号,存款"
        file = clerk.file("联系户", "联系户登记表", heading, f"张三,柳湾村,4,{FIRST},7655")
        assert dict(clerk.load(file).files[0].sheets[0].in_remark).keys() == {"身份证号", "存款"}
        assert counts(clerk.load(file)) == {"same": 1}
        page = f"/registers/households/{Household.objects.get().pk}/"
        assert "7655" not in log_in(Role.PRESIDIUM, clerk.town).get(page).text
        shown = log_in(Role.CLERK, clerk.town).post(f"{page}show/", follow=True).text
        assert f"身份证号：{FIRST}；存款：7655" in shown
