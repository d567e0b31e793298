"""Check that backups are recent and readable."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.ops.backup import second_copy, shelf
from daibiao.ops.backup.archive import NotABackup, open_reader


def check_newest_backup() -> Iterator[str]:
    """Yield a message if the newest nightly backup fails verification."""
    path = shelf.newest()
    if path is None:
        return
    try:
        with open_reader(path) as backup:
            backup.check()
    except (NotABackup, OSError):
        yield f"最近一份备份 {path} 已经损坏。请运行 daibiao backup 另做一份，并检查那块盘。"


def check_backup_age() -> Iterator[str]:
    if shelf.folder() is None:
        return
    last = shelf.last_made()
    if last is None:
        yield "还没有备份。请把 daibiao tick 加进定时任务，或者运行 daibiao backup 文件名。"
    elif shelf.days_since_backup():
        yield f"最近一次备份在 {last:%Y-%m-%d}。请检查定时任务里的 daibiao tick。"


def check_second_copy() -> Iterator[str]:
    if shelf.folder() is None:
        return
    age = second_copy.off_disk_age()
    if age is None:
        yield "这块硬盘以外还没有备份。请在“设置 › 备份和恢复”里选一个U盘或共享文件夹。"
    elif age > second_copy.MAX_AGE_DAYS:
        yield f"这块硬盘以外，最近一份备份是{age}天前的。{second_copy.load().problem}"
    if second_copy.lacks_sheet():
        yield "还没有打印恢复码单，换了电脑就打不开第二份备份。请在“设置 › 恢复码”里打印。"
