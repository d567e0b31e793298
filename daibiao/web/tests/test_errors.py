"""Whatever goes wrong is said in Chinese, and what was typed is not lost."""

import sqlite3
from pathlib import Path

import pytest
from django.db import OperationalError
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import Role
from daibiao.text.documents.pdf_process import end_idle_engines
from tests.support.builders import a_township, an_account

pytestmark = pytest.mark.django_db


@pytest.fixture
def clerk() -> Client:
    client = Client(raise_request_exception=False)
    client.force_login(an_account(Role.CLERK, a_township()))
    return client


def test_oversized_request_shows_the_limit(clerk: Client) -> None:
    answer = clerk.post(reverse("paste"), {"text": "话" * 2_000_000})
    page = answer.content.decode()
    assert answer.status_code == 413
    assert "内容太长，没有保存" in page
    assert "25 万字" in page


@pytest.mark.slow
def test_too_many_form_fields_are_refused(clerk: Client) -> None:
    answer = clerk.post(reverse("paste"), {f"blank{number}": "" for number in range(21_001)})
    assert answer.status_code == 413
    assert "没有保存" in answer.content.decode()


def test_error_page_keeps_the_submitted_form(
    clerk: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    def breaks(*given: object) -> None:
        raise OperationalError("full") from full

    full = sqlite3.OperationalError("database or disk is full")
    full.sqlite_errorcode = sqlite3.SQLITE_FULL
    monkeypatch.setattr("daibiao.web.desk.pasting.forms.propose", breaks)
    answer = clerk.post(reverse("paste"), {"text": "1. 王建国 <b>参加</b>"})
    page = answer.content.decode()
    assert answer.status_code == 500
    assert "1. 王建国 &lt;b&gt;参加&lt;/b&gt;</textarea>" in page
    assert "磁盘满了" in page


@pytest.mark.slow
def test_a_pdf_that_cannot_be_made_is_explained(
    clerk: Client, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    end_idle_engines()
    monkeypatch.setattr("sys.executable", str(tmp_path / "missing"))
    assert "排版程序没有正常运行" in clerk.get(reverse("due-digest")).content.decode()
