"""Small row rules that derive a field from a name list, a title or a number."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib.rows import cell_at
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.tables.clock_times import hours_after_day
from daibiao.office.importing.layouts.tables.title_kinds import IN_SESSION
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.document_numbers import was_submitted_in_session
from daibiao.office.parsing.lines import ImportLine, Name
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.time_slots import parse_slot
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.values import as_text

_MEDIATORS = "mediators"
_DEPUTIES = "deputies"
_TITLE = r"(?:[市县区镇乡]级?)?(?:人大)?代表"
_BETWEEN = r"(?:^|[、，,；;/\s])"
# 村民代表 and 当事人代表 sit in no congress
_A_DEPUTY = re.compile(
    rf"{_BETWEEN}(?:{_TITLE}[:：\s]?([一-鿿]{{2,4}})"
    rf"|([一-鿿]{{2,4}}?)(?:{_TITLE}|\s?[（(](?:[^）)]*[、，,])?{_TITLE}(?:[、，,][^）)]*)?[）)]))"
    r"(?=$|[、，,；;/\s])"
)

_LEAD_UNIT = "lead_unit"
_ASSIST_UNIT = "assist_unit"
_UNITS_BEFORE_ROLES = re.compile(
    r"(.{2,30}?)\s?[（(]?(?:主办|牵头)[）)]?[、，,；;\s]*(.{2,40}?)\s?[（(]?(?:[协会]办|配合)[）)]?"
)
_ROLES_BEFORE_UNITS = re.compile(
    r"主办(?:单位)?[:：]\s?(.{2,30}?)[、，,；;\s]*[协会]办(?:单位)?[:：]\s?(.{2,40})"
)

_MEMBERS = "members"
_LEADER = "leader"
_VICE = "vice"

_EVENT_TITLE = "event__title"
_PLACES = ("event__place", "event__home")
_LEADING_PLACE = re.compile(
    r"^[在到于](.{2,16}?(?:之家|联络站|工作站|村委会?|村部|会议室|礼堂|广场|活动室|小学|中学|学校|基地|合作社))"
    r"(?=[学教讲办开培宣看听帮座召组举])"
)


class MediatorRule:
    """Finds the deputies among a dispute's mediators, by the title written with their names."""

    def __init__(self, match: RegisterMatch) -> None:
        self.column = match.columns.get(_MEDIATORS, -1)
        self.applies = self.column >= 0 and match.kind.field(_DEPUTIES) is not None

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        """Fill in the record's deputies if it has none; they remain mediators too."""
        if line.values.get(_DEPUTIES) or self.column >= len(row):
            return
        names = (before or behind for before, behind in _A_DEPUTY.findall(str(row[self.column])))
        if deputies := tuple(Name(name) for name in names if may_be_a_name(name)):
            line.values.set(_DEPUTIES, deputies, WHOLE_CELL)


class UnitRoleRule:
    """Splits a cell that names both a suggestion's lead and assisting offices into two fields."""

    def __init__(self, match: RegisterMatch) -> None:
        self.applies = _LEAD_UNIT in match.columns and _ASSIST_UNIT not in match.columns

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        text = as_text(line.values.get(_LEAD_UNIT))
        units = _UNITS_BEFORE_ROLES.fullmatch(text) or _ROLES_BEFORE_UNITS.fullmatch(text)
        if units:
            line.values.set(_LEAD_UNIT, units[1], WHOLE_CELL)
            line.values.set(_ASSIST_UNIT, units[2], WHOLE_CELL)


class MemberRoleRule:
    """Reads a group's leaders from notes in its member list, if they have no column."""

    def __init__(self, match: RegisterMatch) -> None:
        role_columns = {_LEADER, _VICE} & match.columns.keys()
        self.applies = (
            _MEMBERS in match.columns and match.kind.field(_LEADER) is not None and not role_columns
        )

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        """Fill in the leader and vice leaders; they remain members too."""
        names = line.values.get(_MEMBERS)
        parts: dict[str, list[Name]] = {_LEADER: [], _VICE: []}
        if isinstance(names, tuple):
            for name in names:
                codes = (
                    match_choice_codes("GroupPart", name.note)
                    if isinstance(name, Name) and name.note
                    else ()
                )
                if len(codes) == 1 and codes[0] in parts:
                    parts[codes[0]].append(Name(name.text))
        if len(parts[_LEADER]) == 1:
            line.values.set(_LEADER, parts[_LEADER][0], WHOLE_CELL)
        if parts[_VICE]:
            line.values.set(_VICE, tuple(parts[_VICE]), WHOLE_CELL)


class SessionNumberRule:
    """Sets from a suggestion's number (闭01) whether it was submitted during a session."""

    def __init__(self, match: RegisterMatch) -> None:
        self.applies = match.kind.field(IN_SESSION) is not None

    def read(self, line: ImportLine, _row: object, _flaws: object) -> None:
        number = line.values.get("number")
        at_session = None if number is None else was_submitted_in_session(number)
        if at_session is not None:
            line.values.set(IN_SESSION, at_session, WHOLE_CELL)


class HoursBesideDayRule:
    """Fills an event's hours from the time of day beside its date: 6月10日上午.

    The hours tell receptions apart, and say for how long any event is paid. A single time, such as
    a visitor's 9:15, goes to a reception's remark.
    """

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        self.is_reception = match.kind.slug == "receptions"
        self.field = "hours" if self.is_reception else "event__hours"
        self.column = match.columns.get(match.kind.day, -1)
        self.above: tuple[Any, str] = (None, "")  # the last day that was written, and its time
        self.applies = (
            match.kind.field(self.field) is not None
            and self.column >= 0
            and any(hours_after_day(str(cell)) for cell in body.column(self.column))
        )

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        cell, day = str(cell_at(row, self.column)), line.values.get("event__held_on")
        hours = hours_after_day(cell)
        if not (hours or any(map(str.isdigit, cell))) and day == self.above[0]:
            hours = self.above[1]  # a merged cell, or 同上
        self.above = (day, hours)
        if parse_slot(hours) and self.field not in line.values:
            line.values.set(self.field, hours, WHOLE_CELL)
        elif self.is_reception and hours and hours not in as_text(line.values.get(self.field)):
            line.unmapped_cells += (f"时段：{hours}",)


class PlaceInTitleRule:
    """Reads an event's place from the start of its title, if the place has no column."""

    def __init__(self, match: RegisterMatch) -> None:
        self.applies = _EVENT_TITLE in match.columns and not any(
            n in match.columns for n in _PLACES
        )

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        match = _LEADING_PLACE.match(as_text(line.values.get(_EVENT_TITLE)))
        if match:
            line.values.set_if_empty("event__place", match[1], part_of(match.string))
