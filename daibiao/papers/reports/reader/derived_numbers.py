"""Recognise a number derived from an earlier one: a share, a change, or last year's value."""

from collections.abc import Sequence
from dataclasses import replace

from daibiao.figures.codes import base_of, figure_of
from daibiao.figures.comparisons import AGAINST, LAST_YEAR, SHARE_OF
from daibiao.figures.register_queries.query import is_query
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.binding import NumberBinding, link_to, register_of
from daibiao.papers.reports.reader.clauses import NumberClause, meanings_of
from daibiao.papers.reports.reader.earlier_numbers import (
    PERCENT_SIGNS,
    ROSTER,
    EarlierNumber,
    EarlierNumbers,
    is_total,
)
from daibiao.papers.reports.reader.label_counts import (
    CHANGE,
    LIKELY_PROBABILITY,
    SHARE,
    Labels,
    change_code,
    share_code_in,
)
from daibiao.papers.reports.reader.selection import in_days
from daibiao.papers.reports.reader.wordings import (
    CHOICES,
    SUBSETS,
    ClauseWords,
    match_wordings,
    with_choices,
)
from daibiao.text.prose.lexicon.vocabulary import Word
from daibiao.text.prose.quantities.slots import Slot

_HANDED_ON = frozenset({"suggestions.assigned", "suggestions.evaluated", "livelihood.chosen"})
# The plain wordings of each.
_CHANGE = lazy_re(
    "^(?P<against>[比较](?:去年|上年度?)(?:同期)?|同比)?(?:增加|增长|减少|下降)了?□.{1,2}$"
)
_SHARE = lazy_re("^约?占(?:比|到|(?:代表|建议|意见)?总数的?)?[为达]?□.$")
_TOPIC = lazy_re("@topic=([^@]+)")
_LAST_YEARS = lazy_re("^(?:去年|上年度?)(?:同期|全年)?[为是有]?□")


def read_derived(
    unread: NumberBinding, clause: NumberClause, labels: Labels, earlier: EarlierNumbers
) -> NumberBinding | None:
    """Return the statistic for a number that is a share, a change or last year's value.

    It is derived from the previous number. Return None if the clause is an independent count, and
    `unread` if no statistic fits.
    """
    label, probability = labels[0]
    is_change = clause.has("change") or label == CHANGE
    if not earlier.numbers:
        return unread if is_change else None
    last = earlier.numbers[-1]
    counted = last.code.partition(AGAINST)[0]
    names_a_part = clause.has("占") and bool(clause.words.own & CHOICES)
    if is_change:
        code, plain = (
            change_code(counted, clause.written, clause.slot.unit),
            _CHANGE.match(clause.written),
        )
        is_plain = bool(plain and (plain["against"] or AGAINST in last.code))
    elif _LAST_YEARS.match(clause.written):
        code, is_plain = (
            f"{counted}{AGAINST}{LAST_YEAR}",
            last.binding.slot.unit == clause.slot.unit,
        )
    elif clause.slot.unit in PERCENT_SIGNS and (label == SHARE or names_a_part):
        code, is_plain = _share(clause, last, earlier)
    else:
        return None
    if figure_of(code) is None:
        return unread
    why = "" if code.endswith(LAST_YEAR) else replace(clause.selection, part="").doubt
    is_settled = is_plain and last.is_settled and last in earlier.of_statement and not why
    is_sure = is_plain or clause.has("占") or probability >= LIKELY_PROBABILITY
    compared = (
        number.binding.slot for number in reversed(earlier.numbers) if number.code == counted
    )
    return replace(
        unread,
        figure=code if is_settled else None,
        offers=(link_to(code),),
        is_likely=is_sure and not why,
        why=why,
        compared_slot=next(compared, None),
    )


def named_share(clause: NumberClause, earlier: EarlierNumbers) -> str:
    """Return the code of a share whose part and whole are named in words, or "".

    Example: A类占办复总数的XX%. A second percentage in the same clause, as in 变为XX%, is the same
    share for another period.
    """
    if clause.slot.unit not in PERCENT_SIGNS:
        return ""
    at = next((index for index, word in enumerate(clause.before) if word.meaning == "占"), None)
    if at is None:
        last = earlier.of_statement[-1].code if clause.is_entangled and earlier.of_statement else ""
        return in_days(last, "", None) if SHARE_OF in last and not clause.words.own else ""
    part, whole = (_counts_named(words) for words in (clause.before[:at], clause.before[at + 1 :]))
    return share_code_in(part[0], [*whole, base_of(part[0])]) if part else ""


def _counts_named(words: Sequence[Word]) -> list[str]:
    asked = (ClauseWords(unit=unit, own=meanings_of(words)) for unit in ("件", "名", "次"))
    return next(filter(None, (match_wordings(one, needs_context=False) for one in asked)), [])


def _share(clause: NumberClause, last: EarlierNumber, earlier: EarlierNumbers) -> tuple[str, bool]:
    """Return the code of a percentage of earlier numbers, and whether that reading is certain."""
    choices, total = clause.words.own & CHOICES, (earlier.whole or last).code
    if choices and figure_of(total) and (part := with_choices(total, choices)):
        return share_code_in(part, [total]), False  # 其中道路交通方面的占XX%
    others = (number for number in earlier.numbers if not _are_siblings(number.code, last.code))
    wider = (number for number in others if not _is_narrowed_apart(number, last))
    stated = [number for number in wider if number is not last and _may_be_whole(number)]
    wholes = [earlier.whole] if earlier.whole else stated[::-1]
    code = share_code_in(last.code, [number.code for number in wholes])
    if len(stated) != 1 or not (stated[0].is_settled and code.endswith(stated[0].code)):
        return code, False
    holds = _holds_as_written(clause.slot, last.binding.slot, stated[0].binding.slot)
    return code, holds and bool(_SHARE.match(clause.written))


def _are_siblings(code: str, other: str) -> bool:
    """Whether two statistic codes filter by different topics, so neither contains the other."""
    topics = [_TOPIC.findall(one) for one in (code, other)]
    return all(topics) and topics[0] != topics[1]


def _is_narrowed_apart(number: EarlierNumber, part: EarlierNumber) -> bool:
    """Whether `number` is in another sentence than `part` and has a filter that `part` lacks."""
    conditions, own = ({*one.code.split("@")[1:]} for one in (number, part))
    return number.statement != part.statement and not conditions <= own


def _may_be_whole(number: EarlierNumber) -> bool:
    """Whether an earlier number is a total that can be the denominator of a share.

    In 已解决4件，占20%；正在解决12件，占60% the 4 is not the denominator of the 12.
    """
    base = base_of(number.code)
    is_of_all = is_total(base) or base in SUBSETS or register_of(base) == ROSTER or is_query(base)
    return number.whole is None and (is_of_all or base in _HANDED_ON)


def _holds_as_written(share: Slot, part: Slot, whole: Slot) -> bool:
    """Whether part ÷ whole is within one point of the percentage; True if any is a blank."""
    match share.value, part.value, whole.value:
        case int() | float() as percent, int() | float() as above, int() | float() as below:
            return bool(below) and abs(100 * above / below - percent) < 1
    return True
