"""The context for reading a paper's numbers: its period, and its town's names and sessions."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import date

from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.lib.periods import Period
from daibiao.papers.reports.reader.phrases import RememberedFigures
from daibiao.papers.reports.reader.sittings import NamedSession
from daibiao.text.prose.lexicon.vocabulary import NameIndex, Names


@dataclass(frozen=True, kw_only=True)
class CountedYears:
    """The years or months that a paper's statistics cover; by default, the year it reports on.

    `year` is None for an earlier year's paper that is being updated. `years` are the first and the
    last of a period of several, and `months` those of a half or a quarter, as 7-9. A paper that
    `reviews_term` describes a whole term of office, although its statistics are for one year.
    """

    year: int | None = None
    years: tuple[int, int] | None = None
    reviews_term: bool = False
    months: str = ""
    begins_late: bool = False  # so that the year so far is more than the period


@dataclass(frozen=True, kw_only=True)
class TownSetting:
    """The context for reading a paper's numbers: the town's names, sessions and the period.

    Record keys in codes are relative to `key_origin`. `chair` is the chairperson's name, and
    `term_began` the first day of the congress's term. A paper on one session, deputy, group or home
    has that `subject`. `remembered` are the statistics that people chose for wordings before.
    `normalize` rewrites a county's wording as a town's, without moving a character.
    """

    names: Names = field(default_factory=NameIndex)
    sittings: Sequence[NamedSession] = ()
    key_origin: int = 0
    chair: str = ""
    term_began: date | None = None
    period: Period | None = None
    frame: CountedYears = field(default_factory=CountedYears)
    subject: Subject | None = None
    subject_name: str = ""
    remembered: RememberedFigures = field(default_factory=dict)
    normalize: Callable[[str], str] = str

    @property
    def sittings_of_period(self) -> list[NamedSession]:
        return [one for one in self.sittings if self.period and one.day in self.period]

    @property
    def owner(self) -> Subject | None:
        """The deputy, group or home that the paper is about."""
        return self.subject if self.subject and self.subject.kind != SubjectKind.SESSION else None

    def subject_for(self, kind: SubjectKind, key: int) -> Subject:
        return Subject(kind, key - self.key_origin)


NO_TOWN = TownSetting()
