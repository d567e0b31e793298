"""Classify each sentence of a report by whether the registers back it."""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from importlib.resources import files
from itertools import zip_longest

from django.db.models import TextChoices

from daibiao.figures.codes import base_of
from daibiao.papers.reports.drafts.evidence.effects import OUTLOOK, find_effects
from daibiao.papers.reports.drafts.evidence.parts import NARROWED_BY, named_parts
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.values import Values
from daibiao.records.events.columns import CAMPAIGN
from daibiao.text.prose.lexicon.vocabulary import NO_NAMES, Names
from daibiao.text.prose.segmentation import SENTENCE

_NAMED_CAMPAIGN = re.compile("”(?:创建|主题|专项)?(?:活动|行动)|代表在行动")
MAX_FIGURES = 6
FALLBACK_PREFIX = "~"  # marks a line that is used only if no other matches


class SentenceGround(TextChoices):
    """How well the registers support a sentence."""

    PROVED = "proved", "有台账数字"
    RELATED = "related", "只有相关数字"
    CLAIM = "claim", "台账不能证明"
    PLAN = "plan", "问题和打算"


@dataclass(frozen=True)
class BackedSentence:
    """A sentence with how well the registers support it.

    `figures` are the codes of the statistics that it states, then of related ones. `claims` are its
    parts that no register can prove, such as that something grew or got better.
    """

    start: int
    end: int
    quote: str
    ground: SentenceGround
    figures: tuple[str, ...]
    claims: tuple[str, ...] = ()


@cache
def _subjects() -> tuple[tuple[re.Pattern[str], tuple[str, ...], bool], ...]:
    lines = files(__package__).joinpath("proofs.tsv").read_text("utf-8").splitlines()
    rows = (line.split("\t") for line in lines if line and not line.startswith("#"))
    return tuple(
        (
            re.compile(words.lstrip(FALLBACK_PREFIX)),
            tuple(codes.split()),
            words.startswith(FALLBACK_PREFIX),
        )
        for words, codes in rows
    )


def assess_sentences(
    text: str,
    bound: Iterable[tuple[int, str]],
    values: Values,
    names: Names = NO_NAMES,
    skipped: Collection[int] = (),
) -> Iterator[BackedSentence]:
    """Yield each sentence except headings, with how well the registers support it.

    `bound` has the offset and code of each statistic in the text. Only those prove a sentence;
    other statistics on its topic are related. Sentences that contain an offset in `skipped` are
    left out.
    """
    placed = sorted(bound)
    claimed = list(find_effects(text))
    outlook = OUTLOOK.search(text)
    outlook_start = outlook.start() if outlook else len(text)
    for match in (m for m in SENTENCE.finditer(text) if re.search("[。！？]", m[0])):
        start, end, quote = match.start(), match.end(), match[0].strip()
        if any(start <= at < end for at in skipped):
            continue
        own = [code for at, code in placed if start <= at < end]
        claims = [effect for effect in claimed if start <= effect.start < end]
        near = (code for effect in claims for code in effect.near)
        own_bases = {base_of(code) for code in own}
        others = (code for code in (*near, *_related_figures(quote)) if code not in own_bases)
        codes = dict.fromkeys([*own, *_narrow(others, quote, names)])
        known = [code for code in codes if _is_known(code, values, own)]
        shown = tuple(known[: max(MAX_FIGURES, len(own) + 1)])
        if set(own) - {TOWN_FIGURE}:
            ground = SentenceGround.PROVED
        elif not claims and any(values[code].value for code in shown):
            ground = SentenceGround.RELATED
        else:
            ground = SentenceGround.CLAIM
        yield BackedSentence(
            start,
            end,
            quote,
            SentenceGround.PLAN if start > outlook_start else ground,
            shown,
            tuple(effect.quote for effect in claims),
        )


def _is_known(code: str, values: Values, in_text: Collection[str]) -> bool:
    """Whether a statistic has a value usable as evidence; an incomplete one only if `in_text`."""
    counted = values.get(code)
    if counted is None or counted.value is None:
        return False
    return code in in_text or not counted.unfilled


def _narrow(codes: Iterable[str], quote: str, names: Names) -> Iterator[str]:
    """Yield each statistic code, narrowed to the campaign, field or type that the sentence names.

    Town-wide attendance is dropped if the sentence is about an unrecorded campaign.
    """
    for code in codes:
        if parts := named_parts(code, quote, names):
            yield from parts
        elif not (NARROWED_BY.get(code) == CAMPAIGN.field and _NAMED_CAMPAIGN.search(quote)):
            yield code


def _related_figures(quote: str) -> Iterator[str]:
    """Yield the codes of the statistics on the sentence's topics, each topic's main one first."""
    lists_of_codes = [
        codes
        for words, codes, is_fallback in _subjects()
        if not is_fallback and words.search(quote)
    ]
    if not lists_of_codes:
        lists_of_codes = [
            codes
            for words, codes, is_fallback in _subjects()
            if is_fallback and words.search(quote)
        ][:1]
    for codes in zip_longest(*lists_of_codes):
        yield from filter(None, codes)
