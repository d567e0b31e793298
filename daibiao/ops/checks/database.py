"""Health checks of the database: schema, integrity, SQLite version, search index, audit log."""

import sqlite3
from collections import Counter
from collections.abc import Iterator

from django.db import IntegrityError, connection

from daibiao.core.audit.models import OlderLog
from daibiao.core.audit.queries import first_broken, head_matches, is_chain_intact
from daibiao.core.registers.search import compare
from daibiao.office.entries.general_register import find_mismatches, find_unlisted
from daibiao.ops.backup.tables import all_models, columns_of
from daibiao.ops.database_requirements import find_database_problem
from daibiao.ops.error_messages import DAMAGED, one_line
from daibiao.ops.integrity import INTEGRITY_OK
from daibiao.ops.stray_keys import find_stray_keys

FIXED_IN = (3, 51, 3)
BACKPORTS = ((3, 44, 6), (3, 50, 7))


def check_integrity() -> Iterator[str]:
    if damage := _first_integrity_error():
        yield f"{DAMAGED}（{damage}）"
        return
    try:
        connection.check_constraints()
    except IntegrityError as error:
        yield f"有的行指着已经没有的行（{error}）。请从备份恢复。"


def check_stored_keys() -> Iterator[str]:
    """Check the keys inside JSON, which no constraint of the database covers."""
    strays = Counter(found.row._meta.verbose_name for found in find_stray_keys())
    for table, rows in strays.items():
        yield f"有{rows}份{table}指着不存在的记录。请和备份比对。"


def check_event_kinds() -> Iterator[str]:
    """Name each activity that stands in another register than its kind says, or in one only."""
    for activity in find_mismatches():
        event, kind = activity.event, activity.get_kind_display() or "未填"
        yield (
            f"{event.township.name}“{event}”的活动类型（{kind}）和学习培训、视察调研登记簿对不上。"
            f"请打开代表活动登记簿的记录号{activity.pk}，按“更改类型”核对后保存；重复登记的请作废。"
        )
    for town, events in Counter(find_unlisted().values_list("township__name", flat=True)).items():
        yield (
            f"{town}有{events}次培训或视察调研不在代表活动登记簿里，没有计入“开展代表活动”。"
            "要计入的，请导入代表活动登记簿，或者打开记录，按“更改类型”后保存。"
        )


def _first_integrity_error() -> str:
    """Return SQLite's first complaint, or ""."""
    if connection.vendor != "sqlite":
        return ""
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA integrity_check(1)")
        (answer,) = cursor.fetchone()
    return "" if answer == INTEGRITY_OK else one_line(answer)


def check_schema() -> Iterator[str]:
    """Check that the database can serve, and every table has the columns that are written."""
    if problem := find_database_problem():
        yield problem
    with connection.cursor() as cursor:
        table_names = set(connection.introspection.table_names(cursor))
        for table in all_models():
            name = table._meta.db_table
            if name not in table_names:
                yield f"缺少表 {name}。请从备份恢复。"
                continue
            # Django's own description reads the SQL of each table again: seconds for all of them
            cursor.execute(f"SELECT * FROM {connection.ops.quote_name(name)} LIMIT 0")  # noqa: S608 - names of our own
            described = {column[0] for column in cursor.description}
            missing = {str(f.column) for f in columns_of(table)} - described
            if missing:
                yield f"表 {name} 缺少 {'、'.join(sorted(missing))}。请从备份恢复。"


def is_affected(version: tuple[int, int, int]) -> bool:
    """Whether this SQLite has the WAL-reset bug: https://sqlite.org/wal.html#walresetbug."""
    has_backport = any(version[:2] == fix[:2] and version >= fix for fix in BACKPORTS)
    return version < FIXED_IN and not has_backport


def check_sqlite_version() -> Iterator[str]:
    if connection.vendor == "sqlite" and is_affected(sqlite3.sqlite_version_info):
        yield (
            f"SQLite {sqlite3.sqlite_version} 在几个进程同时写入时，极少数情况下会损坏数据库"
            "（操作系统另行修补过的除外）。请改用安装包，或者把 SQLite 升级到 3.51.3 以上。"
        )


def check_search_index() -> Iterator[str]:
    """Check that the search index matches the rows."""
    comparison = compare()
    if comparison.missing or comparison.surplus:
        yield (
            f"检索索引和{comparison.rows}行台账不一致（缺{comparison.missing}处，多{comparison.surplus}处），"
            "有的行会查不到。请运行 daibiao doctor --mend。"
        )


def check_audit_chain() -> Iterator[str]:
    """Check that no audit log entry was changed, removed or inserted."""
    broken = first_broken()
    if broken is not None:
        yield f"操作记录从第 {broken.pk} 条起接不上，可能被改动过。请保留现场并和备份比对。"
    elif not head_matches():
        yield "操作记录的最后一条和链头对不上，末尾可能被删过。请保留现场并和备份比对。"
    for log in OlderLog.objects.all():
        if not is_chain_intact(log):
            yield f"{log}并入时带来的操作记录接不上，可能被改动过。请和它当时的备份比对。"
