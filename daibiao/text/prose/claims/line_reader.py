"""Read one line clause by clause, completing each number's claim from the context."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from daibiao.text.prose.claims.claim import UNCLEAR, Claim
from daibiao.text.prose.claims.clause import Clause, ClausePart
from daibiao.text.prose.claims.clauses import clauses_of
from daibiao.text.prose.claims.completion import (
    apply_actor,
    begins_an_item,
    distribute,
    find_parallel_claim,
    inherit_list_verb,
    label_above,
    label_of,
    latest_names,
    names_top_performer,
    scope_after_rate,
    scope_at_number,
)
from daibiao.text.prose.claims.content import (
    KIND_WORDS,
    adjacent_claim,
    apply_owners,
    content_of,
    hints_of,
    is_source,
    is_total,
    kinds_of_names,
    meaningful_fillers,
    meanings_of,
    office_count_marker,
    selecting_acts,
    things_classified_by,
    universal_quantifiers,
    unknown_modifiers,
    unknown_words,
    words_from_verb,
)
from daibiao.text.prose.claims.occasions import is_new_topic, is_too_often, occasion_of
from daibiao.text.prose.claims.outline import is_plan
from daibiao.text.prose.claims.references import (
    find_unknown_owners,
    has_several_owners,
    may_remain_owner,
    resolve_demonstrative,
)
from daibiao.text.prose.claims.scope import (
    Against,
    ClaimScope,
    Mood,
    apply_partner_body,
    apply_words,
)
from daibiao.text.prose.claims.trackers import (
    BracketTracker,
    ComparisonTracker,
    ListItemTracker,
    PlanMentionTracker,
    TrailingTimeTracker,
)
from daibiao.text.prose.lexicon.vocabulary import Names, Role, Word
from daibiao.text.prose.quantities.slots import Slot

MAX_EARLIER_TOPICS = 24
_BY_MEANS_OF = frozenset({"利用", "通过", "借助", "结合", "借", "趁", "依托"})
_EVENTS = frozenset({"活动", "培训", "学习", "会议", "视察", "调研", "执法检查", "座谈"})
_REQUIREMENT_NOUNS = frozenset({"要求", "规定"})
_REVIEW_OPENERS = ("一年来", "今年以来", "过去一年", "过去的一年")  # these end a plan
# 其中农业农村方面15件: an unknown category does not make later numbers unclear
_CATEGORY_SUFFIXES = ("方面", "类")
_LABEL_HINTS = ("有", "：")  # 代表之家：11个
_QUOTA_BASES = frozenset({Against.EACH, Against.LEAST})
_EXCLUDING = frozenset({"不含", "不包括", "不包含", "不计"})
# 连同合作社的，共建成11个
_INCLUDING = frozenset({"连同", "加上", "算上", "连", "合并", "再加上", "包括"})
_CIRCUMSTANCE_ROLES = frozenset(
    {Role.WHEN, Role.NAME, Role.TOWN, Role.IDLE, Role.AGAINST, Role.UNKNOWN}
)
_CONTENTLESS_ROLES = frozenset({Role.IDLE, Role.WHEN, Role.TOWN, Role.NAME, Role.LIST})


class LineReader:
    """Reads one line, carrying the context from clause to clause."""

    def __init__(
        self, text: str, above: ClaimScope, year: int | None, names: Names, heading: Sequence[Word]
    ) -> None:
        self.text, self.above, self.year, self.names = text, above, year, names
        self.scope = above
        self.earlier_topics: list[frozenset[str]] = (
            [meanings_of(heading)] if meanings_of(heading) else []
        )
        self.whole: frozenset[str] = frozenset()
        self.frame: tuple[str, ...] = ()
        self.last: Claim | None = None
        self.wholes: dict[str, Claim] = {}
        self.list_hints: frozenset[str] = frozenset()
        self.heading_label = self.occasion = label_above(heading)
        self.sentence: frozenset[str] = frozenset()
        self.topic = heading
        self.owners_in_turn: tuple[str, ...] = ()
        self.last_names: tuple[str, ...] = ()
        # 最远的杏峪村走了19户次；…: only its own
        self.is_example = self.is_distributed = self.is_circumstance = self.is_announced = False
        self.is_labelled = False
        self.keeps_owner = self.follows_context = self.has_subject = self.has_numbers = False

    def read(self, words: Sequence[Word], slots: Sequence[Slot]) -> Iterator[Claim]:
        brackets, items, comparisons = (
            BracketTracker(self.text),
            ListItemTracker(self.text),
            ComparisonTracker(self.text),
        )
        trailing_times, plans = (
            TrailingTimeTracker(self.above),
            PlanMentionTracker(self.text, self.above),
        )
        for plain_clause in clauses_of(self.text, words, slots, self.names):
            clause = distribute(self.text, plain_clause, self.last_names)
            self.last_names = latest_names(clause, self.last_names)
            self.scope, self.earlier_topics = brackets.adjust(
                clause, self.scope, self.earlier_topics
            )
            self.scope = comparisons.adjust(clause, self.scope)
            if clause.begins_sentence:
                self._next_sentence(clause)
                self.scope = plans.adjust(clause, items.adjust(clause, self.scope))
            self.scope = trailing_times.adjust(clause, self.scope)
            self.scope = self._update_actor(self._next_clause(), clause)
            self._update_owner(clause)
            self.sentence |= meanings_of(clause.words)
            self.list_hints = frozenset()
            self.is_labelled = self.is_announced and self.follows_context  # 代表之家：11个
            if not clause.parts:
                self._read_context(clause)
            for claim in self._claims(clause):
                trailing_times.record(claim)
                comparisons.record(claim.scope)
                yield items.record(claim)
            plans.record(clause, self.scope)
            if is_source(self.text, clause):
                self.scope = replace(self.scope, body=self.above.body)

    def _update_owner(self, clause: Clause) -> None:
        """Note an owner who is only an example or is not in the registers."""
        self.is_example &= not clause.begins_sentence
        self.is_example |= names_top_performer(self.text, clause)
        if unknown_owners := find_unknown_owners(self.text, clause, self.scope.owner):
            self.scope = replace(self.scope, owner=unknown_owners)
        self.keeps_owner |= may_remain_owner(self.text, clause, unknown_owners)

    def _claims(self, clause: Clause) -> Iterator[Claim]:
        is_named = any(word.role is Role.NAME for word in clause.words)
        self.owners_in_turn = clause.in_turn if is_named or clause.in_turn else self.owners_in_turn
        self.is_distributed = not is_named and clause.distributes_over(self.owners_in_turn)
        for number, part in enumerate(clause.parts):
            if self.is_distributed:
                self.scope = replace(self.scope, owner=self.owners_in_turn[number : number + 1])
            yield self._claim(part, clause)
            self.scope = apply_partner_body(self.scope, part.before)
        if self.owners_in_turn:
            self.scope = replace(self.scope, owner=self.owners_in_turn)
        elif has_several_owners(clause.parts):
            self.scope = replace(self.scope, is_owner_clear=False)

    def _next_clause(self) -> ClaimScope:
        """Return the next clause's scope, ending an aim that had no number."""
        is_aim = self.scope.mood is Mood.AIM and self.follows_context and not self.is_announced
        scope = replace(self.scope, mood=self.above.mood) if is_aim else self.scope
        return scope.next_clause()

    def _next_sentence(self, clause: Clause) -> None:
        continues = clause.follows_a_semicolon and not begins_an_item(self.text, clause)
        is_sitting = self._kinds_of(self.scope.owner) == {KIND_WORDS["session"]}
        body = self.scope.body if continues and self.has_numbers else self.above.body
        self.scope = self.scope.next_sentence(
            self.above,
            keeps_owner=(self.keeps_owner or continues or is_sitting) and not self.is_example,
            is_clear=continues or not (self.has_numbers or is_sitting),
        )
        self.scope = replace(self.scope, body=body)  # 县人大组织视察5次；举办培训3期
        if clause.words and self.text.startswith(_REVIEW_OPENERS, clause.words[0].start):
            self.scope = replace(self.scope, mood=self.above.mood)
        if is_new_topic(self.scope, meanings_of(clause.words), self.sentence):
            time, months = self.above.time, self.above.months
            self.scope = replace(self.scope, time=time, months=months, is_time_clear=True)
        self.sentence = frozenset()
        self.has_numbers = self.has_numbers and continues
        self.whole, self.frame, self.occasion = frozenset(), (), self.heading_label
        self.has_subject, self.owners_in_turn = False, self.owners_in_turn if continues else ()

    def _update_actor(self, scope: ClaimScope, clause: Clause) -> ClaimScope:
        if clause.subject is not None and not self.has_subject:
            self.has_subject, self.keeps_owner = True, clause.subject.role is Role.NAME
        named = self._kinds_of(scope.owner)
        return apply_actor(
            self.text, clause, scope, self.above, named, follows_context=self.follows_context
        )

    def _read_context(self, clause: Clause) -> None:
        """Take the owner, time and topic from a clause without a number."""
        words = clause.words
        if words and self.text[words[0].start : words[0].end] in _INCLUDING:
            self.scope = replace(self.scope, owner=self.above.owner, is_owner_clear=True)
            return
        is_requirement = words and self.text[words[-1].start : words[-1].end] in _REQUIREMENT_NOUNS
        if is_requirement and not self.text.startswith("：", clause.end):
            words = words[:-1]  # 落实“四个不摘”要求 asks for nothing
        self.scope = apply_owners(apply_words(self.scope, words, self.year), words, limit=1)
        self._announce(clause, words)
        if words and self.text[words[0].start : words[0].end] not in _EXCLUDING:
            self._remember(
                meanings_of(words), unknown_modifiers(words) if meanings_of(words) & _EVENTS else ()
            )
        if meanings_of(words) or unknown_words(words) or clause.begins_sentence:
            self.topic = words  # 群众的意见，一条条记在账上，共312条
        self.follows_context = True
        self.is_circumstance = {word.role for word in words} <= _CIRCUMSTANCE_ROLES
        if clause.is_frame:
            self.frame = unknown_words(words)
        if clause.is_frame or (words and self.text[words[0].start : words[0].end] in _BY_MEANS_OF):
            self.occasion = occasion_of(self.text, words)
        if any(label := label_of(self.text, clause)):
            self.occasion, self.frame = label

    def _announce(self, clause: Clause, words: Sequence[Word]) -> None:
        self.is_announced = self.text.startswith("：", clause.end)
        if self.text.startswith("：“", clause.end):  # 王建国代表说：“…”这样的建议全年收到17件
            self.scope, self.keeps_owner = replace(self.scope, owner=self.above.owner), False
        if words and self.is_announced and is_plan(self.text[words[0].start : words[-1].end]):
            self.scope = replace(self.scope, mood=Mood.PLAN)

    def _scope_at(self, part: ClausePart) -> ClaimScope:
        scope = scope_at_number(self.scope, part, self.year)
        if is_too_often(scope, part.slot):
            scope = replace(
                scope, time=self.above.time, months=self.above.months, is_time_clear=True
            )
        return scope

    def _claim(self, part: ClausePart, clause: Clause) -> Claim:
        scope = self._scope_at(part)
        if part.is_part and not self.whole and self.earlier_topics:
            self.whole = self.earlier_topics[0]
        own_names = tuple(word.meaning for word in part.own if word.role is Role.NAME)
        own_names = own_names or resolve_demonstrative(self.text, part.own, scope.owner, self.names)
        if not own_names and self._ends_single_matter(part, scope):
            scope = replace(scope, owner=self.above.owner, is_owner_clear=True)
        names = own_names or scope.owner
        if own_names and not scope.is_owner_clear:
            scope = replace(scope, is_owner_clear=True)
        # 全镇现有代表之家6个、代表小组8个: 全镇 and 有 apply to the whole list
        self.list_hints |= frozenset(hints_of(self.text, part))
        if self.is_labelled:
            self.list_hints |= frozenset(_LABEL_HINTS)
        content_words = self._content_words(part)
        meanings = self._meanings(part, content_words)
        hints, content = (
            self.list_hints | self._kinds_of(names),
            content_of(self.text, content_words),
        )
        if not meanings and (
            parallel := self._find_parallel(part) or adjacent_claim(self.text, self.last, part.slot)
        ):
            meanings = parallel.meanings - {parallel.scope.body}
            if parallel.unknown_words:
                meanings |= {UNCLEAR}
            hints, content = hints | parallel.hints, parallel.content
        claim = Claim(
            slot=part.slot,
            meanings=meanings | self.occasion | things_classified_by(names, self.names),
            later_meanings=meanings_of(part.near),
            hints=hints,
            earlier_topics=self._earlier(part),
            names=names,
            scope=scope,
            unknown_words=(
                *self.frame,
                *unknown_words(part.own),
                *(() if self.is_distributed else clause.left),
                *universal_quantifiers(self.text, part),
            ),
            content=content,
            subset_verbs=selecting_acts(self.text, part),
            is_part=part.is_part,
            skipped_verbs=meaningful_fillers(self.text, part),
        )
        self._carry_forward(claim, part)
        return claim

    def _carry_forward(self, claim: Claim, part: ClausePart) -> None:
        """Store the context that the next number inherits."""
        scope = scope_after_rate(self.text, apply_words(claim.scope, part.after, self.year), part)
        self.scope = apply_owners(scope, part.own)
        self.last, self.follows_context = claim, False
        self.has_numbers |= claim.scope.against not in _QUOTA_BASES
        if not part.is_part:
            self.wholes |= {part.slot.unit: claim}
        self.topic = words_from_verb(self.text, part.after)
        is_category = part.is_part and any(
            self.text[: word.end].endswith(_CATEGORY_SUFFIXES) for word in part.own
        )
        self._remember(
            claim.meanings,
            ()
            if is_category
            else {*claim.unknown_words} - {*universal_quantifiers(self.text, part)},
        )

    def _ends_single_matter(self, part: ClausePart, scope: ClaimScope) -> bool:
        """Return whether a total ends the account of one matter:
        慰问困难群众4900元，全年支出4.1万元.
        """
        single_kinds = ({KIND_WORDS["matter"]}, {KIND_WORDS["session"]})
        if things_classified_by(scope.owner, self.names):
            return any(w.role is Role.WHEN and w.meaning == "year" for w in part.before)
        return is_total(part) and self._kinds_of(scope.owner) in single_kinds

    def _kinds_of(self, names: Sequence[str]) -> frozenset[str]:
        return frozenset(kinds_of_names(names, self.names))

    def _find_parallel(self, part: ClausePart) -> Claim | None:
        is_parallel = self.is_distributed or (self.follows_context and self.is_circumstance)
        return find_parallel_claim(
            part, self.last, self.wholes, self.names, is_parallel=is_parallel
        )

    def _content_words(self, part: ClausePart) -> Sequence[Word]:
        """Return the words that say what is counted, from the clause before where the part has
        none.
        """
        is_bare = all(word.role in _CONTENTLESS_ROLES for word in part.own)
        is_bare &= not things_classified_by(
            (w.meaning for w in part.own if w.role is Role.NAME), self.names
        )
        return self.topic if is_bare else part.own

    def _meanings(self, part: ClausePart, content_words: Sequence[Word]) -> frozenset[str]:
        is_unclear = content_words is self.topic and unknown_modifiers(content_words)
        meanings = meanings_of(content_words) | office_count_marker(self.text, part.slot)
        if is_unclear:
            meanings |= {UNCLEAR}
        return inherit_list_verb(self.text, part, self.last, meanings)

    def _earlier(self, part: ClausePart) -> tuple[frozenset[str], ...]:
        shared = (meanings_of(part.shared),) if part.shared else ()
        whole = (self.whole,) if self.whole else ()
        return (*shared, *whole, *self.earlier_topics)

    def _remember(self, words: frozenset[str], left: Collection[str]) -> None:
        """Record a topic, marked as unclear if some words were not understood."""
        if words:
            latest_topic = words | {UNCLEAR} if left else words
            self.earlier_topics = [latest_topic, *self.earlier_topics][:MAX_EARLIER_TOPICS]
