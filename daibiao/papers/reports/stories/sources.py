"""Find the short statements in a record's texts that a paper may quote as problem or result."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from daibiao.lib.cell_text import is_nothing
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.private_matters import is_private_matter
from daibiao.office.parsing.finished_work import states_result
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.models.opinion_choices import Result
from daibiao.records.matters.models.outcomes import Outcome
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.models.suggestions import Fate, ResultClass
from daibiao.records.matters.outcomes import outcome_of, round_on

MIN_STATEMENT_LENGTH = 2
MAX_STATEMENT_LENGTH = 50
# A colon opens a letter (尊敬的书记：) or a list.
_INNER_STOP = lazy_re(r"[。！？!?；;：\n\r]|(?<!\d):")
_REMARK_PARTS = lazy_re("[；;\n]")
# Who came to an event is counted elsewhere, and its arrangements are nothing that came of it.
_ABOUT_ARRANGEMENTS = lazy_re(
    r"[应实]到|[出列缺]席|参[加会训与]|到[会场]|请假|带队|陪同|(?:接待|来访)\D{0,4}\d+[人名位]"
    "|补[贴助录记登]|误工|经费|费用|[用就工作]餐|[用租]车|照片|签到|[归存]档|[上已]报|报送|简报|[学课小]时"
    r"|改[期为到在]|推迟|取消|原定|笔误|[实应]为|第\S{1,3}[期批场组]|^\W*(?:共|约)?\d+余?\w{1,2}\W*$"
    "|^已经?(?:完成|完工|竣工|结束|举[办行]|召开|开展|登记|核实)$"
)
_LAST_STOPS = "。！!；;，,. \u3000"


@dataclass(frozen=True)
class StorySource:
    """One of a record's original texts; `part` says whether it is the "problem" or "result"."""

    part: str
    label: str
    text: str


def short_cells(sources: list[StorySource]) -> dict[str, str]:
    """Map "problem" and "result" to the first text that is one short statement; {} if private."""
    if any(is_private_matter(source.text) for source in sources):
        return {}
    cells: dict[str, str] = {}
    for source in sources:
        if source.part and (statement := as_statement(source.text)):
            cells.setdefault(source.part, statement)
    return cells


def as_statement(text: str) -> str:
    """Return a text without its final punctuation if it is one short statement; else ""."""
    statement = text.strip().rstrip(_LAST_STOPS)
    is_short = MIN_STATEMENT_LENGTH <= len(statement) <= MAX_STATEMENT_LENGTH
    if not is_short or is_nothing(statement) or _INNER_STOP.search(statement.rstrip("？?")):
        return ""
    return statement


def result_in_remark(row: Any, until: date) -> str:
    """Return the result stated in a closed opinion's or suggestion's remark (灌渠已清理), or ""."""
    if not (isinstance(row, Opinion | Suggestion) and row.remark and _is_closed(row, until)):
        return ""
    statements = map(as_statement, _REMARK_PARTS.split(row.remark))
    return next(filter(states_result, statements), "")


def result_of_work(remark: str) -> str:
    """Return the result stated in an event's or project's remark, without logistics; or "".

    Of 接待群众9人，当场解决问题2个 that is the second clause.
    """
    for statement in map(as_statement, _REMARK_PARTS.split(remark)):
        clauses = (
            clause for clause in statement.split("，") if not _ABOUT_ARRANGEMENTS.search(clause)
        )
        if states_result(result := "，".join(clauses)) and not is_private_matter(result):
            return result
    return ""


def _is_closed(matter: Opinion | Suggestion, until: date) -> bool:
    """Whether an opinion or suggestion is not confidential and was solved by `until`."""
    if is_result_in_doubt(matter, until):
        return False
    if isinstance(matter, Opinion):
        is_closed = not matter.secret and round_on(matter, until).result == Result.CLOSED
    else:
        is_secret = matter.opinion is not None and matter.opinion.secret
        is_concluded = matter.concluded_on is not None and matter.concluded_on <= until
        is_solved = is_concluded or matter.result_class == ResultClass.A
        is_closed = is_solved and matter.fate == Fate.ACCEPTED and not is_secret
    return is_closed and outcome_of(matter, until).outcome in {"", Outcome.DONE}


def is_result_in_doubt(row: Any, until: date) -> bool:
    """Whether an opinion's or suggestion's reply came after `until`, or stands rejected."""
    if isinstance(row, Opinion):
        current = round_on(row, until)
        is_reopened = current is not row and current.result == Result.OPEN
        answered_on, satisfaction = current.resulted_on, current.satisfaction
    elif isinstance(row, Suggestion):
        is_reopened = False
        answered_on, satisfaction = row.replied_on, row.satisfaction
    else:
        return False
    is_later = answered_on is not None and answered_on > until
    return is_reopened or is_later or satisfaction == Satisfaction.DISSATISFIED
