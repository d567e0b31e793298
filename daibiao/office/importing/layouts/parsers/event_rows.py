"""Row rules that infer an event's type from its title, and read who attended."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib import amounts
from daibiao.lib.names import read_names, split_names
from daibiao.lib.rows import cell_at, word_at
from daibiao.lib.surnames import may_be_names
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.written_texts import ATTENDEES
from daibiao.office.parsing.cells import as_text
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import FROM_ANSWER, FROM_OTHER_CELLS
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.records.activities.event_types import (
    DISPUTE,
    EVENT_TYPES,
    MEDIATION,
    EventType,
    types_of_title,
)
from daibiao.records.activities.models.activities import REGISTER as ACTIVITIES
from daibiao.records.activities.models.activities import ActivityKind
from daibiao.records.catalogue import BY_CODE, BY_SLUG

EVENT_TYPE = "event_type"  # key of a line's facts: its `EventType`, or None if a cell has its kind
PARTICIPANTS = "participants"  # key of a line's facts: the words under 参加人员
RESIDENTS = "residents"  # key of a line's facts: those of a logged training who are no deputies
OTHERS = "干部|群众|[村居]民|列席|工作人员|[农植殖]户|[果菜茶]农|农民|家长"
ALL_DEPUTIES = re.compile(r"(?:全体|全部|所有)[镇乡]?(?:人大)?代表")
NO_KIND = "未分类"
TYPES_BY_NAME = {kind.name: kind for kind in (*EVENT_TYPES.values(), MEDIATION, DISPUTE)}
KIND_NAMES = (*TYPES_BY_NAME, NO_KIND)
_KIND = "kind"
_OWN_REGISTERS = frozenset({"sessions", "presidium-meetings", "receptions", "disputes"})
_VAGUE_KINDS = (ActivityKind.OTHER, ActivityKind.MEDIATION)
_COUNTED = re.compile(r"[^等]*\d\s*[余多]?[名人位]")  # 代表2名 names nobody, unlike 王一等2人
# 王一（村干部） may well be a deputy, unlike 水利站2人
_NO_DEPUTIES = re.compile(rf"[^（(等]*(?:{OTHERS}|(?<!联络)[站所办局院校]\d+[名人位])")
_PARTICIPANTS = re.compile(
    r"(?:参[加会与训]|出席|到[会场])的?(?:人大)?(?:代表|人员?)(?:名单|姓名)?"
)


class EventKindRule:
    """Infers an activity's type from its title, unless a type column gives a known one."""

    def __init__(self, match: RegisterMatch) -> None:
        self._match = match
        is_log = match.kind.code == ACTIVITIES.code and not match.matrix
        self.applies = is_log and ACTIVITIES.title in match.columns

    def title_of(self, row: Sequence[Any]) -> str:
        """Return the row's title, from which its type is inferred; "" if the type is given.

        The title is also the key under which a user's choice of type is stored.
        """
        word, title = self._word(row), word_at(row, self._match.columns[ACTIVITIES.title])
        codes = match_choice_codes("ActivityKind", word)
        # 会议, 接待 and 调解 are no kinds of activity: the title may name their own register.
        # But a mediation that has an organiser is an activity, since a dispute has none.
        organiser = self._match.columns.get("organiser")
        is_organised = organiser is not None and bool(word_at(row, organiser))
        vague = (ActivityKind.OTHER,) if is_organised else _VAGUE_KINDS
        if any(codes == (kind,) and word != kind.label for kind in vague):
            named = {kind.register for kind in types_of_title(title)}
            codes = () if named and named <= _OWN_REGISTERS else codes
        return "" if _KIND in self._match.constants or codes else title

    def _word(self, row: Sequence[Any]) -> str:
        return word_at(row, self._match.columns[_KIND]) if _KIND in self._match.columns else ""

    def types_of(self, row: Sequence[Any]) -> list[EventType]:
        """Return the row's event types, as the user chose or its words name; several if unclear."""
        title = self.title_of(row)
        if chosen := self._match.event_kinds.get(title):
            return [TYPES_BY_NAME[chosen]] if chosen in TYPES_BY_NAME else []
        word = self._word(row)
        is_vague = not word or match_choice_codes("ActivityKind", word)
        return types_of_title(title if is_vague else word) if title else []

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        types, is_chosen = self.types_of(row), self.title_of(row) in self._match.event_kinds
        line.facts[EVENT_TYPE] = types[0] if len(types) == 1 else None
        if len(types) == 1:
            origin = FROM_ANSWER if is_chosen else FROM_OTHER_CELLS
            flaws[:] = [flaw for flaw in flaws if flaw.field != _KIND]
            line.values.set(_KIND, types[0].activity_kind, origin)
            line.values.set_if_empty("local_kind", types[0].local_kind or None, origin)
        elif len({kind.activity_kind for kind in types}) > 1 and not self._word(row):
            names = tuple(dict.fromkeys(ActivityKind(kind.activity_kind).label for kind in types))
            message = f"名称里写了不止一类活动（{'、'.join(names)}），统计时算哪一类？"
            cell = line.cell(ACTIVITIES.title)
            line.doubt("kind_ambiguous", message, field=_KIND, cell=cell, choices=names)

    def register_of(self, row: Sequence[Any]) -> str:
        """Return the slug of the row's register; trainings and inspections stay in activities."""
        types = self.types_of(row)
        register = BY_SLUG[types[0].event_register] if len(types) == 1 else ACTIVITIES
        return ACTIVITIES.slug if register.general_register else register.slug


def participants_heading(match: RegisterMatch) -> ColumnHeading | None:
    """Return the column of participants (参加人员) if unmapped or read as a count, else None."""
    names = ("composition", BY_CODE[match.kind.code].head_count_field)
    headings = (*match.rest, *(match.headings[name] for name in names if name in match.headings))
    return next((h for h in headings if any(map(_PARTICIPANTS.fullmatch, h.spellings))), None)


class ParticipantsRule:
    """Records the names under 参加人员 as attendees; a complete list gives the headcount."""

    def __init__(self, match: RegisterMatch) -> None:
        self._count = BY_CODE[match.kind.code].import_hints.attendees_field
        self.heading = participants_heading(match) if self._count and not match.matrix else None
        self.applies = self.heading is not None
        self._is_count = self.heading == match.headings.get(self._count)

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        text = as_text(cell_at(row, self.heading.column)) if self.heading else ""
        line.facts[PARTICIPANTS] = text
        entries = split_names(text)
        others = [*filter(_NO_DEPUTIES.match, entries)]
        counted = [entry for entry in entries if entry not in others and _COUNTED.match(entry)]
        listed = "、".join(entry for entry in entries if entry not in (*others, *counted))
        came = [name.text for name in read_names(listed) if not name.stayed_away]
        if not came:
            return
        line.facts[ATTENDEES] = tuple(came)
        if "等" in listed or not may_be_names(came):
            return
        if self._is_count and (others or counted):  # its number is not that of the deputies
            flaws[:] = [flaw for flaw in flaws if flaw.field != self._count]
            line.values.remove(self._count)
            if counted:
                flaws.append(ValueFlaw(self._count, "not_a_number", text, len(came)))
        if not counted and all(flaw.field != self._count for flaw in flaws):
            line.values.set_if_empty(self._count, len(came), FROM_OTHER_CELLS)
        if others and line.values.get(self._count) == len(came):
            numbers = [number for entry in others for _, number in amounts.labelled(entry)]
            line.facts |= {PARTICIPANTS: listed, RESIDENTS: sum(numbers) or None}
