"""Check that ID numbers can be decrypted and that the recovery code has been printed."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.ops.id_key import key_state

WHERE = "在“设置—恢复码”里，或者运行 daibiao key"


def check_id_key() -> Iterator[str]:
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
