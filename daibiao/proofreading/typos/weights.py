"""How much each witness counts when a slip is suspected; made by `bench/slips.py`;
the last of each is moved by what clean texts and known slips of other hands have shown."""

from __future__ import annotations

from enum import StrEnum


class Kind(StrEnum):
    """What may have happened to a character."""

    ANOTHER = "another"
    EXCHANGED = "exchanged"
    WORD = "word"
    TWICE = "twice"
    FALLEN_OUT = "fallen_out"


# in the order of `likelier.weighed`, and what the sum must exceed
WEIGHTS: dict[Kind, tuple[float, ...]] = {
    Kind.ANOTHER: (0.27, 1.62, 0.00, 0.21, 1.25, 2.26, 0.50, 0.90, 10.70),
    Kind.EXCHANGED: (0.23, 1.39, 0.04, 0.07, 0.00, 5.00),
    Kind.WORD: (0.19, 0.56, -0.10, 0.33, 0.00, 4.67),
    Kind.TWICE: (0.14, 1.10, 0.13, 0.20, 0.00, 4.00),
    Kind.FALLEN_OUT: (0.04, 1.49, 0.07, 0.16, 1.44, -0.51, 5.00),
}
