"""Build the unsaved database rows for a parsed row. Most registers need no special builder.

Most registers need only their declaration. A builder is listed here where one line gives several
rows, or creates something that other lines look up.
"""

from collections.abc import Callable

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.resolve.builders import (
    attendance,
    default,
    groups,
    households,
    roster,
)
from daibiao.office.importing.resolve.builders.common import ResolvedLine
from daibiao.office.importing.resolve.builders.events import build_activities, build_event_rows
from daibiao.records.catalogue import BY_SLUG, REGISTERS

Builder = Callable[[ResolvedLine], list[RowDraft]]

BUILDERS: dict[str, Builder] = {
    "deputies": roster.build_mandates,
    "mandate-changes": roster.build_mandate_changes,
    "districts": default.build_districts,
    "homes": default.build_homes,
    "groups": groups.build_groups,
    "households": households.build_households,
    "activities": build_activities,
    "attendance": attendance.build_attendance,
    "opinions": default.build_opinions,
    "suggestions": default.build_suggestions,
    "visits": households.build_visits,
    "assistance-plans": households.build_assistance_plans,
    "funds": default.build_funds,
    "subsidies": default.build_subsidies,
}
AFTER_REGISTER: dict[str, Callable[[ImportContext], list[RowDraft]]] = {
    "attendance": attendance.infer_attendance
}
ORDER: dict[str, int] = {
    register.slug: place
    for place, register in enumerate(
        sorted(REGISTERS, key=lambda register: register.import_hints.stage)
    )
}


def build(resolved: ResolvedLine) -> list[RowDraft]:
    """Return the draft database rows for one parsed spreadsheet row."""
    usual = build_event_rows if BY_SLUG[resolved.register].event_kind else default.build_default
    return BUILDERS.get(resolved.register, usual)(resolved)
