"""Say which words of a paper the town's records lack, and which times have passed.

Each message is true by construction. Whether the sentence is true, only a person knows.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise

from django.utils import timezone

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import in_chinese
from daibiao.papers.reports.checking.borrowing.particulars import (
    LocalDetail,
    ParticularKind,
    find_particulars,
)
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.checking.paper_layout import PaperLayout
from daibiao.papers.reports.checking.period_records import period_records
from daibiao.papers.reports.drafts.draft import ROWS, Draft
from daibiao.papers.reports.drafts.findings import BORROWED, NOT_RECORDED, OUT_OF_DATE
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.drafts.sentences import DraftSentence, sentences_of
from daibiao.papers.reports.facts.caching import cached_on_facts
from daibiao.papers.reports.facts.queries import current_term
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.uploads.renewing.source_town import short_name_pattern
from daibiao.records.homes.queries import standards_for
from daibiao.text.proofreading.rule import Finding
from daibiao.text.proofreading.times.campaigns import find_campaigns
from daibiao.text.prose.segmentation import segment
from daibiao.text.prose.time_mentions import find_time_mentions

_INTENDS = lazy_re("计划|拟|将|定于|争取|力争|打算|准备|确保")
_RECURS = lazy_re("每年|已|了|去年")
_IDLE_WORDS = frozenset(
    {"工作", "情况", "问题", "建设", "项目", "工程", "管理", "产业", "特色", "基地"}
)


@dataclass(frozen=True)
class BorrowedWords:
    """Words that seem to belong to another town or year, where they first occur in the draft.

    `later` sentences have them too. For a list, `particular` has only the items not in the records.
    """

    particular: LocalDetail
    quote: str
    message: str
    sentence: DraftSentence
    later: tuple[DraftSentence, ...] = ()

    @property
    def is_out_of_date(self) -> bool:
        return self.particular.kind in {ParticularKind.CAMPAIGN, ParticularKind.MONTH}

    @property
    def key(self) -> str:
        """The key that groups occurrences into one finding: the words, or a county's kind (县)."""
        return self.quote[0] if self.particular.kind is ParticularKind.COUNTY else self.quote

    @property
    def finding(self) -> Finding:
        code = OUT_OF_DATE if self.is_out_of_date else NOT_RECORDED
        message = self.message + (f"（后面还有{len(self.later)}句写到）" if self.later else "")
        span = self.particular.start, self.particular.end
        return Finding(*span, BORROWED, code, "warning", self.quote, message)


class TownRecords:
    """Searches the text of the whole town's records, news items and settings in a period.

    It uses the same evidence as the check of numbers, so a confidential record changes no result.
    """

    def __init__(self, facts: ReportFacts) -> None:
        self.scope, self._facts = facts.scope, facts

    @cached_property
    def _lines(self) -> list[str]:
        whole = ReportScope(self.scope.place, self.scope.period)
        facts = recent_facts(whole) if self.scope.register_slug else self._facts
        known = period_records(facts).records.index.facts
        campaigns = (facts.words(campaign, "name") for campaign in facts.candidates("campaign"))
        standards = standards_for(self.scope.town) if self.scope.town else ()
        return [
            *(" ".join((fact.text, *fact.columns)) for fact in known if not fact.total),
            *campaigns,
            *(standard.name for standard in standards),
            *facts.town_names,
            *facts.public_names,
            *facts.residents.people.officials,
            *facts.residents.people.staff,
            f"{self.scope.place.name} {self.scope.places_above} {self.term}",
        ]

    @cached_property
    def term(self) -> str:
        """The congress's term of office on the cut-off day, such as 十九届; "" if not recorded."""
        return "".join(f"{in_chinese(term.number)}届" for term in current_term(self.scope))

    @property
    def county_name(self) -> str:
        county = self.scope.town.county if self.scope.town else self.scope.place
        return county.name if county else ""

    @property
    def county_kind(self) -> str:
        return self.county_name[-1] if self.county_name.endswith(("区", "市", "旗")) else "县"

    def lacking(self, particular: LocalDetail) -> tuple[str, ...]:
        """Return the detail's words that no record has; () for a list that is mostly found."""
        words = particular.words
        if particular.kind is ParticularKind.COUNTY:
            return () if words[0][0] == self.county_kind else words
        if particular.kind is ParticularKind.LIST:
            lacking = tuple(item for item in words if not self._has_topic(item))
            return lacking if 2 * len(lacking) >= len(words) else ()
        # The pattern of a town's name may take in the character before it: 建成青山镇.
        if particular.kind is ParticularKind.PLACE and words[0][1:] == self.scope.place.name:
            return ()
        if particular.kind is ParticularKind.SITE and self._has_topic(words[0]):
            return ()
        if particular.kind is ParticularKind.TERM:
            is_known = words[0] == self.term or any(f"第{words[0]}" in line for line in self._lines)
            return () if is_known else words
        return () if any(words[0] in line for line in self._lines) else words

    def _has_topic(self, item: str) -> bool:
        """Whether a single record has all the significant words of `item`, in any order."""
        words = {item[start:end] for start, end in pairwise(segment(item)[1])} - _IDLE_WORDS
        return any(all(word in line for word in words) for line in self._lines)


