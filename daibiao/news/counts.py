"""Find how many deputies came, and how many opinions and visitors there were."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.lib.more_than import MoreThan, read_more_than
from daibiao.news.findings import Finding
from daibiao.text.prose.quantities.values import Quantity, find_quantities

_PERSONS = ("人", "名", "位")
_DEPUTIES_AFTER = re.compile(
    r"(?:[省市县区镇乡两三四级、]|街道)*(?:正式)?(?:人大)?代表(?![团之]|小组|联络)"
)
_LEVEL = re.compile("[省市县区镇乡]")
_DEPUTIES_BEFORE = re.compile(r"(?<![民众工员生长席户业])代表(?:共计?|一行)?$")
_PRESENT_BEFORE = re.compile(r"(?:实到|实际(?:到会|出席))\D{0,6}$")
_DUE_BEFORE = re.compile(r"应[到出]\D{0,6}$")
_WITH_OTHERS = re.compile(r"[及和与]|(?<![省市县区镇乡])、")  # 镇干部和代表40余人
_ATTENDING = re.compile(r"参加|出席|到会|参训|参会")
_STAYED_AWAY = re.compile(r"^\D{0,10}(?:请假|缺席|未能?(?:参加|到|出席))")
_OPINIONS_BEFORE = re.compile(r"(?:意见|建议)$")
_OPINIONS_AFTER = re.compile(r"意见|建议")
# 收集意见17条 was done at the event; 听取了上次会议收到的17条意见的办理情况 was not.
# 把4条意见交镇政府 hands over what the event has gathered.
_RAISED = re.compile(
    r"(?:提出?|收集|搜集|征集|征求|形成|梳理|汇总|记[录下]|收到|受理|反映)(?!到?的)|把$"
)
_OF_A_LONGER_TIME = re.compile(r"以来|[今去全]年|累计|截至|目前|[答办][复结理]|督办|解决|落实")
_VISITORS_BEFORE = re.compile(r"(?:来了|来访|接待了?)(?:群众|选民)?$")


@dataclass(frozen=True)
class _Mention:
    """A number in its clause. `value` is None for one like 近30, which bounds nothing."""

    value: int | None
    unit: str
    sentence: str
    before: str
    written: str
    after: str


def find_counts(sentences: Sequence[str], lead: str, *, has_visitors: bool) -> list[Finding]:
    """Return the counts of a report of an event; `lead` is the sentence that introduces it."""
    mentions = [mention for sentence in sentences for mention in _mentions(sentence)]
    findings = [*_deputies(mentions, lead), *_opinions(mentions)]
    return [*findings, *_visitors(mentions)] if has_visitors else findings


def _mentions(sentence: str) -> Iterator[_Mention]:
    for quantity in find_quantities(sentence):
        written = sentence[quantity.start : quantity.end]
        if quantity.is_count and written != f"一{quantity.unit}":  # 一位代表说
            before = re.split("[，；]", sentence[: quantity.start])[-1]
            after = re.split("[，；。]", sentence[quantity.end :])[0]
            value = _value(quantity, written)
            yield _Mention(value, quantity.unit, sentence, before, written, after)


def _value(quantity: Quantity, written: str) -> int | None:
    if quantity.is_exact and quantity.value == int(quantity.value):
        return int(quantity.value)
    return read_more_than(written)


def _deputies(mentions: Sequence[_Mention], lead: str) -> list[Finding]:
    of_persons = [m for m in mentions if m.unit in _PERSONS and not _DUE_BEFORE.search(m.before)]
    of_persons = [m for m in of_persons if not _STAYED_AWAY.search(m.after)]
    present = [m for m in of_persons if _PRESENT_BEFORE.search(m.before)]
    found = present or [
        m for m in of_persons if _DEPUTIES_AFTER.match(m.after) or _DEPUTIES_BEFORE.search(m.before)
    ]
    is_sure = len({str(m.value) for m in found}) == 1 and any(
        bool(present) or _counts_attendees(mention, lead) for mention in found
    )
    findings = _as_findings("deputies", found, is_sure=is_sure)
    return [*findings, *_sum_of_levels(found)]


def _counts_attendees(mention: _Mention, lead: str) -> bool:
    """5名代表发了言 counts speakers, and 干部和代表40人 others too."""
    if not _DEPUTIES_AFTER.match(mention.after) and _WITH_OTHERS.search(mention.before):
        return False
    return mention.sentence == lead or bool(_ATTENDING.search(mention.before + mention.after))


def _sum_of_levels(found: Sequence[_Mention]) -> list[Finding]:
    """Offer 11 for 2名县人大代表、9名镇人大代表."""
    parts = [m for m in found if m.sentence == found[0].sentence and _LEVEL.match(m.after)]
    values = [m.value for m in parts if m.value is not None and not isinstance(m.value, MoreThan)]
    if len(parts) <= 1 or len(values) < len(parts):
        return []
    words = "＋".join(mention.written for mention in parts)
    return [Finding("deputies", str(sum(values)), words, is_offer=True)]


def _opinions(mentions: Sequence[_Mention]) -> list[Finding]:
    found = [
        mention
        for mention in mentions
        if mention.unit == "条"
        and (_OPINIONS_BEFORE.search(mention.before) or _OPINIONS_AFTER.match(mention.after))
    ]
    is_sure = len({mention.value for mention in found}) == 1 and not any(
        _OF_A_LONGER_TIME.search(m.sentence.partition(m.written)[0] + m.after[: len("意见已办结")])
        for m in found
    )
    is_sure = is_sure and all(_RAISED.search(mention.before) for mention in found)
    return _as_findings("opinions", _exact(found), is_sure=is_sure)


def _visitors(mentions: Sequence[_Mention]) -> list[Finding]:
    found = [
        mention
        for mention in mentions
        if _VISITORS_BEFORE.search(mention.before) and not _DEPUTIES_AFTER.match(mention.after)
    ]
    is_sure = len(found) == 1 and not _OF_A_LONGER_TIME.search(found[0].sentence)
    return _as_findings("visitors", _exact(found), is_sure=is_sure)


def _exact(mentions: Sequence[_Mention]) -> list[_Mention]:
    """Only the count of deputies can be stored as a lower bound."""
    return [mention for mention in mentions if not isinstance(mention.value, MoreThan)]


def _as_findings(field: str, mentions: Sequence[_Mention], *, is_sure: bool) -> list[Finding]:
    words = {str(m.value): _with_noun(m) for m in reversed(mentions) if m.value is not None}
    return [Finding(field, value, words[value], not is_sure) for value in reversed(words)]


def _with_noun(mention: _Mention) -> str:
    """Return the number with the word that says what it counts."""
    for pattern in (_DEPUTIES_AFTER, _OPINIONS_AFTER):
        if match := pattern.match(mention.after):
            return mention.written + match[0]
    for pattern in (_PRESENT_BEFORE, _DEPUTIES_BEFORE, _OPINIONS_BEFORE, _VISITORS_BEFORE):
        if match := pattern.search(mention.before):
            return match[0] + mention.written
    return mention.written
