"""Parse a sign-up chain (接龙) pasted from a chat."""

import re
import unicodedata
from dataclasses import dataclass
from enum import StrEnum

from daibiao.lib.cell_text import half_width
from daibiao.lib.names import is_known_reason
from daibiao.lib.personal_numbers import PHONE_KINDS, replace_numbers


class ReplyKind(StrEnum):
    """What a link says of whoever stands in it."""

    COMES = "comes"
    LEAVE = "leave"
    SICK = "sick"
    PRIVATE = "private"
    STAYS_AWAY = "stays_away"  # 来不了: nobody said that leave was asked for


@dataclass(frozen=True)
class ChainEntry:
    """One entry: the original `line`, and the `names` left after removing symbols and keywords.

    `by_proxy` means that it has 代 or 替, which may also be a surname. `guests` counts companions
    (+2, 带1人); a bare +1 means “me too”.
    """

    line: str
    names: str
    kind: ReplyKind = ReplyKind.COMES
    words: str = ""
    reason: str = ""
    by_proxy: bool = False
    guests: int = 0

    @property
    def says_more(self) -> bool:
        """Whether words follow the leave that are no usual reason; they may take it back."""
        return bool(self.reason) and not is_known_reason(self.reason)

    @property
    def has_name_apart(self) -> bool:
        """Whether `names` are one word that stands apart from the leave: not so 老马不请假."""
        is_joined = f"{self.names}{self.words}" in self.line
        return not is_joined and not re.search(r"[\s,，。]", self.names)


@dataclass(frozen=True)
class ChatMessage:
    """One message of a copied chat. `stamp` is the line that names its speaker and time."""

    speaker: str
    stamp: str
    text: str


_NUMBER = re.compile(r"(?:(?<=^)|(?<=\s))\s*(\d{1,3})\s*[.、,)）:：]\s*(?=\D)")
_SPEAKER = re.compile(
    r"(?!\d)(\S{2,12}?)\s*(?::|\s(?:[\d/.年月日-]+\s*|昨天\s*|星期.\s*)?\d{1,2}:\d{2}(?::\d{2})?)$"
)
_ME_TOO = re.compile(r"[+加]\s*[1一](?!\d|\s*[人位个])")
_GUESTS = re.compile(r"[+加带]\s*(\d{1,2}|[一二两三])(?:\s*[人位个])?")
_SMILEY = re.compile(r"\[(?:[A-Za-z]{1,8}|强|玫瑰|抱拳|握手|微笑|鲜花|庆祝|合十|爱心|赞|鼓掌)\]")
_PROXY = re.compile(r"代(?!表)|替")
_LEAVE = (
    (ReplyKind.SICK, "病假"),
    (ReplyKind.PRIVATE, "事假"),
    (ReplyKind.LEAVE, "请假"),
    (ReplyKind.LEAVE, "告假"),
)
_AWAY = re.compile(
    r"(?:来|去|到|参加|赶)不了|不(?:能|去|来)?(?:参加|到|来|去)|无法(?:参加|到会|出席)|缺席"
)
_COMES = re.compile(
    r"(?<=[\s，,（(])(?:已到|准时参加|准时到|参加|收到|报名|能来|出席|到)(?=$|[\s，,。!！)）])"
    r"|(?:已到|准时参加|准时到|准时|参加|收到|报名|能来|出席)(?=$|[\s，,。!！)）])"
)
_EDGES = " ,，。.、;；:：!！~-—_()（）"
COUNTS = {"一": 1, "两": 2, "二": 2, "三": 3}


def read_chain(text: str) -> tuple[ChainEntry, ...]:
    """The links of a chain; a list without numbers gives one link a line."""
    lines = _split_entries(text)
    return tuple(link for line in lines if (link := parse_entry(line)) is not None)


def is_chain(text: str) -> bool:
    """Whether the text has more than one numbered entry."""
    return len(_NUMBER.findall(half_width(text))) > 1


def is_numbered(line: str) -> bool:
    """Whether the line begins with an entry's number."""
    return _NUMBER.match(half_width(line)) is not None


def split_chain(text: str) -> tuple[str, str]:
    """Return what stands before the first numbered entry, and the entries."""
    first = re.search(r"(?<!\S)1\s*[.、．,)）:：]\s*(?=\D)", text)
    return (text[: first.start()], text[first.start() :]) if first else (text, "")


def split_chat(text: str) -> list[ChatMessage]:
    """Return the messages of a copied chat, or [] for any other text.

    What precedes the first speaker's line is a message without a speaker.
    """
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    speakers = [_SPEAKER.match(half_width(line)) for line in lines]
    starts = [number for number, speaker in enumerate(speakers) if speaker]
    if len(starts) <= 1 or is_chain(text):
        return []
    messages = [ChatMessage("", "", "\n".join(lines[: starts[0]]))] if starts[0] else []
    for start, end in zip(starts, [*starts[1:], len(lines)], strict=True):
        if speaker := speakers[start]:
            messages.append(
                ChatMessage(speaker[1], lines[start], "\n".join(lines[start + 1 : end]))
            )
    return messages


def _split_entries(text: str) -> list[str]:
    """Split into entries, dropping the title and example (标题、例) before the first number."""
    bare = half_width(text).strip()
    if is_chain(text):
        parts = _NUMBER.split(bare)[2::2]
        return [" ".join(part.split("\n")).strip() for part in parts]
    lines = [_NUMBER.sub("", line).strip() for line in bare.splitlines()]
    return [line for line in lines if line and not line.startswith(("#", "例"))]


def parse_entry(line: str) -> ChainEntry | None:
    """Parse one entry without its number; None if it has no words."""
    text = replace_numbers(_strip_emoji(line), PHONE_KINDS, lambda _: " ")
    if not text.strip(_EDGES):
        return None
    text = _ME_TOO.sub(" ", text)
    presence, keyword = _presence_in(text)
    guests = _GUESTS.search(text)
    bare = _GUESTS.sub(" ", text)
    reason = ""
    if keyword:
        before, _, after = bare.partition(keyword)
        # 请假：王建国 names the person behind the word
        bare, reason = (before, after.strip(_EDGES)) if before.strip(_EDGES) else (after, "")
    else:
        bare = _COMES.sub(" ", bare)
    return ChainEntry(
        line=line,
        names=bare.strip(_EDGES),
        kind=presence,
        words=keyword,
        reason=reason,
        by_proxy=bool(_PROXY.search(bare)),
        guests=_number(guests[1]) if guests else 0,
    )


def _presence_in(line: str) -> tuple[ReplyKind, str]:
    for presence, keyword in _LEAVE:
        if keyword in line:
            return presence, keyword
    away = _AWAY.search(line)
    return (ReplyKind.STAYS_AWAY, away[0]) if away else (ReplyKind.COMES, "")


def _number(text: str) -> int:
    return COUNTS.get(text) or int(text)


def _strip_emoji(line: str) -> str:
    """Remove emoji, their joiners and text smileys such as [强]."""
    chars = (
        " " if unicodedata.category(char) in {"So", "Sk", "Cs", "Co", "Cn"} else char
        for char in _SMILEY.sub(" ", line)
        if unicodedata.category(char) not in {"Cf", "Mn", "Me"}
    )
    return "".join(chars)
