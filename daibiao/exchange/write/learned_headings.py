"""Stores and loads a township's own mappings of headings."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from django.db import transaction

from daibiao.audit.actions import Note, note
from daibiao.exchange.detect.scoring.user_columns import index_by_heading
from daibiao.exchange.models import KnownHeading, KnownSheet
from daibiao.places.models import Township
from daibiao.reading.headings import Heading
from daibiao.reading.hints import LEFT_OUT, Hints, header_fingerprint
from daibiao.registers.author import Author


def hints_of(township: Township) -> Hints:
    headings = KnownHeading.objects.filter(township=township).values_list(
        "register", "words", "field"
    )
    sheets = KnownSheet.objects.filter(township=township).values_list("mark", "register")
    return Hints({(code, words): field for code, words, field in headings}, dict(sheets))


@transaction.atomic
def learn(
    *,
    township: Township,
    register: str,
    columns: Mapping[Heading, str],
    others: Iterable[Heading] = (),
    by: Author,
) -> None:
    """Remember the register and columns for tables with these headings.

    An empty field means that the column is ignored; `others` stay undecided. Raises NotAllowed.
    """
    by.must_write(township.pk)
    for words, field in index_by_heading(columns).items():
        _learn_heading(township, register, words, field)
    _learn_sheet(township, header_fingerprint([*columns, *others]), register, by)


@transaction.atomic
def leave_out(*, township: Township, headings: list[Heading], by: Author) -> None:
    """From now on a table with these headings is not read. Raises NotAllowed."""
    by.must_write(township.pk)
    _learn_sheet(township, header_fingerprint(headings), LEFT_OUT, by)


def _learn_heading(township: Township, register: str, words: str, field: str) -> None:
    KnownHeading.objects.update_or_create(
        township=township, register=register, words=words[:200], defaults={"field": field}
    )


def _learn_sheet(township: Township, mark: str, register: str, by: Author) -> None:
    known, _ = KnownSheet.objects.update_or_create(
        township=township, mark=mark, defaults={"register": register}
    )
    entry = Note(
        verb="learn",
        table=KnownSheet._meta.label,
        row=known.pk,
        township=township.pk,
        change={"register": register},
    )
    note(actor=by.user, actor_name=by.name, notes=[entry])
