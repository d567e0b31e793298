"""Find sentences that claim an effect, which no register proves, and their related figures."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from importlib.resources import files

from daibiao.prose.segmentation import STATEMENT

_CLAIMS = re.compile(
    r"(?:明显|显著|进一步|有效|有力|不断|切实|大幅|极大|稳步|全面|持续)(?:地)?"
    r"(?:增强|提高|提升|改善|推动|推进|促进|增加|扩大|激发|发挥|迈向)"
    r"|迈上新台阶|再上新台阶|上了新台阶|焕然一新|(?:已)?成为[^，。]{2,24}(?:带头人|主导产业|主渠道|亮点)"
)
OUTLOOK = re.compile(
    r"^[一二三四五六七八九十]、[^。\n]{0,20}(?:下一步|明年|打算|下一年)", re.MULTILINE
)
# what is wished for is no claim
_INTENTION = re.compile(r"(?:下一步|今后|明年|将|要|力争|确保|争取|计划|打算|仍需|需要|努力|为了)")


@dataclass(frozen=True)
class Effect:
    """A claimed effect. `near` lists the codes of related figures, if any."""

    start: int
    end: int
    quote: str
    near: tuple[str, ...]


@cache
def _subjects() -> tuple[tuple[re.Pattern[str], tuple[str, ...]], ...]:
    lines = files(__package__).joinpath("effects.tsv").read_text("utf-8").splitlines()
    rows = (line.split("\t") for line in lines if line and not line.startswith("#"))
    return tuple((re.compile(words), tuple(codes.split())) for words, codes in rows)


def find_effects(text: str) -> Iterator[Effect]:
    """Yield the claimed effects that precede the outlook section."""
    outlook = OUTLOOK.search(text)
    for sentence in STATEMENT.finditer(text, 0, outlook.start() if outlook else len(text)):
        quote = sentence[0]
        claim = _CLAIMS.search(quote)
        if claim is None or _INTENTION.search(quote[: claim.start()]):
            continue
        near = next((codes for words, codes in _subjects() if words.search(quote)), ())
        yield Effect(sentence.start(), sentence.end(), quote.strip(), near)
