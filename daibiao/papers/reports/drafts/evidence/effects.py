"""Find sentences that claim an improvement, which no register proves, and related statistics."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from importlib.resources import files

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.segmentation import STATEMENT

_CLAIMS = lazy_re(
    r"(?:明显|显著|进一步|有效|有力|不断|切实|大幅|极大|稳步|全面|持续)(?:地)?"
    r"(?:增强|提高|提升|改善|推动|推进|促进|增加|扩大|激发|发挥|迈向)"
    r"|迈上新台阶|再上新台阶|上了新台阶|焕然一新|(?:已)?成为[^，。]{2,24}(?:带头人|主导产业|主渠道|亮点)"
)
_PRAISE = lazy_re(
    r"拍手称快|[交齐连][口声连]称赞|(?:一致|广泛|普遍|高度|充分)(?:好评|认可|赞誉|肯定|欢迎|满意|评价)"
    r"|好评|点赞|赞誉|深受|反响[热强良]|惠及|受益|造福|[获幸安][得福全]感|满意度"
    r"|(?:成效|效果|成绩|成果)(?:显著|明显|良好|丰硕)|(?:显著|明显|良好|扎实|丰硕)的?(?:成效|效果|成绩|成果)"
    r"|(?:彻底|圆满|有效|切实|妥善|根本)(?:解决|化解|改变)|大为改观|前列|领先|首创|标杆"
)
OUTLOOK = lazy_re(
    r"^[一二三四五六七八九十]、[^。\n]{0,20}(?:下一步|明年|打算|下一年)", re.MULTILINE
)
# what is wished for is no claim
_INTENTION = lazy_re(r"(?:下一步|今后|明年|将|要|力争|确保|争取|计划|打算|仍需|需要|努力|为了)")


@dataclass(frozen=True)
class ClaimedEffect:
    """A sentence that claims an improvement. `near` lists the codes of related statistics."""

    start: int
    end: int
    quote: str
    near: tuple[str, ...]


@cache
def _subjects() -> tuple[tuple[re.Pattern[str], tuple[str, ...]], ...]:
    lines = files(__package__).joinpath("effects.tsv").read_text("utf-8").splitlines()
    rows = (line.split("\t") for line in lines if line and not line.startswith("#"))
    return tuple((re.compile(words), tuple(codes.split())) for words, codes in rows)


def find_effects(text: str) -> Iterator[ClaimedEffect]:
    """Yield each sentence that claims an improvement, up to the section on next year's plans."""
    outlook = OUTLOOK.search(text)
    for sentence in STATEMENT.finditer(text, 0, outlook.start() if outlook else len(text)):
        quote = sentence[0]
        claim = _CLAIMS.search(quote)
        if claim is None or _INTENTION.search(quote[: claim.start()]):
            continue
        near = next((codes for words, codes in _subjects() if words.search(quote)), ())
        yield ClaimedEffect(sentence.start(), sentence.end(), quote.strip(), near)


def added_effects(new: str, old: str) -> list[str]:
    """Return the clauses of a rewrite that claim an effect or praise in words that `old` lacks."""
    return [
        clause
        for clause in re.split("[，。；：！？\n]", new)
        if any(m[0] not in old for words in (_CLAIMS, _PRAISE) for m in words.finditer(clause))
    ]
