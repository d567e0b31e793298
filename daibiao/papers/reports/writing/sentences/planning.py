"""Choose and generate a paragraph's sentences for its audience: totals, examples and results."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import chain, islice

from daibiao.lib.numerals import in_chinese
from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.drafts.recipe import ParagraphLength, ParagraphRecipe, Readership
from daibiao.papers.reports.drafts.sentences import Pieces, chips_of
from daibiao.papers.reports.facts.kinds import KINDS, MATTERS
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import DEPUTY
from daibiao.papers.reports.facts.selection import day_of, rank_by_story
from daibiao.papers.reports.facts.store import (
    NOTE,
    STATED,
    CitableRecord,
    ReportFacts,
    valid_citation,
)
from daibiao.papers.reports.stories.story import WHOLE
from daibiao.papers.reports.writing.sentences.catalogue import (
    SentencePattern,
    covered_by,
    highlight_of,
    subject_of_register,
    subjects,
)
from daibiao.papers.reports.writing.sentences.grouping import KEY_SEPARATOR, group_events
from daibiao.records.activities.models.activities import REPORT_MEETING, NamedKind
from daibiao.text.prose.quantities.values import find_quantities

MIN_SENTENCES_AFTER_LEAD = 2
MIN_NUMBERED_ITEMS = 2
WORDING_TURNS = 3  # after so many changes of wording a speech has its spoken ones again
CASE_SEPARATOR = "#"
ITEM_SUFFIX = ".item"
STORY = "story"  # the subject that words the story after a case
FOLLOW_UPS = "follow_up_course"  # the same for its follow-ups
NEWS_STORY = "news_story"  # the subject and the kind of the stories that are no event
RESULTS_OF_A_GROUP = {ParagraphLength.SHORT: 2, ParagraphLength.USUAL: 3, ParagraphLength.LONG: 5}
MAX_SOURCES_TOLD = 2  # of one kind, where a paper would otherwise tell fewer cases
# How many records of one kind are told for the result in their remark, beyond the usual cases.
RESULTS_TOLD = {ParagraphLength.SHORT: 0, ParagraphLength.USUAL: 5}
MAX_RESULTS_TOLD = 8
# So many news items and noted results already fill a paper of the usual length.
MANY_NOTES = 15
RESULTS_BESIDE_MANY_NOTES = 2


@dataclass(frozen=True)
class PlannedSentence:
    """A generated sentence, with the record (`case`) that it describes, if any.

    Its id `slot` is `subject.pattern`, with `#key` for one record or `#key+key` for a group.
    """

    slot: str
    pieces: Pieces
    case: CitableRecord | None = None
    is_lead: bool = False


@dataclass(frozen=True)
class _Item:
    """One numbered item (一是…) of a generated paragraph, with its label and sentences."""

    slot: str
    label: str
    sentences: list[PlannedSentence]


def plan_sentences(recipe: ParagraphRecipe, facts: ReportFacts) -> list[PlannedSentence]:
    """Generate a paragraph's sentences in order; none if the records have nothing on it."""
    elsewhere = [key for key in recipe.highlights if key not in recipe.subjects]
    known = [key for key in dict.fromkeys(recipe.subjects) if key in subjects()]
    known = [key for key in known if key not in covered_by(elsewhere)]
    facts.count_figures(code for key in known for code in subjects()[key].figures)
    planner = _Planner(recipe, facts, elsewhere)
    return [sentence for key in known for sentence in planner.subject(key)]


