"""Find the deputy whom a row names; without a roster, people are identified by name alone."""

import re
from typing import Any

from daibiao.core.people.models import Person
from daibiao.core.places.models import Village
from daibiao.core.registers.columns import Column
from daibiao.lib.names import read_name
from daibiao.lib.surnames import SURNAMES, sounds_like_a_name
from daibiao.office.importing.layouts.parsers.name_columns import is_name_shaped
from daibiao.office.importing.resolve.builders.common import OTHERS
from daibiao.office.importing.resolve.builders.roster import GROUP_FACT
from daibiao.office.importing.resolve.lookup import LookupResult
from daibiao.office.importing.resolve.misspellings import is_another_name
from daibiao.office.importing.resolve.remark_facts import ROSTER_SLUG
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.departed_people import DIED
from daibiao.office.parsing.lines import NAME_COLUMNS_FACT, Name, ProblemSeverity
from daibiao.office.parsing.lookups.groups import group_core
from daibiao.office.parsing.lookups.people import NOBODY, FoundPerson, PersonHints
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.values import as_text
from daibiao.records.catalogue import BY_SLUG, REGISTERS
from daibiao.records.events.models import UNNAMED

BY_NAME = "先按姓名登记"
NO_DEPUTY = "不是代表，姓名记入备注"
GROUP_FIELDS = ("member", "leader")
ROSTER_VILLAGE = "person__village"
IDENTIFYING_FIELDS = ("phone", "id_number", "birth", "sex")
_OWN_VILLAGE = {
    register.slug: column.field
    for register in REGISTERS
    for column in register.columns
    if column.import_hints.from_person
}
PLACES = ("event__place", "event__home", "home", "village", "address")
_GONE = re.compile(
    rf"(已|现|后)?.{{0,2}}({DIED}|调离|调走|迁出|迁走|辞职|离任|退出|终止|离职|已故|不再)"
)
ON_DUTY = ("on_duty",)  # whose turn it was, whether they came or not
_HEADS = re.compile(r"(\d+)人")
_RESIDENCE_HEADING = re.compile(r"(?:村组?|选区|社区|村居|村（居）|村（社区）)$")
_NO_DEPUTY = re.compile(
    r"(?:不是|并非|非|不属于?|不算|不当)(?:本[乡镇届])?(?:[镇乡县市区])?(?:人大)?代表(?!团|之家|建议|提)"
    r"|(?:不具[有备]?|没有?|无)(?:人大)?代表(?:身份|资格)"
)
MAX_NAME_LENGTH = 3
_SOMEBODY_ELSE = re.compile(r"[代替原非和与及之的]$|[村区]$")  # a village tells namesakes apart
_FORMER = re.compile(r"^(原|前任?|曾任)")


def find_person(lookup: LookupResult, column: Column) -> None:
    value = lookup.line.values[column.field]
    if (
        isinstance(value, Name)
        and value.note == UNNAMED
        and (heads := _HEADS.fullmatch(value.text))
    ):
        lookup.values["heads"] = int(heads[1])
        del lookup.values[column.field]
        return
    if lookup.slug == ROSTER_SLUG:
        _check_roster_namesakes(lookup, column, _as_name(value))
        _compare_with_roster(lookup, column, _as_name(value))
        return
    if isinstance(value, tuple | list) and not isinstance(value, Name):
        if column.import_hints.allows_several:
            find_persons(lookup, column)
            return
        value, *others = value
        if column.import_hints.overflow_field:  # looked up when its turn comes
            listed = lookup.values.get(column.import_hints.overflow_field) or ()
            listed = (listed,) if isinstance(listed, str | Name) else listed
            lookup.values[column.import_hints.overflow_field], others = (*others, *listed), []
        if (
            column.field in BY_SLUG[lookup.slug].import_hints.identity
            and BY_SLUG[lookup.slug].event_kind
        ):
            persons = [_resolve_name(lookup, column, _as_name(other)) for other in others]
            lookup.facts[OTHERS] = (
                column.field,
                [person for person in persons if person is not None],
            )
            others = [
                other for other, person in zip(others, persons, strict=True) if person is None
            ]
        lookup.lost += [f"{column.heading}还有：{as_text(_as_name(other))}" for other in others]
    name = _as_name(value)
    if column.import_hints.overflow_field and name.note.startswith("等"):
        lookup.lost.append(f"{column.heading}：{name.text}{name.note}")  # the others are unnamed
    person = _resolve_name(lookup, column, name)
    lookup.values[column.field] = person
    if person is None:
        lookup.values.pop(column.field)


