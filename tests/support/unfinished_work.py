"""Have release 54636be leave queued tasks and printed codes behind, and follow them up today."""

import json
import signal
import subprocess
from dataclasses import dataclass
from http import HTTPStatus

import requests

from daibiao.ops.tests.installation import LONGEST, Installation
from daibiao.ops.tests.server_process import serving
from daibiao.ops.tests.worker_helpers import wait_until
from tests.support.chat_server import KEY, ChatServer

RELEASE = "54636be"
PLAN_ITEM = "视察漫水桥改建工程"
REPLY = "全年培训3次。"
PAGE_SECONDS = 120
SET_UP = """
import json, os, sys
os.environ.update(DJANGO_SETTINGS_MODULE="daibiao.settings", DAIBIAO_COLLECTED="1")
import django; django.setup()
from django_tasks_db.models import DBTaskResult
"""
# It runs in that release, so its module paths do not follow today's.
LEAVE = """
from django.urls import reverse
from daibiao.exchange import tasks
from daibiao.exchange.jobs import lifecycle
from daibiao.matters.kinds.opinions import Opinion
from daibiao.model_service.actions import save_service, start_request
from daibiao.model_service.models import ModelService
from daibiao.ops.packing import start_archive
from daibiao.people.entry_codes import issue_codes
from daibiao.people.models import DeputyDoor, User
from daibiao.people.queries import author_of
from daibiao.places.models import Door, Township
from daibiao.slips.actions import issue

item, service_url, key = sys.argv[1:]
town = Township.objects.get(code="qingshan")
by = author_of(User.objects.get(username="maxiaoyun"))

def upload(ticket, text):
    content = f"时间,工作内容,完成情况\\n2027-03-18,{text},未完成\\n".encode()
    file = lifecycle.Upload("年度工作计划.csv", len(content), lambda: [content])
    return lifecycle.start(township=town, year=2027, uploads=[file], ticket=ticket, by=by)

confirmed = upload("confirmed", item)
tasks.look.call(confirmed.pk)
DBTaskResult.objects.all().delete()
lifecycle.write(job=confirmed, by=by)
upload("unread", "调研柑橘储藏和销售")
save_service(service=ModelService(url=service_url, model="m", secret=key, is_on=True), by=by)
start_request(by, town, "起草", "写一句话。")
start_archive(township=town, years=[2026], with_files=False, by=by)

home = Door.objects.filter(home__township=town, closed_on=None).earliest("pk")
deputy = DeputyDoor.objects.filter(person__township=town, closed_on=None).earliest("pk")
opinion = Opinion.objects.filter(township=town, secret=False).latest("pk")
slip = reverse("slip", args=[issue(opinion=opinion, by=by).code])
((_, login_code),) = issue_codes(persons=[deputy.person], by=by)
print(json.dumps({
    "tasks": [str(task.pk) for task in DBTaskResult.objects.filter(status="READY")],
    "pages": {home.path: home.home.name, deputy.path: deputy.person.name, slip: town.name},
    "login_code": login_code,
}))
"""
OUTCOME = """
from django.apps import apps

def column(model, field, **filters):
    rows = apps.get_model(model).objects.filter(**filters).order_by("pk")
    return list(rows.values_list(field, flat=True))

item, *tasks = sys.argv[1:]
print(json.dumps({
    "tasks": [DBTaskResult.objects.get(pk=task).status for task in tasks],
    "imports": column("exchange.ImportJob", "state", ticket__in=["confirmed", "unread"]),
    "written": column("plans.PlanItem", "content", content=item),
    "replies": column("model_service.ModelRequest", "text", state="done"),
}))
"""


@dataclass(frozen=True)
class UnfinishedWork:
    tasks: list[str]
    pages: dict[str, str]  # a printed address, and words that its page shows
    login_code: str


def leave_work(old: Installation, chat: ChatServer) -> UnfinishedWork:
    """Queue two imports, a model request and an archive, and print a code of each kind."""
    return UnfinishedWork(**json.loads(_run_script(old, LEAVE, PLAN_ITEM, chat.url, KEY)))


def assert_work_goes_on(upgraded: Installation, work: UnfinishedWork, chat: ChatServer) -> None:
    """Serve the installation: its worker finishes the tasks, and the codes open their pages."""
    chat.queue(REPLY)
    expected = {
        "tasks": ["SUCCESSFUL"] * 4,
        "imports": ["done", "ready"],
        "written": [PLAN_ITEM],
        "replies": [REPLY],
    }

    def outcome() -> dict[str, list[str]]:
        return json.loads(_run_script(upgraded, OUTCOME, PLAN_ITEM, *work.tasks))

    with serving(upgraded.environment, signal.SIGTERM) as port, requests.Session() as phone:
        site = f"http://127.0.0.1:{port}"
        for path, words in work.pages.items():
            page = phone.get(site + path, timeout=PAGE_SECONDS)
            assert (page.status_code, words in page.text) == (HTTPStatus.OK, True), path
        login = f"{site}/in/{work.login_code}/"
        phone.get(login, timeout=PAGE_SECONDS)
        form = {"code": work.login_code, "csrfmiddlewaretoken": phone.cookies["csrftoken"]}
        assert phone.post(login, form, timeout=PAGE_SECONDS).url == f"{site}/m/"
        wait_until(lambda: not {"READY", "RUNNING"} & set(outcome()["tasks"]), LONGEST)
        found = outcome()
    assert found == expected, found
    assert [request.authorization for request in chat.requests] == [f"Bearer {KEY}"]
    assert list(upgraded.data.rglob("*.zip"))


def _run_script(installation: Installation, script: str, *arguments: str) -> str:
    return subprocess.check_output(  # noqa: S603 - our own program
        [installation.python, "-c", SET_UP + script, *arguments],
        env=installation.environment,
        cwd=installation.program,
        text=True,
        timeout=LONGEST,
    )
