"""Split a pasted text into its headline, its prose, the replies to it and its own date."""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import date

from daibiao.lib.sign_up_chain import ChatMessage, is_chain, split_chain, split_chat

_FULL_DATE = re.compile(r"(20\d\d)[年/.-](\d{1,2})[月/.-](\d{1,2})")
_BYLINE = re.compile(r"(?:来源|发布时间|发布日期|作者|浏览|点击|编辑|审核)(?:次数|量)?[：:]")
_MASTHEAD = re.compile(
    r"(?:简报|信息|动态)$|^[（(]?(?:\d{4}年)?(?:总)?第.{1,4}期|编印?$|^内部"
    r"|^(?:.{0,14}(?:办公室|主席团|人大|编))?(?:\d{4}年\d{1,2}月(?:\d{1,2}日)?)?$"
)
_ADDRESSING = re.compile(r"^(?:@所有人|#接龙|通知[：:]|.{0,8}(?:代表|各村|同志)们?[：:])+")
_SMILEY = re.compile(r"\[[^\[\]\s]{1,6}\]")
_CREDIT = re.compile(r"[（(](?:通讯员|记者|供稿|撰稿|图|文|摄影)[^）)]*[）)]")
_NOTICE = re.compile(r"@所有人|通知|接龙|定于|拟于|将于|改到|改在|改为|集合|请[^假，。]|能去|能来")
_NEWS = re.compile(r"代表们|近日|日前|下一步|据悉|会上|此次|[^加不]了[^，。的]")
# From such a word to the end of its sentence, a text tells of another day's place and people.
_OTHER_TIMES = re.compile(r"(?:下一?次|上一?次|此前|之前，|早在)[^。！\n]*")
_SENTENCE_END = re.compile(r"(?<=[。！!\n])")
_DIGITS = str.maketrans("０１２３４５６７８９", "0123456789")


@dataclass(frozen=True)
class Source:
    """A text in parts. `issued_on` is the day of a chat message, a masthead or a signature.

    `is_notice` means that it announces the event rather than reports it.
    """

    headline: str
    sentences: tuple[str, ...]
    issued_on: date | None
    is_notice: bool
    chain: str = ""
    chat: tuple[ChatMessage, ...] = ()

    @property
    def is_news(self) -> bool:
        return bool(self.sentences) and not (self.is_notice or self.chain or self.chat)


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
    lines = [_SMILEY.sub("", "".join(line.split())) for line in lead.splitlines()]
    dated = [line for line in lines if _BYLINE.search(line) or _MASTHEAD.search(line)]
    issued_on = sent_on or next(filter(None, map(_full_date, dated)), None)
    body = [kept for line in lines if (kept := _without_furniture(line))]
    has_headline = len(body) > 1 and not re.search(r"[。，：:]", body[0])
    prose = _OTHER_TIMES.sub("", "\n".join(body[has_headline:]))
    is_notice = bool(_NOTICE.search(lead)) and (
        "通知" in "".join(lines[:2]) or not _NEWS.search(prose)
    )
    return Source(
        headline=body[0] if has_headline else "",
        sentences=tuple(filter(None, (part.strip() for part in _SENTENCE_END.split(prose)))),
        issued_on=issued_on,
        is_notice=is_notice,
        chain=chain,
        chat=tuple(chat),
    )


def _without_furniture(line: str) -> str:
    """Return the line without masthead, byline, credit and form of address."""
    if byline := _BYLINE.search(line):
        line = line[: byline.start()]
    if not re.search("[，。]", line) and _MASTHEAD.search(line):
        return ""
    return _ADDRESSING.sub("", _CREDIT.sub("", line))


def _full_date(text: str) -> date | None:
    if match := _FULL_DATE.search(text):
        with suppress(ValueError):
            return date(*map(int, match.groups()))
    return None
