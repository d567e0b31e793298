"""Which words are common, and which characters are taken for one another.

`words/lexicon.txt` says how rare each word is, `words/same_sound.txt` which characters an input
method offers for the same letters, `words/same_shape.txt` and `same_part.txt` which look alike.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from functools import cache, lru_cache
from itertools import repeat

from daibiao.proofreading.words import by_first, lines

LONGEST = 4
LONGEST_PHRASE = 6
UNKNOWN = 18.0  # a character that is no word by itself
# characters that a tired eye takes for one another, whatever they sound like
_LOOK_ALIKE = (
    "持恃侍待", "己已巳", "末未", "拔拨", "准淮", "撤撒澈彻", "人入", "土士上", "侯候",
    "履覆", "晴睛情清请", "历厉", "织积", "析折拆", "析柝", "辨辩辫瓣", "竟竞", "载栽裁",
    "祟崇", "治冶", "诚城", "设没", "贯惯", "密蜜", "买实宾", "跃越", "彻砌",
    "围闱违", "圆园", "坚竖", "推椎", "遗遣", "职识积", "责贵", "核该", "决诀",
    "却切", "及圾极级", "太态", "全权", "力办", "今令", "干千", "木本术", "大太犬",
    "代伐", "常党堂", "壮状", "防仿访", "刑形", "复夏", "徒徙", "免兔", "提堤题",
    "经径轻", "要耍", "具县", "直真", "天夫", "议仪义", "杨扬场", "拦栏", "沟构购",
    "植殖值", "绩债积", "签检验险", "震振", "环坏还", "钧钩均", "逐遂", "扑朴补",
    "厂广", "挂桂", "藏臧", "问间", "挽换", "晚脱", "输愉榆", "因困团固", "抓爪", "捉促", "拆诉",
    "暧暖", "云去", "买卖", "治洽恰", "王主玉", "各名", "廷延庭", "曰日", "肴看",
    "埸场", "迸进", "梢稍捎",
)  # fmt: skip
# characters that hands mix up more often than others
_MIXED_UP = (
    "世事", "事势式", "事实时", "于余", "仍任", "付副", "代带", "以已", "件建间", "份分",
    "休修", "会回汇", "住注驻", "作做", "侯候", "做坐座", "像向相象", "全权", "公功工",
    "其期", "再在", "决绝", "利力立", "到达", "制指", "制治致", "励历", "励历厉", "协解调",
    "即及", "即及既", "原源", "去取", "国过", "受收", "名明民", "向响", "因应映", "因音", "园圆",
    "坐座", "型形", "城成程", "境竟", "安按", "定订", "审申", "密蜜", "察查", "履旅", "己已",
    "布部", "帐账", "带戴", "应映", "度渡", "建见", "式试", "必毕", "急继", "情清请", "意议",
    "感敢", "报抱", "接结节", "提替题", "提题", "改该", "政整正", "效校", "未末", "机积",
    "检监", "炼练", "现线", "理里", "盛胜", "督都", "竞竟", "精经", "纪记", "置至致", "职质",
    "联连", "访防", "质资", "贫频", "辨辩", "近进", "需须",
)  # fmt: skip


@cache
def mixed_up() -> Mapping[str, str]:
    """For each of them those that it is mixed up with."""
    alike: dict[str, str] = defaultdict(str)
    for group in _MIXED_UP:
        for sign in group:
            alike[sign] += group
    return alike


@cache
def rarity() -> Mapping[str, float]:
    """Every word with -ln of its share of all words."""
    rows = (line.split(" ") for line in lines("lexicon"))
    known: dict[str, float] = {}
    for weight, *words in rows:
        known.update(zip(words, repeat(float(weight))))
    return known


@cache
def _drawn_alike() -> Mapping[str, str]:
    """For each character those that have its shape or its sounding part."""
    alike: dict[str, str] = defaultdict(str)
    for group in (*_LOOK_ALIKE, *(group for line in lines("same_part") for group in line.split())):
        for sign in group:
            alike[sign] += group
    return alike


def is_often_mixed_up(told: str, right: str) -> bool:
    """座 for 坐, 瞻 for 赡: hands or eyes take one for the other."""
    return right in mixed_up().get(told, "") or right in _drawn_alike().get(told, "")


@cache
def taken_for() -> Mapping[str, frozenset[str]]:
    """For each character those that sound or look like it."""
    alike: dict[str, set[str]] = defaultdict(set)
    sounds: dict[str, list[str]] = defaultdict(list)
    for sound, *characters in (line.split(" ") for line in lines("same_sound")):
        sounds[southern(sound)] += characters
    parts = (list(group) for line in lines("same_part") for group in line.split())
    for group in (*sounds.values(), *map(list, _LOOK_ALIKE), *parts):
        for character in group:
            alike[character].update(group)
    for first, *others in (line.split(" ") for line in lines("same_shape")):
        alike[first].update(others)
        for other in others:
            alike[other].add(first)
    return {character: frozenset(group - {character}) for character, group in alike.items()}


@cache
def _printed_alike() -> tuple[Mapping[str, str], Mapping[str, str]]:
    """Behind each character those that look like it, the likest first, and whom it looks like."""
    alike, back = by_first("drawn_alike"), defaultdict[str, str](str)
    for first, others in alike.items():
        for other in others:
            back[other] += first
    return alike, back


def printed_likeness(one: str, other: str) -> float:
    """闲 and 闭: 1 for the likest, a half for the next, and so on."""
    alike = _printed_alike()[0]
    places = alike.get(one, "").find(other), alike.get(other, "").find(one)
    return max((1 / (at + 1) for at in places if at >= 0), default=0.0)


@cache
def taken_in_print(sign: str) -> frozenset[str]:
    """Those that sound or look like it, also to the eye alone."""
    alike, back = _printed_alike()
    return taken_for().get(sign, frozenset()).union(alike.get(sign, ""), back.get(sign, ""))


def southern(sound: str) -> str:
    """约速 for 约束: many say, and type, su for shu and xin for xing."""
    begin = sound[0] + sound[2:] if sound[:2] in {"zh", "ch", "sh"} else sound
    return begin[:-1] if begin.endswith(("ing", "eng")) else begin


@lru_cache(50_000)
def unlikelihood(words: str, longest: int = LONGEST_PHRASE) -> float:
    """How unlikely a stretch of characters is, read as the commonest words that fill it."""
    known = rarity()
    best = [0.0, *[float("inf")] * len(words)]
    for at in range(len(words)):
        for size, weight in _words_at(words[at : at + longest], known):
            best[at + size] = min(best[at + size], best[at] + weight)
    return best[-1]


def _words_at(words: str, known: Mapping[str, float]) -> Iterator[tuple[int, float]]:
    """The words that `words` begins with, by their length."""
    yield 1, known.get(words[0], UNKNOWN)
    for size in range(2, len(words) + 1):
        weight = known.get(words[:size])
        if weight is not None:
            yield size, weight
