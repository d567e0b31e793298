"""Build and store a paper's fact sheet: the numbered totals and records a model writes from."""

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, field, replace
from functools import cached_property

from django.db import transaction

from daibiao.core.audit.actions import Note, note
from daibiao.core.audit.reading import snapshot
from daibiao.core.people.visibility import may_see
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.checking.linking import link_numbers
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.editing.from_records.first_draft import DraftedPaper, draft_paper
from daibiao.papers.reports.editing.storage import store_fields
from daibiao.papers.reports.facts.cleared_news import release_news
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.models import UNSORTED_NEWS, FactSheet, RecordNote, Report
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.writing.outlines import BY_SLUG, main_form
from daibiao.papers.reports.writing.outlines.described import described_form, is_described
from daibiao.papers.reports.writing.outlines.form import PaperOutline
from daibiao.papers.reports.writing.sheet.answer import AnsweredPaper, read_answer
from daibiao.papers.reports.writing.sheet.cases import OutgoingCase
from daibiao.papers.reports.writing.sheet.entries import (
    DECLINED,
    FactSheetEntry,
    dump_entries,
    load_entries,
    renumbered,
    with_case_choices,
)
from daibiao.papers.reports.writing.sheet.left_out_items import with_items_left_out
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.papers.reports.writing.sheet.past_report import PastReport, find_past_report
from daibiao.papers.reports.writing.sheet.request import (
    NumberedFact,
    WritingBrief,
    day_of_speech,
    request_text,
    usual_line,
)
from daibiao.papers.reports.writing.sheet.selection import OfferedFact, offers_for

PASTED = "大模型"  # the name of a model whose answer was pasted
MAX_PROPOSED_CASES = 12  # of each register
_WITHOUT_PROSE = "table"


class NoSheet(Refused):
    """The paper has no fact sheet (the numbered evidence for a chat model), or can have none."""


def form_of(report: Report) -> PaperOutline | None:
    """Return the outline that a model follows to write the report; None for a bare table.

    A report that began from a file gets the outline of its office's main report.
    """
    if report.is_described:
        return described_form(report.about, report.book, report.requirement)
    if report.form in BY_SLUG:
        return None if report.form == _WITHOUT_PROSE else BY_SLUG[report.form]
    return BY_SLUG[main_form(report.township) if report.township else "county"]


def has_fact_sheet(report: Report) -> bool:
    """Return whether numbered evidence is stored for the report, so that ［1］ is a citation."""
    form, place = form_of(report), {"township": report.township_id, "county": report.county_id}
    sheets = FactSheet.objects.filter(**place, first__lte=report.last, last__gte=report.first)
    return form is not None and sheets.filter(form=form.slug, book=report.book).exists()


@dataclass(frozen=True)
class HeldWords:
    """Words withheld from a model, with the reason; `news` is the news item that had them."""

    words: str
    reason: str
    news: RecordNote | None = None


