"""Rewrite one town's rows for a shared database.

All keys and references are shifted by one offset above any existing key. That needs no lookups, and
the old audit log can still be matched to its rows.
"""

import json
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any

from django.apps import apps
from django.db import models

from daibiao.lib.nested_texts import map_texts
from daibiao.ops.backup.tables import Table, all_models, columns_of
from daibiao.ops.stored_keys import DECLARED, Holds, Keys, label_of
from daibiao.papers.reports.facts.citations import Citation

StoredRow = dict[str, Any]  # one row by its columns
THIRD_PARTY_PREFIXES = ("django_", "auth_", "axes_", "otp_static_")
# Tables of the installation, the country or the county, and unfinished work.
LEFT_OUT = frozenset(
    {
        "audit_databaseidentity",
        "audit_entry",
        "audit_head",
        "audit_olderentry",
        "audit_olderlog",
        "entries_ticket",
        "exchange_bookbytes",
        "exchange_countyplan",
        "exchange_countyword",
        "exchange_importjob",
        "exchange_jobquestion",
        "exchange_jobrow",
        "exchange_jobsheet",
        "model_service_modelrequest",
        "model_service_modelservice",
        "notices_delivery",
        "notices_notice",
        "people_entrycode",
        "people_user_groups",
        "people_user_user_permissions",
        "places_county",
        "places_holiday",
        "rollup_circular",
        "rollup_enclosure",
        "rollup_receipt",
        "rollup_returned",
        "rollup_sender",
        "rollup_takenin",
    }
)
JOINED = -1  # `last_entry` of a merged import; later changes are in the older log


@dataclass(frozen=True, kw_only=True)
class TownMove:
    """`by` is the key offset; `names` maps old logins to new ones."""

    by: int
    county: int | None
    town: int  # its key here
    code: str
    names: dict[str, str] = field(default_factory=dict)
    with_desk: frozenset[int] = frozenset()  # old keys of accounts with a role in the town


def tables_to_copy() -> list[Table]:
    """Return the tables that a merge copies."""
    return [
        table
        for table in all_models()
        if table._meta.db_table not in LEFT_OUT
        and not table._meta.db_table.startswith(THIRD_PARTY_PREFIXES)
    ]


def greatest_key() -> int:
    """Return the largest automatic primary key of any table."""
    numbered = [t for t in all_models() if isinstance(t._meta.pk, models.AutoField)]
    keys = (t._default_manager.aggregate(most=models.Max("pk"))["most"] for t in numbered)
    return max((key for key in keys if key), default=0)


def rewrite_lines(table: Table, lines: Iterable[bytes], move: TownMove) -> Iterator[bytes]:
    """Yield a table's backup lines with shifted keys, omitting rows that are not merged."""
    stream = iter(lines)
    names = json.loads(next(stream))
    yield _line(names)
    by_column = {column.column: column for column in columns_of(table)}
    keys = [name for name in names if _is_key(by_column[name])]
    nested = {
        name: declared
        for name in names
        if isinstance(declared := DECLARED.get(label_of(by_column[name])), Keys)
    }
    change = ROW_ADAPTERS.get(table._meta.db_table)
    for line in stream:
        row = dict(zip(names, json.loads(line), strict=True))
        for name in keys:
            if row[name] is not None:
                row[name] += move.by
        for name, declared in nested.items():
            row[name] = declared.rewrite(row[name], lambda key: key + move.by)
        if change is None or change(row, move):
            yield _line(list(row.values()))


def _is_key(column: Any) -> bool:
    if column.is_relation:
        return bool(column.related_model._meta.db_table != "places_county")
    return bool(column.primary_key or DECLARED.get(label_of(column)) is Holds.ONE_KEY)


def _line(values: list[Any]) -> bytes:
    return json.dumps(values, ensure_ascii=False).encode()


def _adapt_town(row: StoredRow, move: TownMove) -> bool:
    row.update(code=move.code, county_id=move.county, position=None)
    return True


def _adapt_user(row: StoredRow, move: TownMove) -> bool:
    """Remove admin rights, and deactivate the account unless it has a role in the town."""
    has_role = row["id"] - move.by in move.with_desk
    row.update(
        username=move.names.get(row["username"], row["username"]),
        is_superuser=False,
        is_staff=False,
        is_active=row["is_active"] and has_role,
    )
    return True


def _belongs_to_a_town(row: StoredRow, move: TownMove) -> bool:
    del move
    return row["township_id"] is not None


def _reassign_to_town(row: StoredRow, move: TownMove) -> bool:
    """Settings of the old office's county become the town's own."""
    if row["county_id"] is not None:
        row.update(county_id=None, township_id=move.town)
        if "is_fixed" in row:
            row["is_fixed"] = False
    return True


def _adapt_batch(row: StoredRow, move: TownMove) -> bool:
    del move
    row["last_entry"] = JOINED
    return True


def _adapt_report(row: StoredRow, move: TownMove) -> bool:
    """Release the editing lock; a report of the old office's county goes to the new county."""
    row["held_user"] = None
    if row["county_id"] is not None:
        row["county_id"] = move.county
        # It counts keys from zero, where a town's report counts them from the town's own.
        row["document"] = map_texts(partial(_shift_citation, offset=move.by), row["document"])
        row["pressed"] = {}
    return True


def _shift_citation(text: str, offset: int) -> str:
    citation = Citation.parse(text)
    if citation is None or citation.key is None:
        return text
    return replace(citation, key=citation.key + offset).code


def _adapt_former_value(row: StoredRow, move: TownMove) -> bool:
    """The former value of a link, such as a group's home, is a key."""
    fields = apps.get_model(row["table"])._meta.concrete_fields
    if row["value"] and any(one.is_relation and one.name == row["column"] for one in fields):
        row["value"] = str(int(row["value"]) + move.by)
    return True


def _is_of_a_merged_table(row: StoredRow, move: TownMove) -> bool:
    del move
    return apps.get_model(row["table"])._meta.db_table not in LEFT_OUT


ROW_ADAPTERS: dict[str, Callable[[StoredRow, TownMove], bool]] = {
    "places_township": _adapt_town,
    "people_user": _adapt_user,
    "people_identity": _belongs_to_a_town,
    "binder_checklist": _reassign_to_town,
    "homes_homestandard": _reassign_to_town,
    "places_localvalue": _reassign_to_town,
    "reports_template": _reassign_to_town,
    "exchange_importbatch": _adapt_batch,
    "matters_formerword": _adapt_former_value,
    "reports_report": _adapt_report,
    "reports_factsheet": _belongs_to_a_town,
    "registers_sealednumber": _is_of_a_merged_table,
}
