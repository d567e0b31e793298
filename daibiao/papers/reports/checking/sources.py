"""Find by wording the records that support a sentence's clauses, where no value points to one."""

from collections.abc import Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.checking.counterparts import SentenceClues
from daibiao.papers.reports.checking.fact_index import FactIndex
from daibiao.papers.reports.checking.terms import Closeness, Terms
from daibiao.papers.reports.checking.wording import WITH_A_STATE, says_done, unknown_words

REST_OF_SENTENCE = 0.3  # how close its other terms are to a clause
MIN_EXPLAINED = 0.6  # of the characters of the words that need a fact
MAX_WORD_CHARS = 3
MIN_SCORE = 2.0
_ITEM = lazy_re(r"[^，。；：！？,;:!?、\t]+")


def find_sources(statement: SentenceClues, known: Sequence[Fact], index: FactIndex) -> list[Fact]:
    """Return the `known` evidence, plus the best matching record for each clause it leaves out."""
    text, facts = statement.text, [*known]
    around = {**statement.context, **dict.fromkeys(text.terms, REST_OF_SENTENCE)}
    for item in _ITEM.finditer(text.words):
        if says_done(item[0]):
            facts += (f for f in _open_matter(text.terms_in(*item.span()), index) if f not in facts)
        unknown = "".join(unknown_words(item[0], all_words(facts, index))[0])
        if not unknown:
            continue
        closeness = around | dict.fromkeys(text.terms_in(*item.span()), 1.0)
        best = _best_source(closeness, statement, facts, index)
        if best is None:
            continue
        left = "".join(unknown_words(item[0], all_words([*facts, best], index))[0])
        # Without a value to lead to it, a fact must leave no more than one word unexplained.
        allowed = len(unknown) * (1 - MIN_EXPLAINED)
        if len(left) <= (allowed if known else min(allowed, MAX_WORD_CHARS)):
            facts.append(best)
    return facts


def _best_source(
    closeness: Closeness, statement: SentenceClues, taken: Sequence[Fact], index: FactIndex
) -> Fact | None:
    """Return the best-scoring fact for the search terms that is not `taken`; None if weak."""
    hinted = (*statement.cited, *statement.nearby)
    scores = index.search(closeness, hinted)
    for entry in set(map(index.entry, hinted)):
        scores[entry] = statement.with_hints(entry.fact, scores[entry])
    while (best := max(scores, key=scores.__getitem__, default=None)) and scores[best] >= MIN_SCORE:
        if best.fact not in taken and not _is_zero(best.fact):
            return best.fact
        del scores[best]
    return None


def _open_matter(terms: Terms, index: FactIndex) -> list[Fact]:
    """Return the record with a status that best matches the terms if it is unresolved, or []."""
    found = index.search({term: 1.0 for term in terms if len(term) > 1})
    matters = [e for e in found if e.fact.address and e.fact.address[0] in WITH_A_STATE]
    best = max(matters, key=lambda entry: (found[entry], not entry.fact.is_unsolved), default=None)
    return [best.fact] if best and best.fact.is_unsolved and found[best] >= MIN_SCORE else []


def _is_zero(fact: Fact) -> bool:
    return fact.total is not None and not fact.total.value


def all_words(facts: Sequence[Fact], index: FactIndex) -> str:
    """Return the texts and other column values of the facts, joined into one string."""
    indexed = (index.entry(fact).fact for fact in facts)
    return "。".join(words for fact in indexed for words in (fact.text, *fact.columns))
