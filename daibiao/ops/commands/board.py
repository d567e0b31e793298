"""`daibiao board HOME -o SET.zip`: a home's boards and books; with `OUT.pdf`, its boards."""

import argparse
from pathlib import Path

from django.db import transaction
from django.utils import timezone

from daibiao.core.registers.author import Author
from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.refusal import Refused
from daibiao.ops.network import Reach, reach_of, site_address
from daibiao.ops.output import print_line, progress
from daibiao.ops.parser import parse_year
from daibiao.ops.town_arguments import find_town
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.home_set import write_set, zip_files
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.papers.walls.actions import Choice, print_wall
from daibiao.papers.walls.queries import home_named
from daibiao.text.documents import board_pdf
from daibiao.text.documents.board_pdf import SIZES
from daibiao.text.documents.boards import Board, BoardKind, Opinions, Work


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("home", metavar="HOME", help="代表之家的名称，写一部分也行，如 柳湾村")
    parser.add_argument("--town", required=True, metavar="CODE", help="乡镇代码")
    parser.add_argument(
        "--year",
        type=parse_year,
        metavar="YYYY",
        help="簿册和履职情况是哪一年的，默认是正在总结的那一年",
    )
    parser.add_argument(
        "-o",
        "--out",
        type=Path,
        required=True,
        metavar="OUT",
        help="写到哪里：.zip 是全套，.pdf 只有展板，一块一页",
    )
    parser.add_argument(
        "--size", choices=list(SIZES), default="80x120", help="展板的尺寸（厘米），默认 80x120"
    )
    parser.add_argument(
        "--without",
        action="append",
        default=[],
        choices=[kind.value for kind in BoardKind],
        help="不要哪一块，可以写几次：" + "，".join(f"{kind} {kind.label}" for kind in BoardKind),
    )


def run(args: argparse.Namespace) -> int:
    town, out, size = find_town(args.town), args.out, SIZES[args.size]
    home, is_set = home_named(town, args.home), out.suffix.lower() == ".zip"
    if not is_set and out.suffix.lower() != ".pdf":
        raise Refused(f"展板只能写成 PDF，全套写成 ZIP，请把 {out.name} 改成 .pdf 或 .zip 结尾。")
    if not out.parent.is_dir():
        raise Refused(f"没有 {out.parent} 这个文件夹，请先建好，或者换一个位置。")
    day, site = timezone.localdate(), site_address()
    year = args.year or year_reported_on(town.pk, day)
    scope = Scope(town, year, day, home)
    left_out = {*args.without} if is_set else {*args.without, BoardKind.STRIP}
    choice = Choice(year, [kind for kind in BoardKind if kind not in left_out])
    with transaction.atomic():  # roll back the print records if writing the file fails
        boards = print_wall(home=home, choice=choice, on=day, site=site, by=Author.operator())
        board_pdf.require_legible(boards, size)
        if is_set:
            content = zip_files(write_set(scope, boards, size))
        elif boards:
            content = board_pdf.write(boards, size)
        else:
            raise Refused("没有可印的展板，请少写几个 --without。")
        write_atomically(out, content)
    if scope.early_year_warning:
        progress(scope.early_year_warning)
    for board in boards:
        _tell_what_to_check(board, site)
    editions = "、".join(f"{board.kind.label}{board.edition.split()[1]}" for board in boards)
    print_line(f"已写好：{out}，{home}展板{len(boards)}块：{editions or '无'}。")
    return 0


def _tell_what_to_check(board: Board, site: str) -> None:
    if isinstance(board.content, Work) and board.content.deeds:
        titles = "；".join(deed.title for deed in board.content.deeds)
        progress(f"请核对展板上办成的实事，要换的请到迎检页上选：{titles}。")
    elif isinstance(board.content, Opinions) and not site:
        progress("手机打不开本系统，展板没有印二维码。请设“设置 › 访问范围”或 DAIBIAO_ADDRESS。")
    elif isinstance(board.content, Opinions) and reach_of(site) is Reach.OFFICE:
        progress(f"二维码指向 {site}，只在办公室网络里能打开。")
