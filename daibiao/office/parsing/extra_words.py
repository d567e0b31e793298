"""Tell whether a cell has words that its field cannot store: 4月2日（电话）, 12人（含列席）."""

import re
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts, dates
from daibiao.office.parsing.cells import accepts_words, says_nothing
from daibiao.office.parsing.choice_matching import parse_congress_levels, parse_yes_no
from daibiao.office.parsing.schemas import YES_NO, ImportField, choice_words
from daibiao.office.parsing.whole_cells import is_listed, undated_clauses
from daibiao.office.parsing.words import plain_cell

MAX_SINGLE_WORD_LENGTH = 4
_SERIAL = "number"
_DATES = (Kind.DATE, Kind.MONTH)
_CHOICES = (Kind.CHOICE, Kind.YES_NO)
_PARSED_KINDS = frozenset({*_DATES, *_CHOICES, Kind.CHOICES, Kind.NUMBER, Kind.MONEY})
_WORD = re.compile(r"[一-鿿]{2}")
_ASIDE = re.compile(r"[（(\[【]([^）)\]】]*)")
_SECOND_CLAUSE = re.compile(r"[，,；;。].|.[（(].*[）)]$")  # 村（社区）干部 is one word
_RELATIVE_TIME = re.compile(r"[去上次明]年|\d+个?(?:月|工作日|[天日周])以?内?")


def has_extra_words(field: ImportField, raw: Any) -> bool:
    """Whether the cell says more than a day, a number or a choice. Texts are stored whole."""
    is_parsed = field.kind in _PARSED_KINDS or field.name == _SERIAL
    if not (is_parsed and isinstance(raw, str) and _WORD.search(raw)):
        return False
    if len(raw) <= MAX_SINGLE_WORD_LENGTH and (says_nothing(raw) or parse_yes_no(raw)):
        return False  # 未答复 and 已面商 only say whether a step is done
    return any(map(_WORD.search, _unread_parts(field, raw)))


def _unread_parts(field: ImportField, text: str) -> list[str]:
    if field.kind in _CHOICES:
        choices = field.choices or YES_NO
        if not _SECOND_CLAUSE.search(text):
            return []
        if not _ASIDE.search(text) and plain_cell(text) in choice_words(choices):
            return []  # one word with a comma in it: 已化解，形式未注明
        return [clause for clause in undated_clauses(text) if not is_listed(choices, clause)]
    asides = _ASIDE.findall(text)
    if field.kind in _DATES:
        rests = (dates.read_text(part).rest for part in (text, *asides))
        return [rest for rest in rests if not _RELATIVE_TIME.fullmatch(rest)]
    if field.kind is Kind.CHOICES:
        return [aside for aside in asides if not parse_congress_levels(aside)]
    if field.name == _SERIAL or accepts_words(field):
        return asides
    amount = amounts.read_text(text)
    return [amount.rest, amount.unit if len(amount.unit) > MAX_SINGLE_WORD_LENGTH else ""]
