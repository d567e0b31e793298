"""Guess who is speaking where no column says so: by an introduction, or by a greeting."""

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.surnames import may_be_a_name
from daibiao.text.prose.name_tagger.names import find_names, is_tagger_available

_INTRODUCTION = lazy_re(r"(?:我是|我叫|本人|(?:反映|留言|联系)人[：:]?)\w{0,14}")
_RELATIVE = lazy_re("的|家|[说反举投]")  # 我是窦金凤的邻居
_SPEAKS = lazy_re(r"^\w{2,18}?(?=反映|来电|来访|来信)")
_TITLES = "同志|女士|先生|大[爷娘妈姐哥叔婶]|阿姨|老人家?"
_GREETING = lazy_re(
    rf"(?:^|[。！\n]|尊敬的)\s*(?P<name>(?!尊敬)[\u4e00-\u9fff]{{2,4}}?)(?:{_TITLES})?"
    r"(?:[，,：:\s]*[您你]|[：:])"
)
_LAST_WORDS = lazy_re(r"(?<=[。！？\n—])\s*(?P<name>[\u4e00-\u9fff]{2,4})\s*$")


def introduced_speakers(words: str) -> set[str]:
    """Return the names under which somebody speaks: 我是三组的窦金凤, 窦金凤反映, a signature."""
    passages = [match[0] for match in (*_INTRODUCTION.finditer(words), *_SPEAKS.finditer(words))]
    passages += (match["name"] for match in _LAST_WORDS.finditer(words))
    if not (passages and is_tagger_available()):
        return set()
    firsts = ((passage, next(iter(find_names(passage)), None)) for passage in passages)
    return {
        passage[span[0] : span[1]]
        for passage, span in firsts
        if span and not _RELATIVE.match(passage, span[1])
    }


def greeted_names(answer: str) -> set[str]:
    """Return the names that an answer addresses: 鲁秀娥您好, 鲁秀娥同志：."""
    return set(filter(may_be_a_name, (match["name"] for match in _GREETING.finditer(answer))))
