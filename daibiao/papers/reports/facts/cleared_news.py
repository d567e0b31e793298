"""Mask the names and omit the private sentences of a news item, before it leaves the office.

The program proposes what to mask and omit. Only the roster, the town's places and the clerk's
answers unmask a word: a job title beside the word only preselects the answer
(`writing/sheet/doubts.py`). Nothing unmasks the residents whom the records name, or personal
numbers.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import asdict, dataclass
from functools import cached_property
from itertools import groupby

from django.db import transaction
from rapidfuzz import fuzz

from daibiao.core.registers.author import Author
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.name_finder import MIN_NAME_LENGTH, NameFinder, replace_spans, without_spaces
from daibiao.lib.personal_numbers import NumberKind, find_numbers, replace_numbers
from daibiao.lib.private_matters import is_private_matter
from daibiao.office.entries.hidden_names import remember_answers
from daibiao.papers.reports.facts.material import save_note
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.stories.hints import introduced_names, tagged_names, tells_of_need
from daibiao.papers.reports.stories.name_signs import (
    is_official,
    is_signature,
    reads_as_a_word,
)
from daibiao.text.prose.introduced_names import named_residents
from daibiao.text.prose.name_tagger.edges import MIN_PROBABILITY, TaggedName
from daibiao.text.prose.name_tagger.names import is_tagger_available, tag_names
from daibiao.text.prose.normalization.tidy import without_line_wraps
from daibiao.text.prose.segmentation import SENTENCE

OMISSION = "（略）。"
MAYBE_A_NAME = "可能是人名"
MAYBE_A_RESIDENT = "可能是群众的姓名"
MIN_SAME_SENTENCE_RATIO = 85  # a struck sentence stays struck when a typo in it is mended
MAX_WORD_LENGTH = 20  # a longer one is a phrase of one item, and no answer for the town
_OMISSIONS = lazy_re(rf"{OMISSION}(?:\s*{OMISSION})+")
_VISIT = lazy_re("慰问|看望")
_HARDSHIP = lazy_re(
    "其家|全家|病|负债|去世|残疾|孤儿|家境|拮据|微薄|度日|相依为命|独自|卧床|丧偶|丧失劳动"
    "|(?:十分|非常|[比较极]为|比较|很|相当)(?:贫困|困难|艰难)"
)
# The 我 in the name of a campaign, “我为群众办实事”活动, is nobody.
_ONE_PERSON = lazy_re(
    '[“"](?![^”"，。！？,!?]*[”"](?:主题|实践)*活动)[^”"]*[我您你]|(?<!其)[他她](?!们)'
)
_TOTAL = lazy_re(r"(?<![家\d])(?<!家[有共])\d+[余多]?[户人名位条件份]")


@dataclass(frozen=True)
class MaskingChoices:
    """The clerk's choices for redacting one text.

    Names are `masked` or `shown`; sentences are omitted (`struck`) or kept (`restored`).
    """

    masked: Sequence[str] = ()
    shown: Sequence[str] = ()
    struck: Sequence[str] = ()
    restored: Sequence[str] = ()


@dataclass(frozen=True)
class NewsPassage:
    """A possible name or a sentence of a news item, and whether it is withheld (`is_held`).

    `doubt` is the program's reason to withhold it, and `line` its paragraph. A name `is_answered`
    once the clerk has decided whether to mask it, here or in another item. It `may_stay` if it
    seems an official's or no name at all, and `is_resident` if the tagger is sure of it and 村民 or
    the like stands beside it.
    """

    text: str
    doubt: str
    is_held: bool
    line: int = 0
    is_answered: bool = False
    may_stay: bool = False
    is_resident: bool = False

    @property
    def is_preselected(self) -> bool:
        """Whether the "withhold" checkbox for this text starts checked on the review page."""
        return self.is_held and (self.is_answered or not self.may_stay)

    @property
    def reason(self) -> str:
        return self.doubt or "干事选定"


class ClearedNews:
    """Redacts a text: finds its possible names and private sentences, and masks or omits them."""

    def __init__(
        self, original: str, residents: ResidentNames, corrections: MaskingChoices | None = None
    ) -> None:
        # A line break from a PDF may fall inside a name.
        self.original = without_line_wraps(original) if "\n" in original else original
        self._was_wrapped, self._residents = self.original != original, residents
        self.corrections = corrections or MaskingChoices()
        people = residents.people
        self._public = {
            *people.officials, *people.staff, *people.villages, *people.units, *people.places,
        }  # fmt: skip

    @classmethod
    def of(cls, note: RecordNote, residents: ResidentNames) -> ClearedNews:
        return cls(note.material, residents, MaskingChoices(**note.corrections))

    @cached_property
    def recorded(self) -> list[str]:
        """The names in the text that the database knows as residents' names."""
        spans = self._residents.recorded(self.original)
        return [*dict.fromkeys(self.original[start:end] for start, end in spans)]

    @cached_property
    def names(self) -> list[NewsPassage]:
        """The possible names that are neither public nor known residents', plus masked words."""
        text, people, doubts = self.original, self._residents.people, self._guesses()
        chosen, plain = self.corrections.masked, without_spaces(text)
        for word in sorted(people.masked_words - self._public - {*chosen}):
            if len(word) > MIN_NAME_LENGTH and word in plain:  # two characters meet by chance
                doubts.setdefault(word, MAYBE_A_NAME)
        for words in chosen:
            if words in text or words in plain:
                doubts.setdefault(words, "")
        recorded = {*map(without_spaces, self.recorded)}
        return [
            self._name(name, doubt)
            for name, doubt in doubts.items()
            if name in chosen or name not in recorded
        ]

    def _guesses(self) -> dict[str, str]:
        """Return each possible name with the reason for it. Raises TaggerUnavailable."""
        return {
            without_spaces(self.original[start:end]): doubt
            for doubt, find in ((MAYBE_A_NAME, tagged_names), (MAYBE_A_RESIDENT, introduced_names))
            for start, end in find(self.original, self._public)
        }

    def _name(self, name: str, doubt: str) -> NewsPassage:
        chosen, people = self.corrections, self._residents.people
        is_masked = name in chosen.masked or name in people.masked_words
        # The official who was cleared elsewhere may share a name with 低保户 so-and-so.
        is_shown = name in chosen.shown or (name in people.shown_words and doubt == MAYBE_A_NAME)
        tagged = self._tagged.get(name, ())
        is_sure = any(occurrence.probability >= MIN_PROBABILITY for occurrence in tagged)
        return NewsPassage(
            name,
            doubt,
            is_masked or not is_shown,
            is_answered=is_masked or is_shown,
            may_stay=doubt == MAYBE_A_NAME and self._may_stay(tagged),
            is_resident=doubt == MAYBE_A_RESIDENT and is_sure,
        )

    @cached_property
    def _tagged(self) -> dict[str, list[TaggedName]]:
        places = defaultdict(list)
        for name in tag_names(self.original) if is_tagger_available() else ():
            places[without_spaces(self.original[name.start : name.end])].append(name)
        return places

    def _may_stay(self, places: Sequence[TaggedName]) -> bool:
        text = self.original
        if any(is_official(text, (name.start, name.end)) for name in places):
            return True
        is_word = [
            reads_as_a_word(text, (name.start, name.end), name.probability) for name in places
        ]
        return bool(is_word) and all(is_word)

    @property
    def has_masked_names(self) -> bool:
        return bool(self.recorded) or any(name.is_held for name in self.names)

    @property
    def names_someone_in_need(self) -> bool:
        """Whether the news item mentions people in need, and may name one of them."""
        return tells_of_need(self.original) and self.has_masked_names

    @cached_property
    def _people_in_need(self) -> set[str]:
        """The residents' names that occur in a sentence on people in need (低保户, 慰问)."""
        on_need = [
            without_spaces(sentence)
            for _, sentence in _sentences(self.original)
            if tells_of_need(sentence)
        ]
        if not on_need:
            return set()
        proposed = (name.text for name in self.names if name.doubt and name.is_preselected)
        names = map(without_spaces, (*self.recorded, *proposed))
        return {name for name in names if any(name in sentence for sentence in on_need)}

    @cached_property
    def sentences(self) -> list[NewsPassage]:
        is_on_need, chosen = tells_of_need(self.original), self.corrections
        passages: list[NewsPassage] = []
        is_on_visit, line_on_need = False, -1
        for line, text in _sentences(self.original):
            is_on_visit = is_on_visit or bool(_VISIT.search(text))
            line_on_need = line if tells_of_need(text) else line_on_need
            # 他 or a quoted 我 is somebody in need only after such people were brought up.
            is_near_need = is_on_visit or line_on_need == line
            follows_doubt = bool(passages and passages[-1].line == line and passages[-1].doubt)
            goes_on = follows_doubt and not is_signature(text)
            is_hardship = is_on_need and _HARDSHIP.search(text)
            # A mask keeps the surname, which is enough beside a village and a trouble.
            is_named = any(name in without_spaces(text) for name in self._people_in_need)
            is_bare_visit = _VISIT.search(text) and not tells_of_need(_VISIT.sub("", text))
            is_of_one = (is_named and not is_bare_visit) or (
                is_near_need and _ONE_PERSON.search(text)
            )
            is_of_household = is_of_one or is_hardship or (is_on_need and goes_on)
            doubt = ""
            if is_private_matter(text):
                doubt = "可能写到个人或家庭的私事"
            elif (is_named and is_hardship) or (is_of_household and not _TOTAL.search(text)):
                doubt = "可能写到一户人家的情况"
            is_held = text not in chosen.restored and (bool(doubt) or self.is_struck(text))
            passages.append(NewsPassage(text, doubt, is_held, line))
        return passages

    @property
    def is_all_struck(self) -> bool:
        return all(sentence.is_held for sentence in self.sentences)

    @cached_property
    def text(self) -> str:
        """The redacted text that may leave the office; "" if every sentence is withheld."""
        if self.is_all_struck:
            return ""
        lines = (
            "".join(OMISSION if sentence.is_held else sentence.text for sentence in sentences)
            for _, sentences in groupby(self.sentences, lambda sentence: sentence.line)
        )
        return self.mask(_OMISSIONS.sub(OMISSION, "\n".join(lines)))

    @cached_property
    def held_back(self) -> list[tuple[str, str]]:
        """The names, numbers and sentences removed from the text, each with the reason."""
        return [
            *((name, "台账里登记的群众") for name in self.recorded),
            *((number.written, "电话或证件号码") for number in find_numbers(self.original)),
            *(
                (passage.text, passage.reason)
                for passage in (*self.names, *self.sentences)
                if passage.is_held
            ),
        ]

    def mask(self, text: str) -> str:
        """Return `text` with this item's withheld names, residents and personal numbers masked."""
        held = [name for name in self.names if name.is_held]
        for words in sorted((n.text for n in held if not n.doubt), key=len, reverse=True):
            # An answer on a part of a name must not leave its other characters: 韩德 of 韩德才.
            if len(words) < MIN_NAME_LENGTH or not any(n.doubt and words in n.text for n in held):
                text = text.replace(words, "某某")
        finder = NameFinder((name.text for name in held), self._public, allow_spaces=True)
        found = {*self._residents.recorded(text), *finder.spans(text)}
        spans = sorted(found, key=lambda span: (span[0], -span[1]))
        # No stars: a model would copy them into the draft, where they would pass for a mask.
        text = replace_spans(text, spans, lambda name: f"{name[0]}某某")
        return without_numbers(text)

    def clear_excerpt(self, excerpt: str) -> str:
        """Return an excerpt of the news item with names masked and removed sentences omitted."""
        for sentence in self.sentences:
            if sentence.is_held and self.is_struck(sentence.text):
                excerpt = excerpt.replace(sentence.text.strip().rstrip("。"), OMISSION.rstrip("。"))
        return self.mask(excerpt)

    def corrected(self, masked: Collection[str], kept: Collection[int]) -> MaskingChoices:
        """Return the choices that mask just these words and keep the sentences at these indexes."""
        sentences = [(at in kept, sentence) for at, sentence in enumerate(self.sentences)]
        struck = [sentence.text for is_kept, sentence in sentences if not is_kept]
        return MaskingChoices(
            masked=sorted(masked),
            shown=[name.text for name in self.names if name.text not in masked],
            struck=struck,
            restored=[
                sentence.text
                for _, sentence in sentences
                if sentence.doubt and sentence.text not in struck
            ],
        )

    def is_struck(self, sentence: str) -> bool:
        """Whether the clerk has removed this sentence, also if it was slightly edited since."""
        struck = self.corrections.struck
        if self._was_wrapped and any(text in sentence for text in struck):
            return True  # the clerk struck it line by line
        reworded = (text for text in struck if text not in self.original)
        return sentence in struck or any(
            fuzz.ratio(sentence, text) >= MIN_SAME_SENTENCE_RATIO for text in reworded
        )


