"""Cache the tables detected in each sheet, so that a new preview skips unchanged sheets."""

import hashlib
from collections.abc import Iterable
from copy import deepcopy

from daibiao.office.importing.detect.tables import detect
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.plan.model import SheetPlan, TablePlan

MAX_ROWS = 5000  # beyond this, hashing a sheet costs more than detection, which samples it


class DetectionCache:
    """Caches the table plans detected in a sheet, by a hash of cells, year and villages.

    `earlier` takes the `used` list of the previous preview's cache.
    """

    def __init__(self, earlier: Iterable[SheetPlan] = ()) -> None:
        self._earlier = {plan.key: plan for plan in earlier}
        self.used: list[SheetPlan] = []

    def detect(self, source: PreparedSheet) -> list[TablePlan]:
        """Return the sheet's table plans, cached if possible; the caller may change them."""
        rows = len(source.sheet.rows) + sum(map(len, source.workbook.others.values()))
        if rows > MAX_ROWS:
            return detect(source)
        key = hashlib.blake2b(repr(source).encode(errors="replace"), digest_size=16).hexdigest()
        plan = self._earlier.get(key) or SheetPlan("", key=key, tables=detect(source))
        self.used.append(plan)
        return deepcopy(plan.tables)
