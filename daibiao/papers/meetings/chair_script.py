"""Build the chair's script (主持词) for each sitting, with the numbers known so far."""

from collections.abc import Iterator, Sequence
from itertools import groupby

from daibiao.lib.numerals import in_chinese
from daibiao.lib.strokes import sort_by_strokes
from daibiao.papers.meetings.ballots import ballot_name, ballot_order
from daibiao.papers.meetings.drafts import BLANK, MeetingDraft, format_moment
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.papers.meetings.presidium_business import (
    PresidiumMatter,
    describe_candidates,
    describe_deadline,
    list_presidium_matters,
)
from daibiao.papers.meetings.resolution_texts import describe_proposers
from daibiao.records.congress.agenda_templates import is_unnamed
from daibiao.records.congress.models import AgendaItem, SessionSitting
from daibiao.records.congress.models.agenda import SLATE_POSTS, Deciding, Topic, VoteWay
from daibiao.records.congress.models.sittings import SittingKind
from daibiao.records.congress.results import NextVote, VoteResult, round_after
from daibiao.records.congress.roles import nominees
from daibiao.records.congress.rules import Turn, is_government, majority, post_key, quorum
from daibiao.records.congress.vote_text import describe_vote

NAME_BLANK = BLANK * 3
SPEECHES = ("报告", "汇报")
VALIDATION = "（主席团确认后，宣布）经主席团确认，本次选举有效。"


def build_script(
    facts: MeetingFacts, sitting: SessionSitting | None, results: Sequence[VoteResult]
) -> MeetingDraft:
    """Return the chair's script for one sitting, or for a meeting that has no sittings."""
    plenaries = [
        part for part, _ in facts.parts if part is None or part.kind == SittingKind.PLENARY
    ]
    is_first, is_last = (
        facts.is_session and end == [sitting] for end in (plenaries[:1], plenaries[-1:])
    )
    lines = list(_attendance_lines(facts, sitting))
    if is_first:
        if facts.guests:
            lines.append(f"列席会议的有：{'、'.join(facts.guests)}。")
        lines.append(facts.text("script_opening"))
    # Elections that follow each other are held with one walk to the ballot box.
    steps = groupby(results, key=lambda result: None if result.item.post else result.item.pk)
    groups = [list(grouped) for _, grouped in steps]
    for number, group in enumerate(groups, 1):
        if groups[1:]:
            lines.append(f"{in_chinese(number)}、{'大会选举' if group[1:] else group[0].item}")
        lines += (
            _election_lines(facts, group) if group[0].item.chooses else _item_lines(facts, group[0])
        )
    if is_first and not is_last:
        lines.append(f"请各位代表注意：{describe_deadline(facts)}")
    lines.append(facts.text("script_closing") if is_last else _adjournment(facts, sitting))
    return _script(facts, sitting, f"{sitting or ''}主持词", lines)


def build_round_script(
    facts: MeetingFacts, result: VoteResult, due: NextVote, index: int
) -> MeetingDraft:
    """Return the chair's script for a further voting round after a tie, failed or void vote."""
    item = result.item
    lines = [_count_line(facts, result, index - 1)]
    if result.votes[index - 1].ballots.is_void:
        lines.append("现在重新投票。")
    else:
        if facts.needs_show_of_hands(result, index):
            lines += _show_of_hands(facts, result, index)
        lines.append(_call_of(item, due))
    lines.append(_balloting(facts, item))
    if item.post and not any(vote.ballots.is_void for vote in result.votes[index : index + 1]):
        lines.append(VALIDATION)
    if index < len(result.votes):
        lines.append(_count_line(facts, result, index))
    else:
        names = ballot_order(item, due.candidates)
        lines += _blank_count(facts, item, _round_name(item, due.turn), names, due)
    return _script(facts, item.sitting, f"{_round_name(item, due.turn)}主持词", lines)


