"""Pages are compressed where they cross a network, unless another site may have asked for them."""

import gzip

import pytest
from django.http import HttpResponse, HttpResponseBase, JsonResponse, StreamingHttpResponse
from django.test import Client, RequestFactory

from daibiao.core.people.models import Role
from daibiao.web.compression import CompressPages
from tests.support.builders import a_township, an_account

PAGE = "<p>路灯不亮</p>" * 100
OTHER_PC = "192.168.1.20"


def is_compressed(
    response: HttpResponseBase, *, peer: str = OTHER_PC, secure: bool = False, site: str = ""
) -> bool:
    headers = {"Accept-Encoding": "gzip"} | ({"Sec-Fetch-Site": site} if site else {})
    request = RequestFactory(SERVER_NAME="127.0.0.1").get(
        "/", secure=secure, headers=headers, REMOTE_ADDR=peer
    )
    return "Content-Encoding" in CompressPages(lambda _: response)(request)


@pytest.mark.parametrize(
    ("secure", "site", "expected"),
    [
        (False, "", True),
        (False, "cross-site", False),  # behind a proxy that does not tell of https
        (True, "same-origin", True),
        (True, "none", True),
        (True, "same-site", False),
        (True, "cross-site", False),
        (True, "", False),
    ],
)
def test_only_what_no_other_site_asked_for(*, secure: bool, site: str, expected: bool) -> None:
    assert is_compressed(HttpResponse(PAGE), secure=secure, site=site) is expected


def test_nothing_is_compressed_for_this_computer() -> None:
    assert not is_compressed(HttpResponse(PAGE), peer="127.0.0.1")


def test_downloads_streams_and_data_stay_as_they_are() -> None:
    assert not is_compressed(HttpResponse(PAGE, headers={"Content-Disposition": "attachment"}))
    assert not is_compressed(StreamingHttpResponse([PAGE]))
    assert not is_compressed(JsonResponse({"page": PAGE}))


@pytest.mark.django_db
def test_a_page_is_compressed_after_its_forms_got_their_tickets(client: Client) -> None:
    client.force_login(an_account(Role.CLERK, a_township()))
    headers = {"Accept-Encoding": "gzip"}
    answer = client.get("/registers/opinions/", headers=headers, REMOTE_ADDR=OTHER_PC)
    assert int(answer["Content-Length"]) == len(answer.content)
    assert b'name="_ticket"' in gzip.decompress(answer.content)
