"""Narrow each number of a paper on one session, deputy, group or home to that subject.

A number stays the town's only where its own clause begins with the town, and another's where it
names that one. What cannot be narrowed is open, and is offered no total of the town's.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from daibiao.figures.codes import (
    base_of,
    figure_of,
    filters_of,
    name_kind_of,
    of_subject,
    require_figure,
)
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.figures.subsets import AMONG, Among
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.narrowing.one_session import leaves_session

_OWNERS = frozenset({"person", "group", "home"})
_HOSTING = frozenset({"召开", "举办", "组织"})
_WHOSE = Evidence(Reason.INHERITED_OWNER, "没有说清是谁的数，请选定")
_SESSION_OR_YEAR = Evidence(Reason.INHERITED_OCCASION, "说的可能不是这次会议的数，请选定")
# A deputy's record and sheet count courses and inspections apart from the other activities.
_OF_A_DEPUTY = {"activities.held": "activities.own"}


def narrow_to_subject(bindings: Iterable[Binding], subject: Subject | None) -> Iterator[Binding]:
    """Yield the bindings, each with the figures of whomever its words are about."""
    for binding in bindings:
        yield binding if subject is None or _is_anothers(binding) else _narrowed(binding, subject)


def narrow_to_session(
    text: str, bindings: Iterable[Binding], session: Subject, title: str
) -> Iterator[Binding]:
    """Yield the bindings with the session's figures, or open where the text has left it."""
    for binding in bindings:
        narrowed = _with_figures_of(binding, session)
        is_unsure = narrowed.figure != binding.figure and (
            not narrowed.figure or leaves_session(text, binding.slot.start, title)
        )
        yield binding.rejected(_SESSION_OR_YEAR, (binding.code,)) if is_unsure else narrowed


def _is_anothers(binding: Binding) -> bool:
    claim = binding.claim
    if claim and not claim.is_own and not claim.names and "全镇" in claim.hints:
        return True
    kinds = _named_kinds(binding.code or next(iter(binding.alternatives), ""))
    return bool(kinds & _OWNERS) or ("village" in kinds and not (claim and claim.is_own))


def _named_kinds(code: str) -> set[str]:
    if not code or figure_of(code) is None:
        return set()
    whole = require_figure(base_of(code.partition("+")[0]))
    return {name_kind_of(whole, one.column) for one in filters_of(code)}


def _with_figures_of(binding: Binding, subject: Subject) -> Binding:
    def narrow(codes: Iterable[str]) -> tuple[str, ...]:
        return tuple(filter(None, (of_subject(_as_meant(one, subject), subject) for one in codes)))

    return replace(
        binding,
        figure=next(iter(narrow([binding.code])), None),
        alternatives=narrow(binding.alternatives),
        second_reading="".join(narrow([binding.second_reading])),
        wider=binding.wider and _narrowed(binding.wider, subject),
        session_parts=narrow(binding.session_parts),
        same_rows=narrow(binding.same_rows),
    )


def _narrowed(binding: Binding, subject: Subject) -> Binding:
    narrowed = _with_figures_of(binding, subject)
    if binding.figure and not narrowed.figure:
        why = f"这个数台账里只有全镇的，分不出{subject.kind.pronoun}的"
        objection = Evidence(Reason.OTHER_SUBJECT, why)
        return replace(narrowed.rejected(objection, ()), wider=None, session_parts=())
    if narrowed.figure and _may_be_the_towns(binding, subject):
        offered = (narrowed.code, *narrowed.alternatives)
        return replace(narrowed.rejected(_WHOSE, offered), wider=None, session_parts=())
    return narrowed


def _as_meant(code: str, subject: Subject) -> str:
    if subject.kind is SubjectKind.GROUP:  # all of its activities are a group's
        return code.replace(f"@{AMONG.field}={Among.GROUPS}", "")
    return _OF_A_DEPUTY.get(code, code) if subject.kind is SubjectKind.DEPUTY else code


def _may_be_the_towns(binding: Binding, subject: Subject) -> bool:
    """Whether its sentence has turned to the town, or to events that a deputy only attends."""
    claim = binding.claim
    if claim is None or binding.is_cell:
        return False
    is_host = binding.slot.verb in _HOSTING or bool(claim.meanings & _HOSTING)
    return not claim.is_own or (
        subject.kind is SubjectKind.DEPUTY and is_host and not claim.takes_part
    )