def _script(
    facts: MeetingFacts, sitting: SessionSitting | None, subject: str, lines: Sequence[str]
) -> MeetingDraft:
    when = format_moment(sitting) if sitting else facts.span
    return MeetingDraft(
        title=facts.title(subject),
        subtitle=f"（{when}，{facts.host_of(sitting) or NAME_BLANK}主持）",
        addressee="各位成员：" if sitting and not sitting.is_for_all else f"各位{facts.who}：",
        body="\n".join(lines),
    )


def _adjournment(facts: MeetingFacts, sitting: SessionSitting | None) -> str:
    """Return the chair's words that close a sitting and announce the next ones.

    They name the presidium's sitting if that follows directly, and the next for all deputies.
    """
    if sitting is None:
        return "会议到此结束。"
    sittings = facts.timetable.sittings
    later = sittings[sittings.index(sitting) + 1 :]
    following = [row for row in later[:1] if not row.is_for_all]
    following += [row for row in later if row.is_for_all][:1]
    return f"{sitting}到此结束。" + "".join(
        f"{format_moment(row)}{f'在{row.place}' if row.place else ''}"
        f"{'进行' if row.kind == SittingKind.GROUPS else '举行'}{row}，"
        f"请{'' if row.is_for_all else '主席团成员'}准时参加。"
        for row in following
    )


def _attendance_lines(facts: MeetingFacts, sitting: SessionSitting | None) -> Iterator[str]:
    if sitting and not sitting.is_for_all:
        due = sum(len(nominees(r.item)) for r in facts.results if r.item.topic == Topic.PRESIDIUM)
        came = facts.present_at(sitting)
        yield f"现在举行{sitting}。主席团成员应到{due or BLANK}人，实到{came or BLANK}人。"
        return
    if sitting and not sitting.may_vote:
        yield f"现在开始{sitting}。"
        return
    present = facts.present_at(sitting) if facts.sitting.opened_at else 0
    is_short = facts.is_session and present < quorum(facts.due)
    if is_short:
        yield f"（清点人数。不足{quorum(facts.due)}人的，不能开会。）"
    yield facts.text(
        "script_attendance",
        {
            "场次": sitting or facts.name,
            "应到": facts.due,
            "实到": BLANK if is_short or not present else present,
            "法定人数": "，符合法定人数" if facts.is_session else "",
        },
    )


def _item_lines(facts: MeetingFacts, result: VoteResult) -> Iterator[str]:
    item = result.item
    if item.speaker:
        yield _call_speaker(facts, item)
    if item.topic == Topic.OATH:
        yield from _oath_lines(facts, item.sitting)
    elif item.deciding == Deciding.QUESTION:
        yield from _motion_lines(facts, result)
    elif item.sitting and item.sitting.kind == SittingKind.GROUPS:
        yield facts.text("script_groups")
        yield from _deliberation_lines(facts)
    elif matters := list_presidium_matters(facts, item):
        yield from _presidium_lines(facts, item, matters)
    elif not item.speaker:
        yield f"现在{item}，请各位发表意见。（讨论毕，归纳意见。）"


def _presidium_lines(
    facts: MeetingFacts, item: AgendaItem, matters: Sequence[PresidiumMatter]
) -> Iterator[str]:
    if item.title.startswith("听取"):
        yield "请各组召集人汇报代表的审议意见。（汇报毕）"
    for number, matter in enumerate(matters, 1):
        yield f"（{in_chinese(number)}）{matter.subject}"
        yield matter.says + facts.text("script_presidium")


def _call_speaker(facts: MeetingFacts, item: AgendaItem) -> str:
    who = f"{item.speaker}{NAME_BLANK}" if is_unnamed(item.speaker) else item.speaker
    call = "下面由我" if facts.is_host(item.sitting, item.speaker) else f"请{who}"
    title = item.title.rstrip("》”")
    speech = next((word for word in SPEECHES if title.endswith(word)), "说明")
    opening = "现在" if item.title.startswith(("听取", "审议", "讨论")) else "下一项议程是："
    return f"{opening}{item}。{call}作{speech}。（{speech}毕）"


