"""Word what the presidium decides during a session, for the chair's scripts and the minutes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.papers.meetings.ballots import ballot_order
from daibiao.papers.meetings.drafts import BLANK, format_moment
from daibiao.papers.meetings.facts import MeetingFacts, is_bill_vote
from daibiao.records.congress.models import AgendaItem, SessionSitting
from daibiao.records.congress.models.agenda import Deciding, Topic
from daibiao.records.congress.models.sittings import SittingKind
from daibiao.records.congress.roles import nominees


@dataclass(frozen=True)
class PresidiumMatter:
    """One matter for a presidium sitting: what the chair `says`, and what the minutes record.

    `records` has only what was entered, or what a vote of the congress implies, and may be empty.
    `assumed` is the usual decision, which minutes signed under an earlier wording state.
    """

    subject: str
    says: str
    assumed: str
    records: str = ""


def list_presidium_matters(facts: MeetingFacts, item: AgendaItem) -> list[PresidiumMatter]:
    """Return the matters that a presidium sitting decides, for its first agenda item; else [].

    The sitting before the opening arranges the session, and the last before the closing plenary
    decides what is put to the vote.
    """
    sitting = item.sitting
    if sitting is None or sitting.is_for_all or item.speaker:
        return []
    if item != next(result.item for result in facts.results if result.item.sitting == sitting):
        return []
    opening, review = _key_sittings(facts)
    if sitting == opening:
        return list(_arrangements(facts, sitting))
    return list(_submissions(facts)) if sitting == review else []


def _key_sittings(facts: MeetingFacts) -> tuple[SessionSitting | None, SessionSitting | None]:
    sittings = facts.timetable.sittings
    plenaries = [at for at, row in enumerate(sittings) if row.kind == SittingKind.PLENARY]
    if not plenaries:
        return None, None
    before, between = (
        [row for row in rows if not row.is_for_all]
        for rows in (sittings[: plenaries[0]], sittings[plenaries[0] : plenaries[-1]])
    )
    return (before[0] if before else None), (between[-1] if between else None)


def describe_deadline(facts: MeetingFacts) -> str:
    """Return the sentence that gives the deadline for bills and nominations.

    Unless one was set, it is the start of the presidium sitting that reviews them.
    """
    review = _key_sittings(facts)[1]
    moment = facts.sitting.deadline or (format_moment(review) if review else BLANK * 2)
    return f"代表提出议案{'和联名提名候选人' if facts.elections else ''}的截止时间为{moment}。"


def describe_candidates(facts: MeetingFacts, *, joint: bool | None = None) -> str:
    """Return a text that lists each post's candidates, with a blank where there are none.

    With `joint` True, list only deputies' joint nominations and omit posts without any; with False,
    only the other candidates.
    """
    names = {
        item.post: "、".join(ballot_order(item, nominees(item, joint=joint)))
        for item in facts.elections
    }
    return "；".join(
        f"{post}候选人{listed or BLANK}" for post, listed in names.items() if listed or not joint
    )


def _arrangements(facts: MeetingFacts, during: SessionSitting) -> Iterator[PresidiumMatter]:
    yield PresidiumMatter("会议日程", "会议日程（草案）已经印发，请审议。", "通过会议日程。")
    plenaries = {
        sitting.name: facts.host_of(sitting) or BLANK
        for sitting in facts.timetable.sittings
        if sitting.kind == SittingKind.PLENARY
    }
    if len(names := set(plenaries.values())) == 1 and BLANK not in names:
        plenaries = {"各次全体会议": names.pop()}
    hosts = "，".join(f"{sitting}由{name}主持" for sitting, name in plenaries.items())
    spoken = "，".join(
        f"{sitting}由{'我' if facts.is_host(during, name) else name}主持"
        for sitting, name in plenaries.items()
    )
    recorded = "" if BLANK in hosts else f"执行主席分工：{hosts}。"
    yield PresidiumMatter("执行主席分工", f"建议{spoken}。", f"决定{hosts}。", recorded)
    deadline = describe_deadline(facts)
    recorded = deadline if facts.sitting.deadline else ""
    yield PresidiumMatter("截止时间", f"建议{deadline}", f"决定{deadline}", recorded)
    if facts.elections:
        words = f"提名下列人选，提交全体代表酝酿：{describe_candidates(facts, joint=False)}。"
        yield PresidiumMatter(
            "主席团提名的候选人",
            f"建议主席团{words}（介绍候选人的情况。）",
            f"主席团{words}",
            f"主席团{words}",
        )


def _submissions(facts: MeetingFacts) -> Iterator[PresidiumMatter]:
    items = [result.item for result in facts.results]
    voted = [result.item for result in facts.results if result.votes]
    if reviews := "、".join(
        facts.paper_name(item) for item in items if item.topic in {Topic.BILLS, Topic.BUDGET_REVIEW}
    ):
        yield PresidiumMatter("审查报告", f"请审议{reviews}。", f"通过{reviews}。")
    if facts.elections:
        joint = describe_candidates(facts, joint=True)
        received = f"代表联名提名的有：{joint}。" if joint else "没有收到代表联名提名。"
        final = f"正式候选人名单：{describe_candidates(facts)}。"
        recorded = received if joint else ""
        if all(item in voted for item in facts.elections):
            recorded += f"确定{final}"
        yield PresidiumMatter(
            "正式候选人",
            f"提名已经截止，{received}根据多数代表的意见，建议确定{final}",
            f"{received}确定{final}",
            recorded,
        )
    for item in (item for item in items if item.deciding == Deciding.PROJECTS):
        number = len(nominees(item)) or BLANK
        words = f"将{number}个民生实事候选项目提请大会票决，从中选定{item.places}项。"
        recorded = f"决定{words}" if item in voted else ""
        yield PresidiumMatter("民生实事候选项目", f"建议{words}", f"决定{words}", recorded)
    for subject, describe in (("代表议案", _submit_bills), ("决议草案", _submit_drafts)):
        if words := describe(facts, items):
            submitted = describe(facts, voted)
            recorded = f"决定{submitted}" if submitted else ""
            yield PresidiumMatter(subject, f"建议{words}", f"决定{words}", recorded)


def _submit_bills(facts: MeetingFacts, items: Sequence[AgendaItem]) -> str:
    """Return the sentence that puts these agenda items' bills to the vote; "" if there are none."""
    listed = [item for item in items if item.book == "bills"]
    if facts.has_former_wording:
        listed = [item for item in listed if is_bill_vote(item)]
    bills = "".join(dict.fromkeys(f"《{facts.bill_title(item)}》" for item in listed))
    return f"将{bills}列入本次会议议程，提请大会表决。" if bills else ""


def _submit_drafts(facts: MeetingFacts, items: Sequence[AgendaItem]) -> str:
    """Return the words that put these items' draft resolutions to the vote; "" if none."""
    drafts = "".join(f"《{item.decision}（草案）》" for item in items if facts.has_draft(item))
    return f"将{drafts}提请大会表决。" if drafts else ""
