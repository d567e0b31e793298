"""Find the subject of a heading that covers only part of the work: 三、夜间接待.

A bare label restricts what follows; a slogan may be mere decoration.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.claims.subjects import BODIES, CHANNELS, PLACES, SOME, Subject, subjects_in
from daibiao.text.prose.lexicon.vocabulary import Role, Word

_PART = lazy_re(
    "(?P<some>[一二三四五六七八九十]次会议(?=代表建议|建议|议案)|(?<=[、）])第[一二三四五六七八九十]{1,2}次会议$"
    "|(?<![和及与])(?<![会间]、)(?:闭会|大会|会议)期间(?=(?:代表|提出|收到|的){0,3}建议)|(?<=[、）.])重点(?:督办)?建议(?![^，]*，)"
    "|配合(?:上级|[省市县区]{1,3})人大(?![^，]*，)|[县市区](?:人大)?代表(?:小组|履职|活动|回[乡镇村选])(?![^，]*，))"
    "|(?<=[、）.])(?P<matters>信访(?=工作$|$)|(?:助[力推]|服务)?(?:乡村振兴|产业发展)(?=方面$|$))"
)
# 五、园区代表联络站运行情况: one sort of homes, and not all
_SOME_HOMES = lazy_re(
    "(?:机关|(?<![镇乡])[镇乡村]级|(?<!为)中心|[园景矿库]区|[产行专企]业|[网线云掌码]上|特色"
    "|(?<=[、）.“])[老小].(?=工作室))"
    "“?(?:人大)?(?:代表)?(?:之家|联络[站点室]|工作[站室]|(?<=中心)站)"
)
# 一、南片建设情况, （二）对镇卫生院的评议: the section is about that one body
_SINGLE_BODY = lazy_re(
    r"(?<=[、）.)])[东西南北]片区?(?![^，]*[东西南北]片)"
    r"|(?:(?<=[、）.)]对)|(?<=[、）.)])(?!对))(?!各|.*(?:[、和与及等两]|站所))"
    r"\w{2,6}(?:所|站|院|学校|小学|中学|中心)(?=的?(?:工作)?(?:评议|测评))"
    r"|(?<=[、）.)])第[一二三四五六七八九十]{1,2}\w{2}小组(?!.*[、和与及等])"
)
_WITH_OTHERS = lazy_re(r"[和与及+＋]|[^一二三四五六七八九十\d]、|[网线]下|实体|延伸")
_MARK = r"\s*(?:[（(]?[一二三四五六七八九十\d]{1,3}[、．.）)]|【)?\s*(?:关于)?"
_ACTIVITIES = "接待|接访|值班|走访|服务|履职|活动|进站|带头|建设|运行|开展|联系群众|联系选民"
_TAIL = rf"(?:{_ACTIVITIES})?的?(?:工作|方面|期间)?的?(?:情况)?[】：:。\s]*"
# Subjects recognised by their form: a group of deputies or places, a channel or a time.
_SUBJECT_BY_FORM = lazy_re(
    rf"{_MARK}(?:(?P<{BODIES}>\w{{0,4}}(?:界|一线|干部|当选|连任|民族|青年|在外|党员|驻[镇乡]|[市县区]级?)"
    r"(?:人大)?代表|主席团成员|班子成员)"
    rf"|(?P<{PLACES}>(?:试点|重点|偏远|边远|示范|星级|新建|脱贫|搬迁)(?:村组?|社区|站?点|家站)"
    r"|[东西南北中上下]部?(?:片区?|山区)|\w{0,4}安置[点区]|社区|第[一二三四五]批)"
    rf"|(?P<{CHANNELS}>(?:电话|上门|流动|预约|夜间|线上|网上|视频|会前|汛期|周末|节假日)"
    rf"(?={_ACTIVITIES}|工作))){_TAIL}"
)
_BEFORE_A_LABEL = lazy_re(rf"{_MARK}(?:代表进)?")
_AFTER_A_LABEL = lazy_re(_TAIL)
# 铜山区青山镇, 区人大常委会榕涌街道工委
_COUNTY_PREFIX = lazy_re(r"\s*\w{0,12}[市县区旗](?:人大常委会)?(?=\w{2,4}(?:[镇乡]|街道))")
_ADDRESSED = lazy_re(r"\s*[^\W\d]{2,12}(?:会|委|办|室|府)[：:]\s*(?:\n|$)")  # 县人大常委会：


def subject_of(text: str, words: Sequence[Word]) -> Subject | None:
    """Return the subject of a heading, or None. `words` must not be empty."""
    start, end = text.rfind("\n", 0, words[0].start) + 1, words[-1].end
    is_named = any(word.role is Role.NAME for word in words)
    if not is_named and (subject := _find_unlisted_subject(text, start, end)):
        return subject
    county = _COUNTY_PREFIX.match(text, start)
    named = subjects_in(text, start, end, words)
    subject = next((s for s in named if not county or s.start >= county.end()), None)
    if subject is None:
        part = _PART.search(text, start, end)
        return part and Subject(part[part.lastgroup or 0], part.lastgroup or SOME, part.start())
    if subject.kind == BODIES and _ADDRESSED.match(text, start):
        return None
    is_first = _BEFORE_A_LABEL.fullmatch(text, start, subject.start)
    is_all = is_first and _AFTER_A_LABEL.fullmatch(text, subject.end, end)
    return replace(subject, is_a_label=bool(is_all))


def _find_unlisted_subject(text: str, start: int, end: int) -> Subject | None:
    homes = None if _WITH_OTHERS.search(text, start, end) else _SOME_HOMES.search(text, start, end)
    if some := homes or _SINGLE_BODY.search(text, start, end):
        return Subject(some[0], BODIES, some.start())
    match = _SUBJECT_BY_FORM.fullmatch(text, start, end)
    kind = match and match.lastgroup
    return (
        Subject(match[kind], kind, match.start(kind), is_a_label=True) if match and kind else None
    )
