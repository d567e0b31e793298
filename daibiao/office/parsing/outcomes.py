"""Infer an unknown outcome word from the rest of its line: a matter with an end date is over."""

import re
from typing import Any

from daibiao.core.registers.import_hints import ChoiceEvidence
from daibiao.office.parsing.choice_guesses import rank_choices
from daibiao.office.parsing.choice_matching import match_choice_codes, parse_yes_no
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import FROM_STATE
from daibiao.office.parsing.schemas import UNSURE, unsure_words
from daibiao.office.parsing.values import as_text
from daibiao.office.parsing.whole_cells import is_qualified
from daibiao.office.parsing.words import plain_cell
from daibiao.records.catalogue import BY_CODE, REGISTERS

ENDED = "这一行写了办结的日子"
_NUMBERED = re.compile(r"\d+\s*号$|字[〔\[（(第]")
OUTCOME_PROOFS: dict[tuple[str, str], ChoiceEvidence] = {
    (register.code, column.field): proof
    for register in REGISTERS
    for column in register.columns
    if (proof := column.import_hints.inference).final_values and column.choices
}


def infer_from_line(
    code: str, name: str, word: str, line: ImportLine, choices: str
) -> tuple[Any, str]:
    """Return (value, reason) for an unknown word, or (None, "") if the line has no evidence."""
    proof = OUTCOME_PROOFS.get((code, name), ChoiceEvidence())
    final_codes = [str(choice) for choice in proof.final_values]
    column, with_it, without = proof.signed_document or ("", "", "")
    agreement = as_text(line.values.get(column))
    if agreement and final_codes:
        kind, answer = match_choice_codes(choices, agreement), parse_yes_no(agreement)
        if len(kind) == 1 and kind[0] in final_codes:  # 书面 under 协议
            return kind[0], f"协议一栏写的是“{agreement}”"
        settled = (
            parse_yes_no(word) or str(unsure_words(choices).get(word)).rstrip("?") in final_codes
        )
        if len(agreement) == 1 and answer is not None and settled:
            return (with_it if answer else without), f"协议一栏写的是“{agreement}”"
    is_numbered = _NUMBERED.search(agreement)  # a document number implies a written agreement
    ended = line.values.get(proof.end_date_field) is not None or is_numbered
    if is_qualified(word) and plain_cell(word) not in unsure_words(choices):
        return None, ""  # 部分解决 may have a day too
    if not final_codes or not ended or unsure_words(choices).get(word) == UNSURE:
        return None, ""
    if agreement:
        has_agreement = is_numbered or ("签" in agreement and parse_yes_no(agreement) is not False)
        return (with_it if has_agreement else without), f"有化解的日子，协议一栏写的是“{agreement}”"
    return _ending_of(word, choices, proof)


def find_state_evidence(line: ImportLine, name: str, value: Any, words: str) -> str:
    """Return how the end date's cell backs a state that was guessed from `words`, or ""."""
    register = BY_CODE[line.register]
    column = next((column for column in register.columns if column.field == name), None)
    proof = column.import_hints.inference if column else ChoiceEvidence()
    end = proof.end_date_field
    if end not in line.columns:
        return ""
    heading = register.column(end).heading
    if value not in proof.final_values:
        return "" if end in line.values else f"这一行没有写“{heading}”"
    origin = line.values.origin(end)
    is_dated = end in line.values and not origin.is_guess and origin is not FROM_STATE
    return f"这一行写了“{heading}”" if is_dated and not is_qualified(words) else ""


def _ending_of(word: str, choices: str, proof: ChoiceEvidence) -> tuple[Any, str]:
    """Return how a matter with an end date ended, unless the word says that it did not."""
    final_codes = [str(choice) for choice in proof.final_values]
    if likely := unsure_words(choices).get(plain_cell(word), "").removesuffix(UNSURE):
        return likely, ENDED
    ranks = rank_choices(choices, word)
    best = max(ranks, key=lambda choice: ranks[choice], default="")
    if (
        best
        and best not in final_codes
        and ranks[best] > sum(ranks.get(choice, 0.0) for choice in final_codes)
    ):
        return None, ""  # the word itself says something else
    nearest = max(final_codes, key=lambda choice: ranks.get(choice, 0.0))
    # The day shows that it ended; only a cell can show that an agreement was written or oral.
    is_alike = ranks.get(nearest) and not proof.signed_document
    return (nearest if is_alike else proof.likeliest_final), ENDED
