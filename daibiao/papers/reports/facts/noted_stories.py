"""Build a record's problem, action and result from its note and columns, and store edits.

`RecordNote.verdicts` ties each of these texts to its source, so the text is dropped when the record
is corrected, made confidential or erased. A confirmed column is not copied: the note keeps its
digest.
"""

from collections.abc import Mapping
from datetime import date
from hashlib import sha256
from typing import Any
from unicodedata import normalize

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.facts.kinds import sources_of
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.stories.achievements import is_only_answered
from daibiao.papers.reports.stories.sources import StorySource, short_cells
from daibiao.papers.reports.stories.story import COLUMNS, UNSEEN, WHOLE, Story, speaks_in_person

MIN_QUOTED_CLAUSE = 4
DIGEST_LENGTH = 8
# What `RecordNote.verdicts` may hold besides UNSEEN and a digest, which confirms a short cell.
_DECLINED = "-"
_TAKEN_FROM = "@"  # before the digest of the text from which the note's words were taken
_QUOTES = "#"  # before the numbers of those clauses of a whole sentence that the record has
_READ = "read:"  # in a key of the verdicts, before a detail that is no part of the story
_CLAUSE = lazy_re(r"\w+")


def story_of(row: Any, note: RecordNote | None, until: date = date.max) -> Story:
    """Build a record's problem, action and result from its note and short texts, as of a day.

    Without `row` only the note is read.
    """
    sources = sources_of(row, until)
    cells = short_cells(sources)
    parts, proposed = {}, set()
    for part, column in COLUMNS.items():
        verdict = note.verdicts.get(part, "") if note else ""
        own = getattr(note, column) if note else ""
        if own and _still_holds(own, verdict, sources):
            parts[part] = own
            if verdict == UNSEEN:
                proposed.add(part)
        elif part in cells and verdict != _DECLINED:
            parts[part] = cells[part]
            if verdict != _digest(cells[part]):
                proposed.add(part)
    result = parts.get("result", "")
    is_units_voice = speaks_in_person(result) and _source_of(result, sources) is not None
    problem = parts.get("problem", "")
    return Story(
        parts,
        frozenset(proposed),
        is_answer=is_units_voice or is_only_answered(row, until),
        is_quotation=speaks_in_person(problem) or _source_of(problem, sources) is not None,
    )


def set_parts(note: RecordNote, row: Any, texts: Mapping[str, str]) -> None:
    """Put confirmed problem, action and result texts into a note, without saving it.

    An empty text rejects the text that was proposed for that part.
    """
    sources = sources_of(row, date.max)
    cells, verdicts = short_cells(sources), dict(note.verdicts)
    for part, typed in texts.items():
        text = "\n".join(typed.strip().splitlines())
        verdicts.pop(part, None)
        if part == WHOLE:
            if quoted := _quoted_clauses(text, sources):
                verdicts[part] = _QUOTES + " ".join(sorted(quoted))
        elif text == cells.get(part):
            verdicts[part], text = _digest(text), ""
        elif not text and part in cells:
            verdicts[part] = _DECLINED
        elif text and (source := _source_of(text, sources)):
            verdicts[part] = _TAKEN_FROM + _digest(source.text)
        setattr(note, COLUMNS[part], text)
    note.verdicts = verdicts


def confirm_part(note: RecordNote, part: str, proposed: str) -> None:
    """Confirm the proposed problem, action or result (`part`) in a note, without saving it."""
    verdicts = dict(note.verdicts)
    if verdicts.get(part) == UNSEEN:
        del verdicts[part]
    else:
        verdicts[part] = _digest(proposed)
        setattr(note, COLUMNS[part], "")
    note.verdicts = verdicts


def is_read(note: RecordNote | None, detail: str, words: str) -> bool:
    """Whether a person has reviewed exactly this text of a record's field in some paper."""
    return note is not None and note.verdicts.get(_READ + detail) == _digest(words)


def mark_read(note: RecordNote, detail: str, words: str) -> None:
    """Record in the note, without saving it, that this text of a field has been reviewed."""
    note.verdicts = note.verdicts | {_READ + detail: _digest(words)}


def _still_holds(words: str, verdict: str, sources: list[StorySource]) -> bool:
    """Whether a note's text is still valid: what it copied must still be in the record's texts."""
    if verdict.startswith(_QUOTES):
        return {*verdict.removeprefix(_QUOTES).split()} <= _quoted_clauses(words, sources)
    if not verdict.startswith(_TAKEN_FROM):
        return True
    is_unchanged = any(verdict == _TAKEN_FROM + _digest(source.text) for source in sources)
    return is_unchanged or _source_of(words, sources) is not None


def _quoted_clauses(sentence: str, sources: list[StorySource]) -> set[str]:
    """Return the indexes, as strings, of a sentence's clauses that occur in a source text."""
    return {
        str(number)
        for number, clause in enumerate(_CLAUSE.findall(sentence))
        if len(clause) >= MIN_QUOTED_CLAUSE and _source_of(clause, sources)
    }


def _source_of(words: str, sources: list[StorySource]) -> StorySource | None:
    """Return the first source that contains the words, ignoring punctuation width, or None."""
    narrow = normalize("NFKC", words)
    return next((s for s in sources if narrow in normalize("NFKC", s.text)), None)


def _digest(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:DIGEST_LENGTH]
