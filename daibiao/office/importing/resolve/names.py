"""Look up the persons, villages, homes and offices that a row names; ask about unclear ones."""

import re
from collections.abc import Callable, Iterable
from functools import lru_cache

from daibiao.core.places.models import Home, Village
from daibiao.core.registers.columns import Column, Kind, fill_implied_values
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.resolve.builders.common import ResolvedLine
from daibiao.office.importing.resolve.lookup import REMARKS, LookupResult
from daibiao.office.importing.resolve.misspellings import is_another_name
from daibiao.office.importing.resolve.people import find_person, find_persons
from daibiao.office.importing.resolve.remark_facts import add_facts
from daibiao.office.parsing.lines import ImportLine, LineProblem, LineStanding, ProblemSeverity
from daibiao.office.parsing.lookups.villages import core
from daibiao.office.parsing.undated_steps import STATES_ITS_STAGE, states_last_step
from daibiao.office.parsing.values import as_text, first_of
from daibiao.records.catalogue import BY_CODE

STANDINGS = {
    LineStanding.CONFIRMED: Standing.CONFIRMED,
    LineStanding.PLANNED: Standing.PLANNED,
    LineStanding.DRAFT: Standing.PLANNED,
    LineStanding.POSTPONED: Standing.POSTPONED,
    LineStanding.CANCELLED: Standing.CANCELLED,
    LineStanding.RETURNED: Standing.CANCELLED,
    LineStanding.VOID: Standing.VOID,
    LineStanding.ENDED: Standing.CONFIRMED,
}
OTHER_SPELLING = "unit_spelling"
Resolver = Callable[[LookupResult, Column], None]
A_HOME = re.compile(r"[^、，；和及（(]{1,20}(?:之家|联络站|工作站|代表活动室|活动室)")
_A_HOME_BEGINS = re.compile(
    r"(?:支付|[为给付购]|用于)?+((?!(?:人大)?代表之家)[^、，；和及（(拨买]{1,12}?(?:之家|联络站|工作站))"
)


_TAKES_PLACE = frozenset({"heard_on", "held_on", "visited_on"})


def resolve(
    context: ImportContext, line: ImportLine, source: LineAddress, *, by_name: bool = False
) -> tuple[ResolvedLine, list[LineProblem]]:
    """Return the row with its people, villages, homes and units looked up, and any questions.

    With `by_name` every person named is accepted as a deputy, because there is no roster yet.
    """
    register, columns, remark = reference_columns(line.register)
    by_name, slug = by_name or context.takes_names, register.slug
    lookup = LookupResult(context, line, source, slug, line.values.as_dict(), by_name=by_name)
    for name, column, look_up in columns:
        if lookup.values.get(name) is not None:
            look_up(lookup, column)
        elif column.import_hints.home_named_in:
            _resolve_home_from_text(lookup, column)
    if register.event_kind:
        _check_event(lookup)
    elif _standing(register, line) is Standing.CONFIRMED:
        _ask_about_future_date(lookup, register)
    if lookup.lost or lookup.unmatched or line.remark_cells:
        _keep_in_remark(lookup, remark)
    if slug in context.stages and register.day not in line.columns:
        lookup.facts["undated"] = True
    if states_last_step(line):
        lookup.facts[STATES_ITS_STAGE] = True
    fill_implied_values(_implied_columns(line.register), lookup.values)
    standing = _standing(register, line)
    resolved = ResolvedLine(
        context, slug, source, lookup.values, standing, lookup.facts, bool(lookup.lost)
    )
    resolved.origin = line.values.origin
    add_facts(resolved, line.facts)
    return resolved, lookup.problems


def _standing(register: Register, line: ImportLine) -> Standing:
    """Return the status, such as confirmed or cancelled, with which a row is stored.

    Only what takes place on a day can be postponed; any other postponed row is stored as confirmed.
    """
    takes_place = register.event_kind or register.day in _TAKES_PLACE
    takes_longer = line.standing is LineStanding.POSTPONED and not takes_place
    return Standing.CONFIRMED if takes_longer else STANDINGS[line.standing]


def _check_event(lookup: LookupResult) -> None:
    if not lookup.context.has_homes:
        _create_home_from_place(lookup)
    if lookup.line.standing is LineStanding.CONFIRMED:
        _note_future_event(lookup)


