"""Write a covering letter (交办函) to each government unit that got a session's suggestions."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from daibiao.core.people.models import HandlingUnit
from daibiao.papers.meetings.drafts import MeetingDraft, day_or_blank
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.records.matters.models import Suggestion
from daibiao.records.matters.models.handlings import Part
from daibiao.records.matters.models.suggestions import Fate
from daibiao.records.matters.session_suggestions import suggestions_of_session

MAX_QUOTED_LENGTH = 200


@dataclass(frozen=True)
class _Task:
    """One unit's role, leading or assisting, in handling one suggestion."""

    paper: Suggestion
    part: Part
    handed_over_on: date | None


def build_hand_over_letters(facts: MeetingFacts) -> list[MeetingDraft]:
    """Return a letter for each lead or assisting unit; none before anything is handed over."""
    papers = (
        suggestions_of_session(facts.event)
        .filter(fate=Fate.ACCEPTED, handed_over_on__isnull=False)
        .select_related("lead", "lead_unit", "assist_unit")
        .prefetch_related("handlings__unit")
    )
    tasks: defaultdict[HandlingUnit, list[_Task]] = defaultdict(list)
    for paper in papers:
        for unit, task in _tasks_of(paper):
            tasks[unit].append(task)
    return [_letter(facts, unit, its_tasks) for unit, its_tasks in tasks.items()]


def _tasks_of(paper: Suggestion) -> Iterator[tuple[HandlingUnit, _Task]]:
    """Yield (unit, task) for each unit that leads or assists on a suggestion.

    An imported suggestion names its units in its own columns and has no handlings.
    """
    active = {row.unit: row for row in paper.handlings.all() if row.ended_on is None}
    assisting = [unit for unit, row in active.items() if row.part == Part.ASSIST]
    for unit in dict.fromkeys((paper.lead_unit, paper.assist_unit, *assisting)):
        if unit is not None:
            day = active[unit].handed_over_on if unit in active else paper.handed_over_on
            yield unit, _Task(paper, Part.LEAD if unit == paper.lead_unit else Part.ASSIST, day)


def _letter(facts: MeetingFacts, unit: HandlingUnit, tasks: Sequence[_Task]) -> MeetingDraft:
    listed = "\n".join(_list_tasks(tasks))
    return MeetingDraft(
        title="关于交办代表建议的函",
        addressee=f"{unit}：",
        body=facts.text("hand_over", {"件数": len(tasks), "建议": listed}),
        issuer=facts.issuer,
        letterhead=facts.text("letterhead"),
        dated=day_or_blank(
            max(filter(None, (task.handed_over_on for task in tasks)), default=None)
        ),
    )


def _list_tasks(tasks: Sequence[_Task]) -> Iterator[str]:
    """Yield a numbered line for each task. Those of one merged case follow each other."""
    cases: defaultdict[int, list[_Task]] = defaultdict(list)
    for task in tasks:
        cases[task.paper.merged_into_id or task.paper.pk].append(task)
    number, merged = 0, []
    for case in cases.values():
        numbers = range(number + 1, number + len(case) + 1)
        for number, task in zip(numbers, case, strict=True):
            yield f"{number}.{_describe(task)}"
        if len(case) > 1:
            merged.append(f"第{'、'.join(map(str, numbers))}件并案办理")
    if merged:
        yield f"以上{'，'.join(merged)}，由主办单位分别答复代表。"


def _describe(task: _Task) -> str:
    paper = task.paper
    title = " ".join(paper.title.split()).removeprefix("《").removesuffix("》")
    number = f"建议号{paper.number}" if paper.number else ""
    details = "，".join(filter(None, (number, f"领衔代表{paper.lead}" if paper.lead else "")))
    lead = f"{paper.lead_unit}主办，" if paper.lead_unit else ""
    role = "你单位主办" if task.part == Part.LEAD else f"{lead}你单位协办"
    whose = "" if task.part == Part.LEAD else "主办单位的"
    # A title composed from a deputy's few words may not say what is to be done.
    text = "".join(paper.content.split())
    content = f"建议内容：{text}" if 0 < len(text) <= MAX_QUOTED_LENGTH else ""
    return (
        f"《{title}》{f'（{details}）' if details else ''}，{role}，"
        f"{whose}答复期限为{day_or_blank(paper.due_on)}。{content}"
    )
