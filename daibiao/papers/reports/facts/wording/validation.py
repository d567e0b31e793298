"""Validate the `RegisterWording` declarations, so that a mistake fails at load, not in a paper."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from django.db.models import Model

from daibiao.core.registers.register import Register
from daibiao.papers.reports.facts.citations import COUNT, NEWS, WHOLE
from daibiao.papers.reports.facts.details import DetailPrivacy
from daibiao.papers.reports.facts.patterns import parse, placeholders
from daibiao.papers.reports.facts.wording.declaration import RecordKind, RegisterWording
from daibiao.records.catalogue import BY_SLUG

_CITABLE_NAME = re.compile("[a-z_]+")
_SENT_UNASKED = frozenset({DetailPrivacy.VALUE, DetailPrivacy.PUBLIC_TITLE})


def collect_kinds(
    wordings: Sequence[RegisterWording], unregistered: Mapping[str, RecordKind]
) -> dict[str, RecordKind]:
    """Return all record kinds by name. Raises ValueError with each mistake in the declarations."""
    named = [pair for wording in wordings for pair in wording.resolved_kinds.items()]
    named += unregistered.items()
    kinds = dict(named)
    mistakes = [
        f"{name}: is declared twice"
        for names in ([wording.slug for wording in wordings], [name for name, _ in named])
        for name, times in Counter(names).items()
        if times > 1
    ]
    for wording in wordings:
        mistakes += (f"{wording.slug}: {mistake}" for mistake in _register_mistakes(wording))
    for name, kind in kinds.items():
        mistakes += (f"{name}: {mistake}" for mistake in _kind_mistakes(name, kind, kinds))
    if mistakes:
        raise ValueError("in papers/reports/facts/wording/:\n" + "\n".join(mistakes))
    return kinds


def _register_mistakes(wording: RegisterWording) -> Iterator[str]:
    if wording.slug not in BY_SLUG:
        yield "is no register"
    if wording.first_kind_holds_all and wording.worded_kinds != [*wording.kinds][:1]:
        yield "with first_kind_holds_all, the first kind needs a line and no other may have one"


def _kind_mistakes(name: str, kind: RecordKind, kinds: Mapping[str, RecordKind]) -> Iterator[str]:
    for cited in (name, *kind.details):
        if not _CITABLE_NAME.fullmatch(cited) or cited in {COUNT, WHOLE, NEWS}:
            yield f"{cited} cannot be a name in a citation"
    for detail in filter(None, (*kind.varied, *kind.identity, kind.field_detail)):
        if detail not in kind.details:
            yield f"has no detail {detail}"
    yield from (f"there is no kind {other}" for other in kind.open_as if other not in kinds)
    register = BY_SLUG.get(kind.register_slug) if kind.parent == "pk" else None
    if register:
        yield from _column_mistakes(kind, register)
    yield from _line_mistakes(kind, register)


def _column_mistakes(kind: RecordKind, register: Register) -> Iterator[str]:
    paths = [detail.path for detail in kind.details.values()]
    paths += (path.removeprefix("-") for path in (*kind.order, *kind.prefetched))
    if kind.line and kind.line.closing:
        paths.append(kind.line.closing.column)
    for path in dict.fromkeys(paths):
        if path and not _has_path(register.model, path):
            yield f"{register.model.__name__} has no column {path}"
    personal = {c.field for c in register.columns if c.restricted or c.is_personal}
    for name, detail in kind.details.items():
        if detail.path in personal and detail.privacy in _SENT_UNASKED:
            yield f"{name} would send the personal column {detail.path} to a model unasked"


def _has_path(model: type[Model], path: str) -> bool:
    name, _, rest = path.partition("__")
    if not rest:
        return hasattr(model, name)
    linked = next((f.related_model for f in model._meta.fields if f.name == name), None)
    return isinstance(linked, type) and _has_path(linked, rest)


def _line_mistakes(kind: RecordKind, register: Register | None) -> Iterator[str]:
    if kind.line is None:
        return
    if register is None:
        yield "only a register's own rows can have a line"
        return
    known = {*kind.details, "$place", "$county"}
    if register.day:
        known.add("when")
    if kind.line.status:
        known.add("status")
    for clause in (*kind.line.opening, *kind.line.ending):
        for name in placeholders(parse(clause)) if isinstance(clause, str) else ():
            if name.lstrip("?!") not in known:
                yield f"its line cannot fill {{{name}}}"
