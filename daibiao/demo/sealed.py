"""Demo submissions by USB stick: two from the story town, one from each offline town."""

from __future__ import annotations

from datetime import date

from daibiao.demo.days import book_year
from daibiao.demo.notices import without_network
from daibiao.demo.tale import Tale
from daibiao.lib.periods import Period
from daibiao.places.models import County, Township
from daibiao.places.queries import period_of
from daibiao.registers.author import Author
from daibiao.rollup.actions import HandingUp, accept_key, hand_up, send_back, take_in

HALF_A_YEAR = (6, 30)
CLERK = Author(name="马晓芸", townships=None)
OFFICER = Author(name="高敏", townships=None)
REMARKS = "上半年的培训和三月报的对不上，少了两场，请核对。"


def tell_sealed(tale: Tale, year: int) -> None:
    """Submit two packages. The county returns the first with a remark and keeps the second."""
    book = book_year(year)
    town, whole = tale.town, period_of(tale.town, book)
    if town.county is None:
        return
    half = date(book, *HALF_A_YEAR)
    if half >= whole.last:
        half = whole.first + (whole.last - whole.first) / 2
    for last in (half, whole.last):
        wish = HandingUp(year=book, period=Period(whole.first, last), with_rows=True)
        file = hand_up(township=town, wish=wish, by=CLERK)
        taken = take_in(county=town.county, data=bytes(file.content), by=OFFICER)
        if not taken.trusted:
            sender = taken.sender
            accept_key(sender=sender, heard=sender.fingerprint, by=OFFICER)
            send_back(taken=taken, remarks=REMARKS, by=OFFICER)


def tell_sticks(county: County, year: int) -> None:
    """Towns without network have each sent one; the county has still to compare the last key."""
    book = book_year(year)
    away = without_network(list(Township.objects.filter(county=county)))
    for town in away:
        wish = HandingUp(year=book, period=period_of(town, book), with_rows=False)
        file = hand_up(township=town, wish=wish, by=Author(name=f"{town.name}干事", townships=None))
        sender = take_in(county=county, data=bytes(file.content), by=OFFICER).sender
        if town != away[-1]:
            accept_key(sender=sender, heard=sender.fingerprint, by=OFFICER)
