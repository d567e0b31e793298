"""Split a line into clauses, and divide each clause's words among its numbers."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import accumulate, groupby

from daibiao.text.prose.claims.asides import (
    is_statement,
    without_examples,
    without_follow_up,
    without_manner,
    without_purpose,
)
from daibiao.text.prose.claims.clause import CONTENT_ROLES, Clause, ClausePart
from daibiao.text.prose.lexicon.vocabulary import Names, Role, Word
from daibiao.text.prose.quantities.slots import Slot

_BOUNDARY_ROLES = frozenset({Role.CLAUSE, Role.SENTENCE})
_AND = frozenset({"和", "及", "与", "以及", "并"})
_PREPOSITIONS = frozenset(
    {*"对向就与同和由经在给为从把将被", "配合", "协助", "联合", "围绕", "针对", "根据", "关于"}
)
_ACCORDING_TO = frozenset({"按", "按照", "依照", "依据", "遵照", "对照", "参照"})  # 按照县人大标准
_FRAMES = frozenset({"在", "对", "就", "针对"})
_FRAME_ENDS = frozenset({"时", "中", "期间", "过程中", "之后", "后", "之际", "里", "当中", "之中"})
_HEAD_ROLES = frozenset({Role.THING, Role.NAME, Role.AGAINST})
# 7项民生实事共投入资金160万元: all there are
_WHOLES = frozenset(
    {"代表之家", "小组", "民生实事", "主席团会议", "人代会", "接待日", "培训", "活动", "联系户"}
)
_EVENTS = frozenset({"接待日", "培训"})
_WHOLE_TOWN = ("全镇", "全乡")
_REVIEW_ACTS = frozenset({"评议", "测评", "述职"})
_HOME = "代表之家"
_AMONG = frozenset({"中", "当中", "之中", "里"})
RESPECTIVELY = "分别"
_IN_TURN = frozenset({"依次", "各为", "各是", "顺次"})


def clauses_of(
    text: str, words: Sequence[Word], slots: Sequence[Slot], names: Names
) -> Iterator[Clause]:
    """Yield the clauses in order, omitting words inside numbers."""
    items: list[Word | Slot] = [*slots]
    items += _words_outside_slots(words, slots)
    items.sort(key=lambda item: item.start)
    reader = _ClauseBuilder(text, names)
    begins, last = True, ""
    before: list[Word] = []
    for ends, group in groupby(items, key=_boundary_role):
        inside = list(group)
        if ends is None:
            clause = reader.clause(inside, [] if begins else before, begins_sentence=begins)
            before = [item for item in inside if isinstance(item, Word)]
            before = before if len(before) == len(inside) else []
            clause.follows_a_semicolon = last in {"；", ";"}
            yield clause
            begins = False
        begins, last = begins or ends is Role.SENTENCE, text[inside[-1].start]


def _words_outside_slots(words: Sequence[Word], slots: Sequence[Slot]) -> Iterator[Word]:
    """Yield the words that overlap no slot, by bisection: one line can have thousands of each."""
    in_order = sorted(slots, key=lambda slot: slot.start)
    starts = [slot.start for slot in in_order]
    ends = list(accumulate((slot.end for slot in in_order), max))
    for word in words:
        begun = bisect_left(starts, word.end)
        if not begun or ends[begun - 1] <= word.start:
            yield word


def _boundary_role(item: Word | Slot) -> Role | None:
    return item.role if isinstance(item, Word) and item.role in _BOUNDARY_ROLES else None


class _ClauseBuilder:
    def __init__(self, text: str, names: Names) -> None:
        self.text, self.names = text, names

    def clause(
        self, items: Sequence[Word | Slot], before: list[Word], *, begins_sentence: bool
    ) -> Clause:
        """Build a clause; `before` has the previous clause's words if it had no number."""
        words = [item for item in items if isinstance(item, Word)]
        if len(words) == len(items):
            words = without_examples(self.text, without_purpose(self.text, words, keeps_names=True))
        clause = Clause(words, begins_sentence, self._subject(words), self._is_frame(words))
        segments = self._segments(items)
        slots = [item for item in items if isinstance(item, Slot)]
        follows_number = len(slots) == 1 and not self._distributive_word(
            segments[0], slots
        )  # 21件分别交办
        if slots and not follows_number and (in_turn := self._distributive_word(words, slots)):
            clause.parts = self._pair_with_list(slots, segments)
            # 反映较多的是道路、饮水问题，分别为24条、20条: the list stands before the comma
            if not clause.parts and before:
                listed = [word for word in before if word.role is not Role.AGAINST]
                clause.parts = self._pair_with_list(slots, [[*listed, *segments[0]]])
            clause.parts = [replace(part, after=tuple(segments[-1])) for part in clause.parts]
            clause.left = () if clause.parts else (in_turn,)
            owners = tuple(w.meaning for p in clause.parts for w in p.own if w.role is Role.NAME)
            clause.in_turn = owners if len(owners) == len(slots) else ()
        if slots and not clause.parts:
            clause.parts = list(self._parts(slots, segments))
        return clause

    def text_of(self, word: Word) -> str:
        return self.text[word.start : word.end]

    def _subject(self, words: Sequence[Word]) -> Word | None:
        for word in words:
            if self.text_of(word) in _PREPOSITIONS | _ACCORDING_TO:
                return None
            if word.role not in {Role.IDLE, Role.WHEN, Role.UNKNOWN}:
                return word
        return None

    def _is_frame(self, words: Sequence[Word]) -> bool:
        """Return whether the words narrow the clauses behind them: 在视察学校食堂时，…."""
        if not words:
            return False
        is_meeting = len(words) > 1 and self.text_of(words[-1]) == "上"  # 述职会上，…
        is_full_statement = is_statement(self.text, words)
        return not is_full_statement and (
            self.text_of(words[0]) in _FRAMES
            or self.text_of(words[-1]) in _FRAME_ENDS
            or (is_meeting and words[-2].role is Role.THING)
        )

    def _distributive_word(self, words: Sequence[Word], slots: Sequence[Slot]) -> str:
        """Return the word that gives one number to each of a list; 依次推进6项 has no list."""
        texts = [self.text_of(word) for word in words]
        if any(word.startswith(RESPECTIVELY) for word in (*texts, *(w.meaning for w in words))):
            return RESPECTIVELY
        return next((word for word in texts if word in _IN_TURN and len(slots) > 1), "")

    def _segments(self, items: Sequence[Word | Slot]) -> list[list[Word]]:
        """Return the words before the first number, between two, and behind the last."""
        segments: list[list[Word]] = [[]]
        for item in items:
            if isinstance(item, Slot):
                segments.append([])
            else:
                segments[-1].append(item)
        return [
            without_examples(
                self.text, without_purpose(self.text, without_manner(self.text, words))
            )
            for words in segments
        ]

    def _parts(self, slots: Sequence[Slot], segments: list[list[Word]]) -> Iterator[ClausePart]:
        before = segments[0]
        is_part = follows_condition = False
        for number, (slot, between) in enumerate(zip(slots, segments[1:], strict=True)):
            is_part = is_part or any(self.text_of(word).startswith("其中") for word in before)
            following_slot = slots[number + 1] if number + 1 < len(slots) else None
            after, near, following = self._divide(between, slot, following_slot)
            after = without_follow_up(self.text, before, after)
            if following_slot and not after and _is_complete(slot, before):
                near = []
            if following_slot and _is_leading_frequency(slot, [*before, *after]):
                after = [word for word in segments[number + 2] if word.meaning in _REVIEW_ACTS]
            is_former = following_slot is not None and slot.unit == following_slot.unit
            is_former = is_former and any(w.meaning == "now" for w in following)
            own = tuple(self._expand_home_names(before))
            is_attributive = bool(between) and self.text_of(between[0]) == "的"
            is_condition = is_attributive and slot.unit.endswith(("%", "元"))
            flags = (is_part, is_former, is_condition or follows_condition)
            yield ClausePart(slot, own, tuple(after), tuple(near), (), *flags)
            before, follows_condition = following, is_condition

    def _expand_home_names(self, words: Sequence[Word]) -> Iterator[Word]:
        """Yield the words with short names of homes in full: 上滩村、下滩村代表之家 are two
        homes.
        """
        named = [word for word in words if word.role is Role.NAME]
        are_homes = any(word.meaning.endswith(_HOME) for word in named)
        for word in words:
            home = next(
                (
                    word.meaning + h
                    for h in ("人大代表之家", _HOME)
                    if word.meaning + h in self.names
                ),
                "",
            )
            is_short = are_homes and word.role is Role.NAME and home
            yield replace(word, meaning=home) if is_short else word

    def _divide(
        self, between: list[Word], slot: Slot, following: Slot | None
    ) -> tuple[list[Word], list[Word], list[Word]]:
        """Return (the previous number's words, the words near it, the next number's words)."""
        boundary = self._find_boundary(between, is_between=following is not None)
        if boundary is not None:
            return between[:boundary], [], between[boundary + 1 :]
        if following is None:
            return between, [], []
        among = next((n for n, word in enumerate(between) if self.text_of(word) in _AMONG), 0)
        if among:  # 从14条线索中筛出候选项目7项
            return between[:among], [], between[among + 1 :]
        things = (n for n, w in enumerate(between) if w.role not in _HEAD_ROLES)
        end = next(things, len(between))
        if end > 1 and following.unit == "%" and between[end - 1].meaning.endswith("率"):
            return between[: end - 1], [], between  # 47件建议答复率为100%
        if end > 1 and between[0].meaning in _WHOLES and between[1].meaning == "投资":
            return between[:1], [], between
        # 6项实事已完成4项: the words after the whole belong to its part
        is_whole = end and between[end:] and between[end].meaning in {"累计", "先后", "投入", "有"}
        is_whole = is_whole or (end and self.text.endswith(_WHOLE_TOWN, 0, slot.start))
        is_whole = is_whole and between[end - 1].meaning in _WHOLES
        near = [] if slot.unit == following.unit or is_whole else between[end:]
        return between[:end], near, between

    def _find_boundary(self, words: list[Word], *, is_between: bool) -> int | None:
        """Return where one number's words end (4件、…), or None (在4家就甲、乙培训6次)."""
        for number, word in enumerate(words):
            if is_between and self.text_of(word) in _PREPOSITIONS - _AND:
                return None
            if word.role is Role.LIST or (is_between and self.text_of(word) in _AND):
                return number
        return None

    def _pair_with_list(
        self, slots: Sequence[Slot], segments: list[list[Word]]
    ) -> list[ClausePart]:
        """Pair list items with numbers (收到建议、意见分别为18件、96条); [] if their counts
        differ.
        """
        listed: list[list[Word]] = [[]]
        for word in segments[0]:
            if word.role is Role.LIST or self.text_of(word) in _AND:
                listed.append([])
            else:
                listed[-1].append(word)
        if len(listed) != len(slots):
            return []
        whole = list(self._expand_home_names([word for words in listed for word in words]))
        names = [word for word in whole if word.role is Role.NAME]
        if len(names) == len(slots):
            common = [word for word in whole if word.role is not Role.NAME]
            return [ClausePart(s, (*common, name)) for s, name in zip(slots, names, strict=True)]
        if len({slot.unit for slot in slots}) == 1 and (each := _share_common_words(listed)):
            return [ClausePart(slot, own) for slot, own in zip(slots, each, strict=True)]
        shared = [tuple(word for words in listed[:n] for word in words) for n in range(len(slots))]
        return [
            ClausePart(slot, tuple(own), (), (), before)
            for slot, own, before in zip(slots, listed, shared, strict=True)
        ]


def _is_leading_frequency(slot: Slot, words: Sequence[Word]) -> bool:
    """Return whether the number stands before all that it counts: 分3次对9个单位进行评议."""
    return slot.unit in {"次", "场"} and not any(word.role in CONTENT_ROLES for word in words)


def _share_common_words(listed: Sequence[Sequence[Word]]) -> list[tuple[Word, ...]]:
    """Return each item with the words that all share: 群众反映道路、饮水方面的意见."""
    first, last = listed[0], listed[-1]
    content = [
        [n for n, word in enumerate(words) if word.role in CONTENT_ROLES] for words in listed
    ]
    if len(listed) == 1 or not all(content) or any(len(places) > 1 for places in content[1:-1]):
        return []
    lead, trail = first[: content[0][-1]], last[content[-1][0] + 1 :]
    own = [first[content[0][-1] :], *listed[1:-1], last[: content[-1][0] + 1]]
    return [(*lead, *words, *trail) for words in own]


def _is_complete(slot: Slot, before: Sequence[Word]) -> bool:
    """Return whether the count is complete despite a missing comma:
    开展接待日活动36次接待群众512人次.
    """
    return bool(before) and before[-1].meaning in _EVENTS and slot.unit[:1] in "次场期"
