"""Build the editor's popup card for a blank, number or finding: its status and its buttons."""

from collections.abc import Iterator
from dataclasses import replace

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.views.decorators.http import require_safe

from daibiao.core.registers.personal_data import PersonalData
from daibiao.figures.codes import figure_of, subject_of
from daibiao.lib.excerpts import excerpt
from daibiao.papers.reports.borrowed_sentences import borrowed_rows
from daibiao.papers.reports.drafts.sections import is_prose
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.editing.from_records.stored_items import sentences_that_may_answer
from daibiao.papers.reports.filling.blank_links import BlankLinker
from daibiao.papers.reports.filling.lists.choices import open_place_at
from daibiao.papers.reports.filling.lists.notes import note_on
from daibiao.papers.reports.filling.lists.settings import BY_HAND, NOTHING
from daibiao.papers.reports.filling.value_answers import template_of
from daibiao.papers.reports.links import LinkAuthor
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.offers import ValueOffer
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoItem, TodoKind, list_hints, value_key
from daibiao.papers.reports.review.value_rows import (
    NO_FACT,
    SUGGESTED,
    RowGone,
    ValueRow,
    ValueState,
)
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns
from daibiao.papers.reports.signing.approval import is_own_remark, open_remarks
from daibiao.papers.reports.signing.changes_since import todos_of
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.writing.outlines.outline import outdated_paragraphs
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_writable_report
from daibiao.web.desk.report.card_answers import (
    MAX_FACT_CHARS,
    answer_card,
    lower_bound_actions,
    rows_url,
    takes_questions,
    waiting_rows_link,
)
from daibiao.web.desk.report.cards import CardAction, Fields, PlaceCard
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.paragraph_scopes import value_context
from daibiao.web.desk.report.sentence_checks import show_case
from daibiao.web.office_wording import worded
from daibiao.web.readers import current_reader

SEEN = "已看过，保留原文"
CHARS_BEFORE, CHARS_AFTER = 18, 12


@require_safe
def show_place(request: HttpRequest, report: int) -> HttpResponse:
    """Render the popup card for the blank, value or to-do item whose key is `?at=`.

    A value's card also shows what its paragraph counts. With `?words=`, render only the recorded
    values that match those words.
    """
    desk, row = get_writable_report(request, report)
    key, review = request.GET.get("at", ""), review_of(row)
    value = next((candidate for candidate in review.rows if value_key(candidate) == key), None)
    cards, context = CardBuilder(desk, row, review), {"desk": desk, "report": row}
    gone = PlaceCard("这一处已经变了", [str(RowGone())])
    if "words" in request.GET:
        words = request.GET["words"].strip()
        context["card"] = answer_card(words, value, review, row, desk) if value else gone
        return render_part(request, "place_options", context)
    item = next((todo for todo in (*todos_of(row), *list_hints(review)) if todo.key == key), None)
    if value and (card := _list_card(row, value, desk)):
        context["card"] = card
    elif value:
        context |= {
            "card": cards.of_value(value, item),
            **value_context(review, value, desk.author),
        }
    else:
        context["card"] = cards.of_item(item) if item else gone
    return render_part(request, "place", context)


def _list_card(report: Report, value: ValueRow, desk: Desk) -> PlaceCard | None:
    """Return the card of a blank that stands for a list's column or all its rows, or None."""
    is_open = value.state is ValueState.OPEN
    shown, column = open_place_at(report, value.start, desk.author) if is_open else (None, None)
    if shown is None:
        return None
    note = note_on(shown.settings, column.index) if column else shown.settings.note
    notes = [f"表上写着：{note}"] if note else []
    if column is None:
        fields: Fields = {"index": shown.index, "change": "confirm"}
        label = f"填入{len(shown.records)}行" if shown.records else "确实没有，留空"
        fill = CardAction(label, "list", fields, f"一行是{shown.listed.row_name}")
        return PlaceCard("这张表的各行", [f"{shown.doubt}，可以先改条件。", *notes], [fill])
    fields = {"index": shown.index, "change": "link", "column": column.index}
    offers = [
        CardAction(offer.name, "list", {**fields, "value": offer.link}, "、".join(offer.samples))
        for offer in column.offers
    ]
    leave = CardAction("这一列不填", "list", {**fields, "value": NOTHING})
    by_hand = CardAction("各行自己填", "list", {**fields, "value": BY_HAND})
    name = f"“{column.heading}”一列"
    lines = [f"{name}填什么？选一次，整列都填上。", *notes]
    box = CardAction("", note="打字找别的：栏目名，或者“走访”“建议 满意”")
    return PlaceCard(name, lines, offers, [by_hand, leave], entry=box, asks=True)


