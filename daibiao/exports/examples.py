"""Values for the example row of a blank sheet, which imports skip."""

from __future__ import annotations

from daibiao.registers.columns import Kind

EXAMPLE_BY_KIND: dict[Kind, str] = {
    Kind.NUMBER: "5",
    Kind.MONEY: "1200",
    Kind.DATE: "{year}年3月12日",
    Kind.MONTH: "{year}年3月",
    Kind.PERSONS: "张三、李四",
    Kind.NAMES: "王五",
    Kind.ITEMS: "1、第一项\n2、第二项",
}
