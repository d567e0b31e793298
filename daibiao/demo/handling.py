"""Put the story town's newest suggestions into every handling state."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import timedelta
from itertools import islice

from daibiao.demo import words
from daibiao.demo.accounts import UNIT
from daibiao.demo.days import demo_date
from daibiao.demo.tale import DemoBuilder
from daibiao.matters.assignments import (
    Assignment,
    RequestDetails,
    accept,
    reassign,
    submit_unit_request,
)
from daibiao.matters.drafts import cosign
from daibiao.matters.kinds.opinion_choices import Result, Route
from daibiao.matters.kinds.suggestions import Fate, ResultClass
from daibiao.matters.models import Letter, Opinion, Suggestion
from daibiao.matters.opinion_requests import submit_request
from daibiao.matters.replies import (
    Promise,
    ReplyRating,
    add_commitment,
    consult,
    open_next_round,
    rate_reply,
)
from daibiao.people.models import HandlingUnit
from daibiao.registers.actions import save, save_new
from daibiao.registers.recording import record
from daibiao.registers.standing import Standing

DRAFT = (
    "关于在镇区集市增设公共厕所的建议",
    "镇区逢集人多，只有一处公厕，赶集的商户和老人都不方便。建议在集市东头增设一处，明年开春建成。",
)


A_MONTH = timedelta(days=30)
HANDLING_ANSWERS = {
    "A": "您反映的问题已解决。我单位已完成{work}，请代表和群众监督。",
    "B": "您反映的问题正在解决。{work}已经启动，完成后向您报告。",
    "C": "{work}已列入明年计划。今年资金已安排完，明年春季实施。",
    "D": "您反映的问题目前尚不具备解决条件。{work}不在本年度补助范围内，我单位已向县里申报。",
}


def generate_handling_states(builder: DemoBuilder, year: int) -> None:
    """Create the handling steps as they stand on the cut-off day."""
    mine = Suggestion.objects.filter(
        township=builder.town,
        received_on__range=(demo_date(year, 1, 1), demo_date(year, 12, 31)),
        fate=Fate.ACCEPTED,
        standing=Standing.CONFIRMED,
        handed_over_on__isnull=False,
    )
    _assign_to_units(
        builder, list(mine.filter(replied_on=None).order_by("-handed_over_on", "pk")[:4]), year
    )
    _add_rework(builder, list(mine.filter(replied_on__isnull=False, satisfaction="")[:1]), year)
    _add_commitments(builder, mine.filter(result_class__in=(ResultClass.B, ResultClass.C)), year)
    _add_reply_letters(builder)
    _add_draft(builder, year)
    _add_opinion_deadlines(builder)


def _add_reply_letters(builder: DemoBuilder) -> None:
    answered = Suggestion.objects.filter(township=builder.town, replied_on__isnull=False)
    rows = [
        Letter(
            suggestion=paper,
            words=HANDLING_ANSWERS[paper.result_class].format(
                work=words.lookup(words.WORKS, paper.title)
            ),
            signer="镇长",
        )
        for paper in answered.exclude(result_class="").order_by("pk")
    ]
    save_new(rows=rows, township=builder.town.pk, by=builder.by)


def _add_opinion_deadlines(builder: DemoBuilder) -> None:
    """Give two of the demo unit's opinions a deadline, and one an extension request."""
    unit = HandlingUnit.objects.get(township=builder.town, name=UNIT)
    waiting = Opinion.objects.filter(
        township=builder.town, route=Route.TOWNSHIP, result=Result.OPEN, merged_into=None, unit=unit
    )
    for at, opinion in enumerate(waiting.order_by("-handed_over_on", "pk")[:2]):
        handed = opinion.handed_over_on
        opinion.due_on = handed + A_MONTH if handed else None
        save(row=opinion, township=builder.town.pk, by=builder.by)
        if handed and not at:
            until = handed + A_MONTH + timedelta(days=20)
            asked = RequestDetails(
                reason="需要与县级部门协调，正在等待答复。", on=handed, until=until
            )
            submit_request(opinion=opinion, unit=unit, asked=asked, by=builder.by)


def _assign_to_units(builder: DemoBuilder, papers: Sequence[Suggestion], year: int) -> None:
    """The unit that has an account of its own leads those of its trade and assists with others."""
    unit = HandlingUnit.objects.get(township=builder.town, name=UNIT)
    today = demo_date(year, 11, 18)
    for at, paper in enumerate(papers):
        lead = paper.lead_unit or unit
        hands = Assignment(lead=lead, assisting=[] if lead == unit else [unit])
        taken = min((paper.handed_over_on or today) + timedelta(days=3), today)
        reassign(paper=paper, hands=hands, on=taken, by=builder.by)
        if at:
            accept(paper=paper, on=taken, handler="周勇", by=builder.by)
            consult(paper=paper, on=today, by=builder.by)
    if papers and (due := papers[0].due_on) and due > today:
        asked = RequestDetails(
            reason="所需资金正在审批。", on=today, until=due + timedelta(days=30)
        )
        submit_unit_request(paper=papers[0], asked=asked, by=builder.by)


def _add_rework(builder: DemoBuilder, papers: Sequence[Suggestion], year: int) -> None:
    """One deputy is not satisfied: the unit begins anew."""
    for paper in papers:
        marks = ReplyRating(
            result="dissatisfied",
            attitude="basically",
            reason="答复说已经安排了，实际还和原来一样。",
        )
        rate_reply(paper=paper, marks=marks, on=demo_date(year, 11, 3), by=builder.by)
        open_next_round(paper=paper, on=demo_date(year, 11, 5), by=builder.by)


def _add_commitments(builder: DemoBuilder, papers: Iterable[Suggestion], year: int) -> None:
    for at, paper in enumerate(islice(papers, 3)):
        due = demo_date(year + at // 2, 12 if at < 2 else 6, 15)  # noqa: PLR2004
        commitment = Promise(content=f"完成{words.lookup(words.WORKS, paper.title)}", due_on=due)
        add_commitment(paper=paper, promised=commitment, by=builder.by)


def _add_draft(builder: DemoBuilder, year: int) -> None:
    """Dictated to the clerk; two others have signed with the deputy."""
    day = demo_date(year, 11, 17)
    _, lead, *others = builder.deputies_on(day)  # the first is still to be asked
    title, content = DRAFT
    draft = Suggestion(
        township=builder.town,
        title=title,
        content=content,
        lead=lead,
        received_on=day,
        in_session=False,
        standing=Standing.PLANNED,
    )
    record(row=draft, by=builder.by)
    until = day + timedelta(days=7)
    cosign(paper=draft, persons=others[:2], until=until, on=day, by=builder.by)
