"""Build a meeting's resolutions, its announcement and its certificates of election."""

from __future__ import annotations

from daibiao.congress.kinds.agenda import Deciding
from daibiao.congress.models import Candidate
from daibiao.congress.results import VoteResult
from daibiao.congress.vote_text import describe_outcome
from daibiao.documents.title_wrapping import MAX_LINE_CHARS
from daibiao.session_papers.drafts import (
    BLANK,
    Draft,
    day_or_blank,
    numbered,
)
from daibiao.session_papers.facts import MeetingFacts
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
        body=item.text or _wording(facts, result),
        letterhead=facts.text("letterhead") if result.passed else "",
        number=facts.text("number_prefix") + item.number if is_numbered else "",
    )


def _wording(facts: MeetingFacts, result: VoteResult) -> str:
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
    key = f"decision_{item.topic}"
    return facts.text(key if key in DEFAULTS else "decision", {"事项": subject})


def _full_post(facts: MeetingFacts, post: str) -> str:
    if post.startswith(facts.town):
        return post
    is_bare = post.removeprefix("副") in {"镇长", "乡长"}
    return facts.town + (f"人民政府{post}" if is_bare else post.removeprefix(facts.town[-1]))


def build_announcement(facts: MeetingFacts) -> Draft:
    lines = [
        f"{'、'.join(map(str, result.elected))}当选为{_full_post(facts, result.item.post)}。"
        for result in facts.results
        if result.item.post and result.elected
    ]
    for result in facts.results:
        if result.passed and result.item.decision:
            projects = describe_outcome(result) if result.item.deciding == Deciding.PROJECTS else ""
            lines.append(f"通过《{result.item.decision}》。{projects}")
    return Draft(
        title=facts.title("公告"),
        number="第1号",
        body=facts.text("announcement", {"时间": facts.span, "结果": numbered(lines) or BLANK}),
        issuer=facts.issuer,
        dated=day_or_blank(facts.days[1]),
        letterhead=facts.text("letterhead"),
    )


def build_certificate(facts: MeetingFacts, result: VoteResult, winner: Candidate) -> Draft:
    day = day_or_blank(facts.timetable.decided_on(result, winner))
    return Draft(
        title="当选证书",
        addressee=f"{winner}同志：",
        body=facts.text("certificate", {"日期": day, "职务": _full_post(facts, result.item.post)}),
        issuer=facts.issuer,
        dated=day,
        letterhead=f"{facts.town}人民代表大会",
    )
