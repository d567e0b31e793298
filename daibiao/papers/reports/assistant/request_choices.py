"""List and save the clerk's choices for a model request: texts to send and words to mask."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace

from django.db import transaction

from daibiao.core.people.visibility import may_see_all
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.office.entries.hidden_names import remember_answers
from daibiao.papers.reports.assistant.fact_sheets import (
    CurrentFactSheet,
    describe_again,
    make_sheet,
)
from daibiao.papers.reports.facts.cleared_news import (
    MAX_WORD_LENGTH,
    ClearedNews,
    MaskingChoices,
    release_news,
)
from daibiao.papers.reports.facts.fact_book import is_item_key
from daibiao.papers.reports.facts.material import save_note
from daibiao.papers.reports.models import UNSORTED_NEWS, RecordNote, Report
from daibiao.papers.reports.writing.sheet.doubts import DoubtfulWord, doubtful_words, text_mark
from daibiao.papers.reports.writing.sheet.selection import OfferedFact


@dataclass(frozen=True)
class ListedItem:
    """A news item that the clerk may send to a model; its `key` is "" until it is approved."""

    note: RecordNote
    news: ClearedNews
    key: str
    is_ticked: bool

    @property
    def mark(self) -> str:
        return text_mark(self.note)

    @property
    def has_record(self) -> bool:
        return self.note.book != UNSORTED_NEWS


@dataclass(frozen=True, kw_only=True)
class RequestChoices:
    """What the clerk submitted on the page that prepares a request to a model.

    `items`, `facts` and `cases` are the values of the checked boxes for news items, totals and
    records, and example texts. Of the `listed_words`, the `masked_words` were checked for masking;
    `more_words` were typed. `parts` maps the key of each news item without a record to its part of
    the report.
    """

    line: str
    requirement: str
    items: Collection[str] = ()
    facts: Collection[str] = ()
    cases: Collection[str] = ()
    listed_words: Collection[str] = ()
    masked_words: Collection[str] = ()
    more_words: Sequence[str] = ()
    parts: Mapping[int, str] = field(default_factory=dict)
    with_past_report: bool = False


def list_items(
    sheet: CurrentFactSheet, offers: Sequence[OfferedFact], viewer: Author
) -> list[ListedItem]:
    """Return the news items that the clerk may send to a model, those not yet approved first.

    Unapproved items start out checked, unless they name a person in need.
    """
    book, sent = sheet.book, sheet.outgoing.sent_keys
    unread = []
    for note in sheet.uncleared_news(viewer):
        news = book.news_of(note)
        unread.append(ListedItem(note, news, "", is_ticked=not news.names_someone_in_need))
    facts = (offer.fact for offer in offers if is_item_key(offer.fact.key))
    notes = ((fact.key, book.facts.notes[fact.address]) for fact in facts if fact.address)
    return [
        *sorted(unread, key=lambda item: item.is_ticked),
        *(
            ListedItem(note, book.news_of(note), key, is_ticked=key in sent)
            for key, note in notes
            if note.is_released
        ),
    ]


def list_words(
    sheet: CurrentFactSheet,
    offers: Sequence[OfferedFact],
    items: Iterable[ListedItem],
    viewer: Author,
) -> list[DoubtfulWord]:
    """Return each possible personal name in the texts to send; [] unless the viewer may see all."""
    town, lines = sheet.paper.facts.scope.town, sheet.outgoing.lines
    if town is None or not may_see_all(viewer, town.pk):
        return []
    texts = [item.news for item in items]
    texts += [sheet.past_report.news(sheet.outgoing)] if sheet.past_report else []
    sent = sheet.outgoing.sent_keys
    for offer in (offer for offer in offers if offer.fact.key in sent):
        sheet.outgoing.case(offer.fact)  # words the record, which finds its names
        if offer.fact.address and not is_item_key(offer.fact.key):
            texts += lines.with_names.get(offer.fact.address, {}).values()
    return doubtful_words(texts)


def save_choices(
    *,
    report: Report,
    sheet: CurrentFactSheet,
    offers: Sequence[OfferedFact],
    choices: RequestChoices,
    by: Author,
) -> None:
    """Store what the clerk chose to send to a model and to mask, all or nothing.

    `sheet` and `offers` are as the page showed them. Raises NotAllowed, Refused.
    """
    report.must_be_written_by(by)
    items = list_items(sheet, offers, by)
    if not {item.mark for item in items}.issuperset(choices.items):
        raise Refused("勾选的信息稿刚有改动，没有保存。请看过现在的文字再保存。")
    words = list_words(sheet, offers, items, by)
    answers = _answers(words, choices)
    texts = [item.news.original for item in items]
    texts += [sheet.past_report.text] if sheet.past_report else []
    for word in choices.more_words:
        if not any(word in text for text in texts):
            raise Refused(f"这些文字里没有“{word}”，没有保存。请照原文写。")
    is_line_changed = choices.line.strip() != sheet.opening_line([*offers])
    with transaction.atomic():
        _save_ticks(sheet, offers, items, choices, answers, by)
        if is_line_changed or choices.requirement.split() != report.requirement.split():
            line = choices.line if is_line_changed else report.about
            describe_again(report=report, line=line, requirement=choices.requirement, by=by)
        if report.township and may_see_all(by, report.township.pk):
            given = answers | dict.fromkeys(choices.more_words, True)
            remembered = {w: answer for w, answer in given.items() if len(w) <= MAX_WORD_LENGTH}
            remember_answers(town=report.township, answers=remembered, by=by)
            for item in items:
                _save_item(item, choices, answers, by)
    make_sheet(sheet=CurrentFactSheet.of_report(report), by=by)


def _answers(words: Iterable[DoubtfulWord], choices: RequestChoices) -> dict[str, bool]:
    """Return {word: whether to mask it} for the listed words that are new or were changed."""
    ticks = {word: word.text in choices.masked_words for word in words}
    return {
        word.text: is_masked
        for word, is_masked in ticks.items()
        if word.text in choices.listed_words
        if not word.is_answered or is_masked != word.is_masked
    }


def _save_ticks(
    sheet: CurrentFactSheet,
    offers: Sequence[OfferedFact],
    items: Iterable[ListedItem],
    choices: RequestChoices,
    answers: Mapping[str, bool],
    by: Author,
) -> None:
    outgoing = sheet.outgoing
    ticked = {*choices.facts, *(item.key for item in items if item.mark in choices.items)}
    ticked |= {
        case.key
        for case in sheet.cases([*offers])
        if case.mark in choices.cases and not outgoing.is_chosen(case)
    }
    if past := sheet.past_report:
        corrections = _corrected(past.news(outgoing), choices, answers)
        sheet.stored.past_report |= {
            "is_ticked": choices.with_past_report,
            "corrections": asdict(corrections),
        }
    make_sheet(sheet=sheet, by=by, ticked=ticked, cases=choices.cases)


def _save_item(
    item: ListedItem, choices: RequestChoices, answers: Mapping[str, bool], by: Author
) -> None:
    corrections = _corrected(item.news, choices, answers)
    part = item.note.part if item.has_record else choices.parts.get(item.note.pk, item.note.part)
    is_released = item.note.is_released or item.mark in choices.items
    is_same = corrections == item.news.corrections and part == item.note.part
    if is_same and is_released == item.note.is_released:
        return
    note = RecordNote.objects.get(pk=item.note.pk)
    note.part = part
    if is_released:
        release_news(note=note, corrections=corrections, by=by)
    else:
        note.corrections, note.cleared_digest = asdict(corrections), ""
        save_note(note=note, by=by)


def _corrected(
    news: ClearedNews, choices: RequestChoices, answers: Mapping[str, bool]
) -> MaskingChoices:
    """Return a text's masking choices, updated with the clerk's checked and typed words."""
    own = {name.text: answers[name.text] for name in news.names if name.text in answers}
    own |= {word: True for word in choices.more_words if word in news.original}
    if not own:
        return news.corrections
    masked = {*news.corrections.masked, *choices.more_words}
    return replace(
        news.corrections,
        masked=sorted(word for word in masked if word in news.original and own.get(word, True)),
        shown=sorted(word for word in {*news.corrections.shown, *own} if not own.get(word)),
    )