class CardBuilder:
    def __init__(self, desk: Desk, report: Report, review: PaperReview) -> None:
        self.desk, self.report, self.review, self.draft = desk, report, review, review.draft
        self.facts = review.facts

    def of_value(self, row: ValueRow, item: TodoItem | None) -> PlaceCard:
        """Return the popup card of a blank or a value; `item` is its to-do item, if any."""
        lines = [*self._known_of(row), row.why, row.earlier and f"原稿是{row.earlier}"]
        card = PlaceCard(
            self._name_of(row),
            [line for line in lines if line],
            minor=[*self._unlinking(row), *self._usual_shortcomings(row.paragraph)],
            detail=self._detail_of(row),
        )
        if row.takes_typing:
            hint = "自己填，或者打字找：议案、意见 去年" if takes_questions(row) else "或者自己填"
            entry = CardAction("填上", "type", {"span": row.span}, hint)
            card = replace(card, entry=entry, asks=takes_questions(row))
        elif takes_questions(row):
            box = CardAction("", note="说的是别的数？打字找：议案、意见 去年")
            card = replace(card, entry=box, asks=True)
        if row.state is ValueState.OPEN:
            stay = ("保留原文", "confirm") if row.is_marked else ("照原样留着", "leave")
            minor = [CardAction(*stay, {"span": row.span}), *card.minor]
            card = replace(card, lines=[*card.lines, *self._told_in_news(row)], minor=minor)
            return replace(
                card, actions=[*self._columns(row), *self._so_far(row), *self._offers(row)]
            )
        if row.state is ValueState.LEFT:
            return replace(card, actions=[CardAction("还是要填", "reopen", {"span": row.span})])
        if item and row.state is ValueState.ERROR:
            return self._of_error(card, row, item)
        if item:
            adopt = [
                CardAction("照台账改", "adopt", _choice(row, offer.key)) for offer in row.offers[:1]
            ]
            return replace(card, actions=[*adopt, _not_this_number(row)])
        return replace(card, actions=[*self._offers(row)])

    def _of_error(self, card: PlaceCard, row: ValueRow, item: TodoItem) -> PlaceCard:
        actions = []
        if row.value and row.value.correction:
            label = f"改为{row.value.correction}"
            actions.append(CardAction(label, "correct", {"span": row.span}, is_highlighted=True))
        if not item.remarks:
            minor = [action for action in card.minor if action.fields.get("link") != "none"]
            return replace(card, actions=[*actions, _not_this_number(row)], minor=minor)
        return _with_reason(replace(card, actions=actions), item)

    def _name_of(self, row: ValueRow) -> str:
        """Return a card's name: the value's state and the words around it.

        The text is masked before it is cut, since half a name would not be recognised.
        """
        text = current_reader().star(self.draft.text)
        before = text[max(0, row.start - CHARS_BEFORE) : row.start].rpartition("\n")[2]
        after = text[row.end : row.end + CHARS_AFTER].partition("\n")[0]
        return f"{row.state.label}：{row.heading} {before}{text[row.start : row.end]}{after}"

    def _known_of(self, row: ValueRow) -> Iterator[str]:
        value = row.value
        if row.state is ValueState.LEFT:
            yield "这一处照原样留着"
        elif value is None:
            return
        elif row.state.needs_clerk:
            yield value.message
        elif row.state is ValueState.NOT_COMPARED:
            is_said = value.linker is not LinkAuthor.PROGRAM
            yield f"台账里没有这个数（{value.linked_by}）" if is_said else "没能同台账核对"
        else:
            is_total = value.counterpart is not None and value.counterpart.total is not None
            recorded = value.counterpart.text if value.counterpart and is_total else value.recorded
            how = "取自台账" if row.state is ValueState.FILLED else "与台账一致"
            who = "" if value.linker is LinkAuthor.PROGRAM else f"（{value.linked_by}）"
            yield f"{how}{who}：{recorded}" if recorded else "与正文或统计期间一致"

    def _told_in_news(self, row: ValueRow) -> Iterator[str]:
        """Yield news sentences that may fill a form's cell, if the user may read the originals."""
        if row.likely_offer or not self.desk.may_see(PersonalData.WORKBOOK):
            return
        for blank, cell in template_of(self.review).cells.items():
            if blank.start == row.start:
                labels, notes = (*cell.beside, *cell.above), self.facts.notes.values()
                yield from (
                    f"信息稿里写到：{sentence}"
                    for sentence in sentences_that_may_answer(labels, notes)
                )

    def _columns(self, row: ValueRow) -> Iterator[CardAction]:
        """Yield a button for each field of the report's deputy, group or home that fits a blank."""
        if self.facts.scope.subject is None or row.suggestion or row.offers:
            return
        linker = BlankLinker(template_of(self.review), SubjectColumns(self.facts, self.desk.author))
        blanks = (blank for blank in linker.template.blanks if blank.span == row.span)
        for link, label, value in (
            column for blank in blanks for column in linker.offered_columns(blank)
        ):
            fields = {"span": row.span, "link": link}
            yield CardAction(value, "link", fields, f"登记的{label}", is_highlighted=True)

    def _offers(self, row: ValueRow) -> Iterator[CardAction]:
        """Yield a button for each value that is suggested for a blank or number in the text."""
        if row.suggestion:
            yield CardAction(row.suggestion, "choose", _choice(row, SUGGESTED), is_highlighted=True)
        likely = None if row.suggestion or row.state is not ValueState.OPEN else row.likely_offer
        for offer in row.offers:
            yield self._offer(row, offer, offer.key, is_highlighted=offer is likely)
        if row.place and row.takes_typing and not row.offers:
            for offer in self.review.finder.for_number(row.place):
                (operand, *others) = offer.link.operands
                if not (others or offer.link.formula) and offer.words != row.words:
                    yield self._offer(row, offer, f"={operand.key} {operand.selector}")

    def _offer(
        self, row: ValueRow, offer: ValueOffer, key: str, *, is_highlighted: bool = False
    ) -> CardAction:
        who = "" if offer.link.linker is LinkAuthor.PROGRAM else offer.link.linker.label
        who = offer.chosen_before or who
        is_towns = offer.fact.total and self.facts.scope.subject and not subject_of(offer.fact.key)
        notes = [worded("全镇的：") if is_towns else "", offer.counts_what, who and f"（{who}）"]
        if not offer.fact.total:
            notes.append("\n" + excerpt(current_reader().star(offer.fact.text), MAX_FACT_CHARS))
        return CardAction(
            offer.words if row.takes_typing else "就是这个数",
            "choose",
            _choice(row, key),
            "".join(notes),
            detail=rows_url(offer.fact.key, self.report),
            is_highlighted=is_highlighted,
        )

    def _so_far(self, row: ValueRow) -> Iterator[CardAction]:
        """Yield buttons for a likely but incomplete total: use it, or finish the import."""
        if row.place is None or row.likely_offer or row.suggestion:
            return
        is_meant = self.review.reader.figure_at(row.place).is_likely
        code = next(self.review.finder.ranker.codes_at(row.place), "") if is_meant else ""
        if figure_of(code) and all(offer.fact.key != code for offer in row.offers):
            total = self.facts.assessed(code)
            yield from lower_bound_actions(total, row, self.report)
            yield from waiting_rows_link(total)

    def _unlinking(self, row: ValueRow) -> Iterator[CardAction]:
        """Yield buttons to undo the clerk's choice of a value's source, or to say it has none."""
        if row.place is None or row.value is None or not row.can_be_linked:
            return
        fields: Fields = {"identity": row.place.sentence.identity, "value": row.place.mention.start}
        if row.value.linker is LinkAuthor.CLERK:
            yield CardAction("撤销所选的依据", "sources", {**fields, "link": "auto"})
        if row.value.facts and row.state is not ValueState.QUESTION:
            yield CardAction("台账里没有这个数", "sources", {**fields, "link": "none"})

    def _detail_of(self, row: ValueRow) -> str:
        """Return the URL of a value's evidence, or of the rows it was compared with, or ""."""
        for placed in self.draft.chips:
            if row.start < placed.end and placed.start < row.end:
                query = {"report": self.report.pk, "start": placed.start}
                return reverse("evidence", args=[placed.chip.code], query=query)
        facts = row.value.facts if row.value else ()
        if facts and not facts[0].total:
            return self._sentence_url(row.paragraph, row.start)
        facts = facts or tuple(offer.fact for offer in row.offers)
        return rows_url(facts[0].key, self.report) if facts else ""

    def _sentence_url(self, paragraph: int, offset: int) -> str:
        sentences = sentences_of(self.draft)
        before = sum(
            sentence.paragraph == paragraph and sentence.end <= offset for sentence in sentences
        )
        query = {"index": paragraph, "sentence": before}
        return reverse("report-paragraph", args=[self.report.pk], query=query)

    def of_item(self, item: TodoItem) -> PlaceCard:
        """Return the popup card of a to-do item that is neither a blank nor a value."""
        card = PlaceCard(item.message, [item.message])
        if item.chip:
            return self._of_changed_chip(card, item)
        if item.kind is TodoKind.ERROR and not item.remarks:  # a signed list has changed
            return replace(card, actions=[CardAction("按台账更正", "refresh")])
        if item.sentence or item.case:
            card = replace(card, detail=self._sentence_url(item.paragraph, item.start))
        is_paragraph = is_prose(self.draft.paragraphs[item.paragraph])
        build = {
            TodoKind.OUTDATED: self._of_paragraph if is_paragraph else self._of_marked,
            TodoKind.BORROWED: self._of_borrowed,
            TodoKind.CASE: self._of_case,
            TodoKind.SENTENCE: self._of_sentence,
            TodoKind.PROPOSAL: self._of_proposal,
            TodoKind.COMMENT: self._of_comment,
        }.get(item.kind, self._of_finding)
        return build(card, item)

    def _of_changed_chip(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        query = {"report": self.report.pk, "start": item.start}
        code = item.chip.placed.chip.code if item.chip else ""
        return replace(
            card,
            lines=[*card.lines, "更正后还在的，请改写这一句。"],
            actions=[CardAction("按台账更正", "refresh")],
            detail=reverse("evidence", args=[code], query=query),
        )

    def _of_finding(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        remark = item.remarks[0]
        fields, replacement = {"identity": remark.identity}, remark.finding.replacement
        if not item.sentence:
            card = replace(card, lines=[f"{item.message}（{remark.finding.code}）"])
        if remark.mended:
            label = f"改成“{replacement}”" if replacement else "删去"
            card = replace(card, actions=[CardAction(label, "mend", fields, is_highlighted=True)])
        if item.kind is TodoKind.ERROR:
            return _with_reason(card, item)
        keep = CardAction("不用改", "keep", {**fields, "reason": SEEN})
        return replace(card, actions=[*card.actions, keep])

    def _of_sentence(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        fields = {"identity": item.remarks[0].identity}
        return replace(card, actions=[CardAction("已核对，这句话属实", "settle", fields)])

    def _of_borrowed(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        rows = borrowed_rows(self.report, self.review)
        row = next(borrowed for borrowed in rows if item.remarks[0] in borrowed.remarks)
        actions = [
            CardAction(option.label, "instead", {"choice": option.key}, option.words)
            for option in row.alternatives
        ]
        label = "仍要保留" if row.is_out_of_date else "确有其事，保留"
        keep = CardAction(label, "ours", {"identity": [remark.identity for remark in row.remarks]})
        return replace(card, actions=[keep, *actions])

    def _of_case(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        if item.case is None:
            return card
        shown = show_case(item.case, self.review, self.facts)
        actions = [CardAction("确认事例", "settle", {"identity": item.case.identity})]
        if shown.slot:
            fields: Fields = {
                "decision": "remove_case",
                "index": item.paragraph,
                "value": shown.slot,
            }
            actions.append(CardAction("删除", "steer", fields))
        lines = [*card.lines, *(f"记录里写的是：{text}" for text in shown.quoted)]
        if shown.doubtful:
            lines.append(f"可能是姓名或私事：{'、'.join(shown.doubtful)}")
        return replace(card, lines=lines, actions=actions)

    def _usual_shortcomings(self, index: int) -> Iterator[CardAction]:
        """Yield a link to the common shortcomings, for a proposed paragraph with a blank."""
        has_gap = "＿＿" in self.draft.paragraphs[index].text
        if has_gap and index in self.review.proposals and not self.report.book:
            query, anchor = {"report": self.report.pk}, "id_usual_shortcomings_0"
            url = reverse("report-material", query=query, fragment=anchor)
            yield CardAction("从常见的不足里选", url=url, leaves_page=True)

    def _of_proposal(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        minor = [*self._usual_shortcomings(item.paragraph)]
        actions = [_decision("采用", "accept", item), _decision("删除", "remove", item)]
        return replace(card, actions=actions, minor=minor)

    def _of_comment(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        fields = {"identity": item.remarks[0].identity}
        note = next(
            remark for remark in open_remarks(self.report) if remark.identity == fields["identity"]
        )
        minor = [CardAction("删去", "withdraw", fields)] * is_own_remark(note, self.desk.author)
        actions = [CardAction("已处理", "settle", fields)]
        return replace(card, lines=[f"批注：{item.message}"], actions=actions, minor=minor)

    def _of_marked(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        """Return the keep-or-delete card for a heading, table row or picture from last year."""
        fields, paragraph = (
            {"identity": item.remarks[0].identity},
            self.draft.paragraphs[item.paragraph],
        )
        actions = [
            CardAction("保留", "mend", {**fields, "stays": "kept"}),
            CardAction("删除", "mend", fields),
        ]
        if paragraph.is_pictured and len(paragraph.pictures) == 1:
            query = {"instead": paragraph.pictures[0]}
            url = reverse("report-chart", args=[self.report.pk], query=query)
            actions.insert(1, CardAction("换一张", url=url))
        return replace(card, actions=actions)

    def _of_paragraph(self, card: PlaceCard, item: TodoItem) -> PlaceCard:
        """Return the card for a paragraph from last year: replace it, keep it or cut it."""
        outdated = [*outdated_paragraphs(self.draft, self.facts)]
        old = next((paragraph for paragraph in outdated if paragraph.index == item.paragraph), None)
        lines = [*card.lines]
        actions = [_decision("保留原文", "keep", item), _decision("删除去年的句子", "cut", item)]
        if old and old.replacement:
            words = old.replacement.text.replace(MARK, "")
            actions.insert(0, replace(_decision("换成今年的", "replace", item), note=words))
        if old and old.practice:
            lines.append(f"“{old.practice}”今年还在做吗？还在做就保留，不做了就删除。")
        lines += (
            f"“{lead}”在今年的台账里没有可写的事。" for lead in (old.unmatched if old else ())
        )
        minor = []
        if count := sum(paragraph.replacement is not None for paragraph in outdated):
            minor.append(
                CardAction(f"全部换成今年的（{count}段）", "steer", {"decision": "replace"})
            )
        elif len(outdated) > 1:
            minor.append(CardAction("全部删除去年的句子", "steer", {"decision": "cut"}))
        detail = reverse("report-paragraph", args=[self.report.pk], query={"index": item.paragraph})
        return replace(card, lines=lines, actions=actions, minor=minor, detail=detail)


def _choice(row: ValueRow, key: str) -> Fields:
    return {"choice": f"{row.span} {key}"}


def _not_this_number(row: ValueRow) -> CardAction:
    return CardAction("说的不是这个数", "choose", _choice(row, NO_FACT))


def _decision(label: str, decision: str, item: TodoItem) -> CardAction:
    return CardAction(label, "steer", {"decision": decision, "index": item.paragraph})


def _with_reason(card: PlaceCard, item: TodoItem) -> PlaceCard:
    """Return an error's card with a box for the reason to keep it, stored with the edition."""
    entry = CardAction(
        "保留原文", "keep", {"identity": item.remarks[0].identity}, "不改的，写明理由"
    )
    return replace(card, entry=entry, entry_field="reason", asks=False)
