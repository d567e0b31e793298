"""N108 到会人数不符：应到减未到不等于实到。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.replacements import exchanged
from daibiao.proofreading.parts.spans import Span
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

_PEOPLE = r"(?:会)?[\u4e00-\u9fff]{0,6}?[：:]?(\d+)[名人位]"
_DUE = when_used(
    rf"(?:应到|应参[训会]|应出席|全体(?:代表|委员|成员|组成人员)|主席团成员(?=\d+[名人]，(?:出席|到会))){_PEOPLE}"
)
_PRESENT = when_used(
    rf"(?:实到|实际?(?:参[训会加]|出席|到[会场])|(?<=\d[名人]，)(?:出席|到会)(?=\d)){_PEOPLE}"
)
# only some of those who stayed away are counted
_NOT_ALL = when_used("其余[^，。；]{0,8}(?:请假|缺席|未到|没[到来])|^(?!.*请假).*无故缺席")
_MAY_SIT = when_used("符合法定人数|达到法定人数|可以(?:举行|开会|召开)")
_AWAY = when_used(
    rf"(?:请假|缺席|未到|缺勤|不到(?=的?\d+人次)){_PEOPLE}|(?<=[，；])(\d+)[名人位](?:代表)?(?:因[事病故])*(?:请假|缺席)"
)
# 应到：60人, 实到：55人, 请假：4人, each on a line of its own
_ONE_BELOW_ANOTHER = when_used(
    r"应到[^\n。\d]{0,6}\d+[名人位](?:\n(?:实到|请假|缺席|未到)[^\n。\d]{0,6}\d+[名人位]){2,4}"
)
# 共有代表14名，当天参加12名，请假3名: more than there are
_OF_A_GROUP = when_used(
    r"[共现]有(?:代表|成员|委员)(\d+)[名人位]，[^，。\d]{0,4}(?:参加|出席|到会|到场)(?:活动|会议)?的?(\d+)[名人位]，"
    r"[^，。\d]{0,4}(?:请假|缺席)(\d+)[名人位]"
)
# 80名代表中，74名出席，4名请假
_AMONG_ALL = when_used(
    r"(?<!\d)(\d+)[名位](?:[镇乡县]?人大)?代表中，有?(\d+)[名人位](?:出席|到会)(?:了?会议)?，"
    r"(\d+)[名人位](?:因[事病故])*(?:请假|缺席)(?![^。]*\d+[名人位])"
)


def check(page: Page) -> Iterator[Hit]:
    for match in _OF_A_GROUP.finditer(page.text):
        every, came, absent = map(int, match.groups())
        if came + absent > every:
            why = f"应到{every}减未到{absent}得{every - absent}"
            yield Hit(*match.span(), {"why": why, "said": came})
    for match in _AMONG_ALL.finditer(page.text):
        every, came, absent = map(int, match.groups())
        if came + absent != every:
            why = f"应到{every}减未到{absent}得{every - absent}"
            yield Hit(*match.span(), {"why": why, "said": came})
    yield from _of_a_session(page)


def _of_a_session(page: Page) -> Iterator[Hit]:
    lines = (Span(*told.span(), told[0]) for told in _ONE_BELOW_ANOTHER.finditer(page.text))
    for sentence in (*page.sentences_with(_DUE), *lines):
        due, present = _DUE.search(sentence.text), _PRESENT.search(sentence.text)
        if due is None or present is None or due.start() > present.start():
            continue
        missing = [*_AWAY.finditer(sentence.text)]
        away = [int(match[1] or match[2]) for match in missing]
        right = int(due[1]) - sum(away)
        may_be_more = right > int(present[1]) and _NOT_ALL.search(sentence.text)
        if int(present[1]) > int(due[1]) or (away and right != int(present[1]) and not may_be_more):
            why = f"应到{due[1]}减未到{sum(away)}得{right}"
            says = {"why": why, "said": present[1]}
            last = max(match.end() for match in (present, *missing))
            start, end = sentence.start + due.start(), sentence.start + last
            whole = exchanged(sentence.text, (due.start(), last), present.span(1), str(right))
            yield Hit(start, end, says, f"实到{right}", replacement=whole if right > 0 else None)
        elif int(present[1]) * 3 < int(due[1]) * 2 and _MAY_SIT.search(sentence.text):
            start, end = sentence.start + present.start(), sentence.start + present.end()
            least = -(-int(due[1]) * 2 // 3)
            says = {"why": f"应到{due[1]}，三分之二是{least}", "said": present[1]}
            # Two thirds is the quorum of a congress session; this may be another kind of meeting.
            yield Hit(start, end, says, level=Level.WARNING)


RULE = Rule(
    code="N108",
    kind="sum_mismatch",
    name="到会人数不符",
    level=Level.ERROR,
    message="{why}，文中实到{said}",
    why="到会人数关系会议是否合法，必须对得上。",
    authority="地方组织法：三分之二以上的代表出席始得举行",
    check=check,
    bad=(
        "大会应到代表68名，请假6名，实到61人。",
        "应到代表62名，实到63名。",
        "全体委员7人，缺席1人，实到5人。",
        "应到代表72名，实到68名，请假3名。",
        "应到代表60名，实到代表38名，符合法定人数。",
    ),
    good=(
        "应到代表68名，请假6名，实到62名。",
        "应到110人，实到90人，请假14人，缺席6人。",
        "应到代表68名，实到62名。",
    ),
)
