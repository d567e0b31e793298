"""Warn when a clause's words suggest that its number is not the statistic proposed for it."""

from dataclasses import replace
from itertools import pairwise

from daibiao.figures.codes import NOT, base_of
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.clauses import NumberClause
from daibiao.papers.reports.reader.earlier_numbers import ROSTER
from daibiao.papers.reports.reader.plain_sentences import USUAL_ACTORS
from daibiao.papers.reports.reader.wordings import words_of_figure
from daibiao.text.prose.lexicon.vocabulary import Role, Word

_RESOLUTIONS = "sessions.resolutions"
_PRESIDIUM, _CONGRESS = frozenset({"主席团", "主席团会议"}), frozenset({"人代会", "会上"})
_NEGATIVE = lazy_re("[未不没]")
_ENDS_IN_A_NEGATION = lazy_re("(?:未能?|没有?|不)$")


def doubt_of_rows(clause: NumberClause, code: str, not_narrowed_to: str) -> str:
    """Return a warning that the clause may mean other records than the statistic counts, or ""."""
    if "主席" in words_of_figure(code)[0]:  # 人大主席列席党委会 is the town's figure
        return replace(clause.selection, other_actor="").doubt
    if not_narrowed_to:
        return f"说的是{not_narrowed_to}的数，台账里分不出来"
    if clause.selection.is_of_a_day and _is_of_deputies(code) and not clause.says_whole:
        return "前面写着日期，说的可能只是那一天的代表"
    if base_of(code) == _RESOLUTIONS and _is_of_the_presidium(clause):
        return "说的可能是主席团的决定，台账里只有人代会的决议"
    return clause.selection.doubt


def _is_of_the_presidium(clause: NumberClause) -> bool:
    """Whether the presidium was mentioned more recently than a session of the congress."""
    told = (clause.words.own, *clause.earlier)
    last = next((one for one in told if one & (_PRESIDIUM | _CONGRESS)), _CONGRESS)
    return last.isdisjoint(_CONGRESS) and clause.selection.session is None


def doubt_of_words(clause: NumberClause, code: str, text: str) -> str:
    """Return a warning that a word of the clause contradicts the statistic `code`, or ""."""
    if (negated := negated_word(clause, text)) and f"={NOT}" not in code:
        return f"这里写着“{text[negated.start - 1 : negated.end]}”，请核对数的是什么"
    allowed, forbidden = words_of_figure(code)
    if _counts_a_later_act(clause, text):
        return "次数说的是后面的事，台账里可能没有"
    for word in clause.own:
        written = text[word.start : word.end]
        is_other_act = word.role is Role.ACT and word.meaning not in allowed
        is_other_body = word.role is Role.BODY and not _is_of_deputies(code)
        if (
            word.meaning in forbidden
            or is_other_body
            or (is_other_act and _NEGATIVE.search(written))
        ):
            return f"这里写着“{written}”，说的可能不是台账里的这个数"
    return ""


def _counts_a_later_act(clause: NumberClause, text: str) -> bool:
    """Whether "N times" counts the action after it, with only an actor before: 主席团4次组织."""
    goes_on = text[clause.slot.end : clause.slot.end + 1].isalpha()
    return clause.slot.unit == "次" and goes_on and clause.words.own <= USUAL_ACTORS


def negated_word(clause: NumberClause, text: str) -> Word | None:
    """Return the clause's first known word that follows a negation (未, 不, 没), or None."""
    for last, word in pairwise(clause.own):
        is_no_term = last.role is Role.UNKNOWN or last.meaning == "没有"
        is_negation = is_no_term and _ENDS_IN_A_NEGATION.search(text, last.start, last.end)
        if is_negation and word.role is not Role.UNKNOWN:
            return word
    return None


def _is_of_deputies(code: str) -> bool:
    return code.removeprefix("query.").startswith(ROSTER)
