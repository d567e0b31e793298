"""Say where a text may have a person's name. It runs on this computer, and needs no network."""

import os
import zlib
from collections.abc import Iterator
from functools import cache, lru_cache
from pathlib import Path
from typing import TYPE_CHECKING
from zipfile import BadZipFile

from daibiao.lib.name_finder import MIN_NAME_LENGTH, Span, Unspaced
from daibiao.lib.refusal import Refused
from daibiao.lib.surnames import DOUBLE
from daibiao.text.prose.name_tagger.edges import MIN_PROBABILITY_OF_EDGE, TaggedName, choose_names
from daibiao.text.prose.segmentation import SENTENCE, rarity

if TYPE_CHECKING:
    from daibiao.text.prose.name_tagger.weights import Weights

WEIGHTS_FILE = Path(__file__).parent / "built" / "lac.zip"
CACHED_SENTENCES = 20_000
# A damaged header may claim a password or an unknown compression, which is a RuntimeError.
_READ_ERRORS = (OSError, EOFError, KeyError, ValueError, RuntimeError, BadZipFile, zlib.error)


class TaggerUnavailable(Refused):
    """Without its weights no name can be masked, so no text may leave."""

    def __init__(self) -> None:
        super().__init__(
            "识别姓名用的文件（name_tagger/built/lac.zip）丢失或损坏，没法遮去姓名，"
            "所以没有生成任何文字。请重新安装并启动本程序，台账不受影响；"
            "从源代码运行的，请运行 script/server --setup-only。"
        )


def find_names(text: str) -> Iterator[Span]:
    """Yield where the text may have a name, from left to right. Raises TaggerUnavailable."""
    return ((name.start, name.end) for name in tag_names(text))


def tag_names(text: str) -> Iterator[TaggedName]:
    """Like `find_names`, with how likely each name is."""
    for sentence in SENTENCE.finditer(text):
        at = sentence.start()
        for start, end, likely_end, probability in _names_however_spaced(sentence[0]):
            yield TaggedName(at + start, at + end, at + likely_end, probability)


def load_weights() -> Weights:
    """Return the weights. Raises TaggerUnavailable."""
    if (weights := _stored_weights()) is None:
        raise TaggerUnavailable
    return weights


def is_tagger_available() -> bool:
    return _stored_weights() is not None


@cache
def _stored_weights() -> Weights | None:
    """A failure lasts until the next start, so no cache mixes texts read with and without them."""
    # numpy reads this on first import. For such small matrices, a second thread only costs time.
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    from daibiao.text.prose.name_tagger.weights import read_weights  # noqa: PLC0415 - numpy loads slowly

    try:
        return read_weights(WEIGHTS_FILE)
    except _READ_ERRORS:
        return None


def _names_however_spaced(sentence: str) -> list[TaggedName]:
    """Read the sentence with and without its spaces: one may pad a name, or part two of them."""
    as_written, unspaced = _names_in(sentence), Unspaced(sentence)
    if unspaced.text == sentence:
        return [*as_written]
    names = [*as_written]
    for name in _names_in(unspaced.text):
        start, end = unspaced.as_written((name.start, name.end))
        likely_end = unspaced.as_written((name.start, name.likely_end))[1]
        head = sentence[start:end].split(maxsplit=1)[0]
        if len(head) >= MIN_NAME_LENGTH and not DOUBLE.fullmatch(head):
            is_parted = any(start + len(head) < other.start < end for other in as_written)
            if is_parted or likely_end <= start + len(head):  # 王伟 李强
                end = likely_end = start + len(head)
        # Read as written, 董 明高兴 has the name 明高兴.
        names = [
            other
            for other in names
            if not (start < other.start < end < other.end - 1)
            or sentence[end : other.end] not in rarity()
        ]
        names.append(TaggedName(start, end, likely_end, name.probability))
    return _joined(names)


def _joined(names: list[TaggedName]) -> list[TaggedName]:
    """Return the names in order, with those that overlap as one."""
    joined: list[TaggedName] = []
    for name in sorted(names):
        if joined and name.start < joined[-1].end:
            last = joined[-1]
            joined[-1] = last._replace(
                end=max(last.end, name.end),
                likely_end=max(last.likely_end, name.likely_end),
                probability=max(last.probability, name.probability),
            )
        else:
            joined.append(name)
    return joined


@lru_cache(CACHED_SENTENCES)
def _names_in(sentence: str) -> tuple[TaggedName, ...]:
    weights = load_weights()
    from daibiao.text.prose.name_tagger.network import find_persons  # noqa: PLC0415 - as above

    persons = find_persons(sentence, weights, MIN_PROBABILITY_OF_EDGE)
    readings = {(start, end): probability for start, end, probability in persons}
    # The network may take a paragraph's indent of two em spaces for a name.
    names = choose_names(sentence, readings)
    return tuple(name for name in names if sentence[name.start : name.end].strip())
