"""Attach to each claim the subject of its lead-in (heading, sentence or clause), which may restrict
it.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import TypeVar

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.outline import RunningLine
from daibiao.text.prose.claims.subjects import (
    BODIES,
    MATTERS,
    SOME,
    TIMES,
    Subject,
    subjects_in,
)
from daibiao.text.prose.lexicon.vocabulary import Role, Word
from daibiao.text.prose.segmentation import STATEMENT

T = TypeVar("T")
_MAX_CARRY_DISTANCE = 2  # sentences without a number
_CLAUSE_ENDS = "，,：:"
_NEW_ITEM = lazy_re(rf"\s*(?:[{ONE_TO_TEN}]是|同时|此外|另外|与此同时|另一方面)")
# Words that refer back to something or single it out.
_SUBSET_CUE = lazy_re(
    "就此|这方面|这[项件场支类批]|这些(?!工作|意见，)|这一(?![年]|情况|问题|实际).|[这此该]种方式|(?<![\u4e00-\u9fff])本人(?!辞职|申请)|单独(?!或者?联名)|另[办设开]|专门(?:召开|组织|安排|举办|听取(?![^，。]{0,4}人大))"
    "|其间|[例比]如，|趁机|(?<![不\u4e00-\u9fff])仅(?![有用剩0-9])|个人层面|此类|[前后这]一类|该片|该[站所局办队]|除[^，]*以?外，[^，]*又"
)
# 全镇代表 says who did it, not that all they did is counted
_TOTAL_CUE = lazy_re(
    "全[镇乡](?!(?:人大)?代表(?!之家|建议))|各渠道|各类|各级|线上线下|全年[^，]*(?:合计|总计)|、[^，]*等(?![待候])"
)
_ALL_YEAR = lazy_re("全年|一年下?来|今年|本年度")
_CONGRESS_WORDS = lazy_re("[镇乡]人大|主席团|代表|建议|意见")
_TAKING_OVER = lazy_re(
    "，[^，]{0,4}(?:[镇乡]人大|主席团|代表)|(?:支持|配合|协助|邀请)[^，]*(?:人大|代表)"
)
_GOVERNMENT = lazy_re(
    r"(?:[镇乡](?:人民)?政府|政府(?=全年|今年|一年))(?![^，。]*(?:代表|人大|建议|接件|办理))"
)


def attach_subjects(
    text: str, line: RunningLine, words: Sequence[Word], claims: Sequence[Claim]
) -> Iterator[Claim]:
    """Yield the claims of a line, each with the subject that led in to it."""
    carried: Subject | None = None
    previous: tuple[Subject | None, Sequence[Claim]] = (None, ())
    distance, is_begun, is_a_lead = 0, False, True
    for sentence in STATEMENT.finditer(text, line.start, line.end):
        begin, end = sentence.start(), sentence.start() + len(sentence[0].rstrip("。！？；;"))
        sentence_claims = _between(claims, begin, end, lambda claim: claim.slot.start)
        sentence_words = _between(words, begin, end, lambda word: word.start)
        if _NEW_ITEM.match(sentence[0]) or distance > _MAX_CARRY_DISTANCE:
            carried, previous, is_begun = (
                None,
                (None, ()),
                is_begun and distance > _MAX_CARRY_DISTANCE,
            )
        if not sentence_claims:
            subject = _subject(text, begin, end, sentence_words)
            is_a_lead = not is_begun if subject else is_a_lead
            carried, distance = (subject, 1) if subject else (carried, distance + 1)
            previous = (None, ())
            continue
        first = sentence_claims[0].slot.start
        clause_start = max(begin, *(text.rfind(sign, begin, first) + 1 for sign in _CLAUSE_ENDS))
        subject = (
            _overriding_subject(line)
            or _subject(text, begin, clause_start, sentence_words)
            or _time_of_day_subject(text, clause_start, first, sentence_words)
            or _government_subject(text, begin, sentence_claims[-1].slot.start)
            or _carry_subject(text, begin, carried, is_a_lead=is_a_lead)
            or _heading_subject(text, line, clause_start, first)
        )
        if not _ALL_YEAR.search(text, begin, first):
            subject = subject or _continued_subject(*previous, sentence_claims)
        if cue := _SUBSET_CUE.search(text, begin, first):
            subject = replace(subject or Subject(cue[0], SOME, cue.start()), kind=SOME)
        for claim in sentence_claims:
            yield replace(claim, subject=_unless_total(text, clause_start, claim, subject))
        previous, carried, is_begun = (subject, sentence_claims), None, True


def _unless_total(text: str, start: int, claim: Claim, subject: Subject | None) -> Subject | None:
    return None if _TOTAL_CUE.search(text, start, claim.slot.start) else subject


def _carry_subject(
    text: str, start: int, subject: Subject | None, *, is_a_lead: bool
) -> Subject | None:
    """Return the subject, or None if it is weak and the sentence starts with the whole year.

    Weak subjects are times of day (把课安排在晚上。全年培训9场) and topics named after the
    paragraph's first number.
    """
    is_weak = subject is not None and (
        subject.kind == TIMES or (subject.kind == MATTERS and not is_a_lead)
    )
    return None if is_weak and _ALL_YEAR.match(text, start) else subject


def _continued_subject(
    subject: Subject | None, before: Sequence[Claim], claims: Sequence[Claim]
) -> Subject | None:
    """Return the previous sentence's subject if the unit is the same: …20条；办结意见18条."""
    counted = {claim.slot.unit for claim in before}
    return subject if claims[0].slot.unit in counted else None