@dataclass
class CurrentFactSheet:
    """The numbered list of totals and records (facts) from which a chat model writes a paper.

    The facts are current; their citation numbers come from `stored`, which is unsaved until
    `make_sheet` has run. `also_chosen` are the keys of example records sent this once, without
    storing the choice. `line` and `told` are the clerk's description of a built-in paper and
    further requirements; a free-form paper has those in its `form`.
    """

    form: PaperOutline
    paper: DraftedPaper
    stored: FactSheet
    also_chosen: Collection[str] = ()
    line: str = ""
    told: str = ""
    _gate: tuple[object, OutgoingFilter] | None = field(default=None, init=False, repr=False)

    @classmethod
    def of_paper(cls, form: PaperOutline, scope: ReportScope) -> CurrentFactSheet:
        """Return the fact sheet for a kind of paper, a town or county, and a period.

        Raises NoSheet, NoSuchRecord.
        """
        if form.slug == _WITHOUT_PROSE:
            raise NoSheet("统计表只有数字，不用请大模型起草。")
        paper = draft_paper(form, scope)
        scope = paper.facts.scope
        fields = {
            "township" if scope.town else "county": scope.place,
            "form": form.slug,
            "first": scope.period.first,
            "last": scope.period.last,
            "book": scope.register_slug,
            "row": scope.row,
            "line_digest": identity_of(form.about) if is_described(form) else "",
        }
        return cls(form, paper, FactSheet.objects.filter(**fields).first() or FactSheet(**fields))

    @classmethod
    def of_report(cls, report: Report) -> CurrentFactSheet:
        sheet = cls.of_paper(form_of(report) or BY_SLUG[report.form], ReportScope.of_report(report))
        sheet.line, sheet.told = report.about, report.requirement
        return sheet

    @cached_property
    def book(self) -> FactBook:
        return FactBook(self.paper.facts)

    @cached_property
    def past_report(self) -> PastReport | None:
        return find_past_report(self.stored.past_report, self.paper.facts.scope)

    @property
    def entries(self) -> list[FactSheetEntry]:
        return with_items_left_out(load_entries(self.stored.entries), self.book)

    @property
    def outgoing(self) -> OutgoingFilter:
        """The privacy filter for what is sent, cached until the clerk's choices change."""
        choices = (self.stored.entries, self.also_chosen)
        if self._gate is None or self._gate[0] != choices:
            earlier = self._gate[1] if self._gate else OutgoingFilter(self.book)
            self._gate = choices, earlier.with_choices(self.entries, self.also_chosen)
        return self._gate[1]

    def offers(self, *, with_others: bool = False) -> list[OfferedFact]:
        """Return the totals and records that may be listed, in order, with any the clerk added."""
        with_others |= any(entry.choice for entry in self.entries)
        return offers_for(self.form, self.paper.draft, self.book, with_others=with_others)

    def require_records(self) -> None:
        """Raise NoSheet if the period has nothing to write from; a roster alone is nothing."""
        facts = (offer.fact for offer in self.offers())
        has_records = any(
            fact.address or (fact.total and not fact.total.is_stock) for fact in facts
        )
        if not (has_records or any(note.material for note in self.paper.facts.notes.values())):
            raise NoSheet("这段时间还没有记录，请先登记活动、放进信息稿，或者换一段时间。")

    def is_current(self, offers: list[OfferedFact]) -> bool:
        return bool(self.stored.pk) and renumbered(self.entries, offers) == self.entries

    def numbered(self, offers: list[OfferedFact]) -> list[NumberedFact]:
        """Return the totals and records to send to a model, numbered, without private words."""
        numbers = {entry.key: entry.number for entry in self.entries if entry.is_sent}
        sent = (offer for offer in offers if offer.fact.key in numbers)
        outgoing = self.outgoing
        return [
            NumberedFact(
                numbers[o.fact.key], o.section, replace(o.fact, text=text + self._day_of(o.fact))
            )
            for o in sent
            if (text := outgoing.fact_text(o.fact))
        ]

    def _day_of(self, fact: Fact) -> str:
        """Return an "as of" date for an unresolved matter, whose state may change later; or ""."""
        record = self.book.record_of(fact.key) if fact.address else None
        if record is None or record.address[0] == "plan-items":
            return ""
        is_open = fact.is_unsolved or (
            self.paper.facts.has_follow_ups(record) and self.paper.facts.words(record, "unmended")
        )
        return self.book.words("（{$as_of}）") if is_open else ""

    def cases(self, offers: list[OfferedFact]) -> list[OutgoingCase]:
        """Return every example record that the clerk may send, the most important first."""
        outgoing, by_weight = self.outgoing, sorted(offers, key=lambda offer: offer.weight)
        return [case for offer in by_weight if (case := outgoing.case(offer.fact))]

    def proposed_cases(self, offers: list[OfferedFact]) -> list[OutgoingCase]:
        """Return the example records that a generated draft would use, capped per register."""
        cases = self.cases([offer for offer in offers if offer.is_taken])
        taken: Counter[str] = Counter()
        proposed = []
        for case in (case for case in cases if case.is_told):
            taken[case.address[0]] += 1
            if taken[case.address[0]] <= MAX_PROPOSED_CASES:
                proposed.append(case)
        return proposed

    def held_back(self, offers: list[OfferedFact], viewer: Author) -> list[HeldWords]:
        """Return the words of the selected records that are not sent to the model, with reasons.

        Names and the words of news items are listed only if the viewer may read the originals.
        """
        outgoing, facts = self.outgoing, self.paper.facts
        keys = outgoing.sent_keys
        sent = [offer for offer in offers if offer.fact.key in keys]
        unchosen = (case for case in self.cases(sent) if not outgoing.is_chosen(case))
        held = [HeldWords(case.words, case.warning or "没有选为事例") for case in unchosen]
        if facts.scope.town and may_see(viewer, PersonalData.WORKBOOK, facts.scope.town.pk):
            held += (HeldWords(words, "可能写到群众个人") for words in self.book.lost_words())
            addresses = {offer.fact.address for offer in sent}
            for address, texts in outgoing.lines.with_names.items():
                names = (name for text in texts.values() for name in text.names if name.is_held)
                if address in addresses:
                    held += (HeldWords(name.text, name.reason) for name in names)
            for address, record_note in facts.notes.items():
                if address in addresses and record_note.material and record_note.is_released:
                    recorded = None if record_note.book == UNSORTED_NEWS else record_note
                    held += (
                        HeldWords(*two, recorded)
                        for two in self.book.news_of(record_note).held_back
                    )
        request = "\n".join(numbered.fact.text for numbered in self.numbered(offers))
        absent = (replace(withheld, words=_not_sent(withheld.words, request)) for withheld in held)
        return [*{withheld.words: withheld for withheld in absent if withheld.words}.values()]

    def opening_line(self, offers: list[OfferedFact]) -> str:
        """Return the clerk's description of the paper, or else the default for its kind."""
        if is_described(self.form):
            return self.form.about
        if self.line:
            return self.line
        unread = sum(len(item.material) for item in self._unread_news)  # the page has them ticked
        length = ParagraphLength(self.stored.length)
        return usual_line(self.form, length, self.numbered(offers), self.book, unread)

    def request(self, offers: list[OfferedFact]) -> str:
        length = ParagraphLength(self.stored.length)
        past = self.past_report if self.past_report and self.past_report.is_ticked else None
        commission = WritingBrief(self.form, self.paper.draft, length, self.line, self.told, past)
        return request_text(commission, self.numbered(offers), self.outgoing)

    def read(self, answer: str, model: str = PASTED, draft: Draft | None = None) -> AnsweredPaper:
        """Parse a model's reply into a paper, and link its numbers to the records.

        `draft`, or else a generated draft, supplies the parts around the body. Raises NoSheet,
        UnusableAnswer.
        """
        if self.stored.pk is None:
            raise NoSheet("这份文稿还没有依据清单。请先列出清单，把它发给大模型。")
        paper = read_answer(answer, self.citable, draft or self.paper.draft, self.book, model)
        linked, notes = link_numbers(paper.draft, paper.notes, self.book)
        return replace(paper, draft=linked, notes=notes)

    @property
    def citable(self) -> dict[int, FactSheetEntry]:
        """The fact sheet's entries that a text may cite, by citation number.

        Entries that the clerk deselected are omitted, or a citation would send them to the
        reviewing model.
        """
        return {entry.number: entry for entry in self.entries if entry.choice is not False}

    def uncleared_news(self, viewer: Author) -> list[RecordNote]:
        """Return the news items not yet approved for sending, if the viewer may read them."""
        scope = self.paper.facts.scope
        if scope.town is None or not may_see(viewer, PersonalData.WORKBOOK, scope.town.pk):
            return []
        return self._unread_news

    @property
    def _unread_news(self) -> list[RecordNote]:
        scope, notes = self.paper.facts.scope, self.paper.facts.notes
        own = (scope.register_slug, scope.row) if self.form.scope == "event" and scope.row else None
        items = [item for address, item in notes.items() if own in {None, address}]
        if scope.register_slug == DEPUTY:
            items = self.paper.facts.items_on_deputy
        return [item for item in items if item.material and not item.is_released]


