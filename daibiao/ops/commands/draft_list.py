"""`daibiao draft --list`: list the kinds of document; it needs no database."""

import argparse

from daibiao.ops.output import print_json, print_line
from daibiao.papers.reports.writing.outlines import FORMS
from daibiao.papers.reports.writing.outlines.described import OTHER


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--list", action="store_true", help="列出文稿的种类")
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def run(args: argparse.Namespace) -> int:
    forms = (*FORMS, OTHER)
    if args.json:
        print_json(
            {"forms": [form.model_dump(include={"slug", "name", "about"}) for form in forms]}
        )
    else:
        print_line("\n".join(f"{form.slug:12}{form.name}：{form.about}" for form in forms))
    return 0
