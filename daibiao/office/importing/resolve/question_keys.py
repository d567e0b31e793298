"""The key under which rows with the same question about the same word are grouped."""

from __future__ import annotations

import hashlib
import re

from daibiao.office.parsing.flaws import HIDDEN_ROW
from daibiao.office.parsing.lines import Problem

_WRITTEN = re.compile("写的是“(.*?)”")


def written_in(problem: Problem) -> str:
    """The words of the cell that raise the question; empty where it is about none."""
    if problem.written:
        return problem.written
    match = _WRITTEN.search(problem.message)
    return match[1] if match else ""


def question_of(register: str, problem: Problem) -> str:
    """Return a key that is the same for every row with this question."""
    if problem.key:
        return problem.key
    about = problem.group or written_in(problem) or problem.message
    register = "" if problem.code == HIDDEN_ROW else register  # the same in any table
    text = repr((register, problem.field, problem.code, about))
    return hashlib.blake2b(text.encode(), digest_size=8).hexdigest()
