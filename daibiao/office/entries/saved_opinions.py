"""What follows every save of an opinion."""

import re
from collections.abc import Mapping
from itertools import groupby
from typing import Any

from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.lib.name_finder import without_spaces
from daibiao.office.entries.decisions import follow_decision
from daibiao.records.matters.feedback import disclose_complaints, withhold_complaints
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.notifications import withdraw_quotes, withdraw_title
from daibiao.records.supervision.models import LivelihoodProject

# The texts in which a record that is made from an opinion repeats its words. Each has a twin,
# `hidden_` and its name, that keeps what was written before the speaker asked for secrecy.
QUOTING_FIELDS: dict[Any, tuple[str, ...]] = {
    Suggestion: ("title", "content"),
    LivelihoodProject: ("name",),
}
MIN_QUOTE_LENGTH = 4  # a shorter clause may be alike by chance
LEFT_OUT = "……"
_CLAUSE = re.compile(r"([^，,。；;！!？?\n]*)([，,。；;！!？?\n]*)")


def follow_opinion(opinion: Opinion, before: Mapping[str, Any], by: Author) -> None:
    """Bring its records, rounds and the stored messages in line; `before` has its former values."""
    follow_decision(opinion, before, by)
    if not (before and (opinion.secret or before["secret"])):
        return
    withdraw_quotes(opinion, before)
    if opinion.content != before["content"]:
        _follow_in_records(opinion, before, by.asked_already())
    if opinion.secret != before["secret"]:
        follow = withhold_complaints if opinion.secret else disclose_complaints
        follow(opinion, by.asked_already())


def quoting_fields(row: Any) -> tuple[str, ...]:
    """Return the texts of a record that may once have held a confidential opinion's words."""
    names = QUOTING_FIELDS.get(type(row), ())
    return names if names and row.opinion_id and row.opinion.secret else ()


def withheld_texts(opinion: Opinion) -> list[tuple[str, str]]:
    """Return (label, text) for what its records said before the speaker asked for secrecy."""
    return [
        (record._meta.get_field(_hidden(name)).verbose_name, text)
        for record in _records_made_from(opinion)
        for name in QUOTING_FIELDS[type(record)]
        if (text := getattr(record, _hidden(name)))
    ]


def _hidden(name: str) -> str:
    return f"hidden_{name}"


def _records_made_from(opinion: Opinion) -> list[Any]:
    return [row for table in QUOTING_FIELDS for row in table.objects.filter(opinion=opinion)]


def _follow_in_records(opinion: Opinion, before: Mapping[str, Any], by: Author) -> None:
    """Bring the texts of the records made from the opinion in line with its changed text."""
    for record in _records_made_from(opinion):
        texts: dict[str, str] = {}
        for name in QUOTING_FIELDS[type(record)]:
            texts[name], texts[_hidden(name)] = _shown_and_hidden(record, name, opinion, before)
        if all(getattr(record, name) == text for name, text in texts.items()):
            continue
        if opinion.secret and isinstance(record, Suggestion) and texts["title"] != record.title:
            withdraw_title(record)
        vars(record).update(texts)
        save(row=record, township=opinion.township_id, by=by)


def _shown_and_hidden(
    record: Any, name: str, opinion: Opinion, before: Mapping[str, Any]
) -> tuple[str, str]:
    """Return what one text of the record now shows, and what it keeps for the clerk.

    No program can tell which reworded clause gives a speaker away, so a late request for secrecy
    sets the whole text aside. Lifting the secrecy puts it back, unless it was written anew.
    """
    shown, hidden = getattr(record, name), getattr(record, _hidden(name))
    room = record._meta.get_field(name).max_length
    # The deputies vote on a candidate project by its name, which the whole town has read.
    is_public = isinstance(record, LivelihoodProject) and record.candidate
    if shown and not before["secret"] and not is_public:
        return opinion.content[:room], shown
    is_stand_in = shown == before["content"][:room]
    if is_stand_in and hidden and not opinion.secret:
        return hidden, ""
    text = opinion.content if is_stand_in else requote(shown, before["content"], opinion.content)
    return text[:room], hidden if opinion.secret else ""


def requote(text: str, former: str, present: str) -> str:
    """Return `text` with `present` for what it copies from `former`, whole or clause by clause.

    What its writer has put in other words stays.
    """
    source = without_spaces(former)
    if without_spaces(text) == source:
        return present

    def is_copied(clause: tuple[str, str]) -> bool:
        words = without_spaces(clause[0])
        return len(words) >= MIN_QUOTE_LENGTH and words in source

    if len(source) >= MIN_QUOTE_LENGTH and former in text:
        return text.replace(former, present)
    parts, stand_in = [], present.rstrip("。")
    for is_quote, run in groupby(_CLAUSE.findall(text), key=is_copied):
        clauses = [*run]
        if is_quote:
            parts.append(stand_in + clauses[-1][1])
            stand_in = LEFT_OUT
        else:
            parts += (words + stop for words, stop in clauses)
    return "".join(parts)
