"""Whatever steps are taken, an open matter is on its holder's list and alike in every output."""

import re
from datetime import date, timedelta
from typing import Any

import pytest
from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    invariant,
    rule,
    run_state_machine_as_test,
)

from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.core.registers.status import Party, Status
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.office.reminders.worklists import open_in_town
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models import Dispute
from daibiao.records.matters.models.opinions import ROUND_FIELDS
from daibiao.records.matters.notifications import LINKS, link_for
from daibiao.records.matters.status import REJECTED_AGAIN, REOPENED, DeadlineContext, status_of
from daibiao.records.matters.steps import WORKFLOWS
from tests.support.builders import OPERATOR, a_unit
from tests.support.counted_states import COUNTED_STATES
from tests.support.five_roles import Roles, read, submit
from tests.support.outputs import outputs_of

pytestmark = pytest.mark.slow

TODAY = "2025-11-20"
DATES = (
    "on",
    "handed_over_on",
    "resulted_on",
    "told_on",
    "reviewed_on",
    "concluded_on",
    "started_on",
    "settled_on",
    "returned_on",
    "followed_up_on",
)
TEXTS = ("answer", "reason", "words", "remark", "handler", "signer", "why")
VALUES = (
    dict.fromkeys(DATES, TODAY)
    | dict.fromkeys(TEXTS, "已核实")
    | {
        "told_by": "call",
        "term": "usual",
        "result_class": "A",
        "attitude": "satisfied",
        "body": "court",
        "confirmation": "wanted",
    }
)
RATINGS = st.sampled_from(["dissatisfied", "satisfied"])
COMPARED = {
    "opinions": ("route", "unit", "handed_over_on", *ROUND_FIELDS),
    "suggestions": ("lead_unit", "due_on", "replied_on", "result_class", "satisfaction"),
}
UNITS = ("村镇建设办", "水利站")


