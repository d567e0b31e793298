"""Turn a cell's clauses into (question, answer) pairs: 应到7人 answers 应到几人.

Each question is worded like a heading, so heading matching finds its column: 5月28日书面答复 gives
the date of the reply.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache

from daibiao.lib.date_tokens import DAY_IN_CELL, MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.names import read_names
from daibiao.lib.surnames import may_be_names
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.schemas import all_known_headings
from daibiao.office.parsing.spelling import strip_decoration

Answer = tuple[str, str]  # question, answer

_SENTENCES = re.compile(r"[。\n]+")
_CLAUSES = re.compile(r"[，,；;]+(?![^（(]*[）)])")
_LABEL = re.compile(r"([一-鿿]{2,6})[:：](.+)")
_LIST_MARK = re.compile(
    r"[（(]?[\d一二三四五六七八九十]{1,2}[)）.、．]"
    r"|(?:议题|议程|事项)(?:[一二三四五六七八九十]{1,3}|\d{1,2})\s*[：:、.．]"
)
_ON_A_DAY = lazy_re(rf"[于在]?({DAY_IN_CELL})(?![之以]?前)(?:上午|下午|晚上?)?([^\d]+)")
# The actor, place and manner are dropped: 乡政府回了话, 大会上提的, 一起交办
_CIRCUMSTANCES = re.compile(
    r"^(?:[一-鿿]{0,10}?(?:政府|部门|单位|中心|公司|会上|会后|期间|[所站办局校院])(?=[一-鿿]{2}))?"
    r"(?:一起|统一|集中|正式|全部)*(?=[一-鿿]{2})"
)
_SAME_DAY = re.compile(r"^(?:当天|当日|同一?天|同日)[就便]?")
_DEADLINE = lazy_re(f"都?(?:限|要求)[定期在于]*({DAY_IN_CELL})[之以]?前(?:答复|办结|办完|完成)?")
_COUNT = re.compile(
    r"([一-鿿]{0,10}?)(\d+(?:\.\d+)?|[数几]十?|若干|十[几多])(个?(?:人次|万元|人|条|件|份|票|户|元|块钱|次|张|名|位)|个)"
)
_COUNT_THEN_VERB = re.compile(
    r"(\d+)(人次|[人名位票户])((?:应|实)[到参来]会?|到会|到场|出席|参[会加]|[请准病事]假|缺席|未到|来访"
    r"|赞成|同意|反对|弃权|(?:基本|不)?满意)"
)  # 11人应到
# 应到62、实到57、请假4 count people even without a unit.
_ATTENDANCE = re.compile(
    r"((?:应|实)[到出参][席会加]?|到会|出席|[请准病事]假|缺席|未到)会?(\d{1,3})"
)
_EQUIPMENT_COUNT = re.compile(r"\d([套台张把组架块本只盏])(?:$|[（(])")
MIN_MEASURES = 2
_COUNT_THEN_NOUN = re.compile(
    r"(?:[共总]?计?[提反带征收听说][一-鿿]{0,3}?)?(\d+)([条件个])(意见|建议|问题|诉求|民意)(?:建议)?"
)  # 提2条意见
_ABSENT = re.compile(
    r"(?:没有?(?:请假|打招呼|说一?声)[也就又]?)?没有?[来到]的?|无故(?:没来|不来|缺席)的?|缺席的?"
)
_SUM = re.compile(r"([一-鿿、]{2,8})(\d+(?:\.\d+)?)")
_BORN = lazy_re(rf"((?:19|20)\d\d年?(?:{MONTH})?)出?生(?:人|的)?")
_EDUCATION = re.compile(
    r"((?:小学|初中|高中|中专|中师|大专|专科|本科|大学|研究生|硕士|博士|文盲)\w{0,2}?)"
    r"(?:文化|学历|毕业|程度)*"
)
_ASSIGNED_TO = re.compile(
    r"(?:已|就)?(?:[交转]给|由|转交|交由|报[到给]|上报|[转交报])"
    r"([^，]{1,12}?(?:所|办|办公室|中心|站|局|院|校|政府|村委会?|居委会?|公司|队|科|社区))(?:去)?(?:办理|处理|解决|承办)?"
)
_ROLE_SUFFIXES = (
    (re.compile(r"(?:领头|牵头|带头|领衔)(?:提的?)?"), "领衔代表"),
    (re.compile(r"签名|附议|附名|联名|一起[签提]的?"), "附议人"),
    (re.compile(r"请了?假"), "请假"),
    (re.compile(r"(?:没有?请假[也就]?)?没有?[来到]|缺席"), "缺席"),
    (re.compile(r"[来主]?讲课?的?"), "授课人"),
)
LEAD_ROLES = frozenset({"领衔代表", "接待代表"})  # the role of a name that is given without one
_RECEIVED_BY = re.compile(r"(.+?)((?:在.{2,6})?(?:坐班|值班|接待|下乡|入户|走访|接电话|接访))")
_ELECTED = re.compile(r"(?:补选|选举|选出|选)(.{2,4})(?:为|当|任)(.{2,10})")
# 2月21日解释说明后结案 says when, and how
_ENDED = re.compile(
    r"已?(?:解释|说明|解释说明|答复)[^\d]{0,4}(?:结案|办结)|(?:已|已经)?办[结好完妥成]了?"
    r"|(?:答复)?(?:一时|暂时|目前|现在|暂)?还?(?:办不了|解决不了|(?:无法|不能)(?:解决|办理))"
)
_FEEDBACK_DATE = "哪天反馈本人"
_SPEAKER = "(?:本人|群众|反映人|[他她]本?人?|人家)"
_FEEDBACK = re.compile(
    rf"(?:当面|上门|打?电话)?[给向跟对]?{_SPEAKER}(?:回了?话|反馈了?|回复了?|回访了?|回了?音)"
    rf"|(?:反馈|回复|回访|告诉|告知)了?(?:给)?{_SPEAKER}"
)
_FACE_TO_FACE = re.compile(
    rf"当面[给向跟对]{_SPEAKER}(?:讲|说|解释|答复)[明清]?(?:楚|白)?了?(?:原因|情况|理由|政策)?"
)
_HANDLING_STATUS = re.compile(
    r"(?:当场|当面)(?:答复|解决|解释)了?|(?:还|正)在办理?|办理中|不属于?(?:人大)?受理(?:的)?范围|不予受理"
    r"|(?:已)?列入.{0,8}(?:议题|实事)(?:项目)?|(?:已)?(?:由代表|由主席团)?(?:写成|转为|形成)(?:了)?(?:代表)?建议"
)
_CANDIDATE = "是否候选"
_CHOSEN = "是否票决确定"
_BALLOT_PATTERNS = (
    (
        re.compile(
            r"(?:初[审选筛]|[筛审]选|审[核查])?(没有?|未)?(?:上|列[入为]?|进入?|入|成为?|当上?|[作定]为)了?(?:选票|候选|票决|围)(?:项目|名单)?"
        ),
        _CANDIDATE,
    ),
    (
        re.compile(
            r"(没有?|未)?(?:被|经过?)?(?:代表)?(?:票决|表决|投票)?(?:选上|选中|[当中入]选|(?:通过|确定|选定)(?:票决|实施|立项)?)了?"
        ),
        _CHOSEN,
    ),
)
_ON_THE_BALLOT = re.compile(r"(?:是|正式)?候选(?:项目)?")
_LOST = re.compile(
    r"(?:[列作]?[入为]?候选(?:项目)?)?[，,]?(?:但|票决|投票|表决)?"
    r"(?:落选|[未没]中|未?[中入]选失败|未(?:获|被)?(?:票决)?(?:通过|选中|选上|中选|[当入]选(?<=候选未.选))|没(?:有)?(?:通过|中选|选中))了?"
)
_CHOICE_PATTERNS = (
    ("性别", re.compile(r"([男女])性?")),
    (
        "政治面貌",
        re.compile(r"((?:中共)?(?:预备)?党员|群众|(?:共青)?团员|民盟|民建|民进|无党派(?:人士)?)"),
    ),
    ("满意度", re.compile(r"(?:代表|群众|本人|他|她)?((?:基本|比较|很|非常|不)?满意)")),
    ("满意度", re.compile(r"(?:代表|群众|本人)?((?:还|尚)?[没未]有?(?:表态|评价|反馈|回访))")),
    (
        "满意度",
        re.compile(rf"((?:还|尚|暂)?[没未]有?[给向跟对]?{_SPEAKER}(?:反馈|回访|回过?话))"),
    ),
    ("答复结果", re.compile(r"([ABCDabcd]类?)")),
)


@dataclass(frozen=True)
class AnsweringClause:
    """A clause as written, with its answers; there are none if it fits no register column."""

    text: str
    answers: tuple[Answer, ...] = ()


@lru_cache(maxsize=8192)
def clauses_of(text: str) -> tuple[AnsweringClause, ...]:
    """Return the clauses of a cell in their order."""
    return () if _is_inventory(text) else tuple(_clauses(strip_decoration(text)))


def _is_inventory(text: str) -> bool:
    """Return whether it counts things by measures of their own: 桌椅7套；书柜1个；电脑2台."""
    measures = [
        found[1] for part in _CLAUSES.split(text) if (found := _EQUIPMENT_COUNT.search(part))
    ]
    return len({*measures}) >= MIN_MEASURES


def _clauses(text: str) -> Iterator[AnsweringClause]:
    day = ""  # 1月27日办好，当天给本人回了话
    for sentence in filter(None, map(str.strip, _SENTENCES.split(text))):
        if _LIST_MARK.match(sentence):
            yield AnsweringClause(sentence)
        elif label := _LABEL.fullmatch(sentence):
            yield AnsweringClause(sentence, _parse_label(label[1], label[2]))
        else:
            for clause in filter(None, map(str.strip, _CLAUSES.split(sentence))):
                for part in _split_counts(clause):
                    dated = _SAME_DAY.sub(day, part) if day else part
                    day = match[1] if (match := _ON_A_DAY.fullmatch(dated)) else day
                    face_to_face = bool(day) and _FACE_TO_FACE.fullmatch(part)
                    answers = ((_FEEDBACK_DATE, day),) if face_to_face else _answers(dated)
                    yield AnsweringClause(part, answers)


def _split_counts(clause: str) -> list[str]:
    """Split a clause with several counts (其中有效票44张、废票1张); otherwise return it whole."""
    if _ATTENDANCE.match(clause):
        return clause.split("、")
    if not clause.startswith("其中") and not clause.endswith("票"):
        return [clause]  # 代表24人、群众16人 is how a column of its own is filled
    parts = clause.removeprefix("其中").split("、")
    return parts if len(parts) > 1 and all(map(_COUNT.fullmatch, parts)) else [clause]


def _parse_label(label: str, answer: str) -> tuple[Answer, ...]:
    """Parse a label and its value; 上门：白二小、张拴柱 gives both the form of visit and the
    people.
    """
    if match_choice_codes("VisitForm", label) and are_names(answer):
        return ("联系形式", label), ("户主", answer)
    return ((label, answer),)


def _answers(clause: str) -> tuple[Answer, ...]:
    """Return the answers of the first parser that recognises the clause."""
    parsers = (
        _parse_attendance,
        _parse_single_value,
        _parse_dated_action,
        _parse_count,
        _parse_status,
        _parse_role,
        _parse_ballot_result,
        _parse_choice,
    )
    return next(filter(None, (parse(clause) for parse in parsers)), ())


def _parse_attendance(clause: str) -> tuple[Answer, ...]:
    attendance = _ATTENDANCE.fullmatch(clause)
    return ((f"{attendance[1]}几人", f"{attendance[2]}人"),) if attendance else ()


def _parse_single_value(clause: str) -> tuple[Answer, ...]:
    for pattern, question in (
        (_DEADLINE, "答复期限"),
        (_BORN, "出生年月"),
        (_ASSIGNED_TO, "办理单位"),
    ):
        if match := pattern.fullmatch(clause):
            return ((question, match[1]),)
    return ()


def _parse_dated_action(clause: str) -> tuple[Answer, ...]:
    """Return the action's date, and its outcome if one is given."""
    dated_action = _ON_A_DAY.fullmatch(clause)
    if dated_action and _ENDED.fullmatch(dated_action[2]):
        return ("哪天办结", dated_action[1]), (
            "办理结果",
            dated_action[2].removeprefix("答复") or dated_action[2],
        )
    if dated_action and _FEEDBACK.fullmatch(dated_action[2]):
        return ((_FEEDBACK_DATE, dated_action[1]),)
    return (
        ((f"哪天{_CIRCUMSTANCES.sub('', dated_action[2])}", dated_action[1]),)
        if dated_action
        else ()
    )


