"""Build the default text of a resolution from its topic and the record that it decides on."""

import re

from daibiao.papers.meetings import former_wording
from daibiao.papers.meetings.drafts import BLANK, end_sentence, numbered
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.papers.meetings.written_reports import years_reported
from daibiao.records.congress.agenda_templates import is_unnamed
from daibiao.records.congress.business import title_suggests
from daibiao.records.congress.models import AgendaItem
from daibiao.records.congress.models.agenda import FISCAL_TOPICS, Topic
from daibiao.records.congress.results import VoteResult
from daibiao.records.congress.vote_text import describe_outcome
from daibiao.records.matters.models import Bill
from daibiao.records.matters.models.bills import BillKind

UNKNOWN_SUBJECT = f"{BLANK * 2}（请写明审议的事项）"
# By kind, the titles under which the report behind a resolution is heard.
HEARD_AS: dict[str, re.Pattern[str]] = {
    Topic.GOVERNMENT: re.compile("政府.*工作.*报告"),
    Topic.BUDGET: re.compile("预算(?!审查|调整).*报告"),
    Topic.ADJUSTMENT: re.compile("预算调整|调整.*预算"),
    Topic.ACCOUNTS: re.compile("决算(?!审查).*报告"),
    Topic.OWN_WORK: re.compile("主席团工作报告"),
}
WORK_TOPICS = (Topic.GOVERNMENT, Topic.OWN_WORK)
# The general report on work, as opposed to one on a subject: 经济发展情况的报告.
ON_GENERAL_WORK = re.compile("(?:政府|主席团|人大|年度?|关于)的?工作(?:情况)?的?报告|政府报告")
QUOTED_REPORT = re.compile("《([^《》]+报告)》")
FIRST_MONTH_OF_YEAR_END = 11
YEAR = re.compile(r"\d{4}(?=年)")


def usual_wording(facts: MeetingFacts, result: VoteResult) -> str:
    """Return the default text of a resolution, with blanks for what is unknown."""
    item = result.item
    if item.post:
        return f"{facts.name}依法进行了选举。{describe_outcome(result)}"
    if item.chooses:
        chosen = result.elected or [BLANK * 6] * (item.places or 1)
        return facts.text(
            "decision_projects", {"候选数": len(item.candidates.all()), "项目": numbered(chosen)}
        )
    if item.topic == Topic.RESIGNATION:
        return facts.text("decision_resignation", resignation_values(facts, item))
    if facts.has_former_wording and item.topic != Topic.BILL:
        subject = former_wording.subject_of(item)
        return _on_report(facts, item, subject, *former_wording.report_on(item, facts.agenda))
    bill = facts.bills.get(item.pk)
    if bill and bill.kind == BillKind.BILL:
        return _on_bill(facts, bill)
    subject = _subject(facts, item)
    if subject == UNKNOWN_SUBJECT and (heard := _find_named_report(facts, item)):
        return _on_named_report(facts, item, *heard)
    is_draft = item.topic in FISCAL_TOPICS and subject != UNKNOWN_SUBJECT
    report = f"{subject}草案的报告" if is_draft else subject
    return _on_report(facts, item, subject, _speaker(facts, item), report)


def resignation_values(facts: MeetingFacts, item: AgendaItem) -> dict[str, str]:
    post = facts.full_post(item.left_post) if item.left_post else BLANK * 2
    return {"辞职人": item.leavers or BLANK * 2, "职务": post}


def describe_proposers(bill: Bill) -> str:
    """Return a phrase like 王建国等6名代表联名, with a blank count if no cosigner is entered."""
    signers = {*bill.cosponsors.values_list("pk", flat=True), bill.lead_id} - {None}
    count = len(signers) if len(signers) > 1 else BLANK
    return f"{bill.lead or BLANK}等{count}名代表联名"


def _on_bill(facts: MeetingFacts, bill: Bill) -> str:
    values = {
        "提案人": describe_proposers(bill),
        "议案": bill.title,
        "方案": end_sentence(bill.proposal.strip() or BLANK * 2),
    }
    return facts.text("decision_bill", values)


