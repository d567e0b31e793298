"""Read an event's type, title, place, hour and counts from a text, where it is clear."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace

from daibiao.lib.more_than import read_more_than
from daibiao.news.counts import find_counts
from daibiao.news.findings import Finding
from daibiao.news.source import LEADING_SENTENCES, Source
from daibiao.news.titles import find_session_name, find_subjects, find_titles, name_of_file
from daibiao.records.activities.event_types import (
    EVENT_TYPES,
    OTHER,
    SESSION,
    find_cues,
    find_types,
)
from daibiao.records.events.models import Length

MAX_PLACE_LENGTH = 40
MAIN_LEADS = 2  # the headline and the dated sentence
MAX_OFFERED_PLACES = 3
_AHEAD = ("下一步", "下一阶段", "今后")
_PURPOSE = re.compile(r"(?:^|(?<=[，。]))(?:为了?|根据|按照|贯彻|落实|继)[^，。]*，")
_PLACE_LABEL = re.compile(r"地点(?:[：:]|改[在到为]|调整[为到至]|变更为)([^，。；\n]+)")
# An inspection by a higher congress is none of the town's deputies, whatever it is called.
_VISIT_FROM_ABOVE = re.compile(
    r"(?<![镇乡陪同和与、])[省市县区]人大(?!代表)[^，。]{0,24}(?:一行|率|带[队领]|[研查]组)"
    r"[^，。]{0,8}(?:[到来赴]|深入|莅临)"
)
_HOUR = re.compile(
    r"(?:上午|下午|晚上|中午|早上)?\d{1,2}(?:[:：]\d\d|[点时](?:半|\d{1,2}分)?)(?![之以]?前)"
)
_PART_OF_DAY = re.compile(
    r"(?<=[\d一二三四五六七八九十][日号])(?:（.{2,3}）)?(上午|下午|晚上?|全天)"
)
_LENGTHS = {"上午": Length.MORNING, "全天": Length.DAY}


@dataclass(frozen=True)
class Description:
    """`type` is a key of `EVENT_TYPES`, or "". `deputies` may be a MoreThan.

    `findings` hold the words from which each value was read, and the values that are only offered.
    `prose_type` is the one kind that a news item's prose plainly names, if `type` is empty.
    """

    type: str = ""
    subject: str = ""
    place: str = ""
    hours: str = ""
    deputies: int | None = None
    opinions: int | None = None
    visitors: int | None = None
    findings: tuple[Finding, ...] = ()
    prose_type: str = ""
    length: str = ""

    def of_type(self, key: str) -> Description:
        return replace(self, type=key, subject=self.subject if EVENT_TYPES[key].has_subject else "")


# A closed list, so that no resident's house is cut out of prose.
_OFFICE_ROOM = (
    r"(?<=在)(?:[镇乡]|街道)(?:政府|机关|人大|党委|办事处)?"
    r"(?:[\d一二三四五]楼)?[大小]?(?:会议室|礼堂|党校)"
)


def describe(
    source: Source, dated_sentence: str, places: Sequence[str], file_name: str = ""
) -> Description:
    """Describe the event; `places` are the names of the town's villages and homes."""
    told = [text for text in source.sentences[:LEADING_SENTENCES] if not text.startswith(_AHEAD)]
    opening = [_PURPOSE.sub("", text) for text in (dated_sentence, *told)]
    heading = source.headline.rpartition("——")[2]
    if not _find_types(heading):
        heading = source.headline if _find_types(source.headline) else name_of_file(file_name)
    types = _event_types([_PURPOSE.sub("", heading), *opening])
    # The sentence that says who did what. A notice spreads that over its lines.
    lead = dated_sentence or next((text for text in told if _find_types(text)), "")
    if source.is_news:
        types = _types_of_news(types, heading, lead)
    key = types[0].value if types else ""
    titles = find_session_name(source.headline, lead) if key == SESSION else []
    titles = titles or find_titles(source, file_name)
    if not titles and source.is_notice and key and key != SESSION and EVENT_TYPES[key].has_subject:
        titles = find_subjects(source)
    findings = [*types, *titles]
    findings += _find_places(source, lead, places)
    if not source.is_news and (hour := _HOUR.search(dated_sentence)):
        findings.append(Finding("hours", hour[0], hour[0]))
    if not source.is_notice:
        findings += _find_length(source, dated_sentence)
        has_visitors = any(finding.value == "reception" for finding in types)
        findings += find_counts(source.sentences, lead, has_visitors=has_visitors)
    described = _as_description(findings)
    if described.type or not source.is_news or _VISIT_FROM_ABOVE.search(lead):
        return described
    named = _event_types([_PURPOSE.sub("", source.headline.rpartition("——")[2]), *opening])
    # Prose often mentions a session without being about it.
    plain = (one.value for one in named if not one.is_offer and one.value != SESSION)
    return replace(described, prose_type=next(plain, ""))


