"""Rule S107: a verb does not fit its object: 解决生活条件, 扩大服务质量."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.checks.by_line import by_line
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.proofreading.words import rows

# Adverbs and auxiliaries that may precede the main verb.
_ADVERBS = (
    "进一步|切实|有效|不断|着力|努力|全面|充分|积极|认真|大力|持续|更好地|真正|极大地?|明显|大大|逐步|共同|有力|有效地"
    "|要|会|能|将|已|并|也|还|都|以|来"
)
# of somebody: 解决群众的生活条件, but 解决问题的能力
_POSSESSOR = (
    "(?:群众|村民|居民|代表|选民|干部|人民|老百姓|农民|学生|老人|大家|全镇|全乡|全村|履职|生活)"
)
# After one of these, the final noun is no longer the first verb's object.
_INTERVENING_WORD = lazy_re(
    "解决|扩大|加强|增强|加大|加快|改善|提高|提升|发扬|发挥|履行|调动|激发|开展|建立|健全|营造|降低|减轻|落实|推动|推进|促进"
    "|服务能|问题|矛盾|困难|纠纷|方式|措施|办法|机制"
)


@cache
def _pattern() -> re.Pattern[str]:
    alternatives = (
        rf"{verb}(?:了|着|好)?(?:(?P<of{number}>{_POSSESSOR}的)|(?!的))(?P<between{number}>[^，。；：！？、的\d\n“”《》]{{0,8}})"
        rf"(?:{nouns.replace(' ', '|')})"
        for number, (verb, nouns, _) in enumerate(rows("objects"))
    )
    return lazy_re(
        rf"(?:(?<=[，。；：！？\n])|^|(?<=\n)|(?:{_ADVERBS}))(?P<at>{'|'.join(alternatives)})(?=[，。；！]|$)"
    )


@cache
def _replacement_verbs() -> dict[str, str]:
    return {verb: better for verb, _, better in rows("objects")}


def check(page: Page) -> Iterator[Hit]:
    for match in _pattern().finditer(page.text):
        between = next(
            words
            for name, words in match.groupdict().items()
            if "between" in name and words is not None
        )
        if _INTERVENING_WORD.search(between):
            continue
        verb = next(verb for verb in _replacement_verbs() if match["at"].startswith(verb))
        params = {"quote": match["at"], "verb": verb, "right": _replacement_verbs()[verb]}
        yield Hit(*match.span("at"), params)


RULE = Rule(
    code="S107",
    kind="redundant",
    name="动词和宾语不配",
    level=Level.WARNING,
    message="“{quote}”里“{verb}”用得不当，可改用{right}",
    why="句子改了一半，动词还是上一稿的，念起来别扭。",
    authority="《现代汉语》语法：动词和宾语在意义上相配",
    check=by_line(check),
    bad=(
        "有效解决了群众的生活条件。",
        "多下基层，扩大服务质量。",
        "充分发扬代表的主体作用。",
        "进一步增强监督力度。",
    ),
    good=(
        "有效改善了群众的生活条件，提高解决问题的能力。",
        "提高服务质量，扩大服务范围。",
        "充分发挥代表的主体作用，进一步加大监督力度。",
        "加强能力建设，不断提高水平。",
    ),
)
