"""Propose the story of an opinion, a suggestion or a dispute from the record's own words."""

from __future__ import annotations

import re
from datetime import date
from typing import Any

from daibiao.lib.lazy_regex import lazy_re
from daibiao.matters.kinds.disputes import DisputeKind
from daibiao.matters.kinds.opinion_choices import Result
from daibiao.matters.kinds.satisfaction import Satisfaction
from daibiao.matters.kinds.suggestions import ResultClass
from daibiao.matters.models import Dispute, Opinion, Suggestion
from daibiao.reports.stories.anonymizing import anonymize, is_private_matter

MIN_PART_LENGTH = 4
MAX_PART_LENGTH = 70
# Village and month are enough for neighbours to recognise a family's quarrel.
INTIMATE_DISPUTES = (DisputeKind.MARRIAGE, DisputeKind.MEDICAL)
_REPORTING = lazy_re("(?:一位|几位)?(?:村民|群众|居民|果农|农户)?反映[，：说]?")
_COURTESY = lazy_re("您|感谢|谢谢|特此|^请|^望|^已?(?:办结|处理|解决|答复|办理)$")
# Who wrote, and the writer's 现在, no longer hold where a paper quotes the words.
_WE_OR_NOW = lazy_re("^(?:我(?:单位|[站所办院局校村镇乡]|中心|们)|现在|目前)")
_DEMAND = lazy_re("(?:^|(?<=[。，；\n]))(?:为此，?|现|特)?(?:建议|恳请|请求)")
_CAUSE = lazy_re("因[^，。]{2,30}?(?:产生|发生|引发|引起)(?:纠纷|争执|争吵|矛盾|异议|分歧)")
_NAME = lazy_re("[^、，, /；和与]+")


def propose_from_columns(row: Any, until: date) -> dict[str, str]:
    """Return the parts that the row holds on the day `until`; none for a private matter."""
    if isinstance(row, Opinion):
        parts = _of_opinion(row, until)
    elif isinstance(row, Suggestion):
        parts = _of_suggestion(row, until)
    elif isinstance(row, Dispute):
        parts = _of_dispute(row, until)
    else:
        return {}
    return {part: words for part, words in parts.items() if len(words) >= MIN_PART_LENGTH}


def _of_opinion(opinion: Opinion, until: date) -> dict[str, str]:
    if opinion.secret or is_private_matter(opinion.content + opinion.answer):
        return {}
    names = _NAME.findall(opinion.speaker)
    is_solved = opinion.result == Result.CLOSED and _holds(opinion, opinion.resulted_on, until)
    return {
        "problem": _gist(_REPORTING.sub("", anonymize(opinion.content, names), count=1)),
        "result": _gist(anonymize(opinion.answer, names)) if is_solved else "",
    }


def _of_suggestion(suggestion: Suggestion, until: date) -> dict[str, str]:
    if is_private_matter(suggestion.content):
        return {}
    grounds = _DEMAND.split(anonymize(suggestion.content), maxsplit=1)[0]
    is_solved = suggestion.result_class == ResultClass.A and _holds(
        suggestion, suggestion.replied_on, until
    )
    letters = [*suggestion.letters.all()] if is_solved else []
    return {
        "problem": "" if grounds.strip() == suggestion.title else _gist(grounds),
        "result": _gist(anonymize(letters[-1].words)) if letters else "",
    }


def _of_dispute(dispute: Dispute, until: date) -> dict[str, str]:
    if dispute.kind in INTIMATE_DISPUTES or is_private_matter(dispute.facts + dispute.agreement):
        return {}
    names = _NAME.findall(dispute.parties)
    cause = _CAUSE.search(anonymize(dispute.facts, names))
    is_settled = dispute.settled_on is not None and dispute.settled_on <= until
    return {
        "problem": cause[0] if cause else "",
        "result": _gist(anonymize(dispute.agreement, names)) if is_settled else "",
    }


def _holds(matter: Opinion | Suggestion, answered_on: date | None, until: date) -> bool:
    """Whether an answer had been given by then, and was not rejected."""
    is_given = answered_on is not None and answered_on <= until
    return is_given and matter.satisfaction != Satisfaction.DISSATISFIED


def _gist(text: str) -> str:
    """Return the first sentence with a substance; nothing if it is too long to be quoted whole."""
    for sentence in re.split("[。！？\n]", text):
        clauses = (_WE_OR_NOW.sub("", clause.strip()) for clause in re.split("[，,]", sentence))
        words = "，".join(c for c in clauses if c and not _COURTESY.search(c)).strip("；：")
        if words:
            return words if len(words) <= MAX_PART_LENGTH else ""
    return ""
