"""The exception that every reader raises."""

from __future__ import annotations

from daibiao.lib.refusal import Refused


class UnreadableDocument(Refused):
    """The file cannot be read; the message says what is wrong with it and what to do."""
