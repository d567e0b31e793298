"""Fill the blanks for names: the town's for XXX镇, and deputies' homes for a list of blanks."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.papers.reports.reader.sittings import NamedSession
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.text.prose.quantities.blanks import NameBlank

TOWN_FIGURE = "town.name"
HOMES_FIGURE = "homes.names"
_PART = re.compile(r"[^＼\\/／、，\s]+")
_SUFFIX = re.compile(r"[^\S\t\n]?(?:街道|镇|乡(?:镇(?!长))?)")


@dataclass(frozen=True, kw_only=True)
class KnownNames:
    """The names from the records that can be filled into a report.

    `homes` begins with the town-level home, and `sittings` are the sessions of the congress.
    `above` names the town's county and city.
    """

    town: str
    above: str = ""
    homes: Sequence[str] = ()
    sittings: Sequence[NamedSession] = ()


def name_edits(text: str, blanks: Sequence[NameBlank], known: KnownNames) -> Iterator[TextEdit]:
    for blank in blanks:
        if blank.kind == "town":
            yield _town_edit(text, blank, known)
        elif blank.kind == "home_names":
            yield _homes_edit(text, blank, known)


def _town_edit(text: str, blank: NameBlank, known: KnownNames) -> TextEdit:
    suffix = _SUFFIX.match(text, blank.end)
    end = suffix.end() if suffix else blank.end
    return TextEdit(start=blank.start, end=end, text=known.town, figure=TOWN_FIGURE)


def _homes_edit(text: str, blank: NameBlank, known: KnownNames) -> TextEdit:
    """Return the edit that fills a list of blanks with as many names of deputies' homes.

    The town-level home is left out if the preceding words mention 机关 or 政府.
    """
    count = len(_PART.findall(blank.text))
    before = text[max(0, blank.start - 12) : blank.start]
    homes = list(known.homes)
    if "机关" in before or "政府" in before:
        homes = homes[1:]
    names = homes[:count]
    if not names:
        why = "台账里没有可填的代表之家名称"
        return TextEdit(start=blank.start, end=blank.end, text=blank.text, is_open=True, why=why)
    return TextEdit(start=blank.start, end=blank.end, text="、".join(names), figure=HOMES_FIGURE)
