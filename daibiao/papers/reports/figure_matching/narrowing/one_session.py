"""Handle numbers that a text attributes to one named session: 四次会议通过决议3项.

The figure counts all sessions of the year. Where there were several, it is narrowed to the month of
the one that is meant, or the clerk is asked which.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.narrowing.sittings import Sitting, resolve_sitting
from daibiao.papers.reports.values import Number
from daibiao.text.prose.lexicon.times import SESSION

WHICH_SESSION = Evidence(Reason.AMBIGUOUS, "本年开了几次人代会，这里说的是其中一次，请选定")
OTHER_SUGGESTIONS = Evidence(Reason.AMBIGUOUS, "这里说的是一次会议的建议，本年还有别的建议，请选定")
_OF_ONE_YEAR = Evidence(Reason.ONE_OF_THE_YEARS, "说的是其中一次会议，统计期间是几年合计")
_IN_MONTH = lazy_re(r"@in=\d")
SESSIONS_HELD = "sessions.held"
SUGGESTIONS = "suggestions"
_RECEIVED, IN_SESSION = "suggestions.received", "suggestions.in_session"
_N = "[一二三四五六七八九十]{1,3}"
_NAMED = lazy_re(
    rf"{SESSION}|(?<![开了行共的两一二三四五六七八九十])第?(?!一次){_N}次(?:会议|人代会)"
)
# 五次、六次会议 are two; a presidium numbers its meetings too
_NOT_ALONE = lazy_re(r"(?:次(?:会议)?(?:【待核】)?[、和与及]|主席团|[市县区省国])$")
# the session only tells since when, or who decided
_AS_A_TIME = lazy_re(
    "(?:【待核】)?(?:以来|[之以]?[后前]|闭[会幕]|结束|召开以来|精神|确定|[、和与及])"
)
_OF_THE_YEAR = lazy_re(
    "全年|一年[来中]|今年|年内|年中|两次|各次|历次|闭会|累计|先后|合计|(?<!其)中[，,]?共"
)
_ORDINAL = lazy_re(rf"({_N}|[0-9]{{1,2}})(?=[届次])")
_MAX_LOOKBACK = 12


def name_sessions(
    text: str,
    bindings: Iterable[Binding],
    held: Sequence[Sitting],
    months: Sequence[int],
    cut_off: date,
) -> Iterator[Binding]:
    """Yield the bindings, each narrowed to the session that its paragraph names.

    `months` has the month of each session of the period. With only one, nothing is narrowed.
    """
    for binding in bindings:
        is_of_several = len(months) > 1 and is_of_sessions(binding.figure)
        named = _session_before(text, binding.slot.start) if is_of_several else None
        if named is None:
            is_sessions_own = binding.figure == IN_SESSION and len(months) == 1
            if binding.register == SUGGESTIONS and not is_sessions_own:
                rows = rows_of_named_session(text, binding.slot.start, held, months, cut_off)
                yield replace(binding, doubt=OTHER_SUGGESTIONS, same_rows=rows) if rows else binding
            else:
                yield binding
            continue
        parts = _parts(binding.code, months)
        sitting = resolve_sitting(named, held, cut_off) if named["term"] else None
        # A figure is counted by month, so two sessions of one month cannot be told apart.
        if sitting and sitting.day.year == cut_off.year and months.count(sitting.day.month) == 1:
            yield _of_one_session(binding, _parts(binding.code, [sitting.day.month])[0], parts)
        else:
            yield _of_unknown_session(binding, "", parts)


def session_spoken_of(text: str, at: int) -> str | None:
    """Return the words with which the paragraph last named a session; "" if it has named none.

    Return None if it has turned to the year's work since.
    """
    start = text.rfind("\n", 0, at) + 1
    named = [*_NAMED.finditer(text, start, at)][-1:]
    if _OF_THE_YEAR.search(text, named[0].end() if named else start, at):
        return None
    return named[0][0] if named and _session_before(text, at) else ""


def leaves_session(text: str, at: int, title: str) -> bool:
    """Whether the paragraph has turned to the year, or to a session other than that of `title`."""
    words = session_spoken_of(text, at)
    return words is None or (bool(words) and not is_same_session(words, title))


def sessions_named_in(text: str) -> list[str]:
    """Return the words that name one of the town's sessions, unless only as a point in time."""
    ends = (named.end() for named in _NAMED.finditer(text))
    return [named[0] for end in ends if (named := _session_before(text, end))]


def is_same_session(words: str, title: str) -> bool:
    """Whether 七次会议 or 十八届七次会议 can be the session with this title."""
    numbers, own = ([*map(to_number, _ORDINAL.findall(one))] for one in (words, title))
    return bool(numbers) and own[-len(numbers) :] == numbers


