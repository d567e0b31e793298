"""Number the facts listed for a chat model, keeping each number when the list is rebuilt."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from typing import Any

from daibiao.papers.reports.writing.sheet.selection import OfferedFact

DECLINED = "-"


@dataclass(frozen=True)
class FactSheetEntry:
    """One numbered entry in the list of facts for a chat model, with the clerk's choices on it.

    `digest` is of the fact as it was last listed. `choice` is set once the clerk has added the fact
    or left it out. `case` is the digest of the personal text chosen to go with it, or DECLINED if
    that was undone. `item` is the digest of the news item that was left out with it.
    """

    number: int
    key: str
    digest: str = ""
    is_sent: bool = True
    choice: bool | None = None
    case: str = ""
    item: str = ""


def load_entries(stored: Iterable[dict[str, Any]]) -> list[FactSheetEntry]:
    return [FactSheetEntry(**fields) for fields in stored]


def dump_entries(entries: Iterable[FactSheetEntry]) -> list[dict[str, Any]]:
    return [asdict(entry) for entry in entries]


def renumbered(
    entries: Sequence[FactSheetEntry],
    offers: Sequence[OfferedFact],
    ticked: Collection[str] | None = None,
) -> list[FactSheetEntry]:
    """Return the entries updated to the current candidate facts; only new ones get new numbers.

    `ticked` are the keys that the clerk wants sent to the chat model; with None, earlier choices
    apply.
    """
    by_key = {entry.key: replace(entry, is_sent=False) for entry in entries}
    for offer in offers:
        key = offer.fact.key
        old = by_key.get(key)
        choice = old.choice if old else None
        is_sent = offer.is_taken if choice is None else choice
        if ticked is not None and (key in ticked) != is_sent:
            is_sent = choice = key in ticked
        if is_sent:
            number = old.number if old else len(by_key) + 1
            by_key[key] = FactSheetEntry(
                number, key, offer.fact.digest, choice=choice, case=old.case if old else ""
            )
        elif old or choice is not None:
            unsent = old or FactSheetEntry(len(by_key) + 1, key, offer.fact.digest, is_sent=False)
            by_key[key] = replace(unsent, choice=choice)
    return [*by_key.values()]


def with_case_choices(
    entries: Sequence[FactSheetEntry], cases: Mapping[str, str]
) -> list[FactSheetEntry]:
    """Return the entries with the clerk's choices on sending each record's personal text.

    `cases` maps a key to the text's digest, which also selects the fact for sending, or to
    DECLINED.
    """
    by_key = {entry.key: entry for entry in entries}
    for key, case in cases.items():
        entry = by_key.get(key) or FactSheetEntry(len(by_key) + 1, key)
        by_key[key] = replace(entry, case=case, choice=entry.choice if case == DECLINED else True)
    return [*by_key.values()]
