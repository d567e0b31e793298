"""Use a paper's page as its script does: through the forms of its cards and its pane."""

from typing import Any

from django.http import QueryDict
from django.test import Client
from lxml import html

from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoItem, TodoKind, value_key
from daibiao.papers.reports.review.value_rows import ValueRow

PART = {"HX-Request": "true"}
JSON = {"Accept": "application/json"}


class PaperPage:
    """A place is named by its words, or by its item of what is left to do."""

    def __init__(self, client: Client, report: Report) -> None:
        self.client, self.key, self.url = client, report.pk, f"/report/{report.pk}/"

    @classmethod
    def start(cls, client: Client, text: str = "", year: int = 2025, **fields: Any) -> PaperPage:
        """Paste the text, or upload the `file`, on the list of papers."""
        answer = client.post(
            f"/report/new/?year={year}", {"source": "file", "text": text, **fields}
        )
        assert answer.status_code == 302, answer.context["why"]
        return cls(client, Report.objects.latest("pk"))

    @property
    def report(self) -> Report:
        return Report.objects.get(pk=self.key)

    @property
    def text(self) -> str:
        return draft_of_report(self.report).text

    @property
    def rows(self) -> list[ValueRow]:
        return [row for row in review_of(self.report).rows if not row.is_routine]

    def row(self, words: str) -> ValueRow:
        return next(row for row in self.rows if row.words == words)

    @property
    def todos(self) -> list[TodoItem]:
        return [line.item for line in self.followed_pane().context["lines"]]

    def followed_pane(self) -> Any:
        """Fetch the pane as the script does when its window comes to the front."""
        self.client.post(f"{self.url}follow/", headers=JSON)
        return self.part("side/")

    def part(self, path: str, **query: Any) -> Any:
        """Fetch the pane, a card or a dialog without the page around it."""
        return self.client.get(self.url + path, query or None, headers=PART)

    def card(self, place: str | TodoItem) -> Any:
        key = value_key(self.row(place)) if isinstance(place, str) else place.key
        return self.part("place/", at=key)

    def ask(self, place: str, words: str) -> Any:
        """Type words into a place's box, and return the card of their answers."""
        return self.part("place/", at=value_key(self.row(place)), words=words).context["card"]

    def labels(self, place: str | TodoItem) -> list[str]:
        return [action.label for _, action, _ in self.card(place).context["card"].options]

    def press(self, place: str | TodoItem | None, label: str, **typed: str) -> Any:
        """Press the button that begins with these words: in a place's card, or else in the pane."""
        part = self.part("side/") if place is None else self.card(place)
        page = html.fragment_fromstring(part.text, create_parent=True)
        button = next(b for b in page.iter("button") if b.text_content().strip().startswith(label))
        own = button.get("form")
        form = page.get_element_by_id(own) if own else next(button.iterancestors("form"))
        fields = QueryDict(mutable=True)
        for hidden in form.xpath(".//input[@type='hidden']"):
            fields.appendlist(hidden.name, hidden.value)
        pressed = {button.get("name"): button.get("value")} if button.get("name") else {}
        return self.client.post(form.action, dict(fields.lists()) | pressed | typed, headers=JSON)

    def type(self, place: str, words: str) -> Any:
        return self.press(place, "填上", words=words)

    def take(self, place: str, offer: int = 0) -> Any:
        return self.press(place, self.labels(place)[offer])

    def edit(self, verb: str, **fields: Any) -> Any:
        """Send an edit for the text as it is now."""
        sent = {"version": self.report.version, **fields}
        return self.client.post(f"{self.url}{verb}/", sent, headers=JSON)

    def settle_all(self) -> None:
        """Confirm every sentence and case, and keep every error for a reason."""
        for item in self.todos:
            if item.case:
                self.edit("settle", identity=item.case.identity)
            elif item.kind is TodoKind.BORROWED:
                self.edit("ours", identity=[one.identity for one in item.remarks])
            elif item.kind.blocks_signing and item.remarks:
                verb = "keep" if item.kind is TodoKind.ERROR else "settle"
                self.edit(verb, identity=item.remarks[0].identity, reason="已核对")

    @property
    def can_be_signed(self) -> bool:
        return "定稿，成为第" in self.part("sign-off/").text

    def sign(self, **fields: Any) -> Any:
        """Tick all that the dialog asks to confirm, and send it."""
        dialog = html.fragment_fromstring(self.part("sign-off/").text, create_parent=True)
        sent = {"version": self.report.version, "source": "工作记录", **fields}
        sent["accepted"] = dialog.xpath("//input[@name='accepted']/@value")
        sent["seen_copies"] = dialog.xpath("//input[@name='seen_copies']/@value")
        return self.client.post(f"{self.url}sign-off/", sent)
