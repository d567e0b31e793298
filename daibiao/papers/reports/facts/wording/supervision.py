"""How papers word the records of inspections, reports heard, projects, inquiries, appraisals."""

from daibiao.papers.reports.facts import phrases, queries
from daibiao.papers.reports.facts.details import (
    RESULT,
    choice,
    head_count,
    later_month,
    latest_day,
    listing,
    month,
    number,
    person,
    prose,
    remarked_result,
    title,
    when,
)
from daibiao.papers.reports.facts.follow_ups import follow_up_details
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
from daibiao.papers.reports.facts.wording.shared_details import BALLOTS, EVENT_DETAILS
from daibiao.papers.reports.facts.wording.story_forms import EVENT_STORY, MATTER_STORY, StoryForm
from daibiao.records.supervision.models.inspections import InspectionKind

# Every 视察 of no further kind is stored as a tour, so no paper may call a tour 集中视察.
_INSPECTION_WAYS = {kind.value: kind.label for kind in InspectionKind} | {"tour": "视察"}


WORDINGS = (
    RegisterWording(
        "inspections",
        {
            "inspection": event_kind(
                "视察调研",
                all_rows("inspections"),
                EVENT_DETAILS
                | {
                    "topic": title("event__title", phrases.inspection_topic),
                    "toured": when("kind", tour="视察", special="视察", card="持证视察"),
                    "way": when("kind", **_INSPECTION_WAYS),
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
                line=RecordLine(
                    (
                        "{when}组织代表[到{place}]开展<{way}|视察调研>",
                        "主题是{own_title}",
                        "台账里记为{news_title}",
                        "由{leader}带队",
                        "{deputies}名代表参加",
                        "查看了{stops}",
                        "发现问题{problems}个",
                        "提出意见建议{opinions}条",
                        "{forwarded}转交",
                        "{fed_back}收到办理反馈",
                    )
                ),
                order=("-opinions", "-deputies"),
                varied=("topic", "way", "month"),
                field_detail="title",
                identity=("title", "place"),
            )
        },
        story=StoryForm(
            {
                "situation": ("看了什么", "代表们查看了蓄水池的消毒设备，询问了入夏以来的水压"),
                "problem": ("发现的问题（一行一条）", "下湾村三组傍晚经常断水"),
                "action": ("意见建议（一行一条）", "更换老化管道"),
                "result": ("结果或下一步", "水利站8月底完成更换，供水已经正常"),
            },
            labels={"problem": "代表发现", "action": "代表建议"},
        ),
        is_standalone=True,
    ),
    RegisterWording(
        "special-reports",
        {
            "special_report": RecordKind(
                "专项工作报告",
                counted_by("special_reports.heard"),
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
                line=RecordLine(
                    (
                        "[{month}，]主席团听取和审议[{body}的]专项工作报告“{title}”",
                        "提出审议意见{opinions}条",
                        "{followed_up}收到落实情况的报告",
                    )
                ),
                order=("-followed_up_on", "-opinions"),
                varied=("topic", "month"),
                field_detail="title",
                identity=("title",),
            ),
            "unanswered_report": Subset("尚未报告落实情况的审议意见", queries.awaiting_feedback),
        },
        first_kind_holds_all=True,
        story=EVENT_STORY,
    ),
    RegisterWording(
        "supervised-projects",
        {
            "supervised_project": RecordKind(
                "重点项目监督",
                counted_by("projects.supervised"),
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
                line=RecordLine(
                    (
                        "[{month}，]代表现场监督{name}",
                        "发现“{problems}”",
                        "[{owner}][{fed_back}]反馈“{feedback}”",
                    )
                ),
                order=("fed_back_on",),
                varied=("name",),
                identity=("name",),
            )
        },
        story=MATTER_STORY,
    ),
    RegisterWording(
        "inquiries",
        {
            "inquiry": RecordKind(
                "询问和约见",
                all_rows("inquiries"),
                {
                    "month": month("asked_on"),
                    "way": choice("kind"),
                    "deputy": person("deputy__name"),
                    "organ": title("organ"),
                    "question": prose("question", lambda words: phrases.short(words.rstrip("？?"))),
                    "answered": month("answered_on"),
                    "answered_then": later_month("answered_on", "asked_on"),
                },
                line=RecordLine(
                    ("[{month}，][{deputy}]代表[就“{question}”]{way}{organ}", "{answered}得到答复")
                ),
                order=("answered_on",),
                varied=("organ", "deputy"),
                of_deputy=linked("deputy"),
                identity=("question",),
            )
        },
    ),
    RegisterWording(
        "appraisals",
        {
            "appraisal": RecordKind(
                "工作评议",
                counted_by("appraisals.units"),
                {"unit": title("unit"), "month": month("held_on"), **BALLOTS}
                | follow_up_details("appraisals")
                | {RESULT: remarked_result("remark")},
                line=RecordLine(("[{month}，]组织代表评议{unit}的工作",)),
                varied=("unit",),
            )
        },
        story=EVENT_STORY,
    ),
)
