"""Compute the key that groups the rows which raise the same question about the same text."""

import hashlib
import re

from daibiao.core.registers.rules import LEFT_EMPTY, HeadCountRule
from daibiao.office.importing.layouts.parsers.event_rows import ALL_DEPUTIES
from daibiao.office.importing.resolve.contrary_words import OTHERS_INCLUDED
from daibiao.office.parsing.flaws import HIDDEN_ROW
from daibiao.office.parsing.lines import LineProblem

ABOUT_TOTAL = (OTHERS_INCLUDED, HeadCountRule.code)
_WRITTEN = re.compile("写的是“(.*?)”")


def written_in(problem: LineProblem) -> str:
    """Return the cell text that a question is about, or "" if it is about none."""
    if problem.written:
        return problem.written
    match = _WRITTEN.search(problem.message)
    return match[1] if match else ""


def asks_for_deputies(problem: LineProblem) -> bool:
    """Whether the question asks how many in a mixed head count were deputies, with no hint."""
    return problem.code in ABOUT_TOTAL and problem.suggestion == LEFT_EMPTY


def question_of(register: str, problem: LineProblem) -> str:
    """Return a key that is the same for every row with this question."""
    if problem.key:
        return problem.key
    about = problem.group or written_in(problem) or problem.message
    code = problem.code
    if asks_for_deputies(problem):  # whatever the number, and whatever shows it
        code, about = OTHERS_INCLUDED, ""
    if problem.code == HIDDEN_ROW or ALL_DEPUTIES.fullmatch(about):
        register = ""  # the same in any table
    text = repr((register, problem.field, code, about))
    return hashlib.blake2b(text.encode(), digest_size=8).hexdigest()
