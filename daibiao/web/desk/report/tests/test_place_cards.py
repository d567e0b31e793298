"""Each blank and value of a paper is settled in its card, and one count says what is left."""

from collections.abc import Iterator

import pytest
from django.db import transaction
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.papers.reports.links import IN_BULK, LinkAuthor
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoKind
from daibiao.papers.reports.review.value_rows import ValueState
from daibiao.papers.reports.tests.cited_town import a_cited_report, link_request_of
from daibiao.web.desk.report.edit_routes import EDITS
from tests.support.builders import a_county, a_township, a_training, an_account
from tests.support.forms import open_form
from tests.support.link_answers import answer_to
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TITLE = "青山镇2025年人大工作总结\n"
TOUR = "X月X日，镇人大组织XX名代表视察农村饮水工程。"
ASKED = "6月12日视察农村饮水工程。其中，果品调研提出意见建议3条。新装路灯XX盏，征订报刊XX份。"


@pytest.fixture(scope="module")
def recorded_town(module_transaction: None) -> Township:
    town = a_township()
    a_cited_report(town)
    return town


@pytest.fixture
def clerk(recorded_town: Township) -> Iterator[Client]:
    with transaction.atomic():
        client = Client()
        client.force_login(an_account(Role.CLERK, recorded_town))
        yield client
        transaction.set_rollback(True)


def paper(clerk: Client, words: str) -> PaperPage:
    return PaperPage.start(clerk, TITLE + words, span="office")


def answer(page: PaperPage, *lines: str) -> None:
    sent = {"answer": answer_to(link_request_of(page.report), *lines)}
    assert page.client.post(f"{page.url}second-reading/", sent)["Location"] == page.url


def test_places_come_in_the_order_of_the_text_with_spelling_last(clerk: Client) -> None:
    page = paper(clerk, f"布署了工作，全年接待群众200人次。开展“夜访百家”活动。\n{TOUR}")
    assert [item.kind for item in page.todos] == [
        TodoKind.ERROR,
        TodoKind.BORROWED,
        TodoKind.BLANK,
        TodoKind.BLANK,
        TodoKind.SPELLING,
    ]


def test_the_list_the_pane_and_signing_give_one_count(clerk: Client) -> None:
    page = paper(clerk, f"布署了工作，全年接待群众200人次。\n{TOUR}")
    for part in ("count/", "side/", "sign-off/"):
        assert "还有4处" in page.part(part).text
    assert not page.can_be_signed
    assert page.sign().status_code == 422


def test_a_records_own_value_is_offered_and_its_filling_is_no_proof(clerk: Client) -> None:
    page = paper(clerk, TOUR)
    page.take("X月X日")
    page.take("XX名")
    assert "6月12日，镇人大组织18名代表" in page.text
    value = page.row("18名").value
    assert value
    assert (page.row("18名").state, value.linker) == (ValueState.FILLED, LinkAuthor.CLERK)
    assert review_of(page.report).counts.filled == 2


def test_what_is_typed_is_saved_at_once_and_keeps_the_measure_words(clerk: Client) -> None:
    page = paper(clerk, "X月X日，为代表征订报刊XX份，新装路灯XX余盏。")
    for blank, typed in {"XX份": "60", "X月X日": "3.5", "XX余盏": "20"}.items():
        assert not page.can_be_signed
        page.type(blank, typed)
    assert page.text.endswith("3月5日，为代表征订报刊60份，新装路灯20余盏。")
    assert page.can_be_signed


@pytest.mark.parametrize(
    ("blank", "typed"),
    [
        ("X月X日", "35"),
        ("X月X日", "3月5日。很多"),
        ("XX份", "-3"),
        ("XX份", "abc"),
        ("XX份", "l-3"),
        ("XX份", " "),
    ],
)
def test_what_cannot_be_filled_in_is_refused(clerk: Client, blank: str, typed: str) -> None:
    page = paper(clerk, "X月X日，为代表征订报刊XX份。")
    refusal = page.type(blank, typed)
    assert (refusal.status_code, page.report.version) == (422, 1)
    assert refusal.json()["why"]


def test_a_stale_card_fills_nothing(clerk: Client) -> None:
    page = paper(clerk, "为代表征订报刊XX份，新装路灯XX盏。")
    lamps = page.row("XX盏").span
    page.type("XX份", "600")
    assert page.edit("type", version=1, span=lamps, words="20").status_code == 422
    assert "XX盏" in page.text
    assert "请看过现在的正文" in page.part("place/", at=f"value-{lamps}").text


