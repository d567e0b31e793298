"""Infer an empty choice field from the text of another column."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.import_hints import ChoiceEvidence
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.free_text_values import OWN_WORDS
from daibiao.office.parsing.choice_matching import match_choice_codes, names_unit
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.schemas import ImportField, choice_words
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.whole_cells import is_tentative, origin_of_choice
from daibiao.office.parsing.words import plain_cell
from daibiao.records.catalogue import BY_CODE

_BRACKETED = re.compile(r"[（(]([^（()）]{2,8})[）)]")
_UNKNOWN = "unknown_word"
_LEVELS = frozenset({"village", "township", "county"})


def _has_flaw(flaws: list[ValueFlaw], field: ImportField) -> bool:
    return any(flaw.field == field.name for flaw in flaws) if flaws else False


class ImpliedChoiceRule:
    """Fills an empty choice from related text: the status cell, or brackets in the title.

    不属受理范围 under 办理结果 implies the handling route.
    """

    def __init__(self, match: RegisterMatch) -> None:
        register = BY_CODE[match.kind.code]
        columns = (column for column in register.columns if column.field == register.state)
        proof = next((column.import_hints.inference for column in columns), ChoiceEvidence())
        self.state, self.state_column = register.state, match.columns.get(register.state, -1)
        settling = match.kind.field(proof.deciding_field)
        self.settling_field = settling if self.state_column >= 0 and not match.matrix else None
        self.ends = (
            frozenset(end for _, end in proof.decided_values)
            if self.settling_field
            else frozenset()
        )
        self.ends_here = frozenset(way for way, end in proof.decided_values if end == "answered")
        self.route = None if "unit" in match.columns else match.headings.get("route")
        self.title_column = -1 if match.matrix else match.columns.get(register.title, -1)
        needed = [
            f
            for f in match.open
            if f.name in register.required_for_figures and f.kind is Kind.CHOICE
        ]
        self.bracket_fields = needed if self.title_column >= 0 else []

    @property
    def applies(self) -> bool:
        return any((self.settling_field, self.bracket_fields, self.route))

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        self._keep_unit(line, row, self.route)
        bracketed = _BRACKETED.search(self._name(row)) if self.bracket_fields else None
        if bracketed is not None:
            for field in self.bracket_fields:
                if (
                    len(codes := match_choice_codes(field.choices, bracketed[1])) == 1
                ):  # 丁满堂（打电话）
                    line.values.set_if_empty(
                        field.name, codes[0], origin_of_choice(field.choices, bracketed[1])
                    )
        if (
            self.settling_field is None
            or self.settling_field.name in line.values
            or _has_flaw(flaws, self.settling_field)
        ):
            return
        text = remove_spaces(str(row[self.state_column]))
        unknown = [flaw for flaw in flaws if (flaw.field, flaw.code) == (self.state, _UNKNOWN)]
        if unknown and (way := choice_words(self.settling_field.choices).get(plain_cell(text))):
            line.values.set_if_empty(
                self.settling_field.name, way, WHOLE_CELL
            )  # 写成建议了 is no result
            flaws[:] = [flaw for flaw in flaws if flaw not in unknown]
        codes = match_choice_codes(self.settling_field.choices, text)
        # 写成代表建议报上去了 sounds like an end, and says where the matter went
        ended = line.values.get(self.state) in self.ends
        if len(codes) == 1 and (ended or codes[0] not in {*self.ends_here, *_LEVELS}):
            # It is as sure as the state, which is read from the same words, unless the way is
            # only intended: 拟列入明年计划. A closing 计划 is the plan itself.
            is_intended = not ended and is_tentative(text.removesuffix("计划"))
            origin = part_of(text) if is_intended else WHOLE_CELL
            line.values.set_if_empty(self.settling_field.name, codes[0], origin)

    @staticmethod
    def _keep_unit(line: ImportLine, row: Sequence[Any], route: ColumnHeading | None) -> None:
        """Keep for the remark an office's name that was written in the column of handling routes.

        The cell is stored only as a route, so without a column for the office the name would be
        lost.
        """
        text = str(row[route.column]).strip() if route and route.column < len(row) else ""
        if route and names_unit(text):
            line.facts[OWN_WORDS] = (*line.facts.get(OWN_WORDS, ()), f"{route.text}：{text}")

    def _name(self, row: Sequence[Any]) -> str:
        return str(cell_at(row, self.title_column))