def _types_of_news(types: Sequence[Finding], heading: str, lead: str) -> list[Finding]:
    """Only the headline or the file's name fills in the kind; what the prose names is offered."""
    in_heading = {finding.value for finding in _find_types(heading)} - {OTHER}
    is_sure = bool(types) and types[0].value in in_heading and not _VISIT_FROM_ABOVE.search(lead)
    return [*types] if is_sure else [replace(finding, is_offer=True) for finding in types]


def _find_length(source: Source, dated_sentence: str) -> list[Finding]:
    """Return the part of the day that follows the date, unless the text goes on to the other."""
    part = _PART_OF_DAY.search(dated_sentence)
    if not part:
        return []
    length = _LENGTHS.get(part[1], Length.AFTERNOON)
    if length == Length.MORNING and any("下午" in text for text in source.sentences):
        return []
    return [Finding("length", length.value, part[1])]


def _find_places(source: Source, lead: str, places: Sequence[str]) -> list[Finding]:
    """Return the known place of the lead, or a notice's 地点; offer those that have a rival."""
    prose = "\n".join(source.sentences)
    if not source.is_news and (labelled := _PLACE_LABEL.search(prose)):
        is_short = len(labelled[1]) <= MAX_PLACE_LENGTH
        return [Finding("place", labelled[1], labelled[1])] if is_short else []
    pattern = "|".join([*map(re.escape, sorted(places, key=len, reverse=True)), _OFFICE_ROOM])
    near = re.findall(pattern, _PURPOSE.sub("", lead if source.is_news else prose))
    named = [*dict.fromkeys(near or re.findall(pattern, prose))][:MAX_OFFERED_PLACES]
    is_sure = len(named) == 1 and bool(near)
    return [Finding("place", place, place, is_offer=not is_sure) for place in named]


def _as_description(findings: Sequence[Finding]) -> Description:
    values = {finding.field: finding.value for finding in findings if not finding.is_offer}
    counts = {
        name: read_more_than(values[name]) or int(values[name])
        for name in ("deputies", "opinions", "visitors")
        if name in values
    }
    kind = EVENT_TYPES.get(values.get("type", ""))
    return Description(
        type=values.get("type", ""),
        subject="" if kind and not kind.has_subject else values.get("title", ""),
        place=values.get("place", ""),
        hours=values.get("hours", ""),
        length=values.get("length", ""),
        findings=tuple(findings),
        deputies=counts.get("deputies"),
        opinions=counts.get("opinions"),
        visitors=counts.get("visitors"),
    )


def _event_types(leads: Sequence[str]) -> list[Finding]:
    """Return the type that the headline, the dated sentence or else a later lead names.

    Further down, 宣传 or 学习 is as likely a part of another event, so there it is only offered.
    """
    named = [(at, types) for at, text in enumerate(leads) if (types := _find_types(text))]
    # 活动 in a headline says less than 调研 in the sentence below it.
    specific = [(at, types) for at, types in named if types[0].value != OTHER]
    if not specific:
        return named[0][1] if named else []
    at, types = specific[0]
    is_weak = min(cue.rank for cue in find_cues(leads[at])) > 0
    is_lead = at < MAIN_LEADS or not any(leads[:MAIN_LEADS])
    is_after_other = types[0].value == "training" and named[0][0] < at
    if is_weak and (is_after_other or not is_lead):
        return [replace(finding, is_offer=True) for finding in types]
    return types


def _find_types(text: str) -> list[Finding]:
    """Return the type that the text names; where it names different work, offer each."""
    cues = find_types(text)
    return [Finding("type", cue.key, cue.match[0], is_offer=len(cues) > 1) for cue in cues]
