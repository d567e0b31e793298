"""Instructions and buttons for each election step, for first-time users."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from django.urls import reverse

from daibiao.elections.book import ElectionBook
from daibiao.elections.kinds.elections import ElectionKind
from daibiao.elections.models import Contest
from daibiao.elections.rules.counting import on_the_ballot
from daibiao.people.kinds.mandates import Level
from daibiao.places.queries import districts_now


@dataclass(frozen=True)
class GuideButton:
    """`to` is a URL; `posts` means that a click writes immediately."""

    name: str
    to: str
    posts: bool = False


@dataclass(frozen=True)
class Guide:
    words: str = ""
    acts: tuple[GuideButton, ...] = ()


def guide_of(book: ElectionBook, code: str) -> Guide:
    """Return the guide of a step or notice; empty if the office has nothing to do."""
    build = GUIDES.get(code)
    return build(book) if build else Guide()


def _url(book: ElectionBook, view: str, *args: object) -> str:
    return reverse(view, args=(book.election.pk, *args))


def _facts_button(book: ElectionBook) -> GuideButton:
    return GuideButton("填写基本情况", _url(book, "election-facts"))


def _new_row_button(book: ElectionBook, slug: str, name: str) -> GuideButton:
    return GuideButton(name, _url(book, "election-row-new", slug))


def _open_district_button(
    book: ElectionBook, is_open: Callable[[Contest], bool]
) -> tuple[GuideButton, ...]:
    """Link to the first district with work left, if any."""
    waiting = next((contest for contest in book.contests if is_open(contest)), None)
    if waiting is None:
        return ()
    return (GuideButton(f"打开{waiting}", _url(book, "election-district", waiting.pk)),)


def _decided(book: ElectionBook) -> Guide:
    text = "收到县人大常委会的决定以后，填上文号、决定日期和代表名额。"
    return Guide(text, (_facts_button(book),))


def _committee(book: ElectionBook) -> Guide:
    text = "成员由县人大常委会任命。逐名登记以后，再发布公告。"
    return Guide(text, (_new_row_button(book, "committee", "登记成员"), _facts_button(book)))


def _districts(book: ElectionBook) -> Guide:
    seats = book.election.seats
    total = f"，名额合计应当是{seats}名" if seats else ""
    text = f"每个选区选1至3名代表{total}。登记以后，再发布公告。"
    buttons = [_new_row_button(book, "districts", "登记选区")]
    if may_draw_again(book):
        buttons.insert(0, GuideButton("沿用上届选区", _url(book, "election-map"), posts=True))
    if book.contests:
        buttons.append(GuideButton("填各选区人数", _url(book, "election-numbers")))
    else:
        buttons.append(GuideButton("从 Excel 导入", _url(book, "election-import", "districts")))
    return Guide(text, tuple(buttons))


def may_draw_again(book: ElectionBook) -> bool:
    """Return whether the previous term's districts can be copied."""
    is_general = book.election.kind == ElectionKind.GENERAL
    if book.contests or not is_general or book.election.level != Level.TOWNSHIP:
        return False
    return districts_now(book.election.township).exists()


def _day(book: ElectionBook) -> Guide:
    text = "先填选民登记从哪天到哪天、在哪里登记，再发布公告。"
    return Guide(text, (_facts_button(book),))


def _list(book: ElectionBook) -> Guide:
    if book.election.by_name:
        text = "选民登记结束以后导入选民名单，核对重复和漏登的，再发布公告。"
        return Guide(text, (GuideButton("打开选民名单", _url(book, "election-voters")),))
    text = "选民登记结束以后填上各选区的选民人数，再发布公告。"
    return Guide(text, (GuideButton("填各选区人数", _url(book, "election-numbers")),))


def _nominate(book: ElectionBook) -> Guide:
    text = "空白推荐表在“公告和表格”里打印。收到推荐表以后，推荐了谁就登记谁。"
    buttons = (
        _new_row_button(book, "candidates", "登记候选人"),
        GuideButton("从 Excel 导入", _url(book, "election-import", "candidates")),
    )
    return Guide(text, buttons)


