"""How papers word residents' opinions, deputies' suggestions and livelihood projects."""

from dataclasses import replace
from datetime import date
from functools import partial

from django.db.models import Q

from daibiao.core.registers.former_values import value_of_day
from daibiao.papers.reports.facts import phrases, queries
from daibiao.papers.reports.facts.details import (
    RESULT,
    choice,
    counted_in,
    day_words,
    later_month,
    money,
    month,
    once_dated,
    person,
    personal,
    project_name,
    prose,
    remarked_result,
    title,
    value,
)
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.wording.declaration import (
    ClosingDay,
    RecordKind,
    RecordLine,
    RecordStatus,
    RegisterWording,
    Subset,
    counted_by,
    linked,
    on_day,
)
from daibiao.papers.reports.facts.wording.shared_details import MATTER_DETAILS
from daibiao.papers.reports.facts.wording.story_forms import MATTER_STORY
from daibiao.papers.reports.stories.achievements import is_shown_done, stated_outcome
from daibiao.papers.reports.stories.sources import StorySource, is_result_in_doubt, result_in_remark
from daibiao.papers.reports.stories.story import Story
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.models.opinion_choices import Result
from daibiao.records.matters.models.outcomes import Outcome
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.models.suggestions import Fate
from daibiao.records.matters.outcomes import outcome_of, round_on
from daibiao.records.supervision.models import LivelihoodProject

SOLVED = "问题已解决"
FINISHED_PERCENT = 100
_OUTCOME_WORDS: dict[str, str] = {
    Outcome.DONE: SOLVED,
    Outcome.PROMISED: "已答复并承诺办理，但尚未解决",
    Outcome.EXPLAINED: "已解释说明，但问题没有解决",
}
_NOT_DISSATISFIED = ~Q(satisfaction="dissatisfied")


def _opinion_status(row: Opinion, scope: ReportScope, story: Story) -> RecordStatus:
    until = scope.cut_off
    current = round_on(row, until)
    if current.result == Result.OPEN or (current.resulted_on or until) > until:
        return RecordStatus("正在办理，尚未解决", is_unsolved=True)
    if current.satisfaction == Satisfaction.DISSATISFIED:
        words = "已答复，但群众不满意，问题没有解决"
    elif outcome := stated_outcome(row, until):
        words = _OUTCOME_WORDS[outcome]
    elif story.confirmed["result"] or is_shown_done(row, until):
        words = SOLVED
    else:
        words = "已答复，是否解决没有记录"
    return _closed_status(words, current.resulted_on, scope)


def _suggestion_status(row: Suggestion, scope: ReportScope, _: Story) -> RecordStatus:
    if row.fate != Fate.ACCEPTED:
        words = f"{row.get_fate_display()}，没有办理"
    elif scope.counts("suggestions.overdue", row.pk):
        words = "到期仍未答复，尚未解决"
    elif scope.counts("suggestions.dissatisfied", row.pk):
        words = "已答复，但代表不满意，问题没有解决"
    elif outcome := stated_outcome(row, scope.cut_off):
        words = _OUTCOME_WORDS[outcome]
    elif scope.counts("suggestions.class_a", row.pk) or is_shown_done(row, scope.cut_off):
        words = SOLVED
    elif day_words(row.replied_on, scope):
        words = "已答复，是否解决没有记录"
    else:
        words = "正在办理，尚未解决"
    return _closed_status(words, row.concluded_on if words == SOLVED else None, scope)


def _closed_status(words: str, closed_on: date | None, scope: ReportScope) -> RecordStatus:
    day = day_words(closed_on, scope)
    return RecordStatus(f"{day}办结，{words}" if day else words, is_unsolved=words != SOLVED)


def _project_status(row: LivelihoodProject, scope: ReportScope, _: Story) -> RecordStatus:
    if scope.counts("livelihood.completed", row.pk):
        return RecordStatus(f"{day_words(row.completed_on, scope)}已完工")
    progress = value_of_day(row, "progress", scope.cut_off)
    if row.dropped_on and row.dropped_on <= scope.speech_day:
        words = "没有完工，已终止实施"
    elif row.completed_on:
        words = "到统计截止日尚未完工"
    elif progress is None or progress >= FINISHED_PERCENT:
        words = "是否完工没有记录"
    else:
        words = f"尚未完工，进度为{progress}%"
    return RecordStatus(words, is_unsolved=True)


