"""Split a record's description into what a chat model may get and what needs the clerk's consent.

Each field declares which it is (`DetailPrivacy`). Values and the titles of public things are sent.
Free text needs consent, and so does a title that has a possible name or may be about one person. A
result that a remark states is sent too, with its title, if neither may be about a person.
"""

from collections.abc import Collection
from dataclasses import dataclass, replace
from functools import cached_property, partial
from hashlib import sha256

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.private_matters import is_private_matter
from daibiao.papers.reports.check_results import DIGEST_LENGTH
from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.facts import phrases
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.cleared_news import ClearedNews, MaskingChoices
from daibiao.papers.reports.facts.details import RESULT, DetailPrivacy
from daibiao.papers.reports.facts.fact_book import FactBook, RecordClauses, is_item_key
from daibiao.papers.reports.facts.kinds import KINDS, MATTERS, wording_of
from daibiao.papers.reports.facts.store import NOTE, CitableRecord, privacy_of
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.stories.repeats import RepeatFinder
from daibiao.papers.reports.stories.sources import result_in_remark
from daibiao.papers.reports.stories.story import UNSEEN, WHOLE
from daibiao.records.activities.models.activities import ActivityKind
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models import Opinion

# The registers whose story is taken from the words of the people concerned.
_WITH_PERSONAL_STORIES = frozenset(
    kind.register_slug for kind in KINDS.values() if "story_problem" in kind.details
)


@dataclass(frozen=True, kw_only=True)
class OutgoingCase:
    """The part of a record's text that is sent to a chat model only if the clerk selects it.

    `words` is that part, and `text` the record's whole description with it. With `is_confirmed`,
    the clerk already chose these words for the paper. The program proposes it only if it `is_told`
    (the offline draft would quote it) and has no `warning`. A matter that `lacks_result` is solved,
    but nothing says what was done.
    """

    key: str
    address: tuple[str, int]
    words: str
    text: str
    warning: str
    is_told: bool
    is_confirmed: bool
    lacks_result: bool

    @property
    def digest(self) -> str:
        return sha256(self.words.encode()).hexdigest()[:DIGEST_LENGTH]

    @property
    def mark(self) -> str:
        """The form value: the key plus a digest, so a stale form cannot select changed text."""
        return f"{self.key}#{self.digest}"


def is_written_for_papers(note: RecordNote) -> bool:
    """Whether a note is the clerk's account of public work, so a chat model may get it unasked."""
    register = BY_SLUG.get(note.book)
    if register is None or register.personal_data is PersonalData.HOUSEHOLD:
        return False
    return note.book not in _WITH_PERSONAL_STORIES and UNSEEN not in note.verdicts.values()