def _overriding_subject(line: RunningLine) -> Subject | None:
    """Return the heading's body or subset, which overrides any topic below: 对镇卫生院的评议."""
    subject = line.above.subject
    return subject if subject and subject.kind in {BODIES, SOME} else None


def _heading_subject(text: str, line: RunningLine, start: int, end: int) -> Subject | None:
    """Return the heading's subject, unless 全年 ends a two-part motto: 护好黑土地，当好守望人."""
    subject = line.above.subject
    if subject is None or not _ALL_YEAR.search(text, start, end):
        return subject
    heading = text[text.rfind("\n", 0, subject.start) + 1 : text.find("\n", subject.start)]
    return None if "，" in heading.partition("。")[0] else subject


def _between(
    items: Sequence[T], start: int, end: int, offset_of: Callable[[T], int]
) -> Sequence[T]:
    return items[bisect_left(items, start, key=offset_of) : bisect_left(items, end, key=offset_of)]


def _subject(text: str, start: int, end: int, words: Sequence[Word]) -> Subject | None:
    named = subjects_in(text, start, end, words)
    acting = (subject for subject in named if _still_acts(text, subject, end))
    return _government_subject(text, start, end) or next(acting, None)


def _government_subject(text: str, start: int, end: int) -> Subject | None:
    """Return the government if no deputy is involved: 镇政府实施项目27个，培训群众680人次."""
    match = _GOVERNMENT.match(text, start, end)
    return (
        Subject(match[0], MATTERS, start)
        if match and not _CONGRESS_WORDS.search(text, start, end)
        else None
    )


def _still_acts(text: str, subject: Subject, end: int) -> bool:
    """Return False for an office once the congress has become the actor."""
    return subject.kind != BODIES or not _TAKING_OVER.search(text, subject.end, end)


def _time_of_day_subject(text: str, start: int, end: int, words: Sequence[Word]) -> Subject | None:
    """Return a time of day in the number's own clause, where it restricts: 夜间接待选民45人次."""
    idle = {word.start for word in words if word.role is Role.IDLE}
    named = subjects_in(text, start, end, words)
    return next((s for s in named if s.kind == TIMES and s.start in idle), None)
