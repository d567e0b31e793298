"""Guess an unknown word's meaning from the other cells of its table.

A row with a completion date is complete; rows with 已说清 resemble those with 已答复.
"""

import math
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from itertools import islice
from typing import Any, NamedTuple

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import remove_spaces
from daibiao.office.parsing.choice_guesses import (
    Ranks,
    has_confident_lead,
    leading_code,
    rank_choices,
)
from daibiao.office.parsing.choice_matching import (
    excluded_codes,
    match_choice_codes,
    parse_yes_no,
    preferred_label,
)
from daibiao.office.parsing.schemas import (
    UNSURE,
    YES_NO,
    RegisterSchema,
    choice_words,
    unsure_words,
)
from daibiao.office.parsing.words import plain_cell
from daibiao.office.parsing.yes_or_no import SECRET
from daibiao.records.catalogue import REGISTERS

Cells = Callable[[str], Iterable[tuple[int, Any]]]
Features = dict[str, str]  # column → feature of its cell in one row

MAX_SAMPLE_ROWS = 5000
PRIOR_ROWS = 3  # weight of the prior that an end date means the matter is over
SMOOTHING_ROWS = 2.0
MIN_FIT = 0.15  # below this fit with the other columns, a similar spelling is not enough
MIN_SCORE_SHARE = 0.85
MIN_RELATIVE_FIT = 0.8  # a choice fits the other columns as well as the best
BASE_SCORE = 0.02  # a choice to which nothing in the word points

_PROOFS = {
    (r.code, column.field): column.import_hints.inference for r in REGISTERS for column in r.columns
}
# column → (its evidence columns, the choices for which the first of them is empty)
EVIDENCE_COLUMNS = {
    at: (p.indicating_fields, frozenset(p.undated_values))
    for at, p in _PROOFS.items()
    if p.indicating_fields
}
# column → another that decides it: a matter sent elsewhere is referred, whatever the word
DECIDING_COLUMNS = {
    at: (p.deciding_field, dict(p.decided_values)) for at, p in _PROOFS.items() if p.deciding_field
}
# category column → the text column that it classifies
CONTENT_COLUMNS = {
    at: proof.classified_field for at, proof in _PROOFS.items() if proof.classified_field
}
MAX_NAMED_WORDS = 2
MAX_WORDS = 40
MIN_VOTE_SHARE = 0.7
LEVEL_LABELS = {"county": "县级部门", "township": "镇里的站所", "village": "村里"}
LEVELS = (("county", "县区局"), ("township", "镇乡站所"), ("village", "村社"))


class CellGuess(NamedTuple):
    """A possible meaning. Without `evidence` it is only displayed, never applied.

    `sure` means that the spelling clearly favours it and the other columns do not contradict it.
    """

    value: Any
    evidence: str = ""
    sure: bool = False


NO_GUESS = CellGuess(None)


