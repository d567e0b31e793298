"""How papers word the records of deputies' work: receptions, visits, training, activities."""

from dataclasses import replace
from datetime import date

from django.db.models import Q

from daibiao.core.people.models import Person
from daibiao.office.dossier.records import visited_by
from daibiao.papers.reports.facts import phrases, queries
from daibiao.papers.reports.facts.details import (
    DetailPrivacy,
    RecordDetail,
    activity_way,
    choice,
    head_count,
    listing,
    month,
    number,
    person,
    place_beside_title,
    prose,
    title,
    when,
)
from daibiao.papers.reports.facts.wording.declaration import (
    RecordKind,
    RecordLine,
    RegisterWording,
    Subset,
    all_rows,
    counted_by,
    event_kind,
    linked,
)
from daibiao.papers.reports.facts.wording.shared_details import (
    BALLOTS,
    EVENT_DETAILS,
    STORY_DETAILS,
)
from daibiao.papers.reports.facts.wording.story_forms import EVENT_STORY, MATTER_STORY
from daibiao.papers.reports.stories.hints import tells_of_need
from daibiao.papers.reports.stories.sources import StorySource, result_of_work
from daibiao.records.activities.models.activities import REPORT_MEETING, Activity, ActivityKind
from daibiao.records.matters.models import Dispute
from daibiao.records.matters.models.disputes import DisputeKind, Performed

# Village and month are enough for neighbours to recognise a family's quarrel.
_INTIMATE_DISPUTES = (DisputeKind.MARRIAGE, DisputeKind.MEDICAL)
_NOT_INTIMATE = ~Q(kind__in=_INTIMATE_DISPUTES)


def _dispute_sources(dispute: Dispute, until: date) -> list[StorySource]:
    if dispute.kind in _INTIMATE_DISPUTES:
        return []
    sources = [StorySource("problem", "纠纷情况", dispute.facts)]
    is_broken = dispute.performed == Performed.BROKEN and (dispute.followed_up_on or until) <= until
    if dispute.settled_on is not None and dispute.settled_on <= until and not is_broken:
        sources.append(StorySource("result", "协议内容", dispute.agreement))
        sources.append(StorySource("result", "备注", result_of_work(dispute.remark)))
    return sources


def _is_home_visit(activity: Activity) -> bool:
    return activity.kind == ActivityKind.VISIT or tells_of_need(activity.event.title)