def _may_be_one_group(one: str, other: str) -> bool:
    return one in other or other in one or group_core(one) == group_core(other)


def _compare_with_roster(lookup: LookupResult, column: Column, name: Name) -> None:
    """Check a roster row against the known deputy of that name, and fill in a missing level.

    Adds a notice if the row names another group, or will be stored as a namesake.
    """
    context, village = lookup.context, lookup.values.get(ROSTER_VILLAGE)
    found = context.people.only(name.text)
    if found is None or (person := found.person) is None:
        return
    if not lookup.values.get("level") and context.mandates.get(
        (context.uid(person), context.level)
    ):
        lookup.values["level"] = (context.level.value,)
    group = plain(as_text(lookup.values.get("group")))
    if person.pk and group and GROUP_FACT not in lookup.line.facts:
        joined = person.group_roles.values_list("group__name", flat=True)
        if joined and not any(_may_be_one_group(plain(title), group) for title in joined):
            message = f"{person}已编在其他小组，“所在小组”没有写入；调整小组请到名册里修改"
            lookup.add_problem(ProblemSeverity.REPAIRED, "not_read", message, "group")
    details = {name: as_text(lookup.values.get(f"person__{name}")) for name in IDENTIFYING_FIELDS}
    is_another = not context.people.meant_by(Person(name=name.text, village=village, **details))
    if person.pk and is_another and lookup.source not in context.paired_lines:
        message = (
            f"名册里已有{describe_person(person)}，这一行的所在村、性别或出生年月不同，"
            "将登记为同名的另一位代表；是同一人的，请先改成一致"
        )
        lookup.add_problem(ProblemSeverity.REPAIRED, "new_namesake", message, column.field)


def _check_roster_namesakes(lookup: LookupResult, column: Column, name: Name) -> None:
    """Ask who is meant if a roster line without a village fits two deputies."""
    village = lookup.values.get(ROSTER_VILLAGE)
    if village is None and name.note:
        village = lookup.values[ROSTER_VILLAGE] = lookup.context.villages.find(name.note).village
    if village is not None or not lookup.context.people.has_namesakes(name.text):
        return
    details = {name: as_text(lookup.values.get(f"person__{name}")) for name in IDENTIFYING_FIELDS}
    several = lookup.context.people.meant_by(Person(name=name.text, **details))
    if len(several) > 1:
        _ask_person(lookup, column, name, FoundPerson(several=several))


def find_persons(lookup: LookupResult, column: Column) -> None:
    value = lookup.values[column.field]
    names = map(_as_name, (value,) if isinstance(value, str | Name) else value)
    persons = [_resolve_name(lookup, column, name) for name in names if _counts_in(column, name)]
    unique = {id(person): person for person in persons if person is not None}
    lookup.values[column.field] = tuple(unique.values())


def _counts_in(column: Column, name: Name) -> bool:
    """Return False if a name's note says absent; a group's member may well work elsewhere."""
    if column.lists_attendees:
        return not name.stayed_away
    return column.field in ON_DUTY or not name.is_absent


def _as_name(value: Any) -> Name:
    if isinstance(value, Name):
        return value
    read = read_name(str(value))
    return Name(read.text, read.note) if read else Name(str(value))


def _resolve_name(lookup: LookupResult, column: Column, name: Name) -> Person | None:
    if not lookup.context.has_roster and _is_a_name(lookup, column, name):
        _take_role_from_note(lookup, name)
        return _resolve_without_roster(lookup, column, name)
    if name.text in lookup.context.awaited and not lookup.context.people.is_known(name.text):
        _report_not_found(lookup, column, name)  # and neither a misspelling nor a former deputy
        return None
    match = _match_name(lookup, column, name)
    if (
        match.person is not None
        and match.repaired
        and is_another_name(name.text, match.person.name)
    ):
        message = f"{column.heading}“{name.text}”不在代表名册中，是不是“{match.person.name}”？"
        advice = {"suggestion": _name_with_village(match.person), "written": name.text}
        lookup.add_problem(
            ProblemSeverity.DOUBTFUL, "deputy_name_unclear", message, column.field, **advice
        )
        lookup.lost.append(f"{column.heading}：{as_text(name)}（名册中没有）")
        return None
    if match.person is not None and match.repaired:
        message = f"名册中没有“{name.text}”，与“{match.person.name}”只差一字，已按此登记"
        right = match.person.name
        lookup.add_problem(
            ProblemSeverity.REPAIRED, "deputy_name_typo", message, column.field, suggestion=right
        )
    elif match.several:
        _ask_person(lookup, column, name, match)
    elif (
        match is NOBODY
        and column.import_hints.allows_former_deputy
        and _is_a_name(lookup, column, name)
    ):
        message = f"现任名册中没有{column.heading}“{name.text}”，按原代表登记"
        lookup.add_problem(ProblemSeverity.REPAIRED, "former_deputy", message, column.field)
        return lookup.context.former(name.text)
    elif match is NOBODY:
        _report_not_found(lookup, column, name)
    _take_role_from_note(lookup, name)
    if match.person is not None and _is_gone(name.note):
        lookup.facts.setdefault("left", set()).add(id(match.person))
    return match.person


