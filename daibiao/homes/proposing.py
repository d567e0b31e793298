"""Propose an equipment standard from the town's equipment register."""

from __future__ import annotations

from django.db.models import Count

from daibiao.homes.kinds.equipment import Equipment
from daibiao.homes.kinds.standards import Evidence, StandardItem
from daibiao.homes.queries import standards_for
from daibiao.places.models import Township
from daibiao.registers.standing import Standing

NEARLY_ALL = 0.9  # what fewer homes have is their own, and no standard


def proposed_items(township: Township) -> list[str]:
    """Return the items that nearly all homes have, or [] if a standard requires equipment."""
    demanded = StandardItem.objects.filter(
        standard__in=standards_for(township), evidence=Evidence.EQUIPMENT, required=True
    )
    if demanded.exists():
        return []
    things = list(
        Equipment.objects.filter(home__township=township, standing=Standing.CONFIRMED)
        .values("item")
        .annotate(homes=Count("home", distinct=True))
        .order_by("-homes", "item")
    )
    most = things[0]["homes"] if things else 0
    return [thing["item"] for thing in things if thing["homes"] >= NEARLY_ALL * most]
