"""Build a meeting's resolutions, its announcement and its certificates of election."""

from collections import defaultdict

from daibiao.papers.meetings.drafts import (
    BLANK,
    MeetingDraft,
    day_or_blank,
    sections,
)
from daibiao.papers.meetings.facts import MeetingFacts, is_bill_vote
from daibiao.papers.meetings.resolution_texts import resignation_values, usual_wording
from daibiao.records.congress.models import Candidate, ElectionResult, Resolution
from daibiao.records.congress.models.agenda import Deciding, Topic
from daibiao.records.congress.results import VoteResult
from daibiao.text.documents.title_wrapping import MAX_LINE_CHARS


def describe_adoption(facts: MeetingFacts, result: VoteResult | None) -> str:
    """Return a resolution's subtitle: when and by whom it was adopted, or that it is a draft."""
    if result is None or not result.passed:
        return "（草案）"
    day = day_or_blank(facts.timetable.decided_on(result))
    return (
        f"（{day}{facts.title('通过') if '人民代表大会' in facts.name else facts.name + '通过'}）"
    )


def build_resolution(facts: MeetingFacts, result: VoteResult) -> MeetingDraft:
    item = result.item
    subject = (
        item.decision.replace("情况和", "情况和\n")
        if len(item.decision) > MAX_LINE_CHARS
        else item.decision
    )
    is_numbered = result.passed and item.number
    return MeetingDraft(
        title=f"{facts.town}人民代表大会\n{subject}" if facts.is_session else item.decision,
        subtitle=describe_adoption(facts, result),
        body=item.text or usual_wording(facts, result),
        letterhead=facts.text("letterhead") if result.passed else "",
        number=facts.text("number_prefix") + item.number if is_numbered else "",
    )


def _issuer(facts: MeetingFacts) -> str:
    return f"{facts.name}主席团" if facts.is_session else facts.issuer


def _winners_and_decisions(
    facts: MeetingFacts,
) -> tuple[dict[tuple[str, bool], list[str]], list[str]]:
    """Return the winners' names by (post, is a by-election), and the adopted decisions' titles.

    They come from the votes, or are as typed in the register if there are none.
    """
    winners = defaultdict(list)
    if not any(result.votes for result in facts.results):
        for row in ElectionResult.objects.filter(session__event=facts.event):
            winners[row.post, False].append(row.name)
        resolutions = Resolution.objects.filter(session__event=facts.event)
        return winners, [row.title for row in resolutions]
    titles = []
    for result in facts.results:
        item = result.item
        if item.post and result.elected:
            winners[item.post, facts.says_by_election(item)] += map(str, result.elected)
        # What a ballot chose and who resigned are announced by name.
        is_named = item.chooses or item.topic == Topic.RESIGNATION
        if result.passed and item.decision and not is_named:
            titles.append(item.decision)
    return winners, titles


def _describe_winners(facts: MeetingFacts, names: str, post: str, *, is_by_election: bool) -> str:
    if is_by_election:
        return f"会议补选{names}为{facts.full_post(post)}。"
    return f"{names}当选为{facts.full_post(post)}。" if post else f"{names}当选。"


def build_announcement(facts: MeetingFacts) -> MeetingDraft:
    """Return the session's announcement of results (公告), without letterhead or number.

    It gets its number when it is issued.
    """
    winners, titles = _winners_and_decisions(facts)
    resigned = "".join(
        "会议决定接受{辞职人}辞去{职务}职务的请求。".format_map(resignation_values(facts, r.item))
        for r in facts.results
        if r.passed and r.item.topic == Topic.RESIGNATION
    )
    elected = [
        _describe_winners(facts, "、".join(names), post, is_by_election=is_by_election)
        for (post, is_by_election), names in winners.items()
    ]
    elected += [
        f"{facts.full_post(result.item.post)}暂缺{result.empty}名。"
        for result in facts.results
        if result.item.post and result.votes and result.empty and not result.is_open
    ]
    projects = "；".join(
        row.name
        for result in facts.results
        if result.item.deciding == Deciding.PROJECTS
        for row in result.elected
    )
    adopted = "".join(f"《{title}》" for title in titles)
    bills = "".join(
        f"《{facts.bill_title(r.item)}》"
        for r in facts.results
        if r.passed and is_bill_vote(r.item)
    )
    parts = {
        "接受辞职": resigned,
        "选举结果": "".join(elected),
        "民生实事项目": f"会议票决确定下列项目：{projects}。" if projects else "",
        "代表议案": f"会议通过了{bills}。" if bills else "",
        "决议和决定": f"会议通过了{adopted}。" if adopted else "",
    }
    has_votes = resigned or adopted or projects or bills
    subject = "表决" if not elected else "选举和表决" if has_votes else "选举"
    values = {"时间": facts.span, "公布事项": subject, "结果": sections(parts) or BLANK}
    return MeetingDraft(
        title=facts.title("公告"),
        body=facts.text("announcement", values),
        issuer=_issuer(facts),
        dated=day_or_blank(facts.days[1]),
    )


def build_certificate(facts: MeetingFacts, result: VoteResult, winner: Candidate) -> MeetingDraft:
    day = day_or_blank(facts.timetable.decided_on(result, winner))
    key = "certificate_by_election" if facts.says_by_election(result.item) else "certificate"
    return MeetingDraft(
        title="当选证书",
        addressee=f"{winner}同志：",
        body=facts.text(key, {"日期": day, "职务": facts.full_post(result.item.post)}),
        issuer=_issuer(facts),
        dated=day,
        is_certificate=True,
    )