def _is_gone(note: str) -> bool:
    return bool(note and _GONE.search(note) and not _FORMER.match(note))


def _match_name(lookup: LookupResult, column: Column, name: Name) -> FoundPerson:
    people = lookup.context.people
    exactly = people.only(name.text) or _match_name_with_village(lookup, name.text)
    match = exactly or people.find(_without_post(lookup, name.text), _hints(lookup, name))
    # 邓成友 has left, and 邓成贵 sits there still
    # whom the remark calls no deputy is none, however near the name comes to that of one
    is_other = column.import_hints.allows_former_deputy or bool(_NO_DEPUTY.search(lookup.remark))
    return NOBODY if match.repaired and is_other else match


def _without_post(lookup: LookupResult, text: str) -> str:
    """Return the roster name that ends the text (镇中心小学教师孙桂兰), or else the text."""
    for length in range(len(text) - 2, 1, -1):
        post, name = text[:-length], text[-length:]
        is_post = len(post) > 1 and post[-1] not in SURNAMES and not _SOMEBODY_ELSE.search(post)
        if is_post and lookup.context.people.is_known(name):
            return name
    return text


def _match_name_with_village(lookup: LookupResult, text: str) -> FoundPerson | None:
    """Return the person meant by a name written together with a village, or None."""
    name, _, place = text.partition("-")
    if place and lookup.context.people.is_known(name):
        named_village = lookup.context.villages.find(place).village
        found = lookup.context.people.find(
            name, PersonHints(own=(named_village,) if named_village else ())
        )
        return found if found.person is not None else None
    for at in range(len(text) - MAX_NAME_LENGTH, len(text) - 1):
        if at > 1 and lookup.context.people.is_known(text[at:]):
            village = lookup.context.villages.find(text[:at]).village
            if village is None:
                return None
            person_match = lookup.context.people.find(text[at:], PersonHints(own=(village,)))
            return person_match if person_match.person is not None else None
    return None


def _is_a_name(lookup: LookupResult, column: Column, name: Name) -> bool:
    if sounds_like_a_name(name.text):
        return True
    return column.field in lookup.line.facts.get(NAME_COLUMNS_FACT, ()) and is_name_shaped(
        name.text
    )


def _take_role_from_note(lookup: LookupResult, name: Name) -> None:
    """Set a member's role in the group from the bracketed note after the name."""
    if lookup.slug == "groups" and name.note and "part" not in lookup.values:
        listed = lookup.line.values.get("members")
        if isinstance(listed, tuple) and len(listed) > 1:
            return  # one member's role does not apply to the whole list
        codes = match_choice_codes("GroupPart", name.note)
        if len(codes) == 1:
            lookup.values["part"] = codes[0]


def _resolve_without_roster(lookup: LookupResult, column: Column, name: Name) -> Person | None:
    """Return a placeholder person, or None; names that differ by a character are two people."""
    if lookup.by_name:
        message = f"本乡镇还没有代表名册，{column.heading}先按姓名登记；导入名册后自动对上"
        lookup.add_problem(ProblemSeverity.REPAIRED, "named_only", message, column.field)
        return lookup.context.by_name(name.text)
    if _must_be_known(lookup, column):
        message = f"本乡镇还没有代表名册，{column.heading}对不上人；可以先按姓名登记，或先导入名册"
        advice = {"suggestion": BY_NAME, "evidence": "导入名册时，同名的自动对上"}
        lookup.add_problem(
            ProblemSeverity.DOUBTFUL, "deputy_unknown", message, column.field, **advice
        )
    else:
        lookup.lost.append(f"{column.heading}：{as_text(name)}（名册中没有）")
    return None


def _must_be_known(lookup: LookupResult, column: Column) -> bool:
    signed = BY_SLUG[lookup.slug].import_hints.deputy_field == column.field
    return column.required or column.field in GROUP_FIELDS or signed


