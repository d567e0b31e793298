"""Remember the meanings that users gave to unknown cell values, per township and per county."""

from collections.abc import Iterator
from typing import NamedTuple

from django.db import transaction

from daibiao.core.audit.actions import Note, note
from daibiao.core.places.models import County, Township
from daibiao.core.registers.author import Author
from daibiao.office.importing.models import CountyWord, ImportBatch
from daibiao.office.parsing.formatting import format_suggestion
from daibiao.office.parsing.lines import LineProblem
from daibiao.office.parsing.schemas import register_schema

MARK = "word"


class WordMeaning(NamedTuple):
    """The value that a written word has in one field of a register."""

    register: str
    field: str
    question: str
    written: str
    value: str

    @property
    def mark(self) -> str:
        return ":".join((MARK, *self[:4]))

    def in_words(self) -> dict[str, str]:
        """Return the register, column, word and meaning for display."""
        kind = register_schema(self.register)
        column = kind.field(self.field)
        return {
            "register": kind.name,
            "column": column.heading if column else self.field,
            "written": self.written,
            "means": format_suggestion(self.register, self.field, self.value),
        }


def word_answer_key(register: str, problem: LineProblem) -> str:
    """Return the key under which a word's meaning is stored, or "" for other questions."""
    if not problem.written:
        return ""
    return WordMeaning(register, problem.field, problem.code, problem.written, "").mark


def load_remembered_answers(township: Township) -> dict[str, str]:
    """Return remembered import replies by key: the county's, overridden by the town's newest."""
    county_words = CountyWord.objects.filter(county=township.county_id).order_by("pk")
    words = {_to_meaning(word).mark: word.value for word in county_words}
    batches = ImportBatch.objects.filter(township=township, undone_at=None).order_by("pk")
    for answers in batches.values_list("answers", flat=True):
        words |= answers
    return words


def meanings(township: Township) -> Iterator[WordMeaning]:
    """Yield the remembered meanings of spreadsheet words that apply to a township's imports."""
    return _parse_meanings(load_remembered_answers(township))


def _parse_meanings(answers: dict[str, str]) -> Iterator[WordMeaning]:
    for mark, value in sorted(answers.items()):
        kind, *parts = mark.split(":", 4)
        if kind == MARK and len(parts) == 4:
            register, field, question, written = parts
            yield WordMeaning(register, field, question, written, value)


def collect_county_answers(county: County) -> dict[WordMeaning, list[Township]]:
    """Return each meaning given in the county, with the townships that gave it."""
    by_meaning: dict[WordMeaning, list[Township]] = {}
    towns = {town.pk: town for town in Township.objects.filter(county=county)}
    answers: dict[int, dict[str, str]] = {pk: {} for pk in towns}
    batches = ImportBatch.objects.filter(township__county=county, undone_at=None).order_by("pk")
    for town, words in batches.values_list("township", "answers"):
        answers[town] |= words
    for pk, words in answers.items():
        for meaning in _parse_meanings(words):
            by_meaning.setdefault(meaning, []).append(towns[pk])
    return by_meaning


def handed_down(county: County) -> dict[int, WordMeaning]:
    """Return the word meanings that a county shares with its townships, by primary key."""
    words = CountyWord.objects.filter(county=county).order_by("register", "field", "written")
    return {word.pk: _to_meaning(word) for word in words}


@transaction.atomic
def withdraw_county_word(*, county: County, word: int, by: Author) -> None:
    """Remove a county-wide meaning. Raises NotAllowed."""
    by.must_write_county(county.pk)
    stored = CountyWord.objects.filter(county=county, pk=word).first()
    if stored is not None:
        change = {"written": stored.written, "value": stored.value}
        notes = [Note(verb="forget", table=CountyWord._meta.label, row=stored.pk, change=change)]
        stored.delete()
        note(actor=by.user, actor_name=by.name, notes=notes)


@transaction.atomic
def hand_down(*, county: County, words: list[WordMeaning], by: Author) -> int:
    """Make the meanings county-wide and return their number. Raises NotAllowed."""
    by.must_write_county(county.pk)
    notes = []
    for word in words:
        stored, _ = CountyWord.objects.update_or_create(
            county=county,
            register=word.register,
            field=word.field,
            question=word.question,
            written=word.written,
            defaults={"value": word.value},
        )
        change = {"written": word.written, "value": word.value}
        notes.append(Note(verb="learn", table=CountyWord._meta.label, row=stored.pk, change=change))
    note(actor=by.user, actor_name=by.name, notes=notes)
    return len(words)


def _to_meaning(word: CountyWord) -> WordMeaning:
    return WordMeaning(word.register, word.field, word.question, word.written, word.value)
