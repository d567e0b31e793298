"""Find the further registers that a table also fills, such as the groups in a roster."""

from collections.abc import Iterator, Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.rows import cell_at, word_at
from daibiao.office.importing.detect.logs import detect_log
from daibiao.office.importing.detect.scoring.matching import match_as
from daibiao.office.importing.execute.pages import PageBuilder
from daibiao.office.importing.layouts.columns.headcounts import headcount_page
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.event_rows import participants_heading
from daibiao.office.importing.layouts.splitters.logbook import OPINIONS
from daibiao.office.importing.layouts.splitters.selection import (
    ACTIVITIES,
    SESSIONS,
    TITLE,
    is_session,
)
from daibiao.office.importing.plan.model import RelatedPlan, SentenceSplit
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.headings import ColumnHeading, heading_parts
from daibiao.office.parsing.lookups.events import is_congress
from daibiao.office.parsing.schemas import fields_named, schemas_by_code
from daibiao.office.parsing.subjects import registers_named_by
from daibiao.office.parsing.yes_or_no import SECRET
from daibiao.records.catalogue import BY_SLUG, EVENT_REGISTERS, REGISTERS

ROSTER = "G01"
GROUPS = "G06"
MIN_KIND_ROWS = 3
MAX_KINDS = 8
MIN_NAMED_SHARE = 0.8
_VISIT_FIELDS = {
    "visited_on": "received_on",
    "head": "speaker",
    "deputy": "deputy",
    "village": "village",
}
_KIND = "kind"
_TOPIC_FIELDS = ("topic", "topics")
_DISSOLVED = "dissolved_on"
_PARTY_REGISTER = "party-support"  # the meetings of the party's committee, whatever they are called
_MIXED = frozenset(register.slug for register in REGISTERS if register.import_hints.shares_sheet)


def detect_related(builder: PageBuilder) -> Iterator[tuple[RelatedPlan, RegisterMatch]]:
    """Yield (plan without columns, column mapping) for each other register the table fills."""
    primary, headings, rows = builder.match(), builder.parts[0].headings, builder.place.body
    names = {heading.column: name for name, heading in builder.columns.items()}
    if log := detect_log(primary, headings, rows, builder.table.name):
        yield RelatedPlan(log[0].kind.code, log[1]), log[0]
        return
    if raised := _problems_raised_at_visits(primary, headings, rows):
        yield RelatedPlan(OPINIONS, "named"), raised
        return
    column, registers = _registers_by_word(primary, rows)
    for code in sorted(registers.keys() - {primary.kind.code}):
        plan = RelatedPlan(code, "moved", column=names[column], words=sorted(registers[code]))
        match = match_as(schemas_by_code()[code], headings, rows)
        yield plan, _with_topics(match, builder.plan.splits)
    if registers:
        return
    if code := _other_events(builder, primary, rows):
        other = match_as(schemas_by_code()[code], headings, rows)
        yield RelatedPlan(code, "by_title"), _share_columns(primary, other)
    for match, words in embedded_registers(primary, headings, rows):
        plan = RelatedPlan(match.kind.code, "copied" if words else "named", words=sorted(words))
        plan.column = names[primary.columns[_KIND]] if words else ""
        fields = [name for name, at in match.columns.items() if names[at] == plan.column]
        plan.word_field = fields[0] if len(fields) > 1 else ""
        yield plan, match


def _with_topics(match: RegisterMatch, splits: Sequence[SentenceSplit]) -> RegisterMatch:
    """Map a column of what was discussed to a meeting's topics; return the column mapping."""
    field = next((field for field in match.open if field.name in _TOPIC_FIELDS), None)
    if field is None:
        return match
    # Splitting its sentences for the table's own register may have renamed it to 备注.
    renamed = any(split.rest_is_remark and _asks_for_topics(split.column) for split in splits)
    for name, heading in [*match.headings.items()]:
        is_both = name == "decision" and _asks_for_topics(heading.text)  # 说了啥，定了啥
        if is_both or (renamed and name.endswith("remark")):
            match.find(field, match.free(name))
            return match
    if unread := next((h for h in match.rest if _asks_for_topics(h.text)), None):
        match.find(field, unread)
    return match


def _asks_for_topics(heading: str) -> bool:
    words = (word for part in heading_parts(heading) for word in ColumnHeading(0, part).spellings)
    return any("topics" in fields_named(word) for word in words)


def _problems_raised_at_visits(
    visits: RegisterMatch, headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]]
) -> RegisterMatch | None:
    """Return a mapping of a household-visit table's columns to the opinions register.

    Returns None unless it has a column of problems raised and one of their handling status.
    """
    if visits.kind.slug != "visits" or visits.matrix or "head" not in visits.columns:
        return None
    opinions = RegisterMatch(schemas_by_code()[OPINIONS])
    own = {visits.columns.get(name) for name in _VISIT_FIELDS}
    for field in opinions.kind.fields:
        if field.name in ("content", "result"):
            named = (h for h in headings if h.column not in own and field.words & {*h.spellings})
            if heading := next(named, None):
                opinions.assign(field, heading, 0.0)
    if len(opinions.columns) < 2:
        return None
    states = words_under(rows, opinions.columns["result"])
    if not any(match_choice_codes("Result", word) for word in states):
        return None
    for name, other in _VISIT_FIELDS.items():
        if name in visits.headings and (target := opinions.kind.field(other)):
            opinions.assign(target, visits.headings[name], 0.0)
    secrecy = match_as(opinions.kind, headings, rows).headings.get(SECRET)
    if secrecy and (secret := opinions.kind.field(SECRET)):
        opinions.assign(secret, secrecy, 0.0)
    return opinions