@cached_on_facts
def town_records(facts: ReportFacts) -> TownRecords:
    return TownRecords(facts)


def sentences_from_elsewhere(
    draft: Draft, notes: Iterable[MarginNote], source: PaperSource
) -> Iterator[DraftSentence]:
    """Yield the sentences that were neither generated nor written here by the clerk."""
    own = own_notes(draft, [*notes])
    for sentence in sentences_of(draft):
        note = own.get(sentence.identity)
        is_by_clerk = note is not None and not note.model and not source.share_of(sentence.text)
        if not (sentence.is_written or is_by_clerk):
            yield sentence


def find_borrowed(
    draft: Draft, facts: ReportFacts, sentences: Iterable[DraftSentence], writer: str = ""
) -> list[BorrowedWords]:
    """Return the sentences' words that the records lack or that are outdated, each once.

    They are in text order. `writer` is the town whose paper it was; its name without 镇 is found
    too.
    """
    lookup = _Lookup(draft, facts, writer)
    first: dict[str, BorrowedWords] = {}
    for sentence in sentences:
        for borrowed in lookup.in_sentence(sentence):
            earlier = first.setdefault(borrowed.key, borrowed)
            if sentence not in {earlier.sentence, *earlier.later}:
                first[borrowed.key] = replace(earlier, later=(*earlier.later, sentence))
    return sorted(first.values(), key=lambda found: found.particular.start)


class _Lookup:
    def __init__(self, draft: Draft, facts: ReportFacts, writer: str) -> None:
        self._draft, self._scope, self._layout = draft, facts.scope, PaperLayout(draft)
        self._records = town_records(facts)
        short = short_name_pattern(writer, facts.scope.place.name)
        self._writer = (
            re.compile(f"{re.escape(writer)}|(?P<short>{short.pattern})") if short else None
        )
        self._today = facts.scope.signed_on or timezone.localdate()

    def in_sentence(self, sentence: DraftSentence) -> Iterator[BorrowedWords]:
        """Yield the sentence's words that are outdated or not in the records.

        Values filled in from the records are skipped. Of two spans that overlap only the first is
        yielded, but a list may contain others.
        """
        text = self._draft.text[sentence.start : sentence.end]
        chips = [(chip.start, chip.end) for chip in self._draft.chips]
        taken = [*chips]
        for found, message in (
            *self._out_of_date(text, sentence),
            *self._unrecorded(text, sentence),
        ):
            start, end = sentence.start + found.start, sentence.start + found.end
            others = chips if found.kind is ParticularKind.LIST else taken
            if not any(first < end and start < last for first, last in others):
                taken.append((start, end))
                placed = replace(found, start=start, end=end)
                yield BorrowedWords(placed, text[found.start : found.end], message, sentence)

    def _unrecorded(self, text: str, sentence: DraftSentence) -> Iterator[tuple[LocalDetail, str]]:
        if self._draft.paragraphs[sentence.paragraph].kind in ROWS:
            return  # a form's labels and examples state nothing
        named = self._writer.finditer(text) if self._writer else ()
        kinds = ParticularKind.PLACE, ParticularKind.WRITER
        writers = (LocalDetail(kinds[bool(m["short"])], *m.span(), (m[0],)) for m in named)
        for found in (*writers, *find_particulars(text)):
            if words := self._records.lacking(found):
                # A namesake among the residents is in the records, though not on the roster.
                book = "名册" if found.kind is ParticularKind.PERSON else "台账"
                yield (
                    replace(found, words=words),
                    f"{book}里没有" + "".join(f"“{w}”" for w in words),
                )

    def _out_of_date(self, text: str, sentence: DraftSentence) -> Iterator[tuple[LocalDetail, str]]:
        is_plan = self._layout.is_plan(sentence)
        since = self._scope.cut_off if is_plan else self._scope.period.first
        for match, campaign in find_campaigns(text):
            if campaign.is_over_by(since):
                yield (
                    LocalDetail(ParticularKind.CAMPAIGN, *match.span(), (match[0],)),
                    str(campaign),
                )
        for time in find_time_mentions(text, self._year_planned(sentence)) if is_plan else ():
            clause = text[: time.start].rpartition("，")[2] + text[time.start :].partition("，")[0]
            is_planned = _INTENDS.search(clause) and not _RECURS.search(clause)
            is_month = time.is_within_month and not time.is_rough
            if is_planned and is_month and time.days and time.days.last < self._today:
                words = text[time.start : time.end]
                dated = words if "年" in words else f"{time.days.last.year}年{words}"
                yield (
                    LocalDetail(ParticularKind.MONTH, time.start, time.end, (words,)),
                    f"{dated}已经过去",
                )

    def _year_planned(self, sentence: DraftSentence) -> int:
        """Return the year that a sentence on future work means: the reported one, or the next."""
        year, draft = self._scope.year, self._draft
        plans = (other for other in sentences_of(draft) if self._layout.is_plan(other))
        ahead = draft.text[next(plans).start : sentence.end]
        words = ["明年", "来年", "新的一年", "新一年", f"{year + 1}年"]
        words += ["今年"] if self._today.year > year else []
        return year + any(word in ahead for word in words)
