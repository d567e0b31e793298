"""A pytest plugin that notes which test runs which line, and how long each test takes."""

import sys
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from statistics import fmean

import pytest
from coverage import Coverage

from tools.mutate.mutant import Mutant

IMPORT = ""  # coverage's context outside a test


@dataclass
class Survey:
    """`contexts` are by file and line: tests, files whose shared fixture ran it, or `IMPORT`.

    Behind a cache, a line runs only in the first test that needs it. With `every_test`, the others
    are tried as well.
    """

    every_test: bool = False
    seconds: dict[str, float] = field(default_factory=dict)
    contexts: dict[str, dict[int, list[str]]] = field(default_factory=dict)
    modules: list[str] = field(default_factory=list)

    def _contexts_of(self, path: Path, lines: range) -> set[str]:
        by_line = self.contexts.get(str(path), {})
        return {context for line in lines for context in by_line.get(line, ())}

    def runs_on_import(self, mutant: Mutant) -> bool:
        """Return whether the mutant is a declaration, or in a function that one calls."""
        if (function := mutant.function) is None:
            return True
        body = range(function.body[0].lineno, function.end_lineno + 1)
        return IMPORT in self._contexts_of(mutant.path, body)

    def tests_for(self, mutant: Mutant) -> list[str]:
        """Return the tests that can notice the mutant, the likeliest and quickest first.

        Those of a file stay together, so that its shared fixtures are built once.
        """
        if self.runs_on_import(mutant):
            return self._in_order(self.seconds, mutant)
        contexts = self._contexts_of(mutant.path, mutant.statement_lines)
        covering = {test for test in self.seconds if {test, file_of(test)} & contexts}
        others = self.seconds.keys() - covering if covering and self.every_test else ()
        return self._in_order(covering, mutant) + self._in_order(others, mutant)

    def _in_order(self, tests: Iterable[str], mutant: Mutant) -> list[str]:
        by_file = defaultdict(list)
        for test in sorted(tests, key=self.seconds.__getitem__):
            by_file[file_of(test)].append(test)

        def rank(file: str) -> tuple[bool, float]:
            return mutant.path.stem not in file, fmean(self.seconds[one] for one in by_file[file])

        return [test for file in sorted(by_file, key=rank) for test in by_file[file]]


def file_of(test: str) -> str:
    return test.partition("::")[0]


class Surveyor:
    def __init__(self, files: list[Path]) -> None:
        self.survey = Survey()
        self.test = IMPORT
        self.coverage = Coverage(data_file=None, config_file=False, include=[*map(str, files)])
        # The default of Python 3.14, sys.monitoring, reports a line only for the first test.
        self.coverage.set_option("run:core", "ctrace")
        self.coverage.start()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Iterator[None]:
        self.test, began = item.nodeid, time.process_time()
        self.coverage.switch_context(self.test)
        result = yield
        self.survey.seconds[self.test] = time.process_time() - began
        return result

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef) -> Iterator[None]:
        if fixturedef.scope == "function":
            return (yield)
        self.coverage.switch_context(file_of(self.test))
        try:
            return (yield)
        finally:
            self.coverage.switch_context(self.test)

    def finish(self) -> Survey:
        self.coverage.stop()
        data = self.coverage.get_data()
        self.survey.contexts = {
            file: dict(data.contexts_by_lineno(file)) for file in data.measured_files()
        }
        self.survey.modules = list(sys.modules)
        return self.survey
