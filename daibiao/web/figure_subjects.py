"""The subjects that group figures, and the labels of figure kinds, for desk and county."""

from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.register_queries.query import is_query

SUPERVISION = (
    "inspections",
    "special_reports",
    "projects",
    "appraisals",
    "follow_ups",
    "deputy_reports",
    "awards",
)
SUBJECTS = (
    ("代表与小组", "people", ("deputies", "groups", "town", "elections")),
    ("代表之家", "house", ("homes", "villages", "boards", "rules")),
    (
        "计划与会议",
        "meeting",
        ("plan", "campaigns", "papers", "bulletins", "sessions", "presidium", "attendance"),
    ),
    (
        "代表建议",
        "flow",
        (
            "suggestions",
            "bills",
        ),
    ),
    ("群众意见与接待", "chat", ("opinions", "reception")),
    ("活动与培训", "book", ("activities", "training")),
    ("监督", "eye", SUPERVISION),
    ("民生实事与整改", "ballot", ("livelihood", "findings")),
    ("矛盾纠纷", "scales", ("disputes",)),
    ("联系户与帮扶", "visit", ("households", "visits", "assistance", "leaders")),
    ("经费、补贴与党委保障", "money", ("funds", "subsidies", "party")),
)

KIND_LABELS = {
    Kind.STOCK: ("期末数", "截至日有多少"),
    Kind.FLOW: ("本期数", "期内发生了多少"),
    Kind.RATE: ("率", "分子÷分母，四舍五入到一位小数"),
    Kind.NAME: ("名称", "从登记里读出"),
}


def subject_of(figure: Figure) -> str:
    """Return the heading that lists the figure; for a query, that of its register's figures."""
    if is_query(figure.code):
        register = figure.source.register
        listed = next((one for one in FIGURES if one.source.register is register), None)
        return subject_of(listed) if listed else ""
    prefix = figure.code.partition(".")[0]
    return next(name for name, _, prefixes in SUBJECTS if prefix in prefixes)
