"""Whatever grants access ends with its grantor's rights; the cases follow the one list of them."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path

import pytest
from django.db import transaction
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult
from pytest_django import Settings

from daibiao.api.actions import issue
from daibiao.api.models import Scope
from daibiao.core.model_service.actions import start_request
from daibiao.core.model_service.models import ModelRequest, State
from daibiao.core.people import actions
from daibiao.core.people.models import Role, User
from daibiao.core.people.queries import author_of, writing_role
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.ops import packing
from daibiao.records.plans.calendar_links import open_link
from daibiao.web.desk.accounts.grants import GRANT_KINDS, GrantKind
from tests.support.builders import OPERATOR, a_county, a_township, an_account, some_opinions
from tests.support.chat_server import ChatServer
from tests.support.forms import log_in, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
Works = Callable[[], bool]


@dataclass
class Grantor:
    """Each method makes one grant in the clerk's name, and returns a try of it."""

    town: Township
    clerk: User

    @property
    def by(self) -> Author:
        return author_of(self.clerk)

    def token(self) -> Works:
        today, scopes = timezone.localdate(), [Scope.ARCHIVE]
        _, key = issue(
            township=self.town, name="存档", scopes=scopes, days=9, today=today, by=self.by
        )
        program = Client(headers={"Authorization": f"Bearer {key}"})
        return lambda: program.get("/api/v1/archive").getvalue().startswith(b"PK")

    def calendar(self) -> Works:
        today = timezone.localdate()
        word = open_link(township=self.town, user=self.clerk, today=today, by=self.by)
        return lambda: Client().get(f"/calendar/feed/{word}/").status_code == 200

    def entry_code(self) -> Works:
        code = actions.issue_code(user=an_account(Role.DEPUTY, self.town), by=self.by)
        return lambda: actions.use_code(code=code, at=timezone.now()) is not None

    def first_password(self) -> Works:
        colleague = an_account(Role.CLERK, self.town, "colleague")
        password = actions.give_first_password(user=colleague, by=self.by)
        sent = {"username": "colleague", "password": password}
        return lambda: Client().post("/login/", sent).status_code == 302

    def session(self) -> Works:
        browser = Client()
        log_in(browser, self.clerk.username)
        return lambda: browser.get("/registers/opinions/").status_code == 200

    def export(self) -> Works:
        packing.start_archive(township=self.town, years=[2025], with_files=False, by=self.by)
        file = packing.folder(self.town, self.by) / packing.FILE

        def is_written() -> bool:
            file.unlink(missing_ok=True)
            run_queue()
            return file.exists()

        return is_written

    def model_request(self) -> Works:
        start_request(self.by, self.town, "起草", "请写")

        def is_sent() -> bool:
            run_queue()
            return ModelRequest.objects.get().state == State.DONE

        return is_sent


def run_queue() -> None:
    for job in DBTaskResult.objects.all():
        job.task.call(*job.args_kwargs["args"], **job.args_kwargs["kwargs"])


@pytest.fixture
def grantor(settings: Settings, tmp_path: Path, chat_server: ChatServer) -> Grantor:
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)
    settings.TASKS = {"default": {"BACKEND": "django_tasks_db.DatabaseBackend"}}
    chat_server.queue(*["第一稿"] * 3)
    town = a_township(county=a_county())
    some_opinions(town, 1)
    return Grantor(town, an_account(Role.CLERK, town))


ENDINGS: dict[str, Callable[[User], object]] = {
    "closed": lambda user: actions.close_account(user=user, by=OPERATOR),
    "revoked": lambda user: actions.revoke(identity=user.identities.get(), by=OPERATOR),
}


@pytest.mark.parametrize("kind", GRANT_KINDS, ids=lambda kind: kind.code)
def test_a_grant_is_on_the_page_of_its_grantor_and_ends_with_her_rights(
    grantor: Grantor, kind: GrantKind
) -> None:
    administrator = Client()
    administrator.force_login(an_account(Role.SYSTEM))
    works = getattr(grantor, kind.code)()
    outcomes = {}
    for name, end in {"in office": lambda _: None, **ENDINGS}.items():
        with transaction.atomic():
            end(User.objects.get(pk=grantor.clerk.pk))
            outcomes[name] = works()
            transaction.set_rollback(True)
    assert outcomes == {"in office": True, "closed": False, "revoked": False}
    assert kind.label in administrator.get(f"/settings/accounts/{grantor.clerk.pk}/").text


@pytest.mark.parametrize("kind", GRANT_KINDS[:4], ids=lambda kind: kind.code)
@pytest.mark.parametrize("ending", ENDINGS)
def test_a_grant_stays_ended_when_the_rights_return(
    grantor: Grantor, kind: GrantKind, ending: str
) -> None:
    administrator, page = Client(), f"/settings/accounts/{grantor.clerk.pk}/"
    administrator.force_login(an_account(Role.SYSTEM))
    works = getattr(grantor, kind.code)()
    ENDINGS[ending](grantor.clerk)
    if ending == "closed":
        assert kind.label in administrator.get(page).text
        administrator.post(reverse("account-act", args=[grantor.clerk.pk, "reopen"]))
    else:
        form = open_form(administrator, page, "role")
        form.send(administrator, role=Role.CLERK, township=grantor.town.pk)
    assert writing_role(grantor.clerk.pk, grantor.town.pk)
    assert not works()
    assert kind.label not in administrator.get(page).text
