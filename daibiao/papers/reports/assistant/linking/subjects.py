"""Find the statistics and the registers that a paper's numbers may refer to."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from daibiao.core.registers.register import Register
from daibiao.figures.codes import figure_of
from daibiao.figures.register_queries.registers import QUERY_REGISTERS
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.checking.reading import PaperReader
from daibiao.papers.reports.drafts.sentences import DraftSentence


@dataclass(frozen=True)
class PaperSubjects:
    """The statistics and registers that a paper's numbers may refer to.

    `codes` are all the candidate statistics; `weights` rank the registers by relevance, by slug.
    """

    codes: frozenset[str]
    weights: Mapping[str, float]

    @classmethod
    def of(cls, reader: PaperReader, sentences: Iterable[DraftSentence]) -> PaperSubjects:
        """Collect the statistics that the sentences' numbers may mean, and weigh the registers.

        A register gains weight for each candidate from it, and if a sentence names its kind of row.
        """
        codes, named, weights = set[str](), set[str](), dict[str, float]()
        for sentence in sentences:
            figures = reader.figures_in(sentence).values() if reader.places_in(sentence) else ()
            offered = [
                (rank, code) for figure in figures for rank, code in enumerate(figure.codes, 1)
            ]
            offered += ((1, chip.code) for chip in sentence.chips)
            for rank, code in offered:
                codes.add(code)
                if register := _register_of(code):
                    weights[register.slug] = weights.get(register.slug, 0) + 1 / rank
            named.update(
                queryable.register.slug
                for queryable in QUERY_REGISTERS.values()
                if any(noun in sentence.text for noun in queryable.nouns)
            )
        for slug in named:
            weights[slug] = weights.get(slug, 0) + 1
        return cls(frozenset(codes), weights)

    def weight(self, register: Register | None) -> float:
        return self.weights.get(register.slug, 0) if register else 0

    def weight_of_total(self, fact: Fact) -> float:
        """Return how relevant a total's register is to the paper; 0 if `fact` is no total."""
        return self.weight(_register_of(fact.key)) if fact.total else 0


def _register_of(code: str) -> Register | None:
    figure = figure_of(code)
    return figure.source.register if figure else None
