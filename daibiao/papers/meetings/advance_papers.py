"""Build the documents that deputies get before a vote: notice, agenda, timetable and lists."""

from datetime import date

from django.utils import timezone

from daibiao.core.people.models import Person
from daibiao.lib.date_tokens import WEEKDAYS
from daibiao.lib.numerals import in_chinese
from daibiao.lib.strokes import sort_by_strokes
from daibiao.papers.meetings.decisions import describe_adoption
from daibiao.papers.meetings.drafts import (
    BLANK,
    MeetingDraft,
    day_or_blank,
    format_moment,
    format_time,
    in_ten_thousands,
    numbered,
    sections,
    table,
)
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.records.congress.delegations import load_delegations
from daibiao.records.congress.models.agenda import Deciding, Topic
from daibiao.records.congress.models.posts import BODIES
from daibiao.records.congress.models.sittings import SittingKind
from daibiao.records.congress.results import VoteResult
from daibiao.records.congress.role_proposals import Proposals
from daibiao.records.congress.roles import nominees
from daibiao.records.congress.rules import is_chair, is_government, may_stand
from daibiao.records.congress.starting_hour import parse_hour
from daibiao.records.events.models import Event
from daibiao.records.supervision.models import LivelihoodProject

NAMES_PER_LINE = 5


def stated_hour(facts: MeetingFacts) -> str:
    """Return the start time that the clerk entered for the whole meeting, or ""."""
    return format_time(facts.sitting.begins_at) or facts.event.hours


def _calling_hour(facts: MeetingFacts) -> str:
    """Return the start time for the notice: the one entered, or the first sitting's if earlier."""
    first = next(iter(facts.timetable.general), None)
    if first is None or first.begins_at is None:
        return stated_hour(facts)
    stated = facts.sitting.begins_at or parse_hour(facts.event.hours)
    is_in_time = stated and first.day == 0 and stated <= first.begins_at
    return stated_hour(facts) if is_in_time else format_time(first.begins_at)


def format_meeting_time(facts: MeetingFacts, hour: str = "") -> str:
    """Return the meeting's dates with its start time, or with the given `hour`, as text."""
    event, first = facts.event, next(iter(facts.timetable.general), None)
    hour = hour or _calling_hour(facts)
    day = first.held_on if first else event.held_on
    if day is None:
        return BLANK
    if day == facts.days[1] == facts.days[0]:
        return f"{facts.span}（星期{WEEKDAYS[day.weekday()]}）{hour}"
    return facts.span + (f"（{day.day}日{hour}开始）" if hour else "")


def _convening_details(facts: MeetingFacts) -> dict[str, str]:
    invitees = f"{facts.town}全体人大代表。" if facts.is_session else "主席团全体成员。"
    guests = f"列席：{'、'.join(facts.guests)}。" if facts.guests else ""
    items = (result.item for result in facts.results)
    public = [
        item for item in items if not item.sitting or item.sitting.kind == SittingKind.PLENARY
    ]
    return {
        "时间": format_meeting_time(facts),
        "地点": facts.event.place or BLANK,
        "议程": numbered(public),
        "参加人员": invitees + guests,
    }


def build_request(facts: MeetingFacts) -> MeetingDraft:
    """Return the request to the town's Party committee to hold the session, left undated."""
    values = _convening_details(facts)
    return MeetingDraft(
        title="关于召开" + facts.title("的请示"),
        addressee=f"中共{facts.town}委员会：",
        body=facts.text("request", values | {"议程": values["议程"] or BLANK}),
        issuer=facts.issuer,
        dated=f"{BLANK}年{BLANK}月{BLANK}日",
    )


def build_convening_decision(facts: MeetingFacts) -> MeetingDraft:
    """Return the presidium's decision to convene the session, left undated until adopted."""
    values = _convening_details(facts)
    return MeetingDraft(
        title="关于召开" + facts.title("的决定"),
        body=facts.text("convening", values | {"议程": values["议程"] or BLANK}),
        issuer=facts.issuer,
        dated=f"{BLANK}年{BLANK}月{BLANK}日",
    )


