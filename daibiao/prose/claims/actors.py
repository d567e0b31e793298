"""Find who acts in a clause. The actor carries over until another is named."""

from __future__ import annotations

from dataclasses import replace

from daibiao.prose.claims.clause import Clause
from daibiao.prose.claims.content import KIND_WORDS, meanings_of
from daibiao.prose.claims.scope import ClaimScope, Mood
from daibiao.prose.lexicon.vocabulary import Role, Word

_WE = ("我们", "我镇", "我乡", "咱", "自己")
_DEPUTIES = frozenset({"代表", "镇代表"})
_TOWN_ACTORS = _DEPUTIES | {"主席团", "主席", "党委", "政府"}
_ELSEWHERE = frozenset({"上级", "邻镇"})
_SITTINGS = frozenset({"会议", "会上", "人代会"})
_DEMONSTRATIVES = frozenset({"该", "这位", "这名", "该名", "此"})
_RATING_WORDS = frozenset({"满意", "基本满意", "不满意", "评价", "满意率"})


def apply_actor(
    text: str,
    clause: Clause,
    scope: ClaimScope,
    above: ClaimScope,
    owner_kinds: frozenset[str],
    *,
    follows_context: bool,
) -> ClaimScope:
    """Return the scope updated for the clause's subject.

    `owner_kinds` are the kinds of the current owners; `follows_context` means that the previous
    clause had no number.
    """
    subject = clause.subject
    if clause.words and text.startswith(_WE, clause.words[0].start):
        scope = replace(scope, body=above.body)
    if subject is None:
        return scope
    if subject.role is Role.BODY:
        return replace(scope, body=subject.meaning)
    if _leaves_owner(text, clause, subject, owner_kinds):
        scope = replace(scope, owner=above.owner, is_owner_clear=True)
    # …在年中会上审议。会议应到41名
    if subject.meaning in _SITTINGS and owner_kinds == {KIND_WORDS["session"]}:
        scope = replace(scope, is_owner_clear=True)
    if subject.role is Role.TOWN and scope.mood is Mood.RULE and not follows_context:
        scope = replace(scope, mood=above.mood)  # 要求不低于90%，我镇只有75.4%
    is_own = subject.role in {Role.TOWN, Role.NAME} or subject.meaning in _TOWN_ACTORS
    # 邻镇化解63起，其中代表参与29起: its deputies
    # 全县建成代表之家148个，各级代表接待选民6200人次
    continues = text.startswith("其中", clause.words[0].start)
    continues |= scope.body in _ELSEWHERE and not (follows_context or clause.begins_sentence)
    is_theirs = subject.meaning == "代表" and continues
    return replace(scope, body="") if is_own and not is_theirs else scope


def _leaves_owner(text: str, clause: Clause, subject: Word, owner_kinds: frozenset[str]) -> bool:
    """Return whether the text has left a unit or one deputy: 镇水利站答复3件。代表走访…."""
    if subject.meaning in _TOWN_ACTORS and owner_kinds == {KIND_WORDS["unit"]}:
        return not meanings_of(clause.words) & _RATING_WORDS
    first = text[clause.words[0].start : clause.words[0].end]
    is_general = subject.meaning in _DEPUTIES and first not in _DEMONSTRATIVES
    return clause.begins_sentence and is_general and "代表" in owner_kinds
