"""Papers that deputies get before they vote: notice, agenda, timetable, lists and methods."""

from __future__ import annotations

from datetime import date

from django.utils import timezone

from daibiao.congress.delegations import load_delegations
from daibiao.congress.kinds.agenda import Deciding, Topic
from daibiao.congress.kinds.sittings import SittingKind
from daibiao.congress.models import AgendaItem, SessionSitting
from daibiao.congress.results import VoteResult
from daibiao.congress.rules import may_stand
from daibiao.events.models import Event
from daibiao.lib.numerals import in_chinese
from daibiao.lib.strokes import sort_by_strokes
from daibiao.session_papers.decisions import describe_adoption
from daibiao.session_papers.drafts import (
    BLANK,
    Draft,
    day_or_blank,
    format_time,
    numbered,
    table,
)
from daibiao.session_papers.facts import MeetingFacts

NAMES_PER_LINE = 5
WEEKDAYS = "一二三四五六日"


def format_meeting_time(facts: MeetingFacts) -> str:
    """The meeting's days and the hour at which it begins."""
    event, first = facts.event, next(iter(facts.timetable.general), None)
    hour = (
        format_time(facts.sitting.begins_at)
        or event.hours
        or format_time(first.begins_at if first else None)
    )
    day = first.held_on if first else event.held_on
    if day is None:
        return BLANK
    if day == facts.days[1] == facts.days[0]:
        return f"{facts.span}（星期{WEEKDAYS[day.weekday()]}）{hour}"
    return facts.span + (f"（{day.day}日{hour}开始）" if hour else "")


def build_notice(facts: MeetingFacts) -> Draft:
    invitees = f"{facts.town}全体人大代表。" if facts.is_session else "主席团全体成员。"
    guests = f"列席：{'、'.join(facts.guests)}。" if facts.guests else ""
    items = (result.item for result in facts.results)
    public = [
        item for item in items if not item.sitting or item.sitting.kind == SittingKind.PLENARY
    ]
    values = {
        "时间": format_meeting_time(facts),
        "地点": facts.event.place or BLANK,
        "议程": numbered(public),
        "参加人员": invitees + guests,
    }
    today = timezone.localdate()
    return Draft(
        title="关于召开" + facts.title("的通知")
        if facts.is_session
        else f"关于召开{facts.name}的通知",
        addressee=f"各位{facts.who}：",
        body=facts.text("notice", values),
        issuer=facts.issuer,
        dated=day_or_blank(_first_notified(facts.event) or min(today, facts.days[0])),
        letterhead=facts.text("letterhead"),
    )


def _first_notified(event: Event) -> date | None:
    first = event.invitations.order_by("told_at").first()
    return timezone.localdate(first.told_at) if first else None


def build_agenda(facts: MeetingFacts) -> Draft:
    parts: dict[str, list[str]] = {}
    part, is_divided = "", len(facts.timetable.sittings) > 1
    for item in (result.item for result in facts.results):
        part = str(item.sitting) if is_divided and item.sitting else item.part or part
        parts.setdefault(part, []).append(
            f"{item}（{item.speaker}）" if item.speaker else item.title
        )
    lines = []
    for number, (name, titles) in enumerate(parts.items(), 1):
        lines += [f"{in_chinese(number)}、{name}" if name else "", numbered(titles)]
    return Draft(
        title=facts.title("议程"),
        subtitle=f"（{facts.span}）",
        body=facts.text("agenda", {"议程": "\n".join(lines)}),
    )


def build_timetable(facts: MeetingFacts) -> Draft:
    rows = [
        (
            day_or_blank(sitting.held_on).rpartition("年")[2],
            f"{sitting.begins_at:%H:%M}" if sitting.begins_at else "",
            sitting.name,
            sitting.place or facts.event.place,
            host_of(facts, sitting),
        )
        for sitting in facts.timetable.sittings
    ]
    listed = table(("日期", "时间", "场次", "地点", "主持人"), rows)
    return Draft(
        title=facts.title("日程"),
        subtitle=f"（{facts.span}）",
        body=facts.text("timetable", {"日程": listed}),
    )


def host_of(facts: MeetingFacts, sitting: SessionSitting) -> str:
    return sitting.host or ("各组召集人" if sitting.kind == SittingKind.GROUPS else facts.host)


def build_delegation_list(facts: MeetingFacts) -> Draft:
    lines = []
    for number, (name, members) in enumerate(load_delegations(facts.event).items(), 1):
        lines.append(f"{in_chinese(number)}、{name}（{len(members)}人）")
        lines += [f"{post}：{facts.names[pk]}" for pk, post in members.items() if post]
        lines.append(
            "成员：" + "、".join(facts.names[pk] for pk, post in members.items() if not post)
        )
    return Draft(
        title=facts.title("代表团名单" if facts.is_session else "参会成员名单"),
        body=facts.text("called", {"名单": "\n".join(lines)}),
    )


def build_candidate_list(facts: MeetingFacts, result: VoteResult) -> Draft:
    names = sort_by_strokes(map(str, result.item.candidates.all()))
    rows = (
        "　".join(names[at : at + NAMES_PER_LINE]) for at in range(0, len(names), NAMES_PER_LINE)
    )
    listed = "\n".join([f"共{len(names)}人，按姓名笔画排列：", *rows])
    return Draft(
        title=facts.title(result.item.get_topic_display()),
        subtitle=describe_adoption(facts, result),
        body=facts.text("slate", {"名单": listed}),
    )


def _count_nominees(item: AgendaItem) -> int:
    return sum(not row.written_in for row in item.candidates.all())


def _method_adoption(facts: MeetingFacts) -> str:
    return describe_adoption(
        facts, next((r for r in facts.results if r.item.topic == Topic.METHOD), None)
    )


def build_election_rules(facts: MeetingFacts) -> Draft:
    rows = []
    for item in (r.item for r in facts.results if r.item.deciding == Deciding.ELECTION):
        places = item.places or 1
        allowed = may_stand(item.post, places, by_election=item.is_by_election)
        # The method states a lawful margin even while the nominations do not fit it.
        count = min(max(_count_nominees(item), allowed[0]), allowed[-1])
        margin = f"差额{count - places}名" if count > places else "等额"
        rows.append(
            (
                item.post + ("（补选）" if item.is_by_election else ""),
                f"{places}名",
                f"{count}名",
                margin,
            )
        )
    body = facts.text("method", {"名额": table(("职务", "应选", "正式候选人", "方式"), rows)})
    return Draft(title=facts.title("选举办法"), subtitle=_method_adoption(facts), body=body)


def build_project_voting_rules(facts: MeetingFacts) -> Draft:
    items = (r.item for r in facts.results if r.item.deciding == Deciding.PROJECTS)
    places = "；".join(
        f"从{_count_nominees(item) or BLANK}个候选项目中选定{item.places}项" for item in items
    )
    return Draft(
        title=facts.title("民生实事项目票决办法"),
        subtitle=_method_adoption(facts),
        body=facts.text("project_method", {"名额": places}),
    )
