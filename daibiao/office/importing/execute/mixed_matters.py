"""Send each row of a table that is titled as both opinions and disputes to its own register."""

import re
from collections.abc import Iterator
from functools import partial

from daibiao.lib.rows import word_at
from daibiao.office.importing.execute.pages import PageBuilder
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.splitters.selection import SelectedLines
from daibiao.office.parsing.lines import ImportLine, ImportPage, RowKind
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.office.parsing.schemas import register_schema
from daibiao.records.catalogue import BY_SLUG

RULE = "matter_kinds"
OPINIONS, DISPUTES = "opinions", "disputes"
# The fields of an opinion that a dispute has under another name.
_AS_DISPUTE = {
    "received_on": "found_on",
    "speaker": "parties",
    "content": "facts",
    "deputy": "deputies",
    "result": "outcome",
}
_AS_OPINION = {dispute: opinion for opinion, dispute in _AS_DISPUTE.items()}
_COMMON_FIELDS = ("village", "remark")
_NAMES_OPINIONS = re.compile("意见|反映|诉求|来访")
_NAMES_DISPUTES = re.compile("纠纷|矛盾|调解")
_IS_DISPUTE = re.compile("纠纷|矛盾|争[议执吵]|调[解处]|和[好解]")


def sort_matters(
    builder: PageBuilder, page: ImportPage, own: RegisterMatch
) -> Iterator[ImportPage]:
    """Split a table titled as both opinions and disputes between the two registers.

    Yields a page of the other register's rows, and removes them from `page`.
    """
    slug, title = own.kind.slug, builder.table.name
    is_mixed = _NAMES_OPINIONS.search(title) and _NAMES_DISPUTES.search(title)
    if not (is_mixed and slug in {OPINIONS, DISPUTES} and builder.rules.allows(RULE)):
        return
    other = DISPUTES if slug == OPINIONS else OPINIONS
    telling = [
        own.columns[n] for n in ("content", "result", "facts", "outcome") if n in own.columns
    ]
    leaving = set()
    for number in range(builder.place.header.row + 1, builder.place.end + 1):
        text = " ".join(word_at(builder.place.sheet.rows[number - 1], at) for at in telling).strip()
        is_data = page.kinds.get(number, RowKind.DATA) is RowKind.DATA
        if text and is_data and bool(_IS_DISPUTE.search(text)) == (other == DISPUTES):
            leaving.add(number)
    if not leaving or len(builder.parts) > 1 or own.matrix:
        return

    def leaves(line: ImportLine) -> bool:
        return line.row in leaving

    builder.rules.use(RULE)
    match = _match_for(other, own)
    match.enforce = (
        partial(_keep_speaker, builder) if other == OPINIONS else builder.choices.keep_remarks
    )
    moved = builder.page(match)
    moved.source, moved.unread = SelectedLines(moved.source, leaves), []
    moved.why = f"写的是{BY_SLUG[other].label}的行，登记到“{BY_SLUG[other].name}”"
    page.source = SelectedLines(page.source, leaves, wanted=False)
    yield moved


def _match_for(slug: str, own: RegisterMatch) -> RegisterMatch:
    """Return the columns remapped between opinions and disputes; the rest go to the remark."""
    match = RegisterMatch(register_schema(BY_SLUG[slug].code), rest=[*own.rest], rules=own.rules)
    names = {name: name for name in _COMMON_FIELDS} | (
        _AS_DISPUTE if slug == DISPUTES else _AS_OPINION
    )
    for name, heading in own.headings.items():
        if field := match.kind.field(names.get(name, "")):
            match.assign(field, heading, 0.0)
        else:
            match.rest.append(heading)
    # 反映人 is no column of a dispute, but it is an opinion's own.
    by_heading = {column.heading: column.field for column in BY_SLUG[slug].columns}
    for heading in [*match.rest]:
        field = match.kind.field(by_heading.get(heading.spellings[-1], ""))
        if field and field.name not in match.columns:
            match.rest.remove(heading)
            match.assign(field, heading, 0.0)
    return match


def _keep_speaker(builder: PageBuilder, line: ImportLine, columns: dict[str, int]) -> None:
    """Keep a moved row's remark-only cells, but store 反映人 as the opinion's speaker.

    A table of disputes sends 反映人 to the remark, whereas an opinion must be able to mask the
    name.
    """
    builder.choices.keep_remarks(line, columns)
    heading = BY_SLUG[OPINIONS].column("speaker").heading
    if "speaker" not in columns and (name := builder.choices.withheld_remarks(line).get(heading)):
        line.values.set("speaker", name, WHOLE_CELL)
        line.unmapped_cells = tuple(c for c in line.unmapped_cells if c != f"{heading}：{name}")