def _parse_count(clause: str) -> tuple[Answer, ...]:
    if did := _COUNT_THEN_VERB.fullmatch(clause):
        return ((f"{did[3]}几{did[2]}", f"{did[1]}{did[2]}"),)
    if things := _COUNT_THEN_NOUN.fullmatch(clause):
        return ((f"{things[3]}几{things[2]}", f"{things[1]}{things[2]}"),)
    if count := _COUNT.fullmatch(clause.removeprefix("其中")):
        if _ABSENT.fullmatch(count[1]):
            return (("缺席几人", f"{count[2]}{count[3]}"),)
        return ((f"{count[1]}几{count[3]}", f"{count[2]}{count[3]}"),)
    if (chosen := _ELECTED.fullmatch(clause)) and are_names(chosen[1]):
        return (("选举结果", f"{chosen[1]}（{chosen[2]}）"),)
    total = _SUM.fullmatch(clause)
    return ((total[1], total[2]),) if total else ()


def _parse_status(clause: str) -> tuple[Answer, ...]:
    return (("办理结果", clause),) if _HANDLING_STATUS.fullmatch(clause) else ()


def _parse_role(clause: str) -> tuple[Answer, ...]:
    """Parse a role with names: 组长张全喜, 张全喜领头."""
    for size in (4, 3, 2):
        word, names = clause[:size], clause[size:].lstrip(":：是为")
        if names and word in all_known_headings() and are_names(names):
            return ((word, names),)
    for ending, question in _ROLE_SUFFIXES:
        match = ending.search(clause)
        if match and match.end() == len(clause) and are_names(clause[: match.start()]):
            return ((question, clause[: match.start()]),)
    reception = _RECEIVED_BY.fullmatch(clause)
    if reception and are_names(reception[1]):
        return ("接待代表", reception[1]), ("收集方式", reception[2])
    return ()