def test_a_blank_is_left_and_taken_up_again(clerk: Client) -> None:
    page = paper(clerk, "新装路灯XX盏。")
    page.press("XX盏", "照原样留着")
    assert page.can_be_signed
    page.press("XX盏", "还是要填")
    assert [item.kind for item in page.todos] == [TodoKind.BLANK]


def test_where_a_model_and_the_program_differ_the_programs_total_is_offered(clerk: Client) -> None:
    page = paper(clerk, "全年接待群众XX人次，为代表征订报刊XX份。")
    answer(page, "<代表参加培训10>|10", "无")
    page.type("XX份", "60")
    offers = page.row("10人次").offers
    assert [(one.link.linker, one.fact.key) for one in offers] == [
        (LinkAuthor.PROGRAM, "reception.visitors")
    ]
    page.take("10人次")
    assert "接待群众298人次" in page.text


def test_what_a_model_filled_says_so_and_is_confirmed_at_signing(clerk: Client) -> None:
    page = paper(clerk, TOUR)
    answer(page, "<农村饮水工程>|6月12日", "<农村饮水工程>|18名")
    assert "大模型对应" in page.card("18名").text
    assert "已通读" in page.part("sign-off/").text
    assert page.sign()["Location"] == f"{page.url}editions/1/"
    assert not review_of(page.report).reworded


@pytest.mark.parametrize(
    ("label", "words", "state"),
    [("照台账改", "4条", ValueState.FILLED), ("说的不是这个数", "3条", ValueState.NOT_COMPARED)],
)
def test_a_question_takes_one_of_two_presses_and_no_reason(
    clerk: Client, label: str, words: str, state: ValueState
) -> None:
    page = paper(clerk, ASKED)
    assert page.row("3条").state is ValueState.QUESTION
    assert 'aria-selected="true"' not in page.card("3条").text
    page.press("3条", label)
    assert page.row(words).state is state


def test_an_error_is_corrected_or_kept_for_a_reason(clerk: Client) -> None:
    page = paper(clerk, "全年接待群众200人次。\n全年举办培训9场次。")
    page.press("200人次", "改为298人次")
    assert page.press("9场次", "保留原文", reason="").status_code == 422
    assert not page.can_be_signed
    page.press("9场次", "保留原文", reason="含县里办的")
    assert page.text.endswith("298人次。\n全年举办培训9场次。")
    page.sign()
    assert "含县里办的" in page.part("editions/1/").text


def test_a_chosen_value_gets_its_first_offers_back(clerk: Client) -> None:
    page = paper(clerk, "全年接待群众XX人次。")
    place = page.row("298人次").place
    assert place
    value = {"identity": place.sentence.identity, "value": place.mention.start}
    page.edit("sources", **value, link="training.attendances_deputies")
    assert page.labels("10人次")[0] == "298人次"
    page.take("10人次")
    page.edit("sources", **value, link="none")
    assert page.text.endswith("全年接待群众XX人次。")
    assert 'aria-selected="true"' not in page.card("XX人次").text
    page.take("XX人次")
    assert page.text.endswith("全年接待群众298人次。")


def test_a_number_typed_over_a_filled_one_is_held_against_the_records(clerk: Client) -> None:
    page = paper(clerk, "全年接待群众XX人次。")
    page.type("298人次", "350")
    assert page.text.endswith("全年接待群众350人次。")
    assert [item.kind for item in page.todos] == [TodoKind.ERROR]


def test_a_filling_that_was_undone_does_not_come_back_with_the_next_press(clerk: Client) -> None:
    page = paper(clerk, f"{TOUR}为代表征订报刊XX份。")
    assert "撤回" in page.take("XX名").json()["notice"]
    page.edit("undo")
    page.type("XX份", "60")
    assert page.text.endswith(f"{TOUR}为代表征订报刊60份。")


def test_a_set_phrase_is_no_blank_and_needs_no_source(clerk: Client) -> None:
    page = paper(clerk, "全年接待群众XX人次。会场的材料人手一份。")
    assert page.can_be_signed
    assert "人工填报的" not in page.part("sign-off/").text


