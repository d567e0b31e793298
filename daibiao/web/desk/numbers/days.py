"""Override the desk's period with `?from=` and `?until=`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from urllib.parse import urlencode

from daibiao.lib.periods import Period
from daibiao.web.desk.access import Desk

PERIOD_PARAMS = ("from", "until")


def with_requested_period(desk: Desk, asked: Mapping[str, str]) -> Desk:
    """Return the desk with the URL's period, which the county's pages add to their links."""
    try:
        first, last = (date.fromisoformat(asked.get(name, "")) for name in PERIOD_PARAMS)
        return replace(desk, period=Period(first, last))
    except ValueError:
        return desk


def period_query(asked: Mapping[str, str]) -> str:
    """Return the query string that preserves the period, or ""."""
    days = {name: asked[name] for name in PERIOD_PARAMS if asked.get(name)}
    return f"?{urlencode(days)}" if days else ""
