"""Load parsed lines without asking questions; a line that cannot be written is left out."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import islice

from django.db import transaction

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.resolve.builders import AFTER_REGISTER, ORDER, build
from daibiao.office.importing.resolve.names import resolve
from daibiao.office.importing.write.rows.comparison import RowMatcher
from daibiao.office.importing.write.rows.writer import BatchWriter
from daibiao.office.parsing.lines import ImportLine, ProblemSeverity

CHUNK = 2000


@dataclass(frozen=True, slots=True)
class ParsedTable:
    """``lines`` may be walked more than once."""

    file: str
    sheet: str
    register: str
    lines: Iterable[ImportLine]

    def source(self, line: ImportLine) -> LineAddress:
        return LineAddress(self.file, self.sheet, line.row)


@transaction.atomic
def load(*, township: Township, year: int, piles: Iterable[ParsedTable], by: Author) -> ImportBatch:
    """Write every line that is not wrong. Raises NotAllowed."""
    by.must_write(township.pk)
    batch = ImportBatch.objects.create(township=township, year=year, made_by=by.name)
    context = ImportContext(township, year)
    store, writer = RowMatcher(context), BatchWriter(context, batch, by)
    for pile in sorted(piles, key=lambda pile: ORDER[pile.register]):
        drafts = _drafts(context, pile)
        while chunk := list(islice(drafts, CHUNK)):
            store.settle(chunk)
            writer.write([draft for draft in chunk if not draft.wrong])
    return batch


def _drafts(context: ImportContext, pile: ParsedTable) -> Iterator[RowDraft]:
    for line in pile.lines:
        resolved, problems = resolve(context, line, pile.source(line))
        if not any(problem.kind is ProblemSeverity.WRONG for problem in problems):
            yield from build(resolved)
    if pile.register in AFTER_REGISTER:
        yield from AFTER_REGISTER[pile.register](context)
