"""Offer to create the groups and electoral districts that a roster names, and the groups' homes."""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Any

from daibiao.core.people.models import GroupRole
from daibiao.core.people.models.groups import GroupPart
from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import District
from daibiao.lib import amounts
from daibiao.lib.cell_text import is_nothing
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy, TableGuess, guess_key
from daibiao.office.importing.resolve.builders.groups import BUILT_HOME_FACT
from daibiao.office.importing.resolve.builders.roster import (
    DISTRICT_FACT,
    GROUP_FACT,
    GROUP_PART_FACT,
    NamedDistrict,
)
from daibiao.office.importing.resolve.names import A_HOME
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding
from daibiao.office.parsing.lookups.groups import find_group
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.office.parsing.values import as_text
from daibiao.records.catalogue import BY_SLUG

CREATE_THEM = "建立并编入"
LEAVE_THEM = "不建立"
ARE_BUILT = "登记为已建"
NAMES_ONLY = "只记名称"
MAX_SEATS = 3  # 选举法 25
MAX_NAMED = 3
_VILLAGE = "person__village"
_POST = "person__post"
DISTRICT_HEADINGS = ("选区", "选区名称")
_NUMBERED = re.compile(r"第?([\d一二三四五六七八九十]+)选区")
# A whole clause of the remark: 村民小组组长 and 原组长 lead no group of deputies.
_LEADS = re.compile(
    r"(?:^|[，,；;、。\s])(?:现任|兼任?|任)?(?:本|小|代表小)?组?(副?)组长(?=$|[，,；;、。\s])"
)


@dataclass
class RosterOffer:
    """An offer to create groups, districts or homes; `facts` is what it adds, by row number."""

    guess: TableGuess
    facts: dict[int, dict[str, Any]]


def find_offers(
    page: ImportPage, context: ImportContext, uploaded: Collection[ImportPage]
) -> Iterator[RosterOffer]:
    """Yield offers to create the groups, districts or homes a table names, unless `uploaded`."""
    if _pages_of("groups", [page]) and not (context.has_homes or _pages_of("homes", uploaded)):
        yield from _homes(page)
    if not _pages_of("deputies", [page]):
        return
    lines = [line for line in page.lines if line.standing is LineStanding.CONFIRMED]
    groups = [line for group_page in _pages_of("groups", uploaded) for line in group_page.lines]
    if not any(line.values.get("members") or line.values.get("member") for line in groups):
        yield from _groups(page, lines, context, groups)
    if not _pages_of("districts", uploaded):
        yield from _districts(page, lines, context)


def _pages_of(slug: str, pages: Collection[ImportPage]) -> list[ImportPage]:
    return [page for page in pages if page.register == BY_SLUG[slug].code]


def _homes(page: ImportPage) -> Iterator[RosterOffer]:
    """Yield an offer to record the groups' meeting places as built deputies' homes.

    A home known only by its name counts in no statistic.
    """
    lines = (line for line in page.lines if line.standing is LineStanding.CONFIRMED)
    named = [(line, as_text(line.values.get("home"))) for line in lines]
    named = [(line, name) for line, name in named if A_HOME.fullmatch(name)]
    if names := [*dict.fromkeys(name for _, name in named)]:
        guess = TableGuess(
            GuessKind.HOMES,
            guess_key(GuessKind.HOMES, sorted(names)),
            f"小组的活动场所写了{_listed(names)}：登记为已建的代表之家吗？只记名称的，不计入个数",
            (ARE_BUILT, NAMES_ONLY),
            named[0][0].cell("home"),
            holds=False,
        )
        yield RosterOffer(guess, {line.row: {BUILT_HOME_FACT: True} for line, _ in named})


