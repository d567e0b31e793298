"""Tell a misspelt name from another person's name that differs in one character."""

from daibiao.lib.pinyin import readings
from daibiao.text.proofreading.language.confusables import (
    confusables_of,
    to_fuzzy_pinyin,
)


def is_another_name(written: str, known: str) -> bool:
    """Whether two names differ in just one character, unlike in sound and shape, so no typo."""
    if len(written) != len(known):
        return False
    differing = [(a, b) for a, b in zip(written, known, strict=True) if a != b]
    if len(differing) != 1:
        return False
    typed, right = differing[0]
    return _sounds(typed).isdisjoint(_sounds(right)) and right not in confusables_of(typed)


def _sounds(character: str) -> set[str]:
    return {to_fuzzy_pinyin(sound) for sound in readings(character)[0]}
