"""How papers word the office's records: bulletins, campaigns, rules, faults and planned tasks."""

from typing import Any

from django.db.models import Q

from daibiao.papers.reports.facts import phrases, queries
from daibiao.papers.reports.facts.details import (
    RecordDetail,
    month,
    month_of_plan,
    planned_task,
    prose,
    title,
)
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.wording.declaration import (
    RecordKind,
    RecordLine,
    RecordStatus,
    RegisterWording,
    RowQuery,
    Subset,
    counted_by,
)
from daibiao.papers.reports.stories.story import Story


def _finding_status(row: Any, scope: ReportScope, _: Story) -> RecordStatus:
    if scope.counts("findings.closed", row.pk):
        return RecordStatus()
    return RecordStatus("仍在整改，尚未完成", is_unsolved=True)


def _not_done(*_: object) -> RecordStatus:
    return RecordStatus(is_unsolved=True)


def _planned(*words: str) -> RowQuery:
    """Return a query for the upcoming planned tasks that contain any of these words."""
    return lambda scope: queries.coming_plan_items(scope).filter(content__regex="|".join(words))


WORDINGS = (
    RegisterWording(
        "bulletins",
        {
            "news_story": RecordKind(
                "信息稿里的事例",
                queries.news_stories,
                {"title": title("title", phrases.quoted)},
                line=RecordLine(("信息稿{title}讲的事例（不是一次活动）",)),
                order=("issued_on",),
                of_deputy=lambda _: Q(pk__in=[]),
            )
        },
    ),
    RegisterWording(
        "campaigns",
        {
            "campaign": RecordKind(
                "专项活动",
                counted_by("campaigns.running"),
                {"name": title("name")},
                line=RecordLine(("开展{name}",)),
                identity=("name",),
            )
        },
    ),
    RegisterWording(
        "house-rules",
        {
            "rule": RecordKind(
                "制定修订的制度",
                counted_by("rules.adopted"),
                {"name": title("name")},
                line=RecordLine(("制定或修订了制度“{name}”",)),
            )
        },
    ),
    # Open findings and plans need no review: the clerk accepts their paragraphs one by one.
    RegisterWording(
        "findings",
        {
            "finding": RecordKind(
                "查摆的问题",
                counted_by("findings.listed"),
                {
                    "campaign": title("campaign"),
                    "problem": prose("problem"),
                    "measure": prose("measure", phrases.clean),
                    "month": month("closed_on"),
                },
                line=RecordLine(
                    ("查摆出的问题：{problem}", "整改措施：{measure}", "<{month}完成整改>"),
                    ending=("{status}",),
                    status=_finding_status,
                ),
                varied=("problem", "measure"),
                identity=("problem",),
            ),
            "closed_finding": Subset(
                "已整改的问题", counted_by("findings.closed"), open_as=("open_finding",)
            ),
            "open_finding": Subset(
                "正在整改的问题", counted_by("findings.open"), needs_review=False
            ),
        },
        first_kind_holds_all=True,
    ),
    RegisterWording(
        "plan-items",
        {
            "plan_item": RecordKind(
                "下一步的计划事项",
                queries.coming_plan_items,
                {
                    "content": prose("content"),
                    "due": title("due", month_of_plan),
                    "task": RecordDetail("content", planned_task, is_prose=True),
                },
                line=RecordLine(("今后的安排（还没有做）：{task}",), status=_not_done),
                order=("due",),
                varied=("content", "due"),
                needs_review=False,
            ),
            "supervision_plan": Subset(
                "监督方面的计划事项", _planned("视察", "调研", "听取", "评议", "检查", "监督")
            ),
            "suggestion_plan": Subset("建议办理方面的计划事项", _planned("建议")),
            "contact_plan": Subset(
                "联系群众方面的计划事项", _planned("接待", "走访", "之家", "联络站", "述职", "纠纷")
            ),
            "learning_plan": Subset("学习培训方面的计划事项", _planned("培训", "学习")),
            "missed_plan_item": Subset(
                "没有按期完成的计划事项",
                queries.missed_plan_items,
                line=RecordLine(("原定的工作没有按期完成：{task}",), status=_not_done),
            ),
        },
    ),
)
