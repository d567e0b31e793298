"""Send every form twice, from a stale page and through an expired login.

Routes come from the URL resolver and forms from their pages, so nothing is listed here.
"""

from dataclasses import replace
from pathlib import Path

import pytest
from django.test import Client
from pytest_django import Settings

from daibiao.web.form_safety.tickets import TICKET_FIELD, new_ticket
from tests.permissions.interfaces import FOR_PROGRAMS, OPEN
from tests.support.form_checks import FormChecks, is_written_once, survives_login
from tests.support.form_walk import find_forms, rolled_back
from tests.support.forms import PageForm, log_in
from tests.support.office import INSIDE, TwoTowns
from tests.support.permission_walk import ADDRESSES, example, who_may, without_template_contexts

pytestmark = [pytest.mark.django_db, pytest.mark.slow, pytest.mark.nightly]

ROUTES = [route for route in ADDRESSES if route not in OPEN and not route.startswith(FOR_PROGRAMS)]
# Who opens a page, in order of preference: those who write see most forms.
ROLES = ("clerk", "presidium", "deputy", "unit", "county", "system")
# Guards against a walk that passes because it no longer finds or can no longer fill in the forms.
LEAST_APPLIED = {"twice": 120, "stale": 30, "expired": 90, "route twice": 40, "route expired": 100}


@pytest.fixture(autouse=True)
def own_folders(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    settings.CONFIGURATION = replace(
        settings.CONFIGURATION, data=tmp_path, backups=tmp_path / "backups"
    )


def logged_in(login: str) -> Client:
    client = Client()
    log_in(client, login)
    return client


@without_template_contexts()
def test_every_route_withstands_repeats_stale_pages_and_expired_logins() -> None:
    office, checks = TwoTowns(), FormChecks()
    logins = {role: office.user(role).username for role in INSIDE}
    clients = {role: logged_in(logins[role]) for role in ROLES}
    for route in ROUTES:
        may = who_may(route)
        role = next((role for role in ROLES if role in (may.writes or may.reads)), None)
        if role is None:
            continue
        client, login = clients[role], logins[role]
        with rolled_back():
            page = example(route, office)
            answer = client.get(page) if may.answer == 200 else None
            if answer is not None:
                answer.getvalue()  # closes a file that is sent
                for found in find_forms(answer, page):
                    checks.run(client, login, found)
            if may.writes:  # also if no page of this small office has its form
                posts = may.posts(office) if callable(may.posts) else may.posts
                form = PageForm(page, page, None, [], {**posts, TICKET_FIELD: [new_ticket()]})
                checks.record("route twice", client, route, is_written_once, form, {})
                if route not in checks.restored_routes:
                    checks.record("route expired", client, route, survives_login, login, form)
    assert not checks.failures, "\n".join(checks.failures)
    assert all(checks.applied[kind] >= least for kind, least in LEAST_APPLIED.items())
