"""Records and reports for the tests of drafting."""

from datetime import date
from typing import Any

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.editing.paragraph_edits import ParagraphDecision, decide
from daibiao.papers.reports.filling.value_answers import OPERAND, TableAnswers, take_answers
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.sign_off import SignOff, sign_off
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Suggestion
from daibiao.records.supervision.models import Inspection
from tests.support.builders import OPERATOR, a_deputy
from tests.support.token_lines import read_line, tokens_of

LAST_YEARS_SPEECH = """\
青山镇2024年人大工作报告
各位代表：
一、主要工作
（一）依法开展监督。监督是法律赋予人大的重要职责。5月12日，组织18名代表到南沟村视察了小流域治理工程。
（二）办好代表建议。周林代表提出的清淤南沟灌渠的建议已于6月办结。
（三）开展工作评议。10月9日，对镇城建站、镇水利站开展工作评议。
在肯定成绩的同时，我们也看到工作中还存在一些不足：监督方式还不够灵活。
二、下一步工作
我们将继续依法履行职责。
"""


def an_inspection(
    town: Township, title: str, day: date, place: str = "柳湾村", **values: Any
) -> Inspection:
    event = Event(township=town, kind=EventKind.INSPECTION, title=title, held_on=day, place=place)
    return record(row=Inspection(event=event, **{"kind": "tour"} | values), by=OPERATOR)


def a_suggestion(town: Township, title: str, **values: Any) -> Suggestion:
    lead = Person.objects.filter(township=town, name="周林").first() or a_deputy(town, "周林")
    usual = {
        "received_on": date(2025, 2, 1),
        "handed_over_on": date(2025, 2, 10),
        "replied_on": date(2025, 4, 1),
        "result_class": "A",
    }
    return record(
        row=Suggestion(township=town, title=title, lead=lead, **usual | values), by=OPERATOR
    )


def drafted(town: Township, form: str = "presidium", year: int = 2025, **more: Any) -> Report:
    start = ReportStart(township=town, year=year, form=form, **{"period": Period.year(year)} | more)
    return start_report(start=start, by=OPERATOR)


def text_of(report: Report) -> str:
    report.refresh_from_db()
    return draft_of_report(report).text


def index_of(report: Report, words: str) -> int:
    return next(n for n, line in enumerate(text_of(report).split("\n")) if words in line)


def steer(report: Report, action: str, words: str = "", *values: str) -> str:
    """Decide on the paragraph with those words, or on all, and return the new text."""
    decision = ParagraphDecision(action, index_of(report, words) if words else -1, values)
    decide(report=report, version=report.version, decision=decision, by=OPERATOR)
    return text_of(report)


def signed(report: Report, by: Author = OPERATOR, **wish: Any) -> Edition:
    """Sign off as a person does who ticks every edited sentence and case."""
    return sign_off(
        report=report, wish=SignOff(version=report.version, accepted=ticks(report), **wish), by=by
    )


def ticks(report: Report) -> list[str]:
    """Return the identities of the edited sentences and cases that wait to be confirmed."""
    review = review_of(report)
    return [one.identity for one in (*review.reworded, *review.unseen_cases)]


def retype(report: Report, old: str, new: str) -> None:
    """Change words as the editor does: each paragraph keeps its recipe."""
    before = draft_of_report(report)
    paragraphs = (
        Paragraph(p.kind, read_line(tokens_of(p).replace(old, new)), p.recipe)
        for p in before.paragraphs
    )
    draft = Draft(tuple(paragraphs))
    assert draft != before
    save_text(report=report, version=report.version, draft=draft, by=OPERATOR)


def choose_figure(report: Report, words: str, code: str) -> None:
    """Link the blank or number with these words to a figure, as its card does."""
    span = next(row.span for row in review_of(report).rows if row.words == words)
    answers = TableAnswers(version=report.version, chosen={span: OPERAND + code})
    take_answers(report=report, answers=answers, by=OPERATOR)
