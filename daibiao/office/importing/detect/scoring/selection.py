"""Picks one of the shortlisted registers; the title decides a close call."""

import re
from typing import NamedTuple

from daibiao.office.importing.layouts.columns.match import RegisterMatch, is_signature_heading
from daibiao.office.parsing.schemas import RegisterSchema, register_schemas
from daibiao.office.parsing.subjects import registers_mentioned_in, registers_named_by
from daibiao.records.catalogue import BY_CODE, BY_SLUG

MIN_SCORE = 3.0
MIN_SCORE_IF_NAMED = 1.5  # a title that names the register may also supply missing fields
MAX_ALTERNATIVES = 3
TITLE_MARGIN = 2.0  # within this the title decides
SOLE_TITLE_MARGIN = 3.0
COMPLETE_MATCH_MARGIN = 4.0
MIN_COLUMNS = 4
TIE_MARGIN = 0.3  # within this nothing decides
DECISIVE_MARGIN = 5.0  # with this lead the headings overrule the title
MIN_ROSTER_DETAILS = 3  # columns, such as 性别, that a list of groups cannot store
_GROUP_ROLES = frozenset({"part", "leader", "vice"})
_PERSON_HEADING = re.compile(r"(?:代表|姓名)$")  # 领款代表 over names


class RegisterChoice(NamedTuple):
    """The register chosen for a table, and the `nearest` ones to offer as alternatives.

    `match` is None if no register fits, or if two tie (`even`).
    """

    match: RegisterMatch | None
    nearest: tuple[RegisterSchema, ...] = ()
    even: bool = False


def select_register(ranked: list[RegisterMatch], title: str, cell_hint: str) -> RegisterChoice:
    """Pick a table's register from the scored candidates, using the title in close calls.

    `cell_hint`, a word inferred from the cells, also breaks ties, but only the title excludes a
    register.
    """
    excluded = (
        set()
        if _is_clear_winner(ranked)
        else {BY_SLUG[s].import_hints.similar_register for s in registers_named_by(title)}
    )
    slugs = registers_named_by(f"{title} {cell_hint}")
    named_first = [kind for kind in register_schemas() if kind.slug in slugs] + [
        m.kind for m in ranked
    ]
    nearest = tuple(dict.fromkeys(named_first))[:MAX_ALTERNATIVES]
    eligible = [
        m
        for m in ranked
        if m.kind.slug not in excluded
        and _is_eligible(m, named=m.kind.slug in slugs)
        and has_enough_columns(m)
    ]
    if not eligible:
        return RegisterChoice(_far_ahead(ranked, slugs), nearest)
    eligible = _prefer_roster(eligible)
    names_one = len(registers_named_by(title)) == 1  # 视察登记表 names a single register
    near = [
        m
        for m in eligible
        if m.score > eligible[0].score - (SOLE_TITLE_MARGIN if names_one else TITLE_MARGIN)
    ]
    if eligible[0].contradicted or count_missing_fields(
        eligible[0]
    ):  # one that the title names may fit all of it
        near += [
            m for m in eligible if m not in near and not (m.contradicted or count_missing_fields(m))
        ]
    if names_one and eligible[0].kind.slug not in registers_mentioned_in(
        title
    ):  # 走访记录 that also lists opinions and their outcomes
        far = [
            m
            for m in eligible
            if m.kind.slug in registers_named_by(title) and not count_missing_fields(m)
        ]
        near += [
            m for m in far if m not in near and m.score > eligible[0].score - COMPLETE_MATCH_MARGIN
        ]
    near += [m for m in _named_and_sure(eligible, slugs) if m not in near]
    if named := [m for m in near if m.kind.slug in slugs]:
        return RegisterChoice(named[0], nearest)
    mentioned = [m for m in near if slugs and m.kind.slug in registers_mentioned_in(title)]
    if mentioned and not BY_SLUG[eligible[0].kind.slug].event_kind:
        return RegisterChoice(mentioned[0], nearest)
    if slugs and is_guesswork(eligible[0]):
        surer = [m for m in near if not (is_guesswork(m) or count_missing_fields(m))]
        return RegisterChoice(surer[0] if len(surer) == 1 else None, nearest)
    tied = _find_ties(near, eligible[0])
    if len(tied) > 1:
        even = tuple(m.kind for m in tied)
        return RegisterChoice(
            None, tuple(dict.fromkeys(even + nearest))[:MAX_ALTERNATIVES], even=True
        )
    return RegisterChoice(tied[0], nearest)


