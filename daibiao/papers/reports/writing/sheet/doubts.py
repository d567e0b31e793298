"""List the possible names and private sentences in some texts, and store the clerk's decisions.

Until the clerk has decided, all are withheld. A preselected checkbox changes nothing by itself.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from functools import cached_property
from hashlib import sha256

from django.db import transaction

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.name_finder import NameFinder, without_spaces
from daibiao.lib.refusal import Refused
from daibiao.office.entries.hidden_names import remember_answers
from daibiao.papers.reports.facts.cleared_news import (
    MAX_WORD_LENGTH,
    ClearedNews,
    MaskingChoices,
    NewsPassage,
    release_news,
)
from daibiao.papers.reports.facts.material import save_note
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import RecordNote, towns_of

CONTEXT_CHARS = 20
MARK_LENGTH = 12


@dataclass(frozen=True)
class DoubtfulWord:
    """A word that may be a name, between the words `before` and `after` it in its sentence."""

    text: str
    before: str
    after: str
    is_masked: bool
    is_answered: bool


@dataclass(frozen=True)
class DoubtfulSentence:
    """A sentence that may reveal a household's troubles; omitted unless the clerk keeps it."""

    mark: str
    text: str
    reason: str


@dataclass(frozen=True)
class UnreadText:
    """An unreviewed news item, as it would be printed with the default masking choices."""

    mark: str
    text: str
    is_ticked: bool


@dataclass(frozen=True, kw_only=True)
class MaskingAnswers:
    """The submitted review form: words to mask, ids of sentences to omit and of items approved."""

    digest: str
    masked: Collection[str] = ()
    struck: Collection[str] = ()
    released: Collection[str] = ()


def doubtful_words(texts: Iterable[ClearedNews], *, with_asked: bool = False) -> list[DoubtfulWord]:
    """Return each possible name in the kept sentences once, masked if any text would mask it.

    `with_asked` adds the withheld sentences that the clerk has not decided on and may still keep.
    """
    words: dict[str, DoubtfulWord] = {}
    for news in texts:
        kept = [sentence.text for sentence in news.sentences if not sentence.is_held]
        if with_asked:
            kept += (sentence.text for sentence in _asked_sentences(news).values())
        unspaced = [*map(without_spaces, kept)]
        for name in news.names:
            if not any(without_spaces(name.text) in sentence for sentence in unspaced):
                continue
            known = words.get(name.text)
            words[name.text] = DoubtfulWord(
                name.text,
                *context_of(name.text, kept),
                is_masked=name.is_preselected or bool(known and known.is_masked),
                is_answered=name.is_answered and (known is None or known.is_answered),
            )
    return [*words.values()]


def _asked_sentences(news: ClearedNews) -> dict[int, NewsPassage]:
    numbered = enumerate(news.sentences)
    return {at: one for at, one in numbered if one.is_held and not news.is_struck(one.text)}


def context_of(word: str, sentences: Iterable[str]) -> tuple[str, str]:
    finder = NameFinder([word], allow_spaces=True)
    for sentence in sentences:
        at = sentence.find(word)
        if span := ((at, at + len(word)) if at >= 0 else next(finder.spans(sentence), None)):
            return sentence[: span[0]][-CONTEXT_CHARS:], sentence[span[1] :][:CONTEXT_CHARS]
    return "", ""


def with_answers(
    corrections: MaskingChoices, news: ClearedNews, answers: Mapping[str, bool]
) -> MaskingChoices:
    """Return the masking choices updated with `answers` (word → mask it) for the text's names."""
    own = {name.text: answers[name.text] for name in news.names if name.text in answers}
    return replace(
        corrections,
        masked=sorted(word for word in {*corrections.masked, *own} if own.get(word, True)),
        shown=sorted(word for word in {*corrections.shown, *own} if not own.get(word)),
    )


def text_mark(note: RecordNote) -> str:
    """Return a note's id with a digest of its text, so a stale form cannot approve changed text."""
    return f"{note.pk}#{note.material_digest[:MARK_LENGTH]}"


