"""Keep the old wording of documents for meetings held before agenda items had types."""

from collections.abc import Sequence

from daibiao.records.congress.models import AgendaItem
from daibiao.records.congress.models.agenda import Topic


def subject_of(item: AgendaItem) -> str:
    """Return what an agenda item's resolution is about, taken from the resolution's title."""
    subject = item.decision.removeprefix("关于").removeprefix("批准")
    return subject.removesuffix("的决议").removesuffix("的决定")


def report_on(item: AgendaItem, agenda: Sequence[AgendaItem]) -> tuple[str, str]:
    """Return the speaker and the name of the report on which an item's resolution is passed."""
    subject = subject_of(item)
    words = (subject, "预算", "决算") if item.topic == Topic.BUDGET else (subject,)
    heard = [other for other in agenda if other.speaker and other.topic != Topic.BUDGET_REVIEW]
    report = next((other for word in words for other in heard if word in other.title), None)
    return (report.speaker, report.title.removeprefix("听取")) if report else ("", subject)


def bill_title(item: AgendaItem) -> str:
    return item.title.removeprefix("审议").removeprefix("表决").strip("《》")


def fiscal_topics(agenda: Sequence[AgendaItem]) -> set[str]:
    """Return which of budget, adjustment and final accounts the resolutions' titles name."""
    asked = "".join(item.decision for item in agenda if item.topic == Topic.BUDGET)
    words = {"决算": Topic.ACCOUNTS, "调整": Topic.ADJUSTMENT, "预算": Topic.BUDGET}
    topics: set[str] = {topic for word, topic in words.items() if word in asked}
    return topics - {Topic.BUDGET} if Topic.ADJUSTMENT in topics else topics
