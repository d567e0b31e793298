"""All rules: those declared in the TOML files here, and the `RULE` of each module."""

import tomllib
from collections.abc import Iterator
from functools import partial
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules
from typing import Any

from daibiao.text.proofreading.arithmetic.check import check_arithmetic
from daibiao.text.proofreading.checks.by_line import by_line
from daibiao.text.proofreading.checks.patterns import first_of, pattern_check
from daibiao.text.proofreading.checks.wordlists import wordlist_check
from daibiao.text.proofreading.rule import Check, Level, Rule

GROUP_ORDER = "DTPNLRSCWY"


def _load() -> Iterator[Rule]:
    for module in iter_modules(__path__):
        yield import_module(f"{__name__}.{module.name}").RULE
    for path in Path(__file__).parent.glob("*.toml"):
        for code, fields in tomllib.loads(path.read_text("utf-8")).items():
            yield Rule(
                code=code,
                level=Level(fields["level"]),
                check=_check(code, fields),
                bad=tuple(fields["bad"]),
                good=tuple(fields["good"]),
                **{key: fields[key] for key in ("kind", "name", "message", "why", "authority")},
            )


def _check(code: str, fields: dict[str, Any]) -> Check:
    if "wordlist" in fields:
        check = wordlist_check(fields["wordlist"])
        return check if fields.get("whole_text") else by_line(check)
    if "patterns" in fields:
        return by_line(first_of(*map(pattern_check, fields["patterns"])))
    return partial(check_arithmetic, code)


RULES = tuple(sorted(_load(), key=lambda rule: (GROUP_ORDER.index(rule.code[0]), rule.code)))
CODES = frozenset(rule.code for rule in RULES)
