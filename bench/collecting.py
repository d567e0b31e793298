"""The processor time of `daibiao collect` on 30 lists of 10 rows, and of 100.

    python bench/collecting.py

The peer is a process that appends the same rows with openpyxl. It matches no heading, checks no
total and moves no formula.
"""

import resource
import subprocess
import sys
from datetime import date
from pathlib import Path
from tempfile import TemporaryDirectory

from openpyxl import Workbook

TOWNS = [f"{first}{second}镇" for first in "青白红石柳松" for second in "山水河桥坪"]
HEADINGS = ("序号", "乡镇", "建议内容", "领衔代表", "交办日期", "承办单位", "投入资金（万元）")
PEER = """
import sys
from openpyxl import load_workbook
form, *files, out = sys.argv[1:]
joined = load_workbook(form)
for file in files:
    for row in load_workbook(file, read_only=True).active.iter_rows(min_row=3, values_only=True):
        joined.active.append(row)
joined.save(out)
"""


def write_list(path: Path, rows: list[tuple[object, ...]]) -> Path:
    book = Workbook()
    for row in (("代表建议办理情况汇总表",), HEADINGS, *rows):
        book.worksheets[0].append(row)
    book.save(path)
    return path


def rows_of(town: str, count: int) -> list[tuple[object, ...]]:
    return [
        (n, town, f"关于硬化{n}组道路的建议", "王建国", date(2026, 3, n % 28 + 1), "交管站", n / 4)
        for n in range(1, count + 1)
    ]


def processor_time(*arguments: str | Path) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([sys.executable, *arguments], check=True, stdout=subprocess.DEVNULL)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main() -> None:
    for count in (10, 100):
        with TemporaryDirectory() as name:
            folder = Path(name)
            form, out = write_list(folder / "空表.xlsx", [(1,), (2,)]), folder / "汇总.xlsx"
            files = [write_list(folder / f"{town}.xlsx", rows_of(town, count)) for town in TOWNS]
            own = processor_time("-m", "daibiao", "collect", form, *files, "-o", out)
            peer = processor_time("-c", PEER, form, *files, out)
        print(f"{len(files)} files of {count} rows: {own:.1f} s; openpyxl {peer:.1f} s")


if __name__ == "__main__":
    main()
