"""A measure keeps the day on which it was done when another one of its plan is worded anew."""

from __future__ import annotations

from datetime import date

import pytest

from daibiao.demo.builders import OPERATOR, a_township
from daibiao.entries.actions import SubmittedForm, change_row, load
from daibiao.entries.edit_conflicts import digest_fields
from daibiao.entries.form_texts import build_form_texts
from daibiao.entries.lookups import TownLookups
from daibiao.households.models import AssistancePlan
from daibiao.registers.row_creation import record

pytestmark = pytest.mark.django_db


def test_what_was_done_stays_done() -> None:
    town = a_township()
    plan = AssistancePlan(
        township=town, head="孙一", goal="年内增收三千元", approved_on=date(2025, 3, 1)
    )
    record(row=plan, measures=["提供苗木", "技术指导"], by=OPERATOR)
    plan.measures.filter(text="技术指导").update(done_on=date(2025, 5, 12))
    known = TownLookups(town, 2025)
    entry = load("assistance-plans", plan.pk, known)
    texts = build_form_texts(entry, known)
    changed = texts | {"measures": texts["measures"].replace("提供苗木", "提供果树苗木")}
    form = SubmittedForm(
        slug="assistance-plans", texts=changed, today=date(2025, 6, 1), seen=digest_fields(texts)
    )
    change_row(entry=entry, form=form, known=known, by=OPERATOR)
    days = plan.measures.order_by("pk").values_list("text", "done_on")
    assert list(days) == [("提供果树苗木", None), ("技术指导", date(2025, 5, 12))]
