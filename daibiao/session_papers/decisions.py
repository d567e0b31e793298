"""Build a meeting's resolutions, its announcement and its certificates of election."""

from __future__ import annotations

from collections import defaultdict

from daibiao.congress.agenda_templates import is_unnamed
from daibiao.congress.kinds.agenda import Deciding, Topic
from daibiao.congress.models import AgendaItem, Candidate, ElectionResult, Resolution
from daibiao.congress.results import VoteResult
from daibiao.congress.vote_text import describe_outcome
from daibiao.documents.title_wrapping import MAX_LINE_CHARS
from daibiao.session_papers.drafts import (
    BLANK,
    Draft,
    day_or_blank,
    numbered,
    sections,
)
from daibiao.session_papers.facts import MeetingFacts, bill_title, is_bill_vote
from daibiao.session_papers.standing_texts import DEFAULTS


def describe_adoption(facts: MeetingFacts, result: VoteResult | None) -> str:
    """The lines under a title that say when it was adopted, or that it is a draft."""
    if result is None or not result.passed:
        return "（草案）"
    day = day_or_blank(facts.timetable.decided_on(result))
    return (
        f"（{day}{facts.title('通过') if '人民代表大会' in facts.name else facts.name + '通过'}）"
    )


def build_resolution(facts: MeetingFacts, result: VoteResult) -> Draft:
    item = result.item
    subject = (
        item.decision.replace("情况和", "情况和\n")
        if len(item.decision) > MAX_LINE_CHARS
        else item.decision
    )
    is_numbered = result.passed and item.number
    return Draft(
        title=f"{facts.town}人民代表大会\n{subject}" if facts.is_session else item.decision,
        subtitle=describe_adoption(facts, result),
        body=item.text or usual_wording(facts, result),
        letterhead=facts.text("letterhead") if result.passed else "",
        number=facts.text("number_prefix") + item.number if is_numbered else "",
    )


def usual_wording(facts: MeetingFacts, result: VoteResult) -> str:
    """The text of a resolution for which the office has written none."""
    item = result.item
    if item.post:
        return f"{facts.name}依法进行了选举。{describe_outcome(result)}"
    if item.chooses:
        chosen = result.elected or [BLANK * 6] * (item.places or 1)
        return facts.text(
            "decision_projects", {"候选数": len(item.candidates.all()), "项目": numbered(chosen)}
        )
    subject = (
        item.decision.removeprefix("关于")
        .removeprefix("批准")
        .removesuffix("的决议")
        .removesuffix("的决定")
    )
    report = _report_on(facts, item, subject)
    reporter = f"{report.speaker}所作的" if report and not is_unnamed(report.speaker) else ""
    past, future = _periods(facts, subject)
    values = {
        "事项": subject,
        "报告": reporter + (report.title.removeprefix("听取") if report else subject),
        "过去": past,
        "今后": future,
        "全镇": "全乡" if facts.town.endswith("乡") else "全镇",
    }
    key = f"decision_{item.topic}"
    return facts.text(key if key in DEFAULTS else "decision", values)


def _report_on(facts: MeetingFacts, item: AgendaItem, subject: str) -> AgendaItem | None:
    """The item under which the resolution's subject was reported."""
    words = (subject, "预算", "决算") if item.topic == Topic.BUDGET else (subject,)
    heard = [
        r.item for r in facts.results if r.item.speaker and r.item.topic != Topic.BUDGET_REVIEW
    ]
    return next((other for word in words for other in heard if word in other.title), None)


def _periods(facts: MeetingFacts, subject: str) -> tuple[str, str]:
    """The time that a work report looks back on, and the time that it plans for."""
    if facts.opens_term:
        return "过去五年", "今后五年"
    return ("上半年", "下半年") if "上半年" in subject else ("过去一年", "今年")


def _full_post(facts: MeetingFacts, post: str) -> str:
    bare = post.removeprefix(facts.town).removeprefix(f"{facts.town[-1]}人大").removeprefix("人大")
    if bare in {"主席", "副主席"}:
        return f"{facts.town}人民代表大会{bare}"
    if post.startswith(facts.town):
        return post
    is_bare = post.removeprefix("副") in {"镇长", "乡长"}
    return facts.town + (f"人民政府{post}" if is_bare else post.removeprefix(facts.town[-1]))


def _issuer(facts: MeetingFacts) -> str:
    return f"{facts.name}主席团" if facts.is_session else facts.issuer


def _winners_and_decisions(facts: MeetingFacts) -> tuple[dict[str, list[str]], list[str]]:
    """Names by post, and titles: from the votes, or as typed in the register if there are none."""
    if any(result.votes for result in facts.results):
        won = [(r.item.post, row.name) for r in facts.results if r.item.post for row in r.elected]
        # What a ballot chose is announced by name, and its decision is not voted on again.
        items = [r.item for r in facts.results if r.passed and not r.item.chooses]
        titles = [item.decision for item in items if item.decision]
    else:
        won = [
            (row.post, row.name)
            for row in ElectionResult.objects.filter(session__event=facts.event)
        ]
        titles = [row.title for row in Resolution.objects.filter(session__event=facts.event)]
    winners = defaultdict(list)
    for post, name in won:
        winners[post].append(name)
    return winners, titles


def build_announcement(facts: MeetingFacts) -> Draft:
    """It has no letterhead, and gets its number when it is issued."""
    winners, titles = _winners_and_decisions(facts)
    elected = [
        f"{'、'.join(names)}当选{f'为{_full_post(facts, post)}' if post else ''}。"
        for post, names in winners.items()
    ]
    elected += [
        f"{_full_post(facts, result.item.post)}暂缺{result.empty}名。"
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
        f"《{bill_title(r.item)}》" for r in facts.results if r.passed and is_bill_vote(r.item)
    )
    parts = {
        "选举结果": "".join(elected),
        "民生实事项目": f"会议票决确定下列项目：{projects}。" if projects else "",
        "代表议案": f"会议通过了{bills}。" if bills else "",
        "决议和决定": f"会议通过了{adopted}。" if adopted else "",
    }
    subject = "表决" if not elected else "选举和表决" if adopted or projects or bills else "选举"
    values = {"时间": facts.span, "公布事项": subject, "结果": sections(parts) or BLANK}
    return Draft(
        title=facts.title("公告"),
        body=facts.text("announcement", values),
        issuer=_issuer(facts),
        dated=day_or_blank(facts.days[1]),
    )


def build_certificate(facts: MeetingFacts, result: VoteResult, winner: Candidate) -> Draft:
    day = day_or_blank(facts.timetable.decided_on(result, winner))
    return Draft(
        title="当选证书",
        addressee=f"{winner}同志：",
        body=facts.text("certificate", {"日期": day, "职务": _full_post(facts, result.item.post)}),
        issuer=_issuer(facts),
        dated=day,
        is_certificate=True,
    )
