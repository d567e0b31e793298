"""Build the chair's script (主持词) for each sitting, with the numbers known so far."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from daibiao.congress.kinds.agenda import Deciding, Topic, VoteWay
from daibiao.congress.kinds.sittings import SittingKind
from daibiao.congress.models import AgendaItem, SessionSitting
from daibiao.congress.results import VoteResult, round_after
from daibiao.congress.rules import Turn, majority, quorum
from daibiao.congress.vote_text import describe_outcome, describe_vote
from daibiao.lib.numerals import in_chinese
from daibiao.lib.strokes import sort_by_strokes
from daibiao.session_papers.ballots import ballot_name, ballot_order
from daibiao.session_papers.drafts import (
    BLANK,
    Draft,
    day_or_blank,
    format_time,
)
from daibiao.session_papers.facts import MeetingFacts


def build_script(
    facts: MeetingFacts, sitting: SessionSitting | None, results: Sequence[VoteResult]
) -> Draft:
    """The script of one sitting, or of a meeting that has no sittings."""
    plenaries = [
        part for part, _ in facts.parts if part is None or part.kind == SittingKind.PLENARY
    ]
    lines = list(_attendance_lines(facts, sitting))
    if facts.is_session and plenaries[:1] == [sitting]:
        lines.append(facts.text("script_opening"))
    # Elections that follow each other are held with one walk to the ballot box.
    steps = groupby(results, key=lambda result: None if result.item.post else result.item.pk)
    for number, (_, grouped) in enumerate(steps, 1):
        group = list(grouped)
        lines.append(f"{in_chinese(number)}、{'大会选举' if group[1:] else group[0].item}")
        lines += (
            _election_lines(facts, group) if group[0].item.chooses else _item_lines(facts, group[0])
        )
    is_last = facts.is_session and plenaries[-1:] == [sitting]
    lines.append(facts.text("script_closing") if is_last else f"{sitting or '会议'}到此结束。")
    when = day_or_blank(sitting.held_on) + format_time(sitting.begins_at) if sitting else facts.span
    return Draft(
        title=facts.title(f"{sitting or ''}主持词"),
        subtitle=f"（{when}）",
        addressee="各位成员：" if sitting and not sitting.is_for_all else f"各位{facts.who}：",
        body="\n".join(lines),
    )


def _attendance_lines(facts: MeetingFacts, sitting: SessionSitting | None) -> Iterator[str]:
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
    yield f"下面{'进行' if item.topic == Topic.OATH else ''}{item}。" + (
        f"请{item.speaker}作报告。" if item.speaker else ""
    )
    if item.topic == Topic.OATH:
        names = "、".join(str(row) for r in facts.results if r.item.post for row in r.elected)
        yield facts.text("script_oath", {"当选人": names})
    elif item.deciding == Deciding.QUESTION:
        yield from _motion_lines(facts, result)
    elif item.sitting and item.sitting.kind == SittingKind.GROUPS:
        yield facts.text("script_groups")
    elif not item.speaker:
        yield "请各位发表意见。（讨论毕，归纳意见。）"
    if result.last:
        yield f"现在宣布结果：{describe_vote(result.last)}{describe_outcome(result)}"


def _balloting(facts: MeetingFacts, item: AgendaItem) -> str:
    """The steps of a ballot. Names typed with their roles are read in a sentence of their own."""
    named = "" if facts.has_counter_roles else facts.sitting.counters
    steps = facts.text("script_ballot", {"监票人": named, "票": ballot_name(item)})
    if not facts.has_counter_roles:
        return steps
    return f"现在宣布监票、计票人员名单。{facts.counters}。\n{steps}"


def _motion_lines(facts: MeetingFacts, result: VoteResult) -> Iterator[str]:
    item = result.item
    if names := "、".join(sort_by_strokes(map(str, item.candidates.all()))):
        yield f"建议人选是：{names}。"
    yield facts.text(
        "script_draft", {"草案": f"《{item.decision}（草案）》" if item.decision else "草案"}
    )
    if item.way == VoteWay.MACHINE:
        yield "请按表决器。（表决毕）"
    else:
        yield facts.text("script_hands") if item.way == VoteWay.HANDS else _balloting(facts, item)
    if not result.votes:
        yield f"赞成{BLANK}票，反对{BLANK}票，弃权{BLANK}票。"
        yield f"（赞成达到{majority(facts.due)}票的，宣布通过。）"


def _election_lines(facts: MeetingFacts, results: Sequence[VoteResult]) -> Iterator[str]:
    first = results[0].item
    unit, who, won = ("名", "候选人", "当选") if first.post else ("项", "候选项目", "入选")
    yield f"下面以无记名投票方式进行{'选举' if first.post else '票决'}。"
    for item in (result.item for result in results):
        names = ballot_order(item, [row for row in item.candidates.all() if not row.written_in])
        yield f"{item.post}应选{item.places}{unit}，{who}是：{'、'.join(names) or BLANK}。"
    yield _balloting(facts, first)
    yield f"（须得{majority(facts.due)}票以上。）"
    yield "现在宣布结果。"
    for result in results:
        yield from _result_lines(facts, result)
    if any(not result.votes for result in results):
        yield "（票数相等不能确定的，读下面一段。）"
        yield _call_to_vote(first, Turn.TIE, BLANK * 3, BLANK, first.post and BLANK * 2)
        yield f"（{won}的少于应选数、决定在本次会议上再选的，读下面一段。）"
        yield _call_to_vote(first, Turn.FURTHER, BLANK * 3, BLANK, first.post and BLANK * 2)


def _result_lines(facts: MeetingFacts, result: VoteResult) -> Iterator[str]:
    """Each round's count under the name of its post, with the words that call the next round."""
    item = result.item
    subject = f"{item.post}选举" if item.post else "票决"
    unit, won = ("名", "当选") if item.post else ("项", "入选")
    if not result.votes:
        yield f"{subject}结果：{BLANK * 3}{won}{item.post}。（按得票多少取前{item.places}{unit}）"
        return
    for held, (vote, chosen) in enumerate(result.rounds, 1):
        label = (
            subject if vote.turn == Turn.FIRST else item.post + _turn_name(item, Turn(vote.turn))
        )
        due, winners = round_after(item, result.votes[:held]), "、".join(map(str, chosen))
        outcome = f"{winners}{won}{item.post}。" if winners else ""
        if not (winners or vote.ballots.is_void or (due and due.turn is Turn.TIE)):
            outcome = f"没有{'人' if item.post else '项目'}获得全体{facts.who}过半数的赞成票。"
        yield f"{label}结果：{describe_vote(vote)}{outcome}"
        if due is None:
            continue
        if vote.ballots.is_void:
            yield "现在重新投票。（按前面的程序发票、投票、计票。）"
            continue
        if due.turn is Turn.FURTHER and vote == result.last:
            yield "（决定在本次会议上再选的，读下面一段。）"
        names = "、".join(ballot_order(item, due.candidates)) or BLANK * 3
        yield _call_to_vote(item, due.turn, names, due.places, item.post)


def _turn_name(item: AgendaItem, turn: Turn) -> str:
    return "再次投票" if turn is Turn.TIE else "另行选举" if item.post else "再行票决"


def _call_to_vote(item: AgendaItem, turn: Turn, names: str, places: object, post: str) -> str:
    """The words that open a vote between those who tied, or for the places still empty."""
    unit, who, won = ("名", "候选人", "当选") if item.post else ("项", "候选项目", "入选")
    words = (
        f"{post}{who}{names}得票相等，不能确定{won}{'人' if item.post else '项目'}。"
        f"现在就得票相等的{who}再次投票，应选{places}{unit}，得票多的{won}。"
        if turn is Turn.TIE
        else f"{post or '入选项目'}还缺{places}{unit}，现在{_turn_name(item, turn)}。"
        f"{who}是：{names}。获得全体代表过半数的赞成票，始得{won}。"
    )
    return f"{words}（按前面的程序发票、投票、计票。）"
