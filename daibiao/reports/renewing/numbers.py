"""The numbers of a past report: the figure of each, and what is written in its place."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from daibiao.prose.document import parse
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.binding.bind import bind
from daibiao.reports.binding.comparisons import comparison_problem, past_report_value
from daibiao.reports.fitting.bound import Binding
from daibiao.reports.fitting.reasons import Evidence, Reason
from daibiao.reports.renewing.doubted import doubted
from daibiao.reports.renewing.edits import UNCHECKED, Edit
from daibiao.reports.renewing.either import one_of_two
from daibiao.reports.renewing.one_session import of_one_session
from daibiao.reports.renewing.said_again import said_again
from daibiao.reports.renewing.settled import Settled, as_settled
from daibiao.reports.renewing.standing_rules import is_a_rule
from daibiao.reports.renewing.tables.numbers import with_cells
from daibiao.reports.renewing.wanted import Wanted
from daibiao.reports.values import FigureValue, of_an_empty_book, words_of
from daibiao.reports.weighing.verdict import weighed

_ONE_MONTH = re.compile(r"@in=\d{1,2}(?![\d-])")


def bindings_of(template: str, wanted: Wanted, settled: Settled) -> tuple[Binding, ...]:
    """Each number with its figure: as people settled it, else as its words are read."""
    heard = wanted.hears(template)
    slots = parse(heard).slots
    read = weighed(heard, with_cells(heard, bind(heard, slots, wanted.names), wanted.names))
    read = (*of_one_session(template, read, wanted),)
    believed = [*_believed(template, as_settled(template, read, settled), wanted)]
    asked = [b for b in believed if b.figure or not is_a_rule(template, b.slot)]
    return (*asked, *said_again(template, believed))


def _believed(template: str, bindings: Sequence[Binding], wanted: Wanted) -> Iterator[Binding]:
    doubts = {**doubted(template, bindings, wanted), **_lacking_a_part(bindings, wanted)}
    for binding in bindings:
        why = doubts.get(binding.slot.start)
        beside = tuple(filter(None, (binding.figure, *binding.beside)))
        yield (
            binding.rejected(Evidence(Reason.AGAINST_REGISTERS, why), beside=beside)
            if why
            else binding
        )


def _lacking_a_part(bindings: Sequence[Binding], wanted: Wanted) -> dict[int, str]:
    """Sums of rows of which one stays open."""
    values = (wanted.values.get(binding.figure or "") for binding in bindings)
    empty = {counted.code for counted in values if counted and _has_no_rows(counted)}
    sums = (b for b in bindings if "+" in (b.figure or "") and b.figure not in empty)
    why = "加在一起的数里有一个还空着，请先核对那个数"
    return {b.slot.start: why for b in sums if empty & {*(b.figure or "").split("+")}}


def number_edit(binding: Binding, wanted: Wanted) -> Edit:
    """The number as it is counted now, or the old one marked, with the reason."""
    slot = binding.slot
    if last_years_text := past_report_value(binding, wanted.values):
        return Edit(start=slot.start, end=slot.end, text=last_years_text)
    counted, held = wanted.values.get(binding.figure or ""), why_held(binding, wanted)
    words = words_of(slot, counted, binding.per) if counted and not held else None
    if counted and words is not None:
        return Edit(
            start=slot.start, end=slot.end, text=words, figure=counted.code, per=binding.per
        )
    text = slot.text if slot.is_placeholder else slot.text + UNCHECKED
    return Edit(start=slot.start, end=slot.end, text=text, is_open=True, why=binding.why or held)


def why_held(binding: Binding, wanted: Wanted) -> str:
    """Why the value of its figure is not written; empty where it is."""
    counted = wanted.values.get(binding.figure or "")
    held = (
        comparison_problem(binding, wanted.values)
        or _of_several_sessions(binding.slot, counted, wanted)
        or one_of_two(binding, wanted.values)
        or of_an_empty_book(counted, wanted.values)
        or (counted.unfilled if counted else "")
    )
    if held or (counted and counted.value is not None and not _has_no_rows(counted)):
        return held
    if counted and counted.value == 0:
        return f"台账里还没有登记{counted.name}；确实没有的，写上0"
    return f"{counted.name if counted else binding.figure}没有数：分母为零或还没有登记"


def _of_several_sessions(slot: Slot, counted: FigureValue | None, wanted: Wanted) -> str:
    """Why people due cannot be filled in: 应到代表58名 is of one session, of several held."""
    if counted is None or counted.unit != "人次" or slot.unit not in {"名", "位"}:
        return ""
    held = wanted.values.get("sessions.held")
    is_one = (held is not None and held.value == 1) or bool(_ONE_MONTH.search(counted.code))
    is_of_a_session = counted.code.startswith("sessions.")
    return "本年开了几次人代会，请写明是哪一次的人数" if is_of_a_session and not is_one else ""


def _has_no_rows(counted: FigureValue) -> bool:
    """Whether a part counts nothing: its name is more often written otherwise than truly at 0."""
    return "@" in counted.code and not counted.value