def _opinion_sources(opinion: Opinion, until: date) -> list[StorySource]:
    if opinion.secret:
        return []
    sources = [StorySource("problem", "反映内容", opinion.content)]
    current = round_on(opinion, until)
    if current.result != Result.OPEN and not is_result_in_doubt(opinion, until):
        sources.append(StorySource("result", "办理情况", outcome_of(opinion, until).line))
        sources.append(StorySource("result", "答复内容", current.answer))
    return [*sources, StorySource("result", "备注", result_in_remark(opinion, until))]


def _suggestion_sources(suggestion: Suggestion, until: date) -> list[StorySource]:
    sources = []
    is_secret = suggestion.opinion is not None and suggestion.opinion.secret
    if suggestion.content.strip() != suggestion.title and not is_secret:
        sources.append(StorySource("problem", "建议正文", suggestion.content))
    if suggestion.result_class and not is_result_in_doubt(suggestion, until):
        sources.append(StorySource("result", "办理情况", outcome_of(suggestion, until).line))
        if letters := [*suggestion.letters.all()]:
            sources.append(StorySource("result", "答复内容", letters[-1].words))
    return [*sources, StorySource("result", "备注", result_in_remark(suggestion, until))]


WORDINGS = (
    RegisterWording(
        "opinions",
        {
            "opinion": RecordKind(
                "群众意见",
                counted_by("opinions.received", secret=False),
                MATTER_DETAILS
                | {
                    "month": month("received_on"),
                    "village": title("village__name"),
                    "unnamed_village": replace(title("village__name"), unless_in="problem"),
                    "topic": choice("topic"),
                    "deputy": person("deputy__name"),
                    "unit": title("unit__name"),
                    "closed": month("resulted_on"),
                    "closed_then": later_month("resulted_on", "received_on"),
                    "rating": counted_in("satisfaction", {"opinions.satisfied": "满意"}),
                    "waiting": counted_in("result", {"opinions.open": "正在办理"}),
                },
                line=RecordLine(
                    (
                        "{when}[{village}]群众[向{deputy}代表]反映[{topic}方面的]问题",
                        "由{unit}办理",
                    ),
                    ending=("{status}", "群众表示{rating}"),
                    status=_opinion_status,
                    closing=ClosingDay("resulted_on", "办结"),
                ),
                order=("-satisfaction", "unit", "deputy"),
                varied=("story_problem", "topic", "village", "month", "unit"),
                of_deputy=linked("deputy"),
                field_detail="topic",
                prefetched=("reworks", "merged_into"),
            ),
            "any_opinion": RecordKind(
                "群众意见", counted_by("opinions.received"), of_deputy=linked("deputy")
            ),
            "closed_opinion": Subset(
                "已办结的群众意见",
                counted_by("opinions.closed", _NOT_DISSATISFIED, secret=False),
                is_achievement=True,
            ),
            "waiting_opinion": Subset(
                "仍在办理的群众意见",
                lambda scope: queries.still_open("opinions.open", "resulted_on", scope).filter(
                    secret=False
                ),
            ),
            # Only stored drafts cite this kind.
            "related_opinion": Subset(
                "同一领域的群众意见",
                lambda scope: queries.on_inspected_field(
                    "opinions.received", "received_on", scope
                ).filter(secret=False),
                is_related=True,
            ),
            "heard_opinion": Subset(
                "接待日当天的群众意见", queries.heard_at_reception, is_related=True
            ),
        },
        first_kind_holds_all=True,
        story=MATTER_STORY,
        story_sources=_opinion_sources,
        is_standalone=True,
    ),
    RegisterWording(
        "suggestions",
        {
            "suggestion": RecordKind(
                "代表建议",
                counted_by("suggestions.received", ~Q(fate="withdrawn")),
                MATTER_DETAILS
                | {
                    "request": personal(title("title", phrases.request)),
                    "title": personal(title("title", phrases.clean)),
                    "cited": personal(title("title", phrases.cited_title)),
                    "deputy": person("lead__name"),
                    "unit": title("lead_unit__name"),
                    "replied": month("replied_on"),
                    "concluded": month("concluded_on"),
                    "rating": counted_in("satisfaction", {"suggestions.satisfied": "满意"}),
                    "state": counted_in(
                        "result_class",
                        {"suggestions.class_b": "正在解决", "suggestions.class_c": "已列入计划"},
                    ),
                    "town": title("township__name"),
                },
                line=RecordLine(
                    (
                        "[{deputy}]代表提出建议[{cited}]",
                        lambda row, _: "是重点督办的建议" if row.is_key else "",
                        "由{unit}承办",
                        on_day("replied_on", "答复"),
                    ),
                    ending=("{status}", "{state}", "代表评价为{rating}"),
                    status=_suggestion_status,
                    # 列入计划 is a class of answer, and overstates a reply that says only 已申报.
                    quotes_reply=True,
                    closing=ClosingDay("concluded_on", "办结"),
                ),
                order=("-is_key", "-concluded_on"),
                varied=("request", "deputy", "unit"),
                of_deputy=linked("lead"),
                field_detail="title",
                prefetched=("letters", "rounds", "opinion"),
                identity=("title",),
            ),
            "key_suggestion": Subset("重点督办建议", counted_by("suggestions.key")),
            "solved_suggestion": Subset(
                "已经解决的代表建议",
                queries.solved_suggestions,
                is_achievement=True,
                open_as=("pending_suggestion", "overdue_suggestion"),
            ),
            "pending_suggestion": Subset(
                "答复为正在解决或列入计划的代表建议",
                counted_by("suggestions.class_b+suggestions.class_c"),
            ),
            "overdue_suggestion": Subset(
                "到期仍未答复的代表建议",
                partial(queries.still_open, "suggestions.overdue", "replied_on"),
            ),
            # Only stored drafts cite this kind.
            "related_suggestion": Subset(
                "同一领域的代表建议",
                partial(queries.on_inspected_field, "suggestions.received", "received_on"),
                is_related=True,
            ),
            "late_suggestion": Subset("超过期限才答复的代表建议", queries.late_replies),
            "cosigned_suggestion": Subset("附议的建议", of_deputy=linked("cosponsors")),
        },
        first_kind_holds_all=True,
        story=MATTER_STORY,
        story_sources=_suggestion_sources,
        is_standalone=True,
    ),
    RegisterWording(
        "livelihood-projects",
        {
            "project": RecordKind(
                "票决的民生实事",
                counted_by("livelihood.chosen"),
                {
                    "name": project_name(),
                    "voted_name": title("name"),
                    "unit": title("unit"),
                    "budget": money("budget"),
                    "dropped": once_dated("dropped_on", value("", lambda *_: "终止实施")),
                    "drop_reason": once_dated("dropped_on", prose("drop_reason", phrases.clean)),
                    "replacement": once_dated("replaced_on", title("replacement", phrases.clean)),
                    "replace_reason": once_dated(
                        "replaced_on", prose("replace_reason", phrases.clean)
                    ),
                    "carried": once_dated("carried_on", value("", lambda *_: "结转下一年度")),
                    "carry_reason": once_dated("carried_on", prose("carry_reason", phrases.clean)),
                    "month": month("completed_on"),
                    RESULT: once_dated("completed_on", remarked_result("remark")),
                    "town": title("township__name"),
                },
                line=RecordLine(
                    ("代表票决的民生实事[“{voted_name}”]", "计划投资{budget}", "由{unit}实施"),
                    ending=(
                        "已替换为“{replacement}”",
                        "替换原因：{replace_reason}",
                        "已{carried}",
                        "结转原因：{carry_reason}",
                        "{status}",
                        "终止原因：{drop_reason}",
                    ),
                    status=_project_status,
                    closing=ClosingDay("completed_on", "完工"),
                ),
                order=("-budget", "-votes"),
                varied=("name",),
                identity=("name",),
            ),
            "changed_project": Subset("终止、替换或结转的民生实事", queries.changed_projects),
            "finished_project": Subset("已完工的民生实事", counted_by("livelihood.completed")),
            "praised_project": Subset(
                "年终测评为满意的民生实事",
                lambda scope: counted_by("livelihood.chosen", rating="satisfied")(scope).exclude(
                    appraised_on__gt=scope.cut_off
                ),
            ),
            "later_project": Subset("统计截止后完工的民生实事", queries.lately_finished_projects),
            # Only stored drafts cite this kind.
            "related_project": Subset(
                "同一领域的民生实事",
                partial(queries.on_inspected_field, "livelihood.chosen", "collected_on"),
                is_related=True,
            ),
            "unfinished_project": Subset("尚未完工的票决民生实事", queries.unfinished_projects),
        },
        first_kind_holds_all=True,
        story=MATTER_STORY,
    ),
)