def _groups(
    page: ImportPage, lines: list[ImportLine], context: ImportContext, table: list[ImportLine]
) -> Iterator[RosterOffer]:
    """Yield an offer to put a roster's deputies into the groups that it names.

    `table` has the rows of the uploaded group tables, which list no members.
    """
    named = [(line, text) for line in lines if (text := as_text(line.values.get("group")))]
    roles = GroupRole.objects.filter(group__township=context.township)
    held = defaultdict[str, list[GroupRole]](list)
    for role in roles.select_related("person") if named else ():
        held[role.person.name].append(role)
    leaders = {(name, _group_of(line)) for line in table for name in _leaders_of(line)}
    in_table = _names_in_table(named, table)
    rows = {}
    for line, text in named:
        person, group = _name_of(line), in_table.get(plain(text), text)
        # Who leads a group gets that role from its table, and no second one as a member.
        is_news = not is_nothing(text) and (person, group) not in leaders
        if is_news and _is_new_membership(group, held[person], context):
            rows[line.row] = group
    if names := [*dict.fromkeys(rows.values())]:
        new = sum(not context.knows_group(name) for name in {*names} - {*in_table.values()})
        created = f"建立{new}个小组，" if new else ""
        remarks = {line.row: _remark_of(page, line, text) for line, text in named}
        parts, note = _leading_parts(rows, remarks, context, {group for _, group in leaders})
        guess = TableGuess(
            GuessKind.GROUPS,
            guess_key(GuessKind.GROUPS, sorted(names)),
            f"名册写了{_listed(names)}：{created}把{len(rows)}名代表编入小组吗？"
            f"{note}不建立的，这一列不保存",
            (CREATE_THEM, LEAVE_THEM),
            named[0][0].cell("group"),
            holds=False,
        )
        moves = any(held[_name_of(line)] for line, _ in named if line.row in rows)
        if not (moves and new):  # a new name may be a stored group's other name
            guess.evidence = "名册里写明了各人的小组"
        if not new and (moves or table):
            guess.answer, guess.settled_by = CREATE_THEM, SettledBy.DEFAULT
        facts: dict[int, dict[str, Any]] = {row: {GROUP_FACT: name} for row, name in rows.items()}
        for row, part in parts.items():
            facts[row][GROUP_PART_FACT] = part
        yield RosterOffer(guess, facts)


def _is_new_membership(text: str, roles: list[GroupRole], context: ImportContext) -> bool:
    """Whether a roster cell names one group that the deputy has never belonged to.

    False if the deputy joined a group after the import's year: an old roster moves nobody back.
    """
    group = find_group(text, context.groups.values())
    is_known = any(group and role.group_id == group.pk for role in roles)
    is_older = any(role.since and role.since > context.period.last for role in roles)
    return not (is_known or is_older or (roles and "、" in text))


def _remark_of(page: ImportPage, line: ImportLine, group: str) -> str:
    """Return a roster row's remark and post, with its own group's name as 本组 (this group)."""
    notes = [as_text(line.values.get("remark"))]
    if "组" in page.headings.get(_POST, ""):  # 组内职务; under 职务, 组长 may be a village's
        notes.append(as_text(line.values.get(_POST)))
    return "；".join(notes).replace(f"{group.removesuffix('组')}组", "本组")


def _leading_parts(
    groups: dict[int, str], remarks: dict[int, str], context: ImportContext, led: Collection[str]
) -> tuple[dict[int, GroupPart], str]:
    """Return the 组长 and 副组长 roles in the remarks by row, and a note for the question.

    Nobody is made the leader of a group that has one, stored or in an uploaded table (`led`), or
    for which the remarks name two.
    """
    matches = {row: match for row in groups if (match := _LEADS.search(remarks[row]))}
    parts = {
        row: GroupPart.VICE if match[1] else GroupPart.LEADER for row, match in matches.items()
    }
    named = Counter(groups[row] for row, part in parts.items() if part is GroupPart.LEADER)
    unclear = [
        name for name, count in named.items() if count > 1 or name in led or _is_led(name, context)
    ]
    parts = {
        row: part
        for row, part in parts.items()
        if part is GroupPart.VICE or groups[row] not in unclear
    }
    note = f"备注里的{len(parts)}名组长、副组长一并登记。" if parts else ""
    if unclear:
        note += f"{_listed(unclear)}的组长不止一人，备注里的先登记为组员，请到“代表小组”核对。"
    return parts, note


