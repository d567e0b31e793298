"""Split a pasted text into its headline, its prose, the replies to it and its own date."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from itertools import takewhile

from daibiao.lib.date_tokens import MONTH_AND_DAY, DateForms
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.news_layout import (
    BYLINE,
    MASTHEAD,
    ROLL,
    is_furniture,
    may_be_headline,
    widen_stops,
)
from daibiao.lib.sign_up_chain import ChatMessage, is_chain, split_chain, split_chat
from daibiao.text.prose.normalization.tidy import without_line_wraps

_FULL_DATE = DateForms(r"(?P<year>20\d\d)[年/.-](?P<month>\d{1,2})[月/.-](?P<day>\d{1,2})")
_DATELINE = lazy_re(
    f"^[^，。]{{2,16}}?(?:(?:{MONTH_AND_DAY})?[讯电](?:[（(][^）)]*[）)]|[：:])|{MONTH_AND_DAY}(?:讯|消息))"
)
_ADDRESSING = re.compile(r"^(?:@所有人|#接龙|通知[：:]|.{0,8}(?:代表|各村|同志)们?[：:])+")
_SMILEY = re.compile(r"\[[^\[\]\s]{1,6}\]")
# Brackets after the last full stop hold the writer, whatever they say: （小市 张亮）.
_CREDIT = re.compile(
    r"[（(](?:通讯员|记者|供稿|撰稿|图|文|摄影)[^）)]*[）)]|(?:^|(?<=[。！!]))[（(][^）)。]{2,16}[）)]$"
)
_NOTICE = re.compile(r"@所有人|通知|接龙|定于|拟于|将于|改到|改在|改为|集合|请[^假，。]|能去|能来")
_NEWS = re.compile(r"代表们|近日|日前|下一步|据悉|会上|此次|[^加不]了[^，。的]")
# From such a word to the end of its sentence, a text tells of another day's place and people.
_OTHER_TIMES = re.compile(r"(?:下一?次|上一?次|此前|之前，|活动前，|早在)[^。！\n]*")
_SENTENCE_END = re.compile(r"(?<=[。！!\n])")
LEADING_SENTENCES = 3  # later ones tell of other things than the event itself
MAX_HEADLINE_LINES = 3
_DIGITS = str.maketrans("０１２３４５６７８９", "0123456789")


@dataclass(frozen=True)
class Source:
    """A text in parts. `issued_on` is the day of a chat message, a masthead or a signature.

    `is_notice` means that it announces the event rather than reports it.
    `masthead` is the name of the bulletin in which it appeared, if it says so. `present` and
    `excused` are the lists after 参加： and 请假： in a report of the event. `lead` is
    the text before the replies, as it was written.
    """

    headline: str
    sentences: tuple[str, ...]
    issued_on: date | None
    is_notice: bool
    chain: str = ""
    chat: tuple[ChatMessage, ...] = ()
    masthead: str = ""
    present: str = ""
    excused: str = ""
    lead: str = ""

    @property
    def is_news(self) -> bool:
        return bool(self.sentences) and not (self.is_notice or self.chain or self.chat)

    @property
    def lists_everybody(self) -> bool:
        return bool(self.present) and "等" not in self.present


def split_source(text: str, names: frozenset[str]) -> Source:
    """Return the parts of the text. The deputies' `names` tell a sign-up list from an agenda."""
    text = text.translate(_DIGITS)
    lead, chain, chat, sent_on = text, "", split_chat(text), None
    if chat:
        opening, *chat = chat
        lead, sent_on = opening.text, _full_date(opening.stamp)
        if opening.speaker and len(lead) <= len("已经到了"):  # replies alone were copied
            lead, chat = "", [opening, *chat]
        sent_on = sent_on or next(filter(None, (_full_date(m.stamp) for m in chat)), None)
    elif is_chain(text) or "接龙" in text:
        before, entries = split_chain(text)
        if "接龙" in before or (any(name in entries for name in names) and "。" not in entries):
            lead, chain = before, entries
    as_written, lead = lead.strip(), widen_stops(without_line_wraps(lead))
    # The cells of a masthead that was set as a table are lines of their own.
    spaced = [_SMILEY.sub("", line).strip() for line in re.split(r"[\r\n\t]+", lead)]
    lines = [_without_spaces(line) for line in spaced]
    dated = [line for line in spaced if is_furniture(line)]
    issued_on = sent_on or next(filter(None, map(_full_date, dated)), None)
    body = [(kept, line) for line in spaced if (kept := _without_furniture(_without_spaces(line)))]
    heads = _count_headline_lines([kept for kept, _ in body])
    prose = _OTHER_TIMES.sub("", "\n".join(kept for kept, _ in body[heads:]))
    is_notice = bool(_NOTICE.search(lead)) and (
        "通知" in "".join(lines[:2]) or not _NEWS.search(prose)
    )
    lists = [] if is_notice or chain or chat else [*ROLL.finditer("\n".join(spaced))]
    return Source(
        present="、".join(one["names"] for one in lists if one["label"] != "请假"),
        excused="、".join(one["names"] for one in lists if one["label"] == "请假"),
        headline=" ".join(" ".join(line.split()) for _, line in body[:heads]),
        sentences=tuple(filter(None, (part.strip() for part in _SENTENCE_END.split(prose)))),
        issued_on=issued_on,
        is_notice=is_notice,
        lead=as_written,
        chain=chain,
        chat=tuple(chat),
        masthead=next((line for line in lines[:2] if MASTHEAD.search(line) and "简报" in line), ""),
    )


def _without_spaces(text: str) -> str:
    return "".join(text.split())


def _count_headline_lines(lines: Sequence[str]) -> int:
    """A headline may go on in a second line, and have a comma if whole sentences follow it."""
    if len(lines) <= 1:
        return 0
    if not any("。" in line for line in lines):
        return 0 if re.search(r"[。，：:]", lines[0]) else 1
    candidates = lines[:MAX_HEADLINE_LINES]
    return len([*takewhile(may_be_headline, candidates)])


def _without_furniture(line: str) -> str:
    """Return the line without masthead, byline, credit and form of address."""
    if byline := BYLINE.search(line):
        line = line[: byline.start()] if re.search("[，。]", line) else ""
    if not re.search("[，。]", line) and MASTHEAD.search(line):
        return ""
    return _ADDRESSING.sub("", _CREDIT.sub("", _DATELINE.sub("", line)))


def _full_date(text: str) -> date | None:
    token = _FULL_DATE.search(re.sub(r"\s*([年月])\s*", r"\1", text))
    return token.to_date() if token else None
