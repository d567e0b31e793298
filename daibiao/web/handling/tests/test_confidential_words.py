"""A confidential opinion's own words reach the clerk, and everybody else reads her summary."""

import re

import pytest
from django.test import Client
from django.utils import timezone

from daibiao.core.notifications.actions import notify_users
from daibiao.core.notifications.models import Notice
from daibiao.core.people.models import Person, User
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Home
from daibiao.core.registers.actions import save
from daibiao.core.registers.status import Holder, Party
from daibiao.core.registers.undoing import CannotUndo
from daibiao.office.entries.next_records import link_next_record
from daibiao.office.entries.register_row import wrap_row
from daibiao.office.entries.undo import find_last_act, take_back
from daibiao.records.matters.feedback import reopen_opinion
from daibiao.records.matters.models import Opinion, Rework, Suggestion
from daibiao.records.matters.models.secrecy import NO_SUMMARY
from daibiao.records.matters.notifications import notify_former_handler, notify_units_of_suggestion
from daibiao.records.matters.summaries import write_summary
from daibiao.records.submissions.actions import RequestInfo, Submission, store_submission
from daibiao.records.submissions.models import Slip
from tests.support.builders import OPERATOR, a_village
from tests.support.file_texts import text_of
from tests.support.five_roles import Roles, read, submit
from tests.support.forms import confirm_questions, form_having, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
WORDS = "我叫尚德福，住磨坊隔壁，低保评议不公。"
SUMMARY = "低保评议不公，请复核。"


def confide(roles: Roles, deputy: Person | None = None) -> Slip:
    return store_submission(
        home=Home(township=roles.town),
        word=Submission(words=WORDS, secret=True, deputy=deputy),
        sending=RequestInfo(at=timezone.now()),
    )


def assert_unseen(*words: str, pages: list[tuple[Client, str]]) -> None:
    texts = {path: text_of(client.get(path).getvalue()) for client, path in pages}
    texts["messages"] = "".join(Notice.objects.values_list("words", flat=True))
    assert [(where, one) for where, text in texts.items() for one in words if one in text] == []


def lift_secrecy() -> None:
    opinion = Opinion.objects.get()
    opinion.secret = False
    save(row=opinion, township=opinion.township_id, by=OPERATOR)


def test_nobody_but_the_clerk_reads_it_and_nobody_else_can_pass_it_on() -> None:
    roles = Roles()
    key = confide(roles).opinion_id
    page = f"/registers/opinions/{key}/"
    assert_unseen("尚德福", "磨坊", pages=[(roles.chair, page), (roles.county, page)])
    assert "磨坊隔壁" in read(roles.clerk, page)
    assert "先写摘要" in roles.chair.get(f"{page}step/to-unit/", follow=True).text
    assert roles.chair.get(f"/opinions/{key}/summary/").status_code == 403


@pytest.mark.slow
def test_the_unit_gets_the_summary_in_both_rounds() -> None:
    roles = Roles()
    slip = confide(roles)
    key, receipt = slip.opinion_id, f"/slip/{slip.code}/"
    page, of_unit = f"/registers/opinions/{key}/", f"/unit/opinions/{key}/"
    pages = [(roles.chair, page), (roles.unit, of_unit), (roles.clerk, f"{page}letter/hand-over/")]

    asked = roles.clerk.get(f"{page}step/to-unit/")["Location"]
    form = open_form(roles.clerk, asked, "summary")
    assert form.value("summary") == "我叫某某，住磨坊隔壁，低保评议不公。"
    assert form.send(roles.clerk, summary=SUMMARY)["Location"] == f"{page}step/to-unit/"
    open_form(roles.clerk, f"{page}step/to-unit/", "unit").send(
        roles.clerk, unit=roles.handler.name
    )
    assert f'<option value="{roles.handler.name}">' in read(roles.chair, f"{page}step/reassign/")
    submit(roles.villager, receipt, act="add", words="我是瘸腿的木匠")
    assert SUMMARY in read(roles.unit, of_unit)
    assert SUMMARY in text_of(roles.clerk.get(f"{page}letter/hand-over/").getvalue())
    assert_unseen("尚德福", "磨坊", "木匠", pages=pages)

    open_form(roles.unit, f"{of_unit}close/", "answer").send(roles.unit, answer="已复核。")
    submit(roles.villager, receipt, act="rate", rating="dissatisfied", why="我家瓦房漏雨也没评上")
    assert_unseen("瓦房", pages=pages)
    assert "写摘要" in read(roles.clerk, "/")
    form = open_form(roles.clerk, f"/opinions/{key}/summary/", "objection")
    assert "瓦房" in form.value("objection")
    form.send(roles.clerk, objection="复核没有入户")
    assert "复核没有入户" in read(roles.unit, of_unit)
    assert Notice.objects.latest("pk").link == of_unit
    assert_unseen("尚德福", "磨坊", "木匠", "瓦房", pages=pages)
    assert Opinion.objects.get().own_words == WORDS