def _is_led(name: str, context: ImportContext) -> bool:
    group = find_group(name, context.groups.values())
    if group is None or group.pk is None:
        return False
    return GroupRole.objects.filter(group=group, part=GroupPart.LEADER, left=False).exists()


def _names_in_table(named: list[tuple[ImportLine, str]], table: list[ImportLine]) -> dict[str, str]:
    """Map the roster's spellings of group names to the names in the uploaded group table.

    A group whose name the roster lacks is matched by where the roster lists its leader.
    """
    names = {plain(name): name for line in table if (name := _group_of(line))}
    written = {_name_of(line): plain(text) for line, text in named if not is_nothing(text)}
    for line in table:
        name = _group_of(line)
        if name and line.standing is LineStanding.CONFIRMED and plain(name) not in written.values():
            for leader in _leaders_of(line):
                if leader in written:
                    names.setdefault(written[leader], name)
    return names


def _group_of(line: ImportLine) -> str:
    return as_text(line.values.get("name"))


def _leaders_of(line: ImportLine) -> Iterator[str]:
    for column in ("leader", "vice"):
        value = line.values.get(column) or ()
        for name in value if type(value) is tuple else (value,):
            yield str(getattr(name, "text", name))


def _districts(
    page: ImportPage, lines: list[ImportLine], context: ImportContext
) -> Iterator[RosterOffer]:
    rows: dict[str, list[int]] = defaultdict(list)
    for line in lines:
        levels = line.values.get("level") or (context.level,)
        if Level.TOWNSHIP in levels and (name := _district_of(page, line)):
            rows[name].append(line.row)
    if not rows or District.objects.filter(township=context.township).exists():
        return
    sentence = f"名册写了{_listed([*rows])}：建立{len(rows)}个选区，应选名额按名册的人数登记吗？"
    if crowded := sum(len(deputies) > MAX_SEATS for deputies in rows.values()):
        sentence = (
            f"名册写了{_listed([*rows])}：建立{len(rows)}个选区吗？"
            f"其中{crowded}个的代表多于{MAX_SEATS}名，而一个选区最多选{MAX_SEATS}名："
            f"应选名额先记{MAX_SEATS}名，写入后请到“选区登记”核对、更正"
        )
    guess = TableGuess(
        GuessKind.DISTRICTS,
        guess_key(GuessKind.DISTRICTS, sorted(rows)),
        sentence,
        (CREATE_THEM, LEAVE_THEM),
        f"A{min(map(min, rows.values()))}",
        holds=False,
    )
    numbers = [int(amounts.read_text(m[1]).value or 0) for m in map(_NUMBERED.search, rows) if m]
    if len({*numbers} - {0}) < len(rows):
        numbers = list(range(1, len(rows) + 1))
    facts = {
        row: {DISTRICT_FACT: NamedDistrict(name, number, min(len(rows[name]), MAX_SEATS))}
        for name, number in zip(rows, numbers, strict=True)
        for row in rows[name]
    }
    yield RosterOffer(guess, facts)


def _district_of(page: ImportPage, line: ImportLine) -> str:
    """Return the text in a roster row's column of electoral districts (选区)."""
    cells = [
        (heading, text) for heading, _, text in (c.partition("：") for c in line.unmapped_cells)
    ]
    cells.append((page.headings.get(_VILLAGE, "").strip(), as_text(line.values.get(_VILLAGE))))
    return next((text for name, text in cells if name.endswith(DISTRICT_HEADINGS)), "")


def _name_of(line: ImportLine) -> str:
    name = line.values.get("person__name")
    return str(getattr(name, "text", name))


def _listed(names: list[str]) -> str:
    return "、".join(names[:MAX_NAMED]) + ("等" if names[MAX_NAMED:] else "")
