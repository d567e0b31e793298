"""Whether a row like the one being typed is registered already: a hint, never a refusal."""

from __future__ import annotations

from typing import Any

from daibiao.catalogue import BY_SLUG
from daibiao.entries.actions import SentForm
from daibiao.entries.blanks import Blank, How, blanks_of
from daibiao.entries.cleaning import Typed, clean
from daibiao.entries.known import Known
from daibiao.matters.similarity import SimilarityQuery
from daibiao.places.models import Village
from daibiao.reading.values import first_of
from daibiao.registers.standing import Standing

WHO_AND_WHERE = frozenset({How.PERSON, How.VILLAGE, How.HOME})
TEXT_FIELD_BY_REGISTER = {"opinions": "content", "suggestions": "title"}
SHORTEST = 4  # characters: 路灯不亮 is a matter
DISPUTES = "disputes"  # called by its village alone: two of one village on one day are usual


def alike_of(form: SentForm, known: Known) -> Any:
    """The newest row of the same day, title, person and place; None where there is none.

    One query, and none at all before the day and the title are typed.
    """
    asked = _asked(form, known)
    if not asked:
        return None
    book = BY_SLUG[form.slug]
    mine = book.model._default_manager.filter(**asked, **{book.township: known.township})
    return mine.exclude(**{book.standing: Standing.VOID}).order_by("-pk").first()


def matter_of_form(form: SentForm, known: Known) -> SimilarityQuery | None:
    """What is being typed, to be compared with what others said; None for other books."""
    field = TEXT_FIELD_BY_REGISTER.get(form.slug)
    text = form.texts.get(field, "").strip() if field else ""
    if len(text) < SHORTEST:
        return None
    wanted = {name: form.texts.get(name, "") for name in ("village",)}
    village = clean(form.slug, wanted, known, form.today).values.get("village")
    villages = frozenset({village.pk}) if isinstance(village, Village) else frozenset()
    return SimilarityQuery(township=known.township.pk, text=text, villages=villages)


def _asked(form: SentForm, known: Known) -> dict[str, Any]:
    book = BY_SLUG[form.slug]
    typed = clean(form.slug, form.texts, known, form.today)
    every_value = {b.name: _value(b, typed) for b in blanks_of(form.slug) if _tells(b, book.day)}
    every_value |= {b.name: _value(b, typed) for b in blanks_of(form.slug) if _names(b, book.title)}
    values = {name: value for name, value in every_value.items() if value not in (None, "", ())}
    titled = any(_names(b, book.title) and b.name in values for b in blanks_of(form.slug))
    dated = not book.day or book.day in values
    return values if titled and dated and form.slug != DISPUTES else {}


def _tells(blank: Blank, day: str) -> bool:
    return not blank.together and (blank.name == day or blank.how in WHO_AND_WHERE)


def _names(blank: Blank, title: str) -> bool:
    """`deputy__name` is said by the blank `deputy`."""
    return not blank.together and blank.name in {title, title.rpartition("__")[0]}


def _value(blank: Blank, typed: Typed) -> Any:
    value: Any = typed.values.get(blank.name)
    if blank.how is How.DAY:
        return first_of(value)
    # a handling unit that is not registered yet is like none that is
    return None if getattr(value, "pk", value) is None else value