def _ask_about_future_date(lookup: LookupResult, register: Register) -> None:
    """Add a question if the row is dated in the future; usually the import's year is wrong."""
    day = first_of(lookup.values.get(register.day))
    if day is None or day <= lookup.context.today or register.is_roll:
        return
    if all(problem.field != register.day for problem in lookup.line.problems):
        message = "这个日期还没到，请核对日期和导入的年度；照原样登记的，到那一天才计入统计"
        lookup.add_problem(ProblemSeverity.DOUBTFUL, "future_date", message, register.day)


def _note_future_event(lookup: LookupResult) -> None:
    held_on = lookup.values.get("event__held_on")
    days = map(first_of, held_on if isinstance(held_on, tuple) else (held_on,))
    ahead = [day for day in days if day is not None and day > lookup.context.today]
    if ahead:
        message = f"{ahead[0]:%Y-%m-%d}还没到，先记为计划；办过以后再导入一次，就计入统计"
        lookup.add_problem(ProblemSeverity.REPAIRED, "not_yet", message, "event__held_on")


@lru_cache(maxsize=64)
def _implied_columns(code: str) -> tuple[Column, ...]:
    return tuple(column for column in BY_CODE[code].columns if column.implied_by)


@lru_cache(maxsize=64)
def reference_columns(code: str) -> tuple[Register, tuple[tuple[str, Column, Resolver], ...], str]:
    """Return the register, its reference columns with their resolvers, and its remark field.

    Villages come first, because they help to distinguish homes and persons.
    """
    register = BY_CODE[code]
    columns = [
        c for c in register.columns if c.kind in RESOLVERS and not c.import_hints.stored_as_text
    ]
    columns.sort(key=lambda column: list(RESOLVERS).index(column.kind))
    remark = next((c.field for c in register.columns if c.field in REMARKS), "")
    return register, tuple((c.field, c, RESOLVERS[c.kind]) for c in columns), remark


def _keep_in_remark(lookup: LookupResult, name: str) -> None:
    """Append the text that no field can hold to the remark."""
    parts = [
        as_text(lookup.values.get(name)),
        *lookup.lost,
        *lookup.unmatched,
        *lookup.line.remark_cells,
    ]
    # The rows of one record repeat a cell that is merged over them.
    lookup.values[name] = "；".join(dict.fromkeys(part for part in parts if part))


def _resolve_village(lookup: LookupResult, column: Column) -> None:
    name, text = column.field, as_text(lookup.line.values[column.field])
    match = lookup.context.villages.find(text)
    lookup.values[name] = match.village
    if match.repaired and match.village and is_another_name(core(text), core(match.village.name)):
        lookup.values[name] = None
        lookup.unmatched.append(f"{column.heading}：{text}")
        message = f"{column.heading}“{text}”不在本乡镇的村里，是不是“{match.village.name}”？"
        advice = {"suggestion": match.village.name, "written": text}
        lookup.add_problem(ProblemSeverity.DOUBTFUL, "village_unclear", message, name, **advice)
    elif match.repaired and match.village:
        message = f"“{text}”应为“{match.village.name}”，已按此登记"
        lookup.add_problem(
            ProblemSeverity.REPAIRED, "village_typo", message, name, suggestion=match.village.name
        )
    elif match.several:
        _ask_village(lookup, column, text, match.several)
    elif match.village is None and text:
        lookup.unmatched.append(f"{column.heading}：{text}")
        message = f"{column.heading}“{text}”不在本乡镇的村里，这一栏先空着，原文留在备注里"
        lookup.add_problem(
            ProblemSeverity.REPAIRED, "village_unknown", message, column.field, written=text
        )


def _ask_village(
    lookup: LookupResult, column: Column, text: str, several: Iterable[Village]
) -> None:
    names = [village.name for village in several]
    in_remark = [n for n in names if n in lookup.remark or n.removesuffix("村") in lookup.remark]
    mentioned = [n for n in names if n in _other_cells_text(lookup, column.field)]
    likely, evidence = None, None
    if len(in_remark) == 1:
        likely, evidence = in_remark[0], f"备注：{lookup.remark.strip()}"
    elif len(mentioned) == 1:
        likely, evidence = mentioned[0], f"本行其他栏写的是{mentioned[0]}"
    lookup.add_problem(
        ProblemSeverity.DOUBTFUL,
        "village_ambiguous",
        f"{column.heading}“{text}”可能是{'或'.join(names)}，请确定是哪个村",
        column.field,
        suggestion=likely,
        evidence=evidence,
        choices=tuple(names),
    )


