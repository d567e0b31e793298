"""Decide whether a number's sentence is so simple that it may be filled in without review."""

from collections.abc import Sequence

from daibiao.figures.codes import require_figure
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.binding import register_of
from daibiao.papers.reports.reader.clauses import NumberClause, is_declared, meanings_of
from daibiao.papers.reports.reader.earlier_numbers import EarlierNumber
from daibiao.papers.reports.reader.wordings import (
    DEPENDENT_REGISTERS,
    OCCASION_REGISTERS,
    OCCASIONS,
    TOPICS,
    words_of_figure,
)
from daibiao.text.prose.lexicon.vocabulary import Names, Role, Word, words_of

# They may do whatever is counted, so that they narrow nothing.
USUAL_ACTORS = frozenset({"代表", "镇代表", "主席团", "群众", "人大工作"})
_OTHER_ACTORS = TOPICS | {"代表之家", "小组", "行政村", "党委", "政府", "除"}
_CLOSED_CLASSES = frozenset({Role.AGAINST, Role.BODY, Role.MOOD})
_SUMS = frozenset({"累计", "合计"})
_ROSTER_TOTALS = frozenset({"deputies.persons", "deputies.township", "groups.count"})
# A remark behind the number: in brackets, in a clause without a number, or in the next sentence.
_REMARK = lazy_re(
    r"(?:【待核】)?(?:(?P<certain>[（(](?![^（()）]{0,20}[\dXx×_＿][^\d月日年])|，这是"
    r"|[^\n]{0,30}?。(?:以上|上述)[^。\d]{0,20}[是为])"
    r"|，(?P<clause>[^，。；\dXx×_＿\n]{1,40})(?=[，。；\n]|$))"
)


def is_plain(clause: NumberClause, code: str, counted: Sequence[EarlierNumber]) -> bool:
    """Whether a number's sentence is so simple that its value can be filled in without review.

    Every word so far must be known, and none may limit the records counted. `counted` are the
    sentence's earlier numbers.
    """
    is_towns = any(word.role is Role.TOWN for word in (*clause.lead_in, *clause.before))
    if clause.follows_a_topic and not is_towns:
        return False
    if clause.is_entangled or not all(map(is_declared, (*clause.own, *clause.shared))):
        return False
    is_of_households = require_figure(code).unit.startswith("户")
    if is_of_households and "人" in clause.slot.unit:
        return False
    first = _fresh_start(clause)
    lead_in = [word for word in clause.lead_in if word.start >= first]
    counted = [number for number in counted if number.start >= first]
    since = counted[-1].start if counted else first
    stops = [word.start for word in lead_in if word.start > since and word.role is Role.CLAUSE]
    unnumbered = [word for word in lead_in if not counted or (stops and word.start > stops[0])]
    if meanings_of(unnumbered) - words_of_figure(code)[0] - USUAL_ACTORS:
        return False
    return all(map(is_declared, lead_in)) and all(
        _leaves_whole(number, clause, code) for number in counted
    )


def is_qualified(clause: NumberClause, text: str, names: Names) -> bool:
    """Whether "each" (各) or a remark after the number suggests that it is not the full total."""
    statement = [*clause.lead_in, *clause.own]
    is_of_each = any(word.role is Role.TOWN and text[word.start] == "各" for word in statement)
    if is_of_each and _SUMS.isdisjoint(word.meaning for word in statement):
        return True
    remark = _REMARK.match(text, clause.after[-1].end if clause.after else clause.slot.end)
    if remark is None or remark["certain"]:
        return remark is not None
    words = words_of(text, *remark.span("clause"), names)
    return any(word.meaning == "不含" for word in words)


def _fresh_start(clause: NumberClause) -> int:
    """Return the offset of the sentence's last "whole town" or "whole year", else 0.

    "Whole year" (全年) does not count after a word that may name another actor.
    """
    words = [*clause.lead_in, *clause.before]
    first, has_other_actor = 0, False
    for word in words:
        if word.role is Role.TOWN or (word.meaning == "year" and not has_other_actor):
            first, has_other_actor = word.start, False
        has_other_actor |= _may_change_actor(word)
    return first


def _may_change_actor(word: Word) -> bool:
    return word.meaning in _OTHER_ACTORS or word.role in _CLOSED_CLASSES


def _leaves_whole(earlier: EarlierNumber, clause: NumberClause, code: str) -> bool:
    """Whether an earlier number of the sentence was understood and cannot limit this count."""
    before, now = earlier.binding.selection, clause.selection
    is_restated = any(word.role in {Role.WHEN, Role.NAME} for word in clause.own)
    if (before.days, before.names) != (now.days, now.names) and not is_restated:
        return False  # 收集意见66条，其中上半年28条，已办结50条
    if (
        earlier.whole
        and earlier.code == "deputies.township"
        and code.startswith("deputies.township")
    ):
        return False  # behind the levels, the women may be those of all of them
    is_occasion = (
        register_of(earlier.code) in OCCASION_REGISTERS and earlier.code not in _ROSTER_TOTALS
    )
    # 收集意见 behind 接待日 may mean two figures, and neither narrows another register.
    is_either = earlier.binding.is_likely and earlier.code in OCCASIONS.values()
    is_understood = earlier.is_settled or (
        is_either and register_of(earlier.code) != register_of(code)
    )
    return is_understood and not (is_occasion and register_of(code) in DEPENDENT_REGISTERS)
