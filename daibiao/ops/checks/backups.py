"""Health checks of recovery: recent, readable backups and the ID number key."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.ops.backup import rotation, second_copy
from daibiao.ops.backup.archive import NotABackup, open_reader
from daibiao.ops.id_key import key_state

WHERE = "在“设置—恢复码”里，或者运行 daibiao key"


def check_newest_backup() -> Iterator[str]:
    """Yield a message if the newest nightly backup fails verification."""
    path = rotation.newest()
    if path is None:
        return
    try:
        with open_reader(path) as backup:
            backup.check()
    except (NotABackup, OSError):
        yield f"最近一份备份 {path} 已经损坏。请运行 daibiao backup 另做一份，并检查那块盘。"


def check_backup_age() -> Iterator[str]:
    if rotation.folder() is None:
        return
    last = rotation.last_made()
    if last is None:
        yield "还没有备份。请把 daibiao tick 加进定时任务，或者运行 daibiao backup 文件名。"
    elif rotation.days_since_backup():
        yield f"最近一次备份在 {last:%Y-%m-%d}。请检查定时任务里的 daibiao tick。"


def check_second_copy() -> Iterator[str]:
    if rotation.folder() is None:
        return
    age = second_copy.off_disk_age()
    if age is None:
        yield "这块硬盘以外还没有备份。请在“设置 › 备份和恢复”里选一个U盘或共享文件夹。"
    elif age > second_copy.MAX_AGE_DAYS:
        yield f"这块硬盘以外，最近一份备份是{age}天前的。{second_copy.load().problem}"
    if second_copy.lacks_sheet():
        yield "还没有打印恢复码单，换了电脑就打不开第二份备份。请在“设置 › 恢复码”里打印。"


def check_id_key() -> Iterator[str]:
    """Check that ID numbers can be decrypted and that the recovery code has been printed."""
    key = key_state()
    if key.closed:
        yield f"{key.closed}个身份证号打不开。请录入恢复码：{WHERE} --enter。"
    elif not key.is_here:
        yield f"身份证号的密钥不在这台电脑上，新的身份证号写不进去。请录入恢复码：{WHERE} --enter。"
    elif key.numbers and key.printed_at is None:
        yield (
            "还没有打印过恢复码。电脑坏了，没有它，备份里的身份证号就打不开。"
            f"请打印两份，放进保险柜：{WHERE} --out 恢复码.docx。"
        )
