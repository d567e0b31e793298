"""`--sheet`, `--answer` and `--model` of `verify` and `report`: a model links the values."""

import argparse
from pathlib import Path
from typing import Any

from daibiao.core.model_service.actions import ask_now
from daibiao.core.registers.author import Author
from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.refusal import Refused
from daibiao.ops.output import print_json, print_line, progress
from daibiao.papers.reports.assistant.linking.answer import LinkAnswer, read_link_answer
from daibiao.papers.reports.assistant.linking.request import (
    LinkRequest,
    link_request,
    questions_about,
    whole_paper,
)
from daibiao.papers.reports.assistant.linking.typed_words import NO_CHOICE, LinkChoice
from daibiao.papers.reports.checking.reading import PaperReader
from daibiao.papers.reports.models import RequestPurpose
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.text.documents.reader import read


def add_link_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--sheet",
        type=Path,
        metavar="FILE",
        help="写出请大模型复核的文字：依据，和挖空了数字的稿子",
    )
    parser.add_argument("--answer", type=Path, metavar="FILE", help="采用大模型对这段文字的答复")
    parser.add_argument("--model", action="store_true", help="请管理员设置的大模型服务复核")
    parser.add_argument(
        "--with-cases",
        action="store_true",
        help="和 --sheet、--model 一起用：连与稿子相近的记录的标题和原话一起发",
    )


def validate_link_options(args: argparse.Namespace) -> None:
    if args.answer and (args.sheet or args.model):
        raise Refused("--answer 采用的是已有的答复，不能和 --sheet、--model 一起用。")
    if args.sheet and args.sheet.resolve() == args.file.resolve():
        raise Refused("--sheet 写出的文字会盖掉稿子，请换一个文件名。")


def wants_only_sheet(args: argparse.Namespace) -> bool:
    return bool(args.sheet) and not args.model


def request_on(reader: PaperReader, choice: LinkChoice = NO_CHOICE) -> LinkRequest:
    """Return the request for a whole paper's links; a record's example goes only if chosen."""
    gate = OutgoingFilter(reader.period.book, draft=reader.draft)
    return link_request(reader, whole_paper(reader.draft), gate, choice=choice)


def read_answer(reader: PaperReader, answer: str) -> LinkAnswer:
    """Parse a model's reply to that request. Raises UnusableAnswer."""
    gate = OutgoingFilter(reader.period.book, draft=reader.draft)
    questions = questions_about(reader, whole_paper(reader.draft), gate)
    return read_link_answer(answer, questions, reader)


def write_sheet(reader: PaperReader, args: argparse.Namespace) -> int:
    """Write the request, say so, and return the exit code."""
    request = _written_request(reader, args)
    blanks = len(request.questions.places)
    if args.json:
        facts = [{"id": number, "text": text} for number, text in request.facts.items()]
        notices = [request.notice] if request.notice else []
        print_json({"sheet": str(args.sheet), "facts": facts, "blanks": blanks, "notices": notices})
        return 0
    print_line(
        f"已写好：{args.sheet}（{len(request.facts)}条依据，{blanks}个空，{len(request.text)}字）"
    )
    print_line("请通读后发给本单位允许使用的大模型，再用 --answer 采用它的答复")
    if args.out:
        progress(f"只写了请大模型复核的文字，没有写{args.out}")
    return 0


def obtain_answer(reader: PaperReader, args: argparse.Namespace) -> LinkAnswer | None:
    """Return the answer in the file or from the service; None if neither was asked for.

    Raises Refused.
    """
    if args.answer:
        return read_answer(reader, read(args.answer))
    if not args.model:
        return None
    request, town = _written_request(reader, args), reader.period.book.facts.scope.town
    progress(f"正在请大模型复核{len(request.questions.places)}处")
    reply = ask_now(Author.operator(), town, RequestPurpose.READING, request.text)
    return read_link_answer(reply, request.questions, reader)


def answer_json(answer: LinkAnswer) -> dict[str, Any]:
    return {
        "linked": answer.linked,
        "without_fact": len(answer.links) - answer.linked,
        "dropped": answer.dropped.total(),
        "unanswered": answer.unanswered,
    }


def _written_request(reader: PaperReader, args: argparse.Namespace) -> LinkRequest:
    request = request_on(reader)
    if args.with_cases:
        request = request_on(reader, LinkChoice(frozenset(c.mark for c in request.typed.proposed)))
    elif request.typed.proposed and not args.json:
        held = len(request.typed.proposed)
        progress(f"有{held}条相近记录的标题或原话没有发出；要发出的，请加 --with-cases")
    if args.sheet:
        write_atomically(args.sheet, request.text.encode())
    if request.notice:
        progress(request.notice)
    return request
