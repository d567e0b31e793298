"""Describe a town's merge for the command line and the web page."""

from __future__ import annotations

from daibiao.ops.joining.meeting import MergePlan


def describe_plan(meeting: MergePlan) -> list[str]:
    """Return one sentence per effect of the merge."""
    new = "（新建这个县）" if meeting.is_new_county else ""
    lines = [f"{meeting.town} → {meeting.county}{new}，{meeting.rows} 行"]
    if codes := meeting.codes_on_walls:
        lines.append(f"墙上的 {codes} 个门牌码照旧能用，只要原来的网址指到这台服务器")
    lines.append("原来的操作记录单独成链，一条不改")
    lines += [f"账号 {old} 这里已经有了，以后叫 {new}" for old, new in meeting.move.names.items()]
    if meeting.left_behind:
        lines.append(f"只管系统或全县的账号有 {meeting.left_behind} 个，并入后停用")
    if meeting.imports_open:
        lines.append(f"没有写完的导入有 {meeting.imports_open} 次，不带过来")
    return lines
