"""Find places and people in a past report that this year's registers do not confirm.

A village may stay if a number was recounted for it. Otherwise the sentence is last year's.
"""

import re
from collections.abc import Callable, Iterator, Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.text.prose.lexicon.vocabulary import Names

_PLACES = frozenset({"village", "home"})
_CLAUSE = lazy_re("[，。；]")
_OTHERS = frozenset({"person", "group"})
_MIN_WORK_CHARS = 4  # beyond the place name
_MIN_WORK_ROWS = 2
_A_TIME = lazy_re("月|季度|半年|[上去往]年")
_MAX_NAMING_CLAUSE_CHARS = 12  # 在柳湾村代表之家; a longer clause says more
_TABLE = lazy_re(r"(?:[^\n]*\t[^\n]*(?:\n|$))+")
_SHORT_NAME_CHARS = 2  # may be a word
_OFFICE = "机关"
_HOME = "代表之家"
# 建成柳湾村等代表之家8个: those that stand are counted, those that are new are others
_HOME_STOCK_CODES = (
    "homes.built",
    "homes.village",
    "homes.accepted",
    "homes.equipped",
    "homes.names",
)


class NameChecker:
    """Checks whether the places and people that a text names got recounted numbers in it."""

    def __init__(self, names: Names, edits: Sequence[TextEdit]) -> None:
        self.names = names
        self.edits = sorted((e for e in edits if e.figure), key=lambda edit: edit.start)
        long_names = [
            name
            for name, options in names.items()
            if len(name) > _SHORT_NAME_CHARS
            and {named.kind for named in options} & {*_PLACES, *_OTHERS}
        ]
        long_names.sort(key=len, reverse=True)
        self.pattern = re.compile("|".join(map(re.escape, long_names))) if long_names else None

    def in_sentence(self, start: int, sentence: str) -> Iterator[tuple[str, bool]]:
        """Yield (name, is a place) for each village, home, group or person not recounted here.

        A place makes the sentence last year's even if its numbers were recounted.
        """
        if self.pattern is None:
            return
        edits = [edit for edit in self.edits if start <= edit.start < start + len(sentence)]
        codes = [edit.figure or "" for edit in edits]
        for match in self.pattern.finditer(sentence):
            kinds = {named.kind for named in self.names[match[0]]}
            end = start + len(sentence[: match.end()] + _CLAUSE.split(sentence[match.end() :])[0])
            near = [e.figure or "" for e in edits if start + match.start() <= e.start <= end]
            if _OFFICE not in match[0] and not self._is_confirmed(match[0], codes, near):
                yield match[0], bool(kinds & _PLACES)

    def confirmation_test(self, start: int, sentence: str) -> Callable[[int, int], bool]:
        """Return a test for clauses whose place, person, month or comparison was recounted."""
        narrowed = [
            edit.start - start
            for edit in self.edits
            if start <= edit.start < start + len(sentence) and "@" in (edit.figure or "")
        ]

        def is_confirmed(begin: int, end: int) -> bool:
            if any(begin <= place < end for place in narrowed):
                return True
            clause = sentence[begin:end]
            is_named = bool(self.pattern and self.pattern.search(clause)) or _A_TIME.search(clause)
            return bool(narrowed and is_named and len(clause) <= _MAX_NAMING_CLAUSE_CHARS)

        return is_confirmed

    def works_in_tables(self, text: str) -> Iterator[tuple[int, str, str]]:
        """Yield (start, row, cue) for table rows on last year's projects: 荆岭村通组道路硬化."""
        if not self.pattern:
            return
        for table in _TABLE.finditer(text):
            rows = [(table.start() + m.start(), m[0]) for m in re.finditer("[^\n]+", table[0])][1:]
            works = [self._work_in(row) for _, row in rows]
            is_counted = any(table.start() <= edit.start < table.end() for edit in self.edits)
            if not is_counted and sum(map(bool, works)) >= _MIN_WORK_ROWS:
                for (start, row), work in zip(rows, works, strict=True):
                    yield start, row, work or max(row.split("\t"), key=len)

    def _work_in(self, row: str) -> str:
        """Return the row's cell that names a project in a place, not a place alone; or ""."""
        cells = (cell.strip() for cell in row.split("\t"))
        matches = ((cell, self.pattern.search(cell)) for cell in cells if self.pattern)
        return next(
            (cell for cell, m in matches if m and len(cell) >= len(m[0]) + _MIN_WORK_CHARS), ""
        )

    def _is_confirmed(self, name: str, codes: Sequence[str], near: Sequence[str]) -> bool:
        """Whether a statistic was recounted for this name, or its clause counts existing homes.

        `codes` are the statistics of the sentence, `near` those of the clause.
        """
        values = {named.value for named in self.names[name]} | {name}
        filters = [part.partition("=")[2] for code in codes for part in code.split("@")[1:]]
        if any(
            value in filter_value or filter_value in value
            for value in values
            for filter_value in filters
            if filter_value
        ):
            return True
        has_home = any(f"{value}{_HOME}" in self.names or _HOME in value for value in values)
        return has_home and any(code.startswith(_HOME_STOCK_CODES) for code in near)
