"""Compare the number of items that a sentence announces with the number that it names.

The list may follow the count (三件大事：甲、乙、丙), precede it (甲、乙、丙三个村), use ordinals
(第一堂…，第二堂…) or repeat one word (查学习、查作风).
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from daibiao.lib.date_tokens import DAY, MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_number
from daibiao.text.proofreading.page import Page

_HAN = "\u4e00-\u9fff"
# A leading character class is fast to search; the preceding character is checked afterwards.
_NUMBER = r"(?P<n>[二两三四五六七八九十\d][\d一二三四五]?)"
_NUMBER_PREFIXES = frozenset("第0123456789一二两三四五六七八九十百千万零年月.")
_MAX_COUNT = 15
_MEASURE = (
    "个|名|位|项|件|条|座|处|点|份|步|类|次|批|期(?!等|扩建|工程)|种|家|所|间|口|大|堂|课|讲"
    "|段|块|本|部|方面|样|道|组|人|支|户|句|环节|村|笔|关|心|人|只|台|幅|棵|场"
    "|篇|册|种"
)
_ITEM = r"[^，。；：:、\n\d（）()！？—]{1,16}"
_COUNT_THEN_LIST = lazy_re(
    rf"(?P<at>{_NUMBER}(?:{_MEASURE})[{_HAN}“”]{{0,12}}?)(?:，?(?:他们是|她们是|包括|分别(?:是|为)|即|依次[是为]|就是|也就是)[：:]?|[：:]|——)"
    rf"(?P<list>{_ITEM}(?:、{_ITEM})*)(?=[。；\n）)！]|——|$|，(?:都|均|每[次个项]|做到|逐[处个一项件]))"
)
_LIST_THEN_COUNT = lazy_re(
    rf"(?P<list>(?![{ONE_TO_TEN}]{{1,2}}、)(?:[{_HAN}“”《》]{{1,12}}、){{1,9}}[{_HAN}“”《》]{{1,12}}?)(?P<open>等)?的?这?(?P<at>{_NUMBER}(?:{_MEASURE}))"
    rf"(?=(?:[{_HAN}]{{0,4}}?(?:村|镇|乡|社区|方面|环节|领域|行业|片区|小组|选区|点|地方|地点|场所|单位|部门|站所|企业|学校|项目|工程|问题|主题|内容|代表|同志|人|法律|制度|议题|专题|决议|决定|议案|名单|组|都是|均为|全部|分别|活动|报告|区域|话题|方式|作物|产业|等次|档次|等级|层次|类别|阶段|步骤)))"
)
_NUMBERS_BEFORE = lazy_re(r"\d[^，。；\n]{0,8}$|[的”]$")
_AND = lazy_re(r"《[^》]*》|(?P<and>[和及与]|以及)")
_INNER_COUNT = lazy_re("[两二三四五六七八九十][个名位项条]")
_TOTAL_CUE = lazy_re(
    "共|各|每|成|为|作|分|近|约|余|前后|先后|其中|有|为|达|等|设|出|选|聘|配|到|了|过"
)
_NUMBERED = lazy_re(
    rf"(?P<at>{_NUMBER}个?[{_HAN}]{{0,3}}?(?P<what>[讲堂课队路期批次组步站轮场天段层组]|阶段|环节|步骤))[^。；\n第]{{0,20}}?(?:第|(?<=[，；：]))一个?(?P=what)"
)
# 做了三件事。第一件，提建议
_COUNT_THEN_ORDINALS = lazy_re(
    rf"(?P<at>{_NUMBER}(?P<what>[件条个点步招项句关])[{_HAN}]{{0,6}})[。：，]\s*(?=第一(?P=what))"
)
_LABEL = "建议|议案|议题|案例|问题|意见|故事"
_LABELLED = lazy_re(rf"(?:^|(?<=\n))(?P<what>{_LABEL})(?P<number>[{ONE_TO_TEN}])[：:、 \u3000]")
_SLOGAN_THEN_LIST = lazy_re(
    rf"(?P<at>(?<![第十])(?P<n>[二两三四五六七八九十])个?(?P<word>[{_HAN}]{{1,2}}))”[^。；\n：，]{{0,10}}[，：:](?P<list>[^。\n；]{{4,90}})"
)
# 有场所、有牌子、有制度的“五有”标准
_LIST_THEN_SLOGAN = lazy_re(
    rf"(?<![{_HAN}、“])(?P<list>[{_HAN}“]{{2,14}}(?:、[{_HAN}]{{2,6}}){{2,11}})”?的“(?P<at>(?P<n>[三四五六七八九十])(?P<word>[{_HAN}]))”"
)
# 三本账：一本学习账，一本走访账; 三期建设。一期修路，二期建桥
_REPEATED_MEASURE = lazy_re(
    rf"(?P<at>{_NUMBER}(?P<what>[{_HAN}]))[{_HAN}]{{0,10}}[，：。；](?=第?一(?P=what))(?P<list>[^\n]{{4,100}})"
)
_SHORT_CLAUSES = lazy_re(
    rf"(?P<at>{_NUMBER}(?:{_MEASURE})[{_HAN}]{{1,6}})：(?P<list>[{_HAN}]{{3,10}}(?:，[{_HAN}]{{3,10}}){{1,6}})[。\n]"
)
# 五项监督活动：3月视察码头，6月检查渔船，9月调研卫生院
_BY_MONTH = lazy_re(
    rf"(?P<at>{_NUMBER}[项次场个件][{_HAN}]{{1,10}})[：:](?P<list>{MONTH}[^，。；\n]{{2,20}}(?:[，；]{MONTH}[^，。；\n]{{2,20}}){{1,9}})(?=[。\n])"
)
# 以上三项制度, 这三点: the list has ended
_CLOSING_COUNT = lazy_re(
    r"(?:以上|上述|前述|这|所列)(?P<at>(?P<n>[二两三四五六七八九十]|1?\d)(?:项|点|条|个|件|步|方面|类|种|句))(?!以上)"
)
# 办了三件实事：修好了桥，装上了灯。 Each of them takes a clause at least
_COUNT_THEN_CLAUSES = lazy_re(
    rf"(?P<at>{_NUMBER}(?:件(?:大|实|好|小)?事|类|步|种(?:情况|办法|方式|做法|渠道)|[点条项](?:要求|意见|建议|措施|体会|做法|经验|打算|不足|收获)"
    rf"|个(?:方面|特点|环节|阶段|步骤|问题|短板|办法|难点|变化))[{_HAN}]{{0,6}})：(?P<list>(?!第?一|首先)[^。；：\d\n]{{6,80}})(?=。)"
)
# 本月共有三个接待日，分别是5日、12日、19日、26日
_DAYS = lazy_re(
    f"(?P<at>{_NUMBER}[个次场天期][{_HAN}]{{1,8}})，(?:分别)?(?:是|为|在|定在)(?:每月)?(?P<list>(?:{MONTH})?{DAY}(?:[、和](?:{MONTH})?{DAY}){{1,9}}|{MONTH}(?:[、和]{MONTH}){{1,9}})(?=[。，；]|[举进开召])"
)
# “三清单”制度即任务清单、问题清单
_SHARED_SUFFIX = lazy_re(
    rf"(?:“(?=[^”]{{2,4}}”)|(?<=[是有成为“])(?=.难|.[簿册]，即))(?P<at>{_NUMBER}(?P<end>[{_HAN}]{{1,2}}))”?[{_HAN}]{{0,6}}(?:，?(?:即|是指|指|包括|也就是|就是)|：)(?P<list>[{_HAN}]{{1,8}}(?P=end)(?:[、和][{_HAN}]{{1,8}}(?P=end)){{1,8}})(?=[。；，])"
)
# 分为五类：交通类14件，占35.9%；水利类11件，占28.2%
_KINDS = lazy_re(
    rf"分[为成]?(?P<at>{_NUMBER}大?类)：(?P<list>(?:[{_HAN}A-D]{{1,10}}类\d+[件条项个](?:，占[\d.]+%)?[；，、。]){{2,12}})(?<=。)"
)
_KIND = lazy_re(r"类\d")
_PREDICATE_CUE = lazy_re("[都着了上]")
_DOCUMENT_NOUNS = ("材料", "资料", "表格", "证件")
_MAX_DISTANCE = 400


@dataclass(frozen=True)
class CountMismatch:
    """The span of a count, its value, and the number of items actually listed."""

    start: int
    end: int
    announced: int
    listed: int


def find_miscounted_names(text: str) -> Iterator[CountMismatch]:
    """Yield the mismatches in lists whose items are simply named or share a first word."""
    for match in _COUNT_THEN_LIST.finditer(text):
        items = match["list"].split("、")
        # 两个信封上都贴着字条：邮编、地址
        names_people = "们是" in text[match.end("at") : match.start("list")]
        if (names_people or not _PREDICATE_CUE.search(match["at"])) and not is_first_of_several(
            text, match.end()
        ):
            yield from _compare_items(
                match, items, is_open="等" in items[-1] or "等" in match["at"]
            )
    for match in _LIST_THEN_COUNT.finditer(text):
        if _counts_preceding_items(match) and starts_at_first_item(match):
            items = match["list"].split("、")
            is_open = bool(match["open"]) or "等" in items[-1]  # 下滩村等代表之家5个
            yield from _compare_items(match, items, is_open=is_open)
    yield from _check_parallel_clauses(text)
    yield from _check_separated_items(text)
    yield from _check_slogans(text)


def _check_slogans(text: str) -> Iterator[CountMismatch]:
    """Check lists whose items all start with the counted word; the count may come first or last."""
    for match in _LIST_THEN_SLOGAN.finditer(text):
        items = match["list"].split("、")
        if all(item.startswith(match["word"]) for item in items[1:]) and match["word"] in items[0]:
            yield from _compare_count(match, len(items))
    for match in _SLOGAN_THEN_LIST.finditer(text):
        word = match["word"]
        items = re.split("[，、]", match["list"].removeprefix("做到"))
        if "、" in (first := match["list"].removeprefix("做到").partition("，")[0]):
            items = first.split("、") if match["list"].count("，" + word) == 0 else items
        if len(items) > 1 and all(item.startswith(word) for item in items):
            yield from _compare_count(match, len(items))


def is_first_of_several(text: str, end: int) -> bool:
    """Return whether another sublist follows: 三大片区：东片的石桥、柳林；西片的大沟、小沟."""
    at = end - (text[end - 1] == "；")
    rest = re.split("[。\n]", text[at : at + _MAX_DISTANCE])[0]
    return rest.startswith("；") and bool(re.search("[、；]", rest[1:]))


def starts_at_first_item(match: re.Match[str]) -> bool:
    """Return False if a wrong separator cut off the list's start:
    柳湾、沙埂／桥头、新圩四个片区.
    """
    return not match.string.endswith(tuple(",;/／\\＼|｜"), 0, match.start())


def _check_separated_items(text: str) -> Iterator[CountMismatch]:
    for match in _COUNT_THEN_CLAUSES.finditer(text):
        clauses = re.split("[，、和与及并]|还有", match["list"])
        if len(clauses) > 1 and len(clauses) < _parse_count(match):
            yield from _compare_count(match, len(clauses))
    for match in _KINDS.finditer(text):
        yield from _compare_count(match, len(_KIND.findall(match["list"])))
    for match in (*_DAYS.finditer(text), *_SHARED_SUFFIX.finditer(text)):
        yield from _compare_count(match, len(re.split("[、和]", match["list"])))


def _check_parallel_clauses(text: str) -> Iterator[CountMismatch]:
    for match in _REPEATED_MEASURE.finditer(text):
        measure = match["what"]
        same = re.findall(
            rf"(?:^|[，；。])(?:还有|另)?一{measure}", match["list"].partition("。")[0]
        )
        numbered = re.findall(rf"(?:^|[，；。])([一二三四五六七八九]){measure}", match["list"])
        if len(same) > 1:
            yield from _compare_count(match, len(same))
        elif len(numbered) > 1 and _is_consecutive(numbered):
            yield from _compare_count(match, len(numbered))
    for match in _BY_MONTH.finditer(text):
        yield from _compare_count(match, len(re.split("[，；]", match["list"])))
    for match in _SHORT_CLAUSES.finditer(text):
        clauses = match["list"].split("，")
        # built alike: 给村里修了井，给学校捐了书
        if len({clause[0] for clause in clauses}) == 1:
            yield from _compare_count(match, len(clauses))


def find_miscounted_ordinals(page: Page) -> Iterator[CountMismatch]:
    """Yield the mismatches in lists with numbered items: 第一堂, 第二堂; 一要, 二要."""
    text = page.text
    for match in _NUMBERED.finditer(text):
        end = text.find("\n", match.end())
        ordinals = re.findall(
            rf"(?:第|[，；：])([{ONE_TO_TEN}])个?{match['what']}",
            text[match.end("at") : end if end > 0 else None],
        )
        if len(ordinals) > 1 and _is_consecutive(ordinals):
            yield from _compare_count(match, len(ordinals))
    for match in _COUNT_THEN_ORDINALS.finditer(text):
        listing = text[match.end() :]
        ordinals = re.findall(rf"(?:^|[。！？；\n])第([{ONE_TO_TEN}]){match['what']}", listing)
        has_more = re.search(rf"(?:还有|最后|另外?)[一1]{match['what']}", listing)
        if len(ordinals) > 1 and _is_consecutive(ordinals) and not has_more:
            yield from _compare_count(match, len(ordinals))
    yield from _check_closing_counts(page)


def _compare_items(
    match: re.Match[str], items: list[str], *, is_open: bool
) -> Iterator[CountMismatch]:
    announced = _parse_count(match)
    joined = sum(bool(found["and"]) for found in _AND.finditer(items[-1]))
    counts = {len(items), len(items) + joined}
    if items[0].startswith(("一是", "一要", "第一", "首先")):
        return  # L101 counts what is numbered
    if len(items) + joined < len("ab") or announced in counts or announced < len("ab"):
        return
    listed = max(counts) if joined and len(items) == 1 else len(items)
    if is_open and announced > listed:
        return  # after 等 the number also counts those that are not named
    if abs(announced - listed) <= max(2, listed // 2):
        yield CountMismatch(*match.span("at"), announced, listed)


def _counts_preceding_items(match: re.Match[str]) -> bool:
    """Return True for 东沟、西沟、北沟3个村, but not 主席、副主席共2名 or 农业类4个、工商类3个."""
    if _NUMBERS_BEFORE.search(match.string[max(0, match.start() - 12) : match.start()]):
        return False
    last = match["list"].rsplit("、", 1)[-1]
    if last.endswith("“") or _INNER_COUNT.search(match["list"]):
        return False
    if "的" in last[:-1] or match.string.endswith("的", 0, match.start("at")):
        return False  # 涉及面广、关注度高的4件; 按照有制度、有活动的标准对6个联络站
    return not _TOTAL_CUE.search(last[-2:]) or bool(match["open"])


def _parse_count(match: re.Match[str]) -> int:
    """Return the count, or 0 if the number is not one: 第三条, 2024."""
    if match.string[max(0, match.start("n") - 1) : match.start("n")] in _NUMBER_PREFIXES:
        return 0
    announced = int(to_number(match["n"]) or 0)
    return announced if announced <= _MAX_COUNT else 0


def _is_consecutive(numbers: list[str]) -> bool:
    return [to_number(number) for number in numbers] == [*range(1, len(numbers) + 1)]


def _compare_count(match: re.Match[str], listed: int) -> Iterator[CountMismatch]:
    announced = _parse_count(match)
    if announced and announced != listed:
        yield CountMismatch(*match.span("at"), announced, listed)


def _check_closing_counts(page: Page) -> Iterator[CountMismatch]:
    """Check a count that refers back to its list: 一要学法，二要懂法，三要用法，这四点缺一不可."""
    for match in _CLOSING_COUNT.finditer(page.text):
        label = next(
            (name for name in _LABEL.split("|") if page.text.startswith(name, match.end())), ""
        )
        ordinals = [
            m["number"]
            for m in _LABELLED.finditer(page.text, 0, match.start())
            if m["what"] == label
        ]
        if len(ordinals) > 1 and _is_consecutive(ordinals):
            yield from _compare_count(match, len(ordinals))
            continue
        before = [
            m
            for m in page.document.marks
            if match.start() - _MAX_DISTANCE < m.start < match.start()
        ]
        if page.text.startswith(_DOCUMENT_NOUNS, match.end()):
            # 以上四项材料 refers to the text's only list in digits.
            papers = [
                m.number
                for m in page.document.marks
                if m.style == "digit" and m.start < match.start()
            ]
            if len(papers) > 1 and papers == [*range(1, len(papers) + 1)]:
                yield from _compare_count(match, len(papers))
                continue
        # 补助98万元、修缮54万元、救助24万元，上述三项: they stand in its own sentence
        if (
            not before
            or "、" in re.split("[。；\n]", page.text[: match.start()][-_MAX_DISTANCE:])[-1]
        ):
            continue
        last = before[-1]
        if match[0][0] == "这" and "。" in page.text[last.start : match.start()]:
            continue
        row = [m.number for m in before if m.style == last.style]
        numbers = row[len(row) - last.number :]
        # 3. 把以上两条写成建议: the item refers to those before it
        is_inside = "\n" not in page.text[last.start : match.start()]
        is_right = is_inside and _parse_count(match) == last.number - 1
        if last.number > 1 and not is_right and numbers == [*range(1, last.number + 1)]:
            yield from _compare_count(match, last.number)
