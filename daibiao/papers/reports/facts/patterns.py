"""Parse a sentence pattern, such as `[在{place}]召开<{name}|会议>`.

`{…}` is a placeholder. `[a|b]` is the first alternative whose placeholders are all known, or else
nothing; `<a|b>` is the same, but one of them is required. Groups nest. The placeholders are listed
in docs/howto/add-a-report.md.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache

from daibiao.lib.lazy_regex import lazy_re

_TOKEN = lazy_re(r"\{[^{}]*\}|[^{}\[\]<>|]+|.")
_CLOSERS = {"[": "]", "<": ">"}


@dataclass(frozen=True)
class PatternField:
    name: str


@dataclass(frozen=True)
class PatternGroup:
    alternatives: tuple[tuple[str | PatternField | PatternGroup, ...], ...]
    is_optional: bool


Node = str | PatternField | PatternGroup


@cache
def parse(pattern: str) -> PatternGroup:
    """Return the pattern as one required group. Raises ValueError for unbalanced brackets."""
    try:
        return _parse_group(iter([*_TOKEN.findall(pattern), ""]), closer="")
    except ValueError as error:
        raise ValueError(f"unbalanced brackets in {pattern!r}") from error


def _parse_group(tokens: Iterator[str], closer: str) -> PatternGroup:
    alternatives: list[list[Node]] = [[]]
    while (token := next(tokens)) != closer:
        if token in {"", "]", ">", "{", "}"}:
            raise ValueError(token)
        if token == "|":  # noqa: S105 - a token of the syntax
            alternatives.append([])
        elif token in _CLOSERS:
            alternatives[-1].append(_parse_group(tokens, _CLOSERS[token]))
        else:
            alternatives[-1].append(PatternField(token[1:-1]) if token[0] == "{" else token)
    return PatternGroup(tuple(map(tuple, alternatives)), is_optional=closer == "]")


def placeholders(node: Node) -> Iterator[str]:
    if isinstance(node, PatternField):
        yield node.name
    elif isinstance(node, PatternGroup):
        for alternative in node.alternatives:
            for child in alternative:
                yield from placeholders(child)
