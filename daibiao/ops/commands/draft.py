"""`daibiao draft FORM -o OUT`: generate a document from the registers."""

import argparse
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.lib.refusal import Refused
from daibiao.office.importing.queries import left_in
from daibiao.ops.commands.figures import warn_of_unwritten
from daibiao.ops.output import announce, print_json, print_line, progress
from daibiao.ops.town_arguments import add_town_year, find_town, period_from_args
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Paragraph
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sentences import chips_of, plain_text, split_sentences
from daibiao.papers.reports.editing.from_records.first_draft import (
    DraftedPaper,
    deputy_named_in,
    draft_paper,
)
from daibiao.papers.reports.editing.from_records.gaps import missing_towns
from daibiao.papers.reports.export.exporting import export, writer_for
from daibiao.papers.reports.export.pictures import read_pictures
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.facts.store import STATED, ReportFacts
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.writing.outlines import BY_SLUG, main_form
from daibiao.papers.reports.writing.outlines.composer import table_start
from daibiao.papers.reports.writing.outlines.described import OTHER, described_form, is_described
from daibiao.papers.reports.writing.outlines.form import PaperOutline

MAX_KEY_DIGITS = 15


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("form", metavar="FORM", help="文稿的种类，如 presidium 或 主席团工作报告")
    parser.add_argument("--list", action="store_true", help="列出文稿的种类")
    add_town_year(parser)
    parser.add_argument(
        "-o",
        "--out",
        type=Path,
        metavar="OUT",
        help="写到哪里（.docx .pdf .html .txt）",
    )
    parser.add_argument(
        "--length", choices=("short", "usual", "long"), default="usual", help="篇幅"
    )
    parser.add_argument(
        "--record", metavar="REGISTER:ID", help="简报、视察调研报告写哪条记录，如 inspections:12"
    )
    parser.add_argument("--deputy", metavar="NAME", help="述职报告写哪位代表：姓名或档案号")
    parser.add_argument(
        "--about", metavar="TEXT", help="other 写什么，如：在全县人大工作会上的交流发言，1200字"
    )
    parser.add_argument(
        "--notice", type=Path, metavar="FILE", help="上级的通知，作为对 other 的要求"
    )
    parser.add_argument(
        "--sheet", type=Path, metavar="FILE", help="写出发给大模型的依据清单；不必给 -o"
    )
    parser.add_argument(
        "--answer", type=Path, metavar="FILE", help="对照最近的依据清单核对大模型的答复，写成文稿"
    )
    parser.add_argument("--model", action="store_true", help="请管理员设置的大模型服务起草并复核")
    parser.add_argument(
        "--with-cases", action="store_true", help="连同程序推荐、还没有人选用的群众事例一起发出"
    )
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def run(args: argparse.Namespace) -> int:
    form = _form_named(args.form)
    _check_arguments(form, args)
    if args.out:
        writer_for(args.out)
    town = find_town(args.town)
    if not form.is_for(town):
        kind = town.get_kind_display()
        raise Refused(f"{town.name}是{kind}，不写{form.name}。年度报告请用 {main_form(town)}。")
    announce("正在读台账、起草", args)
    if is_described(form):
        form = _described(town, args)
    if args.sheet or args.answer or args.model:
        from daibiao.ops import draft_by_model  # noqa: PLC0415 - it loads every reader

        return draft_by_model.run(form, _scope(form, town, args), args)
    drafted = draft_paper(form, _scope(form, town, args), ParagraphLength[args.length.upper()])
    if form.books:  # only a paper on one record or deputy quotes news items
        drafted = _with_news_items(form, drafted, town)
    draft, scope = drafted.draft, drafted.facts.scope
    reviewed = PaperReview(Document(draft), drafted.facts, scope.year)
    opens = [(place.start, place.end) for place in reviewed.open]
    opens += [(case.sentence.start, case.sentence.end) for case in reviewed.unseen_cases]
    export(paper_of(draft, opens, pictures=read_pictures(drafted.pictures)), args.out)
    left, table = left_in(town, args.year), table_start(draft)
    document = {
        "out": str(args.out),
        "sentences": [*_sentences(draft.paragraphs[:table], drafted.facts)],
        "attached": [*_sentences(draft.paragraphs[table:], drafted.facts)],
        "open": [
            {"start": p.start, "end": p.end, "text": p.text, "why": p.why} for p in reviewed.open
        ],
        "findings": [asdict(remark.finding) for remark in reviewed.remarks],
        "missing_towns": missing_towns(draft, scope),
        "unwritten": left.as_json(),
    }
    if args.json:
        print_json(document)
    else:
        _summarise(document)
        warn_of_unwritten(left)
    return 1 if reviewed.open or reviewed.remarks or left else 0


def _with_news_items(form: PaperOutline, drafted: DraftedPaper, town: Township) -> DraftedPaper:
    """Quote the record's news items, and list what is masked in them without an answer."""
    from daibiao.papers.reports.editing.from_records import stored_items  # noqa: PLC0415 - as above
    from daibiao.papers.reports.writing.sheet.doubts import MaskingDoubts  # noqa: PLC0415 - slow to load

    for line in MaskingDoubts(town, stored_items.quoted_notes(form, drafted.facts)).describe():
        progress(line)
    return stored_items.with_stored_items(form, drafted)


