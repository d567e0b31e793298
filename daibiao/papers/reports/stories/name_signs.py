"""Tell from its context whether a possible name is an official's, or no person's name at all."""

import re

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.name_finder import MIN_NAME_LENGTH, Span, without_spaces
from daibiao.lib.surnames import COMMON
from daibiao.text.prose.name_tagger.edges import MIN_PROBABILITY, PLACE_ENDINGS
from daibiao.text.prose.segmentation import rarity

LOOK_BACK = 40
# 代表 alone is no post: 王秀兰代表全家, 脱贫户代表赵满仓.
_POST = (
    "主席|书记|[镇乡县区市局所站校院部科]长|主任|(?<![低贫]保)委员|常委|调研员|负责人|支书|领导"
    "|(?<!土)专家|教授|研究员|(?:高级)?(?:农艺|畜牧|兽医|工程|律|讲)师|法官|检察官|农技员"
)
_CREDIT = "通讯员|记者|供稿|撰稿|作者|摄影|编辑|责编|审核|校对|[初复终一二三]审|[文图][：:/／]"
_LISTED = r"(?:[\u4e00-\u9fff]\s*[\u4e00-\u9fff]{1,2}、)*"
_AFTER_POST = lazy_re(rf"(?:{_POST}|人大代表)[\s：:]*{_LISTED}$")
_AFTER_CREDIT = lazy_re(rf"(?:{_CREDIT})人?[\s：:/／|｜]*(?:[\u4e00-\u9fff]{{2,3}}[、\s]+)*$")
_BEFORE_POST = lazy_re(rf"\s*(?:副?(?:{_POST})|[/／]?(?:摄|供稿)(?!\w))")
_CALLED_BY_POST = lazy_re(f"副?(?:{_POST}|代表)")
_SIGNED = lazy_re(r"(?m)(?:^|[。！]\s*)[（(][^（）()。，]{2,24}[）)]\s*$")
_OF_A_PERSON = lazy_re("[家户说]|老人|大[爷娘妈]")
# Few given names end so. 坪, 桥 or 亭 may end either.
_HAMLET_ENDINGS = frozenset("寨楼庄湾屯沟坝垸")
_LANDMARK_ENDINGS = frozenset("河湖溪渠岭路街")


def is_official(text: str, span: Span) -> bool:
    """Whether the name at `span` is beside a job title (镇长贺立新) or in a by-line."""
    start, end = span
    before = text[max(0, start - LOOK_BACK) : start]
    if _AFTER_POST.search(before) or _AFTER_CREDIT.search(before) or _BEFORE_POST.match(text, end):
        return True
    if _CALLED_BY_POST.fullmatch(text, start + 1, end):  # 黄镇长, 唐代表
        return True
    return any(line.start() < start < line.end() for line in _SIGNED.finditer(text))


def is_signature(sentence: str) -> bool:
    """Whether a sentence is only the bracketed by-line that ends a news item."""
    return bool(_SIGNED.fullmatch(sentence.strip()))


def reads_as_a_word(text: str, span: Span, probability: float) -> bool:
    """Whether a tagged name is more likely a hamlet or an ordinary word: 李楼, 柳树坪, 水清."""
    word = without_spaces(text[slice(*span)])
    if _OF_A_PERSON.match(text, span[1]):
        return False
    if word[-1] in _HAMLET_ENDINGS or _is_listed_with_its_like(text, span):
        return True
    if probability >= MIN_PROBABILITY:
        return False
    if word[-1] in "地的得" and word[:-1] in rarity() and len(word) > MIN_NAME_LENGTH:  # 高兴地
        return True
    ends_a_word = span[0] > 0 and text[span[0] - 1 : span[0] + 1] in rarity()  # 过程中
    is_short_word = len(word) == MIN_NAME_LENGTH and (ends_a_word or word[0] not in COMMON)
    return word[-1] in PLACE_ENDINGS or is_short_word


def _is_listed_with_its_like(text: str, span: Span) -> bool:
    """Whether a word has the same place suffix as its neighbour in a list: 徐沛河、鹿口河."""
    start, end = span
    if (kind := text[end - 1]) not in _LANDMARK_ENDINGS | PLACE_ENDINGS:
        return False
    following = re.match(rf"[、和][\u4e00-\u9fff]{{1,3}}{kind}", text[end:])
    return bool(following) or text.endswith((f"{kind}、", f"{kind}和"), 0, start)
