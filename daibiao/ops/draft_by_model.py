"""`daibiao draft FORM --sheet | --answer | --model`: a model writes from the numbered facts."""

import argparse
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from daibiao.core.model_service.actions import ask_now
from daibiao.core.model_service.failures import Failure, ModelFailed
from daibiao.core.model_service.queries import configured_service
from daibiao.core.registers.author import Author
from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.refusal import Refused
from daibiao.ops.checked_output import facts_json, number_facts, print_check, sentence_json
from daibiao.ops.link_options import answer_json
from daibiao.ops.output import print_json, print_line, progress
from daibiao.ops.report_remarks import borrowed_json, print_borrowed
from daibiao.papers.reports.assistant.fact_sheets import PASTED, CurrentFactSheet, make_sheet
from daibiao.papers.reports.assistant.linking.answer import LinkAnswer, read_link_answer
from daibiao.papers.reports.assistant.linking.remarks import UNPLACED
from daibiao.papers.reports.assistant.linking.request import cited_keys, link_request
from daibiao.papers.reports.check_results import CheckedSentence
from daibiao.papers.reports.checking.linking import with_links
from daibiao.papers.reports.checking.reading import read_paper
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.export.exporting import export
from daibiao.papers.reports.export.pictures import read_pictures
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.fact_book import UNKNOWN_NUMBER
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.writing.outlines.composer import table_start
from daibiao.papers.reports.writing.outlines.described import is_described
from daibiao.papers.reports.writing.outlines.form import PaperOutline
from daibiao.papers.reports.writing.sheet.answer import AnsweredPaper
from daibiao.text.documents.reader import read


def run(form: PaperOutline, scope: ReportScope, args: argparse.Namespace) -> int:
    """Return 1 for a problem, a value that was not compared or an open place. Raises Refused."""
    sheet = CurrentFactSheet.of_paper(form, scope)
    if is_described(form):
        sheet.require_records()
    if args.answer:
        return _write_paper(sheet, sheet.read(read(args.answer), PASTED), LinkAnswer(), args, {})
    town, by = sheet.paper.facts.scope.town, Author.operator()
    service = configured_service(town) if args.model else None
    if args.model and service is None:
        raise ModelFailed(Failure.NOT_SET)
    offers = make_sheet(sheet=sheet, by=by, length=ParagraphLength[args.length.upper()])
    if args.with_cases:
        sheet.also_chosen = {case.key for case in sheet.proposed_cases(offers)}
    held = sheet.held_back(offers, by)
    if held and not args.json:
        for one in held:
            progress(f"没有发出  {one.words}  （{one.reason}）")
        progress("要发出的，请在网页的依据清单里选用；加 --with-cases 则发出程序推荐的事例")
    request = sheet.request(offers)
    facts = [{"id": one.number, "text": one.fact.text} for one in sheet.numbered(offers)]
    document: dict[str, Any] = {
        "facts": facts,
        "held_back": [{"text": one.words, "reason": one.reason} for one in held],
    }
    if args.sheet:
        write_atomically(args.sheet, request.encode())
        document["sheet"] = str(args.sheet)
    if service is None:
        _report_sheet(sheet, document, len(request), as_json=args.json)
        if args.out:
            progress(f"只写了依据清单，没有写{args.out}")
        return 0
    progress(f"已把{len(facts)}条依据发给{service.model}，正在等候答复")
    answered = sheet.read(ask_now(by, town, "起草", request), service.model)
    return _write_paper(sheet, answered, _second_reading(sheet, answered), args, document)


def _report_sheet(
    sheet: CurrentFactSheet, document: dict[str, Any], size: int, *, as_json: bool
) -> None:
    if as_json:
        print_json(document)
    else:
        print_line(f"已写好：{document['sheet']}（{len(document['facts'])}条依据，{size}字）")
        print_line("请通读后发给本单位允许使用的大模型，再用 --answer 核对它的答复")
    if waiting := sheet.uncleared_news(Author.operator()):
        progress(f"有{len(waiting)}篇信息稿没有列入。请在网页的依据清单里看过，再勾选")


def _second_reading(sheet: CurrentFactSheet, answered: AnsweredPaper) -> LinkAnswer:
    """The links are an aid, so the paper is written without them if the service fails now."""
    draft, notes, facts = answered.draft, answered.notes, sheet.paper.facts
    own, reader = own_notes(draft, notes), read_paper(draft, facts)
    sentences = [sentence for sentence in sentences_of(draft) if sentence.identity in own]
    gate = sheet.outgoing.with_draft(draft, notes)
    progress("正在请大模型复核")
    try:
        request = link_request(reader, sentences, gate, cited_keys(notes), only_sheet=True)
        reply = ask_now(Author.operator(), facts.scope.town, "复核", request.text)
        return read_link_answer(reply, request.questions, reader)
    except Refused as error:
        progress(f"没有复核成：{error}")
        return LinkAnswer()


