"""A small town with a fact sheet, and answers that cite its facts by their words."""

import re
from datetime import date

from daibiao.core.places.models import Township, Village
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.assistant.fact_sheets import PASTED, CurrentFactSheet, make_sheet
from daibiao.papers.reports.assistant.returned_texts import (
    TextOrigin,
    apply_changes,
    compare_pasted,
)
from daibiao.papers.reports.assistant.second_readings import request_for_links, take_answer
from daibiao.papers.reports.check_results import CheckedSentence
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import a_suggestion, an_inspection, drafted
from daibiao.records.events.models import Event, EventKind
from daibiao.records.homes.models.receptions import Reception
from daibiao.records.matters.models import Opinion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_home,
    a_session,
    a_training,
    a_unit,
    a_village,
)

SPEAKER = "赵金锁"


def a_cited_report(town: Township, form: str = "presidium") -> Report:
    """Record a year, draft its paper and make the sheet."""
    village = a_village(town)
    record(row=Village(township=town, name="双峪村"), by=OPERATOR)
    a_deputy(town, "朱茅川")
    a_session(town)
    a_training(town)
    an_inspection(town, "视察农村饮水工程", date(2025, 6, 12), deputies=18, opinions=4)
    a_suggestion(town, "关于建设日间照料中心的建议", result_class="B")
    day = Event(
        township=town,
        kind=EventKind.RECEPTION,
        title="接待日",
        held_on=date(2025, 4, 23),
        home=a_home(town),
    )
    record(row=Reception(event=day, visitors=298), by=OPERATOR)
    opinion = Opinion(
        township=town,
        received_on=date(2025, 4, 23),
        village=village,
        speaker=SPEAKER,
        deputy=a_deputy(town, "谢槐岗"),
        topic="water",
        content="第三小组的蓄水池渗漏，45户吃水困难，有两户未接通管道",
        route="township",
        unit=a_unit(town, "水利站"),
        result="closed",
        resulted_on=date(2025, 5, 6),
        outcome="done",
        outcome_line="蓄水池已修好",
    )
    record(row=opinion, by=OPERATOR)
    project = LivelihoodProject(
        township=town,
        name="村道硬化",
        collected_on=date(2025, 1, 9),
        candidate=True,
        chosen=True,
        budget=1_340_000,
        completed_on=date(2025, 7, 24),
    )
    record(row=project, by=OPERATOR)
    report = drafted(town, form)
    make_sheet(sheet=CurrentFactSheet.of_report(report), by=OPERATOR)
    return report


def facts_of(report: Report) -> dict[int, str]:
    sheet = CurrentFactSheet.of_report(report)
    offers = sheet.offers()
    sheet.also_chosen = {case.key for case in sheet.proposed_cases(offers)}
    return {one.number: one.fact.text for one in sheet.numbered(offers)}


def with_numbers(report: Report, answer: str) -> str:
    """Replace each <words> by the number of the first fact that has them."""
    facts = facts_of(report)

    def number(match: re.Match[str]) -> str:
        return str(next(number for number, text in facts.items() if match[1] in text))

    return re.sub("<([^<>a-z/]+)>", number, answer)


def answered(report: Report, answer: str, model: str = PASTED) -> Report:
    text = with_numbers(report, answer)
    report.refresh_from_db()
    origin = TextOrigin(part=range(len(draft_of_report(report).paragraphs)), model=model)
    changes = compare_pasted(report, text, origin).changes
    apply_changes(report=report, version=report.version, changes=changes, by=OPERATOR)
    return report


def checked(report: Report, words: str = "") -> list[CheckedSentence]:
    report.refresh_from_db()
    return [sentence for sentence in review_of(report).checked if words in sentence.text]


def problems(report: Report) -> list[tuple[str, str, str]]:
    """Return the level, cause and words of each problem."""
    return [
        (problem.level, problem.cause, sentence.words_of(problem))
        for sentence in checked(report)
        for problem in sentence.problems
    ]


def link_request_of(report: Report) -> str:
    request = request_for_links(report)
    return request.text if request else ""


def read_again(report: Report, answer: str) -> list[str]:
    """Take in an answer to the report's request for links."""
    report.refresh_from_db()
    request = request_for_links(report)
    assert request
    return take_answer(report=report, questions=request.questions, answer=answer, by=OPERATOR)
