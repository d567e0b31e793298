"""Check that no audit log entry was changed, removed or inserted."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.audit.models import OlderLog
from daibiao.audit.queries import first_broken, head_matches, is_chain_intact


def check_audit_chain() -> Iterator[str]:
    broken = first_broken()
    if broken is not None:
        yield f"操作记录从第 {broken.pk} 条起接不上，可能被改动过。请保留现场并和备份比对。"
    elif not head_matches():
        yield "操作记录的最后一条和链头对不上，末尾可能被删过。请保留现场并和备份比对。"
    for log in OlderLog.objects.all():
        if not is_chain_intact(log):
            yield f"{log}并入时带来的操作记录接不上，可能被改动过。请和它当时的备份比对。"
