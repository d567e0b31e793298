"""Keep residents' names out of papers, also where a clerk typed one into a title or a note."""

from __future__ import annotations

import re
from itertools import chain

from django.db.models import QuerySet

from daibiao.catalogue import REGISTERS
from daibiao.lib.surnames import SURNAMES
from daibiao.people.models import Person
from daibiao.places.models import Township, Village
from daibiao.registers.columns import Kind
from daibiao.reports.stories.anonymizing import named_residents

NAME_LENGTHS = range(2, 5)
_SEPARATORS = re.compile("[^\u4e00-\u9fff]+|[与等]")
_NOT_A_PERSON = re.compile("(?:村|镇|乡|站|所|院|校|社|组|村民|群众|居民|农户|代表|公司)$")


class ResidentNames:
    """The names in the registers' restricted name columns, without those of deputies."""

    def __init__(self, towns: QuerySet[Township]) -> None:
        cells = (
            cell
            for register in REGISTERS
            for column in register.columns
            if column.restricted and column.kind is Kind.NAMES
            for cell in register.model._default_manager.filter(
                **{f"{register.township}__in": towns}
            )
            .order_by()
            .values_list(column.field, flat=True)
            .distinct()
        )
        names = {name for cell in cells for name in _SEPARATORS.split(cell or "")}
        self._public = {
            name
            for model in (Person, Village)
            for name in model.objects.filter(township__in=towns).values_list("name", flat=True)
        }
        self.names = {
            name
            for name in names - self._public
            if name[:1] in SURNAMES and not _NOT_A_PERSON.search(name)
        }

    def find(self, text: str) -> str:
        """Return a resident's name in the text, or "" if it has none."""
        windows = (text[at : at + size] for size in NAME_LENGTHS for at in range(len(text) - 1))
        recorded = (w for w in windows if w in self.names and self._stands_alone(w, text))
        return next(chain(recorded, (match["name"] for match in self.introduced(text))), "")

    def introduced(self, text: str) -> list[re.Match[str]]:
        """Return the places where 村民 or the like stands before a name that is no deputy's."""
        return [match for match in named_residents(text) if match["name"] not in self._public]

    def _stands_alone(self, name: str, text: str) -> bool:
        """The resident 王建 is not meant by the deputy 王建国."""
        for longer in (public for public in self._public if name in public):
            text = text.replace(longer, " ")
        return name in text
