"""List the registers that a model may query, and parse the queries in its reply."""

import re

from daibiao.figures.codes import of_subject
from daibiao.figures.register_queries.notation import QUERY, UnknownQuery, parse_query
from daibiao.figures.register_queries.offers import RegisterOffer, find_offers
from daibiao.figures.register_queries.query import Query
from daibiao.papers.reports.checking.formulas import PERCENT
from daibiao.papers.reports.facts.caching import cached_on_facts
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import OPERAND_NAME, Link, LinkAuthor, Operand

MAX_QUERIES_IN_A_LINE = 6
_BETWEEN_QUERIES = re.compile(rf"(?:[-+*/() ]|{PERCENT}%?)*")
SIGNS = str.maketrans("×÷−", "*/-")


@cached_on_facts
def offers_of(facts: ReportFacts) -> list[RegisterOffer]:
    """Return the registers with rows for the paper that a model may query; [] for one event."""
    scope = facts.scope
    can_count = scope.town is not None and not scope.is_of_event
    in_use = find_offers(scope.towns, scope.period) if can_count else []
    return [offer for offer in in_use if code_for(Query(offer.register, {}), facts)]


def code_for(query: Query, facts: ReportFacts) -> str:
    """Return the query's code, limited to the deputy, group, home or session of the paper.

    Return "" if the query cannot be limited in that way.
    """
    subject = facts.scope.subject
    return of_subject(query.code, subject) if subject else query.code


def query_link(words: str, facts: ReportFacts) -> Link:
    """Parse a model's query, or arithmetic on several queries, into a link. Raises UnknownQuery."""
    found = [*QUERY.finditer(words)]
    if not 0 < len(found) <= MAX_QUERIES_IN_A_LINE:
        raise UnknownQuery(words)
    starts, ends = (
        [0, *(match.end() for match in found)],
        [*(match.start() for match in found), None],
    )
    signs = [words[start:end].translate(SIGNS) for start, end in zip(starts, ends, strict=True)]
    signs[-1] = (
        signs[-1].partition("=")[0].rstrip(" 。")
    )  # a result that it added counts for nothing
    if not all(map(_BETWEEN_QUERIES.fullmatch, signs)):
        raise UnknownQuery(words)
    queries = (parse_query(match[0], offers_of(facts), facts.scope.period) for match in found)
    operands = tuple(Operand(code_for(query, facts)) for query in queries)
    if not all(operand.key for operand in operands):
        raise UnknownQuery(words)
    names = ["", *map(OPERAND_NAME.format, range(len(found)))]
    formula = "".join(name + sign.replace("%", "") for name, sign in zip(names, signs, strict=True))
    formula = formula.replace(" ", "")
    return Link(LinkAuthor.MODEL, operands, "" if formula == names[1] else formula)
