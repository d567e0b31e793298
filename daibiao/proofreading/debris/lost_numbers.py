"""Measure words that have lost their number: 票决的件民生实事, 共帮工天, 第届.

Every measure word that follows no number is weighed: by the signs around it, by the words that it
may be part of, and by how much likelier the stretch is with a number.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

from daibiao.proofreading.debris.weighing import (
    ALWAYS,
    clause_before,
    clause_behind,
    in_steps,
    longer_words,
    weight,
)
from daibiao.proofreading.language.lexicon import rarity
from daibiao.proofreading.language.neighbours import A_NUMBER, END, likelier_with
from daibiao.proofreading.language.word_pairs import rarity_of_words
from daibiao.proofreading.searching.when_used import A_DIGIT, when_used

AT_A_GLANCE, WEIGHTS = "lost_numbers_at_a_glance", "lost_numbers"
_LONG = (
    "[人户场件台班]次|[万亿]元|平方(?:米|公里)|立方米|公[里斤顷]|[厘毫]米|小时|[学课]时|分钟|周岁"
)
_SHORT = (
    "件条名人个户次项起元份场期处座盏台亩米吨斤天岁家所张篇位年月日票分届辆株棵册间口眼批轮套"
    "只头块幅根部架艘箱袋床封字页时点万%％"
)
MEASURE = f"(?:[余多]?(?:{_LONG}|个(?:百分点|工作日|月)|[{_SHORT}])|[余多])"
NUMERALS = "一二两三四五六七八九十百千万亿零〇几数多余半壹贰叁肆伍陆柒捌玖拾佰仟"
_ALONE = when_used(
    rf"(?:^|(?<=[\u4e00-\u9fff，。；、：”》\n])|(?<=[^\s（]）))(?<![{NUMERALS}])(?<!单位：|.若干|.多少|..某)"
    rf"(?<![\d{NUMERALS}][人户件场个台班]){MEASURE}"
)
# as right without a number as with one: 于月底前, 多年来, 有户人家, 建了家, 难办的件
_NEEDS_NONE = when_used(
    r"(?<!年)[年月][底初末内]|年[底初末内度]|多[年次条]|(?<=[，。])年前|(?<=在)万元以上|[人户场]次(?=[同比稳])|.{1,2}(?=[\t｜|])"
    r"|年(?:经营|人均|均|[产销]|接待|收入|利润|出栏)|[人户场]次(?=[记算按计])"
    r"|(?<=有)[户家]人|(?<=，有)[名位](?=..[当说])|(?<=对[A-D]类)件"
    r"|(?<=[有了建进])家(?![企单公])|(?<=[办的])件(?![建议意民实])|人：|(?<=[了空次])名(?!代表)"
    r"|(?<=[酌予不].[扣得]|.不[扣得])分"
    r"|(?<=[那这])[件篇次条位]|(?<=[，。；\n]有)个|^有个|(?<=[十百]来)[人户条]|(?<=[就已先后]有)多名|(?<=\d课)次|多[个届](?=[\u4e00-\u9fff]{2})"
    r"|(?<=活动|接待|开放|宪法|投票|选举|补选|宣传)日|(?<=办理|[满同]意|[扣加]分)[件项](?=，(?:继续|而))"
)
_NEAR, _CLAUSE, _LEAD = 25, 10, 4
# logarithms of odds; the first spares nine of ten places the closer look
WORTH_A_LOOK, LIKELY = -3.2, 1.6


def alone(text: str) -> Iterator[tuple[int, int]]:
    """The measure words that follow no number."""
    return (m.span() for m in _ALONE.finditer(text) if not _NEEDS_NONE.match(text, m.start()))


def lost_numbers(text: str) -> Iterator[tuple[int, int]]:
    """Each that has lost one, with the word before it."""
    for match in _ALONE.finditer(text):
        start, end = match.span()
        if not _is_worth_a_look(glance(text, start, end)) or _NEEDS_NONE.match(text, start):
            continue
        if weight(WEIGHTS, clues(text, start, end)) > LIKELY:
            lead = clause_before(text, start, _LEAD).rpartition(A_NUMBER)[2].lstrip(END)
            word = next((lead[at:] for at in range(len(lead)) if lead[at:] in rarity()), "")
            yield start - len(word if len(word) > 1 else lead[-2:]), end


@lru_cache(5_000)
def _is_worth_a_look(seen: tuple[str, ...]) -> bool:
    return weight(AT_A_GLANCE, seen) > WORTH_A_LOOK


def glance(text: str, start: int, end: int) -> tuple[str, ...]:
    """The measure word with the sign before it, and with the one behind it."""
    return ALWAYS, "a" + text[start - 1 : end].strip(), "c" + text[start : end + 1].strip()


def clues(text: str, start: int, end: int) -> tuple[str, ...]:
    it, before, behind = text[start:end], clause_before(text, start, 2), clause_behind(text, end, 2)
    last, first = before[1], behind[0]
    ends = "E" if first == END else "I"
    return (
        ALWAYS, f"m{it}{ends}", f"a{last}{it}", f"b{before}{it}", f"c{it}{first}",
        f"d{it}{behind}", f"e{last}{ends}", f"f{before}{ends}", f"g{behind}",
        f"h{last}{it}{first}", f"p{last}", f"q{before}", f"r{it[0]}{len(it)}{ends}",
        f"y{last == it[0]:d}{first == it[-1]:d}",
        *_of_words(text, start, end, ends), *_of_the_clause(text, start, end, ends),
    )  # fmt: skip


def _of_words(text: str, start: int, end: int, ends: str) -> tuple[str, ...]:
    """Which words it may be part of, and how much likelier all is with a number."""
    it, one, two = text[start:end], max(0, start - 1), max(0, start - 2)
    gain = in_steps(likelier_with(text, start, start, (A_NUMBER,), reach=len(it) + 2))
    back, forth = longer_words(text, start, end)
    beside = (text[one : end + 1], text[two:start], text[end : end + 2])
    shape = "".join(f"{told in rarity():d}" for told in beside)
    of_a_word = f"{back > 0:d}{forth > 0:d}{ends}"
    return (
        f"W{text[one:end] in rarity_of_words():d}{ends}", f"G{gain}", f"H{gain}:{of_a_word}",
        f"I{gain}{it}", f"S{back}{forth}{shape}{ends}", f"T{it}{of_a_word}",
    )  # fmt: skip


def _of_the_clause(text: str, start: int, end: int, ends: str) -> Iterator[str]:
    """Its other words, and whether things are counted near it."""
    # the lines beside it are whichever were new together with it
    lead = text[max(0, start - _NEAR) : start].rpartition("\n")[2]
    near = lead + text[start : end + _NEAR].partition("\n")[0]
    has_a_fellow = any(part[-1:].isdigit() for part in near.split(text[start:end])[:-1])
    yield f"N{has_a_fellow:d}{bool(A_DIGIT.search(near)):d}{ends}"
    clause = clause_before(text, start, _CLAUSE).lstrip(END)
    yield f"Z{A_NUMBER in clause:d}{ends}"
    pairs = (clause[at : at + 2] for at in range(len(clause) - 2))
    yield from (f"V{pair}{ends}" for pair in pairs if pair in rarity())
