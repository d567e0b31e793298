"""Keep each paragraph's origin (its position in the Word or Excel file) through text changes."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from rapidfuzz import fuzz

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.word_changes import pair_lines
from daibiao.papers.reports.drafts.draft import MARKS, Draft, Paragraph
from daibiao.text.documents.blanks import is_example_row
from daibiao.text.documents.parsed_document import Origin

_NO_LETTERS = lazy_re(r"[\W\d_xXｘＸ]+")


def has_origins(draft: Draft) -> bool:
    return any(paragraph.origin for paragraph in draft.paragraphs)


def with_origins(draft: Draft, before: Draft) -> Draft:
    """Return `draft` with each paragraph given its position in the file (origin) from `before`.

    No two paragraphs get the same origin. An unchanged paragraph keeps its origin, whatever it
    claims. Of several that claim the same, the most alike gets it. Those that claim none are
    aligned with the paragraphs that went. An origin that `before` lacks may have come back by an
    undo: it stays, and the export checks it.
    """
    new, old = draft.paragraphs, [paragraph for paragraph in before.paragraphs if paragraph.origin]
    if not (old or has_origins(draft)):
        return draft
    origins: dict[int, Origin] = {}
    taken: set[Origin] = set()

    def give(pairs: Iterable[tuple[int, Origin | None]]) -> None:
        for index, origin in pairs:
            if origin and index not in origins and origin not in taken:
                origins[index] = origin
                taken.add(origin)

    give(_unchanged(new, old))
    give(_claims(new, old))
    if len(taken) < min(len(old), len(new)):
        give(_aligned(new, before.paragraphs))
    give((index, paragraph.origin) for index, paragraph in enumerate(new))
    return Draft(
        tuple(
            paragraph
            if paragraph.origin == origins.get(index)
            else replace(paragraph, origin=origins.get(index))
            for index, paragraph in enumerate(new)
        )
    )


def with_origins_in(draft: Draft, file: Draft) -> Draft:
    """Return the draft with each paragraph given the position (origin) of its match in `file`."""
    texts = {paragraph.text for paragraph in draft.paragraphs}
    # A paper omits a form's sample rows, and no record may take their place.
    own = (
        paragraph
        for paragraph in file.paragraphs
        if paragraph.text in texts
        or not ("\t" in paragraph.text and is_example_row(paragraph.text.split("\t")))
    )
    bare = Draft(tuple(replace(paragraph, origin=None) for paragraph in draft.paragraphs))
    return with_origins(bare, Draft(tuple(own)))


def _unchanged(
    new: Sequence[Paragraph], old: Sequence[Paragraph]
) -> Iterator[tuple[int, Origin | None]]:
    """Yield the index and file position of each paragraph that both texts have exactly once."""
    old_keys, new_keys = (
        [(paragraph.text, *paragraph.pictures) for paragraph in own] for own in (old, new)
    )
    old_counts, new_counts = Counter(old_keys), Counter(new_keys)
    by_key = dict(zip(old_keys, old, strict=True))
    for index, key in enumerate(new_keys):
        if old_counts[key] == new_counts[key] == 1:
            yield index, by_key[key].origin


def _claims(new: Sequence[Paragraph], old: Sequence[Paragraph]) -> list[tuple[int, Origin | None]]:
    """Return (index, origin) of the new paragraphs with an old one's origin, most alike first."""
    texts = {one.origin: one.text for one in old}
    claims = [(index, one.origin) for index, one in enumerate(new) if one.origin in texts]
    return sorted(claims, key=lambda claim: -fuzz.ratio(new[claim[0]].text, texts[claim[1]]))


def _aligned(
    new: Sequence[Paragraph], old: Sequence[Paragraph]
) -> Iterator[tuple[int, Origin | None]]:
    for before, after in pair_lines([*map(_wording, old)], [*map(_wording, new)]).items():
        if ("\t" in old[before].text) == ("\t" in new[after].text):
            yield after, old[before].origin


def _wording(paragraph: Paragraph) -> str:
    """Return the part of a paragraph that filling does not change: its letters and pictures."""
    return _NO_LETTERS.sub("", MARKS.sub("", paragraph.text)) + "".join(paragraph.pictures)
