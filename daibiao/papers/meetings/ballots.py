"""Build the forms of a paper vote at a meeting: nomination, ballot, tally and result report."""

from collections.abc import Iterator, Sequence
from math import ceil

from daibiao.lib.strokes import sort_by_strokes
from daibiao.papers.meetings.drafts import (
    BLANK,
    day_or_blank,
)
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.papers.meetings.form_rows import UNDATED, form_row
from daibiao.records.congress.models import AgendaItem, Candidate, Vote
from daibiao.records.congress.models.agenda import VoteWay
from daibiao.records.congress.models.votes import TurnName
from daibiao.records.congress.nominations import nominators_of
from daibiao.records.congress.results import NextVote, VoteResult, round_after
from daibiao.records.congress.rules import Turn
from daibiao.records.congress.vote_text import CHOICES, describe_outcome
from daibiao.text.documents.printed_form import (
    COLUMNS,
    SIZE,
    FormCell,
    FormRow,
    PrintedForm,
)

Forms = tuple[PrintedForm, ...]
NAME_SIZE = 16.0
SIGNATURE_LINES = 12
VOTES_PER_LINE = 50
TALLY_LINE = "□" * 10


def ballot_order(item: AgendaItem, candidates: Sequence[Candidate]) -> list[str]:
    """Return the names in ballot order: people by stroke count, projects as listed."""
    names = [row.name for row in candidates]
    return sort_by_strokes(names) if item.post else names


def rounds_of(result: VoteResult) -> list[NextVote]:
    """Return an agenda item's voting rounds: those held, then the next if one is needed."""
    rounds = (round_after(result.item, result.votes[:at]) for at in range(len(result.votes) + 1))
    return [due for due in rounds if due]


def _subject(facts: MeetingFacts, item: AgendaItem) -> str:
    if facts.says_by_election(item):
        return f"补选{item.post}"
    return item.post or ("民生实事项目" if item.chooses else "")


def _caption(item: AgendaItem, turn: str, places: int) -> str:
    again = "" if turn == Turn.FIRST else f"{TurnName(turn).label if item.post else '再次投票'}　"
    return f"{again}应选{places}{'名' if item.post else '项'}" if item.chooses else ""


def ballot_name(item: AgendaItem) -> str:
    return "选票" if item.post else "票决票" if item.chooses else "表决票"


def nomination_forms(facts: MeetingFacts, item: AgendaItem) -> Forms:
    """Return a form for each candidate whom deputies nominated jointly, and a blank one."""
    joint = [row for row in item.candidates.all() if row.nominators]
    return tuple(_nomination(facts, item, row) for row in (*joint, Candidate()))


def _nomination(facts: MeetingFacts, item: AgendaItem, candidate: Candidate) -> PrintedForm:
    names = nominators_of(candidate)
    names += [""] * (SIGNATURE_LINES - len(names))
    rows = (
        form_row(
            ("候选人", 4), (candidate.name, 6), ("现任职务", 4), (candidate.occupation, 10), lines=2
        ),
        form_row(("情况介绍", 4), ("", 20), lines=5),
        form_row(("序号", 4), ("提名代表", 8), ("本人签名", 12), is_label=True),
        *(form_row((at, 4), (name, 8), ("", 12), lines=2) for at, name in enumerate(names, 1)),
        form_row((facts.text("nomination"), COLUMNS), size=SIZE),
    )
    return PrintedForm(
        f"{item.post}候选人代表联名提名表",
        (facts.name, f"应选{item.places}名"),
        rows,
        ("收表人：", UNDATED),
    )


def ballot(facts: MeetingFacts, result: VoteResult, due: NextVote) -> Forms:
    item = result.item
    rows = _choice_rows(facts, item, due) if item.chooses else _question_rows(item)
    signs = ("大会主席团（盖章）", day_or_blank(facts.timetable.decided_on(result)))
    return (
        PrintedForm(
            _subject(facts, item) + ballot_name(item),
            (facts.name, _caption(item, due.turn, due.places)),
            tuple(rows),
            signs,
        ),
    )


def _choice_rows(facts: MeetingFacts, item: AgendaItem, due: NextVote) -> Iterator[FormRow]:
    yield form_row(
        ("候选人（按姓名笔画排列）" if item.post else "候选项目", 18), ("画票处", 6), is_label=True
    )
    for name in ballot_order(item, due.candidates):
        yield form_row((name, 18), ("", 6), lines=2, is_label=True, size=NAME_SIZE)
    if item.post and due.turn is not Turn.TIE:
        yield from [form_row(("另选他人（写姓名并画“○”）：", 18), ("", 6), lines=2)] * due.places
    yield form_row(
        (facts.text("ballot" if item.post else "project_ballot", {"名额": due.places}), COLUMNS)
    )


