"""`daibiao collect FORM FILE… -o OUT`: join townships' lists into the county's form."""

import argparse
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from daibiao.county.lists.answers import ListAnswer, read_answer
from daibiao.county.lists.form import ListForm, TownRows
from daibiao.county.lists.senders import find_sender
from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.refusal import Refused
from daibiao.ops.output import print_json, print_line, progress
from daibiao.text.documents.reader import read_bytes


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("form", type=Path, metavar="FORM", help="县里下发的空表（.xlsx .docx）")
    parser.add_argument("files", type=Path, nargs="+", metavar="FILE", help="各乡镇填好的表")
    parser.add_argument(
        "-o",
        "--out",
        type=Path,
        required=True,
        metavar="OUT",
        help="汇总表写到哪里，格式和空表相同",
    )
    parser.add_argument(
        "--towns",
        type=_names,
        default=[],
        metavar="NAMES",
        help="全部乡镇的名称，用逗号或顿号隔开。各行照这个次序排，未报的写在表下",
    )
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def _names(words: str) -> list[str]:
    return [*dict.fromkeys(words.translate(str.maketrans(",，、", "   ")).split())]


@dataclass(frozen=True)
class _Taken:
    file: Path
    answer: ListAnswer


def run(args: argparse.Namespace) -> int:
    form = ListForm.read(read_bytes(args.form))
    if args.out.suffix.lower() != f".{form.upload.ending}":
        raise Refused(f"汇总表的格式和空表相同，-o 请写 .{form.upload.ending}。")
    if args.out.resolve() in {path.resolve() for path in (args.form, *args.files)}:
        raise Refused(f"-o 写的“{args.out.name}”是要汇总的文件之一，请换一个名字。")
    taken, refused = _read_all(form, args.files, args.towns)
    order = [town for town in args.towns or taken if town in taken]
    missing = [town for town in args.towns if town not in taken]
    rows = [TownRows(town, taken[town].answer.rows) for town in order]
    write_atomically(
        args.out, form.joined(rows, missing, [Path(one["file"]).name for one in refused])
    )
    towns = [_town_json(town, taken[town]) for town in order]
    total = sum(len(one.rows) for one in rows)
    if args.json:
        more = {"towns": towns, "missing": missing, "refused": refused}
        print_json({"out": str(args.out), "rows": total} | more)
    else:
        print_line(f"已写好：{args.out}。{len(towns)}个乡镇，共{total}行")
        _print_problems(towns, missing, refused)
    return 1 if missing or refused or any(one["notes"] for one in towns) else 0


def _read_all(
    form: ListForm, files: list[Path], towns: list[str]
) -> tuple[dict[str, _Taken], list[dict[str, str]]]:
    """Return the answers by township, and each file that was refused with the reason."""
    taken: dict[str, _Taken] = {}
    refused = []
    for file in dict.fromkeys(files):
        try:
            answer = read_answer(form, file.name, read_bytes(file))
            town = find_sender(answer, towns)
        except Refused as error:
            refused.append({"file": str(file), "why": str(error)})
            continue
        if town in taken:
            why = f"和“{taken[town].file.name}”都是{town}的，只汇总了那一份。请只留一份。"
            refused.append({"file": str(file), "why": why})
        else:
            taken[town] = _Taken(file, answer)
    return taken, refused


def _town_json(town: str, taken: _Taken) -> dict[str, Any]:
    answer = taken.answer
    return {"name": town, "file": str(taken.file), "rows": len(answer.rows), "notes": answer.notes}


def _print_problems(
    towns: list[dict[str, Any]], missing: list[str], refused: list[dict[str, str]]
) -> None:
    for town in towns:
        for note in town["notes"]:
            progress(f"要看  {town['name']}  {note}")
    for one in refused:
        progress(f"没有汇总  {one['file']}  {one['why']}")
    if missing:
        progress(f"未报  {'、'.join(missing)}")
