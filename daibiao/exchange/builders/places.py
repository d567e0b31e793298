"""G02 districts and G04 homes, which other lines look up."""

from __future__ import annotations

from daibiao.exchange.builders.common import ResolvedLine, build_row, field_values
from daibiao.exchange.drafting.drafts import Draft
from daibiao.places.models import District, Home


def build_districts(resolved: ResolvedLine) -> list[Draft]:
    draft = resolved.draft(build_row(resolved, District))
    draft.many["villages"] = resolved.get("villages", ())
    resolved.context.elected.append((draft, resolved.get("elected", ())))
    return [draft]


def build_homes(resolved: ResolvedLine) -> list[Draft]:
    values = field_values(resolved, Home)
    resolved.context.has_homes = True
    villages = resolved.context.villages.named_in(values["name"])
    if len(villages) == 1:
        values.setdefault("village", villages[0])
    known = resolved.context.homes.named(values["name"])
    row = Home(township=resolved.context.township, standing=resolved.standing, **values)
    if known is not None:
        row.name = known.name
        return [resolved.draft(row, known)]
    if pk := resolved.corrected(row):
        return [resolved.draft(row, next(h for h in resolved.context.homes.all if h.pk == pk))]
    resolved.context.homes.add(row)
    return [resolved.draft(row)]
