"""Move people marked as departed out of a line's name lists and into its facts."""

import re
from collections.abc import Iterable

from daibiao.lib.names import Name
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.parsing.lines import ImportLine

DIED = "已故|去世|病[故逝]|过世|离世|辞世|亡故|死亡|逝世|[得因]病走了?|不在了"
_DEPARTED = re.compile(
    rf"{DIED}|辞职|调离|调出|调走|调(?:到|去|往|任|至|[省市州县区镇乡])|离任|终止|迁出|退出|免职|^原|^前任|^前$"
)

_PREDECESSOR = re.compile(
    r"(?:原|前任?|上一?任)(?:副?[组队村]长|副?主[任席]|书记|联络员|负责人|代表)(?:是|为|[:：])?([㐀-鿿]{2,3})(?=$|[，,；;])"
)


def drop_departed(line: ImportLine, fields: Iterable[str]) -> None:
    """Move the departed from the name lists in `fields` to the fact `former`."""
    for name in fields:
        value = line.values.get(name)
        if type(value) is not tuple or not value or not isinstance(value[0], Name):
            continue
        if len(value) == 1 and not value[0].note:
            continue  # fast path
        departed = tuple(
            [person for person in value if person.note and is_departure_note(person.note)]
        )
        if departed:
            line.facts["former"] = line.facts.get("former", ()) + departed
            present = tuple(person for person in value if person not in departed)
            line.values.set(name, present, line.values.origin(name))


def has_value_of_type(line: ImportLine, kind: type) -> bool:
    """Return whether any value has exactly this type; a quick test that most lines fail."""
    return kind in map(type, line.values.values())


def is_departure_note(note: str) -> bool:
    """Return whether a name's bracketed note says that the person has left."""
    return bool(note and _DEPARTED.search(note)) and not is_about_predecessor(note)


def is_about_predecessor(note: str) -> bool:
    """Return whether a name's note is about someone else: 前任组长白国仓，已卸任."""
    who = _PREDECESSOR.match(note)
    return who is not None and may_be_a_name(who[1])
