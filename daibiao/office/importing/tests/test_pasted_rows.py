"""Copied cells keep their own headings, or else get those beneath the cursor."""

import pytest

from daibiao.lib.refusal import Refused
from daibiao.office.importing.jobs.pasted_rows import as_sheet, read_cells
from daibiao.records.catalogue import BY_SLUG


@pytest.mark.parametrize(
    ("text", "rows"),
    [
        (" 甲 \t乙\t\r\n\t丁\r\n", [["甲", "乙"], ["", "丁"]]),
        ('1\t"两\n""行"""\r\n4\r\n', [["1", '两\n"行"'], ["4", ""]]),
        ('"路灯"不亮\n"没有配对\n下一行\n', [['"路灯"不亮'], ['"没有配对'], ["下一行"]]),
    ],
)
def test_copied_cells_keep_their_own_quotes(text: str, rows: list[list[str]]) -> None:
    assert read_cells(text) == rows


@pytest.mark.parametrize(
    ("text", "header", "headings"),
    [
        ("3月5日\t路灯不亮\t急", 0, ["日期", "反映内容", ""]),
        ("3月5日\n\n3月6日", 0, ["日期"]),
        ("反映内容\t反映时间\n路灯不亮\t3月5日", 0, ["反映内容", "反映时间"]),
        ("意见登记表\n序号\t日期\t反映内容\n1\t3.5\t路灯不亮", 1, ["序号", "日期", "反映内容"]),
    ],
)
def test_the_headings(text: str, header: int, headings: list[str]) -> None:
    sheet = as_sheet(read_cells(text), BY_SLUG["opinions"], ["received_on", "content"])
    assert (sheet.header, sheet.rows[header]) == (header, headings)


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("1\n" * 501, "一次最多粘贴500行、60栏、10万字"),
        ("1\t" * 61, "一次最多"),
        ("字" * 100_001, "一次最多"),
        ("\t\n \t", "没有可以登记的行"),
    ],
    ids=["rows", "columns", "characters", "empty"],
)
def test_a_large_or_an_empty_block_is_refused(text: str, why: str) -> None:
    with pytest.raises(Refused, match=why):
        read_cells(text)
