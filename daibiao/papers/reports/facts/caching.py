"""Cache what is built from a scope's facts for as long as those facts are in use."""

from collections.abc import Callable
from functools import wraps
from typing import cast

from daibiao.papers.reports.facts.store import ReportFacts


def cached_on_facts[Built](build: Callable[[ReportFacts], Built]) -> Callable[[ReportFacts], Built]:
    """Make `build` run once for each `ReportFacts`, like a cached property declared elsewhere.

    The result goes with its facts once a record changes, which a cache of its own would prevent.
    """
    name = f"{build.__module__}.{build.__qualname__}"

    @wraps(build)
    def cached(facts: ReportFacts) -> Built:
        if name not in vars(facts):
            vars(facts)[name] = build(facts)
        return cast("Built", vars(facts)[name])

    return cached
