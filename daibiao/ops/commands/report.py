"""`daibiao report FILE -o OUT`: update a past report with this year's figures."""

import argparse
from dataclasses import asdict, replace
from functools import partial
from pathlib import Path
from typing import Any

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.figures.codes import filters_of
from daibiao.figures.subjects import KINDS_WITH_RECORD, SubjectKind
from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.numerals import to_number
from daibiao.lib.refusal import Refused
from daibiao.lib.text_alignment import Alignment
from daibiao.office.importing.queries import left_in
from daibiao.ops.commands.figures import warn_of_unwritten
from daibiao.ops.link_options import (
    add_link_options,
    obtain_answer,
    validate_link_options,
    wants_only_sheet,
    write_sheet,
)
from daibiao.ops.output import announce, print_json, print_line, progress
from daibiao.ops.report_for_each import validate_folder, write_each
from daibiao.ops.report_links import LinkedRenewal, add_linked_to, fill_by_answer
from daibiao.ops.report_lists import FilledLists
from daibiao.ops.report_remarks import PaperRemarks
from daibiao.ops.scope_options import ChosenScope, add_scope_options, choose_scope
from daibiao.ops.town_arguments import add_town_year, find_town
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.checking.reading import read_paper
from daibiao.papers.reports.drafts.compose import RenewedText
from daibiao.papers.reports.drafts.draft import MARGIN, Draft
from daibiao.papers.reports.drafts.open_places import open_places
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file
from daibiao.papers.reports.export.exporting import export, writer_for
from daibiao.papers.reports.export.file_plan import CannotCarry
from daibiao.papers.reports.export.own_file import fill_own_file, hidden_content_notice
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.lists.rows import with_own_rows
from daibiao.papers.reports.filling.offer_marks import with_offers
from daibiao.papers.reports.filling.open_blanks import with_open_blanks
from daibiao.papers.reports.filling.opened_form import OpenedForm, open_form
from daibiao.papers.reports.filling.papers_for_each import (
    PaperForOne,
    SettledPaper,
    subjects_in,
    with_own_lists,
)
from daibiao.papers.reports.filling.renewal import renew_for, template_job
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.tables.form_cells import form_cells
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.value_rows import ValueRow
from daibiao.papers.reports.scopes.paper_scope import scope_of
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import as_json
from daibiao.text.documents.blanks import BLANK
from daibiao.text.documents.file_changes import Spans
from daibiao.text.documents.paper import Paper
from daibiao.text.proofreading.typos.bigrams import reduced_notice

MAX_CLAUSE_CHARS = 14
WORKBOOK = ".xlsx"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "file",
        type=Path,
        metavar="FILE",
        help="模板、县里的表或往年的报告（.docx .xlsx .doc .wps .xls .et .pdf .txt）",
    )
    add_town_year(parser)
    add_scope_options(parser)
    parser.add_argument(
        "-o",
        "--out",
        type=Path,
        metavar="OUT",
        help="写到哪里（.docx .xlsx .pdf .html .txt）",
    )
    parser.add_argument(
        "--layout",
        choices=("own", "standard"),
        default="own",
        help="模板和结果都是 .docx 时：own 填回原文件（默认），standard 按公文版式重新排版",
    )
    parser.add_argument(
        "--each",
        choices=[kind.value for kind in KINDS_WITH_RECORD],
        help="给每位代表、每个小组或每个代表之家各填一份 Word；-o 写一个文件夹",
    )
    parser.add_argument(
        "--renew", action="store_true", help="写好的年份和数字也按台账更新；题目写着往年的不用加"
    )
    parser.add_argument(
        "--accept-suggestions",
        action="store_true",
        help="空着的地方，把很可能是的那个数先写上，标黄；仍算空着，要人核对",
    )
    parser.add_argument(
        "--comments", action="store_true", help="把可能的数、沿用的话和校对意见写成 Word 批注"
    )
    add_link_options(parser)
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def _validate(args: argparse.Namespace) -> None:
    validate_link_options(args)
    if args.each and args.accept_suggestions:
        raise Refused("--accept-suggestions 不能和 --each 一起用：请先在页面上选定各个数。")
    if not wants_only_sheet(args):
        if args.out is None:
            raise Refused("请用 -o 写明写到哪里。")
        if args.each:
            validate_folder(args.out)
        elif args.out.suffix.lower() != WORKBOOK:
            writer_for(args.out)
        if args.comments and (args.each or args.out.suffix.lower() != ".docx"):
            raise Refused("--comments 只用于一份 Word 文件：-o 请写 .docx，不要加 --each。")


