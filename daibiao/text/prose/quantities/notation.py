"""How a quantity is written: the number or the mark in its place, 约 余 多 以上, measure word."""

import re
from collections.abc import Iterator, Mapping
from enum import Enum

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import NUMERAL
from daibiao.text.prose.quantities.measures import MEASURE

CROSSES = "xX\u00d7\uff58\uff38\u2715\u2716\u2573\u2a2f"
# Every repetition is bounded, so a long run of one character does not take quadratic time.
_CROSS = rf"[{CROSSES}]{{1,40}}(?:[.\uff0e·,][{CROSSES}]{{1,9}}){{0,2}}"
_LINES = (
    r"_{1,99}(?:\._{1,9})?|\uff3f{1,99}|[*\uff0a]{1,40}(?:\.[*\uff0a]{1,9})?"
    r"|\+{2,9}|&{1,9}|-{2,6}|\uff0b{2,9}"
)
_SHAPES = r"[□■◻▢○◯●△▲◇◆☆★]{1,20}|[?\uff1f]{1,20}|#{2,20}"
_MIXED = rf"\d{{1,9}}\*{{1,9}}\d{{0,9}}|(?<!\*)\*\d{{1,9}}|\d{{1,9}}\.?[{CROSSES}]{{1,9}}(?![\d])"
_GAP = r"[ \u3000\xa0]"
_BRACKETS = (("（", "）"), (r"\(", r"\)"), (r"\[", r"\]"), ("［", "］"), ("【", "】"))
_INSIDE = rf"(?:{_GAP}{{0,60}}|{_CROSS}|[_\uff3f]{{1,99}})"
EMPTY = "|".join(rf"{left}{_INSIDE}{right}" for left, right in _BRACKETS)
OFFER_MARK = r"【[0-9.]{1,20}[？?]】"  # a number that was offered, and that nobody has taken
MARK = rf"(?:{_MIXED}|{_CROSS}|{_LINES}|{_SHAPES}|【{_CROSS}】|{OFFER_MARK})"

_D = "[0-9０-９]"
ARABIC = rf"(?:{_D}{{1,3}}(?:,{_D}{{3}}){{1,6}}(?!{_D})|{_D}{{1,18}})(?:[.\uff0e·]{_D}{{1,9}})?"
_SOME = r"[数几](?:[十百千]+|(?=[万亿]))|[数几]?十[几数]"
CHINESE = rf"(?:{_SOME}|[{NUMERAL}]{{1,16}}(?:[万亿][{NUMERAL}]{{1,16}}){{0,3}}|万(?=[余多]))"
_TO = r"(?:[-~～—–－]{1,2}|至|到)"

_BEFORE = (
    r"(?:大约|将近|接近|逾|(?<![最附靠临就邻贴远])近(?!年)|上(?=[百千万])"
    r"|(?<![签预邀相履违制节集公合条特契])约|(?<![赶高])超)"
)
_PERCENT_SIGN = "[%％‰]"
# Lookaheads for the first character let ordinary text be skipped quickly.
FIRST_OF_A_MARK = rf"\d{CROSSES}_\uff3f*\uff0a+&\-\uff0b□■◻▢○◯●△▲◇◆☆★?\uff1f#〇【"
MARK_BEGINS = f"(?=[{FIRST_OF_A_MARK}])"
_BEGINS = rf"(?=[{FIRST_OF_A_MARK}{NUMERAL}数几大将接逾近上约超（(\[［])"
QUANTITY = lazy_re(
    _BEGINS + rf"(?P<before>{_BEFORE})?"
    rf"(?P<number>(?P<mark>(?:{MARK}|〇{{2,40}})(?:{_TO}{MARK})?)|(?P<empty>{EMPTY})"
    rf"|(?P<arabic>{ARABIC}(?:{_PERCENT_SIGN}?{_TO}{ARABIC})?)"
    rf"|(?P<chinese>{CHINESE}(?:{_TO}{CHINESE})?))"
    rf"(?P<more>余|多|来)?[ \u3000\xa0]?"
    rf"(?:(?P<myriad>百|千|万|亿)?(?P<over>余|多)?(?P<measure>{MEASURE})"
    r"|(?P<bare>[万亿])(?P<odd>余|多)?)"
    rf"(?P<after>以上|左右|上下)?"
)
PERCENT_IN_WORDS = re.compile(
    rf"(?P<before>{_BEFORE})?百分之(?P<number>[{NUMERAL}]{{1,9}}(?:点[{NUMERAL}]{{1,9}})?)(?P<after>以上|左右)?"
)
_GAP_MEASURE = "(?:人次|户次|场次|万元|[人名件条次个项票户起份家场期处篇元%％])"
_HAN = "\u4e00-\u9fff"
_WIDE = rf"(?:{_GAP}{{2,99}}+|\u3000)"
_CLAUSE_END = rf"(?:[，。；、）,;)]|{_GAP}*+(?:\n|$))"
_AFTER_A_GAP = f"(?:{_GAP_MEASURE}|亩|公里|米|盏)"
# One space is also what a wrapped line leaves, and spread words have more: 姓　　名, 主席　张三.
_PLACES_OF_A_GAP = (
    rf"(?<=[{_HAN}])(?={_GAP}++(?:{_GAP_MEASURE}|张){_CLAUSE_END})",  # 缺席 名。
    rf"(?={_WIDE}[余多]?{_GAP_MEASURE}[^\n\t]{{1,60}}?[，。；])",  # 组织　　名选民参加，
    rf"(?<=\S\S)(?={_WIDE}[余多]?{_AFTER_A_GAP}(?:{_CLAUSE_END}|\s))",  # 人数：　名　妇女：
    rf"(?<![{NUMERAL}，；：])(?={_GAP}[名个](?:[镇乡县]?人大)?代表)",  # 全镇 名代表
    rf"(?<=共)(?={_WIDE}{_GAP_MEASURE}\t)",  # 共　　件 in a table
)
GAP = re.compile(
    rf"(?<=[{_HAN}，；：])(?={_GAP})(?:{'|'.join(_PLACES_OF_A_GAP)})"
    rf"(?P<number>{_GAP}++)(?P<more>[余多])?(?P<measure>{_AFTER_A_GAP}|张)"
)


class Writing(Enum):
    """How the number is written: digits, Chinese numerals or a placeholder."""

    ARABIC = "arabic"
    CHINESE = "chinese"
    MARK = "mark"


def writing_of(groups: Mapping[str, str | None]) -> Writing:
    """Return the notation, given the named groups of `QUANTITY` or a similar pattern."""
    if groups.get("mark") or groups.get("empty"):
        return Writing.MARK
    return Writing.ARABIC if groups.get("arabic") else Writing.CHINESE


def quantities(text: str) -> Iterator[re.Match[str]]:
    """Yield everything written like a quantity, whether or not it is one."""
    return QUANTITY.finditer(text)
