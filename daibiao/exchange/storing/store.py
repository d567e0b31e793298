"""Compares drafts with the rows that are already there: added, changed or the same."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from functools import cache
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Field, ForeignKey, Model, TextField

from daibiao.catalogue import REGISTERS
from daibiao.events.models import Event
from daibiao.exchange.drafting.context import ImportContext
from daibiao.exchange.drafting.corrections import correction_key
from daibiao.exchange.drafting.drafts import Draft, Source
from daibiao.exchange.drafting.keys import LOOKED_UP, identity_of, keys_in
from daibiao.exchange.drafting.similarity import are_distinct
from daibiao.exchange.models import Did
from daibiao.exchange.storing.belongings import differences
from daibiao.matters.models import Opinion, Suggestion
from daibiao.places.models import District
from daibiao.reading.known.spelling import plain
from daibiao.registers.checking import check, check_all
from daibiao.registers.listed import register_of
from daibiao.registers.right import must_all_be_possible, must_be_possible, must_fit_lists

PATHS: dict[type[Model], str] = {register.model: register.township for register in REGISTERS}
OTHER_PATHS = {
    "Attendance": "event__township",
    "GroupRole": "group__township",
    "Pairing": "household__township",
    "IncomeSurvey": "household__township",
}
# columns of a row that are put away where somebody asked for secrecy, and where they stand then
HIDDEN: dict[type[Model], dict[str, str]] = {
    Opinion: {"speaker": "hidden_speaker", "phone": "hidden_phone"}
}
ALWAYS_COMPARED = ("standing", "month_only")
DIGITS = re.compile(r"\d+")
STOPS = " 。；;，,、"


def township_path(table: type[Model]) -> str:
    """The lookup path from a table to its township."""
    return OTHER_PATHS.get(table.__name__) or PATHS.get(table, "township")


class Store:
    """What is stored for one township, and what this import has already told."""

    def __init__(self, context: ImportContext) -> None:
        self._context = context
        self._stored: dict[type[Model], dict[int, int]] = {}
        self._told: dict[type[Model], dict[int, Source]] = defaultdict(dict)
        self._matched: dict[type[Model], set[int]] = defaultdict(set)
        self._namesakes: dict[tuple[type[Model], int], list[int]] = defaultdict(list)

    def settle(self, drafts: Iterable[Draft]) -> None:
        """Say of each draft whether it adds, changes, or repeats; nothing is written."""
        groups: dict[type[Model], list[Draft]] = defaultdict(list)
        for draft in drafts:
            groups[type(draft.row)].append(draft)
        for table, group in groups.items():
            if table not in LOOKED_UP:
                self._look_up(table, group)
            new = [d for d in group if d.known is None and d.twin is None and not d.parts]
            right = _are_right(new)
            if not (right and all(draft.right for draft in group)):
                self._settle_each(table, group, right=right)

    def _settle_each(self, table: type[Model], group: list[Draft], *, right: bool) -> None:
        """``right``: nothing is wrong with the new ones."""
        for draft in group:
            self._compare(draft)
            is_new = draft.known is None and not draft.parts
            if draft.did is not Did.SAME and not (is_new and right):
                self._checked(draft)
        same = [d for d in group if d.did is Did.SAME and d.known is not None and d.known.pk]
        for difference in differences(table, same):
            if difference:
                difference.draft.did = Did.CHANGED

    def _look_up(self, table: type[Model], group: list[Draft]) -> None:
        stored, told = self._stored_keys(table), self._told[table]
        waiting: dict[int, list[Draft]] = defaultdict(list)
        new: list[Draft] = []
        for draft in (draft for draft in group if draft.known is None):
            hashed = hash(draft.key)
            if hashed in told:
                draft.twin, draft.did = told[hashed], Did.SAME
                continue
            told[hashed] = draft.source
            if hashed in stored:
                waiting[stored[hashed]].append(draft)
                self._matched[table].add(stored[hashed])
            else:
                new.append(draft)
        for draft in new if self._context.corrections else ():
            pk = self._context.corrections.get(correction_key(draft.row, draft.source))
            if pk is not None and pk not in self._matched[table]:
                self._matched[table].add(pk)
                waiting[pk].append(draft)
        self._load_known(table, waiting)

    def _load_known(self, table: type[Model], waiting: dict[int, list[Draft]]) -> None:
        """Set `known` on drafts, given by the primary key of the record they matched."""
        for row in table._default_manager.filter(pk__in=list(waiting)):
            for draft in waiting[row.pk]:
                draft.known = row
                if are_distinct(table, vars(row), vars(draft.row)):
                    draft.known = self._namesake(draft)

    def _namesake(self, draft: Draft) -> Model | None:
        """Return the draft's own record among the stored ones that share its identity."""
        table = type(draft.row)
        rows = table._default_manager.filter(pk__in=self._namesakes[table, hash(draft.key)])
        return next((r for r in rows if not are_distinct(table, vars(r), vars(draft.row))), None)

    def _stored_keys(self, table: type[Model]) -> dict[int, int]:
        if table not in self._stored:
            mine = {township_path(table): self._context.township}
            rows = table._default_manager.filter(**mine).order_by()
            values = rows.values_list("pk", *identity_of(table)).iterator(5000)
            stored = self._stored[table] = {}
            for mark, pk in keys_in(table, values):
                if mark in stored:
                    self._namesakes[table, mark].append(stored[mark])
                stored[mark] = pk
            if table in HIDDEN:
                # who asked for secrecy stood in the books that were kept before
                names = [HIDDEN[table].get(name, name) for name in identity_of(table)]
                secret = rows.filter(secret=True).values_list("pk", *names)
                self._stored[table] |= dict(keys_in(table, secret))
        return self._stored[table]

    def _compare(self, draft: Draft) -> None:
        if draft.twin is not None:
            return
        if draft.known is None:
            draft.did = Did.ADDED
        elif _is_another_district(draft):
            draft.did, draft.wrong_field = Did.CHANGED, "number"
            draft.wrong = "此编号已用于其他村的选区，请改用新编号，或在选区台账中修改原记录"
        else:
            draft.did = Did.CHANGED if self._overlay(draft, draft.known) else Did.SAME
            if draft.known.pk is None:
                draft.did = Did.SAME

    def _overlay(self, draft: Draft, known: Model) -> bool:
        """Put what the draft says over the known row; remember what stood there."""
        for field in known._meta.concrete_fields:
            if field.primary_key or field.name == "township" or _is_hidden(field, known):
                continue
            new, old = self._said(draft.row, field), self._said(known, field)
            if new != old and _prevails(field, new, old, fills=draft.fills):
                draft.before[field.attname] = field.value_from_object(known)
                setattr(known, field.name, getattr(draft.row, field.name))
        return bool(draft.before)

    def _said(self, row: Model, field: Field[Any, Any]) -> Any:
        if not isinstance(field, ForeignKey):
            return getattr(row, field.attname)
        if field.is_cached(row):
            return self._context.uid(getattr(row, field.name))
        return getattr(row, field.attname)

    @staticmethod
    def _checked(draft: Draft) -> None:
        try:
            check(draft.target)
            must_be_possible(draft.target, draft.before)
            if draft.parts:
                lines = {name: len(parts) for name, parts in draft.parts.items()}
                must_fit_lists(draft.target, lines)
        except ValidationError as error:
            draft.wrong = "；".join(error.messages)
            draft.wrong_field = next(iter(getattr(error, "error_dict", {})), "")


