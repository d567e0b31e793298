"""Identity numbers are encrypted, searchable in full, and recoverable by the recovery code."""

from dataclasses import replace
from pathlib import Path
from zipfile import ZipFile

import pytest
from django.conf import settings as ours
from django.core.exceptions import ValidationError
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.test import Client
from pytest_django import Settings

from daibiao.core.audit.models import Entry
from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save, save_new
from daibiao.core.registers.id_keys import get_key_ring
from daibiao.core.registers.resealing import for_migration
from daibiao.core.registers.sealed import ENCRYPTED_LABEL
from daibiao.lib.recovery_code import format_code
from daibiao.office.importing.models import BookBytes, ImportBatch, ImportedRow
from daibiao.ops.backup.create import create_backup
from daibiao.ops.backup.opening import open_backup
from daibiao.ops.backup.recovery import restore_new_computer
from daibiao.ops.checks.backups import check_id_key
from daibiao.ops.id_key import WrongKey, add_recovery_code, key_state, reset_key, select_key
from daibiao.ops.recovery_sheet import recovery_sheet
from daibiao.records.money.actions import save_card
from daibiao.records.money.models import BankCard
from tests.support.builders import OPERATOR, a_county, a_township, an_account

pytestmark = pytest.mark.django_db(transaction=True)
NUMBER = "622701197805120019"


@pytest.fixture
def here(settings: Settings, tmp_path: Path) -> Path:
    """An office whose key is its own."""
    there = replace(ours.CONFIGURATION, data=tmp_path, backups=tmp_path / "shelf", id_key=None)
    settings.CONFIGURATION, settings.MEDIA_ROOT = there, there.uploads
    select_key()
    return there.id_key_file


@pytest.fixture
def town(here: Path) -> Township:
    return a_township(county=a_county())


def a_person(town: Township, number: str = NUMBER, name: str = "王建国") -> Person:
    person = Person(township=town, name=name, id_number=number)
    save(row=person, township=town.pk, by=OPERATOR)
    return person


def stored(table: str, column: str) -> str:
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {column} FROM {table} ORDER BY id")  # noqa: S608
        return repr([bytes(v) if isinstance(v, memoryview) else v for (v,) in cursor.fetchall()])


def test_id_number_is_not_stored_or_logged_in_plain_text(town: Township) -> None:
    person = a_person(town)
    save_new(
        rows=[Person(township=town, name="李四", id_number="62270119790101001X")],
        township=town.pk,
        by=OPERATOR,
    )
    batch = ImportBatch.objects.create(township=town, year=2025)
    row = ImportedRow.objects.create(
        batch=batch, table="people.Person", row=1, line=1, did="changed", before={"a": NUMBER}
    )
    BookBytes.objects.create(digest="0", content=NUMBER.encode())
    for place in (("people_person", "id_number"), ("exchange_importedrow", "before")):
        assert "#1." in stored(*place)
        assert "622701" not in stored(*place)
    assert "622701" not in stored("exchange_bookbytes", "content")
    assert not any("622701" in str(change) for change in Entry.objects.values_list("change"))

    row.refresh_from_db()
    assert row.before == {"a": NUMBER}
    assert Person.objects.get(id_number=NUMBER) == person
    assert BookBytes.objects.get().content == NUMBER.encode()
    with pytest.raises(ValidationError, match="已登记在另一人名下"):
        a_person(town, name="王五")

    forwards, backwards = for_migration("people")
    from django.apps import apps  # noqa: PLC0415 - only here

    backwards(apps, None)
    assert NUMBER in stored("people_person", "id_number")
    forwards(apps, None)
    assert "622701" not in stored("people_person", "id_number")


@pytest.mark.slow
def test_recovery_code_unlocks_id_numbers_on_another_machine(
    town: Township, here: Path, client: Client
) -> None:
    person = a_person(town)
    assert "还没有打印过" in "".join(check_id_key())
    code = recovery_sheet("青山镇", OPERATOR).blocks[0].text[6:]
    key = get_key_ring().current
    assert key is not None
    assert format_code(key.secret).startswith(code.replace("　", " "))
    assert list(check_id_key()) == []

    here.unlink()
    select_key()
    person.refresh_from_db()
    assert str(person.id_number) == ENCRYPTED_LABEL
    person.post = "支部书记"
    save(row=person, township=town.pk, by=OPERATOR)
    with pytest.raises(ValidationError, match="请先录入恢复码"):
        a_person(town, "62270119790101001X", "李四")
    a_person(town, "", "赵六")
    with pytest.raises(WrongKey):
        add_recovery_code(code=format_code(bytes(16)), by=OPERATOR)

    client.force_login(an_account(Role.CLERK, town))
    assert "银行卡号里有1个打不开" in client.get("/settings/id-key/").content.decode()
    assert client.post("/settings/id-key/", {"code": code}).status_code == 422
    client.post("/settings/id-key/", {"code": format_code(key.secret)})
    person.refresh_from_db()
    assert (person.id_number, person.post, key_state().closed) == (NUMBER, "支部书记", 0)


def test_lost_key_can_be_replaced_by_discarding_id_numbers(town: Township, here: Path) -> None:
    person = a_person(town)
    here.unlink()
    select_key()
    assert (key_state().closed, key_state().is_here) == (1, False)
    assert reset_key(by=OPERATOR) == 1
    person.refresh_from_db()
    assert person.id_number == ""
    a_person(town, NUMBER, "李四")
    assert key_state().closed == 0


@pytest.mark.slow
@pytest.mark.upgrade
def test_a_backup_with_open_card_numbers_is_sealed_under_the_sheets_key(
    town: Township, here: Path, tmp_path: Path
) -> None:
    card, code = "6228480000000000017", here.read_text().splitlines()[1]
    save_card(person=a_person(town), number=card, by=OPERATOR)
    create_backup(tmp_path / "new.backup")
    with ZipFile(tmp_path / "new.backup") as backup:
        assert not any(card.encode() in backup.read(name) for name in backup.namelist())
    older = MigrationExecutor(connection).migrate([("money", "0006_deduction")])
    assert card in stored("money_bankcard", "number")
    create_backup(tmp_path / "old.backup", state=older.apps)
    executor = MigrationExecutor(connection)
    executor.migrate(executor.loader.graph.leaf_nodes())

    here.unlink()
    with open_backup(tmp_path / "old.backup") as old:
        restore_new_computer(old)
    assert card not in stored("money_bankcard", "number")
    add_recovery_code(code=code, by=OPERATOR)

    here.unlink()
    select_key()
    assert add_recovery_code(code=code, by=OPERATOR).closed == 0
    assert BankCard.objects.get().number == card


def test_replacing_a_lost_key_discards_bank_cards(town: Township, here: Path) -> None:
    save_card(person=a_person(town), number="6" * 19, by=OPERATOR)
    here.unlink()
    select_key()
    assert reset_key(by=OPERATOR) == 2
    assert not BankCard.objects.exists()