def _hints(lookup: LookupResult, name: Name) -> PersonHints:
    line, villages = lookup.line, lookup.context.villages
    if name.note and (named_village := villages.find(name.note).village):  # 李建设（大李庄）
        return PersonHints(own=(named_village,))
    own: list[Village | None] = []
    if (column := _OWN_VILLAGE.get(lookup.slug)) and isinstance(lookup.values.get(column), Village):
        own.append(lookup.values[column])
    # 所在村：大田坝村 is that person's own
    parted_cells = [cell.partition("：") for cell in line.unmapped_cells]
    at_home = (text for heading, _, text in parted_cells if _RESIDENCE_HEADING.search(heading))
    own += [village for text in at_home for village in villages.named_in(text)]
    places = (*(as_text(line.values.get(name)) for name in PLACES), *line.unmapped_cells)
    near = [village for place in places for village in villages.named_in(place)]
    return PersonHints(
        own=tuple(village for village in own if village is not None),
        near=tuple(near),
        phone=as_text(line.values.get("member_phone")),
        group=as_text(line.values.get("name")) if lookup.slug == "groups" else "",
        sex="".join(match_choice_codes("Sex", name.note)) if name.note else "",  # 火莜砚（男）
    )


def _ask_person(lookup: LookupResult, column: Column, name: Name, looked_up: FoundPerson) -> None:
    labels = [describe_person(person) for person in looked_up.several]
    same = len({person.name for person in looked_up.several}) == 1
    code = "same_name_deputies" if same else "deputy_name_unclear"
    why = f"名册中有{len(labels)}位" if same else f"名册中没有“{name.text}”，相近的有"
    evidence = f"本行写有{looked_up.likely.village}" if looked_up.likely else None
    lookup.add_problem(
        ProblemSeverity.DOUBTFUL,
        code,
        f"{column.heading}“{name.text}”：{why}{'、'.join(labels)}，请确定是哪一位",
        column.field,
        suggestion=_name_with_village(looked_up.likely) if looked_up.likely else None,
        evidence=evidence,
        choices=tuple(labels),
    )


def describe_person(person: Person) -> str:
    return f"{person.name}（{person.village.name}）" if person.village else person.name


def _name_with_village(person: Person) -> Name:
    return Name(person.name, person.village.name if person.village else "")


def _report_not_found(lookup: LookupResult, column: Column, name: Name) -> None:
    register, named = lookup.slug, f"{column.heading}“{name.text}”"
    # A sign beside a name (韦永康×) says that the deputy did not come.
    candidates = lookup.context.people.candidates(name.text) if name.text.isalpha() else []
    if name.text in lookup.context.awaited:
        message = f"{named}在名册里的那一行还有问题待答复，答复后自动对上"
        lookup.add_problem(ProblemSeverity.DOUBTFUL, "deputy_unknown", message, column.field)
    elif candidates and not _NO_DEPUTY.search(lookup.remark):
        message = (
            f"{named}不在代表名册中，请确定是不是{'、'.join(map(describe_person, candidates))}"
        )
        choices = tuple(map(describe_person, candidates))
        lookup.add_problem(
            ProblemSeverity.DOUBTFUL, "deputy_name_unclear", message, column.field, choices=choices
        )
    elif BY_SLUG[register].import_hints.deputy_field == column.field and lookup.context.has_roster:
        message = f"{named}不在代表名册中：不是代表的人提出的不是代表建议，这一行不登记"
        lookup.add_problem(ProblemSeverity.WRONG, "signer_not_deputy", message, column.field)
    elif _must_be_known(lookup, column):
        message = f"{named}不在代表名册中，请核对姓名，或先登记名册"
        lookup.add_problem(ProblemSeverity.DOUBTFUL, "deputy_unknown", message, column.field)
    else:
        # Anybody may lead or take part, but under 代表 a stranger's name is a question.
        is_asked = "代表" in lookup.context.headings.get(column.field, "") and sounds_like_a_name(
            name.text
        )
        if is_asked and not _NO_DEPUTY.search(lookup.remark) and not name.note:
            message = f"{named}不在代表名册中，请核对姓名"
            advice = {"suggestion": NO_DEPUTY, "evidence": "名册里也没有相近的姓名"}
            lookup.add_problem(
                ProblemSeverity.DOUBTFUL, "not_on_the_roster", message, column.field, **advice
            )
        else:
            message = f"{named}不在代表名册中，不算作代表，姓名留在备注里"
            lookup.add_problem(ProblemSeverity.REPAIRED, "not_on_the_roster", message, column.field)
        lookup.lost.append(f"{column.heading}：{as_text(name)}（名册中没有）")
