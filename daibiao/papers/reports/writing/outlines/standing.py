"""Separate the clauses of last year's report that hold in any year from those on past events."""

import re
from collections.abc import Iterator
from itertools import chain, takewhile

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import MARKS, merge_text
from daibiao.papers.reports.drafts.sentences import Pieces, chips_of, plain_text
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.uploads.renewing.last_years import has_dated_cue
from daibiao.papers.reports.writing.outlines.last_year_marks import strip_marks

_NAME = "“([^“”。]{2,30})”"
_GOAL = lazy_re(f"{_NAME}[的这一总体发展奋斗战略]{{0,6}}(?:目标|定位)")
_PRACTICE = lazy_re(
    f"(?:创新|探索|首创|打造|推行|擦亮)[^，。；“]{{0,6}}{_NAME}|{_NAME}[^，。；“]{{0,4}}(?:品牌|工作法)"
)
_COMMON_NAMES = lazy_re("代表之家|联络站|回头看")
# A sentence that frames the report is the office's own from end to end.
_OPENING = lazy_re("(?:领导|指导)[^，。]{0,6}下，.*(?:履行|履职|行使|围绕|紧扣)|思想为指导")
_LOOKS_AHEAD = lazy_re(
    "总体要求|指导思想是|总体思路|^(?:下一步|明年|新的一年|今后)，.*(?:以下|如下|下列|我们将)"
)
_INTRODUCES = lazy_re("(?:以下|如下|下列)[^，。]{0,10}[。：]$")
_RULE = lazy_re(
    "始终|坚持|严格(?:执行|落实)|实行|充分发挥|定期|每[年月周季]|(?:落实|执行|健全|完善)[^，]*(?:制度|机制)"
)
_UNFINISHED = lazy_re("^(?:为了?|在|对|针对|按照|根据|结合|通过|围绕)")
_RECURRING = lazy_re(r"每个?[年月周季][^，]{0,6}?\d+[日号次]|“[^”]*”|^20\d\d年")
_OPEN_END = lazy_re("[，；]$|(?<![。！？：])(?<![。！？]”)$")
_CLAUSE_END = lazy_re("([，；])(?![^“]*”|[^【]*】)")


def goal_in(text: str) -> str:
    """Return the development goal that a text quotes (紧扣“果畜强镇、和美青山”目标), or ""."""
    return match[1] if (match := _GOAL.search(text)) else ""


def practice_in(text: str) -> str:
    """Return the first named local initiative in a text (创新开展“板凳议事会”), or ""."""
    names = (match[1] or match[2] for match in _PRACTICE.finditer(text))
    return next((n for n in names if not _COMMON_NAMES.search(n) and n != goal_in(text)), "")


def is_opening(sentence: Pieces) -> bool:
    return bool(_OPENING.search(plain_text(sentence))) and not looks_ahead(sentence)


def looks_ahead(sentence: Pieces) -> bool:
    """Whether a sentence states next year's general aims (总体要求) or introduces its tasks."""
    return bool(_LOOKS_AHEAD.search(plain_text(sentence)))


def is_frame(sentence: Pieces) -> bool:
    """Whether a sentence introduces the report, its section on next year, or a list."""
    introduces = _INTRODUCES.search(MARKS.sub("", plain_text(sentence)))
    return is_opening(sentence) or looks_ahead(sentence) or bool(introduces)


def tells_event(clause: Pieces, facts: ReportFacts, *, is_ahead: bool = False) -> bool:
    """Whether a clause is tied to one year: by a date, fixed number, village or campaign."""
    text = "".join(piece for piece in strip_marks(clause) if isinstance(piece, str))
    return bool(
        re.search(r"\d|【", _RECURRING.sub("", text))
        or any(village in text for village in facts.villages)
        or has_dated_cue(text, facts.scope.year + is_ahead, facts.scope.place.name)
    )


def split_clauses(sentence: Pieces) -> list[Pieces]:
    """Return the clauses, each with its comma; a quotation is not cut."""
    clauses: list[Pieces] = [()]
    for piece in sentence:
        for n, part in enumerate(_CLAUSE_END.split(piece) if isinstance(piece, str) else [piece]):
            clauses[-1] += (part,)
            clauses += [()] * (n % 2)
    return [clause for clause in map(merge_text, clauses) if clause]


def as_sentence(clauses: list[Pieces]) -> Pieces:
    """Join clauses into a sentence that ends with a full stop; () if there are none."""
    *front, last = merge_text(chain(*clauses)) or ("",)
    if not isinstance(last, str):
        return (*front, last, "。")
    return (*front, _OPEN_END.sub("。", last, count=1)) if last else ()


def standing_part(sentence: Pieces, facts: ReportFacts, *, is_ahead: bool = False) -> Pieces:
    """Return the clauses of a last-year sentence that hold in any year, unmarked; may be empty."""
    clauses = split_clauses(strip_marks(sentence))
    is_ahead |= looks_ahead(sentence)
    events = {clause for clause in clauses if tells_event(clause, facts, is_ahead=is_ahead)}
    if is_frame(sentence):
        kept = [clause for clause in clauses if clause not in events]
        # 一年来，在镇党委领导下 says nothing once the events that followed it are gone.
        is_cut_short = kept and clauses[-1] in events and _UNFINISHED.match(plain_text(kept[-1]))
        return () if is_cut_short and not is_ahead else as_sentence(kept)
    # Beside a dated task, the others are intentions that hold in any year.
    is_intention = is_ahead and bool(events)
    parts = (_without_event(part, events, is_intention=is_intention) for part in _parts(clauses))
    return as_sentence([*chain(*parts)])


def without_practice(sentence: Pieces) -> Pieces:
    return as_sentence([c for c in split_clauses(sentence) if not practice_in(plain_text(c))])


def _parts(clauses: list[Pieces]) -> Iterator[list[Pieces]]:
    """Yield the clauses from one semicolon to the next."""
    part: list[Pieces] = []
    for clause in clauses:
        part.append(clause)
        if plain_text(clause).endswith("；"):
            yield part
            part = []
    yield part


def _without_event(
    clauses: list[Pieces], events: set[Pieces], *, is_intention: bool
) -> list[Pieces]:
    """Return the clauses that stay valid once last year's `events` are removed.

    Clauses that lead up to an event or give its result go too; a named goal or initiative, or a
    live yearly count, stays.
    """

    def stands_alone(clause: Pieces) -> bool:
        text = plain_text(clause)
        is_rule = (is_intention or _RULE.search(text)) and not _UNFINISHED.match(text)
        return bool(is_rule or goal_in(text) or practice_in(text) or _is_counted(clause))

    kept = [*takewhile(lambda clause: clause not in events, clauses)]
    while kept and not stands_alone(kept[-1]):
        kept.pop()
    is_one_occasion = False
    for clause in clauses[len(kept) :]:
        text = plain_text(clause)
        is_one_occasion |= clause in events and bool(re.search(r"\d", text))
        if practice_in(text) or goal_in(text):
            kept.append(_up_to_name(clause) if clause in events else clause)
        elif (
            clause not in events and _is_counted(clause) and (not is_one_occasion or "全年" in text)
        ):
            kept.append(clause)
    return kept


def _is_counted(clause: Pieces) -> bool:
    return any(chip.is_number for chip in chips_of(clause))


def _up_to_name(clause: Pieces) -> Pieces:
    """Cut a clause down to its named initiative: 在南沟村创新开展“板凳议事会”12场 → 创新开展“…”."""
    text = plain_text(clause)
    match = _PRACTICE.search(text)
    return (f"{match[0]}，",) if match and match[1] else ()
