"""Tell whether a reply reports finished work, by the words that an import knows as results."""

import re

from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing.embedded_choices import affirmed_words, is_completed, negated_codes
from daibiao.office.parsing.schemas import choice_words, unsure_words
from daibiao.text.prose.quantities.amounts import find_amounts

_RESULT = "Result"
_CLOSED = "closed"
_CLAUSE = re.compile(r"[^，,。；;！!？?：:\n]+")
_COMPLETED_SIGN = "已"
# Work that is still to come, and notes on the handling rather than on the thing itself.
_NO_RESULT = lazy_re(
    "[未没无不待拟将需]|计划|预计|争取|申报|[超逾延]期|催办|合并|重复|联名|附议|答复|办结"
)
_UNITS_OF_PROCEDURE = frozenset({"", "天", "年", "次", "号", "件", "名", "%"})
# Outcomes that need neither 已 nor a quantity, unless somebody only asks for them.
_OUTCOME = lazy_re(r"建成|新[建增]|增设|开通|通车|投用|当场解决|(?:全部|均|都)满意|\d名群众\w{3}")
_WISH = lazy_re("建议|要求|希望|请|应|想")
# 只告诉1人 has a quantity and 已叮嘱别声张 a sign of completion, so these words outweigh both.
_ABOUT_TELLING = lazy_re(
    "[说讲告知晓传露漏提密怕别莫勿嘱瞒隐匿删]|声张|[姓署实真化]名|名字|身份|本人|报复"
)
_DIGIT = lazy_re(r"\d")


def states_result(statement: str) -> bool:
    """Whether a short remark has a quantity or an outcome of work done: 硬化1.8公里, 灌渠已清理."""
    if not statement or _NO_RESULT.search(statement):
        return False
    units = {amount.unit for amount in find_amounts(statement)}
    return (
        bool(units - _UNITS_OF_PROCEDURE)
        or _names_outcome(statement)
        or reports_only_finished_work(statement)
    )


def is_only_a_result(clause: str) -> bool:
    """Whether a clause states a result so plainly that it cannot be a wish for secrecy."""
    if _ABOUT_TELLING.search(clause) or not states_result(clause):
        return False
    return bool(_DIGIT.search(clause)) or _names_outcome(clause) or mentions_finished_work(clause)


def _names_outcome(statement: str) -> bool:
    return bool(_OUTCOME.search(statement)) and not _WISH.search(statement)


def reports_only_finished_work(statement: str) -> bool:
    """Whether one short statement tells of something done, and of nothing that is still open."""
    clauses = _CLAUSE.findall(statement)
    return any(map(is_completed, clauses)) and not any(map(_reports_less, clauses))


def mentions_finished_work(text: str) -> bool:
    """Whether any clause of a text tells of something done, in a word that is known for it.

    A long reply nearly always says 已 of something else, such as the receipt of the letter.
    """
    return any(
        is_completed(clause) and _codes_in(clause) == {_CLOSED} and not _reports_less(clause)
        for clause in _CLAUSE.findall(text)
    )


def _codes_in(clause: str) -> set[str]:
    return {choice_words(_RESULT)[word] for word in affirmed_words(_RESULT, clause)}


def _reports_less(clause: str) -> bool:
    """Whether the clause says that a matter is open, explained, passed on or merely noted."""
    codes = _codes_in(clause)
    if codes - {_CLOSED} or _CLOSED in negated_codes(_RESULT, clause):
        return True
    inconclusive = (word for word in unsure_words(_RESULT) if word.startswith(_COMPLETED_SIGN))
    return not codes and any(word in clause for word in inconclusive)
