"""Build deputies' groups from a table with one row per group or one row per member."""

import re
from collections.abc import Iterator
from typing import Any

from daibiao.core.people.models import Group, GroupRole, Person
from daibiao.core.people.models.groups import GroupPart
from daibiao.core.places.models import Home, HomeState
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.resolve.builders.common import ResolvedLine, field_values
from daibiao.office.parsing.lookups.groups import find_group
from daibiao.office.parsing.values import first_of

_ABOUT_GROUP = re.compile(r"[本该此]组|小组已?(?:撤|并|解散)")
BUILT_HOME_FACT = "built_home"  # key of a line's facts: a user has said that its home is built
COLUMNS = (("leader", GroupPart.LEADER), ("vice", GroupPart.VICE), ("members", GroupPart.MEMBER))


def build_groups(resolved: ResolvedLine) -> list[RowDraft]:
    group, draft = _draft_group(resolved)
    roles = [resolved.draft(GroupRole(group=group, **role)) for role in _roles(resolved)]
    if BUILT_HOME_FACT in resolved.facts and (home := resolved.get("home")):
        built = Home(township=home.township, name=home.name, state=HomeState.BUILT)
        return [draft, *roles, resolved.draft(built, home, fills=True)]
    return [draft, *roles]


def _draft_group(resolved: ResolvedLine) -> tuple[Group, RowDraft]:
    one_member = resolved.get("member") is not None
    values = field_values(resolved, Group)
    values["area"] = "、".join(str(village) for village in resolved.get("villages", ()))
    if not one_member:
        values["standing"] = resolved.standing
    else:
        values.pop("remark", None)
        if "dissolved" in resolved.facts and _ABOUT_GROUP.search(resolved.text("remark")):
            values["dissolved_on"] = first_of(resolved.facts["dissolved"])
            values["standing"] = resolved.standing if values["dissolved_on"] else Standing.CANCELLED
    groups = resolved.context.groups
    known = groups.get(values["name"]) or find_group(values["name"], groups.values())
    if known is not None and len(values["name"]) < len(known.name):
        values["name"] = known.name
    row = Group(township=resolved.context.township, **values)
    if known is None and (pk := resolved.corrected(row)):
        known = resolved.context.groups[row.name] = Group.objects.get(pk=pk)
    draft = resolved.draft(row, known, fills=one_member)
    if resolved.get("villages"):
        draft.many["villages"] = resolved.get("villages")
    if known is None:
        resolved.context.groups[row.name] = row
    return known or row, draft


def _roles(resolved: ResolvedLine) -> Iterator[dict[str, Any]]:
    if (member := resolved.get("member")) is not None:
        gone = resolved.standing != Standing.CONFIRMED or bool(resolved.facts.get("ended"))
        role = {"person": member, "part": _part_of(resolved, member), "left": gone}
        since, until = (first_of(resolved.get(f"member_{name}")) for name in ("since", "until"))
        until = until or first_of(resolved.facts.get("ended_on"))
        if since:
            role |= {"since": since}
        yield role | ({"until": until, "left": True} if until else {})
        return
    named: set[int] = set()
    for column, usual in COLUMNS:
        part = _part_of_members(resolved) if column == "members" else usual
        for person in _persons(resolved.get(column)):
            # who leads is a member too: one role each, the higher one
            if part is GroupPart.MEMBER and id(person) in named:
                continue
            named.add(id(person))
            yield {"person": person, "part": part, "left": _has_left(resolved, column, person)}


def _part_of_members(resolved: ResolvedLine) -> Any:
    """Return the role in their group of the members that a row lists.

    A role written beside one name applies, but not one in a title over leaders and members.
    """
    names_leaders = resolved.get("leader") or resolved.get("vice")
    if names_leaders and len(_persons(resolved.get("members"))) > 1:
        return GroupPart.MEMBER
    return resolved.get("part") or GroupPart.MEMBER


def _part_of(resolved: ResolvedLine, member: Person) -> Any:
    """Return a member's role in the group, from the row or from its section title."""
    over = (
        part for name, part in COLUMNS[:2] if any(p is member for p in _persons(resolved.get(name)))
    )
    return next(over, None) or resolved.get("part") or GroupPart.MEMBER


def _persons(value: Any) -> list[Person]:
    if value is None:
        return []
    return list(value) if isinstance(value, tuple | list) else [value]


def _has_left(resolved: ResolvedLine, column: str, person: Person) -> bool:
    return id(person) in resolved.facts.get("left", ())
