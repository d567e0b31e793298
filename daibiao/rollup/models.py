"""Models of towns' submissions to the county, and of the county's notices to them."""

from __future__ import annotations

from daibiao.rollup.kinds.circulars import Circular, Receipt
from daibiao.rollup.kinds.enclosures import Enclosure, Returned
from daibiao.rollup.kinds.files import HandedUp, Sender, TakenIn, TownKey

__all__ = [
    "Circular",
    "Enclosure",
    "HandedUp",
    "Receipt",
    "Returned",
    "Sender",
    "TakenIn",
    "TownKey",
]
