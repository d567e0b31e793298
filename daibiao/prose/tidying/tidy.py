"""A text put in order before it is read; every place can be told in both texts.

Copied from a PDF or a web page, a report comes with a line end in every sentence, with none at
all, or with the signs of another keyboard. Read so, 柳湾村 and its number fall apart. No word is
changed here, and a text that is in order stays as it is.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import lru_cache

from daibiao.prose.tidying import glued, script, signs, spaces, wrapped
from daibiao.prose.tidying.change import Change

_SPACES = "删去多余的空格{}处"
# each step with what the clerk is told of it; a later one counts on those before it
_STEPS: tuple[tuple[Callable[[str], Iterable[Change]], str], ...] = (
    (signs.unseen, "删去看不见的字符{}处"),
    (signs.bold, "删去加粗用的星号{}处"),
    (script.sounds, "删去网页加的注音{}处"),
    (script.traditional, "繁体字改为简体{}处"),
    (signs.wide_digits, "全角数字改为半角{}处"),
    (spaces.spread, _SPACES),
    (wrapped.joints, "删去句子中间的换行{}处"),
    (spaces.indents, ""),
    (signs.narrow_marks, "半角标点改为全角{}处"),
    (glued.breaks, "连在正文里的小标题另起一行{}处"),
    (spaces.former_ends, _SPACES),
    (spaces.needless, _SPACES),
)


@dataclass(frozen=True)
class Tidied:
    """`places` says of each character of `text` where it stood in the `given` one.

    `done` is what the clerk is told; that indents are gone is no news.
    """

    given: str
    text: str
    places: Sequence[int]
    done: tuple[str, ...] = ()

    @property
    def is_as_given(self) -> bool:
        return self.text is self.given

    def back(self, start: int, end: int) -> tuple[int, int]:
        """Where `start:end` of the text stood in the given one."""
        first = self.places[start] if start < len(self.places) else len(self.given)
        return first, self.places[end - 1] + 1 if end > start else first

    def forth(self, place: int) -> int:
        """Before which character of the text that place of the given one lies."""
        return bisect_left(self.places, place)

    def differs(self, start: int, end: int) -> bool:
        """Whether more than spaces and line ends was changed in `start:end` of the given text."""
        now = self.text[self.forth(start) : self.forth(end)]
        return "".join(self.given[start:end].split()) != "".join(now.split())


@lru_cache(4)
def tidied(given: str) -> Tidied:
    text, done = given, Counter[str]()
    places: Sequence[int] = range(len(given))
    for step, told in _STEPS:
        if changes := sorted(step(text)):
            text, places = _changed(text, places, changes)
            done[told] += len(changes)
    return Tidied(given, text, places, tuple(told.format(n) for told, n in done.items() if told))


def _changed(text: str, places: Sequence[int], changes: Iterable[Change]) -> tuple[str, list[int]]:
    """What is put in stands where that stood which it replaces, or else what follows it."""
    parts: list[str] = []
    moved: list[int] = []
    at = 0
    for start, end, new in changes:
        parts += (text[at:start], new)
        moved += places[at:start]
        moved += places[start:end] if len(new) == end - start else [places[start]] * len(new)
        at = end
    return "".join((*parts, text[at:])), [*moved, *places[at:]]