def _deliberation_lines(facts: MeetingFacts) -> Iterator[str]:
    if facts.elections:
        yield f"请酝酿主席团提名的人选：{describe_candidates(facts, joint=False)}。"
        yield "代表十人以上书面联名，也可以提出候选人。（代表酝酿。）"
    if any(result.item.deciding == Deciding.PROJECTS for result in facts.results):
        yield "请对照候选项目说明，讨论民生实事候选项目。（代表讨论。）"
    yield describe_deadline(facts)


def _oath_lines(facts: MeetingFacts, sitting: SessionSitting | None) -> Iterator[str]:
    yield facts.text("script_certificates")
    unelected = "，".join(item.post + NAME_BLANK for item in facts.elections)
    leader = facts.oath_leader
    values = {
        "当选人": facts.describe_sworn() or unelected or NAME_BLANK,
        "领誓人": "我" if facts.is_host(sitting, leader) else leader or NAME_BLANK,
    }
    yield facts.text("script_oath_alone" if facts.swears_alone else "script_oath", values)
    heads = [
        f"{result.item.post}{'、'.join(map(str, result.elected)) or NAME_BLANK}"
        for result in facts.results
        if result.item.post and not post_key(result.item.post)[1] and result.passed is not False
    ]
    for head in sorted(heads, key=is_government, reverse=True):
        call = "下面由我" if facts.is_host(sitting, head) else f"请新当选的{head}"
        yield f"{call}作表态发言。（发言毕）"


def _balloting(facts: MeetingFacts, item: AgendaItem, kinds: int = 1) -> str:
    each = "每人一张" if kinds == 1 else f"共{kinds}种，每人每种一张"
    return facts.text("script_ballot", {"监票人": "", "票": ballot_name(item), "张数": each})


def _counter_lines(facts: MeetingFacts) -> Iterator[str]:
    """Yield the announcement of scrutineers and tellers, unless an agenda item adopts them."""
    if facts.counters and not any(result.item.topic == Topic.METHOD for result in facts.results):
        yield f"现在宣布监票、计票人员名单。{facts.counters}。"


def _present_motion(facts: MeetingFacts, item: AgendaItem) -> Iterator[str]:
    """Yield the script that presents a motion; the chair reads lists, the staff longer texts."""
    if item.topic in SLATE_POSTS:
        names = sort_by_strokes(map(str, item.candidates.all()))
        yield (
            f"{SLATE_POSTS[item.topic]}建议人选共{len(names) or BLANK}名，"
            f"按姓名笔画排列是：{'、'.join(names) or NAME_BLANK}。"
        )
    elif item.topic == Topic.METHOD:
        kinds = {result.item.deciding for result in facts.results}
        methods = {Deciding.ELECTION: "选举办法", Deciding.PROJECTS: "票决办法"}
        drafts = "和".join(f"《{name}（草案）》" for kind, name in methods.items() if kind in kinds)
        yield f"请工作人员宣读{drafts or '办法草案'}。（宣读毕）"
        unnamed = f"总监票人：{NAME_BLANK}；监票人：{NAME_BLANK}；计票人：{NAME_BLANK}"
        yield f"现在宣读监票、计票人员建议名单。{facts.counters or unnamed}。"
    else:
        yield from _introduction(facts, item)
        yield facts.text("script_draft", {"草案": _text_read_out(facts, item)})
        return
    yield "请审议，有意见的请发言。（审议毕）现在付表决。"


def _introduction(facts: MeetingFacts, item: AgendaItem) -> Iterator[str]:
    """Yield the chair's sentence on who submitted the item's resignation or bill, if any."""
    if item.topic == Topic.RESIGNATION:
        yield f"{item.leavers}向大会提出了辞去{item.left_post}职务的请求，由大会决定是否接受。"
    elif item.pk in facts.bills and not facts.has_former_wording:
        bill = facts.bills[item.pk]
        yield f"{describe_proposers(bill)}提出了《{bill.title}》，主席团决定提请大会审议。"


def _text_read_out(facts: MeetingFacts, item: AgendaItem) -> str:
    if facts.has_draft(item):
        return f"《{item.decision}（草案）》"
    if item.book == "bills":
        return f"《{facts.bill_title(item)}》"
    return "《会议议程（草案）》" if item.topic == Topic.AGENDA else "草案"


