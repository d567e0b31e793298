"""The checks of `daibiao doctor`, in order."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from daibiao.ops.checks import (
    attached,
    chain,
    channels,
    database,
    figures,
    files,
    id_key,
    interrupted,
    overwritten,
    paper,
    schema,
    shelf,
    sqlite_version,
    words,
)

Problems = Iterator[str]


@dataclass(frozen=True)
class Check:
    """`problems` yields a sentence with a remedy for each fault.

    If `advises`, they are warnings.
    """

    code: str
    name: str
    problems: Callable[[], Problems]
    advises: bool = False


CHECKS = (
    Check("schema", "表结构", schema.problems),
    Check("database", "数据库文件和表间关系", database.problems),
    Check("figures", "每个数等于它背后的行", figures.problems),
    Check("search", "检索索引", words.problems),
    Check("audit", "操作记录", chain.problems),
    Check("files", "文件和文件夹", files.problems),
    Check("attached", "照片和附件", attached.problems),
    Check("interrupted", "中断的导入", interrupted.problems, advises=True),
    Check("overwritten", "被导入覆盖的记录", overwritten.problems, advises=True),
    Check("id_key", "身份证号恢复码", id_key.problems, advises=True),
    Check("channels", "消息渠道", channels.problems, advises=True),
    Check("sqlite", "SQLite 版本", sqlite_version.problems, advises=True),
    Check("paper", "中文字体", paper.problems, advises=True),
    Check("backup", "备份", shelf.problems, advises=True),
    Check("second_copy", "第二份备份", shelf.second_copy_problems, advises=True),
    Check("newest_backup", "最近一份备份的内容", shelf.unreadable),
)
