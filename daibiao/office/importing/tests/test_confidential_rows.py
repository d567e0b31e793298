"""A row that asks for secrecy is confidential or held, and is found again by its own words."""

from datetime import date
from pathlib import Path

import pytest

from daibiao.core.people.models import Role
from daibiao.core.places.models import Village
from daibiao.core.registers.author import Author
from daibiao.core.registers.row_creation import record
from daibiao.office.importing.actions import confirm
from daibiao.office.importing.tests.clerk import Clerk, counts, questions
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.secrecy import NO_SUMMARY
from tests.support import desk
from tests.support.builders import OPERATOR

pytestmark = pytest.mark.slow
TITLE, HEADINGS = "群众意见登记簿", "日期,反映人,反映内容,要求保密"
ROWS = ("2025.3.6,孙一平,砂场夜里偷采河砂,是", "2025.3.6,周来福,低保评议优亲厚友,是")


@pytest.mark.parametrize(
    ("speaker", "content", "remark", "is_open"),
    [
        ("倪名杰", "低保评议优亲厚友", "匿名", False),
        ("吴公开", "村道工程偷工减料", "请勿外传", False),
        ("丁小七", "组长克扣青苗款，本人要求为其保密", "", False),
        ("贾小五（匿名）", "集体林地被私下转包", "", False),
        ("匿名", "路灯不亮", "", True),
        ("王小八", "建议村里设匿名意见箱", "无需匿名", True),
    ],
)
def test_a_wish_for_secrecy_is_never_stored_as_an_open_opinion(
    clerk: Clerk, speaker: str, content: str, remark: str, *, is_open: bool
) -> None:
    file = clerk.file(TITLE, "日期,反映人,反映内容,备注", f"2025.3.6,{speaker},{content},{remark}")
    verdict = clerk.load(file, accept=True)
    assert Opinion.objects.filter(secret=False).exists() is is_open
    assert Opinion.objects.exists() or questions(verdict)


def test_rows_of_one_day_stay_apart_and_a_second_import_leaves_the_summary(clerk: Clerk) -> None:
    clerk.load(clerk.file(TITLE, HEADINGS, *ROWS))
    stored = Opinion.objects.order_by("pk").values_list("content", "hidden_content")
    assert [*stored] == [(NO_SUMMARY, "砂场夜里偷采河砂"), (NO_SUMMARY, "低保评议优亲厚友")]
    clerk.edit(Opinion.objects.earliest("pk"), content="有人偷采河砂")
    before = [*stored.all()]
    unmarked = clerk.file("群众意见", "日期,反映人,反映内容", *(row[:-2] for row in ROWS))
    exported = clerk.file("导出的意见", HEADINGS, "2025.3.6,匿名（要求保密）,有人偷采河砂,是")
    for file in (clerk.file(TITLE, HEADINGS, *ROWS), unmarked, exported):
        verdict = clerk.load(file)
        assert ([*counts(verdict)], questions(verdict)) == (["same"], [])
        assert [*stored.all()] == before


def test_corrected_words_replace_the_own_words_and_not_the_summary(clerk: Clerk) -> None:
    others = [f"2025.4.{day},李小{day},第{day}段水渠堵塞,否" for day in range(1, 5)]
    clerk.load(clerk.file(TITLE, HEADINGS, ROWS[0], *others))
    clerk.edit(Opinion.objects.get(secret=True), content="有人偷采河砂")
    clerk.load(clerk.file(TITLE, HEADINGS, ROWS[0].replace("夜里", "半夜里"), *others))
    opinion = Opinion.objects.get(secret=True)
    assert (opinion.content, opinion.own_words) == ("有人偷采河砂", "砂场半夜里偷采河砂")


def test_the_presidiums_import_only_adds_to_a_confidential_remark(clerk: Clerk) -> None:
    def file(remark: str) -> Path:
        return clerk.file(TITLE, f"{HEADINGS},备注", f"{ROWS[0]},{remark}")

    clerk.load(file("她是裁缝铺老板娘"))
    chair = Author(role=Role.PRESIDIUM, townships=frozenset({clerk.town.pk}), confirmed=None)
    for _ in range(2):
        confirm(wish=desk.import_request(clerk.town, file("已阅")), by=chair)
        assert Opinion.objects.get().remark == "她是裁缝铺老板娘\n已阅"


def test_no_question_quotes_a_confidential_remark(clerk: Clerk) -> None:
    clerk.load(clerk.file(TITLE, f"{HEADINGS},备注", f"{ROWS[0]},已登记"))
    clerk.edit(Opinion.objects.get(), remark="她是裁缝铺老板娘")
    verdict = clerk.load(clerk.file(TITLE, f"{HEADINGS},备注", f"{ROWS[0]},已阅"))
    (asked,) = questions(verdict)
    assert "已阅" in asked.problem.message
    assert "裁缝铺" not in repr(asked)


def test_a_line_with_its_village_finds_the_confidential_opinion_that_hides_it(clerk: Clerk) -> None:
    village = Village.objects.create(township=clerk.town, name="柳湾村")
    typed = Opinion(
        township=clerk.town,
        received_on=date(2025, 3, 6),
        speaker="孙一平",
        village=village,
        content="砂场夜里偷采河砂",
        secret=True,
    )
    record(row=typed, by=OPERATOR)
    line = "2025.3.6,孙一平,柳湾村,砂场夜里偷采河砂"
    verdict = clerk.load(clerk.file(TITLE, "日期,反映人,所在村,反映内容", line))
    assert ([*counts(verdict)], questions(verdict)) == (["same"], [])
    assert Opinion.objects.values_list("village", "hidden_village").get() == (None, village.pk)
