"""Rewording one measure keeps the completion dates of the others."""

from __future__ import annotations

from datetime import date

import pytest

from daibiao.entries.actions import SubmittedForm, change_row, load
from daibiao.entries.edit_conflicts import digest_fields
from daibiao.entries.form_texts import build_form_texts
from daibiao.entries.lookups import TownLookups
from daibiao.households.models import AssistancePlan
from daibiao.registers.row_creation import record
from tests.support.builders import OPERATOR, a_township

pytestmark = pytest.mark.django_db


def test_rewording_one_measure_keeps_the_done_date_of_another() -> None:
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
