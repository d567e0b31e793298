"""A confidential opinion's own words reach the clerk, and everybody else reads her summary."""

from __future__ import annotations

from datetime import date

import pytest
from django.test import Client
from django.utils import timezone

from daibiao.core.notifications.actions import notify_users
from daibiao.core.notifications.models import Notice
from daibiao.core.people.models import Person, User
from daibiao.core.places.models import Home
from daibiao.core.registers.status import Holder, Party
from daibiao.records.matters.feedback import reopen_opinion
from daibiao.records.matters.models import Opinion, Rework
from daibiao.records.matters.notifications import notify_former_handler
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
    open_form(roles.clerk, f"{page}edit/", "remark").send(roles.clerk, remark="已电话核实")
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
def test_an_answer_loses_a_name_that_stands_only_in_the_confidential_words() -> None:
    roles = Roles()
    key = hand_over_and_answer(roles, "已复核，并告知尚德福。")
    assert Opinion.objects.get().answer == "已复核，并告知某某。"
    assert_unseen("尚德福", pages=[(roles.county, f"/registers/opinions/{key}/")])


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


@pytest.mark.slow
def test_the_form_and_the_slip_say_which_round_they_are_about() -> None:
    roles = Roles()
    key = hand_over_and_answer(roles)
    page, anew = f"/registers/opinions/{key}/", f"/opinions/{key}/anew/"
    assert "第1次办理" not in read(roles.clerk, f"{page}edit/")
    open_form(roles.clerk, anew, "why").send(roles.clerk, why="没有入户")
    Rework.objects.update(due_on=date(2026, 2, 3))
    open_form(roles.clerk, anew, "answer").send(roles.clerk, answer="已入户。")
    slip = text_of(roles.clerk.get(f"{page}letter/hand-over/").getvalue())
    form = read(roles.clerk, f"{page}edit/")
    assert ("2026年2月3日前" in slip, "第1次办理" in form) == (True, True)
    assert f'href="{anew}?correct=2"' in form


@pytest.mark.slow
def test_the_unit_is_not_told_the_village() -> None:
    roles = Roles()
    page = f"/unit/opinions/{hand_over_and_answer(roles)}/"
    Opinion.objects.update(village=a_village(roles.town))
    assert_unseen("柳湾村", pages=[(roles.unit, page), (roles.unit, "/unit/")])
    Opinion.objects.update(secret=False)
    assert "柳湾村" in read(roles.unit, page)
