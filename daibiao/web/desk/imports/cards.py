"""The cards of an import's overview: one for each register, with its tables."""

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any

from daibiao.office.importing.jobs.confirmation import tables_with_own_headings, unconfirmed_tables
from daibiao.office.importing.models import ImportJob, JobSheet


@dataclass
class RegisterCard:
    name: str
    figures: list[dict[str, str]]
    tables: list[JobSheet] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)
    records: int = 0

    def add(self, sheet: JobSheet) -> None:
        self.tables.append(sheet)
        self.counts.update(sheet.counts)
        self.records += sheet.records

    @property
    def waiting(self) -> int:
        return self.counts["wrong"] + self.counts["doubtful"]

    @property
    def shown(self) -> list[JobSheet]:
        return [sheet for sheet in self.tables if self._is_shown(sheet)]

    @property
    def folded(self) -> list[JobSheet]:
        return [sheet for sheet in self.tables if not self._is_shown(sheet)]

    def _is_shown(self, sheet: JobSheet) -> bool:
        waiting = sheet.counts.get("wrong") or sheet.counts.get("doubtful") or sheet.open_guesses
        changes = sheet.replaced or sheet.summary.get("warnings")
        return (
            bool(waiting or changes or sheet.notes or sheet.unread_words) or len(self.tables) == 1
        )


def build_cards(job: ImportJob, sheets: Collection[JobSheet]) -> dict[str, Any]:
    """Return the template context of the cards, the unconfirmed tables and the missing records."""
    by_register: dict[str, RegisterCard] = {}
    for sheet in (sheet for sheet in sheets if sheet.register):
        card = RegisterCard(sheet.register_name, sheet.shown_figures)
        by_register.setdefault(sheet.register, card).add(sheet)
    return {
        "cards": sorted(by_register.values(), key=lambda card: -card.waiting),
        "unconfirmed": unconfirmed_tables(job, sheets),
        "together": tables_with_own_headings(job, sheets),
        "missing": [(sheet, record) for sheet in sheets for record in sheet.missing],
    }
