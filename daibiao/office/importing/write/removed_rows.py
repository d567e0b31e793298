"""Decide what happens to stored records whose rows were removed from a re-imported sheet."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from functools import reduce
from typing import Any, cast

from django.db.models import Model

from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.merge.missing import MissingRecord, find_missing
from daibiao.office.importing.merge.pairing import SheetId, main_table
from daibiao.office.importing.merge.questions import KEEP_RECORD, VOID_RECORD, missing_question
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.line import ExaminedLine
from daibiao.office.importing.resolve.verdicts import RowState, SheetVerdict
from daibiao.office.importing.write.source_workbooks import RereadSheet
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.office.parsing.values import as_text
from daibiao.records.catalogue import BY_CODE


@dataclass
class Withdrawals:
    """Decides which imported records to void because their rows have left a sheet.

    `records` are to be voided. A file read again by a changed plan voids what only it wrote and
    nobody edited; any other record is listed once and stays unless a user says otherwise.
    """

    merge: MergeState
    decisions: RowDecisions
    records: list[tuple[Model, LineAddress]] = field(default_factory=list)
    _held_lines: set[LineAddress] = field(default_factory=set)
    _held_titles: set[tuple[SheetId, str]] = field(default_factory=set)
    _waiting_lines: set[LineAddress] = field(default_factory=set)
    _waiting_untitled: set[SheetId] = field(default_factory=set)
    _listed: set[Model] = field(default_factory=set)

    def hold(self, lines: Iterable[ExaminedLine]) -> None:
        """Remember rows that are not written now, so that their records do not count as removed."""
        for examined in lines:
            title = examined.line.values.get(BY_CODE[examined.line.register].title)
            self._held_lines.add(examined.source)
            self._held_titles.add((examined.source[:2], plain(as_text(title))))
            if examined.state is RowState.DOUBTFUL:
                self._waiting_lines.add(examined.source)
                if not title:
                    self._waiting_untitled.add(examined.source[:2])

    def check_sheet(
        self, sheet: SheetId, verdicts: list[SheetVerdict], reread: RereadSheet | None
    ) -> None:
        if reread and sheet in self.merge.revised and not any(v.is_unknown for v in verdicts):
            verdicts[0].missing += self._missing_after_replan(sheet, reread)
        for verdict in verdicts:
            code = verdict.code or ""
            found = find_missing(self.merge, self.merge.versions[sheet], code, dependents=False)
            if not code:
                continue
            for record, line in found:
                # A waiting line has not been matched, and may have the record in other words.
                may_wait = sheet in self._waiting_untitled or (*sheet, line) in self._waiting_lines
                if not (may_wait or self._is_held(sheet, code, record)):
                    verdict.missing += self._decide(
                        record, LineAddress(*sheet, line), void=self.decisions.void_missing
                    )

    def _is_held(self, sheet: SheetId, code: str, record: Model) -> bool:
        path = BY_CODE[code].title.removeprefix("event__")
        path = path if hasattr(record, path.partition("__")[0]) else f"group__{path}"
        title = reduce(
            lambda row, name: getattr(row, name, None), path.split("__"), cast("Any", record)
        )
        return (sheet, plain(as_text(title))) in self._held_titles

    def _missing_after_replan(self, sheet: SheetId, reread: RereadSheet) -> Iterator[MissingRecord]:
        merge = self.merge
        for code in reread.registers:
            for record, line in find_missing(merge, reread.origins, code, dependents=True):
                edited = record.pk in merge.baseline.edits(type(record))
                if LineAddress(*sheet, line) in self._held_lines and code in reread.registers_now:
                    self._listed.add(record)
                elif merge.may_withdraw(sheet, record):
                    yield from self._decide(record, LineAddress(*sheet, line), void=not edited)
                elif isinstance(record, main_table(BY_CODE[code])):
                    yield from self._decide(record, LineAddress(*sheet, line), void=False)

    def _decide(self, record: Model, source: LineAddress, *, void: bool) -> Iterator[MissingRecord]:
        question = missing_question(record)
        mark = f"choice:{question.key}"
        if record in self._listed or mark in self.decisions.remembered:
            return
        self._listed.add(record)
        answer = self.decisions.choice(LineAddress("", "", 0), question)
        void = answer == VOID_RECORD or (void and not answer)
        if void:
            self.records.append((record, source))
        else:
            self.decisions.fresh[mark] = KEEP_RECORD
        yield MissingRecord(question.key, question.message, void)