class OutgoingLines:
    """Describes one paper's records for a chat model, separating public from personal text.

    `with_names` collects, by record, the texts in which a possible name was found.
    """

    def __init__(self, book: FactBook) -> None:
        self._book, self._facts = book, book.facts
        self.with_names: dict[tuple[str, int], dict[str, ClearedNews]] = {}
        self._cases: dict[str, OutgoingCase | None] = {}
        self._public: dict[CitableRecord, RecordClauses] = {}
        self._topics: dict[CitableRecord, set[str]] = {}  # the personal titles that were left out

    def brief(self, record: CitableRecord, said: str = "", key: str = "") -> str:
        """Return a record's description without its personal text; "" if nothing is left.

        A withheld topic is kept if it occurs in `said`, a text that is sent anyway.
        """
        clauses = self._public_clauses(record)
        if _is_told_by_item(record, key):
            return str(replace(clauses, before=()))
        if topics := {topic for topic in self._topics.get(record, ()) if _core_of(topic) in said}:
            clauses = self._unasked_clauses(record, topics)
        has_subject = not clauses.before or clauses.before[0]
        if not has_subject and self._book.clauses(record).before[0]:
            return ""
        return self._with_town(record, str(clauses))

    def case(self, record: CitableRecord, key: str) -> OutgoingCase | None:
        """Return the record's text that needs the clerk's consent to be sent; None if none."""
        if key not in self._cases:
            self._cases[key] = self._case(record, key)
        return self._cases[key]

    def _case(self, record: CitableRecord, key: str) -> OutgoingCase | None:
        facts, public = self._facts, self._public_clauses(record)
        original = self._book.clauses(record)
        is_read = not facts.story(record).proposed
        whole = self._book.clauses(record, partial(self._masked, record))
        if not is_read:
            whole = replace(whole, story=self.mask(record, whole.story))
        withheld = self._book.held_words(record)
        if _is_told_by_item(record, key):
            whole = replace(whole, before=())
        told = _not_in(public, whole)
        masked = self.mask(record, withheld)
        words = "。".join(filter(None, [told, masked]))
        if not words:
            return None
        warning = ""
        if is_private_matter(f"{told}。{withheld}"):
            warning = "可能是个人或家庭的私事"
        elif masked != withheld or words.count("某某") > f"{original}{withheld}".count("某某"):
            warning = "写有姓名或号码，已遮去"
        elif self._is_visit(record):
            warning = "走访慰问，请看有没有写到哪一户"
        text = "。".join(filter(None, [str(whole), masked]))
        return OutgoingCase(
            key=key,
            address=record.address,
            words=words,
            text=self._with_town(record, text),
            warning=warning,
            is_told=bool(told) and not (withheld or warning),
            is_confirmed=is_read and not masked and self._is_starred_story(record, whole),
            lacks_result=record.address[0] in MATTERS
            and facts.is_shown_done(record)
            and not any(facts.offered_story(record)[part] for part in ("result", WHOLE))
            and not any(source.part == "result" for source in facts.sources(record)),
        )

    def _is_starred_story(self, record: CitableRecord, whole: RecordClauses) -> bool:
        """Whether the withheld text is just the `Story` of a record marked for the report.

        The clerk saw its title beside it when marking it, so the title needs no further consent.
        """
        if not (whole.story and self._facts.is_starred(record)):
            return False
        with_topics = self._unasked_clauses(record, self._topics.get(record, ()))
        return _not_in(with_topics, whole) == whole.story

    def is_public_title(self, title: str, record: CitableRecord | None = None) -> bool:
        """Whether a title is about no individual, and not copied from a resident's opinion."""
        if title in self._facts.public_names or title in self._facts.residents.people.places:
            return True
        if self._book.exposes(title) or self._opinions.found_in(title):
            return False
        return not self.cleared(record, title).has_masked_names

    def cleared(self, record: CitableRecord | None, words: str) -> ClearedNews:
        """Return a `ClearedNews` for the words, using the masking choices of the record's note."""
        note = self._facts.notes.get(record.address) if record else None
        corrections = MaskingChoices(**note.corrections) if note else None
        return ClearedNews(words, self._facts.residents, corrections)

    def mask(self, record: CitableRecord, words: str) -> str:
        if not words:
            return words
        cleared = self.cleared(record, words)
        if cleared.names:
            self.with_names.setdefault(record.address, {})[words] = cleared
        return cleared.mask(words)

    def privacy(self, record: CitableRecord | None, chip: Chip) -> DetailPrivacy:
        """Return a quoted field's privacy class; a home visit's titles count as personal."""
        privacy = privacy_of(chip.code)
        is_typed = privacy is DetailPrivacy.PUBLIC_TITLE and chip.text != ActivityKind.VISIT.label
        if is_typed and record and self._is_visit(record):
            return (
                privacy if chip.text in self._facts.public_names else DetailPrivacy.PERSONAL_TITLE
            )
        return privacy

    def _is_visit(self, record: CitableRecord) -> bool:
        is_home_visit = wording_of(KINDS[record.kind].register_slug).is_home_visit
        return is_home_visit is not None and is_home_visit(record.row)

    def _public_clauses(self, record: CitableRecord) -> RecordClauses:
        if record not in self._public:
            self._public[record] = self._unasked_clauses(record, ())
            if self._public_result(record):  # which says nothing without its subject
                self._public[record] = self._unasked_clauses(record, self._topics.pop(record, ()))
        return self._public[record]

    def _public_result(self, record: CitableRecord) -> str:
        """Return the result in an opinion's or suggestion's remark if safe to send, or ""."""
        if record.address[0] not in MATTERS or record.kind == NOTE:
            return ""
        story, title = self._facts.story(record), getattr(record.row, "title", "")
        result = result_in_remark(record.row, self._facts.scope.cut_off)
        if not result or story["result"] != result or story[WHOLE] or story.is_answer:
            return ""
        is_public = all(self.is_public_title(text, record) for text in (result, title) if text)
        return result if is_public else ""

    def _unasked_clauses(self, record: CitableRecord, topics: Collection[str]) -> RecordClauses:
        """Return a record's clauses that may be sent without consent, allowing these `topics`."""
        clauses = self._book.clauses(record, partial(self._if_public, record, topics))
        note = self._facts.notes.get(record.address)
        is_own = note is not None and is_written_for_papers(note) and not self._is_visit(record)
        if is_own:
            return clauses
        result = self._public_result(record) if clauses.story else ""
        return replace(clauses, story=result and f"结果：{result}")

    def _if_public(self, record: CitableRecord, topics: Collection[str], chip: Chip) -> Chip | None:
        privacy = self.privacy(record, chip)
        if chip.code == Citation(record.kind, RESULT, self._facts.key(record)).code:
            privacy = privacy if self._is_visit(record) else DetailPrivacy.PUBLIC_TITLE
        if privacy is DetailPrivacy.FREE_TEXT:
            return None
        if privacy is not DetailPrivacy.VALUE and not self.is_public_title(chip.text, record):
            return None
        if privacy is DetailPrivacy.PERSONAL_TITLE and chip.text not in topics:
            self._topics.setdefault(record, set()).add(chip.text)
            return None
        return self._masked(record, chip)

    def _masked(self, record: CitableRecord, chip: Chip) -> Chip | None:
        if privacy_of(chip.code) is DetailPrivacy.VALUE:
            return chip
        if self._book.exposes(chip.text):  # it is among the record's held words
            return None
        return replace(chip, text=self.mask(record, chip.text))

    def _with_town(self, record: CitableRecord, line: str) -> str:
        town = self._book.town_of(record)
        return f"{town.name}：{line}" if town and line else line

    @cached_property
    def _opinions(self) -> RepeatFinder:
        opinions = Opinion.objects.filter(township__in=self._facts.scope.towns).order_by()
        return RepeatFinder(opinions.values_list("content", flat=True).distinct())


def _is_told_by_item(record: CitableRecord, key: str) -> bool:
    """Whether `key` is a news item from which this record was made, so that both say the same."""
    event = getattr(record.row, "event", None)
    return is_item_key(key) and event is not None and event.is_from_news


def _core_of(topic: str) -> str:
    """Return a title's bare topic: 加固河堤 for 《关于加固河堤的建议》."""
    return phrases.request(topic.strip("“”")) or topic


def _not_in(public: RecordClauses, whole: RecordClauses) -> str:
    """Return, as one text, the clauses of `whole` that differ from those of `public`."""

    def longer(own: tuple[str, ...], shown: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(clause for clause in own if clause not in shown)

    story = "" if public.story == whole.story else whole.story
    return str(
        RecordClauses(longer(whole.before, public.before), story, longer(whole.after, public.after))
    )