def _question_rows(item: AgendaItem) -> Iterator[FormRow]:
    yield form_row((item.decision or item.title, COLUMNS), lines=3, is_label=True, size=NAME_SIZE)
    yield form_row(*((label, 8) for label in CHOICES.values()), is_label=True)
    yield form_row(*[("", 8)] * len(CHOICES), lines=3)
    yield form_row(("请在一个空格内画“○”，多画的作废。", COLUMNS))
    if item.way == VoteWay.NAMED:
        yield form_row(("代表签名：", COLUMNS), lines=3)


def count_sheet(facts: MeetingFacts, result: VoteResult, due: NextVote) -> Forms:
    item, lines = result.item, max(ceil(facts.due / VOTES_PER_LINE), 1)
    names = ballot_order(item, due.candidates) or [item.title]
    names += ["另选："] * (due.places if item.post and due.turn is not Turn.TIE else 0)
    boxes = FormCell("\n".join([TALLY_LINE] * lines), 9, size=NAME_SIZE)
    labels = (form_row((name, 6), lines=2 * lines) for name in names)
    rows = (
        form_row(("□首次计票　□重新计票，原因：", COLUMNS), lines=2),
        form_row(*((f"{label}　　　　张", 8) for label in ("发出", "收回", "废票")), lines=2),
        form_row(
            ("候选人" if item.post else "项目", 6),
            ("赞成票画“正”字", 9),
            *((label, 3) for label in CHOICES.values()),
            is_label=True,
        ),
        *(FormRow((*row.cells, boxes, *[FormCell("", 3)] * 3), row.lines) for row in labels),
        form_row((facts.text("count"), COLUMNS), size=SIZE),
    )
    return (
        PrintedForm(
            f"{_subject(facts, item)}计票单",
            (facts.name, _caption(item, due.turn, due.places)),
            rows,
            ("监票人：", "计票人：", UNDATED),
        ),
    )


def result_report(facts: MeetingFacts, result: VoteResult, due: NextVote, index: int) -> Forms:
    """Return the result form of voting round `index`, with blanks until its count is entered."""
    item = result.item
    vote = result.votes[index] if index < len(result.votes) else None
    numbers = (vote.present, vote.issued, vote.returned, vote.void) if vote else (None,) * 4
    present, issued, returned, void = (BLANK if number is None else number for number in numbers)
    rows = (
        form_row((f"全体{facts.who}{facts.due}人", 12), (f"在场{present}人", 12), lines=2),
        form_row((f"发出{issued}张", 8), (f"收回{returned}张", 8), (f"废票{void}张", 8), lines=2),
        form_row(
            ("候选人" if item.post else "项目", 12),
            *((label, 4) for label in CHOICES.values()),
            is_label=True,
        ),
        *(
            form_row((name, 12), *((number, 4) for number in votes), lines=2)
            for name, *votes in _counts(item, due, vote)
        ),
        form_row((f"结果：{_verdict(result, index) if vote else ''}", COLUMNS), lines=3),
        form_row((facts.text("result"), COLUMNS), size=SIZE),
    )
    signs = ("监票人：", "计票人：", day_or_blank(facts.timetable.decided_on(result)))
    kind = "选举" if item.post else "票决" if item.chooses else "表决"
    if facts.says_by_election(item):
        kind = ""
    return (
        PrintedForm(
            f"{_subject(facts, item)}{kind}结果报告单",
            (facts.name, _caption(item, due.turn, due.places)),
            rows,
            signs,
        ),
    )


def _counts(item: AgendaItem, due: NextVote, vote: Vote | None) -> Sequence[Sequence[object]]:
    if vote is None or vote.ballots.is_void:
        # In the order of the page on which these numbers are typed.
        return [(name, "", "", "") for name in map(str, due.candidates or [item])]
    if item.chooses:
        # Votes against and abstentions are often not entered, which is not a count of zero.
        return [
            (row.candidate, row.yes, row.no, row.abstain)
            if row.no or row.abstain or row.yes == vote.ballots.valid
            else (row.candidate, row.yes, "—", "—")
            for row in vote.voices.all()
        ]
    return [(item.title, vote.yes, vote.no, vote.abstain)]


def _verdict(result: VoteResult, index: int) -> str:
    vote, chosen = result.rounds[index]
    if vote.ballots.is_void:
        return "收回的票多于发出的票，本次投票无效。"
    if not result.item.chooses:
        return describe_outcome(result)
    won = (
        f"{'、'.join(map(str, chosen))}{'当选' if result.item.post else '入选'}。" if chosen else ""
    )
    left = vote.places - len(chosen)
    return won + (f"还有{left}个名额未选出。" if left else "")
