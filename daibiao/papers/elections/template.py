"""The template of an election notice or form, and the context that it is built from."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import TownshipKind
from daibiao.core.places.parameters import BY_CODE
from daibiao.lib.numerals import in_chinese
from daibiao.records.elections.models import Contest, Election
from daibiao.records.elections.models.elections import Issuer
from daibiao.records.elections.records import ElectionRecords
from daibiao.text.documents.paper import Paper
from daibiao.text.documents.printed_form import PrintedForm
from daibiao.text.documents.printed_register import PrintedRegister as Roll

BuiltPaper = Paper | Roll | tuple[PrintedForm, ...]


@dataclass(frozen=True, kw_only=True)
class PaperContext:
    """The election, issue date and serial number for which a notice or form is built.

    `contest` narrows the document to one district.
    """

    records: ElectionRecords
    on: date
    number: int | None = None
    contest: Contest | None = None

    @property
    def election(self) -> Election:
        return self.records.election

    @property
    def town(self) -> str:
        return str(self.election.township)

    @property
    def county(self) -> str:
        return str(self.election.township.county or "县")

    @property
    def kind(self) -> str:
        """The word for the kind of township: 镇 (town) or 乡 (rural township)."""
        return "镇" if self.election.township.kind == TownshipKind.TOWN else "乡"

    @property
    def is_of_the_county(self) -> bool:
        return self.election.level == Level.COUNTY

    @property
    def place(self) -> str:
        """The name of the county or town whose deputies are elected."""
        return self.county if self.is_of_the_county else self.town

    @property
    def committee(self) -> str:
        """The name of the election committee, which each level has separately (选举法 9)."""
        return f"{self.place}选举委员会"

    @property
    def presidium(self) -> str:
        """The name of the body that confirms the deputies (选举法 47).

        That is a county's standing committee, or a township's presidium.
        """
        return f"{self.place}人民代表大会{self.confirmer}"

    @property
    def confirmer(self) -> str:
        return "常务委员会" if self.is_of_the_county else "主席团"

    @property
    def congress(self) -> str:
        """The full name of the congress whose deputies are elected, with its term."""
        return f"{self.place}第{in_chinese(self.election.term)}届人民代表大会"

    @property
    def voting_days(self) -> tuple[date, date]:
        return self.election.day, self.records.last_day

    @property
    def contests(self) -> list[Contest]:
        return [self.contest] if self.contest else self.records.contests

    def decided(self, code: str) -> str:
        """Return the wording of a provincial setting, or "" if it is unset."""
        number = self.records.number(code)
        return "" if number is None else BY_CODE[code].in_words(number)


class PaperScope(StrEnum):
    """Whether a notice or form covers the whole election or one district."""

    ELECTION = "election"
    DISTRICT = "district"  # one after the other, or all in one file


@dataclass(frozen=True, kw_only=True)
class PaperTemplate:
    """The declaration of one election notice or form, with the function that builds it.

    `number` is its position among the notices, or among the forms. A notice that completes a
    calendar step has that step's `code`. `is_text` means that users may reword its paragraphs.
    """

    code: str
    number: int
    name: str
    make: Callable[[PaperContext], BuiltPaper]
    is_notice: bool = False
    issuer: Issuer = Issuer.COMMITTEE
    scope: PaperScope = PaperScope.ELECTION
    is_text: bool = False
