"""A decorator that caches a function's result on the `ReportFacts` object passed to it."""

from collections.abc import Callable
from functools import wraps
from typing import cast

from daibiao.papers.reports.facts.store import ReportFacts


def cached_on_facts[Built](build: Callable[[ReportFacts], Built]) -> Callable[[ReportFacts], Built]:
    """Make `build` run once for each `ReportFacts`, like a cached property declared elsewhere.

    The result is dropped with that object when a record changes, unlike in a separate cache.
    """
    name = f"{build.__module__}.{build.__qualname__}"

    @wraps(build)
    def cached(facts: ReportFacts) -> Built:
        if name not in vars(facts):
            vars(facts)[name] = build(facts)
        return cast("Built", vars(facts)[name])

    return cached
