"""Types for checking a text against the records: evidence, verdicts and sentence problems."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from decimal import Decimal
from enum import StrEnum
from hashlib import sha256

from daibiao.papers.reports.links import IN_BULK, LinkAuthor

DIGEST_LENGTH = 8
NEWS_LABEL = "当天的信息稿（“将”是当时的打算）："
OTHER_WORDS = "｜"  # in a column, before words that help to find it and are not shown
_NEWS_LABEL_IN_DIGESTS = "信息稿原文："  # stored digests were taken of these words


@dataclass(frozen=True, kw_only=True)
class FactTotal:
    """A total counted from the records, as evidence for a sentence.

    `name` is its description, with # for the number. `code` names its statistic, and is empty for a
    remainder. `said` is the number as a text shows it, and `per` its multiple (万). With `is_stock`
    it is counted on the cut-off day, otherwise over the paper's period. Over several years, `note`
    names the years that are missing or typed by hand.
    """

    code: str
    name: str
    value: Decimal
    unit: str
    said: str
    per: str = ""
    is_lower_bound: bool = False
    is_stock: bool = False
    note: str = ""


@dataclass(frozen=True, kw_only=True)
class Fact:
    """One line of evidence for a sentence: a total, a record, a news item or a typed statement.

    `key` is the code of a statistic, or cites a record. `story` is the free-text part of `text`;
    `writing/sheet/outgoing.py` says what may be sent to a model. `source` is the text before names
    in a news item were masked. `is_unsolved` flags a matter that was not carried out. `address` is
    the record's register and row, and in a county's paper `town` is the code of its town. `columns`
    are for the check only, never sent: a record's other values with their headings, or a total's
    other names.
    """

    key: str
    text: str
    story: str = ""
    source: str = field(default="", repr=False)
    is_unsolved: bool = False
    total: FactTotal | None = None
    address: tuple[str, int] | None = None
    town: str = ""
    columns: tuple[str, ...] = field(default=(), compare=False)

    @property
    def digest(self) -> str:
        """A hash of the text, to detect edits; "" for a total, whose number is compared."""
        if self.total:
            return ""
        return _digest_of(self.source or self.text)

    @property
    def is_news(self) -> bool:
        return NEWS_LABEL in self.text

    def is_unchanged_since(self, digest: str) -> bool:
        """Whether the text still has this digest; filing a news item in a record is no change."""
        _, label, item = (self.source or self.text).partition(NEWS_LABEL)
        return digest in {self.digest, _digest_of(label + item)}


def _digest_of(text: str) -> str:
    words = text.replace(NEWS_LABEL, _NEWS_LABEL_IN_DIGESTS, 1)
    return sha256(words.encode()).hexdigest()[:DIGEST_LENGTH]


class ValueKind(StrEnum):
    AMOUNT = "amount"
    ALL = "all"  # 全部, 件件
    ORDINAL = "ordinal"
    TIME = "time"
    VILLAGE = "village"
    UNIT = "unit"
    PERSON = "person"


class ValueVerdict(StrEnum):
    AGREES = "agrees"
    DIFFERS = "differs"
    NOT_COMPARED = "not_compared"


@dataclass(frozen=True, kw_only=True)
class CheckedValue:
    """A number, time or name in a sentence, and whether it agrees with the records.

    `start` and `end` are offsets in the sentence. `counterpart` is the record or total that it was
    compared with, and `correction` the words that would make it agree. If it was not compared, it
    has `likely` candidates instead. `linker` is who chose the counterpart, and `recorded` describes
    the recorded value. A calculated value has its inputs in `operands`. `is_question`: it differs,
    but the counterpart is a guess. `is_filled`: the program copied it from the records.
    `is_in_bulk`: one click chose its source along with others.
    """

    kind: ValueKind
    start: int
    end: int
    words: str
    verdict: ValueVerdict
    counterpart: Fact | None = None
    message: str = ""
    correction: str = ""
    likely: tuple[Fact, ...] = ()
    linker: LinkAuthor = LinkAuthor.PROGRAM
    recorded: str = ""
    operands: tuple[Fact, ...] = ()
    is_question: bool = False
    is_filled: bool = False
    is_in_bulk: bool = False

    @property
    def linked_by(self) -> str:
        """A label for who matched the value to its record, or that it was matched in bulk."""
        return IN_BULK if self.is_in_bulk else self.linker.label

    @property
    def is_error(self) -> bool:
        return self.verdict is ValueVerdict.DIFFERS and not self.is_question

    def as_question(self) -> CheckedValue:
        """Return a copy whose difference is a question for the clerk, with no correction."""
        return replace(self, verdict=ValueVerdict.DIFFERS, is_question=True, correction="")

    @property
    def facts(self) -> tuple[Fact, ...]:
        return (self.counterpart,) if self.counterpart else self.operands


class ProblemLevel(StrEnum):
    ERROR = "error"  # blocks the sign-off until it is mended, or kept with a reason
    LOOK = "look"  # takes a tick


class ProblemCause(StrEnum):
    NUMBER = "number"
    DATE = "date"
    NAME = "name"
    RESIDENT = "resident"
    LOST_FACT = "lost_fact"
    CHANGED_FACT = "changed_fact"
    CHANGED_CHIP = "changed_chip"
    WORDS = "words"
    NO_SOURCE = "no_source"
    UNSOLVED = "unsolved"
    NEGATION = "negation"
    QUESTION = "question"
    SECOND_READER = "second_reader"


@dataclass(frozen=True)
class SentenceProblem:
    """An error or a doubt at `start:end` of a sentence; an empty span means the whole sentence."""

    level: ProblemLevel
    cause: ProblemCause
    message: str
    start: int = 0
    end: int = 0


@dataclass(frozen=True, kw_only=True)
class CheckedSentence:
    """A sentence that a person or a model wrote, with its evidence (`facts`) and problems.

    `start` and `end` are offsets in the draft's text. `model` names the model that drafted it.
    `found` are the keys of the evidence that nobody cited and the program found by its words.
    """

    identity: str
    text: str
    paragraph: int
    start: int
    end: int
    facts: tuple[Fact, ...] = ()
    problems: tuple[SentenceProblem, ...] = ()
    values: tuple[CheckedValue, ...] = ()
    found: frozenset[str] = frozenset()
    model: str = ""
    is_by_person: bool = True
    has_second_reading: bool = False

    @property
    def level(self) -> ProblemLevel | None:
        levels = {problem.level for problem in self.problems}
        return next((level for level in ProblemLevel if level in levels), None)

    @property
    def uncompared(self) -> tuple[CheckedValue, ...]:
        return tuple(value for value in self.values if value.verdict is ValueVerdict.NOT_COMPARED)

    @property
    def unproved(self) -> tuple[range, ...]:
        """The offsets, in the draft, of the sentence's numbers that no record confirms."""
        shift = self.end - len(self.text)  # review marks take room in the draft, but are no text
        return tuple(
            range(self.start + value.start, shift + value.end)
            for value in self.values
            if value.kind is ValueKind.AMOUNT and value.verdict is not ValueVerdict.AGREES
        )

    @property
    def lacks_only_source(self) -> bool:
        return {problem.cause for problem in self.problems} == {ProblemCause.NO_SOURCE}

    def words_of(self, problem: SentenceProblem) -> str:
        return self.text[problem.start : problem.end]

    def proves(self, start: int, end: int) -> bool:
        """Whether a span of the draft starts in this sentence and has no unconfirmed number."""
        if not self.start <= start < self.end:
            return False
        return not any(span.start < end and start < span.stop for span in self.unproved)


@dataclass(frozen=True)
class VerdictCounts:
    agreeing: int = 0
    differing: int = 0
    not_compared: int = 0
    questions: int = 0
    filled: int = 0  # these are not among the agreeing

    @classmethod
    def of(cls, sentences: Iterable[CheckedSentence]) -> VerdictCounts:
        values = [value for sentence in sentences for value in sentence.values]
        counts = Counter(value.verdict for value in values if not value.is_question)
        agreeing, differing, not_compared = (counts[verdict] for verdict in ValueVerdict)
        filled = sum(value.is_filled and value.verdict is ValueVerdict.AGREES for value in values)
        return cls(agreeing - filled, differing, not_compared, len(values) - counts.total(), filled)

    def __str__(self) -> str:
        asked = f"{self.questions}处待确认，" if self.questions else ""
        filled = f"{self.filled}处照台账填上，" if self.filled else ""
        return (
            f"{filled}{self.agreeing}处数字、日期和名称与台账一致，"
            f"{self.differing}处不符，{asked}{self.not_compared}处没能核对"
        )
