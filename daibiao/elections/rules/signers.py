"""Parse the voters who signed a nomination: one per line, with name and voter number."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import dataclass

MIN_SIGNERS = 10  # 选举法 30
_SEPARATOR = re.compile(r"[\n、；;]+")
_SIGNER = re.compile(
    r"\s*(?:\d+\s*[.．)）]\s*)?(?P<name>[^\d\s,，]+(?:\s[^\d\s,，]+)*)[\s,，]*(?:第?\s*(?P<number>\d+)\s*号?)?\s*"
)


@dataclass(frozen=True)
class Signer:
    """`number` is the voter's on the list of the district; None where it was not written."""

    name: str
    number: int | None = None

    @property
    def key(self) -> int | str:
        """The voter's identity: their number or, failing that, their name."""
        return self.name if self.number is None else self.number

    def __str__(self) -> str:
        return self.name if self.number is None else f"{self.name}（{self.number}号）"


def read_signers(text: str) -> list[Signer]:
    matches = (_SIGNER.fullmatch(part) for part in _SEPARATOR.split(text))
    return [
        Signer(match["name"].replace(" ", ""), int(match["number"]) if match["number"] else None)
        for match in matches
        if match
    ]


def find_duplicate_signers(signers: list[Signer]) -> list[Signer]:
    """Return the signers who appear more than once, each once."""
    counts = Counter(signer.key for signer in signers)
    first = {signer.key: signer for signer in reversed(signers)}
    return [first[key] for key, number in counts.items() if number > 1]