@dataclass
class ContextGuesser:
    """Guesses for one table; `cells` yields a field's (row, value) pairs, or nothing without a
    column.
    """

    kind: RegisterSchema
    cells: Cells
    _rows: dict[str, list[tuple[str, Features]]] = field(default_factory=dict)
    _guessed: dict[tuple[str, str], CellGuess] = field(default_factory=dict)

    def guess(self, name: str, word: str) -> CellGuess:
        """Return the likeliest meaning of an unknown word in that column."""
        if (name, word) not in self._guessed:
            self._guessed[name, word] = self._guess(name, word)
        return self._guessed[name, word]

    def _guess(self, name: str, word: str) -> CellGuess:
        field = self.kind.field(name)
        if field is None:
            return NO_GUESS
        if name == SECRET:
            return NO_GUESS  # its heading may ask the opposite, which is not known here
        if field.kind is Kind.YES_NO:
            return self._opposite(name, word)
        if not field.choices:
            return NO_GUESS
        return (
            self._by_subject(name, field.choices, word)
            or self._by_related_word(name, field.choices, word)
            or self._choice(name, field.choices, word)
        )

    def _opposite(self, name: str, word: str) -> CellGuess:
        """Guess the opposite answer if all other words of the column give the same one."""
        others = {str(raw).strip() for _, raw in self.cells(name) if raw not in ("", None)} - {word}
        answers = {parse_yes_no(other) for other in others}
        if len(answers) == 1 and (answer := answers.pop()) is not None:
            written = "、".join(f"“{other}”" for other in sorted(others)[:MAX_NAMED_WORDS])
            return CellGuess(not answer, f"这一栏除了“{word}”，只有{written}")
        # Opposites share characters (闭会, 大会), so similarity is displayed but never applied.
        similar = leading_code(rank_choices(YES_NO, word))
        return CellGuess(similar == "yes") if similar else NO_GUESS

    def _choice(self, name: str, choices: str, word: str) -> CellGuess:
        if meaning := unsure_words(choices).get(plain_cell(word)):
            if likely := meaning.removesuffix(UNSURE):
                return CellGuess(likely)
            return self._by_deciding_column(name, word)
        excluded = excluded_codes(choices, word)
        ranks = {
            code: score
            for code, score in rank_choices(choices, word).items()
            if code not in excluded
        }
        settled = NO_GUESS if has_confident_lead(ranks) else self._by_deciding_column(name, word)
        if settled.value not in (None, *excluded):
            return settled
        fits = {c: fit for c, fit in self._fits(name, choices, word).items() if c not in excluded}
        similar = leading_code(ranks)
        if similar and fits.get(similar, 1.0) >= MIN_FIT:
            agree = has_confident_lead(ranks) and _agrees(similar, fits)
            # A likeness of characters is no evidence; other columns that point the same way are.
            is_backed = (
                _agrees(similar, fits) and min(fits.values(), default=1.0) < MIN_RELATIVE_FIT
            )
            why = f"写“{word}”的行，其他各栏与“{preferred_label(choices, similar)}”的行一样"
            return CellGuess(similar, why if is_backed else "", agree)
        scores = {
            code: (ranks.get(code, 0.0) + BASE_SCORE) * fit for code, fit in fits.items()
        } or ranks
        best = max(scores, key=lambda code: scores[code], default=None)
        if best is None or scores[best] <= BASE_SCORE:
            return NO_GUESS
        alone = fits and scores[best] >= MIN_SCORE_SHARE * sum(scores.values())
        why = f"写“{word}”的行，其他各栏与“{preferred_label(choices, best)}”的行一样"
        return CellGuess(best, why) if alone else NO_GUESS

    def _by_related_word(self, name: str, choices: str, word: str) -> CellGuess | None:
        """Guess from a word in the column that shares characters: 技艺传授 beside 种养技艺."""
        others = {str(raw).strip() for _, raw in islice(self.cells(name), MAX_SAMPLE_ROWS)} - {
            word,
            "",
        }
        if len(others) > MAX_WORDS or plain_cell(word) in unsure_words(choices):
            return None
        parts = {word[at : at + 2] for at in range(len(word) - 1)}
        related = [o for o in others if word not in o and any(part in o for part in parts)]
        related_codes = {other: match_choice_codes(choices, other) for other in related}
        codes = {codes for codes in related_codes.values() if codes}
        if len(codes) != 1 or len(code := codes.pop()) > 1:
            return None
        ranks = rank_choices(choices, word)
        if code[0] != max(ranks, key=lambda one: ranks[one], default="") or has_confident_lead(
            ranks
        ):
            return None
        other = min(word for word, codes in related_codes.items() if codes)
        return CellGuess(code[0], f"同一栏的“{other}”是{preferred_label(choices, code[0])}")

    def _by_subject(self, name: str, choices: str, word: str) -> CellGuess | None:
        """Guess from the content of the word's rows: 牲畜和收入 beside loans and machines."""
        content_field = CONTENT_COLUMNS.get((self.kind.code, name))
        clear = has_confident_lead(rank_choices(choices, word)) or plain_cell(word) in unsure_words(
            choices
        )
        if content_field is None or clear:
            return None
        rows = {at for at, raw in self.cells(name) if str(raw).strip() == word}
        known = [
            (phrase, code) for phrase, code in choice_words(choices).items() if len(phrase) > 1
        ]
        votes: Counter[str] = Counter()
        for text in (str(raw) for at, raw in self.cells(content_field) if at in rows):
            votes.update({code for phrase, code in known if phrase in text})
        (best, most), *_ = votes.most_common(1) or [("", 0)]
        if not most or most < MIN_VOTE_SHARE * votes.total():
            return None
        return CellGuess(best, f"写“{word}”的行，内容说的是{preferred_label(choices, best)}")

    def _by_deciding_column(self, name: str, word: str) -> CellGuess:
        """Guess from a deciding column that has one value in all the word's rows."""
        by, meanings = DECIDING_COLUMNS.get((self.kind.code, name), ("", {}))
        features = {
            row_features.get(by, "")
            for cell, row_features in self._filled_rows(name)
            if cell == word
        }
        features = features - {"?"} or features  # unknown words do not count
        field, feature = self.kind.field(by), min(features, default="")
        if field is None or len(features) != 1 or feature not in meanings:
            return NO_GUESS
        meaning = (
            preferred_label(field.choices, feature) if field.choices else LEVEL_LABELS[feature]
        )
        why = f"写“{word}”的行，“{field.heading}”都是{meaning}"
        return CellGuess(meanings[feature], why)

    def _fits(self, name: str, choices: str, word: str) -> Ranks:
        """Score each choice against the other columns of the word's rows."""
        rows = self._filled_rows(name)
        word_rows = [row_features for cell, row_features in rows if cell == word]
        if not word_rows:
            return {}
        known: dict[str, list[Features]] = defaultdict(list)
        for cell, row_features in rows:
            codes = match_choice_codes(choices, cell)
            if cell != word and len(codes) == 1:
                known[codes[0]].append(row_features)
        evidence_fields, undated = EVIDENCE_COLUMNS[self.kind.code, name]
        if undated and evidence_fields[0] in word_rows[0]:
            for code in set(choice_words(choices).values()):
                known[code] += [{evidence_fields[0]: "-" if code in undated else "+"}] * PRIOR_ROWS
        scores = {
            code: _score(word_rows, known, code) for code in set(choice_words(choices).values())
        }
        best = max(scores.values())
        return {code: math.exp(score - best) for code, score in scores.items()}

    def _filled_rows(self, name: str) -> list[tuple[str, Features]]:
        """Return (cell, features of the evidence columns) for each non-empty cell of the column."""
        if name not in self._rows:
            evidence_fields, _ = EVIDENCE_COLUMNS.get((self.kind.code, name), ((), frozenset()))
            columns = {
                evidence_field: dict(islice(self.cells(evidence_field), MAX_SAMPLE_ROWS))
                for evidence_field in evidence_fields
            }
            columns = {evidence_field: cells for evidence_field, cells in columns.items() if cells}
            rows = islice(self.cells(name), MAX_SAMPLE_ROWS) if columns else ()
            self._rows[name] = [
                (
                    str(raw).strip(),
                    {w: self._feature(w, cells.get(at)) for w, cells in columns.items()},
                )
                for at, raw in rows
                if raw not in ("", None)
            ]
        return self._rows[name]

    def _feature(self, name: str, raw: Any) -> str:
        """Reduce a cell to its choice, its unit's level, or just filled or empty."""
        text, field = (
            remove_spaces(str(raw)) if raw not in ("", None) else "",
            self.kind.field(name),
        )
        if not text or field is None:
            return "-"
        if field.choices:
            return (
                " ".join(match_choice_codes(field.choices, text))
                or _confident_code(field.choices, text)
                or "?"
            )
        if field.kind is Kind.UNIT:
            return next((level for level, initials in LEVELS if text[0] in initials), "+")
        return "+"


