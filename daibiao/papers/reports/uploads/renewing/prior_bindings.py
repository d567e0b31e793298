"""Bindings that users made when a past report was written here.

A figure stays bound however its words would be read. A typed number is asked for again, since the
user saw the registers' figure and did not take it.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace

from daibiao.figures.codes import AS
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.uploads.renewing.edits import UNCHECKED, TextEdit
from daibiao.papers.reports.uploads.renewing.names import HOMES_FIGURE, TOWN_FIGURE, name_edits
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import factor_of
from daibiao.text.prose.quantities.blanks import NameBlank
from daibiao.text.prose.quantities.slots import Slot

TYPED = "上次是人工填报的，请核对今年的数"
NO_LIST = "这段时间台账里没有可填的名称或日期"
NONE_LISTED = "（无）"
NOT_VERIFIABLE = "写的是全部都做到了，台账里对不出来，请核对"
_OF_ALL = re.compile(r"[^，。；、\d\n]{0,8}(?:全部|均|都)")


@dataclass(frozen=True)
class ChosenFigure:
    """The figure that stood at `start:end`, divided by `per` (万, 亿)."""

    start: int
    end: int
    code: str
    per: str

    def moved(self, by: int) -> ChosenFigure:
        return replace(self, start=self.start + by, end=self.end + by)

    @property
    def is_number(self) -> bool:
        return self.code not in {TOWN_FIGURE, HOMES_FIGURE} and AS not in self.code


@dataclass(frozen=True, kw_only=True)
class PriorBindings:
    """The figures (`chosen`) that users linked in a past report's ranges (`stretches`).

    `times` are its date edits. With `is_of_another_time` the events are past even within the same
    year, as last quarter's are.
    """

    stretches: tuple[tuple[int, int], ...] = ()
    chosen: tuple[ChosenFigure, ...] = ()
    times: tuple[TextEdit, ...] = ()
    is_of_another_time: bool = False

    def moved(self, map_offset: Callable[[int], int]) -> PriorBindings:
        """Return a copy with every offset mapped."""
        return replace(
            self,
            stretches=tuple((map_offset(start), map_offset(end)) for start, end in self.stretches),
            chosen=tuple(
                replace(c, start=map_offset(c.start), end=map_offset(c.end)) for c in self.chosen
            ),
            times=tuple(
                replace(e, start=map_offset(e.start), end=map_offset(e.end)) for e in self.times
            ),
        )

    def covers(self, slot: Slot) -> bool:
        return any(start <= slot.start < end for start, end in self.stretches)


NO_PRIOR_BINDINGS = PriorBindings()


def apply_prior_bindings(
    text: str, inferred: Iterable[NumberBinding], settled: PriorBindings
) -> list[NumberBinding]:
    """Return the numbers with users' earlier figure choices in place of the inferred ones."""
    unmatched = {chosen.start: chosen for chosen in settled.chosen if chosen.is_number}
    bindings = []
    for binding in inferred:
        slot = binding.slot
        touched = [c for c in settled.chosen if c.start < slot.end and slot.start < c.end]
        if not touched:
            is_typed = settled.covers(slot) and not slot.is_placeholder
            bindings.append(_reject_typed(binding) if is_typed else binding)
        elif (
            len(touched) == 1 and slot.start in unmatched and _is_its_number(text, touched[0], slot)
        ):
            bindings.append(_rebind(text, binding, unmatched.pop(slot.start)))
    alone = (_prior_binding(_slot(text, chosen), chosen) for chosen in unmatched.values())
    return sorted([*bindings, *alone], key=lambda b: b.slot.start) if unmatched else bindings


def _is_its_number(text: str, chosen: ChosenFigure, slot: Slot) -> bool:
    """Whether the slot has no further digits after the chosen number, unlike 3至5名."""
    return not any(sign.isdigit() for sign in text[chosen.end : slot.end])


def _reject_typed(binding: NumberBinding) -> NumberBinding:
    return binding.rejected(TYPED) if binding.figure else binding


def _rebind(text: str, binding: NumberBinding, chosen: ChosenFigure) -> NumberBinding:
    """Return the number with its earlier figure, but unfilled if 全部 or 均 follows it.

    Last year's claim that all were done may no longer hold.
    """
    restored = replace(_prior_binding(binding.slot, chosen), words=binding.words)
    if binding.figure == chosen.code and not (chosen.per or binding.per):
        restored = replace(binding, is_chosen=True)
    return restored.rejected(NOT_VERIFIABLE) if _OF_ALL.match(text, binding.slot.end) else restored


def _prior_binding(slot: Slot, chosen: ChosenFigure) -> NumberBinding:
    per = chosen.per if factor_of(slot) == 1 else ""
    return NumberBinding(slot=slot, figure=chosen.code, is_chosen=True, per=per)


def _slot(text: str, chosen: ChosenFigure) -> Slot:
    """Return a slot for a linked number without a measure word, as in a cell or a chart."""
    per = chosen.per if text.startswith(chosen.per, chosen.end) else ""
    number = text[chosen.start : chosen.end]
    return Slot(
        start=chosen.start,
        end=chosen.end + len(per),
        text=number + per,
        value=float(number),
        approx=False,
        unit=per,
        counted="",
        is_placeholder=False,
        verb="",
    )


def word_edits(text: str, settled: PriorBindings, context: ReportContext) -> Iterator[TextEdit]:
    """Yield edits that update the names, lists and dates taken from the registers."""
    yield from settled.times
    for chosen in (chosen for chosen in settled.chosen if not chosen.is_number):
        start, end, code = chosen.start, chosen.end, chosen.code
        words = context.known.town if code == TOWN_FIGURE else context.lists.get(code, NONE_LISTED)
        if code == HOMES_FIGURE and context.known.homes:
            homes = NameBlank(start=start, end=end, text=text[start:end], kind="home_names")
            yield from name_edits(text, [homes], context.known)
        elif words == NONE_LISTED:
            old = text[start:end] + UNCHECKED
            yield TextEdit(start=start, end=end, text=old, is_open=True, why=NO_LIST)
        else:
            yield TextEdit(start=start, end=end, text=words, figure=code)
