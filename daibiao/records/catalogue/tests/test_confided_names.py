"""A name that only confidential words have stays in every text, and is masked for its readers."""

from datetime import date

import pytest

from daibiao.core.people.models import Role
from daibiao.core.registers.author import Author
from daibiao.core.registers.row_creation import record
from daibiao.records.catalogue.reader import Reader
from daibiao.records.matters.additions import append_addition
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_deputy, a_township

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
WORDS = "我是郑秋菊，赵铁柱偷采河砂，跟王建国代表说过"
ANSWER = "王建国代表和周文斌已约谈赵铁柱、孙桂花，并告知郑秋菊"


@pytest.mark.parametrize(
    ("summary", "addition", "masked"),
    [
        ("有人偷采河砂", "还在采", "王建国代表和周文斌已约谈赵**、孙桂花，并告知本人"),
        ("赵铁柱偷采河砂", "还在采", "王建国代表和周文斌已约谈赵铁柱、孙桂花，并告知本人"),
        ("有人偷采河砂", "孙桂花也看见了", "王建国代表和周文斌已约谈赵**、孙**，并告知本人"),
    ],
)
def test_only_the_clerk_reads_the_names_that_the_summary_left_out(
    summary: str, addition: str, masked: str
) -> None:
    town, day = a_township(), date(2025, 3, 1)
    a_deputy(town, "王建国")
    opinion = Opinion(township=town, received_on=day, content=WORDS, secret=True, answer=ANSWER)
    record(row=opinion, by=OPERATOR)
    opinion.content = summary
    append_addition(opinion, addition, day, OPERATOR)

    def read_by(role: str) -> str:
        viewer = Author(role=role, townships=frozenset({town.pk}))
        return Reader(viewer, [town.pk]).clear(Opinion.objects.get().answer)

    assert read_by(Role.CLERK) == ANSWER.replace("郑秋菊", "本人")  # she introduced herself
    assert {*map(read_by, (Role.PRESIDIUM, Role.DEPUTY, Role.UNIT, Role.COUNTY, ""))} == {masked}
