"""W101 错别字：公文里常写错的词。"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache

from daibiao.lib.surnames import RARE, SURNAMES
from daibiao.proofreading.checks.by_line import LineHit, Searching, by_line, page_of
from daibiao.proofreading.checks.wordlists import both, listed
from daibiao.proofreading.language.homophones import sound_the_same
from daibiao.proofreading.language.lexicon import rarity
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.holding import Lines
from daibiao.proofreading.typos.alike import lines_with_one_alike, one_alike
from daibiao.proofreading.typos.heard import heard, with_slips
from daibiao.proofreading.typos.likelier import is_likelier
from daibiao.proofreading.typos.misspelt import (
    is_one_word,
    lines_with_misspelt,
    misspelt,
    reads_better,
)
from daibiao.proofreading.typos.slips import one_slip
from daibiao.proofreading.words import column

_IN_LISTS = both(listed("typos"), one_slip("phrases", of_names=False))
_LISTED = both(_IN_LISTS, misspelt)
_GUESS = "疑为错字或漏字"
_A_NAME = 3  # times that it stands in a text
_NAMES = frozenset("付代于时师")  # surnames that are taken for slips
_IN_A_LAW = re.compile(r"《[^》]{1,8}$")
_LISTED_BEFORE = re.compile(r"([\u4e00-\u9fff]{3})、$")
_BOTH = re.compile(r"既[^。；\n]{2,30}(?:又|也|还)")  # 既将矛盾化解在村里，又省去了奔波
_TITLE = re.compile(r"(?:主席|书记|[镇乡村组队所站校]长|主任|代表|委员|同志)$")
_A_TOWN = re.compile(r"[\u4e00-\u9fff]{1,2}[镇乡](?:人大|人民|党委|政府|主席团)")  # 桃坞镇人大
# 察实情、出实招; 闻汛而动 and 应改未改 take any word
_TERSE = re.compile(
    r"[察访听知解纾聚汇惠][实民真][情意忧困智生]|闻.[而即][动行]|应(.)[未尽]\1|解疑释惑|以.代.|[起予]试行|\d+室|年[终中]|重新开|涵养|序时|转有关|接合部|议成|农事|逐[人户村件项条]|第.榜|理一[遍下理]|不予|节余|较集中|预安排|督[在得]|漏掉|优服务|立规立矩|作为为|畅渠道|听报告|举举手|学学|主要要|科科长|计\d"
)
_ALSO_SAID = re.compile(
    "监督之效|法定之责|(?<=法定)之责|(?<=镇)委|镇委的|(?<=共)收|(?<=[任子])担起来|(?<=在)本职上|(?<=\\d)年极(?=不|其|为)|开站接待|(?<=不)予|一般公共预算总|工作回报(?=.{0,4}(?:人民|群众|选民|社会|乡亲|大家))"
)
_BETWEEN_WORDS = frozenset("了的到在和把是与对向从给及为将由于")
_BEFORE_A_WORD, _BY_ITSELF = frozenset("对按以自起向从在与和将"), frozenset("建问与所在向到")
_TITLES = "主[席任]|书记|[镇乡县市组所站院局]长"


def check(page: Page) -> Iterator[Hit]:
    return _told(page, _LISTED(page), one_alike(page), heard(page.text))


def _told(
    page: Page, sure: Iterable[Hit], guessed: Iterable[Hit], slips: Iterable[tuple[int, int, str]]
) -> Iterator[Hit]:
    """What sounds right is told only where nothing else was found."""
    taken: set[int] = set()
    for is_sure, hits in ((True, sure), (False, guessed)):
        for hit in hits:
            if _is_right_after_all(page.text, hit):
                continue
            line = page.text[page.text.rfind("\n", 0, hit.start) + 1 : hit.start]
            if not is_sure and _is_titled(page.text, hit.start, line):
                continue
            is_new = taken.isdisjoint(range(hit.start, hit.end))
            if is_sure or (is_new and _is_meant(page.text, hit)):
                taken.update(range(hit.start, hit.end))
                yield hit
    for start, end, right in slips:
        is_right = _is_a_name(page.text, start) or _ALSO_SAID.match(page.text, start)
        if taken.isdisjoint(range(start, end)) and not is_right:
            says = {"quote": page.text[start:end], "right": right, "reason": _GUESS}
            yield Hit.replacing(start, end, says, right)


def _read(lines: Lines) -> Iterator[LineHit]:
    """Most lines have nothing that anybody could wonder at."""
    sure: dict[int, list[Hit]] = defaultdict(list)
    for number, hit in _IN_LISTS.read(lines):
        sure[number].append(hit)
    for number in lines_with_misspelt(lines):
        sure[number] += misspelt(Page(lines[number]))
    alike, (doubted, their_lines) = lines_with_one_alike(lines), with_slips(lines)
    for number in {*sure, *alike, *their_lines}:
        page = page_of(lines[number])
        guessed = one_alike(page) if number in alike else ()
        slips = heard(page.text, doubted) if number in their_lines else ()
        for hit in _told(page, sure[number], guessed, slips):
            yield number, hit


def _of_the_page(page: Page) -> Iterator[Hit]:
    """What a text says again and again is a name, and no slip: 南塘社区."""
    often = cache(page.text.count)
    for hit in _OF_A_LINE(page):
        told, right = page.text[hit.start : hit.end], hit.suggestion or ""
        is_guessed = hit.says.get("reason") == _GUESS
        may_be_a_place = is_guessed or right.startswith("乡镇")  # 稻香镇人大
        if may_be_a_place and _is_in_a_place(page.text, hit.start, hit.end):
            continue
        if not is_guessed or often(told) < _A_NAME or often(told) <= often(right):
            yield hit


def _is_a_name(text: str, at: int) -> bool:
    """《立法法》; 代表贺犁、史稷: one of a list of names, or what a law is called."""
    line = text[text.rfind("\n", 0, at) + 1 : at]
    if _is_somebody(text, at) or _IN_A_LAW.search(line) or _BOTH.match(text, at):
        return True
    if _is_titled(text, at, line) or _A_TOWN.match(text, at) or _is_terse(text, at):
        return True
    if not (named := _LISTED_BEFORE.search(line)) or text[at] not in column("surnames"):
        return False
    before = (named[1][-size:] for size in (2, 3))
    return any(name[0] in column("surnames") and name not in rarity() for name in before)


def _is_terse(text: str, at: int) -> bool:
    return any(_TERSE.match(text, begin) for begin in range(max(0, at - 2), at + 1))


def _is_in_a_place(text: str, start: int, end: int) -> bool:
    """榆坪乡, 珍溪坝镇: what stands before 镇 or 村 and is no word is what it is called."""
    for at in range(start, end + 2):
        if text[at : at + 1] in _BETWEEN_WORDS:
            return False
        if text[at : at + 1] in {"镇", "乡", "村", "屯", "寨"}:
            names = (text[at - size : at] for size in (2, 3))
            return any(name and name not in rarity() for name in names)
    return False


def _is_somebody(text: str, at: int) -> bool:
    """付国强同志任主席，付主席主持工作: the line tells whose name it is."""
    name = rf"{re.escape(text[at])}(?!{_TITLES})[\u4e00-\u9fff]{{1,2}}(?:同志|任|当选)"
    return text[at] in _NAMES and bool(re.search(name, text))


def _is_titled(text: str, at: int, line: str) -> bool:
    """镇人大主席闻世安: a surname behind a title, and no common word."""
    name = text[at : at + 2]
    is_behind = _TITLE.search(line) and name[0] in SURNAMES | RARE and name != name[0] * 2
    return bool(is_behind) and name not in rarity()


def _is_right_after_all(text: str, hit: Hit) -> bool:
    is_parted = _ends_one_word_and_begins_another(text, hit) or _is_of_two_words(text, hit)
    return is_parted or _is_somebody(text, hit.start) or bool(_ALSO_SAID.match(text, hit.start))


def _is_meant(text: str, hit: Hit) -> bool:
    """兜劳民生: a character that is of no word there needs nothing more than its sound."""
    right = hit.suggestion or ""
    at = next(n for n in range(hit.start, hit.end) if text[n] != right[n - hit.start])
    if at == hit.start and text[at + 1 : hit.end] == "人大代表" and text[at - 1 : at].isalpha():
        return False  # 力争人大代表, 黄丽珍人大代表: it ends the word before
    is_inside = hit.start < at < hit.end - 1
    is_astray = is_inside and rarity().keys().isdisjoint((text[at - 1 : at + 1], text[at : at + 2]))
    if is_astray and sound_the_same(text[at], right[at - hit.start]):
        return True
    return is_likelier(text, hit.start, hit.end, right)


def _is_of_two_words(text: str, hit: Hit) -> bool:
    """建起示范棚 holds no 启示: each half belongs to the word beside it."""
    start, end, right = hit.start, hit.end, hit.suggestion or ""
    if not end - start == len(right) == len("起示"):
        return False
    first, last = (text[at - 1 : at + 1] in rarity() for at in (start, end))
    if first and last and not is_one_word(text, start, end, right):
        return True
    # 对带有, 按排名, 同意建: the half that is left is a word by itself
    is_parted = (last and text[start] in _BEFORE_A_WORD) or (first and text[end - 1] in _BY_ITSELF)
    return is_parted and not reads_better(text, start, end, right)


def _ends_one_word_and_begins_another(text: str, hit: Hit) -> bool:
    """正在在建的项目, 主席团团结带领: a character that stands twice is not always one too many."""
    for at in range(hit.start, hit.end - 1):
        if (
            text[at] in "的 "
            or text[at] != text[at + 1]
            or (hit.suggestion or "").count(text[at]) > 1
        ):
            continue
        before = (text[max(at - more, 0) : at + 1] for more in (1, 2))
        behind = (text[at + 1 : at + more] for more in (3, 4))
        if any(word in rarity() for word in before) and any(word in rarity() for word in behind):
            return True
    return False


_OF_A_LINE = by_line(Searching(check, _read))

RULE = Rule(
    code="W101",
    kind="typo",
    name="错别字",
    level=Level.WARNING,
    message="“{quote}”应为“{right}”：{reason}",
    why="同音、形近的错字输入时看不见，印出来人人看得见。",
    authority="《现代汉语词典》通行词形；公开报告 241 页中 13 页",
    check=_of_the_page,
    bad=(
        "代表们对卫生院的服务态给予了肯定。",
        "镇长和和三位副镇长分别认领了一件建议。",
        "代表老郑自学果树假接技术。",
        "把宣传引导贯彻活动始终。",
        "布署全年工作，再接再励。",
        "确定正式侯选人96名，选举付镇长1名。",
        "如实反应问题，截止目前办结46件。",
        "代表的的意见。",
        "解决群众急难仇盼问题，全面提生能力。",
    ),
    good=(
        "代表们就就业问题提出建议，件件有回音，年年有进步。",
        "把宣传引导贯穿活动始终，始终贯彻党的路线。",
        "部署全年工作，再接再厉。",
        "候选人96名，反映问题12件，截至目前办结46件。",
        "报名截止2023年5月。",
        "采取布置任务、化学反应等说法。",
        "付国强同志任镇人大主席，付主席主持全面工作。",
        "签到簿分开设置，在肯定成绩的同时建强队伍。",
        "正在在建的冷库，由主席团团结带领代表核对对口帮扶的农户。",
    ),
)