@pytest.mark.slow
def test_a_confidential_letter_goes_to_its_deputy_once_it_has_a_summary() -> None:
    roles = Roles()
    key = confide(roles, roles.person).opinion_id
    letter = f"/m/words/{key}/"
    assert_unseen("尚德福", "磨坊", pages=[(roles.deputy, "/m/"), (roles.deputy, letter)])
    open_form(roles.clerk, f"/opinions/{key}/summary/", "summary").send(
        roles.clerk, summary=SUMMARY
    )
    shown = roles.deputy.get(letter)
    assert SUMMARY in shown.text
    assert form_having(shown, letter, "answer")
    assert Notice.objects.latest("pk").link == letter


@pytest.mark.slow
def test_words_that_became_confidential_leave_the_history_and_the_search() -> None:
    roles = Roles()
    page = f"/registers/opinions/{roles.letter(WORDS).opinion_id}/"
    open_form(roles.clerk, f"{page}edit/", "content").send(roles.clerk, secret="是")  # noqa: S106
    assert Opinion.objects.get().own_words == WORDS
    assert "磨坊" not in read(roles.chair, page)
    assert page not in read(roles.chair, "/search/?q=磨坊")


def test_the_presidium_can_add_to_a_confidential_remark_but_not_replace_it() -> None:
    roles = Roles()
    slip = confide(roles)
    submit(roles.villager, f"/slip/{slip.code}/", act="add", words="我是瘸腿的木匠")
    page, added = f"/registers/opinions/{slip.opinion_id}/", Opinion.objects.get().remark
    refused = open_form(roles.chair, f"{page}edit/", "remark").send(roles.chair, remark="已阅")
    assert Opinion.objects.get().remark == added
    assert "人大干事能看、能改" in refused.text
    open_form(roles.chair, f"{page}step/refer/", "remark").send(roles.chair, remark="已阅")
    assert Opinion.objects.get().remark == f"{added}\n已阅"
    undo(roles.chair, slip.opinion_id)
    assert Opinion.objects.get().remark == added
    open_form(roles.clerk, f"{page}edit/", "remark").send(roles.clerk, remark="已电话核实")
    with pytest.raises(CannotUndo):
        undo(roles.chair, slip.opinion_id)
    assert Opinion.objects.get().remark == "已电话核实"


def test_a_remark_that_begins_like_a_pseudonym_is_masked() -> None:
    roles = Roles()
    page = f"/registers/opinions/{confide(roles).opinion_id}/"
    Opinion.objects.update(remark="匿名，她是裁缝铺老板娘")
    pages = [(roles.chair, page), (roles.chair, f"{page}edit/"), (roles.county, page)]
    assert_unseen("裁缝铺", pages=pages)


def hand_over_and_answer(roles: Roles, answer: str = "已复核。") -> int:
    """Return the key of a confidential opinion that its unit has answered."""
    key = confide(roles).opinion_id
    write_summary(opinion=Opinion.objects.get(), summary=SUMMARY, by=OPERATOR)
    step = open_form(roles.clerk, f"/registers/opinions/{key}/step/to-unit/", "unit")
    step.send(roles.clerk, unit=roles.handler.name)
    open_form(roles.unit, f"/unit/opinions/{key}/close/", "answer").send(roles.unit, answer=answer)
    return key


