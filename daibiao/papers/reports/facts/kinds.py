"""The kinds of record that papers can mention, and the details that may be quoted of each.

Most kinds are the rows of a figure, so a case and the total beside it share one definition. A
record that leaves its kind (a solved suggestion is reopened) no longer backs its sentence.
Only what is listed here can reach a paper. A resident's words reach it only as a story, and a
model gets only a `value` or a `title` unasked.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from functools import partial

from django.db.models import Q

from daibiao.core.people.models import Person
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.numerals import in_chinese
from daibiao.office.dossier.records import visited_by
from daibiao.papers.reports.facts import phrases, queries
from daibiao.papers.reports.facts.details import (
    RESULT,
    QuotingKind,
    RecordDetail,
    activity_way,
    attendees,
    budget_total,
    choice,
    counted_in,
    event_day,
    event_title,
    head_count,
    later_month,
    latest_day,
    listing,
    money,
    month,
    month_of_plan,
    number,
    once_dated,
    person,
    place_beside_title,
    planned_task,
    project_name,
    prose,
    remarked_result,
    resolution_forms,
    story,
    story_answer,
    story_quotation,
    title,
    topic,
    value,
    when,
    year_of_term,
)
from daibiao.papers.reports.facts.follow_ups import follow_up_details, mended_from_earlier
from daibiao.papers.reports.facts.own_columns import own_columns, record_kind_of, rows_of
from daibiao.papers.reports.facts.queries import Rows
from daibiao.papers.reports.facts.scope import SUBJECT_MODELS, ReportScope
from daibiao.papers.reports.stories.sources import INTIMATE_DISPUTES
from daibiao.papers.reports.stories.story import WHOLE
from daibiao.records.activities.models.activities import REPORT_MEETING
from daibiao.records.events.models import Presence
from daibiao.records.supervision.models.inspections import InspectionKind
from daibiao.records.supervision.steps import Verb


@dataclass(frozen=True)
class RecordKind:
    """A named set of records that papers may cite, with the `details` that they may quote.

    `order` puts the most important first; `varied` are the details in which chosen examples should
    differ. `parent` leads from a row of a child table to the row of the register `register_slug`.
    `of_deputy` filters the set in a deputy's own report. `field_detail` names the detail that
    assigns a record to a policy area such as roads. An `is_related` set is not filtered to the
    event of a paper: its query does that. From a set that `is_achievement`, only records shown to
    be done or chosen by the clerk are cited. Records with equal `identity` details are one matter
    and are cited once; it is not cited as closed while one of the sets `open_as` has it too.
    """

    label: str
    register_slug: str
    rows: Callable[[ReportScope], Rows]
    details: Mapping[str, RecordDetail] = field(default_factory=dict)
    order: tuple[str, ...] = ()
    varied: tuple[str, ...] = ()
    parent: str = "pk"
    of_deputy: Callable[[int], Q] | None = None
    field_detail: str = ""
    is_related: bool = False
    is_achievement: bool = False
    prefetched: tuple[str, ...] = ()
    identity: tuple[str, ...] = ()
    open_as: tuple[str, ...] = ()

    def subset(self, label: str, rows: Callable[[ReportScope], Rows]) -> RecordKind:
        return replace(self, label=label, rows=rows)


def figure(code: str, *conditions: Q, **lookups: object) -> Callable[[ReportScope], Rows]:
    return lambda scope: queries.counted(code, scope).filter(*conditions, **lookups)


def register(slug: str, **lookups: object) -> Callable[[ReportScope], Rows]:
    return lambda scope: queries.confirmed(slug, scope).filter(**lookups)


def still(code: str, ended: str) -> Callable[[ReportScope], Rows]:
    return partial(queries.still_open, code, ended)


def achievements(kind: RecordKind, label: str, rows: Callable[[ReportScope], Rows]) -> RecordKind:
    return replace(kind, label=label, rows=rows, is_achievement=True)


def related(kind: RecordKind, label: str, rows: Callable[[ReportScope], Rows]) -> RecordKind:
    return replace(kind, label=label, rows=rows, is_related=True)


def planned(*words: str) -> Callable[[ReportScope], Rows]:
    return lambda scope: queries.coming_plan_items(scope).filter(content__regex="|".join(words))


def linked(path: str) -> Callable[[int], Q]:
    return lambda key: Q(**{path: key})


EVENT = {
    "month": month("event__held_on"),
    "day": event_day(),
    "date": event_day(with_year=True),
    "title": title("event__title", phrases.event_name),
    "whole_name": title("event__title", phrases.whole_name),
    "quoted": title("event__title", phrases.quoted),
    "own_title": event_title(is_from_news=False),
    "news_title": event_title(is_from_news=True),
    "theme": title("event__title", phrases.theme),  # only stored drafts cite it
    "place": title("event__place"),
    "campaign": title("event__campaign"),
    "attendees": replace(value("event__attendances", attendees), is_person=True),
    "town": title("event__township__name"),
    RESULT: remarked_result("event__remark"),
}
STORY = {f"story_{part}": story(part) for part in ("problem", "action", "result")}
STORY["story_answer"] = story_answer()
STORY["story_quotation"] = story_quotation()
STORY["story_opened"] = story("result", phrases.self_opening)  # only stored drafts cite it
MATTER = STORY | {
    "story_sentence": story(WHOLE, phrases.whole_sentence),
    "year": year_of_term("received_on"),
}
BALLOTS = {name: number(name) for name in ("satisfied", "basically", "dissatisfied")}
event_kind = partial(RecordKind, of_deputy=queries.took_part)

SESSION = event_kind(
    "人代会", "sessions", figure("sessions.held"),
    EVENT | {
        "name": title("event__title", phrases.session_name),
        "ordinal": title("event__title", phrases.session_ordinal),
        "following": value("event__title", queries.following_session),
        "opening": title("event__title", queries.opens_term),
        "next_opening": value(
            "event__title", lambda *last: queries.opens_term(queries.following_session(*last))
        ),
        "present": head_count("present"),
        "resolutions": listing("resolutions", lambda row: phrases.resolution_topic(row.title)),
        "decided": value("resolutions", resolution_forms),
        **follow_up_details("sessions"),
        "accomplished": story("result", phrases.accomplished),
        "elected": listing(
            "elected", lambda row: f"{row.name}为{row.post}" if row.post else "", is_person=True
        ),
    },
    order=("event__held_on",),
)  # fmt: skip
# Every 视察 of no further kind is stored as a tour, so no paper may call a tour 集中视察.
INSPECTION_WAYS = {kind.value: kind.label for kind in InspectionKind} | {"tour": "视察"}
INSPECTION = event_kind(
    "视察调研", "inspections", register("inspections"),
    EVENT | {
        "topic": title("event__title", phrases.inspection_topic),
        "toured": when("kind", tour="视察", special="视察", card="持证视察"),
        "way": when("kind", **INSPECTION_WAYS),
        "leader": person("leader"),
        "deputies": head_count("deputies"),
        "problems": number("problems"),
        "opinions": number("opinions"),
        "forwarded": month("forwarded_on"),
        "fed_back": month("fed_back_on"),
        "fed_back_then": later_month("fed_back_on", "event__held_on"),
        "stops": listing("stops", lambda stop: phrases.short(stop.name)),
        "dated": latest_day("event__held_on", "forwarded_on", "fed_back_on"),
        **follow_up_details("inspections"),
    },
    order=("-opinions", "-deputies"), varied=("topic", "way", "month"), field_detail="title",
    identity=("title", "place"),
)  # fmt: skip
SPECIAL_REPORT = RecordKind(
    "专项工作报告", "special-reports", figure("special_reports.heard"),
    {
        "month": month("heard_on"),
        "topic": title("topic", phrases.report_topic),
        "title": title("topic", phrases.clean),
        "body": title("body"),
        "opinions": number("opinions"),
        "forwarded": month("forwarded_on"),
        "followed_up": month("followed_up_on"),
        **follow_up_details("special-reports"),
        RESULT: remarked_result("remark"),
    },
    order=("-followed_up_on", "-opinions"), varied=("topic", "month"), field_detail="title",
    identity=("title",),
)  # fmt: skip
SUGGESTION = RecordKind(
    "代表建议", "suggestions", figure("suggestions.received", ~Q(fate="withdrawn")),
    MATTER | {
        "request": topic(title("title", phrases.request)),
        "title": topic(title("title", phrases.clean)),
        "cited": topic(title("title", phrases.cited_title)),
        "deputy": person("lead__name"),
        "unit": title("lead_unit__name"),
        "replied": month("replied_on"),
        "concluded": month("concluded_on"),
        "rating": counted_in("satisfaction", {"suggestions.satisfied": "满意"}),
        "state": counted_in(
            "result_class", {"suggestions.class_b": "正在解决", "suggestions.class_c": "已列入计划"}
        ),
        "town": title("township__name"),
    },
    order=("-is_key", "-concluded_on"), varied=("request", "deputy", "unit"),
    of_deputy=linked("lead"), field_detail="title", prefetched=("letters", "rounds", "opinion"),
    identity=("title",),
)  # fmt: skip
PROJECT = RecordKind(
    "票决的民生实事", "livelihood-projects", figure("livelihood.chosen"),
    {
        "name": project_name(),
        "voted_name": title("name"),
        "unit": title("unit"),
        "budget": money("budget"),
        "dropped": once_dated("dropped_on", value("", lambda *_: "终止实施")),
        "drop_reason": once_dated("dropped_on", prose("drop_reason", phrases.clean)),
        "replacement": once_dated("replaced_on", title("replacement", phrases.clean)),
        "replace_reason": once_dated("replaced_on", prose("replace_reason", phrases.clean)),
        "carried": once_dated("carried_on", value("", lambda *_: "结转下一年度")),
        "carry_reason": once_dated("carried_on", prose("carry_reason", phrases.clean)),
        "month": month("completed_on"),
        RESULT: once_dated("completed_on", remarked_result("remark")),
        "town": title("township__name"),
    },
    order=("-budget", "-votes"), varied=("name",), identity=("name",),
)  # fmt: skip
TRAINING = event_kind(
    "学习培训", "trainings", figure("training.sessions"),
    EVENT | {
        "topic": title("event__title", phrases.course),
        "trainer": replace(title("trainer", phrases.trainer), is_person=True),
        "deputies": head_count("deputies"),
        "residents": number("residents"),
        "materials": number("materials"),
    },
    order=("-deputies",), varied=("topic", "month"), identity=("title",),
)  # fmt: skip
OPINION = RecordKind(
    "群众意见", "opinions", figure("opinions.received", secret=False),
    MATTER | {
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
    order=("-satisfaction", "unit", "deputy"),
    varied=("story_problem", "topic", "village", "month", "unit"),
    of_deputy=linked("deputy"), field_detail="topic", prefetched=("reworks", "merged_into"),
)  # fmt: skip
HOME = RecordKind(
    "代表之家", "homes", figure("homes.built"),
    {"name": title("name"), "month": month("opened_on"), "town": title("township__name")},
    order=("opened_on",),
)  # fmt: skip
FINDING = RecordKind(
    "查摆的问题", "findings", figure("findings.listed"),
    {
        "campaign": title("campaign"),
        "problem": prose("problem"),
        "measure": prose("measure", phrases.clean),
        "month": month("closed_on"),
    },
    varied=("problem", "measure"), identity=("problem",),
)  # fmt: skip
PLAN_ITEM = RecordKind(
    "下一步的计划事项", "plan-items", queries.coming_plan_items,
    {
        "content": prose("content"),
        "due": title("due", month_of_plan),
        "task": RecordDetail("content", planned_task, is_prose=True),
    },
    order=("due",), varied=("content", "due"),
)  # fmt: skip
NOT_INTIMATE = ~Q(kind__in=INTIMATE_DISPUTES)
NO_OCCUPATION = frozenset({"务农", "群众", "在家", "退休"})  # these cannot follow 我是
NOT_DISSATISFIED = ~Q(satisfaction="dissatisfied")

KINDS: dict[str, RecordKind] = {
    "session": SESSION,
    "coming_session": SESSION.subset("听取本报告的人代会", queries.coming_session),
    "last_session": SESSION.subset("上一次人代会（本次届次据此推算）", queries.last_session),
    "term": RecordKind(
        "届次", "", queries.current_term,
        {"name": value("number", lambda term, _: f"第{in_chinese(term.number)}届")},
    ),
    "first_event": RecordKind(
        "台账里最早的会议活动", "", queries.late_first_event,
        {"year": value("held_on", lambda event, _: f"{event.held_on.year}年")},
    ),
    "chair": RecordKind(
        "在任的人大主席", "posts", queries.chair_in_office, {"name": person("name")}
    ),
    "budget": RecordKind(
        "本年财政支出（各科目合计）", "fiscal-lines", queries.budget,
        {stage: budget_total(stage) for stage in ("approved", "adjusted", "settled")},
    ),
    "inquiry": RecordKind(
        "询问和约见", "inquiries", register("inquiries"),
        {
            "month": month("asked_on"),
            "way": choice("kind"),
            "deputy": person("deputy__name"),
            "organ": title("organ"),
            "question": prose("question", lambda words: phrases.short(words.rstrip("？?"))),
            "answered": month("answered_on"),
            "answered_then": later_month("answered_on", "asked_on"),
        },
        order=("answered_on",), varied=("organ", "deputy"), of_deputy=linked("deputy"),
        identity=("question",),
    ),
    "elected_chair": RecordKind(
        "当选的人大主席", "sessions", queries.elected_chair, {"name": person("name")},
        parent="session_id",
    ),
    "listed_chair": RecordKind(
        "名册中的人大主席", "deputies", queries.listed_chair, {"name": person("person__name")}
    ),
    "presidium_meeting": event_kind(
        "主席团会议", "presidium-meetings", figure("presidium.meetings"),
        EVENT | {
            "present": head_count("present"),
            "topics": topic(listing("topics", lambda row: phrases.agenda_topic(row.text))),
            "decision": prose("decision", phrases.clauses),
            **follow_up_details("presidium-meetings"),
        },
    ),
    "presidium_topic": RecordKind(
        "主席团会议议题", "presidium-meetings", figure("presidium.topics"),
        {"topic": topic(title("text", phrases.agenda_topic))},
        varied=("topic",), parent="meeting_id",
    ),
    "election": RecordKind(
        "换届选举", "", figure("elections.districts"), {"month": month("election__day")}
    ),
    "bill": RecordKind(
        "代表议案", "bills", figure("bills.received"),
        {
            "request": topic(title("title", phrases.request)),
            "cited": topic(title("title", phrases.cited_title)),
            "deputy": person("lead__name"),
            "adopted": when("result", adopted="通过"),
            "converted": when("decision", converted="转为代表建议"),
        },
        order=("-result",), of_deputy=linked("lead"), identity=("cited",),
    ),
    "party_meeting": RecordKind(
        "党委研究人大工作", "party-support", figure("party.special_meetings"),
        {"month": month("held_on"), "topic": topic(title("topic", phrases.agenda_topic))},
        varied=("topic",),
    ),
    "party_hearing": RecordKind(
        "党委听取人大工作汇报", "party-support", figure("party.hearings"),
        {"month": month("held_on"), "topic": topic(title("topic", phrases.agenda_topic))},
    ),
    "special_report": SPECIAL_REPORT,
    "unanswered_report": SPECIAL_REPORT.subset(
        "尚未报告落实情况的审议意见", queries.awaiting_feedback
    ),
    "inspection": INSPECTION,
    "appraisal": RecordKind(
        "工作评议", "appraisals", figure("appraisals.units"),
        {"unit": title("unit"), "month": month("held_on"), **BALLOTS}
        | follow_up_details("appraisals") | {RESULT: remarked_result("remark")},
        varied=("unit",),
    ),
    "supervised_project": RecordKind(
        "重点项目监督", "supervised-projects", figure("projects.supervised"),
        {
            "name": title("name"),
            "month": month("supervised_on"),
            "owner": title("owner"),
            "problems": prose("problems"),
            "feedback": prose("feedback"),
            **follow_up_details("supervised-projects"),
            "fed_back": month("fed_back_on"),
            RESULT: remarked_result("remark"),
        },
        order=("fed_back_on",), varied=("name",), identity=("name",),
    ),
    "dropped_follow_up": RecordKind(
        "终止办理的交办事项", "", figure("follow_ups.handed_over", verb_then=Verb.DROP)
    ),
    "earlier_follow_up": RecordKind("以前交办、本期销号的事项", "", mended_from_earlier),
    "project": PROJECT,
    "changed_project": PROJECT.subset("终止、替换或结转的民生实事", queries.changed_projects),
    "finished_project": PROJECT.subset("已完工的民生实事", figure("livelihood.completed")),
    "praised_project": PROJECT.subset(
        "年终测评为满意的民生实事",
        lambda scope: figure("livelihood.chosen", rating="satisfied")(scope)
        .exclude(appraised_on__gt=scope.cut_off),
    ),
    "later_project": PROJECT.subset("统计截止后完工的民生实事", queries.lately_finished_projects),
    # No pattern uses the three related_ kinds; the chips of stored drafts cite them.
    "related_project": related(
        PROJECT, "同一领域的民生实事",
        partial(queries.on_inspected_field, "livelihood.chosen", "collected_on"),
    ),
    "unfinished_project": PROJECT.subset("尚未完工的票决民生实事", queries.unfinished_projects),
    "suggestion": SUGGESTION,
    "key_suggestion": SUGGESTION.subset("重点督办建议", figure("suggestions.key")),
    "solved_suggestion": achievements(
        replace(SUGGESTION, open_as=("pending_suggestion", "overdue_suggestion")),
        "已经解决的代表建议", queries.solved_suggestions,
    ),
    "pending_suggestion": SUGGESTION.subset(
        "答复为正在解决或列入计划的代表建议", figure("suggestions.class_b+suggestions.class_c")
    ),
    "overdue_suggestion": SUGGESTION.subset(
        "到期仍未答复的代表建议", still("suggestions.overdue", "replied_on")
    ),
    "related_suggestion": related(
        SUGGESTION, "同一领域的代表建议",
        partial(queries.on_inspected_field, "suggestions.received", "received_on"),
    ),
    "late_suggestion": SUGGESTION.subset("超过期限才答复的代表建议", queries.late_replies),
    "cosigned_suggestion": replace(SUGGESTION, label="附议的建议", of_deputy=linked("cosponsors")),
    "training": TRAINING,
    "duty_training": TRAINING.subset(
        "法律和履职培训", figure("training.sessions", category__in=("law", "duties", "home_rules"))
    ),
    "party_training": TRAINING.subset("党建学习", figure("training.party")),
    "other_training": TRAINING.subset(
        "学习培训", figure("training.sessions", ~Q(category="party"))
    ),
    "practical_training": TRAINING.subset("实用技术培训", figure("training.practical")),
    "activity": event_kind(
        "代表活动", "activities", figure("activities.own"),
        EVENT | {
            "topic": title("event__title", phrases.activity),
            "deed": title("event__title", phrases.deed),
            "other_place": place_beside_title(),
            "outcome": prose("outcome", phrases.sentences),
            "organiser": title("organiser"),
            "way": RecordDetail("kind", activity_way, quoting=QuotingKind.TITLE),
            "deputies": head_count("present"),
            "opinions": number("opinions"),
        },
        order=("-present",), varied=("topic", "month", "place"), identity=("title", "place"),
    ),
    "report_meeting": event_kind(
        "代表述职会", "activities", figure("activities.own", event__title=REPORT_MEETING), EVENT,
        order=("event__held_on",),
    ),
    "news_story": RecordKind(
        "信息稿里的事例", "bulletins", queries.news_stories,
        {"title": title("title", phrases.quoted)}, order=("issued_on",),
        of_deputy=lambda _: Q(pk__in=[]),
    ),
    "campaign": RecordKind(
        "专项活动", "campaigns", figure("campaigns.running"), {"name": title("name")},
        identity=("name",),
    ),
    "reception": RecordKind(
        "接待日", "receptions", figure("reception.days"),
        EVENT | {
            "home": title("event__home__name"),
            "deputies": listing("received_by", lambda deputy: deputy.name, is_person=True),
            "visitors": number("visitors"),
            "opinions": number("items"),
        },
        order=("-visitors",), varied=("home", "month"), of_deputy=linked("received_by"),
        prefetched=("received_by",),
    ),
    "opinion": OPINION,
    "any_opinion": RecordKind(
        "群众意见", "opinions", figure("opinions.received"), of_deputy=linked("deputy")
    ),
    "closed_opinion": achievements(
        OPINION, "已办结的群众意见", figure("opinions.closed", NOT_DISSATISFIED, secret=False)
    ),
    "waiting_opinion": OPINION.subset(
        "仍在办理的群众意见",
        lambda scope: still("opinions.open", "resulted_on")(scope).filter(secret=False),
    ),
    "related_opinion": related(
        OPINION, "同一领域的群众意见",
        lambda scope: queries.on_inspected_field("opinions.received", "received_on", scope)
        .filter(secret=False),
    ),
    "heard_opinion": related(OPINION, "接待日当天的群众意见", queries.heard_at_reception),
    "visit": RecordKind(
        "入户走访", "visits", figure("visits.household_visits"),
        {
            "month": month("visited_on"),
            "village": title("village__name"),
            "deputy": person("deputy__name"),
        },
        of_deputy=lambda key: visited_by(Person(pk=key)),
    ),
    "dispute": RecordKind(
        "代表参与化解的纠纷", "disputes",
        figure("disputes.settled_with_deputies", NOT_INTIMATE),
        STORY | {
            "month": month("settled_on"),
            "village": title("village__name"),
            "kind": choice("kind"),
            "deputies": listing("deputies", lambda deputy: deputy.name, is_person=True),
            "agreement": when("outcome", written="书面协议", oral="口头协议"),
        },
        order=("-outcome", "-amount"), varied=("kind", "village", "month"),
        of_deputy=linked("deputies"), prefetched=("deputies",),
    ),
    "any_dispute": RecordKind(
        "矛盾纠纷", "disputes", figure("disputes.found", NOT_INTIMATE),
        {"month": month("found_on"), "village": title("village__name"), "kind": choice("kind")},
    ),
    "deputy_report": RecordKind(
        "代表述职", "deputy-reports", figure("deputy_reports.reports"),
        EVENT | {
            "deputy": person("deputy__name"),
            "voters": number("voters"),
            "opinions": number("opinions"),
            **BALLOTS,
        },
        of_deputy=linked("deputy"),
    ),
    "leader": RecordKind(
        "产业带头人", "industry-leaders", figure("leaders.deputies"),
        {
            "deputy": person("deputy__name"),
            "trade": choice("trade"),
            "scale": title("scale"),
            "households": number("households_led"),
        },
        order=("-households_led",), varied=("trade", "deputy"), of_deputy=linked("deputy"),
        identity=("deputy", "trade"),
    ),
    "award": RecordKind(
        "表彰奖励", "awards", figure("awards.received"),
        {
            "deputy": person("deputy__name"),
            "title": title("title", lambda words: phrases.short(words.strip("“”"))),
            "body": title("body"),
        },
        varied=("deputy", "title"), of_deputy=linked("deputy"), identity=("deputy", "title"),
    ),
    "home": HOME,
    "new_home": HOME.subset("新建的代表之家", figure("homes.new")),
    "equipment": RecordKind(
        "添置的设施", "equipment",
        lambda scope: queries.confirmed("equipment", scope)
        .filter(bought_on__range=(scope.period.first, scope.cut_off))
        .exclude(condition__in=("ordered", "missing")),
        {"item": title("item")}, order=("-cost",),
    ),
    "rule": RecordKind(
        "制定修订的制度", "house-rules", figure("rules.adopted"), {"name": title("name")}
    ),
    "finding": FINDING,
    "closed_finding": replace(
        FINDING, label="已整改的问题", rows=figure("findings.closed"), open_as=("open_finding",)
    ),
    "open_finding": FINDING.subset("正在整改的问题", figure("findings.open")),
    "plan_item": PLAN_ITEM,
    "supervision_plan": PLAN_ITEM.subset(
        "监督方面的计划事项", planned("视察", "调研", "听取", "评议", "检查", "监督")
    ),
    "suggestion_plan": PLAN_ITEM.subset("建议办理方面的计划事项", planned("建议")),
    "contact_plan": PLAN_ITEM.subset(
        "联系群众方面的计划事项", planned("接待", "走访", "之家", "联络站", "述职", "纠纷")
    ),
    "learning_plan": PLAN_ITEM.subset("学习培训方面的计划事项", planned("培训", "学习")),
    "village_plan": RecordKind("联系村发展规划", "village-plans", register("village-plans")),
    "unserved_village": RecordKind(
        "还没有代表之家的村", "", queries.villages_without_home, {"name": title("name")}
    ),
    "missed_plan_item": PLAN_ITEM.subset("没有按期完成的计划事项", queries.missed_plan_items),
    "unreached_village": RecordKind(
        "没有代表活动和走访的村", "", queries.unreached_villages, {"name": title("name")}
    ),
    "deputy": RecordKind(
        "代表", "", lambda scope: Person.objects.filter(township__in=scope.towns),
        {
            "name": person("name"),
            "village": title("village__name"),
            "post": title("post", lambda job: "" if job in NO_OCCUPATION else phrases.short(job)),
        },
        of_deputy=linked("pk"),
    ),
    "missed_event": RecordKind(
        "请假或缺席", "attendance", figure("attendance.due", ~Q(presence=Presence.PRESENT)),
        of_deputy=linked("person"),
    ),
    "note": RecordKind(
        "记录的事例", "", queries.notes,
        {
            "purpose": prose("purpose", phrases.sentences),
            "passage": prose("passage", phrases.whole_sentence),
            "topic": RecordDetail(
                "topic", lambda note, _: note.without_withheld(note.topic), is_prose=True
            ),
            "aim": prose("purpose", phrases.aim),
            "goal": prose("purpose", phrases.goal),
            "situation": story("situation", phrases.sentences),
            "problems": story("problem", phrases.enumeration),
            "seen": story("problem", phrases.sentences),
            "attributed_problems": story("problem", phrases.attributed),
            "first_seen": story("problem", phrases.first_statement),
            "first_problem": story("problem", phrases.first_problem),
            "proposals": story("action", phrases.proposals),
            "done": story("action", phrases.sentences),
            "attributed_proposals": story("action", phrases.attributed),
            "first_done": story("action", phrases.first_statement),
            "first_proposal": story("action", phrases.first_proposal),
            "outcome": story("result", phrases.sentences),
            "accomplished": story("result", phrases.accomplished),
        },
    ),
    "stated": RecordKind(
        "人工填报", "", queries.statements,
        {
            "value": prose("value", phrases.sentences),
            "name": person("value"),
            "points": prose("value", phrases.enumeration),
            "names": prose("value", phrases.names_only),
            "motto": prose("value", lambda words: phrases.clean(words).strip("“”\"")),
        },
    ),
}  # fmt: skip

# What a form asks of its subject. These are no facts, so no request to a model words them.
# A restricted column cannot be cited: whoever reads a paper may look up what its chips say today.
OWN_RECORDS = {
    record_kind_of(kind): RecordKind(
        f"{kind.label}的登记信息",
        "",
        partial(rows_of, kind),
        {name: one.detail for name, one in own_columns(kind).items() if not one.is_restricted},
    )
    for kind in SubjectKind
    if kind in SUBJECT_MODELS
}
KINDS |= OWN_RECORDS