def _usual_subject(facts: MeetingFacts, item: AgendaItem) -> str:
    year, town = facts.days[0].year, facts.town
    work = "上半年工作情况报告" if "上半年" in item.decision else "工作报告"
    subjects: dict[str, str] = {
        Topic.GOVERNMENT: f"{town}人民政府{work}",
        Topic.OWN_WORK: f"人大主席团{work}",
        Topic.BUDGET: f"{year - 1}年预算执行情况和{year}年预算",
        Topic.ADJUSTMENT: f"{year}年预算调整方案",
        Topic.ACCOUNTS: f"{year - 1}年决算",
    }
    return subjects.get(item.topic, UNKNOWN_SUBJECT)


def _subject(facts: MeetingFacts, item: AgendaItem) -> str:
    """Return what a resolution approves, by its topic; a placeholder if its title disagrees."""
    subject = _usual_subject(facts, item)
    other_years = set(YEAR.findall(item.decision)) - set(YEAR.findall(subject))
    if item.topic in FISCAL_TOPICS and (other_years or title_suggests(item)):
        return UNKNOWN_SUBJECT
    if item.topic in WORK_TOPICS and item.decision and not ON_GENERAL_WORK.search(item.decision):
        return UNKNOWN_SUBJECT
    return subject


def _find_named_report(facts: MeetingFacts, item: AgendaItem) -> tuple[str, str] | None:
    """Return (name, speaker) of the one report on the agenda that a resolution names, or None."""
    if item.topic not in HEARD_AS or title_suggests(item):
        return None
    named = {
        name: other.speaker
        for other in reversed(facts.agenda)
        if not other.decision
        for name in QUOTED_REPORT.findall(other.title)
        if _key_words(name) in _key_words(item.decision)
    }
    return named.popitem() if len(named) == 1 else None


def _key_words(title: str) -> str:
    """Return a title without the particles in which a report and its resolution differ."""
    return title.replace("关于", "").replace("的", "")


def _on_named_report(facts: MeetingFacts, item: AgendaItem, name: str, speaker: str) -> str:
    """Return the text of a resolution on a report that its title names.

    A budget or accounts are named as approved only if the report is on their year; otherwise that
    is left as a placeholder.
    """
    report, subject = f"《{name}》", _usual_subject(facts, item)
    if item.topic in FISCAL_TOPICS:
        years = YEAR.findall(subject)
        begins_with_them = YEAR.findall(name)[: len(years)] == years
        approved = subject if begins_with_them else UNKNOWN_SUBJECT
        return _on_report(facts, item, approved, speaker, report)
    return facts.text("decision", {"事项": _given_by(speaker, report)})


def _given_by(speaker: str, report: str) -> str:
    return f"{speaker}所作的{report}" if speaker and not is_unnamed(speaker) else report


def _speaker(facts: MeetingFacts, item: AgendaItem) -> str:
    """Return who gave the report that the item's resolution is on; "" if unknown."""
    title = HEARD_AS.get(item.topic)
    heard = (
        other for other in facts.agenda if other.speaker and title and title.search(other.title)
    )
    return next((other.speaker for other in heard if other.topic != Topic.BUDGET_REVIEW), "")


def _on_report(
    facts: MeetingFacts, item: AgendaItem, subject: str, speaker: str, report: str
) -> str:
    if facts.opens_term:
        is_own = item.topic == Topic.OWN_WORK and not facts.has_former_wording
        past, future = f"过去{(is_own and years_reported(facts)) or '五年'}", "今后五年"
    elif "上半年" in subject:
        past, future = "上半年", "下半年"
    elif facts.days[0].month >= FIRST_MONTH_OF_YEAR_END and not facts.has_former_wording:
        past, future = "过去一年", "下一年"
    else:
        past, future = "过去一年", "今年"
    values = {
        "事项": subject,
        "报告": _given_by(speaker, report),
        "过去": past,
        "今后": future,
        "全镇": "全乡" if facts.town.endswith("乡") else "全镇",
    }
    return facts.text(f"decision_{item.topic}" if item.topic in HEARD_AS else "decision", values)
