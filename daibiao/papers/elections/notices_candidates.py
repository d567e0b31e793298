"""Build election notices 6 to 9, which announce the candidates and the polling places."""

from collections.abc import Callable, Iterator, Mapping, Sequence

from daibiao.lib.strokes import stroke_sort_key as by_strokes
from daibiao.papers.elections.blocks import (
    FACTS,
    LAW,
    common_widths,
    day,
    days,
    describe_nominators,
    facts,
    heading,
    notice,
    placeholder,
    table,
    text_or_placeholder,
)
from daibiao.papers.elections.notices_preparation import BRING
from daibiao.papers.elections.template import PaperContext
from daibiao.records.elections.candidate_selection import BY_VOTES
from daibiao.records.elections.checks import ALSO_ILL
from daibiao.records.elections.models import Candidate, Contest
from daibiao.records.elections.rules.counting import allowed_candidate_counts
from daibiao.text.documents.paper import Block, Paper, body

BRING_EITHER = "领取选票时请带选民证或者居民身份证。"
AWAY = "选举期间外出的选民"
AWAY_OR_ILL = "选举期间外出的，或者因病、因残疾不能到场的选民"


def build_nominees_notice(context: PaperContext) -> Paper:
    """Return the notice that lists all nominees, none omitted or replaced (选举法 32)."""
    # by strokes: the order on the ballot is settled later, and must not change this list
    people = {
        contest: sorted(
            context.records.proposed(contest), key=lambda candidate: by_strokes(candidate.name)
        )
        for contest in context.contests
    }
    return notice(
        context,
        "关于代表候选人名单的公告",
        (
            body(
                f"依照{LAW}第三十条、第三十二条的规定，现将各选区推荐的{context.congress}"
                "代表候选人名单和基本情况公布如下，请选民小组讨论、协商。"
            ),
            *_candidate_tables(people, _describe_proposers),
        ),
    )


def _candidate_tables(
    people: Mapping[Contest, Sequence[Candidate]],
    build_note: Callable[[Sequence[Candidate]], str] = lambda _: "",
) -> Iterator[Block]:
    """Yield a table per district, all with equal column widths, each followed by its note."""
    widths = common_widths(
        FACTS, [facts(candidate) for rows in people.values() for candidate in rows]
    )
    for contest, rows in people.items():
        yield heading(f"{contest}（应选{contest.seats}名）")
        yield table(FACTS, map(facts, rows), widths) if rows else body(placeholder("（候选人）"))
        if note := build_note(rows):
            yield body(note)


def _describe_proposers(people: Sequence[Candidate]) -> str:
    """Return a sentence on who nominated which candidates, naming each nominator once."""
    by_proposer: dict[str, list[str]] = {}
    for candidate in people:
        proposer = describe_nominators(candidate).removesuffix("推荐")
        by_proposer.setdefault(proposer, []).append(str(candidate))
    parts = [
        f"{'、'.join(names)}由{proposer}推荐" for proposer, names in by_proposer.items() if proposer
    ]
    return f"{'；'.join(parts)}。" if parts else ""


def build_pre_election_notice(context: PaperContext) -> Paper:
    """Return the notice for districts with a pre-election date or too many nominees."""
    contests = [
        contest
        for contest in context.contests
        if contest.pre_on
        or len(context.records.proposed(contest)) > allowed_candidate_counts(contest.seats)[-1]
    ]
    names = "、".join(map(str, contests))
    turnout = context.decided("election.pre_turnout")
    share = f"有{turnout}的选民参加，预选有效。" if turnout and turnout != "没有要求" else ""
    return notice(
        context,
        "关于举行预选的公告",
        (
            body(
                text_or_placeholder(names, "选区"),
                "推荐的代表候选人超过法定差额，经选民小组讨论、协商，不能形成较为一致的意见。"
                f"依照{LAW}第三十二条的规定，举行预选，根据得票多少确定正式代表候选人。",
            ),
            body("预选的时间和地点："),
            *(
                map(_pre_election_paragraph, contests)
                if contests
                else [_pre_election_paragraph(None)]
            ),
            body(f"本选区选民都可以参加预选，采用无记名投票。{share}"),
        ),
    )


def _pre_election_paragraph(contest: Contest | None) -> Block:
    when = day(contest.pre_on) if contest and contest.pre_on else ""
    where = contest.pre_at if contest else ""
    name = f"{contest}：" if contest else ""
    return body(
        name,
        text_or_placeholder(when, "预选日期"),
        "，",
        text_or_placeholder(where, "预选地点"),
        "。",
    )


def build_candidates_notice(context: PaperContext) -> Paper:
    people = {contest: context.records.final(contest) for contest in context.contests}
    return notice(
        context,
        "关于正式代表候选人名单的公告",
        (
            body(
                f"依照{LAW}第三十一条、第三十二条的规定，现将{context.congress}正式代表候选人名单"
                f"和基本情况公布如下（{order_of(context)}排列）："
            ),
            *_candidate_tables(people),
        ),
    )


def order_of(context: PaperContext) -> str:
    """Return the phrase that states the candidates' order, such as 按姓名笔画.

    Where the province requires it, districts that had a pre-election order them by votes.
    """
    by_votes = context.records.number("election.order") == BY_VOTES
    has_pre_votes = [
        candidate.pre_votes is not None
        for contest in context.contests
        for candidate in context.records.final(contest)
    ]
    if not by_votes or not any(has_pre_votes):
        return "按姓名笔画"
    return "按预选得票多少" if all(has_pre_votes) else "预选过的按得票多少，其他按姓名笔画"


def build_polling_places_notice(context: PaperContext) -> Paper:
    rows = [
        (contest, station.get_kind_display(), station.place, station.hours)
        for contest in context.contests
        for station in context.records.stations_of(contest)
    ]
    bring = BRING.get(context.decided("election.card_needed"), BRING_EITHER)
    return notice(
        context,
        "关于投票时间和地点的公告",
        (
            body(f"{context.congress}代表选举于{days(*context.voting_days)}投票，安排如下："),
            table(("选区", "形式", "地点或路线", "时间"), rows),
            body(bring),
            body(
                f"{describe_proxy_eligibility(context)}，经选举委员会同意，可以书面委托其他选民代为投票；"
                "每一选民接受的委托不得超过三人，并应当按照委托人的意愿投票。"
            ),
        ),
    )


def describe_proxy_eligibility(context: PaperContext) -> str:
    """Return the phrase on who may vote by proxy: those away, and in some provinces the ill."""
    return AWAY_OR_ILL if context.records.number("election.proxy_reasons") == ALSO_ILL else AWAY
