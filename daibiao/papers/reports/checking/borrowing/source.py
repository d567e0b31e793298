"""Remember the text that a paper was started from, and measure how much of it is still there."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass
from hashlib import sha256
from typing import Any

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import MARKS, ROWS, Draft
from daibiao.papers.reports.uploads.renewing.source_town import source_town_of
from daibiao.text.prose.normalization.tidy import tidy_text
from daibiao.text.prose.quantities.slots import find_slots

DIGEST_CHARS = 8
_DIGESTS = ("clauses", "numbers")
_CLAUSE = lazy_re(r"[^，。；：！？\n\t]+")
_TOWN = lazy_re("^.{0,4}[镇乡]")  # its name is replaced in a clause that is copied all the same
_NOT_WORDING = lazy_re(r"(?<=[\dXx×])[余多]|[^\u4e00-\u9fff]")


@dataclass(frozen=True)
class PaperSource:
    """A fingerprint of the text that a paper was started from.

    `clauses` are digests, so that no second copy of a name outlives its erasure. `writer` is the
    town that the text named as its own, and `template` the digest of the stored template. `numbers`
    are digests of a borrowed text's numbers, each with the words of its clause.
    """

    clauses: frozenset[str] = frozenset()
    is_borrowed: bool = False
    writer: str = ""
    template: str = ""
    numbers: frozenset[str] = frozenset()

    @classmethod
    def of_text(cls, text: str, *, is_borrowed: bool = False) -> PaperSource:
        text = tidy_text(text).text
        clauses, writer = frozenset(map(_digest, _clauses(text))), source_town_of(text) or ""
        slots = [slot for slot in find_slots(text) if is_borrowed and not slot.is_placeholder]
        numbers = frozenset(_number_digest(text, slot.start, slot.end) for slot in slots)
        return cls(clauses, is_borrowed, writer, numbers=numbers)

    @classmethod
    def load(cls, stored: Mapping[str, Any]) -> PaperSource:
        return cls(**{**stored, **{name: frozenset(stored.get(name, ())) for name in _DIGESTS}})

    def dump(self) -> dict[str, Any]:
        digests = {name: sorted(getattr(self, name)) for name in _DIGESTS}
        return asdict(self) | digests if self.clauses else {}

    def lent_number(self, text: str, start: int, end: int) -> bool:
        """Whether the copied source has the number `text[start:end]`, after the same words."""
        return _number_digest(text, start, end) in self.numbers

    def share_of(self, text: str) -> float:
        """Return the share, 0 to 1, of the text's words in clauses that the source has too.

        Numbers, blanks and the town's name do not count.
        """
        clauses = [*_clauses(text)]
        copied = sum(len(clause) for clause in clauses if _digest(clause) in self.clauses)
        return copied / max(1, sum(map(len, clauses)))


def prose_of(draft: Draft) -> str:
    """Return the draft's text without its tables, which repeat by their nature."""
    return "\n".join(p.text for p in draft.paragraphs if p.kind not in ROWS)


def _clauses(text: str) -> Iterable[str]:
    clauses = _CLAUSE.findall(MARKS.sub("", text))
    return filter(None, (_TOWN.sub("", _NOT_WORDING.sub("", clause)) for clause in clauses))


def _number_digest(text: str, start: int, end: int) -> str:
    before = _CLAUSE.findall(text[:start] + " ")[-1]
    return _digest("".join(_clauses(before)) + text[start:end])


def _digest(clause: str) -> str:
    return sha256(clause.encode()).hexdigest()[:DIGEST_CHARS]
