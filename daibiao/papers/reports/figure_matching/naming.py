"""Name the figure of each number in a text, alike for filling, the editor and the check."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from daibiao.figures.codes import figure_of
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.papers.reports.figure_matching.confirmation import mark_guesses
from daibiao.papers.reports.figure_matching.matching.derived_numbers import bind_shares
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.narrowing.one_session import (
    name_sessions,
    without_months,
)
from daibiao.papers.reports.figure_matching.narrowing.passage import hold_to_passage
from daibiao.papers.reports.figure_matching.narrowing.sittings import Sitting
from daibiao.papers.reports.figure_matching.narrowing.subject import (
    narrow_to_session,
    narrow_to_subject,
)
from daibiao.papers.reports.figure_matching.narrowing.subsets import name_subsets
from daibiao.papers.reports.figure_matching.narrowing.townships import name_township_count
from daibiao.papers.reports.figure_matching.narrowing.training_hosts import name_hosts
from daibiao.papers.reports.figure_matching.tables.numbers import with_cells
from daibiao.text.prose.claims.frame import NO_FRAME, Frame
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import Names
from daibiao.text.prose.normalization.tidy import Tidied, tidy_text


@dataclass(frozen=True, kw_only=True)
class TownSetting:
    """What a text may name to narrow a figure: the town's places and people, and its sessions.

    `session_months` has the month of each session of the paper's period, which ends on `cut_off`.
    `normalize` rewrites a county's wording as a town's, without moving a character.
    A paper on one session, deputy, group or home has that `subject`, which its text calls by
    `subject_name` or as `frame` says.
    """

    names: Names = field(default_factory=dict)
    sittings: Sequence[Sitting] = ()
    session_months: Sequence[int] = ()
    cut_off: date = date.max
    normalize: Callable[[str], str] = str
    frame: Frame = NO_FRAME
    subject: Subject | None = None
    subject_name: str = ""


NO_TOWN = TownSetting()


def name_figures(text: str, town: TownSetting = NO_TOWN) -> tuple[Binding, ...]:
    """Return a binding for each number and blank: those of running text, then the bare cells.

    Offsets are those of `text`, however it is spaced. Nothing is counted here.
    """
    tidy = tidy_text(text)
    words = town.normalize(tidy.text)
    in_prose = bind_shares(words, bind(words, parse(words).slots, town.names, town.frame))
    bound = with_cells(words, in_prose, town.names, town.frame)
    if town.subject and town.subject.kind is SubjectKind.SESSION:
        in_parts = name_subsets(words, name_hosts(words, bound))
        named = narrow_to_session(words, in_parts, town.subject, town.subject_name)
    else:
        by_session = name_sessions(words, bound, town.sittings, town.session_months, town.cut_off)
        in_parts = name_subsets(words, name_hosts(words, [*by_session]))
        named = narrow_to_subject(in_parts, town.subject)
    named = map(without_months, named) if town.frame.years else named
    named = mark_guesses(words, hold_to_passage(words, named))
    # A fixed phrase of the county's, for which the classifier has no label.
    named = name_township_count(tidy.text, named) if town.normalize is not str else named
    return tuple(named if tidy.is_as_given else (_as_given(one, tidy) for one in named))


def codes_to_count(bindings: Iterable[Binding]) -> Iterator[str]:
    """Yield every figure that the bindings name or offer, with the two parts of each rate."""
    for binding in bindings:
        yield from binding.alternatives
        yield from filter(None, (*binding.session_parts, *binding.same_rows, binding.also_true))
        for figure in filter(None, map(figure_of, (binding.code, binding.second_reading))):
            yield from filter(None, (figure.code, figure.numerator, figure.denominator))
        if binding.wider:
            yield from codes_to_count([binding.wider])


def _as_given(binding: Binding, tidy: Tidied) -> Binding:
    start, end = tidy.back(binding.slot.start, binding.slot.end)
    slot = replace(binding.slot, start=start, end=end, text=tidy.given[start:end])
    return replace(binding, slot=slot)