class UntaggedNews(ClearedNews):
    """A `ClearedNews` that works without the name tagger, for checks inside the office only.

    It masks less, so its text must never be sent out.
    """

    def _guesses(self) -> dict[str, str]:
        return {match["name"]: MAYBE_A_RESIDENT for match in named_residents(self.original)}


def without_numbers(text: str) -> str:
    """Return the text with each telephone, identity or card number replaced by （号码）."""
    return replace_numbers(text, set(NumberKind), lambda _: "（号码）")


def release_news(
    *, note: RecordNote, by: Author, corrections: MaskingChoices | None = None
) -> None:
    """Record that the clerk has reviewed a news item's redacted text. Raises Refused."""
    note.corrections = asdict(corrections or MaskingChoices(**note.corrections))
    note.cleared_digest = note.material_digest
    save_note(note=note, by=by)


def correct_news(*, note: RecordNote, news: ClearedNews, by: Author) -> None:
    """Mark a news item as reviewed with the masking choices of `news`. Raises Refused, NotAllowed.

    The clerk's decisions on names are also stored for the whole town.
    """
    masked = news.corrections.masked
    words = (name.text for name in news.names if len(name.text) <= MAX_WORD_LENGTH)
    answers = {word: word in masked for word in words}
    with transaction.atomic():
        remember_answers(town=note.township, answers=answers, by=by)
        release_news(note=note, corrections=news.corrections, by=by)


def _sentences(news: str) -> Iterator[tuple[int, str]]:
    for number, line in enumerate(news.splitlines()):
        yield from ((number, text) for text in SENTENCE.findall(line) if text.strip())
