"""Find bureaucratic phrases in a number's own clause that do not restrict it.

They are recognised by their first and last words alone: 采取……相结合的方式.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

_ANY = r"[^，。；：\n\d]"
_ANY_RUN = f"{_ANY}{{0,80}}"  # bounded, to stay linear in a text without punctuation
_ENDS = r"(?=[，。；：\n]|$)"
_NUMBER = r"[\d两二三四五六七八九十]{1,4}"
_FOUR = "[\u4e00-\u9fff]{4}"
# Next to a number the phrase may restrict it.
_COUNTS_NOTHING = rf"(?!{_ANY_RUN}{_NUMBER}[余多]?(?:[人户场]次|[件条次名个户起场期项]))"
_NO_TIME = rf"(?!{_ANY}{{0,30}}?(?:半年|季度|月份){_ANY}{{0,30}}?(?:的要求|基础上))"

# 对今年收到的25件建议逐件分析研判: all of them, whatever was then done with them
_RECEIVED_TOTAL = (
    f"(?:对于?|把|将){_ANY}{{0,16}}(?:提出的|收到的|所提的?|票决(?:确定|产生|出)?的){_NUMBER}[件条项]"
    "(?:(?:代表)?(?:意见)?建议(?:、批评和意见)?|民生实事(?:项目)?)"
)
_APPLIES_TO_ALL = (
    "逐[件一项]|件件|分类|归口|统一交办|及时|梳理|分解|清单|台账|分组|分别成立|全[程过链]"
)
_SUBSET_WORDS = "答复|办复|办结(?!时限)|解决|完成|完工|兑现|[退撤]回|不予|部分|重点"
_OF_ALL_OF_THEM = f"(?={_ANY_RUN}(?:{_APPLIES_TO_ALL}))(?!{_ANY_RUN}(?:{_SUBSET_WORDS}))"

_DEPUTIES = f"全[镇乡]{_NUMBER}[名位][镇乡]?(?:人大)?代表(?!之家|小组|建议)"
_LEADING = "(?:团结带领|带领|组织动员|动员|激励|依靠|号召|团结)"
# Used of all deputies, never of a few.
_GENERIC_PRAISE = (
    f"(?:(?:认真|依法|忠实|切实|积极)履[行职]|怀着|牢记|不忘|紧紧|始终|在各条战线){_ANY}{_ANY_RUN}"
    f"|(?:{_ANY}{{4,6}}、)+{_ANY}{{4,6}}"
)

_EXAMPLES = (
    f"{_ANY}{{2,24}}[、和]{_ANY}{{2,30}}?等{_ANY}{{0,12}}?(?:工作|内容|问题|议题|课题|事项|领域)"
)
_THEN = "先后|全年|一年来|年内|共|累计|依法|组织|开展"
_BEFORE_ACTIVITY = f"(?=(?:{_THEN}){_ANY}{{0,10}}(?:视察|调研|检查|召开|作出))"

# Group 1 is the phrase to ignore.
_PHRASES = (
    # how it was done
    rf"((?:采取|采用|运用){_ANY}{{2,50}}(?:相结合|等{_ANY}{{0,6}})的?(?:办法|方式|形式|方法))",
    rf"(通过(?:{_ANY}{{2,10}}、){{2,6}}{_ANY}{{2,10}}等(?:多种)?(?:方式|形式|渠道|途径))(?=征集|共|累计)",
    rf"(采取(?:{_FOUR}、)+{_FOUR}的(?:办法|方式|形式|方法))",
    rf"((?:严格)?(?:按照|本着|遵循|依照){_NO_TIME}{_ANY}{{2,40}}?(?:的(?:要求|思路|理念|标准|规定)|有关规定))(?=\w)",
    rf"(在{_NO_TIME}{_ANY}{{2,24}}?基础上)",
    rf"(在{_ANY}{{0,4}}(?:党委|人大|政府){_ANY}{{0,20}}(?:领导|指导|支持|配合)下)",
    rf"(以{_ANY}{{2,40}}?为(?:总?抓手|载体|契机|主线|牵引|导向)){_COUNTS_NOTHING}",
    rf"(针对(?!{_ANY_RUN}(?:新[当任]|部分|年[轻长]|村)){_ANY}{{2,30}}?的(?:实际|特点|状况|现状)){_COUNTS_NOTHING}",
    rf"(变{_ANY}{{2,10}}为{_ANY}{{2,10}}){_ENDS}",
    # 谋在关键处、督在要害上、干在实效中
    rf"((?:{_ANY}在{_ANY}{{2,4}}[上中处里]、){{1,4}}{_ANY}在{_ANY}{{2,4}}[上中处里]){_ENDS}",
    # 对不满意的一律退回重办
    rf"(对{_ANY}{{2,16}}的(?:一律|坚决|均|及时)?(?:退回|责成|责令){_ANY}{{2,14}}){_ENDS}",
    # topics given by example
    rf"((?:紧紧)?(?:围绕|聚焦|紧扣|紧盯|针对){_EXAMPLES})(?:{_BEFORE_ACTIVITY}|{_ENDS})",
    rf"((?<![成造迁])就{_ANY}{{2,30}}?等重[大点](?:事项|问题|工作)){_BEFORE_ACTIVITY}",
    # several laws are all that were checked
    rf"([对就]{_ANY}{{2,24}}(?:法|条例)(?:》《|等法|、){_ANY}{{2,40}}?)(?=(?:开展|进行)了?执法检查{_NUMBER})",
    # generic attributes of opinions
    rf"(涉及{_ANY}{{0,8}}(?:方方面面|各个?方面)的|具?有{_ANY}{{2,3}}性[和、]{_ANY}{{2,3}}性的)(?=意见|建议)",
    # text after a total
    rf"{_RECEIVED_TOTAL}{_OF_ALL_OF_THEM}({_ANY}{_ANY_RUN}){_ENDS}",
    rf"(?:全年|今年|年内|先后)(?:召开|举行)的{_NUMBER}次主席团会议(上?[均都]{_ANY}{_ANY_RUN}){_ENDS}",
    rf"依托全[镇乡]{_NUMBER}个(?:代表)?(?:联络站|之家)([和及]{_ANY}{_ANY_RUN}){_ENDS}",
    rf"({_LEADING})(?={_DEPUTIES}(?:{_GENERIC_PRAISE}){_ENDS})",
    rf"{_DEPUTIES}(?!{_ANY_RUN}(?:参加|述职|走访|视察))({_GENERIC_PRAISE}){_ENDS}",
)
_PATTERNS = tuple(map(re.compile, _PHRASES))


def find_officialese(text: str, start: int, end: int) -> Iterator[tuple[int, int]]:
    """Yield the span of each phrase in `text[start:end]`."""
    for pattern in _PATTERNS:
        for match in pattern.finditer(text, start, end):
            yield match.span(1)
