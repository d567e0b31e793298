"""A villager's words become a suggestion: nothing is typed twice, and the slip tells the answer."""

from datetime import date

import pytest
from django.test import Client

from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.opinion_rounds import rounds_of
from daibiao.records.matters.status import DeadlineContext, status_of
from daibiao.web.public.receipt import build_progress
from tests.support.builders import OPERATOR

pytestmark = pytest.mark.django_db


@pytest.mark.slow
def test_an_opinion_is_raised_with_its_words_and_followed_to_the_answer(
    clerk: Client, town: Township
) -> None:
    opinion = Opinion(township=town, received_on=date(2025, 3, 4), content="渠道淤堵，浇不上水")
    record(row=opinion, by=OPERATOR)
    begun = clerk.get(f"/registers/suggestions/new/?from=opinions:{opinion.pk}").content.decode()
    assert "渠道淤堵，浇不上水</textarea>" in begun
    sent = {
        "from": f"opinions:{opinion.pk}",
        "ticket": "raised",
        "received_on": "2025-03-10",
        "title": "关于疏通上滩村灌渠的建议",
        "content": opinion.content,
    }
    clerk.post("/registers/suggestions/new/", sent)
    paper = Suggestion.objects.get(township=town)
    assert paper.opinion == opinion
    opinion.refresh_from_db()
    assert opinion.route == "suggestion"
    page = clerk.get(f"/registers/opinions/{opinion.pk}/").content.decode()
    assert "写成了代表建议" in page
    assert paper.title in page
    status = status_of(opinion, DeadlineContext.load(town, opinion.received_on))
    way = build_progress(opinion, status, rounds_of(opinion))
    assert [mark.name for mark in way.marks][-2:] == ["代表写成了正式建议", "政府答复"]
