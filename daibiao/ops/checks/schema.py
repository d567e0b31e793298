"""Every table has the columns that the program writes."""

from __future__ import annotations

from collections.abc import Iterator

from django.db import connection

from daibiao.ops.backup.tables import all_models, columns_of


def check_schema() -> Iterator[str]:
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