def build_notice(facts: MeetingFacts) -> MeetingDraft:
    values, today = _convening_details(facts), timezone.localdate()
    return MeetingDraft(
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


def build_agenda(facts: MeetingFacts) -> MeetingDraft:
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
    return MeetingDraft(
        title=facts.title("议程"),
        subtitle=f"（{facts.span}）",
        body=facts.text("agenda", {"议程": "\n".join(lines)}),
    )


def build_timetable(facts: MeetingFacts) -> MeetingDraft:
    parts = {}
    for sitting, results in facts.parts:
        if sitting:
            details = {"地点": sitting.place or facts.event.place, "主持人": facts.host_of(sitting)}
            lines = [f"{label}：{text or BLANK}" for label, text in details.items()]
            lines.append(numbered(result.item for result in results))
            parts[f"{sitting}（{format_moment(sitting)}）"] = "\n".join(lines)
    listed = sections(parts) if len(parts) > 1 else "\n".join(*parts.items())
    return MeetingDraft(
        title=facts.title("日程"),
        subtitle=f"（{facts.span}）",
        body=facts.text("timetable", {"日程": listed}),
    )


def build_delegation_list(facts: MeetingFacts) -> MeetingDraft:
    lines, delegations = [], load_delegations(facts.event)
    for number, (name, members) in enumerate(delegations.items(), 1):
        lines.append(f"{in_chinese(number)}、{name}（{len(members)}人）")
        lines += [f"{post}：{facts.names[pk]}" for pk, post in members.items() if post]
        lines.append(
            "成员：" + "、".join(facts.names[pk] for pk, post in members.items() if not post)
        )
    left = sorted(facts.members.difference(*delegations.values())) if facts.is_session else []
    if left:
        names = "、".join(facts.names[pk] for pk in left)
        lines.append(f"尚未编入代表团的代表（{len(left)}人）：{names}")
    return MeetingDraft(
        title=facts.title("代表团名单" if facts.is_session else "参会成员名单"),
        subtitle=f"（尚有{len(left)}名代表未编团）" if left else "",
        body=facts.text("called", {"名单": "\n".join(lines)}),
    )


def build_candidate_list(facts: MeetingFacts, result: VoteResult) -> MeetingDraft:
    names = sort_by_strokes(map(str, result.item.candidates.all()))
    rows = (
        "　".join(names[at : at + NAMES_PER_LINE]) for at in range(0, len(names), NAMES_PER_LINE)
    )
    listed = "\n".join([f"共{len(names)}人，按姓名笔画排列：", *rows])
    return MeetingDraft(
        title=facts.title(result.item.get_topic_display()),
        subtitle=describe_adoption(facts, result),
        body=facts.text("slate", {"名单": listed}),
    )


def build_nominee_list(facts: MeetingFacts) -> MeetingDraft:
    """Return the list of candidates for every post, with their occupations and nominators."""
    posts, parts = _present_posts(facts), {}
    for item in facts.elections:
        by_name = {row.name: row for row in nominees(item)}
        rows = [
            (name, by_name[name].occupation or posts.get(name, ""), by_name[name].proposed_by)
            for name in sort_by_strokes(by_name)
        ]
        parts[f"{item.post}候选人（应选{item.places}名）"] = table(
            ("姓名", "现任职务", "提名"), rows
        )
    return MeetingDraft(
        title=facts.title("候选人名单"),
        subtitle="（按姓名笔画排列）",
        body=sections(parts) if len(parts) > 1 else "\n".join(*parts.items()),
    )


def _present_posts(facts: MeetingFacts) -> dict[str, str]:
    """Map each name to a current post: a leading one, else the roster's, else any other held.

    The last are those of officials at the previous session. A head of government need not be a
    deputy of this congress, so the whole roster counts.
    """
    holders = Proposals(facts.event, facts.members).holders[::-1]
    posts = {name: post for post, name in holders if not post.startswith(BODIES)}
    roster = Person.objects.filter(township=facts.event.township_id).exclude(post="")
    rows = roster.values_list("pk", "name", "post")
    for pk, name, post in sorted(rows, key=lambda row: row[0] in facts.members):
        posts[name] = posts[facts.names.get(pk, name)] = post
    return posts | {name: post for post, name in holders if is_chair(post) or is_government(post)}


def build_counter_list(facts: MeetingFacts) -> MeetingDraft:
    return MeetingDraft(
        title=facts.title("监票人、计票人名单"),
        subtitle=_method_adoption(facts),
        body="\n".join(facts.counter_lists) or facts.counters,
    )


def build_project_descriptions(facts: MeetingFacts) -> MeetingDraft:
    """Return a document that describes each project on the ballot, from its register row."""
    items = [r.item for r in facts.results if r.item.deciding == Deciding.PROJECTS]
    listed = [row for item in items for row in nominees(item)]
    projects = LivelihoodProject.objects.filter(township=facts.event.township_id)
    known = projects.select_related("village").in_bulk([row.row for row in listed if row.row])
    values = {
        "候选数": len(listed),
        "名额": sum(item.places or 1 for item in items),
        "项目": sections({row.name: _describe_project(known.get(row.row)) for row in listed}),
    }
    return MeetingDraft(
        title=facts.title("民生实事候选项目说明"), body=facts.text("projects", values)
    )


def _describe_project(project: LivelihoodProject | None) -> str:
    project = project or LivelihoodProject()
    cost = in_ten_thousands(project.budget)
    details = {
        "建设内容": " ".join(project.remark.split()).rstrip("。"),
        "实施地点": project.village,
        "计划投资": f"{cost or BLANK}万元",
        "实施单位": project.unit or BLANK,
    }
    return "".join(f"{label}：{text}。" for label, text in details.items() if text)


def _method_adoption(facts: MeetingFacts) -> str:
    return describe_adoption(
        facts, next((r for r in facts.results if r.item.topic == Topic.METHOD), None)
    )


def build_election_rules(facts: MeetingFacts) -> MeetingDraft:
    rows = []
    for item in (r.item for r in facts.results if r.item.deciding == Deciding.ELECTION):
        places = item.places or 1
        allowed = may_stand(item.post, places, by_election=item.is_by_election)
        # The method states a lawful margin even while the nominations do not fit it.
        count = min(max(len(nominees(item)), allowed[0]), allowed[-1])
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
    return MeetingDraft(title=facts.title("选举办法"), subtitle=_method_adoption(facts), body=body)


def build_project_voting_rules(facts: MeetingFacts) -> MeetingDraft:
    items = (r.item for r in facts.results if r.item.deciding == Deciding.PROJECTS)
    places = "；".join(
        f"从{len(nominees(item)) or BLANK}个候选项目中选定{item.places}项" for item in items
    )
    return MeetingDraft(
        title=facts.title("民生实事项目票决办法"),
        subtitle=_method_adoption(facts),
        body=facts.text("project_method", {"名额": places}),
    )
