"""Track which sentences a person or a model wrote, and which totals and records each rests on.

An edited sentence keeps the sources of those that it replaces, and is checked against them.
Checking numbers is not enough: the 2 of 另有2项尚未完工 (unfinished) is still right in
其余2项也已全部完工 (finished), but the sentence is false.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher

from rapidfuzz import fuzz

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.drafts.sentences import DraftSentence, sentences_of
from daibiao.text.prose.clauses import character_pairs

MIN_SAME_SENTENCE_RATIO = 60
# A sentence replaces another if they share so many pairs of characters, and such a part of one.
MIN_SHARED_PAIRS = 2
MIN_SHARE = 0.2
# A name has too few pairs to bring a second sentence's facts along, or a swap would be hidden.
MIN_FURTHER_PAIRS = 5
MIN_FURTHER_SHARE = 0.15
MAX_ORIGINALS = 400


@dataclass(frozen=True)
class RemovedSentence:
    """A sentence that was deleted or replaced, with the margin note that it had."""

    sentence: DraftSentence
    note: MarginNote

    @property
    def keys(self) -> list[str]:
        cited = (key for key, _ in self.note.facts or ())
        # In somebody's own sentence, the check made the chips of totals and will find them again.
        chips = (c for c in self.sentence.chips if c.cites_record or self.note.facts is None)
        return [*cited, *(chip.code for chip in chips)]


def own_notes(draft: Draft, notes: Sequence[MarginNote]) -> dict[str, MarginNote]:
    """Return the note of each sentence that a person or a model wrote, by its identity."""
    noted = {note.identity: note for note in notes if note.kind == NoteKind.OWN}
    if not noted:
        return {}
    return {
        sentence.identity: replace(noted[sentence.identity], paragraph=sentence.paragraph)
        for sentence in sentences_of(draft)
        if sentence.identity in noted and not sentence.is_written
    }


def unmarked_notes(sentences: Iterable[DraftSentence]) -> list[MarginNote]:
    """Return a note without sources for each sentence, so that the sentence gets checked."""
    return [inherited_note(sentence, []) for sentence in sentences]


def own_spans(draft: Draft, notes: Sequence[MarginNote]) -> list[range]:
    """Return the offsets of the sentences that a person or a model wrote."""
    own = own_notes(draft, notes)
    return [range(s.start, s.end) for s in sentences_of(draft) if s.identity in own]


def originals_in(notes: Sequence[MarginNote]) -> list[RemovedSentence]:
    """Return the removed sentences stored in the notes, whose sources a rewrite may inherit."""
    return [
        RemovedSentence(DraftSentence(note.pieces, note.paragraph), note)
        for note in notes
        if note.kind == NoteKind.ORIGINAL
    ]


def as_original(sentence: DraftSentence, own: MarginNote | None = None) -> RemovedSentence:
    note = own or MarginNote(NoteKind.ORIGINAL, "", sentence.paragraph, "")
    return RemovedSentence(
        sentence,
        replace(
            note, kind=NoteKind.ORIGINAL, identity=sentence.fingerprint, pieces=sentence.pieces
        ),
    )


def replaced_by(text: str, gone: Sequence[RemovedSentence]) -> list[RemovedSentence]:
    """Return the removed sentences that `text` rewords or joins, the most alike first."""
    whole = character_pairs(text)
    left = {old: character_pairs(old.sentence.text) for old in gone}
    unexplained = set(whole)
    found: list[RemovedSentence] = []
    while left:
        best = max(left, key=lambda old: (len(left[old] & unexplained), -len(left[old])))
        pairs = left.pop(best)
        shared = len(pairs & unexplained)
        if found:
            is_most = shared >= max(MIN_SHARED_PAIRS + 1, len(pairs) / 2)
            is_kin = is_most or shared >= max(MIN_FURTHER_PAIRS, len(pairs) * MIN_FURTHER_SHARE)
        else:
            is_kin = shared >= max(MIN_SHARED_PAIRS, min(len(pairs), len(whole)) * MIN_SHARE)
        if not is_kin:
            break
        found.append(best)
        unexplained -= pairs
    return found


def inherited_note(sentence: DraftSentence, originals: Sequence[RemovedSentence]) -> MarginNote:
    """Return a note that gives a sentence the source records of the `originals` that it replaces.

    Its writer has seen the records as they are now, so no digest is kept.
    """
    keys = dict.fromkeys(key for old in originals for key in old.keys)
    model = next((old.note.model for old in originals if old.note.model), "")
    return MarginNote(
        NoteKind.OWN,
        sentence.identity,
        sentence.paragraph,
        "",
        facts=tuple((key, "") for key in keys),
        model=model,
        is_edited=bool(model),
    )


def sentence_notes_after(
    before: Draft, after: Draft, notes: Sequence[MarginNote], *, is_by_hand: bool
) -> list[MarginNote]:
    """Return the notes on authored and removed sentences after an edit from `before` to `after`.

    Unless the edit `is_by_hand`, only a sentence that a person or a model had written keeps a note.
    """
    own = own_notes(before, notes)
    old, new = sentences_of(before), sentences_of(after)
    stayed, in_place = _pair(old, new)
    staying = set(stayed.values())
    just_gone = {s: as_original(s, own.get(s.identity)) for s in old if s not in staying}
    if not is_by_hand:
        just_gone = {s: gone for s, gone in just_gone.items() if s.identity in own}
    present = {sentence.fingerprint for sentence in stayed}
    earlier = [gone for gone in originals_in(notes) if gone.note.identity not in present]
    pool = {gone.note.identity: gone for gone in (*earlier, *just_gone.values())}
    written: list[MarginNote] = []
    heirs: set[str] = set()
    for sentence in (s for s in new if not s.is_written):
        if sentence in stayed:
            note = own.get(stayed[sentence].identity)
        elif sentence.fingerprint in pool:  # moved, or brought back
            note = pool[sentence.fingerprint].note
            note = None if note.facts is None else note
        else:
            originals = _originals_of(sentence, just_gone, earlier, in_place, is_by_hand=is_by_hand)
            note = inherited_note(sentence, originals) if originals or is_by_hand else None
            heirs |= {original.note.identity for original in originals}
        if note:
            placed = replace(note, identity=sentence.identity, paragraph=sentence.paragraph)
            written.append(replace(placed, kind=NoteKind.OWN, pieces=()))
    return [*written, *_originals_to_keep(pool, heirs, after)]


def _pair(
    old: Sequence[DraftSentence], new: Sequence[DraftSentence]
) -> tuple[dict[DraftSentence, DraftSentence], dict[DraftSentence, DraftSentence]]:
    """Return two maps from new to old sentences: unchanged ones, and one-for-one replacements."""
    matcher = SequenceMatcher(
        None, [s.fingerprint for s in old], [s.fingerprint for s in new], autojunk=False
    )
    stayed: dict[DraftSentence, DraftSentence] = {}
    in_place = {}
    for tag, a, b, c, d in matcher.get_opcodes():
        if tag == "equal":
            stayed |= zip(new[c:d], old[a:b], strict=True)
        elif tag == "replace" and b - a == d - c == 1:
            in_place[new[c]] = old[a]
    return stayed, in_place


def _originals_of(
    sentence: DraftSentence,
    just_gone: Mapping[DraftSentence, RemovedSentence],
    earlier: Sequence[RemovedSentence],
    in_place: Mapping[DraftSentence, DraftSentence],
    *,
    is_by_hand: bool,
) -> list[RemovedSentence]:
    if not is_by_hand:
        ratios = {gone: fuzz.ratio(old.text, sentence.text) for old, gone in just_gone.items()}
        best = max(ratios, key=ratios.__getitem__, default=None)
        return [best] if best and ratios[best] >= MIN_SAME_SENTENCE_RATIO else []
    # The clerk may have deleted a sentence, and typed its successor after the next save.
    deleted = (gone for gone in earlier if gone.keys)
    found = replaced_by(sentence.text, [*just_gone.values(), *deleted])
    if not found and sentence in in_place:
        return [just_gone[in_place[sentence]]]
    return found


def _originals_to_keep(
    pool: Mapping[str, RemovedSentence], heirs: set[str], after: Draft
) -> list[MarginNote]:
    """Return the notes of the removed sentences to store, at most MAX_ORIGINALS.

    A sentence that a person or a model wrote is kept only if no new sentence inherited its sources.
    """
    present = {sentence.fingerprint for sentence in sentences_of(after)}
    last = len(after.paragraphs) - 1
    kept = [
        replace(gone.note, paragraph=min(gone.note.paragraph, last))
        for identity, gone in pool.items()
        if identity not in present
        and (gone.note.facts is None or (gone.keys and identity not in heirs))
    ]
    return kept[-MAX_ORIGINALS:]
