"""统计表: for the county's office; one line for each figure, maker and reviewer below."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.figures.catalogue import BY_CODE

FIGURES_BY_SECTION = (
    ("代表和小组", ("deputies.persons", "deputies.township", "deputies.women", "groups.count")),
    ("代表之家", ("homes.built", "homes.equipped", "homes.villages_covered", "boards.up")),
    ("会议", ("sessions.held", "sessions.resolutions", "presidium.meetings", "presidium.topics")),
    (
        "监督",
        (
            "special_reports.heard", "special_reports.opinions", "inspections.tours",
            "inspections.studies", "inspections.enforcement", "appraisals.units",
        ),
    ),
    (
        "代表建议",
        ("suggestions.received", "suggestions.assigned", "suggestions.replied",
         "suggestions.concluded"),
    ),
    (
        "学习和活动",
        ("training.sessions", "training.attendances", "activities.held",
         "deputy_reports.deputies"),
    ),
    (
        "联系群众",
        (
            "reception.visitors", "visits.household_visits", "opinions.received",
            "opinions.concluded", "disputes.found", "disputes.settled",
        ),
    ),
    ("民生实事", ("livelihood.chosen", "livelihood.completed")),
    ("经费和补贴", ("funds.appropriated", "funds.spent", "subsidies.payments", "subsidies.amount")),
)  # fmt: skip


def figure_rows() -> Iterator[str]:
    """Yield the pattern of each row; a register that was never kept gives 未登记, not 0."""
    yield "类别\t项目\t单位\t数量"
    for subject, codes in FIGURES_BY_SECTION:
        for figure in (BY_CODE[code] for code in codes):
            name = figure.name.replace("镇人大", "{$place}人大")
            yield f"{subject}\t{name}\t{figure.unit}\t<{{cell {figure.code}}}|未登记>"
