"""Which fields hold keys of rows without being foreign keys, and how those survive a join.

Every JSON field of a merged table is declared here, and every other field that may hold a link
(`needs_declaration`). A test fails for one that is missing.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass
from enum import Enum, auto
from typing import Any

from django.apps import apps
from django.db import models

from daibiao.core.registers.derived_columns import FILLED, NotesFilled
from daibiao.office.importing.models import ImportBatch
from daibiao.records.elections.models import Candidate

Rekey = Callable[[int], int]
_LINK_NAME = re.compile(r"(?:^|_)(?:code|key|link|origin|reference|url)$")
_KEY_NAME = re.compile(r"(?:^|_)(?:id|user)$")


class Holds(Enum):
    """The fields that need no function of their own."""

    NO_KEYS = auto()
    ONE_KEY = auto()  # a number, shifted like a foreign key
    KEYS_FROM_THE_TOWN = auto()  # counted from the town's own key, which moves with them
    KEYS_AS_WRITTEN = auto()  # sealed or signed, so the reader adds the offset


@dataclass(frozen=True)
class Keys:
    """Keys inside a JSON value.

    `rewrite` returns the value with each key passed through a function. `targets` returns the
    rows that the keys of one row may point at; a field that every join has rewritten needs none.
    """

    rewrite: Callable[[Any, Rekey], Any]
    targets: Callable[[Any], models.QuerySet[Any]] | None = None

    def found_in(self, value: Any) -> set[int]:
        found: set[int] = set()

        def collect(key: int) -> int:
            found.add(key)
            return key

        self.rewrite(value, collect)
        return found


def _rewrite_votes(votes: dict[str, Any], rekey: Rekey) -> dict[str, Any]:
    """A name that voters wrote in stays as it is."""
    return {
        str(rekey(int(choice))) if choice.isdecimal() else choice: counts
        for choice, counts in votes.items()
    }


def _rewrite_ancestors(ancestors: dict[str, Any], rekey: Rekey) -> dict[str, Any]:
    return {
        sheet: [[rekey(batch), *place] for batch, *place in versions]
        for sheet, versions in ancestors.items()
    }


def _rewrite_notes(notes: dict[str, str] | None, rekey: Rekey) -> dict[str, str] | None:
    """The note of a link that the program filled is the linked row's key."""
    return notes and {
        name: str(rekey(int(text))) if name.endswith("_id") and text.isdecimal() else text
        for name, text in notes.items()
    }


