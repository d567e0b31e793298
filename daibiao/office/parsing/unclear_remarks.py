"""Ask about unrecognised remarks that may mean that their line should not count.

No list covers every way to retract a line, so near misses become questions.
"""

import re

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.register import Register
from daibiao.office.parsing.lines import ImportLine, LineStanding, ProblemSeverity
from daibiao.office.parsing.remarks import ParsedRemark, parse_remark

UNCLEAR = "remark_unclear"
CONTRADICTED = "remark_contradicts"
_AWAY = re.compile(r"([一-鿿]{2,4}?)(?:代表)?(?:因[事病公])?(?:请假|缺席|未到)")
_RETRACTION = re.compile(
    r"(?<![报核推供经购促营产滞展热包])销(?![号售路量往])|(?<![旧])废(?![品旧水气弃料票物渣])|删|剔除"
    r"|^[此本这该]一?[条行笔](?![街路沟渠河款钱])|[写填记登录抄]错"
    r"|(?<![耽延贻失])误(?![工餐会解伤差区])|重复|(?:[并合归][并入到][^，。；]{0,8}[条件号行])"
)
_NEGATION = re.compile(r"[不未没无非][^，。；]{0,3}(?:重复|误|销|删|废)|不[相同一]")
_DID_NOT_HAPPEN = re.compile(
    r"^(?:因|由于)[^，。；]{1,8}，?[未没][^，。；到来发带]{1,4}$"
)  # 因故未果
_NO_LONGER = re.compile(
    r"不再|停[止联帮]|解除|中止|[迁搬][走离外]|[销绝]户|移交|定居|落户|退出|已不在"
)
_INTENDED = re.compile(r"拟(?!定|写|稿)|打算")
_NOT_PAID = re.compile(
    r"(?:(?<![接招对])待|[拟未没]|暂[不缓]|预计|计划|准备)[^，。；已]{0,8}?"
    r"(?:支[出付取]|[列开]支|[付拨打汇]款|报[账帐销]|[到入][账帐]|拨[付入]|发放|结[算账]|兑[付现])"
    r"|(?:未|待|暂不)[付拨发支报](?=$|[，,。；;])"
)
_BRACKETED = re.compile(r"[（(]([^（()）]+)[）)]")
_NOT_HELD = (
    LineStanding.PLANNED,
    LineStanding.POSTPONED,
    LineStanding.CANCELLED,
    LineStanding.VOID,
)
MAX_REMARK_LENGTH = 30
_OUTCOME_FACTS = ("fate", "returned", "see_suggestion")


def check_unclear_remark(line: ImportLine, remark: ParsedRemark, register: Register) -> None:
    """Ask whether the line is void (in dated registers) or ended (in lists of people and
    things).
    """
    text = remark.text
    if _may_end(remark, register):
        ask_whether_it_counts(line, text, LineStanding.ENDED)
    if text and _may_be_still_to_come(text, register):
        ask_whether_it_counts(line, text, LineStanding.PLANNED)
    if (
        not register.day
        or register.import_hints.ignore_other_remarks
        or not 0 < len(text) <= MAX_REMARK_LENGTH
    ):
        return
    if remark.day or remark.year or remark.number or any(map(remark.facts.get, _OUTCOME_FACTS)):
        return  # it corrects a cell or gives the matter's outcome
    if _is_retraction(text) or (not register.state and _DID_NOT_HAPPEN.match(text)):
        ask_whether_it_counts(line, text, LineStanding.VOID)


def check_attendance_remark(line: ImportLine, remark: ParsedRemark, register: Register) -> None:
    """Ask if the remark contradicts who came: 实到8人 beside 10, or the leave of somebody named."""
    name, text = register.import_hints.attendees_field, remark.text
    if name and remark.heads is not None and "实到" in text:
        counts = {one: line.values.get(one) for one in (name, "attended")}
        stated = [one for one, count in counts.items() if isinstance(count, int)]
        is_asked = any(
            p.field in counts and p.kind is ProblemSeverity.DOUBTFUL for p in line.problems
        )
        if stated and not is_asked and remark.heads not in counts.values():
            words = f"备注写“{text}”，与表里的人数{counts[stated[0]]}不同。"
            details = {"suggestion": remark.heads, "evidence": f"备注：{text}"}
            line.doubt(CONTRADICTED, words, field=stated[0], **details)
    if (away := _AWAY.fullmatch(text)) and away[1] in str(line.values.get("received_by")):
        words = f"备注写“{text}”，接待代表里却有这个人。请填实际到岗的代表。"
        line.doubt(CONTRADICTED, words, field="received_by")


def check_unclear_title(line: ImportLine, title: str) -> None:
    """Ask about an event whose title hints that it was not held: 监督法学习（延期，未举办）."""
    standings = (parse_remark(note).standing for note in _BRACKETED.findall(title))
    standing = next((one for one in standings if one in _NOT_HELD), None)
    if standing is None and _INTENDED.match(title):
        standing = LineStanding.PLANNED
    if standing is not None:
        ask_whether_it_counts(line, title, standing, where="名称")


def _may_be_still_to_come(text: str, register: Register) -> bool:
    """Return whether the remark hints that a line without a state has not happened: 尚未报账."""
    if not register.day or register.state or register.import_hints.ignore_other_remarks:
        return False
    if _INTENDED.match(text):
        return True
    return bool(_NOT_PAID.search(text)) and any(c.kind is Kind.MONEY for c in register.columns)


def _may_end(remark: ParsedRemark, register: Register) -> bool:
    """Return whether the remark hints that someone has left: 人已外出定居，停联."""
    has_cue = len(remark.text) <= MAX_REMARK_LENGTH and _NO_LONGER.search(remark.text)
    return (
        bool(has_cue)
        and "ended" in register.import_hints.excluding_facts
        and not (remark.facts or remark.standing)
    )


def _is_retraction(text: str) -> bool:
    return bool(_RETRACTION.search(text)) and not _NEGATION.search(text)


def ask_whether_it_counts(
    line: ImportLine, remark: str, otherwise: LineStanding, where: str = "备注"
) -> None:
    """Add one question for all lines with this remark.

    It has no evidence, so the user must answer.
    """
    if all(problem.code != UNCLEAR for problem in line.problems):
        words = f"{where}写“{remark}”，看不出这一行还算不算数；要统计的，请照原样登记。"
        line.doubt(UNCLEAR, words, suggestion=otherwise, written=remark)
