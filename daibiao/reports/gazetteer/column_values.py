"""Aliases for the values of free-text columns: 缺劳力, 想学果树修剪, 律师.

Clerks reuse a few such values, and a report words them slightly differently.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from daibiao.figures.narrowing import AND
from daibiao.prose.lexicon.vocabulary import Named

MIN_ALIAS_CHARS = 2
_WISHING = re.compile("^(?:希望|想要|想|愿意|打算)")
_DOING = re.compile("^(?:搭|学|扩大|办理|发展|制作)(?=..)")
_FROM = re.compile("^[省市县区镇乡]委?(?=..)")
_HOW_MUCH = re.compile(r"(?:\d.*|情况|大|小)$")
_LACKS = re.compile("^缺[少乏]?(?=.)")
_VERB_OBJECT_CHARS = 4
# 上级点明 is also written 上级点出.
_SYNONYMS = (("点明", "点出"), ("点明", "指出"), ("自查", "自己查出"), ("自查", "自己找出"))
# In ascending order: 大专以上 covers 大专, 本科 and 研究生.
_LEVELS = ("小学", "初中", "高中|中专|中技|职高", "大专|专科", "本科|大学", "研究生|硕士|博士")
_MAJORITY = "汉"
_MINORITIES = ("少数民族", "少数民族代表", "少数民族人大代表")


def value_aliases(kind: str, values: Iterable[str]) -> Iterator[tuple[str, Named]]:
    """Yield the aliases of the values, except those that two values share."""
    known = {value.strip(): None for value in values if value and len(value) >= MIN_ALIAS_CHARS}
    if kind == "nation":
        yield from _ethnicity_aliases(known)
        return
    if kind == "schooling":
        yield from _education_aliases(known)
        return
    meanings: dict[str, set[str]] = {}
    for value in known:
        for alias in _variants(value):
            meanings.setdefault(alias, set()).add(value)
    for alias, meant in meanings.items():
        if alias in known or len(meant) == 1:
            yield alias, Named(kind, alias if alias in known else min(meant))


def _variants(value: str) -> set[str]:
    """Other ways to say a value: 改造房屋 and 房屋改造 for 希望改造房屋."""
    variants = {value, _HOW_MUCH.sub("", value)}
    for shorter in (_WISHING, _FROM):
        variants |= {shorter.sub("", variant) for variant in variants}
    variants |= {
        variant[2:] + variant[:2] for variant in variants if len(variant) == _VERB_OBJECT_CHARS
    }
    variants |= {
        _DOING.sub("", variant) for variant in variants if len(variant) > _VERB_OBJECT_CHARS
    }
    variants |= {variant.replace(word, other) for variant in variants for word, other in _SYNONYMS}
    for variant in [variant for variant in variants if _LACKS.match(variant)]:
        what = _LACKS.sub("", variant)
        variants |= {f"缺{what}", f"缺少{what}", f"缺乏{what}", f"{what}不足", f"{what}短缺"}
    return {variant for variant in variants if len(variant) >= MIN_ALIAS_CHARS}


def _ethnicity_aliases(known: Iterable[str]) -> Iterator[tuple[str, Named]]:
    others = [value for value in known if not value.startswith(_MAJORITY)]
    for value in known:
        yield from ((value + of, Named("nation", value)) for of in ("", "代表"))
    yield from ((name, Named("nation", AND.join(others))) for name in _MINORITIES if others)


def _education_aliases(known: Iterable[str]) -> Iterator[tuple[str, Named]]:
    levels = [[v for v in known if re.search(level, v)] for level in _LEVELS]
    for number, level in enumerate(levels):
        above = AND.join(value for higher in levels[number:] for value in higher)
        for value in level:
            yield from ((value + of, Named("schooling", value)) for of in ("", "文化"))
        for name in _LEVELS[number].split("|") if above else ():
            yield from ((name + more, Named("schooling", above)) for more in ("以上", "及以上"))
