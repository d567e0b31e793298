"""Defaults that need no warning. No test here opens a connection."""

from dataclasses import replace
from pathlib import Path

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test import RequestFactory
from pytest_django import Settings

from daibiao.core.model_service.client import check_sendable
from daibiao.core.model_service.failures import ModelFailed
from daibiao.core.model_service.models import ModelService
from daibiao.core.notifications.actions import save_channel
from daibiao.core.notifications.models import Channel, Means
from daibiao.ops import network
from daibiao.ops.backup.archive import NotABackup
from daibiao.ops.backup.opening import open_backup
from daibiao.web.site import is_from_this_computer
from tests.support.builders import OPERATOR, a_township


@pytest.mark.django_db
def test_a_channels_address_and_password_are_stored_encrypted() -> None:
    credentials = {"address": "http://127.0.0.1/send?key=hook", "secret": "signing"}
    channel = Channel(township=a_township(), means=Means.DINGTALK, name="群", **credentials)
    save_channel(channel=channel, by=OPERATOR)
    with connection.cursor() as cursor:
        cursor.execute("SELECT address, secret FROM notices_channel")
        stored = "".join(cursor.fetchone())
    assert ("key=hook" in stored, "signing" in stored) == (False, False)
    assert Channel.objects.values(*credentials).get() == credentials


def test_a_key_goes_unencrypted_only_to_this_machine_or_a_private_address() -> None:
    for url in (
        "http://localhost:8/v1",
        "http://10.1.2.3/v1",
        "http://gpu/v1",
        "https://a.example",
    ):
        check_sendable(ModelService(url=url), "请写")
    exposed = ModelService(url="http://llm.example/v1")
    with pytest.raises(ModelFailed, match="明文"):
        check_sendable(exposed, "请写")
    with pytest.raises(ValidationError, match="明文"):
        exposed.clean()


def test_nobody_behind_a_proxy_counts_as_local(settings: Settings, tmp_path: Path) -> None:
    def is_local(**meta: str) -> bool:
        request = RequestFactory().get("/", headers={"Host": "127.0.0.1:8000"})
        request.META |= meta
        return is_from_this_computer(request)

    usual = settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)
    assert is_local()
    assert not is_local(SERVER_PROTOCOL="HTTP/1.0")
    assert not is_local(HTTP_VIA="1.1 proxy")
    settings.CONFIGURATION = replace(usual, https=True)
    assert not is_local()
    settings.CONFIGURATION = usual
    network.save_setting(
        network.NetworkSetting(reach=network.Reach.PUBLIC, address="https://jia.example.cn")
    )
    assert not is_local()


def test_a_refused_backup_names_no_path_of_the_server(tmp_path: Path) -> None:
    (file := tmp_path / "uploaded.backup").write_bytes(b"no backup")
    with pytest.raises(NotABackup) as refusal, open_backup(file):
        pass
    assert str(tmp_path) not in str(refusal.value)
