"""A sign-up chain (接龙) copied out of a chat into a sheet: one link a row, or all in one cell."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from daibiao.exchange.tables.sections import split_day
from daibiao.lib.chain import ChainEntry, ReplyKind, read_chain
from daibiao.lib.sheets import Sheet
from daibiao.reading.years import to_date_or_month

HEADINGS = {"person": "姓名", "presence": "到会情况", "reason": "事由"}
_CALL = "接龙"
MIN_LINKS = 2
_NUMBERED = re.compile(r"\s*\d{1,3}\s*[.、,)）:：]\s*\D")
_CAME = re.compile(
    r"\s*(?:共|实际|最后|一共)?(?:实到|到场|到会|到了|参加)[:：]?\s*(\d+)\s*[人名位]"
)
_CLOCK = re.compile(
    r"[上下中]午|晚上|早上|\d{1,2}\s*(?:[:：]\s*\d{2}|点(?:半|\d{1,2}分?)?)|^[\s，,。]+"
)
_INVITES = re.compile(r"[，,。；;!！\s]*[^，,。；;!！\s]*(?:请|收到|接龙|报名)[^，,。；;!！]*")
_PRESENCE_LABELS = {
    ReplyKind.COMES: "到会",
    ReplyKind.SICK: "病假",
    ReplyKind.PRIVATE: "事假",
    ReplyKind.LEAVE: "请假",
}


@dataclass
class Chain:
    """`preamble` is the text before the first link; `links` are (row from 0, link)."""

    preamble: list[str] = field(default_factory=list)
    links: list[tuple[int, ChainEntry]] = field(default_factory=list)
    came: int | None = None  # how many were there in the end

    def event(self, year: int) -> dict[str, Any]:
        """Return the event's title and date, as far as the preamble gives them."""
        call = " ".join(text.replace("#接龙", "").strip() for text in self.preamble).strip()
        title, days = split_day(_CLOCK.sub("", _INVITES.sub("", call)))
        title = _CLOCK.sub("", title).strip(" ，,。")
        values: dict[str, Any] = {"event__title": title} if title else {}
        return values | (
            {"event__held_on": to_date_or_month(days[0], days[0].year or year)} if days else {}
        )

    def as_rows(self) -> list[list[str]]:
        """Return the links as rows under `HEADINGS`."""
        return [
            [link.names, _PRESENCE_LABELS.get(link.kind, link.words), link.reason]
            for _, link in self.links
        ]


def chain_in(sheet: Sheet) -> Chain | None:
    """The chain of a sheet that holds nothing else; None where it is something else."""
    chain = Chain()
    for at, text in _texts(sheet):
        if chain.links and (match := _CAME.match(text)):
            chain.came = int(match[1])
            continue
        if _NUMBERED.match(text) or (chain.links and _CALL not in text):
            chain.links += [(at, link) for link in read_chain(text)]
        elif "\n" in text:
            preamble, *rest = re.split(r"\n(?=\s*1\s*[.、])", text, maxsplit=1)
            chain.preamble.append(preamble)
            chain.links += [(at, link) for part in rest for link in read_chain(part)]
        else:
            chain.preamble.append(text)
    is_chain = any(_CALL in text for text in chain.preamble) and len(chain.links) >= MIN_LINKS
    return chain if is_chain else None


def _texts(sheet: Sheet) -> Iterator[tuple[int, str]]:
    """Yield each row's text, joining a number in its own cell to the name after it."""
    for at, row in enumerate(sheet.rows):
        filled = [str(value).removesuffix(".0") for value in row if value not in ("", None)]
        if not filled:
            continue
        lead = f"{filled[0]}. " if filled[0].isdigit() and len(filled) > 1 else ""
        yield at, lead + " ".join(filled[1:] if lead else filled)
