"""Keep the product's in-process caches true when a test writes rows by itself.

The product logs every write, and its caches follow the log. A test that calls the ORM logs nothing.
Writes by the product are left alone, so one that it fails to log still shows as a stale result.
"""

import sys
from collections.abc import Callable
from pathlib import Path
from types import FrameType
from typing import Any

PROJECT = Path(__file__).parents[2]
PRODUCT, TESTS = (f"{PROJECT / name}/" for name in ("daibiao", "tests"))
# A model's own `save` runs for a test's writes as for the product's.
SAVING = frozenset({"save", "save_base", "delete"})
CACHES = {
    "daibiao.records.catalogue.reader": "_hidden",
    "daibiao.figures.count_cache": "_results",
    "daibiao.papers.reports.facts.recent": "_kept",
}


def clear_caches() -> None:
    for module, name in CACHES.items():
        if module in sys.modules:
            getattr(sys.modules[module], name).clear()


def watch_writes(execute: Callable[..., Any], sql: str, *more: Any) -> Any:
    """A database execute wrapper that clears the caches before a test's own write."""
    if sql.startswith(("INSERT", "UPDATE", "DELETE")) and _is_by_a_test(sys._getframe(1)):
        clear_caches()
    return execute(sql, *more)


def _is_by_a_test(frame: FrameType | None) -> bool:
    while frame:
        code = frame.f_code
        if code.co_filename.startswith(TESTS) and code.co_filename != __file__:
            return True
        is_method = code.co_name in SAVING and "self" in code.co_varnames
        if code.co_filename.startswith(PRODUCT) and not is_method:
            return "/tests/" in code.co_filename.removeprefix(str(PROJECT))
        frame = frame.f_back
    return False