DECLARED: dict[str, Holds | Keys] = {
    **{
        f"{model._meta.label}.{FILLED}": Keys(rewrite=_rewrite_notes)
        for model in apps.get_models()
        if issubclass(model, NotesFilled)
    },
    "api.Received.reference": Holds.NO_KEYS,
    "api.Received.row": Holds.ONE_KEY,
    "api.Token.maker": Holds.ONE_KEY,
    "api.Token.scopes": Holds.NO_KEYS,
    "binder.Checklist.items": Holds.NO_KEYS,
    "congress.AgendaItem.report": Holds.ONE_KEY,
    "congress.AgendaItem.report_text": Holds.NO_KEYS,
    "congress.AgendaItem.row": Holds.ONE_KEY,
    "congress.Candidate.row": Holds.ONE_KEY,
    "congress.IssuedPaper.content": Holds.NO_KEYS,
    "congress.IssuedPaper.row": Holds.ONE_KEY,
    "congress.IssuedPaper.texts": Holds.NO_KEYS,
    "congress.StandingText.key": Holds.NO_KEYS,
    "congress.Vote.by_name": Holds.NO_KEYS,
    "congress.Vote.key": Holds.NO_KEYS,
    "consents.Consent.row": Holds.ONE_KEY,
    "dossier.Objection.row": Holds.ONE_KEY,
    "elections.Done.words": Holds.NO_KEYS,
    "elections.Proof.user": Holds.ONE_KEY,
    "elections.Tally.votes": Keys(
        rewrite=_rewrite_votes,
        targets=lambda tally: Candidate.objects.filter(contest__polls=tally.poll_id),
    ),
    "exchange.ImportBatch.answers": Holds.NO_KEYS,
    "exchange.ImportBatch.last_entry": Holds.NO_KEYS,  # of the log, which is not renumbered
    "exchange.ImportBatch.told": Holds.NO_KEYS,
    "exchange.ImportSource.ancestors": Keys(
        rewrite=_rewrite_ancestors,
        targets=lambda source: ImportBatch.objects.filter(township=source.batch.township_id),
    ),
    "exchange.ImportSource.plans": Holds.NO_KEYS,
    "exchange.ImportSource.registers": Holds.NO_KEYS,
    "exchange.ImportedRow.before": Holds.KEYS_AS_WRITTEN,
    "exchange.ImportedRow.row": Holds.ONE_KEY,
    "exchange.ImportedRow.stated": Holds.KEYS_AS_WRITTEN,
    "exchange.KeptBook.lines": Holds.NO_KEYS,
    "exchange.LeftBook.lines": Holds.NO_KEYS,
    "exchange.LeftBook.sheets": Holds.NO_KEYS,
    "exchange.SavedPlan.key": Holds.NO_KEYS,
    "exchange.SavedPlan.plan": Holds.NO_KEYS,
    "files.Attachment.row": Holds.ONE_KEY,
    "homes.BoardPrint.contents": Holds.NO_KEYS,
    "jottings.Jotting.key": Holds.NO_KEYS,
    "jottings.Jotting.row": Holds.ONE_KEY,
    "matters.FormerWord.row": Holds.ONE_KEY,
    "otp_totp.TOTPDevice.key": Holds.NO_KEYS,
    "otp_totp.TOTPDevice.last_t": Holds.NO_KEYS,
    "otp_totp.TOTPDevice.t0": Holds.NO_KEYS,
    "places.LocalValue.code": Holds.NO_KEYS,
    "places.Township.code": Holds.NO_KEYS,
    "plans.PlanItem.row": Holds.ONE_KEY,
    "registers.PublicNumber.township": Holds.ONE_KEY,
    "registers.SealedNumber.row": Holds.ONE_KEY,
    "reminders.Urging.row": Holds.ONE_KEY,
    "reports.Edition.copies": Holds.KEYS_FROM_THE_TOWN,
    "reports.Edition.figures": Holds.KEYS_AS_WRITTEN,
    "reports.Edition.findings": Holds.NO_KEYS,
    "reports.Edition.key_offset": Holds.ONE_KEY,
    "reports.Edition.paragraphs": Holds.KEYS_FROM_THE_TOWN,
    "reports.Edition.typed": Holds.NO_KEYS,
    "reports.FactSheet.entries": Holds.KEYS_FROM_THE_TOWN,
    "reports.FactSheet.past_report": Holds.NO_KEYS,
    "reports.FactSheet.row": Holds.ONE_KEY,
    "reports.Meaning.code": Holds.NO_KEYS,
    "reports.RecordNote.corrections": Holds.NO_KEYS,
    "reports.RecordNote.row": Holds.ONE_KEY,
    "reports.RecordNote.verdicts": Holds.NO_KEYS,
    "reports.Edition.dress": Holds.NO_KEYS,
    "reports.Report.document": Holds.KEYS_FROM_THE_TOWN,
    "reports.Report.dress": Holds.NO_KEYS,
    "reports.Report.form_key": Holds.NO_KEYS,
    "reports.Report.held_user": Holds.ONE_KEY,
    "reports.Report.lists": Holds.KEYS_FROM_THE_TOWN,
    "reports.Report.pressed": Holds.KEYS_FROM_THE_TOWN,
    "reports.Report.revision_order": Holds.NO_KEYS,
    "reports.Report.sheet_cells": Holds.KEYS_FROM_THE_TOWN,
    "reports.Report.source": Holds.NO_KEYS,
    "reports.Report.row": Holds.ONE_KEY,
    "reports.SecondReading.remarks": Holds.KEYS_FROM_THE_TOWN,
    "reports.SecondReading.sentences": Holds.KEYS_FROM_THE_TOWN,
    "reports.StatedFact.code": Holds.KEYS_FROM_THE_TOWN,
    "reports.Template.document": Holds.NO_KEYS,
    "reports.Template.form_key": Holds.NO_KEYS,
    "reports.Template.lists": Holds.NO_KEYS,
    "reports.WordExport.lines": Holds.NO_KEYS,
    "slips.Slip.code": Holds.NO_KEYS,
    "slips.Slip.origin": Holds.NO_KEYS,
    "supervision.FollowUp.row": Holds.ONE_KEY,
    # The words cite an opinion's number, but the link is the project's foreign key.
    "supervision.LivelihoodProject.origin": Holds.NO_KEYS,
}


def label_of(field: models.Field[Any, Any]) -> str:
    return f"{field.model._meta.label}.{field.name}"


def needs_declaration(field: models.Field[Any, Any]) -> bool:
    """Return whether the field's type or name suggests that it may hold a key."""
    if field.is_relation or field.primary_key or field.choices:
        return False
    if isinstance(field, models.JSONField | models.BigIntegerField | models.URLField):
        return True
    if isinstance(field, models.IntegerField):
        return _KEY_NAME.search(field.name) is not None
    is_text = isinstance(field, models.CharField | models.TextField)
    return is_text and _LINK_NAME.search(field.name) is not None
