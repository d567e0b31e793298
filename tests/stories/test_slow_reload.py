"""A page that polls for the end of some work reloads once, however slowly its successor comes."""

from playwright.sync_api import Route

from tests.stories.conftest import Desk

POLLING = """() => {
    const poller = document.body.appendChild(document.createElement("div"));
    poller.setAttribute("hx-get", "/finished/");
    poller.setAttribute("hx-trigger", "every 100ms");
    htmx.process(poller);
}"""
ANSWERING = """() => {
    const form = document.body.appendChild(document.createElement("form"));
    form.method = "post";
    form.action = "/answer/";
    form.requestSubmit();
}"""


def test_later_polls_do_not_restart_the_reload(desk: Desk) -> None:
    """A second reload of an import's page would miss the one redirect to its first table."""
    desk.open("/import/")
    desk.log_in("maxiaoyun")
    page, reloads = desk.page, []

    def stay(route: Route) -> None:
        reloads.append(route.request.url)
        route.fulfill(status=204)  # the old page lives on, as it does while a slow one loads

    page.route("**/import/", stay)
    page.route(
        "**/finished/", lambda poll: poll.fulfill(status=204, headers={"HX-Refresh": "true"})
    )
    with page.expect_response("**/import/"):
        page.evaluate(POLLING)
    for _ in range(4):
        page.wait_for_event("response", lambda response: response.url.endswith("/finished/"))
    page.goto("about:blank")
    assert len(reloads) == 1


def test_the_reload_of_an_import_waits_for_an_answer_on_its_way(desk: Desk) -> None:
    desk.open("/import/")
    desk.log_in("maxiaoyun")
    page, held = desk.page, list[Route]()

    def hold(route: Route) -> None:
        held.append(route)

    page.route("**/import/", hold)
    page.route("**/answer/", lambda route: route.fulfill(status=204))  # the page lives on
    page.route("**/finished/", hold)
    with page.expect_request("**/finished/"):
        page.evaluate(POLLING.replace("htmx.process", 'poller.id = "why"; htmx.process'))
    with page.expect_response("**/answer/"):
        page.evaluate(ANSWERING)
    with page.expect_response("**/finished/"):
        held[0].fulfill(status=204, headers={"HX-Refresh": "true"})
    page.wait_for_timeout(300)
    assert not any(route.request.url.endswith("/import/") for route in held)
    page.goto("about:blank")