WORDINGS = (
    RegisterWording(
        "receptions",
        {
            "reception": RecordKind(
                "接待日",
                counted_by("reception.days"),
                EVENT_DETAILS
                | {
                    "home": title("event__home__name"),
                    "deputies": listing("received_by", lambda deputy: deputy.name, is_person=True),
                    "visitors": number("visitors"),
                    "opinions": number("items"),
                },
                line=RecordLine(
                    (
                        "{when}[{deputies}]代表[在<{home}|{place}>]接待群众",
                        "来访{visitors}人次",
                        "收集意见{opinions}条",
                    )
                ),
                order=("-visitors",),
                varied=("home", "month"),
                of_deputy=linked("received_by"),
                prefetched=("received_by",),
            )
        },
        story=EVENT_STORY,
        is_standalone=True,
    ),
    RegisterWording(
        "visits",
        {
            "visit": RecordKind(
                "入户走访",
                counted_by("visits.household_visits"),
                {
                    "month": month("visited_on"),
                    "village": title("village__name"),
                    "deputy": person("deputy__name"),
                },
                of_deputy=lambda key: visited_by(Person(pk=key)),
            )
        },
        is_standalone=True,
    ),
    RegisterWording(
        "disputes",
        {
            "dispute": RecordKind(
                "代表参与化解的纠纷",
                counted_by("disputes.settled_with_deputies", _NOT_INTIMATE),
                STORY_DETAILS
                | {
                    "month": month("settled_on"),
                    "village": title("village__name"),
                    "kind": choice("kind"),
                    "deputies": listing("deputies", lambda deputy: deputy.name, is_person=True),
                    "agreement": when("outcome", written="书面协议", oral="口头协议"),
                },
                line=RecordLine(
                    (
                        "[{month}，][{deputies}]代表参与化解了[{village}的]一起[{kind}]纠纷",
                        "双方达成{agreement}",
                    )
                ),
                order=("-outcome", "-amount"),
                varied=("kind", "village", "month"),
                of_deputy=linked("deputies"),
                prefetched=("deputies",),
            ),
            "any_dispute": RecordKind(
                "矛盾纠纷",
                counted_by("disputes.found", _NOT_INTIMATE),
                {
                    "month": month("found_on"),
                    "village": title("village__name"),
                    "kind": choice("kind"),
                },
            ),
        },
        story=MATTER_STORY,
        story_sources=_dispute_sources,
        is_restricted=True,
        is_standalone=True,
    ),
    RegisterWording(
        "homes",
        {
            "home": RecordKind(
                "代表之家",
                counted_by("homes.built"),
                {
                    "name": title("name"),
                    "month": month("opened_on"),
                    "town": title("township__name"),
                },
                order=("opened_on",),
            ),
            "new_home": Subset(
                "新建的代表之家",
                counted_by("homes.new"),
                line=RecordLine(("[{month}，]新建{name}",)),
            ),
        },
    ),
    RegisterWording(
        "equipment",
        {
            "equipment": RecordKind(
                "添置的设施",
                lambda scope: (
                    queries.confirmed("equipment", scope)
                    .filter(bought_on__range=(scope.period.first, scope.cut_off))
                    .exclude(condition__in=("ordered", "missing"))
                ),
                {"item": title("item")},
                order=("-cost",),
            )
        },
    ),
    RegisterWording(
        "trainings",
        {
            "training": event_kind(
                "学习培训",
                counted_by("training.sessions"),
                EVENT_DETAILS
                | {
                    "topic": title("event__title", phrases.course),
                    "trainer": replace(title("trainer", phrases.trainer), is_person=True),
                    "deputies": head_count("deputies"),
                    "residents": number("residents"),
                    "materials": number("materials"),
                },
                line=RecordLine(
                    (
                        "{when}[在{place}]举办学习培训",
                        "内容是{own_title}",
                        "台账里记为{news_title}",
                        "由{trainer}授课",
                        "{deputies}名代表参加",
                        "{residents}名群众参加",
                    )
                ),
                order=("-deputies",),
                varied=("topic", "month"),
                identity=("title",),
            ),
            "duty_training": Subset(
                "法律和履职培训",
                counted_by("training.sessions", category__in=("law", "duties", "home_rules")),
            ),
            "party_training": Subset("党建学习", counted_by("training.party")),
            "other_training": Subset(
                "学习培训", counted_by("training.sessions", ~Q(category="party"))
            ),
            "practical_training": Subset("实用技术培训", counted_by("training.practical")),
        },
        first_kind_holds_all=True,
        story=EVENT_STORY,
        is_standalone=True,
    ),
    RegisterWording(
        "activities",
        {
            "activity": event_kind(
                "代表活动",
                counted_by("activities.own"),
                EVENT_DETAILS
                | {
                    "topic": title("event__title", phrases.activity),
                    "deed": title("event__title", phrases.deed),
                    "other_place": place_beside_title(),
                    "outcome": prose("outcome", phrases.sentences),
                    "organiser": title("organiser"),
                    "way": RecordDetail("kind", activity_way, privacy=DetailPrivacy.PUBLIC_TITLE),
                    "deputies": head_count("present"),
                    "opinions": number("opinions"),
                },
                line=RecordLine(
                    (
                        "{when}[{organiser}][在{place}]开展<{way}|代表>活动",
                        "主题是{own_title}",
                        "台账里记为{news_title}",
                        "{deputies}名代表参加",
                        "提出意见建议{opinions}条",
                        "成效：{outcome}",
                    )
                ),
                order=("-present",),
                varied=("topic", "month", "place"),
                identity=("title", "place"),
            ),
            "report_meeting": event_kind(
                "代表述职会",
                counted_by("activities.own", event__title=REPORT_MEETING),
                EVENT_DETAILS,
                order=("event__held_on",),
            ),
        },
        first_kind_holds_all=True,
        story=EVENT_STORY,
        is_home_visit=_is_home_visit,
        is_standalone=True,
    ),
    RegisterWording(
        "deputy-reports",
        {
            "deputy_report": RecordKind(
                "代表述职",
                counted_by("deputy_reports.reports"),
                EVENT_DETAILS
                | {
                    "deputy": person("deputy__name"),
                    "voters": number("voters"),
                    "opinions": number("opinions"),
                    **BALLOTS,
                },
                line=RecordLine(("{when}{deputy}代表[在{place}]向[{voters}名]选民述职",)),
                of_deputy=linked("deputy"),
            )
        },
        story=EVENT_STORY,
    ),
    RegisterWording(
        "industry-leaders",
        {
            "leader": RecordKind(
                "产业带头人",
                counted_by("leaders.deputies"),
                {
                    "deputy": person("deputy__name"),
                    "trade": choice("trade"),
                    "scale": title("scale"),
                    "households": number("households_led"),
                },
                line=RecordLine(
                    ("{deputy}代表发展{trade}产业", "规模为{scale}", "带动群众{households}户")
                ),
                order=("-households_led",),
                varied=("trade", "deputy"),
                of_deputy=linked("deputy"),
                identity=("deputy", "trade"),
            )
        },
    ),
    RegisterWording(
        "awards",
        {
            "award": RecordKind(
                "表彰奖励",
                counted_by("awards.received"),
                {
                    "deputy": person("deputy__name"),
                    "title": title("title", lambda words: phrases.short(words.strip("“”"))),
                    "body": title("body"),
                },
                line=RecordLine(("{deputy}代表被[{body}]评为“{title}”",)),
                varied=("deputy", "title"),
                of_deputy=linked("deputy"),
                identity=("deputy", "title"),
            )
        },
    ),
    RegisterWording(
        "village-plans", {"village_plan": RecordKind("联系村发展规划", all_rows("village-plans"))}
    ),
)