def _first_list(book: ElectionBook) -> Guide:
    text = "推荐的人都登记齐了，核对基本情况以后发布公告，一个也不能少。"
    return Guide(text, (GuideButton("核对候选人", _url(book, "election-rows", "candidates")),))


def _discuss(book: ElectionBook) -> Guide:
    by_election = book.election.kind == ElectionKind.BY_ELECTION

    def is_open(contest: Contest) -> bool:
        allowed = on_the_ballot(contest.seats, by_election=by_election)
        return len(book.final(contest)) not in allowed

    text = "选民小组讨论、协商以后，在每个选区勾选正式候选人。人太多、意见不一致的，举行预选。"
    return Guide(text, _open_district_button(book, is_open))


def _final(book: ElectionBook) -> Guide:
    def is_open(contest: Contest) -> bool:
        return any(candidate.checked_on is None for candidate in book.final(contest))

    text = "每名正式候选人的姓名都要对照身份证核对，再发布公告。"
    return Guide(text, _open_district_button(book, is_open))


def _places(book: ElectionBook) -> Guide:
    text = "先登记每个选区在哪里投票、几点投票、谁监票计票，再发布公告。"
    return Guide(text, (_new_row_button(book, "stations", "登记投票点"),))


def _ready(book: ElectionBook) -> Guide:
    text = "在每个选区按“准备选票”。选票由两个人逐字校对，然后打印。"
    return Guide(text, _open_district_button(book, lambda contest: not book.polls.get(contest.pk)))


def _vote(book: ElectionBook) -> Guide:
    def is_open(contest: Contest) -> bool:
        results = book.results[contest.pk]
        return not results or not results[-1].is_counted

    text = "计票结束以后，照监票人签字的计票单录入，每张录两次。"
    return Guide(text, _open_district_button(book, is_open))


def _result(book: ElectionBook) -> Guide:
    def is_open(contest: Contest) -> bool:
        results = book.results[contest.pk]
        return not results or not results[-1].is_over

    text = "选举委员会在每个选区宣布结果以后，再发布公告。"
    return Guide(text, _open_district_button(book, is_open))


def _credentials(book: ElectionBook) -> Guide:
    text = "上届代表资格审查委员会逐名审查，主席团确认以后，再发布代表名单。"
    return Guide(text, (GuideButton("审查代表资格", _url(book, "election-credentials")),))


def _session(book: ElectionBook) -> Guide:
    text = "填上会议日期和地点，发布召开会议的公告；再让新代表进入名册，任期从会议当天算起。"
    buttons = (
        _facts_button(book),
        GuideButton("召开会议公告", _url(book, "election-notice", "convening")),
        GuideButton("代表进入名册", _url(book, "election-seats")),
    )
    return Guide(text, buttons)


def _changes(book: ElectionBook) -> Guide:
    text = "补登、除名、更正的人，从申诉的处理决定里取。"
    return Guide(text, (_new_row_button(book, "objections", "登记申诉"),))


def _pre_election(book: ElectionBook) -> Guide:
    text = "预选的日期和地点，填在选区里。"
    return Guide(text, (GuideButton("打开选区", _url(book, "election-rows", "districts")),))


def _congress(_: ElectionBook) -> Guide:
    text = "当选人和通过的决议，从人代会台账里取。"
    return Guide(text, (GuideButton("打开人代会台账", reverse("register", args=("sessions",))),))


GUIDES: dict[str, Callable[[ElectionBook], Guide]] = {
    "decided": _decided,
    "committee": _committee,
    "districts": _districts,
    "day": _day,
    "list": _list,
    "nominate": _nominate,
    "first": _first_list,
    "discuss": _discuss,
    "final": _final,
    "places": _places,
    "ready": _ready,
    "vote": _vote,
    "result": _result,
    "credentials": _credentials,
    "session": _session,
    "convening": lambda book: Guide("会议日期和地点填在基本情况里。", (_facts_button(book),)),
    "list_changes": _changes,
    "pre_election": _pre_election,
    "congress": _congress,
}