def _prefer_roster(eligible: list[RegisterMatch]) -> list[RegisterMatch]:
    """Return the candidates without the groups register if the table is really a roster.

    It is if it has several columns of deputies' details and none of group roles.
    """
    by_slug = {match.kind.slug: match for match in eligible}
    groups, roster = by_slug.get("groups"), by_slug.get("deputies")
    if groups is None or roster is None or not _GROUP_ROLES.isdisjoint(groups.columns):
        return eligible
    if len(roster.columns) - len(groups.columns) < MIN_ROSTER_DETAILS:
        return eligible
    return [match for match in eligible if match is not groups]


def _named_and_sure(eligible: list[RegisterMatch], slugs: frozenset[str]) -> list[RegisterMatch]:
    """Return the complete, guess-free candidates among `slugs`, if the best one is weak.

    Weak means that at least half of its columns were guessed; otherwise the list is empty.
    """
    if len(eligible[0].guessed) * 2 < len(eligible[0].columns):
        return []
    return [
        m for m in eligible if m.kind.slug in slugs and not (m.guessed or count_missing_fields(m))
    ]


def _find_ties(near: list[RegisterMatch], first: RegisterMatch) -> list[RegisterMatch]:
    """Return the matches still tied after preferring complete, dated and named ones."""
    complete = [
        m for m in near if m.score > first.score - TITLE_MARGIN and not count_missing_fields(m)
    ]
    first = complete[0] if count_missing_fields(first) and complete else first
    tied = [m for m in near if abs(m.score - first.score) < TIE_MARGIN]
    tied = [
        m for m in tied if not count_missing_fields(m)
    ] or tied  # of two the one that lacks nothing
    min_guessed = min(len(m.guessed) for m in tied)
    tied = [m for m in tied if len(m.guessed) <= min_guessed + 1]
    # a line with its own day tells what happened then, not who is on a list
    tied = [m for m in tied if m.kind.day in m.columns] or tied
    return [m for m in tied if _is_named_in_headings(m)] or tied


def _is_named_in_headings(matched: RegisterMatch) -> bool:
    """Whether a mapped column's heading mentions the register's subject."""
    return any(
        matched.kind.slug in registers_mentioned_in(h.text) for h in matched.headings.values()
    )


def _is_clear_winner(ranked: list[RegisterMatch]) -> bool:
    """Whether the best candidate maps every column without a guess and leads by far."""
    first, second = ranked[:2]
    is_complete = not (
        first.unknown_headings or first.guessed or first.contradicted or count_missing_fields(first)
    )
    return is_complete and first.score - second.score >= DECISIVE_MARGIN


def _far_ahead(ranked: list[RegisterMatch], named: frozenset[str]) -> RegisterMatch | None:
    """Return the best candidate if it is complete and far outscores all others, else None."""
    first, *others = ranked
    columns = [name for name in first.columns if not name.endswith("remark")]
    is_complete = len(columns) >= MIN_COLUMNS and not (
        count_missing_fields(first) or is_guesswork(first)
    )
    is_far = all(first.score - other.score >= SOLE_TITLE_MARGIN for other in others)
    may_be = first.score >= MIN_SCORE_IF_NAMED and named <= {first.kind.slug}
    return first if is_complete and is_far and may_be else None


def is_guesswork(matched: RegisterMatch) -> bool:
    """Whether all required fields were guessed from cells: too weak to overrule a title."""
    needed = {field.name for field in matched.kind.fields if field.required}
    named = {
        name for name in matched.guessed if _PERSON_HEADING.search(matched.headings[name].text)
    }
    return bool(needed) and needed <= {*matched.guessed} - named


def _is_eligible(matched: RegisterMatch, *, named: bool) -> bool:
    return matched.score >= MIN_SCORE or (
        named and matched.score + count_missing_fields(matched) >= MIN_SCORE_IF_NAMED
    )


def count_missing_fields(matched: RegisterMatch) -> int:
    """Return the number of required fields without a column.

    A group's name is exempt, since it may be in a row above its members.
    """
    register = BY_CODE[matched.kind.code]
    over = register.title if register.is_titled_by_section and "members" in matched.columns else ""
    return sum(
        field.required and field.name not in {*matched.columns, over}
        for field in matched.kind.fields
    )


def has_enough_columns(matched: RegisterMatch) -> bool:
    columns = [name for name in matched.columns if not name.endswith("remark")]
    return len(columns) >= (1 if matched.matrix or is_signed_roll(matched) else 2)


def is_signed_roll(matched: RegisterMatch) -> bool:
    """Whether an attendance list shows presence only by signatures beside the names."""
    of_people = BY_CODE[matched.kind.code].is_roll and "presence" not in matched.columns
    return (
        of_people and "person" in matched.columns and any(map(is_signature_heading, matched.rest))
    )
