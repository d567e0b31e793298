"""Pair new rows with similar stored records that the file no longer lists, as corrections."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any

from django.db.models import Model
from rapidfuzz.fuzz import ratio

from daibiao.core.registers.register import Register
from daibiao.lib.date_ranges import is_year_only
from daibiao.office.importing.drafts.context import UNSAVED_UID_BASE
from daibiao.office.importing.merge.similarity import (
    BLANK,
    LOOKUP_KEYS,
    NUMERALS,
    SUBJECTS,
    WEEK,
    Similarity,
    Values,
    compare_cell,
    content_key,
    contradicts,
    key_columns,
)
from daibiao.records.events.models import Event

MAX_RIVALS = 20  # missing records compared with one row; the limit keeps the cost linear
MAX_COMPARISONS = 100_000  # beyond it, only rows that share a rare value are compared
MIN_LIKENESS = 0.5
MIN_SUBJECT_RATIO = 0.6
MIN_SHARED_DETAILS = 2
MAX_SLIP_DAYS = 20  # a date further off may be the next occasion
OWNERS = ("person_id", "household_id", "group_id")
TITLE_FRAME = re.compile("^关于|的(?:建议|议案)$")  # shared by unrelated titles


@dataclass(slots=True, eq=False)
class RecordVersion:
    """The identifying values (`key`) and other `details` of a record, for comparing it.

    `ref` is the primary key of an imported record, or the draft of a sheet's row.
    """

    key: Values
    details: Values
    ref: Any


@dataclass(frozen=True, slots=True)
class CorrectionPair:
    """A stored record and the row that may correct it in `column`."""

    old: RecordVersion
    new: RecordVersion
    column: str
    similarity: Similarity

    @property
    def only_completes(self) -> bool:
        """Whether the row only fills a blank or makes a year exact, and replaces no value."""
        old = self.old.key.get(self.column)
        return old in BLANK or is_year_only(old)


@cache
def _detail_columns(table: type[Model]) -> tuple[str, ...]:
    """Return the non-identifying columns, except those that change as a matter is handled."""
    skipped = {"id", "township_id", "event_id", "household_id", "remark", "hidden_speaker"}
    skipped |= {"hidden_content"}
    skipped |= {"answer", "progress", "year_only", "known_by_month", "filled", *key_columns(table)}
    return tuple(
        field.attname
        for field in table._meta.concrete_fields
        if field.attname not in skipped
        and not (field.choices or field.has_default() or field.name.endswith("_on"))
    )


def record_version(table: type[Model], values: Values, ref: Any) -> RecordVersion:
    details = {name: values[name] for name in _detail_columns(table) if values[name]}
    return RecordVersion(content_key(table, values), details, ref)


def event_version(register: Register, event: Values, own: Values, ref: Any) -> RecordVersion:
    key = content_key(Event, event)
    if register.default_title:  # the title is generated from other cells
        key["title"] = str(own.get("number") or "")
    key |= {"reporter": own.get("deputy_id"), "organiser": own.get("organiser")}
    details = {name: own[name] for name in _detail_columns(register.model) if name not in key}
    return RecordVersion(key, details, ref)


def _without(version: RecordVersion, column: str) -> tuple[Any, ...]:
    return (column, *(value for name, value in version.key.items() if name != column))


def close_pairs(
    table: type[Model], missing: list[RecordVersion], new: list[RecordVersion]
) -> list[CorrectionPair]:
    """Return the unambiguous (removed record, new row) pairs with at most one key cell changed."""
    found: dict[tuple[RecordVersion, RecordVersion], CorrectionPair] = {}
    # First those that differ only in standing: they must not compete for other partners.
    for columns in (("",), tuple(new[0].key)):
        taken = {version for both in found for version in both}
        for column in columns:
            buckets = defaultdict[Any, list[RecordVersion]](list)
            for old in (version for version in missing if version not in taken):
                buckets[_without(old, column)].append(old)
            for row in (version for version in new if version not in taken):
                bucket = buckets.get(_without(row, column), [])
                if not (len(bucket) <= MAX_RIVALS):
                    continue
                for old in bucket:
                    if pair := _pair(table, old, row, column):
                        found[old, row] = pair
    partners = Counter(version for both in found for version in both)
    return [pair for pair in found.values() if partners[pair.old] == partners[pair.new] == 1]


def _pair(
    table: type[Model], old: RecordVersion, new: RecordVersion, column: str
) -> CorrectionPair | None:
    by_details = column or (table in LOOKUP_KEYS and table is not Event)  # namesakes
    if by_details and any(
        contradicts(was, new.details.get(name)) for name, was in old.details.items()
    ):
        return None
    similarity = compare_cell(table, column, old.key.get(column), new.key.get(column))
    if column == "held_on" and not (old.key.get("title") and any(old.details.values())):
        # Without a title and head counts, an event a few days later may well be the next one.
        similarity = min(similarity, Similarity.POSSIBLE)
    pair = CorrectionPair(old, new, column, similarity)
    return pair if similarity and not (column and _may_be_another(table, pair)) else None


def _may_be_another(table: type[Model], pair: CorrectionPair) -> bool:
    """Return whether the row may be a different record, and not a correction of the old one."""
    old, new = pair.old.key[pair.column], pair.new.key[pair.column]
    if table in LOOKUP_KEYS and table is not Event:
        shared = sum(pair.new.details.get(name) == was for name, was in pair.old.details.items())
        is_typo = not isinstance(old, str) or _value_likeness(old, new) >= MIN_LIKENESS
        return shared < MIN_SHARED_DETAILS or not is_typo
    if pair.similarity is Similarity.LIKELY:
        return False
    if isinstance(old, date) and isinstance(new, date):
        return abs((new - old).days) > MAX_SLIP_DAYS
    if isinstance(old, str) and pair.column in (*SUBJECTS, "content", "text", "topic"):
        return NUMERALS.findall(old) != NUMERALS.findall(new)
    return pair.column in OWNERS and new == UNSAVED_UID_BASE


def is_next_of_series(old: RecordVersion, new: RecordVersion, series: set[int]) -> bool:
    """Return whether the row repeats a recurring record on a later date: January out, March in."""
    differing = [name for name, value in old.key.items() if new.key[name] != value]
    if len(differing) != 1:
        return False
    was, now = old.key[differing[0]], new.key[differing[0]]
    far = isinstance(was, date) and isinstance(now, date) and abs((now - was).days) >= WEEK
    return (far or differing == ["event_id"]) and hash(_without(old, differing[0])) in series


def series_hashes(version: RecordVersion) -> Iterator[int]:
    """Yield hashes of a record's key without its date or event, for `is_next_of_series`."""
    for name, value in version.key.items():
        if isinstance(value, date) or name == "event_id":
            yield hash(_without(version, name))