def _motion_lines(facts: MeetingFacts, result: VoteResult) -> Iterator[str]:
    item = result.item
    yield from _present_motion(facts, item)
    if item.way == VoteWay.MACHINE:
        yield "请按表决器。（表决毕）"
    elif item.way == VoteWay.HANDS:
        yield facts.text("script_hands")
    else:
        yield from (*_counter_lines(facts), _balloting(facts, item))
    if result.last:
        yield _count_line(facts, result, len(result.votes) - 1)
    else:
        yield (
            f"表决结果：赞成{BLANK}票，反对{BLANK}票，弃权{BLANK}票。"
            f"（赞成达到{majority(facts.due)}票的，宣布）通过。"
        )


def _election_lines(facts: MeetingFacts, results: Sequence[VoteResult]) -> Iterator[str]:
    first = results[0].item
    unit, who, won = _terms(first)
    election = "补选" if all(facts.says_by_election(r.item) for r in results) else "选举"
    yield f"现在以无记名投票方式{f'进行{election}' if first.post else '票决民生实事项目'}。"
    for item in (result.item for result in results):
        names = "、".join(ballot_order(item, nominees(item))) or NAME_BLANK
        places = f"补选{item.post}" if facts.says_by_election(item) else f"{item.post}应选"
        yield f"{places}{item.places}{unit}，{who}是：{names}。"
    yield f"获得全体{facts.who}过半数，即{majority(facts.due)}张以上赞成票的，始得{won}。"
    yield from (*_counter_lines(facts), _balloting(facts, first, len(results)))
    is_void = any(result.votes and result.votes[0].ballots.is_void for result in results)
    yield f"{VALIDATION if first.post and not is_void else ''}现在宣布结果。"
    for result in results:
        yield from _result_lines(facts, result)
    if awaited := [result.item for result in results if not result.votes]:
        yield from _later_round_lines(facts, awaited)


def _later_round_lines(facts: MeetingFacts, items: Sequence[AgendaItem]) -> Iterator[str]:
    """Yield the script for a tie or for unfilled places, to be read only if needed.

    The part on a tie is omitted if there are no more candidates than places.
    """
    first = items[0]
    post, won = first.post and BLANK * 2, _terms(first)[2]
    if any(not 0 < len(nominees(item)) <= (item.places or 1) for item in items):
        yield "（票数相等不能确定的，读下面一段，再发票、投票、计票。）"
        yield _call_to_vote(first, Turn.TIE, NAME_BLANK, BLANK, post)
    if first.post:
        yield "（当选的少于应选名额的，读下面几段；在本次会议上另行选举的，再发票、投票、计票。）"
        yield from _open_show_of_hands(facts)
    else:
        yield f"（{won}的少于应选数、决定在本次会议上再选的，读下面一段，再发票、投票、计票。）"
    yield _call_to_vote(first, Turn.FURTHER, NAME_BLANK, BLANK, post)


def _open_show_of_hands(facts: MeetingFacts) -> list[str]:
    needed = majority(facts.due)
    return [
        facts.text("script_further_election"),
        f"赞成{BLANK}票。（不足{needed}票的，宣布）不足的名额在下一次会议上另行选举。",
        f"（达到{needed}票的，读下面一段。）",
    ]


def _show_of_hands(facts: MeetingFacts, result: VoteResult, index: int) -> list[str]:
    """Return the script for the vote on holding round `index` now, with its count if known."""
    if index >= len(result.votes):
        return _open_show_of_hands(facts)
    hands = result.votes[index].hands_for_round or BLANK
    return [
        facts.text("script_further_election"),
        f"赞成{hands}票，超过全体代表的半数，决定在本次会议上另行选举。",
    ]


def _terms(item: AgendaItem) -> tuple[str, str, str]:
    """Return the measure word and the words for "candidate" and "win", for people or projects."""
    return ("名", "候选人", "当选") if item.post else ("项", "候选项目", "入选")


def _round_name(item: AgendaItem, turn: str) -> str:
    if not item.chooses:
        return "表决"
    if turn == Turn.FIRST:
        return f"{item.post}选举" if item.post else "票决"
    return item.post + _turn_name(item, turn)


