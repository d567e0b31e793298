"""Score the similarity of headings by their skeletons, the forms with synonyms unified.

A Chinese heading ends with its head noun: 与代表沟通日期 is a 沟通日期, and 所到地点 a 地点.
"""

import re
from collections.abc import Iterable, Sequence
from functools import cache, lru_cache

from rapidfuzz import fuzz, process

from daibiao.core.registers.columns import Kind
from daibiao.office.parsing.cache import load_or_build
from daibiao.office.parsing.colloquial import formalize_heading, is_colloquial
from daibiao.office.parsing.schemas import (
    ImportField,
    all_known_headings,
    declarations_key,
    schemas_by_code,
)
from daibiao.office.parsing.spelling import plain

MIN_HEADING_SIMILARITY = 0.72
_DUE_CUE = re.compile(
    r"要求|规定|目标|[底月]前|该[到来出参]|应[与到来该当出参办答结反回改整交完报]|限|计划|预计|拟|截止|到期|承诺|最[迟晚]"
)
_DATE_SUFFIX = "时间"
_SYNONYM_REWRITES = tuple(
    (re.compile(pattern, re.MULTILINE), same)
    for pattern, same in (
        (r"(?:年月日|日期|年月|时点|年度时间|节点)", "时间"),
        (r"时间时间|时间节点", "时间"),
        (r"部门|机构|主体|(?<=责任)方$|(?<=办)方$", "单位"),
        (r"(?<!代表)(?:姓名|名字|人员|人选|者|同志)$", "人"),
        (r"代表(?:姓名|名字|人员?)$|人大代表", "代表"),
        (r"人人$", "人"),
        (r"^被(..)[人户]$", r"\1对象"),
        (r"地址|处所|场所|场地|会场|路线|线路|位置|地方|去处|点位|何处", "地点"),
        (r"(?:[条个张人次项件份户票块名]|人次|数目|总)?数量?$", "数"),
        (r"类型|分类|种类|类", "类别"),
        (r"层级|级次|层次", "级别"),
        (r"类别别", "类别"),
        (r"[办处]理(?:结束|完毕)|办[好完成妥]|[搞做弄][好完成]", "办结"),
        (r"方式|渠道|途径|形式", "方式"),
        (r"金额|费用|资金|经费", "钱"),
        (r"状况|状态|情形|进展|现状", "情况"),
        (r"事项|议题|题目|主题|事由", "内容"),
        (r"期限|时限|限期|截止时间", "期限"),
        (r"[的之了其中、，]", ""),
        (r"^(?:实际|具体|主要|有关|相关|目前|当前|现有|本次|拟|所|该|何)(?=..)", ""),
        (r"(?<=..)(?:安排|栏|一栏|填写)$", ""),
    )
)


@lru_cache(maxsize=65536)
def heading_skeleton(word: str) -> str:
    """Return the heading with synonyms unified, so that 转办日期 equals 转办时间."""
    return heading_skeletons([word])[0]


def heading_skeletons(words: Sequence[str]) -> list[str]:
    """Return each word's skeleton; they are rewritten as one text for speed."""
    return _unify_synonyms([formalize_heading(plain(word)) for word in words])


def _unify_synonyms(words: Sequence[str]) -> list[str]:
    text = "\n".join(words)
    for pattern, replacement in _SYNONYM_REWRITES:
        text = pattern.sub(replacement, text)
    return [bare or word for bare, word in zip(text.split("\n"), words, strict=True)]


@lru_cache(maxsize=4096)
def sorted_skeletons(words: frozenset[str]) -> tuple[str, ...]:
    """Return the distinct skeletons, longest first."""
    return tuple(sorted(set(heading_skeletons([*words])), key=lambda shape: (-len(shape), shape)))


@cache
def known_skeletons() -> dict[str, str]:
    """Map every known heading to its skeleton."""
    return load_or_build("bones", declarations_key(), _build_known_skeletons)


def _build_known_skeletons() -> dict[str, str]:
    """Build the map in one batch; known headings are already normalised."""
    words = sorted(all_known_headings())
    formal = [formalize_heading(word) if is_colloquial(word) else word for word in words]
    return dict(zip(words, _unify_synonyms(formal), strict=True))