def _write_paper(
    sheet: CurrentFactSheet,
    answered: AnsweredPaper,
    reading: LinkAnswer,
    args: argparse.Namespace,
    document: dict[str, Any],
) -> int:
    draft, facts = answered.draft, sheet.paper.facts
    for line in answered.left_out:
        progress(f"像是大模型对您说的话，没有写入：{line}")
    for remark in answered.remarks:
        progress(remark)
    readings = reading.readings
    paper = with_links(Document(draft, notes=(*answered.notes,)), reading.links, facts)
    reviewed = PaperReview(paper, facts, facts.scope.year, readings=readings)
    checked = reviewed.checked
    doubted = [sentence for sentence in reviewed.checked if sentence.problems]
    marked, spans = _marked(draft, doubted, [(p.start, p.end) for p in reviewed.open])
    export(paper_of(marked, spans, pictures=read_pictures(sheet.paper.pictures)), args.out)
    numbers = _fact_numbers(sheet, answered, checked)
    listed = [*document.get("facts", ())]
    document |= {
        "facts": listed + [one for one in facts_json(checked, numbers) if one not in listed],
        "remarks": [readings[UNPLACED]] if UNPLACED in readings else [],
        "notices": [*answered.remarks],
        "out": str(args.out),
        "sentences": [*_sentences(answered, reviewed.checked, numbers)],
        "second_reader": bool(readings),
        "answer": answer_json(reading) if readings else None,
        "open": [
            {"start": p.start, "end": p.end, "text": p.text, "why": p.why} for p in reviewed.open
        ],
        "findings": [asdict(remark.finding) for remark in reviewed.remarks],
        "borrowed": borrowed_json(reviewed.borrowed_words, draft, draft.text),
    }
    if args.json:
        print_json(document)
    else:
        _summarise(document, reviewed.checked)
    is_unsettled = doubted or any(sentence.uncompared for sentence in reviewed.checked)
    return 1 if is_unsettled or reviewed.open or document["remarks"] else 0


def _marked(
    draft: Draft, doubted: Sequence[CheckedSentence], blanks: Sequence[tuple[int, int]]
) -> tuple[Draft, list[tuple[int, int]]]:
    """Return the draft with a mark after each doubted sentence, and the words to highlight."""
    spans = [*blanks]
    spans += [(s.start + p.start, s.start + p.end) for s in doubted for p in s.problems]
    for sentence in reversed(doubted):
        draft = draft.changed(sentence.end, sentence.end, [UNCHECKED])

    def shift(at: int) -> int:
        return len(UNCHECKED) * sum(sentence.end <= at for sentence in doubted)

    return draft, [(start + shift(start), end + shift(start)) for start, end in spans]


def _fact_numbers(
    sheet: CurrentFactSheet, answered: AnsweredPaper, checked: Sequence[CheckedSentence]
) -> dict[str, int]:
    """A number that the answer cites stays, although the sheet does not have it."""
    numbers = {entry.key: entry.number for entry in sheet.entries}
    for key, _ in (fact for note in answered.notes for fact in note.facts or ()):
        if key.startswith(UNKNOWN_NUMBER):
            numbers[key] = int(key.removeprefix(UNKNOWN_NUMBER))
    return number_facts(checked, numbers)


def _sentences(
    answered: AnsweredPaper, checked: Sequence[CheckedSentence], numbers: Mapping[str, int]
) -> Iterator[dict[str, Any]]:
    cited = {note.identity: [key for key, _ in note.facts or ()] for note in answered.notes}
    results = {sentence.identity: sentence for sentence in checked}
    end = table_start(answered.draft)
    for sentence in (s for s in sentences_of(answered.draft) if s.paragraph < end):
        ours = CheckedSentence(identity="", text=sentence.text, paragraph=0, start=0, end=0)
        entry = sentence_json(results.get(sentence.identity, ours), numbers)
        marked = [numbers[key] for key in cited.get(sentence.identity, ())]
        yield entry | {
            "facts": [*dict.fromkeys([*marked, *entry["facts"]])],
            "figures": [chip.code for chip in sentence.chips if not chip.cites_record],
        }


def _summarise(document: dict[str, Any], checked: Sequence[CheckedSentence]) -> None:
    print_line(f"已写好：{document['out']}")
    print_check(checked)
    if document["second_reader"]:
        print_line("已经大模型复核")
    for remark in document["remarks"]:
        progress(f"复核  {remark}")
    for place in document["open"]:
        progress(f"空着  {place['text']}  {place['why']}")
    print_borrowed(document["borrowed"])
    for finding in document["findings"]:
        progress(f"校对  {finding['quote']}  {finding['message']}")
