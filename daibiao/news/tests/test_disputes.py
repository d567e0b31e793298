"""A news item on a mediation fills the form of a dispute, but not its parties or its outcome."""

from datetime import date

import pytest

from daibiao.core.people.models import Role
from daibiao.core.registers.author import Author
from daibiao.news.disputes import dispute_texts
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.register_row import wrap_row
from daibiao.papers.reports.facts.material import note_of
from daibiao.records.activities.models import Bulletin
from tests.support.builders import a_deputy, a_township

pytestmark = pytest.mark.django_db
DAY = date(2025, 9, 8)
FACTS = "柳湾村两户村民起了地界纠纷。王建国代表上门调解。周林代表拉尺丈量。"
TWO_VILLAGES = "柳湾村和上堡村为水渠起了争执。"


@pytest.mark.parametrize(
    ("text", "day", "expected"),
    [
        (
            f"{FACTS}双方握手言和。",
            DAY,
            {
                "found_on": "2025年9月8日",
                "village": "柳湾村",
                "deputies": "周林、王建国",
                "facts": FACTS,
            },
        ),
        (TWO_VILLAGES, None, {"facts": TWO_VILLAGES}),
        ("", DAY, {}),
    ],
)
def test_what_an_item_gives(text: str, day: date | None, expected: dict[str, str]) -> None:
    town = a_township()
    for name in ("周林", "王建国", "郑兰"):
        a_deputy(town, name)
    bulletin = Bulletin.objects.create(township=town, title="调解", issued_on=day)
    story, known = wrap_row("bulletins", bulletin, town, 2025), TownLookups(town, 2025)
    note = note_of(story)
    note.material = text
    note.save()

    clerk = Author(role=Role.CLERK, townships=frozenset({town.pk}))
    assert dispute_texts(story, known, DAY, clerk) == expected
    of_county = Author(role=Role.COUNTY, townships=frozenset())
    assert dispute_texts(story, known, DAY, of_county) == {}