def run(args: argparse.Namespace) -> int:  # noqa: PLR0915 - the command's steps, in their order
    _validate(args)
    town = find_town(args.town)
    announce("正在读台账、填数", args)
    past = parse_file(args.file)
    _require_fitting_format(past, args)
    chosen = _scope(town, args, past.text)
    form = open_form(past.document, chosen.scope, Author.operator())
    facts, linked = ReportFacts(chosen.scope), None
    report, context, notices = _fill(past, form, facts, args)
    notices += chosen.notices
    if args.sheet or args.answer or args.model:
        reader = read_paper(report.draft, facts)
        answer = obtain_answer(reader, args)
        if answer is None:
            return write_sheet(reader, args)
        linked = fill_by_answer(report, answer, facts)
        report = linked.rest
        notices += [*answer.notices, *linked.remarks]
    write = partial(_write, past=past, layout=args.layout, notices=notices)
    paper = linked.document if linked else report.document
    if args.each:
        places = with_open_blanks(paper).places
        settled = SettledPaper(paper.draft, facts, paper.links, places, Author.operator())
        papers = [_with_own_lists(one, form, chosen) for one in settled.papers()]
        ending = past.ending if args.layout == "own" else "docx"
        return write_each(papers, chosen, args, (write, ending), notices)
    review = PaperReview(paper, facts, args.year, PaperSource.of_text(form.text))
    remarks = PaperRemarks(form.text, report, review)
    if not form.lists or remarks.has_written_numbers:
        report = replace(report, findings=remarks.findings())
    written, guessed = with_offers(
        paper.draft, review.blank_rows, as_plain_numbers=args.accept_suggestions
    )
    lists = FilledLists.of(
        form, written, guessed, chosen.scope, takes_offers=args.accept_suggestions
    )
    layout = write(lists.draft, args.out, highlighted=lists.highlighted)
    notices += remarks.add_comments_to(args.out, lists.draft) if args.comments else []
    left_out, left = past.left_out if layout == "standard" else (), left_in(town, args.year)
    if args.json:
        more = {"unwritten": left.as_json(), "left_out": left_out, "notices": notices}
        result = add_linked_to(document(report, context, args.out), linked)
        result["layout"] = layout
        for entry, place in zip(result["open"], report.open, strict=True):
            entry.update(_offers_json(remarks.row_at(place), is_accepted=args.accept_suggestions))
        placed = _in_plain_offsets(lists.add_to(result) | remarks.as_json(), past, args.file)
        print_json(placed | chosen.as_json() | more)
    else:
        print_line(str(chosen))
        print_summary(report, context, args.out, linked, lists, is_tidied=layout == "standard")
        lists.print()
        _print_open(report, remarks, is_accepted=args.accept_suggestions)
        remarks.print(*(f"没有带过来  {thing}" for thing in left_out), *notices)
        warn_of_unwritten(left)
    has_remark = linked and linked.answer.remarks
    is_open = report.open or lists.open_count
    return 1 if is_open or report.findings or left or past.lacks_text or has_remark else 0


def _require_fitting_format(past: UploadedReport, args: argparse.Namespace) -> None:
    is_own = past.is_word_file and past.ending == "xlsx" and args.layout == "own"
    if args.out and not args.each and args.out.suffix.lower() == WORKBOOK and not is_own:
        raise Refused("只有 Excel 的表能填成 .xlsx，也不能重新排版。-o 请写 .docx。")


def _with_own_lists(paper: PaperForOne, form: OpenedForm, chosen: ChosenScope) -> PaperForOne:
    """Return one subject's paper with the form's lists, narrowed to that subject."""
    own = replace(paper, draft=with_own_rows(paper.draft, form.lists))
    return with_own_lists(own, [one.settings for one in form.lists], chosen.scope)


def _fill(
    past: UploadedReport, form: OpenedForm, facts: ReportFacts, args: argparse.Namespace
) -> tuple[RenewedText, ReportContext, list[str]]:
    """Return the filled text, what was counted for it, and the notices so far."""
    job = template_job(past.text, args.year, is_own_file=past.is_word_file, is_asked=args.renew)
    labelled = SubjectColumns(facts, Author.operator()).edits
    job = replace(job, labelled=labelled)
    report, context = renew_for(facts, args.year, form.document, job)
    notices = [*filter(None, (past.notice, reduced_notice()))]
    notices += filter(None, [hidden_content_notice(past.package)]) if past.is_word_file else ()
    has_edits = form.lists or report.edits
    if job.renews is False and not has_edits:
        notices.append("文件里没有要填的空，没有改动。要按台账更新写好的数字，请加 --renew。")
    return report, context, notices


def _scope(town: Township, args: argparse.Namespace, text: str) -> ChosenScope:
    """With `--each`, the paper is first filled for `--for`, or else for the first of that kind."""
    chosen = choose_scope(town, args, text)
    if not args.each or (chosen.subject and chosen.subject.kind == args.each):
        return chosen
    kind, period = SubjectKind(args.each), chosen.scope.period
    if args.subject:
        raise Refused(f"--for 写的不是{kind.label}，不能和 --each {kind} 一起用。")
    first = subjects_in(town, period, kind)[0]
    return replace(chosen, scope=scope_of(town, period, first), subject=first)