def _other_cells_text(lookup: LookupResult, besides: str) -> str:
    return " ".join(as_text(v) for n, v in lookup.line.values.items() if n != besides)


def _resolve_villages(lookup: LookupResult, column: Column) -> None:
    value = lookup.line.values[column.field]
    texts = value if isinstance(value, tuple | list) else re.split(r"[、,，;；\s]+", str(value))
    villages = [lookup.context.villages.find(as_text(text)).village for text in texts if text]
    lookup.values["villages"] = [village for village in villages if village is not None]


def _resolve_home(lookup: LookupResult, column: Column) -> None:
    text = as_text(lookup.line.values[column.field])
    homes = lookup.context.homes
    if column.field == "event__home" and text == lookup.values.get("event__place"):
        lookup.values[column.field] = homes.of_village(text) or homes.as_place(text)
        return
    home = homes.find(text)
    if home is None and column.field != "event__home":
        home = _create_placeholder_home(lookup, column.field, text)
    lookup.values[column.field] = home
    if home is None:
        lookup.values.pop(column.field)
        if column.required:
            message = f"{column.heading}“{text}”不在代表之家台账中，请核对名称，或先登记代表之家"
            lookup.add_problem(ProblemSeverity.DOUBTFUL, "home_unknown", message, column.field)
            return
        if column.field == "event__home":
            lookup.values.setdefault("event__place", text)  # two of them on one day are two
            if lookup.context.has_homes and A_HOME.fullmatch(text):
                message = f"“{text}”不在代表之家台账中，请核对；照原样登记的，记为站外"
                advice = {"written": text, "suggestion": text}
                lookup.add_problem(
                    ProblemSeverity.DOUBTFUL, "home_unknown", message, column.field, **advice
                )
        lookup.lost.append(f"{column.heading}：{text}")


def _create_home_from_place(lookup: LookupResult) -> None:
    """While no homes are registered, create a placeholder for a place named like one."""
    for name in ("event__home", "event__place"):
        text = as_text(lookup.line.values.get(name))
        if lookup.context.homes.find(text) is None:
            _create_placeholder_home(lookup, name, text)


def _create_placeholder_home(lookup: LookupResult, name: str, text: str) -> Home | None:
    if lookup.context.has_homes or not A_HOME.fullmatch(text):
        return None
    message = f"本乡镇还没有代表之家台账，“{text}”先按名称登记；导入台账后自动对上"
    lookup.add_problem(ProblemSeverity.REPAIRED, "home_by_name", message, name)
    return lookup.context.home_by_name(text)


def _resolve_home_from_text(lookup: LookupResult, column: Column) -> None:
    """Find the deputies' home that is named in the stated purpose of a payment."""
    name = column.field
    match = _A_HOME_BEGINS.match(as_text(lookup.line.values.get(column.import_hints.home_named_in)))
    if match is None or lookup.values.get(name) is not None or name in lookup.line.columns:
        return
    if home := lookup.context.homes.find(match[1]) or _create_placeholder_home(
        lookup, name, match[1]
    ):
        lookup.values[name] = home


def _resolve_unit(lookup: LookupResult, column: Column) -> None:
    text, units = as_text(lookup.line.values[column.field]), lookup.context.units
    unit = units.find(text)
    if unit is not None and not unit.pk and unit.name != text:
        message = f"“{text}”和“{unit.name}”是同一个单位吗？照原样登记的，记为两个单位"
        advice = {"suggestion": unit.name, "written": text, "evidence": "表里两种写法都有"}
        lookup.add_problem(
            ProblemSeverity.DOUBTFUL, OTHER_SPELLING, message, column.field, **advice
        )
    if unit is None and (unit := units.find_abbreviated(text)):
        message = f"“{text}”按“{unit.name}”登记；若是另一个单位，请先在设置里添加"
        lookup.add_problem(ProblemSeverity.REPAIRED, "short_name", message, column.field)
    if unit is None and text:
        unit = lookup.context.add_unit(text)
    lookup.values[column.field] = unit


RESOLVERS: dict[Kind, Resolver] = {
    Kind.VILLAGE: _resolve_village,
    Kind.VILLAGES: _resolve_villages,
    Kind.HOME: _resolve_home,
    Kind.PERSON: find_person,
    Kind.PERSONS: find_persons,
    Kind.UNIT: _resolve_unit,
}