def test_one_press_takes_the_highlighted_offers_of_its_paragraph_alone(clerk: Client) -> None:
    words = "我们热情地接待了群众XX人次，又给代表办了培训XX场次。"
    page = paper(clerk, f"{words}\n我们耐心地接待了群众XX人次。")
    page.press("XX场次", "这一段的2个空都照加亮的填")
    assert page.text.endswith("群众298人次，又给代表办了培训1场次。\n我们耐心地接待了群众XX人次。")
    assert IN_BULK in page.card("298人次").text


def test_a_subjects_name_is_offered_and_taken_only_by_a_press(clerk: Client) -> None:
    page = paper(clerk, "我是镇人大代表XXX。\n订报刊XX份。")
    deputy = Person.objects.filter(mandates__isnull=False).first()
    assert deputy
    open_form(clerk, f"{page.url}scope/", "subject").send(clerk, subject=f"deputies:{deputy.pk}")
    page.type("XX份", "600")
    assert page.text.endswith("我是镇人大代表XXX。\n订报刊600份。")
    page.press("XXX", deputy.name)
    assert f"代表{deputy.name}。" in page.text


def test_filling_a_name_keeps_the_links_of_its_sentence(clerk: Client) -> None:
    page = paper(clerk, "X月X日，第××届人大组织XX名代表视察农村饮水工程。")
    page.take("X月X日")
    page.take("XX名")
    page.type("××", "十九")
    value = page.row("18名").value
    assert value
    assert (page.row("18名").state, value.linker) == (ValueState.FILLED, LinkAuthor.CLERK)
    signing = page.part("sign-off/")
    assert "人工填报的" not in signing.text
    assert signing.context["counts"].filled == sum(
        row.state is ValueState.FILLED for row in page.rows
    )


def test_one_press_makes_the_sure_corrections_of_spelling_and_can_be_undone(clerk: Client) -> None:
    words = "主席团布署了工作。坚持把宣传引导贯彻活动始终。学习《组织法》。订报刊XX份。"
    page = paper(clerk, words)
    page.press(None, "照改")
    assert page.text == TITLE + words.replace("布署", "部署").replace("贯彻", "贯穿")
    page.edit("undo")
    assert page.text == TITLE + words


def test_a_past_years_numbers_are_renewed_or_confirmed(clerk: Client) -> None:
    text = "青山镇2024年人大工作总结\n全年接待群众280人次。为代表征订报刊60份，装路灯9盏。"
    page = PaperPage.start(clerk, text)
    page.type("60份", "75")
    page.press("9盏", "保留原文")
    assert page.text.endswith("298人次。为代表征订报刊75份，装路灯9盏。")
    assert "原稿是280人次" in page.card("298人次").text
    assert page.row("75份").earlier == "60份"


def test_a_models_link_waits_in_a_plan_and_a_quotient_fills_no_count(clerk: Client) -> None:
    page = paper(clerk, "共处理事项XX件。\n二、明年的打算\n明年计划接待群众不少于XX人次。")
    answer(page, "算|<代表参加培训10>/<代表接待群众298>", "<代表接待群众298>|298")
    assert page.text.count("XX") == 2
    assert page.row("XX人次").likely_offer is None


def test_a_number_that_followed_the_records_is_marked(
    clerk: Client, recorded_town: Township
) -> None:
    page = paper(clerk, "全年举办培训XX场次。")
    a_training(recorded_town)
    marks = page.followed_pane().context["marks"]
    assert [page.text[slice(*one["spans"][0])] for one in marks if one["kind"] == "moved"] == ["2"]


def test_a_typed_number_that_agrees_needs_no_source(clerk: Client) -> None:
    page = paper(clerk, "全年接待群众298人次，订报刊XX份，装路灯XX盏。")
    page.type("XX份", "60")
    page.type("XX盏", "20")
    assert page.row("298人次").state is ValueState.AGREES
    signing = page.part("sign-off/").context
    assert [number.place.text for number, _ in signing["typed"]] == ["60份", "20盏"]
    assert [row.words for row in signing["uncompared"]] == ["60份", "20盏"]


def test_no_edit_is_open_to_a_reader(clerk: Client, recorded_town: Township) -> None:
    page, reader = paper(clerk, "订报刊XX份。"), Client()
    recorded_town.county = a_county()
    recorded_town.save()
    reader.force_login(an_account(Role.COUNTY, recorded_town))
    assert {reader.post(f"{page.url}{verb}/").status_code for verb in EDITS} == {403}
    assert clerk.post(f"{page.url}no-such-verb/").status_code == 404
