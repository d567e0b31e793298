"""The words by which people ask for a figure, and by which a paper speaks of it."""

from dataclasses import dataclass


@dataclass(frozen=True, kw_only=True)
class Words:
    """See `declare_words`."""

    wordings: tuple[str, ...] = ()
    also: frozenset[str] = frozenset()
    label: str = ""
    called: tuple[str, ...] = ()


NO_WORDS = Words()


def declare_words(*wordings: str, also: str = "", label: str = "", called: str = "") -> Words:
    """Return a figure's words. Within each text, spaces separate them.

    `called` are its everyday names, and `label` is its name in an answer, if its own is not clear
    without the catalogue's heading. Each wording is one way in which a sentence states it:

        @filter=value [MEASURE/WORDS] words that must stand at the number + words that may

    The filter and the measure words are optional; without these it takes the figure's unit.
    `A/B` is either word, `~A` may have been said earlier in the paragraph and `<A` in the last
    clauses, and `-A` may not stand there. Those in `also` may stand in any of the wordings. A word
    is the first of its line in `text/prose/words/roles/`.
    """
    return Words(
        wordings=wordings, also=frozenset(also.split()), label=label, called=tuple(called.split())
    )
