"""Only the roster, the town's places and the clerk's answers unmask a word of a news item."""

import pytest

from daibiao.core.people.models import Role, User
from daibiao.core.places.models import Township, Village
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.office.entries.hidden_names import remember_answers
from daibiao.papers.reports.facts.cleared_news import ClearedNews, MaskingChoices
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import towns_of
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_deputy, a_township, an_account

pytestmark = pytest.mark.django_db


@pytest.fixture
def town() -> Township:
    return a_township()


def news(text: str, town: Township, corrections: MaskingChoices | None = None) -> ClearedNews:
    return ClearedNews(text, ResidentNames(towns_of(town)), corrections)


@pytest.mark.parametrize(
    ("text", "cleared"),
    [
        ("会上陈国庆就路灯问题提问。", "会上陈某某就路灯问题提问。"),
        ("王秀兰代表全家表示感谢。", "王某某代表全家表示感谢。"),
        ("种植户代表赵满仓发了言。", "种植户代表赵某某发了言。"),
        ("镇长张晓丽到会。通讯员郭占魁", "镇长张某某到会。通讯员郭某某"),
        ("村民李强说这下方便了。", "村民李某某说这下方便了。"),
        ("张某某说这下方便了。", "张某某说这下方便了。"),
        ("村民李\u3000兵说好。大家来到李兵家。", "村民李某某说好。大家来到李某某家。"),
        ("代表在走访群众时发现渠道渗漏。", "代表在走访群众时发现渠道渗漏。"),
        # Once masked, it is masked where it reads like a word too.
        ("村民高峰说了话。晚高峰路灯亮了。", "村民高某某说了话。晚高某某路灯亮了。"),
        ("王秀兰的丈夫患癌。水管接到了王秀兰门口。", "（略）。水管接到了王某某门口。"),
    ],
)
def test_a_name_is_masked_beside_any_word(town: Township, text: str, cleared: str) -> None:
    assert news(text, town).text == cleared


def test_the_roster_the_staff_and_the_places_stay(town: Township) -> None:
    a_deputy(town, "王建")
    Village.objects.create(township=town, name="陈家冲村")
    User.objects.filter(pk=an_account(Role.CLERK, town).pk).update(name="朱晓燕")
    text = "王建在陈家冲查看，王建国带路。（朱晓燕）"
    assert news(text, town).text == "王建在陈家冲查看，王某某带路。（朱晓燕）"
    assert "朱晓燕" not in news(text, a_township("baiyang")).text


@pytest.mark.parametrize(
    "text", ["走进人大代表王建国创办的合作社。", "村民代表王 建 国发言。", "赵\u3000学参加座谈。"]
)
def test_a_name_of_the_roster_stays_however_it_is_written(town: Township, text: str) -> None:
    a_deputy(town, "王建国")
    a_deputy(town, "赵学")
    assert news(text, town).text == text


def test_an_answer_on_part_of_a_name_masks_all_of_it(town: Township) -> None:
    assert (
        news("村民韩德才说好。", town, MaskingChoices(masked=["韩德"])).text == "村民韩某某说好。"
    )


def test_an_answer_holds_for_the_town_until_it_is_changed(town: Township) -> None:
    text = "代表们先后到罗家湾、陈家冲查看。"
    assert [(n.text, n.is_held, n.is_answered) for n in news(text, town).names] == [
        ("陈家冲", True, False)
    ]
    remember_answers(town=town, answers={"陈家冲": False, "罗家湾": True}, by=OPERATOR)
    assert news(text, town).text == "代表们先后到罗某某、陈家冲查看。"
    assert all(name.is_answered for name in news(text, town).names)
    assert "陈家冲" not in news(text, a_township("baiyang")).text
    remember_answers(town=town, answers={"陈家冲": None, "罗家湾": None}, by=OPERATOR)
    assert news(text, town).text == "代表们先后到罗家湾、陈某某查看。"


def test_an_officials_answer_unmasks_no_resident_of_that_name(town: Township) -> None:
    remember_answers(town=town, answers={"张晓丽": False}, by=OPERATOR)
    assert news("镇长张晓丽到会。", town).text == "镇长张晓丽到会。"
    assert "张晓丽" not in news("低保户张晓丽领到了米油。", town).text
    Opinion.objects.create(township=town, speaker="张晓丽", content="路灯不亮")
    assert "张晓丽" not in news("镇长张晓丽到会。", town, MaskingChoices(shown=["张晓丽"])).text


def test_only_the_clerk_answers(town: Township) -> None:
    chair = Author(role=Role.PRESIDIUM, townships=frozenset({town.pk}))
    with pytest.raises(NotAllowed):
        remember_answers(town=town, answers={"张晓丽": False}, by=chair)


def test_an_item_on_need_is_set_apart_only_if_it_may_name_somebody(town: Township) -> None:
    a_deputy(town, "郭占魁")
    assert news("代表来到困难儿童郭秀珍的家中慰问。", town).names_someone_in_need
    assert news("代表与54岁的脱贫户郭秀珍拉家常。", town).names_someone_in_need
    assert not news("郭秀珍就脱贫攻坚提了建议。", town).names_someone_in_need
    assert not news("镇人大主席郭占魁带队慰问了30户。", town).names_someone_in_need
    assert not news("郭秀珍说这下方便了。", town).names_someone_in_need


def test_a_name_right_after_a_village_of_the_town_is_masked(town: Township) -> None:
    Village.objects.create(township=town, name="临漳村")
    text = "代表们入户收集问题，发现临漳村史有才、李文兵两户取暖困难。随后到临漳村田间地头查看。"
    cleared = text.replace("史有才", "史某某").replace("李文兵", "李某某")
    assert news(text, town).text == cleared
