"""Read, fill in and send a page's forms as a browser does, without the product's parser."""

from dataclasses import dataclass
from typing import Any
from urllib.parse import urljoin, urlsplit

from django.contrib.sessions.models import Session
from django.test import Client
from lxml import html

from tests.support.builders import PASSWORD

UNSENT_TYPES = frozenset({"submit", "button", "file", "reset"})


@dataclass
class PageForm:
    """A POST form with its controls. `values` is what it would send."""

    page: str
    action: str
    element: Any
    controls: list[Any]
    values: dict[str, list[str]]

    def send(self, client: Client, /, **changes: Any) -> Any:
        answer = client.post(
            self.action,
            self.values | changes,
            headers={"Referer": f"http://testserver{self.page}"},
        )
        if answer.streaming:
            answer.streaming_content = [answer.getvalue()]
        return answer

    def value(self, name: str) -> str:
        return "".join(self.values.get(name, ())).replace("\r\n", "\n")


def forms_in(answer: Any, page: str) -> list[PageForm]:
    """Return the POST forms of a response that is shown at the address `page`."""
    if answer.streaming or not answer.content.strip() or "text/html" not in answer["Content-Type"]:
        return []
    document = html.document_fromstring(answer.content.decode())
    forms = []
    for form in document.xpath("//form[@method='post'][not(ancestor::template)]"):
        controls = form.xpath(
            "(.//*[not(@form)] | //*[@form=$id])[@name][not(@disabled)][not(ancestor::template)]"
            "[self::input or self::select or self::textarea or self::button]",
            id=form.get("id", ""),
        )
        values: dict[str, list[str]] = {}
        for control in controls:
            for value in _values_of(control):
                values.setdefault(control.get("name"), []).append(value)
        action = urljoin(page, form.get("action", "")).partition("#")[0]
        forms.append(PageForm(page, action, form, controls, values))
    return forms


def _values_of(control: Any) -> list[str]:
    kind = control.get("type")
    if control.tag == "button" or kind in UNSENT_TYPES:
        return []
    if control.tag == "textarea":
        return [(control.text or "").removeprefix("\n").replace("\n", "\r\n")]
    if control.tag == "select":
        chosen = control.xpath(".//option[@selected]")
        if not control.multiple:
            chosen = chosen or control.xpath(".//option")[:1]
        return [option.get("value", option.text or "") for option in chosen]
    if kind in {"checkbox", "radio"}:
        return [control.get("value", "on")] if control.checked else []
    return [control.get("value", "")]


def open_form(client: Client, page: str, having: str) -> PageForm:
    """Open the page and return its first form with a control of this name."""
    return form_having(client.get(page), page, having)


def form_having(answer: Any, page: str, name: str) -> PageForm:
    forms = forms_in(answer, page)
    return next(form for form in forms if any(c.get("name") == name for c in form.controls))


def log_in(client: Client, login: str, **more: str) -> Any:
    answer = client.post("/login/", {"username": login, "password": PASSWORD, **more})
    assert answer.status_code == 302
    return answer


def send_after_expiry(
    client: Client, login: str, form: PageForm, /, **changes: Any
) -> tuple[Any, str]:
    """End the login, send the form and log in again; return the page that opens, and its path."""
    Session.objects.all().delete()
    refusal = form.send(client, **changes)
    assert refusal.status_code == 403
    kept = form_having(refusal, "/login/", "kept").value("kept")
    address = log_in(client, login, kept=kept)["Location"]
    return client.get(address), urlsplit(address).path


def confirm_questions(client: Client, form: PageForm, /, **changes: Any) -> str:
    """Send a form that must raise questions, confirm them, and return the page that asked."""
    asked = form.send(client, **changes)
    marks = html.fromstring(asked.content).xpath("//*[@name='confirmed']/@value")
    assert marks
    assert form.send(client, **changes, confirmed=marks).status_code == 302
    return str(asked.text)
