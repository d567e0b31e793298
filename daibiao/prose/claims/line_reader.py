"""One line of a text, clause by clause: what each number claims, and what it leaves unsaid."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from daibiao.prose.claims.above import is_plan
from daibiao.prose.claims.acting import acting
from daibiao.prose.claims.afterthoughts import Afterthoughts
from daibiao.prose.claims.again import listed_again, same_again
from daibiao.prose.claims.brackets import Brackets, goes_on_behind_brackets
from daibiao.prose.claims.claim import UNCLEAR, Claim
from daibiao.prose.claims.clause import Clause, ClausePart
from daibiao.prose.claims.clauses import clauses_of
from daibiao.prose.claims.contrasts import Contrasts
from daibiao.prose.claims.event import is_another_matter, is_too_often, occasion_of
from daibiao.prose.claims.in_passing import PlansInPassing
from daibiao.prose.claims.items import Items
from daibiao.prose.claims.labels import begins_an_item, label_above, label_of
from daibiao.prose.claims.measured import at_a_number, behind_a_norm, is_of_the_top
from daibiao.prose.claims.picking import held_in, picked_by
from daibiao.prose.claims.pointing import is_of_several, is_spoken_of, pointed_at, strangers
from daibiao.prose.claims.scope import Against, ClaimScope, Mood, heard, with_whom
from daibiao.prose.claims.telling import (
    KIND_WORDS,
    all_of,
    content_of,
    hints_of,
    is_source,
    is_total,
    joined,
    kinds_named,
    left_over,
    narrowing,
    offices,
    owned_by,
    passed_over,
    says_of,
    sorted_by,
)
from daibiao.prose.claims.turns import by_turns, named_in
from daibiao.prose.lexicon.vocabulary import Names, Role, Word
from daibiao.prose.quantities.slots import Slot

LONGEST_MEMORY = 24
_BY = frozenset({"利用", "通过", "借助", "结合", "借", "趁", "依托"})
_EVENTS = frozenset({"活动", "培训", "学习", "会议", "视察", "调研", "执法检查", "座谈"})
_ASKED = frozenset({"要求", "规定"})
_LOOKING_BACK = ("一年来", "今年以来", "过去一年", "过去的一年")  # no plan goes on over these
_SORTS = ("方面", "类")  # 其中农业农村方面15件: a sort that is not known hides nothing behind it
_LABEL = ("有", "：")  # 代表之家：11个
_OF_A_RULE = frozenset({Against.EACH, Against.LEAST})
_WITHOUT = frozenset({"不含", "不包括", "不包含", "不计"})
# 连同合作社的，共建成11个
_COUNTED_IN = frozenset({"连同", "加上", "算上", "连", "合并", "再加上", "包括"})
_BESIDE = frozenset({Role.WHEN, Role.NAME, Role.TOWN, Role.IDLE, Role.AGAINST, Role.UNKNOWN})
_SAYS_NOTHING = frozenset({Role.IDLE, Role.WHEN, Role.TOWN, Role.NAME, Role.LIST})


class LineReader:
    """Reads one line; remembers what its earlier clauses said."""

    def __init__(
        self, text: str, above: ClaimScope, year: int | None, names: Names, heading: Sequence[Word]
    ) -> None:
        self.text, self.above, self.year, self.names = text, above, year, names
        self.scope = above
        self.memory: list[frozenset[str]] = [says_of(heading)] if says_of(heading) else []
        self.whole: frozenset[str] = frozenset()
        self.frame: tuple[str, ...] = ()
        self.last: Claim | None = None
        self.wholes: dict[str, Claim] = {}
        self.listed: frozenset[str] = frozenset()
        self.about = self.during = label_above(heading)
        self.sentence: frozenset[str] = frozenset()
        self.topic = heading
        self.turn: tuple[str, ...] = ()
        self.named: tuple[str, ...] = ()
        # 最远的杏峪村走了19户次；…: only its own
        self.is_example = self.goes_round = self.is_beside = self.is_announced = False
        self.is_labelled = False
        self.keeps_owner = self.is_heard = self.is_begun = self.has_numbers = False

    def read(self, words: Sequence[Word], slots: Sequence[Slot]) -> Iterator[Claim]:
        brackets, items, contrasts = Brackets(self.text), Items(self.text), Contrasts(self.text)
        afterthoughts, plans = Afterthoughts(self.above), PlansInPassing(self.text, self.above)
        for plain_clause in clauses_of(self.text, words, slots, self.names):
            clause = by_turns(self.text, plain_clause, self.named)
            self.named = named_in(clause, self.named)
            self.scope, self.memory = brackets.at(clause, self.scope, self.memory)
            self.scope = contrasts.at(clause, self.scope)
            if clause.begins_sentence:
                self._next_sentence(clause)
                self.scope = plans.at(clause, items.at(clause, self.scope))
            self.scope = afterthoughts.at(clause, self.scope)
            self.scope = self._acting(self._next_clause(), clause)
            self._whose(clause)
            self.sentence |= says_of(clause.words)
            self.listed = frozenset()
            self.is_labelled = self.is_announced and self.is_heard  # 代表之家：11个
            if not clause.parts:
                self._hear(clause)
            for claim in self._claims(clause):
                afterthoughts.told(claim)
                contrasts.counted(claim.scope)
                yield items.told(claim)
            plans.behind(clause, self.scope)
            if is_source(self.text, clause):
                self.scope = replace(self.scope, body=self.above.body)

    def _whose(self, clause: Clause) -> None:
        """One who is only an example, or whom the registers do not know."""
        self.is_example &= not clause.begins_sentence
        self.is_example |= is_of_the_top(self.text, clause)
        if strange := strangers(self.text, clause, self.scope.owner):
            self.scope = replace(self.scope, owner=strange)
        self.keeps_owner |= is_spoken_of(self.text, clause, strange)

    def _claims(self, clause: Clause) -> Iterator[Claim]:
        is_named = any(word.role is Role.NAME for word in clause.words)
        self.turn = clause.in_turn if is_named or clause.in_turn else self.turn
        self.goes_round = not is_named and clause.goes_by(self.turn)
        for number, part in enumerate(clause.parts):
            if self.goes_round:
                self.scope = replace(self.scope, owner=self.turn[number : number + 1])
            yield self._claim(part, clause)
            self.scope = with_whom(self.scope, part.before)
        if self.turn:
            self.scope = replace(self.scope, owner=self.turn)
        elif is_of_several(clause.parts):
            self.scope = replace(self.scope, is_owner_clear=False)

    def _next_clause(self) -> ClaimScope:
        """The scope of the next clause; an aim without a number has ended."""
        is_aim = self.scope.mood is Mood.AIM and self.is_heard and not self.is_announced
        scope = replace(self.scope, mood=self.above.mood) if is_aim else self.scope
        return scope.next_clause()

    def _next_sentence(self, clause: Clause) -> None:
        goes_on = clause.follows_a_semicolon and not begins_an_item(self.text, clause)
        is_sitting = self._named(self.scope.owner) == {KIND_WORDS["session"]}
        body = self.scope.body if goes_on and self.has_numbers else self.above.body
        self.scope = self.scope.next_sentence(
            self.above,
            keeps_owner=(self.keeps_owner or goes_on or is_sitting) and not self.is_example,
            is_clear=goes_on or not (self.has_numbers or is_sitting),
        )
        self.scope = replace(self.scope, body=body)  # 县人大组织视察5次；举办培训3期
        if clause.words and self.text.startswith(_LOOKING_BACK, clause.words[0].start):
            self.scope = replace(self.scope, mood=self.above.mood)
        if is_another_matter(self.scope, says_of(clause.words), self.sentence):
            time, months = self.above.time, self.above.months
            self.scope = replace(self.scope, time=time, months=months, is_said=True)
        self.sentence = frozenset()
        self.has_numbers = self.has_numbers and goes_on
        self.whole, self.frame, self.during = frozenset(), (), self.about
        self.is_begun, self.turn = False, self.turn if goes_on else ()

    def _acting(self, scope: ClaimScope, clause: Clause) -> ClaimScope:
        if clause.subject is not None and not self.is_begun:
            self.is_begun, self.keeps_owner = True, clause.subject.role is Role.NAME
        named = self._named(scope.owner)
        return acting(self.text, clause, scope, self.above, named, is_heard=self.is_heard)

    def _hear(self, clause: Clause) -> None:
        """A clause without a number tells whose, when and what for the next ones."""
        words = clause.words
        if words and self.text[words[0].start : words[0].end] in _COUNTED_IN:
            self.scope = replace(self.scope, owner=self.above.owner, is_owner_clear=True)
            return
        is_asked = words and self.text[words[-1].start : words[-1].end] in _ASKED
        if is_asked and not self.text.startswith("：", clause.end):
            words = words[:-1]  # 落实“四个不摘”要求 asks for nothing
        self.scope = owned_by(heard(self.scope, words, self.year), words, only=1)
        self._announce(clause, words)
        if words and self.text[words[0].start : words[0].end] not in _WITHOUT:
            self._remember(says_of(words), narrowing(words) if says_of(words) & _EVENTS else ())
        if says_of(words) or left_over(words) or clause.begins_sentence:
            self.topic = words  # 群众的意见，一条条记在账上，共312条
        self.is_heard = True
        self.is_beside = {word.role for word in words} <= _BESIDE
        if clause.is_frame or goes_on_behind_brackets(self.text, clause):
            self.frame = left_over(words)
        if clause.is_frame or (words and self.text[words[0].start : words[0].end] in _BY):
            self.during = occasion_of(self.text, words)
        if any(label := label_of(self.text, clause)):
            self.during, self.frame = label

    def _announce(self, clause: Clause, words: Sequence[Word]) -> None:
        self.is_announced = self.text.startswith("：", clause.end)
        if self.text.startswith("：“", clause.end):  # 王建国代表说：“…”这样的建议全年收到17件
            self.scope, self.keeps_owner = replace(self.scope, owner=self.above.owner), False
        if words and self.is_announced and is_plan(self.text[words[0].start : words[-1].end]):
            self.scope = replace(self.scope, mood=Mood.PLAN)

    def _scope_at(self, part: ClausePart) -> ClaimScope:
        scope = at_a_number(self.scope, part, self.year)
        if is_too_often(scope, part.slot):
            scope = replace(scope, time=self.above.time, months=self.above.months, is_said=True)
        return scope

    def _claim(self, part: ClausePart, clause: Clause) -> Claim:
        scope = self._scope_at(part)
        if part.is_part and not self.whole and self.memory:
            self.whole = self.memory[0]
        own_names = tuple(word.means for word in part.own if word.role is Role.NAME)
        own_names = own_names or pointed_at(self.text, part.own, scope.owner, self.names)
        if not own_names and self._is_of_a_matter(part, scope):
            scope = replace(scope, owner=self.above.owner, is_owner_clear=True)
        names = own_names or scope.owner
        if own_names and not scope.is_owner_clear:
            scope = replace(scope, is_owner_clear=True)
        # 全镇现有代表之家6个、代表小组8个: 全镇 and 有 are said of the whole list
        self.listed |= frozenset([*hints_of(self.text, part), *_LABEL * self.is_labelled])
        telling = self._telling(part)
        says = self._says(part, telling)
        hints, content = self.listed | self._named(names), content_of(self.text, telling)
        if not says and (
            again := self._same_again(part) or joined(self.text, self.last, part.slot)
        ):
            says = again.says - {again.scope.body} | frozenset([UNCLEAR] * bool(again.left))
            hints, content = hints | again.hints, again.content
        claim = Claim(
            slot=part.slot,
            says=says | self.during | sorted_by(names, self.names),
            near=says_of(part.near),
            hints=hints,
            earlier=self._earlier(part),
            names=names,
            scope=scope,
            left=(
                *self.frame,
                *left_over(part.own),
                *(() if self.goes_round else clause.left),
                *all_of(self.text, part),
            ),
            content=content,
            picked=picked_by(self.text, part),
            is_part=part.is_part,
            passed=passed_over(self.text, part),
        )
        self._go_on(claim, part)
        return claim

    def _go_on(self, claim: Claim, part: ClausePart) -> None:
        """What the next number needs not say again."""
        scope = behind_a_norm(self.text, heard(claim.scope, part.after, self.year), part)
        self.scope = owned_by(scope, part.own)
        self.last, self.is_heard = claim, False
        self.has_numbers |= claim.scope.against not in _OF_A_RULE
        self.wholes |= {} if part.is_part else {part.slot.unit: claim}
        self.topic = held_in(self.text, part.after)
        is_sort = part.is_part and any(self.text[: word.end].endswith(_SORTS) for word in part.own)
        self._remember(claim.says, () if is_sort else {*claim.left} - {*all_of(self.text, part)})

    def _is_of_a_matter(self, part: ClausePart, scope: ClaimScope) -> bool:
        """Whether a total ends what was said of one matter: 慰问困难群众4900元，全年支出4.1万元."""
        of_one = ({KIND_WORDS["matter"]}, {KIND_WORDS["session"]})
        if sorted_by(scope.owner, self.names):
            return any(w.role is Role.WHEN and w.means == "year" for w in part.before)
        return is_total(part) and self._named(scope.owner) in of_one

    def _named(self, names: Sequence[str]) -> frozenset[str]:
        return frozenset(kinds_named(names, self.names))

    def _same_again(self, part: ClausePart) -> Claim | None:
        is_parallel = self.goes_round or (self.is_heard and self.is_beside)
        return same_again(part, self.last, self.wholes, self.names, is_parallel=is_parallel)

    def _telling(self, part: ClausePart) -> Sequence[Word]:
        """The words that say what is counted, from the clause before where the part has none."""
        is_bare = all(word.role in _SAYS_NOTHING for word in part.own)
        is_bare &= not sorted_by((w.means for w in part.own if w.role is Role.NAME), self.names)
        return self.topic if is_bare else part.own

    def _says(self, part: ClausePart, telling: Sequence[Word]) -> frozenset[str]:
        is_unclear = telling is self.topic and narrowing(telling)
        says = says_of(telling) | offices(self.text, part.slot)
        says |= frozenset([UNCLEAR] * bool(is_unclear))
        return listed_again(self.text, part, self.last, says)

    def _earlier(self, part: ClausePart) -> tuple[frozenset[str], ...]:
        shared = (says_of(part.shared),) if part.shared else ()
        whole = (self.whole,) if self.whole else ()
        return (*shared, *whole, *self.memory)

    def _remember(self, words: frozenset[str], left: Collection[str]) -> None:
        """Keep what was spoken of, with a mark where some words were not understood."""
        if words:
            self.memory = [words | frozenset([UNCLEAR] * bool(left)), *self.memory][:LONGEST_MEMORY]
