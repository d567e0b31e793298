"""List the documents that a meeting has, in their filing order."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from enum import StrEnum
from functools import partial

from daibiao.papers.meetings import (
    advance_papers,
    ballots,
    decisions,
    minutes,
    reviews,
    written_reports,
)
from daibiao.papers.meetings.chair_script import build_round_script, build_script
from daibiao.papers.meetings.drafts import (
    MeetingDraft,
)
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.records.congress.models.agenda import SLATE_POSTS, Deciding, Topic, VoteWay
from daibiao.records.congress.results import VoteResult
from daibiao.records.money.models import Subsidy
from daibiao.records.money.payments import STANDS

Content = MeetingDraft | ballots.Forms
REVIEWS: dict[str, Callable[[MeetingFacts, VoteResult], MeetingDraft]] = {
    Topic.CREDENTIALS: reviews.build_credentials_report,
    Topic.BILLS: reviews.build_bills_report,
    Topic.BUDGET_REVIEW: reviews.build_budget_review,
}


class Section(StrEnum):
    REQUESTS = "会前请示"
    MATERIALS = "会议材料"
    SCRIPTS = "主持词"
    FORMS = "选举、票决用表"
    RESOLUTIONS = "决议、决定"
    RESULTS = "公告、证书和记录"


@dataclass(frozen=True)
class MeetingPaper:
    """A document of a meeting with the function to `build` it; `key` names it in URLs."""

    key: str
    name: str
    section: Section
    build: Callable[[], Content]

    @property
    def is_issuable(self) -> bool:
        """Whether the document is issued in versions; requests, scripts and forms are not."""
        return self.section not in {Section.REQUESTS, Section.SCRIPTS, Section.FORMS}


def list_meeting_papers(facts: MeetingFacts) -> dict[str, MeetingPaper]:
    """Return the meeting's documents by key, without building them."""
    sources = (_requests, _materials, _item_materials, _scripts, _forms, _resolutions, _results)
    return {paper.key: paper for source in sources for paper in source(facts)}


def _requests(facts: MeetingFacts) -> Iterator[MeetingPaper]:
    """Yield the request and the decision to convene a session, only before it is held.

    Afterwards its records no longer say what was asked beforehand.
    """
    if facts.is_session and not facts.is_held:
        build = partial(advance_papers.build_request, facts)
        yield MeetingPaper("request", "召开会议的请示", Section.REQUESTS, build)
        build = partial(advance_papers.build_convening_decision, facts)
        yield MeetingPaper("convening", "召开会议的决定", Section.REQUESTS, build)


def _materials(facts: MeetingFacts) -> Iterator[MeetingPaper]:
    kinds = {result.item.deciding for result in facts.results}
    named = {result.item.deciding for result in facts.results if result.item.candidates.all()}
    for key, name, build, applies in (
        ("notice", "会议通知", advance_papers.build_notice, True),
        ("agenda", "会议议程", advance_papers.build_agenda, True),
        ("timetable", "会议日程", advance_papers.build_timetable, bool(facts.timetable.sittings)),
        (
            "called",
            "参会名单",
            advance_papers.build_delegation_list,
            facts.event.delegations.exists(),
        ),
        ("method", "选举办法", advance_papers.build_election_rules, Deciding.ELECTION in kinds),
        (
            "project-method",
            "票决办法",
            advance_papers.build_project_voting_rules,
            Deciding.PROJECTS in kinds,
        ),
        (
            "scrutineers",
            "监票人、计票人名单",
            advance_papers.build_counter_list,
            bool(facts.counters),
        ),
        ("candidates", "候选人名单", advance_papers.build_nominee_list, Deciding.ELECTION in named),
        (
            "projects",
            "民生实事候选项目说明",
            advance_papers.build_project_descriptions,
            Deciding.PROJECTS in named,
        ),
    ):
        if applies:
            yield MeetingPaper(key, name, Section.MATERIALS, partial(build, facts))