def are_names(text: str) -> bool:
    """Return whether the words name people and nothing else."""
    return bool(text) and may_be_names([name.text for name in read_names(text)])


def _parse_ballot_result(clause: str) -> tuple[Answer, ...]:
    """Turn words such as 没选上 into yes or no; 落选 also implies being on the ballot."""
    if _LOST.fullmatch(clause):
        return (_CANDIDATE, "是"), (_CHOSEN, "否")
    if _ON_THE_BALLOT.fullmatch(clause):
        return ((_CANDIDATE, "是"),)
    for pattern, question in _BALLOT_PATTERNS:
        if match := pattern.fullmatch(clause):
            if question == _CHOSEN and not match[1]:
                return (question, "是"), (_CANDIDATE, "是")  # only what was on the ballot
            return ((question, "否" if match[1] else "是"),)
    return ()


def _parse_choice(clause: str) -> tuple[Answer, ...]:
    """Parse a clause that is itself a choice: 男, 党员, 大专文化, 代表基本满意."""
    if schooled := _EDUCATION.fullmatch(clause):
        return (("文化程度", schooled[1]),)
    return next(
        (
            ((q, match[1]),)
            for q, pattern in _CHOICE_PATTERNS
            if (match := pattern.fullmatch(clause))
        ),
        (),
    )
