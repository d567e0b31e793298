"""Build persons and their mandates from a roster, one mandate for each congress level named."""

import re
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from daibiao.core.people.models import Group, GroupRole, Mandate, MandateChange, Person
from daibiao.core.people.models.groups import GroupPart
from daibiao.core.people.models.mandates import Sex
from daibiao.core.places.models import District
from daibiao.lib.date_ranges import Month
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.resolve.builders.common import (
    ResolvedLine,
    build_linked_row,
    field_values,
)
from daibiao.office.importing.resolve.builders.seats import draft_seat
from daibiao.office.parsing.choice_matching import parse_congress_levels as levels_in
from daibiao.office.parsing.lines import ImportPage, Name
from daibiao.office.parsing.lookups.groups import find_group
from daibiao.office.parsing.origins import FROM_TITLE
from daibiao.office.parsing.values import first_of

_SEX = re.compile(r"(?<![^，,、；;\s])[男女](?![^，,、；;\s])")  # 谭凤霞（女，苗族）
_ETHNICITY = re.compile(r"(?<![^，,、；;\s])[一-鿿]{1,4}族(?![^，,、；;\s])")
_ALSO_DEPUTY = re.compile(
    r"(?<![不再])(?:兼任?|同时(?:是|为|担任)|也是|又是)(?:现任)?"
    r"((?:[省市州县区镇乡]级?[、和及]?)+)(?:人大)?代表(?!：[否无不×✘])"
)
_NOT_DEPUTY = re.compile(r"不(?:是|兼|担任|再是)((?:[省市州县区镇乡]级?[、和及]?)+)(?:人大)?代表")


_BARE_LEVEL = re.compile(
    r"(?:^|[，,；;。、/\s])((?:[省市州县区]级?[、和及]?)+)(?:人大)?代表(?=$|[，,；;。、/\s])"
)

# Facts of a line: the group and the district that are to be created from it, and the part there.
GROUP_FACT = "new_group"
GROUP_PART_FACT = "new_group_part"
DISTRICT_FACT = "new_district"


class NamedDistrict(NamedTuple):
    name: str
    number: int
    seats: int


def build_mandates(resolved: ResolvedLine) -> list[RowDraft]:
    person, draft = _draft_person(resolved)
    levels = resolved.get("level") or ()
    levels = (levels,) if isinstance(levels, str) else levels
    if levels and (
        also := _ALSO_DEPUTY.search(resolved.text("remark"))
    ):  # 兼县人大代表 is a second seat
        more = [level for level in levels_in(also[1]) if not _is_seated(resolved, person, level)]
        levels = tuple(dict.fromkeys((*levels, *more)))
    # 只是县代表，不是乡代表
    if len(levels) > 1 and (denied := _NOT_DEPUTY.search(resolved.text("remark"))):
        levels = tuple(level for level in levels if level not in levels_in(denied[1]))
    seats = (_build_mandate(resolved, person, level) for level in levels)
    mandates = [draft for seat in seats for draft in draft_seat(resolved, seat)]
    return [draft, *mandates, *_draft_group(resolved, person), *_draft_district(resolved, person)]


def _draft_group(resolved: ResolvedLine, person: Person) -> Iterator[RowDraft]:
    if name := resolved.facts.get(GROUP_FACT):
        groups = resolved.context.groups
        group = find_group(name, groups.values())
        if group is None:
            group = groups[name] = Group(township=resolved.context.township, name=name)
            yield resolved.draft(group)
        part = resolved.facts.get(GROUP_PART_FACT, GroupPart.MEMBER)
        yield resolved.draft(GroupRole(group=group, person=person, part=part))


def _draft_district(resolved: ResolvedLine, person: Person) -> Iterator[RowDraft]:
    named, context = resolved.facts.get(DISTRICT_FACT), resolved.context
    if named is None:
        return
    draft = context.districts.get(named.number)
    if draft is None:
        row = District(
            township=context.township, number=named.number, seats=named.seats, remark=named.name
        )
        draft = context.districts[named.number] = resolved.draft(row)
        draft.many["villages"] = context.villages.named_in(named.name)
        yield draft
    context.elected.append((draft, (person,)))


def level_in_remark(remark: str) -> tuple[str, ...]:
    """Return the congress levels that a remark gives as a bare phrase, such as 县代表."""
    return tuple(level for named in _BARE_LEVEL.findall(remark) for level in levels_in(named))


def levels_listed(pages: Iterable[ImportPage]) -> frozenset[str]:
    """Return the congress levels that have a whole table in this import, titled 县代表 or so."""
    first = (next(page.lines, None) for page in pages if "level" not in page.headings)
    return frozenset(level for line in first if line for level in line.values.get("level") or ())


def _draft_person(resolved: ResolvedLine) -> tuple[Person, RowDraft]:
    values = field_values(resolved, Person, "person__")
    name = resolved.get("person__name")
    values["name"] = name.text if isinstance(name, Name) else str(name)
    # （女） after a name overrides 未注明者均为男性 above the table
    from_title = resolved.origin("person__sex") is FROM_TITLE
    may_override = from_title or not values.get("sex")
    if isinstance(name, Name) and may_override and (sex := _SEX.search(name.note)):
        values["sex"] = Sex.FEMALE if sex[0] == "女" else Sex.MALE
    if isinstance(name, Name) and (ethnicity := _ETHNICITY.search(name.note)):
        values.setdefault("ethnicity", ethnicity[0])
    people = resolved.context.people
    resolved.context.has_roster = True
    row = Person(township=resolved.context.township, **values)
    known = next(iter(people.meant_by(row)), None)
    if known is None and (pk := resolved.corrected(row)):
        known = resolved.context.person(pk)
        people.add_alias(row.name, known)
    draft = resolved.draft(row, known)
    person = known or row
    if known is None:
        people.add(row)
    people.join(person, resolved.text("group"))
    return person, draft


def _is_seated(resolved: ResolvedLine, person: Person, level: str) -> bool:
    """Whether another table of the import already gives the person a mandate at this level."""
    if level in resolved.context.listed:
        return True
    seats = resolved.context.seats.values() if level == resolved.context.level else ()
    return any(seated is person for seated, *_ in seats)


def _build_mandate(resolved: ResolvedLine, person: Person, level: str) -> Mandate:
    values = field_values(resolved, Mandate)
    ended = resolved.facts.get("ended_on")
    if ended is not None:
        resolved.context.ended.append((person, resolved.source))
    return Mandate(
        **values
        | {
            "person": person,
            "level": level,
            "standing": resolved.standing,
            "ended_on": ended.last if isinstance(ended, Month) else first_of(ended),
            "end_month_only": isinstance(ended, Month) or None,
            "end_reason": resolved.facts.get("end_reason", ""),
            "by_election": bool(resolved.facts.get("by_election")),
        }
    )


def build_mandate_changes(resolved: ResolvedLine) -> list[RowDraft]:
    """Return drafts of the change and, if the roster omits the deputy, of the ended mandate."""
    change: Any = build_linked_row(resolved, MandateChange)
    deputy = resolved.get("deputy")
    if not any(person is deputy for person in resolved.context.left):
        return [resolved.draft(change)]
    seat = Mandate(
        person=deputy,
        level=change.level,
        ended_on=change.seat_ends_on,
        end_month_only=change.is_known_by_month or None,
        end_reason=change.reason,
        standing=resolved.standing,
    )
    return [resolved.draft(seat), resolved.draft(change)]
