"""A notice about how a whole table was read, attached to its first line."""

from __future__ import annotations

from daibiao.reading.lines import Line


class TableNotice:
    """`words` holds the message for each field."""

    def __init__(self, words: dict[str, str]) -> None:
        self.words = words
        self.notice_row = 0

    @property
    def applies(self) -> bool:
        return bool(self.words)

    def mark(self, line: Line) -> None:
        """Attach the notice to the first line, on every pass over the table."""
        if self.words and self.notice_row in (0, line.row):
            self.notice_row = line.row
            message = "；".join(self.words.values())
            line.repair("usual", f"{message}。", field=next(iter(self.words)))
