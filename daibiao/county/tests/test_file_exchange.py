"""A file goes up, its key is compared once, it comes back with remarks; what changed is shown."""

from datetime import date, timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError

from daibiao.core.audit.models import Entry
from daibiao.core.people.models import Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import County, Township
from daibiao.core.registers.author import NotAllowed
from daibiao.core.registers.voiding import void_all
from daibiao.county.actions import accept_key, forget_key, receive_submission, send_back
from daibiao.county.county_table import build_county_table
from daibiao.county.models import Sender, TakenIn, TownKey
from daibiao.county.queries import before, content_of, newest_of, sent_by
from daibiao.county.submission_diff import compare_figures, compare_rows
from daibiao.county.submission_file import SubmissionRejected
from daibiao.county.submitted_figures import load_submitted_figures
from daibiao.county.tests.files import YEAR, a_handed_up, members_of, taken, trusted
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.papers.reports.totals.counting import counts_of, values_by_town
from daibiao.records.activities.models.trainings import REGISTER as TRAININGS
from daibiao.records.matters.models import Opinion
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_township,
    a_training,
    an_account,
    some_opinions,
)

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def county() -> County:
    return a_county()


@pytest.fixture
def town(county: County) -> Township:
    return a_township(county=county)


def test_submission_file_carries_the_towns_figures(county: County, town: Township) -> None:
    some_opinions(town, 3)
    a_training(town)
    counted = count(Township.objects.filter(pk=town.pk), YEAR)
    sent = content_of(trusted(county, a_handed_up(town)))
    assert {figure.code for figure in sent.figures} == set(counted)
    assert {
        figure.code: figure.value for figure in sent.figures if figure.kind in {"stock", "flow"}
    } == {
        code: result.value
        for code, result in counted.items()
        if result.figure.kind.value in {"stock", "flow"}
    }


def test_no_telephone_and_no_name_of_a_villager_goes_along(town: Township) -> None:
    opinion = some_opinions(town, 1)[0]
    type(opinion).objects.filter(pk=opinion.pk).update(content="路灯不亮，找我 13912345678")
    rows = members_of(bytes(a_handed_up(town).content))["rows.json"].decode()
    assert "路灯不亮，找我 139****5678" in rows
    assert "13800001234" not in rows
    assert "赵金锁" not in rows


def test_rows_are_omitted_when_the_town_opts_out(county: County, town: Township) -> None:
    some_opinions(town, 1)
    file = a_handed_up(town, with_rows=False)
    assert content_of(taken(county, file)).books is None


def test_file_counts_once_its_fingerprint_is_confirmed(county: County, town: Township) -> None:
    taken_in = taken(county, a_handed_up(town))
    assert newest_of(county, 2025) == {}
    with pytest.raises(ValidationError, match="不一样"):
        accept_key(sender=taken_in.sender, heard="0000 0000 0000 0000", by=OPERATOR)
    with pytest.raises(ValidationError):
        accept_key(sender=taken_in.sender, heard="", by=OPERATOR)
    read_out = str(TownKey.objects.get(township=town)).replace(" ", "，")
    accept_key(sender=taken_in.sender, heard=read_out, by=OPERATOR)
    assert newest_of(county, 2025) == {"青山镇": taken_in}
    assert taken(county, a_handed_up(town)).trusted


def test_the_same_file_twice_changes_nothing(county: County, town: Township) -> None:
    file = a_handed_up(town)
    trusted(county, file)
    noted = Entry.objects.count()
    with pytest.raises(SubmissionRejected, match="已经收过，没有重复收"):
        taken(county, file)
    assert (TakenIn.objects.count(), Entry.objects.count()) == (1, noted)


def test_an_older_file_is_refused(county: County, town: Township) -> None:
    old, new = a_handed_up(town), a_handed_up(town)
    trusted(county, new)
    with pytest.raises(SubmissionRejected, match="第1份，已经收过更新的第2份"):
        taken(county, old)


def test_town_restored_from_a_backup_restarts_its_sequence(county: County, town: Township) -> None:
    """Its number begins again, its clock goes on."""
    a_handed_up(town)
    trusted(county, a_handed_up(town))
    town.handedup_set.all().delete()
    again = a_handed_up(town)
    assert again.number == 1
    assert taken(county, again).trusted


def test_a_wrong_clock_does_not_stop_a_newer_file(county: County, town: Township) -> None:
    trusted(county, a_handed_up(town))
    with time_machine.travel("2009-01-01"):
        late = a_handed_up(town)
    assert taken(county, late).number == 2


def test_another_key_is_refused_until_the_county_forgets_the_old(
    county: County, town: Township
) -> None:
    first = trusted(county, a_handed_up(town))
    TownKey.objects.all().delete()
    new = a_handed_up(town)
    with pytest.raises(SubmissionRejected, match="不是用青山镇的密钥签的"):
        taken(county, new)
    forget_key(sender=first.sender, by=OPERATOR)
    assert not taken(county, new).trusted
    assert newest_of(county, 2025) == {"青山镇": first}, "what was trusted still counts"


def test_a_file_of_another_county_is_refused(town: Township) -> None:
    with pytest.raises(SubmissionRejected, match="这是云川县青山镇的文件"):
        taken(a_county("别县"), a_handed_up(town))
    assert not Sender.objects.exists()