@pytest.mark.slow
def test_a_reason_that_the_clerk_takes_down_waits_for_its_summary() -> None:
    roles = Roles()
    key = hand_over_and_answer(roles)
    page, anew = f"/registers/opinions/{key}/", f"/opinions/{key}/anew/"
    pages = [(roles.chair, page), (roles.county, page), (roles.unit, f"/unit/opinions/{key}/")]
    pages += [(roles.clerk, f"{page}letter/{kind}/") for kind in ("hand-over", "urge")]
    sent = open_form(roles.clerk, anew, "why").send(roles.clerk, why="我家瓦房漏雨")
    assert_unseen("瓦房", pages=pages)
    assert "瓦房" in read(roles.clerk, page)
    form = open_form(roles.clerk, sent["Location"], "objection")
    form.send(roles.clerk, objection="复核没有入户")
    assert "复核没有入户" in read(*pages[2])
    assert "这里写摘要" in read(roles.clerk, f"{anew}?correct=2")
    assert 'name="why"' not in read(roles.chair, f"{anew}?correct=2")

    open_form(roles.clerk, anew, "answer").send(roles.clerk, answer="已入户。")
    told = open_form(roles.chair, anew, "why")
    told.send(roles.chair, satisfaction="dissatisfied", why="我家羊圈也塌了")
    assert_unseen("瓦房", "羊圈", pages=pages)
    assert "羊圈" in read(roles.clerk, page)


@pytest.mark.slow
def test_the_speakers_words_become_the_summary_only_when_confirmed() -> None:
    roles = Roles()
    slip = confide(roles)
    address = f"/opinions/{slip.opinion_id}/summary/"
    form = open_form(roles.clerk, address, "summary")
    form.send(roles.clerk)
    assert Opinion.objects.get().awaits_summary
    assert "“摘要”还是本人的原话" in confirm_questions(roles.clerk, form)
    assert "磨坊" in Opinion.objects.get().content

    Opinion.objects.update(result="closed", resulted_on=timezone.localdate())
    reopen_opinion(opinion=slip.opinion, why="我家瓦房漏雨", on=timezone.localdate(), by=OPERATOR)
    form = open_form(roles.clerk, address, "objection")
    assert "“哪里不满意”还是本人的原话" in confirm_questions(roles.clerk, form)
    assert open_form(roles.clerk, address, "objection").send(roles.clerk).status_code == 302


@pytest.mark.slow
def test_handlers_learn_neither_the_village_nor_a_name_that_only_the_words_have() -> None:
    roles = Roles()
    key = hand_over_and_answer(roles, "已复核，并告知尚德福。")
    page, of_county = f"/registers/opinions/{key}/", f"/county/matters/{key}/"
    assert "已复核，并告知本人。" in read(roles.clerk, page)
    assert_unseen("尚德福", pages=[(roles.county, page), (roles.chair, page)])
    village = a_village(roles.town).name
    open_form(roles.clerk, f"{page}edit/", "village").send(roles.clerk, village=village)
    Opinion.objects.update(deputy=roles.person)
    pages = [(roles.unit, f"/unit/opinions/{key}/"), (roles.deputy, f"/m/words/{key}/")]
    assert_unseen("尚德福", "柳湾村", pages=pages)
    assert all("告知本人" in read(*one) for one in pages)
    Opinion.objects.update(route="county", result="open", resulted_on=None)
    pages = [(roles.county, of_county), (roles.county, "/county/matters/"), pages[1]]
    assert_unseen("柳湾村", pages=pages)
    lift_secrecy()
    assert all("柳湾村" in read(*one) for one in pages)


