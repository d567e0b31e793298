"""Find the other uploaded files that are needed to preview one corrected file."""

from collections.abc import Collection

from daibiao.office.importing.layouts.legends.code_tables import may_define_codes
from daibiao.office.importing.models import ImportJob
from daibiao.office.importing.resolve.remark_facts import ROSTER_SLUG
from daibiao.records.catalogue import BY_CODE

# These registers may hold the same event, and their figures count each other's rows.
SHARING_EVENTS = frozenset({"activities", "trainings", "inspections"})


def files_to_preview(job: ImportJob, file: str) -> set[str]:
    """Return `file` and the uploaded files needed to preview it; all if it has the roster."""
    names = {name for name, *_ in job.files}
    tables = job.sheets.filter(round=job.round, register__in=BY_CODE)
    slugs = {(name, BY_CODE[code].slug) for name, code in tables.values_list("file", "register")}

    def files_with(wanted: Collection[str]) -> set[str]:
        return {name for name, slug in slugs if slug in wanted}

    if (file, ROSTER_SLUG) in slugs:
        return names
    own = {slug for name, slug in slugs if name == file}  # the year's figures count them all
    needed = {file, *files_with({ROSTER_SLUG, *own}), *filter(may_define_codes, names)}
    if own & SHARING_EVENTS:
        needed |= files_with(SHARING_EVENTS)
    return needed