def _form_named(name: str) -> PaperOutline:
    """Find a form by its code or its Chinese name. Raises Refused."""
    forms = (*BY_SLUG.values(), OTHER)
    for form in forms:
        if name in {form.slug, form.name}:
            return form
    known = "、".join(f"{form.name}（{form.slug}）" for form in forms)
    raise Refused(f"没有“{name}”这种文稿。请从中选一种：{known}。")


def _described(town: Township, args: argparse.Namespace) -> PaperOutline:
    """Return the form of `draft other`, on the town, a deputy or a record. Raises Refused."""
    from daibiao.text.documents.reader import read  # noqa: PLC0415 - it loads every reader

    register_slug = (args.record or "").partition(":")[0]
    if args.deputy or (not args.record and deputy_named_in(args.about or "", town)):
        register_slug = DEPUTY
    return described_form(args.about or "", register_slug, read(args.notice) if args.notice else "")


def _check_arguments(form: PaperOutline, args: argparse.Namespace) -> None:
    """Raise Refused for flags that do not go together, before anything is sent or stored."""
    if is_described(form) and not (args.sheet or args.answer or args.model):
        raise Refused("other 要请大模型写，请加上 --sheet、--answer 或 --model。")
    if not is_described(form) and (args.about is not None or args.notice):
        raise Refused("--about 和 --notice 只用于 other，请去掉它，或者改写 draft other。")
    if args.answer and (args.sheet or args.model):
        raise Refused("--answer 核对的是已有的答复，不能和 --sheet、--model 一起用。")
    if args.with_cases and not (args.sheet or args.model):
        raise Refused("--with-cases 要和 --sheet 或 --model 一起用。")
    if args.out is None and (args.answer or args.model or not args.sheet):
        raise Refused("请用 -o 写明文稿写到哪里，如 -o 工作报告.docx。")


def _scope(form: PaperOutline, town: Township, args: argparse.Namespace) -> ReportScope:
    days = period_from_args(town, args)
    if (args.record and form.scope != "event") or (args.deputy and form.scope != "deputy"):
        raise Refused("--record 只用于 bulletin 和 inspection，--deputy 只用于 deputy，请去掉它。")
    if form.scope == "county":
        if town.county is None:
            raise Refused(f"{town.name}没有登记所在的县，不能起草全县的报告。")
        return ReportScope(town.county, days)
    if form.scope == "deputy":
        named = None if args.deputy else deputy_named_in(args.about or "", town)
        return ReportScope(town, days, DEPUTY, named or _deputy(town, args.deputy or ""))
    register_slug, _, key = (args.record or "").partition(":")
    if args.record and not _is_key(key):
        raise Refused("--record 请写成“台账:记录号”，如 inspections:12。")
    return ReportScope(town, days, register_slug, int(key) if key else None)


def _is_key(text: str) -> bool:
    return text.isdecimal() and len(text) <= MAX_KEY_DIGITS


def _deputy(town: Township, name: str) -> int:
    if _is_key(name):
        return int(name)
    keys = [*Person.objects.filter(township=town, name=name).values_list("pk", flat=True)]
    if len(keys) > 1:
        raise Refused(f"有几位代表都叫{name}，--deputy 请改写档案号：{'、'.join(map(str, keys))}。")
    if not keys:
        raise Refused("请用 --deputy 写明名册里一位代表的姓名。")
    return keys[0]


def _sentences(paragraphs: Sequence[Paragraph], facts: ReportFacts) -> Iterator[dict[str, Any]]:
    for paragraph in paragraphs:
        is_proposal = paragraph.recipe is not None and paragraph.recipe.is_proposal
        for sentence in filter(plain_text, split_sentences(paragraph.pieces)):
            chips = chips_of(sentence)
            citations = filter(None, (Citation.parse(chip.code) for chip in chips))
            records = [r for citation in citations for r in facts.cited_records(citation)]
            rows = dict.fromkeys(record.address for record in records)
            yield {
                "text": plain_text(sentence),
                "figures": [*dict.fromkeys(chip.code for chip in chips if not chip.cites_record)],
                "rows": [
                    {"register": register_slug, "id": key}
                    for register_slug, key in rows
                    if register_slug
                ],
                "stated": [
                    *(record.row.code for record in records if record.kind == STATED),
                    *(chip.code for chip in chips if chip.code in facts.stated),
                ],
                "proposed": is_proposal or bool(facts.unseen_codes(chips)),
            }


def _summarise(document: dict[str, Any]) -> None:
    sentences = document["sentences"]
    rows = {(row["register"], row["id"]) for sentence in sentences for row in sentence["rows"]}
    print_line(f"已写好：{document['out']}")
    print_line(f"共{sum(len(sentence['text']) for sentence in sentences)}字，引用记录{len(rows)}条")
    if any(sentence["proposed"] for sentence in sentences):
        print_line("带底色的事例照记录的原话写入，不足和下一步的任务是拟出的，请审定")
    for place in document["open"]:
        progress(f"空着  {place['text']}  {place['why']}")
    for finding in document["findings"]:
        progress(f"要看  {finding['quote']}  {finding['message']}")
    for register, towns in document["missing_towns"].items():
        progress(f"没有记录  {register}  {'、'.join(towns)}")
