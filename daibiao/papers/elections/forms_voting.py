"""Build the forms for nominating and voting: candidates' details, ballots, tallies, results."""

import hashlib
import json
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from math import ceil

from daibiao.lib.date_text import format_month_day
from daibiao.papers.elections.blocks import (
    BLANK,
    ROUNDS,
    day,
    days,
    describe_nominators,
    full_width_row,
    heading,
    headings,
    label_value_row,
)
from daibiao.papers.elections.template import PaperContext
from daibiao.records.elections.district_copy import find_concurrent_election
from daibiao.records.elections.models import Candidate, Contest, Poll, Station
from daibiao.records.elections.models.candidates import ProposedBy
from daibiao.records.elections.records import ElectionRecords
from daibiao.records.elections.results import PollResult, describe_result
from daibiao.records.elections.rules.counting import Round
from daibiao.records.elections.rules.signers import Signer, read_signers
from daibiao.text.documents.paper import Block, Paper, body, line
from daibiao.text.documents.printed_form import (
    COLUMNS,
    FormCell,
    FormRow,
    PrintedForm,
    stretch_to_page,
)

MIN_SIGNER_ROWS = 15
NAME_WIDTH = 12
MARK_WIDTH = 12
BALLOT_FONT_SIZE = 18.0
# each box takes one 正
BOXES = "□" * 10 + " " + "□" * 10
BOX_FONT_SIZE = 16.0
PAGE_LINES = 32  # of a count sheet
VOTES_PER_LINE = 100


BOX_LINES = 1.72  # a line of boxes, in lines of text
DEFAULT_BOX_SIZE = 1000  # ballots


