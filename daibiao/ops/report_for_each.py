"""`daibiao report FILE --each KIND -o FOLDER`: one filled paper for each deputy, group or home."""

import argparse
from collections.abc import Callable, Sequence
from pathlib import Path

from daibiao.lib.refusal import Refused
from daibiao.ops.output import print_json, print_line, progress
from daibiao.ops.scope_options import ChosenScope
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.filling.papers_for_each import PaperForOne

Write = Callable[[Draft, Path], str]  # returns the layout


def validate_folder(folder: Path) -> None:
    if folder.is_file() or folder.suffix.lower() in {".docx", ".xlsx"}:
        raise Refused(f"--each 要写出许多份，-o 请写一个文件夹，不是 {folder.name}。")


def write_each(
    papers: Sequence[PaperForOne],
    chosen: ChosenScope,
    args: argparse.Namespace,
    writer: tuple[Write, str],
    notices: list[str],
) -> int:
    """Write the papers, list those with open blanks, and return the exit code.

    `writer` is the function that writes a file, and the files' ending.
    """
    write, ending = writer
    args.out.mkdir(parents=True, exist_ok=True)
    listed = []
    for number, paper in enumerate(papers, 1):
        path = args.out / f"{number:02} {paper.file_name}.{ending}"
        blanks = [{"start": one.start, "end": one.end, "text": one.text} for one in paper.open]
        layout = write(paper.draft, path)
        listed.append(
            {"name": paper.subject.label, "out": str(path), "layout": layout, "open": blanks}
        )
    unfinished = [paper for paper in papers if paper.open]
    if args.json:
        document = {"out": str(args.out), "each": args.each, "period": chosen.as_json()["period"]}
        print_json(document | {"papers": listed, "notices": [*dict.fromkeys(notices)]})
    else:
        print_line(f"已写好{len(papers)}份：{args.out}，其中{len(unfinished)}份还有空着的")
        for paper in unfinished:
            progress(f"空着  {paper.subject.label}  {'；'.join(paper.open_words())}")
        for notice in dict.fromkeys(notices):
            progress(notice)
    return int(bool(unfinished))
