"""A notice about how a whole table was read, shown on the table's first record."""

from daibiao.office.parsing.lines import ImportLine


class TableNotice:
    """A notice about a whole table, shown on its first record; `words` has a text per field."""

    def __init__(self, words: dict[str, str], code: str = "usual") -> None:
        self.words, self.code = words, code
        self.notice_row = 0

    @property
    def applies(self) -> bool:
        return bool(self.words)

    def mark(self, line: ImportLine) -> None:
        """Attach the notice to the table's first record, on every pass over the table."""
        if self.words and self.notice_row in (0, line.row):
            self.notice_row = line.row
            message = "；".join(self.words.values())
            line.repair(self.code, f"{message}。", field=next(iter(self.words)))