def _not_sent(words: str, request: str) -> str:
    """Return the sentences of withheld `words` that the request does not contain anyway."""
    statements = (one for one in words.split("。") if one)
    return "。".join(one for one in statements if one.rpartition("：")[2] not in request)


def outgoing_of(report: Report) -> OutgoingFilter:
    """Return the privacy filter that limits what requests about this report may contain."""
    if form_of(report):
        outgoing = CurrentFactSheet.of_report(report).outgoing
    else:
        outgoing = OutgoingFilter(FactBook(recent_facts(ReportScope.of_report(report))))
    return outgoing.with_draft(draft_of_report(report), document_of(report).notes)


def make_sheet(
    *,
    sheet: CurrentFactSheet,
    by: Author,
    length: ParagraphLength | None = None,
    ticked: Collection[str] | None = None,
    cases: Collection[str] | None = None,
) -> list[OfferedFact]:
    """Number the paper's current totals and records for citing, store the numbers, return the list.

    `ticked` are the keys of all entries that the clerk selected, or None to keep the selection.
    `cases` are the checkbox values of all selected example records. Raises NotAllowed, or Refused
    if an example has changed meanwhile.
    """
    stored = sheet.stored
    if stored.township_id is None:
        by.must_write_county(stored.county_id or 0)
    else:
        by.must_write(stored.township_id)
    with snapshot():
        offers = sheet.offers(with_others=ticked is not None or cases is not None)
        choices = {} if cases is None else _case_choices(sheet, offers, cases)
    with transaction.atomic():
        # Numbers that a colleague has given out meanwhile must not get a second meaning.
        latest = FactSheet.objects.select_for_update().filter(pk=stored.pk).first() or stored
        entries = with_items_left_out(load_entries(latest.entries), sheet.book)
        entries = renumbered(with_case_choices(entries, choices), offers, ticked)
        stored.entries = dump_entries(with_items_left_out(entries, sheet.book))
        stored.length = stored.length if length is None else length
        stored.save()
        change = {
            "file": f"依据清单（{sheet.form.name}）",
            "facts": sum(e.is_sent for e in entries),
        }
        entry = Note(
            verb="export",
            table=FactSheet._meta.label,
            row=stored.pk,
            township=stored.township_id or 0,
            change=change,
        )
        note(actor=by.user, actor_name=by.name, notes=[entry])
    return offers