def loose_pairs(
    missing: list[RecordVersion], new: list[RecordVersion], subject: str
) -> list[tuple[RecordVersion, RecordVersion]]:
    """Return the records and rows that share half their cells or their subject, best first."""
    by_value = defaultdict[Any, list[RecordVersion]](list)
    for old in missing:
        for item in (*old.key.items(), *old.details.items()):
            by_value[repr(item)].append(old)
    scored, few = [], len(missing) * len(new) <= MAX_COMPARISONS
    for row in new:
        buckets = (
            by_value.get(repr(item), []) for item in (*row.key.items(), *row.details.items())
        )
        rare = (old for bucket in buckets if len(bucket) <= MAX_RIVALS for old in bucket)
        to_compare = missing if few else dict.fromkeys(rare)
        for old in to_compare:
            score = likeness(old, row)
            if score >= MIN_LIKENESS or shares_subject(old, row, subject):
                scored.append((score, old, row))
    return [(old, row) for _, old, row in sorted(scored, key=lambda found: -found[0])]


def likeness(old: RecordVersion, new: RecordVersion) -> float:
    """Return the mean likeness, from 0 to 1, of the cells that both have filled."""
    before, now = {**old.details, **old.key}, {**new.details, **new.key}
    filled = [name for name in before if before[name] not in BLANK and now.get(name) not in BLANK]
    return sum(_value_likeness(before[name], now[name]) for name in filled) / max(len(filled), 1)


def shares_subject(old: RecordVersion, new: RecordVersion, subject: str) -> bool:
    was, now = old.key.get(subject), new.key.get(subject)
    if not (was and now):
        return False
    was, now = (TITLE_FRAME.sub("", str(text)) for text in (was, now))
    return _value_likeness(was, now) >= MIN_SUBJECT_RATIO


def _value_likeness(old: Any, new: Any) -> float:
    if isinstance(old, str) and isinstance(new, str) and not old.isascii():
        return score if (score := ratio(old, new) / 100) >= MIN_LIKENESS else 0.0
    return float(old == new)
