"""`daibiao verify FILE`: check any paper against the records, and store nothing."""

import argparse
from pathlib import Path

from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.refusal import Refused
from daibiao.ops.checked_output import facts_json, number_facts, print_check, sentence_json
from daibiao.ops.link_options import (
    add_link_options,
    answer_json,
    obtain_answer,
    validate_link_options,
    wants_only_sheet,
    write_sheet,
)
from daibiao.ops.output import announce, print_json, print_line, progress
from daibiao.ops.scope_options import add_scope_options, choose_scope
from daibiao.ops.town_arguments import add_town_year, find_town
from daibiao.papers.reports.assistant.linking.remarks import UNPLACED
from daibiao.papers.reports.assistant.linking.request import numbered_facts, whole_paper
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.verification import verify_upload
from daibiao.text.prose.document import parse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "file", type=Path, metavar="FILE", help="要核对的稿子（.docx .doc .wps .pdf .txt）"
    )
    add_town_year(parser)
    add_scope_options(parser)
    parser.add_argument("-o", "--out", type=Path, metavar="OUT", help="写出带批注的稿子（.docx）")
    add_link_options(parser)
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def _validate(args: argparse.Namespace) -> None:
    if args.out and args.out.suffix.lower() != ".docx":
        raise Refused("批注只能写在 Word 文件里，-o 请用 .docx 结尾的文件名。")
    validate_link_options(args)


def run(args: argparse.Namespace) -> int:
    """Return 1 for a problem, a value that was not compared, or a part that was not read."""
    _validate(args)
    town = find_town(args.town)
    announce("正在对照台账核对", args)
    upload = parse_file(args.file, with_blanks=False)
    chosen = choose_scope(town, args, upload.text)
    paper = verify_upload(upload, ReportFacts(chosen.scope))
    reader, notices = paper.review.reader, [*chosen.notices, *paper.notices]
    if wants_only_sheet(args):
        return write_sheet(reader, args)
    if answer := obtain_answer(reader, args):
        paper = paper.linked(answer.links, answer.readings)
        notices += answer.notices
    if args.out:
        write_atomically(args.out, paper.word_file())
    blanks = sum(slot.is_placeholder for slot in parse(paper.draft.text).slots)
    notices += [f"稿子里还有{blanks}处空着"] if blanks else []
    if args.json:
        asked = numbered_facts(reader, whole_paper(paper.draft)) if answer else {}
        numbers = number_facts(paper.sentences, {fact.key: n for n, fact in asked.items()})
        print_json(
            {
                "out": str(args.out) if args.out else None,
                "facts": facts_json(paper.sentences, numbers),
                "sentences": [sentence_json(sentence, numbers) for sentence in paper.sentences],
                "notices": notices,
                "answer": answer_json(answer) if answer else None,
                **chosen.as_json(),
            }
        )
    else:
        if args.out:
            print_line(f"已写好：{args.out}")
        print_line(str(chosen))
        if answer:
            print_line(str(answer))
        print_check(paper.sentences)
        for notice in notices:
            progress(notice)
    is_unsettled = any(one.problems or one.uncompared for one in paper.sentences)
    has_remark = answer and UNPLACED in answer.remarks
    return 1 if is_unsettled or blanks or has_remark or paper.upload.lacks_text else 0