class Handling(RuleBasedStateMachine):
    """Takes the steps of one matter through the pages; an ended matter is replaced by a new one."""

    def __init__(self, roles: Roles, book: str, compared: set[tuple[str, ...]]) -> None:
        super().__init__()
        self.savepoint = transaction.savepoint_create()
        self.roles, self.book, self.taken = roles, book, 0
        self.compared = compared
        self.begin()

    def teardown(self) -> None:
        transaction.savepoint_rollback(self.savepoint)

    def begin(self) -> None:
        self.row: Any
        if self.book == "opinions":
            self.slip = self.roles.letter(f"第{self.taken}盏路灯不亮")
            self.row = self.slip.opinion
        elif self.book == "suggestions":
            self.row = self.roles.suggestion(title=f"关于修第{self.taken}座桥的建议")
        else:
            self.row = record(
                row=Dispute(township=self.roles.town, found_on=timezone.localdate()), by=OPERATOR
            )

    def status(self) -> Status:
        self.row.refresh_from_db()
        return status_of(self.row, DeadlineContext.load(self.roles.town, timezone.localdate()))

    @rule(data=st.data(), rating=RATINGS)
    def step(self, data: st.DataObject, rating: str) -> None:
        self.taken += 1
        status, row = self.status(), self.row
        if status.due is None:
            self.begin()
        elif status.relay_to and data.draw(st.booleans()):
            self.roles.clerk.post(reverse("opinion-phoned", args=[row.pk]))
        elif status.state == REJECTED_AGAIN:
            handler = data.draw(st.sampled_from(["same", "county", self.roles.handler.pk]))
            submit(self.roles.chair, f"/opinions/{row.pk}/anew/?reassign", handler=handler)
        elif status.state == REOPENED and data.draw(st.booleans()):
            handler = self.roles.handler.pk if row.route == "county" else "county"
            submit(self.roles.clerk, f"/opinions/{row.pk}/anew/?reassign", handler=handler)
        elif self.book == "opinions" and row.reworks.exists():
            submit(
                self.roles.clerk,
                reverse("opinion-anew", args=[row.pk]),
                **VALUES | {"answer": f"第{self.taken}次答复"},
                result="closed",
                satisfaction=rating,
            )
        else:
            verbs = [
                step.verb
                for step in WORKFLOWS[self.book].next_steps(row)
                if self.is_possible(step.verb)
            ]
            # Without extra weight on the usual way, few runs would reach a second round.
            usual = [status.due.step] if status.due.step in verbs else ["to-unit", "to-county"]
            verb = data.draw(st.sampled_from(usual) | st.sampled_from(verbs))
            submit(
                self.roles.chair,
                reverse("row-step", args=[self.book, row.pk, verb]),
                **self.values(verb, rating) | {"next-title": f"第{self.taken}件"},
            )

    def is_possible(self, verb: str) -> bool:
        return not (verb.startswith("ask-") and self.book == "opinions" and self.row.unit is None)

    def values(self, verb: str, rating: str) -> dict[str, Any]:
        unit = UNITS[
            str(getattr(self.row, "unit", None) or getattr(self.row, "lead_unit", "")) == UNITS[0]
        ]
        return (
            VALUES
            | {
                "unit": self.row.assist_unit_id if verb == "assist" else unit,
                "lead": unit,
                "assisting": "卫生院",
                "until": date(2026, 3, 1) + timedelta(self.taken),
                "satisfaction": rating,
            }
            | ({"result": rating} if verb == "rate" else {})
        )

    @invariant()
    def figures_agree_with_the_states(self) -> None:
        terms = DeadlineContext.load(self.roles.town, timezone.localdate())
        states = [status_of(row, terms).state for row in type(self.row).objects.all()]
        codes = [code for code in COUNTED_STATES if code.startswith(self.book)]
        counts = count(
            Township.objects.all(), Period.year(terms.today.year), [BY_CODE[code] for code in codes]
        )
        for code in codes:
            assert counts[code].value == sum(state in COUNTED_STATES[code] for state in states), (
                code
            )

    @invariant()
    def is_on_the_first_screen_of_its_holder(self) -> None:
        status, roles = self.status(), self.roles
        assert (status.holder is None) == (status.due is None)
        listed = [
            other
            for other in open_in_town(roles.town, DeadlineContext.load(roles.town, status.today))
            if other.due and other.due.row == self.row.pk
        ]
        assert listed == ([status] if status.due else [])
        if status.holder is None or status.holder.name == UNITS[1]:
            return
        assert status.deadline != date.max
        client, path = {
            Party.OFFICE: (roles.clerk, "/"),
            Party.PRESIDIUM: (roles.chair, "/"),
            Party.DEPUTY: (roles.deputy, "/m/"),
            Party.UNIT: (roles.unit, "/unit/"),
            Party.COUNTY: (roles.county, "/county/"),
        }[status.holder.party]
        waiting = re.split('最近办过的|id="mine"', read(client, path))[0]
        assert link_for(status.holder.party, self.book, self.row.pk) in waiting

    @invariant()
    def has_one_state_for_everyone(self) -> None:
        roles, row = self.roles, self.row
        pages = [read(roles.clerk, link_for(Party.OFFICE, self.book, row.pk))]
        if self.book == "opinions":
            pages.append(read(roles.villager, f"/slip/{self.slip.code}/"))
        for party, client in (
            (Party.DEPUTY, roles.deputy),
            (Party.UNIT, roles.unit),
            (Party.COUNTY, roles.county),
        ):
            if (party, self.book) in LINKS:
                response = client.get(link_for(party, self.book, row.pk))
                pages += [response.content.decode()] if response.status_code == 200 else []
        assert {tuple(re.findall('data-state="(.*?)"', page)) for page in pages} == {
            (self.status().state,)
        }

    @invariant()
    def every_export_agrees_with_the_page(self) -> None:
        if self.book == "disputes":  # masked in some outputs, and without rounds
            return
        register, town, row = BY_SLUG[self.book], self.roles.town, self.row
        cells = self.roles.clerk.get(reverse("row", args=[self.book, row.pk])).context["filled"]
        shown = {cell.blank.name: cell.words for cell in cells}
        page = {register.column(name).heading: shown.get(name, "") for name in COMPARED[self.book]}
        if (key := tuple(page.values())) in self.compared:  # writing every output is slow
            return
        self.compared.add(key)
        for name, output in outputs_of(register, town, row.pk, self.roles.clerk).items():
            assert {heading: output[heading] for heading in page} == page, name


@pytest.mark.sweep(1)
@pytest.mark.django_db
@pytest.mark.parametrize("book", ["opinions", "suggestions", "disputes"])
@pytest.mark.longer_at_night
def test_open_matter_is_always_on_its_holders_list(book: str) -> None:
    roles, compared = Roles(), set[tuple[str, ...]]()
    for name in (UNITS[1], "卫生院"):
        a_unit(roles.town, name)
    limits = settings(
        settings.get_profile("long"),
        phases=[Phase.generate],
        stateful_step_count=15,
    )
    run_state_machine_as_test(lambda: Handling(roles, book, compared), settings=limits)  # type: ignore[no-untyped-call]