@pytest.mark.slow
def test_messages_lose_the_words_after_late_secrecy_and_a_corrected_summary() -> None:
    roles = Roles()
    roles.letter("村口的桥栏杆断了")
    key = roles.letter(WORDS).opinion_id
    page, summary = f"/registers/opinions/{key}/", f"/opinions/{key}/summary/"
    inboxes = [(one, "/account/notices/") for one in (roles.chair, roles.deputy, roles.unit)]
    open_form(roles.chair, f"{page}step/to-unit/", "unit").send(
        roles.chair, unit=roles.handler.name
    )
    notify_former_handler(Opinion.objects.get(pk=key), Holder(Party.DEPUTY, key=roles.person.pk))
    reminder = Notice(township=roles.town, words="催办：住磨坊隔壁…", link=f"/unit/opinions/{key}/")
    notify_users(users=User.objects.all(), notice=reminder)
    assert "磨坊" in read(*inboxes[2])
    open_form(roles.clerk, f"{page}edit/", "content").send(roles.clerk, secret="是")  # noqa: S106
    assert_unseen("尚德福", "磨坊", pages=inboxes)
    assert "桥栏杆" in read(*inboxes[1])

    open_form(roles.clerk, summary, "summary").send(roles.clerk, summary="木匠家的低保")
    assert "木匠" in read(*inboxes[2])
    open_form(roles.clerk, summary, "summary").send(roles.clerk, summary=SUMMARY)
    assert_unseen("木匠", pages=inboxes)


def undo(client: Client, key: int) -> None:
    opinion = Opinion.objects.get(pk=key)
    entry = wrap_row("opinions", opinion, opinion.township, 2025)
    author = author_of(User.objects.get(pk=client.session["_auth_user_id"]))
    take_back(entry=entry, act=find_last_act(entry), by=author)


@pytest.mark.slow
def test_a_summary_that_is_taken_back_leaves_the_messages() -> None:
    roles = Roles()
    key = confide(roles, roles.person).opinion_id
    form = open_form(roles.clerk, f"/opinions/{key}/summary/", "summary")
    form.send(roles.clerk, summary="木匠家的低保")
    assert "木匠" in read(roles.deputy, "/account/notices/")
    undo(roles.clerk, key)
    assert_unseen("木匠", pages=[(roles.deputy, "/account/notices/")])


@pytest.mark.slow
def test_late_secrecy_takes_the_words_out_of_the_suggestion_made_from_them() -> None:
    roles = Roles()
    opinion = roles.letter(WORDS).opinion
    written = ("关于磨坊旁一户低保的建议", f"{WORDS}这位木匠多次反映，建议逐户复核。")
    paper = roles.suggestion(title=written[0], content=written[1])
    link_next_record(source=opinion, record=paper, by=OPERATOR, is_made=True)
    notify_units_of_suggestion(paper, [roles.handler])
    page, made = f"/registers/opinions/{opinion.pk}/", f"/registers/suggestions/{paper.pk}/"
    pages = [
        (roles.chair, made),
        (roles.county, made),
        (roles.deputy, f"/m/suggestions/{paper.pk}/"),
    ]
    assert all("磨坊" in read(*one) for one in pages)
    open_form(roles.clerk, f"{page}edit/", "content").send(roles.clerk, secret="是")  # noqa: S106
    assert_unseen("尚德福", "磨坊", "木匠", pages=[*pages, (roles.chair, page)])
    assert made not in read(roles.chair, "/search/?q=磨坊")
    assert all(text in read(roles.clerk, page) for text in written)
    write_summary(opinion=opinion, summary=SUMMARY, by=OPERATOR)
    texts = Suggestion.objects.values_list("title", "content")
    assert texts.get() == (SUMMARY, SUMMARY)
    open_form(roles.clerk, f"{made}edit/", "title").send(roles.clerk, title="关于复核低保的建议")
    lift_secrecy()
    assert texts.get() == ("关于复核低保的建议", written[1])


