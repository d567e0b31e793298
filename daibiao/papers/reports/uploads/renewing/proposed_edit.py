"""The change that a rule of renewal proposes; `drafts/compose.py` makes it in the document."""

from dataclasses import dataclass

UNCHECKED = "【待核】"


@dataclass(frozen=True, kw_only=True)
class TextEdit:
    """A replacement of `start:end` by `text`, which may be the value of `figure` over `per`.

    `is_open` means that it is left for the clerk to fill or confirm, and `why` gives the reason.
    """

    start: int
    end: int
    text: str
    figure: str | None = None
    per: str = ""
    is_open: bool = False
    why: str = ""