def without_months(binding: Binding) -> Binding:
    """Return a binding for a period of several years, in which a month names no session."""
    offered = tuple(code for code in binding.alternatives if not _IN_MONTH.search(code))
    if not (_IN_MONTH.search(binding.code) or binding.session_parts or binding.same_rows):
        return replace(binding, alternatives=offered)
    opened = replace(binding, wider=None, session_parts=(), same_rows=(), doubt=None)
    return opened.rejected(_OF_ONE_YEAR, ())


def rows_of_named_session(
    text: str, at: int, held: Sequence[Sitting], months: Sequence[int], cut_off: date
) -> tuple[str, ...]:
    """Return nothing unless the text at this offset speaks of one session's suggestions.

    Otherwise return the figure of the year's suggestions, and those that may be the session's.
    """
    named = _session_of_suggestions(text, at)
    if named is None:
        return ()
    if len(months) <= 1:
        return _RECEIVED, IN_SESSION
    sitting = resolve_sitting(named, held, cut_off) if named["term"] else None
    return _RECEIVED, *_parts(_RECEIVED, [sitting.day.month] if sitting else months)


def are_same_rows(codes: Sequence[str], counted: Mapping[str, Number]) -> bool:
    """Whether the session has all of the year's suggestions."""
    whole, *parts = map(counted.get, codes)
    return whole in parts


def _session_of_suggestions(text: str, at: int) -> re.Match[str] | None:
    """Return the session that was last named beside suggestions, unless the year has been since.

    It reaches across paragraphs, and from the title through the whole paper.
    """
    for named in reversed([*_NAMED.finditer(text, 0, at)]):
        before, after = text[: named.start()], text[named.end() :]
        if "建议" not in before.rpartition("\n")[2] + after.partition("\n")[0]:
            continue
        is_title = "\n" not in before and "。" not in after.partition("\n")[0]
        return _session_before(text, named.end() if is_title else at, named.start())
    return None


def settle_session(binding: Binding, counted: Mapping[str, Number]) -> Binding:
    """Return a session's binding as the counts allow it; any other is returned as it is.

    It is the year's figure again where all of that belongs to the session, and doubted where the
    sessions' shares do not add up to the year's.
    """
    if binding.same_rows and are_same_rows(binding.same_rows, counted):
        return replace(binding, doubt=None)
    whole, parts = binding.wider, binding.session_parts
    if whole is None or not parts:
        return binding
    whole = replace(whole, slot=binding.slot)
    own, total = binding.code if binding.code in parts else "", counted.get(whole.code)
    is_rate = binding.slot.unit in {"%", "％"}
    holding_all = [part for part in parts if not is_rate and counted.get(part) == total]
    if own in holding_all or (holding_all and not own):
        return whole
    # a suggestion of a session may be entered with a day of the month after it
    adds_up = is_rate or sum(counted.get(part, 0) for part in parts) == total
    if own and adds_up and counted.get(own):
        return binding
    return _of_unknown_session(whole, own, parts)


def _of_one_session(binding: Binding, own: str, parts: tuple[str, ...]) -> Binding:
    return replace(
        binding,
        figure=own,
        alternatives=(binding.code,),
        wider=binding,
        session_parts=parts,
    )


def _of_unknown_session(binding: Binding, likeliest: str, parts: tuple[str, ...]) -> Binding:
    return replace(
        binding,
        doubt=WHICH_SESSION,
        alternatives=tuple(dict.fromkeys(filter(None, (likeliest, *parts, *binding.alternatives)))),
        wider=binding,
        session_parts=parts,
    )


def is_of_sessions(code: str | None) -> bool:
    if not code or code == SESSIONS_HELD or "@" in code or "+" in code:
        return False
    return code.startswith("sessions.") or code == "suggestions.in_session"


def _parts(code: str, months: Sequence[int]) -> tuple[str, ...]:
    return tuple(f"{code}@in={month}" for month in dict.fromkeys(months))


def _session_before(text: str, at: int, only: int | None = None) -> re.Match[str] | None:
    """The last one of the paragraph, unless the text has turned to the year since.

    With `only`, it is the one that is named at that offset.
    """
    named = [*_NAMED.finditer(text, text.rfind("\n", 0, at) + 1 if only is None else only, at)]
    named = named if only is None else named[:1]
    if not named or _OF_THE_YEAR.search(text, named[-1].end(), at):
        return None
    last = named[-1]
    if last["earlier"]:
        return None
    is_listed = _NOT_ALONE.search(text[max(0, last.start() - _MAX_LOOKBACK) : last.start()])
    is_ours = last[0][0] in "镇乡" and is_listed and is_listed[0] in "市县区省国"
    return None if (is_listed and not is_ours) or _AS_A_TIME.match(text, last.end()) else last