def test_diff_lists_rows_added_changed_and_removed_since_last_file(
    county: County, town: Township
) -> None:
    edited, gone = a_training(town), a_training(town, date(2025, 5, 6), "防汛演练")
    trusted(county, a_handed_up(town))
    edited.event.title = "果树修剪和施肥"
    edited.event.save()
    void_all(register=TRAININGS, keys=[gone.pk], reason="重复", township=town.pk, by=OPERATOR)
    a_training(town, date(2025, 6, 1), "代表法学习")
    a_training(town, date(2025, 6, 2), "惠农政策")
    newer = taken(county, a_handed_up(town))
    old = before(newer)
    assert old is not None
    now, then = content_of(newer), content_of(old)
    figures = {compared.now.code: compared for compared in compare_figures(now, then)}
    sessions = figures["training.sessions"]
    assert sessions.before is not None
    assert (sessions.before.value, sessions.now.value, sessions.differs) == (2, 3, True)
    assert not figures["opinions.received"].differs
    register_diffs = compare_rows(now, then)
    assert register_diffs is not None
    register_diff = next(
        register_diff for register_diff in register_diffs if register_diff.name == "学习培训登记簿"
    )
    assert [
        len(part) for part in (register_diff.added, register_diff.changed, register_diff.gone)
    ] == [2, 1, 1]
    heading, was, is_now = register_diff.changed[0].cells[0]
    assert (was, is_now) == ("果树修剪", "果树修剪和施肥"), heading


def test_returned_file_shows_the_countys_reason_to_the_town(county: County, town: Township) -> None:
    file = a_handed_up(town)
    taken_in = trusted(county, file)
    with pytest.raises(ValidationError):
        send_back(taken=taken_in, remarks="  ", by=OPERATOR)
    send_back(taken=taken_in, remarks="培训少了两场，请核对。", by=OPERATOR)
    answer = sent_by(town)[0].taken
    assert answer is not None
    assert answer.remarks == "培训少了两场，请核对。"


def test_only_the_town_signs_and_only_the_county_accepts(county: County, town: Township) -> None:
    clerk, officer = (author_of(an_account(role, town)) for role in (Role.CLERK, Role.COUNTY))
    file = a_handed_up(town)
    with pytest.raises(NotAllowed):
        receive_submission(county=county, data=bytes(file.content), by=clerk)
    taken_in = receive_submission(county=county, data=bytes(file.content), by=officer)
    for verb in (
        lambda: accept_key(sender=taken_in.sender, heard=taken_in.sender.fingerprint, by=clerk),
        lambda: forget_key(sender=taken_in.sender, by=clerk),
        lambda: send_back(taken=taken_in, remarks="看看", by=clerk),
    ):
        with pytest.raises(NotAllowed):
            verb()


def test_the_secret_stands_in_no_log(town: Township) -> None:
    a_handed_up(town)
    secret = bytes(TownKey.objects.get().secret).hex()
    assert Entry.objects.filter(verb="hand_up").exists()
    assert not any(secret in str(entry.change) for entry in Entry.objects.all())


def test_files_of_other_years_do_not_meet(county: County, town: Township) -> None:
    trusted(county, a_handed_up(town))
    assert newest_of(county, 2024) == {}


def test_town_without_accounts_is_counted_from_its_file(county: County, town: Township) -> None:
    some_opinions(town, 3)
    file = trusted(county, a_handed_up(town))
    Opinion.objects.all().delete()  # its books are on its own computer
    from_file = load_submitted_figures(county, YEAR)[town.pk]
    table = build_county_table(
        Township.objects.all(), YEAR, [BY_CODE["opinions.received"]], {town.pk: from_file}
    )
    cell = table.column("opinions.received")[0]
    assert (cell.value, cell.is_reported, cell.file) == (3, True, file)
    assert (table.totals[0].value, table.totals[0].towns) == (3, 1)


def test_file_applies_only_to_its_own_period(county: County, town: Township) -> None:
    trusted(county, a_handed_up(town))
    assert load_submitted_figures(county, Period(YEAR.first, YEAR.last - timedelta(days=1))) == {}


def test_file_with_an_unverified_key_is_not_counted(county: County, town: Township) -> None:
    taken(county, a_handed_up(town))
    assert load_submitted_figures(county, YEAR) == {}


def test_town_with_accounts_is_counted_from_its_registers(county: County, town: Township) -> None:
    an_account(Role.CLERK, town)
    trusted(county, a_handed_up(town))
    assert load_submitted_figures(county, YEAR) == {}


def test_a_report_of_the_county_counts_a_town_by_its_file(county: County, town: Township) -> None:
    near, figure = a_township("linzhen", "邻镇", county), BY_CODE["training.sessions"]
    an_account(Role.CLERK, near)
    a_training(near)
    a_training(town)
    trusted(county, a_handed_up(town))
    a_training(town, date(2025, 6, 1), "写在这里的，不是那里的台账")
    assert counts_of(county, YEAR, [figure])[figure.code].value == 2
    assert [value for _, value in values_by_town(county, YEAR, figure)] == [1, 1]
