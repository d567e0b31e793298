"""The registers as the importer sees them: their fields, heading words and cell vocabularies."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum, auto
from functools import cache, cached_property
from itertools import chain
from typing import Any

from django.core.exceptions import FieldDoesNotExist
from django.db.models import TextChoices, TextField

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.register import Register
from daibiao.lib import topics
from daibiao.office.parsing.cache import load_or_build
from daibiao.office.parsing.spelling import names_a_column, plain
from daibiao.office.parsing.words import plain_cell, table, words_of
from daibiao.records.catalogue import BY_CODE, REGISTERS

HeadingWords = dict[str, frozenset[str]]  # one register's field → every heading that may name it
COMMON = "common"
NOTED = "noted"
UNSURE = "?"
NO_CHOICE = "-"
TOPIC_CHOICES = frozenset({"Topic", "SuggestionTopic"})
YES_NO = "YesNo"
SEQ = frozenset(filter(names_a_column, words_of(COMMON, "seq")))
REMARK = frozenset(filter(names_a_column, words_of(COMMON, "remark")))
NEEDLESS = frozenset(filter(names_a_column, words_of(COMMON, "needless")))
EQUIPMENT = words_of(COMMON, "equipment")
EXAMPLES = words_of(COMMON, "example")


MIN_PROSE_LENGTH = 100  # a field that takes this many characters holds people's own words


class ProseKind(Enum):
    """Names and codes are tidied. Running text is not, and takes one line or several."""

    NO = auto()
    LINE = auto()
    LINES = auto()


@dataclass(frozen=True)
class ImportField:
    """A register column with every heading (`words`) that may name it.

    `called` are the names that the register itself declares. `of_people` marks a head count, which
    may be written as a list of names. `prose` says whether its cells are stored as written.
    """

    name: str
    heading: str
    kind: Kind
    words: frozenset[str]
    choices: str = ""
    required: bool = False
    of_people: bool = False
    called: frozenset[str] = frozenset()
    needs_heading: bool = False
    prose: ProseKind = ProseKind.NO
    publishes: bool = False


@dataclass(frozen=True)
class RegisterSchema:
    """What is needed to recognise one register in a sheet.

    `noted` are familiar headings for which it has no field; their cells go into the remark without
    a question.
    """

    code: str
    slug: str
    name: str
    day: str
    titles: frozenset[str]
    fields: tuple[ImportField, ...]
    noted: frozenset[str] = frozenset()

    def field(self, name: str) -> ImportField | None:
        return self._by_name.get(name)

    @cached_property
    def inferable(self) -> tuple[ImportField, ...]:
        """The fields that may be filled without a heading that names them."""
        return tuple(field for field in self.fields if not field.needs_heading)

    @cached_property
    def step_days(self) -> tuple[ImportField, ...]:
        """The date fields that another column may fill, by saying that the step was taken."""
        return tuple(f for f in self.fields if f.kind is Kind.DATE and not f.publishes)

    @cached_property
    def _by_name(self) -> dict[str, ImportField]:
        return {field.name: field for field in self.fields}


@cache
def register_schemas() -> tuple[RegisterSchema, ...]:
    """Return the schema of every register in the catalogue."""
    heading_words, _ = _load_headings()
    return tuple(_build_schema(register, heading_words[register.code]) for register in REGISTERS)


@cache
def register_schema(code: str) -> RegisterSchema:
    """Return one register's schema without loading the others' vocabularies."""
    return _build_schema(BY_CODE[code], _heading_words(BY_CODE[code]))


def _build_schema(register: Register, heading_words: HeadingWords) -> RegisterSchema:
    fields = tuple(
        _build_field(register, column, heading_words[column.field]) for column in register.columns
    )
    titles = frozenset(plain(title) for title in (register.name, *register.import_hints.aliases))
    code, slug = register.code, register.slug
    return RegisterSchema(
        code, slug, register.name, register.day, titles, fields, heading_words[NOTED]
    )


@cache
def schemas_by_code() -> dict[str, RegisterSchema]:
    return {kind.code: kind for kind in register_schemas()}


@cache
def heading_frequencies() -> Mapping[str, int]:
    """Map each heading to the number of registers that use it; a rare one is better evidence."""
    return _load_headings()[1]


@cache
def date_fields_named(word: str) -> frozenset[str]:
    """Return the date fields that a heading names in any register, with "" for other fields."""
    fields = (field for kind in register_schemas() for field in kind.fields if word in field.words)
    return frozenset(field.name if field.kind is Kind.DATE else "" for field in fields)


@cache
def fields_named(word: str) -> frozenset[str]:
    """Return the fields that a heading names in any register."""
    return frozenset(f.name for kind in register_schemas() for f in kind.fields if word in f.words)


@cache
def all_known_headings() -> frozenset[str]:
    """Return every known heading, including those of ignored columns."""
    return frozenset(heading_frequencies()).union(SEQ, REMARK, NEEDLESS)


def _build_field(register: Register, column: Column, words: frozenset[str]) -> ImportField:
    choices = column.choices.__name__ if column.choices else ""
    counts_people = column.kind is Kind.NUMBER and column.unit in ("人", "人次")
    name, heading, kind = column.field, column.heading, column.kind
    words = words | REMARK if name.endswith("remark") else words  # not cached per register
    return ImportField(
        name,
        heading,
        kind,
        words,
        choices,
        column.required,
        counts_people,
        _declared_names(column),
        column.import_hints.needs_heading,
        _prose_of(register, column),
        column.import_hints.publishes,
    )


def _prose_of(register: Register, column: Column) -> ProseKind:
    if column.is_prose:
        return ProseKind.LINES
    # Figures group rows by what a text names, so two spellings of one name must not differ.
    if column.kind not in (Kind.TEXT, Kind.ITEMS) or column.name_of not in ("", "matter"):
        return ProseKind.NO
    table: Any = register.model
    stored: Any = None
    try:
        for name in column.field.split("__"):
            stored = table._meta.get_field(name)
            table = stored.related_model
    except FieldDoesNotExist:
        return ProseKind.NO
    if isinstance(stored, TextField):
        return ProseKind.LINES
    is_long = (getattr(stored, "max_length", None) or 0) >= MIN_PROSE_LENGTH
    return ProseKind.LINE if is_long else ProseKind.NO


def _declared_names(column: Column) -> frozenset[str]:
    return frozenset(map(plain, (column.heading, *column.aliases)))


@cache
def _load_headings() -> tuple[dict[str, HeadingWords], dict[str, int]]:
    """Return each register's heading words by code, and each word's number of registers."""
    return load_or_build("headings", declarations_key(), _build_headings)


def _build_headings() -> tuple[dict[str, HeadingWords], dict[str, int]]:
    by_register = {register.code: _heading_words(register) for register in REGISTERS}
    per_register = [
        REMARK.union(*(words for name, words in heading_words.items() if name != NOTED))
        for heading_words in by_register.values()
    ]
    return by_register, dict(Counter(chain.from_iterable(per_register)))


@cache
def declarations_key() -> str:
    """Return a cache key made of the headings that the registers declare."""
    columns = ((register.slug, column) for register in REGISTERS for column in register.columns)
    return repr([(slug, column.field, column.heading, column.aliases) for slug, column in columns])


def _heading_words(register: Register) -> HeadingWords:
    name = f"headings/{register.slug}"
    heading_words = {column.field: _column_headings(name, column) for column in register.columns}
    return heading_words | {NOTED: words_of(name, NOTED)}


def _column_headings(table_name: str, column: Column) -> frozenset[str]:
    words = set(filter(names_a_column, words_of(table_name, column.field)))
    words |= _declared_names(column)
    words |= {word.removesuffix("期") for word in words if word.endswith("日期")}  # 办结日
    return frozenset(words)


@cache
def choice_words(name: str) -> dict[str, str]:
    """Map cell words to codes, for one choice class or `YES_NO`."""
    return _load_cell_words(name)[0]


@cache
def unsure_words(name: str) -> dict[str, str]:
    """Map inconclusive words to `UNSURE`, `NO_CHOICE`, or a likely code followed by `UNSURE`."""
    return _load_cell_words(name)[1]


@cache
def _load_cell_words(name: str) -> tuple[dict[str, str], dict[str, str]]:
    """Return (words that name a choice, inconclusive words)."""
    own = [] if name == YES_NO else _choices()[name].choices
    choices = [(str(code), str(label)) for code, label in own]
    return load_or_build(f"values-{name}", repr(choices), lambda: _build_cell_words(name, choices))


def _build_cell_words(
    name: str, choices: list[tuple[str, str]]
) -> tuple[dict[str, str], dict[str, str]]:
    if not choices:
        return dict(table(f"values/{name}")), {}
    codes = {code for code, _ in choices}
    listed = _listed_words(name, codes)
    unsure = {word: meaning for word, meaning in listed if meaning not in codes}
    words = {plain_cell(label): code for code, label in choices}
    words |= {word: code for word, code in listed if code in codes}
    return {word: code for word, code in words.items() if word not in unsure}, unsure


def _listed_words(name: str, codes: set[str]) -> list[tuple[str, str]]:
    if name not in TOPIC_CHOICES:
        return list(table(f"values/{name}"))
    # Opinions have no topic of their own for 社会治理.
    renamed = {} if "governance" in codes else {"governance": "other"}
    return [(word, renamed.get(topic, topic)) for word, topic in topics.cell_words().items()]


@cache
def _choices() -> dict[str, type[TextChoices]]:
    columns = (column for register in REGISTERS for column in register.columns)
    return {column.choices.__name__: column.choices for column in columns if column.choices}