def _turn_name(item: AgendaItem, turn: str) -> str:
    return "再次投票" if turn == Turn.TIE else "另行选举" if item.post else "再行票决"


def _result_lines(facts: MeetingFacts, result: VoteResult) -> Iterator[str]:
    """Yield the chair's announcement of each round's count, and the call to the next round."""
    item = result.item
    if not result.votes and result.next:
        names = ballot_order(item, nominees(item))
        yield from _blank_count(facts, item, _round_name(item, Turn.FIRST), names, result.next)
    for index, vote in enumerate(result.votes):
        yield _count_line(facts, result, index)
        due = round_after(item, result.votes[: index + 1])
        if due is None:
            continue
        if facts.needs_show_of_hands(result, index + 1):
            yield from _show_of_hands(facts, result, index + 1)
        elif due.turn is Turn.FURTHER and vote == result.last and not vote.ballots.is_void:
            vacancy = f"{item.post or '入选项目'}暂缺{due.places}{_terms(item)[0]}"
            yield f"（本次会议不再选的，宣布）{vacancy}。"
            yield "（决定在本次会议上再选的，读下面一段。）"
        call = "现在重新投票。" if vote.ballots.is_void else _call_of(item, due)
        yield f"{call}（按前面的程序发票、投票、计票。）"


def _blank_count(
    facts: MeetingFacts, item: AgendaItem, subject: str, names: Sequence[str], due: NextVote
) -> Iterator[str]:
    """Yield the chair's announcement of a result, with blanks for the tellers' numbers."""
    unit, _, won = _terms(item)
    ballots = f"{subject}结果：发出{BLANK}张票，收回{BLANK}张，其中废票{BLANK}张。"
    if not item.chooses:
        yield f"{ballots}赞成{BLANK}票，反对{BLANK}票，弃权{BLANK}票。"
        return
    votes = "、".join(f"{name}{BLANK}票" for name in names or [NAME_BLANK])
    needed = "" if due.turn is Turn.TIE else f"达到{majority(facts.due)}票的，"
    rule = f"（{needed}按得票多少取前{due.places}{unit}）"
    yield f"{ballots}得票：{votes}。{rule}{NAME_BLANK}{won}{item.post}。"


def _count_line(facts: MeetingFacts, result: VoteResult, index: int) -> str:
    item, (vote, chosen) = result.item, result.rounds[index]
    due = round_after(item, result.votes[: index + 1])
    if vote.ballots.is_void:
        outcome = ""
    elif not item.chooses:
        outcome = f"赞成票{'' if result.passed else '没有'}超过全体{facts.who}的半数，"
        outcome += "通过。" if result.passed else "未通过。"
    elif chosen:
        outcome = f"{'、'.join(map(str, chosen))}{_terms(item)[2]}{item.post}。"
    elif due and due.turn is Turn.TIE:
        outcome = ""
    else:
        outcome = f"没有{'人' if item.post else '项目'}获得全体{facts.who}过半数的赞成票。"
    return f"{_round_name(item, vote.turn)}结果：{describe_vote(vote)}{outcome}"


def _call_of(item: AgendaItem, due: NextVote) -> str:
    names = "、".join(ballot_order(item, due.candidates)) or NAME_BLANK
    return _call_to_vote(item, due.turn, names, due.places, item.post)


def _call_to_vote(item: AgendaItem, turn: Turn, names: str, places: object, post: str) -> str:
    """Return the chair's words that open a run-off, or a vote for the unfilled places."""
    unit, who, won = _terms(item)
    if turn is Turn.TIE:
        return (
            f"{post}{who}{names}得票相等，不能确定{won}{'人' if item.post else '项目'}。"
            f"现在就得票相等的{who}再次投票，应选{places}{unit}，得票多的{won}。"
        )
    return (
        f"{post or '入选项目'}还缺{places}{unit}，现在{_turn_name(item, turn)}。"
        f"{who}是：{names}。获得全体代表过半数的赞成票，始得{won}。"
    )
