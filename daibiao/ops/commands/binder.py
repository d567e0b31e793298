"""`daibiao binder --town CODE --year YYYY -o OUT`: the year's ledgers as one bound volume."""

import argparse
from pathlib import Path

from django.utils import timezone

from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.refusal import Refused
from daibiao.ops.output import print_line, progress
from daibiao.ops.parser import parse_year
from daibiao.ops.town_arguments import find_town
from daibiao.papers.binder.evidence import Scope, gather_evidence, news_notes
from daibiao.papers.binder.output import WRITERS, write_volume
from daibiao.papers.binder.queries import checklists_for, items_in_force
from daibiao.papers.reports.writing.sheet.doubts import MaskingDoubts
from daibiao.papers.walls.queries import home_named


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--town", required=True, metavar="CODE", help="乡镇代码")
    parser.add_argument("--year", required=True, type=parse_year, metavar="YYYY", help="哪一年")
    parser.add_argument("--home", metavar="NAME", help="只装一个代表之家的，名称写一部分也行")
    parser.add_argument(
        "-o", "--out", type=Path, required=True, metavar="OUT", help="写到哪里（.pdf 或 .docx）"
    )


def run(args: argparse.Namespace) -> int:
    """Ends with 1 if the volume is written and some item has too little evidence."""
    town, out = find_town(args.town), args.out
    ending = out.suffix.lower().removeprefix(".")
    if ending not in WRITERS:
        raise Refused(f"迎检台账只能写成 PDF 或 Word，请把 {out.name} 改成 .pdf 或 .docx 结尾。")
    if not out.parent.is_dir():
        raise Refused(f"没有 {out.parent} 这个文件夹，请先建好，或者换一个位置。")
    home = None if args.home is None else home_named(town, args.home)
    scope = Scope(town, args.year, timezone.localdate(), home)
    evidence = gather_evidence(scope, items_in_force(checklists_for(town), town))
    write_atomically(out, write_volume(scope, evidence, ending, _show_progress))
    bound = (note for note in news_notes(scope, evidence) if note.is_released)
    for line in MaskingDoubts(town, bound).describe():
        progress(line)
    gaps = [found for found in evidence if found.gap]
    print_line(f"已装订：{out}。" + (f"有{len(gaps)}项材料不足：" if gaps else ""))
    for found in gaps:
        print_line(f"{found.item.heading}：{found.gap}")
    return 1 if gaps else 0


def _show_progress(done: int, total: int, message: str) -> None:
    progress(f"{100 * done // total}% {message}")