def _item_materials(facts: MeetingFacts) -> Iterator[MeetingPaper]:
    written = written_reports.report_items(facts)
    for result in facts.results:
        item = result.item
        if result in written and written_reports.has_text(facts, item):
            report = partial(written_reports.build_report, facts, result)
            yield MeetingPaper(item.topic, facts.paper_name(item), Section.MATERIALS, report)
        is_slate = item.topic in SLATE_POSTS and item.candidates.all()
        if build := advance_papers.build_candidate_list if is_slate else REVIEWS.get(item.topic):
            yield MeetingPaper(
                item.topic,
                facts.paper_name(item),
                Section.MATERIALS,
                partial(build, facts, result),
            )


def _scripts(facts: MeetingFacts) -> Iterator[MeetingPaper]:
    for sitting, results in facts.parts:
        yield MeetingPaper(
            f"script-{sitting.pk if sitting else 0}",
            f"{sitting or ''}主持词",
            Section.SCRIPTS,
            partial(build_script, facts, sitting, results),
        )
    for result in facts.results:
        for index, due in list(enumerate(ballots.rounds_of(result)))[1:]:
            yield MeetingPaper(
                f"round-{result.item.pk}-{index + 1}",
                f"{result.item}：第{index + 1}次投票主持词",
                Section.SCRIPTS,
                partial(build_round_script, facts, result, due, index),
            )


def _forms(facts: MeetingFacts) -> Iterator[MeetingPaper]:
    for result in facts.results:
        item = result.item
        if item.deciding == Deciding.ELECTION:
            yield MeetingPaper(
                f"nomination-{item.pk}",
                f"{item}：联名提名表",
                Section.FORMS,
                partial(ballots.nomination_forms, facts, item),
            )
        if not (item.chooses or item.has_poll or item.way in {VoteWay.PAPER, VoteWay.NAMED}):
            continue
        for index, due in enumerate(ballots.rounds_of(result)):
            again = f"（第{index + 1}次投票）" if index else ""
            for key, name, build in (
                ("ballot", ballots.ballot_name(item), partial(ballots.ballot, facts, result, due)),
                ("count", "计票单", partial(ballots.count_sheet, facts, result, due)),
                ("result", "结果报告单", partial(ballots.result_report, facts, result, due, index)),
            ):
                yield MeetingPaper(
                    f"{key}-{item.pk}-{index + 1}", f"{item}：{name}{again}", Section.FORMS, build
                )


def _resolutions(facts: MeetingFacts) -> Iterator[MeetingPaper]:
    for result in facts.results:
        item, build = result.item, partial(decisions.build_resolution, facts, result)
        if item.decision and result.passed:
            yield MeetingPaper(f"decision-{item.pk}", item.decision, Section.RESOLUTIONS, build)
        elif item.decision and not facts.sitting.closed_at:
            yield MeetingPaper(
                f"decision-{item.pk}", f"{item.decision}（草案）", Section.RESOLUTIONS, build
            )


def _results(facts: MeetingFacts) -> Iterator[MeetingPaper]:
    if facts.is_session:
        yield MeetingPaper(
            "announcement", "公告", Section.RESULTS, partial(decisions.build_announcement, facts)
        )
    for result in facts.results:
        if not result.item.post:
            continue
        for winner in result.elected:
            yield MeetingPaper(
                f"certificate-{winner.pk}",
                f"当选证书（{winner}）",
                Section.RESULTS,
                partial(decisions.build_certificate, facts, result, winner),
            )
    is_paid = Subsidy.objects.filter(event=facts.event, standing__in=STANDS).exists()
    for key, name, build, applies in (
        ("minutes", "会议记录", minutes.build_minutes, True),
        ("attendance", "出席情况表", minutes.build_attendance_list, bool(facts.roll)),
        ("subsidies", "误工补贴清单", minutes.build_subsidy_list, is_paid),
    ):
        if applies:
            yield MeetingPaper(key, name, Section.RESULTS, partial(build, facts))
