"""The result of reading one number or blank of a text: the statistic it states, or candidates."""

from dataclasses import dataclass, replace

from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.reader.selection import RowSelection
from daibiao.text.prose.quantities.slots import Slot


def register_of(code: str | None) -> str:
    return (code or "").partition(".")[0]


def link_to(code: str) -> Link:
    return Link(LinkAuthor.PROGRAM, (Operand(code),))


@dataclass(frozen=True, kw_only=True)
class NumberBinding:
    """One number or blank of a text (`slot`), with the code of the statistic that it states.

    `figure` is that code, or None if it is not certain. `offers` are the candidates, best first,
    and begin with the certain statistic if there is one. The first is highlighted if `is_likely`,
    and is a mere fallback unless `may_be_recorded`. `why` is the reason not to fill the value in,
    and `selection` limits the records counted. `is_chosen` means that a person chose the statistic
    earlier, and `is_cell` that it was read from table headings. `also_true` are other statistics
    that the same words may mean; with `is_either` they are equally likely. `compared_slot` is the
    number with which a comparison is made, and `per` a 万 that only the column's heading states.
    `words` is the text of the clause.
    """

    slot: Slot
    figure: str | None
    offers: tuple[Link, ...] = ()
    is_likely: bool = False
    may_be_recorded: bool = True
    why: str = ""
    selection: RowSelection = RowSelection()  # noqa: RUF009 - it is immutable
    is_chosen: bool = False
    is_cell: bool = False
    also_true: tuple[str, ...] = ()
    is_either: bool = False
    compared_slot: Slot | None = None
    per: str = ""
    words: str = ""

    @property
    def code(self) -> str:
        """The code of the statistic that the number states, or "" if none is certain."""
        return self.figure or ""

    @property
    def codes(self) -> tuple[str, ...]:
        """The certain statistic's code, then those of the candidates, without repeats."""
        offered = (link.operands[0].key for link in self.offers if not link.formula)
        return tuple(dict.fromkeys(filter(None, (self.figure, *offered))))

    @property
    def best(self) -> str:
        """The certain statistic's code, or else the first candidate's; "" if there is none."""
        return "".join(self.codes[:1])

    @property
    def alternatives(self) -> tuple[str, ...]:
        return self.codes[1:] if self.figure else self.codes

    @property
    def is_bare_cell(self) -> bool:
        """Whether the number is a table cell without a measure word."""
        return self.is_cell and not self.slot.unit

    def rejected(self, why: str) -> NumberBinding:
        """Return a copy with its statistic demoted to the first suggestion, because of `why`."""
        offers = tuple(dict.fromkeys((*map(link_to, self.codes[:1]), *self.offers)))
        return replace(self, figure=None, offers=offers, is_likely=False, why=why)