def describe_again(*, report: Report, line: str, requirement: str, by: Author) -> None:
    """Change the description and requirements that a model is given for the paper.

    The totals and records to send keep their citation numbers and stay selected. Raises NotAllowed,
    Refused.
    """
    report.must_be_written_by(by)
    old = CurrentFactSheet.of_report(report)
    usual = "" if report.is_described else replace(old, line="").opening_line(old.offers())
    form = described_form(line.strip() or usual, report.book, requirement)
    # The usual line is not stored, so that it follows the session's day and the speaker.
    about = "" if form.about == usual else form.about
    store_fields(report, by, "改了对文稿的说明", about=about, requirement=form.requirement)
    if about and (day := day_of_speech(old.form, about)):
        # The title, the check and the facts' "as of" all take the day from this one statement.
        state_facts(scope=old.paper.facts.scope, values={"speech.day": day}, by=by)
    report.refresh_from_db()
    sheet = CurrentFactSheet.of_report(report)
    if not sheet.stored.pk:
        sheet.stored.entries, sheet.stored.length = old.stored.entries, old.stored.length
        sheet.stored.past_report = old.stored.past_report
    make_sheet(sheet=sheet, by=by)


def _case_choices(
    sheet: CurrentFactSheet, offers: list[OfferedFact], marks: Collection[str]
) -> dict[str, str]:
    cases, outgoing = sheet.cases(offers), sheet.outgoing
    if not {case.mark for case in cases}.issuperset(marks):
        raise Refused("勾选的事例刚有改动，没有保存。请看过现在的文字再勾选。")
    declined = {case.key: DECLINED for case in cases if outgoing.is_chosen(case)}
    return declined | {case.key: case.digest for case in cases if case.mark in marks}


@transaction.atomic
def clear_news(*, sheet: CurrentFactSheet, keys: Collection[int], by: Author) -> None:
    """Record that the clerk has approved these news items for sending. Raises NotAllowed."""
    waiting = {item.pk: item for item in sheet.uncleared_news(by)}
    for key in keys:
        if key not in waiting:
            raise NotAllowed("这篇信息稿已经处理过，或者您的账号不能看。请刷新页面。")
        release_news(note=RecordNote.objects.get(pk=key), by=by)