@cache
def _fields_by_skeleton(code: str) -> tuple[dict[str, list[str]], dict[str, list[str]]]:
    """Return two indexes of a register's fields: for actual values and for due ones."""
    # a remark may be about anything: nothing is like its headings
    fields = [
        field for field in schemas_by_code()[code].fields if not field.name.endswith("remark")
    ]
    pairs = [(word, field) for field in fields for word in field.words]
    actual: dict[str, list[str]] = {}
    planned: dict[str, list[str]] = {}
    known_shapes = known_skeletons()
    # 拟销号时间 is due, although its skeleton is 销号时间
    entries = (
        (known_shapes[word], field.name, is_due(word) or is_deadline(field))
        for word, field in pairs
    )
    for bare, name, due in dict.fromkeys(entries):
        (planned if due else actual).setdefault(bare, []).append(name)
    return actual, planned


def is_deadline(field: ImportField) -> bool:
    """Return whether the field is a deadline, however its heading is worded: 定的回音日子."""
    return field.kind is Kind.DATE and is_due(field.heading)


@lru_cache(maxsize=65536)
def fields_like(word: str, code: str) -> dict[str, float]:
    """Score the register's fields that have a similar heading.

    The score is 1 for the same skeleton, over 0.8 if one ends with the other, and lower if they
    only share characters.
    """
    bare, index = heading_skeleton(word), _fields_by_skeleton(code)[is_due(word)]
    fuzzy = process.extract(bare, list(index), scorer=fuzz.ratio, score_cutoff=78, limit=None)
    nested = (
        (heading, _containment_score(bare, heading))
        for heading in index
        if heading in bare or bare in heading
    )
    fields = _best(index, ((heading, score / 100 - 0.05) for heading, score, _ in fuzzy))
    return fields | _best(
        index, ((heading, score) for heading, score in nested if score >= MIN_HEADING_SIMILARITY)
    )


def _best(index: dict[str, list[str]], scores: Iterable[tuple[str, float]]) -> dict[str, float]:
    fields: dict[str, float] = {}
    for heading, score in scores:
        for name in index[heading]:
            fields[name] = max(fields.get(name, 0.0), score)
    return fields


@lru_cache(maxsize=65536)
def is_due(word: str) -> bool:
    """Return whether a heading is about what is required, not what happened: 要求办结时间,
    应到人数.
    """
    return bool(_DUE_CUE.search(word))


def same_head_similarity(word: str, words: frozenset[str]) -> float:
    """Return the best character similarity to any of `words` with the same head.

    All date headings end in 时间, so only the rest is compared.
    """
    bare = heading_skeleton(word)
    due = is_due(word)
    heads = [
        head for head in sorted_skeletons(words) if head[-1:] == bare[-1:] and is_due(head) is due
    ]
    if bare.endswith(_DATE_SUFFIX):
        bare = bare.removesuffix(_DATE_SUFFIX)
        heads = [head.removesuffix(_DATE_SUFFIX) for head in heads]
    return max((fuzz.ratio(bare, head) for head in heads if head and bare), default=0.0) / 100


def _containment_score(a: str, b: str) -> float:
    short, long = sorted((a, b), key=len)
    if short == long:
        return 1.0
    if len(short) < 2 or short in _GENERIC_HEADS:
        return 0.0
    if short in _WEAK_HEADS:
        return MIN_HEADING_SIMILARITY if long.endswith(short) else 0.0
    share = len(short) / len(long)
    return 0.2 * share + (0.78 if long.endswith(short) else 0.66)


# Head nouns that are no evidence of a column, and those that are weak evidence.
_GENERIC_HEADS = frozenset(
    [
        "合计",
        "小计",
        "总计",
        "总",
        "时间",
        "人",
        "数",
        "钱",
        "期限",
        "代表",
        "意见",
        "建议",
        "名称",
        "活动",
        "会议",
        "户",
        "情况",
    ]
)
_WEAK_HEADS = frozenset(["地点", "单位", "内容", "项目", "编号", "结果", "类别", "方式"])
