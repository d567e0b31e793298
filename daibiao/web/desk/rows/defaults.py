"""What a new form holds before anybody types: today, the last home, the last row if asked."""

from __future__ import annotations

from collections.abc import Mapping

from django.utils import timezone

from daibiao.entries.blanks import Blank, How, blanks_of, links_of
from daibiao.entries.book_row import BookRow, book_row_of, fresh
from daibiao.entries.known import Known
from daibiao.entries.showing import texts_of
from daibiao.exports.showing import spelled
from daibiao.places.models import HomeState

# which choices go on unchanged when many rows are entered one after the other
GOES_ON = frozenset({"channel", "presence", "form", "event__place"})
GOES_ON_HOWS = frozenset({How.HOME, How.EVENT})
OF_ONE_DAY_ONLY = frozenset({How.NUMBER, How.ITEMS})
HABITS: dict[str, dict[str, str]] = {"deputies": {"level": "township"}, "visits": {"form": "home"}}


def usual(slug: str, known: Known) -> dict[str, str]:
    """Today, the home used last, the table's own defaults."""
    return _usual(slug, known, _texts_of_last(newest(slug, known), known))


def _texts_of_last(last: BookRow | None, known: Known) -> dict[str, str]:
    return texts_of(last, known) if last is not None else {}


def _usual(slug: str, known: Known, last_texts: dict[str, str]) -> dict[str, str]:
    entry = fresh(slug, known.township, known.year)
    texts = texts_of(entry, known) | HABITS.get(slug, {}) | dict(_today(entry))
    if _follows_village(slug):
        return texts
    return texts | {
        b.name: last_texts[b.name] for b in blanks_of(slug) if _is_last_home(b, last_texts)
    }


def _is_last_home(blank: Blank, last_texts: dict[str, str]) -> bool:
    return blank.how is How.HOME and blank.name in last_texts


def _follows_village(slug: str) -> bool:
    """Whether the book names a village and a home: then the home follows from the village."""
    return {"village", "home"} <= {blank.name for blank in blanks_of(slug)}


def with_home(texts: Mapping[str, str], slug: str, known: Known) -> Mapping[str, str]:
    """The home of the village that was typed, where nobody typed another."""
    village = texts.get("village", "").strip()
    if not _follows_village(slug) or not village or texts.get("home", "").strip():
        return texts
    homes = [home for home in known.homes if str(home.village or "") == village]
    open_ones = [home.name for home in homes if home.state != HomeState.CLOSED]
    return {**texts, "home": open_ones[0]} if len(open_ones) == 1 else texts


def _today(entry: BookRow) -> list[tuple[str, str]]:
    today = timezone.localdate()
    day = entry.register.day
    mine = {blank.name for blank in blanks_of(entry.slug)}
    return [(day, spelled(today))] if day in mine else []


def newest(slug: str, known: Known) -> BookRow | None:
    """The row of the book that was written last."""
    book = fresh(slug, known.township, known.year).register
    mine = book.model._default_manager.filter(**{book.township: known.township})
    row = mine.select_related(*links_of(slug)).order_by("-pk").first()
    return book_row_of(slug, row, known.township, known.year) if row else None


def like(slug: str, known: Known) -> dict[str, str]:
    """照上一条填: the last row without its day, its numbers and its personal data."""
    last_texts = _texts_of_last(newest(slug, known), known)
    kept = {b.name: last_texts[b.name] for b in blanks_of(slug) if last_texts and _stays(b)}
    return _usual(slug, known, last_texts) | kept


def _stays(blank: Blank) -> bool:
    one_day = blank.how in OF_ONE_DAY_ONLY or blank.how is How.DAY
    return not (one_day or blank.column.restricted or blank.name.endswith("remark"))


def after(last: BookRow, known: Known) -> dict[str, str]:
    """What a next row begins with: day, home, event and way of the last one, else the usual."""
    last_texts = texts_of(last, known)
    day = last.register.day
    kept = {
        b.name: last_texts[b.name]
        for b in blanks_of(last.slug)
        if b.name == day or b.name in GOES_ON or b.how in GOES_ON_HOWS
    }
    if _follows_village(last.slug):
        kept.pop("home", None)
    return _usual(last.slug, known, last_texts) | kept