def _write(
    draft: Draft,
    out: Path,
    *,
    past: UploadedReport,
    layout: str,
    notices: list[str],
    highlighted: Spans = (),
) -> str:
    """Write the paper and return its layout. Why it is not the file's own is added to `notices`."""
    if past.is_word_file and layout == "own" and out.suffix.lower() == f".{past.ending}":
        try:
            write_atomically(out, fill_own_file(past.package, draft, highlighted))
        except CannotCarry as error:
            if out.suffix.lower() == WORKBOOK:
                raise
            notices.append(str(error))
        else:
            return "own"
    export(build_document(draft, past, highlighted), out)
    return "standard"


def _in_plain_offsets(document: dict[str, Any], past: UploadedReport, file: Path) -> dict[str, Any]:
    """Return the document with the offsets of `slots`, where an empty cell takes no room."""
    paragraphs = past.document.draft.paragraphs
    has_margins = any(one.kind == MARGIN and one.text.strip() for one in paragraphs)
    if past.ending == "xlsx" or not (BLANK in past.text or has_margins):
        return document
    alignment = Alignment(past.text, parse_file(file, with_blanks=False).text)
    for place in (
        *document["bound"],
        *document["open"],
        *document["findings"],
        *document["borrowed"],
    ):
        if place["start"] < place["end"]:
            place["start"], place["end"] = alignment.span(place["start"], place["end"])
    return document


def build_document(draft: Draft, past: UploadedReport, highlighted: Spans = ()) -> Paper:
    """Build the same document as the web page does, with the past report's pictures and layout."""
    opens = [(place.start, place.end) for place in open_places(draft)]
    return paper_of(draft, sorted([*opens, *highlighted]), pictures=past.shown)


def document(report: RenewedText, context: ReportContext, out: Path) -> dict[str, Any]:
    def given(start: int, end: int) -> dict[str, Any]:
        return dict(zip(("start", "end"), report.tidied.back(start, end), strict=True))

    return {
        "out": str(out),
        "bound": [given(b.slot.start, b.slot.end) | _bound(b, context) for b in report.bound],
        "open": [
            given(o.start, o.end) | {"text": o.text, "why": o.why, "beside": list(o.alternatives)}
            for o in report.open
        ],
        "findings": [asdict(f) | given(f.start, f.end) for f in report.findings],
        "tidied": report.tidy_notices,
    }


def _bound(binding: NumberBinding, context: ReportContext) -> dict[str, Any]:
    counted = context.values[str(binding.figure)]
    is_multiple = binding.slot.unit[:1] in {"万", "亿"}  # 5.6万元 is the value 56000 in 元
    return {
        "figure": binding.figure,
        "value": as_json(counted.value),
        "unit": counted.unit if is_multiple else binding.slot.unit or counted.unit,
        "claim": binding.words or counted.name,
        "filter": {
            condition.column.field: condition.value for condition in filters_of(str(binding.figure))
        },
        "beside": [
            {"figure": code, "value": as_json(context.values[code].value)}
            for code in binding.alternatives
            if code in context.values
        ],
    }


def _offers_json(row: ValueRow | None, *, is_accepted: bool) -> dict[str, Any]:
    """Return the numbers that an open blank is offered, and whether the first was written in."""
    offers = [offer for offer in (row.offers if row else ()) if offer.number is not None]
    is_written = bool(is_accepted and row and row.likely_offer and not row.is_marked)
    listed = [{"value": as_json(one.number), "text": one.counts_what} for one in offers]
    if row and (number := to_number(row.suggestion.strip("第次会议"))):
        listed.append({"value": number, "text": row.suggestion})
    return {"offers": listed, "is_written": is_written}


def _print_open(report: RenewedText, remarks: PaperRemarks, *, is_accepted: bool) -> None:
    cells = {cell.start: cell.name for table in form_cells(report.template) for cell in table}
    for place in report.open:
        row = remarks.row_at(place)
        clause = row.before.rpartition("，")[2][-MAX_CLAUSE_CHARS:] if row else ""
        name, offers = cells.get(place.start) or clause + place.text, row.offers if row else ()
        if is_accepted and row and row.likely_offer and not row.is_marked:
            progress(f"待核  {name}  已写上{offers[0].words}，标黄：{offers[0].counts_what}")
        else:
            listed = "；".join(f"{offer.words}（{offer.counts_what}）" for offer in offers)
            listed = listed or (row.suggestion if row else "")
            progress(f"空着  {name}  {f'可能是：{listed}' if listed else place.why}")


def print_summary(
    report: RenewedText,
    context: ReportContext,
    out: Path,
    linked: LinkedRenewal | None,
    lists: FilledLists,
    *,
    is_tidied: bool = True,
) -> None:
    print_line(f"已写好：{out}")
    if linked:
        print_line(str(linked.answer))
    filled = len(report.bound) + len(report.filled_without_figure) + lists.filled_count
    filled += len(linked.filled) if linked else 0
    print_line(f"取自台账的数字 {filled} 处，还空着 {len(report.open) + lists.open_count} 处")
    print_line(f"要看的 {len(report.findings)} 处")
    if is_tidied and report.tidy_notices:
        print_line(f"原稿整理过：{'，'.join(report.tidy_notices)}")
    for finding in report.findings:
        progress(f"要看  {finding.quote}  {finding.message}")