def _confident_code(choices: str, text: str) -> str:
    """Return the code that an unlisted word almost surely means (即问即答), or ""."""
    ranks = rank_choices(choices, text)
    return (leading_code(ranks) or "") if has_confident_lead(ranks) else ""


def _agrees(code: str, fits: Ranks) -> bool:
    """Return whether no other choice goes better with the other columns."""
    return not fits or fits[code] >= MIN_RELATIVE_FIT * max(fits.values())


def _score(word_rows: list[Features], known: dict[str, list[Features]], code: str) -> float:
    """Return the mean log likelihood per row of the word's features under this choice."""
    score = 0.0
    for evidence_field in word_rows[0]:
        features = Counter(row_features[evidence_field] for row_features in word_rows)
        all_rows = (
            row_features
            for rows in known.values()
            for row_features in rows
            if evidence_field in row_features
        )
        usual = Counter(row_features[evidence_field] for row_features in all_rows) + features
        seen = Counter(
            row_features[evidence_field]
            for row_features in known.get(code, ())
            if evidence_field in row_features
        )
        for feature, number in features.items():
            expected = SMOOTHING_ROWS * usual[feature] / usual.total()
            share = (seen[feature] + expected) / (seen.total() + SMOOTHING_ROWS)
            score += number / len(word_rows) * math.log(share)
    return score