class _Planner:
    def __init__(self, recipe: ParagraphRecipe, facts: ReportFacts, elsewhere: list[str]) -> None:
        self.recipe, self.facts = recipe, facts
        self.cited: set[tuple[str, int]] = set()
        self.declined: set[tuple[str, int]] = set()
        self.fields_elsewhere = {h.field for h in map(highlight_of, elsewhere) if h and h.field}
        # The town's own practice has a heading, but is no area of work.
        self.emphases = [
            subjects()[key].name
            for key in recipe.highlights
            if (found := highlight_of(key)) and (found.field or found.covers)
        ]
        self.field = self.topic = ""
        self.problems: list[str] = []  # of the cases told so far
        self.is_spoken = False
        self.field_keys = [k for k in recipe.highlights if (h := highlight_of(k)) and h.field]
        # Each field of a speech begins with another wording, and what follows them with the next.
        self.first_turn = 0

    def subject(self, key: str) -> list[PlannedSentence]:
        subject = subjects()[key]
        own = [key, *(subject.highlight.covers if subject.highlight else ())]
        self.field = subject.highlight.field if subject.highlight else ""
        self.topic = dict(self.recipe.topics).get(key, "")
        # A figure that was typed for the speech must be in it.
        is_stated = any(code in self.facts.stated for k in own for code in subjects()[k].asks)
        is_full = self.recipe.length is ParagraphLength.FULL
        self.is_spoken = self.recipe.reader is Readership.HALL and not (is_stated or is_full)
        is_field = key in self.field_keys
        self.first_turn = self.field_keys.index(key) if is_field else len(self.field_keys)
        items = [_Item("", "", [])]
        for name, pattern in subject.sentences.items():
            if pattern.item:
                label, *_ = _rotated(pattern.item, self.first_turn)
                items.append(_Item(f"{key}.{name}", label, []))
            has_body = any(not sentence.is_lead for item in items for sentence in item.sentences)
            is_needless = pattern.alone and has_body
            if self.recipe.reader in pattern.readers and not is_needless:
                write = self._cases if pattern.each else self._single
                items[-1].sentences.extend(write(f"{key}.{name}", pattern))
        sentences = [*_numbered(items, has_labels=not self.recipe.is_embedded)]
        for other in own[1:]:
            for name, pattern in subjects()[other].sentences.items():
                if pattern.news:
                    sentences += self._cases(f"{other}.{name}", pattern)
        for other in own:
            sentences += self._news_stories(key, other)
            sentences += self._clerks_additions(key, other, is_first=not sentences)
        body = [sentence for sentence in sentences if not sentence.is_lead]
        has_lead = len(body) >= MIN_SENTENCES_AFTER_LEAD and key == self.recipe.subjects[0]
        return sentences if has_lead and self.recipe.has_lead else body

    def _renderer(self, case: CitableRecord | None) -> PatternRenderer:
        renderer = PatternRenderer(
            self.facts, self.recipe.length, case, self.cited, self.field, self.emphases
        )
        remarked = self.facts.result_of(case) if case else None
        if case and (remarked or self.facts.is_news(case)):
            # The result follows, and would say the same number again.
            result = f"{self.facts.story(case)['result']}。{remarked.text if remarked else ''}"
            said = {
                str(quantity.value) for quantity in find_quantities(result) if quantity.is_count
            }
            renderer.screen = lambda chip: None if chip.is_number and chip.text in said else chip
        return renderer

    def render(
        self, pattern: SentencePattern, case: CitableRecord | None = None, turn: int = 0
    ) -> Pieces:
        """Return the first wording of a pattern that can be filled, or ().

        `turn` rotates the wordings, so that consecutive examples read differently.
        """
        is_spoken = self.is_spoken and self.recipe.wording % WORDING_TURNS == 0
        spoken = _rotated(pattern.spoken or (), self.first_turn + turn) if is_spoken else ()
        usual = _rotated(pattern.wordings, self.recipe.wording + turn)
        wordings = (pattern.own_words, *spoken, *usual)
        needs_fact = not (pattern.lead or pattern.frame)
        filled = filter(None, map(self._renderer(case).render, (*wordings, pattern.fallback)))
        return next((pieces for pieces in filled if chips_of(pieces) or not needs_fact), ())

    def _is_left_to_table(self, pattern: SentencePattern) -> bool:
        return self.is_spoken and pattern.spoken == ()

    def _single(self, slot: str, pattern: SentencePattern) -> Iterator[PlannedSentence]:
        is_wanted = pattern.from_length <= self.recipe.length and not self.topic
        is_wanted &= not self._is_left_to_table(pattern)
        if (is_wanted or slot in self.recipe.pinned) and (pieces := self.render(pattern)):
            yield PlannedSentence(slot, pieces, is_lead=pattern.lead)

    def _cases(self, name: str, pattern: SentencePattern) -> Iterator[PlannedSentence]:
        slots = {
            record: f"{name}{CASE_SEPARATOR}{self.facts.key(record)}"
            for record in self.facts.candidates(pattern.each)
            if record.address not in self.cited
            and record.address not in self.declined
            and self._is_told_by(pattern, record)
            and (not self.topic or _touches(self.render(pattern, record), self.topic))
        }
        chosen = sorted(self._choose(pattern, slots), key=lambda r: (day_of(r), r.row.pk))
        if pattern.news and pattern.together:
            yield from self._events(name, pattern, chosen)
        else:
            alike = self._like_matters(pattern, chosen)
            joined = self._bare_groups(name, pattern, chosen)
            grouped = [*alike, *chain(*joined.values())]
            for turn, record in enumerate(r for r in chosen if r not in grouped):
                yield from self._case(slots[record], pattern, record, turn)
            for turn, (slot, group) in enumerate(joined.items(), self.first_turn + bool(alike)):
                yield PlannedSentence(slot, self._together(pattern.joined, group, turn))
            if alike:
                pieces = self._together(pattern.together, alike, self.first_turn)
                yield PlannedSentence(f"{name}.together", pieces)
            for turn, record in enumerate(alike):
                yield PlannedSentence(slots[record], self._brief(pattern, record, turn), record)
        skipped = set(_single_slots(self.recipe.skipped))
        self.declined |= {record.address for record, slot in slots.items() if slot in skipped}

    def _case(
        self, slot: str, pattern: SentencePattern, record: CitableRecord, turn: int
    ) -> Iterator[PlannedSentence]:
        subject = slot.partition(".")[0]
        self._mark_told(record)
        pieces = self.render(pattern, record, self._turn_of(pattern, record, turn))
        yield PlannedSentence(slot, _ending_in(pieces, self.facts.result_of(record)), record)
        if self._has_room_for_story(record) and not _quotes_story(pieces):
            yield from self._story(subject, record.address, turn=turn)
        if not self.facts.scope.register_slug and self.facts.has_follow_ups(record):
            yield from self._follow_ups(subject, record, pieces)

    def _turn_of(self, pattern: SentencePattern, record: CitableRecord, position: int) -> int:
        """Return the index of the wording to try first for a record's sentence.

        An opinion or suggestion that the clerk chose keeps the wording shown in the preview. The
        others in a speech continue the rotation from the previous policy area.
        """
        if KINDS[record.kind].register_slug not in MATTERS:
            return position
        if self.is_spoken and not self.facts.is_starred(record):
            return self.first_turn * pattern.cases_at(self.recipe.length) + position
        return _own_turn(record)

    def _mark_told(self, record: CitableRecord) -> None:
        self.cited.add(record.address)
        self.problems.append(self.facts.story(record)["problem"])

    def _events(
        self, name: str, pattern: SentencePattern, events: list[CitableRecord]
    ) -> Iterator[PlannedSentence]:
        """Yield one sentence for each group of similar events, then a few of their results."""
        prefix = name + CASE_SEPARATOR
        known = (*self.recipe.slots, *self.recipe.pinned)
        written = [slot.removeprefix(prefix) for slot in known if slot.startswith(prefix)]
        for turn, (keys, group) in enumerate(group_events(events, written, self.facts).items()):
            if len(group) == 1:
                yield from self._case(prefix + keys, pattern, group[0], turn)
                continue
            yield PlannedSentence(prefix + keys, self._together(pattern.together, group, turn))
            results = [event for event in group if self._brief(pattern, event)]
            most = RESULTS_OF_A_GROUP.get(self.recipe.length, len(results))
            for number, event in enumerate(results):
                slot = f"{name}.result{CASE_SEPARATOR}{self.facts.key(event)}"
                if number < most or slot in self.recipe.pinned:
                    yield PlannedSentence(slot, self._brief(pattern, event, number), event)

    def _like_matters(
        self, pattern: SentencePattern, chosen: list[CitableRecord], *, is_bare: bool = False
    ) -> list[CitableRecord]:
        """Return the records that a speech lists under one opening; [] if fewer than two.

        With `is_bare`, return those of which only the name is known, which share one sentence. A
        record that the clerk chose is excluded, and keeps the sentence shown in the preview.
        """
        if not (self.is_spoken and (pattern.joined if is_bare else pattern.together)):
            return []
        free = (r for r in chosen if not (self.facts.is_starred(r) or self.facts.story(r)[WHOLE]))
        free = (record for record in free if not self.facts.result_of(record))
        alike = [record for record in free if bool(self._brief(pattern, record)) != is_bare]
        if is_bare:
            alike = [
                record
                for record in alike
                if _first_filled(self._of_group([record]), pattern.joined)
            ]
        return alike if len(alike) > 1 else []

    def _bare_groups(
        self, name: str, pattern: SentencePattern, chosen: list[CitableRecord]
    ) -> dict[str, list[CitableRecord]]:
        """Map a sentence id to the records, known only by name, that share that sentence.

        As with events, a sentence that is already written takes no further record.
        """
        prefix = name + CASE_SEPARATOR
        written = [slot.removeprefix(prefix) for slot in self.recipe.slots if prefix in slot]
        groups = group_events(
            self._like_matters(pattern, chosen, is_bare=True), written, self.facts
        )
        return {prefix + keys: group for keys, group in groups.items() if len(group) > 1}

    def _of_group(self, group: list[CitableRecord]) -> PatternRenderer:
        return replace(self._renderer(group[0]), group=group)

    def _together(self, wordings: tuple[str, ...], group: list[CitableRecord], turn: int) -> Pieces:
        for record in group:
            self._mark_told(record)
        return _first_filled(self._of_group(group), _rotated(wordings, self.recipe.wording + turn))

    def _brief(self, pattern: SentencePattern, case: CitableRecord, turn: int = 0) -> Pieces:
        return _first_filled(self._renderer(case), _rotated(pattern.brief, turn))

    def _news_stories(self, key: str, about: str) -> Iterator[PlannedSentence]:
        """Yield a sentence for each news example that the clerk filed under the topic `about`."""
        facts = self.facts
        if facts.scope.town is None or facts.scope.register_slug:
            return
        filed = {address for address, note in facts.notes.items() if note.part == about}
        if not filed:
            return
        pattern = subjects()[NEWS_STORY].sentences[about]
        stories = (story for story in facts.candidates(NEWS_STORY) if story.address in filed)
        for turn, story in enumerate(stories):
            pieces = self.render(pattern, story, turn)
            if pieces and (not self.topic or _touches(pieces, self.topic)):
                yield PlannedSentence(
                    f"{key}.story{CASE_SEPARATOR}{facts.key(story)}", pieces, story
                )

    def _follow_ups(
        self, subject: str, source: CitableRecord, case: Pieces
    ) -> Iterator[PlannedSentence]:
        """Yield sentences on a record's follow-up tasks, unless the sentence `case` covers them."""
        for pattern in subjects()[FOLLOW_UPS].sentences.values():
            if (pieces := self.render(pattern, source)) and chips_of(pieces)[0] not in case:
                yield PlannedSentence(f"{subject}.{chips_of(pieces)[0].code}", pieces)

    def _has_room_for_story(self, record: CitableRecord) -> bool:
        """Whether a record's sentence may be followed by its problem, action and result.

        Not in a paper on one event, which has paragraphs for those, nor for an event in a deputy's
        report, since they are not that deputy's work.
        """
        about = self.facts.scope.register_slug
        return not about or (about == DEPUTY and not hasattr(record.row, "event"))

    def _is_told_by(self, pattern: SentencePattern, record: CitableRecord) -> bool:
        if not self.facts.is_news(record):
            return not pattern.news and self._belongs_here(record)
        if not pattern.news:
            return False
        if record.kind == "activity" and record.row.event.title == REPORT_MEETING:
            return False
        activity = getattr(record.row.event, "activity", None)
        kind = activity.local_kind if activity else ""
        if pattern.named:
            return kind in pattern.named
        if record.kind == "inspection":
            return kind != NamedKind.LIVELIHOOD
        return record.kind != "activity" or kind not in set(NamedKind)

    def _belongs_here(self, record: CitableRecord) -> bool:
        """Whether a record belongs in this paragraph; if described elsewhere, mark it as cited.

        A record of a highlighted policy area goes in that highlight, and a meeting at which
        deputies report to voters (述职) has a separate sentence.
        """
        is_meeting = record.kind == "activity" and record.row.event.title == REPORT_MEETING
        if is_meeting and not self.facts.is_starred(record):
            self.cited.add(record.address)
            return False
        if self.field:
            return self.facts.field_of(record) == self.field
        if self.fields_elsewhere and self.facts.field_of(record) in self.fields_elsewhere:
            self.cited.add(record.address)
            return False
        return True

    def _choose(
        self, pattern: SentencePattern, slots: dict[CitableRecord, str]
    ) -> list[CitableRecord]:
        """Return the records to cite as examples for a pattern.

        Pinned ones and those marked for the report take priority, then those already written, new
        ones and lastly skipped ones.
        """
        recipe = self.recipe
        by_slot = {slot: record for record, slot in slots.items() if self.facts.may_tell(record)}
        pinned, skipped, written = (
            [by_slot[slot] for slot in dict.fromkeys(_single_slots(listed)) if slot in by_slot]
            for listed in (recipe.pinned, recipe.skipped, recipe.slots)
        )
        free = [r for r in by_slot.values() if r not in pinned and r not in skipped]
        starred = [r for r in free if self.facts.is_starred(r) and self.render(pattern, r)]
        retained = [record for record in written if record in free and record not in starred]
        fresh = [record for record in free if record not in starred and record not in retained]
        ranked: Iterable[CitableRecord] = chain(
            starred,
            retained,
            rank_by_story(fresh, self.facts, starred + retained, self.problems),
            skipped,
        )
        usual = 0 if self._is_left_to_table(pattern) else pattern.cases_at(recipe.length)
        if usual and self._tells_all():
            usual = max(usual, len(free))
        if recipe.length >= ParagraphLength.USUAL and not self.facts.scope.register_slug:
            usual = max(usual, min(sum(map(self.facts.has_follow_ups, free)), MAX_SOURCES_TOLD))
        if pattern.cases[-1] and self.facts.scope.town and not self.facts.scope.register_slug:
            most = RESULTS_TOLD.get(recipe.length, MAX_RESULTS_TOLD)
            if recipe.length == ParagraphLength.USUAL and len(self.facts.notes) > MANY_NOTES:
                most = RESULTS_BESIDE_MANY_NOTES
            usual = max(usual, min(sum(map(self._has_result, free)), most))
        if pattern.news and not self.facts.scope.is_several_years:
            usual, ranked = len(free), chain(starred, retained, fresh, skipped)
        else:
            ranked = self._without_namesakes(ranked, [*starred, *retained])
        # A county's paper would grow with every town's stars, so there they only rank first.
        count = max(usual, len(starred) if self.facts.scope.town else 0)
        renderable = (record for record in ranked if self.render(pattern, record))
        return [*islice(renderable, count), *(r for r in pinned if self.render(pattern, r))]

    def _has_result(self, record: CitableRecord) -> bool:
        note = self.facts.notes.get(record.address)
        is_noted = note is not None and bool(note.outcome) and record.address[0] not in MATTERS
        return is_noted or self.facts.has_remarked_result(record)

    def _without_namesakes(
        self, ranked: Iterable[CitableRecord], kept: list[CitableRecord]
    ) -> Iterator[CitableRecord]:
        """Yield the records, skipping duplicates of one matter unless they are in `kept`."""
        told = set()
        for record in ranked:
            identity = self.facts.identity(record)
            if record in kept or not identity or identity not in told:
                yield record
            told.add(identity)

    def _tells_all(self) -> bool:
        """Whether to cite every example: a speech on a year with few records would be too short."""
        is_selecting = self.recipe.reader is not Readership.FILE and not self.recipe.is_embedded
        return is_selecting and self.recipe.length >= ParagraphLength.USUAL and self.facts.is_thin

    def _story(
        self, subject: str, address: tuple[str, int], *opening: str, turn: int = 0
    ) -> Iterator[PlannedSentence]:
        """Yield sentences from the clerk's note on a record: problem and action, then result."""
        if (note := self.facts.notes.get(address)) is None:
            return
        patterns = subjects()[STORY].sentences
        for name in ("findings" if note.book == "inspections" else "course", "result"):
            if pieces := self.render(patterns[name], CitableRecord(NOTE, note), turn):
                yield PlannedSentence(f"{subject}.{chips_of(pieces)[0].code}", (*opening, *pieces))
                opening = ()

    def _clerks_additions(
        self, key: str, about: str, *, is_first: bool
    ) -> Iterator[PlannedSentence]:
        """Yield sentences on uncited records marked for the report, and on typed-in events."""
        scope, subject = self.facts.scope, subjects()[about]
        if scope.town:
            for address, note in self.facts.notes.items():
                is_here = not scope.register_slug and subject_of_register(note.book) == about
                is_here &= not (note.passage or note.topic or note.part)  # told with its record
                if is_here and note.is_starred and address not in self.cited | self.declined:
                    # Without an opening it would read as the end of the case before it.
                    yield from self._story(key, address, f"{subject.name}方面，")
        if event := self.facts.stated.get(f"event.{about}"):
            listed = subject.listed or ""
            if listed and is_first:
                listed = f"{subject.name}方面，{listed}"
            renderer = self._renderer(CitableRecord(STATED, event))
            if pieces := renderer.render(listed) or renderer.render("{value}。"):
                yield PlannedSentence(f"{key}.stated", pieces)