def build_recommendation_forms(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return a nomination form for each candidate whom voters proposed, and a blank one."""
    proposed = [
        (contest, candidate)
        for contest in context.contests
        for candidate in context.records.proposed(contest)
        if candidate.proposed_by == ProposedBy.VOTERS
    ]
    pages = tuple(
        _recommendation(context, str(contest), candidate) for contest, candidate in proposed
    )
    empty = _recommendation(context, str(context.contest or ""), Candidate())
    return tuple(map(stretch_to_page, (*pages, empty)))


def _recommendation(context: PaperContext, district: str, candidate: Candidate) -> PrintedForm:
    heads = (("序号", 2), ("推荐人姓名", 6), ("选民号", 4), ("签名", 7), ("日期", 5))
    signers = read_signers(candidate.proposers)
    rows = []
    for number in range(1, max(MIN_SIGNER_ROWS, len(signers)) + 1):
        signer = signers[number - 1] if number <= len(signers) else Signer("")
        cells = (str(number), signer.name, str(signer.number or ""), "", "")
        rows.append(FormRow(tuple(FormCell(t, w) for t, (_, w) in zip(cells, heads, strict=True))))
    return PrintedForm(
        title="代表候选人推荐表",
        under=(f"{context.congress}代表选举", district),
        rows=(
            *_basics_rows(candidate),
            full_width_row("推荐理由", "", 3),
            full_width_row("说明", "选民十人以上联名；每人推荐的人数不得超过本选区应选名额。"),
            headings(*heads),
            *rows,
        ),
        signs=("被推荐人意见：□接受　□不接受", "签名："),
    )


def _basics_rows(candidate: Candidate) -> tuple[FormRow, ...]:
    return (
        label_value_row(
            ("姓名", candidate.name),
            ("性别", candidate.get_sex_display()),
            ("出生年月", candidate.birth.replace("-", ".")[:7]),
        ),
        label_value_row(
            ("民族", candidate.ethnicity),
            ("文化程度", candidate.education),
            ("政治面貌", candidate.get_party_display()),
        ),
        full_width_row("单位职务", candidate.post),
    )


def build_candidate_forms(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return a form for each candidate with the details that the law asks them to declare."""
    candidates = [
        (str(c), candidate) for c in context.contests for candidate in context.records.proposed(c)
    ]
    return tuple(
        stretch_to_page(_facts(context, *pair)) for pair in candidates or [("", Candidate())]
    )


def _facts(context: PaperContext, district: str, candidate: Candidate) -> PrintedForm:
    accepted = {True: "未接受", None: "□未接受　□接受", False: "接受"}[candidate.no_foreign_support]
    return PrintedForm(
        title="代表候选人情况表",
        under=(f"{context.congress}代表选举", district),
        rows=(
            *_basics_rows(candidate),
            full_width_row("推荐者", describe_nominators(candidate) if candidate.pk else ""),
            full_width_row("简历", "", 14),
            full_width_row("在别处任代表", candidate.other_seat or "□没有　□有："),
            full_width_row(
                "本人声明", f"{accepted}境外机构、组织、个人提供的与选举有关的任何形式的资助。", 2
            ),
            full_width_row("姓名核对", f"与居民身份证逐字核对一致。核对人：{candidate.checked_by}"),
        ),
        signs=("本人签名：", "　　年　　月　　日"),
    )


@dataclass(frozen=True)
class BallotSpec:
    """The content of a district's ballot: its candidates, number of seats and voting date."""

    contest: Contest
    seats: int
    candidates: Sequence[Candidate]
    when: str
    kind: str = ""


def ballots(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return a ballot for each district, for its pending round or else the first."""
    return tuple(build_ballot(context, next_vote(context, contest)) for contest in context.contests)


def next_vote(context: PaperContext, contest: Contest) -> BallotSpec:
    """Return the ballot data of a district's undeclared round, or else of its planned first."""
    polls = context.records.polls.get(contest.pk, [])
    upcoming = next((poll for poll in polls if poll.declared_on is None), None)
    if upcoming:
        return vote_of(context, upcoming)
    when = days(*context.voting_days)
    return BallotSpec(contest, contest.seats, context.records.final(contest), when)


def vote_of(context: PaperContext, poll: Poll) -> BallotSpec:
    candidates = sorted(
        poll.candidates.all(), key=lambda candidate: (candidate.position or 999, candidate.pk)
    )
    first, last = context.voting_days
    when = days(first, last) if first <= poll.held_on <= last else day(poll.held_on)
    return BallotSpec(poll.contest, poll.seats, candidates, when, ROUNDS[Round(poll.round)])


def build_ballot(context: PaperContext, vote: BallotSpec) -> PrintedForm:
    seats, names = vote.seats, [str(candidate) for candidate in vote.candidates]
    rows = [
        FormRow(
            (
                FormCell(name, NAME_WIDTH, is_label=True, size=BALLOT_FONT_SIZE),
                FormCell("", MARK_WIDTH),
            ),
            3,
        )
        for name in names
    ]
    write_in_row = FormRow(
        (FormCell("另选他人：", NAME_WIDTH, size=14.0), FormCell("", MARK_WIDTH)), 3
    )
    rows += [write_in_row] * seats
    instructions = (
        f"1.同意的在姓名右边的空格内画“○”，不同意的画“×”，弃权的不画。\n"
        f"2.另选他人的，写上姓名并画“○”；不写姓名的无效。\n"
        f"3.本选区应选{seats}名。所选的人等于或者少于{seats}名有效，多于{seats}名作废。"
    )
    return PrintedForm(
        title=f"{context.congress}代表选票",
        under=(f"{vote.contest}　{vote.kind}".strip(), f"应选{seats}名"),
        rows=(
            headings(("候选人姓名", NAME_WIDTH), ("画票处", MARK_WIDTH)),
            *rows,
            FormRow((FormCell(instructions, COLUMNS),), 4),
        ),
        signs=(f"{context.committee}（盖章）", vote.when),
    )


def digest_of(form: PrintedForm) -> str:
    """Return a hash of the ballot's content, which is what the two proofreaders confirm."""
    content = json.dumps(asdict(form), ensure_ascii=False, sort_keys=True)
    return hashlib.sha256(content.encode()).hexdigest()


def build_count_sheets(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return tally sheets for each ballot box, with room to mark every vote for each candidate."""
    pages = []
    for contest in context.contests:
        vote = next_vote(context, contest)
        for station in context.records.stations_of(contest) or [Station()]:
            ballots = station.ballots or station.expected or contest.on_the_day or DEFAULT_BOX_SIZE
            parts = _paginate(list(_tally_rows(vote, ballots)))
            for number, rows in enumerate(parts, 1):
                page = f"（第{number}页，共{len(parts)}页）" if parts[1:] else ""
                pages.append(
                    replace(_count_sheet(context, vote, station, rows), title=f"计票单{page}")
                )
    return tuple(pages)


def _tally_rows(vote: BallotSpec, ballots: int) -> Iterator[FormRow]:
    needed = [(str(candidate), ceil(ballots / VOTES_PER_LINE)) for candidate in vote.candidates]
    max_lines = int(PAGE_LINES / BOX_LINES)
    for name, lines in [*needed, *[("另选：", 1)] * vote.seats]:
        for start in range(0, lines, max_lines):
            count = min(max_lines, lines - start)
            boxes = FormCell("\n".join([BOXES] * count), 17, size=BOX_FONT_SIZE)
            cells = (
                FormCell(name + ("（续）" if start else ""), 3),
                boxes,
                FormCell("赞成\n反对\n弃权", 4),
            )
            yield FormRow(cells, max(4, ceil(count * BOX_LINES)))


def _paginate(rows: Sequence[FormRow]) -> list[list[FormRow]]:
    pages: list[list[FormRow]] = [[]]
    for row in rows:
        if sum(other.lines for other in pages[-1]) + row.lines > PAGE_LINES:
            pages.append([])
        pages[-1].append(row)
    return pages


def _count_sheet(
    context: PaperContext, vote: BallotSpec, station: Station, lines: Sequence[FormRow]
) -> PrintedForm:
    contest = vote.contest
    heads = (("姓名", 3), ("赞成（每格一个“正”字，一行一百票）", 17), ("合计", 4))
    place = f"{station.get_kind_display()}　{station.place}" if station.pk else ""
    return PrintedForm(
        title="计票单",
        under=(f"{context.congress}代表选举　{contest}　{vote.kind}".strip(), place),
        rows=(
            label_value_row(("本人领票", "　　　　张"), ("代投领票", "　　　　张")),
            label_value_row(("收回选票", "　　　　张"), ("其中废票", "　　　　张")),
            headings(*heads),
            *lines,
            full_width_row("说明", "收回的选票与发出的不符的，写明原因。", 3),
        ),
        signs=("监票人：", "计票人：", "　　年　　月　　日"),
    )


def build_result_reports(context: PaperContext) -> tuple[PrintedForm, ...]:
    """Return a result report for each counted round in each district, or one blank report."""
    results = [
        result
        for contest in context.contests
        for result in context.records.results[contest.pk]
        if result.total.issued
    ]
    return tuple(stretch_to_page(_report(context, result)) for result in results) or (
        _empty_report(context),
    )


def _report(context: PaperContext, result: PollResult) -> PrintedForm:
    poll, total = result.poll, result.total
    kind = ROUNDS[Round(poll.round)]
    return PrintedForm(
        title="选举结果报告单",
        under=(
            f"{context.congress}代表选举",
            f"{result.contest}　{format_month_day(poll.held_on)}{kind}",
        ),
        rows=(
            label_value_row(
                ("应选名额", f"{poll.seats}名"), ("选民数", f"{result.contest.on_the_day}人")
            ),
            label_value_row(("发出选票", f"{total.issued}张"), ("收回选票", f"{total.returned}张")),
            label_value_row(("有效票", f"{total.valid}张"), ("废票", f"{total.void}张")),
            headings(("姓名", 9), ("赞成", 5), ("反对", 5), ("弃权", 5)),
            *(
                FormRow((FormCell(name, 9), *(FormCell(str(number), 5) for number in votes)))
                for _, name, *votes in result.lines
            ),
            full_width_row("结果", describe_result(result), 5),
        ),
        signs=("主持人：", "监票人：", "计票人："),
    )


def _empty_report(context: PaperContext) -> PrintedForm:
    return PrintedForm(
        title="选举结果报告单",
        under=(f"{context.congress}代表选举", ""),
        rows=(full_width_row("结果", "还没有录入计票单。"),),
    )


def build_chair_script(context: PaperContext) -> Paper:
    """Return the chair's script for voters' meetings; a joint one if two levels vote together."""
    meetings = list(_meetings(context))
    blocks: list[Block] = []
    for votes in meetings:
        if meetings[1:]:
            blocks.append(heading(str(votes[0][1].contest)))
        blocks += _script_paragraphs(votes)
    is_joint = any(votes[1:] for votes in meetings)
    name = f"{context.town}县、{context.kind}两级人大" if is_joint else context.congress
    return Paper(title=line(f"{name}代表选举大会主持词"), blocks=tuple(blocks))


def _meetings(context: PaperContext) -> Iterator[list[tuple[str, BallotSpec]]]:
    """Yield, for each voters' meeting, its (congress name, ballot) pairs, the township's first."""
    other = find_concurrent_election(context.election)
    second = PaperContext(records=ElectionRecords(other), on=context.on) if other else context
    town, county = (second, context) if context.is_of_the_county else (context, second)
    pairs = [
        (part, union)
        for union in county.records.contests
        for part in county.records.parts.get(union.pk, [])
        if other
    ]
    for contest in context.contests:
        own = next_vote(context, contest)
        joint = [
            [(town.congress, next_vote(town, part)), (county.congress, next_vote(county, union))]
            for part, union in pairs
            if contest in {part, union} and not own.kind
        ]
        yield from joint or [[(context.congress, own)]]


def _script_paragraphs(votes: Sequence[tuple[str, BallotSpec]]) -> list[Block]:
    first, is_joint = votes[0][1], len(votes) > 1
    offices = "和".join(f"{congress}代表" for congress, _ in votes)
    lists = "".join(
        f"{congress + '代表' + str(vote.contest) if is_joint else '本选区'}应选{vote.seats}名，"
        f"候选人是{'、'.join(map(str, vote.candidates)) or BLANK}。"
        for congress, vote in votes
    )
    counts = "".join(
        f"{congress + '代表选票' if is_joint else ''}发出{BLANK}张，收回{BLANK}张。"
        for congress, _ in votes
    )
    two_ballots = "每位选民领取两张不同颜色的选票，分别填写，分别计票。" if is_joint else ""
    later = "县人大代表的结果，由县选举委员会汇总各投票点后宣布。" if is_joint else ""
    return [
        body(f"各位选民：现在举行{first.contest}选举大会，{first.kind or '选举'}{offices}。"),
        body(f"本选区选民{first.contest.on_the_day or BLANK}人。"),
        body(f"今天到会{BLANK}人，委托投票{BLANK}人。"),
        body("第一项，宣读投票办法。"),
        body("第二项，推选监票人、计票人。候选人的近亲属不得担任。"),
        # Candidates may not be introduced on election day (选举法 34).
        body(f"第三项，宣读正式候选人名单：{lists}"),
        body(f"第四项，检查票箱，发放选票。{two_ballots}"),
        body("第五项，写票、投票。不能写票的选民可以委托信任的人代写。"),
        body(f"第六项，清点选票。{counts}"),
        body(f"第七项，计票，由监票人报告结果，宣布当选的代表。{later}"),
        body("大会到此结束，谢谢大家。"),
    ]
