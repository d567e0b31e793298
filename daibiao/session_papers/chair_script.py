"""Build the chair's script (主持词) for each sitting, with the numbers known so far."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from daibiao.congress.kinds.agenda import Deciding, Topic, VoteWay
from daibiao.congress.kinds.sittings import SittingKind
from daibiao.congress.models import AgendaItem, SessionSitting
from daibiao.congress.results import VoteResult
from daibiao.congress.rules import majority, quorum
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
    return facts.text("script_ballot", {"监票人": facts.sitting.counters, "票": ballot_name(item)})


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
    yield f"（须得{majority(facts.due)}票以上；票数相等不能确定的，就票数相等的再次投票。）"
    yield "现在宣布结果："
    for result in results:
        item = result.item
        blank = f"{BLANK * 3}{won}{item.post}。（按得票多少取前{item.places}{unit}）"
        yield "".join(map(describe_vote, result.votes)) + describe_outcome(result) or blank
