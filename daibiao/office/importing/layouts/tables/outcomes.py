"""Infer a matter's outcome from a free-text description of what was done.

No word list can cover such sentences, so their function words decide.
"""

import re
from functools import cache, lru_cache

from daibiao.lib.cell_text import is_nothing, remove_spaces
from daibiao.lib.date_tokens import MONTH_AND_DAY, MONTH_OR_DAY
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.schemas import unsure_words
from daibiao.office.parsing.words import plain_cell
from daibiao.records.catalogue import REGISTERS

_ON_THE_SPOT = re.compile(r"当场|当面|现场|群里|电话里|当时就?[答回说讲]")
_REPLIED = re.compile(r"答|回|说|讲|解释")
_FAILED = re.compile(
    r"[没未]能?[整谈说调讲唠商扯聊劝摆][^，。；]?[成拢好通妥]|谈崩|不成$|^[还]?没成$"
)
_IMPOSSIBLE = re.compile(
    r"不了$|[办落解做弄搞管][实决到好成]?不[了成]|(?:指标|名额)[^，。；]{0,3}(?:用完|没有?了|满了|不够)|不(?:能|予|可)?(?:符合?|属于|允许|具备|归)|无法|没法|办不到|不批|超出|没有?政策|政策没|[解讲说][释清明][^，。；]{0,2}[楚白释清]"
)
_PENDING = re.compile(
    r"(?:还|仍|尚|暂)[没未在要差等需]|没有?(?!问题|事了|人再)|[未待]|正在|等(?!.{0,6}[了好])|继续|扯皮|排队|催|一半|"
    r"^在[^，。；场]{1,2}$|明年|下年|下一步|列入|计划|预计|争取|准备|协调中|研究|[^，。；初高其][^初高其]中$"
)
_DONE = re.compile(
    r"已(?!经?报|经?上报|经?转|经?反映|经?申请|经?列|经?联系$|经?安排$)|了$|了(?=[^，。；]*$)|好$|完$|妥$|通$|成$|毕$|到位|恢复|兑现|完工|完成"
)
# 已报交通所, 已转中心校: who has it now, not what came of it
_SENT = re.compile(
    r"已?经?(?:(?:上?报(?![名销警废])|转(?![移变正让租产好])|移交|移送|反映)(?:给|至|到|请|交|办|由|了)?|交(?:给|由|办))"
    r"[^，。；了好完成]{2,12}"
)
_ASKED_FOR = re.compile(r"已经?(?:上报|报(?![名销警废])|申请|申报|打报告)[^，。；了好完成]*$")
# standard words for each outcome, tried against a register's choices
_WORDS_BY_OUTCOME = {
    "sent": ("已转出", "转介", "正在办理", "正在整改", "正在进行"),
    "answered": ("当场答复",),
    "failed": ("未达成", "正在办理"),
    "cannot": ("无法解决", "解决不了", "未达成", "调解失败", "未完成"),
    "open": ("正在办理", "办理中", "正在整改", "正在进行", "正在调解"),
    "done": ("已办结", "已完成", "已整改", "已化解"),
}
_A_VERB = re.compile(r"已经?[^好完成妥毕通]{2}")
_OPEN = "open"
MAX_SENTENCE_LENGTH = 60
_SHARE = re.compile(r"(?:已?完成)?(\d{1,3}(?:\.\d+)?)[%％]")
FULL_PERCENT = 100


@cache
def state_choices() -> frozenset[str]:
    """Return the names of the choice lists for a handling status (those with "open")."""
    states = (register.column(register.state).choices for register in REGISTERS if register.state)
    return frozenset(choices.__name__ for choices in states if choices and _OPEN in choices.values)


@lru_cache(maxsize=8192)
def infer_outcome(choices: str, text: str) -> str | None:
    """Return the status option in `choices` that free text (水管换了) implies, or None."""
    if choices not in state_choices() or plain_cell(text) in unsure_words(choices):
        return None
    outcome = _classify(remove_spaces(text))
    codes = (match_choice_codes(choices, word) for word in _WORDS_BY_OUTCOME.get(outcome, ()))
    return next((code[0] for code in codes if len(code) == 1), None)


def is_open(code: str) -> bool:
    return code == _OPEN


def is_only_a_verb(text: str) -> bool:
    """Whether the text is just "already" (已) and a verb that does not show completion."""
    return bool(_A_VERB.fullmatch(remove_spaces(text)))


def is_refused(choices: str, text: str, read_as: str) -> bool:
    """Whether text parsed as the option `read_as` implies another, such as "cannot be done"."""
    answered = match_choice_codes(choices, _WORDS_BY_OUTCOME["answered"][0])
    return answered == (read_as,) and infer_outcome(choices, text) not in (None, read_as)


_DONE_ON_DATE = lazy_re(
    f"(?:推迟|延期|延后|改期|提前|调整|改)[到至在]?{MONTH_OR_DAY}(?:举[办行]|召开|开展|进行|完成)了?$"
    # 1月20日走访8名: what has a day of its own was done then
    f"|^[于在]?{MONTH_AND_DAY}(?:[上下]午)?[^，。；,;前未没待拟将预计划定底]{{2,12}}$"
)
_OUTCOME_PATTERNS = (
    ("done", _DONE_ON_DATE),
    ("failed", _FAILED),
    ("cannot", _IMPOSSIBLE),
    ("open", _PENDING),
)


def _classify(text: str) -> str:
    if share := _SHARE.fullmatch(text):  # 100% and 60% of the way
        return "done" if float(share[1]) >= FULL_PERCENT else "open"
    if not 1 < len(text) <= MAX_SENTENCE_LENGTH or is_nothing(text):
        return ""
    if _ON_THE_SPOT.search(text) and (_REPLIED.search(text) or _DONE.search(text)):
        return "answered"
    for outcome, pattern in _OUTCOME_PATTERNS:
        if pattern.search(text):
            return outcome
    if _SENT.fullmatch(text) or _ASKED_FOR.search(text):
        return "sent"
    return "done" if _DONE.search(text) else ""
