"""Prepare the sentences that a person must confirm before signing, each with its evidence."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import groupby
from urllib.parse import urlencode

from django.urls import reverse

from daibiao.papers.reports.check_results import CheckedSentence, Fact, ProblemCause, ProblemLevel
from daibiao.papers.reports.drafts.findings import DraftFinding
from daibiao.papers.reports.drafts.note_findings import NOT_COMPARED
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.unseen_cases import UnseenCase
from daibiao.papers.reports.writing.sentences.paragraphs import slotted_sentences
from daibiao.papers.reports.writing.sentences.planning import CASE_SEPARATOR
from daibiao.records.catalogue import BY_SLUG
from daibiao.text.prose.clauses import CLAUSE, character_pairs
from daibiao.text.prose.segmentation import SENTENCE
from daibiao.web.desk.picking import highlighted

MAX_UNFOLDED_CHARS = 200
MIN_SHARED_PAIRS = 2
UNCOMPARED = "uncompared"  # a style of words, beside the levels of problems


@dataclass(frozen=True)
class ShownFact:
    """A line of evidence for a sentence; `url` leads to its record, or to its statistic's rows.

    `said` is the report's text that it supports. `is_found`: it was found by search, and nobody
    cited it.
    """

    key: str
    text: str
    url: str = ""
    said: str = ""
    is_found: bool = False

    @cached_property
    def gist(self) -> str:
        """The fact's text; a long one is cut to its opening and the sentences most like `said`."""
        if len(self.text) <= MAX_UNFOLDED_CHARS:
            return self.text
        sentences = SENTENCE.findall(self.text)
        pairs = [*map(character_pairs, sentences)]
        chosen = {0}
        for clause in map(character_pairs, CLAUSE.findall(self.said)):
            shared = [len(clause & own) for own in pairs]
            if max(shared) >= MIN_SHARED_PAIRS:
                chosen.add(shared.index(max(shared)))
        runs = groupby(enumerate(sentences), key=lambda pair: pair[0] in chosen)
        return "".join("".join(s for _, s in run) if is_chosen else "……" for is_chosen, run in runs)


@dataclass(frozen=True)
class ShownSentence:
    """A checked sentence for display; `identity` is the key by which the clerk confirms it.

    `words` splits the text into (words, problem level) runs for highlighting.
    """

    sentence: CheckedSentence
    identity: str
    words: list[tuple[str, str]]
    facts: list[ShownFact]


@dataclass(frozen=True)
class CheckedPassage:
    """Sentences of one paragraph, each with the positions of its facts in the list beside them."""

    sentences: list[tuple[str, list[int]]]
    facts: list[ShownFact]


@dataclass(frozen=True)
class ShownCase:
    """An unconfirmed example in a paper; `quoted` is the record's full text that gets confirmed.

    `doubtful` are its words that may be a name or a private matter. `slot` is the sentence's id if
    it can be deleted.
    """

    quoted: list[str]
    doubtful: list[str]
    slot: str


@dataclass(frozen=True)
class SentencesToConfirm:
    """The sentences without a problem that the signer must still confirm, with their facts.

    One checkbox confirms those with a value not compared with the records, and another the rest.
    """

    passages: list[CheckedPassage]
    identities_to_read: str
    uncompared_identities: str


def sentences_to_confirm(review: PaperReview, report: Report) -> SentencesToConfirm:
    """Return the checked sentences that nobody has confirmed yet, for the sign-off dialog."""
    unsettled = review.unsettled
    paragraphs = groupby(
        (sentence for sentence, _ in unsettled), key=lambda sentence: sentence.paragraph
    )
    remarks = [remark for _, remark in unsettled]
    return SentencesToConfirm(
        [_passage([*sentences], report) for _, sentences in paragraphs],
        " ".join(remark.identity for remark in remarks if remark.finding.code != NOT_COMPARED),
        " ".join(remark.identity for remark in remarks if remark.finding.code == NOT_COMPARED),
    )


def _passage(sentences: Sequence[CheckedSentence], report: Report) -> CheckedPassage:
    facts = [*dict.fromkeys(fact for sentence in sentences for fact in sentence.facts)]
    said = {
        fact: "".join(sentence.text for sentence in sentences if fact in sentence.facts)
        for fact in facts
    }
    return CheckedPassage(
        [
            (sentence.text, [facts.index(fact) + 1 for fact in sentence.facts])
            for sentence in sentences
        ],
        [shown_fact(fact, report, said[fact]) for fact in facts],
    )


def shown_sentence(
    sentence: CheckedSentence, remark: DraftFinding, report: Report
) -> ShownSentence:
    levels = [""] * len(sentence.text)
    for value in sentence.uncompared:
        levels[value.start : value.end] = [UNCOMPARED] * (value.end - value.start)
    for problem in sorted(
        sentence.problems, key=lambda problem: problem.level is ProblemLevel.ERROR
    ):
        if problem.cause is not ProblemCause.NO_SOURCE:
            levels[problem.start : problem.end] = [problem.level] * (problem.end - problem.start)
    stretches = groupby(zip(sentence.text, levels, strict=False), key=lambda pair: pair[1])
    words = [("".join(sign for sign, _ in pairs), level) for level, pairs in stretches]
    facts = [
        replace(shown_fact(fact, report, sentence.text), is_found=fact.key in sentence.found)
        for fact in sentence.facts
    ]
    return ShownSentence(sentence, remark.identity, words, facts)


def shown_fact(fact: Fact, report: Report, said: str = "") -> ShownFact:
    """Return a fact for display, with the URL of its record or statistic, which checks access."""
    url = ""
    if fact.address and fact.address[0] in BY_SLUG:
        town = f"?{urlencode({'town': fact.town})}" if fact.town else ""
        url = reverse("row", args=fact.address) + town
    elif fact.total and fact.total.code:
        url = f"{reverse('evidence', args=[fact.total.code])}?{urlencode({'report': report.pk})}"
    return ShownFact(fact.key, fact.text, url, said)


def show_case(case: UnseenCase, review: PaperReview, facts: ReportFacts) -> ShownCase:
    parts = dict.fromkeys(facts.unconfirmed_parts(case.chips))
    texts = (facts.story(record)[part] for record, part in parts)
    paragraph = review.draft.paragraphs[case.sentence.paragraph]
    slots = (slot for slot, pieces in slotted_sentences(paragraph) if case.chips[0] in pieces)
    return ShownCase(
        [text for text in texts if text not in case.sentence.text],
        [words.text for words in highlighted(case.sentence.text, facts) if words.hint],
        next((slot for slot in slots if CASE_SEPARATOR in slot), ""),
    )
