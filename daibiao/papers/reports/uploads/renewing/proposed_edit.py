"""A text change proposed for updating a past report; `drafts/compose.py` applies it."""

from dataclasses import dataclass

UNCHECKED = "【待核】"


@dataclass(frozen=True, kw_only=True)
class TextEdit:
    """A replacement of `start:end` by `text`, which may be the value of the statistic `figure`.

    `per` is the multiple (万, 亿) in which that value is written. `is_open` means that the text is
    left for the clerk to fill or confirm, and `why` gives the reason.
    """

    start: int
    end: int
    text: str
    figure: str | None = None
    per: str = ""
    is_open: bool = False
    why: str = ""
