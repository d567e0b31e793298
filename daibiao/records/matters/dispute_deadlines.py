"""A dispute's deadlines for starting mediation, judicial confirmation and performance."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from daibiao.core.registers.due import RECORDED_DEADLINE, SOON, Due, Limits
from daibiao.lib.date_text import format_month_day
from daibiao.records.matters.models.disputes import (
    REGISTER,
    SETTLED,
    Confirmation,
    Dispute,
    Outcome,
)

START_DAYS = "dispute.start_days"
CONFIRM = "dispute.confirm"
CONFIRM_DAYS = 30
CONFIRM_LAW = "人民调解法第三十三条"


def next_dispute_deadline(dispute: Dispute, today: date, limits: Limits) -> Due | None:
    """Return the running deadline of a dispute that ends first, if any."""
    running = (due for due in dispute_deadlines(dispute, limits) if not _has_lapsed(due, today))
    return min(running, key=lambda due: due.ends or date.max, default=None)


def _has_lapsed(due: Due, today: date) -> bool:
    """Return whether the period for judicial confirmation ended over a week ago."""
    return due.kind == CONFIRM and due.ends is not None and due.ends < today - SOON


def dispute_deadlines(dispute: Dispute, limits: Limits) -> Iterator[Due]:
    """Yield the dispute's running deadlines."""
    if dispute.outcome == Outcome.OPEN and not dispute.started_on and START_DAYS in limits:
        yield _to_start(dispute, limits)
    if dispute.outcome in SETTLED and dispute.settled_on and not dispute.followed_up_on:
        if dispute.confirmation == Confirmation.WANTED:
            yield _to_confirm(dispute, dispute.settled_on)
        if dispute.perform_by:
            yield _to_perform(dispute, dispute.perform_by)


def confirmation_deadline(dispute: Dispute) -> date | None:
    """Return the last day to apply for judicial confirmation, or None without an agreement."""
    if dispute.outcome not in SETTLED or not dispute.settled_on:
        return None
    return dispute.settled_on + timedelta(days=CONFIRM_DAYS)


def _due(dispute: Dispute, **fields: Any) -> Due:
    return Due(register=REGISTER.slug, row=dispute.pk, **fields)


def _to_start(dispute: Dispute, limits: Limits) -> Due:
    limit, found_on = limits[START_DAYS], dispute.found_on
    return _due(
        dispute,
        kind="dispute.start",
        title=f"{dispute.called}还没有开始调解",
        detail=f"矛盾纠纷 · {dispute.day_words}登记",
        authority=f"{limit.number}天内开始调解（{limit.source}）",
        verb="开始调解",
        step="start",
        blank="started_on",
        began=found_on,
        ends=found_on + timedelta(days=limit.number) if found_on else None,
    )


def _to_confirm(dispute: Dispute, settled: date) -> Due:
    return _due(
        dispute,
        kind=CONFIRM,
        title=f"{dispute.called}的协议要申请司法确认",
        detail=f"矛盾纠纷 · {format_month_day(settled)}达成{dispute.agreement_name}，双方共同申请",
        authority=f"协议生效之日起{CONFIRM_DAYS}天内（{CONFIRM_LAW}）",
        verb="登记申请",
        step="confirm",
        blank="confirmation",
        began=settled,
        ends=confirmation_deadline(dispute),
    )


def _to_perform(dispute: Dispute, ends: date) -> Due:
    return _due(
        dispute,
        kind="dispute.perform",
        title=f"{dispute.called}的协议到了履行的日子",
        detail=f"矛盾纠纷 · 约定{format_month_day(ends)}前履行，还没有回访",
        authority=f"{RECORDED_DEADLINE}（履行期限）；人民调解法第三十一条第二款",
        verb="登记回访",
        step="visit",
        blank="followed_up_on",
        began=dispute.settled_on,
        ends=ends,
    )
