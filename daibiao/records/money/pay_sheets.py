"""Remember in the log which of a period's pay lists were printed, sent to the bank and paid."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from daibiao.core.audit.actions import Note, note
from daibiao.core.audit.models import Entry
from daibiao.core.registers.author import Author
from daibiao.lib.periods import Period
from daibiao.records.money.models import Subsidy

_PRINT, _PAY, _SHOW = "print", "pay", "show"


@dataclass(frozen=True)
class PaySheet:
    """`words` give its people and its total.

    One that was paid has the keys of its `payments`, and for each the day of its event as it was
    printed. Earlier releases did not log those `event_days`.
    """

    period: Period
    digest: str
    words: str
    payments: Sequence[int] = ()
    event_days: Sequence[str] = ()


@dataclass(frozen=True)
class BankFile:
    """The bank's file of a list that is not paid yet, with the `sums` due by deputy."""

    period: Period
    sums: Mapping[int, Decimal]

    @property
    def as_logged(self) -> dict[str, object]:
        sums = [[deputy, str(amount)] for deputy, amount in self.sums.items()]
        return {"days": [self.period.first, self.period.last], "sums": sums}


def log_sheet(*, township: int, sheet: PaySheet, by: Author) -> None:
    """Log the sheet as paid if it has payments, and else as printed."""
    change = {
        "opened": f"误工补贴签领表（{sheet.words}）",
        "days": [sheet.period.first, sheet.period.last],
        "sheet": [sheet.digest, sheet.words, [*sheet.payments], [*sheet.event_days]],
    }
    verb, table = _PAY if sheet.payments else _PRINT, Subsidy._meta.label
    entry = Note(verb=verb, table=table, row=None, township=township, change=change)
    note(actor=by.user, actor_name=by.name, notes=[entry])


def logged_sheets(township: int) -> Iterator[PaySheet]:
    """Yield the town's printed and paid sheets, the newest first."""
    entries = Entry.objects.filter(
        table=Subsidy._meta.label, row=None, township=township, verb__in=(_PRINT, _PAY)
    )
    for change in entries.order_by("-pk").values_list("change", flat=True):
        yield PaySheet(Period(*map(date.fromisoformat, change["days"])), *change["sheet"])


def outdated_print(township: int, period: Period, digest: str) -> PaySheet | None:
    """Return the unpaid sheet that was last printed for some of these days, if it is another."""
    for sheet in logged_sheets(township):
        if sheet.period.first <= period.last and period.first <= sheet.period.last:
            return None if sheet.payments or sheet.digest == digest else sheet
    return None


def last_bank_file(township: int, period: Period) -> BankFile | None:
    """Return the last file exported for some of these days, unless a list was paid since."""
    entries = Entry.objects.filter(
        table=Subsidy._meta.label, row=None, township=township, verb__in=(_SHOW, _PAY)
    )
    for verb, change in entries.order_by("-pk").values_list("verb", "change"):
        if "days" not in change:  # the file of a paid list, or of an earlier release
            continue
        days = Period(*map(date.fromisoformat, change["days"]))
        if days.first <= period.last and period.first <= days.last:
            if verb == _PAY:
                return None
            return BankFile(days, {deputy: Decimal(amount) for deputy, amount in change["sums"]})
    return None