def _other_events(
    builder: PageBuilder, primary: RegisterMatch, rows: Sequence[Sequence[Any]]
) -> str:
    """Return the other register's code if a list mixes sessions and activities, else ""."""
    if primary.kind.code not in (SESSIONS, ACTIVITIES) or TITLE not in primary.columns:
        return ""
    at = primary.columns[TITLE]
    titles = [str(row[at]) for row in rows if cell_at(row, at) not in ("", None)]
    if primary.kind.code == SESSIONS:
        return ACTIVITIES if len(titles) > 2 * sum(map(is_session, titles)) + 1 else ""
    is_roll = any(map(is_congress, titles)) and headcount_page(
        builder.page(primary), primary, builder.place.sheet.rows, builder.table.name
    )
    return SESSIONS if is_roll else ""


def _registers_by_word(
    match: RegisterMatch, rows: Sequence[Sequence[Any]]
) -> tuple[int, dict[str, frozenset[str]]]:
    """Return the column that names each row's register, and its words by register code.

    Return (-1, {}) if all rows belong to the matched register.
    """
    if match.kind.slug not in _MIXED - {_PARTY_REGISTER} or match.matrix:
        return -1, {}
    for heading in (*match.headings.values(), *match.rest):
        words = words_under(rows, heading.column)
        if len(words) < MIN_KIND_ROWS or len(set(words)) > min(MAX_KINDS, len(words) - 1):
            continue
        words_by_slug: dict[str, set[str]] = {}
        for word in set(words):
            slugs = {"sessions"} if is_congress(word) else registers_named_by(word) & _MIXED
            words_by_slug.setdefault(min(slugs) if len(slugs) == 1 else "", set()).add(word)
        unnamed = sum(words.count(word) for word in words_by_slug.pop("", ()))
        # The headings of a diary of meetings may fit these two, though it lists neither.
        is_named = match.kind.slug in words_by_slug or match.kind.code in (SESSIONS, ACTIVITIES)
        if len(words_by_slug) > 1 and is_named and unnamed <= (1 - MIN_NAMED_SHARE) * len(words):
            return heading.column, {BY_SLUG[s].code: frozenset(w) for s, w in words_by_slug.items()}
    return -1, {}


def words_under(rows: Sequence[Sequence[Any]], column: int) -> list[str]:
    """Return the non-empty words of a column, with repeats."""
    return [word for row in rows if (word := word_at(row, column))]


def _share_columns(match: RegisterMatch, secondary: RegisterMatch) -> RegisterMatch:
    """Add to the mapping `secondary` the shared columns, such as the date, found by `match`."""
    for name, heading in match.headings.items():
        field = secondary.kind.field(name)
        if field is not None and name not in secondary.columns:
            secondary.assign(field, heading, 0.0)
            secondary.rest = [other for other in secondary.rest if other.column != heading.column]
    return secondary


def embedded_registers(
    outer: RegisterMatch,
    headings: Sequence[ColumnHeading],
    rows: Sequence[Sequence[Any]],
) -> Iterator[tuple[RegisterMatch, frozenset[str]]]:
    """Yield the column mapping of each other register that some of the rows also belong to.

    Examples are groups in a roster and inspections in an activity log. Each comes with the words in
    the type column that select its rows; empty if that column does not select them.
    """
    if outer.matrix:
        return
    if outer.kind.code == ROSTER and "group" in outer.columns:
        groups = _without_mandate_end(
            _without_guesses(match_as(schemas_by_code()[GROUPS], headings, rows), outer)
        )
        if groups.columns.get("part", -1) not in {-1, *outer.columns.values()}:
            yield groups, frozenset()
    field = outer.kind.field(_KIND)
    if field is None or _KIND not in outer.columns:
        return
    words_there = words_under(rows, outer.columns[_KIND])
    for register in EVENT_REGISTERS.values():
        if register.general_register and register.general_register.slug == outer.kind.slug:
            words = {
                word
                for word in words_there
                if match_choice_codes(field.choices, word) == (register.general_register.kind,)
            }
            secondary = (
                match_as(schemas_by_code()[register.code], headings, rows) if words else None
            )
            match = _without_guesses(secondary, outer) if secondary else None
            if (
                match
                and _reads_more_columns(match, outer)
                and not any(f.required for f in match.open)
            ):
                _assign_kind_column(match, outer.headings[_KIND], words)
                yield match, frozenset(words)


def _without_guesses(match: RegisterMatch, outer: RegisterMatch) -> RegisterMatch:
    """Unassign the guessed columns that `outer` already uses (出生年月); return `match`."""
    taken = {*outer.columns.values()}
    for name in [name for name in match.guessed if match.columns.get(name) in taken]:
        match.free(name)
    return match


def _without_mandate_end(groups: RegisterMatch) -> RegisterMatch:
    """Unassign 终止日 as a group's end date, since in a roster it ends a deputy's mandate."""
    if _DISSOLVED in groups.columns and "组" not in groups.headings[_DISSOLVED].text:
        groups.free(_DISSOLVED)
    return groups


def _reads_more_columns(match: RegisterMatch, outer: RegisterMatch) -> bool:
    people = participants_heading(outer)  # a row rule reads it
    read = {*outer.columns.values(), *([people.column] if people else [])}
    return bool({*match.columns.values()} - read)


def _assign_kind_column(match: RegisterMatch, heading: ColumnHeading, words: set[str]) -> None:
    """Map the type column to the first unmapped choice field that accepts all of `words`."""
    for field in match.open:
        if field.kind is Kind.CHOICE and all(
            match_choice_codes(field.choices, word) for word in words
        ):
            match.assign(field, heading, 0.0)
            return
