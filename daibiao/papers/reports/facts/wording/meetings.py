"""How papers word the records of sessions, presidium and party meetings, bills and officers."""

from django.db.models import Q

from daibiao.papers.reports.facts import phrases, queries
from daibiao.papers.reports.facts.details import (
    budget_total,
    head_count,
    listing,
    month,
    person,
    personal,
    prose,
    resolution_forms,
    story,
    title,
    value,
    when,
)
from daibiao.papers.reports.facts.follow_ups import follow_up_details
from daibiao.papers.reports.facts.wording.declaration import (
    RecordKind,
    RecordLine,
    RegisterWording,
    Subset,
    counted_by,
    event_kind,
    linked,
)
from daibiao.papers.reports.facts.wording.shared_details import EVENT_DETAILS
from daibiao.papers.reports.facts.wording.story_forms import EVENT_STORY, MATTER_STORY
from daibiao.records.events.models import Presence

WORDINGS = (
    RegisterWording(
        "sessions",
        {
            "session": event_kind(
                "人代会",
                counted_by("sessions.held"),
                EVENT_DETAILS
                | {
                    "name": title("event__title", phrases.session_name),
                    "ordinal": title("event__title", phrases.session_ordinal),
                    "following": value("event__title", queries.following_session),
                    "opening": title("event__title", queries.opens_term),
                    "next_opening": value(
                        "event__title",
                        lambda *last: queries.opens_term(queries.following_session(*last)),
                    ),
                    "present": head_count("present"),
                    "resolutions": listing(
                        "resolutions", lambda row: phrases.resolution_topic(row.title)
                    ),
                    "decided": value("resolutions", resolution_forms),
                    **follow_up_details("sessions"),
                    "accomplished": story("result", phrases.accomplished),
                    "elected": listing(
                        "elected",
                        lambda row: f"{row.name}为{row.post}" if row.post else "",
                        is_person=True,
                    ),
                },
                line=RecordLine(
                    (
                        "{when}[在{place}]召开<{name}|{title}|人民代表大会会议>",
                        "{present}名代表出席",
                        "就{resolutions}作出<{decided}|决议>",
                        "选举{elected}",
                    )
                ),
                order=("event__held_on",),
            ),
            "coming_session": Subset("听取本报告的人代会", queries.coming_session),
            "last_session": Subset("上一次人代会（本次届次据此推算）", queries.last_session),
            "elected_chair": RecordKind(
                "当选的人大主席",
                queries.elected_chair,
                {"name": person("name")},
                parent="session_id",
            ),
        },
        story=EVENT_STORY,
    ),
    RegisterWording(
        "presidium-meetings",
        {
            "presidium_meeting": event_kind(
                "主席团会议",
                counted_by("presidium.meetings"),
                EVENT_DETAILS
                | {
                    "present": head_count("present"),
                    "topics": personal(
                        listing("topics", lambda row: phrases.agenda_topic(row.text))
                    ),
                    "decision": prose("decision", phrases.clauses),
                    **follow_up_details("presidium-meetings"),
                },
                line=RecordLine(("{when}召开主席团会议", "研究{topics}", "议定：{decision}")),
            ),
            "presidium_topic": RecordKind(
                "主席团会议议题",
                counted_by("presidium.topics"),
                {"topic": personal(title("text", phrases.agenda_topic))},
                varied=("topic",),
                parent="meeting_id",
            ),
        },
        story=EVENT_STORY,
    ),
    RegisterWording(
        "party-support",
        {
            "party_meeting": RecordKind(
                "党委研究人大工作",
                counted_by("party.special_meetings"),
                {
                    "month": month("held_on"),
                    "topic": personal(title("topic", phrases.agenda_topic)),
                },
                line=RecordLine(("[{month}，]{$place}党委研究人大工作", "议题是{topic}")),
                varied=("topic",),
            ),
            "party_hearing": RecordKind(
                "党委听取人大工作汇报",
                counted_by("party.hearings"),
                {
                    "month": month("held_on"),
                    "topic": personal(title("topic", phrases.agenda_topic)),
                },
                line=RecordLine(("[{month}，]{$place}党委听取人大工作汇报", "议题是{topic}")),
            ),
        },
    ),
    RegisterWording(
        "bills",
        {
            "bill": RecordKind(
                "代表议案",
                counted_by("bills.received"),
                {
                    "request": personal(title("title", phrases.request)),
                    "cited": personal(title("title", phrases.cited_title)),
                    "deputy": person("lead__name"),
                    "adopted": when("result", adopted="通过"),
                    "converted": when("decision", converted="转为代表建议"),
                },
                line=RecordLine(
                    (
                        "[{deputy}等]代表提出议案{cited}",
                        "经大会表决{adopted}",
                        "主席团决定{converted}",
                    )
                ),
                order=("-result",),
                of_deputy=linked("lead"),
                identity=("cited",),
            )
        },
        story=MATTER_STORY,
    ),
    RegisterWording(
        "posts",
        {"chair": RecordKind("在任的人大主席", queries.chair_in_office, {"name": person("name")})},
    ),
    RegisterWording(
        "deputies",
        {
            "listed_chair": RecordKind(
                "名册中的人大主席", queries.listed_chair, {"name": person("person__name")}
            )
        },
    ),
    RegisterWording(
        "attendance",
        {
            "missed_event": RecordKind(
                "请假或缺席",
                counted_by("attendance.due", ~Q(presence=Presence.PRESENT)),
                of_deputy=linked("person"),
            )
        },
    ),
    RegisterWording(
        "fiscal-lines",
        {
            "budget": RecordKind(
                "本年财政支出（各科目合计）",
                queries.budget,
                {stage: budget_total(stage) for stage in ("approved", "adjusted", "settled")},
            )
        },
    ),
)