@pytest.mark.slow
def test_only_the_clerk_learns_the_village_by_page_filter_history_or_home() -> None:
    roles = Roles()
    village = a_village(roles.town)
    home = Home.objects.create(township=roles.town, name="柳湾联络站", village=village)
    slip = store_submission(
        home=home,
        word=Submission(words=WORDS, deputy=roles.person),
        sending=RequestInfo(at=timezone.now()),
    )
    page, of_village = f"/registers/opinions/{slip.opinion_id}/", "/registers/opinions/?village={}"
    finding = (of_village.format(village.pk), "/figures/opinions.received@village=柳湾村/")
    assert all(page in read(roles.chair, path) for path in finding)
    open_form(roles.clerk, f"{page}edit/", "content").send(roles.clerk, secret="是")  # noqa: S106

    for client in (roles.chair, roles.county):
        assert_unseen("柳湾", pages=[(client, page), (client, f"{page}letter/hand-over/")])
        assert all(page not in read(client, path) for path in finding)
    form = open_form(roles.chair, f"{page}edit/", "village")
    assert (form.value("village"), form.value("home")) == ("", "")
    form.send(roles.chair, topic="welfare")
    assert all(name in read(roles.clerk, page) for name in ("柳湾村", "柳湾联络站"))
    assert not Opinion.objects.get().is_letter
    lift_secrecy()
    assert Opinion.objects.values_list("village", "home").get() == (village.pk, home.pk)


@pytest.mark.slow
def test_late_secrecy_keeps_an_earlier_complaint_for_the_clerk_until_it_is_lifted() -> None:
    roles, today = Roles(), timezone.localdate()
    opinion = roles.letter(WORDS).opinion
    handled = {"route": "township", "unit": roles.handler, "handed_over_on": today}
    Opinion.objects.update(result="closed", resulted_on=today, answer="已复核。", **handled)
    reopen_opinion(opinion=opinion, why="我家瓦房漏雨", on=today, by=OPERATOR)
    page = f"/registers/opinions/{opinion.pk}/"
    open_form(roles.chair, f"{page}edit/", "content").send(roles.chair, secret="是")  # noqa: S106
    pages = [(roles.chair, page), (roles.county, page), (roles.clerk, f"{page}letter/hand-over/")]
    assert_unseen("瓦房", pages=[*pages, (roles.unit, f"/unit/opinions/{opinion.pk}/")])
    shown = read(roles.clerk, page)
    assert "瓦房" in shown
    assert re.findall(r'btn-primary"[^>]*>(\w+)</a>', shown) == ["写摘要"]
    lift_secrecy()
    assert Rework.objects.get().why == "我家瓦房漏雨"


def test_those_without_a_summary_are_told_apart() -> None:
    roles = Roles()
    keys = [confide(roles).opinion_id, roles.letter().opinion_id]
    Opinion.objects.update(secret=True, content=NO_SUMMARY)
    assert all(f"保密意见{key}号" in read(roles.clerk, "/") for key in keys)


@pytest.mark.slow
def test_the_form_and_the_slip_are_of_the_current_round() -> None:
    roles = Roles()
    key = hand_over_and_answer(roles)
    page, anew = f"/registers/opinions/{key}/", f"/opinions/{key}/anew/"

    def edit(**typed: str) -> str:
        return open_form(roles.clerk, f"{page}edit/", "answer").send(roles.clerk, **typed).text

    open_form(roles.clerk, anew, "why").send(roles.clerk, why="没有入户")
    assert not open_form(roles.clerk, f"{page}edit/", "answer").value("answer")
    assert "不能早于" in edit(resulted_on="2025年11月19日", answer="已入户。")
    assert "请填第2次办理的“答复内容”" in edit(resulted_on="2025年11月20日")
    edit(due_on="2026年2月3日", resulted_on="2025年11月20日", answer="已入户。")
    assert "请填第2次办理的“反馈时间”" in edit(satisfaction="satisfied")
    assert "哪里不满意" in edit(told_on="2025年11月20日", satisfaction="dissatisfied")
    edit(told_on="2025年11月20日", satisfaction="satisfied")
    open_form(roles.clerk, f"{anew}?correct=1", "answer").send(roles.clerk, answer="已核对。")
    cells = ("result", "answer", "satisfaction")
    assert Opinion.objects.values_list(*cells).get() == ("closed", "已核对。", "")
    assert Rework.objects.values_list(*cells).get() == ("closed", "已入户。", "satisfied")
    assert "2026年2月3日前" in text_of(roles.clerk.get(f"{page}letter/hand-over/").getvalue())