def _are_right(new: Sequence[Draft]) -> bool:
    """Whether nothing is wrong with any new row of one table; else each is asked."""
    rows, asked = [draft.row for draft in new], all(draft.asked for draft in new)
    try:
        if rows:
            check_all(rows)
            if not asked:
                must_all_be_possible(rows)
    except ValidationError:
        return False
    for draft in new:
        draft.right = not draft.grows and (asked or not _is_derived(type(draft.row)))
    return True


@cache
def _is_derived(table: type[Model]) -> bool:
    """Whether columns of its rows follow from others when it is written."""
    register = register_of(table)
    return register is not None and register.derive is not None


def _is_another_district(draft: Draft) -> bool:
    """Return whether the draft reuses the number of a stored district for other villages.

    Numbers are unique, so such a row can neither be added nor be taken for a correction.
    """
    known, row = draft.known, draft.row
    if not (isinstance(known, District) and isinstance(row, District) and known.pk):
        return False
    old, new = set(known.villages.all()), set(draft.many.get("villages") or ())
    sizes = [(known.population, row.population), (known.voters, row.voters)]
    same_size = any(was and was == now for was, now in sizes)
    return bool(old and new) and old.isdisjoint(new) and not same_size


def _is_hidden(field: Field[Any, Any], known: Model) -> bool:
    """Whether a row keeps that to itself: no book brings it back into the open."""
    return field.name in HIDDEN.get(type(known), ()) and getattr(known, "secret", False)


def _prevails(field: Field[Any, Any], new: Any, old: Any, *, fills: bool) -> bool:
    """Whether what a line says takes the place of what is stored."""
    if silent(field, new) or _less_exact(field, new, old):
        return False
    return not fills or (field.name not in ALWAYS_COMPARED and silent(field, old))


def _less_exact(field: Field[Any, Any], new: Any, old: Any) -> bool:
    """1996-03 says nothing against 1996-03-10, 0007099 against 000-7099, 5 against 2025-05.

    Nor do words without the stop at their end, which a cell of several items loses.
    """
    if field.name == "birth":
        return str(old).startswith(str(new))
    if field.name == "number" and field.model is Suggestion:
        return [str(int(part)) for part in DIGITS.findall(str(old))][-1:] == [str(new)]
    if isinstance(field, TextField):
        return bool(new != old and str(old).rstrip(STOPS) == new)
    return "phone" in field.name and bool(old) and plain(str(old)) == plain(str(new))


def silent(field: Field[Any, Any], value: Any) -> bool:
    """Whether a value says nothing: empty, or only what stands there unless somebody says more."""
    if field.name in ALWAYS_COMPARED or (field.model is Event and field.name == "ended_on"):
        return False
    return value in (None, "") or (field.has_default() and value == field.get_default())
