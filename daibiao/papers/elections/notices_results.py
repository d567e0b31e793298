"""Build election notices 10 to 13, on the result, the new deputies and their first session."""

from collections.abc import Iterator
from itertools import groupby

from daibiao.core.places.models import TownshipKind
from daibiao.lib.date_text import format_month_day
from daibiao.office.entries.first_session import first_session_of
from daibiao.papers.elections.blocks import (
    LAW,
    ROUNDS,
    day,
    heading,
    notice,
    placeholder,
    table,
    text_or_placeholder,
)
from daibiao.papers.elections.template import PaperContext
from daibiao.papers.meetings.drafts import MeetingDraft
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.papers.meetings.versions import paper_states
from daibiao.records.elections.models import Contest
from daibiao.records.elections.results import PollResult
from daibiao.records.elections.rules.counting import Round, Verdict
from daibiao.records.elections.seating import confirmed_winners
from daibiao.text.documents.paper import Block, Paper, body


def result(context: PaperContext) -> Paper:
    return notice(
        context,
        "关于代表选举结果的公告",
        (
            body(f"{context.congress}代表选举结果，依照{LAW}第四十六条的规定，现予公布："),
            *(
                block
                for contest in context.contests
                for block in _district_result_blocks(context, contest)
            ),
        ),
    )


def _district_result_blocks(context: PaperContext, contest: Contest) -> Iterator[Block]:
    results = [result for result in context.records.results[contest.pk] if result.poll.declared_on]
    yield heading(str(contest))
    if not results:
        yield body(placeholder("（还没有宣布结果）"))
    for declared in results:
        yield body(_describe_count(declared))
        rows = [
            (name, votes, "当选" if key in _winner_keys(declared) else "")
            for key, name, votes, _, _ in declared.lines
        ]
        yield table(("姓名", "得票", "结果"), rows)
    if results and (follows := describe_vacancies(context, results[-1])):
        yield body(follows)


def _winner_keys(result: PollResult) -> set[str]:
    """Return the winners' keys in a count: the primary key, or the name for a write-in."""
    elected = result.poll.elected.all()
    return {str(person.pk) for person in elected} | {person.name for person in elected}


def _describe_count(result: PollResult) -> str:
    poll, total = result.poll, result.total
    kind = ROUNDS[Round(poll.round)]
    first = f"{format_month_day(poll.held_on)}{kind}，" if kind else ""
    valid = "选举有效" if poll.is_valid else f"选举无效，{_invalidity_reason(result)}"
    return (
        f"{first}选民{result.contest.on_the_day}人，参加投票{result.took_part}人；发出选票{total.issued}张，"
        f"收回{total.returned}张，其中有效票{total.valid}张，废票{total.void}张。{valid}。"
    )


def _invalidity_reason(result: PollResult) -> str:
    has_excess_ballots = (
        result.outcome is not None and result.outcome.verdict is Verdict.MORE_THAN_ISSUED
    )
    return "收回的选票多于发出的选票" if has_excess_ballots else "参加投票的选民没有超过半数"


def describe_vacancies(context: PaperContext, last: PollResult) -> str:
    """Return a sentence on a district's unfilled seats and the next vote; "" if all are filled."""
    if last.is_over:
        return f"缺额{last.seats_left}名暂缺。" if last.seats_left else ""
    upcoming = [poll for poll in context.records.polls[last.contest.pk] if poll.declared_on is None]
    if not upcoming:
        return f"还有{last.seats_left}个名额，另行选举的时间另行公告。"
    poll = upcoming[0]
    names = "、".join(str(candidate) for candidate in poll.candidates.all())
    kind = ROUNDS[Round(poll.round)]
    return f"另有{poll.seats}个名额于{format_month_day(poll.held_on)}{kind}，候选人{names}。"


def build_deputies_notice(context: PaperContext) -> Paper:
    seated = confirmed_winners(context.records)
    number = f"{len(seated)}名" if seated else ""
    rows = [
        (contest, "、".join(str(candidate) for _, candidate in group))
        for contest, group in groupby(seated, key=lambda pair: pair[0])
    ]
    return notice(
        context,
        f"关于{context.congress}代表名单的公告",
        (
            body(
                f"依照{LAW}第四十七条的规定，经代表资格审查委员会审查，{context.confirmer}确认，"
                f"{context.congress}{number}代表的代表资格有效，现将名单予以公布："
            ),
            table(("选区", "代表姓名"), rows)
            if rows
            else body(placeholder("（资格已经确认的代表）")),
        ),
        context.presidium,
    )


def build_session_notice(context: PaperContext) -> Paper:
    election = context.election
    is_town = election.township.kind == TownshipKind.TOWN
    head = "镇长、副镇长" if is_town else "乡长、副乡长"
    government = f"{context.town}人民政府"
    agenda = (
        f"听取和审查{government}工作报告",
        "审查和批准预算及预算执行情况的报告",
        "听取和审查主席团工作报告",
        "通过代表资格审查委员会组成人员名单",
        f"选举{context.congress}主席、副主席，选举{head}",
        "票决民生实事项目",
        "其他事项",
    )
    return notice(
        context,
        "关于召开第一次会议的公告",
        (
            body(
                f"{context.congress}第一次会议定于",
                text_or_placeholder(
                    day(election.session_on) if election.session_on else "", "会议日期"
                ),
                "在",
                text_or_placeholder(election.session_at, "会议地点"),
                "召开。建议议程如下：",
            ),
            *(body(f"{number}.{item}；") for number, item in enumerate(agenda[:-1], start=1)),
            body(f"{len(agenda)}.{agenda[-1]}。"),
        ),
        context.presidium,
    )


def build_session_results_notice(context: PaperContext) -> Paper:
    """Return the 公告 of the new congress's first session; a placeholder until it exists.

    It reuses the session's paper, so that there is only one.
    """
    event = first_session_of(context.election)
    content = paper_states(load_meeting_facts(event))["announcement"].content() if event else None
    if isinstance(content, MeetingDraft):
        return content.paper()
    return notice(
        context,
        "大会公告",
        (body(placeholder("（代表进入名册、第一次会议闭会以后生成）")),),
        f"{context.congress}第一次会议主席团",
    )
