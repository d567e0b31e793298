"""Look up a fact by its key: one line of text on a total, record, news item or clerk's answer.

A key is the code of a statistic, of a count of records, or of any field of one record. All fields
of a record give the same fact, the record's description. A fact shows the records as they are now,
without the names of residents.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from functools import cached_property

from django.apps import apps

from daibiao.core.places.models import Township
from daibiao.figures.codes import figure_of
from daibiao.lib.file_name_dates import date_in_name
from daibiao.papers.reports.check_results import NEWS_LABEL, Fact
from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.drafts.sentences import chips_of, plain_text
from daibiao.papers.reports.facts.citations import COUNT, NEWS, WHOLE, Citation
from daibiao.papers.reports.facts.cleared_news import ClearedNews, UntaggedNews
from daibiao.papers.reports.facts.contents import contents
from daibiao.papers.reports.facts.counted_facts import (
    count_fact,
    figure_fact,
    remainder_fact,
)
from daibiao.papers.reports.facts.details import day_words
from daibiao.papers.reports.facts.kinds import KINDS, MATTERS, widest_kind, wording_of
from daibiao.papers.reports.facts.record_lines import LinePatterns, line_patterns
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import DEPUTY
from daibiao.papers.reports.facts.store import (
    NOTE,
    STATED,
    CitableRecord,
    ReportFacts,
    names_person,
)
from daibiao.papers.reports.facts.typed_values import TYPED
from daibiao.papers.reports.facts.wording.story_forms import USUAL_LABELS
from daibiao.papers.reports.facts.wording.unregistered import OWN_RECORDS
from daibiao.papers.reports.models import UNSORTED_NEWS, RecordNote
from daibiao.papers.reports.stories.hints import may_expose_someone
from daibiao.papers.reports.stories.story import WHOLE as WHOLE_SENTENCE
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.text.prose.name_tagger.names import is_tagger_available

SETTING = "paper.setting"
UNKNOWN_NUMBER = "unknown."  # before a number that an answer cited and no sheet has
# The model that a note of UNSORTED_NEWS refers to. Its package is a higher layer.
_NEWS_ITEMS = "pasting.NewsItem"
_SETTING = (
    "{town.name}", "写的是{$title}的工作", "统计期间为{$stretch}", "数字{$as_of}",
    "{?$ended}下一年是{$ahead}",
)  # fmt: skip
_SESSION = (
    "[<{stated value speech.day}|{coming_session:date}>]在"
    "<{stated value speech.session}|{coming_session:name}|{last_session:following}>上报告"
)
_DEPUTY = ("述职人是{deputy:name}代表", "来自{deputy:village}", "是{deputy:post}")
_SPEAKER = "<{stated name speech.speaker}|{chair:name}|{elected_chair:name}|{listed_chair:name}>"
Screen = Callable[[Chip], Chip | None]


@dataclass(frozen=True)
class RecordClauses:
    """A record's description: the clauses `before` and `after` its problem and result (`story`).

    There is one clause for each pattern; it is "" if its values are unknown.
    """

    before: tuple[str, ...]
    story: str
    after: tuple[str, ...]

    def __str__(self) -> str:
        before, after = ("，".join(filter(None, part)) for part in (self.before, self.after))
        return "。".join(filter(None, [before, self.story, after]))


class FactBook:
    """Looks up by key, and caches, the one-line facts on a paper's totals, records and news."""

    def __init__(self, facts: ReportFacts) -> None:
        self.facts = facts
        self._renderer = PatternRenderer(facts)
        self._by_key: dict[str, Fact | None] = {}
        self._patterns: dict[CitableRecord, LinePatterns] = {}
        self._news_items: dict[int, ClearedNews] = {}
        # The clauses that `exposes` kept out of each record's line.
        self._private_clauses: dict[CitableRecord, list[str]] = {}

    def words(self, pattern: str) -> str:
        """Return a sentence pattern filled in as plain text; "" if a value is unknown."""
        return plain_text(self._renderer.render(pattern))

    @cached_property
    def setting(self) -> Fact:
        """The fact that states the paper's town, period and session; any sentence may cite it."""
        return self._setting(_SESSION)

    @cached_property
    def setting_without_session(self) -> Fact:
        """The fact that states the town, period and chair, for a paper not read at a session."""
        return self._setting(f"{{$place}}人大主席是{_SPEAKER}")

    def _setting(self, yearly_clause: str) -> Fact:
        scope = self.facts.scope
        patterns = [*_SETTING, f"上一年是{scope.year - 1}年"]
        if scope.register_slug == DEPUTY:
            patterns += _DEPUTY
        elif scope.town and not scope.register_slug and (scope.is_year or scope.is_several_years):
            patterns.append(yearly_clause)
        county = scope.town.county.name if scope.town and scope.town.county else ""
        return Fact(key=SETTING, text=county + "，".join(filter(None, map(self.words, patterns))))

    @cached_property
    def speaker(self) -> str:
        return self.words(_SPEAKER)

    def load(self, keys: Iterable[str]) -> None:
        """Prefetch, in a few queries, the statistics and records that these keys refer to."""
        unread = [key for key in keys if key not in self._by_key]
        self.facts.count_figures(key for key in unread if figure_of(key))
        citations = [*filter(None, map(_citation, unread))]
        self.facts.load_cited([*citations, *map(_in_widest_kind, citations)])

    def facts_of(self, keys: Iterable[str]) -> tuple[Fact, ...]:
        """Return the existing facts for these keys, each once; a news item replaces its record."""
        found = {fact.key: fact for fact in map(self.fact, keys) if fact}
        whole = {key.replace(f".{NEWS}@", f".{WHOLE}@") for key in found if f".{NEWS}@" in key}
        return tuple(fact for key, fact in found.items() if key not in whole)

    def fact(self, key: str) -> Fact | None:
        """Return the fact with this key; None if its record is gone or may not be quoted."""
        if key.startswith(TYPED):  # these change while the other facts are kept
            return self.facts.typed.get(key, (None, ""))[0]
        if key not in self._by_key:
            self._by_key[key] = self._read(key)
        return self._by_key[key]

    def why_missing(self, key: str) -> str:
        """Return the error message for a sentence that cites a key for which no fact exists."""
        if key.startswith(UNKNOWN_NUMBER):
            return f"依据清单里没有第{key.removeprefix(UNKNOWN_NUMBER)}条"
        return "这句话依据的记录已作废、改过，或者不能再写"

    def key_of(self, record: CitableRecord, detail: str = WHOLE) -> str:
        """Return the key of a record's fact; with the detail NEWS, that of its news item."""
        return Citation(widest_kind(record.kind), detail, self.facts.key(record)).code

    def record_of(self, key: str) -> CitableRecord | None:
        citation = _citation(key)
        return self._record(citation) if citation else None

    def held_words(self, record: CitableRecord) -> str:
        """Return the record's text that was left out of its fact for privacy, unmasked.

        For an opinion or suggestion whose fact quotes no problem or result, return its original
        texts.
        """
        facts = self.facts
        texts = [*self._private_clauses.get(record, ()), *facts.withheld.get(record, ())]
        is_matter = record.address[0] in MATTERS and facts.scope.town and not facts.only_confirmed
        if is_matter and not (texts or self._story(record) or self._patterns_of(record).reply):
            story = facts.offered_story(record)
            parts: dict[str, str] = {}
            for source in facts.sources(record):
                parts.setdefault(
                    source.part, f"{source.label}：{story[source.part] or source.text}"
                )
            texts = [*parts.values()]
        # A topic is a part of its title.
        whole = (
            text for text in texts if not any(text != other and text in other for other in texts)
        )
        return "。".join(map(_one_line, dict.fromkeys(whole)))

    def lost_words(self) -> list[str]:
        """Return the text withheld for privacy from each record that has nothing else to quote."""
        records = dict.fromkeys([*self._private_clauses, *self.facts.withheld])
        return [
            self.held_words(record) for record in records if self.fact(self.key_of(record)) is None
        ]

    def _read(self, key: str) -> Fact | None:
        if key in {SETTING, TOWN_FIGURE}:
            return self.setting
        if figure := figure_of(key):
            return figure_fact(figure, self.facts)
        if key in contents().remainders:
            return remainder_fact(key, self.facts)
        citation = _citation(key)
        if citation is None:
            return None
        if citation.detail == COUNT:
            return count_fact(citation, self.facts)
        record = self._record(citation)
        if record is None:
            return None
        if record.kind == STATED:
            return self._statement(record)
        return self._news(record) if citation.detail == NEWS else self._line(record)

    def _record(self, citation: Citation) -> CitableRecord | None:
        """Return the record that a citation refers to, resolving a note to its record, or None."""
        record = next(iter(self.facts.cited_records(_in_widest_kind(citation))), None)
        if record and record.address[0] == UNSORTED_NEWS and not record.row.material:
            notes = self.facts.notes.values()  # it has been recorded since
            moved = (note for note in notes if note.material_digest == record.row.cleared_digest)
            record = next((CitableRecord(NOTE, note) for note in moved), None)
        if record and record.kind == NOTE and (kinds := wording_of(record.row.book).worded_kinds):
            key = record.row.row - self.facts.scope.key_origin
            return next(iter(self.facts.cited_records(Citation(kinds[0], WHOLE, key))), record)
        return record

    def _statement(self, record: CitableRecord) -> Fact | None:
        code = record.row.code
        if figure := figure_of(code):
            return figure_fact(figure, self.facts)
        subject = contents().subjects.get(code.removeprefix("event."))
        question = code.rpartition(".")[2] if code.startswith("deputy.") else code
        label = subject or self.words(contents().answers.get(question, ""))
        value = self.facts.words(record, "value")
        if not (label and value):
            return None
        if self.exposes(value):  # the clerk wrote it for this paper, so only names and numbers go
            news = ClearedNews if is_tagger_available() else UntaggedNews
            value = news(value, self.facts.residents).mask(value)
        return Fact(key=self.key_of(record), text=f"{label}：{value}")

    def _line(self, record: CitableRecord) -> Fact | None:
        clauses = self.clauses(record)
        if not str(clauses):
            return None
        town = self.town_of(record)
        return Fact(
            key=self.key_of(record),
            text=f"{town.name}：{clauses}" if town else str(clauses),
            story=clauses.story,
            is_unsolved=self._patterns_of(record).is_unsolved,
            address=record.address if record.address[0] else None,
            town=town.code if town else "",
        )

    def town_of(self, record: CitableRecord) -> Township | None:
        """Return a record's town in a county's paper; None in a town's paper."""
        holder = getattr(record.row, "event", record.row)
        return None if self.facts.scope.town else getattr(holder, "township", None)

    def clauses(self, record: CitableRecord, screen: Screen | None = None) -> RecordClauses:
        """Return the clauses that describe a record; `screen` may change or drop each detail.

        Without `screen`, a clause that may expose somebody is left out, and kept for `held_words`.
        """
        line = self._patterns_of(record)
        renderer = PatternRenderer(self.facts, case=record, screen=screen)
        before, after = (
            tuple(self._clause(pattern, record, renderer) for pattern in patterns)
            for patterns in (line.before, line.after)
        )
        story = "。".join(self._story(record))
        if line.reply and not (story or self.exposes(line.reply)):
            reply = Chip(Citation(record.kind, "story_result", 0).code, line.reply)
            shown = screen(reply) if screen else reply
            after += (f"承办单位的答复是“{shown.text}”" if shown else "",)
        return RecordClauses(before, story, after)

    def day_of(self, record: CitableRecord) -> str:
        """Return the formatted date of a record's event; "" if the record is not of an event."""
        event = getattr(record.row, "event", None)
        if event is None:
            return ""
        return day_words(event.held_on, self.facts.scope, month_only=event.month_only)

    def _patterns_of(self, record: CitableRecord) -> LinePatterns:
        if record not in self._patterns:
            self._patterns[record] = line_patterns(record, self.facts)
        return self._patterns[record]

    def _clause(self, pattern: str, record: CitableRecord, renderer: PatternRenderer) -> str:
        pieces = renderer.render(pattern)
        quoted = (chip.text for chip in chips_of(pieces) if not names_person(chip.code))
        if renderer.screen is None and any(map(self.exposes, quoted)):
            self._private_clauses.setdefault(record, []).append(plain_text(pieces))
            return ""
        return plain_text(pieces)

    def _story(self, record: CitableRecord) -> list[str]:
        """Return labelled lines on a record's problem, action and result; [] if any is private."""
        note = self.facts.notes.get(record.address)
        is_matter = "story_problem" in KINDS[record.kind].details
        if not (is_matter or note):
            return []
        story = self.facts.story(record if is_matter else CitableRecord(NOTE, note))
        labels = {**USUAL_LABELS, **wording_of(record.address[0]).story.labels}
        if story.is_answer:
            labels = labels | {"result": "答复"}
        parts = {labels[part]: text for part, text in story.parts.items()}
        if record.address[0] in MATTERS and story[WHOLE_SENTENCE]:
            parts = {"事例": story[WHOLE_SENTENCE]}
        if note and note.passage and note.passage_for(getattr(record.row, "event", None)):
            parts = {"概况": note.passage} | parts
        if topic := self.facts.cite_note(record, "topic"):
            parts = {"主题": topic.text} | parts
        if note and note.purpose and self.facts.scope.register_slug:
            parts = {"目的": note.purpose} | parts
        lines = [f"{label}：{_one_line(text)}" for label, text in parts.items()]
        if any(map(self.exposes, parts.values())):
            self._private_clauses.setdefault(record, []).extend(lines)
            return []
        return lines

    def _news(self, record: CitableRecord) -> Fact | None:
        note, line = self.facts.notes.get(record.address), self.fact(self.key_of(record))
        if note is None or not note.is_cleared or not (news := self._text_for_checks(note)):
            return None
        if line is None and record.kind == NOTE:  # an item that has no record in this paper
            source, key = NEWS_LABEL + _one_line(note.material), self.key_of(record, NEWS)
            text = "。".join(filter(None, [self.date_of_item(note), NEWS_LABEL + news]))
            return Fact(key=key, text=text, source=source, address=record.address)
        if line is None:
            return None
        return replace(
            line,
            key=self.key_of(record, NEWS),
            text=f"{line.text}。{NEWS_LABEL}{news}",
            source=f"{line.text}。{NEWS_LABEL}{_one_line(note.material)}",
        )

    def _text_for_checks(self, note: RecordNote) -> str:
        if is_tagger_available():
            return self.cleared(note)
        return _one_line(UntaggedNews.of(note, self.facts.residents).text)

    def date_of_item(self, note: RecordNote) -> str:
        """Return the date in the file name of a news item that is not recorded yet, or "".

        The rest of the file name is never sent out.
        """
        is_waiting = note.book == UNSORTED_NEWS
        return date_in_name(self._file_names.get(note.row, "")) if is_waiting else ""

    @cached_property
    def _file_names(self) -> dict[int, str]:
        keys = [key for book, key in self.facts.notes if book == UNSORTED_NEWS]
        items = apps.get_model(_NEWS_ITEMS)._default_manager.filter(pk__in=keys)
        return dict(items.values_list("pk", "name"))

    def news_of(self, note: RecordNote) -> ClearedNews:
        """Return the cached redaction of a note's news item: its names and private sentences."""
        if note.pk not in self._news_items:
            self._news_items[note.pk] = ClearedNews.of(note, self.facts.residents)
        return self._news_items[note.pk]

    def cleared(self, note: RecordNote) -> str:
        """Return the redacted text of a note's news item, joined into one line."""
        return _one_line(self.news_of(note).text)

    def exposes(self, text: str) -> bool:
        """Whether a text may name a resident, give a personal number or reveal a hardship.

        Such text stays out of a fact, which anybody who sees a paper's check may read, and is
        offered for sending only with a warning. Other text is not automatically safe to send: see
        `writing/sheet/outgoing.py`.
        """
        return bool(self.facts.residents.find(text)) or may_expose_someone(text)


def is_item_key(key: str) -> bool:
    """Whether a fact's key refers to a record with its news item, not to the record alone."""
    return f".{NEWS}@" in key


def _citation(key: str) -> Citation | None:
    citation = Citation.parse(key)
    return citation if citation and citation.kind in KINDS.keys() - OWN_RECORDS else None


def _in_widest_kind(citation: Citation) -> Citation:
    """Return the citation under the record kind that describes its row; a count's unchanged."""
    return citation if citation.key is None else replace(citation, kind=widest_kind(citation.kind))


def _one_line(text: str) -> str:
    lines = (" ".join(line.split()).rstrip("。；;，,") for line in text.splitlines())
    return "。".join(filter(None, lines)).replace("。”。", "。”")
