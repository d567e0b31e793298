"""Replace a draft's private words with placeholders for a model, and restore them in its reply.

Each placeholder is derived from the words that it hides, so a rewrite of an earlier release's copy
can still be read.
"""

import re
from collections.abc import Iterable
from itertools import groupby
from string import ascii_uppercase

from django.utils.crypto import salted_hmac

from daibiao.lib.personal_numbers import find_numbers
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.revisions.diffing import edits_between
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.facts.store import names_person
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter

TAG_LETTERS = 5
_SALT = "reports.whole_paper"
# Any long number, also a partly masked one; the recogniser adds those in wider groups.
_LONG_NUMBER = r"\d(?:[ \-－]?[\d*]){6,}[Xx]?"
_PLACEHOLDER = re.compile(rf"[\[［【]? ?(?:人名|号码|隐去) ?([A-Z]{{{TAG_LETTERS}}}) ?[\]］】]?")


class UnknownPlaceholder(Refused):
    def __init__(self, placeholder: str) -> None:
        super().__init__(f"认不出占位符“{placeholder}”，没有比对。请把它改回原来的文字后再核对。")


class PrivacyPlaceholders:
    """Restores the private words that placeholders such as [隐去ABCDE] replaced in a request.

    It knows the given people, those whom the draft quotes, its long numbers and `words`.
    """

    def __init__(self, draft: Draft, people: Iterable[str], words: Iterable[str] = ()) -> None:
        quoted = (placed.chip.text for placed in draft.chips if names_person(placed.chip.code))
        names = {name for name in (*people, *quoted) if len(name) > 1 and name in draft.text}
        numbers = {found.written.lstrip("+＋") for found in find_numbers(draft.text)}
        longest_first = sorted(names | numbers, key=len, reverse=True)
        private = re.compile("|".join([*map(re.escape, longest_first), _LONG_NUMBER]))
        self._hidden = {tag_of(secret): secret for secret in (*private.findall(draft.text), *words)}

    def restore(self, text: str) -> str:
        """Return the text with each placeholder's original words. Raises UnknownPlaceholder."""
        for match in _PLACEHOLDER.finditer(text):
            if match[1] not in self._hidden:
                raise UnknownPlaceholder(match[0])
        return _PLACEHOLDER.sub(lambda match: self._hidden[match[1]], text)


def tag_of(words: str) -> str:
    """Return the five letters that identify the placeholder of these words.

    The hash is keyed, so that a name cannot be guessed, and uses letters, so that it is no number.
    """
    digest = salted_hmac(_SALT, words, algorithm="sha256").digest()[:TAG_LETTERS]
    return "".join(ascii_uppercase[byte % len(ascii_uppercase)] for byte in digest)


def with_placeholders(text: str, outgoing: OutgoingFilter) -> tuple[str, list[str]]:
    """Return the text with private words replaced by placeholders, and the replaced words."""
    spans = [(edit.start, edit.end) for edit in edits_between(text, outgoing.clear(text))]
    # Whole clauses, because a model that rewords around half a word garbles it.
    quoted = outgoing.held_spans(text)
    clauses = (match.span() for match in re.finditer(r"[\w.%、]+", text))
    spans += ((a, b) for a, b in clauses if any(a < end and start < b for start, end in quoted))
    # A masked name keeps its first character, and a masked number some digits.
    whole = [
        *outgoing.book.facts.residents.named_in(text),
        *outgoing.doubtful_names(text),
        *(n.written for n in find_numbers(text)),
    ]
    spans += (match.span() for words in whole for match in re.finditer(re.escape(words), text))
    covered = {at for start, end in spans for at in range(start, end)}
    shown, hidden = "", []
    for is_hidden, run in groupby(range(len(text)), covered.__contains__):
        words = "".join(text[at] for at in run)
        if is_hidden:
            hidden.append(words)
            words = f"[隐去{tag_of(words)}]"
        shown += words
    return shown, hidden