class MaskingDoubts:
    """The possible names and private sentences in some news items that await the clerk's review.

    Its properties raise TaggerUnavailable if the name tagger is missing.
    """

    def __init__(self, town: Township, notes: Iterable[RecordNote]) -> None:
        self.town, self.notes = town, [note for note in notes if note.material]

    def __bool__(self) -> bool:
        return bool(self.words or self.sentences)

    @cached_property
    def _residents(self) -> ResidentNames:
        return ResidentNames(towns_of(self.town))

    @cached_property
    def items(self) -> list[tuple[RecordNote, ClearedNews]]:
        return [(note, ClearedNews.of(note, self._residents)) for note in self.notes]

    @cached_property
    def words(self) -> list[DoubtfulWord]:
        """The possible names for the clerk to decide on; residents' names are always masked."""
        texts = [news for _, news in self.items]
        asked = {
            name.text
            for news in texts
            for name in news.names
            if not (name.is_answered or name.is_resident)
        }
        return [word for word in doubtful_words(texts, with_asked=True) if word.text in asked]

    @cached_property
    def sentences(self) -> list[DoubtfulSentence]:
        return [
            DoubtfulSentence(f"{note.pk}:{at}", sentence.text, sentence.doubt)
            for note, news in self.items
            for at, sentence in _asked_sentences(news).items()
        ]

    @cached_property
    def residents(self) -> list[str]:
        """The names that are masked whatever the clerk answers."""
        names = (
            name
            for _, news in self.items
            for name in (
                *news.recorded,
                *(n.text for n in news.names if n.is_resident and n.is_held),
            )
        )
        return [*dict.fromkeys(names)]

    @cached_property
    def unread(self) -> list[UnreadText]:
        """The unreviewed items; each is preselected unless it names somebody in need."""
        answers = {word.text: word.is_masked for word in self.words}
        texts = []
        for note, news in (item for item in self.items if not item[0].is_released):
            corrections = with_answers(news.corrections, news, answers)
            proposed = ClearedNews(note.material, self._residents, corrections)
            is_ticked = not proposed.names_someone_in_need
            texts.append(UnreadText(text_mark(note), proposed.text, is_ticked))
        return texts

    @property
    def digest(self) -> str:
        """A hash of the texts and open questions, used to detect a stale form."""
        asked = (
            *map(text_mark, self.notes),
            *(word.text for word in self.words),
            *(sentence.mark for sentence in self.sentences),
        )
        return sha256("\n".join(asked).encode()).hexdigest()[:MARK_LENGTH]

    @transaction.atomic
    def store(self, answers: MaskingAnswers, by: Author) -> None:
        """Save the clerk's masking decisions with each item, and those on names for the town.

        Raises NotAllowed, or Refused if the questions have changed since they were shown.
        """
        if answers.digest != self.digest:
            raise Refused("这些文字刚有改动，没有保存。请看过现在的再确认。")
        words = {word.text: word.text in answers.masked for word in self.words}
        short = {word: answer for word, answer in words.items() if len(word) <= MAX_WORD_LENGTH}
        remember_answers(town=self.town, answers=short, by=by)
        for note, news in self.items:
            corrections = self._with_sentences(note, news, answers.struck)
            corrections = with_answers(corrections, news, words)
            is_released = note.is_released or text_mark(note) in answers.released
            if is_released == note.is_released and _as_sets(corrections) == _as_sets(
                news.corrections
            ):
                continue
            if is_released:
                release_news(note=note, corrections=corrections, by=by)
            else:
                note.corrections, note.cleared_digest = asdict(corrections), ""
                save_note(note=note, by=by)

    def _with_sentences(
        self, note: RecordNote, news: ClearedNews, struck: Collection[str]
    ) -> MaskingChoices:
        asked = [sentence for sentence in self.sentences if sentence.mark.startswith(f"{note.pk}:")]
        earlier = news.corrections
        return replace(
            earlier,
            struck=[
                *earlier.struck,
                *(sentence.text for sentence in asked if sentence.mark in struck),
            ],
            restored=[
                *earlier.restored,
                *(sentence.text for sentence in asked if sentence.mark not in struck),
            ],
        )

    def describe(self) -> list[str]:
        """Return messages that summarise the open questions, for command-line output."""
        lines = []
        if self.words:
            listed = "、".join(word.text for word in self.words)
            lines.append(f"这些词可能是人名，还没有确认，已遮去：{listed}。")
        if self.sentences:
            lines.append(f"有{len(self.sentences)}句可能写到个人的私事，还没有确认，已略去。")
        return [*lines, "请在记录或“迎检台账”的页面上确认。"] if lines else []


def _as_sets(corrections: MaskingChoices) -> Sequence[set[str]]:
    return [{*words} for words in asdict(corrections).values()]
