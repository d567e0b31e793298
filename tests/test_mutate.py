"""`script/mutate` reaches every kind of code, and calls a mutant killed only if a test fails."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from tools.mutate.changed_files import changed_files

PROJECT = Path(__file__).parents[1]
RULES = """\
from functools import cache

AGE = 18
UNTESTED = 5


def doubled(number):
    return 2 * number


SEATS = doubled(3)


@cache
def is_adult(age):
    return age >= AGE and age < 200


class Vote:
    @property
    def needed(self):
        return 33

    @classmethod
    def unused(cls):
        return 7
"""
TESTS = """\
import rules


def test_rules():
    assert rules.is_adult(18)
    assert (rules.SEATS, rules.Vote().needed) == (6, 33)
"""
# The runner forks, and imports the code itself, so it gets a process of its own.
RUN = """\
import json, sys
from pathlib import Path
from tools.mutate.mutant import Mutant
from tools.mutate.trial import try_mutants

path = Path("rules.py").resolve()
source = path.read_text()
mutants = []
for old, new in json.loads(sys.argv[1]):
    line = source[: source.index(old)].count("\\n") + 1
    mutants.append(Mutant(path, range(line, line + 1), source.replace(old, new)))
print(json.dumps([outcome.name for outcome in try_mutants(mutants, ["."]).values()]))
"""
OUTCOMES = {
    ("18", "19"): "KILLED",
    ("= 5", "= 6"): "SURVIVED",
    ("2 *", "3 *"): "KILLED",
    (">=", ">"): "KILLED",
    ("200", "201"): "SURVIVED",
    ("33", "34"): "KILLED",
    ("return 7", "return 8"): "NOT_REACHED",
}


def run(folder: Path, tests: str) -> subprocess.CompletedProcess[str]:
    (folder / "rules.py").write_text(RULES)
    (folder / "test_rules.py").write_text(tests)
    (folder / "pytest.ini").write_text("[pytest]\nfilterwarnings = error\n")  # as in the project
    environment = {"PYTHONPATH": str(PROJECT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    command = [sys.executable, "-c", RUN, json.dumps([*OUTCOMES])]
    return subprocess.run(  # noqa: S603
        command, cwd=folder, env=environment, capture_output=True, text=True, check=False
    )


@pytest.mark.slow
def test_declarations_and_decorated_functions_are_mutated(tmp_path: Path) -> None:
    assert json.loads(run(tmp_path, TESTS).stdout) == [*OUTCOMES.values()]


@pytest.mark.slow
def test_nothing_is_measured_while_a_test_fails(tmp_path: Path) -> None:
    assert "TestsFail" in run(tmp_path, TESTS.replace("33", "32")).stderr


def test_the_files_changed_since_a_commit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def git(*arguments: str) -> None:
        author = ("-c", "user.name=a", "-c", "user.email=a@example.org")
        command = ["git", *author, *arguments]
        subprocess.run(command, check=True, capture_output=True)  # noqa: S603

    monkeypatch.chdir(tmp_path)
    Path("tests").mkdir()
    for name in ("same.py", "edited.py", "old.py"):
        Path(name).write_text(f"NAME = {name!r}\n" * 5)
    git("init")
    git("add", ".")
    git("commit", "-m", "first")
    for name in ("edited.py", "new.py", "tests/test_new.py", "notes.md"):
        Path(name).write_text(f"OTHER = {len(name)}\n")
    Path("old.py").rename("moved.py")
    git("add", ".")
    assert changed_files("HEAD", [Path()], only_added=True) == [Path("new.py")]
    changed = changed_files("HEAD", [Path()], only_added=False)
    assert [path.name for path in changed] == ["edited.py", "moved.py", "new.py"]
