"""Check that the search index matches the rows."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.registers.search import compare


def check_search_index() -> Iterator[str]:
    comparison = compare()
    if comparison.missing or comparison.surplus:
        yield (
            f"检索索引和{comparison.rows}行台账不一致（缺{comparison.missing}处，多{comparison.surplus}处），"
            "有的行会查不到。请运行 daibiao doctor --mend。"
        )