def case_sentence(
    slot: str, record: CitableRecord, recipe: ParagraphRecipe, facts: ReportFacts
) -> Pieces:
    """Return the sentence that the template `slot` (`subject.pattern`) gives for one record."""
    key, _, name = slot.partition(".")
    planner = _Planner(recipe, facts, [])
    planner.is_spoken = recipe.reader is Readership.HALL
    return planner.render(subjects()[key].sentences[name], record, _own_turn(record))


def _ending_in(sentence: Pieces, result: Chip | None) -> Pieces:
    """Return the sentence with the result as its last clause."""
    if result is None or not sentence or not isinstance(end := sentence[-1], str):
        return sentence
    return (*sentence[:-1], end.removesuffix("。") + "，", result, "。")


def _single_slots(slots: Iterable[str]) -> Iterator[str]:
    """Yield the sentence ids, splitting a group's (`a.b#3+7`) into one for each record."""
    for slot in slots:
        name, separator, keys = slot.partition(CASE_SEPARATOR)
        yield from (name + separator + key for key in keys.split(KEY_SEPARATOR))


def _own_turn(matter: CitableRecord) -> int:
    """Return a wording index from a record's date, so that it is independent of its position."""
    day = matter.row.received_on
    return day.month + day.day if day else 0


def _rotated(wordings: tuple[str, ...], turn: int) -> tuple[str, ...]:
    first = turn % len(wordings) if wordings else 0
    return (*wordings[first:], *wordings[:first])


def _first_filled(renderer: PatternRenderer, wordings: Iterable[str]) -> Pieces:
    return next(filter(None, map(renderer.render, wordings)), ())


def _touches(pieces: Pieces, topic: str) -> bool:
    """Whether a sentence's live values contain two consecutive characters of the topic."""
    quoted = " ".join(chip.text for chip in chips_of(pieces))
    return any(topic[n : n + 2] in quoted for n in range(len(topic) - 1))


def _quotes_story(pieces: Pieces) -> bool:
    citations = filter(None, (valid_citation(chip.code) for chip in chips_of(pieces)))
    return any(c.key is not None and KINDS[c.kind].details[c.detail].part for c in citations)


def _numbered(items: list[_Item], *, has_labels: bool) -> Iterator[PlannedSentence]:
    """Yield the items' sentences, with a numbered label (一是) before each if there are several."""
    unnumbered, *rest = items
    filled = [item for item in rest if item.sentences]
    yield from unnumbered.sentences
    for number, item in enumerate(filled, 1):
        if has_labels and len(filled) >= MIN_NUMBERED_ITEMS:
            yield PlannedSentence(
                item.slot + ITEM_SUFFIX, (f"{in_chinese(number)}是{item.label}。",)
            )
        yield from item.sentences
