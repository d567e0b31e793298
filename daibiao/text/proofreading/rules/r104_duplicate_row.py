"""Rule R104: a table has the same row twice."""

from collections.abc import Iterator, Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.helpers.rows import split_row
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_NUMBERED = lazy_re(r"^(?:\d{1,3}[、.．](?!\d)|[一二三四五六七八九十]、(?=[^。]*：\d))")
_COUNT = lazy_re(r"[\u4e00-\u9fff：]\d+(?:\.\d+)?[^\d年月日时:：.—-]")
_AMOUNT = lazy_re(r"[： \u3000](?:每.{1,2})?\d+(?:\.\d+)?(?:万?元|[天台把件分]|$)")
_TIMED_ITEM = lazy_re(r"(?:[上中下]午|晚上)?\d{1,2}[:：]\d\d.{4}")
_HEADINGS = frozenset({"序号", "编号", "姓名"})
_CONTENT = lazy_re(r"\d|[\u4e00-\u9fff]{2}")


def check(page: Page) -> Iterator[Hit]:
    """Report repeated rows with cells or several counts; other entries only if nearby."""
    in_tables: set[tuple[str, ...]] = set()
    above: tuple[str, ...] = ()
    item = ""
    in_a_list: list[tuple[str, ...]] = []
    for line in page.lines:
        row = split_row(_NUMBERED.sub("", line.text))
        if _HEADINGS.intersection(row[:1]):  # each page of a list has them again
            continue
        # rows of blanks to be filled in are alike on purpose
        is_filled = len(row) > 1 and sum(bool(_CONTENT.search(cell)) for cell in row) > 1
        is_the_same_item = line.text == item and not line.text.endswith("。")
        is_listed = row in in_a_list and _AMOUNT.search(line.text) and _is_one_list(in_a_list, row)
        item = line.text if _NUMBERED.match(line.text) or _TIMED_ITEM.match(line.text) else ""
        if row in in_tables or (len(row) == 1 and row == above) or is_listed or is_the_same_item:
            yield Hit(line.start, line.end, {"quote": line.text[:20]})
        if is_filled or (len(row) == 1 and len(_COUNT.findall(row[0])) > 1):
            in_tables.add(row)
        in_a_list = [*in_a_list, row] if row else []
        above = row
    yield from _check_renumbered_rows(page)


def _is_one_list(rows: Sequence[tuple[str, ...]], row: tuple[str, ...]) -> bool:
    """Return whether no second list has begun: no other repeat, and every row since has an
    amount.
    """
    since = rows[rows.index(row) :]
    return len(set(rows)) == len(rows) and all(_AMOUNT.search(" ".join(one)) for one in since)


def _check_renumbered_rows(page: Page) -> Iterator[Hit]:
    """Report cases like 3｜张明｜东山村 below 1｜张明｜东山村."""
    for table in (table for table in page.document.tables if table.is_numbered):
        seen: set[tuple[str, ...]] = set()
        for row in table.items:
            cells = tuple(cell.text for cell in row[1:])
            if cells in seen and sum(len(cell) > 1 and not cell.isdecimal() for cell in cells) > 1:
                yield Hit(row[0].start, row[-1].end, {"quote": " ".join(cells)[:20]})
            seen.add(cells)


RULE = Rule(
    code="R104",
    kind="duplicate_row",
    name="表行重复",
    level=Level.WARNING,
    message="表中“{quote}”一行重复",
    why="名单和台账贴重一行，人数就多一个。",
    authority="文档中的表格",
    check=check,
    bad=(
        "张某\t东河村\t党员\n李某\t西河村\t群众\n张某\t东河村\t党员",
        "西河村：接待选民28人次\n西河村：接待选民28人次",
    ),
    good=(
        "张某\t东河村\t党员\n李某\t西河村\t群众",
        "姓名\t村\t备注\n\t\t\n\t\t",
        "序号\t姓名\t所在村\n1\t张某\t东河村\n序号\t姓名\t所在村\n2\t李某\t西河村",
    ),
)
